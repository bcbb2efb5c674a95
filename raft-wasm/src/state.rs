//! The values that `Playground::state` and similar methods return.
//! The TypeScript types and their documentation are generated from these structs and their doc comments.

pub(crate) mod checks;
#[cfg(any(test, feature = "trace"))]
pub(crate) mod findings;
pub(crate) mod message;
#[cfg(any(test, feature = "trace"))]
pub(crate) mod recorded;

use raft_core::{
    Command, Configuration, EntryId, Flow, Index, Payload, Progress, Role, RoleName, Server, ServerId, Term, Time,
};
use raft_sim::format::value::ValueTree;
use raft_sim::{
    ClientOperation, Linearizability, Node, Operation, SortedMap, Stops, Violation, ViolationKind, Wall, World,
};
use serde::Serialize;

use crate::frame::{has_ended, log, votes_of};

/// The whole cluster at one moment.
#[derive(Serialize)]
pub(crate) struct StateView<'a> {
    time_ms: f64,
    /// A hash of the whole simulated state, as 16 hexadecimal digits.
    fingerprint: String,
    servers: Vec<ServerView<'a>>,
    messages_in_flight: Vec<MessageView>,
    links_cut: Vec<CutView>,
    walls: Vec<WallView>,
    clients: ClientsView,
    violation: Option<ViolationView>,
}

/// One server. For a crashed server, the state on its disk.
#[derive(Serialize)]
pub(crate) struct ServerView<'a> {
    id: ServerId,
    up: bool,
    /// Whether the server is frozen. Its messages and other events are queued until it resumes.
    paused: bool,
    /// The extra time that the server takes to process each event; 0 unless it was slowed down.
    step_ms: f64,
    /// The number of messages and other events that wait because the server is paused or slow.
    backlog: usize,
    /// The server's own clock: its current time, and how many microseconds it advances per simulated second.
    clock: ClockView,
    /// How long a disk write takes, and whether the disk acknowledges writes before they are durable (`lies`).
    disk: DiskView,
    role: RoleName,
    current_term: Term,
    voted_for: Option<ServerId>,
    leader: Option<ServerId>,
    commit_index: Index,
    last_applied: Index,
    durable_index: Index,
    election_timer: Option<TimerView>,
    /// A candidate's votes, or a pre-candidate's pre-votes.
    votes: VotesView,
    log: Vec<EntryView>,
    next_index: Option<ByServer>,
    match_index: Option<ByServer>,
    /// How a leader sends its log to each other member: `probe`, `replicate` or `snapshot`.
    flow: Option<ByServer<&'static str>>,
    /// The active configuration; `None` for a crashed server.
    configuration: Option<MembersView>,
    /// The learners that a leader waits for, before it makes them voters.
    awaited_learners: Vec<ServerId>,
    /// The snapshot, which covers the log up to `index`.
    snapshot: Option<SnapshotView>,
    store: &'a SortedMap<String, String>,
    x: u32,
    y: u32,
}

/// One value per follower. It becomes an object whose keys are the server numbers.
struct ByServer<T = Index>(Vec<(ServerId, T)>);

impl<T: Serialize> Serialize for ByServer<T> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(server, index)| (server.0.to_string(), index)))
    }
}

#[derive(Serialize)]
struct SnapshotView {
    index: Index,
    term: Term,
    bytes: usize,
}

impl SnapshotView {
    fn of(node: &Node) -> Option<Self> {
        let snapshot = node.server().map_or(node.durable().snapshot.as_ref(), Server::snapshot)?;
        let EntryId { index, term } = snapshot.last_included;
        Some(Self { index, term, bytes: snapshot.data.len() })
    }
}

#[derive(Serialize)]
struct ClockView {
    rate_ppm: u32,
    shows_ms: f64,
}

#[derive(Serialize)]
struct DiskView {
    ms_min: f64,
    ms_max: f64,
    lies: bool,
}

