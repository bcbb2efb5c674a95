//! Chooses the few lines that state or explain a cause.

use std::collections::BTreeSet;

use raft_core::{ServerId, Time};
use raft_sim_world::internal::index_of;

use super::episode::{Change, End, LONG_US, Next, SECOND_US, since_us};
use super::signs::Sign;
use super::walk::Walk;
use super::{ChangeCause, Place, Reason, ReasonKind};
use crate::trace::{Clue, Trace};

const REASONS_MAX: usize = 6;
/// The time before an outage in which its reasons are looked for.
const BEFORE_US: u64 = 25 * SECOND_US;
/// The time before that, which shows the usual lines.
const USUAL_US: u64 = 600 * SECOND_US;
/// A line is usual if it has appeared this often, at no less than a third of its present rate.
const USUAL_COUNT: u64 = 3;

/// A line that may be a reason.
#[derive(Clone, Copy)]
struct Hint {
    place: Place,
    server: ServerId,
    kind: ReasonKind,
    other: Option<ServerId>,
    /// Identifies the message of an error without a known meaning.
    message: u64,
}

/// All lines that may be reasons, in order.
#[derive(Default)]
pub(super) struct Hints(Vec<Hint>);

impl Hints {
    pub(super) fn take(&mut self, place: Place, server: ServerId, sign: Sign) {
        let (kind, other) = match sign {
            Sign::Stopping => (ReasonKind::Stopped, None),
            Sign::Panicked => (ReasonKind::Panicked, None),
            Sign::Closed(_, other) => (ReasonKind::FailedContact, other),
            Sign::Error(_) => (ReasonKind::Error, None),
            Sign::Clue(Clue::WrongCluster, other) => (ReasonKind::WrongCluster, other),
            Sign::Clue(Clue::VoteRefused, other) => (ReasonKind::VoteRefused, other),
            Sign::Clue(Clue::DiskError, other) => (ReasonKind::DiskError, other),
            Sign::Clue(Clue::NotVoter, other) => (ReasonKind::NotVoter, other),
            Sign::Clue(Clue::NoLeader, other) => (ReasonKind::NoLeader, other),
            Sign::Clue(Clue::Transfer | Clue::Resigns, other) => (ReasonKind::Transfer, other),
            Sign::Clue(Clue::HigherTerm, other) => (ReasonKind::HigherTerm, other),
            Sign::Clue(Clue::SlowDisk, other) => (ReasonKind::SlowDisk, other),
            Sign::Clue(Clue::FailedContact, other) => (ReasonKind::FailedContact, other),
            Sign::Clue(Clue::LateHeartbeat, other) => (ReasonKind::LateHeartbeat, other),
            Sign::Clue(Clue::Overload, other) => (ReasonKind::Overload, other),
            Sign::Clue(Clue::Removed, other) => (ReasonKind::Removed, other),
            _ => return,
        };
        let message = if let Sign::Error(message) = sign { message } else { 0 };
        self.0.push(Hint { place, server, kind, other, message });
    }
}

/// Whether such a line says why something happened, and not only that it did.
const fn explains(kind: ReasonKind) -> bool {
    use ReasonKind::{HigherTerm, LastLine, LostQuorum, NoLeader, Restarted, Timeout};
    !matches!(kind, Timeout | LostQuorum | HigherTerm | LastLine | Restarted | NoLeader)
}

/// Hints of one kind by one server.
struct Group {
    /// Lower is more direct.
    rank: u8,
    first: Hint,
    count: u32,
}

/// The hints around one change. Each hint is in at most two windows.
pub(super) struct Window<'a> {
    walk: &'a Walk,
    change: &'a Change,
    old: Option<ServerId>,
    has_failed_elections: bool,
    near: &'a [Hint],
    /// The hints before `near`, and the time that they cover.
    usual: &'a [Hint],
    usual_us: u64,
}

