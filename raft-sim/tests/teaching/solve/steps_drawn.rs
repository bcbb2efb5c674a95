//! Compares random figures that list their messages with the solver, and with an independent implementation of the
//! paper's Figure 2.

use std::collections::BTreeSet;

use raft_sim::figure::{Content, Picture};
use raft_sim::solve::server::ServerRole::{Candidate, Follower, Leader};
use raft_sim::solve::server::{Action, Case, Reply, STEPS_MAX, ServerState, Step, solve_steps};

use super::steps_figure2::{Dice, Paper};
use crate::figure_by_hand::pictures;

/// A cluster according to the paper, which records its steps. Servers count from 0 here.
struct Model {
    dice: Dice,
    servers: Vec<Paper>,
    next_index: Vec<Vec<u32>>,
    /// Each undelivered reply, with its sender, its receiver and the request.
    waiting: Vec<(usize, usize, Reply, Action)>,
    steps: Vec<Step>,
    replies: Vec<Option<Reply>>,
}

impl Model {
    /// Creates a cluster by running random steps, so that its logs are possible.
    fn new(seed: u64) -> Self {
        let mut dice = Dice { seed, throws: 0 };
        let size = dice.roll(3, 5) as usize;
        let servers = (1..=size as u32).map(|id| Paper::new(id, ServerState::default(), size)).collect();
        let mut model =
            Self { dice, servers, next_index: vec![vec![]; size], waiting: vec![], steps: vec![], replies: vec![] };
        for _ in 0..model.dice.roll(0, 150) {
            model.act(true);
        }
        // Reset what rows cannot express: counted votes and matchIndex. Also undo a leader's commits in its own term,
        // because a figure would infer matchIndex values from them.
        for (at, Paper { state, .. }) in model.servers.iter_mut().enumerate() {
            state.votes.retain(|&voter| voter as usize == at + 1);
            if state.role == Leader {
                state.commit = state.commit.min(state.log.partition_point(|&term| term < state.term) as u32);
                state.match_index =
                    (0..size).map(|other| if other == at { state.log.len() as u32 } else { 0 }).collect();
                model.next_index[at] = vec![state.log.len() as u32 + 1; size];
            }
        }
        Self { waiting: vec![], steps: vec![], replies: vec![], ..model }
    }

    fn rows(&self) -> String {
        let row =
            |Paper { state, .. }: &Paper| format!("{state}{}", if state.voted.is_none() { " voted none" } else { "" });
        self.servers.iter().map(row).collect::<Vec<_>>().join(" / ")
    }

    fn apply(&mut self, at: usize, action: Action) -> Option<Reply> {
        let (size, server) = (self.servers.len(), &mut self.servers[at]);
        let before = server.state.clone();
        let reply = server.step(&action);
        // Unlike a literal reading of Figure 2's `min`, raft-core never lowers commitIndex. This is documented.
        if action != Action::Restarts {
            server.state.commit = server.state.commit.max(before.commit);
        }
        if before.role != Leader {
            self.next_index[at] = vec![server.last() + 1; size];
        }
        self.steps.push(Step { server: at as u32 + 1, action });
        self.replies.extend(reply.map(Some));
        reply
    }

    /// Performs a random action. Returns its script line, and its message in the format of `message_text`.
    fn act(&mut self, may_write: bool) -> (String, String) {
        loop {
            let size = self.servers.len();
            let at = self.dice.roll(0, size as u32 - 1) as usize;
            let other = (at + self.dice.roll(1, size as u32 - 1) as usize) % size;
            let line = match (self.dice.roll(0, 39), self.servers[at].state.role) {
                (0, Follower | Candidate) => {
                    self.apply(at, Action::TimesOut);
                    format!("timeout S{}", at + 1)
                }
                (1, Leader | Candidate) => {
                    self.apply(at, Action::Restarts);
                    format!("crash S{0}, restart S{0}", at + 1)
                }
                (2..=12, Leader) if may_write => {
                    let state = &mut self.servers[at].state;
                    state.log.push(state.term);
                    state.match_index[at] += 1;
                    format!("write x at S{}", at + 1)
                }
                (13..=27, _) if !self.waiting.is_empty() => return self.reply(),
                (13.., Leader | Candidate) => return self.request(at, other),
                _ => continue,
            };
            return (line, String::new());
        }
    }

