//! Runs random steps on raft-core and on an independent Figure 2. The solver must report each difference between them.

use std::collections::BTreeMap;
use std::ops::Range;

use raft_core::random::draw_between;
use raft_core::{Rule, RuleSet};
use raft_sim::solve::server::ServerRole::{Candidate, Follower, Leader};
use raft_sim::solve::server::{Action, Case, PlayedStep, Reason, Reply, ServerState, Step, solve_steps};

/// A server that follows the paper's Figure 2 literally.
pub(super) struct Paper {
    pub(super) id: u32,
    pub(super) state: ServerState,
    servers: usize,
    timer_reset: bool,
}

impl Paper {
    pub(super) const fn new(id: u32, state: ServerState, servers: usize) -> Self {
        Self { id, state, servers, timer_reset: false }
    }

    pub(super) fn term_at(&self, index: u32) -> Option<u32> {
        [&[0], self.state.log.as_slice()].concat().get(index as usize).copied()
    }

    pub(super) fn last(&self) -> u32 {
        self.state.log.len() as u32
    }

    pub(super) fn step(&mut self, action: &Action) -> Option<Reply> {
        let message_term = serde_json::to_value(action).unwrap()["term"].as_u64().map(|term| term as u32);
        if let Some(term) = message_term.filter(|&term| term > self.state.term) {
            (self.state.term, self.state.voted, self.state.role) = (term, None, Follower);
        }
        let is_current = message_term == Some(self.state.term);
        let mut ok = None;
        match (action, self.state.role) {
            (Action::AppendEntries { prev_log_index, prev_log_term, entries, leader_commit, .. }, _) => {
                ok = Some(is_current && self.append(*prev_log_index, *prev_log_term, entries, *leader_commit));
            }
            (&Action::RequestVote { from, last_log_index, last_log_term, .. }, _) => {
                ok = Some(is_current && self.vote(from, last_log_index, last_log_term));
            }
            (&Action::Vote { from, granted: true, .. }, Candidate) if is_current => self.count(from),
            (&Action::Success { from, match_index, .. }, Leader) if is_current => self.matched(from, match_index),
            (Action::TimesOut, Follower | Candidate) => {
                self.state.term += 1;
                (self.state.role, self.state.voted, self.state.votes) = (Candidate, Some(self.id), vec![self.id]);
                self.timer_reset = true;
            }
            (Action::Restarts, _) => (self.state.role, self.state.commit, self.timer_reset) = (Follower, 0, true),
            _ => {}
        }
        self.state.votes.retain(|_| self.state.role == Candidate);
        self.state.match_index.retain(|_| self.state.role == Leader);
        ok.map(|ok| Reply { term: self.state.term, ok })
    }

    fn append(&mut self, prev_index: u32, prev_term: u32, entries: &[u32], leader_commit: u32) -> bool {
        if self.state.role != Leader {
            (self.state.role, self.timer_reset) = (Follower, true);
        }
        if self.term_at(prev_index) != Some(prev_term) {
            return false;
        }
        let leaders = [&self.state.log[..prev_index as usize], entries].concat();
        if leader_commit > self.state.commit {
            self.state.commit = leader_commit.min(leaders.len() as u32);
        }
        if !self.state.log.starts_with(&leaders) {
            self.state.log = leaders;
        }
        true
    }

    fn vote(&mut self, candidate: u32, index: u32, term: u32) -> bool {
        let own_term = self.term_at(self.last()).unwrap();
        let is_behind = if term == own_term { index < self.last() } else { term < own_term };
        self.timer_reset = !is_behind && *self.state.voted.get_or_insert(candidate) == candidate;
        self.timer_reset
    }

    fn count(&mut self, voter: u32) {
        self.state.votes = (1..=9).filter(|id| *id == voter || self.state.votes.contains(id)).collect();
        if self.state.votes.len() > self.servers / 2 {
            self.state.role = Leader;
            self.state.match_index = vec![0; self.servers];
            self.state.match_index[self.id as usize - 1] = self.last();
        }
    }

    fn matched(&mut self, follower: u32, index: u32) {
        let known = &mut self.state.match_index[follower as usize - 1];
        *known = index.max(*known);
        let mut sorted = self.state.match_index.clone();
        sorted.sort_unstable();
        let on_majority = self.state.commit + 1..=sorted[(self.servers - 1) / 2];
        let highest = on_majority.rev().find(|&index| self.term_at(index) == Some(self.state.term));
        self.state.commit = highest.unwrap_or(self.state.commit);
    }
}

pub(super) struct Dice {
    pub(super) seed: u64,
    pub(super) throws: u64,
}

impl Dice {
    pub(super) fn roll(&mut self, lowest: u32, highest: u32) -> u32 {
        self.throws += 1;
        draw_between(lowest.into(), highest.into(), &[self.seed, self.throws]) as u32
    }

    pub(super) fn log(&mut self, length_max: u32, terms: &[u32]) -> Vec<u32> {
        let length = self.roll(0, length_max);
        let mut log: Vec<u32> = (0..length).map(|_| terms[self.roll(1, terms.len() as u32) as usize - 1]).collect();
        log.sort_unstable();
        log
    }

