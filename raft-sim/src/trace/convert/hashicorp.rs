//! The log of hashicorp/raft (`raft.go`), as text or JSON. Only its changes of role name the server.

use raft_core::Term;

use super::builder::role_named;
use super::etcd_log::{FileOwner, raise_term};
use super::text::{plain, term_of, value_of};
use super::{Builder, Converter, time};
use crate::trace::{LoadError, ServerRole};

fn entered_role(line: &str) -> Option<ServerRole> {
    let (name, _) = line.split_once("entering ")?.1.split_once(" state")?;
    let is_role = ["follower", "candidate", "leader"].iter().any(|role| name.eq_ignore_ascii_case(role));
    (is_role && (line.contains("Node at ") || line.contains("\"@message\""))).then(|| role_named(name))
}

pub(super) fn recognizes(line: &str) -> bool {
    entered_role(line).is_some()
}

#[derive(Default)]
pub(super) struct Hashicorp {
    owner: FileOwner,
}

impl Converter for Hashicorp {
    fn line(&mut self, line: &[u8], out: &mut Builder) -> Result<bool, LoadError> {
        let line = plain(line);
        let role = entered_role(&line);
        let name = role.and_then(|_| match line.split_once("Node at ") {
            Some((_, rest)) => rest.split_once(" [").map(|(address, _)| address.to_owned()),
            // JSON logs can omit the address.
            None => line.ends_with('}').then(|| format!("file {}", out.source.file + 1)),
        });
        let time_us = time::clock_us(value_of(&line, "@timestamp").unwrap_or(&line));
        let server = self.owner.resolve(name.as_deref(), out)?;
        let Some(server) = server.filter(|_| name.is_some() || time_us.is_some()) else { return Ok(false) };
        out.set_time(time_us);
        let (current_role, current_term) = (out.state(server).role, out.state(server).term);
        let is_complete = |&term: &Term| !out.may_be_cut_off || term >= current_term;
        let term = [" term", "\"term\""].into_iter().find_map(|key| term_of(&line, key)).filter(is_complete);
        match (role.filter(|_| name.is_some()), term) {
            (Some(ServerRole::Candidate), Some(term)) => {
                raise_term(out, server, term)?;
                out.set_role(server, ServerRole::Candidate);
            }
            // Only the preceding candidacy shows the leader's term.
            (Some(ServerRole::Leader), _) if current_role == ServerRole::Candidate => {
                out.set_role(server, ServerRole::Leader)
            }
            (Some(_), _) => out.set_role(server, ServerRole::Follower),
            (None, _) => {}
        }
        out.end_line(server, &line);
        Ok(true)
    }
}
