//! A solver for single steps: from a server's state and a message, raft-core computes the reply and the new state.
//!
//! docs/solve.md has the notation.
//!
//! ```
//! # use raft_sim_teaching as raft_sim;
//! use raft_sim::solve::server::{Reply, solve_steps};
//! let answer = solve_steps("1 2 term 2 / ? / ?\nS1 gets RequestVote from S2: term 7, lastLogIndex 5, lastLogTerm 1")?;
//! assert_eq!(answer.replies, [Some(Reply { term: 7, ok: false })]);
//! # Ok::<(), raft_sim::solve::server::StepsError>(())
//! ```

mod answer;
mod case;
mod error;
mod figure2;
mod machine;
mod play;
mod read;
mod reason;
mod repair;
mod sentences;

pub use answer::{StepsAnswer, solve_steps};
pub use case::{Action, Case, Reply, ServerRole, ServerState, Step};
pub use error::{StepsError, StepsProblem};
pub use figure2::{Difference, Figure2};
#[cfg(feature = "figure")]
pub(crate) use machine::{Machine, Setup};
pub use play::PlayedStep;
pub use raft_sim_world::reading::{Flaw, Reason};
pub use read::{STEPS_MAX, has_steps};
pub use repair::Repair;
