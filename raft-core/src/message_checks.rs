//! Validation of incoming messages.
//!
//! Raft assumes that all servers follow the protocol, but real ones can be misconfigured, outdated or faulty. Their
//! messages must not damage this server, so each message is checked first. A message that fails a check is
//! rejected with the reason and changes nothing. The checks cannot detect a wrong message that looks plausible.

use crate::{
    AppendOutcome, Body, Entries, EntryId, Index, Message, Payload, Rejected, Round, Rule, Server, ServerId,
    SnapshotOutcome, Term,
};

impl Server {
    pub(crate) fn check(&self, message: &Message) -> Result<(), Rejected> {
        let &Message { from, to, term, ref body } = message;
        if to != self.id {
            return Err(Rejected::NotForThisServer { to });
        }
        if from == self.id {
            return Err(Rejected::FromItself);
        }
        within("term", term.0, Term::LIMIT.0)?;
        if needs_member_as_sender(body) && !self.configuration.is_member(from) && !self.is_awaited_read_reply(message) {
            return Err(Rejected::UnknownSender { from });
        }
        match *body {
            Body::RequestVote { last_log_index, last_log_term, .. } => {
                check_entry_id(EntryId { index: last_log_index, term: last_log_term }, term)
            }
            Body::PreVote { next_term, last_log_index, last_log_term } => {
                within("next_term", next_term.0, Term::LIMIT.0.min(term.next().0))?;
                check_entry_id(EntryId { index: last_log_index, term: last_log_term }, term)
            }
            Body::PreVoteReply { next_term, .. } => within("next_term", next_term.0, Term::LIMIT.0),
            Body::RequestVoteReply { .. } => Ok(()),
            Body::TimeoutNow => self.check_leader(from, term),
            Body::AppendEntries { prev_log_index, prev_log_term, ref entries, leader_commit, round } => {
                let prev = EntryId { index: prev_log_index, term: prev_log_term };
                check_entry_id(prev, term)?;
                check_entries(prev, entries, term)?;
                within("leader_commit", leader_commit.0, Index::LIMIT.0)?;
                within("round", round.0, Round::LIMIT.0)?;
                self.check_leader(from, term)?;
                self.check_nothing_committed_is_replaced(prev, entries, term)?;
                match self.log.contradicts(prev.index, entries) {
                    Some(entry) if term >= self.current_term => Err(Rejected::TwoContents { entry }),
                    _ => Ok(()),
                }
            }
            // This reply answers a request from an earlier term. Heartbeat rounds restart in each term, so `round`
            // cannot be compared with the current round. Check only that it is within `Round::LIMIT`.
            Body::AppendEntriesReply { outcome: AppendOutcome::StaleTerm, round } => {
                within("round", round.0, Round::LIMIT.0)
            }
            Body::AppendEntriesReply { outcome, round } => {
                self.check_round(term, round)?;
                self.check_append_reply(term, outcome)
            }
            Body::InstallSnapshot {
                last_included_index,
                last_included_term,
                ref configuration,
                offset,
                ref data,
                round,
                done: _,
            } => {
                let last_included = EntryId { index: last_included_index, term: last_included_term };
                check_entry_id(last_included, term)?;
                if last_included.index == Index::ZERO {
                    return Err(Rejected::NoSuchEntry { entry: last_included });
                }
                if configuration.voters().is_empty() {
                    return Err(Rejected::ConfigurationWithoutVoters);
                }
                within("offset", offset.saturating_add(data.len() as u64), Index::LIMIT.0)?;
                within("round", round.0, Round::LIMIT.0)?;
                self.check_leader(from, term)?;
                self.check_snapshot_fits_log(last_included, term)
            }
            Body::InstallSnapshotReply { last_included_index, outcome, round } => {
                self.check_round(term, round)?;
                self.check_snapshot_reply(term, last_included_index, outcome)
            }
            Body::ReadIndex { context } => within("context", context, Index::LIMIT.0),
            Body::ReadIndexReply { context, read_index } => {
                within("context", context, Index::LIMIT.0)?;
                within("read_index", read_index.map_or(0, |index| index.0), Index::LIMIT.0)
            }
        }
    }

