//! Matches enums without a wildcard and fills structs without `..`, as a program may where nothing forbids it
//! (`#[non_exhaustive]`). Whatever is added to one of these breaks such a program, and is a change of the major version
//! (before 1.0: of the minor one).
#![allow(dead_code)]

use raft_core::{
    AppendOutcome, Body, Change, Durable, Effect, Entries, Entry, EntryId, Flow, Index, Input, LogWrite, Message,
    Options, Payload, ReadFailure, ReadId, Role, Round, Save, SaveNumber, ServerId, SnapshotOutcome, Standing,
    StandingRole, Term, Time,
};

fn effects(effect: Effect) -> &'static str {
    match effect {
        Effect::Save(Save { number: _, current_term: _, voted_for: _, snapshot: _, log: _ }) => "save",
        Effect::Send { message: _, after: _ } => "send",
        Effect::Apply { first: _, entries: _ } => "apply",
        Effect::Restore(_) => "restore",
        Effect::ReadReady { read: _, read_index: _ } => "read",
        Effect::ReadFailed { read: _, reason } => match reason {
            ReadFailure::LeadershipLost | ReadFailure::TimedOut | ReadFailure::NotLeader => "no read",
        },
        Effect::LeadershipLost { uncertain_from: _, last: _ } => "lost",
        Effect::ChangeAbandoned { learner: _ } => "abandoned",
        Effect::Event(_) => "event",
    }
}

fn payloads(entry: Entry) -> usize {
    let Entry { term: _, payload } = entry;
    match payload {
        Payload::Noop => 0,
        Payload::Command(command) => command.bytes().len(),
        Payload::Configuration(members) => members.voters().len(),
    }
}

fn roles(role: &Role) -> &'static str {
    match role {
        Role::Follower { leader: _, heard_at: _ } => "follower",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate { own_vote: _ } => "candidate",
        Role::Leader(leading) => match leading.followers[0].flow {
            Flow::Probe { asked: _ } => "looks",
            Flow::Replicate => "sends",
            Flow::Snapshot { last_included_index: _, offset: _ } => "snapshot",
        },
    }
}

/// A wire format of one's own.
fn bodies(body: Body) -> u8 {
    match body {
        Body::RequestVote { leadership_transfer: _, last_log_index: _, last_log_term: _ } => 1,
        Body::RequestVoteReply { vote_granted: _ } => 2,
        Body::PreVote { next_term: _, last_log_index: _, last_log_term: _ } => 3,
        Body::PreVoteReply { next_term: _, vote_granted: _ } => 4,
        Body::TimeoutNow => 5,
        Body::AppendEntries { prev_log_index: _, prev_log_term: _, entries: _, leader_commit: _, round: _ } => 6,
        Body::AppendEntriesReply { outcome, round: _ } => match outcome {
            AppendOutcome::Success { match_index: _ } => 7,
            AppendOutcome::Conflict { prev_log_index: _, conflict_term: _, conflict_index: _ } => 8,
            AppendOutcome::StaleTerm => 9,
        },
        Body::InstallSnapshot {
            last_included_index: _,
            last_included_term: _,
            configuration: _,
            offset: _,
            data: _,
            done: _,
            round: _,
        } => 10,
        Body::InstallSnapshotReply { last_included_index: _, outcome, round: _ } => match outcome {
            SnapshotOutcome::Wants { offset: _ } => 11,
            SnapshotOutcome::Installed => 12,
        },
        Body::ReadIndex { context: _ } => 13,
        Body::ReadIndexReply { context: _, read_index: _ } => 14,
    }
}

fn built() -> Vec<Input> {
    let message = Message {
        from: ServerId(1),
        to: ServerId(2),
        term: Term(1),
        body: Body::AppendEntries {
            prev_log_index: Index(0),
            prev_log_term: Term(0),
            entries: Entries::new(Term(1), [Payload::Noop]),
            leader_commit: Index(0),
            round: Round(1),
        },
    };
    let change = Change { voters: vec![ServerId(1)], learners: vec![], catch_up: true, stays_joint: false };
    vec![
        Input::WakeUp,
        Input::Receive(message),
        Input::Propose("x".into()),
        Input::ProposeBatch(vec![]),
        Input::Saved(SaveNumber(1)),
        Input::Transfer(ServerId(2)),
        Input::Reconfigure(change),
        Input::LeaveJoint,
        Input::Read(ReadId(1)),
        Input::Compact { upto: Index(1), data: std::sync::Arc::from(&b""[..]) },
        Input::TimeOut,
        Input::Heartbeat,
    ]
}

fn options() -> Options {
    Options {
        election_timeout_us_min: 150_000,
        election_timeout_us_max: 300_000,
        heartbeat_us: 75_000,
        entries_per_append_max: 64,
        bytes_per_append_max: 1 << 20,
        entries_in_flight_max: 256,
        bytes_in_flight_max: 4 << 20,
        eager_commit: false,
        snapshot_chunk_bytes: 64 << 10,
        noop_on_election: true,
        pre_vote: false,
        check_quorum: false,
        lease_reads: false,
        clock_drift_ppm_max: 100_000,
        seed: 0,
        broken: raft_core::RuleSet::default(),
    }
}