#[derive(Serialize)]
struct TimerView {
    started_ms: f64,
    deadline_ms: f64,
}

#[derive(Serialize)]
struct VotesView {
    granted: Vec<ServerId>,
    refused: Vec<ServerId>,
    needed: usize,
}

/// One entry of a log. A no-op carries neither a command nor a configuration.
#[derive(Serialize)]
pub(crate) struct EntryView {
    index: Index,
    term: Term,
    /// None for an entry that carries no command.
    command: Option<String>,
    /// None for an entry that carries no configuration.
    configuration: Option<MembersView>,
}

/// A configuration: voters and learners.
#[derive(Serialize)]
struct MembersView {
    voters: Vec<ServerId>,
    /// The old voters, in joint consensus (P§6).
    old_voters: Option<Vec<ServerId>>,
    learners: Vec<ServerId>,
    /// Whether the cluster stays in joint consensus until it is asked to leave, instead of leaving automatically.
    stays_joint: bool,
}

impl MembersView {
    fn of(configuration: &Configuration) -> Self {
        Self {
            voters: configuration.voters().to_vec(),
            old_voters: configuration.old_voters().map(<[ServerId]>::to_vec),
            learners: configuration.learners().to_vec(),
            stays_joint: configuration.stays_joint(),
        }
    }
}

/// A message in flight.
#[derive(Serialize)]
struct MessageView {
    id: u64,
    from: ServerId,
    to: ServerId,
    name: &'static str,
    term: Term,
    sent_ms: f64,
    arrives_ms: f64,
    /// Whether a `hold` input has stopped the message. It then waits for a `release` input.
    held: bool,
    /// The message's fields, named as in the Raft paper, such as `prevLogIndex`. `entries` is a list of log entries.
    /// A message from a recorded trace has only the fields that the trace contains.
    fields: ValueTree,
}

#[derive(Serialize)]
pub(crate) struct CutView {
    pub(crate) from: ServerId,
    pub(crate) to: ServerId,
    pub(crate) by: &'static str,
}

#[derive(Serialize)]
pub(crate) struct WallView {
    wall: u32,
    ax: u32,
    ay: u32,
    bx: u32,
    by: u32,
    stops: Stops,
    loss_ppm: u32,
}

#[derive(Serialize)]
struct ClientsView {
    waiting: Vec<String>,
    linearizability: Linearizability,
}

/// A violated property (docs/checks.md) and the evidence.
#[derive(Serialize)]
struct ViolationView {
    property: String,
    section: String,
    time_ms: f64,
    /// The sentence that `raft-sim` prints, in English. Its wording may change, so programs should use `details`.
    text: String,
    /// The violation as data, such as `{ kind: 'two_leaders', first: 1, second: 3, term: 2 }`. More kinds may be added.
    details: Option<ViolationKind>,
    servers: Vec<ServerId>,
    indexes: Vec<Index>,
    terms: Vec<Term>,
    /// The client operations involved. The last one is not linearizable.
    operations: Vec<ClientOperation>,
}

/// For display only. The simulator computes with whole microseconds.
#[allow(clippy::float_arithmetic, clippy::cast_precision_loss)]
fn milliseconds(time: Time) -> f64 {
    time.0 as f64 / 1000.0
}

