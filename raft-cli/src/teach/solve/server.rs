//! Prints the answer of `raft-sim solve` for steps at one server, such as `S1 times out`.

use std::io::Write;

use raft_sim::solve::server::{Action, PlayedStep, Reply, ServerRole, ServerState, StepsAnswer};

use crate::shared::error::Error;
use crate::shared::output_file::OutputFile;
use crate::{Verdict, write_line};

/// Prints the answer. The verdict is `Fails` only if a step has a message that no correct server would send.
pub(super) fn write(
    answer: &StepsAnswer,
    is_json: bool,
    scenario: Option<OutputFile>,
    out: &mut impl Write,
) -> Result<Verdict, Error> {
    if is_json {
        write_line(out, answer)?;
    } else {
        out.write_all(text(answer).as_bytes())?;
    }
    if let Some(file) = scenario {
        file.skip("only logs without steps have a scenario");
    }
    Ok(if answer.has_rejection() { Verdict::Fails } else { Verdict::Holds })
}

/// One paragraph for each step.
fn text(answer: &StepsAnswer) -> String {
    let assumption =
        |server| format!("S{server} has no term in its row. This holds unless its term exceeds the leader's.\n");
    let paragraphs = answer.steps.iter().map(paragraph).chain(answer.without_term.iter().map(assumption));
    paragraphs.collect::<Vec<_>>().join("\n")
}

fn paragraph(played: &PlayedStep) -> String {
    let mut lines = vec![played.text.clone(), format!("Before: {}", played.before)];
    lines.extend(played.sentences());
    let own = result(played, played.reply, &played.after, played.timer_reset);
    match &played.figure2 {
        None => lines.extend(own),
        Some(paper) => {
            let papers = result(played, paper.reply, &paper.after, paper.timer_reset);
            lines.push(paper.difference.to_string());
            lines.push(format!("raft-core:\n    {}", own.join("\n    ")));
            lines.push(format!("Figure 2:\n    {}", papers.join("\n    ")));
        }
    }
    if let (Some(repair), Action::Repairs { follower }) = (&played.repair, &played.step.action) {
        let terms: Vec<String> = repair.log.iter().map(u32::to_string).collect();
        lines.push(format!("Log of S{follower}: [{}]", terms.join(" ")));
    }
    lines.join("\n  ") + "\n"
}

fn result(played: &PlayedStep, reply: Option<Reply>, after: &ServerState, timer_reset: bool) -> Vec<String> {
    let mut lines = Vec::new();
    lines.extend(reply.map(|reply| format!("Reply:  {}", reply.text(&played.step.action))));
    lines.push(format!("After:  {after}"));
    if after.role == ServerRole::Leader {
        let followers = (1..).zip(&after.match_index).filter(|&(server, _)| server != played.step.server);
        let matches: Vec<String> = followers.map(|(server, index)| format!("S{server}={index}")).collect();
        lines.extend((!matches.is_empty()).then(|| format!("matchIndex: {}", matches.join(" "))));
    } else {
        lines.push(format!("Timer:  {}", if timer_reset { "reset" } else { "not reset" }));
    }
    lines
}
