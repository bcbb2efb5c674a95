//! A manually driven cluster for testing raft-core: nothing happens until the test asks for it.
//!
//! In raft-sim, time and chance decide what happens. A rule of the paper is easier to show if the test alone decides
//! which server times out and which message arrives.

mod builders;
mod invariants;
pub mod journey;
mod setup;

pub use builders::{as_in_the_figures, entries, entries_of, ids, staying_joint, to, without, worlds};
pub use invariants::{assert_guards, assert_sound};
pub use setup::Setup;

use std::collections::BTreeMap;

use raft_core::{
    Body, Change, Command, Configuration, Durable, Effect, Effects, Entry, EntryId, Event, Index, Input, InvalidStart,
    Limits, Message, OldBehavior, Payload, ReadId, Rejected, Role, RuleSet, SaveNumber, Server, ServerId, StepDown,
    Term, Time,
};

/// Servers with their disks and a network, which a test drives step by step.
#[derive(Clone, Debug)]
pub struct Cluster {
    options: Setup,
    limits: Limits,
    old_behavior: OldBehavior,
    /// If a test sets this to `Some`, it collects every effect of every server.
    pub effects: Option<Vec<(u32, Effect)>>,
    nodes: BTreeMap<u32, Node>,
    /// The messages in flight, oldest first.
    pub network: Vec<Message>,
    /// The events of all servers in order, each with its server's id.
    pub events: Vec<(u32, Event)>,
    /// The rejected inputs, each with its server's id.
    pub refused: Vec<(u32, Rejected)>,
    /// Whether each save completes, and is reported to its server, right after the step that requests it.
    pub disks_are_instant: bool,
    /// Whether servers use `Effects::saved_at_once`, so that saves complete immediately and need no report.
    pub saved_at_once: bool,
    /// The effects for the application, in order: answered and failed reads, lost leadership and abandoned changes.
    pub told: Vec<(u32, Effect)>,
    leaders: BTreeMap<Term, u32>,
    applied: BTreeMap<Index, Entry>,
    /// For each server and read id, the highest index that any server had applied when the read was requested. A read
    /// that is answered at a lower index is stale.
    asked: BTreeMap<(u32, u64), Index>,
    /// Descriptions of the violated properties of Figure 3, and of stale reads.
    pub violations: Vec<String>,
}

#[derive(Clone, Debug)]
struct Node {
    /// The initial configuration, which applies before the first log entry.
    beginning: Configuration,
    disk: Durable,
    /// `None` while crashed.
    server: Option<Server>,
    now: Time,
    /// The number of restarts. It is added to the seed, so that each start draws different numbers.
    restarts: u64,
    /// The state machine: the command applied at each index from 1, as [`Cluster::applied`] returns it.
    machine: Vec<String>,
    saves: Vec<raft_core::Save>,
    waiting: Vec<(SaveNumber, Message)>,
}

impl Cluster {
    /// Starts S1 to Sn in `term`, without a vote. Each log is given as the terms of its entries.
    ///
    /// # Errors
    /// If a log is invalid.
    pub fn with_logs(term: u64, logs: &[&[u64]], options: &Setup) -> Result<Self, InvalidStart> {
        let ids: Vec<ServerId> = (1..).zip(logs).map(|(id, _)| ServerId(id)).collect();
        let log = |terms: &[u64]| entries(terms).into_iter().collect();
        let disk = |terms: &[u64]| Durable { current_term: Term(term), log: log(terms), ..Durable::default() };
        Self::with_disks(ids.into_iter().zip(logs.iter().map(|log| disk(log))).collect(), options)
    }

    /// Starts servers from these disks. All servers are voters.
    ///
    /// # Errors
    /// If a disk's content is invalid.
    pub fn with_disks(disks: Vec<(ServerId, Durable)>, options: &Setup) -> Result<Self, InvalidStart> {
        // The ids are empty or duplicated, which only a mistake in a test can cause. So any error will do.
        let Ok(configuration) = Configuration::of_voters(disks.iter().map(|(id, _)| *id)) else {
            return Err(InvalidStart::TermOutOfRange(Term::LIMIT));
        };
        Self::with_members(disks.into_iter().map(|(id, disk)| (id, configuration.clone(), disk)).collect(), options)
    }

