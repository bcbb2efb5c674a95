//! Searches, on request, for a run in which a failure leads to harm, such as a lost write.

use raft_sim::hosted::{Failure, HARM_RUNS, Search};

use super::pool::Pool;
use crate::shared::interrupt::interrupted;

/// Searches for a run in which `failure` leads to harm, such as a lost write, and stores the result in `failure`.
/// Errors of the tested program are ignored. With `--harm`, the harmful run's trace replaces the failure's trace.
pub(super) fn with_harm(pool: &Pool<'_>, search: &Search, mut failure: Failure) -> Failure {
    if !(pool.args.harm || pool.args.json) || interrupted() {
        return failure;
    }
    failure.harm = pool.with(|program| search.harm(program, &failure, HARM_RUNS)).ok().flatten();
    let found = failure.harm.as_ref().and_then(|harm| harm.found.as_ref());
    if let Some(run) = found.filter(|_| pool.args.harm) {
        failure.trace.clone_from(&run.trace);
    }
    failure
}
