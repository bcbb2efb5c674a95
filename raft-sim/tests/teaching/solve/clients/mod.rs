//! Typed histories of clients.

mod answers;
mod brute_force;
mod notation;
mod refutations;
mod spelling;
