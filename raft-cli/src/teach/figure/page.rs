//! The HTML that a browser would get from the notes, with a map from its offsets back to the notes.

use std::ops::Range;

use html5gum::{DefaultEmitter, StringReader, Tokenizer};
use pulldown_cmark::TagEnd;

/// Stands in for the tags that a Markdown renderer would write after an HTML block or a code block. The form feed sets
/// it apart from a real `<br>`.
pub(super) const BREAK: &str = "<br\u{c}>";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Origin {
    /// Whole lines of HTML.
    Lines,
    /// A tag within a paragraph of Markdown.
    Inline,
    /// A tag that CommonMark parses as text. Other tools, such as Pandoc, still treat it as a tag.
    Text,
}

struct Piece {
    html: Range<usize>,
    /// The range in the notes. It is longer than `html` if block quote markers were removed.
    notes: Range<usize>,
    origin: Origin,
}

#[derive(Default)]
pub(super) struct Page {
    pub(super) html: String,
    /// The Markdown elements, in the order of their end tags.
    pub(super) outline: Vec<TagEnd>,
    pieces: Vec<Piece>,
}

impl Page {
    pub(super) fn of_html(text: &str) -> Self {
        let mut page = Self::default();
        page.push(text, 0..text.len(), Origin::Lines);
        page
    }

    pub(super) fn push(&mut self, html: &str, notes: Range<usize>, origin: Origin) {
        let start = self.html.len();
        self.html += html;
        self.pieces.push(Piece { html: start..self.html.len(), notes, origin });
    }

    /// Maps the start offset of a tag in the HTML to its offset in the notes.
    pub(super) fn start_in_notes(&self, start: usize) -> usize {
        let piece = self.piece_at(start);
        piece.notes.start + (start - piece.html.start)
    }

    /// Maps the end offset of a tag in the HTML to its offset in the notes.
    pub(super) fn end_in_notes(&self, end: usize) -> usize {
        let piece = self.piece_at(end - 1);
        piece.notes.end.saturating_sub(piece.html.end - end)
    }

    pub(super) fn origin(&self, at: usize) -> Origin {
        self.piece_at(at).origin
    }

    /// Whether an offset is at the start of a line of HTML, apart from indentation.
    pub(super) fn starts_line(&self, at: usize) -> bool {
        let piece = self.piece_at(at);
        let before = self.html[piece.html.start..at].trim_end_matches([' ', '\t']);
        piece.origin == Origin::Lines && (before.is_empty() || before.ends_with(['\n', '\r']))
    }

    fn piece_at(&self, at: usize) -> &Piece {
        &self.pieces[self.pieces.partition_point(|piece| piece.html.end <= at)]
    }
}

/// The tokens of HTML, with their offsets.
pub(super) fn tokens(html: &str) -> Tokenizer<StringReader<'_>, DefaultEmitter<usize>> {
    Tokenizer::new_with_emitter(html, DefaultEmitter::new_with_span())
}
