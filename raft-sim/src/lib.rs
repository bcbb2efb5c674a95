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
#![forbid(unsafe_code)]

#[cfg(feature = "cluster")]
pub use raft_sim_hosted::cluster;
#[cfg(feature = "hosted")]
pub use raft_sim_hosted::hosted;
#[cfg(feature = "figure")]
pub use raft_sim_teaching::figure;
#[cfg(feature = "lesson")]
pub use raft_sim_teaching::lesson;
#[cfg(feature = "solve")]
pub use raft_sim_teaching::solve;
#[cfg(feature = "trace")]
pub use raft_sim_trace::{recording, trace};
// Listed by name, because a glob import would also export the module `internal`.
pub use raft_sim_world::{
    ANSWER_WITHIN_US, Advanced, Aspect, BACKLOG_MAX, Bookmark, BranchView, ClientLoop, ClientOperation, Clock,
    Conclusion, Crossing, Difference, Disk, EventKind, Examined, ExcessTraffic, Expectation, ExpectationResult,
    ExpectationStatus, Fate, Fingerprint, Flap, HELD_TIMER_US_MIN, Harm, HarmKind, History, HistoryError,
    IN_FLIGHT_MAX, InFlight, Initial, InitialEntry, InitialKind, InitialMembers, InitialMessage, InitialRole,
    InitialRun, InitialServer, InitialSnapshot, Input, InputError, InvalidInput, Linearizability, Link, Loss, Mark,
    MessageInfo, Moment, Need, Node, Operation, OperationKind, Page, Position, Progress, Property, QuietPeriod,
    READ_MARK, RECORDS_KEPT, ReadError, ReadsBy, Reason, Record, RefusedInput, RequestMessage, RequestStatus, Retry,
    SEEN_AFTER_END_US, Scenario, ScenarioError, ScenarioFile, ServerDifference, Severity, SortedMap, Stage, Stall,
    Stops, Store, Subject, TimedInput, TimelineMark, UnansweredRequests, UserRequest, VALUE_BYTES_MAX, VALUE_CHARS_MAX,
    Violation, ViolationKind, WAITING_MAX, WHOLE_WAY, Wall, Wanted, World, WorldOptions, crossing, scenes,
};
pub use raft_sim_world::{explore, format, partition, progress, reading, soak};
