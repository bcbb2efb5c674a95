//! The layout of a frame: the data of one picture, which the page reads directly from WebAssembly's memory.
//! A frame consists of records. A record is a row of 32-bit numbers, called lanes.
//!
//! `web/src/engine/frame-layout.ts` mirrors this layout. The test at the end of this file compares the two.

/// Increase this number whenever the layout of a record changes.
pub(crate) const LAYOUT_VERSION: u32 = 5;

/// The data for one picture (a frame) contains at most this many entries of each log: the last ones.
pub(crate) const ENTRY_SLOTS: usize = 12;

/// The value of `timer_left` and `timer_total` for a server without an election timer.
pub(crate) const NO_TIMER: u32 = u32::MAX;

// A log entry is one `u32`: its term, plus `NO_OP_BIT` for a no-op or `MEMBERS_BIT` for a configuration.
pub(crate) const NO_OP_BIT: u32 = 1 << 31;
/// The entry is a configuration.
pub(crate) const MEMBERS_BIT: u32 = 1 << 30;

// The bits of `ServerRecord::member`.
pub(crate) const VOTER: u32 = 1;
pub(crate) const OLD_VOTER: u32 = 2;
pub(crate) const LEARNER: u32 = 4;
/// The configuration is joint.
pub(crate) const JOINT: u32 = 8;

/// The bit of `Header::flags` that is set if the run has violated a checked property.
pub(crate) const VIOLATED: u32 = 1;

/// The value of `ServerRecord::up` for a paused server.
pub(crate) const PAUSED: u32 = 2;

// The bits of `ServerRecord::faults`.
/// The server has a processing delay.
pub(crate) const SLOW: u32 = 1;
pub(crate) const CLOCK_FAST: u32 = 2;
pub(crate) const CLOCK_SLOW: u32 = 4;
/// The clock runs at the correct rate, but shows the wrong time.
pub(crate) const CLOCK_AHEAD: u32 = 8;
/// A save can take longer than the run's `disk_us_max`.
pub(crate) const DISK_SLOW: u32 = 16;
/// The disk reports a save as durable while the data is only in its cache.
pub(crate) const DISK_LIES: u32 = 32;

/// The bit of `MessageRecord::flags` for a message that is held: it stays in flight, without moving, until released.
pub(crate) const HELD: u32 = 2;
/// `MessageRecord::flags >> LAST_INDEX_SHIFT` is the index of the last entry in an AppendEntries, or 0 without entries.
/// This applies only to simulated runs, not to the playback of a trace.
pub(crate) const LAST_INDEX_SHIFT: u32 = 4;

// The bits of the `u32` that describes one direction of a link.
/// The link is cut, for example by a `cut` or `partition` input.
pub(crate) const LINK_CUT: u32 = 1;
/// A wall (a line drawn between servers to block messages) crosses the link.
pub(crate) const LINK_BY_WALL: u32 = 2;
/// The link goes up and down periodically.
pub(crate) const LINK_FLAPS: u32 = 4;
/// The link's settings differ from the run's defaults. The loss and delay bits below are 0 unless this bit is set.
pub(crate) const LINK_CUSTOM: u32 = 8;
/// In a link's `u32`, the ten bits from this position up hold the lost messages per thousand, rounded up.
pub(crate) const LINK_LOSS_SHIFT: u32 = 4;
/// In a link's `u32`, the sixteen bits from this position up hold `delay_us_max` in milliseconds, rounded up.
pub(crate) const LINK_DELAY_SHIFT: u32 = 16;

// The bits of `WallRecord::openings`. Left and right are as seen when looking along the wall from end a to end b.
pub(crate) const WALL_OPEN_LEFTWARD: u32 = 1;
pub(crate) const WALL_OPEN_RIGHTWARD: u32 = 2;
/// In `WallRecord::openings`, the bits from this position up hold how many messages per thousand still cross the wall
/// in a blocked direction, rounded up.
pub(crate) const WALL_PASS_SHIFT: u32 = 4;

