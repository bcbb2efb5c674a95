//! Splits a lesson or translation into sections, keyword lines, answers and scene blocks.
//!
//! The format is based on lines, which a Markdown parser would merge. This parser also undoes the changes that Markdown
//! editors make: other bullets, escapes, entities in expressions, and indentation after a list.

use raft_sim_world::internal::{TEXT_CHARS_MAX, check_text_of, quoted};

use super::{LessonError, Result, at_most, error};

pub(super) const FILE_BYTES_MAX: usize = 256 * 1024;
pub(super) const STEPS_MAX: usize = 40;
pub(super) const SCENES_MAX: usize = 12;
const ANSWERS_MAX: usize = 6;

const LESSON_KEYWORDS: &[&str] =
    &["version", "scene", "minutes", "seeds", "closing", "challenge", "challenge-until", "next"];
const STEP_KEYWORDS: &[&str] = &[
    "scene",
    "at",
    "to",
    "view",
    "point",
    "mark",
    "judge",
    "do",
    "until",
    "pick",
    "auto",
    "hint",
    "control-help",
    "then",
    "laboratory",
];
/// The keys whose values are sentences.
pub(super) const SENTENCES: &[&str] = &["text", "?", "do", "hint", "then", "closing", "challenge"];

/// A value with its line number.
#[derive(Clone, Debug, Default)]
pub(super) struct Field {
    pub(super) line: usize,
    pub(super) value: String,
}

#[derive(Clone, Debug)]
pub(super) struct Answer {
    pub(super) text: Field,
    pub(super) reveal: Option<Field>,
}