mod sim {
    use raft_core::ServerId;
    use raft_sim::{ClientLoop, Input, ReadsBy, Scenario, Stops, TimedInput, WorldOptions};

    pub fn scenario() -> Scenario {
        let options = WorldOptions {
            election_timeout_us_min: 150_000,
            election_timeout_us_max: 300_000,
            heartbeat_us: 75_000,
            entries_per_append_max: 8,
            entries_in_flight_max: 64,
            eager_commit: false,
            snapshot_chunk_bytes: 64,
            snapshot_every: 0,
            noop_on_election: true,
            pre_vote: false,
            check_quorum: false,
            lease_reads: false,
            clock_drift_ppm_max: 100_000,
            delay_us_min: 10_000,
            delay_us_max: 20_000,
            loss_ppm: 0,
            duplicate_ppm: 0,
            delay_tail_us: 0,
            in_order: false,
            disk_us_min: 0,
            disk_us_max: 0,
            clients: 0,
            client_loop: ClientLoop::Closed,
            client_pause_us: 100_000,
            client_reads_ppm: 0,
            client_appends_ppm: 0,
            client_keys: 0,
            client_reads_by: ReadsBy::ReadIndex,
            client_retries: true,
            sessions: true,
            wrong_hints_ppm: 0,
            rules_off: vec![],
        };
        let inputs = vec![TimedInput { at_us: 1, after_events: 0, input: inputs().swap_remove(0) }];
        Scenario {
            version: 1,
            title: None,
            text: None,
            seed: 1,
            servers: 3,
            initial: None,
            options,
            inputs,
            page: None,
        }
    }

    pub fn inputs() -> Vec<Input> {
        let (server, to, from) = (ServerId(1), ServerId(2), ServerId(3));
        vec![
            Input::Crash { server, written: 0 },
            Input::Restart { server },
            Input::Pause { server },
            Input::Resume { server },
            Input::Slow { server, step_us: 1 },
            Input::SetDisk { server, us_min: 0, us_max: 1, lies: false },
            Input::EditDisk { server, term: None, voted_for: None, keep: None, log: vec![] },
            Input::SetClock { server, rate_ppm: 1_000_000, ahead_us: 0 },
            Input::TimeOut { server },
            Input::Heartbeat { server },
            Input::Transfer { server, to },
            Input::Compact { server },
            Input::NewServer {},
            Input::SetMembers {
                voters: vec![server],
                learners: vec![],
                server: None,
                catch_up: true,
                stays_joint: false,
            },
            Input::LeaveJoint { server: None },
            Input::Propose { value: "x".into(), server: None },
            Input::Read { key: "x".into(), server: None },
            Input::Cut { from, to },
            Input::Uncut { from, to },
            Input::Partition { groups: vec![] },
            Input::Heal {},
            Input::Flap { from, to, up_us: 1_000, down_us: 1_000 },
            Input::Hold { message: 1 },
            Input::HoldLatest { from, to },
            Input::Release { message: 1 },
            Input::ReleaseAll {},
            Input::Drop { message: 1 },
            Input::Duplicate { message: 1 },
            Input::Deliver { message: 1 },
            Input::SetDelay { message: 1, us: 1 },
            Input::SetLink {
                from,
                to,
                delay_us_min: 0,
                delay_us_max: 1,
                loss_ppm: 0,
                duplicate_ppm: 0,
                delay_tail_us: 0,
                in_order: false,
            },
            Input::Move { server, x: 1, y: 1 },
            Input::Wall { wall: 1, ax: 0, ay: 0, bx: 1, by: 1 },
            Input::SetWall { wall: 1, stops: Stops::Both, loss_ppm: 1_000_000 },
            Input::RemoveWall { wall: 1 },
        ]
    }
}

#[test]
fn exhaustive_matches_and_full_literals_compile() {
    let disk = Durable { current_term: Term(1), voted_for: None, snapshot: None, log: Default::default() };
    let standing = Standing { commit_index: Index(0), role: StandingRole::Leader };
    let write = LogWrite { from: Index(1), entries: Entries::new(Term(1), []) };
    let id = EntryId { index: Index(1), term: Term(1) };
    let fine = options().check().is_ok()
        && built().len() == 12
        && effects(Effect::ReadReady { read: ReadId(1), read_index: Index(1) }) == "read"
        && payloads(Entry { term: Term(1), payload: Payload::Noop }) == 0
        && roles(&Role::Follower { leader: None, heard_at: Time(0) }) == "follower"
        && bodies(Body::TimeoutNow) == 5
        && disk.check().is_ok()
        && standing.commit_index < id.index
        && write.entries.is_empty()
        && sim::scenario().check().is_ok()
        && sim::inputs().iter().all(|input| !input.kind().is_empty());
    assert!(fine);
}