/// The simulated time of one picture, and the addresses of its records, in bytes from the start of linear memory.
#[derive(Clone, Copy, Default, Debug)]
#[repr(C)]
pub(crate) struct Header {
    pub(crate) version: u32,
    pub(crate) time_lo: u32,
    pub(crate) time_hi: u32,
    pub(crate) flags: u32,
    pub(crate) server_count: u32,
    pub(crate) server_lanes: u32,
    pub(crate) servers_ptr: u32,
    pub(crate) message_count: u32,
    pub(crate) message_lanes: u32,
    pub(crate) messages_ptr: u32,
    pub(crate) wall_count: u32,
    pub(crate) wall_lanes: u32,
    pub(crate) walls_ptr: u32,
    pub(crate) entry_slots: u32,
    pub(crate) entries_ptr: u32,
    /// The address of one `u32` of `LINK_*` bits for each ordered pair of servers, sorted by sender, then receiver.
    pub(crate) links_ptr: u32,
    pub(crate) events_lo: u32,
    pub(crate) events_hi: u32,
    /// The number of times that a server gained or lost leadership.
    pub(crate) leader_changes: u32,
    /// A counter that rises when a commit index advances.
    pub(crate) commits: u32,
    pub(crate) follower_count: u32,
    pub(crate) follower_lanes: u32,
    pub(crate) followers_ptr: u32,
    /// In the playback of a trace: the address of one `u32` per server. Its bits say which of that server's values
    /// the trace does not contain. In a simulated run, the address is 0.
    pub(crate) unknown_ptr: u32,
}

/// One server. A set of servers is a 64-bit mask, split into `_lo` and `_hi` fields: bit i is server i + 1.
#[derive(Clone, Copy, Default, Debug)]
#[repr(C)]
pub(crate) struct ServerRecord {
    pub(crate) id: u32,
    /// 0 crashed, 1 running, 2 paused.
    pub(crate) up: u32,
    /// 0 follower, 1 candidate, 2 leader, 3 pre-candidate.
    pub(crate) role: u32,
    pub(crate) term: u32,
    pub(crate) voted_for: u32,
    pub(crate) leader: u32,
    pub(crate) commit_index: u32,
    pub(crate) last_applied: u32,
    pub(crate) last_index: u32,
    pub(crate) durable_index: u32,
    pub(crate) x: u32,
    pub(crate) y: u32,
    pub(crate) timer_left: u32,
    pub(crate) timer_total: u32,
    /// The servers that have granted this server a vote or pre-vote. Empty for a follower.
    pub(crate) counted_lo: u32,
    pub(crate) counted_hi: u32,
    /// The number of votes that this server got in its latest election and that count towards `votes_needed`.
    pub(crate) votes_counted: u32,
    /// In joint consensus, the number of votes from the old voters. They count towards `old_needed`.
    pub(crate) old_counted: u32,
    /// 1 if the election timer has over 20 seconds left. Lessons use such long timeouts so that no election starts
    /// unless the lesson or the user triggers it.
    pub(crate) timer_held: u32,
    pub(crate) tail_first: u32,
    pub(crate) tail_count: u32,
    pub(crate) votes_needed: u32,
    /// The number of disk writes in progress.
    pub(crate) saving: u32,
    /// The server's membership according to its own latest configuration: [`VOTER`], `OLD_VOTER`, `LEARNER`, `JOINT`.
    pub(crate) member: u32,
    /// The voters of the server's latest configuration. In joint consensus, the new voters.
    pub(crate) voters_lo: u32,
    pub(crate) voters_hi: u32,
    pub(crate) old_voters_lo: u32,
    pub(crate) old_voters_hi: u32,
    pub(crate) learners_lo: u32,
    pub(crate) learners_hi: u32,
    /// The quorum size of the old voters; 0 unless the configuration is joint.
    pub(crate) old_needed: u32,
    /// The last index that the server's snapshot covers; 0 without a snapshot.
    pub(crate) snapshot_index: u32,
    pub(crate) snapshot_bytes: u32,
    /// The server's faults, as a sum of [`SLOW`] and the `CLOCK_*` and `DISK_*` bits.
    pub(crate) faults: u32,
}

/// A leader's replication progress for one other member.
#[derive(Clone, Copy, Default, Debug)]
#[repr(C)]
pub(crate) struct FollowerRecord {
    pub(crate) leader: u32,
    pub(crate) follower: u32,
    pub(crate) next_index: u32,
    pub(crate) match_index: u32,
    /// 0 ready to probe, 1 a probe is in flight, 2 replicating, 3 sending a snapshot.
    pub(crate) flow: u32,
    /// The number of entries in flight. While a snapshot is sent, the byte offset of its first unacknowledged chunk.
    pub(crate) in_flight: u32,
}

