//! Tests of the solver: logs, client histories and single steps of a server.

mod answers;
mod brute_force;
mod clients;
mod drill;
mod pasted;
mod printed;
mod random;
mod rows;
mod simulated;
mod steps;
#[cfg(feature = "figure")]
mod steps_drawn;
mod steps_figure2;
