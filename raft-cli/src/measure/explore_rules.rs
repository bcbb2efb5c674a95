//! `raft-sim explore-rules`: measures how fast `explore` detects each disabled rule, and in how few steps.

use std::io::Write;
use std::num::NonZeroUsize;
use std::ops::Range;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use raft_core::Rule;
use raft_sim::explore::{Counterexample, Found, HarmStory, HarmfulRun, Search, SearchRequest, Shares, StoryStep};
use raft_sim::{Scenario, ScenarioError};
use serde::Serialize;

use crate::args::values::{duration_us, rule, seeds};
use crate::measure::cpu_time::CpuTime;
use crate::measure::rule_searches::{Detection, search_each};
use crate::search::explore::args::{shares, shares_of};
use crate::search::explore::shortest_story;
use crate::shared::error::Error;
use crate::shared::interrupt::interrupted;
use crate::{Verdict, write_line};

/// Measure how quickly `explore` detects each disabled rule.
#[derive(clap::Args, Debug)]
#[command(after_help = HELP)]
pub(crate) struct ExploreRules {
    /// Names of the rules to measure. Default: all.
    #[arg(value_name = "RULE", value_parser = rule)]
    rules: Vec<Rule>,
    /// Range of seeds, with one search per rule and seed; B is excluded.
    #[arg(long, value_name = "A..B", default_value = "0..20", value_parser = seeds)]
    seeds: Range<u64>,
    /// Maximum CPU time per search.
    #[arg(long, default_value = "10s", value_parser = duration_us)]
    cpu_max: u64,
    /// Search for harm instead of a violation.
    #[arg(long, conflicts_with = "shares")]
    harm: bool,
    /// Share of the epochs for each strategy: swarm, weighted, macro steps, link priorities, coverage.
    #[arg(long, value_name = "N,N,N,N,N", value_parser = shares)]
    shares: Option<[u32; 5]>,
    /// Number of threads. Default: one per processor.
    #[arg(long)]
    jobs: Option<NonZeroUsize>,
}

impl ExploreRules {
    fn shares(&self) -> Shares {
        self.shares.map_or_else(Shares::default, shares_of)
    }
}

const HELP: &str = "\
Prints one line of JSON per rule. For each search it has the seed, the numbers of runs and steps, the CPU time, the \
violated property, the number of steps after shrinking, and the time spent shrinking. The field `story` is the shortest \
counterexample, encoded as in a page link after #r=. The exit code is 1 if a search reached its limit.";

/// The results of all searches for one disabled rule.
#[derive(Serialize, Debug)]
struct Explored {
    rule: Rule,
    searches: Vec<Searched>,
    /// The shortest counterexample of all searches, encoded as in a page link.
    #[serde(skip_serializing_if = "Option::is_none")]
    story: Option<String>,
    /// With `--harm`, the sentences that narrate the counterexample.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sentences: Vec<StoryStep>,
}

/// The result of one search, which runs epochs (batches of runs) until it has a finding or reaches its limit.
#[derive(Clone, Serialize, Debug, Default)]
struct Searched {
    seed: u64,
    runs: u64,
    actions: u64,
    /// The CPU time until the end of the last epoch, in milliseconds.
    cpu_ms: u64,
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    found: Option<Shortest>,
}

impl Detection for Searched {
    fn has_detected(&self) -> bool {
        self.found.is_some()
    }
}

/// The shortest counterexample among an epoch's findings.
#[derive(Clone, Serialize, Debug)]
struct Shortest {
    #[serde(skip_serializing_if = "Option::is_none")]
    property: Option<&'static str>,
    /// The number of steps in the counterexample.
    steps: usize,
    /// The CPU time spent on shrinking the epoch's findings, in milliseconds.
    shrink_ms: u64,
    #[serde(skip)]
    story: String,
    #[serde(skip)]
    sentences: Vec<StoryStep>,
}

pub(crate) fn explore_rules(args: &ExploreRules, out: &mut impl Write) -> Result<Verdict, Error> {
    let search = |rule, seed| search(args, rule, seed).map_err(|why| Error::Scenario(why.to_string()));
    search_each(&args.rules, args.seeds.clone(), args.jobs, search, |rule, searches| {
        let finding = searches.iter().filter_map(|searched| searched.found.as_ref());
        let shortest = finding.min_by_key(|finding| finding.steps);
        let story = shortest.map(|finding| finding.story.clone());
        let sentences = shortest.map(|finding| finding.sentences.clone()).unwrap_or_default();
        write_line(out, &Explored { rule, searches, story, sentences })?;
        Ok(out.flush()?)
    })
}

fn search(args: &ExploreRules, rule: Rule, seed: u64) -> Result<Searched, ScenarioError> {
    let search =
        SearchRequest { seed, rules_off: vec![rule], shares: args.shares(), ..SearchRequest::default() }.search()?;
    let begun = CpuTime::now();
    let mut searched = Searched { seed, ..Searched::default() };
    for number in 0.. {
        let mut count = |runs, actions| {
            (searched.runs, searched.actions) = (searched.runs + runs, searched.actions + actions);
            searched.cpu_ms = begun.passed().as_millis() as u64;
        };
        searched.found = if args.harm {
            let epoch = search.harm_epoch(number)?;
            count(epoch.runs, epoch.moves);
            shortest_harm(&epoch.found)?
        } else {
            let epoch = search.epoch(number)?;
            count(epoch.runs, epoch.actions);
            shortest_violation(&search, &epoch.found)?
        };
        if searched.found.is_some() || begun.passed().as_micros() >= args.cpu_max.into() || interrupted() {
            break;
        }
    }
    Ok(searched)
}

/// Shrinks the violating runs in `found`, and returns the shortest that can be replayed as a timed scenario.
fn shortest_violation(search: &Search, found: &[Found]) -> Result<Option<Shortest>, ScenarioError> {
    let begun = CpuTime::now();
    let Some(Counterexample { scenario, property, steps, .. }) = shortest_story(search, found)? else {
        return Ok(None);
    };
    Ok(property.map(|property| Shortest::new(&scenario, Some(property.name()), steps.len(), &begun)))
}

/// Returns the shortest run that harms a client. Its length counts the narrated steps up to the harm, and the harm.
fn shortest_harm(found: &[HarmfulRun]) -> Result<Option<Shortest>, ScenarioError> {
    let begun = CpuTime::now();
    let Some(story) = HarmStory::shortest(found)? else { return Ok(None) };
    let up_to_harm = story.steps.partition_point(|step| step.at < story.harm.at) + 1;
    let finding = Shortest::new(&story.scenario, None, up_to_harm + 1, &begun);
    Ok(Some(Shortest { sentences: story.steps, ..finding }))
}

impl Shortest {
    fn new(scenario: &Scenario, property: Option<&'static str>, steps: usize, begun: &CpuTime) -> Self {
        let story = scenario.to_bytes().map(|bytes| BASE64_URL_SAFE_NO_PAD.encode(bytes)).unwrap_or_default();
        Self { property, steps, shrink_ms: begun.passed().as_millis() as u64, story, sentences: Vec::new() }
    }
}
