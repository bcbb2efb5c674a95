//! Jumps between marked events.

use super::{History, Mark, Moment};
use crate::world::World;
use crate::world::record::Record;

impl History {
    /// Seeks to the next or previous event of this kind in the simulated part of the current branch. Returns the number
    /// of its record. If there is no such event, returns `None` and changes nothing.
    pub fn jump(&mut self, mark: Mark, forward: bool) -> Option<u64> {
        // A long run has unmarked commits, so commits are found by replay.
        let (moment, number) = match mark {
            Mark::Commit if forward => self.next_commit(),
            Mark::Commit => self.find_back(&World::commits, &is_commit, false),
            _ => self.nearest_mark(mark, forward),
        }?;
        self.go_to(moment);
        Some(number)
    }

    /// The next or previous mark of a kind; of several at one moment, the last.
    fn nearest_mark(&self, kind: Mark, forward: bool) -> Option<(Moment, u64)> {
        let here = self.moment();
        let mut found = None;
        for mark in self.marks() {
            let is_nearest = if forward {
                here < mark.moment && found.is_none_or(|(moment, _)| moment == mark.moment)
            } else {
                mark.moment < here
            };
            if mark.kind == kind && is_nearest {
                found = Some((mark.moment, mark.record.number));
            }
        }
        found
    }

    fn next_commit(&self) -> Option<(Moment, u64)> {
        let lived = self.simulated_until();
        let mut from = self.moment();
        while from < lived {
            // To the end of what one checkpoint covers.
            let next = self.checkpoint_after(from);
            let upto = next.map_or(lived, |(moment, _)| moment);
            let mut world = self.replay(self.current, from);
            if next.is_none_or(|(_, reached)| reached.commits() != world.commits())
                && let Some(found) = find(&mut world, &is_commit, upto, true)
            {
                return Some(found);
            }
            from = upto;
        }
        None
    }

    /// The latest record before the present moment, or up to it, for which `is` holds, with its moment. `count` changes with
    /// each such record.
    pub(super) fn find_back(
        &self,
        count_of: &dyn Fn(&World) -> u64,
        is: &dyn Fn(&Record) -> bool,
        here_too: bool,
    ) -> Option<(Moment, u64)> {
        let mut upto = self.moment();
        let mut count = count_of(&self.world);
        let mut before = Moment { events: upto.events.saturating_add(here_too.into()), ..upto };
        while upto > Moment::default() {
            let checkpoint = self.checkpoint_before(self.current, upto.just_before());
            let mut world = self.replay_from(checkpoint, self.current, checkpoint.moment());
            let at_checkpoint = count_of(&world);
            if count != at_checkpoint
                && let Some(found) = find(&mut world, is, before, false)
            {
                return Some(found);
            }
            upto = checkpoint.moment();
            before = Moment { events: upto.events.saturating_add(1), ..upto };
            count = at_checkpoint;
        }
        None
    }

    /// The next checkpoint of this branch after a moment, and its world.
    fn checkpoint_after(&self, moment: Moment) -> Option<(Moment, &World)> {
        let mut branch = self.current;
        let mut end = Moment::end_of(u64::MAX);
        let mut found = None;
        loop {
            let this = &self.branches[branch];
            let after = this.checkpoints.partition_point(|checkpoint| checkpoint.moment() <= moment);
            if let Some(checkpoint) = this.checkpoints.get(after).filter(|checkpoint| checkpoint.moment() <= end) {
                found = Some((checkpoint.moment(), &checkpoint.world));
            }
            let Some((parent, forked_at)) = this.parent else { return found };
            (branch, end) = (parent, end.min(forked_at));
        }
    }
}

const fn is_commit(record: &Record) -> bool {
    matches!(Mark::of(record), Some(Mark::Commit))
}

/// The first such record up to and at a moment, or the last one before it.
fn find(world: &mut World, is: &dyn Fn(&Record) -> bool, upto: Moment, first: bool) -> Option<(Moment, u64)> {
    let mut found = None;
    loop {
        let seen = world.event_count();
        let next = world.next_event_at();
        if next.is_none_or(|next| next.0 > upto.time_us) || world.moment() >= upto || !world.step_event() {
            return found;
        }
        let moment = world.moment();
        if moment > upto || (!first && moment == upto) {
            return found;
        }
        let of_step = world.events_since(seen).filter(|record| is(record));
        found = of_step.last().map(|record| (moment, record.number)).or(found);
        if first && found.is_some() {
            return found;
        }
    }
}
