//! Checks each row's cause and bounds against all facts, and drops what one of them contradicts.

use std::cmp::{Reverse, max_by_key};

use raft_core::ServerId;
use raft_sim_world::internal::index_of;

use super::bounds::Bound;
use super::causes::Cause;
use super::episode::{Change, End, Next, QUIET_US, since_us};
use super::extent::{Extent, is_silent};
use super::facts::{Fact, Facts, Standing};
use super::{ChangeCause, Leadership, Place};

pub(super) fn cause(facts: &Facts, change: &Change, cause: Cause) -> Option<Cause> {
    if cause.kind == ChangeCause::Timeout && facts.is_idle_timeout(cause.line) {
        // This timeout is a consequence. Only the old leader's silence suggests that it has failed.
        let has_no_end = change.old.is_some_and(|old| matches!(old.end, None | Some((_, End::Restarted))));
        return has_no_end.then_some(Cause { inferred: true, ..cause });
    }
    Some(cause)
}

/// What the facts leave of an outage.
#[derive(Clone, Copy)]
pub(super) struct Checked {
    pub(super) at_least: Option<Bound>,
    pub(super) failed_elections: u32,
    /// The server without a leader, if the others may have had one.
    pub(super) seen_by: Option<ServerId>,
}

pub(super) fn outage(extent: &Extent<'_>, at_least: Option<Bound>, failed_elections: u32) -> Checked {
    let claimed = Checked { at_least, failed_elections, seen_by: None };
    if !extent.walk.is_log {
        return claimed;
    }
    let checked = of_cluster(extent, claimed).unwrap_or_else(|| of_witnesses(extent, claimed));
    if extent.walk.only_writer().is_some() {
        // The whole table is one server's view.
        return Checked { at_least: checked.at_least, ..claimed };
    }
    Checked { failed_elections: checked.failed_elections.min(failed_max(extent, checked)), ..checked }
}

/// The elections that the order of the lines can place in the outage. Without times, only their terms order them.
fn failed_max(extent: &Extent<'_>, checked: Checked) -> u32 {
    let (walk, change) = (extent.walk, extent.change);
    // The term that has deposed the old leader began while it worked.
    let deposing = change.old.and_then(|old| {
        let (line, _) = old.end.filter(|&(line, end)| end == End::HigherTerm && line == change.episode.start)?;
        walk.facts
            .between(old.server, line, change.end)
            .iter()
            .find_map(|fact| fact.term.filter(|_| fact.term > old.term))
    });
    let terms = change.episode.terms.iter().filter(|&&term| Some(term) > deposing).skip(1).count() as u32;
    let rounds = walk.facts.writers().map(|server| change.episode.failed_rounds(server, change.episode.start));
    match (walk.has_times, deposing) {
        (true, _) if checked.seen_by.is_some() => u32::MAX,
        (true, None) => u32::MAX,
        (true, Some(_)) => rounds.fold(terms, u32::max),
        (false, _) => terms,
    }
}

/// Whether the witness of an outage at the end has become a follower, and would not have logged its leader.
pub(super) fn may_end_with_leader(extent: &Extent<'_>, witness: ServerId) -> bool {
    let (walk, end) = (extent.walk, extent.change.end);
    let state = &walk.servers[index_of(witness)];
    let Some((last, earlier)) = walk.facts.around(witness, end).0.split_last() else { return false };
    let has_given_up = earlier.last().is_some_and(|fact| fact.standing == Standing::Campaigns);
    let has_restarted = state.started.is_some_and(|start| start.position >= extent.change.episode.start.position);
    // A leader that steps down without a reason can have a successor at once.
    let has_yielded = extent.cause == ChangeCause::Unknown && own_end(extent.change) == Some(last.place);
    let is_quiet = last.place.source != end.source
        && (!walk.is_near(end, last.place) || (has_yielded && end.at_us > last.place.at_us));
    match last.standing {
        _ if state.down || state.stopping.is_some() => false,
        Standing::HasLeader(_) => true,
        Standing::Campaigns => false,
        _ if walk.facts.last_rumour(end).is_some_and(|line| line.position > last.place.position) => true,
        Standing::Follower if walk.is_hashicorp => has_given_up || is_quiet || has_restarted,
        Standing::Follower => has_given_up && is_quiet && !walk.logs_campaigns,
        // A follower that stays without a leader starts an election.
        Standing::Complains => is_quiet && earlier.last().is_some_and(|fact| fact.standing == Standing::Follower),
        _ => false,
    }
}

