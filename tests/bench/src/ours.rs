//! The driver for raft-core.
//!
//! A single command is proposed with [`Input::Propose`], and several with [`Input::ProposeBatch`].

use std::ops::Range;

use raft_core::{
    Command, Configuration, Durable, Effect, Effects, Entries, Input, Message, Options, Payload, Server, ServerId, Time,
};

use crate::cluster::{Cluster, Network, Tally};

/// A cluster of raft-core servers.
///
/// Saves complete immediately, and the server's own log is the only copy, as for the other contenders. With
/// `reports_saves`, the servers get `Input::Saved`. Otherwise they use `Effects::saved_at_once`.
#[derive(Debug)]
pub(crate) struct Ours {
    servers: Vec<Server>,
    /// One reused effect buffer for all servers, with events disabled.
    effects: Effects,
    reports_saves: bool,
    now: Time,
    network: Network<Message>,
    tally: Tally,
    commands: Vec<Command>,
}

impl Ours {
    pub(crate) fn start(servers: usize, eager_commit: bool, reports_saves: bool) -> Self {
        let options = Options { eager_commit, ..Options::default() };
        let ids = (1..).take(servers).map(ServerId);
        let configuration = Configuration::of_voters(ids.clone()).expect("each id stands once");
        let start = |id| Server::start(id, configuration.clone(), options.clone(), Durable::default(), Time::ZERO, 0);
        let mut cluster = Self {
            servers: ids.map(|id| start(id).expect("the defaults are valid")).collect(),
            effects: if reports_saves { Effects::new() } else { Effects::new().saved_at_once() },
            reports_saves,
            now: Time::ZERO,
            network: Network::new(servers),
            tally: Tally::new(servers),
            commands: Vec::new(),
        };
        cluster.step(0, Input::TimeOut);
        cluster.carry_out(0);
        cluster.settle();
        cluster.heartbeat();
        cluster.settle();
        assert!(cluster.servers[0].is_leader());
        cluster
    }

    fn step(&mut self, at: usize, input: Input) {
        self.servers[at].step(self.now, input, &mut self.effects).expect("nothing is wrong with the input");
    }

    /// Performs the effects of the steps since the last call.
    fn carry_out(&mut self, at: usize) {
        if self.reports_saves {
            return self.carry_out_and_report(at);
        }
        for effect in self.effects.drain() {
            if let Effect::Apply { entries, .. } = &effect {
                self.tally.apply_all(at, entries);
            }
            if let Effect::Send { message, .. } = effect {
                self.network.send(message.to.0 as usize - 1, message, &mut self.tally);
            }
        }
    }

    /// Like `carry_out`, but also reports completed saves. A shared loop would add about 100 instructions per entry to
    /// the variant without reports.
    fn carry_out_and_report(&mut self, at: usize) {
        while !self.effects.as_slice().is_empty() {
            let mut saved = None;
            for effect in self.effects.drain() {
                match &effect {
                    // Reporting the last save's number covers all earlier saves.
                    Effect::Save(save) => saved = Some(save.number),
                    Effect::Apply { entries, .. } => self.tally.apply_all(at, entries),
                    _ => {}
                }
                // Queueing the message early is safe, because no server receives it before the save is reported below.
                if let Effect::Send { message, .. } = effect {
                    self.network.send(message.to.0 as usize - 1, message, &mut self.tally);
                }
            }
            if let Some(saved) = saved {
                self.step(at, Input::Saved(saved));
            }
        }
    }
}

impl Tally {
    /// Applies the commands among `entries` on server `at`.
    #[inline]
    fn apply_all(&mut self, at: usize, entries: &Entries) {
        for payload in entries.payloads() {
            if let Payload::Command(command) = payload {
                self.apply(at, command.bytes());
            }
        }
    }
}

impl Cluster for Ours {
    fn prepare(&mut self, commands: &[Vec<u8>]) {
        self.commands = commands.iter().map(|bytes| Command::from(bytes.as_slice())).collect();
    }

    fn propose(&mut self, which: Range<usize>) {
        let input = match &self.commands[which] {
            [command] => Input::Propose(command.clone()),
            commands => Input::ProposeBatch(commands.to_vec()),
        };
        self.step(0, input);
        self.carry_out(0);
    }

    fn turn(&mut self, at: usize) {
        while let Some(message) = self.network.next(at) {
            self.step(at, Input::Receive(message));
        }
        self.carry_out(at);
    }

    fn heartbeat(&mut self) {
        self.now = self.servers[0].next_wake_up();
        self.step(0, Input::WakeUp);
        self.carry_out(0);
    }

    fn waiting(&self, at: usize) -> bool {
        self.network.waiting(at)
    }

    fn tally(&mut self) -> &mut Tally {
        &mut self.tally
    }
}
