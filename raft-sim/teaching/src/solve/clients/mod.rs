//! A solver for client histories that a user types: whether they are linearizable, and what a read can return.
//!
//! docs/solve.md has the notation. The linearizability search is the same one that checks simulated runs and traces.
//!
//! ```
//! # use raft_sim_teaching as raft_sim;
//! use raft_sim::solve::clients::solve_history;
//! let answer = solve_history("C1: put(x,1) 0..5 \n C2: get(x)=? 3..9")?;
//! assert_eq!(answer.outcomes, [[None], [Some("1".to_owned())]]);
//! # Ok::<(), raft_sim::solve::clients::HistoryError>(())
//! ```

mod answer;
mod contradiction;
mod error;
mod history;
mod outcomes;
mod question;
mod sentence;
mod text;
mod ticks;

pub use answer::{HistoryAnswer, solve_history};
pub use contradiction::{ContradictionCause, HistoryContradiction};
pub use error::{HistoryError, HistoryProblem};
pub use history::{HistoryNotation, OPERATIONS_MAX, TypedHistory, TypedOperation, UNKNOWN_READS_MAX};
pub use outcomes::OUTCOMES_MAX;
pub use question::{HistoryAsk, HistoryChoice, HistoryQuestion};
pub(super) use text::readings;
pub use text::{is_history, move_operation};