impl<'a> Window<'a> {
    pub(super) fn new(hints: &'a Hints, walk: &'a Walk, number: usize, has_failed_elections: bool) -> Self {
        let change = &walk.changes[number];
        let previous = number.checked_sub(1).map(|number| walk.changes[number].end.position);
        let next = walk.changes.get(number + 1).map(|next| next.episode.start.position.max(change.end.position + 1));
        let index = |position: usize| hints.0.partition_point(|hint| hint.place.position < position);
        let own = &hints.0[previous.map_or(0, index)..next.map_or(hints.0.len(), index)];
        let from = |at: Time| own.partition_point(|hint| hint.place.at_us < at);
        let stopping = change.old.and_then(|old| old.stopping).unwrap_or(change.episode.start);
        let near_from = Time(change.episode.start.at_us.min(stopping.at_us).0.saturating_sub(BEFORE_US));
        let near_from = change
            .old
            .and_then(|old| old.resigning)
            .map_or(near_from, |line| near_from.min(line.at_us).max(Time(near_from.0.saturating_sub(USUAL_US))));
        let near = &own[from(near_from)..from(Time(change.end.at_us.0.saturating_add(LONG_US)))];
        let usual = &own[from(Time(near_from.0.saturating_sub(USUAL_US)))..from(near_from)];
        let usual_us = usual.first().map_or(0, |first| since_us(near_from, first.place.at_us));
        Self { walk, change, old: change.old.map(|old| old.server), has_failed_elections, near, usual, usual_us }
    }

    fn until_end(&self) -> impl Iterator<Item = &Hint> {
        self.near.iter().take_while(|hint| hint.place.position <= self.change.end.position)
    }

    pub(super) fn has(&self, kind: ReasonKind) -> bool {
        self.until_end().any(|hint| hint.kind == kind)
    }

    /// Whether a server cannot reach the old leader.
    pub(super) fn misses_old_leader(&self) -> bool {
        self.old.is_some()
            && self.until_end().any(|hint| {
                hint.kind == ReasonKind::FailedContact
                    && (hint.other == self.old || hint.place == self.change.episode.start)
            })
    }

    /// Whether the old leader has had several failed contacts, and no server has seen a higher term.
    pub(super) fn cuts_off_old_leader(&self) -> bool {
        let start = self.change.episode.start;
        let is_miss = |hint: &&Hint| hint.kind == ReasonKind::FailedContact && Some(hint.server) == self.old;
        let misses = self.until_end().filter(is_miss).filter(|hint| hint.place.position < start.position);
        misses.count() >= 2 && !self.has(ReasonKind::HigherTerm)
    }

    /// Whether the old leader has seen a higher term just before the episode.
    pub(super) fn deposes_old_leader(&self) -> bool {
        let start = self.change.episode.start;
        let is_near = |hint: &Hint| {
            hint.place.position <= start.position && hint.place.at_us.0.abs_diff(start.at_us.0) <= SECOND_US
        };
        self.until_end()
            .any(|hint| hint.kind == ReasonKind::HigherTerm && Some(hint.server) == self.old && is_near(hint))
    }

    /// Whether the first election is the old leader's.
    pub(super) fn is_by_old_leader(&self) -> bool {
        self.change.episode.campaign.is_some_and(|campaign| Some(campaign.server) == self.old)
    }

    /// Whether a line reports trouble, which then began before it.
    pub(super) fn is_complaint(&self, line: Place) -> bool {
        self.until_end().any(|hint| hint.place.source == line.source)
    }

    pub(super) fn reasons(&self, trace: &Trace, cause: ChangeCause, last_line: Option<Place>) -> Vec<Reason> {
        let mut groups = self.direct(cause, last_line);
        for hint in self.near {
            let Some(rank) = self.rank(hint, cause) else { continue };
            match groups.iter_mut().find(|group| (group.first.server, group.first.kind) == (hint.server, hint.kind)) {
                Some(group) if group.first.place.source == hint.place.source => group.first.other = hint.other,
                // Earlier lines of its kind have not led to the outage.
                Some(group) if hint.place == self.change.episode.start && hint.kind == ReasonKind::FailedContact => {
                    (group.first, group.count) = (*hint, 1);
                }
                Some(group) => group.count += 1,
                None => groups.push(Group { rank, first: *hint, count: 1 }),
            }
        }
        groups.sort_by_key(|group| (group.rank, group.first.place.position));
        let is_unusual = |group: &Group| group.rank <= 1 || !self.is_usual(group);
        let reason = |Group { first: Hint { place, server, kind, other, .. }, count, .. }| {
            let of_event = || {
                trace
                    .event(place.position)
                    .filter(|_| trace.statements.is_empty())
                    .map(|event| event.to_json(None, None))
            };
            let text = trace.text(place.position).map(str::to_owned).or_else(of_event).unwrap_or_default();
            Reason { place, server, kind, other, count, text }
        };
        groups.retain(is_unusual);
        if groups.iter().all(|group| !explains(group.first.kind)) && !matches!(cause, ChangeCause::Transfer) {
            groups.extend(self.nearest_error(cause));
        }
        groups.into_iter().take(REASONS_MAX).map(reason).collect()
    }

