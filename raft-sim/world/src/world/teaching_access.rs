//! The access that figures and lessons need beyond the public API. The fields of a world stay private to this crate.

use std::borrow::Cow;
use std::num::NonZeroU8;
use std::sync::Arc;

use raft_core::{Configuration, Server};

use crate::net::InFlight;
use crate::scenario::input::{Input, TimedInput};
use crate::scenario::input_error::InputError;
use crate::world::World;
use crate::world::node::Node;

#[doc(hidden)]
impl World {
    /// The configuration at the start of the logs.
    pub const fn first_configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// The running server of a node, or the one that a restart would give. `None` if it cannot start from its disk.
    pub fn running_or_restarted<'a>(&self, node: &'a Node) -> Option<Cow<'a, Server>> {
        let restarted = || self.start(node.id, node.incarnation, node.durable().clone(), self.now).ok();
        node.server().map(Cow::Borrowed).or_else(|| restarted().map(Cow::Owned))
    }

    /// Like [`messages`](Self::messages), without those that have just ended.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.network.in_flight()
    }

    /// Whether a server has a read that it has not answered.
    pub fn has_pending_reads(&self) -> bool {
        !self.reads.is_empty()
    }

    /// The value of the latest answered read.
    pub fn last_read(&self) -> Option<&str> {
        self.last_read.as_deref()
    }

    /// The sizes of the quorums that commit and that elect, unless they are majorities.
    pub const fn quorum_sizes(&self) -> Option<[NonZeroU8; 2]> {
        self.quorum_sizes
    }

    /// The error of the refused input that has this event record.
    pub fn input_error(&self, record: u64) -> Option<&InputError> {
        self.journal.input_error(record)
    }

    /// Keeps an input that was just refused in the scenario, so that a replay shows the refusal.
    pub fn keep_refused_input(&mut self, input: Input) {
        let refused = TimedInput { at_us: self.now.0, after_events: self.events_at_now, input };
        Arc::make_mut(&mut self.applied).push(refused);
    }

    /// Lifts the limit on the user's listed requests. The caller then removes the finished ones.
    pub const fn keep_all_user_requests(&mut self) {
        self.history.recent.keeps_all = true;
    }

    /// Removes the user's request at a position of the list.
    pub fn remove_user_request(&mut self, position: usize) {
        self.history.recent.list.remove(position);
    }

    /// Discards the event records so far.
    pub fn discard_records(&mut self) {
        self.journal.discard_records();
    }
}
