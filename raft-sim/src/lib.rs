//! A deterministic simulator for [`raft_core`]: virtual time, network, disks, clients, faults and checkers.
//!
//! # How a run flows
//!
//! A [`Scenario`] says everything that a run depends on: how many servers, under which conditions, the seed of all
//! chance, and what is done to them when. A [`World`] lives it. It holds one queue of what is due: a message at the end
//! of its way, a save done by a disk, a server to be woken, a client's question or answer. Taking the next of these,
//! handing it to the server it concerns and carrying out what the server asks in return (save this, send that, apply
//! this entry) is an event; time jumps from one event to the next. [`World::advance`] does that for a span of virtual
//! time, [`World::step_event`] once.
//!
//! People and scripts act by [`Input`]s, between events. Each is recorded with its exact place, the moment and how many
//! events of that very microsecond came before it, so [`World::scenario`] is at any time a scenario that lives the same
//! run again.
//!
//! After each step of a server the checkers look whether the paper's five properties (P Fig. 3), what they rest on, and those
//! of changes of members and of reads still hold ([`Property`]); if not, the run stops with a [`Violation`].
//!
//! # What is deterministic
//!
//! All of it: the same scenario gives the same run to the last bit, natively and in WebAssembly, however it is divided
//! into steps and whether or not anybody observes. [`World::fingerprint`] is 64 bits by which to prove that. There are
//! no floats, no hash maps, no clock but the virtual one, and no shared stream of random numbers: every draw is a hash
//! of what it is for ([`raft_core::random`]), so taking one input or one message away leaves the draws for all
//! others as they were.
//!
//! ```
//! use raft_sim::{Input, Scenario, World};
//! let mut world = World::new(Scenario { seed: 42, ..Scenario::default() })?;
//! world.advance(1_000_000, u64::MAX);
//! world.apply(Input::Propose { value: "color=blue".into(), server: None })?;
//! world.advance(1_000_000, u64::MAX);
//! for node in world.servers() {
//!     assert_eq!(node.store().values()["color"], "blue");
//! }
//!
//! // Replay the run.
//! let mut again = World::new(world.scenario())?;
//! again.advance(2_000_000, u64::MAX);
//! assert_eq!(again.fingerprint(), world.fingerprint());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
#![forbid(unsafe_code)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::expect_used, clippy::panic))]

mod checkers;
mod deprecated;
pub mod explore;
pub mod format;
mod history;
mod scenario;
pub mod soak;
#[cfg(feature = "trace")]
pub mod trace;
mod util;
mod world;

pub use checkers::client_history::Linearizability;
pub use checkers::linearizability::{ClientOperation, OperationKind};
pub use checkers::{Property, Violation};
pub use deprecated::*;
pub use explore::expectations::{ExpectationResult, ExpectationStatus};
pub use history::{
    Aspect, BranchView, Difference, History, HistoryError, Mark, Moment, Reason, ServerDifference, Subject,
    TimelineMark,
};
pub use scenario::bookmarks::{Bookmark, Page};
pub use scenario::client_options::{ClientLoop, ReadsBy};
pub use scenario::file::{Expectation, ScenarioFile};
pub use scenario::geometry::{Crossing, Position, Stage, Stops, WHOLE_WAY, Wall, crossing};
pub use scenario::initial::{
    Initial, InitialEntry, InitialKind, InitialMembers, InitialMessage, InitialRole, InitialRun, InitialServer,
    InitialSnapshot,
};
pub use scenario::input::{Input, TimedInput, VALUE_CHARS_MAX};
pub use scenario::input_error::{InputError, InvalidInput};
pub use scenario::{Scenario, ScenarioError, WorldOptions};
pub use soak::liveness::{Progress, QuietPeriod, Stall};
pub use util::fingerprint::Fingerprint;
pub use util::kv_store::{Operation, READ_MARK, Store, VALUE_BYTES_MAX, Wanted};
pub use util::sorted_map::SortedMap;
pub use world::World;
pub use world::clients::{ANSWER_WITHIN_US, WAITING_MAX};
pub use world::clock::Clock;
pub use world::disk::Disk;
pub use world::event_loop::Advanced;
pub use world::inbox::BACKLOG_MAX;
pub use world::journal::RECORDS_KEPT;
pub use world::network::{Fate, Flap, IN_FLIGHT_MAX, InFlight, Link, SEEN_AFTER_END_US};
pub use world::node::Node;
pub use world::record::{EventKind, Loss, MessageInfo, ReadError, Record, Retry};
pub use world::unfinished::{RefusedInput, UnansweredRequests};
