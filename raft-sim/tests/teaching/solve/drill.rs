//! Checks the game "Be the server" against an independent implementation of the paper's Figure 2.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use raft_core::Rule;
use raft_sim::solve::drill::{Game, GameRound, Response, Topic};
use raft_sim::solve::server::{Action, ServerRole, ServerState};
use raft_sim::solve::{parse_rows, solve};

static GAMES: LazyLock<Vec<Game>> = LazyLock::new(|| (0..99).chain([u64::MAX]).map(Game::draw).collect());

const RECEIVER_RULES: [&str; 12] = [
    "higher term",
    "append 1",
    "append 2",
    "append 3",
    "append 3: no conflict",
    "append 4",
    "append 5",
    "append 5: minimum",
    "vote 1",
    "vote 2: voted",
    "vote 2: log",
    "vote 2: grant",
];

/// A receiver according to Figure 2, which records the rules that take effect.
struct Paper {
    state: ServerState,
    used: BTreeSet<&'static str>,
}

impl Paper {
    fn applies(&mut self, rule: &'static str, condition: bool) -> bool {
        self.used.extend(condition.then_some(rule));
        condition
    }

    fn receive(&mut self, action: &Action) -> bool {
        let (Action::AppendEntries { term, .. } | Action::RequestVote { term, .. }) = *action else { panic!() };
        if self.applies("higher term", term > self.state.term) {
            (self.state.term, self.state.voted, self.state.role) = (term, None, ServerRole::Follower);
        }
        let is_old = term < self.state.term;
        match *action {
            Action::AppendEntries { prev_log_index, prev_log_term, ref entries, leader_commit, .. } => {
                !self.applies("append 1", is_old)
                    && self.append(prev_log_index as usize, prev_log_term, entries, leader_commit)
            }
            Action::RequestVote { from, last_log_index, last_log_term, .. } => {
                !self.applies("vote 1", is_old) && self.vote(from, last_log_index as usize, last_log_term)
            }
            _ => unreachable!(),
        }
    }

    fn append(&mut self, prev: usize, prev_term: u32, entries: &[u32], leader_commit: u32) -> bool {
        self.state.role = ServerRole::Follower;
        if self.applies("append 2", prev > 0 && self.state.log.get(prev - 1) != Some(&prev_term)) {
            return false;
        }
        for (at, term) in (prev..).zip(entries) {
            if self.applies("append 3", self.state.log.get(at).is_some_and(|own| own != term)) {
                self.state.log.truncate(at);
            }
            if self.applies("append 4", self.state.log.len() == at) {
                self.state.log.push(*term);
            }
        }
        let last_new = (prev + entries.len()) as u32;
        self.applies("append 3: no conflict", self.state.log.len() as u32 > last_new);
        if self.applies("append 5", leader_commit > self.state.commit) {
            self.applies("append 5: minimum", last_new < leader_commit);
            self.state.commit = leader_commit.min(last_new);
        }
        true
    }

    fn vote(&mut self, from: u32, index: usize, term: u32) -> bool {
        let own_term = *self.state.log.last().unwrap();
        let is_behind = term < own_term || (term == own_term && index < self.state.log.len());
        let is_taken = self.state.voted.is_some_and(|voted| voted != from);
        if self.applies("vote 2: voted", is_taken) || self.applies("vote 2: log", is_behind) {
            return false;
        }
        self.state.voted = Some(from);
        self.applies("vote 2: grant", true)
    }
}

#[test]
#[ignore = "slow"]
fn one_server_plays_each_game_by_figure_2_and_needs_every_rule() {
    for (seed, Game { rounds, .. }) in GAMES.iter().enumerate() {
        assert_eq!(rounds.len(), 10);
        let mut paper = Paper { state: rounds[0].played.before.clone(), used: BTreeSet::new() };
        for GameRound { played, right, timed_out, .. } in rounds {
            if *timed_out {
                let state = &mut paper.state;
                (state.role, state.term, state.voted) = (ServerRole::Candidate, state.term + 1, Some(1));
            }
            assert_eq!(played.before.to_string(), paper.state.to_string(), "seed {seed}");
            let ok = paper.receive(&played.step.action);
            let ServerState { term, role, log, commit, .. } = paper.state.clone();
            assert!(log.len() <= 6, "the page has six columns");
            assert_eq!(*right, Response { ok, term, role, log, commit }, "seed {seed}: {}", played.text);
        }
        assert_eq!(paper.used, RECEIVER_RULES.into(), "seed {seed}");
    }
}

