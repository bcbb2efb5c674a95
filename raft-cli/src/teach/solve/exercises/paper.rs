//! Lays out the lettered parts of an exercise or its answer, in lines that fit a printed page.

const COLUMNS: usize = 80;
const INDENT: &str = "    ";

pub(super) struct Paper {
    lines: Vec<String>,
    next_letter: u8,
}

impl Paper {
    pub(super) fn new(title: &str) -> Self {
        Self { lines: vec![title.to_owned()], next_letter: b'a' }
    }

    /// Adds text for all parts that follow.
    pub(super) fn introduction(&mut self, text: &str) {
        self.wrap("", "", text);
        self.gap();
    }

    pub(super) fn part(&mut self, text: &str) {
        self.wrap(&format!("({}) ", char::from(self.next_letter)), INDENT, text);
        self.next_letter += 1;
    }

    /// Adds an item to the current part, with a hanging indent.
    pub(super) fn detail(&mut self, text: &str) {
        self.wrap(INDENT, &format!("{INDENT}  "), text);
    }

    /// Adds preformatted lines, without wrapping them.
    pub(super) fn picture(&mut self, text: &str) {
        self.lines.extend(text.lines().map(|line| format!("{INDENT}{line}")));
    }

    pub(super) fn gap(&mut self) {
        self.lines.push(String::new());
    }

    pub(super) fn finish(self) -> String {
        self.lines.join("\n") + "\n\n"
    }

    fn wrap(&mut self, first_margin: &str, margin: &str, text: &str) {
        let mut line = first_margin.to_owned();
        for word in unbreakable(text) {
            if line.len() + word.len() > COLUMNS {
                self.lines.push(line.trim_end().to_owned());
                margin.clone_into(&mut line);
            }
            line.extend([word, " "]);
        }
        self.lines.push(line.trim_end().to_owned());
    }
}

/// Splits at spaces, except before a digit. That keeps `term 3` and `[1 1 2]` on one line.
fn unbreakable(text: &str) -> Vec<&str> {
    let (mut words, mut start) = (Vec::new(), 0);
    for (at, _) in text.match_indices(' ') {
        if !text[at + 1..].starts_with(|next: char| next.is_ascii_digit()) {
            words.push(&text[start..at]);
            start = at + 1;
        }
    }
    words.push(&text[start..]);
    words
}
