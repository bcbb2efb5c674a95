//! A deterministic simulator for [`raft_core`]: virtual time, network, disks, clients, faults and checkers.
//!
//! # Runs
//!
//! A [`Scenario`] defines a run: servers, options, seed and timed inputs. A [`World`] runs it with one queue of events:
//! message arrivals, completed saves, timers, and client requests and answers. Each event is passed to its server, whose
//! effects are then executed. Time jumps from one event to the next. [`World::advance`] runs for a span of virtual time,
//! and [`World::step_event`] for one event.
//!
//! An [`Input`] acts between events. It is recorded with its microsecond and the number of earlier events in that
//! microsecond, so [`World::scenario`] always replays the same run.
//!
//! The checkers run after every step of a server. They cover the paper's five properties (P Fig. 3), their supporting
//! invariants, membership and reads ([`Property`]). A [`Violation`] stops the run.
//!
//! # Determinism
//!
//! The same scenario gives a bit-identical run, natively and in WebAssembly, regardless of step sizes and event recording.
//! Compare runs with the 64-bit [`World::fingerprint`]. No step of a run depends on floats, the order of a hash map, the
//! system clock or a shared random stream. Every draw is a hash of its purpose ([`raft_core::random`]), so removing one
//! input or message does not change unrelated draws.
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
#[cfg(feature = "cluster")]
pub mod cluster;
mod deprecated;
pub mod explore;
#[cfg(feature = "figure")]
pub mod figure;
pub mod format;
mod history;
#[cfg(feature = "hosted")]
pub mod hosted;
#[cfg(feature = "lesson")]
pub mod lesson;
mod net;
pub mod partition;
#[cfg(feature = "trace")]
pub mod progress;
#[cfg(feature = "trace")]
pub mod recording;
mod scenario;
pub mod soak;
#[cfg(feature = "solve")]
pub mod solve;
#[cfg(feature = "harm")]
mod story;
#[cfg(feature = "trace")]
pub mod trace;
mod trace_format;
mod util;
mod world;

pub use checkers::client_history::Linearizability;
pub use checkers::client_history::recent::{RequestMessage, RequestStatus, UserRequest};
#[cfg(feature = "harm")]
pub use checkers::harm::{Harm, HarmKind, Severity};
pub use checkers::linearizability::{ClientOperation, OperationKind};
pub use checkers::{Conclusion, Property, Violation, ViolationKind};
pub use deprecated::*;
pub use explore::expectations::{ExpectationResult, ExpectationStatus};
pub use history::{
    Aspect, BranchView, Difference, History, HistoryError, Mark, Moment, Reason, ServerDifference, Subject,
    TimelineMark,
};
pub use net::clock::Clock;
pub use net::{Fate, Flap, IN_FLIGHT_MAX, InFlight, Link, MessageInfo, SEEN_AFTER_END_US};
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
pub use scenario::{Scenario, ScenarioError, WorldOptions, scenes};
pub use soak::liveness::{Progress, QuietPeriod, Stall};
pub use util::fingerprint::Fingerprint;
pub use util::kv_store::{Operation, READ_MARK, Store, VALUE_BYTES_MAX, Wanted};
pub use util::sorted_map::SortedMap;
pub use world::World;
pub use world::clients::{ANSWER_WITHIN_US, WAITING_MAX};
pub use world::disk::Disk;
pub use world::event_loop::Advanced;
pub use world::inbox::BACKLOG_MAX;
pub use world::journal::RECORDS_KEPT;
pub use world::node::{HELD_TIMER_US_MIN, Node};
pub use world::record::{EventKind, Loss, ReadError, Record, Retry};
#[cfg(feature = "trace")]
pub use world::traffic::ExcessTraffic;
pub use world::unfinished::{RefusedInput, UnansweredRequests};
