//! Connects a Rust Raft to `raft-sim test`. Copy this file; it needs serde_json. See docs/any-language.md.

use std::collections::BTreeMap;
use std::io::{self, BufRead, Write};

use serde_json::{Value, json};

/// A server with its disk. Take all time from `now_us`, and all random numbers from `seed`.
pub(crate) trait Node: Sized {
    type Message: Clone;

    /// Starts a server. After a crash, `crashed` is its old state: use only its disk. In a new run, it is `None`.
    fn start(id: u64, servers: u64, seed: u64, now_us: u64, crashed: Option<Self>) -> Self;
    fn step(&mut self, now_us: u64, command: Command<'_, Self::Message>);
    /// The report of the latest start or step, without `log` and `send`.
    fn report(&mut self) -> Value;
    /// The terms and commands of the entries after the snapshot.
    fn log(&self) -> Vec<(u64, Option<String>)>;
    /// Takes the messages that the latest step sent, each with its JSON description (without the field `data`).
    fn take_messages(&mut self) -> Vec<(Self::Message, Value)>;
}

pub(crate) enum Command<'a, M> {
    Timer,
    Receive(M),
    Propose(&'a str),
    Compact(u64),
}

/// Answers the lines of the standard input until it ends.
pub(crate) fn serve<N: Node>() -> io::Result<()> {
    let mut nodes: BTreeMap<u64, N> = BTreeMap::new();
    // The snapshot index and the log that each server has last reported.
    let mut reported = BTreeMap::new();
    // Messages stay in this process. The simulator receives only their indexes in this list.
    let mut messages: Vec<N::Message> = Vec::new();
    for line in io::stdin().lock().lines() {
        let request: Value = serde_json::from_str(&line?)?;
        let number = |name: &str| request[name].as_u64().unwrap_or_default();
        let (id, now_us) = (number("server"), number("now_us"));
        let command = match request["do"].as_str() {
            Some("start") => None,
            Some("timer") => Some(Command::Timer),
            Some("receive") => Some(Command::Receive(messages[number("data") as usize].clone())),
            Some("propose") => Some(Command::Propose(request["command"].as_str().unwrap_or_default())),
            Some("compact") => Some(Command::Compact(number("index"))),
            other => return Err(io::Error::other(format!("unknown command {other:?}"))),
        };
        let node = match (command, nodes.remove(&id)) {
            (Some(command), Some(mut node)) => {
                node.step(now_us, command);
                node
            }
            (_, before) => {
                let is_fresh = request["fresh"] == true;
                messages.truncate(if is_fresh && id == 1 { 0 } else { messages.len() });
                reported.remove(&id);
                N::start(id, number("servers"), number("seed"), now_us, before.filter(|_| !is_fresh))
            }
        };
        let node = nodes.entry(id).or_insert(node);

        let (mut report, log) = (node.report(), node.log());
        let base = report["snapshot"][0].as_u64().unwrap_or_default();
        let (old_base, old_log) = reported.insert(id, (base, log.clone())).unwrap_or_default();
        let same = old_log.iter().zip(&log).take_while(|(old, new)| old == new && old_base == base).count();
        report["log"] = json!({"from": base + 1 + same as u64, "entries": log[same..]});
        let sent = node.take_messages().into_iter().map(|(message, mut description)| {
            description["data"] = messages.len().into();
            messages.push(message);
            description
        });
        report["send"] = sent.collect();
        let answer = json!({"step": request["step"], "report": report});
        io::stdout().write_all(format!("{answer}\n").as_bytes())?;
    }
    Ok(())
}
