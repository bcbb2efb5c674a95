//! The actions in a manual figure, as data that the page describes in the reader's language.

use raft_core::ServerId;
use raft_sim_world::internal::index_of;
use serde::Serialize;

use crate::figure::arrows::CLIENT;
use crate::figure::past::Phase;

/// One message to one or more receivers, or a timeout, a crash or a restart. Server 0 is the client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Turn {
    /// The author's name for the step. Set only on the first `Turn` of the step.
    pub title: String,
    /// The message, or `None` for a timeout, a crash or a restart.
    pub content: Option<Content>,
    /// The sender, or the first server that acts.
    pub from: ServerId,
    /// The receivers.
    pub to: Vec<ServerId>,
    /// The receivers that the message does not reach.
    pub lost: Vec<ServerId>,
    /// Whether this is a late reply: its sender has handled something else since sending it.
    pub is_late: bool,
    /// The resulting changes in the servers.
    pub consequences: Vec<Consequence>,
    /// Each server's term and role afterwards.
    pub phases: Vec<Phase>,
}

/// The content of a message. The term of an entry before `first-index` is unknown, and given as `None`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)] // The fields are those of Figure 2, or each variant describes them.
pub enum Content {
    /// AppendEntries, with a value for each entry. A value may be empty.
    Append { term: u32, prev_index: u32, prev_term: Option<u32>, values: Vec<String>, commit: u32, is_heartbeat: bool },
    /// RequestVote.
    RequestVote { term: u32, last_index: u32, last_term: Option<u32> },
    /// AppendEntries has succeeded.
    Accepted,
    /// The vote is granted.
    Granted,
    /// A request is refused, because its receiver is in this later term.
    OldTerm { term: u32 },
    /// The voter has already voted for another candidate.
    AlreadyVoted,
    /// The voter's log is more up to date.
    LogNewer,
    /// The follower has a different `term` at `index`, or no entry. In a repair by term, `hint` is its conflictIndex.
    Mismatch { index: u32, term: Option<u32>, hint: Option<u32> },
    /// The client's request.
    Write { value: String },
    /// The leader's confirmation of a write.
    Written { value: String },
    /// The answer to a write from a server that is not the leader.
    Redirect { leader: Option<ServerId> },
}

/// A change in one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Consequence {
    /// The server.
    pub server: ServerId,
    /// The kind of change.
    pub kind: ConsequenceKind,
    /// Up to two numbers, as described at each [`ConsequenceKind`].
    pub numbers: [u32; 2],
}

/// A kind of change in a server. Each variant describes its [`Consequence::numbers`], if any.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ConsequenceKind {
    /// The server becomes a candidate.
    TimesOut,
    /// A candidate counts a vote. `numbers[0]` is its total of votes.
    Counts,
    /// A candidate becomes the leader. `numbers[0]` is its total of votes.
    Wins,
    /// The server becomes a follower.
    StepsDown,
    /// The server deletes entries. `numbers` has the first and the last index.
    Deletes,
    /// The server appends entries. `numbers` has the first and the last index.
    Appends,
    /// The commit index rises. `numbers` has the new index and, for a leader, the count of known copies.
    Commits,
    /// A leader does not commit an older term's entry that is on a majority. `numbers[0]` is the entry's index.
    Withholds,
    /// A leader lowers a nextIndex. `numbers[0]` is the new value.
    Retries,
    /// The server ignores a reply from an older term.
    Ignores,
    /// raft-core drops a message that no correct server sends.
    Drops,
    /// The server crashes.
    Crashes,
    /// The server restarts.
    Restarts,
}

/// Names a step by its title, or else by its senders and receivers, as in `S1 ↔ S2, S3`, which needs no translation.
pub(super) fn name_of(turns: &[Turn], names: &[String]) -> Option<String> {
    if let Some(titled) = turns.first().filter(|turn| !turn.title.is_empty()) {
        return Some(titled.title.clone());
    }
    let mut talks: Vec<(ServerId, Vec<ServerId>)> = Vec::new();
    for turn in turns.iter().filter(|turn| turn.from != CLIENT) {
        for &to in turn.to.iter().filter(|&&to| to != CLIENT) {
            match talks.last_mut() {
                Some((sender, receivers)) if *sender == to && receivers.contains(&turn.from) => {}
                Some((sender, receivers)) if *sender == turn.from => {
                    receivers.extend((!receivers.contains(&to)).then_some(to));
                }
                _ => talks.push((turn.from, vec![to])),
            }
        }
    }
    let name = |server: &ServerId| names[index_of(*server)].as_str();
    let written = talks.iter().map(|(sender, receivers)| {
        let replies =
            |&one: &ServerId| turns.iter().any(|turn| turn.from == one && turn.to == [*sender] && turn.lost.is_empty());
        let sign = if receivers.iter().all(replies) { "↔" } else { "→" };
        [name(sender), sign, &receivers.iter().map(name).collect::<Vec<_>>().join(", ")].join(" ")
    });
    let name = Some(written.collect::<Vec<_>>().join("; ")).filter(|name| !name.is_empty())?;
    // Add prevLogIndex to the name, because the round trips of a repair differ only in that.
    match turns {
        [Turn { content: Some(Content::Append { prev_index: index @ 1.., .. }), from, .. }, reply]
            if reply.to == [*from] =>
        {
            Some(format!("{name}, prev {index}"))
        }
        [Turn { content: Some(Content::RequestVote { .. }), .. }, ..] => Some(name + ", RequestVote"),
        _ => Some(name),
    }
}
