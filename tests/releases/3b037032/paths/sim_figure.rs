//! The public paths that raft-sim adds with `figure`.

paths! {
    raft_sim { figure }
    raft_sim::figure { Action Arrow ArrowKind BLOCK_BYTES_MAX BLOCK_VERSION Block COMMANDS_MAX Cell Controls
        DURATION_US_MAX Election Expected Figure Hidden LaneMark Membership Mistake Moment Note NoteKind Objection
        Outline Phase Picture Quorums Request SCRIPT_VERSION SERVERS_MAX ServerPicture Side Split Step Switch Tag
        Timeout Timer View keyword }
    raft_sim::figure::Action { CrashLeader Destroy Toggle Wall Write }
    raft_sim::figure::ArrowKind { Ack Answer Append AskPreVote AskRead AskVote Check Heartbeat HeartbeatReply MayRead
        PreVote Refusal Request Snapshot Transfer Vote }
    raft_sim::figure::Expected { BeforeName Change Crashed FewerBytes FewerCommands FewerControls FewerPanels
        FewerServers Leader Like Meant NameForEach Names NonLeader Number Once OneOf PossibleLogs Rule Running
        RunningTimers Server ShorterRun ShorterValue Steps Valid With Without }
    raft_sim::figure::LaneMark { Deposed Erased Lease LeaseEnded LeaseRead NoQuorum Removed Timeout }
    raft_sim::figure::Membership { Learner Outside Removed Voter }
    raft_sim::figure::NoteKind { Candidate Committed Crashed Cut Elected Healed Restarted Write }
    raft_sim::figure::Objection { Leader Log Term Voted }
    raft_sim::figure::Switch { CheckQuorum LeaseReads NoOp PreVote Rule Sessions }
    raft_sim::figure::View { Cluster Logs Overlap Sequence Timers }
}

types! {
    raft_sim::figure::Action: traits [Clone Copy Eq Send Sync Debug] variants [Toggle { 0 } Wall { 0 }];
    raft_sim::figure::Arrow: traits [Clone Eq Send Sync Serialize Debug] fields [arrives_us entries from held_us index
        kind leader lost_us objection previous released_us repairs sent_us tells_commit term text to];
    raft_sim::figure::ArrowKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::figure::Block: traits [Clone Default Eq Send Sync Debug] fields [attributes] members [line_of parse tag];
    raft_sim::figure::Cell: traits [Clone Eq Send Sync Serialize Debug] fields [committed index lost term text];
    raft_sim::figure::Controls: traits [Clone Default Eq Send Sync Serialize Debug] fields [compare crash crash_leader
        destroy election_quorum rule steps time timeout wall write write_quorum];
    raft_sim::figure::Election: traits [Clone Eq Send Sync Serialize Debug] fields [contenders down term timers winner];
    raft_sim::figure::Expected: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::figure::Figure: traits [Clone Send Sync Debug] members [act demonstrate go_to go_to_step
        go_to_telling_moment moment new outline restart scenario settle];
    raft_sim::figure::Hidden: traits [Clone Copy Default Eq Send Sync Serialize Debug] fields [leader logs terms timers
        winners];
    raft_sim::figure::LaneMark: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::figure::Membership: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::figure::Mistake: traits [Clone Eq Send Sync Serialize Debug] fields [attribute detail expected found line
        step] members [of_field];
    raft_sim::figure::Moment: traits [Clone Eq Send Sync Serialize Debug] fields [at_us pictures wall];
    raft_sim::figure::Note: traits [Clone Copy Eq Send Sync Serialize Debug] fields [at_us copies kind number old server
        voters];
    raft_sim::figure::NoteKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::figure::Objection: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::figure::Outline: traits [Clone Eq Send Sync Serialize Debug] fields [autoplay columns controls first_step
        first_us harm hidden is_live labels last_us moves names notices panels quorums shows_next_index shows_terms
        shows_voters starts_without_rule steps telling_step view without];
    raft_sim::figure::Phase: traits [Clone Copy Eq Send Sync Serialize Debug] fields [at_us role server term];
    raft_sim::figure::Picture: traits [Clone Eq Send Sync Serialize Debug] fields [acknowledged arrows cuts elections
        harm has_quorum is_cropped lost marks notes one_way phases request servers sides splits violated];
    raft_sim::figure::Quorums: traits [Clone Copy Eq Send Sync Serialize Debug] fields [election shared write];
    raft_sim::figure::Request: traits [Clone Eq Send Sync Serialize Debug] fields [answer by_lease leader refused server
        text];
    raft_sim::figure::ServerPicture: traits [Clone Eq Send Sync Serialize Debug] fields [clock_ppm could_overwrite
        cut_off erased id lease_us log match_index membership next_index role snapshot snapshot_state snapshot_term term
        timer voted_for voters votes];
    raft_sim::figure::Side: traits [Clone Copy Eq Send Sync Serialize Debug] fields [has_leader is_quorum running];
    raft_sim::figure::Split: traits [Clone Eq Send Sync Serialize Debug] fields [at_us parts];
    raft_sim::figure::Step: traits [Clone Eq Send Sync Serialize Debug] fields [at_us events name note];
    raft_sim::figure::Switch: traits [Clone Copy Eq Send Sync Serialize Debug] members [name] variants [Rule { 0 }];
    raft_sim::figure::Tag: traits [Clone Default Send Sync Debug] fields [attributes scenario timeout_ms] members [new
        source];
    raft_sim::figure::Timeout: traits [Clone Copy Eq Send Sync Serialize Debug] fields [max_ms min_ms ms];
    raft_sim::figure::Timer: traits [Clone Copy Eq Send Sync Serialize Debug] fields [deadline_us ended_us fired server
        started_us];
    raft_sim::figure::View: traits [Clone Copy Eq Send Sync Serialize Debug];
}
