//! One raft-core server with a disk that saves at once. Its clock stands still, so timers never fire by themselves.

use raft_core::{
    AppendOutcome, Body, Configuration, Durable, Effect, Effects, Entries, Entry, Event, Index, Input, InvalidStart,
    InvalidStartState, Message, Options, Payload, Rejected, Role, Round, RuleSet, Server, ServerId, StartRole,
    StartState, Term, Time,
};

use super::{Action, Reply, ServerRole, ServerState, StepsError, StepsProblem};

const NOW: Time = Time(0);

/// The settings that all servers of a cluster share.
#[derive(Clone, Copy)]
pub(crate) struct Setup {
    pub(crate) servers: usize,
    pub(crate) disabled: RuleSet,
    /// Whether a new leader appends an empty entry. In Figure 2 it does not.
    pub(crate) has_no_op: bool,
}

#[derive(Clone)]
pub(crate) struct Machine {
    pub(crate) server: Server,
    disk: Durable,
    setup: Setup,
    /// The events since the caller last took them.
    pub(crate) events: Vec<Event>,
}

fn boot(id: ServerId, members: Configuration, disk: &Durable, setup: Setup) -> Result<Server, InvalidStart> {
    let options = Options { noop_on_election: setup.has_no_op, ..Options::default() };
    Ok(Server::start(id, members, options, disk.clone(), NOW, 0)?.with_disabled_rules(setup.disabled))
}

/// Builds entries with these terms and payloads. Entries without a payload are no-ops.
fn entries_of(terms: &[u32], payloads: &[Payload]) -> Vec<Entry> {
    let payload = |at: usize| payloads.get(at).cloned().unwrap_or(Payload::Noop);
    terms.iter().enumerate().map(|(at, &term)| Entry { term: Term(term.into()), payload: payload(at) }).collect()
}

fn start_error(id: ServerId, invalid: InvalidStart) -> StepsError {
    let problem = match invalid {
        InvalidStart::TermFalls { index, .. } | InvalidStart::EntryFromTheFuture { index, .. } => {
            StepsProblem::LogTerms { index: index.0 as u32 }
        }
        InvalidStart::StartState(InvalidStartState::CommitIndex { at_most, .. }) => {
            StepsProblem::CommitPastLog { last: at_most.0 as u32 }
        }
        _ => StepsProblem::Role,
    };
    problem.of_server(id.0)
}

pub(super) const fn reply_of(message: &Message) -> Option<Reply> {
    let ok = match message.body {
        Body::RequestVoteReply { vote_granted } => vote_granted,
        Body::AppendEntriesReply { outcome, .. } => matches!(outcome, AppendOutcome::Success { .. }),
        _ => return None,
    };
    Some(Reply { term: message.term.0 as u32, ok })
}

impl Machine {
    pub(crate) fn start(
        number: u32,
        state: &ServerState,
        payloads: &[Payload],
        setup: Setup,
    ) -> Result<Self, StepsError> {
        let (id, servers) = (ServerId(number), setup.servers);
        let members = Configuration::of_voters((1..=servers as u32).map(ServerId))
            .map_err(|_| StepsProblem::NoSuchServer { servers }.of_server(number))?;
        let (role, own_vote) = match state.role {
            ServerRole::Follower => (StartRole::default(), None),
            _ if state.term == 0 => return Err(StepsProblem::Role.of_server(number)),
            ServerRole::Candidate => (StartRole::Candidate { votes: Vec::new() }, Some(id)),
            ServerRole::Leader => (StartRole::Leader, Some(id)),
        };
        let disk = Durable {
            current_term: Term(state.term.into()),
            voted_for: state.voted.map(ServerId).or(own_vote),
            snapshot: None,
            log: entries_of(&state.log, payloads).into_iter().collect(),
            ..Durable::default()
        };
        let start = StartState { commit_index: Index(state.commit.into()), role };
        let server = boot(id, members, &disk, setup).and_then(|server| server.with_start_state(start, NOW));
        Ok(Self { server: server.map_err(|invalid| start_error(id, invalid))?, disk, setup, events: Vec::new() })
    }

    pub(crate) fn restart(&mut self) -> Result<(), StepsError> {
        let restarted = boot(self.id(), self.server.configuration().clone(), &self.disk, self.setup);
        self.server = restarted.map_err(|invalid| start_error(self.id(), invalid))?;
        Ok(())
    }

    pub(super) const fn id(&self) -> ServerId {
        self.server.id()
    }

