//! Starts clients' requests, and answers them when the matching effect arrives.

use std::collections::BTreeMap;

use anyhow::Error;
use raft_core::{Command, EntryId, Index, Input, ReadId, Rejected, Role, Term};

use super::Node;
use crate::Observer;
use crate::backup::Backups;
use crate::request::{Answer, Failure, Query, Reply, Request, Status};
use crate::store::{Outcome, Store};

/// The requests that have no answer yet.
#[derive(Default)]
pub(super) struct Waiting {
    /// The proposals of this turn of the loop. They are appended together.
    pub(super) batch: Vec<(Command, Reply)>,
    proposals: BTreeMap<(Index, Term), Reply>,
    reads: BTreeMap<ReadId, (Query, Reply)>,
    read_count: u64,
    backups: Backups,
}

impl<O: Observer> Node<O> {
    pub(super) fn start_request(&mut self, request: Request, reply: Reply) -> Result<(), Error> {
        match request {
            Request::Propose(operation) => self.waiting.batch.push((operation.encode()?, reply)),
            Request::Read(query) => self.start_read(query, reply)?,
            Request::AddMember(peer) if !self.observer.knows(peer.id) => answer(reply, Err(Failure::Unknown(peer.id))),
            Request::AddMember(peer) => self.add_member(peer, reply)?,
            Request::RemoveMember(server) => self.remove_member(server, reply),
            Request::Status => answer(reply, Ok(Answer::Status(self.status()))),
        }
        Ok(())
    }

    pub(super) fn propose_waiting(&mut self) -> Result<(), Error> {
        let (commands, replies): (Vec<_>, Vec<_>) = self.waiting.batch.drain(..).unzip();
        if commands.is_empty() {
            return Ok(());
        }
        // Even a single server commits only after a sync, so this step cannot apply the entries already.
        match self.step(Input::ProposeBatch(commands))? {
            Ok(first) => {
                let entries =
                    first.into_iter().flat_map(|first| (first.index.0..).map(move |at| (Index(at), first.term)));
                self.waiting.proposals.extend(entries.zip(replies));
            }
            Err(rejected) => replies.into_iter().for_each(|reply| self.reject(reply, rejected)),
        }
        Ok(())
    }

    fn start_read(&mut self, query: Query, reply: Reply) -> Result<(), Error> {
        self.waiting.read_count += 1;
        let read = ReadId(self.waiting.read_count);
        // Register the read first, because a single-server cluster answers it within this step.
        self.waiting.reads.insert(read, (query, reply));
        if let Err(rejected) = self.step(Input::Read(read))?
            && let Some((_, reply)) = self.waiting.reads.remove(&read)
        {
            self.reject(reply, rejected);
        }
        Ok(())
    }

    pub(super) fn reject(&self, reply: Reply, rejected: Rejected) {
        let failure = if let Rejected::NotLeader { leader: Some(leader) } = rejected
            && let Some(address) = self.peers.http_address(leader)
        {
            Failure::Redirect(leader, address.clone())
        } else {
            Failure::Rejected(rejected)
        };
        answer(reply, Err(failure));
    }

    fn status(&self) -> Status {
        let server = &self.server;
        Status {
            id: server.id(),
            role: match server.role() {
                Role::Follower { .. } => "follower",
                Role::PreCandidate => "pre_candidate",
                Role::Candidate { .. } => "candidate",
                Role::Leader(_) => "leader",
            },
            term: server.current_term(),
            leader: server.leader(),
            snapshot: server.log().base().index,
            applied: server.last_applied(),
            commit: server.commit_index(),
            last: server.log().last_index(),
            voters: server.configuration().voters().to_vec(),
            learners: server.configuration().learners().to_vec(),
            keys: self.store.len(),
        }
    }
}

impl Waiting {
    /// Answers the client that waits for this entry, and returns whether there was one. The key includes the term, so
    /// another leader's entry at the same index does not match.
    pub(super) fn answer_proposal(&mut self, entry: EntryId, outcome: Outcome) -> bool {
        let reply = self.proposals.remove(&(entry.index, entry.term));
        reply.map(|reply| answer(reply, outcome.map(Answer::Applied).map_err(Failure::Refused))).is_some()
    }

    pub(super) fn answer_read(&mut self, read: ReadId, store: &Store, applied: Index) -> Result<(), Error> {
        let Some((query, reply)) = self.reads.remove(&read) else { return Ok(()) };
        let value = match query {
            Query::Key(key) => Ok(store.get(&key)),
            Query::Backup => self.backups.take(store, applied)?.map(Some).ok_or(Failure::BackupInProgress),
        };
        answer(reply, value.map(Answer::Value));
        Ok(())
    }

    pub(super) fn fail_read(&mut self, read: ReadId) {
        if let Some((_, reply)) = self.reads.remove(&read) {
            answer(reply, Err(Failure::ReadFailed));
        }
    }

    pub(super) fn leadership_lost(&mut self) {
        for reply in std::mem::take(&mut self.proposals).into_values() {
            answer(reply, Err(Failure::OutcomeUnknown));
        }
    }
}

/// Sends an answer. Ignores a failure, because the client may have disconnected.
pub(super) fn answer(reply: Reply, result: Result<Answer, Failure>) {
    let _ = reply.send(result);
}
