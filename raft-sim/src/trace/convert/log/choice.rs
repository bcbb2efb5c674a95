//! Lists the runs of all Raft groups in a log, and chooses the one to show.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Time;

use super::events;
use super::group::Group;
use super::line::{Line, NameId};
use super::names::Names;
use super::origins::Places;
use crate::trace::convert::{Builder, dialect};
use crate::trace::version_2::FullHeader;
use crate::trace::{Format, Gap, LoadError, LoadErrorKind, OrderedCheck, Statement};

/// The group of NATS that elects the cluster's own leader.
const MAIN_GROUP: &str = "_meta_";

/// One run of one group.
pub(super) struct Run {
    pub(super) group: Option<NameId>,
    /// Among the runs of its group, from 0.
    pub(super) number: usize,
    pub(super) name: String,
    is_violated: bool,
}

/// Whether the events in `out` violate a property. Those of elections do not depend on the order among servers.
fn is_violated(out: &mut Builder, header: FullHeader) -> bool {
    let Ok(mut check) = OrderedCheck::with_header(header) else { return false };
    check.excluded = out.except.iter().map(|&property| (property, Gap::Excepted)).collect();
    (0..out.events.len()).any(|id| check.take(&mut out.events[id]).is_ok() && !check.findings().is_empty())
}

/// The runs of all groups. Only the statements are converted, and only if there is a choice.
pub(super) fn list_runs(lines: &[Line], places: &Places<'_>, names: &mut Names, out: &Builder) -> Vec<Run> {
    let (mut of_groups, mut shared) = (BTreeMap::<NameId, Vec<&Line>>::new(), Vec::new());
    for line in lines.iter().filter(|line| !matches!(line.statement(), Some(Statement::Clue(..)))) {
        match line.group() {
            Some(group) if line.statement().is_some() => of_groups.entry(group).or_default().push(line),
            None if line.statement().is_some() || (places.format == Format::Nats && line.writer.is_some()) => {
                shared.push(line)
            }
            _ => {}
        }
    }
    let mut groups: Vec<Option<NameId>> = of_groups.keys().copied().map(Some).collect();
    groups.sort_by_key(|group| {
        group.map(|id| (names.text(id) != MAIN_GROUP, names.text(id).len(), names.text(id).to_owned()))
    });
    let (has_several, mut runs) = (groups.len() > 1, Vec::new());
    for group in if has_several { groups } else { vec![None] } {
        let own: Vec<&Line> = match group {
            Some(id) => of_groups.remove(&id).unwrap_or_default(),
            None => of_groups.values().flatten().copied().collect(),
        };
        let origins = origins_of(own.iter().copied(), places);
        let shared = shared.iter().filter(|line| group.is_none() || origins.contains(places.origin(line.place)));
        let arranged =
            Group::arrange(own.iter().chain(shared).map(|&line| line.clone()).collect(), places, out.clock, names).ok();
        let count = arranged.as_ref().map_or(1, Group::runs);
        for number in 0..count {
            let mut parts: Vec<String> =
                group.iter().map(|&id| dialect::group_name(places.format, names.text(id))).collect();
            let mut is_violated = false;
            if let Some(arranged) = arranged.as_ref().filter(|_| has_several || count > 1) {
                let lines = arranged.statements_of(number);
                let start = lines.iter().map(|line| Time(line.time_us)).min().filter(|_| count > 1);
                let verb = if number == 0 { "from" } else { "started anew at" };
                parts.extend(start.map(|start| format!("{verb} {}", out.clock.text(start))));
                let mut trial = out.empty_copy();
                is_violated = events::convert(lines, &arranged.nameless, places.format, names, &mut trial)
                    .is_ok_and(|header| self::is_violated(&mut trial, header));
            }
            runs.push(Run { group, number, name: parts.join(", "), is_violated });
        }
    }
    runs
}

/// The origins of some lines.
fn origins_of<'a, 'b>(lines: impl Iterator<Item = &'b Line>, places: &Places<'a>) -> BTreeSet<&'a str> {
    let segments: BTreeSet<u32> = lines.map(|line| line.place).collect();
    segments.into_iter().map(|place| places.origin(place)).collect()
}

/// Keeps the lines of a group, and the lines of its members that are about no group.
pub(super) fn keep_group(lines: &mut Vec<Line>, group: NameId, places: &Places<'_>) {
    let origins = origins_of(lines.iter().filter(|line| line.group() == Some(group)), places);
    let is_member: Vec<bool> =
        (0..places.segments.len() as u32).map(|place| origins.contains(places.origin(place))).collect();
    lines.retain(|line| line.group().map_or(is_member[line.place as usize], |other| other == group));
}

/// The selected run; or the first with a violation; or else the last run of the first group.
pub(super) fn choose(runs: &[Run], selected: Option<u32>) -> Result<usize, LoadError> {
    let of_first_group = runs.iter().take_while(|run| run.group == runs[0].group).count();
    match selected {
        None => Ok(runs.iter().position(|run| run.is_violated).unwrap_or(of_first_group - 1)),
        Some(run) if (1..=runs.len()).contains(&(run as usize)) => Ok(run as usize - 1),
        Some(run) => {
            Err(LoadError::new(LoadErrorKind::Empty, &format!("run {run}"), &format!("runs 1 to {}", runs.len())))
        }
    }
}
