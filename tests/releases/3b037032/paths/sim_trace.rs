//! The public paths that raft-sim adds with `trace`.

paths! {
    raft_sim { ExcessTraffic progress recording trace }
    raft_sim::progress { Obstacle Pattern Stall Timing }
    raft_sim::progress::Obstacle { LaggingFollower NoLeader NoProgress PreVoteWithoutCheckQuorum TransferAborted }
    raft_sim::progress::Pattern { CopiesNotCounted LeadersReplaced NotApplied NothingSentTo Refusals Silence
        TermsWithoutWinner }
    raft_sim::progress::Stall { Behind NoCampaign NoCommit NoLeader NoSnapshot NotReplicated Rival SameTerm Unstable }
    raft_sim::progress::Timing { SimilarTimeouts SlowRoundTrip SlowSave }
    raft_sim::recording { MessageKind MessageState Mode Options Played RecordedMessage RecordedServer RecordedViolation
        Recorder Recording command_text unknown }
    raft_sim::recording::MessageKind { AppendEntries AppendEntriesReply InstallSnapshot InstallSnapshotReply Other
        PreVote PreVoteReply ReadIndex ReadIndexReply RequestVote RequestVoteReply TimeoutNow }
    raft_sim::recording::MessageState { Blocked Held Lost Travels Unknown }
    raft_sim::recording::Mode { Check File Growing }
    raft_sim::recording::unknown { APPLIED COMMIT DISK INFERRED LOG MEMBERS ROLE SILENT TERM TIMER VOTE }
    raft_sim::trace { Begin Bound Bounds ChangeCause Checked Clock ClockKind Clue Content Contents Damage Decoder
        Departure DepartureKind Ending Event Evidence Fact Finding Format Gap Header Input Leadership LeadershipTable
        Leaderships LeftOut Limits Line LoadError LoadErrorKind LoadOptions Loader LogEntry Moments Observed OnDisk
        OnError OrderedCheck Outage Outcome Place Proof PropertyVerdict Quote Reader Reason ReasonKind RecordedFailure
        Relation Risk RoundedDuration RowKind Saved ServerRole ServerState ServerStates Skipped Source Stated Statement
        TableRow Totals Trace TraceCheck TraceError TraceEvent TraceReport Unpacker UnusedLines VERSION Verdict
        likely_cause read }
    raft_sim::trace::ChangeCause { HigherTerm LostQuorum Removed Restart Start Timeout Transfer Unknown }
    raft_sim::trace::ClockKind { Dated Relative TimeOfDay WithoutYear }
    raft_sim::trace::Clue { Campaign Connected DiskError FailedContact HigherTerm LateHeartbeat LostQuorum NewLeader
        NoLeader NotVoter Overload Removed Resigns Restored SlowDisk Timeout Transfer VoteRefused WrongCluster }
    raft_sim::trace::Content { Elections Full Text }
    raft_sim::trace::Contents { Export Other Packed Text }
    raft_sim::trace::Damage { Delay DifferentLogs LostWrite StaleRead Stall WrongState }
    raft_sim::trace::DepartureKind { AppendedWithoutMatch CommitBeyondMatch DiskLost FalseAcknowledgement
        HigherTermIgnored KeptConflict NotSaved OldAcknowledgementCounted OldTermCommitted OldVoteCounted
        OlderTermAccepted OlderTermAdopted RestoredDifferently SnapshotKeptConflict SnapshotWentBack TooFewCopies
        TooFewVotes TruncatedWithoutConflict VoteChanged VoteForOlderLog VoteNotRecorded }
    raft_sim::trace::Ending { Empty Leader NoLeader Shutdown Unknown }
    raft_sim::trace::Fact { Acknowledge Answer Append Apply Ask Begin Candidate Commit Configuration Crash GiveUp Join
        Leader Progress Read Receive Restart Restore Save Send Snapshot StepDown Term Vote }
    raft_sim::trace::Format { EtcdLog EtcdTla Faultline Hashicorp Kraft Moirae Nats RaftTrace StateLines Text }
    raft_sim::trace::Gap { AfterViolation AssumedEntries ClientClocks CommitOrder DisabledInHeader Excepted MissingLines
        NoAnswers NoConfigurations NoLogs NoServerEvents NoVotes NotObserved SearchLimit SilentServer SkippedEvents
        SkippedLines TextOnly UndecidedRun }
    raft_sim::trace::Input { Bytes File Stream }
    raft_sim::trace::LoadErrorKind { Empty Encoding InvalidHeader InvalidLine Limit MixedFiles UnknownFormat }
    raft_sim::trace::Observed { Acknowledge Apply Client Configuration Progress Read Save Send State Vote }
    raft_sim::trace::OnError { LeaveOut Refuse }
    raft_sim::trace::Outcome { Holds NotChecked Violated }
    raft_sim::trace::Proof { HadNoLeader HasCampaigned HasLeader HasLed HasSteppedDown HasWon Leads Nothing }
    raft_sim::trace::ReasonKind { DiskError Error FailedContact HigherTerm LastLine LateHeartbeat LostQuorum NoLeader
        NotVoter Overload Panicked Removed Restarted SlowDisk Stopped Timeout Transfer VoteRefused WrongCluster }
    raft_sim::trace::Relation { About AtLeast AtMost Under }
    raft_sim::trace::RowKind { Elected ElectedEarlier End Resumed UnnamedLeader }
    raft_sim::trace::Saved { Log Term Vote }
    raft_sim::trace::ServerRole { Candidate Down Follower Leader }
    raft_sim::trace::Statement { Became Clue LeaderIs LeaderLost Led Panicked Proves Started Stopping VoteFrom Voted }
    raft_sim::trace::TraceError { Empty Input Line TooMuch }
    raft_sim::trace::TraceEvent { Acknowledge Answer Append Apply Ask Begin Candidate Commit Configuration Crash GiveUp
        Join Leader Progress Read Receive Restart Restore Save Send Snapshot StepDown Term Vote }
    raft_sim::trace::Verdict { Holds NotChecked Violated }
}