    fn request(&mut self, at: usize, to: usize) -> (String, String) {
        let sender = &self.servers[at];
        let (from, term, last) = (sender.id, sender.state.term, sender.last());
        let (kind, message_text, action) = if sender.state.role == Candidate {
            let last_log_term = sender.term_at(last).unwrap();
            (
                "vote".to_owned(),
                format!("{term} {last} {last_log_term}"),
                Action::RequestVote { from, term, last_log_index: last, last_log_term },
            )
        } else {
            let (usual, chosen) = (self.next_index[at][to] - 1, self.dice.roll(0, last));
            let (kind, prev, end) = match (self.dice.roll(0, 3), self.dice.roll(chosen, last)) {
                (0, end) => (format!("append after {chosen} to {end}"), chosen, end),
                (1, _) => ("heartbeat".to_owned(), usual, usual),
                _ => ("append".to_owned(), usual, last),
            };
            self.next_index[at][to] = prev.max(sender.state.match_index[to]) + 1;
            let (prev_log_term, leader_commit) = (sender.term_at(prev).unwrap(), sender.state.commit);
            let entries = sender.state.log[prev as usize..end as usize].to_vec();
            let message_text = format!("{term} {prev} {prev_log_term} {} {leader_commit}", entries.len());
            (
                kind,
                message_text,
                Action::AppendEntries { from, term, prev_log_index: prev, prev_log_term, entries, leader_commit },
            )
        };
        if self.dice.roll(0, 7) == 0 {
            return (format!("S{from} -x S{} {kind}", to + 1), message_text);
        }
        let reply = self.apply(to, action.clone()).unwrap();
        self.waiting.push((to, at, reply, action));
        (format!("S{from} -> S{} {kind} {}", to + 1, reply.ok), message_text)
    }

    fn reply(&mut self) -> (String, String) {
        let (at, to, ..) = self.waiting[self.dice.roll(1, self.waiting.len() as u32) as usize - 1];
        let oldest = self.waiting.iter().position(|reply| (reply.0, reply.1) == (at, to)).unwrap();
        let (_, _, Reply { term, ok }, request) = self.waiting.remove(oldest);
        let from = at as u32 + 1;
        if self.dice.roll(0, 7) == 0 {
            return (format!("S{from} -x S{}", to + 1), ok.to_string());
        }
        if let Action::AppendEntries { term: sent_in, prev_log_index, entries, .. } = request {
            let match_index = prev_log_index + entries.len() as u32;
            self.apply(
                to,
                if ok { Action::Success { from, term, match_index } } else { Action::Failure { from, term } },
            );
            let leader = &self.servers[to].state;
            if leader.role == Leader && leader.term == sent_in {
                self.next_index[to][at] = (leader.match_index[at] + 1).max(if ok { 0 } else { prev_log_index });
            }
        } else {
            self.apply(to, Action::Vote { from, term, granted: ok });
        }
        (format!("S{from} -> S{}", to + 1), ok.to_string())
    }

    fn states(&self) -> Vec<Option<ServerState>> {
        self.servers.iter().map(|server| Some(server.state.clone())).collect()
    }
}

fn message_text(picture: &Picture) -> String {
    match picture.turns[0].content.clone() {
        None | Some(Content::Write { .. }) => String::new(),
        Some(Content::RequestVote { term, last_index, last_term }) => {
            format!("{term} {last_index} {}", last_term.unwrap_or(0))
        }
        Some(Content::Append { term, prev_index, prev_term, values, commit, .. }) => {
            format!("{term} {prev_index} {} {} {commit}", prev_term.unwrap_or(0), values.len())
        }
        Some(reply) => matches!(reply, Content::Accepted | Content::Granted).to_string(),
    }
}

