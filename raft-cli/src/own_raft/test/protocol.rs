//! The two protocols that a tested program can speak: the general one, and the handler protocol (docs/any-language.md).

use raft_core::{ServerId, Time};
use raft_sim::hosted::{Command, Guest, Handlers, Program, ProgramError, Report};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::process::Process;

/// The version of both protocols.
const VERSION: u32 = 1;

#[derive(Serialize)]
struct Request<'a> {
    raft_protocol: u32,
    step: u64,
    server: ServerId,
    now_us: Time,
    #[serde(flatten)]
    command: Command<'a>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Response {
    step: u64,
    report: Option<Report>,
    error: Option<String>,
}

/// A process whose protocol is known.
pub(super) enum Connection {
    General(Process),
    Handlers(Handlers<Process>),
}

impl Connection {
    /// Sends a `start` command to detect the protocol. Its report is discarded, because every run restarts the servers.
    pub(super) fn greet(mut process: Process, servers: u32) -> Result<Self, ProgramError> {
        let answer = ask(&mut process, ServerId(1), Time::ZERO, Command::Start { servers, seed: 0, fresh: true })?;
        Self::of_first_answer(process, &answer)
    }

    pub(super) fn of_first_answer(process: Process, answer: &str) -> Result<Self, ProgramError> {
        match serde_json::from_str::<Value>(answer).unwrap_or_default().get("raft_handlers") {
            Some(version) if *version == VERSION => Ok(Self::Handlers(Handlers::new(process))),
            Some(_) => Err(process.wrong(&format!("has another version than {VERSION}"), answer.as_bytes())),
            None => match report_in(&process, answer) {
                Ok(_) | Err(ProgramError::Failed(_)) => Ok(Self::General(process)),
                Err(broken) => Err(broken),
            },
        }
    }

    /// Returns the inner program. A forwarding `impl Program` for this enum could silently miss a default method.
    pub(super) fn program(&mut self) -> &mut dyn Program {
        match self {
            Self::General(process) => process,
            Self::Handlers(handlers) => handlers,
        }
    }
}

/// Drives a program that speaks the general protocol, as opposed to the handler protocol (docs/any-language.md).
impl Program for Process {
    fn step(&mut self, server: ServerId, now: Time, command: Command<'_>) -> Result<Report, ProgramError> {
        ask(self, server, now, command).and_then(|answer| report_in(self, &answer))
    }
}

fn ask(process: &mut Process, server: ServerId, now_us: Time, command: Command<'_>) -> Result<String, ProgramError> {
    let request = Request { raft_protocol: VERSION, step: process.steps() + 1, server, now_us, command };
    process.exchange(&serde_json::to_string(&request).map_err(|error| ProgramError::Broken(error.to_string()))?)
}

fn report_in(process: &Process, answer: &str) -> Result<Report, ProgramError> {
    let wrong = |why: &str| process.wrong(why, answer.as_bytes());
    match serde_json::from_str(answer).map_err(|error| wrong(&format!("is invalid ({error})")))? {
        Response { step, .. } if step != process.steps() => {
            Err(wrong(&format!("has `step` {step}; expected one answer per line of input")))
        }
        Response { error: Some(text), .. } => Err(ProgramError::Failed(text)),
        Response { report: Some(report), .. } => Ok(report),
        _ => Err(wrong("has neither `report` nor `error`")),
    }
}
