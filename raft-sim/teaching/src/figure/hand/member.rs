//! One server of a manual figure: a raft-core server, plus nextIndex as the paper's Figure 2 defines it.

use raft_core::{Event, Ignored, Index, Payload, RoleName, RuleSet, ServerId, Term, Time};
use raft_sim_world::internal::index_of;

use super::turn::{Consequence, ConsequenceKind};
use crate::figure::past::Phase;
use crate::figure::typed_logs::TypedLogs;
use crate::solve::server::{Machine, ServerRole, ServerState, Setup};
use crate::solve::{self, Typed, shared};

pub(super) struct Member {
    pub(super) id: ServerId,
    /// The raft-core server. `None` if it cannot start from impossible logs, which are then only drawn.
    pub(super) machine: Option<Machine>,
    pub(super) state: ServerState,
    /// The payload of each entry of `state.log`.
    pub(super) payloads: Vec<Payload>,
    pub(super) is_down: bool,
    /// A leader's nextIndex for each server. raft-core's own value is unusable: it advances with each message that
    /// raft-core sends, and the figure discards those.
    pub(super) next_index: Vec<u32>,
    /// A leader's matchIndex for each server, from the attribute `logs`. raft-core gets these values only with the
    /// first successful reply. Otherwise it might commit before the script sends anything.
    pub(super) deferred_matches: Vec<u32>,
    /// The log indexes of the client writes that this server has not answered yet.
    pub(super) unanswered: Vec<u32>,
    /// The term in which this server's vote is only a guess, and so is not drawn.
    pub(super) assumed_vote: Option<u32>,
    /// The leader of this server's term according to `logs`. Used only until the server handles its first input.
    pub(super) typed_leader: Option<ServerId>,
    /// The number of inputs that this server has handled, including crashes and restarts.
    pub(super) age: u32,
}

pub(super) fn text_of(payload: &Payload) -> String {
    match payload {
        Payload::Command(command) => str::from_utf8(command.bytes()).unwrap_or_default().to_owned(),
        _ => "no-op".to_owned(),
    }
}

/// Guesses who won a term: the leader that `logs` names, or else the server with the most entries of that term. The
/// other servers are assumed to have voted for the winner, because otherwise the term could be won a second time.
fn likely_winner(logs: &TypedLogs, term: u32) -> Option<u32> {
    let claim = |&(at, log): &(usize, &[u32])| {
        (logs.rows[at].row.leader && logs.term(at) == term, log.iter().filter(|&&own| own == term).count())
    };
    logs.known().max_by_key(claim).filter(|best| claim(best) > (false, 0)).map(|(at, _)| at as u32 + 1)
}

impl Member {
    pub(super) fn new(logs: &TypedLogs, at: usize, disabled: RuleSet, has_no_op: bool) -> Self {
        let (Typed { row, vote, .. }, id, servers) = (&logs.rows[at], solve::id(at), logs.rows.len());
        let (term, log) = (logs.term(at), logs.log(at).to_vec());
        let (role, known_vote) = match (row.leader, vote.is_candidate) {
            (true, _) => (ServerRole::Leader, Some(Some(id.0))),
            (_, true) => (ServerRole::Candidate, Some(Some(id.0))),
            _ => (ServerRole::Follower, vote.voted),
        };
        let voted = known_vote.unwrap_or_else(|| likely_winner(logs, term));
        let payload = |index| Payload::Command(logs.value(at, index).unwrap_or_default().into());
        let payloads: Vec<Payload> = (1..log.len() + 1).map(payload).collect();
        let (mut next_index, mut deferred_matches) = (Vec::new(), Vec::new());
        for other in 0..servers {
            let is_known = logs.leader() == Some(at) && other != at;
            let matched = if is_known { logs.match_index(other).min(log.len() as u32) } else { 0 };
            deferred_matches.push(matched);
            next_index.push(if matched > 0 { matched } else { log.len() as u32 } + 1);
        }
        let state = ServerState { role, term, voted, log, commit: row.commit, ..ServerState::default() };
        let machine = Machine::start(id.0, &state, &payloads, Setup { servers, disabled, has_no_op }).ok();
        Self {
            id,
            state: machine.as_ref().map_or(state, Machine::state),
            machine,
            payloads,
            is_down: row.down,
            next_index,
            deferred_matches,
            unanswered: Vec::new(),
            assumed_vote: known_vote.is_none().then_some(term),
            typed_leader: logs.leader().filter(|&leader| logs.term(leader) == term).map(solve::id),
            age: 0,
        }
    }

