//! Mentions the public items, functions, fields and variants that this release added. The test is that it compiles.
//! A pattern without `..` or `_` is exhaustive, as a program may write it for a type without `#[non_exhaustive]`.
#![allow(dead_code, unused_imports, unused_variables)]

/// The type has these functions and constants.
macro_rules! associated {
    ($type:ty: $($name:ident)+) => { $(let _ = <$type>::$name;)+ };
}

/// These patterns cover the type, which they call `T`.
macro_rules! patterns {
    ($type:ty: $($pattern:pat),+) => {{
        type T = $type;
        let _ = |value: &T| match value { $($pattern => {})+ };
    }};
}

struct NoGuest;

impl raft_sim::hosted::Guest for NoGuest {
    fn exchange(&mut self, line: &str) -> Result<String, raft_sim::hosted::ProgramError> {
        unimplemented!()
    }
}

fn raft_core() {
    use raft_core::{Limits, Server};
    patterns! { Limits:
        T { uncommitted_bytes_max, tail_entries, tail_bytes_max, snapshot_chunks_ahead, heartbeats_repeat_data, .. }
    }
    associated! { Server: with_quorum_sizes }
}

fn raft_sim() {
    use raft_sim::{
        ExcessTraffic, Harm, HarmKind, History, RequestMessage, RequestStatus, Scenario, Severity, UserRequest, World,
    };
    associated! { ExcessTraffic: FACTOR_MAX }
    patterns! { ExcessTraffic: T { at, leader, follower, sent_bytes, lacked_bytes, .. } }
    associated! { Harm: severity }
    patterns! { Harm: T { at, kind, .. } }
    patterns! { HarmKind:
        T::LostWrite { command, index, acknowledged_by, leader, instead }, T::StaleRead { key, value, acknowledged },
        T::AppliedTwice { server, command }, T::DifferentCommands { index, servers, commands },
        T::WentBack { server, command }, T::TwoLeaders { term, servers }, _
    }
    associated! { History: play_on }
    patterns! { RequestMessage: T::Request, T::Answer, T::Refusal, _ }
    patterns! { RequestStatus: T::Waiting, T::Answered, T::Unknown, _ }
    associated! { Scenario: VERSION_MAX }
    patterns! { Severity: T::Leaders, T::Data, T::Client }
    patterns! { UserRequest:
        T { client, sequence, text, reads, status, value, message, server, leader, sent_us, arrives_us, .. }
    }
    associated! { World: obstacles judge_harm harm check_traffic excess_traffic user_requests }
}

fn explore() {
    use raft_sim::explore::{
        Consequence, EntryName, Goal, HarmEpoch, HarmStory, HarmfulRun, LateMessage, NarratedRun, Opening, Search,
        StoryStep,
    };
    patterns! { Consequence:
        T::Wins { server, term, voters, refusers }, T::KeepsLeading { server, term },
        T::Stores { servers, entries, lost }, T::InstallsSnapshot { server }, T::Forgets { server, term, vote },
        T::Commits { server, entries }, T::Acknowledges { server, commands },
        T::Diverges { server, command, other, instead_of }, T::Answers { server, key, value },
        T::TimesOut { server, count }, T::RefusesVote { server, candidate, reason },
        T::RefusesAppend { server, outdated }, T::StaysCandidate { server, leader }, T::StepsDown { server },
        T::Withholds { server }, T::NotLeader { server }, T::AlreadyLeads { server }, T::Declines { server },
        T::NoMessage, T::Served { command, ms }, T::Waits { command, ms }, T::NoTimer { server, name },
        T::NothingToCompact { server }, T::DeniesVote { server, candidate }, T::AnswerDelayed { server },
        T::CrashesBetweenSaves { server }, T::Fails { server }, _
    }
    patterns! { EntryName: T::Command { text }, T::Voters, T::Noop { term }, _ }
    associated! { Goal: parse_among }
    patterns! { HarmEpoch: T { number, runs, moves, found, .. } }
    associated! { HarmStory: shortest }
    patterns! { HarmStory: T { scenario, steps, harm, .. } }
    patterns! { HarmfulRun: T { harm, .. } }
    patterns! { LateMessage:
        T::VoteRequest, T::VoteReply, T::Append, T::AppendReply, T::Snapshot, T::SnapshotReply, T::Other, _
    }
    associated! { NarratedRun: of_script of_scenario }
    patterns! { NarratedRun: T { scenario, steps, harm, .. } }
    patterns! { Opening:
        T::Election { server, term, voters }, T::Heartbeat { server, receivers }, T::Write { server, command },
        T::Read { server }, T::Restart { server }, T::Snapshot { server }, T::Late { server, message, from, term },
        T::SetVoters { server, voters }, T::Transfer { server, to }, T::SetClock { server, percent }, T::Wait { ms },
        T::Crash { server }, T::Isolate { servers }, T::Heal, T::Request { command }, T::Timer { server, name },
        T::Quiet, _
    }
    associated! { Search: harm_epoch }
    patterns! { StoryStep: T { at, opening, consequences, violates, .. } }
}

