//! Counts instructions per entry with valgrind. Unlike time, the count does not depend on the machine's load.

use std::process::Command;

use crate::measure::Case;

/// The entry counts of two runs. Subtracting their results cancels the cost of starting and dropping a cluster. `MANY`
/// is twice `FEW`, so each vector that grows by doubling grows once in between.
const FEW: u64 = 3_000;
const MANY: u64 = 6_000;

/// Measures the number of instructions per entry.
///
/// # Errors
/// If valgrind cannot be run or reports no count.
pub fn per_entry(case: Case) -> Result<f64, String> {
    let (few, many) = (run(case, FEW)?, run(case, MANY)?);
    Ok((many.saturating_sub(few)) as f64 / (MANY - FEW) as f64)
}

/// Runs this program under valgrind for one case, and returns the instruction count.
fn run(case: Case, entries: u64) -> Result<u64, String> {
    let program = std::env::current_exe().map_err(|error| format!("this program cannot find itself: {error}"))?;
    let output = Command::new("valgrind")
        .args(["--tool=callgrind", "--callgrind-out-file=/dev/null"])
        .arg(program)
        .args(["once", "--contender", case.contender.name(), "--scenario", case.scenario.name()])
        .args(["--servers", &case.servers.to_string(), "--entries", &entries.to_string()])
        .output()
        .map_err(|error| format!("valgrind cannot be run ({error}); on Debian: apt-get install valgrind"))?;
    let said = String::from_utf8_lossy(&output.stderr);
    let collected = said.lines().find_map(|line| line.split("Collected : ").nth(1));
    match collected.and_then(|count| count.trim().parse().ok()) {
        Some(count) if output.status.success() => Ok(count),
        _ => Err(format!("valgrind did not count:\n{said}")),
    }
}