    /// Starts servers from these disks, each with its own initial configuration.
    ///
    /// # Errors
    /// If a disk's content is invalid.
    pub fn with_members(
        servers: Vec<(ServerId, Configuration, Durable)>,
        options: &Setup,
    ) -> Result<Self, InvalidStart> {
        let mut cluster = Self {
            options: options.clone(),
            limits: Limits::PAPER,
            old_behavior: OldBehavior::default(),
            effects: None,
            nodes: BTreeMap::new(),
            network: Vec::new(),
            events: Vec::new(),
            refused: Vec::new(),
            disks_are_instant: true,
            saved_at_once: false,
            told: Vec::new(),
            leaders: BTreeMap::new(),
            applied: BTreeMap::new(),
            asked: BTreeMap::new(),
            violations: Vec::new(),
        };
        for (id, beginning, disk) in servers {
            cluster.start(id.0, beginning, disk)?;
        }
        Ok(cluster)
    }

    /// Starts a server, replacing any server with the same id. A joining server starts with [`Configuration::unknown`].
    ///
    /// # Errors
    /// If the disk's content is invalid.
    pub fn start(&mut self, id: u32, beginning: Configuration, disk: Durable) -> Result<(), InvalidStart> {
        let (now, restarts) = self.nodes.get(&id).map_or((Time::ZERO, 0), |node| (node.now, node.restarts + 1));
        let seed = self.options.seed.wrapping_add(restarts);
        let server = Server::start(ServerId(id), beginning.clone(), self.options.options(), disk.clone(), now, seed)?
            .with_limits(self.limits)
            .with_old_behavior(self.old_behavior)
            .with_disabled_rules(self.options.disabled);
        let machine = disk.snapshot.as_ref().map_or_else(Vec::new, |snapshot| lines(&snapshot.data));
        let (saves, waiting) = (Vec::new(), Vec::new());
        self.nodes.insert(id, Node { beginning, disk, server: Some(server), now, restarts, machine, saves, waiting });
        Ok(())
    }

    /// Starts `voters` voters and `joining` servers without a configuration. S1 leads term 1 and has committed entry 1.
    ///
    /// # Errors
    /// If the options are out of range.
    pub fn led(voters: u32, joining: u32, options: &Setup) -> Result<Self, InvalidStart> {
        let logs: Vec<&[u64]> = (0..voters).map(|_| &[] as &[u64]).collect();
        let mut cluster = Self::with_logs(0, &logs, options)?;
        for id in voters + 1..=voters + joining {
            cluster.join(id)?;
        }
        cluster.time_out(1);
        cluster.deliver(|_| true);
        if !options.noop_on_election {
            // `step` records any rejection in `cluster.refused`.
            let _ = cluster.propose(1, "x");
        }
        cluster.deliver(|_| true);
        cluster.beat(1);
        Ok(cluster)
    }

    /// Returns a running server.
    ///
    /// # Panics
    /// If the server is crashed or unknown.
    #[must_use]
    #[allow(clippy::panic)]
    pub fn server(&self, id: u32) -> &Server {
        match self.nodes.get(&id).and_then(|node| node.server.as_ref()) {
            Some(server) => server,
            None => panic!("S{id} is not running"),
        }
    }

    /// The servers that are not crashed.
    #[must_use]
    pub fn running(&self) -> Vec<u32> {
        self.nodes.iter().filter(|(_, node)| node.server.is_some()).map(|(&id, _)| id).collect()
    }

    /// Whether a server exists and is not crashed.
    #[must_use]
    pub fn is_running(&self, id: u32) -> bool {
        self.nodes.get(&id).is_some_and(|node| node.server.is_some())
    }

    /// The content of a server's disk.
    #[must_use]
    pub fn disk(&self, id: u32) -> Option<&Durable> {
        self.nodes.get(&id).map(|node| &node.disk)
    }