fn figure() {
    use raft_sim::figure::{
        Action, Arrow, ArrowKind, COMMANDS_MAX, Cell, Controls, DURATION_US_MAX, Election, Expected, Figure, Hidden,
        Mistake, Moment, Note, NoteKind, Outline, Picture, Quorums, Request, SCRIPT_VERSION, SERVERS_MAX,
        ServerPicture, Side, Step, Switch, Tag, Timeout, Timer, View,
    };
    patterns! { Action: T::CrashLeader, T::Toggle(_), T::Write, T::Destroy, T::Wall(_), _ }
    patterns! { Arrow: T { kind, from, to, term, sent_us, arrives_us, lost_us, text, index, previous, repairs, .. } }
    patterns! { ArrowKind:
        T::AskVote, T::Vote, T::Append, T::Snapshot, T::Check, T::Transfer, T::Ack, T::Refusal, T::Heartbeat,
        T::HeartbeatReply, T::Request, T::Answer, _
    }
    patterns! { Cell: T { index, term, text, committed, .. } }
    patterns! { Controls:
        T { steps, time, crash_leader, crash, write, destroy, wall, timeout, write_quorum, election_quorum, rule,
        compare, .. }
    }
    patterns! { Election: T { term, timers, winner, .. } }
    patterns! { Expected:
        T::OneOf, T::Number, T::Server, T::Like, T::Rule, T::FewerCommands, T::FewerControls, T::ShorterRun,
        T::ShorterValue, T::FewerServers, T::Without, T::With, T::Steps, T::RunningTimers, T::Leader, T::NonLeader,
        T::Running, T::Crashed, T::Change, T::PossibleLogs, T::Valid, _
    }
    associated! { Figure:
        new outline moment scenario restart go_to go_to_step act settle demonstrate go_to_telling_moment
    }
    patterns! { Hidden: T { terms, timers, logs, leader, .. } }
    associated! { Mistake: of_field }
    patterns! { Mistake: T { attribute, found, expected, detail, .. } }
    patterns! { Moment: T { at_us, wall, pictures, .. } }
    patterns! { Note: T { kind, at_us, server, number, copies, .. } }
    patterns! { NoteKind:
        T::Crashed, T::Restarted, T::Candidate, T::Elected, T::Committed, T::Write, T::Cut, T::Healed, _
    }
    patterns! { Outline:
        T { view, controls, starts_without_rule, is_live, moves, autoplay, hidden, quorums, first_us, last_us, steps,
        first_step, telling_step, columns, shows_terms, shows_next_index, harm, .. }
    }
    patterns! { Picture:
        T { servers, cuts, sides, arrows, notes, elections, request, acknowledged, has_quorum, violated, lost, harm, ..
        }
    }
    patterns! { Quorums: T { write, election, shared, .. } }
    patterns! { Request: T { text, server, answer, .. } }
    patterns! { ServerPicture:
        T { id, role, term, votes, voted_for, next_index, timer, snapshot, log, could_overwrite, .. }
    }
    patterns! { Side: T { running, is_quorum, has_leader, .. } }
    patterns! { Step: T { at_us, events, name, note, .. } }
    associated! { Switch: name }
    patterns! { Switch: T::Rule(_), T::NoOp, T::Sessions, _ }
    associated! { Tag: new source }
    patterns! { Tag: T { attributes, scenario, timeout_ms, .. } }
    patterns! { Timeout: T { min_ms, max_ms, ms, .. } }
    patterns! { Timer: T { server, started_us, deadline_us, ended_us, fired, .. } }
    patterns! { View: T::Cluster, T::Logs, T::Sequence, T::Timers, T::Overlap, _ }
}

