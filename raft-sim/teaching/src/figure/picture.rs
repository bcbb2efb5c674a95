//! The data that the views draw of a run at one moment.

use raft_core::{EntryId, Flow, Index, Log, Progress, Role, RoleName, Rule, Server, ServerId, Term, Time};
use raft_sim_world::internal::{command_text, index_of};
use raft_sim_world::{Harm, Node, Property, Store, World};
use serde::Serialize;

use super::arrows::{Arrow, CLIENT};
use super::client::Request;
use super::commits::{Membership, log_of, snapshot_of, text_of};
use super::hand::Turn;
use super::network::{Split, cuts, is_cut, is_cut_off, pairs};
use super::outline::Outline;
use super::past::{Election, LaneMark, Note, Past, Phase, Timer};
use super::perform::has_held_timers;
use super::run::Run;
use super::tag::View;
use super::timeline::Timeline;
use super::voters::{is_quorum_for, may_campaign, voters_text};

/// The maximum number of columns of the logs. Earlier entries are left out, except for each log's last entry.
const COLUMNS_MAX: u64 = 24;
/// The maximum number of elections in a picture.
const ELECTIONS_MAX: usize = 6;

/// One run at one moment. Lists that the view does not draw are empty.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Picture {
    /// The servers.
    pub servers: Vec<ServerPicture>,
    /// The pairs of servers with a cut or a wall between them.
    pub cuts: Vec<[ServerId; 2]>,
    /// The sender and the receiver of each link that is cut in only one direction.
    pub one_way: Vec<[ServerId; 2]>,
    /// The servers to the left and to the right of the partition that the control `wall` draws.
    pub sides: Vec<Side>,
    /// The messages to draw: in flight for `cluster`, held for `logs`, and all but routine heartbeats for `sequence`.
    pub arrows: Vec<Arrow>,
    /// The actions in this step of a manual figure.
    pub turns: Vec<Turn>,
    /// Whether the view `sequence` lacks the earliest messages, because the run has too many.
    pub is_cropped: bool,
    /// The notable events, for `sequence`.
    pub notes: Vec<Note>,
    /// The network after each cut, for `sequence`.
    pub splits: Vec<Split>,
    /// The events to mark on the servers' lanes, for `sequence`.
    pub marks: Vec<(Time, ServerId, LaneMark)>,
    /// Each server's terms and roles over time, for `sequence` and `terms`. A manual figure has only the current ones.
    pub phases: Vec<Phase>,
    /// The ticks of each server's clock, if the tag has `clocks`.
    pub ticks: Vec<(Time, ServerId)>,
    /// The leaders over time, if the tag has `timeline`.
    pub timeline: Option<Timeline>,
    /// The latest elections, for `timers`.
    pub elections: Vec<Election>,
    /// The client's latest request.
    pub request: Option<Request>,
    /// The writes that were acknowledged.
    pub acknowledged: Vec<String>,
    /// Whether the running servers can still form a quorum.
    pub has_quorum: bool,
    /// The first violated property.
    pub violated: Option<Property>,
    /// The latest acknowledged write that no log holds.
    pub lost: Option<String>,
    /// The worst damage that a violation has caused so far, such as a lost write.
    pub harm: Option<Harm>,
}

/// One server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct ServerPicture {
    /// The server's id.
    pub id: ServerId,
    /// The server's role, or `None` while it is crashed.
    pub role: Option<RoleName>,
    /// The server's current term.
    pub term: Term,
    /// Whether the server is a voter.
    pub votes: bool,
    /// The server's membership as the cluster sees it. The server itself may not know it yet.
    pub membership: Membership,
    /// The voters in the server's configuration, such as `{123}`, or `{123+345}` in joint consensus.
    pub voters: String,
    /// Whether the server's disk was erased, and it has received no entry since.
    pub erased: bool,
    /// The remaining time of a leader's lease by its own clock, or 0. `None` for non-leaders, and without lease reads.
    pub lease_us: Option<u64>,
    /// The speed of the server's clock, where 1,000,000 is normal.
    pub clock_ppm: u32,
    /// Whether all links of the server are cut, in both directions.
    pub cut_off: bool,
    /// The server's vote in its current term.
    pub voted_for: Option<ServerId>,
    /// The leader's nextIndex for this server, if the tag has `next-index`.
    pub next_index: Option<Index>,
    /// The leader's matchIndex for this server, if the tag has `next-index` or the server's row has `match`.
    pub match_index: Option<Index>,
    /// The server's commit index, if the figure shows one for each server.
    pub commit_index: Option<Index>,
    /// The server's election timer, unless timers are stopped or hidden.
    pub timer: Option<Timer>,
    /// The last index that the server's snapshot covers.
    pub snapshot: Index,
    /// The term of the last entry that the snapshot covers.
    pub snapshot_term: Term,
    /// The values in the snapshot, such as `x=3`, for the view `logs`.
    pub snapshot_state: Vec<String>,
    /// The latest entries of the log. Always includes the last entry, unless the snapshot covers it.
    pub log: Vec<Cell>,
    /// Whether the server lacks an entry that a majority has, and could still be elected (P Fig. 8). Each server's
    /// majority is based on its own configuration.
    pub could_overwrite: bool,
}

