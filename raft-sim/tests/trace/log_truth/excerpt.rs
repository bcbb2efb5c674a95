//! Cuts the logs of a run as people do.

use raft_sim::trace::Source;

use super::dice::Dice;
use super::system::System;
use super::wording::{Line, Precision};
use crate::log_cases::File;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Cut {
    Whole,
    /// The whole logs of some servers.
    Servers,
    /// One span of time, of some or all servers.
    Window,
    /// The last lines of each, so that the files begin at different times.
    Tails,
    /// Up to 12 lines of one server.
    Lines,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Times {
    Usual,
    Seconds,
    None,
    NotInFirstFile,
    NotInSomeLines,
}

pub(super) struct Excerpt<'a> {
    pub(super) system: System,
    pub(super) cut: Cut,
    pub(super) times: Times,
    pub(super) logs: Vec<&'a [Line]>,
    pub(super) files: Vec<File>,
}

impl<'a> Excerpt<'a> {
    pub(super) fn whole(system: System, logs: &'a [Vec<Line>]) -> Self {
        Self::new(system, logs, Cut::Whole, Times::Usual, &mut Dice::new(0))
    }

    pub(super) fn random(system: System, logs: &'a [Vec<Line>], seed: u64) -> Self {
        let mut dice = Dice::new(!seed);
        let cut = dice.pick(&[Cut::Servers, Cut::Window, Cut::Window, Cut::Window, Cut::Tails, Cut::Lines, Cut::Lines]);
        let times = match dice.below(20) {
            0..3 => Times::Seconds,
            3 => Times::None,
            4 => Times::NotInFirstFile,
            5 => Times::NotInSomeLines,
            _ => Times::Usual,
        };
        Self::new(system, logs, cut, times, &mut dice)
    }

    fn new(system: System, logs: &'a [Vec<Line>], cut: Cut, times: Times, dice: &mut Dice) -> Self {
        let logs = select(logs, cut, dice);
        let mut files = Vec::new();
        for log in &logs {
            let text = log.iter().map(|line| {
                let precision = match times {
                    Times::Seconds => Precision::Seconds,
                    Times::None => Precision::NoTime,
                    Times::NotInFirstFile if files.is_empty() => Precision::NoTime,
                    Times::NotInSomeLines if dice.below(5) == 0 => Precision::NoTime,
                    _ => Precision::Fractions,
                };
                line.text(system, precision) + "\n"
            });
            files.push((format!("server-{}.log", log[0].server.0), text.collect()));
        }
        Self { system, cut, times, logs, files }
    }

    pub(super) fn line(&self, source: Source) -> &Line {
        &self.logs[source.file as usize][source.line as usize - 1]
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = &Line> {
        self.logs.iter().copied().flatten()
    }
}

/// At least one line of one log.
fn select<'a>(logs: &'a [Vec<Line>], cut: Cut, dice: &mut Dice) -> Vec<&'a [Line]> {
    let chosen = &logs[dice.below(logs.len() as u64) as usize];
    let mut ends = [(); 2].map(|()| dice.below(chosen.len() as u64) as usize);
    if cut == Cut::Lines {
        return vec![&chosen[ends[0]..chosen.len().min(ends[0] + 1 + dice.below(12) as usize)]];
    }
    ends.sort_unstable();
    let has_all = cut == Cut::Whole || (cut != Cut::Servers && dice.below(2) == 0);
    let tail = 5 + dice.below(60) as usize;
    let part = |log: &'a Vec<Line>| {
        let end = log.partition_point(|line| line.at <= chosen[ends[1]].at);
        match cut {
            Cut::Window => &log[log.partition_point(|line| line.at < chosen[ends[0]].at)..end],
            Cut::Tails => &log[end.saturating_sub(tail)..end],
            _ => &log[..],
        }
    };
    let kept = logs.iter().filter(|log| has_all || log[0].server == chosen[0].server || dice.below(5) < 2);
    kept.map(part).filter(|part| !part.is_empty()).collect()
}
