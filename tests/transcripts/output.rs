//! The output lines of a transcript.

use raft_core::{CommitReason, EntryId, Event, Role, VoteRefusal};
use raft_tests_core::Cluster;

/// One line for each server, with its role, term, commit index and log.
pub(crate) fn state(cluster: &Cluster) -> Vec<String> {
    let line = |id: u32| {
        let disk = cluster.disk(id)?;
        let terms: Vec<String> = disk.log.from(disk.log.first_index()).map(|entry| entry.term.to_string()).collect();
        let snapshot =
            disk.snapshot.as_ref().map_or(String::new(), |_| format!("snapshot to {} + ", entry(disk.log.base())));
        let server = cluster.is_running(id).then(|| cluster.server(id));
        let role = server.map_or("crashed", |server| match server.role() {
            Role::Follower { .. } => "follower",
            Role::PreCandidate | Role::Candidate { .. } => "candidate",
            Role::Leader(_) => "leader",
        });
        let commit = server.map_or("-".to_owned(), |server| server.commit_index().to_string());
        Some(format!("S{id} {role:<9} term {}  commit {commit}  {snapshot}[{}]", disk.current_term, terms.join(" ")))
    };
    (1..).map_while(line).collect()
}

/// The decisions, refusals and violations since the last call.
pub(crate) fn take_events(cluster: &mut Cluster) -> Vec<String> {
    let events = cluster.events.drain(..).filter_map(|(id, event)| Some(format!("S{id} {}", decision(event)?)));
    let refusals = cluster.refused.drain(..).map(|(id, rejected)| format!("S{id} refuses: {rejected}"));
    let violations = cluster.violations.drain(..).map(|violation| format!("VIOLATED {violation}"));
    let mut lines: Vec<String> = events.chain(refusals).chain(violations).collect();
    lines.dedup();
    lines
}

fn entry(id: EntryId) -> String {
    format!("index {} (term {})", id.index, id.term)
}

/// Describes an event. Returns `None` for routine events, whose result the command `state` shows.
fn decision(event: Event) -> Option<String> {
    Some(match event {
        Event::BecameCandidate { term, .. } => format!("starts an election in term {term}"),
        Event::BecameLeader { term, .. } => format!("becomes leader of term {term}"),
        Event::BecameFollower { term, .. } => format!("becomes follower in term {term}"),
        Event::VoteGranted { candidate, .. } => format!("votes for {candidate}"),
        Event::VoteRefused { candidate, reason } => match reason {
            VoteRefusal::AlreadyVoted { voted_for } => format!("rejects {candidate}: it voted for {voted_for}"),
            VoteRefusal::OwnLogNewer { .. } => format!("rejects {candidate}: its own log is more up to date"),
            other => format!("rejects {candidate}: {other:?}"),
        },
        Event::EntriesAppended { first, .. } => format!("appends {}", entry(first)),
        Event::EntriesRemoved { first, .. } => format!("removes its entries from {}", entry(first)),
        Event::FollowerConflicts { follower, next_index, .. } => {
            format!("lowers nextIndex of {follower} to {next_index}")
        }
        Event::Committed { to, reason: CommitReason::QuorumHolds { .. }, .. } => format!("commits up to index {to}"),
        Event::CommitWithheld { entry: id, .. } => format!("does not commit {}: it is of an earlier term", entry(id)),
        Event::LogCompacted { last_included, .. } => format!("takes a snapshot up to {}", entry(last_included)),
        Event::SnapshotInstalled { last_included, .. } => format!("installs a snapshot up to {}", entry(last_included)),
        _ => return None,
    })
}