    /// The terms of a server's log entries, after its snapshot.
    #[must_use]
    pub fn log(&self, id: u32) -> Vec<u64> {
        self.server(id).log().from(Index(1)).map(|entry| entry.term.0).collect()
    }

    /// Passes an input to a server, performs its effects and checks the properties. A crashed server ignores the input.
    ///
    /// # Errors
    /// If the server rejects the input.
    pub fn step(&mut self, id: u32, input: Input) -> Result<Option<EntryId>, Rejected> {
        let applied_before = self.applied.last_key_value().map_or(Index::ZERO, |(&index, _)| index);
        let Some(node) = self.nodes.get_mut(&id) else { return Ok(None) };
        let Some(server) = node.server.as_mut() else { return Ok(None) };
        if let Input::Read(read) = &input {
            self.asked.insert((id, read.0), applied_before);
        }
        let mut effects = Effects::observed();
        if self.saved_at_once {
            effects = effects.saved_at_once();
        }
        let committed = invariants::last_committed(server);
        let (sent, waiting) = (self.network.len(), node.waiting.len());
        let answer = server.step(node.now, input, &mut effects);
        if let Err(rejected) = answer {
            self.refused.push((id, rejected));
        }
        if server.is_leader() {
            let term = server.current_term();
            let first = *self.leaders.entry(term).or_insert(id);
            if first != id {
                self.violations.push(format!("Election Safety: S{first} and S{id} lead term {term}"));
            }
        }
        if let Some(all) = &mut self.effects {
            all.extend(effects.as_slice().iter().map(|effect| (id, effect.clone())));
        }
        for effect in effects.drain() {
            match effect {
                Effect::Save(save) if self.saved_at_once => node.disk.write(&save),
                Effect::Save(save) => node.saves.push(save),
                Effect::Send { message, after: None } => self.network.push(message),
                Effect::Send { message, after: Some(save) } => node.waiting.push((save, message)),
                Effect::Apply { first, entries } => {
                    for (index, entry) in (first.0..).map(Index).zip(entries.iter()) {
                        let expected = node.machine.len() as u64 + 1;
                        if index.0 != expected {
                            let violation = format!("State Machine Safety: applied {index}, where {expected} was next");
                            self.violations.push(violation);
                        }
                        node.machine.push(line(&entry));
                        let first = self.applied.entry(index).or_insert_with(|| entry.clone());
                        if *first != entry {
                            self.violations.push(format!("State Machine Safety: two entries applied at {index}"));
                        }
                    }
                }
                Effect::Restore(snapshot) => {
                    let restored = lines(&snapshot.data);
                    if restored.len() < node.machine.len() {
                        self.violations.push(format!("State Machine Safety: S{id} went back to {}", restored.len()));
                    }
                    for (index, restored) in (1..).map(Index).zip(&restored) {
                        if self.applied.get(&index).is_some_and(|applied| line(applied) != *restored) {
                            self.violations.push(format!("State Machine Safety: S{id} restored another {index}"));
                        }
                    }
                    node.machine = restored;
                }
                Effect::ReadReady { read, read_index } => {
                    let asked = self.asked.get(&(id, read.0)).copied().unwrap_or_default();
                    let seen = read_index.min(Index(node.machine.len() as u64));
                    if seen < asked.max(read_index) {
                        self.violations.push(format!(
                            "Linearizability: {read:?} on S{id} sees {seen}, its index is {read_index}, and {asked} was \
                             applied before it was asked for"
                        ));
                    }
                    self.told.push((id, effect));
                }
                other
                @ (Effect::ReadFailed { .. } | Effect::LeadershipLost { .. } | Effect::ChangeAbandoned { .. }) => {
                    self.told.push((id, other));
                }
                Effect::Event(event) => self.events.push((id, event)),
            }
        }
        if server.disabled_rules() == RuleSet::default() {
            assert_sound(server);
            invariants::assert_still_committed(server, committed);
            for message in &self.network[sent..] {
                invariants::assert_durable_when_sent(message, None, &node.disk, &node.saves);
            }
            for (after, message) in &node.waiting[waiting..] {
                invariants::assert_durable_when_sent(message, Some(*after), &node.disk, &node.saves);
            }
        }
        if self.disks_are_instant {
            self.finish_saves(id);
        }
        answer
    }