types! {
    raft_sim::ExcessTraffic: traits [Clone Copy Eq Send Sync Debug Display] fields [at follower lacked_bytes leader
        sent_bytes] members [FACTOR_MAX];
    raft_sim::World: members [check_traffic excess_traffic last_aborted_transfer obstacles snapshots_in_a_row take_trace
        traced transfers_aborted without_leader_since];
    raft_sim::progress::Obstacle: traits [Clone Copy Eq Send Sync Debug Display] members [kind] variants
        [LaggingFollower { server entries snapshots_in_loop } NoLeader { since duration_us } NoProgress { pattern timing
        } TransferAborted { count to at }];
    raft_sim::progress::Pattern: traits [Clone Copy Eq Send Sync Serialize Debug Display] variants [CopiesNotCounted {
        leader index } LeadersReplaced { leaders } NotApplied { server commit } NothingSentTo { leader server } Refusals
        { server index count } TermsWithoutWinner { terms }];
    raft_sim::progress::Stall: traits [Clone Copy Eq Send Sync Serialize Debug Display] variants [Behind { server
        applied committed } NoCampaign { server times } NoSnapshot { server } NotReplicated { server } Rival { server
        leader } SameTerm { server } Unstable { leaders }];
    raft_sim::progress::Timing: traits [Clone Copy Eq Send Sync Debug Display] variants [SlowRoundTrip { reply_us
        timeout_us } SlowSave { reply_us timeout_us }];
    raft_sim::recording::MessageKind: traits [Clone Copy Eq Send Sync Debug] members [name];
    raft_sim::recording::MessageState: traits [Clone Copy Eq Send Sync Debug] variants [Blocked { 0 }];
    raft_sim::recording::Mode: traits [Clone Copy Eq Send Sync Debug];
    raft_sim::recording::Options: traits [Clone Default Send Sync Debug] fields [around load mode run viewed_max]
        members [read_from];
    raft_sim::recording::Played: traits [Clone Copy Default Eq Send Sync Debug] fields [any commit leader reached
        violation];
    raft_sim::recording::RecordedMessage: traits [Clone Copy Eq Send Sync Debug] fields [accepts arrives_at ends_at
        entries faded from inferred kind number sent_at state term to];
    raft_sim::recording::RecordedServer::<'static>: traits [Clone Eq Send Sync Debug] fields [commit_index
        committed_up_to configuration durable_index followers granted id last_applied last_index leader position refused
        role silent_since snapshot term unknown up voted_for];
    raft_sim::recording::RecordedViolation: traits [Clone Eq Send Sync Debug] fields [cause doubt event source
        violation];
    raft_sim::recording::Recorder: members [cut finish growing info leadership_table linearizability loader new push
        push_ordered recording recording_mut verdicts];
    raft_sim::recording::Recording: traits [Default Send Sync] members [advance cause_of_refusals commit_count commits
        end entries event_at event_count extend first_departure groups ids jump leader_changes leaderships mark
        message_us messages moment moment_of move_server next_event_at now origin records seek seek_event server source
        step step_back violation violations why why_committed why_leader];
    raft_sim::trace::Begin: traits [Clone Default Eq Send Sync Debug] fields [commit configuration entries leads
        snapshot term vote];
    raft_sim::trace::Bound: traits [Clone Copy Eq Send Sync Serialize Debug] fields [from to us];
    raft_sim::trace::Bounds: traits [Clone Copy Default Eq Send Sync Serialize Debug] fields [at_least at_most] members
        [is_exact];
    raft_sim::trace::ChangeCause: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Clock: traits [Clone Copy Default Eq Send Sync Serialize Debug] fields [kind resolution_us
        zone_minutes] members [measured text zone];
    raft_sim::trace::ClockKind: traits [Clone Copy Default Eq Ord Send Sync Serialize Debug];
    raft_sim::trace::Clue: traits [Clone Copy Eq Ord Send Sync Serialize Debug];
    raft_sim::trace::Content: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Contents: traits [Clone Copy Eq Send Sync Debug] members [is_metadata of];
    raft_sim::trace::Damage: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Decoder: traits [Default Send Sync Debug] members [decode is_utf16];
    raft_sim::trace::Departure: traits [Clone Copy Eq Send Sync Serialize Debug Display] fields [at kind position
        server];
    raft_sim::trace::DepartureKind: traits [Clone Copy Eq Send Sync Serialize Debug Display] members [is_about_saving
        is_like] variants [AppendedWithoutMatch { index } CommitBeyondMatch { index } FalseAcknowledgement { index }
        HigherTermIgnored { term seen } KeptConflict { index } NotSaved { part } OldAcknowledgementCounted { index }
        OldTermCommitted { term entry } OldVoteCounted { term } OlderTermAccepted { term sender_term } OlderTermAdopted
        { term sender_term } RestoredDifferently { part } SnapshotKeptConflict { index } SnapshotWentBack { from to }
        TooFewCopies { index copies } TooFewVotes { term votes } TruncatedWithoutConflict { index } VoteChanged { term
        voted_for } VoteForOlderLog { candidate candidate_last own_last } VoteNotRecorded { candidate }];
    raft_sim::trace::Ending: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Event: traits [Clone Eq Send Sync Debug] fields [assumed at fact server source];
    raft_sim::trace::Evidence: traits [Clone Eq Send Sync Serialize Debug] fields [line lines violation];
    raft_sim::trace::Finding: traits [Clone Eq Send Sync Serialize Debug] fields [doubt position related source
        violation];
    raft_sim::trace::Format: traits [Clone Copy Eq Send Sync Serialize Debug] members [ALL name];
    raft_sim::trace::Gap: traits [Clone Copy Eq Send Sync Serialize Debug Display] members [is_undecided] variants
        [AfterViolation { property } CommitOrder { source } NotObserved { event } SilentServer { server } UndecidedRun {
        run }];
    raft_sim::trace::Header: traits [Clone Eq Send Sync Debug] fields [about configuration observed own_term_commit
        servers] members [from_tree to_json];
    raft_sim::trace::Input: variants [Bytes { 0 } File { 0 } Stream { 0 }];
    raft_sim::trace::Leadership: traits [Clone Eq Send Sync Serialize Debug] fields [before began_earlier inferred
        leader start term];
    raft_sim::trace::LeadershipTable: traits [Clone Eq Send Sync Serialize Debug] fields [ending ends_with_shutdown
        has_times not_recognised only_witness other_errors rows totals unordered untimed] members [leaderships];
    raft_sim::trace::Leaderships: traits [Clone Default Eq Send Sync Serialize Debug] fields [before_unnamed_leaders
        ends_with_shutdown ends_without_leader rows];
    raft_sim::trace::LeftOut: traits [Clone Eq Send Sync Serialize Debug] fields [line why];
    raft_sim::trace::Limits: traits [Clone Copy Default Eq Send Sync Debug] fields [bytes entries line_bytes lines]
        members [DEFAULT PAGE SMALL];
    raft_sim::trace::Line: traits [Clone Eq Send Sync Debug] fields [at fact] members [from_tree to_json];
    raft_sim::trace::LoadError: traits [Clone Eq Send Sync Serialize Error Debug Display] fields [kind message source];
    raft_sim::trace::LoadErrorKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::LoadOptions: traits [Clone Default Send Sync Debug] fields [except format keep_text limits on_error
        one_clock strict];
    raft_sim::trace::Loader: members [finish has_stopped name_file new push push_match select_run skip_rest start_file];
    raft_sim::trace::LogEntry: traits [Clone Eq Send Sync Debug] fields [id line value];
    raft_sim::trace::Observed: traits [Clone Copy Eq Ord Send Sync Debug] members [ALL name];
    raft_sim::trace::OnDisk: traits [Clone Copy Default Eq Send Sync Debug] fields [last term];
    raft_sim::trace::OnError: traits [Clone Copy Eq Send Sync Debug];
    raft_sim::trace::OrderedCheck: traits [Send Sync Debug] members [findings header linearizability names new push_line
        verdicts];
    raft_sim::trace::Outage: traits [Clone Eq Send Sync Serialize Debug] fields [at_most_us cause cause_inferred
        duration_us failed_elections reasons start start_unknown];
    raft_sim::trace::Outcome: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Place: traits [Clone Copy Eq Send Sync Serialize Debug] fields [at_us position source];
    raft_sim::trace::Proof::<u8>: variants [HasLeader { 0 }];
    raft_sim::trace::PropertyVerdict: traits [Clone Eq Send Sync Serialize Debug] fields [gaps property verdict] members
        [conclusion in_words];
    raft_sim::trace::Quote: traits [Clone Eq Send Sync Serialize Debug] fields [count is_error place server source
        text];
    raft_sim::trace::Reader: traits [Send Sync] members [end line new];
    raft_sim::trace::Reason: traits [Clone Eq Send Sync Serialize Debug] fields [count kind other place server text];
    raft_sim::trace::ReasonKind: traits [Clone Copy Eq Ord Send Sync Serialize Debug];
    raft_sim::trace::RecordedFailure: traits [Clone Eq Send Sync Serialize Debug] fields [server source text];
    raft_sim::trace::Relation: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Risk: traits [Clone Copy Eq Send Sync Serialize Debug Display] fields [damage has_story rule]
        members [of without];
    raft_sim::trace::RoundedDuration: traits [Clone Eq Send Sync Serialize Debug] fields [relation text us];
    raft_sim::trace::RowKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::trace::Saved: traits [Clone Copy Eq Send Sync Serialize Debug Display];
    raft_sim::trace::ServerRole: traits [Clone Copy Default Eq Send Sync Debug];
    raft_sim::trace::ServerState: traits [Clone Copy Eq Send Sync Debug] fields [applied base commit disk_term disk_vote
        role term vote];
    raft_sim::trace::ServerStates: traits [Default Send Sync Debug] members [last last_on_disk line_at log server
        servers time_of];
    raft_sim::trace::Skipped: traits [Clone Eq Send Sync Serialize Debug] fields [source why];
    raft_sim::trace::Source: traits [Clone Copy Default Eq Ord Send Sync Serialize Debug] fields [file line];
    raft_sim::trace::Stated: traits [Clone Copy Eq Send Sync Debug] fields [position statement writer];
    raft_sim::trace::Statement::<u8>: variants [Became { 0 1 } Clue { 0 1 } LeaderIs { 0 1 } LeaderLost { 0 1 } Led { 0
        1 } Proves { 0 1 } Started { 0 } VoteFrom { 0 1 } Voted { 0 1 }];
    raft_sim::trace::TableRow: traits [Clone Eq Send Sync Serialize Debug] fields [bounds cause_line inferred kind
        leader length length_max outage place seen_by term unwatched] members [weight_us];
    raft_sim::trace::Totals: traits [Clone Eq Send Sync Serialize Debug] fields [changes is_longest_certain length
        length_max longest_row];
    raft_sim::trace::Trace: traits [Send Sync Debug] fields [assumed clock clock_corrections_us content failures
        findings format header linearizability lines lines_used member_names names run run_names runs silent skipped
        skipped_count statements] members [conclusion event events first_undecided_read has_time has_times is_empty
        leadership_table leaderships len likely_causes member_name text to_json_lines verdicts];
    raft_sim::trace::TraceCheck: members [advance finish progress];
    raft_sim::trace::TraceError: traits [Send Sync Error Debug Display] variants [Input { 0 } Line { line why } TooMuch
        { line what at_most }];
    raft_sim::trace::TraceEvent: traits [Clone Eq Send Sync Debug] members [name server] variants [Acknowledge { 0 1 }
        Answer { 0 1 } Append { 0 1 2 } Apply { server index term state } Ask { which kind key value } Begin { 0 1 }
        Candidate { 0 } Commit { 0 1 } Configuration { 0 1 } Crash { 0 1 } GiveUp { 0 } Join { 0 } Leader { 0 1 }
        Progress { server follower matched next } Read { 0 1 2 } Receive { 0 1 } Restart { 0 1 2 } Restore { 0 1 2 }
        Save { 0 1 } Send { server to term vote matched kind message } Snapshot { 0 1 } StepDown { 0 } Term { 0 1 } Vote
        { 0 1 2 }];
    raft_sim::trace::TraceReport: traits [Send Sync Debug] fields [evidence facts header left_out left_out_count
        linearizability lines moments] members [has_gaps holds verdict verdicts];
    raft_sim::trace::Unpacker: members [add measure new next_file read unread];
    raft_sim::trace::UnusedLines: traits [Clone Default Eq Send Sync Serialize Debug] fields [count quotes];
    raft_sim::trace::Verdict: traits [Clone Eq Send Sync Serialize Debug] variants [Holds { but } NotChecked { because
        }];
}
