//! Connects raft.rs to `raft-sim test` through the handler protocol.

#![allow(clippy::float_arithmetic)]

mod adapter;
mod messages;
mod raft;

use std::collections::BTreeMap;
use std::error::Error;
use std::io::{self, Write};
use std::panic::{self, AssertUnwindSafe};
use std::sync::mpsc;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use adapter::Server;
use messages::Id;
use raft::Raft;

fn get<T: DeserializeOwned>(step: &Value, field: &str) -> serde_json::Result<T> {
    T::deserialize(&step[field])
}

/// Calls the step's method, and returns its reply or null.
fn handle(raft: &mut Raft, step: &Value) -> serde_json::Result<Value> {
    let from = get(step, "from").unwrap_or_default();
    let mut reply = Value::Null;
    match (step["do"].as_str().unwrap_or_default(), step["request"]["type"].as_str().unwrap_or_default()) {
        ("start", _) => raft.on_start(),
        ("timer", _) => raft.on_timer(&get::<String>(step, "name")?),
        ("propose", _) => raft.on_propose(get(step, "command")?),
        ("compact", _) => raft.on_compact(get(step, "index")?, get(step, "data")?),
        ("request", "RequestVote") => reply = json!(raft.on_request_vote(from, get(step, "request")?)),
        ("request", "AppendEntries") => reply = json!(raft.on_append_entries(from, get(step, "request")?)),
        ("request", "InstallSnapshot") => reply = json!(raft.on_install_snapshot(from, get(step, "request")?)),
        ("reply", "RequestVote") => raft.on_request_vote_reply(from, get(step, "reply")?, get(step, "request")?),
        ("reply", "AppendEntries") => raft.on_append_entries_reply(from, get(step, "reply")?, get(step, "request")?),
        ("reply", "InstallSnapshot") => {
            raft.on_install_snapshot_reply(from, get(step, "reply")?, get(step, "request")?);
        }
        _ => {}
    }
    Ok(reply)
}

fn answer(servers: &mut BTreeMap<Id, Raft>, step: &Value) -> serde_json::Result<Value> {
    let raft = servers.entry(get(step, "server")?).or_default();
    if step["do"] == "start" {
        *raft = Raft::default();
        raft.server = Server::started(step)?;
    }
    raft.server.begin_step(step)?;
    handle(raft, step).map(|reply| raft.server.end_step(reply))
}

fn main() -> Result<(), Box<dyn Error>> {
    let (panicked, panics) = mpsc::channel();
    panic::set_hook(Box::new(move |panic| {
        let line = panic.location().filter(|place| place.file().ends_with("raft.rs")).map(|place| place.line());
        let _ = panicked.send(json!({"kind": "exception", "text": panic.to_string(), "line": line}));
    }));
    let (mut lines, mut servers) = (io::stdin().lines(), BTreeMap::new());
    lines.next();
    writeln!(io::stdout(), r#"{{"raft_handlers": 1}}"#)?;
    for line in lines {
        let step = serde_json::from_str(&line?)?;
        let answer = match panic::catch_unwind(AssertUnwindSafe(|| answer(&mut servers, &step))) {
            Ok(answer) => answer?,
            Err(_) => {
                let mut answer = servers[&get(&step, "server")?].server.end_step(Value::Null);
                answer["error"] = panics.recv()?;
                answer
            }
        };
        io::stdout().write_all((answer.to_string() + "\n").as_bytes())?;
    }
    Ok(())
}
