//! Breaches that are in no table of rules, as a later release of a Raft could bring them: a search has to find those too.
//!
//! Each is a server that does what it should but for one thing that it says or hands out, which is changed on its way from the
//! server into the world. So they need nothing of raft-core, and only exist while the tests run.

use raft_core::{Body, Effect, Entries, Server, Term};

/// What a server does that it must not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum InjectedBug {
    /// A candidate says that its last entry is of the term before the one that it stands in (P§5.4.1); of that very term nobody
    /// would believe it.
    CandidateBoasts,
    /// A leader sends its log's end as what is committed (P§5.3).
    CommitRunsAhead,
    /// A leader passes on older entries as if they were of its own term (P Fig. 2: "term when entry was received by leader").
    EntriesStampedAnew,
    /// A leader tells a follower that its read has to see one entry less than is committed (D§6.4).
    ReadIndexOneShort,
}

impl InjectedBug {
    /// What comes of an effect of a server's.
    pub(crate) fn of(self, server: &Server, effect: Effect) -> Effect {
        let Effect::Send { mut message, after } = effect else { return effect };
        match (self, &mut message.body) {
            (Self::CandidateBoasts, Body::RequestVote { last_log_index, last_log_term, .. })
                if last_log_index.0 > 0 =>
            {
                *last_log_term = Term(message.term.0 - 1);
            }
            (Self::CommitRunsAhead, Body::AppendEntries { leader_commit, .. }) => {
                *leader_commit = server.log().last_index();
            }
            (Self::EntriesStampedAnew, Body::AppendEntries { entries, .. }) => {
                *entries = Entries::new(message.term, entries.payloads().iter().cloned());
            }
            (Self::ReadIndexOneShort, Body::ReadIndexReply { read_index: Some(index), .. }) => {
                *index = index.previous();
            }
            _ => {}
        }
        Effect::Send { message, after }
    }
}
