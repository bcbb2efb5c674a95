//! Fills a frame (the data of one picture, see `records.rs`) from a recorded trace.

use raft_core::{Configuration, Index, RoleName, ServerId, Time};
use raft_sim::partition::Group;
use raft_sim::recording::{MessageKind, MessageState, RecordedMessage, RecordedServer, Recording};

use super::{Frame, address, bit, bits, entry_lane, high, lane, low};
use crate::records::{
    ENTRY_SLOTS, FollowerRecord, HELD, Header, JOINT, LEARNER, LINK_BY_WALL, LINK_CUT, LINK_DELAY_SHIFT, LINK_FLAPS,
    LINK_LOSS_SHIFT, MessageRecord, NO_TIMER, OLD_VOTER, PAUSED, ServerRecord, VIOLATED, VOTER, WallRecord,
};

#[cfg(test)]
mod tests;

/// The value of `MessageRecord::state` if the trace shows no arrival.
const FATE_UNKNOWN: u32 = 3;

// Further bits of `MessageRecord::flags`.
/// The trace records no messages, so this message was inferred from a vote or a copied entry.
const INFERRED: u32 = 4;
/// The message's kind is not recognised.
const KIND_UNKNOWN: u32 = 8;
/// The number of entries in the message is unknown, and `entries` is 0. A simulated run uses the same bit as part of an
/// append's last index (`LAST_INDEX_SHIFT`). It never sets the bit while `entries` is 0, so the page can distinguish
/// the two uses.
const ENTRIES_UNKNOWN: u32 = 16;

/// The `FollowerRecord::flow` for "replicating". It is used for every follower, because traces do not show whether a
/// leader is probing, replicating or sending a snapshot.
const REPLICATES: u32 = 2;

/// A frame with an extra `u32` per server, whose bits mark the values that the trace does not show.
#[derive(Default)]
pub(crate) struct RecordedFrame {
    frame: Frame,
    unknown: Vec<u32>,
    /// A square table of `LINK_*` bits, by sender and receiver. Its number of servers may differ from the recording's.
    links: Vec<u32>,
    /// Each server's `ServerRecord::up` and `faults`. Set only when the simulator runs the user's own Raft code,
    /// because the trace of such a run does not show pauses or clock rates.
    conditions: Vec<(u32, u32)>,
}

impl RecordedFrame {
    /// Sets the walls (lines drawn between servers to block messages) and link states that `refresh` uses from now on.
    pub(crate) fn set_network(&mut self, walls: &[u32], links: Vec<u32>) {
        let wall = |&[id, ax, ay, bx, by, openings]: &[u32; 6]| WallRecord { id, ax, ay, bx, by, openings };
        self.frame.walls = walls.as_chunks().0.iter().map(wall).collect();
        self.links = links;
    }

    #[cfg(any(test, feature = "hosted"))]
    pub(crate) fn set_wiring(&mut self, wiring: &raft_sim::hosted::Wiring) {
        use crate::records::{CLOCK_FAST, CLOCK_SLOW};
        self.frame.walls = wiring.walls().map(super::wall_record).collect();
        let usual = wiring.usual_link().options();
        self.links = wiring.links().map(|(_, _, link)| super::link_lane(link, &usual)).collect();
        let clock =
            |rate_ppm: u32| u32::from(rate_ppm > 1_000_000) * CLOCK_FAST + u32::from(rate_ppm < 1_000_000) * CLOCK_SLOW;
        self.conditions =
            wiring.servers().map(|(_, _, paused, rate)| (if paused { PAUSED } else { 1 }, clock(rate))).collect();
    }

    /// The sides of a network partition at the current playback position.
    /// Links and paused servers come from the latest `set_network` or `set_wiring`, not from the trace.
    pub(crate) fn groups(&self, recording: &Recording) -> Vec<Group> {
        let place = |server: ServerId| server.0 as usize - 1;
        let lane = |from, to| link_between(&self.links, place(from), place(to));
        let is_open = |from, to| {
            let link = lane(from, to);
            link & LINK_BY_WALL == 0 && (link & LINK_CUT == 0 || link & LINK_FLAPS != 0)
        };
        let loss_permille = |from, to| (lane(from, to) % (1 << LINK_DELAY_SHIFT)) >> LINK_LOSS_SHIFT;
        let delivers = |from, to| is_open(from, to) && loss_permille(from, to) < 1_000;
        let is_paused = |server| self.conditions.get(place(server)).is_some_and(|&(up, _)| up == PAUSED);
        recording.groups(&is_open, &delivers, &is_paused)
    }

    /// Fills the frame for the current playback position, and returns the header's address.
    pub(crate) fn refresh(&mut self, recording: &Recording) -> u32 {
        let (frame, now, messages) = (&mut self.frame, recording.now(), recording.messages());
        frame.messages.clear();
        frame.messages.extend(messages.iter().map(|message| message_record(message, now)));
        frame.servers.clear();
        frame.entries.clear();
        frame.followers.clear();
        self.unknown.clear();
        for server in recording.ids().filter_map(|id| recording.server(id)) {
            let mut record = server_record(&server);
            if let Some(&condition) = self.conditions.get(frame.servers.len()).filter(|_| server.up) {
                (record.up, record.faults) = condition;
            }
            let tail = Index(server.last_index.0 + 1 - u64::from(record.tail_count));
            push_entries(&mut frame.entries, recording, server.id, tail, ENTRY_SLOTS);
            frame.servers.push(record);
            self.unknown.push(server.unknown);
            for (follower, matched, next) in server.followers.unwrap_or_default() {
                frame.followers.push(FollowerRecord {
                    leader: server.id.0,
                    follower: follower.0,
                    next_index: lane(next.0),
                    match_index: lane(matched.0),
                    flow: REPLICATES,
                    in_flight: 0,
                });
            }
        }
        let servers = frame.servers.len();
        frame.links.clear();
        frame.links.extend((0..servers * servers).map(|at| link_between(&self.links, at / servers, at % servers)));
        frame.header = Header {
            flags: if recording.violation().is_some() { VIOLATED } else { 0 },
            leader_changes: low(recording.leader_changes()),
            commits: low(recording.commits()),
            unknown_ptr: address(self.unknown.as_ptr()),
            ..frame.layout(now, recording.event_count().into())
        };
        address(&raw const frame.header)
    }
}