/// One entry of a log.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Cell {
    /// The entry's index.
    pub index: Index,
    /// The entry's term.
    pub term: Term,
    /// A command such as `x=1`, or a configuration such as `{123}` or `{123(4)}` (with a learner). Empty for a no-op.
    pub text: String,
    /// Whether this server knows that the entry is committed. Never true for a crashed server. Drawn as a solid fill.
    pub known: bool,
    /// Whether the entry is committed in the cluster, even if no running server knows that. Drawn as a line below it.
    pub committed_in_cluster: bool,
    /// Whether the entry is committed: by this server if the figure shows a commit index per server, or else by any
    /// server. The drawing uses `known` and `committed_in_cluster` instead.
    pub committed: bool,
    /// Whether the entry was committed, but the latest term's leader has a different entry at or before its index.
    pub lost: bool,
    /// Whether the current step of a manual figure wrote the entry.
    pub changed: bool,
    /// In a manual figure: whether the server committed the entry at an index where another was committed before.
    pub wrong: bool,
}

/// The servers on one side of the network partition that the control `wall` draws.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Side {
    /// The number of running servers.
    pub running: usize,
    /// Whether the running servers form a quorum.
    pub is_quorum: bool,
    /// Whether a running server is the leader of the highest term on this side.
    pub has_leader: bool,
}

pub(super) fn longest_log(world: &World) -> u64 {
    world.servers().iter().map(|node| log_of(node).last_index().0).max().unwrap_or(0)
}

impl ServerPicture {
    /// Creates the picture of a voter with an empty log, and defaults for everything else.
    pub(super) fn of(Phase { server: id, term, role, .. }: Phase) -> Self {
        Self {
            id,
            role,
            term,
            votes: true,
            membership: Membership::Voter,
            voters: String::new(),
            erased: false,
            lease_us: None,
            clock_ppm: 1_000_000,
            cut_off: false,
            voted_for: None,
            next_index: None,
            match_index: None,
            commit_index: None,
            timer: None,
            snapshot: Index::ZERO,
            snapshot_term: Term::ZERO,
            snapshot_state: Vec::new(),
            log: Vec::new(),
            could_overwrite: false,
        }
    }
}

