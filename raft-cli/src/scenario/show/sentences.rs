//! The texts of a sequence diagram's notes. A note is drawn over its server, so it omits the server's name.

use raft_core::{Event, Index, ServerId};
use raft_sim::{EventKind, Input, ReadError, Retry};

use super::sequence::Lane;
use crate::scenario::run::milliseconds;

/// Describes an event at a server. Frequent events get a shorter text than their `Display` form.
pub(super) fn decision(event: &Event) -> String {
    match *event {
        Event::ElectionTimedOut { .. } => "timed out".into(),
        Event::BecameLeader { term, .. } => format!("became leader of term {term}"),
        Event::TermAdopted { to, because_of, .. } => format!("adopted term {to} from {because_of}"),
        Event::VoteGranted { candidate, .. } => format!("voted for {candidate}"),
        Event::VoteCounted { from, .. } => format!("counted the vote of {from}"),
        Event::EntriesAppended { first, count } => {
            format!("appended {}", entries(first.index, first.index.plus(count.saturating_sub(1) as u64)))
        }
        Event::AppendAccepted { appended: appended @ 1.., match_index, .. } => {
            format!("stored {}", entries(Index(match_index.next().0.saturating_sub(appended as u64)), match_index))
        }
        Event::EntriesRemoved { first, last, .. } => format!("removed the conflicting {}", entries(first.index, last)),
        Event::Committed { from, to, .. } => format!("committed {}", entries(from.next(), to)),
        _ => event.to_string(),
    }
}

fn entries(first: Index, last: Index) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}

pub(super) fn retry(why: Retry) -> String {
    let reason = match why {
        Retry::NoAnswer => "no answer came",
        Retry::NotLeader => "the other server does not lead",
        Retry::Replaced => "the entry was overwritten",
        Retry::Unknown => "the outcome is unknown",
        Retry::NotRead => "the read was refused",
    };
    format!("retry, because {reason}")
}

/// The lane and note for an event that is neither a decision nor a message. `all` includes events that change nothing.
pub(super) fn happening(happening: &EventKind, all: bool) -> Option<(Option<Lane>, String)> {
    let at = |server: &ServerId, text: &str| Some((Some(Lane::Server(*server)), text.to_owned()));
    let around = |text: String| Some((None, text));
    match happening {
        EventKind::Crashed { server, .. } => at(server, "crashed"),
        EventKind::Restarted { server } => at(server, "restarted"),
        EventKind::ServerAppeared { server } => at(server, "started with an empty disk"),
        EventKind::Refused { server, from, why } => at(server, &format!("refused a message from {from}: {why}")),
        EventKind::ReadAnswered { server, key, value: Some(value), .. } => {
            at(server, &format!("read {key} as \"{value}\""))
        }
        EventKind::ReadAnswered { server, key, .. } => at(server, &format!("read {key}, which has no value")),
        EventKind::ReadFailed { server, key, why, .. } => {
            let reason = match why {
                ReadError::LeadershipLost => "the leader has stepped down",
                ReadError::TimedOut => "no answer came in time",
                ReadError::NotLeader => "the server that was asked does not lead",
                ReadError::Crashed => "it crashed",
            };
            at(server, &format!("did not read {key}, because {reason}"))
        }
        EventKind::ClientGaveUp { client, server, .. } => {
            Some((Some(Lane::Client(*client)), format!("gave up waiting for {server}")))
        }
        // The crash, the restart and the client's request have rows of their own.
        EventKind::InputApplied {
            input: Input::Crash { .. } | Input::Restart { .. } | Input::Propose { .. } | Input::Read { .. },
        } if !all => None,
        EventKind::InputApplied { input: applied } => around(format!("input: {}", input(applied))),
        EventKind::InputRefused { input: refused, why } => around(format!("input refused: {} ({why})", input(refused))),
        EventKind::Violated { property } => around(format!("{property} is violated")),
        _ if !all => None,
        EventKind::Waits { label } => at(&label.to, &format!("queued a message from {}", label.from)),
        EventKind::Held { label } => around(format!("a message from {} to {} is held", label.from, label.to)),
        EventKind::Released { label } => around(format!("a message from {} to {} is released", label.from, label.to)),
        EventKind::LinkTurned { from, to, cut } => {
            around(format!("the link from {from} to {to} {}", if *cut { "breaks" } else { "is restored" }))
        }
        EventKind::ChangeAbandoned { server, learner } => {
            at(server, &format!("kept the members, because {learner} did not catch up"))
        }
        EventKind::LeadershipLost { server, .. } => at(server, "is no longer the leader"),
        EventKind::SnapshotUnreadable { server, .. } => at(server, "cannot read its snapshot"),
        _ => None,
    }
}

fn input(input: &Input) -> String {
    match input {
        Input::Crash { server, .. } => format!("crash {server}"),
        Input::Restart { server } => format!("restart {server}"),
        Input::Pause { server } => format!("pause {server}"),
        Input::Resume { server } => format!("resume {server}"),
        Input::Slow { server, step_us } => format!("make {server} take {} ms per event", milliseconds(*step_us)),
        Input::SetDisk { server, lies: true, .. } => format!("make the disk of {server} lie"),
        Input::SetDisk { server, .. } => format!("set the speed of the disk of {server}"),
        Input::EditDisk { server, .. } => format!("edit the disk of {server}"),
        Input::SetClock { server, .. } => format!("change the clock of {server}"),
        Input::TimeOut { server } => format!("make {server} time out"),
        Input::Heartbeat { server } => format!("make {server} send heartbeats"),
        Input::Transfer { server, to } => format!("transfer leadership from {server} to {to}"),
        Input::Compact { server } => format!("make {server} take a snapshot"),
        Input::NewServer {} => "start a new server".into(),
        Input::SetMembers { voters, learners, .. } if learners.is_empty() => {
            format!("change the voters to {}", names(voters))
        }
        Input::SetMembers { voters, learners, .. } => {
            format!("change the voters to {} and the learners to {}", names(voters), names(learners))
        }
        Input::LeaveJoint { .. } => "leave joint consensus".into(),
        Input::Propose { value, .. } => format!("write {value}"),
        Input::Read { key, .. } => format!("read {key}"),
        Input::Cut { from, to } => format!("cut the link from {from} to {to}"),
        Input::Uncut { from, to } => format!("repair the link from {from} to {to}"),
        Input::Partition { groups } => {
            format!("cut off {}", groups.iter().map(|group| names(group)).collect::<Vec<_>>().join(" | "))
        }
        Input::Heal {} => "heal the network".into(),
        Input::Flap { from, to, .. } => format!("make the link from {from} to {to} flap"),
        Input::SetLink { from, to, .. } => format!("change the link from {from} to {to}"),
        Input::Hold { message }
        | Input::Release { message }
        | Input::Drop { message }
        | Input::Duplicate { message }
        | Input::Deliver { message } => format!("{} message {message}", input.kind()),
        Input::SetDelay { message, us } => format!("deliver message {message} in {} ms", milliseconds(*us)),
        Input::HoldLatest { from, to } => format!("hold the latest message from {from} to {to}"),
        Input::ReleaseAll {} => "release all held messages".into(),
        Input::Move { server, .. } => format!("move {server}"),
        Input::Wall { wall, .. } => format!("place wall {wall}"),
        Input::SetWall { wall, .. } => format!("change wall {wall}"),
        Input::RemoveWall { wall } => format!("remove wall {wall}"),
    }
}

fn names(servers: &[ServerId]) -> String {
    servers.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
