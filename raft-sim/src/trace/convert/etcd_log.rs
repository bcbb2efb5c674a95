//! The ordinary logs of etcd/raft (`raft.go`) and raft-rs (`raft.rs`), as text or JSON.
//!
//! etcd/raft starts a message with the server's id in hexadecimal. raft-rs adds the field `raft_id`.

use raft_core::{ServerId, Term};

use super::builder::role_named;
use super::text::{plain, term_of, value_of};
use super::{Builder, Converter, time};
use crate::trace::{LoadError, ServerRole};

enum Message<'a> {
    Became(ServerRole, Term),
    Voted(&'a str, Term),
    Started(Term),
}

fn message(line: &str) -> Option<Message<'_>> {
    if let Some(role @ ("follower" | "pre-candidate" | "candidate" | "leader")) = value_of(line, "became ") {
        return Some(Message::Became(role_named(role), term_of(line, " at term ")?));
    }
    // raft-rs words Pre-Votes like votes, and names the message type in a field.
    let of_raft_rs = || value_of(line, "cast vote for ").filter(|_| line.contains("MsgRequestVote"));
    if let Some(candidate) = value_of(line, "cast MsgVote for ").or_else(of_raft_rs) {
        return Some(Message::Voted(candidate, term_of(line, " at term ")?));
    }
    let fields = line.split_once("newRaft")?.1;
    term_of(&fields.replace("last term", ""), "term").map(Message::Started)
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split([' ', '\t', '"'])
}

fn speaker(line: &str) -> Option<&str> {
    let before = |marker: &str| words(line.split_once(marker)?.0).next_back();
    let is_id = |word: &&str| (1..=20).contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    // "peer X became active" is about another server.
    let became = if line.contains(" at term ") { before(" became ") } else { None };
    let of_etcd = || {
        [" [logterm: ", " [term: ", " is starting a new election", " received Msg", " switched to "]
            .into_iter()
            .find_map(before)
    };
    value_of(line, "raft_id").or_else(|| value_of(line, "newRaft ")).or(became).or_else(of_etcd).filter(is_id)
}

pub(super) fn recognizes(line: &str) -> bool {
    message(line).is_some() && speaker(line).is_some()
}

/// The only server that has written to the current file so far. Lines without a name are attributed to it.
#[derive(Default)]
pub(super) struct FileOwner(Option<(u32, Option<ServerId>)>);

impl FileOwner {
    /// Returns the server that wrote the current line.
    pub(super) fn resolve(&mut self, name: Option<&str>, out: &mut Builder) -> Result<Option<ServerId>, LoadError> {
        let owner = self.0.filter(|&(file, _)| file == out.source.file).map(|(_, owner)| owner);
        let Some(name) = name else { return Ok(owner.flatten()) };
        let server = Some(out.named(name)?);
        self.0 = Some((out.source.file, server.filter(|_| owner.is_none_or(|owner| owner == server))));
        Ok(server)
    }
}

/// Sets a term from the log of a library. It falls without a restart only if several runs or groups share the log.
pub(super) fn raise_term(out: &mut Builder, server: ServerId, term: Term) -> Result<(), LoadError> {
    let before = out.state(server).term;
    if term < before {
        return Err(LoadError::mixed(&format!("term {term} after term {before} (list a server's oldest file first)")));
    }
    out.set_term(server, term);
    Ok(())
}

#[derive(Default)]
pub(super) struct EtcdLog {
    owner: FileOwner,
    /// TiKV's name of the Raft group.
    region: Option<String>,
    /// The servers with one recognized line, and those with more. A start logs `became follower` before `newRaft`.
    seen_once: u64,
    running: u64,
}

impl EtcdLog {
    fn apply(&mut self, server: ServerId, message: &Message<'_>, out: &mut Builder) -> Result<(), LoadError> {
        let bit = 1 << server.0;
        match *message {
            // The `newRaft` line follows.
            Message::Became(ServerRole::Follower, term) if term < out.state(server).term => {}
            Message::Became(role, term) => {
                raise_term(out, server, term)?;
                out.set_role(server, role);
                if role == ServerRole::Candidate {
                    out.set_vote(server, server);
                }
            }
            Message::Voted(candidate, term) => {
                let candidate = out.named(candidate)?;
                raise_term(out, server, term)?;
                out.set_vote(server, candidate);
            }
            Message::Started(term) if self.running & bit == 0 && term >= out.state(server).term => {
                out.set_term(server, term)
            }
            Message::Started(term) => {
                out.check_same_run(server, term)?;
                out.discard_unsaved(server, term);
                out.restart(server, term, None, None);
            }
        }
        self.running |= self.seen_once & bit;
        self.seen_once |= bit;
        Ok(())
    }
}

impl Converter for EtcdLog {
    fn line(&mut self, line: &[u8], out: &mut Builder) -> Result<bool, LoadError> {
        let line = plain(line);
        let mut message = message(&line);
        // Only a complete, recognized line introduces a server.
        let name = speaker(&line).filter(|name| {
            let ends_in_name = line.contains("raft_id") && line.ends_with(name);
            let may_be_cut_off = out.may_be_cut_off && ends_in_name && !out.is_whole_name(name);
            !may_be_cut_off && (message.is_some() || out.find(name).is_some())
        });
        let time_us = time::of_line_us(&line);
        let Some(server) = self.owner.resolve(name, out)?.filter(|_| name.is_some() || time_us.is_some()) else {
            return Ok(false);
        };
        if let (Some(_), Some(region)) = (name, value_of(&line, "region_id").filter(|region| !line.ends_with(region)))
            && self.region.get_or_insert_with(|| region.to_owned()) != region
        {
            return Err(LoadError::mixed("a second `region_id`"));
        }
        // A term that has lost its last digits is lower than the current one.
        if let Some(Message::Became(_, term) | Message::Voted(_, term) | Message::Started(term)) = message
            && out.may_be_cut_off
            && term < out.state(server).term
        {
            message = None;
        }
        out.set_time(time_us);
        if let (Some(message), Some(_)) = (message, name) {
            self.apply(server, &message, out)?;
        }
        out.end_line(server, &line);
        Ok(true)
    }
}