    /// Completes all pending saves of a server, and sends the messages that waited for them.
    pub fn finish_saves(&mut self, id: u32) {
        while self.nodes.get(&id).is_some_and(|node| !node.saves.is_empty()) {
            self.finish_oldest_saves(id, usize::MAX);
        }
    }

    /// Completes a server's `count` oldest pending saves, and sends the messages that waited for them.
    pub fn finish_oldest_saves(&mut self, id: u32, count: usize) {
        if let Some(node) = self.nodes.get_mut(&id) {
            let count = count.min(node.saves.len());
            let mut last = SaveNumber::ZERO;
            for save in node.saves.drain(..count) {
                node.disk.write(&save);
                last = save.number;
            }
            let (leave, wait) = node.waiting.drain(..).partition(|(after, _)| *after <= last);
            node.waiting = wait;
            let leave: Vec<(SaveNumber, Message)> = leave;
            self.network.extend(leave.into_iter().map(|(_, message)| message));
            // A server never rejects the report of a save that it requested.
            let _ = self.step(id, Input::Saved(last));
        }
    }

    /// Completes a server's oldest save, and sends the messages that waited for it. Returns false if none is pending.
    pub fn finish_one_save(&mut self, id: u32) -> bool {
        let Some(node) = self.nodes.get_mut(&id).filter(|node| !node.saves.is_empty()) else { return false };
        let save = node.saves.remove(0);
        node.disk.write(&save);
        let (leave, wait) = std::mem::take(&mut node.waiting).into_iter().partition(|(after, _)| *after <= save.number);
        node.waiting = wait;
        let leave: Vec<(SaveNumber, Message)> = leave;
        self.network.extend(leave.into_iter().map(|(_, message)| message));
        // A server never rejects the report of a save that it requested.
        let _ = self.step(id, Input::Saved(save.number));
        true
    }

    /// Forces an election timeout on a server.
    pub fn time_out(&mut self, id: u32) {
        let _ = self.step(id, Input::TimeOut);
    }

    /// Advances one server's clock to `to`, without waking the server.
    pub fn pass(&mut self, id: u32, to: Time) {
        if let Some(node) = self.nodes.get_mut(&id) {
            node.now = node.now.max(to);
        }
    }

    /// Advances one server's clock to its next deadline, and wakes the server.
    pub fn wake(&mut self, id: u32) {
        let due = self.server(id).next_wake_up();
        if let Some(node) = self.nodes.get_mut(&id) {
            node.now = node.now.max(due);
        }
        let _ = self.step(id, Input::WakeUp);
    }

    /// Proposes a command to a server.
    ///
    /// # Errors
    /// If the server rejects the proposal, as a follower does.
    pub fn propose(&mut self, id: u32, command: &str) -> Result<Option<EntryId>, Rejected> {
        self.step(id, Input::Propose(Command::from(command)))
    }

    /// Crashes a server. Only its disk remains: pending saves and unsent messages are lost.
    pub fn crash(&mut self, id: u32) {
        if let Some(node) = self.nodes.get_mut(&id) {
            node.server = None;
            node.saves.clear();
            node.waiting.clear();
        }
    }

    /// Restarts a server from its disk.
    ///
    /// # Errors
    /// If the disk's content is invalid.
    pub fn restart(&mut self, id: u32) -> Result<(), InvalidStart> {
        if let Some(node) = self.nodes.get(&id) {
            let (beginning, disk) = (node.beginning.clone(), node.disk.clone());
            self.start(id, beginning, disk)?;
        }
        Ok(())
    }

    /// Drops all messages in flight.
    pub fn lose_all(&mut self) {
        self.network.clear();
    }

    /// Delivers and returns the oldest message for which `fits` is true, if any.
    pub fn deliver_one(&mut self, mut fits: impl FnMut(&Message) -> bool) -> Option<Message> {
        let at = self.network.iter().position(&mut fits)?;
        let message = self.network.remove(at);
        let _ = self.step(message.to.0, Input::Receive(message.clone()));
        Some(message)
    }

