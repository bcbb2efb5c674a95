//! The public paths of raft-sim without features.

paths! {
    raft_sim { ANSWER_WITHIN_US Advanced Aspect BACKLOG_MAX Bookmark BranchView Calm ClientLoop ClientOperation Clock
        Conclusion Crossing Difference Disk EventKind Expectation ExpectationResult ExpectationStatus Fate Fingerprint
        Flap HELD_TIMER_US_MIN Happening History HistoryError IN_FLIGHT_MAX InFlight Initial InitialEntry InitialKind
        InitialMembers InitialMessage InitialRole InitialRun InitialServer InitialSnapshot Input InputError InvalidInput
        Label Linearizability Link Loss Mark MessageInfo Moment NoRead Node Operation OperationKind Page Position
        Progress Property QuietPeriod READ_MARK RECORDS_KEPT ReadError ReadsBy Reason Record RefusedInput RequestMessage
        RequestStatus Retry SEEN_AFTER_END_US Scenario ScenarioError ScenarioFile ServerDifference ShortMap SortedMap
        Stage Stall Stops Store Subject TimedInput TimelineMark UnansweredRequests UserRequest VALUE_BYTES_MAX
        VALUE_CHARS_MAX Violation ViolationKind WAITING_MAX WHOLE_WAY Wall Wanted World WorldOptions crossing explore
        faults format partition plain plans scenes soak }
    raft_sim::Aspect { Commit Configuration Disk Log Place Role Store Term There Timer Up Vote }
    raft_sim::ClientLoop { Closed Open }
    raft_sim::Conclusion { Holds NotChecked Undecided Violated }
    raft_sim::EventKind { Blocked ChangeAbandoned ClientAnswered ClientGaveUp ClientRequested ClientRetries Crashed
        Decision Delivered Duplicated Held InputApplied InputRefused LeadershipLost LinkTurned Lost ReadAnswered
        ReadFailed Refused Released Restarted Sent ServerAppeared SnapshotUnreadable Violated Waits }
    raft_sim::ExpectationStatus { Failed Met NotReached }
    raft_sim::Fate { Arrives Blocked Held Lost }
    raft_sim::Happening { Blocked ChangeAbandoned ClientAnswered ClientGaveUp ClientRequested ClientRetries Crashed
        Decision Delivered Duplicated Held InputApplied InputRefused LeadershipLost LinkTurned Lost ReadAnswered
        ReadFailed Refused Released Restarted Sent ServerAppeared SnapshotUnreadable Violated Waits }
    raft_sim::HistoryError { Input Name NoSuchBranch NotLived TooManyBranches }
    raft_sim::InitialEntry { Members Nothing Value }
    raft_sim::InitialKind { AppendEntries AppendEntriesReply RequestVote RequestVoteReply TimeoutNow }
    raft_sim::InitialRole { Candidate Follower Leader }
    raft_sim::Input { Compact Crash Cut Deliver Drop Duplicate EditDisk Flap Heal Heartbeat Hold HoldLatest LeaveJoint
        Move NewServer Partition Pause Propose Read Release ReleaseAll RemoveWall Restart Resume SetClock SetDelay
        SetDisk SetLink SetMembers SetWall Slow TimeOut Transfer Uncut Wall }
    raft_sim::InputError { AlreadyCut CannotStart Invalid NoSuchMessage NoSuchWall NobodyLeads NotCut NothingToChange
        Refused ServerIsDown ServerIsPaused ServerIsUp Stopped TooManyInFlight TooManyInputs TooManyServers
        TooManyWaiting TooManyWalls }
    raft_sim::Loss { BacklogFull ByHand Chance ReceiverDown TooManyInFlight }
    raft_sim::Mark { Commit Input Leader Violation }
    raft_sim::NoRead { Crashed LeadershipLost NotLeader TimedOut }
    raft_sim::OperationKind { Append Read Write }
    raft_sim::Property { AcknowledgedWritesSurvive CommittedIsDurable DurableBeforeSent ElectionSafety IndexesNeverFall
        LeaderAppendOnly LeaderCompleteness Linearizability LinearizableReads LogMatching MembershipSafety
        OneAuthorPerTerm OneVotePerTerm OwnTermCommit StateMachineSafety TermsNeverFall }
    raft_sim::ReadError { Crashed LeadershipLost NotLeader TimedOut }
    raft_sim::ReadsBy { Local Log ReadIndex }
    raft_sim::RequestMessage { Answer Refusal Request }
    raft_sim::RequestStatus { Answered Unknown Waiting }
    raft_sim::Retry { NoAnswer NotLeader NotRead Replaced Unknown }
    raft_sim::Stall { Behind NoAnswer NoLeader }
    raft_sim::Stops { Both Leftward Rightward }
    raft_sim::Subject { Entry Message Role Term Vote }
    raft_sim::ViolationKind { AcknowledgedEntryLost AcknowledgedUncommitted AppliedConfigurationUnused AppliedOtherEntry
        AppliedOutOfOrder CommitIndexDecreased CommittedBeyondLog CommittedConfigurationUnused CommittedDifferentEntries
        CommittedEntryLost CommittedOtherEntry CommittedWithoutJointQuorum CommittedWithoutQuorum ConcurrentChanges
        EntriesNotSaved EntryNotFromLeader EntryNotInInitialLogs EntryOfLaterTerm EntryWithoutLeader
        LatestConfigurationUnused LeaderChangedLog LeaderLacksEntry LogDiffersFromEarlier LogGap LogTermsDecrease
        LogsDiffer MatchIndexDecreased NextIndexTooLow NotLinearizable OldTermCommitted QuorumsDisjoint
        RestartedInOlderTerm SentLaterTerm SnapshotConfigurationDiffers SnapshotUncommitted StaleRead StateDiffers
        StateRolledBack TermDecreased TermNotSaved TwoLeaders VoteNotSaved VotedTwice }
    raft_sim::Wanted { Append Read Write }
    raft_sim::explore { Action Ask Bounds Counterexample Ended Epoch Exhaustive Expanded Expression FeatureSet Found
        Goal Ground IncrementalSearch Kind Level MessageSignature NamedGoal On Operand Pieces Replay Search SearchConfig
        SearchRequest Sentence Shares Shortened Shrunk Sign SmallWorld Story Strategy Tally Watch Weights shorten
        shorten_while }
    raft_sim::explore::Action { Compact Crash Deliver Drop Duplicate Heartbeat Propose Read Restart SetClock SetMembers
        TimeOut Transfer Wait }
    raft_sim::explore::Ended { Depth Memory Nothing Time Violation }
    raft_sim::explore::FeatureSet { All Full Plain Rule }
    raft_sim::explore::Goal { Reach Violates Violation }
    raft_sim::explore::Kind { AppendEntries AppendEntriesReply InstallSnapshot InstallSnapshotReply PreVote PreVoteReply
        ReadIndex ReadIndexReply RequestVote RequestVoteReply TimeoutNow }
    raft_sim::explore::On { All Full Plain Rule }
    raft_sim::explore::Strategy { Coverage Macro Priorities Swarm Weighted }
    raft_sim::faults { Intensities random_inputs }
    raft_sim::format { value }
    raft_sim::format::value { FieldError SizeLimit Text Unwritable ValueTree }
    raft_sim::format::value::ValueTree { Fields Fraction List Nothing Other Text Truth Whole }
    raft_sim::partition { Disc Group Outlook Pixel Stroke VoterCount }
    raft_sim::partition::Outlook { CanElect Commits Majority NoMajority Waits }
    raft_sim::partition::Stroke { CutsLink Divides Encloses Nothing }
    raft_sim::plain { Meter Text Tree Unwritable Wrong }
    raft_sim::plain::Tree { Fields Fraction List Nothing Other Text Truth Whole }
    raft_sim::plans { Lived Plan Planned }
    raft_sim::plans::Plan { Calm Hunt Storm Swarm }
    raft_sim::scenes { json names }
    raft_sim::soak { profiles random_faults }
    raft_sim::soak::profiles { Plan Planned SoakResult }
    raft_sim::soak::profiles::Plan { Calm Hunt Storm Swarm }
    raft_sim::soak::random_faults { Intensities random_inputs }
}

