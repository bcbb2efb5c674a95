//! Finds completion codes in what students type or paste.
//!
//! Keyboards, word processors and mail programs can alter a code. The code's checksum shows which repair is right.

use std::sync::LazyLock;

use raft_sim::lesson::Code;
use regex::{Match, Regex};

/// A completion code that line breaks or spaces have split is rejoined from at most this many pieces.
const PIECES_MAX: usize = 100;
/// The maximum number of trailing words to strip from a completion code, as in `CODE-Eve-Adams`.
const SUFFIXES_MAX: usize = 4;
/// Soft hyphens and zero-width characters, which web pages add to long words.
const INVISIBLE: [char; 5] = ['\u{ad}', '\u{200b}', '\u{200c}', '\u{2060}', '\u{feff}'];
const DASHES: [char; 5] = ['‐', '‑', '–', '—', '－'];

static TYPED_PREFIX: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)raft ?([0-9]) ?[-‐‑–—－]"));
/// The next piece of a completion code that was split, after any whitespace and the `>` of a quoted mail.
static PIECE: LazyLock<Regex> = LazyLock::new(|| regex(r"^[\s>]*([-A-Za-z0-9_‐‑–—－]+)"));
static CODE: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i:raft)[0-9]-[-A-Za-z0-9_]*"));

#[expect(clippy::expect_used, reason = "the patterns are constants, and every test of grading uses them")]
fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a valid pattern")
}

/// Repairs the completion codes in `text` where possible, and puts spaces around them. Line numbers are preserved.
pub(super) fn mend(text: &str) -> String {
    let text = text.replace(INVISIBLE, "");
    let prefixes: Vec<Match<'_>> = TYPED_PREFIX.find_iter(&text).collect();
    let (mut mended, mut copied) = (String::new(), 0);
    for (at, prefix) in prefixes.iter().enumerate() {
        let rest = &text[prefix.end()..prefixes.get(at + 1).map_or(text.len(), Match::start)];
        let version: String = prefix.as_str().matches(|letter: char| letter.is_ascii_digit()).collect();
        if let Some((code, length)) = restore(&format!("raft{version}-"), rest) {
            let line_breaks: String = rest[..length].matches('\n').collect();
            mended.extend([&text[copied..prefix.start()], " ", &code, " ", &line_breaks]);
            copied = prefix.end() + length;
        }
    }
    mended + &text[copied..]
}

/// Rebuilds a valid completion code from `prefix` and the start of `rest`. Also returns the bytes used from `rest`.
fn restore(prefix: &str, rest: &str) -> Option<(String, usize)> {
    let (mut joined, mut end) = (prefix.to_owned(), 0);
    for _ in 0..PIECES_MAX {
        let piece = PIECE.captures(&rest[end..])?.get(1)?;
        let count = if end == 0 { SUFFIXES_MAX } else { 0 };
        let suffixes = piece.as_str().rmatch_indices(['-', '_']).map(|(at, _)| at).take(count);
        for length in std::iter::once(piece.len()).chain(suffixes) {
            if let Some(code) = with_hyphens(&[&joined, &piece.as_str()[..length]].concat()) {
                return Some((code, end + piece.start() + length));
            }
        }
        joined += piece.as_str();
        end += piece.end();
    }
    None
}

/// Returns a valid completion code, if replacing dashes gives one. Autocorrection turns one or two hyphens into a dash.
fn with_hyphens(typed: &str) -> Option<String> {
    let candidates = ["-", "--"].into_iter().take(if typed.is_ascii() { 1 } else { 2 });
    candidates.map(|hyphens| typed.replace(DASHES, hyphens)).find(|code| Code::parse(code).is_ok())
}

/// Separates the completion codes, including damaged ones, from the rest of a text. Call [`mend`] on the text first.
pub(super) fn split(text: &str) -> (String, Vec<String>) {
    let (mut rest, mut codes, mut copied) = (String::new(), Vec::new(), 0);
    for code in CODE.find_iter(text) {
        // Skip a match inside a word, such as "draft1-final".
        if !text[..code.start()].ends_with(|letter: char| letter.is_ascii_alphanumeric()) {
            rest.extend([&text[copied..code.start()], " "]);
            codes.push(format!("raft{}", &code.as_str()["raft".len()..]));
            copied = code.end();
        }
    }
    (rest + &text[copied..], codes)
}
