//! The public paths of raft-core without features.

paths! {
    raft_core { AppendOutcome AppendRefusal Body CatchUp CatchingUp Change Command CommitReason Configuration Durable
        Effect Effects ElectionTimer Entries Entry EntryId Event Flow Ignored Index Input InvalidConfiguration
        InvalidOptions InvalidStanding InvalidStart InvalidStartState LeaderState Leading Limits Log LogWrite Majority
        Members Message NewConfiguration Options Payload Progress ReadFailure ReadId Rejected Role RoleName Round Rule
        Save SaveNumber Section Server ServerId Snapshot SnapshotOutcome Standing StandingRole StartRole StartState
        StepDown Tally Term Time TimerReset Transfer VoteRefusal Votes at_least_as_up_to_date random }
    raft_core::AppendOutcome { Conflict StaleTerm Success }
    raft_core::AppendRefusal { LogTooShort OlderTerm OtherTerm }
    raft_core::Body { AppendEntries AppendEntriesReply InstallSnapshot InstallSnapshotReply PreVote PreVoteReply
        ReadIndex ReadIndexReply RequestVote RequestVoteReply TimeoutNow }
    raft_core::CommitReason { LeaderCommitted QuorumHolds }
    raft_core::Effect { Apply ChangeAbandoned Event LeadershipLost ReadFailed ReadReady Restore Save Send }
    raft_core::Event { AppendAccepted AppendRefused BecameCandidate BecameFollower BecameLeader BecamePreCandidate
        CatchUpAbandoned CatchUpRound CatchUpStarted CommitWithheld Committed ConfigurationInForce ElectionNotStarted
        ElectionTimedOut EntriesAppended EntriesRemoved FollowerConflicts FollowerLostEntries FollowerMatches
        LogCompacted PreVoteCounted PreVoteDenied PreVoteGranted PreVoteRefused QuorumHeard ReadByLease ReadConfirmed
        ReadForwarded ReadGivenUp ReadIndexLearned ReadWaits ReplyIgnored SnapshotIgnored SnapshotInstalled
        SnapshotPartTaken SnapshotSent TermAdopted TimerReset ToldToTimeOut TransferAborted TransferReady
        TransferStarted VoteCounted VoteDenied VoteGranted VoteRefused }
    raft_core::Flow { Probe Replicate Snapshot }
    raft_core::Ignored { AnsweredAlready CountedAlready NotAVoter NotAsked NotCandidate NotLeader OlderTerm }
    raft_core::Input { Compact Heartbeat LeaveJoint Propose ProposeBatch Read Receive Reconfigure Saved TimeOut Transfer
        WakeUp }
    raft_core::InvalidConfiguration { Empty Twice VoterAndLearner }
    raft_core::InvalidStanding { CommitIndex LeaderCannotBe NotAVoter VoteOfNoVoter VotedForAnother VotesEnough }
    raft_core::InvalidStart { EntryFromTheFuture LogTooLong Options SnapshotElsewhere Standing TermFalls TermOutOfRange
        }
    raft_core::InvalidStartState { CommitIndex LeaderCannotBe NotAVoter VoteOfNoVoter VotedForAnother VotesEnough }
    raft_core::NewConfiguration { Appended Committed Snapshot Truncated }
    raft_core::Payload { Command Configuration Noop }
    raft_core::ReadFailure { LeadershipLost NotLeader TimedOut }
    raft_core::Rejected { AbsurdConflict AbsurdOffset AckPastTheEnd BatchSize CannotCompact ChangeUnderWay
        ConfigurationWithoutVoters EntryFromTheFuture FromItself InvalidMembers LeaderHasNoElectionTimer LeaseMayRun
        NoSuchEntry NoTransferTo NotAVoter NotForThisServer NotJoint NotLeader NothingCommittedInTerm NothingToChange
        OutOfRange SecondLeader TermFalls TermsUsedUp TooMuchUncommitted TransferUnderWay TwoContents UnknownSave
        UnknownSender WouldEraseCommitted }
    raft_core::Role { Candidate Follower Leader PreCandidate }
    raft_core::RoleName { Candidate Follower Leader PreCandidate }
    raft_core::Rule { AckBoundedByLog AckNamesWhatAppendReached AppendReplyTermChecked CandidateYieldsToLeader
        CommitOnlyOwnTermByCount CommitOnlyWhatWasVerified ConfigurationInForceWhenAppended
        ConfigurationUndoneWhenTruncated EachVoteCountsOnce EntriesPersistedBeforeAck HigherTermDeposes HintIsNoMatch
        JointNeedsBothMajorities LastTermComparedFirst LeaseEndsWithTransfer LeaseRespectsDrift MatchStartsAtZero
        OldTermAppendRefused OlderSnapshotIgnored OneChangeAtATime OneVotePerTerm OnlyGrantedVotesCount
        OverwrittenWriteMarksNothing OwnTermCommitBeforeChange PreVoteIsNoContact PreviousEntryChecked
        ProgressFreshOnReAdding PromotedLearnerVotes QuorumIsMoreThanHalf ReadAfterOwnTermCommit ReadContextIsUnique
        ReadNeedsFreshConfirmation RemovedLeaderCountsNot SnapshotCarriesConfiguration SnapshotEdgeChecked
        TermAndVoteInOneWrite TermPersisted ThenLengthCompared TimerResetOnlyByLeaderOrVote TruncateOnlyOnConflict
        VoteKeptWithinItsTerm VoteOnlyForUpToDateLog VotePersisted VotesOfThisTermOnly }
    raft_core::SnapshotOutcome { Installed Wants }
    raft_core::StandingRole { Candidate Follower Leader }
    raft_core::StartRole { Candidate Follower Leader }
    raft_core::StepDown { HigherTerm LeaderElected NoQuorum Removed }
    raft_core::TimerReset { ElectionNotStarted GrantedVote HeardFromLeader NoLongerLeads StartedElection }
    raft_core::VoteRefusal { AlreadyVoted LeaderAlive LeaseMayRun NotAVoter OlderTerm OwnLogNewer }
    raft_core::random { draw draw_between draw_on scaled }
}

