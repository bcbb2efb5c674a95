//! The questions on histories, and their answers.

use std::io;

use raft_sim::solve::sheets::HistoryExercise;

use super::{Paper, Section};

const INTRODUCTION: &str = "In a history, each line is a client, and time runs to the right. A bar lasts from a \
    request to its response. Wx1 writes 1 to x, and Rx1 is a read of x that returns 1. A history is linearizable if \
    each operation can take effect at one instant within its bar, so that every read returns the latest value.";

impl Section for HistoryExercise {
    fn ask(&self, paper: &mut Paper) -> io::Result<()> {
        paper.introduction(INTRODUCTION);
        for (question, text) in [
            (&self.verdict, "Is this history linearizable? Give an order of the operations, or a reason."),
            (&self.values, "Which values can the read Rx? return, if this history is linearizable?"),
        ] {
            paper.part(text);
            paper.picture(&question.text);
            paper.gap();
        }
        Ok(())
    }

    fn answer(&self, paper: &mut Paper) -> io::Result<()> {
        let verdict = &self.verdict.answer;
        paper.part(if verdict.linearizable == Some(true) { "Linearizable." } else { "Not linearizable." });
        paper.detail(&verdict.reason());
        let possible = self.values.choices.iter().filter(|choice| choice.answer.linearizable == Some(true));
        paper.part(&possible.map(|choice| choice.value.as_str()).collect::<Vec<_>>().join(" or "));
        for choice in &self.values.choices {
            let verdict = if choice.answer.linearizable == Some(true) { "possible" } else { "impossible" };
            paper.detail(&format!("{} is {verdict}. {}", choice.value, choice.answer.reason()));
        }
        Ok(())
    }
}
