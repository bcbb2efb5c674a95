//! Log compaction and snapshot transfer (P§7, D§5).
//!
//! Several chunks can be in flight (a sliding window), because one chunk per round trip is slow on a distant link. A
//! reply acknowledges all bytes before its offset. A leader finishes sending one snapshot before it sends a newer one,
//! unless the follower has received no byte of the older one.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::event::{AppendRefusal, Ignored, NewConfiguration};
use crate::pending::{Chunk, IncomingSnapshot};
use crate::progress::{Flow, SentData};
use crate::{
    AppendOutcome, Body, Configuration, Effect, Effects, EntryId, Event, Index, Rejected, Role, Round, Rule, Server,
    ServerId, Snapshot, SnapshotOutcome, Term, Time,
};

/// The fields of an InstallSnapshot request.
pub(crate) struct SnapshotRequest {
    pub(crate) last_included: EntryId,
    pub(crate) configuration: Arc<Configuration>,
    pub(crate) offset: u64,
    pub(crate) data: Box<[u8]>,
    pub(crate) done: bool,
    pub(crate) round: Round,
}

/// Compaction on any server, and the leader's side of sending a snapshot.
impl Server {
    /// Replaces the log up to `upto` with a snapshot of the state machine.
    pub(crate) fn compact(&mut self, upto: Index, data: Arc<[u8]>, effects: &mut Effects) -> Result<(), Rejected> {
        let before = self.log.base().index;
        if upto <= before || upto > self.last_applied {
            return Err(Rejected::CannotCompact { upto, snapshot: before, applied: self.last_applied });
        }
        // The entry is applied and not yet compacted, so the log has it.
        let Some(term) = self.log.term_at(upto) else { return Ok(()) };
        let last_included = EntryId { index: upto, term };
        let configuration = self.configurations.at(upto).1.clone();
        // A server that joined an existing cluster starts without a configuration. It knows no voters for the indexes
        // before its first configuration entry.
        if configuration.voters().is_empty() {
            return Err(Rejected::ConfigurationWithoutVoters);
        }
        let bytes = data.len();
        effects.emit(|| Event::LogCompacted { last_included, bytes, entries: upto.since(before) as usize });
        self.keep_tail(upto);
        self.configurations.compact(upto);
        self.snapshot = Some(Snapshot { last_included, configuration, data });
        self.snapshot_changed(last_included, effects);
        Ok(())
    }

    /// Starts sending a snapshot to `followers[position]`, or sends the first unacknowledged chunk of its current one.
    pub(crate) fn send_snapshot(&mut self, position: usize, effects: &mut Effects) {
        let (Role::Leader(leading), Some(latest)) = (&mut self.role, &self.snapshot) else { return };
        let Some(follower) = leading.followers.get_mut(position) else { return };
        let (snapshot, offset) = match (follower.flow, follower.snapshot.take()) {
            (Flow::Snapshot { offset, .. }, Some(in_transfer)) => (in_transfer, offset),
            _ => (latest.clone(), 0),
        };
        let last_included_index = snapshot.last_included.index;
        follower.switch_to(Flow::Snapshot { last_included_index, offset }, last_included_index.next());
        follower.snapshot = Some(snapshot);
        follower.extends_tail = true;
        self.send_chunk(position, offset, self.options.snapshot_chunk_bytes, effects);
    }

    /// Sends `followers[position]` the chunks from byte `offset` on that were not sent yet. At most
    /// `snapshot_chunks_ahead` + 1 chunks are unacknowledged at a time.
    fn send_next_chunks(&mut self, position: usize, offset: u64, effects: &mut Effects) {
        let (chunk, ahead) = (self.options.snapshot_chunk_bytes, u64::from(self.limits.snapshot_chunks_ahead));
        // The first chunk is sent alone, because the follower may be down or may not need the snapshot any more.
        if offset == 0 || ahead == 0 {
            return self.send_snapshot(position, effects);
        }
        let Some(leading) = self.leading_mut() else { return };
        let follower = &mut leading.followers[position];
        let Some(snapshot) = &follower.snapshot else { return };
        let mut next = follower.sent_data.end.max(offset);
        let end = offset.saturating_add((ahead + 1) * chunk as u64).min(snapshot.data.len() as u64);
        if next < end {
            follower.sent_data = SentData::up_to(end);
        }
        while next < end {
            self.send_chunk(position, next, chunk, effects);
            next += chunk as u64;
        }
    }

