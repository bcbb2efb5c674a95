//! The public paths that raft-sim adds with `solve`.

paths! {
    raft_sim { solve }
    raft_sim::solve { Answer Ask Ballot Cell Delivery Doubt ENTRIES_MAX EXERCISES_MAX Exercise Impossibility Meaning
        Outcome Playback ProseLine Question Reading Row RowsError RowsProblem SERVERS_MAX SolvedText TERM_MAX TermStep
        clients drill exercises format_rows future impossible_start logs_after_each_term parse_rows playback server
        sheets solve solve_text }
    raft_sim::solve::Ask { Certain Doomed Possible Winners }
    raft_sim::solve::Doubt { Prose Rows }
    raft_sim::solve::Impossibility { Branches CommitBeyondLog CommitConflict LeaderLacksEntry Matching OneStart Order
        Search Term TooFew TwoLeaders Uncommitted Votes }
    raft_sim::solve::Meaning { Digits EmptyLogs Header LeadsLastTerm LinesJoined NoEmptyLogs NoHeader NoLeader NoOddRows
        NumberedRows Numbers OddRows OneLog Padded Renumbered SeveralLogs TermFirst TermSecond TermsOnly UnnumberedRows
        WithoutProse }
    raft_sim::solve::Outcome { Lost Survives }
    raft_sim::solve::RowsProblem { Ambiguous BlankLine CellsOrRows Gap HeaderOrLog HeaderStart JoinedDigits
        LeaderWithoutTerm NoRows OneNumber PartlyUnknown PastHeader ServerNumber ServerTwice TermRange TooLong
        TooManyEntries TooManyServers Unexpected }
    raft_sim::solve::SolvedText { History Invalid InvalidHistory InvalidSteps Solved Steps Unclear }
    raft_sim::solve::clients { ContradictionCause HistoryAnswer HistoryAsk HistoryChoice HistoryContradiction
        HistoryError HistoryNotation HistoryProblem HistoryQuestion OPERATIONS_MAX OUTCOMES_MAX TypedHistory
        TypedOperation UNKNOWN_READS_MAX is_history move_operation solve_history }
    raft_sim::solve::clients::ContradictionCause { AppliedTwice StaleRead }
    raft_sim::solve::clients::HistoryAsk { Linearizable Values }
    raft_sim::solve::clients::HistoryNotation { Bars Times }
    raft_sim::solve::clients::HistoryProblem { ClientOverlap EndsBeforeStart LongWord NoOperations NoTimes NoValue
        OpenBar StartTwice StartUnknown Tab TimeRange TooLong TooManyOperations TooManyUnknown UnansweredRead UnclearKey
        Unexpected }
    raft_sim::solve::drill { Game GameRound Mistake Part Response Topic }
    raft_sim::solve::drill::Part { Commit Log Ok Role Term }
    raft_sim::solve::drill::Topic { Append CommitLimit Conflict Gap LateAppend Mismatch NewerLog OldCandidate OldLeader
        OlderLog SameCandidate SecondCandidate ShorterLog Vote }
    raft_sim::solve::server { Action Case Difference Figure2 Flaw PlayedStep Reason Repair Reply STEPS_MAX ServerRole
        ServerState Step StepsAnswer StepsError StepsProblem has_steps solve_steps }
    raft_sim::solve::server::Action { AppendEntries Failure Repairs RequestVote Restarts Success TimesOut Vote }
    raft_sim::solve::server::Difference { CommitFalls DeposedTimer Unchecked }
    raft_sim::solve::server::Flaw { AckPastTheEnd EntryFromTheFuture NoSuchEntry Other SecondLeader TermFalls
        WouldEraseCommitted }
    raft_sim::solve::server::Reason { AlreadyStored AlreadyVoted Appended CommitStays CommitWithheld CountedAlready
        Elected ElectionStarted FollowerCommits HeardLeader LeaderCommits LogNewer LogTooShort LogUpToDate MatchStays
        Matched NoMajority NoTimer NotCandidate NotLeader OldReply OldRequest OtherTerm PrevMatches Rejected Removed
        Restarted Retries SteppedDown SurplusKept TermAdopted VoteCounted VoteDenied VoteGranted Yielded }
    raft_sim::solve::server::ServerRole { Candidate Follower Leader }
    raft_sim::solve::server::StepsProblem { CommitPastLog Down Entries EntryIndex FalseMatch LogTerms Missing NoMessage
        NoState NoSteps NoSuchServer NotLeader Number Numbering OtherField Role Rows TooLong TooManySteps TrueOrFalse
        Twice TwoServers Unexpected UnknownState }
    raft_sim::solve::sheets { HistoryExercise LogsExercise PlayedCase ServerExercise fate_reasons history_exercises
        logs_exercises server_exercises }
}

