//! What is known about a leader, its followers and a possible time without a leader.

use std::collections::BTreeMap;

use raft_core::{ServerId, Term, Time};

use super::Place;

pub(super) const SECOND_US: u64 = 1_000_000;
/// Longer than the election timeout of any usual configuration.
pub(super) const LONG_US: u64 = 30 * SECOND_US;
/// Longer than the longest default timeout of hashicorp/raft's users, which is 10 s.
pub(super) const QUIET_US: u64 = 12 * SECOND_US;
/// A server without a leader says so again within this time. Consul's agents retry about once a minute.
pub(super) const REPEATED_US: u64 = 150 * SECOND_US;
/// Election timeouts differ by a factor of at most 2. All followers notice a failure before one starts its third election.
const ROUNDS_ALONE: u32 = 3;
/// A server that follows again for this long after an election has found a leader.
pub(super) const SETTLED_US: u64 = 5 * SECOND_US;

pub(super) const fn since_us(later: Time, earlier: Time) -> u64 {
    later.0.saturating_sub(earlier.0)
}

/// The latest leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct Leader {
    pub(super) server: ServerId,
    pub(super) term: Option<Term>,
    /// The position of its row.
    pub(super) row: usize,
    /// Its last line as the leader.
    pub(super) last_line: Option<Place>,
    /// The line that begins its shutdown.
    pub(super) stopping: Option<Place>,
    /// Its latest line that announces a step-down.
    pub(super) resigning: Option<Place>,
    /// The line that removes it from the cluster.
    pub(super) removed: Option<Place>,
    /// Its own line that ends the leadership.
    pub(super) end: Option<(Place, End)>,
}

/// How a leader's own line ends its leadership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum End {
    LostQuorum,
    HigherTerm,
    /// It steps down in its own term, and gives no reason.
    SameTerm,
    /// It has another role, and its term is not known.
    Unexplained,
    Stopped,
    Panicked,
    Restarted,
}

/// A line by which a leader transfers its role, or a follower takes it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    pub(super) place: Place,
    pub(super) writer: ServerId,
    pub(super) other: Option<ServerId>,
}

/// The first election of an episode.
#[derive(Clone, Copy, Debug)]
pub(super) struct Campaign {
    pub(super) place: Place,
    pub(super) server: ServerId,
    /// Whether the line states a timeout.
    pub(super) stated: bool,
    /// Whether the server was a follower with a leader until this line made it a candidate.
    pub(super) is_sudden: bool,
}

/// The lines of one election, in their order. A system writes some of them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Step {
    Timeout,
    Campaign,
    PreCandidate,
    Candidate,
}

/// A time in which at least one server has no leader. It is an outage if it leads to another leadership.
#[derive(Clone, Debug)]
pub(super) struct Episode {
    pub(super) start: Place,
    /// The writer of that line.
    pub(super) opener: ServerId,
    /// Its latest sign.
    pub(super) latest: Place,
    /// Its last line that shows that there is no leader yet.
    pub(super) last_proof: Place,
    /// Whether it starts at a failed contact with the leader.
    pub(super) is_lost_contact: bool,
    /// Its first line that states that there is no leader.
    pub(super) stated: Option<Place>,
    /// Whether a server has voted, which shows that the election takes place in it.
    pub(super) has_vote: bool,
    /// Whether a majority has been without the leader, and the line since which it no longer is.
    pub(super) lost_majority: bool,
    pub(super) regained: Option<Place>,
    pub(super) campaign: Option<Campaign>,
    /// Whether a server has campaigned, voted or lost the leader.
    pub(super) shows_election: bool,
    /// The terms of its candidates.
    pub(super) terms: Vec<Term>,
    /// The first lines of the elections and Pre-Votes of each server that has started one.
    pub(super) rounds: BTreeMap<ServerId, Vec<Place>>,
    /// The position at which a server first starts its third one.
    pub(super) third_round: Option<usize>,
}

impl Episode {
    pub(super) const fn new(start: Place, opener: ServerId) -> Self {
        Self {
            start,
            opener,
            latest: start,
            last_proof: start,
            is_lost_contact: false,
            stated: None,
            has_vote: false,
            lost_majority: false,
            regained: None,
            campaign: None,
            shows_election: false,
            terms: Vec::new(),
            rounds: BTreeMap::new(),
            third_round: None,
        }
    }

    pub(super) fn count_round(&mut self, place: Place, server: ServerId) {
        let rounds = self.rounds.entry(server).or_default();
        rounds.push(place);
        if rounds.len() == ROUNDS_ALONE as usize {
            self.third_round.get_or_insert(place.position);
        }
    }

    pub(super) fn rounds_of(&self, server: ServerId) -> &[Place] {
        self.rounds.get(&server).map_or(&[], Vec::as_slice)
    }

    /// The elections of one server from a line on, without its last one.
    pub(super) fn failed_rounds(&self, server: ServerId, from: Place) -> u32 {
        self.rounds_of(server).iter().filter(|line| line.position >= from.position).skip(1).count() as u32
    }

