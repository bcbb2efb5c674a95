//! Names the cause of a change, with the line that shows it.

use raft_core::ServerId;

use super::episode::{Change, End, LONG_US, Leader, Next, SECOND_US, since_us};
use super::extent::is_silent;
use super::reasons::Window;
use super::walk::Walk;
use super::{ChangeCause, Leadership, Place, ReasonKind};

/// An election follows the transfer that causes it within this time.
const TRANSFER_US: u64 = 2 * SECOND_US;
/// Vault waits up to 90 s for its requests between announcing a step-down and transferring its role.
const RESIGNATION_US: u64 = 120 * SECOND_US;

/// A cause that is known.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cause {
    pub(super) kind: ChangeCause,
    /// The line that states it, or that it is inferred from.
    pub(super) line: Place,
    pub(super) inferred: bool,
}

const fn stated(kind: ChangeCause, line: Place) -> Option<Cause> {
    Some(Cause { kind, line, inferred: false })
}

const fn inferred(kind: ChangeCause, line: Place) -> Option<Cause> {
    Some(Cause { kind, line, inferred: true })
}

pub(super) fn find(walk: &Walk, change: &Change, window: &Window<'_>) -> Option<Cause> {
    use ChangeCause::{LostQuorum, Restart, Start, Timeout, Transfer};
    if let Some((line, is_proved)) = change.cluster_start {
        return Some(Cause { kind: Start, line, inferred: !is_proved });
    }
    let winner = if let Next::Row(row) = change.next { Some(&walk.rows[row]) } else { None };
    if let Some(planned) = planned(walk, change, winner.map(|row| row.leader)) {
        return Some(planned);
    }
    // Followers log a higher term too, so it is a stated cause only if the writer's own lines show that it led.
    let is_hearsay = change.old.is_some_and(|old| walk.rows[old.row].inferred);
    let doubt =
        |one: Cause| Cause { inferred: one.inferred || (is_hearsay && one.kind == ChangeCause::HigherTerm), ..one };
    let found = unplanned(change, window).map(doubt);
    let is_stopping = change.old.is_some_and(|old| old.stopping.is_some());
    let may_be_transfer =
        found.is_none_or(|one| matches!(one.kind, Restart | LostQuorum) && (one.inferred || is_stopping));
    if found.is_some_and(|one| matches!(one.kind, Timeout | Restart)) && is_unasked(walk, change) {
        inferred(Transfer, change.episode.campaign?.place)
    } else if may_be_transfer && is_prompt(walk, change, winner) {
        inferred(Transfer, change.old?.end?.0)
    } else if walk.is_log
        && !walk.logs_campaigns
        && change.old.is_none_or(|old| old.last_line.is_none() || walk.rows[old.row].began_earlier)
    {
        // The successor of a leader of KRaft that resigns logs a timeout too. Only that leader's log tells them apart.
        found.map(|one| Cause { inferred: one.inferred || one.kind == Timeout, ..one })
    } else {
        found
    }
}

/// A line that announces the end decides the cause, however the election then starts.
fn planned(walk: &Walk, change: &Change, winner: Option<ServerId>) -> Option<Cause> {
    // Without times, only the number of elections shows that the transfer was recent.
    if is_transfer(change, winner) && (walk.has_times || change.episode.terms.len() <= 1) {
        return stated(ChangeCause::Transfer, change.transfer?.place);
    }
    let (old, episode) = (change.old?, &change.episode);
    let is_within = |line: Place, us: u64| since_us(episode.start.at_us, line.at_us) <= us;
    let has_failed =
        episode.campaign.is_some_and(|campaign| campaign.stated) || matches!(old.end, Some((_, End::LostQuorum)));
    let resigning = old.resigning.filter(|&line| is_within(line, if has_failed { LONG_US } else { RESIGNATION_US }));
    let resigned = resigning.and_then(|line| stated(ChangeCause::Transfer, line));
    resigned.or_else(|| stated(ChangeCause::Removed, old.removed.filter(|&line| is_within(line, LONG_US))?))
}

fn unplanned(change: &Change, window: &Window<'_>) -> Option<Cause> {
    use ChangeCause::{HigherTerm, LostQuorum, Restart, Timeout};
    if let Some(line) = change.old.and_then(|old| old.stopping) {
        return stated(Restart, line);
    }
    let (episode, end) = (&change.episode, change.old.and_then(|old| old.end));
    // A campaign long after the first line is no cause of what that line shows.
    let is_first = |place: Place| episode.stated.is_none_or(|line| since_us(place.at_us, line.at_us) <= LONG_US);
    let timeout = episode.campaign.filter(|campaign| is_first(campaign.place));
    let timeout = timeout.map(|campaign| Cause { kind: Timeout, line: campaign.place, inferred: !campaign.stated });
    let campaigned_by = |line: Place| episode.campaign.is_some_and(|campaign| campaign.place.at_us <= line.at_us);
    match end {
        // The election is what raised the term, even if whole seconds put its line later.
        Some((line, End::HigherTerm | End::Unexplained)) if campaigned_by(line) && !window.is_by_old_leader() => {
            timeout
        }
        Some((line, end)) if line.at_us == episode.start.at_us || !campaigned_by(line) => match end {
            End::Restarted if line.position > episode.start.position && episode.shows_election => {
                timeout.or(inferred(Timeout, episode.start))
            }
            End::Stopped | End::Panicked | End::Restarted => stated(Restart, line),
            End::LostQuorum => stated(LostQuorum, line),
            End::HigherTerm => stated(HigherTerm, line),
            End::SameTerm | End::Unexplained if window.has(ReasonKind::DiskError) => None,
            End::SameTerm if !window.has(ReasonKind::Removed) => inferred(LostQuorum, line),
            End::Unexplained if window.deposes_old_leader() => stated(HigherTerm, line),
            End::Unexplained if window.cuts_off_old_leader() => inferred(LostQuorum, line),
            End::SameTerm | End::Unexplained => None,
        },
        Some(_) => timeout,
        None => {
            let went_silent = change.old.is_some_and(|old| is_silent(old, change));
            timeout.or(inferred(Timeout, episode.start).filter(|_| went_silent || window.misses_old_leader()))
        }
    }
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
    walk.is_log
        && walk.has_times
        && !walk.logs_campaigns
        && is_other
        && since_us(change.end.at_us, line.at_us) < SECOND_US
}

fn is_transfer(change: &Change, winner: Option<ServerId>) -> bool {
    let (Some(transfer), episode) = (change.transfer, &change.episode) else { return false };
    let is_near = transfer.place.at_us.0.abs_diff(episode.start.at_us.0) <= TRANSFER_US;
    let takes_part = |server: ServerId| transfer.other.is_none_or(|other| server == other || server == transfer.writer);
    let first = episode.campaign.map(|campaign| campaign.server).or(winner);
    is_near && first.is_none_or(takes_part) && episode.campaign.is_none_or(|campaign| !campaign.stated)
}
