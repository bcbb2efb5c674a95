//! What the text of a line shows beyond its [`Statement`](crate::trace::Statement).

use std::hash::Hasher;

use raft_core::Term;
use raft_sim_world::Fingerprint;

use super::kraft;
use super::phrases::{between, leading_digits};

/// The number of letters after the level that identify a message.
const MESSAGE_LETTERS: usize = 60;

/// Whether a server that the line makes a follower starts a Pre-Vote.
pub(in crate::trace) fn starts_pre_vote(text: &str) -> bool {
    text.contains("became pre-candidate") || text.contains("transition to Prospective")
}

/// Whether a line about a campaign only continues an election whose Pre-Vote has succeeded.
pub(in crate::trace) fn wins_pre_vote(text: &str) -> bool {
    text.contains("pre-vote successful")
}

/// Whether the writer has the name of the leader from gossip, which proves nothing about the writer.
pub(in crate::trace) fn is_gossip(text: &str) -> bool {
    text.contains("New leader elected")
}

/// The election timeout of a server that the line makes a follower.
pub(in crate::trace) fn timeout_us(text: &str) -> Option<u64> {
    let (_, rest) = text.split_once("transition to FollowerState(fetchTimeoutMs=")?;
    leading_digits(rest)?.parse::<u64>().ok()?.checked_mul(1_000)
}

/// The leader and the term of the state that the line leaves.
pub(in crate::trace) fn old_leader(text: &str) -> Option<(&str, Term)> {
    kraft::old_leader(text)
}

/// A connection between two servers of NATS.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::trace) struct Route {
    /// The hashes of the other end's host, and of its host with its port.
    pub(in crate::trace) host: u64,
    pub(in crate::trace) address: u64,
    /// Whether several servers can have this host.
    pub(in crate::trace) is_local: bool,
    /// Whether the line names the other server.
    pub(in crate::trace) is_named: bool,
}

pub(in crate::trace) fn route(text: &str) -> Option<Route> {
    let address = text.split_once(" - rid:")?.0.rsplit(' ').next()?;
    let (host, _) = address.rsplit_once(':')?;
    Some(Route {
        host: hash(host.bytes()),
        address: hash(address.bytes()),
        is_local: host.starts_with("127.") || host == "[::1]",
        is_named: text.contains(" - Remote: "),
    })
}

/// For a line at the level of errors, a hash that is equal for the same message with other numbers.
pub(in crate::trace) fn error(text: &str) -> Option<u64> {
    const LEVELS: [&str; 6] = ["[ERROR]", "[ERR]", "] ERROR ", " E | ", "\terror\t", "level\":\"error\""];
    let (_, rest) = LEVELS.into_iter().find_map(|level| text.split_once(level))?;
    let of_json = || ["\"msg\":\"", "\"@message\":\""].into_iter().find_map(|key| between(rest, key, "\""));
    Some(hash(of_json().unwrap_or(rest).bytes().filter(u8::is_ascii_alphabetic).take(MESSAGE_LETTERS)))
}

fn hash(bytes: impl Iterator<Item = u8>) -> u64 {
    let mut hasher = Fingerprint::new();
    bytes.for_each(|byte| hasher.write_u8(byte));
    hasher.finish()
}