fn hosted() {
    use raft_sim::hosted::{
        Action, Failure, HARM_RUNS, Handlers, HarmSearch, HarmfulRun, Lapse, Mark, PassNote, Search, StepClue,
        StepNote, Symptom, Workshop,
    };
    patterns! { Action: T::FireTimer { server, name, random }, T::Tear { server, saves }, _ }
    associated! { Failure: likely_cause }
    patterns! { Failure: T { schedule, at, symptom, cause, clue, harm, trace, .. } }
    associated! { Handlers<NoGuest>: set_source }
    patterns! { HarmSearch: T { runs, found, .. } }
    patterns! { HarmfulRun: T { harm, schedule, trace, .. } }
    patterns! { Mark: T { kind, at, server, line, step, calls, clue, .. } }
    patterns! { PassNote: T::NoResetOnGrant, T::ResetOnRefusal, T::ReplyTermIgnored, _ }
    associated! { Search: harm }
    associated! { StepClue: is_cause }
    patterns! { StepClue:
        T::VotesNotCounted { server, term, votes }, T::VoteRefused { server, candidate },
        T::MatchRefused { server, index }, T::MissingHandler { handler }, T::UnknownField { found, expected },
        T::MatchIndexSet { follower, value, index }, T::MatchIndexKept { follower, value, index },
        T::TimerNotReset { server, ms }, T::TermIgnored { server, term, seen }, T::RoleKept { server, term },
        T::VoteKept { server, term, voted_for }, T::VoteNotRecorded { server, candidate },
        T::LeaderNotFollowed { server, leader, term }, T::CandidateWithoutTimer { server },
        T::OldRequestAccepted { server, term, sender_term }, T::OldRequestMovedTimer { server, term, sender_term },
        T::SentWithoutLeading { server, term }, T::WrongField { server, message, field, found, expected },
        T::EntriesShifted { server, index }, T::Unanswered { server, message },
        T::MismatchAccepted { server, index, term }, T::NotStored { server, index },
        T::StoredBeyond { server, index, last }, T::SuffixKept { server, index },
        T::CommitNotFollowed { server, index, commit }, T::NotCommitted { server, index, copies },
        T::SnapshotIgnored { server, index }, T::SnapshotRepeated { server, follower, index },
        T::SnapshotTerm { server, index, found, expected }, T::SuffixDropped { server, index },
        T::CompactionShifted { server, index }, T::NotRestored { server, index },
        T::RestoreNotCounted { server, index }, _
    }
    patterns! { StepNote: T { handler, from, ran, tests, did, values, .. } }
    associated! { Symptom: pattern }
    associated! { Workshop: notes }
}

fn hosted_whatif() {
    use raft_sim::hosted::whatif::{
        Comparison, Difference, Ending, Findings, Measure, RanLine, Side, Story, Verdict, WhatIf, WhatIfSearch,
    };
    patterns! { Comparison: T { verdict, story, cluster, changed, unchanged, difference, .. } }
    patterns! { Difference: T { step, server, changed, unchanged, note, .. } }
    patterns! { Ending:
        T::Harm { harm }, T::Stall { stall, pattern, waited_us }, T::Error { server, text, detail },
        T::Progress { measure, waited_us }, T::NoHarm, _
    }
    patterns! { Findings: T { verdict, runs, assumes_five, comparison, is_final, problem, .. } }
    patterns! { Measure: T::Commit, T::CatchUp, T::Failover, _ }
    patterns! { RanLine: T { line, text, values, result, changes, .. } }
    patterns! { Side: T { schedule, steps, ending, .. } }
    associated! { Story: from_json }
    patterns! { Verdict: T::NoHarmFound, T::Slower, T::Throws, T::Stalls, T::Unsafe, _ }
    associated! { WhatIf<NoGuest>: new compare }
    associated! { WhatIfSearch<NoGuest>: new findings revision advance }
}

fn lesson() {
    use raft_sim::lesson::Cause;
    patterns! { Cause: T::LeaderCrashed { server }, _ }
}

fn progress() {
    use raft_sim::progress::{Obstacle, Pattern, Stall, Timing};
    associated! { Obstacle: kind }
    patterns! { Obstacle:
        T::NoProgress { pattern, timing }, T::PreVoteWithoutCheckQuorum, T::NoLeader { since, duration_us },
        T::TransferAborted { count, to, at }, T::LaggingFollower { server, entries, snapshots_in_loop }, _
    }
    patterns! { Pattern:
        T::Silence, T::Refusals { server, index, count }, T::LeadersReplaced { leaders },
        T::TermsWithoutWinner { terms }, T::NothingSentTo { leader, server }, T::NotApplied { server, commit },
        T::CopiesNotCounted { leader, index }, _
    }
    patterns! { Stall:
        T::NoLeader, T::NoCommit, T::Behind { server, applied, committed }, T::NoCampaign { server, times },
        T::SameTerm { server }, T::Unstable { leaders }, T::Rival { server, leader }, T::NotReplicated { server },
        T::NoSnapshot { server }, _
    }
    patterns! { Timing:
        T::SlowRoundTrip { reply_us, timeout_us }, T::SlowSave { reply_us, timeout_us }, T::SimilarTimeouts, _
    }
}

fn recording() {
    use raft_sim::recording::Recorder;
    associated! { Recorder: growing push_ordered harm leadership_table }
}

