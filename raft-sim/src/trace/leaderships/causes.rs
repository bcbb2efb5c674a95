//! Names the cause of a change, and measures the time without a leader.

use raft_core::{ServerId, Time};

use super::episode::{Change, End, LONG_US, Leader, Next, SECOND_US, since_us};
use super::reasons::{Hints, Window};
use super::walk::Walk;
use super::{ChangeCause, Leadership, Outage, Place, ReasonKind};
use crate::trace::Trace;
use crate::util::index_of;

/// An election follows the transfer that causes it within this time.
const TRANSFER_US: u64 = 2 * SECOND_US;
/// A leader that wrote a line this shortly before the first election had not failed.
const ALIVE_US: u64 = 50_000;

/// The outage of the change with this number.
pub(super) fn outage(trace: &Trace, walk: &Walk, hints: &Hints, number: usize) -> Outage {
    let change = &walk.changes[number];
    let winner = if let Next::Row(row) = change.next { Some(&walk.rows[row]) } else { None };
    let failed_elections = change.episode.failed_elections(winner.and_then(|row| row.term));
    let window = Window::new(hints, walk, number, failed_elections > 0);
    let (cause, cause_inferred) = match cause(change, winner.map(|row| row.leader), &window) {
        (ChangeCause::Timeout | ChangeCause::Restart, _) if is_unasked(walk, change) => (ChangeCause::Transfer, true),
        (ChangeCause::Unknown | ChangeCause::Restart | ChangeCause::LostQuorum, inferred)
            if is_prompt(walk, change, winner)
                && (inferred || change.old.is_some_and(|old| old.stopping.is_some())) =>
        {
            (ChangeCause::Transfer, true)
        }
        found => found,
    };
    let start = start(change, cause);
    let last_line = last_line(change, cause);
    let tells_something = |line: &Place| {
        let gap_us = since_us(start.at_us, line.at_us);
        let is_blind = change.unwatched || cause == ChangeCause::Restart;
        gap_us > ALIVE_US && (gap_us <= LONG_US || is_blind) && !window.is_complaint(*line)
    };
    let last_seen =
        last_line.filter(tells_something).map(|line| line.at_us).or_else(|| last_watched(trace, walk, change, cause));
    Outage {
        start,
        start_unknown: start == change.end && winner.is_some(),
        duration_us: since_us(change.end.at_us, start.at_us),
        at_most_us: last_seen.map(|at| since_us(change.end.at_us, at)),
        failed_elections,
        cause,
        cause_inferred,
        reasons: window.reasons(trace, cause, last_line),
    }
}

/// The cause, and whether it is inferred.
fn cause(change: &Change, winner: Option<ServerId>, window: &Window<'_>) -> (ChangeCause, bool) {
    if let Some((_, is_proved)) = change.cluster_start {
        return (ChangeCause::Start, !is_proved);
    }
    if is_transfer(change, winner) {
        return (ChangeCause::Transfer, false);
    }
    if change.old.is_some_and(|old| old.stopping.is_some()) {
        return (ChangeCause::Restart, false);
    }
    let (episode, end) = (&change.episode, change.old.and_then(|old| old.end));
    let timeout = episode.campaign.map(|campaign| (ChangeCause::Timeout, !campaign.stated));
    let campaigned_by = |line: Place| episode.campaign.is_some_and(|campaign| campaign.place.at_us <= line.at_us);
    match end {
        // The election is what raised the term, even if whole seconds put its line later.
        Some((line, End::HigherTerm | End::Unexplained)) if campaigned_by(line) && !window.is_by_old_leader() => {
            timeout
        }
        Some((line, end)) if line.at_us == episode.start.at_us || !campaigned_by(line) => match end {
            End::Restarted if line.position > episode.start.position && episode.shows_election => {
                timeout.or(Some((ChangeCause::Timeout, true)))
            }
            End::Stopped | End::Panicked | End::Restarted => Some((ChangeCause::Restart, false)),
            End::LostQuorum => Some((ChangeCause::LostQuorum, false)),
            End::HigherTerm => Some((ChangeCause::HigherTerm, false)),
            End::SameTerm if !window.has(ReasonKind::Removed) => Some((ChangeCause::LostQuorum, true)),
            End::Unexplained if window.deposes_old_leader() => Some((ChangeCause::HigherTerm, false)),
            End::Unexplained if window.cuts_off_old_leader() => Some((ChangeCause::LostQuorum, true)),
            End::SameTerm | End::Unexplained => None,
        },
        Some(_) => timeout,
        None => {
            let went_silent = change.old.is_some_and(|old| is_silent(old, change));
            timeout.or((went_silent || window.misses_old_leader()).then_some((ChangeCause::Timeout, true)))
        }
    }
    .unwrap_or((ChangeCause::Unknown, true))
}

