//! Fills a frame (the data of one picture, see `records.rs`). The vectors are reused, so most frames allocate nothing.

#[cfg(any(test, feature = "trace"))]
pub(crate) mod recorded;

use raft_core::{
    AppendOutcome, Body, Flow, Index, Log, Message, Payload, Progress, Role, Server, ServerId, SnapshotOutcome, Tally,
    Term, Time,
};
use raft_sim::{Fate, HELD_TIMER_US_MIN, InFlight, Link, Node, Stops, Wall, World, WorldOptions};

use crate::flags;
use crate::records::{
    CLOCK_AHEAD, CLOCK_FAST, CLOCK_SLOW, DISK_LIES, DISK_SLOW, ENTRY_SLOTS, FollowerRecord, HELD, Header, JOINT,
    LAST_INDEX_SHIFT, LAYOUT_VERSION, LEARNER, LINK_BY_WALL, LINK_CUSTOM, LINK_CUT, LINK_DELAY_SHIFT, LINK_FLAPS,
    LINK_LOSS_SHIFT, MEMBERS_BIT, MessageRecord, NO_OP_BIT, NO_TIMER, OLD_VOTER, PAUSED, SLOW, ServerRecord, VIOLATED,
    VOTER, WALL_OPEN_LEFTWARD, WALL_OPEN_RIGHTWARD, WALL_PASS_SHIFT, WallRecord, lanes,
};

/// The data that the page needs to draw one picture of the cluster.
#[derive(Default)]
pub(crate) struct Frame {
    header: Header,
    servers: Vec<ServerRecord>,
    messages: Vec<MessageRecord>,
    walls: Vec<WallRecord>,
    entries: Vec<u32>,
    links: Vec<u32>,
    followers: Vec<FollowerRecord>,
}