    /// Whether `message` is the leader's reply to a read that this server forwarded. The leader may be missing from
    /// this server's configuration: it may be removing itself (D§4.2.2), or this log may lack the entry that added it.
    fn is_awaited_read_reply(&self, message: &Message) -> bool {
        let Body::ReadIndexReply { context, .. } = message.body else { return false };
        self.leader() == Some(message.from) && self.find_forwarded_read(context).is_some()
    }

    /// Rejects a reply to a heartbeat round that this leader has not started.
    fn check_round(&self, term: Term, round: Round) -> Result<(), Rejected> {
        let begun = match self.leading() {
            Some(leading) if term == self.current_term => leading.round,
            _ => Round::LIMIT,
        };
        within("round", round.0, begun.0)
    }

    /// Rejects a snapshot that contradicts a committed entry. A correct leader has all committed entries (P§5.4.3).
    fn check_snapshot_fits_log(&self, last_included: EntryId, term: Term) -> Result<(), Rejected> {
        let EntryId { index, term: included } = last_included;
        let differs = self.log.term_at(index).is_some_and(|own| own != included);
        if term >= self.current_term && index <= self.commit_index && differs {
            return Err(Rejected::WouldEraseCommitted { index, commit_index: self.commit_index });
        }
        // Terms in a log never decrease. So a snapshot that ends after the commit index cannot end in a lower term than
        // that of the last committed entry.
        let after = self.log.term_at(self.commit_index).unwrap_or_default();
        if term >= self.current_term && index > self.commit_index && included < after {
            return Err(Rejected::TermFalls { index, found: included, after });
        }
        Ok(())
    }

    fn check_snapshot_reply(&self, term: Term, index: Index, outcome: SnapshotOutcome) -> Result<(), Rejected> {
        within("last_included_index", index.0, Index::LIMIT.0)?;
        if !self.is_leader() || term != self.current_term {
            return Ok(());
        }
        // A snapshot covers only applied entries, so this leader cannot have sent one that ends after `last_applied`.
        if index > self.last_applied {
            return Err(Rejected::AckPastTheEnd { claimed: index, last: self.last_applied });
        }
        let sent = self.snapshot.as_ref().filter(|snapshot| snapshot.last_included.index == index);
        match (outcome, sent) {
            (SnapshotOutcome::Wants { offset }, Some(snapshot)) if offset > snapshot.data.len() as u64 => {
                Err(Rejected::AbsurdOffset { offset, at_most: snapshot.data.len() as u64 })
            }
            _ => Ok(()),
        }
    }

    /// Rejects a second leader in the current term (P§5.2).
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn check_leader(&self, from: ServerId, term: Term) -> Result<(), Rejected> {
        match self.leader() {
            Some(known) if term == self.current_term && known != from => {
                Err(Rejected::SecondLeader { known, claims: from })
            }
            _ => Ok(()),
        }
    }