fn drawn(picture: &Picture) -> Vec<String> {
    let rows = picture.servers.iter().map(|server| {
        let log: Vec<_> = server.log.iter().map(|cell| cell.term.0).collect();
        let solid = server.log.iter().filter(|cell| cell.committed).count();
        format!("{:?} {} {:?} {log:?} {solid}", server.role.unwrap(), server.term.0, server.voted_for.map(|id| id.0))
    });
    rows.collect()
}

fn written(states: &[Option<ServerState>]) -> Vec<String> {
    let row = |ServerState { role, term, voted, log, commit, .. }: &ServerState| {
        format!("{role:?} {term} {voted:?} {log:?} {commit}")
    };
    states.iter().flatten().map(row).collect()
}

/// Compares figures with the model. Only scripts without writes also go to the solver, which has no step for a write.
fn compare(seeds: u64, may_write: bool) {
    let mut kinds = BTreeSet::new();
    for seed in 0..seeds {
        let mut model = Model::new(seed);
        let (mut text, servers) = (format!("view: sequence\nlogs: {}", model.rows()), model.states());
        let mut expected = Vec::new();
        for _ in 0..if may_write { 45 } else { STEPS_MAX } {
            let (line, message) = model.act(may_write);
            text += &format!("\n{line}");
            expected.push((message, written(&model.states())));
        }
        let all = pictures(&text);
        assert_eq!(all.len(), expected.len() + 1);
        for (step, (picture, expected)) in all[1..].iter().zip(&expected).enumerate() {
            assert_eq!(&(message_text(picture), drawn(picture)), expected, "seed {seed}, step {step}:\n{text}");
            kinds.extend(picture.turns[0].consequences.iter().map(|one| format!("{:?}", one.kind)));
        }
        if !may_write {
            let answer = solve_steps(&Case { servers, steps: model.steps }.to_string()).unwrap();
            assert_eq!(
                (answer.replies, written(&answer.servers)),
                (model.replies, drawn(&all[expected.len()])),
                "seed {seed}:\n{text}"
            );
        }
    }
    assert_eq!(
        Vec::from_iter(kinds).join(" "),
        "Appends Commits Counts Crashes Deletes Ignores Retries StepsDown TimesOut Wins Withholds"
    );
}

#[test]
#[ignore = "slow"]
fn a_figure_by_hand_has_the_replies_and_logs_of_the_solver_and_of_figure_2() {
    compare(200, false);
    compare(200, true);
}

#[test]
#[ignore = "a long search"]
fn manual_many_figures_by_hand_agree_with_the_solver_and_figure_2() {
    compare(1_000, false);
    compare(1_000, true);
}

#[test]
fn a_drawn_repair_makes_the_same_attempts_as_the_solver() {
    for seed in 0..300 {
        let mut dice = Dice { seed, throws: 0 };
        let shared = dice.log(4, &[1, 2]);
        let [log, other] = [[2, 4, 6], [2, 3, 5]].map(|terms| [shared.clone(), dice.log(5, &terms)].concat());
        let text = format!("{log:?} leader term 6 / {other:?} / ? / ? / ?\nS1 repairs S2");
        let repair = solve_steps(&text).unwrap().repair.unwrap();
        for (way, expected) in [("", repair.one_by_one), (" by term", repair.by_term)] {
            let all = pictures(&format!("logs: {text}{way}"));
            let tries: Vec<u32> = all[1..]
                .iter()
                .map(|picture| message_text(picture).split(' ').nth(1).unwrap().parse().unwrap())
                .collect();
            let log: Vec<u32> = all[tries.len()].servers[1].log.iter().map(|cell| cell.term.0 as u32).collect();
            assert_eq!((tries, &log), (expected, &repair.log), "{text}{way}");
        }
    }
}
