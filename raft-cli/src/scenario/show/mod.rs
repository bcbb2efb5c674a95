//! `raft-sim show`: draws the messages and decisions of a run as a sequence diagram.

mod diagram;
mod mermaid;
mod sentences;
mod sequence;
mod text;

use std::io::Write;

use clap::ValueEnum;
use raft_sim::World;

use crate::args::values::duration_us;
use crate::shared::error::Error;
use crate::shared::interrupt::interrupted;
use crate::shared::load::Source;
use crate::shared::progress::Progress;
use diagram::Diagram;

/// Draw the messages and decisions of a run as a sequence diagram.
#[derive(clap::Args, Debug)]
pub(crate) struct Show {
    #[command(flatten)]
    source: Source,
    /// Override the seed of the scenario.
    #[arg(long, value_parser = clap::value_parser!(u64).range(..1 << 53))]
    seed: Option<u64>,
    /// Start of the interval to draw. Default: 0s. For a shared run's URL without --until, 2s before its time.
    #[arg(long, value_parser = duration_us)]
    from: Option<u64>,
    /// End of the interval to draw. Default: 2s, or 2s after a later --from, or a URL's time if that is later.
    #[arg(long, value_parser = duration_us)]
    until: Option<u64>,
    /// Output format.
    #[arg(long, value_enum, default_value_t = As::Text)]
    r#as: As,
    /// Continue after a violation to show its consequences. Later events are not checked.
    #[arg(long)]
    continue_after_violation: bool,
    /// Include timers and decisions that change nothing.
    #[arg(long)]
    all: bool,
}

#[derive(ValueEnum, Clone, Copy, PartialEq, Eq, Debug)]
enum As {
    /// Text with one column per server and one event per line.
    Text,
    /// A Mermaid sequence diagram, trimmed to the latest 50,000 characters.
    Mermaid,
}

/// The default length of the interval.
const INTERVAL_US: u64 = 2_000_000;

fn default_end_us(from_us: Option<u64>) -> u64 {
    from_us.filter(|&from_us| from_us >= INTERVAL_US).unwrap_or(0).saturating_add(INTERVAL_US)
}

pub(crate) fn show(args: &Show, out: &mut impl Write) -> Result<(), Error> {
    let loaded = args.source.load(args.seed)?;
    let until_us = loaded.until_us(args.until, default_end_us(args.from))?;
    let from_us = args.from.unwrap_or(if args.until.is_some() { 0 } else { until_us - INTERVAL_US });
    if from_us > until_us {
        return Err(Error::Scenario(format!("--from is {from_us}us; expected at most --until, which is {until_us}us")));
    }
    let mut world = World::new(loaded.file.scenario).map_err(|why| Error::unreadable(loaded.name, why))?;
    if args.continue_after_violation {
        world.continue_after_violation();
    }
    let progress = Progress::start(until_us / 1_000_000, "virtual seconds");
    let step = |world: &mut World| {
        progress.set_position(world.now().0 / 1_000_000);
        !interrupted() && world.next_event_at().is_some_and(|next| next.0 <= until_us) && world.step_event()
    };
    match args.r#as {
        As::Text => text::draw(&Diagram::of(&mut world, from_us, args.all, step), out),
        As::Mermaid => {
            let rows = sequence::rows(&mut world, from_us, args.all, step);
            mermaid::draw(rows, world.servers().len() as u32, out)
        }
    }
}
