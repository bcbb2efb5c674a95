//! The cost of reads that wait at the same time, on three servers of raft-core.

use std::collections::VecDeque;

use raft_core::{Configuration, Durable, Effect, Effects, Input, Message, Options, ReadId, Server, ServerId, Time};

use crate::clock::thread_cpu_ns;

const LEADER: ServerId = ServerId(1);
const FOLLOWER: ServerId = ServerId(2);

/// Where reads are requested, and what they wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReadCase {
    /// The reads wait at the leader for a round of heartbeats.
    Leader,
    /// The reads wait at a follower for the leader's reply.
    Follower,
    /// The reads wait at a follower, first for the leader's replies (in reverse order), then for their index to commit.
    LaggingFollower,
}

impl ReadCase {
    /// All cases, in the order of the table.
    pub const ALL: [Self; 3] = [Self::Leader, Self::Follower, Self::LaggingFollower];

    /// The name of the case's row.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Leader => "at the leader",
            Self::Follower => "at a follower",
            Self::LaggingFollower => "at a lagging follower, replies reversed",
        }
    }

    /// The CPU time in nanoseconds from the first of `count` requests to the last answer.
    ///
    /// # Panics
    /// When a read stays unanswered.
    pub fn cpu_ns(self, count: u64) -> u64 {
        let mut cluster = Cluster::elected();
        let start = thread_cpu_ns();
        let reader = if self == Self::Leader { LEADER } else { FOLLOWER };
        (0..count).for_each(|read| cluster.step(reader, Input::Read(ReadId(read))));
        if self == Self::LaggingFollower {
            cluster.step(LEADER, Input::Propose("x".into()));
            // The leader commits the entry with the other follower's help, and only then receives the read requests.
            cluster.deliver(|message| message.from != FOLLOWER && message.to != FOLLOWER);
            cluster.deliver(|message| message.to != FOLLOWER);
            cluster.network.make_contiguous().reverse();
        }
        cluster.deliver(|_| true);
        let elapsed = thread_cpu_ns() - start;
        assert_eq!(cluster.answered, count);
        elapsed
    }
}

struct Cluster {
    servers: Vec<Server>,
    effects: Effects,
    network: VecDeque<Message>,
    answered: u64,
}

impl Cluster {
    fn elected() -> Self {
        let ids = [1, 2, 3].map(ServerId);
        let members = Configuration::of_voters(ids).expect("the ids differ");
        let start = |id| Server::start(id, members.clone(), Options::default(), Durable::default(), Time::ZERO, 0);
        let servers = ids.map(|id| start(id).expect("the defaults are valid")).into();
        let mut cluster =
            Self { servers, effects: Effects::new().saved_at_once(), network: VecDeque::new(), answered: 0 };
        for input in [Input::TimeOut, Input::Heartbeat] {
            cluster.step(LEADER, input);
            cluster.deliver(|_| true);
        }
        cluster
    }

    fn step(&mut self, id: ServerId, input: Input) {
        let server = &mut self.servers[id.0 as usize - 1];
        server.step(Time::ZERO, input, &mut self.effects).expect("the input is valid");
        // An event loop asks for the next deadline after every step.
        std::hint::black_box(server.next_wake_up());
        for effect in self.effects.drain() {
            match effect {
                Effect::Send { message, .. } => self.network.push_back(message),
                Effect::ReadReady { .. } => self.answered += 1,
                _ => {}
            }
        }
    }

    /// Delivers the selected messages, including new ones. The others stay in flight.
    fn deliver(&mut self, is_selected: impl Fn(&Message) -> bool) {
        let mut delayed = VecDeque::new();
        while let Some(message) = self.network.pop_front() {
            if is_selected(&message) {
                self.step(message.to, Input::Receive(message));
            } else {
                delayed.push_back(message);
            }
        }
        self.network = delayed;
    }
}