/// Looks up a link in a square table, by sender and receiver; 0 if the table lacks either server.
fn link_between(links: &[u32], from: usize, to: usize) -> u32 {
    let wired = links.len().isqrt();
    if from.max(to) < wired { links[from * wired + to] } else { 0 }
}

/// Appends `count` log entries from index `first`, each packed into a `u32`. A missing entry is 0.
pub(crate) fn push_entries(cells: &mut Vec<u32>, recording: &Recording, id: ServerId, first: Index, count: usize) {
    let start = cells.len();
    cells.resize(start + count, 0);
    for (entry, payload) in recording.entries(id, first, count as u64) {
        cells[start + entry.index.since(first) as usize] = entry_lane(entry.term, payload);
    }
}

fn server_record(server: &RecordedServer<'_>) -> ServerRecord {
    let tail_count = server.last_index.since(server.snapshot.index).min(ENTRY_SLOTS as u64);
    let role = match server.role {
        RoleName::Follower => 0,
        RoleName::Candidate => 1,
        RoleName::Leader => 2,
        RoleName::PreCandidate => 3,
    };
    let counted = bits(&server.granted);
    let [voters, old_voters, learners] = server.configuration.map_or([0; 3], |members| {
        [members.voters(), members.old_voters().unwrap_or(&[]), members.learners()].map(bits)
    });
    let quorum = server.configuration.map(|members| members.tally(|voter| server.granted.contains(&voter)));
    let member = |servers: u64, kind: u32| if servers & bit(server.id) != 0 { kind } else { 0 };
    let joint = if server.configuration.is_some_and(Configuration::is_joint) { JOINT } else { 0 };
    ServerRecord {
        id: server.id.0,
        up: server.up.into(),
        role,
        term: lane(server.term.0),
        voted_for: server.voted_for.map_or(0, |id| id.0),
        leader: server.leader.map_or(0, |id| id.0),
        commit_index: lane(server.commit_index.0),
        last_applied: lane(server.last_applied.0),
        last_index: lane(server.last_index.0),
        durable_index: lane(server.durable_index.0),
        x: server.position.x,
        y: server.position.y,
        timer_left: NO_TIMER,
        timer_total: NO_TIMER,
        counted_lo: low(counted),
        counted_hi: high(counted),
        votes_counted: quorum.map_or(0, |quorum| quorum.voters.have as u32),
        old_counted: quorum.and_then(|quorum| quorum.old).map_or(0, |old| old.have as u32),
        tail_first: lane(server.last_index.0 - tail_count + 1),
        tail_count: lane(tail_count),
        votes_needed: quorum.map_or(0, |quorum| quorum.voters.needed as u32),
        old_needed: quorum.and_then(|quorum| quorum.old).map_or(0, |old| old.needed as u32),
        member: member(voters, VOTER) | member(old_voters, OLD_VOTER) | member(learners, LEARNER) | joint,
        voters_lo: low(voters),
        voters_hi: high(voters),
        old_voters_lo: low(old_voters),
        old_voters_hi: high(old_voters),
        learners_lo: low(learners),
        learners_hi: high(learners),
        snapshot_index: lane(server.snapshot.index.0),
        ..ServerRecord::default()
    }
}

fn message_record(message: &RecordedMessage, now: Time) -> MessageRecord {
    let (held, other) = (message.state == MessageState::Held, message.kind == MessageKind::Other);
    let (state, wall) = match message.state {
        MessageState::Travels | MessageState::Held => (0, 0),
        MessageState::Lost => (1, 0),
        MessageState::Blocked(wall) => (2, wall),
        MessageState::Unknown => (FATE_UNKNOWN, 0),
    };
    let flags = [
        (held, HELD),
        (message.inferred, INFERRED),
        (other, KIND_UNKNOWN),
        (message.entries.is_none(), ENTRIES_UNKNOWN),
    ];
    MessageRecord {
        id: message.number,
        from: message.from.0,
        to: message.to.0,
        kind: (if other { MessageKind::AppendEntries } else { message.kind }) as u32,
        term: lane(message.term.0),
        entries: message.entries.unwrap_or(0),
        verdict: message.accepts.map_or(0, |accepts| if accepts { 1 } else { 2 }),
        since_sent: lane((if held { message.ends_at } else { now }).since(message.sent_at)),
        until_arrival: lane(message.arrives_at.since(message.sent_at)),
        until_end: lane(message.ends_at.since(message.sent_at)),
        state,
        since_end: lane(message.faded),
        flags: flags.iter().map(|&(is, bit)| u32::from(is) * bit).sum(),
        wall,
    }
}
