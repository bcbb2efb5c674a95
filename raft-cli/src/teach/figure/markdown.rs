//! Extracts the HTML and the `raft` blocks from Markdown.

use std::ops::Range;

use html5gum::Token;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use super::dialects;
use super::page::{BREAK, Origin, Page, tokens};

/// Fences of Quarto, R Markdown and MyST whose content goes to the page as HTML.
const HTML_FENCES: [&str; 2] = ["{=html}", "{raw} html"];
const FIGURE_START: &str = "<raft-figure";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Code {
    Html,
    Raft,
    Other,
}

impl Code {
    fn of(kind: &CodeBlockKind<'_>) -> Self {
        let CodeBlockKind::Fenced(info) = kind else { return Self::Other };
        if HTML_FENCES.contains(&info.trim()) {
            Self::Html
        } else if is_block_info(info) {
            Self::Raft
        } else {
            Self::Other
        }
    }
}

/// Whether a fence with this info string is a `raft` block (docs/formats.md#raft-block).
pub(super) fn is_block_info(info: &str) -> bool {
    let words = info.split(|sign: char| sign.is_whitespace() || "{}".contains(sign)).filter(|word| !word.is_empty());
    words.enumerate().any(|(at, word)| {
        // Tools attach options to the language, as in `raft,ignore` and `raft:line-numbers`.
        let language = word.split([',', ':', '=', '[']).next().unwrap_or(word);
        word.eq_ignore_ascii_case(".raft") || (at == 0 && language.eq_ignore_ascii_case("raft"))
    })
}

#[derive(Default)]
struct Reader<'a> {
    text: &'a str,
    is_mdx: bool,
    page: Page,
    code: Option<Code>,
    is_in_table: bool,
    open_images: usize,
    open_quotations: usize,
    /// The offset after the last tag or comment that `take_text` has consumed.
    read_until: usize,
}

/// Returns the HTML in a Markdown text. A `raft` block becomes `<pre class=raft>`. Text and other code are left out.
pub(super) fn page(text: &str, is_mdx: bool) -> Page {
    let common = if is_mdx { dialects::from_mdx(text) } else { dialects::from_markdown(text) };
    let mut reader = Reader { text, is_mdx, ..Reader::default() };
    for (event, range) in
        Parser::new_ext(&common, Options::ENABLE_TABLES | Options::ENABLE_FOOTNOTES).into_offset_iter()
    {
        reader.take(event, range);
    }
    reader.page
}

impl Reader<'_> {
    fn take(&mut self, event: Event<'_>, range: Range<usize>) {
        match event {
            Event::Start(tag) => self.start(&tag, range),
            Event::End(tag) => self.end(tag, range),
            // Skip an image's description, which is never HTML, and anything that was already consumed.
            _ if self.open_images > 0 || range.end <= self.read_until => {}
            Event::Html(html) => self.page.push(&html, range, Origin::Lines),
            Event::InlineHtml(html) => self.push_tag(&html, range, Origin::Inline),
            Event::Text(content) => match self.code {
                Some(Code::Html) if !self.is_mdx => self.page.push(&content, range, Origin::Lines),
                Some(Code::Raft) => {
                    let original = if self.is_mdx { &self.text[range.clone()] } else { &*content };
                    self.page.push(&original.replace('&', "&amp;").replace('<', "&lt;"), range, Origin::Lines);
                }
                Some(_) => {}
                None => self.take_text(range),
            },
            _ => {}
        }
    }

    fn start(&mut self, tag: &Tag<'_>, range: Range<usize>) {
        match tag {
            Tag::CodeBlock(kind) if range.start >= self.read_until => {
                self.code = Some(Code::of(kind));
                if self.code == Some(Code::Raft) {
                    self.page.push("<pre class=raft>\n", range, Origin::Lines);
                }
            }
            Tag::CodeBlock(_) => self.code = Some(Code::Other),
            Tag::Table(_) => self.is_in_table = true,
            Tag::Image { .. } => self.open_images += 1,
            Tag::BlockQuote(_) => self.open_quotations += 1,
            _ => {}
        }
    }

    fn end(&mut self, tag: TagEnd, range: Range<usize>) {
        self.page.outline.push(tag);
        match (tag, self.code.take()) {
            (_, Some(Code::Raft)) => self.page.push("</pre>", range, Origin::Lines),
            (TagEnd::HtmlBlock | TagEnd::CodeBlock, _) => self.page.push(BREAK, range, Origin::Lines),
            (TagEnd::Table, _) => self.is_in_table = false,
            (TagEnd::Image, _) => self.open_images -= 1,
            (TagEnd::BlockQuote(_), _) => self.open_quotations -= 1,
            _ => {}
        }
    }

    fn push_tag(&mut self, html: &str, range: Range<usize>, origin: Origin) {
        let html = if self.is_in_table { &html.replace("\\|", "|") } else { html };
        self.page.push(html, range, origin);
    }

    /// Finds tags that CommonMark takes for text: all tags of MDX, and figure tags that contain, say, a blank line.
    fn take_text(&mut self, range: Range<usize>) {
        let text = self.text;
        for (offset, _) in text[range.clone()].match_indices(['<', '{']) {
            let at = range.start + offset;
            let (before, rest) = text.split_at(at);
            let backslashes = before.len() - before.trim_end_matches('\\').len();
            if at < self.read_until || backslashes % 2 == 1 {
                continue;
            }
            if self.is_mdx && rest.starts_with("{/*") {
                self.read_until = at + rest.find("*/").unwrap_or(rest.len());
            } else if starts_figure(rest) || (self.is_mdx && starts_tag(rest)) {
                self.take_tag(at);
            }
        }
    }

    fn take_tag(&mut self, at: usize) {
        let rest = &self.text[at..];
        let tag = &rest[..tag_length(rest).unwrap_or(rest.len())];
        self.read_until = at + tag.len();
        // A multi-line tag in a block quote is refused, because the quote's `>` looks like the end of the tag.
        let is_cut = self.open_quotations > 0 && tag.contains(['\n', '\r']) && starts_figure(tag);
        let html = if is_cut { &format!("{FIGURE_START} {BREAK}") } else { tag };
        self.push_tag(html, at..self.read_until, if self.is_mdx { Origin::Inline } else { Origin::Text });
    }
}

fn starts_figure(text: &str) -> bool {
    text.split_at_checked(FIGURE_START.len())
        .is_some_and(|(start, rest)| start.eq_ignore_ascii_case(FIGURE_START) && rest.starts_with(char::is_whitespace))
}

fn starts_tag(text: &str) -> bool {
    matches!(text.as_bytes(), [b'<', b'!', ..] | [b'<', b'/', b'A'..=b'z', ..] | [b'<', b'A'..=b'Z' | b'a'..=b'z', ..])
}

/// The length of the tag or comment at the start of a text, if it ends.
fn tag_length(text: &str) -> Option<usize> {
    tokens(text).flatten().find_map(|token| match token {
        Token::StartTag(tag) => Some(tag.span.end),
        Token::EndTag(tag) => Some(tag.span.end),
        Token::Comment(comment) => Some(comment.span.end),
        _ => None,
    })
}
