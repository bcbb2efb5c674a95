//! Finds completion codes in what students type or paste.
//!
//! Keyboards, word processors and mail programs change a code. Its checksum shows which repair is the right one.

use std::sync::LazyLock;

use raft_sim::lesson::Code;
use regex::{Match, Regex};

/// The most lines or groups of letters that are joined to one code.
const PIECES_MAX: usize = 100;
/// The most words that are cut off a code in one piece, as in `CODE-Eve-Adams`.
const SUFFIXES_MAX: usize = 4;
/// Soft hyphens and spaces without width, which web pages add to long words.
const INVISIBLE: [char; 5] = ['\u{ad}', '\u{200b}', '\u{200c}', '\u{2060}', '\u{feff}'];
const DASHES: [char; 5] = ['‐', '‑', '–', '—', '－'];

static TYPED_PREFIX: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)raft ?([0-9]) ?[-‐‑–—－]"));
/// A piece of a code, after the spaces and quotation marks of a wrapped mail.
static PIECE: LazyLock<Regex> = LazyLock::new(|| regex(r"^[\s>]*([-A-Za-z0-9_‐‑–—－]+)"));
static CODE: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i:raft)[0-9]-[-A-Za-z0-9_]*"));

#[expect(clippy::expect_used, reason = "the patterns are constants, and every test of grading uses them")]
fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a valid pattern")
}

/// Restores each valid code of a text, with spaces around it. Line numbers stay as they are.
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

/// The valid code at the start of `rest`, and the number of bytes that it takes there.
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

/// Autocorrection turns one hyphen or two into a dash.
fn with_hyphens(typed: &str) -> Option<String> {
    let candidates = ["-", "--"].into_iter().take(if typed.is_ascii() { 1 } else { 2 });
    candidates.map(|hyphens| typed.replace(DASHES, hyphens)).find(|code| Code::parse(code).is_ok())
}

/// Separates the codes of a [mended](mend) text, including damaged ones, from the rest.
pub(super) fn split(text: &str) -> (String, Vec<String>) {
    let (mut rest, mut codes, mut copied) = (String::new(), Vec::new(), 0);
    for code in CODE.find_iter(text) {
        // "draft1-final" is no code.
        if !text[..code.start()].ends_with(|letter: char| letter.is_ascii_alphanumeric()) {
            rest.extend([&text[copied..code.start()], " "]);
            codes.push(format!("raft{}", &code.as_str()["raft".len()..]));
            copied = code.end();
        }
    }
    (rest + &text[copied..], codes)
}
