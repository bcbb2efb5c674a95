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

fn raft_core() {
    use raft_core::{Event, InvalidStartState, LeaderState, Limits, Rejected, Server, StartRole, StartState};
    patterns! { InvalidStartState:
        T::CommitIndex { found, at_least, at_most }, T::LeaderCannotBe { leader }, T::VotedForAnother { voted_for },
        T::NotAVoter, T::VoteOfNoVoter { from }, T::VotesEnough
    }
    patterns! { Event: T::FollowerLostEntries { follower, match_index_before }, _ }
    patterns! { Rejected: T::TooMuchUncommitted { found, limit }, _ }
    associated! { Limits: PAPER RECOMMENDED COMMAND_OVERHEAD_BYTES }
    patterns! { Limits: T { uncommitted_bytes_max, tail_entries, snapshot_chunks_ahead, .. } }
    patterns! { LeaderState: T { followers, heartbeat_due, quorum_due, transfer, catching_up, round, .. } }
    associated! { Server: lease_until disabled_rules with_start_state with_limits with_disabled_rules earliest_wake_up }
    patterns! { StartRole: T::Follower { leader }, T::Candidate { votes }, T::Leader }
    patterns! { StartState: T { commit_index, role } }
}

fn raft_sim() {
    use raft_sim::{
        EventKind, Expectation, ExpectationResult, ExpectationStatus, History, InputError, MessageInfo, QuietPeriod,
        ReadError, RefusedInput, ScenarioFile, SortedMap, Subject, TimelineMark, UnansweredRequests, World,
    };
    patterns! { ExpectationResult: T { expectation, status, found, .. } }
    patterns! { ExpectationStatus: T::Met, T::Failed, T::NotReached, _ }
    associated! { History: marks commit_count origin add_refusals simulated_until }
    patterns! { Subject: T::Message(_), T::Vote(_), T::Term(_), T::Role(_), T::Entry(_, _), _ }
    patterns! { TimelineMark: T { kind, moment, manual, record, .. } }
    associated! { Expectation: COUNT_MAX }
    patterns! { Expectation: T { at_us, holds, .. } }
    associated! { ScenarioFile: check judge }
    patterns! { ScenarioFile: T { scenario, expect, .. } }
    associated! { InputError: to_value }
    associated! { QuietPeriod: requires_progress run_through }
    patterns! { QuietPeriod: T { from_us, until_us } }
    associated! { SortedMap<u32, u32>: iter values len is_empty }
    associated! { World:
        run_until is_stopped elections_won connected_voters voters_connected_to_leader inputs_refused
        first_refused_input inputs_not_reached unanswered_requests continue_after_violation
    }
    patterns! { EventKind:
        T::Decision { server, section, event }, T::Sent { label }, T::Duplicated { label, copy_of },
        T::Delivered { label }, T::Lost { label, why }, T::Waits { label }, T::Held { label }, T::Released { label },
        T::LinkTurned { from, to, cut }, T::Blocked { label, wall }, T::Refused { server, from, why },
        T::Crashed { server, written }, T::Restarted { server }, T::ReadAnswered { server, read, key, value, index },
        T::ReadFailed { server, read, key, why }, T::ServerAppeared { server }, T::ChangeAbandoned { server, learner },
        T::LeadershipLost { server, uncertain_from, last }, T::SnapshotUnreadable { server, last_included },
        T::InputApplied { input }, T::InputRefused { input, why },
        T::ClientRequested { client, sequence, server, value, reads },
        T::ClientAnswered { client, sequence, server, value }, T::ClientGaveUp { client, sequence, server },
        T::ClientRetries { client, sequence, server, why }, T::Violated { property }, _
    }
    patterns! { MessageInfo: T { message, from, to, name, term } }
    patterns! { ReadError: T::LeadershipLost, T::TimedOut, T::NotLeader, T::Crashed }
    patterns! { RefusedInput: T { at, kind, reason, .. } }
    patterns! { UnansweredRequests: T { waiting, since, abandoned, .. } }
}