types! {
    raft_sim::solve::Answer: traits [Clone Default Eq Send Sync Serialize Debug] fields [ballots cells due_to_terms
        fates future_leaders history needs_later_term possible reason winners];
    raft_sim::solve::Ask: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::solve::Ballot: traits [Clone Eq Send Sync Serialize Debug] fields [granted later_term longer_log server];
    raft_sim::solve::Cell: traits [Clone Copy Eq Send Sync Serialize Debug] fields [index server];
    raft_sim::solve::Delivery: traits [Clone Copy Eq Send Sync Serialize Debug] fields [to up_to];
    raft_sim::solve::Doubt: traits [Clone Eq Send Sync Serialize Debug Display] variants [Prose { lines } Rows { error
        }];
    raft_sim::solve::Exercise: traits [Clone Eq Send Sync Serialize Debug] fields [other_log rows server] members
        [changed_rows];
    raft_sim::solve::Impossibility: traits [Clone Eq Send Sync Serialize Debug Display] variants [Branches { term base
        need branches left } CommitBeyondLog { server index } CommitConflict { a b index } LeaderLacksEntry { leader
        holder term } Matching { a b term index differs } OneStart { a b term in_a in_b } Order { server term after }
        Search { servers } Term { server term current } TooFew { term need absent } TwoLeaders { a b term } Uncommitted
        { server index } Votes { term base need absent ahead branches left }];
    raft_sim::solve::Meaning: traits [Clone Copy Eq Send Sync Serialize Debug Display] variants [Padded { first }
        Renumbered { first }];
    raft_sim::solve::Outcome: traits [Clone Copy Eq Send Sync Debug];
    raft_sim::solve::Playback: traits [Clone Eq Send Sync Serialize Debug] fields [rows_us scenario term_ends_us];
    raft_sim::solve::ProseLine: traits [Clone Eq Send Sync Serialize Debug] fields [line text];
    raft_sim::solve::Question: traits [Clone Eq Send Sync Serialize Debug] fields [ask rows] members [draw];
    raft_sim::solve::Reading: traits [Clone Eq Send Sync Serialize Debug Display] fields [meanings text];
    raft_sim::solve::Row: traits [Clone Default Eq Send Sync Serialize Debug Display] fields [commit down label leader
        log term] members [of_log];
    raft_sim::solve::RowsError: traits [Clone Eq Send Sync Serialize Error Debug Display] fields [found line problem];
    raft_sim::solve::RowsProblem: traits [Clone Copy Eq Send Sync Serialize Debug] variants [ServerNumber { servers }
        TermRange { at_most } TooLong { at_most } TooManyEntries { at_most } TooManyServers { at_most }];
    raft_sim::solve::SolvedText: traits [Clone Send Sync Serialize Debug] variants [History { answer } Invalid { error }
        InvalidHistory { error } InvalidSteps { error } Solved { rows answer logs_by_term } Steps { answer } Unclear {
        doubt readings }];
    raft_sim::solve::TermStep: traits [Clone Eq Send Sync Serialize Debug Display] fields [commits leader sends term
        voters writes];
    raft_sim::solve::clients::ContradictionCause: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::solve::clients::HistoryAnswer: traits [Clone Default Eq Send Sync Serialize Debug] fields [contradiction
        final_values history linearizable more_outcomes orders outcomes sentence values] members [order_in_words
        reason];
    raft_sim::solve::clients::HistoryAsk: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::solve::clients::HistoryChoice: traits [Clone Eq Send Sync Serialize Debug] fields [answer value];
    raft_sim::solve::clients::HistoryContradiction: traits [Clone Eq Send Sync Serialize Debug] fields [cause facts
        operations start];
    raft_sim::solve::clients::HistoryError: traits [Clone Eq Send Sync Serialize Error Debug Display] fields [found line
        problem];
    raft_sim::solve::clients::HistoryNotation: traits [Clone Copy Default Eq Send Sync Serialize Debug];
    raft_sim::solve::clients::HistoryProblem: traits [Clone Copy Eq Send Sync Serialize Debug] variants [LongWord {
        at_most } TimeRange { at_most } TooLong { at_most } TooManyOperations { at_most } TooManyUnknown { at_most }];
    raft_sim::solve::clients::HistoryQuestion: traits [Clone Eq Send Sync Serialize Debug] fields [answer ask choices
        text] members [draw];
    raft_sim::solve::clients::TypedHistory: traits [Clone Default Eq Send Sync Serialize Debug] fields [clients
        columns_lost notation operations start];
    raft_sim::solve::clients::TypedOperation: traits [Clone Eq Send Sync Serialize Debug Display] fields [client from
        key kind label to unknown value];
    raft_sim::solve::drill::Game: traits [Clone Eq Send Sync Serialize Debug] fields [rounds] members [draw];
    raft_sim::solve::drill::GameRound: traits [Clone Eq Send Sync Serialize Debug] fields [mistakes played right
        sender_log timed_out topic];
    raft_sim::solve::drill::Mistake: traits [Clone Eq Send Sync Serialize Debug] fields [part response rule];
    raft_sim::solve::drill::Part: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::solve::drill::Response: traits [Clone Eq Send Sync Serialize Debug] fields [commit log ok role term];
    raft_sim::solve::drill::Topic: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::solve::server::Action: traits [Clone Eq Send Sync Serialize Debug] variants [AppendEntries { from term
        prev_log_index prev_log_term entries leader_commit } Failure { from term } Repairs { follower } RequestVote {
        from term last_log_index last_log_term } Success { from term match_index } Vote { from term granted }];
    raft_sim::solve::server::Case: traits [Clone Eq Send Sync Debug Display] fields [servers steps] members [of_one
        play];
    raft_sim::solve::server::Difference: traits [Clone Copy Eq Send Sync Serialize Debug Display];
    raft_sim::solve::server::Figure2: traits [Clone Eq Send Sync Serialize Debug] fields [after difference reply
        timer_reset];
    raft_sim::solve::server::Flaw: traits [Clone Eq Send Sync Serialize Debug Display] variants [AckPastTheEnd { index
        last } EntryFromTheFuture { term sender_term } NoSuchEntry { index term } Other { text } SecondLeader { known }
        TermFalls { index term after } WouldEraseCommitted { index }];
    raft_sim::solve::server::PlayedStep: traits [Clone Eq Send Sync Serialize Debug] fields [after before figure2
        reasons repair reply step text timer_reset] members [is_rejected sentences];
    raft_sim::solve::server::Reason: traits [Clone Eq Send Sync Serialize Debug] variants [AlreadyStored { first last }
        AlreadyVoted { voted } Appended { first last } CommitStays { commit leader_commit verified } CommitWithheld {
        index term own_term } CountedAlready { from } Elected { term next_index } ElectionStarted { term last_index
        last_term } FollowerCommits { commit leader_commit verified } HeardLeader { leader } LeaderCommits { commit
        copies } LogNewer { index term own_index own_term } LogTooShort { index last } LogUpToDate { index term
        own_index own_term } MatchStays { follower index } Matched { follower index } NoMajority { index copies needed }
        OldReply { term own_term } OldRequest { term own_term } OtherTerm { index term own_term } PrevMatches { index
        term } Rejected { flaw } Removed { first last term own_term } Retries { follower } SurplusKept { first last }
        TermAdopted { term own_term } VoteCounted { have needed } VoteDenied { from } VoteGranted { candidate again }
        Yielded { leader }];
    raft_sim::solve::server::Repair: traits [Clone Eq Send Sync Serialize Debug] fields [by_term log log_before
        one_by_one];
    raft_sim::solve::server::Reply: traits [Clone Copy Eq Send Sync Serialize Debug] fields [ok term] members [text];
    raft_sim::solve::server::ServerRole: traits [Clone Copy Default Eq Send Sync Serialize Debug];
    raft_sim::solve::server::ServerState: traits [Clone Default Eq Send Sync Serialize Debug Display] fields [commit log
        match_index role term voted votes];
    raft_sim::solve::server::Step: traits [Clone Eq Send Sync Serialize Debug Display] fields [action server];
    raft_sim::solve::server::StepsAnswer: traits [Clone Eq Send Sync Serialize Debug] fields [after repair replies rows
        servers steps timer_reset without_term] members [has_rejection];
    raft_sim::solve::server::StepsError: traits [Clone Eq Send Sync Serialize Error Debug Display] fields [found line
        problem];
    raft_sim::solve::server::StepsProblem: traits [Clone Eq Send Sync Serialize Debug] variants [CommitPastLog { last }
        Entries { at_most } EntryIndex { expected } FalseMatch { match_index } LogTerms { index } NoSuchServer { servers
        } Number { at_most } Rows { error } TooLong { at_most } TooManySteps { at_most }];
    raft_sim::solve::sheets::HistoryExercise: traits [Clone Eq Send Sync Serialize Debug] fields [values verdict];
    raft_sim::solve::sheets::LogsExercise: traits [Clone Eq Send Sync Debug] fields [down exercise] members
        [election_rows];
    raft_sim::solve::sheets::PlayedCase: traits [Clone Eq Send Sync Serialize Debug] fields [steps text];
    raft_sim::solve::sheets::ServerExercise: traits [Clone Eq Send Sync Serialize Debug] fields [leader requests];
}
