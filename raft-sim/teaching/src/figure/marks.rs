//! The command `mark`, which attaches the author's note to entries, a column or a server.

use raft_core::ServerId;
use serde::Serialize;

use super::command::Parser;
use super::mistake::{Expected, Mistake, number, short};
use super::outline::{Outline, Step};
use super::script::{Script, WORDS_CHARS_MAX};
use super::spelling::{after_prefix, any_of, split_while};
use super::tag::View;

const EXAMPLE: &str = "mark S2 4-5: …";

/// An author's note, and the entries, columns or servers that it points at.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Mark {
    /// The marked servers. Empty if whole columns are marked.
    pub servers: Vec<ServerId>,
    /// The first and last marked index. `None` if the servers themselves are marked.
    pub entries: Option<[u32; 2]>,
    /// The text of the note. It is not checked against the run.
    pub text: String,
    /// The time of the step at which the mark appears.
    pub from_us: u64,
    /// The time of the next step, at which the mark disappears.
    pub until_us: Option<u64>,
    /// The number of script steps before the mark.
    #[serde(skip)]
    after_steps: usize,
    #[serde(skip)]
    line: u32,
}

impl Mark {
    /// Parses a mark. `target` is the text between `mark` and the colon. A bare number in it is an index, not a server.
    pub(super) fn read(
        parser: Parser<'_>,
        mut target: &str,
        text: &str,
        after_steps: usize,
        line: u32,
    ) -> Result<Self, Mistake> {
        let mut servers = Vec::new();
        while target.starts_with(|sign: char| !sign.is_ascii_digit()) {
            let (server, rest) = parser.server(target)?;
            // Reject the word `leader` (id 0), because it could mean a different server in each run.
            servers.push(Some(server).filter(|server| server.0 > 0).ok_or_else(|| parser.like(EXAMPLE))?);
            target = rest.trim_start_matches(any_of(" ,，、"));
        }
        let entries = match target {
            "" if servers.is_empty() || text.trim().is_empty() => return Err(parser.like(EXAMPLE)),
            "" => None,
            range => Some(indexes(range).ok_or_else(|| parser.like(EXAMPLE))?),
        };
        let text = short("do", text.trim(), WORDS_CHARS_MAX)?;
        Ok(Self { servers, entries, text, from_us: 0, until_us: None, after_steps, line })
    }

    /// Shows the mark from `us` until the next named step. A final step added to show a violation's harm has no name.
    fn show_from(&mut self, us: u64, steps: &[Step]) {
        let next = steps.iter().find(|step| step.at_us > us && !step.name.is_empty());
        (self.from_us, self.until_us) = (us, next.map(|step| step.at_us));
    }

    pub(super) fn mistake(&self, found: &str, expected: Expected, detail: &str) -> Mistake {
        Mistake::new("do", found, expected, detail).in_line(self.line)
    }
}

/// Reads `4`, `4-5` or `4 to 5`.
fn indexes(text: &str) -> Option<[u32; 2]> {
    let (first, rest) = split_while(text, |sign| sign.is_ascii_digit());
    let last = match rest.trim() {
        "" => first,
        rest => ["-", "–", "..", "to"].iter().find_map(|tie| after_prefix(rest, tie))?,
    };
    Some([first.parse().ok()?, last.trim().parse().ok()?]).filter(|[first, last]| first <= last)
}

/// Adds the notes of the script's `mark` commands to the outline, with their times. `ends_us` has the end time of each
/// step from the command `start` on. It is empty if the script has only marks, whose times [`pin_marks`] then sets.
pub(super) fn place_marks(script: &Script, ends_us: &[u64], outline: &mut Outline) -> Result<(), Mistake> {
    // The view `terms` has nowhere else to show the names of steps, so add each name as a mark.
    let titled = script.steps.iter().rev().zip(ends_us.iter().rev()).rev().filter(|(step, _)| !step.title.is_empty());
    for (step, &from_us) in titled.filter(|_| outline.view == View::Terms) {
        outline.marks.push(Mark { text: step.title.clone(), from_us, ..Mark::default() });
    }
    // A mark may point at a nextIndex, which can be one past the longest log.
    let is_about_progress = outline.shows_next_index || outline.typed.iter().any(|typed| typed.has_match);
    let last_column = outline.columns + u64::from(is_about_progress);
    for mut mark in script.marks.iter().cloned() {
        for index in mark.entries.iter().flatten().map(u32::to_string) {
            if last_column < outline.first_index {
                return Err(mark.mistake(&index, Expected::Like, "mark S1: …"));
            }
            number("do", &index, outline.first_index, last_column).map_err(|mistake| mistake.in_line(mark.line))?;
        }
        if !ends_us.is_empty() {
            let end_us = ends_us.iter().rev().nth(script.steps.len() - mark.after_steps);
            let end_us = end_us.ok_or_else(|| mark.mistake("mark", Expected::Like, "start; mark …"))?;
            mark.show_from(*end_us, &outline.steps);
        }
        outline.marks.push(mark);
    }
    Ok(())
}

/// For a script with only `mark` commands: attaches their notes to the figure's most informative step. The view `logs`
/// then stays at that step, because the notes could be false at another step.
pub(super) fn pin_marks(outline: &mut Outline) {
    let us = outline.steps.get(outline.telling_step).map_or(outline.first_us, |step| step.at_us);
    for mark in &mut outline.marks {
        mark.show_from(us, &outline.steps);
    }
    if outline.view == View::Logs && outline.panels.is_empty() && !outline.is_live {
        outline.moves = false;
        outline.first_step = (!outline.steps.is_empty()).then_some(outline.telling_step);
    }
}