    pub(crate) fn state(&self) -> ServerState {
        let server = &self.server;
        let mut state = ServerState {
            term: server.current_term().0 as u32,
            voted: server.voted_for().map(|id| id.0),
            log: server.log().iter_from(Index(1)).map(|(_, term, _)| term.0 as u32).collect(),
            commit: server.commit_index().0 as u32,
            ..ServerState::default()
        };
        match server.role() {
            Role::Candidate { .. } => {
                state.role = ServerRole::Candidate;
                // List the votes in the order of `voters`. Sorting them would add 2 kB to the figures' WebAssembly.
                let voters = server.configuration().voters().iter();
                state.votes = voters.filter(|id| server.votes().granted.contains(id)).map(|id| id.0).collect();
            }
            Role::Leader(leading) => {
                state.role = ServerRole::Leader;
                state.match_index = vec![state.log.len() as u32; server.configuration().voters().len()];
                for follower in &leading.followers {
                    state.match_index[follower.id.0 as usize - 1] = follower.match_index.0 as u32;
                }
            }
            _ => {}
        }
        state
    }

    /// Passes one input to the server, and returns the messages that it sends.
    pub(crate) fn input(&mut self, input: Input) -> Result<Vec<Message>, Rejected> {
        let mut effects = Effects::observed().saved_at_once();
        self.server.step(NOW, input, &mut effects)?;
        let mut sent = Vec::new();
        for effect in effects.drain() {
            match effect {
                Effect::Save(save) => self.disk.write(&save),
                Effect::Send { message, .. } => sent.push(message),
                Effect::Event(event) => self.events.push(event),
                _ => {}
            }
        }
        Ok(sent)
    }

    /// Passes a message or a timeout to the server, and returns the reply. An AppendEntries is split into one message
    /// per term of its entries, so after an error its earlier parts may have taken effect.
    pub(crate) fn receive(&mut self, action: &Action, payloads: &[Payload]) -> Result<Option<Message>, Rejected> {
        let mut reply = None;
        for input in inputs(self.id(), action, payloads) {
            reply = self.input(input)?.into_iter().find(|sent| reply_of(sent).is_some());
            if reply.as_ref().and_then(reply_of).is_none_or(|reply| !reply.ok) {
                break;
            }
        }
        Ok(reply)
    }
}

fn inputs(to: ServerId, action: &Action, payloads: &[Payload]) -> Vec<Input> {
    let append_reply = |outcome| vec![Body::AppendEntriesReply { outcome, round: Round::ZERO }];
    let (from, term, bodies) = match *action {
        Action::AppendEntries { from, term, prev_log_index, prev_log_term, ref entries, leader_commit } => {
            (from, term, split_append(prev_log_index, prev_log_term, &entries_of(entries, payloads), leader_commit))
        }
        Action::RequestVote { from, term, last_log_index, last_log_term } => {
            let (last_log_index, last_log_term) = (Index(last_log_index.into()), Term(last_log_term.into()));
            (from, term, vec![Body::RequestVote { leadership_transfer: false, last_log_index, last_log_term }])
        }
        Action::Vote { from, term, granted } => (from, term, vec![Body::RequestVoteReply { vote_granted: granted }]),
        Action::Success { from, term, match_index } => {
            (from, term, append_reply(AppendOutcome::Success { match_index: Index(match_index.into()) }))
        }
        // Figure 2's `success = false` carries only a term. `StaleTerm` is the outcome that has no further data either.
        Action::Failure { from, term } => (from, term, append_reply(AppendOutcome::StaleTerm)),
        Action::TimesOut => return vec![Input::TimeOut],
        Action::Restarts | Action::Repairs { .. } => return Vec::new(),
    };
    let message = |body| Input::Receive(Message { from: ServerId(from), to, term: Term(term.into()), body });
    bodies.into_iter().map(message).collect()
}

/// Splits an append into one message per term, as raft-core requires. Only the last message carries leaderCommit, so
/// that the server commits once.
fn split_append(mut prev_index: u32, mut prev_term: u32, mut entries: &[Entry], leader_commit: u32) -> Vec<Body> {
    let mut parts = Vec::new();
    loop {
        let term = entries.first().map_or(Term::ZERO, |entry| entry.term);
        let part;
        (part, entries) = entries.split_at(entries.iter().take_while(|next| next.term == term).count());
        parts.push(Body::AppendEntries {
            prev_log_index: Index(prev_index.into()),
            prev_log_term: Term(prev_term.into()),
            entries: Entries::new(term, part.iter().map(|entry| entry.payload.clone())),
            leader_commit: Index(if entries.is_empty() { leader_commit.into() } else { 0 }),
            round: Round::ZERO,
        });
        if entries.is_empty() {
            return parts;
        }
        (prev_index, prev_term) = (prev_index.saturating_add(part.len() as u32), term.0 as u32);
    }
}
