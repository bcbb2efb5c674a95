//! A deterministic simulator for `raft_core`: virtual time, network, disks, clients, faults and checkers.
//!
//! # Runs
//!
//! A [`Scenario`] defines a run: servers, options, seed and timed inputs. A [`World`] runs it with one queue of events:
//! message arrivals, completed saves, timers, and client requests and answers. Each event is passed to its server,
//! whose effects are then executed. Time jumps from one event to the next. [`World::advance`] runs for a span of
//! virtual time, and [`World::step_event`] for one event.
//!
//! An [`Input`] acts between events. It is recorded with its microsecond and the number of earlier events in that
//! microsecond, so [`World::scenario`] always replays the same run.
//!
//! The checkers run after every step of a server. They cover the paper's five properties (P Fig. 3), their supporting
//! invariants, membership and reads ([`Property`]). A [`Violation`] stops the run.
//!
//! # Determinism
//!
//! The same scenario gives a bit-identical run, natively and in WebAssembly, regardless of step sizes and event
//! recording. Compare runs with the 64-bit [`World::fingerprint`]. No step of a run depends on floats, the order of a
//! hash map, the system clock or a shared random stream. Each random number is a hash of its purpose
//! (`raft_core::random`), so removing one input or message does not change unrelated random numbers.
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
//!
//! # Stability
//!
//! Semantic versioning covers the items that this documentation shows. The others serve the command `raft-sim` and the
//! page, and may change in any release.
#![forbid(unsafe_code)]

pub use raft_sim_world::{
    Advanced, Conclusion, EventKind, History, HistoryError, Initial, Input, InputError, Moment, Node, Property, Record,
    Scenario, ScenarioError, Store, TimedInput, Violation, ViolationKind, World, WorldOptions,
};

/// Runs with random faults, as in `raft-sim soak`.
///
/// A [`Plan`](soak::Plan) generates a run from a seed. After its faults, the cluster must make progress.
pub mod soak {
    pub use raft_sim_world::soak::profiles::{Plan, Planned, SoakResult};
    #[doc(hidden)]
    pub use raft_sim_world::soak::*;
}

/// Checks the traces of any Raft implementation. `docs/trace.md` in the repository specifies their format.
///
/// [`read`](trace::read) checks a trace with the checkers of a [`World`], and [`World::traced`] writes one.
#[cfg(feature = "trace")]
pub mod trace {
    #[doc(hidden)]
    pub use raft_sim_trace::trace::*;
    pub use raft_sim_trace::trace::{Evidence, Limits, OnError, TraceError, TraceReport, Verdict, read};
}

// The remaining items serve the command and the page.
#[cfg(feature = "cluster")]
#[doc(hidden)]
pub use raft_sim_hosted::cluster;
#[cfg(feature = "hosted")]
#[doc(hidden)]
pub use raft_sim_hosted::hosted;
#[cfg(feature = "figure")]
#[doc(hidden)]
pub use raft_sim_teaching::figure;
#[cfg(feature = "lesson")]
#[doc(hidden)]
pub use raft_sim_teaching::lesson;
#[cfg(feature = "solve")]
#[doc(hidden)]
pub use raft_sim_teaching::solve;
#[cfg(feature = "trace")]
#[doc(hidden)]
pub use raft_sim_trace::recording;
// Listed by name, because a glob import would also export the module `internal`.
#[doc(hidden)]
pub use raft_sim_world::{
    ANSWER_WITHIN_US, Aspect, BACKLOG_MAX, Bookmark, BranchView, ClientLoop, ClientOperation, Clock, Crossing,
    Difference, Disk, Examined, ExcessTraffic, Expectation, ExpectationResult, ExpectationStatus, Fate, Fingerprint,
    Flap, HELD_TIMER_US_MIN, Harm, HarmKind, IN_FLIGHT_MAX, InFlight, InitialEntry, InitialKind, InitialMembers,
    InitialMessage, InitialRole, InitialRun, InitialServer, InitialSnapshot, InvalidInput, Linearizability, Link, Loss,
    Mark, MessageInfo, Need, Operation, OperationKind, Page, Position, Progress, QuietPeriod, READ_MARK, RECORDS_KEPT,
    ReadError, ReadsBy, Reason, RefusedInput, RequestMessage, RequestStatus, Retry, SEEN_AFTER_END_US, ScenarioFile,
    ServerDifference, Severity, SortedMap, Stage, Stall, Stops, Subject, TimelineMark, UnansweredRequests, UserRequest,
    VALUE_BYTES_MAX, VALUE_CHARS_MAX, WAITING_MAX, WHOLE_WAY, Wall, Wanted, crossing, scenes,
};
#[doc(hidden)]
pub use raft_sim_world::{explore, format, partition, progress, reading};

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