fn raft_sim_explore() {
    use raft_sim::explore::{
        Action, Counterexample, Exhaustive, FeatureSet, IncrementalSearch, MessageSignature, Operand, Replay, Search,
        SearchConfig, SearchRequest, Sentence, Shrunk,
    };
    associated! { Action: sentence }
    associated! { MessageSignature: of likeness }
    patterns! { MessageSignature: T { kind, from, to, term, place, size, more } }
    associated! { SearchConfig: SERVERS_MAX ALL_SERVERS_MAX ACTIONS_MAX DISK_STEPS_MAX plain full for_rule }
    patterns! { SearchConfig: T { servers, spares, options, disk_steps, slow_disks, weights, actions_max } }
    patterns! { Counterexample: T { scenario, property, steps, step_us, ends_us } }
    associated! { Exhaustive: summary }
    patterns! { Operand: T { name, value, .. } }
    associated! { Replay: new continue_after_violation world advance_to holds operands }
    associated! { IncrementalSearch: new advance ended tally violation }
    associated! { FeatureSet: ALL }
    patterns! { FeatureSet: T::Rule, T::Plain, T::Full, T::All }
    associated! { SearchRequest: read_from search }
    patterns! { SearchRequest: T { seed, rules_off, goal, on, servers, spares, actions_max, shares, weights } }
    associated! { Search: config }
    associated! { Shrunk: counterexample described_counterexample }
}

fn raft_sim_format_value() {
    use raft_sim::format::value::{FieldError, SizeLimit, Text, Unwritable, ValueTree};
    patterns! { ValueTree:
        T::Nothing, T::Truth(_), T::Whole(_), T::Fraction(_), T::Text(_), T::List(_), T::Fields(_), T::Other(_)
    }
    patterns! { FieldError: T { field, found, expected } }
    associated! { SizeLimit: FILE_BYTES_MAX LINK_BYTES_MAX DEPTH_MAX for_files for_links count enter leave }
}

fn raft_sim_lesson() {
    use raft_sim::lesson::{
        AnswerText, Clip, Code, Definition, Ending, EndingSource, Grade, Lesson, LessonError, Mode, Outline, PickKind,
        PickRule, PickVerdict, Plan, Point, StepText, Verdict, Way, Work, draft, scene_files,
    };
    associated! { Code: parse }
    patterns! { Code: T { lesson, work, .. } }
    associated! { Work: read_list }
    patterns! { Work: T { step, answer, shown, inputs, until_us, picks, range, .. } }
    associated! { Definition: parse seeds skeleton id outline translated }
    patterns! { Grade: T { tasks, own, shown, questions, true_answers, missing, failed, .. } }
    patterns! { Ending: T { clip, source, marks, like_script, .. } }
    patterns! { EndingSource: T::Same, T::Extended, T::Script, _ }
    patterns! { Verdict: T { way, inputs, goal, pause, stuck, ending, .. } }
    patterns! { Way: T::OnWay, T::OwnWay, T::Left, _ }
    patterns! { AnswerText: T { text, reveal, .. } }
    patterns! { Outline: T { title, text, minutes, closing, challenge, next, steps, .. } }
    patterns! { StepText: T {
        heading, text, question, answers, task, hint, after, view, points, marks, pick, laboratory, ..
    } }
    patterns! { PickKind: T::Server, T::Entry, T::Index, _ }
    patterns! { PickRule: T { kind, all, .. } }
    patterns! { PickVerdict: T { done, extra, missing, .. } }
    associated! { Point: read_picks }
    patterns! { Point:
        T::Server { server }, T::Entry { server, index }, T::Index { index }, T::Link { from, to }, T::Vote { server },
        T::Timer { server }, T::Term { server }, T::Commit { server }, _
    }
    patterns! { Clip: T { scenario, from, to, .. } }
    patterns! { Mode: T::Read, T::Watch, T::Run, T::Act, T::Pick, T::Measure, _ }
    patterns! { Plan: T { mode, scenario, start, continues, script, inputs, answer, reveal_later, reasons, picks, .. } }
    patterns! { LessonError: T { line, found, expected, .. } }
    associated! { Lesson: check_seeds describe code grade judge measure pick new definition plan scene select }
}

