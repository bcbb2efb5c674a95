//! Names the public paths that this release added to those of 3b037032. Compiling it is the test.
//!
//! The lists come from rustdoc's JSON output, without hidden items and the unstable module `cluster`.
#![allow(unused)]

/// Imports the items of modules, and the variants of enums.
macro_rules! paths {
    ($($($parent:ident)::+ { $($name:ident)+ })+) => {$(
        const _: () = {
            use $($parent)::+::{$($name),+};
        };
    )+};
}

/// Names the traits, fields, methods and constants of each type, and the fields of its variants.
macro_rules! types {
    ($(
        $type:ty:
        $(traits [$($trait:ident)+])?
        $(fields [$($field:tt)+])?
        $(members [$($member:ident)+])?
        $(variants [$($variant:ident { $($part:tt)* })+])?;
    )+) => {$(
        const _: fn(&$type) = |it| {
            use serde::{Serialize, de::DeserializeOwned};
            use std::{error::Error, fmt::Debug, fmt::Display, hash::Hash, str::FromStr};
            $(
                fn implements<T: $($trait +)+>(_: &T) {}
                implements(it);
            )?
            $($(let _ = &it.$field;)+)?
            $($(let _ = <$type>::$member;)+)?
            $(
                type Enum = $type;
                $(let _ = matches!(it, Enum::$variant { $($part: _,)* .. });)+
            )?
        };
    )+};
}

paths! {
    raft_sim { reading }
    raft_sim::figure { Consequence ConsequenceKind Content Mark Period Timeline Turn }
    raft_sim::figure::Action { ToggleLink }
    raft_sim::figure::ConsequenceKind { Appends Commits Counts Crashes Deletes Drops Ignores Restarts Retries StepsDown
        TimesOut Wins Withholds }
    raft_sim::figure::Content { Accepted AlreadyVoted Append Granted LogNewer Mismatch OldTerm Redirect RequestVote
        Write Written }
    raft_sim::figure::Expected { ByHand Candidate Contradiction FewerSteps KnownServer LeaderByHand MoreRows OnlyMarks
        Reachable SendersIndex Simulated TrueReply WaitingReply }
    raft_sim::figure::Switch { StickyLeader }
    raft_sim::figure::View { Terms }
    raft_sim::hosted::Goal { AppliedUnread }
    raft_sim::hosted::Stall { NoOwnVote }
    raft_sim::reading { Content Flaw MessageId Reading Reason Reception Status Step }
    raft_sim::reading::Content { Answer Request Server }
    raft_sim::reading::MessageId { Client Event Server }
    raft_sim::reading::Status { Delivered Held InFlight Lost Waiting }
    raft_sim::reading::Step { Reason Record }
    raft_sim::solve::Doubt { History }
    raft_sim::solve::Meaning { CaseIgnored CaseMatters WordIsUnset WordIsValue }
    raft_sim::solve::clients::HistoryProblem { LetterCase UnsetWord }
    raft_sim::solve::drill { commit_round round_on }
    raft_sim::trace::DepartureKind { LeadershipKept }
}

types! {
    raft_sim::History: members [message];
    raft_sim::UserRequest: fields [number];
    raft_sim::figure::Action: variants [ToggleLink { 0 1 }];
    raft_sim::figure::Cell: fields [changed wrong];
    raft_sim::figure::Consequence: traits [Clone Copy Debug Eq Send Serialize Sync] fields [kind numbers server];
    raft_sim::figure::ConsequenceKind: traits [Clone Copy Debug Eq Send Serialize Sync];
    raft_sim::figure::Content: traits [Clone Debug Eq Send Serialize Sync] variants [Append { term prev_index prev_term
        values commit is_heartbeat } RequestVote { term last_index last_term } OldTerm { term } Mismatch { index term
        hint } Write { value } Written { value } Redirect { leader }];
    raft_sim::figure::Controls: fields [cut];
    raft_sim::figure::Hidden: fields [losses];
    raft_sim::figure::Mark: traits [Clone Debug Default Eq Send Serialize Sync] fields [entries from_us servers text
        until_us];
    raft_sim::figure::Outline: fields [first_index has_typed_logs is_by_hand keeps_values marks servers shows_clocks
        shows_own_terms shows_timeline];
    raft_sim::figure::Period: traits [Clone Copy Debug Eq Send Serialize Sync] fields [from_us leader until_us];
    raft_sim::figure::Picture: traits [Default] fields [ticks timeline turns];
    raft_sim::figure::ServerPicture: fields [commit_index];
    raft_sim::figure::Timeline: traits [Clone Debug Eq Send Serialize Sync] fields [cuts from_us leaderless_us periods
        until_us];
    raft_sim::figure::Turn: traits [Clone Debug Eq Send Serialize Sync] fields [consequences content from is_late lost
        phases title to];
    raft_sim::hosted::Goal: traits [DeserializeOwned];
    raft_sim::hosted::Search: fields [lost_call_us_max];
    raft_sim::hosted::Stall: variants [NoOwnVote { server }];
    raft_sim::reading::Content: traits [Clone Debug Eq Send Sync] members [receiver] variants [Server { 0 } Request {
        session server text reads } Answer { session server status value leader }];
    raft_sim::reading::MessageId: traits [Clone Copy Debug Eq Send Sync] variants [Server { 0 } Client { 0 } Event { 0
        }];
    raft_sim::reading::Reading: traits [Clone Debug Send Sync] fields [content end reception sent status];
    raft_sim::reading::Reception: traits [Clone Debug Send Sync] fields [at disabled receiver saves_first sends steps
        with_all_rules];
    raft_sim::reading::Status: traits [Clone Copy Debug Eq Send Serialize Sync];
    raft_sim::reading::Step: traits [Clone Debug Eq Send Serialize Sync] variants [Reason { reason } Record { record }];
    raft_sim::recording::Recording: members [message_fields read_message];
    raft_sim::solve::Doubt: variants [History { error }];
    raft_sim::solve::clients::HistoryQuestion: members [draw_shuffled];
    raft_sim::solve::drill::Topic: traits [DeserializeOwned];
    raft_sim::trace::DepartureKind: variants [LeadershipKept { term }];
    raft_sim::trace::LeadershipTable: fields [about_leaders warnings];
    raft_sim::trace::Quote: fields [last servers];
}
