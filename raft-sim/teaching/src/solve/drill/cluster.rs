//! A random run of five correct servers, term by term, and the requests that it sends to S1.
//!
//! S1 takes part in the first terms. Afterwards the other servers do not need its votes or copies, so the run stays
//! valid whichever requests reach S1.

use raft_sim_world::internal::Rng;

use crate::solve::server::{Action, ServerRole, ServerState};

pub(super) const SERVERS: usize = 5;
const MAJORITY: usize = SERVERS / 2 + 1;
/// The number of entries that fit on a phone screen while still being large enough to tap.
const LOG_MAX: usize = 6;
const ENTRIES_PER_REQUEST: usize = 2;
const TERMS_WITH_S1: u32 = 2;
/// The maximum term. The page also offers `TERMS + 1` as an answer, and stores each term as one digit.
const TERMS: u32 = 8;

/// A request to S1, with its sender's log and commit index at that time.
#[derive(Clone)]
pub(super) struct Request {
    pub(super) action: Action,
    pub(super) sender_log: Vec<u32>,
    pub(super) sender_commit: u32,
}

/// The last term and the length. Tuples compare as P§5.4.1 compares logs.
pub(super) fn log_end(log: &[u32]) -> (u32, u32) {
    (log.last().copied().unwrap_or(0), log.len() as u32)
}

/// The five servers and the requests sent to S1. Servers are indexed from 0 here, so S1 is index 0.
#[derive(Default)]
pub(super) struct Cluster {
    term: u32,
    servers: [ServerState; SERVERS],
    pub(super) requests: Vec<Request>,
}

impl Cluster {
    /// Returns S1's state at the start of a game, and the run so far. S1 has entries that a later leader can replace.
    pub(super) fn start(rng: &mut Rng) -> (ServerState, Self) {
        let mut cluster = Self::default();
        (0..TERMS_WITH_S1).for_each(|_| cluster.run_term(rng));
        (cluster.servers[0].clone(), cluster)
    }

    /// The cluster one term later, with the requests of only that term.
    pub(super) fn next_term(&self, rng: &mut Rng) -> Option<Self> {
        (self.term < TERMS).then(|| {
            let mut next = Self { term: self.term, servers: self.servers.clone(), requests: Vec::new() };
            next.run_term(rng);
            next
        })
    }

    /// The terms of the entries that any server has committed.
    pub(super) fn committed_log(&self) -> Vec<u32> {
        let furthest = self.servers.iter().max_by_key(|server| server.commit);
        furthest.map(|server| server.log[..server.commit as usize].to_vec()).unwrap_or_default()
    }

    fn run_term(&mut self, rng: &mut Rng) {
        self.term += 1;
        let mut others: Vec<usize> = (usize::from(self.term > TERMS_WITH_S1)..SERVERS).collect();
        let candidate = others.swap_remove(rng.below(others.len()));
        let rival = others[rng.below(others.len())];
        self.start_election(candidate, self.term);
        self.start_election(rival, self.term);
        if self.wins(candidate, &others) {
            self.lead(candidate, &others, rng);
        }
    }

    fn send(&mut self, server: usize, action: Action) {
        if server != 0 {
            let ServerState { log, commit, .. } = &self.servers[server];
            self.requests.push(Request { action, sender_log: log.clone(), sender_commit: *commit });
        }
    }

    fn start_election(&mut self, server: usize, term: u32) {
        let (state, from) = (&mut self.servers[server], server as u32 + 1);
        (state.role, state.term, state.voted) = (ServerRole::Candidate, term, Some(from));
        let (last_log_term, last_log_index) = log_end(&state.log);
        self.send(server, Action::RequestVote { from, term, last_log_index, last_log_term });
    }

    /// Records the votes of `others`, and returns whether the candidate wins. The first candidate to ask gets a vote.
    fn wins(&mut self, candidate: usize, others: &[usize]) -> bool {
        let (term, end) = (self.servers[candidate].term, log_end(&self.servers[candidate].log));
        let vote = Some(candidate as u32 + 1);
        for &other in others {
            let voter = &mut self.servers[other];
            if voter.term < term {
                (voter.role, voter.term) = (ServerRole::Follower, term);
                voter.voted = vote.filter(|_| end >= log_end(&voter.log));
            }
        }
        self.servers.iter().filter(|voter| voter.term == term && voter.voted == vote).count() >= MAJORITY
    }

    fn lead(&mut self, leader: usize, others: &[usize], rng: &mut Rng) {
        self.servers[leader].role = ServerRole::Leader;
        let room = LOG_MAX - self.servers[leader].log.len();
        let extra = usize::from(rng.permille(400));
        // Term 1 gives all logs a common start. Entries of term 2 reach S1 and few others, so they can conflict later.
        let (writes, reach_permille) = match self.term {
            1 => return self.write(leader, 2 + extra, others),
            2 => (2, 100),
            _ => (1 + extra, 600),
        };
        for _ in 0..room.min(writes) {
            let followers: Vec<usize> =
                others.iter().copied().filter(|&it| it == 0 || rng.permille(reach_permille)).collect();
            self.write(leader, 1, &followers);
        }
    }

    /// Appends entries to the leader's log, and replicates that log to `followers`.
    fn write(&mut self, leader: usize, entries: usize, followers: &[usize]) {
        let state = &mut self.servers[leader];
        state.log.resize(state.log.len() + entries, state.term);
        let (log, commit) = (state.log.clone(), state.commit);
        self.send_appends(leader);
        if followers.len() + 1 >= MAJORITY {
            self.servers[leader].commit = log.len() as u32;
            self.send_appends(leader);
        }
        for &follower in followers {
            let state = &mut self.servers[follower];
            (state.role, state.log, state.commit) = (ServerRole::Follower, log.clone(), state.commit.max(commit));
        }
    }

    /// Sends S1 every short slice of the leader's log. nextIndex is only a guess, so a leader may send any slice.
    fn send_appends(&mut self, leader: usize) {
        let ServerState { term, log, commit: leader_commit, .. } = self.servers[leader].clone();
        let from = leader as u32 + 1;
        for prev in 0..=log.len() {
            let (prev_log_term, prev_log_index) = log_end(&log[..prev]);
            for last in prev.max(1)..=log.len().min(prev + ENTRIES_PER_REQUEST) {
                let entries = log[prev..last].to_vec();
                let action =
                    Action::AppendEntries { from, term, prev_log_index, prev_log_term, entries, leader_commit };
                self.send(leader, action);
            }
        }
    }
}