/// The part of an outage in which no leader can have worked.
fn of_cluster(extent: &Extent<'_>, claimed: Checked) -> Option<Checked> {
    let (walk, change) = (extent.walk, extent.change);
    let is_broken = claimed.at_least.is_some_and(|bound| walk.facts.last_contact(bound.from, bound.to).is_some());
    if is_broken || !hides_no_leader(extent, is_one_election(extent, claimed)) {
        return None;
    }
    let from = old_leader_failed_by(extent)?;
    // Another server's election may precede the old leader's end, unless their times show otherwise.
    let is_unordered = |&server: &ServerId| {
        let round = change.episode.rounds_of(server).iter().find(|line| line.position > from.position);
        let is_timed = |line: Place| extent.trace.has_time(line.source);
        own_end(change) == Some(from)
            && change.old.is_some_and(|old| old.server != server)
            && round.is_some_and(|&line| {
                !is_timed(line)
                    || !is_timed(from)
                    || since_us(line.at_us, from.at_us) < extent.trace.clock.resolution_us
            })
    };
    let (unordered, ordered): (Vec<_>, Vec<_>) = walk.facts.writers().partition(is_unordered);
    let failed = ordered.into_iter().map(|server| change.episode.failed_rounds(server, from)).max().unwrap_or(0);
    if from.position <= extent.first_line().position || walk.only_writer().is_some() {
        return Some(if unordered.is_empty() { claimed } else { Checked { failed_elections: failed, ..claimed } });
    }
    // If the leader was silent during several elections of one server, that server's view says more.
    (own_end(change).is_some() || claimed.failed_elections <= failed + 1).then(|| Checked {
        at_least: claimed.at_least.and_then(|bound| extent.at_least(from, bound.to)),
        failed_elections: failed,
        seen_by: None,
    })
}

/// The longest time in which servers show that they have no leader: a majority at once, or else one of them.
fn of_witnesses(extent: &Extent<'_>, claimed: Checked) -> Checked {
    let episode = &extent.change.episode;
    let view = |server| claimed.at_least.and(longest_view(extent, server)).map(|bound| (server, bound));
    let mut views: Vec<(ServerId, Bound)> = extent.walk.facts.writers().filter_map(view).collect();
    views.sort_by_key(|(_, bound)| Reverse(bound.us));
    if let Some(bound) = views.get(..=extent.walk.members / 2).and_then(|views| overlap(extent, views)) {
        let rounds = episode.rounds_of(views[0].0).iter();
        let rounds = rounds.filter(|line| (bound.from.at_us..=bound.to.at_us).contains(&line.at_us));
        return Checked { at_least: Some(bound), failed_elections: rounds.skip(1).count() as u32, seen_by: None };
    }
    let (server, at_least) = views.first().copied().unzip();
    let server = server.unwrap_or(episode.opener);
    let is_only_election = election(extent).is_some_and(|line| line.at_us <= at_least.map_or(line, |it| it.from).at_us);
    let is_shared = is_one_election(extent, claimed) && (is_only_election || episode.start == extent.change.end);
    // A process that has panicked sees nothing.
    let is_only_panic =
        at_least.is_none() && extent.change.old.is_some_and(|old| old.end == Some((episode.latest, End::Panicked)));
    Checked {
        at_least,
        failed_elections: episode.failed_rounds(server, episode.start),
        seen_by: (!is_shared && !is_only_panic).then_some(server),
    }
}