impl Picture {
    pub(super) fn of(Run { world, past }: &Run, outline: &Outline, wall: Option<usize>) -> Self {
        let Outline { view, hidden, .. } = *outline;
        let shown = |term| if hidden.terms { Term(1) } else { term };
        // The checkers and `could_overwrite` assume majorities, so their results are wrong for custom quorum sizes.
        let counts_majorities = outline.quorums.is_none();
        let first = Index(longest_log(world).saturating_sub(COLUMNS_MAX) + 1);
        let prevailing = prevailing_log(world).filter(|_| !hidden.losses);
        let single_commit = outline.typed.iter().map(|typed| typed.commit).max().filter(|_| !outline.has_own_commits);
        let server = |node: &Node| {
            let (mut log, mut is_replaced) = (Vec::new(), false);
            let own_commit = node.server().map_or(Index::ZERO, Server::commit_index);
            // If only one row of `logs` has `commit`, draw that index for every server that has never crashed.
            let shared_commit = single_commit.filter(|_| !past.commits.has_crashed(node.id())).unwrap_or_default();
            let typed = outline.typed.get(index_of(node.id())).copied().unwrap_or_default();
            let commit_index =
                outline.has_own_commits.then(|| node.server().map_or(typed.commit, Server::commit_index));
            for (index, term, payload) in log_of(node).iter_from(first.min(log_of(node).last_index())) {
                let text = text_of(payload);
                let committed_in_cluster = past.commits.has(index, term, &text);
                // The entries after a conflict are deleted with it.
                is_replaced |= prevailing.and_then(|log| log.term_at(index)).is_some_and(|other| other != term);
                log.push(Cell {
                    index,
                    term: shown(term),
                    text,
                    known: index <= own_commit || (committed_in_cluster && index <= shared_commit),
                    committed_in_cluster,
                    committed: commit_index.map_or(committed_in_cluster, |own| index <= own),
                    lost: committed_in_cluster && is_replaced,
                    changed: false,
                    wrong: false,
                });
            }
            let timer = node.election_timer().filter(|_| !has_held_timers(world) && !hidden.timers);
            let Phase { server: id, term, role, .. } = Phase::of(node, world.now());
            let membership = past.commits.membership(world, id);
            let progress = progress_of(world, id).filter(|_| outline.shows_next_index);
            // The simulator starts a leader with every matchIndex at 0, so add the values from the attribute `logs`.
            let is_typed_leader = world.leader().is_some_and(|leader| leader.current_term() == typed.leaders_term);
            let matched_before = if is_typed_leader { typed.matched } else { Index::ZERO };
            let own_time = node.clock().shows(world.now());
            let lease_holder = node.server().filter(|server| server.is_leader() && world.options().lease_reads);
            ServerPicture {
                id,
                role,
                term: shown(term),
                votes: membership == Membership::Voter,
                membership,
                voters: voters_text(world, node),
                erased: past.is_erased(id),
                lease_us: lease_holder.map(|leader| leader.lease_until(own_time).map_or(0, |end| end.since(own_time))),
                clock_ppm: node.clock().rate_ppm(),
                cut_off: is_cut_off(world, id),
                voted_for: node.server().and_then(Server::voted_for),
                next_index: progress.map(next_index),
                match_index: progress.map(|progress| progress.match_index.max(matched_before)),
                commit_index,
                timer: timer.map(|timer| Timer::new(node.id(), timer, world.now(), false)),
                snapshot: log_of(node).base().index,
                snapshot_term: shown(log_of(node).base().term),
                snapshot_state: if view == View::Logs { snapshot_state(node) } else { Vec::new() },
                log,
                could_overwrite: view == View::Logs
                    && counts_majorities
                    && !hidden.terms
                    && !hidden.winners
                    // After a membership change has caused harm, `could_overwrite` holds for nearly all, so flag none.
                    && !(outline.shows_voters && world.harm().is_some())
                    && could_overwrite(world, node),
            }
        };
        let is_drawn = |arrow: &&Arrow| match view {
            View::Cluster => arrow.ends_us() > world.now(),
            View::Sequence if outline.shows_clocks => arrow.from == CLIENT || arrow.to == CLIENT,
            View::Sequence => !arrow.is_routine,
            View::Logs => arrow.held_us.is_some() && arrow.ends_us() > world.now(),
            View::Timers | View::Overlap | View::Terms => false,
        };
        let elections = if view == View::Timers { &past.elections[..] } else { &[] };
        let halves = wall.map(|wall| world.servers().split_at(wall));
        let writes = world.acknowledged_writes();
        let mut picture = Self {
            servers: world.servers().iter().map(server).collect(),
            cuts: cuts(world),
            one_way: pairs(world, &|from, to| is_cut(world, from, to) && !is_cut(world, to, from)),
            sides: halves.map_or_else(Vec::new, |(left, right)| vec![side(world, left), side(world, right)]),
            ticks: past.ticks.as_ref().map_or_else(Vec::new, |ticks| ticks.list.clone()),
            timeline: past.timeline.as_ref().map(|timeline| timeline.in_view(outline, world.now())),
            elections: elections[elections.len().saturating_sub(ELECTIONS_MAX)..].to_vec(),
            request: past.client.request.clone(),
            has_quorum: world.connected_voters().is_some_and(|tally| tally.reached()),
            violated: world.violation().map(|violation| violation.property).filter(|_| counts_majorities),
            lost: lost_write(world),
            harm: world.harm().cloned(),
            ..Self::default()
        };
        // Plain loops compile to less WebAssembly than `collect` does.
        for arrow in past.arrows.list.iter().filter(is_drawn) {
            picture.arrows.push(arrow.shown(hidden.terms));
        }
        for write in &writes[writes.len().saturating_sub(COLUMNS_MAX as usize)..] {
            picture.acknowledged.push(command_text(&write.command));
        }
        if matches!(view, View::Sequence | View::Terms) {
            picture.add_lanes(past, outline);
        }
        picture
    }