fn solve() {
    use raft_sim::solve::{
        Answer, Ask, Ballot, Cell, Delivery, ENTRIES_MAX, EXERCISES_MAX, Exercise, Impossibility, Outcome, Playback,
        Question, Row, RowsError, RowsProblem, SERVERS_MAX, TERM_MAX, TermStep, exercises, format_rows, future,
        impossible_start, logs_after_each_term, parse_rows, playback, solve,
    };
    patterns! { Answer:
        T { possible, winners, fates, ballots, future_leaders, history, needs_later_term, reason, cells, due_to_terms,
        .. }
    }
    patterns! { Ask: T::Possible, T::Winners, T::Certain, T::Doomed }
    patterns! { Ballot: T { server, granted, later_term, longer_log } }
    patterns! { Cell: T { server, index } }
    patterns! { Delivery: T { to, up_to } }
    associated! { Exercise: changed_rows }
    patterns! { Exercise: T { rows, server, other_log } }
    patterns! { Impossibility:
        T::Order { server, term, after }, T::Term { server, term, current }, T::CommitBeyondLog { server, index },
        T::Matching { a, b, term, index, differs }, T::OneStart { a, b, term, in_a, in_b },
        T::CommitConflict { a, b, index }, T::TwoLeaders { a, b, term }, T::LeaderLacksEntry { leader, holder, term },
        T::TooFew { term, need, absent }, T::Branches { term, base, need, branches, left },
        T::Votes { term, base, need, absent, ahead, branches, left }, T::Uncommitted { server, index },
        T::Search { servers }, _
    }
    patterns! { Outcome: T::Survives, T::Lost }
    patterns! { Playback: T { scenario, term_ends_us, rows_us, .. } }
    associated! { Question: draw }
    patterns! { Question: T { ask, rows } }
    associated! { Row: of_log }
    patterns! { Row: T { label, log, term, leader, commit, down } }
    patterns! { RowsError: T { line, found, problem } }
    patterns! { RowsProblem:
        T::NoRows, T::TooLong { at_most }, T::TooManyServers { at_most }, T::TooManyEntries { at_most },
        T::TermRange { at_most }, T::Unexpected, T::Gap, T::PartlyUnknown, T::OneNumber, T::LeaderWithoutTerm,
        T::ServerNumber { servers }, T::ServerTwice, T::HeaderStart, T::HeaderOrLog, T::BlankLine, T::JoinedDigits,
        T::CellsOrRows, _
    }
    patterns! { TermStep: T { term, leader, voters, writes, sends, commits } }
}

fn trace() {
    use raft_sim::trace::{
        Bound, Bounds, ChangeCause, Clock, Clue, Contents, DepartureKind, Ending, Input, LeadershipTable, Loader,
        ReasonKind, Relation, RoundedDuration, RowKind, Statement, TableRow, Totals, Trace, Unpacker,
    };
    patterns! { Bound: T { us, from, to, .. } }
    associated! { Bounds: is_exact }
    patterns! { Bounds: T { at_least, at_most, .. } }
    patterns! { ChangeCause: T::Removed, _ }
    associated! { Clock: measured }
    patterns! { Clue:
        T::NoLeader, T::NewLeader, T::Resigns, T::Connected, T::WrongCluster, T::VoteRefused, T::DiskError, T::NotVoter,
        _
    }
    associated! { Contents: of }
    patterns! { Contents: T::Text, T::Packed, T::Export, T::Other, _ }
    patterns! { DepartureKind: T::KeptConflict { index }, T::FalseAcknowledgement { index }, _ }
    patterns! { Ending: T::Empty, T::Leader, T::Unknown, T::NoLeader, T::Shutdown }
    patterns! { Input: T::File(_), T::Bytes(_), T::Stream(_), _ }
    associated! { LeadershipTable: leaderships }
    patterns! { LeadershipTable:
        T { rows, totals, ending, ends_with_shutdown, has_times, untimed, unordered, only_witness, .. }
    }
    associated! { Loader: skip_rest }
    patterns! { ReasonKind: T::NoLeader, T::WrongCluster, T::VoteRefused, T::DiskError, T::NotVoter, T::Error, _ }
    patterns! { Relation: T::About, T::Under, T::AtLeast, T::AtMost }
    patterns! { RoundedDuration: T { relation, us, text, .. } }
    patterns! { RowKind: T::Elected, T::ElectedEarlier, T::Resumed, T::UnnamedLeader, T::End }
    patterns! { Statement<NoGuest>: T::Led(_, _), _ }
    associated! { TableRow: weight_us }
    patterns! { TableRow:
        T { kind, place, leader, term, inferred, outage, cause_line, bounds, unwatched, length, length_max, .. }
    }
    patterns! { Totals: T { changes, length, length_max, longest_row, is_longest_certain, .. } }
    associated! { Trace: harm has_times has_time leadership_table member_name }
    patterns! { Trace:
        T { format, header, names, member_names, content, assumed, run, runs, lines, lines_used, skipped, skipped_count,
        clock_corrections_us, silent, findings, linearizability, clock, statements, failures, run_names, .. }
    }
    associated! { Unpacker: new add next_file read unread measure }
}
