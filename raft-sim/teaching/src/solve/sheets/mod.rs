//! Exercises for a class, on logs, histories and one server.
//!
//! Each kind has its own sequence for a seed, so an exercise depends neither on the count nor on the other kinds.
//! Teachers print these exercises, so a code change must not alter the exercises of any seed.
//!
//! ```
//! # use raft_sim_teaching as raft_sim;
//! let exercise = raft_sim::solve::sheets::server_exercises(7).next();
//! assert_eq!(exercise.map(|exercise| exercise.requests.len()), Some(3));
//! ```

mod history;
mod logs;
mod server;
mod survival;

pub use history::{HistoryExercise, history_exercises};
pub use logs::{LogsExercise, logs_exercises};
pub use server::{PlayedCase, ServerExercise, server_exercises};
pub use survival::fate_reasons;

use raft_sim_world::internal::Rng;

/// The kinds of exercise. Each number selects a separate random stream. Other generators use 0 to 2.
#[derive(Clone, Copy)]
enum Kind {
    Logs = 3,
    History = 4,
    Server = 5,
}

/// Calls `attempt` repeatedly, and yields its successful results, at most `EXERCISES_MAX`.
fn sequence<T>(seed: u64, kind: Kind, mut attempt: impl FnMut(&mut Rng) -> Option<T>) -> impl Iterator<Item = T> {
    let mut rng = Rng::of_run(seed, kind as u64, 0);
    std::iter::repeat_with(move || attempt(&mut rng)).flatten().take(super::EXERCISES_MAX)
}
