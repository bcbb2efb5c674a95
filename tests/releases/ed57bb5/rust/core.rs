//! Uses raft-core as a program that replicates something would.

use std::collections::VecDeque;
use std::sync::Arc;

use raft_core::random::{draw, draw_between, draw_on, scaled};
use raft_core::{
    Change, Command, Configuration, Durable, Effect, Effects, Entries, Entry, EntryId, Event, Index, Input,
    InvalidConfiguration, InvalidStart, Log, LogWrite, Message, Options, Payload, ReadId, Rejected, Role, Rule,
    RuleSet, Save, SaveNumber, Server, ServerId, Standing, StandingRole, Term, Time, Votes, at_least_as_up_to_date,
};

type Outcome = Result<(), Box<dyn std::error::Error>>;

fn ensure(holds: bool, what: &str) -> Outcome {
    if holds { Ok(()) } else { Err(what.into()) }
}

/// Servers with disks that have to be told of, and a network that is a queue.
struct Cluster {
    servers: Vec<Server>,
    disks: Vec<Durable>,
    applied: Vec<Vec<String>>,
    restored: Vec<usize>,
    answered: Vec<ReadId>,
    events: Vec<Event>,
    cut: Vec<ServerId>,
}

impl Cluster {
    fn new(voters: u32, all: u32, options: &Options) -> Result<Self, Box<dyn std::error::Error>> {
        let members = Configuration::of_voters((1..=voters).map(ServerId))?;
        let mut servers = Vec::new();
        for id in 1..=all {
            let knows = if id <= voters { members.clone() } else { Configuration::unknown() };
            let options = Options { seed: u64::from(id), ..options.clone() };
            servers.push(Server::start(ServerId(id), knows, options, Durable::default(), Time(0))?);
        }
        let many = all as usize;
        Ok(Self {
            servers,
            disks: vec![Durable::default(); many],
            applied: vec![Vec::new(); many],
            restored: vec![0; many],
            answered: Vec::new(),
            events: Vec::new(),
            cut: Vec::new(),
        })
    }

    fn run(&mut self, at: usize, input: Input, now: Time) -> Result<Option<EntryId>, Rejected> {
        let mut effects = Effects::observed();
        let answer = self.servers[at].step(now, input, &mut effects)?;
        let mut todo: VecDeque<(usize, Effect)> = effects.drain().map(|effect| (at, effect)).collect();
        while let Some((at, effect)) = todo.pop_front() {
            let mut next = None;
            match effect {
                Effect::Save(save) => {
                    self.disks[at].write(&save);
                    next = Some((at, Input::Saved(save.number)));
                }
                Effect::Send { message, after: _ } => {
                    if !self.cut.contains(&message.to) && !self.cut.contains(&message.from) {
                        next = Some((message.to.0 as usize - 1, Input::Receive(message)));
                    }
                }
                Effect::Apply { first, entries } => {
                    assert!(first > Index::ZERO && !entries.is_empty());
                    for payload in entries.payloads() {
                        if let Payload::Command(command) = payload {
                            self.applied[at].push(String::from_utf8_lossy(command.bytes()).into_owned());
                        }
                    }
                }
                Effect::Restore(snapshot) => {
                    self.restored[at] += 1;
                    self.applied[at] = String::from_utf8_lossy(&snapshot.data).split(',').map(str::to_owned).collect();
                }
                Effect::ReadReady { read, read_index: _ } => self.answered.push(read),
                Effect::Event(event) => self.events.push(event),
                _ => {}
            }
            if let Some((to, input)) = next {
                let mut more = Effects::observed();
                self.servers[to].step(now, input, &mut more)?;
                todo.extend(more.drain().map(|effect| (to, effect)));
            }
        }
        Ok(answer)
    }

