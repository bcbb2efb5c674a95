//! What is known about a leader, its followers and a possible time without a leader.

use raft_core::{ServerId, Term, Time};

use super::Place;

pub(super) const SECOND_US: u64 = 1_000_000;
/// Longer than the election timeout of any usual configuration.
pub(super) const LONG_US: u64 = 30 * SECOND_US;
/// The lines of one election are closer together than this, and two elections are further apart.
const ROUND_US: u64 = 50_000;
/// Election timeouts differ by a factor of at most 2. All followers notice a failure before one starts its third election.
const ROUNDS_ALONE: u32 = 3;
/// A server that follows again for this long after an election has found a leader.
const SETTLED_US: u64 = 5 * SECOND_US;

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

/// A time in which at least one server has no leader. It is an outage if it leads to another leadership.
#[derive(Clone, Debug)]
pub(super) struct Episode {
    pub(super) start: Place,
    /// The writer of that line.
    pub(super) opener: ServerId,
    /// Its latest sign.
    pub(super) latest: Place,
    pub(super) campaign: Option<Campaign>,
    /// Whether a server has campaigned, voted or lost the leader.
    pub(super) shows_election: bool,
    /// The terms of its candidates.
    pub(super) terms: Vec<Term>,
    /// The number of elections and Pre-Votes of each server that has started one.
    pub(super) rounds: Vec<(ServerId, u32)>,
    /// The position at which a server first starts its third one.
    pub(super) third_round: Option<usize>,
}

impl Episode {
    pub(super) const fn new(start: Place, opener: ServerId) -> Self {
        Self {
            start,
            opener,
            latest: start,
            campaign: None,
            shows_election: false,
            terms: Vec::new(),
            rounds: Vec::new(),
            third_round: None,
        }
    }

    pub(super) fn count_round(&mut self, place: Place, server: ServerId) {
        match self.rounds.iter_mut().find(|(known, _)| *known == server) {
            Some((_, rounds)) => *rounds += 1,
            None => self.rounds.push((server, 1)),
        }
        if self.rounds.contains(&(server, ROUNDS_ALONE)) {
            self.third_round.get_or_insert(place.position);
        }
    }

    /// The elections before the last one, which has won the term `won` or is still open.
    pub(super) fn failed_elections(&self, won: Option<Term>) -> u32 {
        let is_lost = |term: &&Term| won.is_none_or(|won| **term < won);
        let terms = self.terms.iter().filter(is_lost).count() as u32;
        let rounds = self.rounds.iter().map(|&(_, rounds)| rounds - 1).max().unwrap_or(0);
        rounds.max(terms.saturating_sub(u32::from(won.is_none())))
    }
}

/// A server that has no leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct Search {
    pub(super) since: Time,
    /// Its latest sign.
    pub(super) latest: Time,
    /// The time of its latest campaign line, and whether that made it a candidate.
    campaigned: Option<(Time, bool)>,
    rounds: u32,
    /// Whether it has noticed the loss itself. Otherwise it has only seen a higher term.
    pub(super) noticed: bool,
    /// Whether it is a follower again.
    pub(super) rests: bool,
    /// Whether the leader has been shown to work without it.
    pub(super) alone: bool,
}

impl Search {
    pub(super) const fn new(since: Time) -> Self {
        Self { since, latest: since, campaigned: None, rounds: 0, noticed: false, rests: false, alone: false }
    }

    /// Records a line of a campaign, and returns whether it starts another round.
    pub(super) fn campaign(&mut self, at: Time, as_candidate: bool) -> bool {
        let is_new =
            self.campaigned.is_none_or(
                |(before, was_candidate)| {
                    if as_candidate { was_candidate } else { since_us(at, before) >= ROUND_US }
                },
            );
        self.campaigned = Some((at, as_candidate));
        self.rounds += u32::from(is_new);
        is_new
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
    /// Whether that is an orderly shutdown.
    pub(super) stopping: bool,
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
    /// Whether the opener has started after the old leader's last line, and so cannot have watched it.
    pub(super) unwatched: bool,
    pub(super) end: Place,
    pub(super) next: Next,
}

/// What follows a [`Change`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Next {
    /// The leadership in this row.
    Row(usize),
    /// A leader that no line names.
    Unnamed,
    /// The end of the trace.
    End,
}