    /// Sends `followers[position]` at most `bytes_max` bytes of its snapshot, starting at offset `from`. With a
    /// `bytes_max` of zero, the message is a heartbeat.
    pub(crate) fn send_chunk(&mut self, position: usize, from: u64, bytes_max: usize, effects: &mut Effects) {
        let Some(leading) = self.leading() else { return };
        let (follower, round) = (&leading.followers[position], leading.round);
        let Some(Snapshot { last_included, configuration, data }) = follower.snapshot.clone() else { return };
        let chunk = data.get(from as usize..).unwrap_or(&[]);
        let chunk = &chunk[..chunk.len().min(bytes_max)];
        let done = from as usize + chunk.len() == data.len();
        let to = follower.id;
        if bytes_max > 0 {
            effects.emit(|| Event::SnapshotSent {
                follower: to,
                last_included,
                offset: from,
                bytes: chunk.len(),
                done,
            });
        }
        let body = Body::InstallSnapshot {
            last_included_index: last_included.index,
            last_included_term: last_included.term,
            configuration,
            offset: from,
            data: chunk.into(),
            done,
            round,
        };
        self.send_now(to, body, effects);
    }

    #[allow(clippy::too_many_arguments)] // Most arguments are the fields of one message.
    pub(crate) fn handle_snapshot_reply(
        &mut self,
        now: Time,
        from: ServerId,
        reply_term: Term,
        last_included_index: Index,
        outcome: SnapshotOutcome,
        round: Round,
        effects: &mut Effects,
    ) {
        let Some(position) = self.record_reply(from, reply_term, round, effects) else { return };
        match outcome {
            SnapshotOutcome::Installed => self.handle_match(now, position, last_included_index, effects),
            SnapshotOutcome::Wants { offset } => {
                if self.record_offset(now, position, last_included_index, offset, round) {
                    self.send_next_chunks(position, offset, effects);
                } else {
                    effects.emit(|| Event::ReplyIgnored { from, reason: Ignored::AnsweredAlready });
                }
            }
        }
        self.release_confirmed_reads(now, effects);
    }

    /// Records the `offset` that `followers[position]` requests in a snapshot reply. `round` is the heartbeat round in
    /// that reply. Returns `true` if chunks should be sent now, because the offset has advanced or chunks were lost.
    fn record_offset(&mut self, now: Time, position: usize, snapshot_index: Index, offset: u64, round: Round) -> bool {
        let repeats_data = self.heartbeats_repeat_data();
        let Some(leading) = self.leading_mut() else { return false };
        let follower = &mut leading.followers[position];
        let Flow::Snapshot { last_included_index, offset: acknowledged } = &mut follower.flow else { return false };
        // With `heartbeats_repeat_data`, heartbeats resend chunks that the network lost. The only loss to detect is
        // then a restart of the follower, which discards its received chunks and asks for offset zero again.
        let is_lost =
            if repeats_data { offset == 0 && *acknowledged > 0 } else { follower.sent_data.is_overdue(round) };
        if *last_included_index != snapshot_index || (offset <= *acknowledged && !is_lost) {
            return false;
        }
        if offset > *acknowledged {
            follower.advanced_at = now;
        }
        *acknowledged = offset;
        if is_lost {
            follower.sent_data = SentData::up_to(offset);
        }
        if offset == 0 && !repeats_data {
            // The follower has nothing of this snapshot, so `send_snapshot` may switch to the latest one.
            follower.snapshot = None;
        }
        true
    }
}

