//! Checks the answer key of the single-server exercises against the rules of Figure 2.

use std::collections::BTreeSet;

use super::{numbers, sheets};

#[derive(PartialEq, Debug)]
struct Server {
    is_follower: bool,
    term: usize,
    /// The candidate that the server voted for, or 0 for none.
    voted: usize,
    commit: usize,
    log: Vec<usize>,
}

impl Server {
    fn read(part: &[String]) -> Self {
        let line = part.iter().find_map(|line| line.strip_prefix("S1: ")).unwrap();
        let [term, voted, commit, ref log @ ..] = numbers(&line.replace("none", "0"))[..] else { panic!("{line}") };
        Self { is_follower: line.starts_with("follower"), term, voted, commit, log: log.to_vec() }
    }

    /// Handles an RPC. Returns words that the answer key must contain: as `Ok` on success, as `Err` on a refusal.
    fn receive(&mut self, request: &str) -> Result<&'static str, &'static str> {
        let [1, from, term, index, its_term, ref rest @ ..] = numbers(request)[..] else { panic!("{request}") };
        if term < self.term {
            return Err("lower than its own term");
        }
        if term > self.term {
            (self.term, self.voted, self.is_follower) = (term, 0, true);
        }
        let Some((&leader_commit, entries)) = rest.split_last() else { return self.vote(from, (its_term, index)) };
        self.is_follower = true;
        if index > 0 && *self.log.get(index - 1).ok_or("has no entry")? != its_term {
            return Err("rejects: its entry");
        }
        let mut reason = "keeps";
        if !self.log[index..].starts_with(entries) {
            reason = if entries.starts_with(&self.log[index..]) { "appends" } else { "so it deletes" };
            self.log = [&self.log[..index], entries].concat();
        }
        if leader_commit > self.commit {
            self.commit = leader_commit.min(index + entries.len());
        }
        Ok(reason)
    }

    fn vote(&mut self, candidate: usize, end: (usize, usize)) -> Result<&'static str, &'static str> {
        if ![0, candidate].contains(&self.voted) {
            return Err("already voted");
        }
        if end < (*self.log.last().unwrap(), self.log.len()) {
            return Err("less up to date");
        }
        self.voted = candidate;
        Ok("at least as up to date")
    }
}

fn commits_of_leader(part: &[String]) -> Vec<usize> {
    let Server { term, commit, log, .. } = Server::read(part);
    let mut stored = [log.len(), 0, 0, 0, 0];
    let after_reply = |reply: &str| {
        let [from, its_term, index] = numbers(reply)[..] else { panic!("{reply}") };
        assert_eq!(its_term, term);
        stored[from - 1] = index.max(stored[from - 1]);
        let is_committed = |&n: &usize| log[n - 1] == term && stored.iter().filter(|&&last| last >= n).count() >= 3;
        (1..=log.len()).rfind(is_committed).unwrap_or(commit)
    };
    part.iter().filter_map(|line| line.strip_prefix("S1 gets success")).map(after_reply).collect()
}

pub(super) fn mark(count: usize) {
    let (mut reasons, mut first_commits) = (BTreeSet::new(), BTreeSet::new());
    for (questions, key) in sheets(count, "--seed 7 --kinds server") {
        for (question, answer) in questions[1..=3].iter().zip(&key[1..]) {
            let mut server = Server::read(question);
            let result = server.receive(&question[2]);
            let (Ok(reason) | Err(reason)) = result;
            let reply = (numbers(&answer[0])[0], answer[0].ends_with("true"));
            assert_eq!((reply, Server::read(answer)), ((server.term, result.is_ok()), server), "{question:#?}");
            assert!(answer[2].contains(reason), "{reason}: {answer:#?}");
            reasons.insert(reason);
        }
        let commits = commits_of_leader(&questions[4]);
        assert_eq!(numbers(&key[4][0]), commits, "{questions:#?}");
        assert!(key[4][2].contains("does not commit"), "{key:#?}");
        first_commits.insert(commits.iter().position(|&commit| commit > commits[0]));
    }
    assert_eq!((reasons.len(), first_commits.len()), (9, 3), "{reasons:?} {first_commits:?}");
}

#[test]
#[ignore = "slow"]
fn the_key_agrees_with_figure_2() {
    mark(40);
}
