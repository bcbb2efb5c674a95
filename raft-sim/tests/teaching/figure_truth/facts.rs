//! The facts of a run according to its trace, derived without any code from the module `figure`.
//!
//! A trace omits pre-candidates, candidates that give up, and lost messages. These come from the event records.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Configuration, Entry, EntryId, Event, Index, Payload, RoleName, ServerId, Term, Time};
use raft_sim::trace::{Line, OnDisk, TraceEvent};
use raft_sim::{EventKind, OperationKind, Record, Scenario, World};

#[derive(Default)]
pub(super) struct Server {
    pub(super) term: Term,
    pub(super) leads: bool,
    pub(super) is_down: bool,
    pub(super) commit: Index,
    pub(super) last: EntryId,
    pub(super) snapshot: EntryId,
    /// Every change of the term. `roles` has every change of the role.
    pub(super) terms: BTreeMap<Time, Term>,
    pub(super) roles: BTreeMap<Time, Option<RoleName>>,
    saved: (Term, EntryId),
}

#[derive(Debug)]
pub(super) struct Message {
    pub(super) name: String,
    pub(super) ends: [ServerId; 2],
    pub(super) term: Term,
    pub(super) grants_vote: bool,
    pub(super) matched: Option<Index>,
    pub(super) sent: Time,
    pub(super) received: Option<Time>,
    pub(super) lost: Option<Time>,
}

#[derive(Debug)]
pub(super) struct Request {
    which: (u32, u64),
    pub(super) text: String,
    pub(super) is_refused: bool,
    /// The time at which the request was answered or refused.
    pub(super) ended: Option<Time>,
    pub(super) answer: Option<String>,
}

pub(super) struct Facts {
    pub(super) world: World,
    pub(super) servers: BTreeMap<ServerId, Server>,
    pub(super) messages: BTreeMap<u64, Message>,
    pub(super) requests: Vec<Request>,
    pub(super) committed: BTreeSet<(Index, Term)>,
    /// The entries for which a server has sent OK to a client with a session.
    pub(super) acknowledged: Vec<(Time, EntryId)>,
    /// When and where a read was served.
    pub(super) reads: Vec<(Time, ServerId)>,
    first_members: Configuration,
    /// Every entry that ever existed, with the id of its predecessor.
    entries: BTreeMap<(Index, Term), (Payload, EntryId)>,
}

impl Facts {
    pub(super) fn new(scenario: Scenario) -> Self {
        let (mut world, header) = World::traced(scenario).unwrap();
        world.continue_after_violation();
        let mut facts = Self {
            world,
            servers: (1..=header.servers).map(|id| (ServerId(id), Server::default())).collect(),
            messages: BTreeMap::new(),
            requests: Vec::new(),
            committed: BTreeSet::new(),
            acknowledged: Vec::new(),
            reads: Vec::new(),
            first_members: header.configuration.unwrap(),
            entries: BTreeMap::new(),
        };
        facts.read(0);
        facts
    }

    pub(super) fn go_to(&mut self, us: u64) {
        let records_seen = self.world.event_count();
        self.world.advance(us - self.world.now().0, u64::MAX);
        self.read(records_seen);
    }

    /// The log that ends with the entry `last`, including entries that snapshots have replaced.
    pub(super) fn log(&self, mut last: EntryId) -> Vec<(EntryId, &Payload)> {
        let mut log = Vec::new();
        while let Some((payload, previous)) = self.entries.get(&(last.index, last.term)) {
            log.insert(0, (last, payload));
            last = *previous;
        }
        log
    }

    /// The configurations in the log that ends with `last`, starting with the initial one.
    pub(super) fn configurations(&self, last: EntryId) -> Vec<&Configuration> {
        let mut all = vec![&self.first_members];
        for (_, payload) in self.log(last) {
            if let Payload::Configuration(members) = payload {
                all.push(members);
            }
        }
        all
    }

    pub(super) fn holds(&self, server: &Server, entry: EntryId) -> bool {
        entry == EntryId::START || self.log(server.last).iter().any(|(held, _)| *held == entry)
    }

    fn read(&mut self, records_seen: u64) {
        let mut asked = self.requests.len();
        for Line { at, fact } in self.world.take_trace() {
            let Some(id) = fact.server() else {
                self.read_client(at, fact);
                continue;
            };
            let mut server = self.servers.remove(&id).unwrap_or_default();
            self.read_server(&mut server, at, fact);
            server.terms.insert(at, server.term);
            self.servers.insert(id, server);
        }
        for record in self.world.events_since(records_seen).cloned().collect::<Vec<_>>() {
            self.read_refusal(&record, &mut asked);
            self.read_record(&record);
        }
    }

