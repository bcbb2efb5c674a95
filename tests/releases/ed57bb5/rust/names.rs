//! Mentions every name that raft-core and raft-sim had in public.
#![allow(unused_imports)]

use raft_core::random::{draw, draw_between, draw_on, scaled};
use raft_core::{
    AppendOutcome, AppendRefusal, Body, CatchUp, CatchingUp, Change, Command, CommitReason, Configuration, Durable,
    Effect, Effects, ElectionTimer, Entries, Entry, EntryId, Event, Flow, Ignored, Index, Input, InvalidConfiguration,
    InvalidOptions, InvalidStanding, InvalidStart, Leading, Log, LogWrite, Majority, Members, Message,
    NewConfiguration, Options, Payload, Progress, ReadFailure, ReadId, Rejected, Role, RoleName, Round, Rule, RuleSet,
    Save, SaveNumber, Section, Server, ServerId, Snapshot, SnapshotOutcome, Standing, StandingRole, StepDown, Tally,
    Term, Time, TimerReset, Transfer, VoteRefusal, Votes, at_least_as_up_to_date,
};

mod sim {
    use raft_sim::explore::{
        Action, Ask, Bounds, Ended, Epoch, Exhaustive, Expanded, Expression, Found, Goal, Ground, Kind, Level,
        NamedGoal, On, Pieces, Search, Shares, Shortened, Shrunk, Sign, SmallWorld, Story, Strategy, Tally, Watch,
        Weights, shorten,
    };
    use raft_sim::faults::{Intensities, random_inputs};
    use raft_sim::plain::{Meter, Text, Tree, Unwritable, Wrong};
    use raft_sim::plans::{Lived, Plan, Planned};
    use raft_sim::trace::{
        Begin, Checked, Evidence, Fact, Header, LeftOut, Limits, Line, LogEntry, Moments, Observed, OnDisk, OnError,
        Reader, ServerRole, ServerState, TraceError, VERSION, Verdict, read,
    };
    use raft_sim::{
        ANSWER_WITHIN_US, Advanced, Aspect, BACKLOG_MAX, Bookmark, BranchView, Calm, ClientLoop, ClientOperation,
        Clock, Crossing, Difference, Disk, Fate, Fingerprint, Flap, Happening, History, HistoryError, IN_FLIGHT_MAX,
        InFlight, Initial, InitialEntry, InitialKind, InitialMembers, InitialMessage, InitialRole, InitialRun,
        InitialServer, InitialSnapshot, Input, InputError, InvalidInput, Label, Linearizability, Link, Loss, Mark,
        Moment, NoRead, Node, Operation, OperationKind, Page, Position, Progress, Property, READ_MARK, RECORDS_KEPT,
        ReadsBy, Reason, Record, Retry, SEEN_AFTER_END_US, Scenario, ScenarioError, ServerDifference, ShortMap, Stage,
        Stall, Stops, Store, TimedInput, VALUE_BYTES_MAX, VALUE_CHARS_MAX, Violation, WAITING_MAX, WHOLE_WAY, Wall,
        Wanted, World, WorldOptions, crossing,
    };
}

#[test]
fn public_types_keep_their_traits() {
    // What programs rest on without saying so: threads, errors, printing.
    fn shared<T: Send + Sync + Clone + std::fmt::Debug + 'static>() {}
    fn error<T: std::error::Error + Send + Sync + 'static>() {}
    shared::<Server>();
    shared::<Effect>();
    shared::<Input>();
    shared::<Durable>();
    shared::<raft_sim::Scenario>();
    shared::<raft_sim::Input>();
    error::<Rejected>();
    error::<InvalidStart>();
    error::<InvalidOptions>();
    error::<InvalidConfiguration>();
    error::<raft_sim::ScenarioError>();
    error::<raft_sim::InputError>();
    error::<raft_sim::HistoryError>();
    error::<raft_sim::trace::TraceError>();
}
