//! The public paths that raft-sim adds with `lesson`.

paths! {
    raft_sim { lesson }
    raft_sim::explore { Reading Unmet }
    raft_sim::lesson { Advice AnswerText Cause Clip Code Definition Ending EndingSource Grade Lesson LessonError Mode
        Outline PickKind PickRule PickVerdict Plan Point StepText Verdict Way Work draft laboratory scene_files }
    raft_sim::lesson::Cause { IdleWall LeaderCrashed NoMajority OtherAction TooLate Violation VotesRefused }
    raft_sim::lesson::EndingSource { Extended Same Script }
    raft_sim::lesson::Mode { Act Measure Pick Read Run Watch }
    raft_sim::lesson::PickKind { Entry Index Server }
    raft_sim::lesson::Point { Commit Entry Index Link Server Term Timer Vote }
    raft_sim::lesson::Way { Left OnWay OwnWay }
    raft_sim::lesson::laboratory { Condition Invalid LESSON_RUNS Summary TimeoutRange }
}

types! {
    raft_sim::explore::Reading: traits [Clone Default Eq Send Sync Serialize Debug] fields [argument name server text
        value];
    raft_sim::explore::Unmet: traits [Clone Eq Send Sync Serialize Debug] fields [other reading relation wanted];
    raft_sim::lesson::Advice: traits [Clone Send Sync Serialize Debug] fields [cause missing next timers_held];
    raft_sim::lesson::AnswerText: traits [Clone Send Sync Serialize Debug] fields [reveal text];
    raft_sim::lesson::Cause: traits [Clone Eq Send Sync Serialize Debug] variants [LeaderCrashed { server } NoMajority {
        server voters } OtherAction { input instead } Violation { property } VotesRefused { candidate term voters reason
        }];
    raft_sim::lesson::Clip: traits [Clone Send Sync Serialize Debug] fields [from scenario to];
    raft_sim::lesson::Code: traits [Clone Eq Send Sync Debug] fields [lesson work] members [parse];
    raft_sim::lesson::Definition: traits [Clone Send Sync Debug] members [id outline parse seeds skeleton translated];
    raft_sim::lesson::Ending: traits [Clone Send Sync Serialize Debug] fields [clip like_script marks source];
    raft_sim::lesson::EndingSource: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::lesson::Grade: traits [Clone Default Eq Send Sync Serialize Debug] fields [failed missing own questions
        shown tasks true_answers];
    raft_sim::lesson::Lesson: traits [Send Sync Debug] members [advise advise_on_range check_seeds code definition
        describe grade judge measure meets_challenge new pick plan scene select];
    raft_sim::lesson::LessonError: traits [Clone Eq Send Sync Serialize Error Debug Display] fields [expected found
        line];
    raft_sim::lesson::Mode: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::lesson::Outline: traits [Clone Send Sync Serialize Debug] fields [challenge challenge_parts closing
        minutes next steps text title];
    raft_sim::lesson::PickKind: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::lesson::PickRule: traits [Clone Copy Eq Send Sync Serialize Debug] fields [all kind];
    raft_sim::lesson::PickVerdict: traits [Clone Eq Send Sync Serialize Debug] fields [done extra missing reason];
    raft_sim::lesson::Plan: traits [Clone Send Sync Serialize Debug] fields [answer continues inputs mode picks reasons
        reveal_later scenario script start];
    raft_sim::lesson::Point: traits [Clone Copy Eq Send Sync Serialize Debug] members [read_picks] variants [Commit {
        server } Entry { server index } Index { index } Link { from to } Server { server } Term { server } Timer {
        server } Vote { server }];
    raft_sim::lesson::StepText: traits [Clone Send Sync Serialize Debug] fields [after answers heading hint laboratory
        marks pick points puzzle question task text view];
    raft_sim::lesson::Verdict: traits [Clone Send Sync Serialize Debug] fields [ending goal inputs pause stuck way];
    raft_sim::lesson::Way: traits [Clone Copy Eq Send Sync Serialize Debug];
    raft_sim::lesson::Work: traits [Clone Default Eq Send Sync Debug] fields [answer inputs picks range shown step
        until_us] members [read_list];
    raft_sim::lesson::laboratory::Condition: traits [Clone Eq Send Sync Debug] members [holds parse];
    raft_sim::lesson::laboratory::Invalid: traits [Clone Eq Send Sync Error Debug Display] fields [expected found];
    raft_sim::lesson::laboratory::Summary: traits [Clone Copy Eq Send Sync Serialize Debug] fields [longest_us mean_us
        median_us p99_us runs without_leader];
    raft_sim::lesson::laboratory::TimeoutRange: traits [Clone Copy Eq Send Sync Serialize Debug Display] members
        [crash_us downtime_us limit_us max_ms measure min_ms new parse scenario];
}

const _: fn() = || {
    type T = raft_sim::lesson::laboratory::Summary;
    let _ = T::of(std::iter::empty());
};
