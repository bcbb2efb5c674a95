//! The public paths that raft-sim adds with `hosted`.

paths! {
    raft_sim { hosted }
    raft_sim::explore::Consequence { AnswerDelayed CrashesBetweenSaves DeniesVote Fails NoTimer NothingToCompact }
    raft_sim::explore::Opening { Quiet Timer }
    raft_sim::hosted { Action Change Cluster Command Coverage Ends Failure Goal Guest HARM_RUNS Handlers HarmSearch
        HarmfulRun Lapse LinkSetting LogChange Mark MarkKind Outcome Outgoing PassNote Pattern Profile Program
        ProgramError Replayer Report Role SERVERS_MAX STAGES SavedState Schedule Search ShownLine Situation Stage Stall
        StepClue StepNote Symptom Test TimedAction Trouble Wiring Workshop whatif }
    raft_sim::hosted::Action { EndFaults FireTimer Input Tear }
    raft_sim::hosted::Command { CallFailed Compact Propose Receive Start Timer }
    raft_sim::hosted::Ends { Nothing Run Server }
    raft_sim::hosted::Goal { Applied Campaigns Leader Logs Snapshot StableLeader }
    raft_sim::hosted::MarkKind { Cause Failure }
    raft_sim::hosted::PassNote { NoResetOnGrant ReplyTermIgnored ResetOnRefusal }
    raft_sim::hosted::Pattern { CopiesNotCounted LeadersReplaced NotApplied NothingSentTo Refusals Silence
        TermsWithoutWinner }
    raft_sim::hosted::Profile { General Lab Workshop }
    raft_sim::hosted::ProgramError { Broken Failed }
    raft_sim::hosted::Role { Candidate Follower Leader }
    raft_sim::hosted::Stall { Behind NoCampaign NoCommit NoLeader NoSnapshot NotReplicated Rival SameTerm Unstable }
    raft_sim::hosted::StepClue { CandidateWithoutTimer CommitNotFollowed CompactionShifted EntriesShifted
        FollowerCampaigned IndexBeyondLog LastAppliedSet LeaderCampaigned LeaderNotFollowed MatchIndexAssumed
        MatchIndexKept MatchIndexSet MatchRefused MismatchAccepted MissingHandler NextIndexKept NotCommitted NotRestored
        NotStored OldRequestAccepted OldRequestMovedTimer RestoreNotCounted RoleKept SentWithoutLeading SnapshotIgnored
        SnapshotRepeated SnapshotTerm StoredBeyond SuffixDropped SuffixKept TermIgnored TimerNotReset Unanswered
        UnknownField VoteKept VoteNotRecorded VoteRefused VotesNotCounted WrongField }
    raft_sim::hosted::Symptom { Error Stall Violation }
    raft_sim::hosted::Test { Random Schedule Situation }
    raft_sim::hosted::whatif { Comparison Difference Doubt Ending Findings Measure RanLine Side Story Verdict WhatIf
        WhatIfSearch }
    raft_sim::hosted::whatif::Doubt { CutShort ErrorsAbandoned RefutedHarm StallsAbandoned }
    raft_sim::hosted::whatif::Ending { Error Harm NoHarm Progress Stall }
    raft_sim::hosted::whatif::Measure { CatchUp Commit Failover }
    raft_sim::hosted::whatif::Verdict { NoHarmFound Slower Stalls Throws Unsafe }
}