    fn add_lanes(&mut self, past: &Past, Outline { hidden, controls, .. }: &Outline) {
        (self.is_cropped, self.notes, self.splits) = (past.arrows.is_cropped, past.notes.clone(), past.splits.clone());
        let is_shown = |mark| match mark {
            LaneMark::Timeout => !hidden.timers,
            LaneMark::Deposed | LaneMark::NoQuorum => !hidden.leader,
            LaneMark::Erased => !controls.destroy,
            _ => true,
        };
        for &mark in past.marks.iter().filter(|mark| is_shown(mark.2)) {
            self.marks.push(mark);
        }
        for &(server, at) in &past.commits.removals {
            self.marks.push((at, server, LaneMark::Removed));
        }
        for phase in &past.phases {
            self.phases.push(Phase { term: if hidden.terms { Term(1) } else { phase.term }, ..*phase });
        }
    }
}

/// The log that will replace all others: that of the latest term's leader, if there is exactly one.
fn prevailing_log(world: &World) -> Option<&Log> {
    // Without the consistency check of AppendEntries, a follower may keep entries that differ from the leader's.
    if world.options().rules_off.contains(&Rule::PreviousEntryChecked) {
        return None;
    }
    let latest = world.servers().iter().map(|node| node.durable().current_term).max()?;
    let running = world.servers().iter().filter_map(Node::server);
    let mut leaders = running.filter(|server| server.is_leader() && server.current_term() >= latest);
    let leader = leaders.next()?;
    leaders.next().is_none().then(|| leader.log())
}

fn lost_write(world: &World) -> Option<String> {
    let is_held = |EntryId { index, term }| {
        world.servers().iter().map(log_of).any(|log| index <= log.base().index || log.term_at(index) == Some(term))
    };
    world.acknowledged_writes().iter().rfind(|write| !is_held(write.entry)).map(|write| command_text(&write.command))
}

fn progress_of(world: &World, follower: ServerId) -> Option<&Progress> {
    let Role::Leader(leader) = world.leader()?.role() else { return None };
    leader.followers.iter().find(|progress| progress.id == follower)
}

/// The nextIndex as in P Fig. 2, where only a reply advances it. raft-core advances it on sending (D§10.2.2).
fn next_index(progress: &Progress) -> Index {
    if progress.flow == Flow::Replicate { progress.match_index.next() } else { progress.next_index }
}

fn snapshot_state(node: &Node) -> Vec<String> {
    let store = snapshot_of(node).and_then(|snapshot| Store::restore(&snapshot.data)).unwrap_or_default();
    store.values().iter().map(|(key, value)| [key, "=", value].concat()).collect()
}

fn side(world: &World, nodes: &[Node]) -> Side {
    let servers = || nodes.iter().filter_map(Node::server);
    let is_here = |peer: &Node| servers().any(|server| server.id() == peer.id());
    let is_quorum = |server: &Server| is_quorum_for(world, &world.servers()[index_of(server.id())], &is_here);
    let latest = servers().max_by_key(|server| (server.current_term(), server.is_leader()));
    Side {
        running: servers().count(),
        is_quorum: latest.is_some_and(is_quorum),
        has_leader: latest.is_some_and(Server::is_leader),
    }
}

pub(super) fn could_overwrite(world: &World, node: &Node) -> bool {
    // Without the consistency check of AppendEntries, a log's last entry implies nothing about its earlier entries.
    if world.options().rules_off.contains(&Rule::PreviousEntryChecked) {
        return false;
    }
    let (nodes, own) = (world.servers(), log_of(node));
    if !may_campaign(world, node) || node.server().is_some_and(Server::is_leader) {
        return false;
    }
    let end = |log: &Log| (log.last().term, log.last_index());
    let lacks_an_entry_of = |other: &Node| {
        let entries = log_of(other).iter_from(own.first_index());
        let mut lacking = entries.filter(|&(index, term, _)| own.term_at(index) != Some(term));
        lacking.any(|(index, term, _)| is_quorum_for(world, other, &|peer| log_of(peer).term_at(index) == Some(term)))
    };
    is_quorum_for(world, node, &|peer| end(log_of(peer)) <= end(own)) && nodes.iter().any(lacks_an_entry_of)
}