fn raft_sim_lesson_laboratory() {
    use raft_sim::lesson::laboratory::{Condition, Invalid, LESSON_RUNS, Summary, TimeoutRange};
    associated! { Condition: parse holds }
    patterns! { Invalid: T { found, expected } }
    associated! { TimeoutRange: new parse min_ms max_ms limit_us crash_us scenario downtime_us measure }
    patterns! { Summary: T { runs, without_leader, median_us, p99_us, longest_us, mean_us, .. } }
}

fn raft_sim_recording() {
    use raft_sim::recording::{
        MessageKind, MessageState, Mode, Options, Played, RecordedMessage, RecordedServer, RecordedViolation, Recorder,
        Recording, command_text,
    };
    associated! { MessageKind: name }
    patterns! { MessageKind:
        T::RequestVote, T::RequestVoteReply, T::AppendEntries, T::AppendEntriesReply, T::PreVote, T::PreVoteReply,
        T::TimeoutNow, T::InstallSnapshot, T::InstallSnapshotReply, T::ReadIndex, T::ReadIndexReply, T::Other, _
    }
    patterns! { MessageState: T::Travels, T::Held, T::Lost, T::Blocked(_), T::Unknown }
    patterns! { RecordedMessage: T {
        number, from, to, kind, term, entries, accepts, sent_at, arrives_at, ends_at, state, faded, inferred, ..
    } }
    patterns! { Mode: T::File, T::Growing, T::Check }
    associated! { Options: read_from }
    patterns! { Options: T { mode, load, viewed_max, around, run, .. } }
    patterns! { Played: T { reached, violation, leader, commit, any, .. } }
    associated! { Recorder: new recording recording_mut loader push cut finish verdicts linearizability info }
    patterns! { RecordedServer<'static>: T {
        id, up, role, term, voted_for, leader, commit_index, last_applied, last_index, durable_index, snapshot, granted,
        refused, configuration, followers, position, unknown, silent_since, ..
    } }
    patterns! { RecordedViolation: T { violation, event, source, doubt, .. } }
    associated! { Recording:
        why why_leader why_committed origin message_us messages now end event_count next_event_at moment moment_of
        violation source event_at seek_event seek advance step step_back jump records mark ids server entries
        move_server leader_changes commits extend violations commit_count
    }
}

fn raft_sim_recording_unknown() {
    use raft_sim::recording::unknown::{APPLIED, COMMIT, DISK, LOG, MEMBERS, ROLE, SILENT, TERM, TIMER, VOTE};
}

fn raft_sim_scenes() {
    use raft_sim::scenes::{json, names};
}

fn raft_sim_soak_profiles() {
    use raft_sim::soak::profiles::{Plan, Planned, SoakResult};
    associated! { Plan: ALL name about run }
    patterns! { Plan: T::Calm, T::Storm, T::Swarm, T::Hunt }
    associated! { Planned: run }
    patterns! { Planned: T { scenario, until_us, calms } }
    patterns! { SoakResult: T { world, progress, stalled } }
}

fn raft_sim_soak_random_faults() {
    use raft_sim::soak::random_faults::{Intensities, random_inputs};
    associated! { Intensities: quiet_periods }
    patterns! { Intensities: T {
        partition_every_us, crash_every_us, crash_written_max, cut_every_us, link_every_us, time_out_every_us,
        members_every_us, voters_min, newcomers, compact_every_us, read_every_us, transfer_every_us, hold_every_us,
        wall_every_us, propose_every_us, flap_every_us, pause_every_us, slow_every_us, slow_us_max, disk_every_us,
        bad_disk_us_max, lie_every_us, clock_every_us, clock_drift_ppm_max, clock_jump_every_us, storm_us, calm_us,
        lasts_us_min, lasts_us_max, bad_ppm_max, bad_delay_us_max, bad_delay_tail_us_max, delay_us_min, delay_us_max,
        delay_tail_us, in_order, loss_ppm, duplicate_ppm, disk_us_min, disk_us_max
    } }
}