/// A part of a lesson file: one step, or everything before the first step.
#[derive(Clone, Debug, Default)]
pub(super) struct Section {
    pub(super) heading: Field,
    pub(super) fields: Vec<(&'static str, Field)>,
    pub(super) answers: Vec<Answer>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Document {
    pub(super) head: Section,
    pub(super) steps: Vec<Section>,
    /// Inline scenes by name. The line is that of the opening fence.
    pub(super) blocks: Vec<(String, Field)>,
}

/// The kind of text that the next plain line continues, if any.
#[derive(Clone, Copy)]
enum Open {
    Nothing,
    LessonField,
    StepField,
    Answer,
}

impl Field {
    pub(super) fn unexpected(&self, expected: &str) -> LessonError {
        error(self.line, &quoted(&self.value), expected)
    }

    /// A field on the same line with another value, usually a part of this one.
    pub(super) fn with(&self, value: &str) -> Self {
        Self { line: self.line, value: value.trim().into() }
    }

    /// Cleans the value for a parser: decodes HTML entities, makes punctuation ASCII, and removes backticks and a
    /// trailing remark in parentheses.
    pub(super) fn as_code(&self) -> Self {
        let value = self.value.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
        let remark = value.split_once("   (").filter(|(_, remark)| remark.ends_with(')'));
        self.with(&to_ascii_punctuation(remark.map_or(&value, |(value, _)| value)).replace('`', ""))
    }

    fn append(&mut self, more: &str) -> Result<()> {
        let is_spaced = |character: char| !matches!(character, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}');
        if !self.value.is_empty() && (self.value.ends_with(is_spaced) || more.starts_with(is_spaced)) {
            self.value.push(' ');
        }
        self.value.push_str(more);
        at_most(self.line, self.value.chars().count(), TEXT_CHARS_MAX, "characters in one text")
    }
}

impl Section {
    pub(super) fn get(&self, key: &str) -> Option<&Field> {
        self.fields.iter().find(|(known, _)| *known == key).map(|(_, field)| field)
    }

    fn add(&mut self, key: &'static str, field: Field) -> Result<()> {
        if let Some(first) = self.get(key) {
            let expected = format!("only the one in line {}; start a new step with ##", first.line);
            return Err(error(field.line, &format!("a second `{key}`"), &expected));
        }
        let field = if SENTENCES.contains(&key) { field } else { field.as_code() };
        if field.value.is_empty() {
            return Err(error(field.line, &format!("nothing after `{key}`"), "its value on the same line"));
        }
        self.fields.push((key, field));
        Ok(())
    }
}

impl Document {
    pub(super) fn parse(text: &str) -> Result<Self> {
        at_most(0, text.len(), FILE_BYTES_MAX, "bytes")?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        check_version(&text)?;
        let mut lines = (1..).zip(text.lines()).peekable();
        let (mut document, mut open, mut after_blank) = (Self::default(), Open::Nothing, true);
        while let Some((line, raw)) = lines.next() {
            if is_fence(raw) {
                document.add_block(line, raw, &mut lines)?;
                open = Open::Nothing;
                continue;
            }
            let content = without_comments(line, raw, &mut lines)?.replace(['\t', '\u{a0}'], " ");
            let content = content.trim().trim_end_matches('\\');
            if content.is_empty() || ['-', '*', '_'].iter().any(|&mark| is_rule(content, mark)) {
                after_blank = true;
                continue;
            }
            check_text_of("", content, TEXT_CHARS_MAX).map_err(|wrong| error(line, &wrong.found, &wrong.expected))?;
            let indented = raw.starts_with(char::is_whitespace);
            if after_blank && !indented {
                open = Open::Nothing;
            }
            let may_be_heading = after_blank && !content.starts_with('#') && keyword(content).is_none();
            let underline = lines.next_if(|(_, next)| may_be_heading && (is_rule(next, '=') || is_rule(next, '-')));
            let prefix = underline.map_or("", |(_, rule)| if rule.contains('=') { "# " } else { "## " });
            open = document.add_line(line, &[prefix, content].concat(), indented, open)?;
            after_blank = false;
        }
        if document.steps.is_empty() {
            return Err(error(text.lines().count().max(1), "no step", "a title after # and a step after ##"));
        }
        Ok(document)
    }

    pub(super) fn sections(&self) -> impl Iterator<Item = &Section> {
        std::iter::once(&self.head).chain(&self.steps)
    }

    fn add_block(&mut self, line: usize, fence: &str, lines: &mut dyn Iterator<Item = (usize, &str)>) -> Result<()> {
        let name = fence.trim().trim_start_matches(['`', '~']).trim_start().strip_prefix("json").map(str::trim);
        let name = name.ok_or_else(|| error(line, &quoted(fence), "```json, which opens a scene"))?;
        if self.blocks.iter().any(|(known, _)| known == name) {
            return Err(error(line, "a second scene of this name", "a new name, as in ```json other"));
        }
        let mut value = String::new();
        for (_, raw) in lines {
            if is_fence(raw) {
                self.blocks.push((name.into(), Field { line, value }));
                return at_most(line, self.blocks.len(), SCENES_MAX, "scenes");
            }
            value.extend([raw, "\n"]);
        }
        Err(error(line, "a scene without an end", "a closing ```"))
    }

    fn add_line(&mut self, line: usize, content: &str, indented: bool, open: Open) -> Result<Open> {
        let field = |value: &str| Field { line, value: unescape(value.trim()) };
        let heading = content.trim_start_matches('#');
        let level = content.len() - heading.len();
        if level > 0 || self.head.heading.line == 0 {
            let heading = field(heading.trim_end_matches('#'));
            match (self.head.heading.line, level, heading.value.is_empty()) {
                (0, 1, false) => self.head.heading = heading,
                (0, ..) => return Err(field(content).unexpected("the title, as in # My lesson")),
                (_, 2, false) => self.steps.push(Section { heading, ..Section::default() }),
                _ => return Err(field(content).unexpected("a step, as in ## My step")),
            }
            return at_most(line, self.steps.len(), STEPS_MAX, "steps").map(|()| Open::Nothing);
        }
        let no_step = || field(content).unexpected("a step before this line, as in ## My step");
        if let Some((key, value)) = keyword(content) {
            let (section, open) = match self.steps.last_mut() {
                Some(step) if key == "?" || STEP_KEYWORDS.contains(&key) => (step, Open::StepField),
                _ if LESSON_KEYWORDS.contains(&key) => (&mut self.head, Open::LessonField),
                _ => return Err(no_step()),
            };
            section.add(key, field(value))?;
            return Ok(if SENTENCES.contains(&key) { open } else { Open::Nothing });
        }
        if let Some(answer) =
            content.strip_prefix(['-', '*', '+', '－', '•']).filter(|rest| rest.starts_with(char::is_whitespace))
        {
            let step = self.steps.last_mut().filter(|step| step.get("?").is_some());
            let step = step.ok_or_else(|| error(line, "an answer", "a question before it, as in ? Who wins?"))?;
            step.answers.push(Answer { text: field(answer), reveal: None });
            return at_most(line, step.answers.len(), ANSWERS_MAX, "answers").map(|()| Open::Answer);
        }
        if let Some((word, rest)) = content.split_once([':', '：'])
            && !indented
            && !rest.starts_with("//")
            && word.bytes().all(|letter| letter.is_ascii_lowercase() || letter == b'_')
        {
            let known = if self.steps.is_empty() { LESSON_KEYWORDS } else { STEP_KEYWORDS }.join(", ");
            let expected = format!("one of {known}, or \\ before a line of text");
            return Err(error(line, &format!("the unknown keyword {}", quoted(word)), &expected));
        }
        self.add_text(field(content.strip_prefix('\\').unwrap_or(content)), open).map(|()| open)
    }

    fn add_text(&mut self, text: Field, open: Open) -> Result<()> {
        let step = self.steps.last_mut().filter(|_| !matches!(open, Open::LessonField));
        let section = step.unwrap_or(&mut self.head);
        let continued = match open {
            Open::Answer => section.answers.last_mut().map(|answer| answer.reveal.get_or_insert_with(|| text.with(""))),
            Open::LessonField | Open::StepField => section.fields.last_mut().map(|(_, field)| field),
            Open::Nothing => section.fields.iter_mut().find(|(key, _)| *key == "text").map(|(_, field)| field),
        };
        match continued {
            Some(field) => field.append(&text.value),
            None => section.add("text", text),
        }
    }
}

/// Checks the format version. This runs first, because another version may have other keywords.
fn check_version(text: &str) -> Result<()> {
    for (line, raw) in (1..).zip(text.lines()) {
        if let Some(("version", value)) = keyword(raw.split("<!--").next().unwrap_or(raw).trim()) {
            let version = Field { line, value: value.into() }.as_code().value;
            if version.trim_end_matches('\\') != "1" {
                return Err(error(line, &format!("version {}", quoted(&version)), "version 1"));
            }
        }
    }
    Ok(())
}

fn keyword(content: &str) -> Option<(&'static str, &str)> {
    if let Some(question) = content.strip_prefix(['?', '？']) {
        return Some(("?", question));
    }
    let (word, value) = content.split_once([':', '：'])?;
    let key = LESSON_KEYWORDS.iter().chain(STEP_KEYWORDS).find(|key| key.eq_ignore_ascii_case(word.trim_end()))?;
    Some((key, value))
}

fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

fn is_rule(line: &str, mark: char) -> bool {
    line.trim().len() >= 3 && line.trim().chars().all(|character| character == mark)
}

fn without_comments<'a>(
    line: usize,
    mut rest: &'a str,
    lines: &mut dyn Iterator<Item = (usize, &'a str)>,
) -> Result<String> {
    let mut content = String::new();
    while let Some((before, mut comment)) = rest.split_once("<!--") {
        content.push_str(before);
        rest = loop {
            if let Some((_, after)) = comment.split_once("-->") {
                break after;
            }
            comment = lines.next().ok_or_else(|| error(line, "a comment without an end", "-->"))?.1;
        };
    }
    Ok(content + rest)
}

fn unescape(text: &str) -> String {
    let (mut plain, mut characters) = (String::new(), text.chars().peekable());
    while let Some(character) = characters.next() {
        plain.push(characters.next_if(|next| character == '\\' && next.is_ascii_punctuation()).unwrap_or(character));
    }
    plain
}

/// Replaces full-width and typographic characters, except within a quoted text.
pub(super) fn to_ascii_punctuation(text: &str) -> String {
    let (mut ascii, mut quote) = (String::new(), None);
    for original in text.chars() {
        let character = match original {
            '！'..='～' => char::from_u32(u32::from(original) - 0xfee0).unwrap_or(original),
            '‘' | '’' => '\'',
            '“' | '”' => '"',
            '–' | '−' => '-',
            '、' => ',',
            '。' => '.',
            '\u{3000}' => ' ',
            _ => original,
        };
        match character {
            _ if quote.is_some_and(|quote| quote != character) => ascii.push(original),
            '\'' | '"' => {
                quote = quote.xor(Some(character));
                ascii.push(character);
            }
            '≤' => ascii.push_str("<="),
            '≥' => ascii.push_str(">="),
            '≠' => ascii.push_str("!="),
            _ => ascii.push(character),
        }
    }
    ascii
}

/// The items of a list that is separated by spaces or commas.
pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', ',']).filter(|word| !word.is_empty())
}

/// Splits an answer into its sentence and its condition, at the last colon outside parentheses and quotes.
pub(super) fn split_answer(answer: &Field) -> Option<(Field, Field)> {
    let (mut depth, mut in_quotes) = (0, false);
    let balanced = answer.value.char_indices().rev().find(|&(_, character)| {
        match character {
            '\'' | '"' | '‘' | '’' | '“' | '”' => in_quotes = !in_quotes,
            ')' | '）' if !in_quotes => depth += 1,
            '(' | '（' if !in_quotes => depth -= 1,
            _ => {}
        }
        matches!(character, ':' | '：') && depth == 0 && !in_quotes
    });
    let parts = balanced.map(|(at, colon)| (&answer.value[..at], &answer.value[at + colon.len_utf8()..]));
    // If quotes or parentheses are unbalanced, split at ` : ` anyway. The expression parser gives a better error.
    let (sentence, claim) = parts.or_else(|| answer.value.split_once(" : "))?;
    (!sentence.trim().is_empty()).then(|| (answer.with(sentence), answer.with(claim).as_code()))
}