    /// The unusual error that is nearest to the start of the outage.
    fn nearest_error(&self, cause: ChangeCause) -> Option<Group> {
        if cause == ChangeCause::Start && !self.has_failed_elections {
            return None;
        }
        let is_error = |hint: &&Hint| hint.kind == ReasonKind::Error;
        let usual: BTreeSet<u64> = self.usual.iter().filter(is_error).map(|hint| hint.message).collect();
        let unusual = self.until_end().filter(is_error).filter(|hint| !usual.contains(&hint.message));
        let nearest = unusual.min_by_key(|hint| hint.place.position.abs_diff(self.change.episode.start.position))?;
        Some(Group { rank: u8::MAX, first: *nearest, count: 1 })
    }

    /// The lines that the cause was found from.
    fn direct(&self, cause: ChangeCause, last_line: Option<Place>) -> Vec<Group> {
        let group = |rank, place, server, kind| Group {
            rank,
            first: Hint { place, server, kind, other: None, message: 0 },
            count: 1,
        };
        let (episode, mut groups) = (&self.change.episode, Vec::new());
        let is_by_follower = self.change.old.is_none_or(|old| old.server != episode.opener);
        if cause == ChangeCause::Timeout
            && (episode.campaign.is_some() || (is_by_follower && !self.is_complaint(episode.start)))
        {
            let first = episode.campaign.map(|campaign| (campaign.place, campaign.server));
            let (place, server) = first.unwrap_or((episode.start, episode.opener));
            groups.push(group(0, place, server, ReasonKind::Timeout));
        }
        if let Some(campaign) =
            episode.campaign.filter(|_| cause == ChangeCause::Transfer && !self.has(ReasonKind::Transfer))
        {
            groups.push(group(0, campaign.place, campaign.server, ReasonKind::Transfer));
        }
        let Some(old) = self.change.old else { return groups };
        let end = old.end.and_then(|(place, end)| match end {
            End::LostQuorum => Some((place, ReasonKind::LostQuorum)),
            End::SameTerm | End::Unexplained if cause == ChangeCause::LostQuorum => {
                Some((place, ReasonKind::LostQuorum))
            }
            End::SameTerm | End::Unexplained
                if cause == ChangeCause::Transfer && groups.is_empty() && !self.has(ReasonKind::Transfer) =>
            {
                Some((place, ReasonKind::Transfer))
            }
            End::HigherTerm if cause == ChangeCause::HigherTerm => Some((place, ReasonKind::HigherTerm)),
            End::Stopped if old.stopping.is_none() => Some((place, ReasonKind::Stopped)),
            End::Panicked => Some((place, ReasonKind::Panicked)),
            _ => None,
        });
        groups.extend(end.map(|(place, kind)| group(u8::from(cause == ChangeCause::Timeout), place, old.server, kind)));
        groups.extend(last_line.map(|line| group(3, line, old.server, ReasonKind::LastLine)));
        let restart = match (old.end, last_line) {
            (_, Some(line)) => self.restart_after(old.server, line),
            (Some((place, End::Restarted)), _) => Some(place),
            _ => None,
        };
        let rank = if cause == ChangeCause::Restart { 0 } else { 3 };
        groups.extend(restart.map(|place| group(rank, place, old.server, ReasonKind::Restarted)));
        groups
    }