types! {
    raft_core::AppendOutcome: traits [Clone Copy Eq Send Sync Debug Hash] variants [Conflict { prev_log_index
        conflict_term conflict_index } Success { match_index }];
    raft_core::AppendRefusal: traits [Clone Copy Eq Send Sync Debug Display Hash] variants [LogTooShort { prev
        last_index } OlderTerm { leader_term current_term } OtherTerm { prev own_term }];
    raft_core::Body: traits [Clone Eq Send Sync Debug Hash] variants [AppendEntries { prev_log_index prev_log_term
        entries leader_commit round } AppendEntriesReply { outcome round } InstallSnapshot { last_included_index
        last_included_term configuration offset data done round } InstallSnapshotReply { last_included_index outcome
        round } PreVote { next_term last_log_index last_log_term } PreVoteReply { next_term vote_granted } ReadIndex {
        context } ReadIndexReply { context read_index } RequestVote { leadership_transfer last_log_index last_log_term }
        RequestVoteReply { vote_granted }];
    raft_core::CatchUp: traits [Clone Copy Eq Send Sync Debug Hash] fields [began learner round upto];
    raft_core::CatchingUp: traits [Clone Eq Send Sync Debug Hash] fields [learners to];
    raft_core::Change: traits [Clone Eq Send Sync Debug Hash] fields [catch_up learners stays_joint voters];
    raft_core::Command: traits [Clone Eq Send Sync Debug Hash] members [bytes];
    raft_core::CommitReason: traits [Clone Copy Eq Send Sync Debug Display Hash] variants [LeaderCommitted {
        leader_commit verified } QuorumHolds { holders }];
    raft_core::Configuration: traits [Clone Default Eq Send Sync Debug Hash] members [is_joint is_member is_voter joint
        learners members old_voters stays_joint unknown voters];
    raft_core::Durable: traits [Clone Default Eq Send Sync Debug Hash] fields [current_term log snapshot voted_for]
        members [check write];
    raft_core::Effect: traits [Clone Eq Send Sync Debug] variants [Apply { first entries } ChangeAbandoned { learner }
        Event { 0 } LeadershipLost { uncertain_from last } ReadFailed { read reason } ReadReady { read read_index }
        Restore { 0 } Save { 0 } Send { message after }];
    raft_core::Effects: traits [Clone Default Send Sync Debug] members [as_slice clear drain new observed
        saved_at_once];
    raft_core::ElectionTimer: traits [Clone Copy Eq Send Sync Debug Hash] fields [deadline started];
    raft_core::Entries: traits [Clone Default Eq Send Sync Debug Hash] members [LEN_MAX NONE bytes is_empty iter len
        payloads skip take term];
    raft_core::Entry: traits [Clone Eq Send Sync Debug Hash] fields [payload term] members [configuration noop];
    raft_core::EntryId: traits [Clone Copy Default Eq Send Sync Debug Display Hash] fields [index term] members [START
        new];
    raft_core::Event: traits [Clone Copy Eq Send Sync Debug Display Hash] members [section] variants [AppendAccepted {
        leader prev carried appended match_index } AppendRefused { leader reason } BecameCandidate { term votes }
        BecameFollower { from term reason } BecameLeader { term votes } BecamePreCandidate { next_term votes }
        CatchUpAbandoned { learner round } CatchUpRound { learner round took_us caught_up } CatchUpStarted { learners }
        CommitWithheld { entry current_term } Committed { from to reason } ConfigurationInForce { index members reason }
        ElectionNotStarted { reason } ElectionTimedOut { waited_us forced } EntriesAppended { first count }
        EntriesRemoved { first last leaders_term } FollowerConflicts { follower prev_log_index conflict_term
        next_index_before next_index } FollowerLostEntries { follower match_index_before } FollowerMatches { follower
        match_index } LogCompacted { last_included bytes entries } PreVoteCounted { from votes } PreVoteDenied { from }
        PreVoteGranted { candidate next_term candidate_last own_last } PreVoteRefused { candidate reason } QuorumHeard {
        heard } ReadByLease { asked_by read_index lease_until } ReadConfirmed { asked_by read_index round }
        ReadForwarded { read leader } ReadGivenUp { asked_by reason } ReadIndexLearned { read read_index last_applied }
        ReadWaits { asked_by read_index round } ReplyIgnored { from reason } SnapshotIgnored { leader last_included
        commit_index } SnapshotInstalled { leader last_included kept } SnapshotPartTaken { leader last_included upto
        was_next } SnapshotSent { follower last_included offset bytes done } TermAdopted { from to because_of }
        TimerReset { deadline reason } ToldToTimeOut { leader } TransferAborted { to } TransferReady { to match_index }
        TransferStarted { to } VoteCounted { from votes } VoteDenied { from } VoteGranted { candidate candidate_last
        own_last again } VoteRefused { candidate reason }];
    raft_core::Flow: traits [Clone Copy Eq Send Sync Debug Hash] variants [Probe { asked } Snapshot {
        last_included_index offset }];
    raft_core::Ignored: traits [Clone Copy Eq Send Sync Debug Display Hash] variants [OlderTerm { reply_term
        current_term }];
    raft_core::Index: traits [Clone Copy Default Eq Ord Send Sync Debug Display Hash] fields [0] members [LIMIT ZERO
        next plus previous since];
    raft_core::Input: traits [Clone Eq Send Sync Debug Hash] variants [Compact { upto data } Propose { 0 } ProposeBatch
        { 0 } Read { 0 } Receive { 0 } Reconfigure { 0 } Saved { 0 } Transfer { 0 }];
    raft_core::InvalidConfiguration: traits [Clone Copy Eq Send Sync Error Debug Display Hash] variants [Twice { server
        } VoterAndLearner { server }];
    raft_core::InvalidOptions: traits [Clone Copy Eq Send Sync Error Debug Display] fields [at_least at_most found
        option];
    raft_core::InvalidStart: traits [Clone Eq Send Sync Error Debug Display] variants [EntryFromTheFuture { index found
        current_term } LogTooLong { 0 } Options { 0 } SnapshotElsewhere { snapshot base } Standing { 0 } TermFalls {
        index found after } TermOutOfRange { 0 }];
    raft_core::InvalidStartState: traits [Clone Copy Eq Send Sync Debug Display] variants [CommitIndex { found at_least
        at_most } LeaderCannotBe { leader } VoteOfNoVoter { from } VotedForAnother { voted_for }];
    raft_core::LeaderState: traits [Clone Eq Send Sync Debug Hash] fields [catching_up followers heartbeat_due
        quorum_due round transfer];
    raft_core::Limits: traits [Clone Copy Eq Send Sync Debug] fields [adaptive_tail heartbeats_repeat_data
        snapshot_chunks_ahead tail_bytes_max tail_entries uncommitted_bytes_max] members [COMMAND_OVERHEAD_BYTES PAPER
        RECOMMENDED];
    raft_core::Log: traits [Clone Default Eq Send Sync Debug Hash] members [after base between first_index from get has
        is_empty iter_from last last_index last_index_of_term_up_to len own_bytes run_start term_at];
    raft_core::LogWrite: traits [Clone Eq Send Sync Debug Hash] fields [entries from];
    raft_core::Majority: traits [Clone Copy Default Eq Send Sync Debug Hash] fields [have needed] members [reached];
    raft_core::Members: traits [Clone Copy Eq Send Sync Debug Hash] fields [learners old voters];
    raft_core::Message: traits [Clone Eq Send Sync Debug Hash] fields [body from term to] members [name];
    raft_core::NewConfiguration: traits [Clone Copy Eq Send Sync Debug Hash];
    raft_core::Options: traits [Clone Default Eq Send Sync Debug Hash] fields [bytes_in_flight_max bytes_per_append_max
        check_quorum clock_drift_ppm_max eager_commit election_timeout_us_max election_timeout_us_min
        entries_in_flight_max entries_per_append_max heartbeat_us lease_reads noop_on_election pre_vote seed
        snapshot_chunk_bytes] members [TIME_US_MAX check];
    raft_core::Payload: traits [Clone Eq Send Sync Debug Hash] members [bytes] variants [Command { 0 } Configuration { 0
        }];
    raft_core::Progress: traits [Clone Eq Send Sync Debug Hash] fields [flow heard id match_index next_index round]
        members [entries_in_flight];
    raft_core::ReadFailure: traits [Clone Copy Eq Send Sync Debug Display Hash];
    raft_core::ReadId: traits [Clone Copy Default Eq Ord Send Sync Debug Display Hash] fields [0] members [LIMIT ZERO
        next plus previous since];
    raft_core::Rejected: traits [Clone Copy Eq Send Sync Error Debug Display Hash] variants [AbsurdConflict {
        prev_log_index conflict_index } AbsurdOffset { offset at_most } AckPastTheEnd { claimed last } BatchSize { found
        } CannotCompact { upto snapshot applied } ChangeUnderWay { index } EntryFromTheFuture { found sender }
        InvalidMembers { 0 } LeaseMayRun { us_ago } NoSuchEntry { entry } NoTransferTo { to } NotForThisServer { to }
        NotLeader { leader } NothingCommittedInTerm { term } OutOfRange { field found limit } SecondLeader { known
        claims } TermFalls { index found after } TooMuchUncommitted { found limit } TransferUnderWay { to } TwoContents
        { entry } UnknownSave { claimed issued } UnknownSender { from } WouldEraseCommitted { index commit_index }];
    raft_core::Role: traits [Clone Eq Send Sync Debug Hash] variants [Candidate { own_vote } Follower { leader heard_at
        } Leader { 0 }];
    raft_core::RoleName: traits [Clone Copy Eq Send Sync Debug Hash];
    raft_core::Round: traits [Clone Copy Default Eq Ord Send Sync Debug Display Hash] fields [0] members [LIMIT ZERO
        next plus previous since];
    raft_core::Rule: traits [Clone Copy Eq Ord Send Sync Debug Display Hash] members [ALL guards_against name section];
    raft_core::Save: traits [Clone Eq Send Sync Debug] fields [current_term log number snapshot voted_for];
    raft_core::SaveNumber: traits [Clone Copy Default Eq Ord Send Sync Debug Display Hash] fields [0] members [LIMIT
        ZERO next plus previous since];
    raft_core::Section: traits [Clone Copy Eq Send Sync Debug Display Hash] fields [0];
    raft_core::Server: traits [Clone Eq Send Sync Debug Hash] members [can_start_election commit_index configuration
        configuration_index current_term durable_index earliest_wake_up election_timer id is_leader last_applied leader
        lease_until log next_wake_up options role shared_configuration snapshot start start_as start_service step
        voted_for votes wakes_not_before with_limits];
    raft_core::ServerId: traits [Clone Copy Eq Ord Send Sync Debug Display Hash] fields [0];
    raft_core::Snapshot: traits [Clone Eq Send Sync Debug Hash] fields [configuration data last_included];
    raft_core::SnapshotOutcome: traits [Clone Copy Eq Send Sync Debug Hash] variants [Wants { offset }];
    raft_core::StartRole: traits [Clone Default Eq Send Sync Debug Hash] variants [Candidate { votes } Follower { leader
        }];
    raft_core::StartState: traits [Clone Default Eq Send Sync Debug Hash] fields [commit_index role];
    raft_core::StepDown: traits [Clone Copy Eq Send Sync Debug Display Hash] variants [HigherTerm { seen_from }
        LeaderElected { leader } NoQuorum { heard } Removed { index }];
    raft_core::Tally: traits [Clone Copy Default Eq Send Sync Debug Display Hash] fields [old voters] members [reached];
    raft_core::Term: traits [Clone Copy Default Eq Ord Send Sync Debug Display Hash] fields [0] members [LIMIT ZERO next
        plus previous since];
    raft_core::Time: traits [Clone Copy Default Eq Ord Send Sync Debug Display Hash] fields [0] members [LIMIT ZERO next
        plus previous since];
    raft_core::TimerReset: traits [Clone Copy Eq Send Sync Debug Display Hash] variants [GrantedVote { candidate }
        HeardFromLeader { leader }];
    raft_core::Transfer: traits [Clone Copy Eq Send Sync Debug Hash] fields [to until];
    raft_core::VoteRefusal: traits [Clone Copy Eq Send Sync Debug Display Hash] variants [AlreadyVoted { voted_for }
        LeaderAlive { leader heard_us_ago } LeaseMayRun { us_ago } OlderTerm { candidate_term current_term } OwnLogNewer
        { candidate_last own_last }];
    raft_core::Votes: traits [Clone Default Eq Send Sync Debug Hash] fields [granted refused];
}

const _: fn() = || {
    type T = raft_core::Change;
    let _: fn(Vec<raft_core::ServerId>) -> _ = T::to_voters;
};

const _: fn() = || {
    type T = raft_core::Configuration;
    let _: fn(Vec<raft_core::ServerId>, Vec<raft_core::ServerId>) -> _ = T::new;
};

const _: fn() = || {
    type T = raft_core::Configuration;
    let _: fn(Vec<raft_core::ServerId>) -> _ = T::of_voters;
};

const _: fn() = || {
    type T = raft_core::Configuration;
    let _ = |it: T| it.reached_by_quorum(|_| 0);
};

const _: fn() = || {
    type T = raft_core::Configuration;
    let _ = |it: T| it.tally(|_| true);
};

const _: fn() = || {
    type T = raft_core::Entries;
    let _ = |term| T::new(term, Vec::new());
};

const _: fn() = || {
    type T = raft_core::Entry;
    let _ = |term, command: raft_core::Command| T::command(term, command);
};