    fn elect(&mut self) -> Result<usize, Box<dyn std::error::Error>> {
        for _ in 0..100 {
            let at = (0..self.servers.len()).min_by_key(|&at| self.servers[at].next_wake_up()).ok_or("no servers")?;
            let now = self.servers[at].next_wake_up();
            assert!(self.servers[at].wakes_not_before() <= now);
            self.run(at, Input::WakeUp, now)?;
            if let Some(leader) = self.servers.iter().position(Server::is_leader) {
                return Ok(leader);
            }
        }
        Err("nobody is elected".into())
    }

    fn beat(&mut self, leader: usize) -> Result<Time, Box<dyn std::error::Error>> {
        let now = self.servers[leader].next_wake_up();
        self.run(leader, Input::WakeUp, now)?;
        Ok(now)
    }
}

#[test]
fn replicates() -> Outcome {
    let mut cluster = Cluster::new(3, 3, &Options::default())?;
    let leader = cluster.elect()?;
    let now = cluster.beat(leader)?;
    let at = cluster.run(leader, Input::Propose(Command::from("x=1")), now)?.ok_or("a proposal has a place")?;
    cluster.run(leader, Input::ProposeBatch(vec!["y=2".into(), "z=3".into()]), now)?;
    cluster.run(leader, Input::Heartbeat, now)?;
    ensure(cluster.applied.iter().all(|applied| applied == &["x=1", "y=2", "z=3"]), "all apply the same")?;
    let server = &cluster.servers[leader];
    ensure(
        server.log().has(at) && server.commit_index() >= at.index && server.last_applied() == server.commit_index(),
        "committed",
    )?;
    ensure(server.durable_index() == server.log().last_index() && server.voted_for() == Some(server.id()), "durable")?;
    ensure(server.leader() == Some(server.id()) && server.election_timer().is_none(), "the leader knows itself")?;
    let Votes { granted, refused } = server.votes();
    ensure(granted.len() >= 2 && refused.is_empty(), "votes")?;
    let Role::Leader(leading) = server.role() else { return Err("a leader's role".into()) };
    ensure(leading.followers.iter().all(|follower| follower.match_index == at.index.plus(2)), "what a leader knows")?;
    ensure(cluster.events.iter().all(|event| !event.section().to_string().is_empty()), "events have sections")?;
    let follower = (leader + 1) % 3;
    let refused = cluster.run(follower, Input::Propose("q".into()), now);
    ensure(
        matches!(refused, Err(Rejected::NotLeader { leader: Some(_) })),
        "a follower refuses, and names the leader",
    )?;
    Ok(())
}

#[test]
fn restarts_and_reads() -> Outcome {
    let options =
        Options { pre_vote: true, check_quorum: true, lease_reads: true, eager_commit: true, ..Options::default() };
    options.check()?;
    let mut cluster = Cluster::new(3, 3, &options)?;
    let leader = cluster.elect()?;
    let now = cluster.beat(leader)?;
    cluster.run(leader, Input::Propose("a=1".into()), now)?;
    cluster.run(leader, Input::Read(ReadId(9)), now)?;
    cluster.run((leader + 1) % 3, Input::Read(ReadId(10)), now)?;
    ensure(cluster.answered == [ReadId(9), ReadId(10)], "leader and follower answer reads")?;
    // A server starts again from its disk, and holds what it held.
    let id = cluster.servers[leader].id();
    let disk = cluster.disks[leader].clone();
    let json = serde_json::to_string(&disk)?;
    ensure(serde_json::from_str::<Durable>(&json)? == disk, "what a disk holds survives JSON")?;
    let members = cluster.servers[leader].configuration().clone();
    let again = Server::start(id, members, Options { seed: 77, ..options }, disk, now)?;
    ensure(again.log() == cluster.servers[leader].log() && !again.is_leader(), "a restart keeps the log")?;
    Ok(())
}