/// The follower's side.
impl Server {
    pub(crate) fn handle_snapshot(
        &mut self,
        now: Time,
        leader: ServerId,
        leader_term: Term,
        request: SnapshotRequest,
        effects: &mut Effects,
    ) {
        let round = request.round;
        if leader_term < self.current_term {
            let reason = AppendRefusal::OlderTerm { leader_term, current_term: self.current_term };
            effects.emit(|| Event::AppendRefused { leader, reason });
            let body = Body::AppendEntriesReply { outcome: AppendOutcome::StaleTerm, round };
            return self.send_when_saved(leader, body, effects);
        }
        self.follow(now, leader, effects);
        let (last_included, commit_index) = (request.last_included, self.commit_index);
        let outcome = if last_included.index <= commit_index && self.follows(Rule::OlderSnapshotIgnored) {
            effects.emit(|| Event::SnapshotIgnored { leader, last_included, commit_index });
            if self.incoming_snapshot.as_ref().is_some_and(|incoming| incoming.last_included.index <= commit_index) {
                self.incoming_snapshot = None;
            }
            SnapshotOutcome::Installed
        } else {
            self.receive_chunk(leader, request, effects)
        };
        let last_included_index = last_included.index;
        let body = Body::InstallSnapshotReply { last_included_index, outcome, round };
        self.send_when_saved(leader, body, effects);
    }

    fn receive_chunk(&mut self, leader: ServerId, request: SnapshotRequest, effects: &mut Effects) -> SnapshotOutcome {
        let SnapshotRequest { last_included, configuration, offset, data, done, round: _ } = request;
        let term = self.current_term;
        let same = |incoming: &IncomingSnapshot| incoming.term == term && incoming.last_included == last_included;
        let newer =
            |incoming: &IncomingSnapshot| incoming.term == term && incoming.last_included.index > last_included.index;
        if self.incoming_snapshot.as_ref().is_some_and(newer) {
            // This is a late chunk of an older snapshot. The leader has since started sending a newer snapshot.
            effects.emit(|| Event::SnapshotPartTaken { leader, last_included, upto: 0, was_next: false });
            return SnapshotOutcome::Wants { offset: 0 };
        }
        if !self.incoming_snapshot.as_ref().is_some_and(same) {
            self.incoming_snapshot =
                Some(IncomingSnapshot { term, last_included, data: Vec::new(), early: Vec::new() });
        }
        let Some(incoming) = &mut self.incoming_snapshot else { return SnapshotOutcome::Wants { offset: 0 } };
        let was_next = offset == incoming.data.len() as u64;
        let (ahead, chunk_bytes) = (self.limits.snapshot_chunks_ahead, self.options.snapshot_chunk_bytes);
        let is_complete = incoming.add(Chunk { offset, data, done }, ahead, chunk_bytes);
        let upto = incoming.data.len() as u64;
        effects.emit(|| Event::SnapshotPartTaken { leader, last_included, upto, was_next });
        if !is_complete {
            return SnapshotOutcome::Wants { offset: upto };
        }
        let data = core::mem::take(&mut incoming.data);
        self.incoming_snapshot = None;
        self.install(leader, Snapshot { last_included, configuration, data: data.into() }, effects);
        SnapshotOutcome::Installed
    }

    /// "If existing log entry has same index and term as snapshot's last included entry, retain log entries following
    /// it [...]; discard the entire log; reset state machine using snapshot contents (and load snapshot's cluster
    /// configuration)" (Fig. 13).
    fn install(&mut self, leader: ServerId, snapshot: Snapshot, effects: &mut Effects) {
        let last_included = snapshot.last_included;
        let keeps_later_entries = self.log.has(last_included) || !self.follows(Rule::SnapshotEdgeChecked);
        let configuration = if self.follows(Rule::SnapshotCarriesConfiguration) {
            snapshot.configuration.clone()
        } else {
            self.configurations.latest().1.clone()
        };
        let discard_upto = if keeps_later_entries { last_included.index } else { Index::LIMIT };
        self.configurations.replace_base(configuration.clone(), discard_upto);
        self.snapshot = Some(Snapshot { configuration, ..snapshot.clone() });
        #[cfg(feature = "rule-switches")]
        if last_included.index < self.log.base().index {
            // With `OlderSnapshotIgnored` disabled, an old snapshot takes the server back to an earlier state.
            self.log = crate::Log::after(EntryId::START);
        }
        self.snapshot_changed(last_included, effects);
        self.tail = crate::Log::default();
        let kept = self.log.len();
        effects.emit(|| Event::SnapshotInstalled { leader, last_included, kept });
        self.commit_index = last_included.index;
        self.last_applied = last_included.index;
        effects.push(Effect::Restore(snapshot));
        self.configuration_changed(NewConfiguration::Snapshot, effects);
        self.release_forwarded_reads(effects);
    }
}
