//! Adds the search for harm to a finding, on request.

use raft_sim::hosted::{Failure, HARM_RUNS, Search};

use super::pool::Pool;
use crate::shared::interrupt::interrupted;

/// The finding stands even if the program breaks in these further runs. With `--harm`, it gets the harmful run's trace.
pub(super) fn with_harm(pool: &Pool<'_>, search: &Search, mut failure: Failure) -> Failure {
    // The field `harm` of the JSON is released, so `--json` asks for it too.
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