/// The solver's row for a request's sender. Also checks that a server with this log can send the request.
fn sender_row(GameRound { sender_log: log, played, .. }: &GameRound) -> String {
    let mut log = log.as_slice();
    let rest = match played.step.action {
        Action::AppendEntries { term, prev_log_index, prev_log_term, ref entries, leader_commit, .. } => {
            let (start, rest) = log.split_at(prev_log_index as usize);
            assert!(rest.starts_with(entries) && *start.last().unwrap_or(&0) == prev_log_term);
            // If the request is late, S1 may already have entries that the sender wrote later. Add those to `log`.
            let own = &played.before.log;
            if let Some(last) = own.iter().rposition(|&its| its == term).filter(|&last| last >= log.len()) {
                assert!(own.starts_with(log));
                log = &own[..=last];
            }
            format!("leader term {term} commit {leader_commit}")
        }
        Action::RequestVote { term, last_log_index, last_log_term, .. } => {
            assert_eq!((log.len() as u32, log.last()), (last_log_index, Some(&last_log_term)));
            format!("term {term}")
        }
        _ => unreachable!(),
    };
    format!("{log:?} {rest}")
}

#[test]
#[ignore = "slow"]
fn the_solver_finds_a_history_for_each_receiver_with_its_sender() {
    for round in GAMES.iter().flat_map(|game| &game.rounds) {
        let ServerState { log, term, commit, role, .. } = &round.played.before;
        let role = if *role == ServerRole::Leader { "leader" } else { "" };
        let text = format!("{log:?} {role} term {term} commit {commit} / {} / ? / ? / ?", sender_row(round));
        assert_eq!(solve(&parse_rows(&text).unwrap()).possible, Some(true), "{text}");
    }
}

#[test]
fn the_committed_log_only_grows_and_covers_every_commit_index() {
    for (seed, game) in GAMES.iter().enumerate() {
        let mut earlier: &[u32] = &[];
        for GameRound { committed_log, sender_log, sender_commit, played, .. } in &game.rounds {
            let known = [&played.after.log[..played.after.commit as usize], &sender_log[..*sender_commit as usize]];
            assert!(known.iter().chain([&earlier]).all(|start| committed_log.starts_with(start)), "game {seed}");
            earlier = committed_log;
        }
    }
}

#[test]
fn a_sender_knows_every_commit_that_it_has_announced_in_an_earlier_term() {
    let mut candidates = 0;
    for game in GAMES.iter() {
        let announced = |sender: u32, before: u32| {
            game.rounds.iter().filter_map(move |round| match round.played.step.action {
                Action::AppendEntries { from, term, leader_commit, .. } if from == sender && term < before => {
                    Some(leader_commit)
                }
                _ => None,
            })
        };
        for GameRound { sender_commit, played, .. } in &game.rounds {
            match played.step.action {
                Action::AppendEntries { leader_commit, .. } => assert_eq!(*sender_commit, leader_commit),
                Action::RequestVote { from, term, .. } => {
                    let known = announced(from, term).max().unwrap_or(0);
                    assert!(*sender_commit >= known);
                    candidates += usize::from(known > 0);
                }
                _ => unreachable!(),
            }
        }
    }
    assert!(candidates > 0);
}

#[test]
fn the_usual_mistake_of_a_topic_names_its_rule() {
    for round in GAMES.iter().flat_map(|game| &game.rounds) {
        let rule = match round.topic {
            Topic::OldLeader => Rule::OldTermAppendRefused,
            Topic::Gap | Topic::Mismatch => Rule::PreviousEntryChecked,
            Topic::LateAppend => Rule::TruncateOnlyOnConflict,
            Topic::CommitLimit => Rule::CommitOnlyWhatWasVerified,
            Topic::SecondCandidate => Rule::OneVotePerTerm,
            Topic::OlderLog | Topic::NewerLog => Rule::LastTermComparedFirst,
            Topic::ShorterLog => Rule::ThenLengthCompared,
            _ => continue,
        };
        assert!(round.mistakes.iter().any(|mistake| mistake.rule == rule), "{round:?}");
        assert!(round.mistakes.iter().all(|mistake| mistake.response != round.right), "{round:?}");
    }
}

#[test]
#[ignore = "slow"]
fn the_number_of_a_round_does_not_give_its_reply_away() {
    for at in 0..10 {
        let accepted = GAMES.iter().filter(|game| game.rounds[at].right.ok).count();
        assert!((15..=85).contains(&(accepted * 100 / GAMES.len())), "round {}: {accepted}", at + 1);
    }
}

#[test]
#[ignore = "slow"]
fn the_game_of_a_seed_is_stable() {
    let last = &GAMES[2].rounds[9].played;
    assert_eq!(last.before.to_string(), "1 1 3 4 term 7 voted S3 commit 2");
    assert_eq!(last.text, "S1 gets RequestVote from S3: term 6, lastLogIndex 4, lastLogTerm 4");
}