/// The time that all views share, if it is most of the first one.
fn overlap(extent: &Extent<'_>, views: &[(ServerId, Bound)]) -> Option<Bound> {
    let from = views.iter().map(|(_, bound)| bound.from).max_by_key(|line| line.position)?;
    let to = views.iter().map(|(_, bound)| bound.to).min_by_key(|line| line.position)?;
    extent.at_least(from, to).filter(|shared| shared.us >= views[0].1.us / 2)
}

fn is_one_election(extent: &Extent<'_>, claimed: Checked) -> bool {
    claimed.failed_elections == 0 && winner(extent).is_some()
}

/// The longest time within the outage in which a server's own lines show that it has no leader.
fn longest_view(extent: &Extent<'_>, server: ServerId) -> Option<Bound> {
    let (first, change) = (extent.first_line(), extent.change);
    let ends_view = |fact: &&Fact| match fact.standing {
        Standing::Follower => false,
        Standing::HasLeader(_) => change.is_awaited && fact.place == change.end,
        _ => true,
    };
    let view =
        |fact: &Fact| extent.at_least(max_by_key(fact.leaderless_since?, first, |line| line.position), fact.place);
    let facts = extent.walk.facts.between(server, first, change.end);
    facts.iter().filter(ends_view).filter_map(view).max_by_key(|bound| bound.us)
}

fn winner<'a>(extent: &Extent<'a>) -> Option<&'a Leadership> {
    if let Next::Row(row) = extent.change.next { extent.walk.rows.get(row) } else { None }
}

/// The first line of the election that the next leader wins: its own last campaign, or a vote in its term.
fn election(extent: &Extent<'_>) -> Option<Place> {
    let (row, facts) = (winner(extent)?, &extent.walk.facts);
    let episode = &extent.change.episode;
    let is_of_won_term = episode.terms.last().zip(row.term).is_none_or(|(&last, won)| last >= won);
    let campaign = episode.rounds_of(row.leader).last().copied().filter(|_| is_of_won_term);
    let is_vote = |fact: &&Fact| fact.standing == Standing::Votes(row.leader) && fact.term == row.term;
    let votes =
        facts.writers().filter_map(|server| facts.between(server, extent.first_line(), row.start).iter().find(is_vote));
    let win = (!row.inferred && !row.began_earlier).then_some(row.start);
    votes.map(|fact| fact.place).chain(campaign).chain(win).min_by_key(|line| line.position)
}

/// Whether no server can have led during the outage without a line that shows it.
fn hides_no_leader(extent: &Extent<'_>, is_one_election: bool) -> bool {
    let (walk, change, first) = (extent.walk, extent.change, extent.first_line());
    // Terms between those of two leaders can have had other leaders.
    let old_term = change.old.and_then(|old| old.term);
    let terms = old_term.zip(winner(extent).and_then(|row| row.term)).map(|(old, new)| new.0.saturating_sub(old.0));
    let is_new_cluster = change.cluster_start.is_some_and(|(_, is_proved)| is_proved);
    // A server that starts later was down, or has joined and says nothing about the missing members.
    let started_by = if is_new_cluster || winner(extent).is_some() { change.end } else { first };
    let has_all_logs = walk.facts.logs_at(first, started_by) >= walk.members;
    let end = change.old.and_then(|old| old.end).filter(|&(line, _)| line == first);
    let may_be_deposed = match end {
        Some((_, End::Restarted)) => !change.unwatched || walk.only_writer().is_some(),
        Some((_, End::HigherTerm | End::Unexplained)) => !extent.is_planned(),
        _ => change.old.is_none() && !is_new_cluster,
    };
    // Another leader's election and its failure would take two timeouts.
    let is_direct = is_one_election && !may_be_deposed && since_us(change.end.at_us, first.at_us) <= QUIET_US;
    // A server that was cut off can hear of the next leader long after its election.
    let has_election = election(extent).is_some();
    // A removed server does not hear of the next leader.
    let is_open = winner(extent).is_none() && change.old.is_none_or(|old| old.removed.is_none());
    let is_covered = (has_all_logs && (has_election || is_open)) || (has_election && terms.is_none() && is_direct);
    matches!(change.next, Next::Same(_)) || (has_election && terms == Some(1)) || (is_covered && !has_rumour(extent))
}

