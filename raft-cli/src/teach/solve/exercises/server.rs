//! The questions on one server, and their answers.

use std::io;

use raft_sim::solve::Row;
use raft_sim::solve::server::{ServerRole, ServerState};
use raft_sim::solve::sheets::{PlayedCase, ServerExercise};

use super::{Paper, Section};

const INTRODUCTION: &str = "S1 is one of five servers, and follows Figure 2 of the Raft paper. Each part is a separate \
    run. Brackets hold the terms of entries, and a log starts at index 1. The \"last new entry\" of a request \
    is at prevLogIndex plus the number of its entries.";
const ON_REQUEST: &str = "Give the reply of S1, and its state afterwards.";
const ON_REPLIES: &str = "Give commitIndex after each reply. These are the first replies to AppendEntries in this \
    term. \"matchIndex N\" means that the follower accepted a request whose entries ended at index N.";

/// Describes a server's state with the variable names of Figure 2.
fn state(ServerState { role, term, voted, log, commit, .. }: &ServerState) -> String {
    let role = match role {
        ServerRole::Follower => "follower",
        ServerRole::Candidate => "candidate",
        ServerRole::Leader => "leader",
    };
    let voted = voted.map_or_else(|| "none".to_owned(), |server| format!("S{server}"));
    format!("{role}, currentTerm {term}, votedFor {voted}, commitIndex {commit}, log [{}]", Row::of_log(log.clone()))
}

fn ask_case(question: &str, case: &PlayedCase, paper: &mut Paper) {
    paper.part(question);
    if let Some(first) = case.steps.first() {
        paper.detail(&format!("S1: {}", state(&first.before)));
    }
    for played in &case.steps {
        paper.detail(&played.text);
    }
    paper.gap();
}

impl Section for ServerExercise {
    fn ask(&self, paper: &mut Paper) -> io::Result<()> {
        paper.introduction(INTRODUCTION);
        for case in &self.requests {
            ask_case(ON_REQUEST, case, paper);
        }
        ask_case(ON_REPLIES, &self.leader, paper);
        Ok(())
    }

    fn answer(&self, paper: &mut Paper) -> io::Result<()> {
        for played in self.requests.iter().flat_map(|case| &case.steps) {
            let reply = played.reply.map_or_else(|| "none".to_owned(), |reply| reply.text(&played.step.action));
            paper.part(&format!("Reply: {reply}"));
            paper.detail(&format!("S1: {}", state(&played.after)));
            paper.detail(&played.sentences().join(" "));
        }
        let commits: Vec<String> = self.leader.steps.iter().map(|played| played.after.commit.to_string()).collect();
        paper.part(&format!("commitIndex {}", commits.join(", ")));
        for (number, played) in (1..).zip(&self.leader.steps) {
            paper.detail(&format!("Reply {number}: {}", played.sentences().join(" ")));
        }
        Ok(())
    }
}