impl<'a> StateView<'a> {
    /// Includes the logs, the messages' fields and the fingerprint only if `is_complete` is true.
    /// They take longer to compute as the logs grow.
    pub(crate) fn of(world: &'a World, is_complete: bool) -> Self {
        let now = world.now();
        let mut links_cut = Vec::new();
        for (from, to) in pairs(world) {
            let Some(link) = world.link(from, to) else { continue };
            if link.cut {
                links_cut.push(CutView { from, to, by: "hand" });
            } else if link.wall.is_some() {
                links_cut.push(CutView { from, to, by: "wall" });
            }
        }
        let messages = world.messages().filter(|message| !has_ended(message, now));
        Self {
            time_ms: milliseconds(now),
            fingerprint: if is_complete { format!("{:016x}", world.fingerprint()) } else { String::new() },
            servers: world.servers().iter().map(|node| ServerView::of(node, world, is_complete)).collect(),
            messages_in_flight: messages
                .map(|in_flight| MessageView {
                    id: in_flight.id(),
                    from: in_flight.message().from,
                    to: in_flight.message().to,
                    name: in_flight.message().name(),
                    term: in_flight.message().term,
                    sent_ms: milliseconds(in_flight.sent_at()),
                    arrives_ms: milliseconds(in_flight.arrives_at()),
                    held: in_flight.held_at().is_some(),
                    fields: if is_complete { message::fields(in_flight.message()) } else { ValueTree::Nothing },
                })
                .collect(),
            links_cut,
            walls: world.walls().map(WallView::of).collect(),
            clients: ClientsView {
                waiting: world.waiting().map(str::to_owned).collect(),
                linearizability: world.linearizability(),
            },
            violation: world.violation().map(ViolationView::of),
        }
    }
}

/// The result of `Playground::links`. Durations are at most one hour, so they fit into 32 bits.
pub(crate) fn link_settings(world: &World) -> Vec<u32> {
    let mut lanes = Vec::new();
    for from in world.servers() {
        for to in world.servers() {
            let Some(link) = world.link(from.id(), to.id()) else { continue };
            let (up_us, down_us) = link.flap.map_or((0, 0), |flap| (flap.up_us, flap.down_us));
            for &lane in &[
                from.id().0,
                to.id().0,
                link.delay_us_min as u32,
                link.delay_us_max as u32,
                link.delay_tail_us as u32,
                link.loss_ppm,
                link.duplicate_ppm,
                link.in_order.into(),
                up_us as u32,
                down_us as u32,
            ] {
                lanes.push(lane);
            }
        }
    }
    lanes
}

fn pairs(world: &World) -> impl Iterator<Item = (ServerId, ServerId)> {
    let ids = || world.servers().iter().map(Node::id);
    ids().flat_map(move |from| ids().map(move |to| (from, to))).filter(|(from, to)| from != to)
}

impl WallView {
    pub(crate) const fn of(&Wall { id, a, b, stops, loss_ppm }: &Wall) -> Self {
        Self { wall: id, ax: a.x, ay: a.y, bx: b.x, by: b.y, stops, loss_ppm }
    }
}

impl ViolationView {
    fn of(violation: &Violation) -> Self {
        Self {
            property: violation.property.to_string(),
            section: violation.section.to_string(),
            time_ms: milliseconds(violation.at),
            text: violation.text.clone(),
            details: violation.kind(),
            servers: violation.servers.clone(),
            indexes: violation.indexes.clone(),
            terms: violation.terms.clone(),
            operations: violation.operations.clone(),
        }
    }
}

