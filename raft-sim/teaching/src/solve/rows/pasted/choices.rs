//! Finds all interpretations of a text, by parsing it again with each option for each ambiguity.

use super::{read, read_with};
use crate::solve::rows::row::Typed;
use crate::solve::rows::token::tokens;
use crate::solve::rows::votes::tokens_with_votes;
use crate::solve::{Meaning, Reading, RowsError};

/// With more interpretations than this, correcting the text is easier than comparing them.
const READINGS_MAX: usize = 6;

/// The assumptions of one attempt to read a text.
#[derive(Default)]
pub(super) struct Choices {
    assumed: Vec<Meaning>,
    /// The options for the unresolved ambiguity that ended the attempt.
    open: Vec<Meaning>,
}

impl Choices {
    /// Resolves an ambiguity: returns the option that this attempt at parsing assumes. If it assumes none of `options`,
    /// records them for further attempts, and fails with `doubt`.
    pub(super) fn choose(&mut self, options: &[Meaning], doubt: RowsError) -> Result<Meaning, RowsError> {
        options.iter().copied().find(|option| self.assumed.contains(option)).ok_or_else(|| {
            self.open = options.to_vec();
            doubt
        })
    }
}

/// The distinct interpretations of a text as rows. Empty if the text is invalid.
pub(crate) fn readings(text: &str, has_votes: bool) -> Vec<Reading> {
    let tokens = if has_votes { tokens_with_votes } else { tokens };
    let (mut found, mut attempts) = (Vec::<Reading>::new(), vec![Vec::new()]);
    while let Some(assumed) = attempts.pop().filter(|_| found.len() < READINGS_MAX) {
        let mut choices = Choices { assumed, open: Vec::new() };
        let text = read_with(text, tokens, &mut choices).ok().and_then(|mut rows| {
            let reads_back = |text: &String| read(text, tokens).is_ok();
            // If the rewritten text does not parse, drop the rows' labels: names in mixed styles are ambiguous.
            Some(written(&rows)).filter(reads_back).or_else(|| {
                rows.iter_mut().for_each(|typed| typed.row.label = None);
                Some(written(&rows)).filter(reads_back)
            })
        });
        let Choices { assumed, open } = choices;
        attempts.extend(open.iter().rev().map(|&option| [assumed.as_slice(), &[option]].concat()));
        if let Some(text) = text
            && found.iter().all(|other| other.text != text)
        {
            found.push(Reading { meanings: assumed, text });
        }
    }
    found
}

/// Formats rows in an unambiguous notation.
fn written(rows: &[Typed]) -> String {
    let line = |(number, Typed { row, vote, .. }): (u32, &Typed)| {
        let name = row.label.clone().unwrap_or_else(|| format!("S{number}"));
        let state = match row.log.as_deref() {
            Some([term]) if *term >= 100 => row.to_string().replacen(&term.to_string(), &format!("[{term}]"), 1),
            _ => row.to_string(),
        };
        let role = if vote.is_candidate { " candidate" } else { "" };
        let voted = vote.voted.map(|to| to.map_or(" voted none".into(), |server| format!(" voted S{server}")));
        format!("{name}: {state}{role}{}", voted.unwrap_or_default())
    };
    (1..).zip(rows).map(line).collect::<Vec<_>>().join("\n")
}
