//! `raft-sim run`: one life of a scenario, its trace, and how it ends.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

use raft_core::{ServerId, Term};
use raft_sim::{Violation, World};
use serde::Serialize;

use crate::args::Run;
use crate::diagnosis::Diagnosis;
use crate::error::Error;
use crate::{Verdict, load, output, write_line};

/// How a run ended.
#[derive(Serialize, Debug)]
struct Ending<'a> {
    seed: u64,
    time_us: u64,
    events: u64,
    committed: u64,
    leader: Option<(ServerId, Term)>,
    fingerprint: String,
    violation: Option<&'a Violation>,
    #[serde(flatten)]
    diagnosis: Diagnosis<'a>,
}

pub(crate) fn run(args: &Run, out: &mut impl Write) -> Result<Verdict, Error> {
    let (seed, world) = match &args.trace {
        None => simulate(args, &mut io::sink())?,
        Some(path) if path == Path::new("-") => simulate(args, out)?,
        Some(path) => {
            let named = |error| Error::File { path: path.clone(), error };
            let mut file = io::BufWriter::new(File::create(path).map_err(named)?);
            let simulated = simulate(args, &mut file)?;
            file.flush().map_err(named)?;
            simulated
        }
    };
    let mut errors = output::stderr();
    let out: &mut dyn Write = if args.trace.as_deref() == Some(Path::new("-")) { &mut errors } else { out };

    let ending = Ending {
        seed,
        time_us: world.now().0,
        events: world.events(),
        committed: world.committed().0,
        leader: world.leader().map(|server| (server.id(), server.current_term())),
        fingerprint: format!("{:016x}", world.fingerprint()),
        violation: world.violation(),
        diagnosis: Diagnosis::of(&world),
    };
    if args.json {
        write_line(out, &ending)?;
    } else {
        write_for_people(&ending, out)?;
    }
    verdict(&world).after(out.flush())
}

fn verdict(world: &World) -> Verdict {
    if world.violation().is_some() { Verdict::Fails } else { Verdict::Holds }
}

/// So many events are lived before what they wrote down is passed on.
const STEPS: u64 = 10_000;

/// Runs the scenario and writes its trace, if one is requested. Returns the seed and the final world.
fn simulate(args: &Run, trace: &mut impl Write) -> Result<(u64, World), Error> {
    let scenario = load::scenario(&args.scenario, args.seed)?;
    let seed = scenario.seed;
    let invalid = |why| Error::unreadable(&args.scenario, why);
    let mut world = if args.trace.is_some() {
        let (world, header) = World::traced(scenario).map_err(invalid)?;
        writeln!(trace, "{}", header.to_json())?;
        world
    } else {
        World::new(scenario).map_err(invalid)?
    };
    world.observe(false);
    if args.continue_after_violation {
        world.continue_after_violation();
    }
    loop {
        let advanced = world.advance(args.until - world.now().0, STEPS);
        for line in world.take_trace() {
            writeln!(trace, "{}", line.to_json())?;
        }
        if advanced.reached || advanced.violation {
            return Ok((seed, world));
        }
        if let Err(error) = trace.flush() {
            return verdict(&world).after(Err(error)).map(|_| (seed, world));
        }
    }
}

fn write_for_people(ending: &Ending<'_>, out: &mut dyn Write) -> Result<(), Error> {
    let Ending { seed, time_us, events, committed, leader, fingerprint, violation, diagnosis } = ending;
    writeln!(out, "seed         {seed}")?;
    writeln!(out, "time         {} ms", milliseconds(*time_us))?;
    writeln!(out, "events       {events}")?;
    writeln!(out, "committed    {committed} entries")?;
    match leader {
        Some((leader, term)) => writeln!(out, "leader       {leader} in term {term}")?,
        None => writeln!(out, "leader       nobody")?,
    }
    writeln!(out, "fingerprint  {fingerprint}")?;
    diagnosis.write(out)?;
    match violation {
        Some(violation) => writeln!(out, "verdict      {violation}")?,
        None => writeln!(out, "verdict      every property holds")?,
    }
    Ok(())
}

/// Microseconds as milliseconds with three digits behind the point.
pub(crate) fn milliseconds(us: u64) -> String {
    format!("{}.{:03}", us / 1_000, us % 1_000)
}
