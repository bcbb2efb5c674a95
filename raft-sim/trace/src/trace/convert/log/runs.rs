//! Splits the log of one Raft group where all its members begin anew, as after a restore from a backup.
//!
//! One member that begins anew while the others go on has lost its disk. That stays in the run, as a violation.

use std::collections::BTreeMap;

use raft_core::Term;

use super::line::{Line, NameId, Timed};
use super::starts::term_before;
use crate::trace::{Format, ServerRole, Statement};

/// New and restored clusters start in this term at most.
const FIRST_TERM: Term = Term(1);

/// A process of one server, from its start to the next one.
#[derive(Clone, Copy, Default)]
struct Life {
    start_us: u64,
    /// The position of its first line among the server's lines.
    first_line: usize,
    /// Whether it started before the first election. `None` if no line shows its start and a term.
    is_new: Option<bool>,
    /// Its first term after [`FIRST_TERM`], and whether it took part in that term's election.
    next_term: Option<(Term, bool)>,
    /// The time of its last line with a term.
    last_term_us: Option<u64>,
}

impl Life {
    /// Whether it catches up with a cluster that had reached the term `old`.
    fn rejoins(&self, old: Term) -> bool {
        self.next_term.is_some_and(|(term, elects)| term > old || (term == old && !elects))
    }
}

fn lives_of(own: &[Line], format: Format) -> Vec<Life> {
    let first_term = if matches!(format, Format::Nats | Format::Kraft) { Term::ZERO } else { FIRST_TERM };
    let mut lives = vec![Life { start_us: own[0].time_us, ..Life::default() }];
    let mut has_started = false;
    for (at, line) in own.iter().enumerate() {
        if line.begins_process {
            lives.push(Life { start_us: line.time_us, first_line: at, ..Life::default() });
            has_started = true;
        }
        let (Some(life), Some(term)) = (lives.last_mut(), line.term()) else { continue };
        if has_started {
            life.is_new.get_or_insert(term_before(line) <= first_term);
        }
        let elects =
            matches!(line.statement(), Some(Statement::Voted(..) | Statement::Became(ServerRole::Candidate, _)));
        if term > FIRST_TERM {
            let next = life.next_term.get_or_insert((term, elects));
            next.1 |= elects && next.0 == term;
        }
        life.last_term_us = Some(line.time_us);
    }
    lives
}

/// Where the runs after the first begin.
#[derive(Default)]
pub(super) struct Boundaries {
    pub(super) times_us: Vec<u64>,
    /// For each server, the position of its first line in each of those runs.
    first_lines: BTreeMap<Option<NameId>, Vec<usize>>,
}

impl Boundaries {
    /// Takes lines that are in order by server.
    pub(super) fn find(lines: &[Line], format: Format) -> Self {
        let servers: Vec<&[Line]> = lines.chunk_by(|one, other| one.writer == other.writer).collect();
        let lives: Vec<Vec<Life>> = servers.iter().map(|own| lives_of(own, format)).collect();
        let mut candidates: Vec<&Life> = lives.iter().flatten().filter(|life| life.is_new == Some(true)).collect();
        candidates.sort_by_key(|life| life.start_us);
        // Beside logs with times, nothing shows which lines of a log without any precede a start.
        let has_times = |lines: &[Line]| lines.iter().any(|line| line.timed != Timed::Not);
        let any_times = has_times(lines);
        let ordered: Vec<&[Line]> =
            servers.iter().map(|&own| if has_times(own) == any_times { own } else { &[] }).collect();
        if !any_times && lines.iter().any(|line| line.file() != lines[0].file()) {
            return Self::default();
        }
        let mut found = Self::default();
        // For each server: its first line in the current run, and its first line that `old` does not cover yet.
        let (mut begun, mut read) = (vec![0; servers.len()], vec![0; servers.len()]);
        let mut old = Term::ZERO;
        for first in candidates {
            for (own, read) in ordered.iter().zip(&mut read) {
                let earlier = own[*read..].iter().take_while(|line| line.time_us < first.start_us);
                (*read, old) = earlier
                    .fold((*read, old), |(read, old), line| (read + 1, old.max(line.term().unwrap_or_default())));
            }
            if old <= FIRST_TERM || first.rejoins(old) || !all_begin_anew(&lives, &begun, first) {
                continue;
            }
            for (server, own) in servers.iter().enumerate() {
                let next = next_life(&lives[server], begun[server], first.start_us);
                let is_late = own.get(begun[server]).is_some_and(|line| line.time_us >= first.start_us);
                begun[server] = if is_late { begun[server] } else { next.map_or(own.len(), |life| life.first_line) };
                found.first_lines.entry(own[0].writer).or_default().push(begun[server]);
            }
            found.times_us.push(first.start_us);
            (old, read) = (Term::ZERO, begun.clone());
        }
        found
    }

    /// The range of a server's lines that belongs to a run, counted from 0.
    pub(super) fn range(&self, writer: Option<NameId>, run: usize) -> std::ops::Range<usize> {
        let firsts = self.first_lines.get(&writer).map_or(&[][..], Vec::as_slice);
        run.checked_sub(1).map_or(0, |before| firsts[before])..firsts.get(run).copied().unwrap_or(usize::MAX)
    }
}

/// A server's first process that starts at `from_us` or later, and not before its line `begun`.
fn next_life(lives: &[Life], begun: usize, from_us: u64) -> Option<&Life> {
    // The first entry stands for the lines before any start.
    let started = &lives[1..];
    started.get(started.partition_point(|life| life.start_us < from_us || life.first_line < begun))
}

/// Whether no server goes on in the old cluster after `first` starts, and a new cluster shows.
fn all_begin_anew(servers: &[Vec<Life>], begun: &[usize], first: &Life) -> bool {
    let mut new = 0;
    for (lives, &begun) in servers.iter().zip(begun) {
        let goes_on = || lives.iter().rev().find_map(|life| life.last_term_us) > Some(first.start_us);
        match next_life(lives, begun, first.start_us).and_then(|next| next.is_new) {
            Some(true) => new += 1,
            Some(false) => return false,
            None if goes_on() => return false,
            None => {}
        }
    }
    new > 1 || first.next_term.is_some()
}