/// Whether a line suggests a leader, and belongs neither to the old one's election nor to the start of the outage.
fn has_rumour(extent: &Extent<'_>) -> bool {
    let (walk, change, first) = (extent.walk, extent.change, extent.first_line());
    let Some(line) = walk.facts.last_rumour(election(extent).unwrap_or(change.episode.last_proof)) else {
        return false;
    };
    let known =
        if line.position >= first.position { Some(first) } else { change.old.map(|old| walk.rows[old.row].start) };
    known.is_some_and(|known| line.position > known.position && !walk.is_near(line, known))
}

/// The line with which the old leader gives up its role.
fn own_end(change: &Change) -> Option<Place> {
    let old = change.old?;
    match old.end {
        None | Some((_, End::Restarted)) => old.stopping,
        Some((line, End::Stopped)) => old.stopping.or(Some(line)),
        Some((line, _)) => Some(line),
    }
}

/// A running leader of hashicorp/raft logs a lost follower before that one's timeout. So a silent one does not run.
fn is_old_leader_dead(extent: &Extent<'_>) -> bool {
    let (walk, change, first) = (extent.walk, extent.change, extent.first_line());
    let Some((old, campaign)) = change.old.zip(change.episode.campaign) else { return false };
    let (facts, _) = walk.facts.around(old.server, first);
    let has_no_complaint = facts.last().is_some_and(|last| walk.is_near(last.place, walk.rows[old.row].start));
    let asked_term = walk.facts.between(campaign.server, first, change.end).iter().find_map(|fact| fact.term);
    let has_followed = campaign.place == first && !walk.facts.is_idle_timeout(first) && asked_term > old.term;
    walk.is_hashicorp
        && walk.facts.is_answered(first)
        && is_silent(old, change)
        && has_no_complaint
        && has_followed
        && election(extent).is_some()
}

/// The first line by which the old leader cannot have worked. A minority without a leader does not show that.
fn old_leader_failed_by(extent: &Extent<'_>) -> Option<Place> {
    let (walk, change, first) = (extent.walk, extent.change, extent.first_line());
    let is_silent = change.old.is_some_and(|old| is_silent(old, change));
    let is_asked = change.transfer.is_some_and(|transfer| transfer.place == first);
    if change.cluster_start.is_some() || change.episode.is_lost_contact || is_old_leader_dead(extent) || is_asked {
        return Some(first);
    }
    let absent_since = |server: ServerId| {
        let restarts = &walk.servers[index_of(server)].restarts;
        let restart = restarts.get(restarts.partition_point(|(_, start)| start.position < first.position));
        // Its last line does not show when it failed. A failed request or its restart does.
        let down =
            restart.filter(|(_, start)| is_silent && start.position <= change.end.position).map(|&(gone, start)| {
                let missed = walk.facts.next_answer(gone).filter(|line| line.position < start.position);
                max_by_key(missed.unwrap_or(start), first, |line| line.position)
            });
        let leaderless =
            walk.facts.between(server, first, change.end).iter().find(|fact| fact.standing.has_no_leader());
        leaderless.map(|fact| fact.place).into_iter().chain(down).min_by_key(|line| line.position)
    };
    let followers = walk.facts.writers().filter(|&server| change.old.is_none_or(|old| old.server != server));
    let mut absences: Vec<Place> = followers.filter_map(absent_since).collect();
    absences.sort_by_key(|line| line.position);
    let without_majority = absences.get(walk.members / 2).copied();
    let end = own_end(change).or(change.old.and_then(|old| Some(old.end?.0)));
    [end, without_majority, election(extent)].into_iter().flatten().min_by_key(|line| line.position)
}