#[test]
fn changes_members() -> Outcome {
    let mut cluster = Cluster::new(3, 5, &Options::default())?;
    let leader = cluster.elect()?;
    let mut now = cluster.beat(leader)?;
    cluster.run(leader, Input::Propose("x=1".into()), now)?;
    // A snapshot stands for the log; who joins is sent it.
    let upto = cluster.servers[leader].last_applied();
    cluster.run(leader, Input::Compact { upto, data: Arc::from(&b"x=1"[..]) }, now)?;
    ensure(
        cluster.servers[leader].snapshot().is_some_and(|snapshot| snapshot.last_included.index == upto),
        "a snapshot",
    )?;
    ensure(cluster.servers[leader].log().base().index == upto, "the log begins behind it")?;
    let change = Change { stays_joint: true, ..Change::to_voters([1, 2, 3, 4, 5].map(ServerId)) };
    cluster.run(leader, Input::Reconfigure(change), now)?;
    for _ in 0..6 {
        now = cluster.beat(leader)?;
    }
    let members = cluster.servers[leader].configuration().clone();
    ensure(
        members.is_joint() && members.stays_joint() && members.old_voters().is_some_and(|old| old.len() == 3),
        "joint",
    )?;
    cluster.run(leader, Input::LeaveJoint, now)?;
    now = cluster.beat(leader)?;
    let members = cluster.servers[3].configuration().clone();
    ensure(
        !members.is_joint() && members.voters().len() == 5 && members.learners().is_empty(),
        "five voters, as the fourth knows",
    )?;
    ensure(cluster.restored[3] == 1 && cluster.applied[3] == ["x=1"], "the newcomer has the snapshot")?;
    let to = cluster.servers[(leader + 1) % 3].id();
    cluster.run(leader, Input::Transfer(to), now)?;
    ensure(cluster.servers[to.0 as usize - 1].is_leader(), "the leadership is handed over")?;
    let rejected = cluster.run(leader, Input::Reconfigure(Change::to_voters([])), now);
    ensure(rejected.is_err_and(|why| !why.to_string().is_empty()), "a change without voters is refused")?;
    Ok(())
}

