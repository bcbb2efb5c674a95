//! Typed histories of clients.

mod answers;
mod brute_force;
mod notation;
mod refutations;
mod spelling;

use raft_core::random::draw_between;

/// Returns a seeded generator of random numbers below its argument.
fn dice(seed: u64) -> impl FnMut(usize) -> usize {
    let mut drawn = 0;
    move |count| {
        drawn += 1;
        draw_between(0, count as u64 - 1, &[seed, drawn]) as usize
    }
}