fn raft_sim_trace() {
    use raft_sim::trace::{
        Content, Decoder, Event, Finding, Format, Gap, Limits, LoadError, LoadErrorKind, LoadOptions, Loader,
        OrderedCheck, Outcome, PropertyVerdict, ServerStates, Skipped, Source, Trace, TraceCheck, TraceEvent,
        TraceReport,
    };
    associated! { TraceEvent: server name }
    patterns! { TraceEvent:
        T::Begin(_, _), T::Join(_), T::Term(_, _), T::Candidate(_), T::Vote(_, _, _), T::Leader(_, _), T::StepDown(_),
        T::Append(_, _, _), T::Snapshot(_, _), T::Configuration(_, _), T::Commit(_, _),
        T::Apply { server, index, term, state }, T::Restore(_, _, _), T::Save(_, _),
        T::Send { server, to, term, vote, matched, kind, message }, T::Receive(_, _),
        T::Progress { server, follower, matched, next }, T::Crash(_, _), T::Restart(_, _, _), T::Acknowledge(_, _),
        T::Read(_, _, _), T::Ask { which, kind, key, value }, T::Answer(_, _), T::GiveUp(_)
    }
    associated! { Format: ALL name }
    patterns! { Format:
        T::RaftTrace, T::StateLines, T::EtcdTla, T::Moirae, T::Faultline, T::EtcdLog, T::Hashicorp, T::Text, _
    }
    patterns! { Event: T { at, server, fact, source, assumed } }
    patterns! { Source: T { file, line } }
    associated! { Decoder: decode is_utf16 }
    patterns! { LoadError: T { source, kind, message } }
    patterns! { LoadErrorKind:
        T::Empty, T::UnknownFormat, T::Encoding, T::InvalidLine, T::InvalidHeader, T::Limit, T::MixedFiles, _
    }
    patterns! { LoadOptions: T { limits, on_error, strict, format, one_clock, except, keep_text } }
    associated! { Loader: new select_run start_file push push_match has_stopped finish }
    patterns! { Skipped: T { source, why } }
    associated! { Trace: len is_empty event events text verdicts to_json_lines }
    patterns! { Trace: T {
        format, header, names, content, assumed, run, runs, lines, lines_used, skipped, skipped_count,
        clock_corrections_us, silent, findings, linearizability, ..
    } }
    associated! { TraceCheck: progress advance finish }
    patterns! { Finding: T { position, source, violation, related, doubt, .. } }
    associated! { OrderedCheck: new push_line header names findings linearizability verdicts }
    associated! { Limits: PAGE }
    associated! { TraceReport: holds has_gaps verdict verdicts }
    patterns! { TraceReport: T { header, lines, facts, left_out, left_out_count, evidence, linearizability, moments } }
    associated! { ServerStates: servers line_at time_of server last last_on_disk log }
    patterns! { Gap:
        T::NotObserved { event }, T::NoVotes, T::DisabledInHeader, T::Excepted, T::NoLogs, T::TextOnly,
        T::AssumedEntries, T::NoConfigurations, T::SkippedLines, T::AfterViolation { property }, T::SearchLimit,
        T::ClientClocks, T::CommitOrder { source }, T::MissingLines, T::SilentServer { server }, _
    }
    patterns! { Outcome: T::Holds, T::Violated, T::NotChecked }
    associated! { PropertyVerdict: in_words }
    patterns! { PropertyVerdict: T { property, verdict, gaps } }
    patterns! { Content: T::Full, T::Elections, T::Text }
}