types! {
    raft_sim::Property: traits [DeserializeOwned];
    raft_sim::explore::Consequence: variants [AnswerDelayed { server } CrashesBetweenSaves { server } DeniesVote {
        server candidate } Fails { server } NoTimer { server name } NothingToCompact { server }];
    raft_sim::explore::Opening: variants [Timer { server name }];
    raft_sim::hosted::Action: traits [Clone Eq Send Sync Serialize Debug] members [kind read_from] variants [EndFaults {
        timeout_us leaves_minority_down goal among } FireTimer { server name random } Input { 0 } Tear { server saves
        }];
    raft_sim::hosted::Change: traits [Clone Send Sync Serialize Debug] fields [after before line name to what];
    raft_sim::hosted::Cluster: traits [Clone Copy Eq Send Sync Serialize DeserializeOwned Debug] fields [checks_disks
        profile servers] members [header];
    raft_sim::hosted::Command::<'static>: traits [Clone Copy Send Sync Serialize Debug] variants [CallFailed { call }
        Compact { index } Propose { command } Receive { from data request call } Start { servers seed fresh }];
    raft_sim::hosted::Coverage: traits [Clone Copy Default Eq Send Sync Serialize Debug] fields [committed elections
        restarts snapshots];
    raft_sim::hosted::Ends: traits [Clone Copy Eq Send Sync DeserializeOwned Debug];
    raft_sim::hosted::Failure: traits [Clone Send Sync Serialize Debug] fields [at cause clue harm risk schedule symptom
        trace] members [likely_cause];
    raft_sim::hosted::Goal: traits [Clone Copy Default Eq Send Sync Serialize Debug];
    raft_sim::hosted::Handlers::<NoGuest>: members [explain marks new set_source watched];
    raft_sim::hosted::HarmSearch: traits [Clone Send Sync Serialize Debug Display] fields [cut_short found runs];
    raft_sim::hosted::HarmfulRun: traits [Clone Send Sync Serialize Debug] fields [harm schedule trace];
    raft_sim::hosted::Lapse: traits [Clone Send Sync Debug];
    raft_sim::hosted::LinkSetting: traits [Clone Copy Default Eq Send Sync Serialize Debug] fields [delay_tail_us
        delay_us_max delay_us_min duplicate_ppm in_order loss_ppm] members [options];
    raft_sim::hosted::LogChange: traits [Clone Send Sync DeserializeOwned Debug] fields [entries from];
    raft_sim::hosted::Mark: traits [Clone Send Sync Serialize Debug] fields [at calls clue kind line server step];
    raft_sim::hosted::MarkKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::hosted::Outcome: traits [Clone Send Sync Debug] fields [coverage departure failure schedule took_effect];
    raft_sim::hosted::Outgoing: traits [Clone Send Sync DeserializeOwned Debug] fields [accepts call data entries kind
        matched refuses replies_to term to vote];
    raft_sim::hosted::PassNote: traits [Clone Copy Eq Send Sync Serialize Debug Display];
    raft_sim::hosted::Pattern: traits [Clone Copy Eq Send Sync Serialize Debug Display] variants [CopiesNotCounted {
        leader index } LeadersReplaced { leaders } NotApplied { server commit } NothingSentTo { leader server } Refusals
        { server index count } TermsWithoutWinner { terms }];
    raft_sim::hosted::Profile: traits [Clone Copy Default Eq Send Sync Serialize DeserializeOwned Debug];
    raft_sim::hosted::ProgramError: traits [Clone Eq Send Sync Error Debug Display] variants [Broken { 0 } Failed { 0
        }];
    raft_sim::hosted::Replayer: members [lines new];
    raft_sim::hosted::Report: traits [Clone Default Send Sync DeserializeOwned Debug] fields [apply commit earlier log
        note output restore role saved send snapshot term timer_us trouble unread vote];
    raft_sim::hosted::Role: traits [Clone Copy Default Eq Send Sync DeserializeOwned Debug];
    raft_sim::hosted::SavedState: traits [Clone Copy Send Sync DeserializeOwned Debug] fields [last term vote];
    raft_sim::hosted::Schedule: traits [Clone Eq Send Sync Serialize Debug] fields [inputs link lost_call_us_max seed
        time_us] members [read_from];
    raft_sim::hosted::Search: traits [Clone Eq Send Sync Serialize DeserializeOwned Debug] fields [checks_progress
        cluster compacts explains_passes goal ignored stretch timeout_us] members [empty_schedule harm measure pass_over
        replay run shorten];
    raft_sim::hosted::ShownLine: traits [Clone Default Send Sync Serialize Debug] fields [ends event note output risk
        server symptom trace us];
    raft_sim::hosted::Situation: traits [Send Sync Debug] fields [name];
    raft_sim::hosted::Stage: traits [Send Sync Debug] fields [goal has_crashes has_snapshots name schedules situations]
        members [numbered situation tests];
    raft_sim::hosted::Stall: traits [Clone Copy Eq Send Sync Serialize Debug Display] variants [Behind { server applied
        committed } NoCampaign { server times } NoSnapshot { server } NotReplicated { server } Rival { server leader }
        SameTerm { server } Unstable { leaders }];
    raft_sim::hosted::StepClue: traits [Clone Eq Send Sync Serialize Debug Display] members [is_cause] variants
        [CandidateWithoutTimer { server } CommitNotFollowed { server index commit } CompactionShifted { server index }
        EntriesShifted { server index } FollowerCampaigned { server term } IndexBeyondLog { server field follower value
        last } LastAppliedSet { server value index } LeaderCampaigned { server term } LeaderNotFollowed { server leader
        term } MatchIndexAssumed { server follower value } MatchIndexKept { follower value index } MatchIndexSet {
        follower value index } MatchRefused { server index } MismatchAccepted { server index term } MissingHandler {
        handler } NextIndexKept { server follower value last } NotCommitted { server index copies } NotRestored { server
        index } NotStored { server index } OldRequestAccepted { server term sender_term } OldRequestMovedTimer { server
        term sender_term } RestoreNotCounted { server index } RoleKept { server term } SentWithoutLeading { server term
        } SnapshotIgnored { server index } SnapshotRepeated { server follower index } SnapshotTerm { server index found
        expected } StoredBeyond { server index last } SuffixDropped { server index } SuffixKept { server index }
        TermIgnored { server term seen } TimerNotReset { server ms } Unanswered { server message } UnknownField { found
        expected } VoteKept { server term voted_for } VoteNotRecorded { server candidate } VoteRefused { server
        candidate } VotesNotCounted { server term votes } WrongField { server message field found expected }];
    raft_sim::hosted::StepNote: traits [Clone Send Sync Serialize Debug] fields [did from handler ran tests values];
    raft_sim::hosted::Symptom: traits [Clone Eq Send Sync Serialize Debug Display] members [is_like pattern property]
        variants [Error { server text detail } Stall { stall pattern waited_us } Violation { violation }];
    raft_sim::hosted::Test: traits [Clone Send Sync Debug] variants [Random { 0 } Schedule { 0 } Situation { 0 1 }];
    raft_sim::hosted::TimedAction: traits [Clone Eq Send Sync Serialize Debug] fields [at_us input];
    raft_sim::hosted::Trouble: traits [Clone Send Sync DeserializeOwned Debug] fields [detail ends text];
    raft_sim::hosted::Wiring: traits [Send Sync] members [add_server apply links new servers walls];
    raft_sim::hosted::Workshop: traits [Clone Copy Send Sync Serialize Debug] fields [timeout_us] members [measure notes
        run search shorten];
    raft_sim::hosted::whatif::Comparison: traits [Clone Eq Send Sync Serialize Debug Display] fields [changed cluster
        difference story unchanged verdict];
    raft_sim::hosted::whatif::Difference: traits [Clone Eq Send Sync Serialize Debug] fields [changed note server step
        unchanged];
    raft_sim::hosted::whatif::Doubt: traits [Clone Copy Eq Send Sync Serialize Debug Display] variants [CutShort { runs
        } RefutedHarm { runs }];
    raft_sim::hosted::whatif::Ending: traits [Clone Eq Send Sync Serialize Debug Display] variants [Error { server text
        detail } Harm { harm } Progress { measure waited_us } Stall { stall pattern waited_us }];
    raft_sim::hosted::whatif::Findings: traits [Clone Default Eq Send Sync Serialize Debug] fields [assumes_five
        comparison doubts is_final problem runs verdict] members [conclusion];
    raft_sim::hosted::whatif::Measure: traits [Clone Copy Eq Send Sync Serialize DeserializeOwned Debug];
    raft_sim::hosted::whatif::RanLine: traits [Clone Eq Send Sync Serialize Debug Display] fields [changes line result
        text values];
    raft_sim::hosted::whatif::Side: traits [Clone Eq Send Sync Serialize Debug] fields [ending pattern schedule steps]
        members [ending_text];
    raft_sim::hosted::whatif::Story: traits [Clone Eq Send Sync Serialize DeserializeOwned Debug] members [from_json];
    raft_sim::hosted::whatif::Verdict: traits [Clone Copy Default Eq Ord Send Sync Serialize Debug];
    raft_sim::hosted::whatif::WhatIf::<NoGuest>: members [compare new];
    raft_sim::hosted::whatif::WhatIfSearch::<NoGuest>: members [advance findings new revision];
}

const _: () = {
    fn methods<T: raft_sim::hosted::Guest>() {
        let _ = T::exchange;
    }
};

const _: fn() = || {
    type T = raft_sim::hosted::Outgoing;
    let _ = |to, data| T::new(to, String::new(), data);
};

const _: () = {
    fn methods<T: raft_sim::hosted::Program>() {
        let _ = T::before_step;
        let _ = T::choose_timer;
        let _ = T::crash;
        let _ = T::lapses;
        let _ = T::restore;
        let _ = T::save;
        let _ = T::step;
        let _ = T::tear;
    }
};

/// Stands for the type parameter of the types that hold a guest.
struct NoGuest;

impl raft_sim::hosted::Guest for NoGuest {
    fn exchange(&mut self, _: &str) -> Result<String, raft_sim::hosted::ProgramError> {
        unreachable!("this program is only compiled")
    }
}
