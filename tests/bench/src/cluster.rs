//! The interface for every compared library: a few servers in one thread, on a network without losses or delays.

use std::collections::VecDeque;
use std::hint::black_box;
use std::ops::Range;

/// A few servers of one library, with storage in memory. The first server is the leader.
///
/// An implementation does all per-entry work of a real driver: it delivers messages, writes to the library's in-memory
/// storage, and applies committed entries on every server.
pub trait Cluster {
    /// Converts the commands to the library's type, as shared handles if it supports them. This is not measured.
    fn prepare(&mut self, commands: &[Vec<u8>]);

    /// Proposes a range of the prepared commands to the leader, and queues the leader's messages without delivering
    /// them.
    fn propose(&mut self, which: Range<usize>);

    /// Delivers all queued messages to server `at` in order, then performs the work that the server requests.
    fn turn(&mut self, at: usize);

    /// Makes the leader send heartbeats, from which followers learn the commit index.
    fn heartbeat(&mut self);

    /// Whether a message is queued for server `at`.
    fn waiting(&self, at: usize) -> bool;

    /// The cluster's counters.
    fn tally(&mut self) -> &mut Tally;

    /// Delivers each server's queued messages in turn, until no message is in flight.
    fn settle(&mut self) {
        let servers = self.tally().applied.len();
        let (mut at, mut quiet) = (0, 0);
        while quiet < servers {
            if self.waiting(at) {
                self.turn(at);
                quiet = 0;
            } else {
                quiet += 1;
            }
            at = if at + 1 < servers { at + 1 } else { 0 };
        }
    }
}

/// The counters of a running cluster.
#[derive(Debug)]
pub struct Tally {
    /// The number of messages sent between servers.
    pub messages: u64,
    /// The number of commands that each server has applied.
    pub applied: Vec<usize>,
    /// The commands that each server has applied, if [`Self::record`] was called.
    pub record: Option<Vec<Vec<Vec<u8>>>>,
}

impl Tally {
    pub(crate) fn new(servers: usize) -> Self {
        Self { messages: 0, applied: vec![0; servers], record: None }
    }

    /// Starts recording the applied commands.
    pub fn record(&mut self) {
        self.record = Some(vec![Vec::new(); self.applied.len()]);
    }

    /// Applies a command on server `at`. The state machine only counts the command, and records it on request.
    pub(crate) fn apply(&mut self, at: usize, command: &[u8]) {
        self.applied[at] += 1;
        black_box(command);
        if let Some(record) = &mut self.record {
            record[at].push(command.to_vec());
        }
    }
}

/// The messages in flight, in one queue per receiver.
#[derive(Debug)]
pub(crate) struct Network<M> {
    inboxes: Vec<VecDeque<M>>,
}

impl<M> Network<M> {
    pub(crate) fn new(servers: usize) -> Self {
        Self { inboxes: (0..servers).map(|_| VecDeque::new()).collect() }
    }

    pub(crate) fn send(&mut self, to: usize, message: M, tally: &mut Tally) {
        tally.messages += 1;
        self.inboxes[to].push_back(message);
    }

    pub(crate) fn next(&mut self, at: usize) -> Option<M> {
        self.inboxes[at].pop_front()
    }

    pub(crate) fn waiting(&self, at: usize) -> bool {
        !self.inboxes[at].is_empty()
    }
}