    pub(super) fn leads(&self) -> bool {
        self.state.role == ServerRole::Leader && !self.is_down
    }

    pub(super) const fn last_index(&self) -> u32 {
        self.state.log.len() as u32
    }

    pub(super) fn term_at(&self, index: u32) -> u32 {
        self.state.log[..index as usize].last().copied().unwrap_or(0)
    }

    /// The term and the value at a position from 0.
    pub(super) fn entry(&self, at: usize) -> Option<(u32, &Payload)> {
        self.state.log.get(at).copied().zip(self.payloads.get(at))
    }

    pub(super) fn match_index(&self, follower: ServerId) -> u32 {
        let at = index_of(follower);
        self.state.match_index.get(at).max(self.deferred_matches.get(at)).copied().unwrap_or(0)
    }

    /// Sets nextIndex, clamped so that a late reply or a repeated request cannot lower it to matchIndex or below.
    pub(super) fn set_next_index(&mut self, follower: ServerId, index: u32) {
        let index = index.max(self.match_index(follower) + 1).min(self.last_index() + 1);
        self.next_index[index_of(follower)] = index;
    }

    pub(super) fn phase(&self) -> Phase {
        let role = match self.state.role {
            ServerRole::Follower => RoleName::Follower,
            ServerRole::Candidate => RoleName::Candidate,
            ServerRole::Leader => RoleName::Leader,
        };
        let term = Term(self.state.term.into());
        Phase { server: self.id, at_us: Time::ZERO, term, role: (!self.is_down).then_some(role) }
    }

    /// Reads raft-core's state after an input, and returns what has changed.
    pub(super) fn sync_state(&mut self) -> Vec<Consequence> {
        let Some(machine) = &mut self.machine else { return Vec::new() };
        let events = std::mem::take(&mut machine.events);
        let before = std::mem::replace(&mut self.state, machine.state());
        self.payloads = machine.server.log().iter_from(Index(1)).map(|(.., payload)| payload.clone()).collect();
        self.age += 1;
        if before.role != self.state.role {
            self.next_index.fill(before.log.len() as u32 + 1);
            self.deferred_matches.clear();
            self.unanswered.clear();
        }
        self.changes_since(&before, &events)
    }

    fn changes_since(&self, before: &ServerState, events: &[Event]) -> Vec<Consequence> {
        use ConsequenceKind as Kind;
        let ServerState { role, ref votes, ref log, commit, ref match_index, .. } = self.state;
        let mut changes = Vec::new();
        let mut add = |kind, first: usize, second: usize| {
            changes.push(Consequence { server: self.id, kind, numbers: [first as u32, second as u32] });
        };
        match role {
            ServerRole::Leader if before.role != role => add(Kind::Wins, before.votes.len() + 1, 0),
            ServerRole::Follower if before.role != role && !self.is_down => add(Kind::StepsDown, 0, 0),
            ServerRole::Candidate if votes.len() > before.votes.len().max(1) => add(Kind::Counts, votes.len(), 0),
            _ => {}
        }
        let kept = shared(&before.log, log);
        if kept < before.log.len() {
            add(Kind::Deletes, kept + 1, before.log.len());
        }
        if kept < log.len() {
            add(Kind::Appends, kept + 1, log.len());
        }
        let withheld = events.iter().rev().find_map(|event| match event {
            Event::CommitWithheld { entry, .. } => Some(entry.index.0 as usize),
            _ => None,
        });
        if commit > before.commit {
            add(Kind::Commits, commit as usize, match_index.iter().filter(|&&matched| matched >= commit).count());
        } else if let Some(index) = withheld {
            add(Kind::Withholds, index, 0);
        }
        if events.iter().any(|event| matches!(event, Event::ReplyIgnored { reason: Ignored::OlderTerm { .. }, .. })) {
            add(Kind::Ignores, 0, 0);
        }
        changes
    }
}
