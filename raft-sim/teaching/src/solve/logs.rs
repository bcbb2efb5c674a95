//! Logs as lists of terms, and the elections that they imply.

use raft_core::ServerId;

use super::Row;

pub(super) type Log = Vec<u32>;

/// The result of [`term_limit`] for a server whose current term is not given.
pub(super) const ANY_TERM: u32 = u32::MAX;

pub(crate) const fn id(server: usize) -> ServerId {
    ServerId(server as u32 + 1)
}

pub(super) fn ids(servers: impl IntoIterator<Item = usize>) -> Vec<ServerId> {
    servers.into_iter().map(id).collect()
}

pub(crate) const fn majority(servers: usize) -> usize {
    servers / 2 + 1
}

pub(super) fn last_term(log: &[u32]) -> u32 {
    log.last().copied().unwrap_or(0)
}

/// A log of higher rank is more up to date (P§5.4.1).
pub(crate) fn rank(log: &[u32]) -> (u32, usize) {
    (last_term(log), log.len())
}

/// The length of the common prefix.
pub(crate) fn shared(a: &[u32], b: &[u32]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

/// The highest term in which a server can have voted, led or received entries: its current term, if the row gives one.
pub(super) fn term_limit(row: &Row) -> u32 {
    row.term.unwrap_or(ANY_TERM)
}

/// The highest term that the rows name.
pub(super) fn highest_term(rows: &[Row]) -> u32 {
    rows.iter().flat_map(|row| row.log.iter().flatten().chain(&row.term)).copied().max().unwrap_or(0)
}

pub(super) fn known(rows: &[Row]) -> impl Iterator<Item = (usize, &Log)> {
    rows.iter().enumerate().filter_map(|(server, row)| Some((server, row.log.as_ref()?)))
}

pub(super) fn all_logs(rows: &[Row]) -> Option<Vec<Log>> {
    rows.iter().map(|row| row.log.clone()).collect()
}

/// An election that must have been won.
#[derive(Clone, Debug)]
pub(super) struct Election {
    pub(super) term: u32,
    /// The winner's log at the election.
    pub(super) base: Log,
    /// The winner's log up to the last entry of this term that appears in any row.
    pub(super) top: Log,
    /// A server whose log starts with `top`.
    pub(super) holder: usize,
    /// The winner, if a row is marked as the leader of this term.
    pub(super) leader: Option<usize>,
}

/// The elections that the rows imply, in order: one per term with an entry or a leader. Terms in a log must not fall.
pub(super) fn elections(rows: &[Row]) -> Vec<Election> {
    let mut found: Vec<Election> = Vec::new();
    let mut add = |new: Election| match found.binary_search_by_key(&new.term, |old| old.term) {
        Ok(at) if new.leader.is_some() => found[at].leader = new.leader,
        Ok(at) if new.top.len() > found[at].top.len() => found[at] = new,
        Ok(_) => {}
        Err(at) => found.insert(at, new),
    };
    for (holder, log) in known(rows) {
        let mut start = 0;
        for run in log.chunk_by(|a, b| a == b) {
            let (base, top) = (log[..start].to_vec(), log[..start + run.len()].to_vec());
            start = top.len();
            add(Election { term: run[0], base, top, holder, leader: None });
        }
    }
    for (holder, log) in known(rows) {
        if let Some(term) = rows[holder].term.filter(|_| rows[holder].leader) {
            add(Election { term, base: log.clone(), top: log.clone(), holder, leader: Some(holder) });
        }
    }
    found
}
