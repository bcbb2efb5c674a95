//! The processor time, memory and disk space of a process, as Linux reports them.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result};

/// The unit of the times in /proc/PID/stat.
const TICK: Duration = Duration::from_millis(10);

/// User and system time of all threads.
pub(crate) fn processor_time(pid: u32) -> Result<Duration> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat"))?;
    // Field 2 is the process name, which may contain spaces. Fields 14 and 15 are the user and system time.
    let (_, fields) = stat.rsplit_once(')').context("expected a name in /proc/PID/stat")?;
    let ticks: Result<u32, _> = fields.split_whitespace().skip(11).take(2).map(str::parse::<u32>).sum();
    Ok(TICK * ticks?)
}

pub(crate) fn resident_bytes(pid: u32) -> Result<u64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status"))?;
    let value = status.lines().find_map(|line| line.strip_prefix("VmRSS:")?.strip_suffix("kB"));
    Ok(value.with_context(|| format!("process {pid} has ended"))?.trim().parse::<u64>()? * 1024)
}

pub(crate) fn folder_bytes(folder: &Path) -> Result<u64> {
    let mut bytes = 0;
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        bytes += match path.metadata() {
            Ok(metadata) if metadata.is_dir() => folder_bytes(&path)?,
            Ok(metadata) => metadata.len(),
            // The server has removed or renamed the file since the folder was listed.
            Err(error) if error.kind() == ErrorKind::NotFound => 0,
            Err(error) => return Err(error.into()),
        };
    }
    Ok(bytes)
}