    fn read_server(&mut self, server: &mut Server, at: Time, fact: TraceEvent) {
        let saved = |server: &Server, disk: OnDisk| {
            (disk.term.map_or(server.saved.0, |(term, _)| term), disk.last.unwrap_or(server.saved.1))
        };
        match fact {
            TraceEvent::Begin(_, begin) => {
                (server.term, server.leads, server.snapshot) = (begin.term, begin.leads, begin.snapshot);
                server.last = self.append(begin.snapshot, begin.entries);
                server.saved = (server.term, server.last);
                server.roles.extend(begin.leads.then_some((at, Some(RoleName::Leader))));
                self.commit(server, begin.commit);
            }
            TraceEvent::Term(_, term) => (server.term, server.leads) = (term, false),
            TraceEvent::Leader(..) => server.leads = true,
            TraceEvent::StepDown(_) => server.leads = false,
            TraceEvent::Append(_, from, entries) => {
                let previous = self.log(server.last).into_iter().rfind(|(entry, _)| entry.index < from);
                server.last = self.append(previous.map_or(server.snapshot, |(entry, _)| entry), entries);
            }
            TraceEvent::Snapshot(_, last) => {
                (server.snapshot, server.commit) = (last, server.commit.max(last.index));
                if !self.holds(server, last) {
                    server.last = last;
                }
            }
            TraceEvent::Commit(_, index) => self.commit(server, index),
            TraceEvent::Save(_, disk) => server.saved = saved(server, disk),
            TraceEvent::Crash(_, disk) => {
                server.saved = saved(server, disk);
                ((server.term, server.last), server.leads, server.is_down) = (server.saved, false, true);
                server.commit = Index::ZERO;
                server.roles.insert(at, None);
            }
            TraceEvent::Restart(_, snapshot, _) => {
                (server.snapshot, server.is_down) = (snapshot.unwrap_or_default(), false)
            }
            TraceEvent::Send { server, to, term, vote, matched, kind: Some(name), message: Some(number) } => {
                let (ends, grants_vote) = ([server, to], vote == Some(to));
                let message = Message { name, ends, term, grants_vote, matched, sent: at, received: None, lost: None };
                self.messages.insert(number, message);
            }
            TraceEvent::Receive(_, number) => self.messages.get_mut(&number).unwrap().received = Some(at),
            TraceEvent::Read(id, ..) => self.reads.push((at, id)),
            TraceEvent::Acknowledge(_, entry) => self.acknowledged.push((at, entry)),
            _ => {}
        }
    }

    fn append(&mut self, mut last: EntryId, entries: Vec<Entry>) -> EntryId {
        for Entry { term, payload } in entries {
            self.entries.insert((last.index.next(), term), (payload, last));
            last = EntryId { index: last.index.next(), term };
        }
        last
    }

    fn commit(&mut self, server: &mut Server, up_to: Index) {
        server.commit = up_to;
        let entries: Vec<_> = self.log(server.last).iter().map(|(entry, _)| (entry.index, entry.term)).collect();
        self.committed.extend(entries.into_iter().filter(|&(index, _)| index <= up_to));
    }

    fn read_client(&mut self, at: Time, fact: TraceEvent) {
        match fact {
            TraceEvent::Ask { which: which @ (0 | 1, _), kind, key, value } => {
                let sign = match kind {
                    OperationKind::Write => "=",
                    OperationKind::Append => "+=",
                    OperationKind::Read => "?",
                };
                let text = key + sign + &value.unwrap_or_default();
                self.requests.push(Request { which, text, is_refused: false, ended: None, answer: None });
            }
            TraceEvent::Answer(which @ (0 | 1, _), value) => {
                let request = self.requests.iter_mut().rfind(|request| request.which == which).unwrap();
                let read =
                    request.text.strip_suffix('?').map(|key| format!("{key}={}", value.as_deref().unwrap_or("∅")));
                (request.ended, request.answer) = (Some(at), read.or_else(|| Some("OK".to_owned())));
            }
            _ => {}
        }
    }

    /// Adds a refused client request to `requests`, because a trace omits those. `asked` counts all requests so far,
    /// and so gives the position at which to insert it.
    fn read_refusal(&mut self, record: &Record, asked: &mut usize) {
        let text_of = |input: &raft_sim::Input| match input {
            raft_sim::Input::Propose { value, server: Some(_) } => Some(value.clone()),
            raft_sim::Input::Read { key, server: Some(_) } => Some(format!("{key}?")),
            _ => None,
        };
        match &record.happening {
            EventKind::ClientRequested { client: 1, .. } => *asked += 1,
            EventKind::InputApplied { input } => *asked += usize::from(text_of(input).is_some()),
            EventKind::InputRefused { input, .. } => {
                let Some(text) = text_of(input) else { return };
                let refused = Request { which: (0, 0), text, is_refused: true, ended: Some(record.at), answer: None };
                self.requests.insert(*asked, refused);
                *asked += 1;
            }
            _ => {}
        }
    }

    fn read_record(&mut self, record: &Record) {
        let (server, role) = match record.happening {
            EventKind::Lost { label, .. } | EventKind::Blocked { label, .. } => {
                self.messages.get_mut(&label.message).unwrap().lost = Some(record.at);
                return;
            }
            EventKind::Crashed { server, .. } => (server, None),
            EventKind::Restarted { server } => (server, Some(RoleName::Follower)),
            EventKind::Decision { server, event, .. } => match event {
                Event::BecameFollower { .. } => (server, Some(RoleName::Follower)),
                Event::BecamePreCandidate { .. } => (server, Some(RoleName::PreCandidate)),
                Event::BecameCandidate { .. } => (server, Some(RoleName::Candidate)),
                Event::BecameLeader { .. } => (server, Some(RoleName::Leader)),
                _ => return,
            },
            _ => return,
        };
        self.servers.get_mut(&server).unwrap().roles.insert(record.at, role);
    }
}