    /// The elections before the last one, which has won the term `won` or is still open.
    pub(super) fn failed_elections(&self, won: Option<Term>) -> u32 {
        let is_lost = |term: &&Term| won.is_none_or(|won| **term < won);
        let terms = self.terms.iter().filter(is_lost).count() as u32;
        let rounds = self.rounds.values().map(|rounds| rounds.len() as u32 - 1).max().unwrap_or(0);
        rounds.max(terms.saturating_sub(u32::from(won.is_none())))
    }
}

/// A server that has no leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct Search {
    pub(super) since: Time,
    /// Its latest sign.
    pub(super) latest: Time,
    /// Its latest line of an election.
    step: Option<Step>,
    rounds: u32,
    /// Whether it has noticed the loss itself. Otherwise it has only seen a higher term.
    pub(super) noticed: bool,
    /// Whether it is a follower again.
    pub(super) rests: bool,
    /// If it follows after an election of its own: the time in which it would start another one without a leader.
    pub(super) timeout_us: Option<u64>,
    /// Whether it has already started another one in that time.
    pub(super) has_relapsed: bool,
    /// Whether a line has stated that it has no leader.
    pub(super) is_stated: bool,
    /// Whether the leader has been shown to work without it.
    pub(super) alone: bool,
}

impl Search {
    pub(super) const fn new(since: Time) -> Self {
        Self {
            since,
            latest: since,
            step: None,
            rounds: 0,
            noticed: false,
            rests: false,
            timeout_us: None,
            has_relapsed: false,
            is_stated: false,
            alone: false,
        }
    }

    /// Records a line of a campaign, and returns whether it starts another round.
    pub(super) fn campaign(&mut self, step: Step) -> bool {
        let is_new = self.step.replace(step).is_none_or(|before| step <= before);
        self.rounds += u32::from(is_new);
        is_new
    }

    /// Whether a sign at `now` continues it.
    pub(super) const fn lasts(&self, now: Time) -> bool {
        since_us(now, self.latest) <= if self.is_stated { REPEATED_US } else { LONG_US }
    }

    /// Whether it has followed for longer than its timeout, and so has heard from a leader.
    pub(super) fn is_over(&self, now: Time) -> bool {
        self.rests && self.timeout_us.is_some_and(|timeout_us| since_us(now, self.latest) > timeout_us)
    }

    /// Whether the lines show that it has no leader `now`.
    pub(super) fn is_active(&self, now: Time) -> bool {
        let is_silent = self.is_stated && self.step.is_none() && !self.lasts(now);
        self.noticed && !is_silent && (!self.rests || (self.has_relapsed && !self.is_over(now)))
    }

    /// Whether every other running follower would have noticed a failed leader by `now`.
    pub(super) const fn is_old(&self, now: Time) -> bool {
        self.rounds >= ROUNDS_ALONE
            || since_us(now, self.since) > LONG_US
            || (self.rests && since_us(now, self.latest) > SETTLED_US)
    }
}

/// A server according to the signs so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Server {
    pub(super) term: Option<Term>,
    pub(super) search: Option<Search>,
    /// Whether it has campaigned since it last became a follower.
    pub(super) campaigns: bool,
    pub(super) last_line: Option<Place>,
    pub(super) started: Option<Place>,
    /// The position from which nothing is known about it.
    pub(super) vanished: Option<usize>,
    /// Whether its process is ending or has ended.
    pub(super) down: bool,
    /// The line that begins its orderly shutdown.
    pub(super) stopping: Option<Place>,
    /// Its restarts, each with the position at which it had vanished or stopped.
    pub(super) restarts: Vec<(usize, Place)>,
}

/// An episode that has ended, with all that its cause depends on.
#[derive(Clone, Debug)]
pub(super) struct Change {
    pub(super) episode: Episode,
    pub(super) old: Option<Leader>,
    pub(super) transfer: Option<Transfer>,
    /// The line that starts the cluster, and whether the terms prove that it does.
    pub(super) cluster_start: Option<(Place, bool)>,
    /// Whether no running follower would have noticed a failure of the old leader.
    pub(super) unwatched: bool,
    pub(super) end: Place,
    /// Whether the writer of `end` has looked for a leader until that line, and so learns of one at once.
    pub(super) is_awaited: bool,
    pub(super) next: Next,
}

impl Change {
    /// Whether a line announces a leader without a name, and none shows the outage before it.
    pub(super) fn is_only_announced(&self) -> bool {
        let has_no_end = self.old.is_some_and(|old| old.end.is_none() && old.stopping.is_none());
        self.next == Next::Unnamed && has_no_end && !self.episode.shows_election && self.episode.start == self.end
    }
}

/// What follows a [`Change`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Next {
    /// The leadership in this row.
    Row(usize),
    /// The leadership in this row, which goes on.
    Same(usize),
    /// A leader that no line names.
    Unnamed,
    /// The end of the trace.
    End,
}