    /// Rejects an append that differs from a committed entry. A correct leader has all committed entries (P§5.4.3).
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn check_nothing_committed_is_replaced(
        &self,
        prev: EntryId,
        entries: &Entries,
        term: Term,
    ) -> Result<(), Rejected> {
        // An append cannot replace a committed entry if its entries begin after the commit index. Nor can an append
        // that this server will refuse, because it is from an older term or fails the consistency check.
        if prev.index >= self.commit_index || term < self.current_term {
            return Ok(());
        }
        let EntryId { index: base, term: base_term } = self.log.base();
        if prev.index >= base && !self.log.has(prev) {
            return Ok(());
        }
        // Of the compacted entries, only the last one, at `base`, has a known term to compare with the append.
        if prev.index < base && prev.index.plus(entries.len() as u64) >= base && entries.term() != base_term {
            return Err(Rejected::WouldEraseCommitted { index: base, commit_index: self.commit_index });
        }
        let known = self.log.known(prev.index, entries);
        let index = prev.index.plus(known as u64).next();
        if known < entries.len() && index <= self.commit_index {
            return Err(Rejected::WouldEraseCommitted { index, commit_index: self.commit_index });
        }
        Ok(())
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn check_append_reply(&self, term: Term, outcome: AppendOutcome) -> Result<(), Rejected> {
        let (named, hint) = match outcome {
            AppendOutcome::Success { match_index } => (match_index, None),
            AppendOutcome::Conflict { prev_log_index, conflict_term, conflict_index } => {
                within("conflict_term", conflict_term.map_or(0, |term| term.0), Term::LIMIT.0)?;
                (prev_log_index, Some((conflict_term, conflict_index)))
            }
            AppendOutcome::StaleTerm => return Ok(()),
        };
        within("match_index", named.0, Index::LIMIT.0)?;
        if let Some((conflict_term, conflict_index)) = hint {
            // If the follower's log is too short, `conflict_index` is its last index plus one. Otherwise it is the
            // follower's first index with the conflicting term. In both cases it is at most `prev_log_index`.
            let is_invalid = conflict_index == Index::ZERO
                || conflict_index > named
                || conflict_term.is_some_and(|conflict_term| conflict_term == Term::ZERO || conflict_term > term);
            if is_invalid {
                return Err(Rejected::AbsurdConflict { prev_log_index: named, conflict_index });
            }
        }
        // Only this term's leader can check the reply's index (`named`) against its log. Others ignore the reply.
        if term == self.current_term
            && self.is_leader()
            && named > self.log.last_index()
            && self.follows(Rule::AckBoundedByLog)
        {
            return Err(Rejected::AckPastTheEnd { claimed: named, last: self.log.last_index() });
        }
        Ok(())
    }
}

fn within(field: &'static str, found: u64, limit: u64) -> Result<(), Rejected> {
    if found > limit { Err(Rejected::OutOfRange { field, found, limit }) } else { Ok(()) }
}

/// Checks that `entry` can exist in the log of a server whose term is `sender`.
fn check_entry_id(entry: EntryId, sender: Term) -> Result<(), Rejected> {
    within("log_index", entry.index.0, Index::LIMIT.0)?;
    if (entry.index == Index::ZERO) != (entry.term == Term::ZERO) {
        return Err(Rejected::NoSuchEntry { entry });
    }
    if entry.term > sender {
        return Err(Rejected::EntryFromTheFuture { found: entry.term, sender });
    }
    Ok(())
}

/// Checks that these entries can follow `prev` in a leader's log. `sender` is that leader's term.
#[cfg_attr(not(target_family = "wasm"), inline(always))]
fn check_entries(prev: EntryId, entries: &Entries, sender: Term) -> Result<(), Rejected> {
    if entries.is_empty() {
        return Ok(());
    }
    within("last_new_index", prev.index.plus(entries.len() as u64).0, Index::LIMIT.0)?;
    let found = entries.term();
    if found < prev.term || found == Term::ZERO {
        return Err(Rejected::TermFalls { index: prev.index.next(), found, after: prev.term });
    }
    if found > sender {
        return Err(Rejected::EntryFromTheFuture { found, sender });
    }
    let has_no_voters =
        |payload: &Payload| matches!(payload, Payload::Configuration(members) if members.voters().is_empty());
    if entries.payloads().iter().any(has_no_voters) {
        return Err(Rejected::ConfigurationWithoutVoters);
    }
    Ok(())
}

/// Whether the sender must be in this server's configuration. This holds for replies and forwarded reads.
///
/// Other requests are accepted from any server, because a lagging or joining server does not know all members (D§4.1).
const fn needs_member_as_sender(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVoteReply { .. }
            | Body::PreVoteReply { .. }
            | Body::AppendEntriesReply { .. }
            | Body::InstallSnapshotReply { .. }
            | Body::ReadIndex { .. }
            | Body::ReadIndexReply { .. }
    )
}
