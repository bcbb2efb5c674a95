//! The flags that determine an epoch's result, and their conversion to a `Search` and an `Experiment`.

use std::collections::BTreeSet;

use raft_core::Rule;
use raft_sim::explore::{FeatureSet, Goal, Search, SearchConfig, SearchRequest, Shares};

use super::args::{self, Explore, shares_of};
use super::harm::Sought;
use crate::args::values::rule;
use crate::search::results::{Experiment, SCENARIO_VERSION};

#[derive(Clone)]
pub(super) struct Settings {
    seed: u64,
    on: Option<FeatureSet>,
    servers: Option<u32>,
    spares: Option<u32>,
    actions: Option<u32>,
    shares: Option<[u32; 5]>,
    rules_off: Vec<Rule>,
    goal: Sought,
    scenario_version: u32,
}

impl Settings {
    pub(super) fn of(args: &Explore, scenario_version: u32) -> Self {
        let &Explore { seed, on, servers, spares, actions, shares, .. } = args;
        let (rules_off, goal) = (args.rules_off.clone(), args.goal.clone());
        Self { seed, on, servers, spares, actions, shares, rules_off, goal, scenario_version }
    }

    pub(super) fn search(&self) -> Result<Search, String> {
        let goal = match &self.goal {
            Sought::Goal(goal) => goal.clone(),
            Sought::Harm if self.shares.is_some() || self.actions.is_some() => {
                let why = "--shares or --actions was given with --goal harm; expected neither, since that search has its own steps";
                return Err(why.to_owned());
            }
            Sought::Harm => Goal::Violation,
        };
        let request = SearchRequest {
            seed: self.seed,
            rules_off: self.rules_off.clone(),
            goal,
            on: self.on.unwrap_or(FeatureSet::Rule),
            servers: self.servers,
            spares: self.spares,
            actions_max: self.actions,
            shares: self.shares.map_or_else(Shares::default, shares_of),
            weights: None,
            version: self.scenario_version,
        };
        request.search().map_err(|why| why.to_string())
    }

    /// The effective settings. They come from the built `Search`, so an omitted flag equals one set to its default.
    pub(super) fn experiment(&self) -> Result<Experiment, String> {
        let search = self.search()?;
        let values = |field: fn(&SearchConfig) -> u32| {
            list(BTreeSet::from_iter(search.configs().iter().map(|config| field(config))))
        };
        // For many sets of disabled rules, `--on rule` selects the same features as `--on plain`.
        let plain = Self { on: Some(FeatureSet::Plain), ..self.clone() };
        let is_plain = plain.search().is_ok_and(|plain| plain.configs() == search.configs());
        let on = if is_plain { FeatureSet::Plain } else { self.on.unwrap_or(FeatureSet::Rule) };
        let Shares { swarm, weighted, macros, priorities, coverage } = search.shares;
        Ok(Experiment::new(&self.rules_off)
            .with("seed", self.seed)
            .with(SCENARIO_VERSION, self.scenario_version)
            .with("goal", &self.goal)
            .with("on", feature_name(Some(on)))
            .with("servers", values(|config| config.servers))
            .with("spares", values(|config| config.spares))
            .with("actions", values(|config| config.actions_max))
            .with("shares", list([swarm, weighted, macros, priorities, coverage])))
    }

    /// The text for the field `search` of a stored result: the flags as they were given, with `-` for a default.
    pub(super) fn name(&self) -> String {
        let rules = self.rules_off.iter().map(|rule| rule.name()).collect::<Vec<_>>().join("+");
        let or = |number: Option<u32>| number.map_or_else(|| "-".to_owned(), |number| number.to_string());
        let (servers, spares, actions) = (or(self.servers), or(self.spares), or(self.actions));
        let shares = self.shares.map_or_else(|| "-".to_owned(), list);
        let goal =
            if self.goal == Sought::Goal(Goal::Violation) { String::new() } else { format!(", goal {}", self.goal) };
        let (seed, on) = (self.seed, feature_name(self.on));
        format!(
            "seed {seed}, {on}, {servers} servers, {spares} spares, {actions} steps, {shares}, without {rules}{goal}"
        )
    }

    /// The inverse of [`Self::name`]. Results from version 0.1.3 or earlier have no other record of their settings.
    pub(super) fn from_name(name: &str, scenario_version: u32) -> Option<Self> {
        let (flags, goal) = name.split_once(", goal ").unwrap_or((name, "violation"));
        let [seed, on, servers, spares, actions, shares, rules] = flags.split(", ").collect::<Vec<_>>()[..] else {
            return None;
        };
        let number = |text: &str| text.split(' ').next()?.parse().ok();
        let settings = Self {
            seed: seed.strip_prefix("seed ")?.parse().ok()?,
            on: FeatureSet::ALL.iter().find(|&&(name, _)| name == on).map(|&(_, on)| on),
            servers: number(servers),
            spares: number(spares),
            actions: number(actions),
            shares: args::shares(shares).ok(),
            rules_off: rules.strip_prefix("without ")?.split('+').flat_map(rule).collect(),
            goal: goal.parse().ok()?,
            scenario_version,
        };
        // A value that failed to parse has silently become a default. Detect that by formatting the settings again.
        (settings.name() == name).then_some(settings)
    }
}

fn feature_name(features: Option<FeatureSet>) -> &'static str {
    FeatureSet::ALL.iter().find(|&&(_, on)| Some(on) == features).map_or("-", |(name, _)| name)
}

fn list(numbers: impl IntoIterator<Item = u32>) -> String {
    numbers.into_iter().map(|number| number.to_string()).collect::<Vec<_>>().join(",")
}