/// Converts a number to `u32`, saturating. The values that the page displays are far below that limit.
fn lane(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

fn address<Record>(records: *const Record) -> u32 {
    records as usize as u32
}

const fn low(number: u64) -> u32 {
    number as u32
}

const fn high(number: u64) -> u32 {
    (number >> 32) as u32
}

/// A set of servers as bits: bit i is server i + 1.
fn bits(servers: &[ServerId]) -> u64 {
    servers.iter().fold(0, |set, server| set | bit(*server))
}

const fn bit(server: ServerId) -> u64 {
    1 << ((server.0 - 1) % 64)
}

impl Frame {
    /// Fills the frame from `world`. Returns the address of its `Header`, through which JavaScript finds the records.
    pub(crate) fn refresh(&mut self, world: &World) -> u32 {
        let now = world.now();
        self.messages.clear();
        self.messages.extend(world.messages().map(|message| message_record(message, now)));
        self.servers.clear();
        self.entries.clear();
        for node in world.servers() {
            self.servers.push(server_record(node, world));
            let tail = self.servers.last().map_or(1, |record| u64::from(record.tail_first));
            push_entries(&mut self.entries, node, Index(tail), ENTRY_SLOTS);
        }
        self.walls.clear();
        self.walls.extend(world.walls().map(wall_record));
        self.followers.clear();
        for node in world.servers() {
            if let Some(Role::Leader(leader)) = node.server().map(Server::role) {
                let records = leader.followers.iter().map(|follower| follower_record(node.id(), follower));
                self.followers.extend(records);
            }
        }
        self.links.clear();
        for from in world.servers() {
            for to in world.servers() {
                let link = world.link(from.id(), to.id());
                self.links.push(link.map_or(0, |link| link_lane(link, world.options())));
            }
        }
        self.header = Header {
            flags: if world.violation().is_some() { VIOLATED } else { 0 },
            leader_changes: low(world.leader_changes()),
            commits: low(world.commits()),
            ..self.layout(now, world.event_count())
        };
        address(&raw const self.header)
    }

    /// Builds a `Header` with the time, the event count, and each record vector's length, record size and address.
    fn layout(&self, now: Time, events: u64) -> Header {
        Header {
            version: LAYOUT_VERSION,
            time_lo: low(now.0),
            time_hi: high(now.0),
            server_count: lane(self.servers.len() as u64),
            server_lanes: lanes::<ServerRecord>(),
            servers_ptr: address(self.servers.as_ptr()),
            message_count: lane(self.messages.len() as u64),
            message_lanes: lanes::<MessageRecord>(),
            messages_ptr: address(self.messages.as_ptr()),
            wall_count: lane(self.walls.len() as u64),
            wall_lanes: lanes::<WallRecord>(),
            walls_ptr: address(self.walls.as_ptr()),
            entry_slots: ENTRY_SLOTS as u32,
            entries_ptr: address(self.entries.as_ptr()),
            links_ptr: address(self.links.as_ptr()),
            events_lo: low(events),
            events_hi: high(events),
            follower_count: lane(self.followers.len() as u64),
            follower_lanes: lanes::<FollowerRecord>(),
            followers_ptr: address(self.followers.as_ptr()),
            ..Header::default()
        }
    }
}

/// Appends `count` log entries from index `first`, each packed into a `u32`. A missing entry is 0.
pub(crate) fn push_entries(cells: &mut Vec<u32>, node: &Node, first: Index, count: usize) {
    let start = cells.len();
    cells.resize(start + count, 0);
    for (index, term, payload) in log(node).iter_from(first) {
        let Some(cell) = cells.get_mut(start + index.since(first) as usize) else { break };
        *cell = entry_lane(term, payload);
    }
}

const fn entry_lane(term: Term, payload: &Payload) -> u32 {
    let bit = match payload {
        Payload::Command(_) => 0,
        Payload::Noop => NO_OP_BIT,
        Payload::Configuration(_) => MEMBERS_BIT,
    };
    (low(term.0) & !(NO_OP_BIT | MEMBERS_BIT)) | bit
}

/// A running server's log, or the log on a crashed server's disk.
pub(crate) fn log(node: &Node) -> &Log {
    node.server().map_or(&node.durable().log, Server::log)
}

fn server_record(node: &Node, world: &World) -> ServerRecord {
    let id = node.id();
    let (x, y) = world.position(id).map_or((0, 0), |position| (position.x, position.y));
    let log = log(node);
    let last = log.last_index().0;
    let tail_count = (log.len() as u64).min(ENTRY_SLOTS as u64);
    let base = log.base().index;
    let snapshot = node.server().map_or(node.durable().snapshot.as_ref(), Server::snapshot);
    let common = ServerRecord {
        id: id.0,
        x,
        y,
        last_index: lane(last),
        tail_first: lane(last - tail_count + 1),
        tail_count: lane(tail_count),
        timer_left: NO_TIMER,
        timer_total: NO_TIMER,
        snapshot_index: lane(base.0),
        snapshot_bytes: lane(snapshot.map_or(0, |snapshot| snapshot.data.len() as u64)),
        faults: faults(node, world),
        ..ServerRecord::default()
    };
    let Some(server) = node.server() else {
        let disk = node.durable();
        return ServerRecord {
            term: lane(disk.current_term.0),
            voted_for: disk.voted_for.map_or(0, |server| server.0),
            durable_index: lane(last),
            ..common
        };
    };
    let (role, votes_shown) = match server.role() {
        Role::Follower { .. } => (0, false),
        Role::Candidate { .. } => (1, true),
        Role::Leader(_) => (2, true),
        Role::PreCandidate => (3, true),
    };
    let counted = if votes_shown { bits(&server.votes().granted) } else { 0 };
    let timer = node.election_timer();
    let (configuration, votes) = (server.configuration(), votes_of(server));
    let [voters, old_voters, learners] =
        [configuration.voters(), configuration.old_voters().unwrap_or(&[]), configuration.learners()].map(bits);
    let member = |servers: u64, kind: u32| if servers & bit(id) != 0 { kind } else { 0 };
    let joint = if configuration.is_joint() { JOINT } else { 0 };
    ServerRecord {
        up: if node.is_paused() { PAUSED } else { 1 },
        role,
        term: lane(server.current_term().0),
        voted_for: server.voted_for().map_or(0, |server| server.0),
        leader: server.leader().map_or(0, |server| server.0),
        commit_index: lane(server.commit_index().0),
        last_applied: lane(server.last_applied().0),
        durable_index: lane(server.durable_index().0),
        timer_left: timer.map_or(NO_TIMER, |timer| lane(timer.deadline.since(world.now()))),
        timer_total: timer.map_or(NO_TIMER, |timer| lane(timer.deadline.since(timer.started))),
        counted_lo: low(counted),
        counted_hi: high(counted),
        votes_counted: if votes_shown { votes.voters.have as u32 } else { 0 },
        old_counted: votes.old.filter(|_| votes_shown).map_or(0, |old| old.have as u32),
        timer_held: timer.is_some_and(|timer| timer.deadline.since(world.now()) > HELD_TIMER_US_MIN).into(),
        votes_needed: lane(votes.voters.needed as u64),
        old_needed: lane(votes.old.map_or(0, |old| old.needed as u64)),
        member: member(voters, VOTER) | member(old_voters, OLD_VOTER) | member(learners, LEARNER) | joint,
        voters_lo: low(voters),
        voters_hi: high(voters),
        old_voters_lo: low(old_voters),
        old_voters_hi: high(old_voters),
        learners_lo: low(learners),
        learners_hi: high(learners),
        saving: lane(node.saves_under_way() as u64),
        ..common
    }
}

/// The bits of `ServerRecord::faults`: slow processing, a wrong clock or a bad disk. A crash does not clear them.
fn faults(node: &Node, world: &World) -> u32 {
    let (clock, disk, now) = (node.clock(), node.disk(), world.now());
    let rate = clock.rate_ppm().cmp(&1_000_000);
    flags::combine(&[
        (node.step_us() > 0, SLOW),
        (rate.is_gt(), CLOCK_FAST),
        (rate.is_lt(), CLOCK_SLOW),
        (rate.is_eq() && clock.shows(now) != now, CLOCK_AHEAD),
        (disk.us().1 > world.options().disk_us_max, DISK_SLOW),
        (disk.lies(), DISK_LIES),
    ])
}

#[inline]
fn wall_record(wall: &Wall) -> WallRecord {
    WallRecord { id: wall.id, ax: wall.a.x, ay: wall.a.y, bx: wall.b.x, by: wall.b.y, openings: wall_openings(wall) }
}

fn wall_openings(wall: &Wall) -> u32 {
    let direction = match wall.stops {
        Stops::Both => 0,
        Stops::Rightward => WALL_OPEN_LEFTWARD,
        Stops::Leftward => WALL_OPEN_RIGHTWARD,
    };
    direction + ((1_000_000 - wall.loss_ppm).div_ceil(1_000) << WALL_PASS_SHIFT)
}

fn link_lane(link: &Link, options: &WorldOptions) -> u32 {
    let blocked = u32::from(link.cut) * LINK_CUT
        + u32::from(link.wall.is_some()) * LINK_BY_WALL
        + u32::from(link.flap.is_some()) * LINK_FLAPS;
    let has_default_settings = link.delay_us_max == options.delay_us_max
        && link.delay_us_min == options.delay_us_min
        && link.loss_ppm == options.loss_ppm
        && link.duplicate_ppm == options.duplicate_ppm
        && link.delay_tail_us == options.delay_tail_us
        && link.in_order == options.in_order;
    if has_default_settings {
        return blocked;
    }
    let delay = lane(link.delay_us_max.div_ceil(1_000)).min(u16::MAX.into());
    blocked + LINK_CUSTOM + (link.loss_ppm.div_ceil(1_000) << LINK_LOSS_SHIFT) + (delay << LINK_DELAY_SHIFT)
}

fn follower_record(leader: ServerId, follower: &Progress) -> FollowerRecord {
    let (flow, in_flight) = match follower.flow {
        Flow::Probe { asked } => (u32::from(asked), 0),
        Flow::Replicate => (2, follower.entries_in_flight() as u64),
        Flow::Snapshot { offset, .. } => (3, offset),
    };
    FollowerRecord {
        leader: leader.0,
        follower: follower.id.0,
        next_index: lane(follower.next_index.0),
        match_index: lane(follower.match_index.0),
        flow,
        in_flight: lane(in_flight),
    }
}

/// The votes that a server has received in its latest election, and the number that it needs.
pub(crate) fn votes_of(server: &Server) -> Tally {
    server.configuration().tally(|voter| server.votes().granted.contains(&voter))
}

/// Whether a message has been lost or blocked. `World` keeps such a message briefly, so that the page can animate it.
pub(crate) fn has_ended(in_flight: &InFlight, now: Time) -> bool {
    in_flight.ends_at() <= now && in_flight.fate() != Fate::Arrives
}

fn message_record(in_flight: &InFlight, now: Time) -> MessageRecord {
    let message: &Message = in_flight.message();
    let (kind, entries, verdict) = match &message.body {
        Body::RequestVote { .. } => (0, 0, 0),
        Body::RequestVoteReply { vote_granted } => (1, 0, if *vote_granted { 1 } else { 2 }),
        Body::AppendEntries { entries, .. } => (2, lane(entries.len() as u64), 0),
        Body::AppendEntriesReply { outcome: AppendOutcome::Success { .. }, .. } => (3, 0, 1),
        Body::AppendEntriesReply { .. } => (3, 0, 2),
        Body::PreVote { .. } => (4, 0, 0),
        Body::PreVoteReply { vote_granted, .. } => (5, 0, if *vote_granted { 1 } else { 2 }),
        Body::TimeoutNow => (6, 0, 0),
        Body::InstallSnapshot { data, .. } => (7, lane(data.len() as u64), 0),
        Body::InstallSnapshotReply { outcome, .. } => {
            (8, 0, if *outcome == SnapshotOutcome::Installed { 1 } else { 0 })
        }
        Body::ReadIndex { .. } => (9, 0, 0),
        Body::ReadIndexReply { read_index, .. } => (10, 0, if read_index.is_some() { 1 } else { 2 }),
    };
    // The simulator decides in advance that a message will be lost. The page must not show that before it happens.
    let (state, wall) = match in_flight.fate() {
        _ if !has_ended(in_flight, now) => (0, 0),
        Fate::Arrives | Fate::Held => (0, 0),
        Fate::Lost => (1, 0),
        Fate::Blocked { wall } => (2, wall.unwrap_or(0)),
    };
    let last_index = match message.body {
        Body::AppendEntries { prev_log_index, .. } if entries > 0 => lane(prev_log_index.0).saturating_add(entries),
        _ => 0,
    };
    let sent = in_flight.sent_at();
    MessageRecord {
        id: low(in_flight.id()),
        from: message.from.0,
        to: message.to.0,
        kind,
        term: lane(message.term.0),
        entries,
        verdict,
        since_sent: lane(in_flight.held_at().unwrap_or(now).since(sent)),
        until_arrival: lane(in_flight.arrives_at().since(sent)),
        until_end: lane(in_flight.ends_at().since(sent)),
        state,
        since_end: lane(now.since(in_flight.ends_at())),
        flags: u32::from(in_flight.is_copy())
            + u32::from(in_flight.held_at().is_some()) * HELD
            + last_index.checked_mul(1 << LAST_INDEX_SHIFT).unwrap_or(0),
        wall,
    }
}
