//! Reports the results of a scenario's expectations for `raft-sim run`.

use std::io::{self, Write};

use raft_sim::{ExpectationResult, ExpectationStatus, World};

use crate::scenario::run::milliseconds;

/// The number of expectations with this status.
pub(crate) fn count(results: &[ExpectationResult], status: ExpectationStatus) -> usize {
    results.iter().filter(|result| result.status == status).count()
}

/// Writes the number of met expectations, then each unmet one with its reason. Writes nothing if there are none.
pub(crate) fn write(results: &[ExpectationResult], world: &World, out: &mut dyn Write) -> io::Result<()> {
    if results.is_empty() {
        return Ok(());
    }
    writeln!(out, "expectations {} of {} met", count(results, ExpectationStatus::Met), results.len())?;
    for (at, ExpectationResult { expectation, status, found, .. }) in results.iter().enumerate() {
        let (label, reasons) = match status {
            ExpectationStatus::Met => continue,
            ExpectationStatus::NotReached => ("not reached", vec![why_not_reached(world).to_owned()]),
            _ => ("failed", found.iter().map(|operand| format!("{} is {}", operand.name, operand.value)).collect()),
        };
        let moment = expectation.at_us.map_or_else(|| "the end".to_owned(), |us| format!("{} ms", milliseconds(us)));
        writeln!(out, "{label:<12} expect[{at}] at {moment}: {}", expectation.holds)?;
        for reason in reasons {
            writeln!(out, "{:<12} {reason}", "")?;
        }
    }
    Ok(())
}

const fn why_not_reached(world: &World) -> &'static str {
    if world.is_stopped() {
        "the violation stopped the run earlier; use --continue-after-violation"
    } else {
        "the run ended earlier; increase --until"
    }
}