    /// The restart of a server that has written nothing else since `line`.
    fn restart_after(&self, server: ServerId, line: Place) -> Option<Place> {
        let restarts = &self.walk.servers.get(index_of(server))?.restarts;
        let &(vanished, restart) = restarts.get(restarts.partition_point(|&(vanished, _)| vanished < line.position))?;
        (vanished <= self.change.end.position).then_some(restart)
    }

    /// How directly a hint explains the cause, or `None` if it is unrelated or an effect.
    fn rank(&self, hint: &Hint, cause: ChangeCause) -> Option<u8> {
        use {ChangeCause as Cause, ReasonKind as Kind};
        let episode = &self.change.episode;
        let is_before = hint.place.position <= episode.start.position || hint.place.at_us == episode.start.at_us;
        let is_over = hint.place.position > self.change.end.position;
        let by_leader = self.old == Some(hint.server);
        let about_leader = self.old.is_none() || hint.other.is_none() || hint.other == self.old;
        let is_failure = !matches!(cause, Cause::Start | Cause::Transfer | Cause::Restart);
        match hint.kind {
            // A stalled process reports its delay when it runs again.
            Kind::SlowDisk | Kind::LateHeartbeat | Kind::Overload
                if is_failure && by_leader && !self.restarts_between(hint.server, episode.start, hint.place) =>
            {
                Some(2)
            }
            _ if is_over => None,
            Kind::FailedContact
                if hint
                    .other
                    .is_some_and(|other| !about_leader && self.restarts_between(other, hint.place, episode.start)) =>
            {
                None
            }
            Kind::Transfer if cause == Cause::Transfer => Some(0),
            Kind::Removed if cause == Cause::Removed && (about_leader || by_leader) => Some(0),
            Kind::DiskError if cause != Cause::Transfer || (by_leader && is_before) => Some(1),
            Kind::WrongCluster | Kind::NotVoter if self.has_failed_elections || self.change.next == Next::End => {
                Some(1)
            }
            Kind::VoteRefused if self.has_failed_elections && !is_before => Some(3),
            Kind::NoLeader if hint.place.position >= episode.start.position => Some(if is_before { 0 } else { 7 }),
            Kind::FailedContact if cause == Cause::Start && self.has_failed_elections => Some(6),
            Kind::Stopped | Kind::Panicked if by_leader => Some(u8::from(cause != Cause::Restart)),
            Kind::Stopped | Kind::Panicked if cause == Cause::LostQuorum || self.has_failed_elections => Some(2),
            Kind::Removed if cause != Cause::Start && (about_leader || by_leader) => Some(1),
            Kind::HigherTerm if cause == Cause::HigherTerm && by_leader => Some(0),
            Kind::HigherTerm if cause == Cause::Unknown && hint.server == episode.opener => Some(1),
            Kind::FailedContact if cause == Cause::LostQuorum && by_leader && is_before => Some(1),
            Kind::FailedContact if is_failure && by_leader && is_before => Some(4),
            Kind::FailedContact if is_failure && !by_leader && about_leader => Some(4),
            Kind::FailedContact if self.has_failed_elections && !is_before && !by_leader => Some(6),
            Kind::Overload if is_failure && is_before => Some(if by_leader { 2 } else { 5 }),
            Kind::SlowDisk | Kind::LateHeartbeat if is_failure && (is_before || self.has_failed_elections) => Some(5),
            _ => None,
        }
    }

    fn restarts_between(&self, server: ServerId, from: Place, to: Place) -> bool {
        let Some(state) = self.walk.servers.get(index_of(server)) else { return false };
        let before = |line: Place| state.restarts.partition_point(|(_, restart)| restart.position < line.position);
        before(to) > before(from)
    }

    /// Whether such lines were about as frequent while the leader worked.
    fn is_usual(&self, group: &Group) -> bool {
        let key = |hint: &Hint| (hint.server, hint.kind, hint.other);
        let count = |hints: &[Hint]| hints.iter().filter(|hint| key(hint) == key(&group.first)).count() as u64;
        let before = self.near.partition_point(|hint| hint.place.position <= self.change.episode.start.position);
        let (usual, near) = (count(self.usual), count(&self.near[..before]));
        usual >= USUAL_COUNT && 3 * usual * BEFORE_US >= near.saturating_sub(1) * self.usual_us
    }
}