/// A message that is in flight, or was recently lost or blocked. Times are in microseconds.
#[derive(Clone, Copy, Default, Debug)]
#[repr(C)]
pub(crate) struct MessageRecord {
    pub(crate) id: u32,
    pub(crate) from: u32,
    pub(crate) to: u32,
    /// 0 RequestVote, 1 its reply, 2 AppendEntries, 3 its reply, 4 PreVote, 5 its reply, 6 TimeoutNow,
    /// 7 InstallSnapshot, 8 its reply, 9 ReadIndex, 10 its reply.
    pub(crate) kind: u32,
    pub(crate) term: u32,
    /// The number of entries in an append, or of bytes in a snapshot chunk.
    pub(crate) entries: u32,
    /// A reply's result: 1 granted or accepted, 2 refused, otherwise 0.
    pub(crate) verdict: u32,
    pub(crate) since_sent: u32,
    /// The time from sending to the planned arrival.
    pub(crate) until_arrival: u32,
    /// The time from sending until the message arrives, is lost or is blocked.
    pub(crate) until_end: u32,
    /// 0 in flight, 1 lost, 2 blocked by a wall or a cut link, 3 unknown (a recorded trace shows no arrival).
    pub(crate) state: u32,
    pub(crate) since_end: u32,
    /// Bit 0 is set for a duplicate. See also [`HELD`] and [`LAST_INDEX_SHIFT`].
    /// `frame/recorded.rs` defines more bits for the playback of a trace.
    pub(crate) flags: u32,
    pub(crate) wall: u32,
}

#[derive(Clone, Copy, Default, Debug)]
#[repr(C)]
pub(crate) struct WallRecord {
    pub(crate) id: u32,
    pub(crate) ax: u32,
    pub(crate) ay: u32,
    pub(crate) bx: u32,
    pub(crate) by: u32,
    /// Which messages pass the wall: see [`WALL_OPEN_LEFTWARD`] and the other `WALL_*` constants. 0 if none pass.
    pub(crate) openings: u32,
}

/// The size of a record, in 32-bit numbers.
pub(crate) const fn lanes<Record>() -> u32 {
    (size_of::<Record>() / size_of::<u32>()) as u32
}

#[cfg(test)]
#[allow(clippy::unwrap_used, clippy::panic)]
mod tests {
    use core::mem::offset_of;

    use wasm_bindgen_test::wasm_bindgen_test;

    use super::*;

    const PAGE: &str = include_str!("../../web/src/engine/frame-layout.ts");

    /// Reads a number from frame-layout.ts: `export const NAME = value;`, or `key: value` in the object `NAME`.
    fn page_constant(name: &str, key: Option<&str>) -> u32 {
        let start = PAGE.find(&format!("export const {name} =")).unwrap_or_else(|| panic!("{name} is missing"));
        let text = &PAGE[start..start + PAGE[start..].find(';').unwrap()];
        let after = match key {
            None => text.split_once('=').unwrap().1,
            Some(key) => {
                let found =
                    text.split([',', '{', '\n']).find_map(|part| part.trim().strip_prefix(key)?.strip_prefix(':'));
                found.unwrap_or_else(|| panic!("{name}.{key} is missing"))
            }
        };
        let number = after.trim().trim_end_matches([' ', '}']).replace('_', "");
        match number.split_whitespace().next().unwrap().strip_prefix("0x") {
            Some(hex) => u32::from_str_radix(hex, 16).unwrap(),
            None => number.split_whitespace().next().unwrap().parse().unwrap(),
        }
    }

    macro_rules! same_lanes {
        ($record:ident as $name:literal: $($field:ident = $key:literal),* $(,)?) => {
            $(
                let lane = offset_of!($record, $field) / 4;
                assert_eq!(page_constant($name, Some($key)) as usize, lane, "{}.{}", $name, $key);
            )*
            assert_eq!(page_constant($name, Some("lanes")), lanes::<$record>(), "{}.lanes", $name);
        };
    }