#[test]
fn parts_by_hand() -> Outcome {
    let ids = [1, 2, 3].map(ServerId);
    let members = Configuration::new(ids, [ServerId(4)])?;
    ensure(members.members().len() == 4 && members.is_voter(ids[0]) && !members.is_voter(ServerId(4)), "members")?;
    ensure(members.is_member(ServerId(4)), "a learner is a member")?;
    ensure(members.tally(|id| id.0 < 3).reached() && !members.tally(|id| id.0 == 1).reached(), "a tally")?;
    ensure(members.reached_by_quorum(|id| u64::from(id.0)) == 2, "what a quorum has reached")?;
    ensure(Configuration::of_voters([]) == Err(InvalidConfiguration::Empty), "no voters")?;
    let joint = Configuration::joint(&members, &Configuration::of_voters([ids[0]])?, false);
    ensure(joint.is_joint() && joint.tally(|id| id == ids[0]).old.is_some_and(|old| !old.reached()), "joint by hand")?;
    ensure(
        serde_json::from_str::<Configuration>(&serde_json::to_string(&members)?)? == members,
        "a configuration in JSON",
    )?;

    let log: Log = [Entry::noop(Term(1)), Entry::command(Term(1), "x"), Entry::configuration(Term(2), members.clone())]
        .into_iter()
        .collect();
    ensure(log.len() == 3 && !log.is_empty() && log.last() == EntryId::new(3, 2), "a log")?;
    ensure(
        log.get(Index(2)).is_some_and(|entry| entry.payload.bytes() == 1) && log.term_at(Index(3)) == Some(Term(2)),
        "entries",
    )?;
    ensure(log.run_start(Index(2)) == Index(1) && log.last_index_of_term_up_to(Term(1)) == Index(2), "runs")?;
    ensure(log.from(Index(2)).count() == 2 && log.iter_from(Index(3)).count() == 1, "from")?;
    ensure(log.between(Index(1), Index(2)).map(|(_, entries)| entries.len()).sum::<usize>() == 2, "between")?;
    ensure(Log::after(EntryId::new(7, 2)).first_index() == Index(8), "a log behind a snapshot")?;
    let entries = Entries::new(Term(3), [Payload::Noop, Payload::Command("abc".into())]);
    ensure(entries.term() == Term(3) && entries.bytes() == 3 && entries.iter().count() == 2, "entries of one term")?;
    ensure(entries.clone().skip(1).len() == 1 && entries.clone().take(1).len() == 1, "parts of them")?;

    let mut disk = Durable::default();
    let write = LogWrite { from: Index(1), entries };
    disk.write(&Save {
        number: SaveNumber(1),
        current_term: Term(3),
        voted_for: None,
        snapshot: None,
        log: Some(write),
    });
    disk.check()?;
    let standing = Standing { commit_index: Index(1), role: StandingRole::Follower { leader: Some(ids[1]) } };
    let follower = Server::start_as(ids[0], members.clone(), Options::default(), disk.clone(), standing, Time(5))?;
    ensure(
        follower.leader() == Some(ids[1]) && follower.commit_index() == Index(1) && follower.current_term() == Term(3),
        "a standing",
    )?;
    let wrong =
        Server::start(ids[0], members.clone(), Options { heartbeat_us: 0, ..Options::default() }, disk, Time(0));
    ensure(matches!(wrong, Err(InvalidStart::Options(ref why)) if why.option == "heartbeat_us"), "an option is named")?;

    ensure(at_least_as_up_to_date(EntryId::new(1, 2), EntryId::new(5, 1)), "a later term is newer")?;
    let drawn = draw(&[1, 2]);
    ensure(
        draw_on(drawn, 3) == draw(&[1, 2, 3])
            && (5..=9).contains(&draw_between(5, 9, &[1]))
            && scaled(2, 2, drawn) == 2,
        "draws",
    )?;
    ensure(drawn == draw(&[1, 2]) && draw(&[]) != drawn, "draws repeat themselves")?;
    ensure(
        Term(3).next() == Term(4)
            && Index(3).previous() == Index(2)
            && Time(9).since(Time(4)) == 5
            && Time::ZERO.plus(3) == Time(3),
        "numbers",
    )?;
    ensure(ServerId(3).to_string() == "S3" && Term::LIMIT.0 == (1 << 53) - 1, "how they are written")?;

    // With the feature `mutations`.
    let broken: RuleSet = [Rule::OneVotePerTerm].into_iter().collect();
    ensure(
        broken.contains(Rule::OneVotePerTerm) && !broken.contains(Rule::QuorumIsMoreThanHalf),
        "rules that are off",
    )?;
    let names = [
        "quorum_is_more_than_half",
        "one_vote_per_term",
        "vote_persisted",
        "commit_only_own_term_by_count",
        "lease_respects_drift",
    ];
    ensure(names.iter().all(|name| Rule::ALL.iter().any(|rule| rule.name() == *name)), "rules keep their names")?;
    ensure(
        Rule::ALL.iter().all(|rule| !rule.guards_against().is_empty() && !rule.section().0.is_empty()),
        "what they guard",
    )?;
    Ok(())
}

#[test]
fn messages_travel() -> Outcome {
    // What crosses a network is written by this version and read by a later one, and the other way about.
    let text = r#"{"from":1,"to":2,"term":3,"body":{"RequestVote":{"leadership_transfer":false,"last_log_index":4,"last_log_term":2}}}"#;
    let message: Message = serde_json::from_str(text)?;
    ensure(message.name() == "RequestVote" && message.to == ServerId(2), "a message of December 2026 is read")?;
    ensure(serde_json::to_string(&message)? == text, "and written as it was")?;
    let log = [Entry::noop(Term(1)), Entry::command(Term(2), "x=1")].into_iter().collect();
    let disk = Durable { current_term: Term(2), voted_for: Some(ServerId(1)), log, ..Durable::default() };
    let text = r#"{"current_term":2,"voted_for":1,"log":{"base":{"index":0,"term":0},"entries":[{"term":1,"payload":"Noop"},{"term":2,"payload":{"Command":[120,61,49]}}]}}"#;
    ensure(serde_json::from_str::<Durable>(text)? == disk, "a disk of December 2026 is read")
}
