//! What a clone of the checkers takes in memory.

use super::Checkers;

impl Checkers {
    /// How many bytes a clone of it takes, nearly, beside what clones share.
    pub(crate) fn own_bytes(&self) -> usize {
        let ghosts: usize = self.ghosts.iter().map(|ghost| size_of_val(ghost) + ghost.log.own_bytes()).sum();
        ghosts
            + self.leaderships.len() * 24
            + self.seen.len() * 32
            + self.chain.own_bytes()
            + self.states.own_bytes()
            + size_of_val(self.committed_in.as_slice())
    }

    /// The bytes that it shares with its clones, but not with `other`. The chain has as many hashes as there are states.
    pub(crate) fn shared_bytes_not_in(&self, other: &Self) -> usize {
        2 * self.states.shared_bytes_not_in(&other.states)
    }
}
