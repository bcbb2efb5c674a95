//! The invariants that the documentation of [`Server`] lists. [`Cluster`](crate::Cluster) asserts them after every
//! step of a server that has all rules enabled.

use raft_core::{
    AppendOutcome, Body, Durable, EntryId, Index, Message, Role, Rule, Save, SaveNumber, Server, SnapshotOutcome, Term,
};

use crate::{Setup, without};

/// The last committed entry. By Log Matching (P§5.3) it identifies all entries before it.
pub(crate) fn last_committed(server: &Server) -> EntryId {
    let index = server.commit_index();
    EntryId { index, term: server.log().term_at(index).unwrap_or_default() }
}

/// Asserts that `entry`, which was committed before a step, is still committed after it.
pub(crate) fn assert_still_committed(server: &Server, entry: EntryId) {
    let (id, log) = (server.id(), server.log());
    assert!(server.commit_index() >= entry.index, "the commit index of {id} fell below {}", entry.index);
    assert!(entry.index < log.base().index || log.has(entry), "{id} replaced the committed {entry}");
}

/// Asserts that the vote or the entries that `message` confirms are on disk once the save `after` has completed.
pub(crate) fn assert_durable_when_sent(message: &Message, after: Option<SaveNumber>, disk: &Durable, pending: &[Save]) {
    let (vote, acknowledged) = match message.body {
        Body::RequestVote { .. } => (Some(message.from), Index::ZERO),
        Body::RequestVoteReply { vote_granted: true } => (Some(message.to), Index::ZERO),
        Body::AppendEntriesReply { outcome: AppendOutcome::Success { match_index }, .. } => (None, match_index),
        Body::InstallSnapshotReply { outcome: SnapshotOutcome::Installed, last_included_index, .. } => {
            (None, last_included_index)
        }
        _ => return,
    };
    let mut disk = std::borrow::Cow::Borrowed(disk);
    for save in pending.iter().filter(|save| Some(save.number) <= after) {
        disk.to_mut().write(save);
    }
    assert_eq!(disk.current_term, message.term, "the term of {message:?} is not on disk");
    assert!(vote.is_none() || disk.voted_for == vote, "the vote of {message:?} is not on disk");
    assert!(acknowledged <= disk.log.last_index(), "the entries of {message:?} are not on disk");
}

/// Asserts the invariants that a server must keep, whatever inputs it has received.
///
/// # Panics
/// If an invariant is violated.
pub fn assert_sound(server: &Server) {
    let (log, commit_index) = (server.log(), server.commit_index());
    assert!((log.base().index..=log.last_index()).contains(&commit_index), "commit index {commit_index} of {log:?}");
    assert_eq!(commit_index, server.last_applied());
    assert!(log.last().term <= server.current_term(), "{log:?} in term {}", server.current_term());
    assert!(server.durable_index() <= log.last_index());
    assert_eq!(server.snapshot().map_or(EntryId::START, |snapshot| snapshot.last_included), log.base());
    assert!(server.configuration_index() <= log.last_index());
    let terms: Vec<Term> =
        std::iter::once(log.base().term).chain(log.iter_from(Index(1)).map(|(_, term, _)| term)).collect();
    assert!(terms.is_sorted() && !terms[1..].contains(&Term::ZERO), "{log:?}");
    assert_eq!(terms.len() - 1, log.len());
    if let Role::Leader(leading) = server.role() {
        let sound = |progress: &raft_core::Progress| {
            progress.match_index < progress.next_index && progress.next_index <= log.last_index().next()
        };
        assert!(leading.followers.iter().all(sound), "{:?} with {log:?}", leading.followers);
        assert!(leading.followers.is_sorted_by(|a, b| a.id < b.id));
    }
}

/// Asserts that the test steps in `story` violate nothing with `rule` enabled, and violate `property` with it disabled.
#[track_caller]
pub fn assert_guards(property: &str, rule: Rule, options: &Setup, story: impl Fn(&Setup) -> Vec<String>) {
    assert_eq!(story(options), Vec::<String>::new(), "violations with the rule enabled");
    let violations = story(&without(rule, options.clone()));
    assert!(violations.first().is_some_and(|first| first.starts_with(property)), "without the rule: {violations:?}");
}
