//! Finds the figures in notes: `<raft-figure>` tags and `raft` blocks, outside of comments and code.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use html5gum::{EndTag, StartTag, Token, naive_next_state};

use super::markdown;
use super::page::{BREAK, Origin, Page, tokens};
use super::still::MARK;

const FIGURE: &str = "raft-figure";
/// Elements whose content is raw text, not markup.
const RAW_TEXT: [&str; 5] = ["script", "style", "textarea", "title", "xmp"];
/// Elements without content.
const VOID: [&str; 13] =
    ["area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr"];
/// Elements that end implicitly when another element of the same name starts.
const ENDED_BY_SIBLING: [&str; 7] = ["dd", "dt", "li", "p", "td", "th", "tr"];
/// The maximum number of open elements that are searched for an end tag's start tag. This keeps parsing linear.
const SEARCHED_DEPTH: usize = 512;

const UNENDED: &str = "the tag <raft-figure does not end; expected a closing quote and >";
const INTERRUPTED: &str = "Markdown ends the HTML within this tag; expected a closing quote and >, on the same line";
const UNCLOSED: &str = "the tag has no end; expected </raft-figure>, because HTML ignores />";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Syntax {
    Html,
    Markdown,
    /// Markdown with JSX: a tag may close itself, and indented text is not code.
    Mdx,
    /// A `.raft` file, which holds the text of one `raft` block.
    Block,
}

impl Syntax {
    pub(super) fn of(path: &Path) -> Self {
        match path.extension().unwrap_or_default().to_ascii_lowercase().to_str() {
            Some("md" | "markdown" | "qmd" | "rmd") => Self::Markdown,
            Some("mdx") => Self::Mdx,
            Some("raft") => Self::Block,
            _ => Self::Html,
        }
    }
}

type Attributes = BTreeMap<String, String>;

pub(super) struct Found {
    pub(super) line: usize,
    pub(super) attributes: Attributes,
    /// The `lang` attribute of the figure or of its nearest ancestor that has one.
    pub(super) language: Option<String>,
    pub(super) form: Form,
}

/// How a figure is written in the notes. Ranges are byte offsets in the notes.
pub(super) enum Form {
    /// A `<raft-figure>` tag that contains no picture.
    Empty { start_tag: Range<usize>, starts_line: bool },
    /// A tag with a picture that this command embedded earlier, and the range of that picture.
    Embedded(Range<usize>),
    /// A `<raft-figure>` tag with the author's own picture: a child with `slot="still"`.
    OwnStill,
    /// A `<raft-figure>` tag that CommonMark parses as text instead of HTML.
    Text,
    /// A `raft` block and its text, which starts on the figure's line.
    Block(String),
}

/// A line number and an error message.
type Mistake = (usize, String);

/// An element whose end tag is still to come.
struct Open {
    name: String,
    language: Option<String>,
    /// For an embedded picture, its start in the notes.
    picture_start: Option<usize>,
}

struct Finder<'a> {
    page: &'a Page,
    syntax: Syntax,
    line_ends: Vec<usize>,
    figures: Vec<Found>,
    open: Vec<Open>,
    /// The name of the end tag that will close the current figure, or `None` outside a figure.
    awaited: Option<String>,
}

pub(super) fn find(text: &str, syntax: Syntax) -> Result<Vec<Found>, Mistake> {
    let page = match syntax {
        Syntax::Html => Page::of_html(text),
        Syntax::Markdown | Syntax::Mdx => markdown::page(text, syntax == Syntax::Mdx),
        Syntax::Block => {
            let form = Form::Block(text.to_owned());
            return Ok(vec![Found { line: 1, attributes: Attributes::new(), language: None, form }]);
        }
    };
    let line_ends = text.match_indices(['\n', '\r']).map(|(at, _)| at);
    let line_ends = line_ends.filter(|&at| !text[at..].starts_with("\r\n")).collect();
    Finder { page: &page, syntax, line_ends, figures: Vec::new(), open: Vec::new(), awaited: None }.run()
}