    /// Delivers messages for which `fits` is true, including newly sent ones, until none is left.
    pub fn deliver(&mut self, mut fits: impl FnMut(&Message) -> bool) {
        while self.deliver_one(&mut fits).is_some() {}
    }

    /// Delivers all messages within `group` until none is left, and drops all other messages.
    pub fn deliver_among(&mut self, group: &[u32]) {
        self.network.retain(|message| group.contains(&message.from.0) && group.contains(&message.to.0));
        while self.deliver_one(|message| group.contains(&message.to.0) && group.contains(&message.from.0)).is_some() {
            self.network.retain(|message| group.contains(&message.from.0) && group.contains(&message.to.0));
        }
    }

    /// Makes a server time out, delivers all messages within `group`, and returns whether the server is then leader.
    pub fn elect(&mut self, id: u32, group: &[u32]) -> bool {
        self.time_out(id);
        self.deliver_among(group);
        self.server(id).is_leader()
    }

    /// A leader's nextIndex and matchIndex for a follower.
    #[must_use]
    pub fn progress(&self, leader: u32, follower: u32) -> Option<(u64, u64)> {
        let Role::Leader(leading) = self.server(leader).role() else { return None };
        let found = leading.followers.iter().find(|progress| progress.id.0 == follower)?;
        Some((found.next_index.0, found.match_index.0))
    }

    /// The servers whose progress a leader tracks.
    #[must_use]
    pub fn followers(&self, leader: u32) -> Vec<u32> {
        match self.server(leader).role() {
            Role::Leader(leading) => leading.followers.iter().map(|progress| progress.id.0).collect(),
            _ => Vec::new(),
        }
    }

    /// The reason why a server last became a follower.
    #[must_use]
    pub fn stepped_down(&self, id: u32) -> Option<StepDown> {
        self.events.iter().rev().find_map(|(who, event)| match *event {
            Event::BecameFollower { reason, .. } if *who == id => Some(reason),
            _ => None,
        })
    }

    /// The commands that a server has applied, from index 1. `-` marks an entry without a command.
    #[must_use]
    pub fn applied(&self, id: u32) -> Vec<String> {
        self.nodes.get(&id).map_or_else(Vec::new, |node| node.machine.clone())
    }

    /// Proposes several commands to a server as one batch.
    ///
    /// # Errors
    /// If the server rejects the proposal, as a follower does.
    pub fn propose_all(&mut self, id: u32, commands: &[&str]) -> Result<Option<EntryId>, Rejected> {
        self.step(id, Input::ProposeBatch(commands.iter().map(|&command| Command::from(command)).collect()))
    }

    /// Asks a server to change the voters, without a catch-up phase.
    ///
    /// # Errors
    /// If the server rejects the change.
    pub fn change_voters(&mut self, id: u32, voters: &[u32]) -> Result<Option<EntryId>, Rejected> {
        let voters = voters.iter().copied().map(ServerId);
        self.step(id, Input::Reconfigure(Change { catch_up: false, ..Change::to_voters(voters) }))
    }

    /// Asks a server to change the membership.
    ///
    /// # Errors
    /// If the server rejects the change.
    pub fn change(&mut self, id: u32, change: Change) -> Result<Option<EntryId>, Rejected> {
        self.step(id, Input::Reconfigure(change))
    }

    /// Starts a server with an empty disk and no configuration, so that it can join the cluster.
    ///
    /// # Errors
    /// If the options are out of range.
    pub fn join(&mut self, id: u32) -> Result<(), InvalidStart> {
        self.start(id, Configuration::unknown(), Durable::default())
    }

    /// A server's current configuration as text: `1 2 3`, with `+ 4` for a learner, and `1 2 3 > 3 4 5` (old and new
    /// voters) in joint consensus.
    #[must_use]
    pub fn configuration(&self, id: u32) -> String {
        let list = |ids: &[ServerId]| ids.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(" ");
        let configuration = self.server(id).configuration();
        let old = configuration.old_voters().map_or_else(String::new, |old| format!("{} > ", list(old)));
        let learners = configuration.learners();
        let learners = if learners.is_empty() { String::new() } else { format!(" + {}", list(learners)) };
        format!("{old}{}{learners}", list(configuration.voters()))
    }