    /// A random action. Most messages are consistent with the initial log, and some are nonsense.
    fn action(&mut self, log: &[u32], servers: u32) -> Action {
        let (from, term, index) = (self.roll(2, servers), self.roll(2, 4), self.roll(0, log.len() as u32 + 1));
        let fitting = [&[0], log, &[3]].concat()[index as usize];
        let log_term = if self.roll(0, 3) == 0 { self.roll(0, 4) } else { fitting };
        match self.roll(0, 13) {
            0..=2 => {
                let mut entries = self.log(3, &[log_term.max(1), 3, term]);
                entries.extend((self.roll(0, 9) == 0).then_some(1));
                let (prev_log_index, prev_log_term, leader_commit) = (index, log_term, self.roll(0, 6));
                Action::AppendEntries { from, term, prev_log_index, prev_log_term, entries, leader_commit }
            }
            3 | 4 => Action::RequestVote { from, term, last_log_index: index, last_log_term: log_term },
            5..=7 => Action::Vote { from, term, granted: self.roll(0, 3) > 0 },
            8..=10 => Action::Success { from, term, match_index: index },
            11 => Action::Failure { from, term },
            12 => Action::TimesOut,
            _ => Action::Restarts,
        }
    }
}

fn random_case(seed: u64) -> Case {
    let mut dice = Dice { seed, throws: 0 };
    let (servers, log) = (dice.roll(2, 5), dice.log(5, &[1, 2, 3]));
    let role = [Follower, Candidate, Leader][dice.roll(0, 2) as usize];
    let voted = Some(dice.roll(0, servers)).filter(|&voted| voted > 0 && role == Follower);
    let commit = dice.roll(0, log.len() as u32);
    let actions = (0..5).map(|_| dice.action(&log, servers)).collect();
    Case::of_one(ServerState { role, term: 3, voted, log, commit, ..ServerState::default() }, servers as usize, actions)
}

fn name_of_difference(played: &PlayedStep) -> Option<String> {
    let difference = played.figure2.as_ref()?.difference;
    let [Reason::Rejected { flaw }] = &played.reasons[..] else { return Some(format!("{difference:?}")) };
    assert_eq!(played.before, played.after);
    format!("{flaw:?}").split(' ').next().map(String::from)
}

fn compare(seeds: Range<u64>) {
    let mut differences = BTreeMap::<String, u32>::new();
    for seed in seeds {
        let case = random_case(seed);
        for played in case.play(RuleSet::default()).unwrap() {
            let mut paper = Paper::new(1, played.before.clone(), case.servers.len());
            let expected = (paper.step(&played.step.action), &paper.state, paper.timer_reset);
            let differs = (played.reply, &played.after, played.timer_reset) != expected;
            let shown = played.figure2.as_ref().map(|shown| (shown.reply, &shown.after, shown.timer_reset));
            assert_eq!(shown, differs.then_some(expected), "seed {seed}, at {}:\n{case}", played.text);
            assert!(!played.reasons.is_empty(), "seed {seed}");
            if let Some(name) = name_of_difference(&played) {
                *differences.entry(name).or_default() += 1;
            }
        }
    }
    println!("{differences:?}");
    assert_eq!(
        differences.into_keys().collect::<Vec<_>>().join(" "),
        "AckPastTheEnd CommitFalls DeposedTimer EntryFromTheFuture NoSuchEntry SecondLeader TermFalls WouldEraseCommitted"
    );
}

#[test]
fn every_difference_from_figure_2_is_shown() {
    compare(0..4_000);
}

#[test]
#[ignore = "a million steps"]
fn manual_every_difference_is_shown_in_many_cases() {
    compare(0..200_000);
}

#[test]
fn a_repair_ends_with_the_log_of_figure_2() {
    for seed in 0..1_000 {
        let mut dice = Dice { seed, throws: 0 };
        let shared = dice.log(4, &[1, 2]);
        let log = [shared.clone(), dice.log(5, &[2, 4, 6])].concat();
        let other = [shared, dice.log(5, &[2, 3, 5])].concat();
        let leader = ServerState { role: Leader, term: 6, log: log.clone(), ..ServerState::default() };
        let follower = ServerState { term: 5, log: other, ..ServerState::default() };
        let mut paper = Paper::new(1, follower.clone(), 3);
        let mut tries = Vec::new();
        for prev in (0..=log.len()).rev() {
            tries.push(prev as u32);
            if paper.append(prev as u32, log[..prev].last().copied().unwrap_or(0), &log[prev..], 0) {
                break;
            }
        }
        let steps = vec![Step { server: 1, action: Action::Repairs { follower: 2 } }];
        let case = Case { servers: vec![Some(leader), Some(follower), None], steps };
        let repair = case.play(RuleSet::default()).unwrap().remove(0).repair.unwrap();
        assert_eq!((repair.one_by_one, repair.log), (tries, paper.state.log), "seed {seed}:\n{case}");
    }
}

#[test]
fn a_printed_case_parses_to_the_same_steps() {
    for case in (0..200).map(random_case) {
        assert_eq!(solve_steps(&case.to_string()).map(|answer| answer.steps), case.play(RuleSet::default()), "{case}");
    }
}

#[test]
fn disabled_rules_change_the_results() {
    for rule in [Rule::OneVotePerTerm, Rule::VotePersisted, Rule::PreviousEntryChecked, Rule::TruncateOnlyOnConflict] {
        let differs = |case: &Case| case.play(RuleSet::from_iter([rule])) != case.play(RuleSet::default());
        assert_ne!((0..400).map(random_case).filter(differs).count(), 0, "{rule}");
    }
}
