//! The questions on logs, and their answers.

use std::io;

use raft_sim::solve::sheets::{LogsExercise, fate_reasons};
use raft_sim::solve::{Answer, Row, solve};
use serde::{Serialize, Serializer};

use super::{Paper, Section};
use crate::teach::solve::Solved;
use crate::teach::solve::text::{ballots, names, verdict, write_grid};

const INTRODUCTION: &str = "Each row has the terms of one server's log entries. These five servers are the whole \
    cluster. No server leads, and no message is in flight.";
const FATES: [&str; 3] = [
    "Certain: every future leader has it. It need not be committed yet.",
    "Open: it is committed in one future, and deleted everywhere in another.",
    "Doomed: no future leader has it.",
];

pub(super) struct SolvedLogs {
    drawn: LogsExercise,
    /// The solution for the exercise's logs. Crashed servers cannot vote in it, which affects who can win an election,
    /// but not which entries survive.
    answer: Answer,
    changed: Answer,
}

impl SolvedLogs {
    pub(super) fn new(drawn: LogsExercise) -> Self {
        Self { answer: solve(&drawn.election_rows()), changed: solve(&drawn.exercise.changed_rows()), drawn }
    }

    fn grid(&self, answer: &Answer) -> io::Result<String> {
        let mut grid = Vec::new();
        write_grid(&self.drawn.exercise.rows, answer, &mut grid)?;
        Ok(String::from_utf8_lossy(&grid).into_owned())
    }
}

impl Serialize for SolvedLogs {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Fields<'a> {
            #[serde(flatten)]
            solved: Solved<'a>,
            changed: Solved<'a>,
        }
        let (rows, changed_rows) = (self.drawn.election_rows(), self.drawn.exercise.changed_rows());
        let (solved, changed) = (Solved::new(&rows, &self.answer), Solved::new(&changed_rows, &self.changed));
        Fields { solved, changed }.serialize(serializer)
    }
}

impl Section for SolvedLogs {
    fn ask(&self, paper: &mut Paper) -> io::Result<()> {
        let LogsExercise { exercise, down, .. } = &self.drawn;
        paper.introduction(INTRODUCTION);
        paper.picture(&self.grid(&Answer::default())?);
        paper.gap();
        let outage = match &down[..] {
            [] => String::new(),
            [server] => format!("In this part only, {server} is down. "),
            [others @ .., last] => format!("In this part only, {} and {last} are down. ", names(others)),
        };
        paper.part(&format!("{outage}Which servers can win the next election?"));
        paper.part("Mark each entry: certain to survive (c), open (o) or doomed (d).");
        for definition in FATES {
            paper.detail(definition);
        }
        paper.part(&format!(
            "Suppose that {} had [{}] instead. Can Raft produce these five logs, in any number of terms? Give a reason \
             why not, or each term's leader, its voters, and what it writes and sends. A leader need not write.",
            exercise.server,
            Row::of_log(exercise.other_log.clone()),
        ));
        paper.gap();
        Ok(())
    }

    fn answer(&self, paper: &mut Paper) -> io::Result<()> {
        paper.part(&names(self.answer.winners.as_deref().unwrap_or_default()));
        for ballot in ballots(&self.answer) {
            paper.detail(&ballot);
        }
        paper.part("c: certain to survive, o: open, d: doomed");
        paper.picture(&self.grid(&self.answer)?);
        for reason in fate_reasons(&self.drawn.exercise) {
            paper.detail(&reason);
        }
        paper.part(&verdict(&self.changed));
        for term in self.changed.history.iter().flatten() {
            paper.detail(&term.to_string());
        }
        Ok(())
    }
}
