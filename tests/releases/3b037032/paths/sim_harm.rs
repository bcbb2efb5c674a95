//! The public paths that raft-sim adds with `harm`.

paths! {
    raft_sim { Harm HarmKind Severity }
    raft_sim::HarmKind { AppliedTwice DifferentCommands LostWrite StaleRead TwoLeaders WentBack }
    raft_sim::Severity { Client Data Leaders }
    raft_sim::explore { Consequence EntryName HarmEpoch HarmStory HarmfulRun LateMessage NarratedRun Opening StoryStep
        Undelivered }
    raft_sim::explore::Consequence { Acknowledges AlreadyLeads Answers Commits Confirms Declines Diverges Forgets
        InstallsSnapshot KeepsLeading KeepsOwn NoMessage NotLeader RefusesAppend RefusesVote Served StaysCandidate
        StaysForked StepsDown Stores TimesOut Waits Wins Withholds }
    raft_sim::explore::EntryName { Command Noop Voters }
    raft_sim::explore::LateMessage { Append AppendReply Other Snapshot SnapshotReply VoteReply VoteRequest }
    raft_sim::explore::Opening { Crash Duplicate Election Heal Heartbeat Isolate Late Read ReadKey Request Restart
        Returns SetClock SetVoters Snapshot Transfer Wait Write }
}

types! {
    raft_sim::Harm: traits [Clone Eq Send Sync Serialize Debug Display] fields [at kind] members [severity];
    raft_sim::HarmKind: traits [Clone Eq Send Sync Serialize Debug] variants [AppliedTwice { server command }
        DifferentCommands { index servers commands } LostWrite { command index acknowledged_by leader instead }
        StaleRead { key value acknowledged } TwoLeaders { term servers } WentBack { server command }];
    raft_sim::History: members [play_on];
    raft_sim::Severity: traits [Clone Copy Eq Ord Send Sync Debug Hash];
    raft_sim::World: members [harm judge_harm];
    raft_sim::explore::Consequence: traits [Clone Eq Send Sync Serialize Debug Display] variants [Acknowledges { server
        commands } AlreadyLeads { server } Answers { server key value } Commits { server entries } Confirms { servers
        leader } Declines { server } Diverges { server command other instead_of } Forgets { server term vote }
        InstallsSnapshot { server } KeepsLeading { server term } KeepsOwn { server kept sent } NotLeader { server }
        RefusesAppend { server outdated } RefusesVote { server candidate reason } Served { command ms } StaysCandidate {
        server leader } StaysForked { servers leader command } StepsDown { server } Stores { servers entries lost }
        TimesOut { server count } Waits { command ms } Wins { server term voters refusers } Withholds { server }];
    raft_sim::explore::EntryName: traits [Clone Eq Send Sync Serialize Debug Display] variants [Command { text } Noop {
        term }];
    raft_sim::explore::HarmEpoch: traits [Clone Send Sync Debug] fields [found moves number runs];
    raft_sim::explore::HarmStory: traits [Clone Eq Send Sync Debug] fields [harm scenario steps] members [shortest];
    raft_sim::explore::HarmfulRun: traits [Clone Send Sync Debug] fields [harm];
    raft_sim::explore::LateMessage: traits [Clone Copy Eq Send Sync Serialize Debug Display];
    raft_sim::explore::NarratedRun: traits [Clone Eq Send Sync Debug] fields [harm scenario steps] members [of_scenario
        of_script of_script_in_version];
    raft_sim::explore::Opening: traits [Clone Eq Send Sync Serialize Debug Display] variants [Crash { server } Duplicate
        { server message from term } Election { server term voters } Heartbeat { server receivers } Isolate { servers }
        Late { server message from term } Read { server } ReadKey { server key } Request { command } Restart { server }
        Returns { server } SetClock { server percent } SetVoters { server voters } Snapshot { server } Transfer { server
        to } Wait { ms } Write { server command }];
    raft_sim::explore::Search: members [harm_epoch harm_epoch_with_undecided];
    raft_sim::explore::StoryStep: traits [Clone Eq Send Sync Serialize Debug Display] fields [at consequences opening
        undelivered violates];
    raft_sim::explore::Undelivered: traits [Clone Copy Eq Ord Send Sync Serialize Debug] fields [delayed from only_later
        to];
}
