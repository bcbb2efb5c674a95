//! Finds logs within sentences, as in `Two servers have A = [1, 2] and B = [1].`

use super::{Doubt, ProseLine, SolvedText};
use crate::solve::{Meaning, Reading, parse_rows};

/// Offers the bracketed lists in a text as its logs, if there are several and each has a name.
pub(super) fn named_lists(text: &str) -> Option<SolvedText> {
    let (mut rows, mut lines) = (Vec::new(), Vec::new());
    for (line, mut rest) in (1..).zip(text.lines()) {
        let mut words = Vec::new();
        while let Some((before, after)) = rest.split_once('[') {
            let (terms, after) = after.split_once(']')?;
            let named = before.trim_end().strip_suffix(['=', ':'])?.trim_end();
            let prose = named.trim_end_matches(|sign: char| sign.is_ascii_alphanumeric());
            rows.push(format!("{}: [{terms}]", &named[prose.len()..]));
            words.push(prose.trim());
            rest = after;
        }
        words.push(rest.trim());
        if words.iter().any(|part| !part.is_empty()) {
            lines.push(ProseLine { line, text: words.join(" … ") });
        }
    }
    let reading = Reading { meanings: vec![Meaning::WithoutProse], text: rows.join("\n") };
    let is_cluster = rows.len() > 1 && parse_rows(&reading.text).is_ok();
    is_cluster.then(|| SolvedText::Unclear { doubt: Doubt::Prose { lines }, readings: vec![reading] })
}