/// Whether the first election starts without a timeout in a log that states each timeout. Only a transfer does that.
fn is_unasked(walk: &Walk, change: &Change) -> bool {
    let is_sudden = change.episode.campaign.is_some_and(|campaign| campaign.is_sudden);
    walk.logs_timeouts && is_sudden && change.old.is_none_or(|old| old.end.is_none_or(|(_, end)| end != End::Restarted))
}

/// Whether another server is elected sooner after a step-down than any timeout, in a log that may omit transfers.
fn is_prompt(walk: &Walk, change: &Change, winner: Option<&Leadership>) -> bool {
    let Some(Leader { server, end: Some((line, End::SameTerm | End::Unexplained)), .. }) = change.old else {
        return false;
    };
    let is_other = winner.is_some_and(|row| row.leader != server && !row.began_earlier);
    walk.is_log && !walk.logs_campaigns && is_other && since_us(change.end.at_us, line.at_us) < SECOND_US
}

fn is_transfer(change: &Change, winner: Option<ServerId>) -> bool {
    let (Some(transfer), episode) = (change.transfer, &change.episode) else { return false };
    let is_near = transfer.place.at_us.0.abs_diff(episode.start.at_us.0) <= TRANSFER_US;
    let takes_part = |server: ServerId| transfer.other.is_none_or(|other| server == other || server == transfer.writer);
    let first = episode.campaign.map(|campaign| campaign.server).or(winner);
    is_near && first.is_none_or(takes_part) && episode.campaign.is_none_or(|campaign| !campaign.stated)
}

fn start(change: &Change, cause: ChangeCause) -> Place {
    let first = change.episode.start;
    match (change.cluster_start, change.old) {
        (Some((start, _)), _) => start,
        // A leader that shuts down leads until it steps down, if it logs that.
        (_, Some(Leader { stopping: Some(stopping), end: None | Some((_, End::Stopped | End::Restarted)), .. }))
            if cause == ChangeCause::Restart && stopping.position < first.position =>
        {
            stopping
        }
        _ => first,
    }
}

/// Whether the old leader has lines, and none from the start of the episode until its end or a restart.
fn is_silent(old: Leader, change: &Change) -> bool {
    let has_no_end = matches!(old.end, None | Some((_, End::Restarted))) && old.stopping.is_none();
    has_no_end && old.last_line.is_some_and(|line| line.position < change.episode.start.position)
}

/// If the old leader has no lines, and the server that misses it has just restarted: that server's last line before.
fn last_watched(trace: &Trace, walk: &Walk, change: &Change, cause: ChangeCause) -> Option<Time> {
    let old = change.old.filter(|old| old.last_line.is_none() && cause != ChangeCause::Transfer)?;
    let (start, restarts) = (change.episode.start, &walk.servers.get(index_of(change.episode.opener))?.restarts);
    let &(vanished, restart) =
        restarts[..restarts.partition_point(|(_, restart)| restart.position <= start.position)].last()?;
    let has_missed = vanished > walk.rows[old.row].start.position && since_us(start.at_us, restart.at_us) <= LONG_US;
    trace.event(vanished).filter(|_| has_missed).map(|event| event.at)
}

/// The old leader's last line, if it may have failed after it.
fn last_line(change: &Change, cause: ChangeCause) -> Option<Place> {
    change.old.filter(|&old| cause != ChangeCause::Transfer && is_silent(old, change))?.last_line
}
