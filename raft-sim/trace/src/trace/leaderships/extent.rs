//! Finds the lines between which an outage began, and those between which it ended.

use raft_sim_world::internal::index_of;

use super::bounds::{Bound, Bounds, Moment, Times};
use super::episode::{Change, End, LONG_US, Leader, Next, SECOND_US, since_us};
use super::facts::Standing;
use super::reasons::Window;
use super::walk::Walk;
use super::{ChangeCause, Place};
use crate::trace::Trace;

/// A follower that looks for a leader hears from a new one within this time. It is the longest usual heartbeat.
const HEARTBEAT_US: u64 = SECOND_US;

pub(super) struct Extent<'a> {
    pub(super) trace: &'a Trace,
    pub(super) times: &'a Times<'a>,
    pub(super) walk: &'a Walk,
    pub(super) change: &'a Change,
    pub(super) cause: ChangeCause,
}

impl Extent<'_> {
    /// The first line that shows the outage.
    pub(super) fn first_line(&self) -> Place {
        let first = self.change.episode.start;
        match (self.change.cluster_start, self.change.old) {
            (Some((start, _)), _) => start,
            // A leader that shuts down leads until it steps down, if it logs that.
            (
                _,
                Some(Leader { stopping: Some(stopping), end: None | Some((_, End::Stopped | End::Restarted)), .. }),
            ) if self.cause == ChangeCause::Restart && stopping.position < first.position => stopping,
            _ => first,
        }
    }

    /// Whether no line before the next leader shows the outage.
    ///
    /// Without debug lines, a follower of NATS says that it has no leader only as the election ends.
    pub(super) fn is_start_unknown(&self) -> bool {
        let Change { ref episode, end, next, old, cluster_start, .. } = *self.change;
        let is_late_notice = self.walk.is_log
            && episode.shows_election
            && (episode.campaign.is_none() && episode.stated.is_none() && !episode.has_vote)
            && (cluster_start.is_none() && old.is_none_or(|old| old.end.is_none() && old.term.is_none()))
            && !self.walk.logs_campaigns
            && since_us(end.at_us, episode.start.at_us) < HEARTBEAT_US;
        matches!(next, Next::Row(_)) && (self.first_line() == end || is_late_notice)
    }

    /// The old leader's last line, if it may have failed after it.
    pub(super) fn last_line(&self) -> Option<Place> {
        self.change.old.filter(|&old| self.cause != ChangeCause::Transfer && is_silent(old, self.change))?.last_line
    }

    pub(super) fn bounds(&self, window: &Window<'_>) -> Bounds {
        let latest = Some(self.first_line()).filter(|_| !self.is_start_unknown());
        let start = Moment { earliest: self.earliest_start(window), latest };
        let mut bounds = self.times.between(start, self.end());
        let ends = [self.end().earliest, self.change.is_awaited.then_some(self.change.end)];
        bounds.at_least = ends.into_iter().filter_map(|end| self.at_least(latest?, end?)).max_by_key(|bound| bound.us);
        // A running follower notices a failure within its timeout, so a much older line says nothing about it.
        let is_useful =
            |bound: &Bound| self.change.unwatched || since_us(self.first_line().at_us, bound.from.at_us) <= LONG_US;
        bounds.at_most = bounds.at_most.filter(is_useful).filter(|bound| bound.from.source != bound.to.source);
        bounds
    }

    /// The time without a leader between two lines. The second may name the next leader a heartbeat late.
    pub(super) fn at_least(&self, from: Place, to: Place) -> Option<Bound> {
        let bound = self.times.between(Moment::at(from), Moment::at(to)).at_least?;
        let is_named_late = to == self.change.end && self.end().earliest != Some(to);
        Some(Bound { us: bound.us.saturating_sub(if is_named_late { HEARTBEAT_US } else { 0 }), ..bound })
    }

    pub(super) const fn is_planned(&self) -> bool {
        matches!(self.cause, ChangeCause::Transfer | ChangeCause::Removed)
    }

    /// Whether a server can have been elected without a line: its log is missing, or begins later.
    fn may_hide_leader(&self) -> bool {
        let began_earlier = self.change.old.is_none_or(|old| self.walk.rows[old.row].began_earlier);
        self.walk.is_partial() || (self.walk.is_log && began_earlier && self.change.cluster_start.is_none())
    }

    /// Whether the lines have the winner's own line of its election, and it is the first or has a time.
    fn is_election_stated(&self) -> bool {
        let Next::Row(row) = self.change.next else { return false };
        self.walk.elections.get(&row).is_some_and(|&line| line == self.change.end || self.trace.has_time(line.source))
    }

    fn end(&self) -> Moment {
        let (proof, end) = (Some(self.change.episode.last_proof), self.change.end);
        match self.change.next {
            Next::Row(_) if self.is_election_stated() => Moment::at(end),
            Next::Same(_) if self.change.is_awaited => Moment::at(end),
            Next::Row(row) => Moment { earliest: proof, latest: Some(self.walk.rows[row].start) },
            Next::Same(_) => Moment { earliest: proof, latest: Some(end) },
            // A trace has a line for each election.
            Next::End if !self.walk.is_log => Moment { earliest: Some(end), latest: None },
            Next::Unnamed | Next::End => Moment { earliest: proof, latest: None },
        }
    }

    /// The last line at which the old leader is known to work.
    fn earliest_start(&self, window: &Window<'_>) -> Option<Place> {
        let (change, first) = (self.change, self.first_line());
        if let Some((start, is_proved)) = change.cluster_start {
            let has_all_starts = !self.walk.is_log || (change.unwatched && !self.walk.is_partial());
            return Some(start).filter(|_| is_proved && has_all_starts);
        }
        // A leader that others only remember during the outage can have failed at any time before.
        let old_row = change.old.map(|old| &self.walk.rows[old.row]);
        let is_remembered =
            old_row.is_some_and(|row| row.inferred && row.began_earlier && row.start.at_us >= first.at_us);
        if is_remembered && change.transfer.is_none() && change.old.is_some_and(|old| old.stopping.is_none()) {
            return None;
        }
        let is_own_end = |old: Leader| {
            old.stopping == Some(first) || old.end.is_some_and(|(line, end)| line == first && end != End::Restarted)
        };
        if self.cause == ChangeCause::Transfer {
            // The old leader can give up its role before any other server writes a line.
            let has_old_lines =
                change.old.is_some_and(|old| old.last_line.is_some() || old.end.is_some() || old.resigning.is_some());
            if self.walk.is_log && !has_old_lines {
                return None;
            }
            let is_campaign = change.episode.campaign.is_some_and(|campaign| campaign.place == first);
            let is_stated = is_campaign || self.is_election_stated();
            let asked = change.transfer.map(|transfer| transfer.place).or(change.old.and_then(|old| old.resigning));
            return asked.filter(|asked| !is_stated && asked.position < first.position).or(Some(first));
        }
        if change.old.is_some_and(|old| self.may_have_ended_unseen(old)) {
            return self.last_watched();
        }
        if let Some(old) = change.old.filter(|&old| is_own_end(old)) {
            // A leader that was frozen or cut off steps down after its successor's election.
            let is_deposed = matches!(old.end, Some((_, End::HigherTerm | End::Unexplained)));
            let has_election =
                self.is_election_stated() || change.episode.has_vote || change.episode.campaign.is_some();
            let is_campaign_untimed = change.episode.campaign.is_some_and(|one| !self.trace.has_time(one.place.source));
            let may_be_late = is_deposed
                && !self.is_planned()
                && (self.may_hide_leader() || is_campaign_untimed || self.cause == ChangeCause::Timeout);
            return Some(first).filter(|_| has_election && !may_be_late);
        }
        self.last_line().filter(|&line| !window.is_complaint(line)).or_else(|| self.last_watched())
    }

    /// Whether only others name the old leader, and its own lines may be from after its leadership.
    fn may_have_ended_unseen(&self, old: Leader) -> bool {
        let row = &self.walk.rows[old.row];
        let begins_later = |(first, _): (Place, Place)| since_us(first.at_us, row.start.at_us) > HEARTBEAT_US;
        let own_fact = self.walk.facts.around(old.server, old.last_line.unwrap_or(row.start)).0.last();
        let was_follower = row.began_earlier
            && own_fact.is_some_and(|fact| matches!(fact.standing, Standing::Follower | Standing::Campaigns));
        let wins_again = old.end.is_none()
            && matches!(self.change.next, Next::Row(next) if self.walk.rows[next].leader == old.server);
        row.inferred
            && (was_follower || wins_again || self.walk.facts.lines(old.server).is_some_and(begins_later))
            && !matches!(old.end, Some((_, End::LostQuorum)))
    }

    /// If the old leader has no lines, and the server that misses it has just restarted: that server's last line before.
    fn last_watched(&self) -> Option<Place> {
        let old = self.change.old.filter(|old| old.last_line.is_none())?;
        let episode = &self.change.episode;
        let restarts = &self.walk.servers.get(index_of(episode.opener))?.restarts;
        let earlier = restarts.partition_point(|(_, restart)| restart.position <= episode.start.position);
        let &(position, restart) = restarts[..earlier].last()?;
        // If the start has no time, the lines before it may be the first of the new process.
        let named = self.walk.rows[old.row].start.position;
        let has_missed = position > named
            // Only the process that ran when the leader was named is known to have followed it.
            && restarts[..earlier - 1].last().is_none_or(|(_, start)| start.position < named)
            && self.trace.has_time(restart.source)
            && since_us(episode.start.at_us, restart.at_us) <= LONG_US;
        let event = self.trace.event(position).filter(|_| has_missed)?;
        Some(Place { position, at_us: event.at, source: event.source })
    }
}

/// Whether the old leader has lines, and none from the start of the episode until its end or a restart.
pub(super) fn is_silent(old: Leader, change: &Change) -> bool {
    let has_no_end = matches!(old.end, None | Some((_, End::Restarted))) && old.stopping.is_none();
    has_no_end && old.last_line.is_some_and(|line| line.position < change.episode.start.position)
}