    #[wasm_bindgen_test]
    fn the_page_has_the_same_layout() {
        assert_eq!(page_constant("LAYOUT_VERSION", None), LAYOUT_VERSION);
        assert_eq!(page_constant("ENTRY_SLOTS", None) as usize, ENTRY_SLOTS);
        assert_eq!(page_constant("NO_TIMER", None), NO_TIMER);
        assert_eq!(page_constant("PAUSED", None), PAUSED);
        assert_eq!(page_constant("NO_OP_BIT", None), NO_OP_BIT);
        assert_eq!(page_constant("MEMBERS_BIT", None), MEMBERS_BIT);
        for (key, bit) in [("voter", VOTER), ("oldVoter", OLD_VOTER), ("learner", LEARNER), ("joint", JOINT)] {
            assert_eq!(page_constant("MEMBER", Some(key)), bit, "{key}");
        }
        let faults = [
            ("slow", SLOW),
            ("clockFast", CLOCK_FAST),
            ("clockSlow", CLOCK_SLOW),
            ("clockAhead", CLOCK_AHEAD),
            ("diskSlow", DISK_SLOW),
            ("diskLies", DISK_LIES),
        ];
        for (key, bit) in faults {
            assert_eq!(page_constant("AILS", Some(key)), bit, "{key}");
        }
        let links = [
            ("byHand", LINK_CUT),
            ("byWall", LINK_BY_WALL),
            ("flaps", LINK_FLAPS),
            ("own", LINK_CUSTOM),
            ("lossShift", LINK_LOSS_SHIFT),
            ("delayShift", LINK_DELAY_SHIFT),
        ];
        for (key, bit) in links {
            assert_eq!(page_constant("LINK", Some(key)), bit, "{key}");
        }
        let openings =
            [("leftward", WALL_OPEN_LEFTWARD), ("rightward", WALL_OPEN_RIGHTWARD), ("othersShift", WALL_PASS_SHIFT)];
        for (key, bit) in openings {
            assert_eq!(page_constant("LETS", Some(key)), bit, "{key}");
        }
        assert_eq!(page_constant("HELD", None), HELD);
        assert_eq!(page_constant("LAST_INDEX_SHIFT", None), LAST_INDEX_SHIFT);
        same_lanes!(Header as "HEADER": version = "version", time_lo = "timeLo", time_hi = "timeHi", flags = "flags",
            server_count = "serverCount", server_lanes = "serverLanes", servers_ptr = "serversPtr",
            message_count = "messageCount", message_lanes = "messageLanes", messages_ptr = "messagesPtr",
            wall_count = "wallCount", wall_lanes = "wallLanes", walls_ptr = "wallsPtr", entry_slots = "entrySlots",
            entries_ptr = "entriesPtr", links_ptr = "linksPtr", events_lo = "eventsLo", events_hi = "eventsHi",
            leader_changes = "leaderChanges", commits = "commits", follower_count = "followerCount",
            follower_lanes = "followerLanes", followers_ptr = "followersPtr");
        same_lanes!(ServerRecord as "SERVER": id = "id", up = "up", role = "role", term = "term", voted_for = "votedFor",
            leader = "leader", commit_index = "commitIndex", last_applied = "lastApplied", last_index = "lastIndex",
            durable_index = "durableIndex", x = "x", y = "y", timer_left = "timerLeft", timer_total = "timerTotal",
            counted_lo = "countedLo", counted_hi = "countedHi", votes_counted = "votesCounted",
            old_counted = "oldCounted", timer_held = "timerHeld",
            tail_first = "tailFirst", tail_count = "tailCount",
            votes_needed = "votesNeeded", saving = "saving", member = "member", voters_lo = "votersLo",
            voters_hi = "votersHi", old_voters_lo = "oldVotersLo", old_voters_hi = "oldVotersHi",
            learners_lo = "learnersLo", learners_hi = "learnersHi", old_needed = "oldNeeded",
            snapshot_index = "snapshotIndex", snapshot_bytes = "snapshotBytes",
            faults = "ails");
        same_lanes!(FollowerRecord as "FOLLOWER": leader = "leader", follower = "follower", next_index = "nextIndex",
            match_index = "matchIndex", flow = "flow", in_flight = "onTheWay");
        same_lanes!(MessageRecord as "MESSAGE": id = "id", from = "from", to = "to", kind = "kind", term = "term",
            entries = "entries", verdict = "verdict", since_sent = "sinceSent", until_arrival = "wholeWay",
            until_end = "untilEnd", state = "state", since_end = "sinceEnd", flags = "flags", wall = "wall");
        same_lanes!(WallRecord as "WALL": id = "id", ax = "ax", ay = "ay", bx = "bx", by = "by", openings = "lets");
    }
}