fn string(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

impl Finder<'_> {
    fn run(mut self) -> Result<Vec<Found>, Mistake> {
        let page = self.page;
        let mut tokens = tokens(&page.html);
        let mut last_end = 0;
        while let Some(Ok(token)) = tokens.next() {
            match token {
                Token::StartTag(tag) => {
                    last_end = tag.span.end;
                    let holds_text = !tag.self_closing && RAW_TEXT.contains(&string(&tag.name).as_str());
                    if let Some(state) = naive_next_state(&tag.name).filter(|_| holds_text) {
                        tokens.set_state(state);
                    }
                    self.start(&tag)?;
                }
                Token::EndTag(tag) => {
                    last_end = tag.span.end;
                    self.end(&tag);
                }
                Token::Comment(comment) => last_end = comment.span.end,
                Token::String(text) => {
                    if let Some(Form::Block(block)) = self.open_form() {
                        *block += &string(&text);
                    }
                }
                Token::Error(error) if error.value == html5gum::Error::EofInTag => {
                    if let Some(offset) = page.html[last_end..].to_ascii_lowercase().find("<raft-figure") {
                        return Err((self.line(last_end + offset), UNENDED.to_owned()));
                    }
                }
                _ => {}
            }
        }
        self.require_closed()?;
        Ok(self.figures)
    }

    fn start(&mut self, tag: &StartTag<usize>) -> Result<(), Mistake> {
        let name = string(&tag.name);
        let attributes: Attributes = tag.attributes.iter().map(|(name, value)| (string(name), string(value))).collect();
        self.open.pop_if(|last| last.name == name && ENDED_BY_SIBLING.contains(&name.as_str()));
        let language = attributes.get("lang").cloned().or_else(|| self.open.last()?.language.clone());
        let mut picture_start = None;
        if let Some(form) = self.form_of(&name, &attributes, tag.span.start..tag.span.end)? {
            let has_ended = matches!(form, Form::Text) || (self.syntax == Syntax::Mdx && tag.self_closing);
            self.awaited = (!has_ended).then(|| name.clone());
            self.figures.push(Found { line: self.line(tag.span.start), attributes, language: language.clone(), form });
        } else if attributes.get("slot").is_some_and(|slot| slot == "still")
            && let Some(form @ (Form::Empty { .. } | Form::Embedded(_))) = self.open_form()
        {
            // Assume the author's own picture. `end` revises that if it has our `MARK` attribute and its end tag.
            *form = Form::OwnStill;
            picture_start = attributes.contains_key(MARK).then(|| self.page.start_in_notes(tag.span.start));
        }
        if !tag.self_closing && !VOID.contains(&name.as_str()) {
            self.open.push(Open { name, language, picture_start });
        }
        Ok(())
    }

    /// The figure that a start tag begins, if any.
    fn form_of(&self, name: &str, attributes: &Attributes, tag: Range<usize>) -> Result<Option<Form>, Mistake> {
        if name != FIGURE {
            let mut classes = attributes.get("class").into_iter().flat_map(|list| list.split_ascii_whitespace());
            let is_block = classes.any(|class| {
                class
                    .strip_prefix("language-")
                    .or((name == "pre").then_some(class))
                    .is_some_and(markdown::is_block_info)
            });
            return Ok((is_block && self.awaited.is_none()).then(|| Form::Block(String::new())));
        }
        self.require_closed()?;
        if self.page.html[tag.clone()].contains(BREAK) {
            return Err((self.line(tag.start), INTERRUPTED.to_owned()));
        }
        if self.page.origin(tag.start) == Origin::Text {
            return Ok(Some(Form::Text));
        }
        let start_tag = self.page.start_in_notes(tag.start)..self.page.end_in_notes(tag.end);
        Ok(Some(Form::Empty { start_tag, starts_line: self.page.starts_line(tag.start) }))
    }

    fn end(&mut self, tag: &EndTag<usize>) {
        let name = string(&tag.name);
        self.awaited.take_if(|awaited| *awaited == name);
        let mut innermost_first = (0..self.open.len()).rev().take(SEARCHED_DEPTH);
        let Some(depth) = innermost_first.find(|&depth| self.open[depth].name == name) else { return };
        let picture = self.open[depth].picture_start.map(|start| start..self.page.end_in_notes(tag.span.end));
        self.open.truncate(depth);
        if let (Some(picture), Some(form)) = (picture, self.open_form()) {
            *form = Form::Embedded(picture);
        }
    }

    fn open_form(&mut self) -> Option<&mut Form> {
        self.awaited.as_ref().and(self.figures.last_mut()).map(|figure| &mut figure.form)
    }

    fn require_closed(&self) -> Result<(), Mistake> {
        match (self.awaited.as_deref(), self.figures.last()) {
            (Some(FIGURE), Some(last)) => Err((last.line, UNCLOSED.to_owned())),
            (Some(name), Some(last)) => Err((last.line, format!("the block has no end; expected </{name}>"))),
            _ => Ok(()),
        }
    }

    /// The line number in the notes of the tag that starts at offset `start` of the HTML.
    fn line(&self, start: usize) -> usize {
        let start = self.page.start_in_notes(start);
        1 + self.line_ends.partition_point(|&end| end < start)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The line numbers of the figures in `text`, where `@` is short for an empty figure.
    fn lines(text: &str, syntax: Syntax) -> Vec<usize> {
        let text = text.replace('@', "<raft-figure></raft-figure>");
        find(&text, syntax).unwrap().iter().map(|figure| figure.line).collect()
    }

    #[test]
    fn comments_scripts_and_attributes_of_html_hold_no_figure() {
        let text =
            "<!-- @ -->\n<SCRIPT>'@'</script>\n<p title='@'>`@`\r\n<textarea>@</textarea><raft-figures>\n    @ 1 < 2";
        assert_eq!(lines(text, Syntax::Html), [3, 5]);
        assert_eq!(lines("<RAFT-FIGURE\n></Raft-Figure >", Syntax::Html), [1]);
    }

    #[test]
    fn code_in_markdown_holds_no_figure() {
        let text = "`@` ``a`@`` \\@ a<b's\n@\n````html\n```\n@\n````\n\n    @\n\n- item\n\n    @\n\n```{=html}\n@\n```\n\
                    one ` tick\n\n@ `\n> ~~~\n> @\n> ~~~\n@";
        assert_eq!(lines(text, Syntax::Markdown), [2, 12, 15, 19, 23]);
        assert_eq!(lines("<raft-figure />\n\n    @", Syntax::Mdx), [1, 3]);
    }

    #[test]
    fn dialects_of_markdown_keep_their_figures() {
        let boxes =
            "!!! note\n\n    @\n\n        @\n\n    ???+ tip \"é\"\n        @\n\n=== \"Tab\"\n\n    ```raft\n    ```";
        assert_eq!(lines(boxes, Syntax::Markdown), [3, 8, 12]);
        assert_eq!(lines("---\ntitle: \"@\"\n---\n\n---\n@\n---\n", Syntax::Markdown), [6]);
        assert_eq!(lines("Term\n:   a\n\n    @\n\n[^1]: a\n\n    @", Syntax::Markdown), [4, 8]);
        assert_eq!(
            lines("```{raft}\n```\n```{#a .raft}\n```\n```rafts\n```\n```{raw} html\n@", Syntax::Markdown),
            [1, 3, 8]
        );
        let mdx = "<Tabs>\n    ```html\n    @\n    ```\n    `@` {/* @ */}<!-- @ -->\n</Tabs>\n1. ```\n   @\n   ```\n\
                   <raft-figure\n  style={{ width: 1 }}\n/>\n<>@</>";
        assert_eq!(lines(mdx, Syntax::Mdx), [10, 13]);
    }

    #[test]
    fn attributes_are_read_as_a_browser_reads_them() {
        let text = "<raft-figure Do = 'a > b:\r\n&rsquo;&#x4e00;' servers=3 do=\"\" no-op src=\"#r=A&t=1&amp;n\"></raft-figure>";
        let expected = [("do", "a > b:\n’一"), ("no-op", ""), ("servers", "3"), ("src", "#r=A&t=1&n")];
        let expected = expected.map(|(name, value)| (name.to_owned(), value.to_owned()));
        assert_eq!(find(text, Syntax::Html).unwrap()[0].attributes, expected.into());
    }

    #[test]
    fn a_block_keeps_its_text_in_every_syntax() {
        for (text, syntax) in [
            ("> ```raft\r\n> a<b&amp;\r\n> c\r\n> ```", Syntax::Markdown),
            ("<Tab>\r\n    ```raft\r\n    a<b&amp;\r\n    c\r\n    ```", Syntax::Mdx),
            ("<pre class='x raft'><code class=language-raft>\n<b>a</b>&lt;b&amp;amp;\nc</code></pre>d", Syntax::Html),
        ] {
            let [Found { form: Form::Block(block), .. }] = &find(text, syntax).unwrap()[..] else {
                unreachable!("{text}")
            };
            assert_eq!(block.trim_end().lines().map(str::trim).collect::<Vec<_>>(), ["", "a<b&amp;", "c"]);
        }
    }

    #[test]
    fn the_nearest_language_counts() {
        let text = "<html lang=a>@<div lang=b><div><img lang=c></div>@</div><p lang=d>@<p>@";
        let figures = find(&text.replace('@', "<raft-figure></raft-figure>"), Syntax::Html).unwrap();
        assert_eq!(figures.into_iter().filter_map(|figure| figure.language).collect::<String>(), "abda");
    }

    #[test]
    fn a_tag_that_markdown_splits_is_refused() {
        for start in ["<div>\n<raft-figure do='a\n\nb'>", "\n> <raft-figure\n>\n> do='a'>"] {
            let text = format!("{start}</raft-figure>\n\n<raft-figure do='c'></raft-figure>");
            assert_eq!(find(&text, Syntax::Markdown).err().unwrap().0, 2, "{text}");
        }
    }

    #[test]
    fn a_tag_without_an_end_is_named_by_its_line() {
        for (text, why) in [
            ("\n<raft-figure />\n<raft-figure></raft-figure>", "expected </raft-figure>"),
            ("\n<raft-figure>", "expected </raft-figure>"),
            ("\n<raft-figure do=\"elect S1></raft-figure>", "closing quote"),
        ] {
            let (line, found) = find(text, Syntax::Html).err().unwrap();
            assert!(line == 2 && found.contains(why), "{text}: {line}: {found}");
        }
    }
}