impl<'a> ServerView<'a> {
    pub(crate) fn of(node: &'a Node, world: &World, with_log: bool) -> Self {
        let (x, y) = world.position(node.id()).map_or((0, 0), |position| (position.x, position.y));
        let server = node.server();
        let votes = server.map(Server::votes).cloned().unwrap_or_default();
        let disk = node.durable();
        let (save_us_min, save_us_max) = node.disk().us();
        let timer = node.election_timer();
        Self {
            id: node.id(),
            up: node.is_up(),
            paused: node.is_paused(),
            step_ms: milliseconds(Time(node.step_us())),
            backlog: node.backlog(),
            clock: ClockView {
                rate_ppm: node.clock().rate_ppm(),
                shows_ms: milliseconds(node.clock().shows(world.now())),
            },
            disk: DiskView {
                ms_min: milliseconds(Time(save_us_min)),
                ms_max: milliseconds(Time(save_us_max)),
                lies: node.disk().lies(),
            },
            role: role_name(node),
            current_term: server.map_or(disk.current_term, Server::current_term),
            voted_for: server.map_or(disk.voted_for, Server::voted_for),
            leader: server.and_then(Server::leader),
            commit_index: server.map_or(Index::ZERO, Server::commit_index),
            last_applied: server.map_or(Index::ZERO, Server::last_applied),
            durable_index: durable_index(node),
            election_timer: timer.map(|timer| TimerView {
                started_ms: milliseconds(timer.started),
                deadline_ms: milliseconds(timer.deadline),
            }),
            votes: VotesView {
                granted: votes.granted,
                refused: votes.refused,
                needed: server.map_or(0, |server| votes_of(server).voters.needed),
            },
            log: entries(node, Index(1), if with_log { u64::MAX } else { 0 }),
            next_index: progress(node, |follower| follower.next_index),
            match_index: progress(node, |follower| follower.match_index),
            flow: progress(node, flow_name),
            configuration: server.map(|server| MembersView::of(server.configuration())),
            awaited_learners: server.into_iter().flat_map(Server::awaited_learners).collect(),
            snapshot: SnapshotView::of(node),
            store: node.store().values(),
            x,
            y,
        }
    }
}

fn durable_index(node: &Node) -> Index {
    node.server().map_or(node.durable().log.last_index(), Server::durable_index)
}

fn role_name(node: &Node) -> RoleName {
    match node.server().map(Server::role) {
        None | Some(Role::Follower { .. }) => RoleName::Follower,
        Some(Role::PreCandidate) => RoleName::PreCandidate,
        Some(Role::Candidate { .. }) => RoleName::Candidate,
        Some(Role::Leader(_)) => RoleName::Leader,
    }
}

pub(crate) fn entries(node: &Node, first: Index, count: u64) -> Vec<EntryView> {
    let end = first.plus(count);
    let entries = log(node).iter_from(first).take_while(|(index, ..)| *index < end);
    entries.map(|(index, term, payload)| EntryView::of(index, term, payload)).collect()
}

/// Facts about a server's log that the simulator knows, even if the server does not.
#[derive(Serialize)]
pub(crate) struct LogFactsView {
    /// The server's entries up to this index are committed, even if its own commit index is still lower.
    committed_up_to: Index,
    /// The entries that the server has recently deleted because they conflicted with a leader's.
    lost: Vec<EntryView>,
}

impl LogFactsView {
    pub(crate) fn of(node: &Node, world: &World) -> Self {
        let lost = world.lost_entries(node).iter();
        Self {
            committed_up_to: world.committed_up_to(node),
            lost: lost.map(|(index, entry)| EntryView::of(*index, entry.term, &entry.payload)).collect(),
        }
    }
}

impl EntryView {
    fn of(index: Index, term: Term, payload: &Payload) -> Self {
        let (command, configuration) = match payload {
            Payload::Noop => (None, None),
            Payload::Command(command) => (Some(command_text(command)), None),
            Payload::Configuration(members) => (None, Some(MembersView::of(members))),
        };
        Self { index, term, command, configuration }
    }
}

fn command_text(command: &Command) -> String {
    Operation::decode(command)
        .map_or_else(|| String::from_utf8_lossy(command.bytes()).into_owned(), |operation| operation.shown().to_owned())
}

const fn flow_name(follower: &Progress) -> &'static str {
    match follower.flow {
        Flow::Probe { .. } => "probe",
        Flow::Replicate => "replicate",
        Flow::Snapshot { .. } => "snapshot",
    }
}

fn progress<T>(node: &Node, of: impl Fn(&Progress) -> T) -> Option<ByServer<T>> {
    match node.server().map(Server::role) {
        Some(Role::Leader(leader)) => {
            Some(ByServer(leader.followers.iter().map(|follower| (follower.id, of(follower))).collect()))
        }
        _ => None,
    }
}