types! {
    raft_sim::Advanced: traits [Clone Copy Eq Send Sync Debug] fields [reached steps violation];
    raft_sim::Aspect: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::Bookmark: traits [Clone Eq Send Sync Serialize Debug] fields [after_events at_us name];
    raft_sim::BranchView::<'static>: traits [Clone Copy Eq Send Sync Serialize Debug] fields [branch forked_at lived
        name parent];
    raft_sim::ClientLoop: traits [Clone Copy Eq Send Sync Serialize Debug Hash] members [ALL];
    raft_sim::ClientOperation: traits [Clone Eq Send Sync Serialize Debug Hash] fields [answered_us asked_us client key
        kind sequence value];
    raft_sim::Clock: traits [Clone Copy Default Eq Send Sync Debug Hash] members [rate_ppm shows shows_at];
    raft_sim::Conclusion: traits [Clone Copy Eq Ord Send Sync Serialize Debug Display Hash];
    raft_sim::Crossing: traits [Clone Copy Eq Send Sync Serialize Debug Hash] fields [fraction wall];
    raft_sim::Difference: traits [Clone Eq Send Sync Serialize Debug] fields [compared_at first messages network
        parted_at servers];
    raft_sim::Disk: traits [Clone Send Sync Debug Hash] members [lies us];
    raft_sim::EventKind: traits [Clone Eq Send Sync Serialize Debug] variants [Blocked { label wall } ChangeAbandoned {
        server learner } ClientAnswered { client sequence server value } ClientGaveUp { client sequence server }
        ClientRequested { client sequence server value reads } ClientRetries { client sequence server why } Crashed {
        server written } Decision { server section event } Delivered { label } Duplicated { label copy_of } Held { label
        } InputApplied { input } InputRefused { input why } LeadershipLost { server uncertain_from last } LinkTurned {
        from to cut } Lost { label why } ReadAnswered { server read key value index } ReadFailed { server read key why }
        Refused { server from why } Released { label } Restarted { server } Sent { label } ServerAppeared { server }
        SnapshotUnreadable { server last_included } Violated { property } Waits { label }];
    raft_sim::Expectation: traits [Clone Eq Send Sync Serialize Debug] fields [at_us holds] members [COUNT_MAX];
    raft_sim::ExpectationResult: traits [Clone Eq Send Sync Serialize Debug] fields [expectation found status];
    raft_sim::ExpectationStatus: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::Fate: traits [Clone Copy Eq Send Sync Debug Hash] variants [Blocked { wall }];
    raft_sim::Fingerprint: traits [Clone Default Send Sync Debug] members [new];
    raft_sim::Flap: traits [Clone Copy Eq Send Sync Debug Hash] fields [down_us up_us];
    raft_sim::History: traits [Send Sync Debug] members [BRANCHES_MAX BUDGET add_refusals advance apply branch branches
        commit_count diff events_since jump lived marks moment new origin rename seek simulated_until step_back
        step_event switch weight why why_committed why_entry why_leader with_budget world];
    raft_sim::HistoryError: traits [Clone Eq Send Sync Error Debug Display] variants [Input { 0 } Name { 0 }
        NoSuchBranch { branch branches } NotLived { moment lived }];
    raft_sim::InFlight::<u8>: members [arrives_at ends_at fate held_at id is_copy message sent_at];
    raft_sim::Initial: traits [Clone Default Eq Send Sync Serialize Debug] fields [configuration messages servers];
    raft_sim::InitialEntry: traits [Clone Eq Send Sync Serialize Debug Hash] variants [Members { 0 } Nothing { 0 } Value
        { 0 }];
    raft_sim::InitialKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::InitialMembers: traits [Clone Default Eq Send Sync Serialize Debug Hash] fields [learners old voters];
    raft_sim::InitialMessage: traits [Clone Default Eq Send Sync Serialize Debug] fields [arrives_us entries from kind
        match_index prev_log_index refused term to];
    raft_sim::InitialRole: traits [Clone Copy Default Eq Send Sync Serialize Debug];
    raft_sim::InitialRun: traits [Clone Eq Send Sync Serialize Debug Hash] fields [entries term];
    raft_sim::InitialServer: traits [Clone Default Eq Send Sync Serialize Debug] fields [commit_index down leader log
        role server snapshot term voted_for votes];
    raft_sim::InitialSnapshot: traits [Clone Default Eq Send Sync Serialize Debug] fields [configuration
        last_included_index last_included_term values];
    raft_sim::Input: traits [Clone Eq Send Sync Serialize DeserializeOwned Debug Hash] members [check kind read_from]
        variants [Compact { server } Crash { server written } Cut { from to } Deliver { message } Drop { message }
        Duplicate { message } EditDisk { server term voted_for keep log } Flap { from to up_us down_us } Heal { }
        Heartbeat { server } Hold { message } HoldLatest { from to } LeaveJoint { server } Move { server x y } NewServer
        { } Partition { groups } Pause { server } Propose { value server } Read { key server } Release { message }
        ReleaseAll { } RemoveWall { wall } Restart { server } Resume { server } SetClock { server rate_ppm ahead_us }
        SetDelay { message us } SetDisk { server us_min us_max lies } SetLink { from to delay_us_min delay_us_max
        loss_ppm duplicate_ppm delay_tail_us in_order } SetMembers { voters learners server catch_up stays_joint }
        SetWall { wall stops loss_ppm } Slow { server step_us } TimeOut { server } Transfer { server to } Uncut { from
        to } Wall { wall ax ay bx by }];
    raft_sim::InputError: traits [Clone Eq Send Sync Error Debug Display] members [to_value] variants [AlreadyCut { from
        to } CannotStart { server why } Invalid { 0 } NoSuchMessage { 0 } NoSuchWall { 0 } NotCut { from to }
        NothingToChange { because } Refused { server why } ServerIsDown { 0 } ServerIsPaused { 0 } ServerIsUp { 0 }
        TooManyInFlight { at_most } TooManyInputs { at_most } TooManyServers { at_most } TooManyWaiting { at_most }
        TooManyWalls { at_most }];
    raft_sim::Linearizability: traits [Clone Copy Default Eq Send Sync Serialize Debug Hash] fields [answered asked
        undecided undecided_since_us unknown];
    raft_sim::Link: traits [Clone Eq Send Sync Debug Hash] fields [cut delay_tail_us delay_us_max delay_us_min
        duplicate_ppm flap in_order loss_ppm sifted wall];
    raft_sim::Loss: traits [Clone Copy Eq Send Sync Serialize Debug Hash];
    raft_sim::Mark: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::MessageInfo: traits [Clone Copy Eq Send Sync Serialize Debug] fields [from message name term to];
    raft_sim::Moment: traits [Clone Copy Default Eq Ord Send Sync Serialize Debug Hash] fields [events time_us] members
        [end_of];
    raft_sim::Node: traits [Clone Send Sync Debug Hash] members [backlog clock disk durable election_timer id is_paused
        is_up saves_under_way server step_us store];
    raft_sim::Operation::<'static>: traits [Clone Copy Eq Send Sync Debug] fields [client sequence text] members [decode
        encode shown wants];
    raft_sim::OperationKind: traits [Clone Copy Eq Send Sync Serialize Debug Hash];
    raft_sim::Page: traits [Clone Default Eq Send Sync Serialize Debug] fields [bookmarks] members [BOOKMARKS_MAX
        check];
    raft_sim::Position: traits [Clone Copy Eq Send Sync Serialize Debug Hash] fields [x y];
    raft_sim::Progress: traits [Clone Copy Eq Send Sync Serialize Debug] fields [agreed_us answered_us leader_us];
    raft_sim::Property: traits [Clone Copy Eq Ord Send Sync Serialize Debug Display Hash] members [ALL name section];
    raft_sim::QuietPeriod: traits [Clone Copy Eq Send Sync Serialize Debug] fields [from_us until_us] members
        [live_through owes_progress requires_progress run_through];
    raft_sim::ReadError: traits [Clone Copy Eq Send Sync Serialize Debug Hash];
    raft_sim::ReadsBy: traits [Clone Copy Eq Send Sync Serialize Debug Hash] members [ALL];
    raft_sim::Reason: traits [Clone Eq Send Sync Serialize Debug] fields [explains main record];
    raft_sim::Record: traits [Clone Eq Send Sync Serialize Debug] fields [at cause happening number] members [to_tree];
    raft_sim::RefusedInput: traits [Clone Eq Send Sync Serialize Debug] fields [at kind reason];
    raft_sim::RequestMessage: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::RequestStatus: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::Retry: traits [Clone Copy Eq Send Sync Serialize Debug Hash];
    raft_sim::Scenario: traits [Clone Default Eq Send Sync Serialize DeserializeOwned Debug] fields [initial inputs
        options page seed servers text title version] members [INPUTS_MAX SERVERS_MAX VERSION VERSION_MAX check
        from_bytes read_from to_bytes];
    raft_sim::ScenarioFile: traits [Clone Default Eq Send Sync Serialize DeserializeOwned Debug] fields [expect
        scenario] members [check judge];
    raft_sim::ServerDifference: traits [Clone Eq Send Sync Serialize Debug] fields [differs_in log_from server];
    raft_sim::SortedMap::<u8, u8>: members [is_empty iter len values];
    raft_sim::Stage: traits [Clone Send Sync Debug Hash] members [SIZE WALLS_MAX];
    raft_sim::Stall: traits [Clone Eq Send Sync Serialize Debug Display] variants [Behind { server applied committed }
        NoAnswer { client sequence }];
    raft_sim::Stops: traits [Clone Copy Eq Send Sync Serialize Debug Hash] members [ALL];
    raft_sim::Store: traits [Clone Default Eq Send Sync Debug Hash] members [restore snapshot value values];
    raft_sim::Subject: traits [Clone Copy Eq Send Sync Debug] variants [Entry { 0 1 } Message { 0 } Role { 0 } Term { 0
        } Vote { 0 }];
    raft_sim::TimedInput: traits [Clone Eq Send Sync Serialize DeserializeOwned Debug Hash] fields [after_events at_us
        input];
    raft_sim::TimelineMark: traits [Clone Eq Send Sync Serialize Debug] fields [kind manual moment record];
    raft_sim::UnansweredRequests: traits [Clone Copy Eq Send Sync Serialize Debug] fields [abandoned since waiting];
    raft_sim::UserRequest: traits [Clone Eq Send Sync Serialize Debug] fields [arrives_us client leader message reads
        sent_us sequence server status text value];
    raft_sim::Violation: traits [Clone Eq Send Sync Serialize Debug Display Hash] fields [at indexes operations property
        section servers terms text] members [kind sentence];
    raft_sim::ViolationKind: traits [Clone Copy Eq Send Sync Serialize Debug] variants [AcknowledgedEntryLost { index
        server } AcknowledgedUncommitted { server index } AppliedConfigurationUnused { server index } AppliedOtherEntry
        { server index } AppliedOutOfOrder { server index expected } CommitIndexDecreased { server from to }
        CommittedBeyondLog { server index } CommittedConfigurationUnused { server index } CommittedDifferentEntries {
        first second index } CommittedEntryLost { index server } CommittedOtherEntry { server index }
        CommittedWithoutJointQuorum { leader term index copies needed old_copies old_needed } CommittedWithoutQuorum {
        leader term index copies needed } ConcurrentChanges { server index previous } EntriesNotSaved { server index
        saved } EntryNotFromLeader { server term index leader last } EntryNotInInitialLogs { server term index }
        EntryOfLaterTerm { server term index current_term } EntryWithoutLeader { server term index }
        LatestConfigurationUnused { server index } LeaderChangedLog { leader term index } LeaderLacksEntry { leader term
        index committed_in } LogDiffersFromEarlier { server term index } LogGap { server index last } LogTermsDecrease {
        server term index previous_term } LogsDiffer { first second term index } MatchIndexDecreased { leader follower
        from to } NextIndexTooLow { leader follower match_index next_index } NotLinearizable { } OldTermCommitted {
        leader term index entry_term } QuorumsDisjoint { server index } RestartedInOlderTerm { server term sent_in }
        SentLaterTerm { server term current_term } SnapshotConfigurationDiffers { server } SnapshotUncommitted { server
        index term } StaleRead { server index answered } StateDiffers { server index } StateRolledBack { server from to
        } TermDecreased { server from to } TermNotSaved { server term saved_term } TwoLeaders { first second term }
        VoteNotSaved { server candidate term } VotedTwice { server first second term }];
    raft_sim::Wall: traits [Clone Copy Eq Send Sync Serialize Debug Hash] fields [a b id loss_ppm stops];
    raft_sim::Wanted::<'static>: traits [Clone Copy Eq Send Sync Debug] variants [Append { 0 1 } Read { 0 } Write { 0 1
        }];
    raft_sim::World: traits [Clone Send Sync Debug] members [advance applied apply commits committed committed_up_to
        conclusion connected_voters continue_after_violation elections_won event_count events events_since fingerprint
        first_refused_input groups inputs_not_reached inputs_refused is_stopped leader leader_changes linearizability
        link live_to messages moment new next_event_at now observe options position reads_asked run_until scenario
        servers step_event unanswered_requests user_requests violation voters_connected_to_leader waiting walls
        without_checkers];
    raft_sim::WorldOptions: traits [Clone Default Eq Send Sync Serialize DeserializeOwned Debug Hash] fields
        [check_quorum client_appends_ppm client_keys client_loop client_pause_us client_reads_by client_reads_ppm
        client_retries clients clock_drift_ppm_max delay_tail_us delay_us_max delay_us_min disk_us_max disk_us_min
        duplicate_ppm eager_commit election_timeout_us_max election_timeout_us_min entries_in_flight_max
        entries_per_append_max heartbeat_us in_order lease_reads loss_ppm noop_on_election pre_vote rules_off sessions
        snapshot_chunk_bytes snapshot_every wrong_hints_ppm] members [CLIENTS_MAX CLIENT_KEYS_MAX];
    raft_sim::explore::Action: traits [Clone Eq Ord Send Sync Debug Display Hash] members [CLASSES class concerns
        sentence server with_servers] variants [Compact { 0 } Crash { 0 } Deliver { 0 } Drop { 0 } Duplicate { 0 }
        Heartbeat { 0 } Propose { 0 } Read { 0 } Restart { 0 } SetClock { server rate_ppm } SetMembers { leader voters
        learners catch_up } TimeOut { 0 } Transfer { leader to } Wait { us }];
    raft_sim::explore::Bounds: traits [Clone Default Eq Send Sync Debug] fields [depth memory small] members
        [read_from];
    raft_sim::explore::Counterexample: traits [Clone Eq Send Sync Debug] fields [ends_us property scenario step_us
        steps];
    raft_sim::explore::Ended: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::explore::Epoch: traits [Clone Send Sync Debug] fields [actions found number runs states strategy];
    raft_sim::explore::Exhaustive: traits [Send Sync Debug] members [CHUNK chunks deepen expand finish new says
        small_world summary tally violation];
    raft_sim::explore::Expanded: traits [Clone Send Sync Debug];
    raft_sim::explore::Expression: traits [Clone Eq Send Sync Debug] members [CHARS_MAX DEPTH_MAX parse servers_named
        text];
    raft_sim::explore::FeatureSet: traits [Clone Copy Eq Send Sync Debug Hash] members [ALL];
    raft_sim::explore::Found: traits [Clone Eq Send Sync Debug] fields [actions epoch ground property run strategy];
    raft_sim::explore::Goal: traits [Clone Default Eq Send Sync Debug Display FromStr] members [NAMED parse_among watch]
        variants [Reach { 0 } Violates { 0 }];
    raft_sim::explore::IncrementalSearch: traits [Send Sync Debug] members [advance ended go_on new tally violation];
    raft_sim::explore::Kind: traits [Clone Copy Eq Ord Send Sync Debug Hash] members [is_of_election is_reply short];
    raft_sim::explore::Level: traits [Clone Default Send Sync Debug] members [bytes is_violated take];
    raft_sim::explore::MessageSignature: traits [Clone Copy Eq Ord Send Sync Debug Hash] fields [from kind more place
        size term to] members [likeness of];
    raft_sim::explore::NamedGoal: traits [Clone Copy Eq Send Sync Debug] fields [name text title];
    raft_sim::explore::Operand: traits [Clone Eq Send Sync Serialize Debug] fields [name value];
    raft_sim::explore::Replay: traits [Clone Send Sync Debug] members [advance_to continue_after_violation holds new
        operands world];
    raft_sim::explore::Search: traits [Clone Send Sync Debug] fields [goal harm_version seed shares] members [FOUND_MAX
        RUNS config configs epoch epoch_with_undecided ground new shrink strategy];
    raft_sim::explore::SearchConfig: traits [Clone Eq Send Sync Debug] fields [actions_max disk_steps options servers
        slow_disks spares weights] members [ACTIONS_MAX ALL_SERVERS_MAX DISK_STEPS_MAX SERVERS_MAX for_rule full plain];
    raft_sim::explore::SearchRequest: traits [Clone Default Eq Send Sync Debug] fields [actions_max goal on rules_off
        seed servers shares spares weights] members [read_from search];
    raft_sim::explore::Sentence: traits [Clone Send Sync Serialize Debug Display];
    raft_sim::explore::Shares: traits [Clone Copy Default Eq Send Sync Debug Hash] fields [coverage macros priorities
        swarm weighted];
    raft_sim::explore::Shortened: traits [Clone Eq Send Sync Debug] fields [property replays scenario];
    raft_sim::explore::Shrunk: traits [Clone Eq Send Sync Debug] fields [actions goal ground property replays] members
        [counterexample described_counterexample story];
    raft_sim::explore::SmallWorld: traits [Clone Default Eq Send Sync Debug] fields [crashes duplicates noop_on_election
        rules_off servers symmetry terms writes] members [DEPTH_MAX new];
    raft_sim::explore::Strategy: traits [Clone Copy Eq Ord Send Sync Debug Hash] members [ALL name];
    raft_sim::explore::Tally: traits [Clone Copy Eq Send Sync Debug] fields [all beyond bytes depth unique];
    raft_sim::explore::Watch::<'static>: traits [Clone Send Sync Debug] members [reached];
    raft_sim::explore::Weights: traits [Clone Copy Eq Send Sync Debug Hash] fields [clock compact crash deliver drop
        duplicate heartbeat members propose read restart time_out transfer wait] members [PLAIN];
    raft_sim::format::value::FieldError: traits [Clone Eq Send Sync Error Debug Display] fields [expected field found];
    raft_sim::format::value::SizeLimit: traits [Send Sync Debug] members [DEPTH_MAX FILE_BYTES_MAX LINK_BYTES_MAX count
        enter for_files for_links leave];
    raft_sim::format::value::Unwritable: traits [Clone Copy Eq Send Sync Error Debug Display];
    raft_sim::format::value::ValueTree: traits [Clone Send Sync Serialize DeserializeOwned Debug] variants [Fields { 0 }
        Fraction { 0 } List { 0 } Other { 0 } Text { 0 } Truth { 0 } Whole { 0 }];
    raft_sim::partition::Disc: traits [Clone Copy Eq Send Sync Debug] fields [centre group server];
    raft_sim::partition::Group: traits [Clone Eq Send Sync Serialize Debug] fields [leader old_voters outlook servers
        voters];
    raft_sim::partition::Outlook: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::partition::Pixel: traits [Clone Copy Eq Send Sync Serialize Debug] members [new];
    raft_sim::partition::Stroke: traits [Clone Eq Send Sync Serialize Debug] members [read] variants [CutsLink { servers
        wall } Divides { servers wall } Encloses { servers }];
    raft_sim::partition::VoterCount: traits [Clone Copy Eq Send Sync Serialize Debug] fields [have of];
    raft_sim::soak::profiles::Plan: traits [Clone Copy Eq Send Sync Debug Display] members [ALL about name
        quiet_period_us run];
    raft_sim::soak::profiles::Planned: traits [Clone Eq Send Sync Debug] fields [calms scenario until_us] members [live
        run];
    raft_sim::soak::profiles::SoakResult: traits [Clone Send Sync Debug] fields [progress stalled world];
    raft_sim::soak::random_faults::Intensities: traits [Clone Default Eq Send Sync Debug] fields [bad_delay_tail_us_max
        bad_delay_us_max bad_disk_us_max bad_ppm_max calm_us clock_drift_ppm_max clock_every_us clock_jump_every_us
        compact_every_us crash_every_us crash_written_max cut_every_us delay_tail_us delay_us_max delay_us_min
        disk_every_us disk_us_max disk_us_min duplicate_ppm flap_every_us hold_every_us in_order lasts_us_max
        lasts_us_min lie_every_us link_every_us loss_ppm members_every_us newcomers partition_every_us pause_every_us
        propose_every_us read_every_us slow_every_us slow_us_max storm_us time_out_every_us transfer_every_us voters_min
        wall_every_us] members [calms quiet_periods];
}

const _: fn() = || {
    type T = raft_sim::Conclusion;
    let _ = |all: Vec<raft_sim::Conclusion>| T::of_all(all);
};

const _: fn() = || {
    type T = raft_sim::Expectation;
    let _ = T::new(None, String::new());
};

const _: fn() = || {
    type T = raft_sim::SortedMap<u8, u8>;
    let _ = T::get::<u8>;
};

const _: fn() = || {
    type T = raft_sim::format::value::ValueTree;
    let _ = T::of(&0_u8);
};