    /// Wakes a leader at its next deadline, usually for a heartbeat, and delivers all messages.
    pub fn beat(&mut self, leader: u32) {
        self.wake(leader);
        self.deliver(|_| true);
    }

    /// Like [`Self::beat`], but delivers only the messages within `group`, and drops the others.
    pub fn beat_among(&mut self, leader: u32, group: &[u32]) {
        self.wake(leader);
        self.deliver_among(group);
    }

    /// Records a Log Matching violation if two logs share an entry but differ before it.
    pub fn check_log_matching(&mut self) {
        let servers: Vec<(u32, &Server)> =
            self.nodes.iter().filter_map(|(&id, node)| node.server.as_ref().map(|server| (id, server))).collect();
        let mut broken = Vec::new();
        for (at, (first, a)) in servers.iter().enumerate() {
            for (second, b) in &servers[at + 1..] {
                let last = a.log().last_index().min(b.log().last_index());
                let base = a.log().base().index.max(b.log().base().index);
                let same = |index: &u64| a.log().term_at(Index(*index)) == b.log().term_at(Index(*index));
                let common = (base.0..=last.0).rev().find(same);
                let differs = common.and_then(|common| (base.0..common).rev().find(|index| !same(index)));
                if let (Some(common), Some(differs)) = (common, differs) {
                    broken.push(format!("Log Matching: S{first} and S{second} share {common} and differ at {differs}"));
                }
            }
        }
        self.violations.extend(broken);
    }

    /// Asks a server for a read with the id `read`.
    ///
    /// # Errors
    /// If the server rejects the read.
    pub fn read(&mut self, id: u32, read: u64) -> Result<(), Rejected> {
        self.step(id, Input::Read(ReadId(read))).map(drop)
    }

    /// The answered reads in order, each as (server, read id, read index).
    #[must_use]
    pub fn reads_ready(&self) -> Vec<(u32, u64, u64)> {
        let ready = self.told.iter().filter_map(|(id, told)| match told {
            Effect::ReadReady { read, read_index } => Some((*id, read.0, read_index.0)),
            _ => None,
        });
        ready.collect()
    }

    /// Takes a snapshot of a server's state machine, and compacts its log up to the index `upto`.
    ///
    /// # Errors
    /// If the server rejects the snapshot.
    pub fn compact(&mut self, id: u32, upto: u64) -> Result<(), Rejected> {
        let machine = self.applied(id);
        let upto_here = usize::try_from(upto).unwrap_or(usize::MAX).min(machine.len());
        let data = machine[..upto_here].join("\n").into_bytes().into();
        self.step(id, Input::Compact { upto: Index(upto), data }).map(drop)
    }
}

/// An entry's representation in the test state machine.
fn line(entry: &Entry) -> String {
    match &entry.payload {
        Payload::Command(command) => String::from_utf8_lossy(command.bytes()).into_owned(),
        Payload::Noop | Payload::Configuration(_) => "-".to_owned(),
    }
}

/// Decodes a snapshot of the test state machine.
fn lines(data: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(data);
    text.split('\n').filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

/// Like [`Cluster::led`], and asserts that S1 is the leader and has committed entry 1.
///
/// # Panics
/// If the options are out of range, or the assertion fails.
#[must_use]
#[allow(clippy::unwrap_used)]
pub fn led(voters: u32, joining: u32, options: &Setup) -> Cluster {
    let cluster = Cluster::led(voters, joining, options).unwrap();
    assert_eq!((cluster.server(1).is_leader(), cluster.server(1).commit_index()), (true, Index(1)));
    cluster
}

/// Whether a message is a RequestVote or its reply.
#[must_use]
pub const fn is_vote(message: &Message) -> bool {
    matches!(message.body, Body::RequestVote { .. } | Body::RequestVoteReply { .. })
}
