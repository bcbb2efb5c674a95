//! The attributes of a tag, and their validation.

use raft_sim_world::internal::EXACT;
use raft_sim_world::{Scenario, World};
use serde::Serialize;

use super::attributes::boolean;
use super::design::Switch;
use super::mistake::{Expected, Mistake, number};
use super::names::Names;
use super::spelling::{keyword, unquoted};
use super::typed_logs::TypedLogs;
use super::{DURATION_US_MAX, SERVERS_MAX};

const CONTROLS: &str = "steps, time, crash-leader, crash, write, destroy, wall, cut, timeout:A..B, \
                        write-quorum, election-quorum, rule:NAME, compare:NAME";
const CONTROLS_MAX: usize = 3;
/// Each control with the controls that it excludes. For example, the sliders `steps` and `time` move through a fixed
/// run, which a reader's input would change.
const CONFLICTS: [(&str, &[&str]); 5] = [
    ("steps", &["time", "crash-leader", "crash", "write", "destroy", "wall"]),
    ("time", &["crash-leader", "crash", "write", "destroy", "wall"]),
    ("destroy", &["crash-leader", "crash", "wall"]),
    ("compare", &["rule", "crash", "wall"]),
    ("cut", &["steps", "time", "destroy", "wall", "compare"]),
];

/// A `<raft-figure>` tag (docs/figures.md).
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Tag {
    /// The attributes' names and values. An unknown name gets a warning, unless it belongs to HTML or a framework.
    pub attributes: Vec<(String, String)>,
    /// The scenario that `scenario` or `src` names.
    pub scenario: Option<Scenario>,
    /// The position of the `timeout` slider, once the reader has moved it.
    pub timeout_ms: Option<u64>,
}

/// The kind of drawing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum View {
    /// Servers and the messages between them.
    Cluster,
    /// One row of entries per server.
    Logs,
    /// One lane per server and one for the client, with messages as arrows.
    Sequence,
    /// The election timers before each election.
    Timers,
    /// A drawing without a run: two quorums that share as few servers as possible.
    Overlap,
    /// A single bar that shows the election and the leader of each term.
    Terms,
}

/// The slider for the longest election timeout.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Timeout {
    /// The shortest timeout, and the slider's left end.
    pub min_ms: u64,
    /// The slider's right end.
    pub max_ms: u64,
    /// The slider's position.
    pub ms: u64,
}

/// The controls that a tag lists.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Controls {
    /// A slider over the steps.
    pub steps: bool,
    /// A slider over time.
    pub time: bool,
    /// A button that crashes the leader.
    pub crash_leader: bool,
    /// Tapping a server crashes or restarts it.
    pub crash: bool,
    /// A button that writes.
    pub write: bool,
    /// A button that destroys S1 and its disk.
    pub destroy: bool,
    /// A movable network partition, drawn as a wall in a row of servers.
    pub wall: bool,
    /// Tapping a link cuts or restores it.
    pub cut: bool,
    /// A slider for the election timeout.
    pub timeout: Option<Timeout>,
    /// A slider for the number of copies needed to commit an entry.
    pub write_quorum: bool,
    /// A slider for the number of votes needed to win an election.
    pub election_quorum: bool,
    /// The rule of `rule:NAME` or `compare:NAME`. It is enabled in the first run, and disabled in the second.
    pub rule: Option<Switch>,
    /// Whether both runs are shown side by side.
    pub compare: bool,
}

impl Controls {
    /// Whether the reader can give inputs to the run, such as a crash.
    pub(super) const fn are_live(&self) -> bool {
        self.cause_elections() || self.write || self.destroy
    }

    pub(super) const fn cause_elections(&self) -> bool {
        self.crash_leader || self.crash || self.wall || self.cut
    }
}

impl Tag {
    /// A tag with these attributes.
    #[must_use]
    pub fn new(attributes: &[(&str, &str)]) -> Self {
        let attributes = attributes.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
        Self { attributes, ..Self::default() }
    }

    /// The value of a boolean attribute, or `None` if it is absent. As in HTML, an unknown value means true.
    pub(super) fn says(&self, name: &'static str) -> Option<bool> {
        let (_, value) = self.attributes.iter().find(|(known, _)| known == name)?;
        Some(boolean(name, value).unwrap_or(true))
    }

    pub(super) fn has(&self, name: &'static str) -> bool {
        self.says(name) == Some(true)
    }

    /// The value of an attribute, unless it is absent or empty.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        let (_, value) = self.attributes.iter().find(|(known, _)| known == name)?;
        Some(unquoted(value)).filter(|value| !value.is_empty())
    }

    pub(super) fn view(&self) -> Result<View, Mistake> {
        match self.get("view").map(keyword).as_deref() {
            None if self.get("logs").is_some() => Ok(View::Logs),
            None | Some("cluster") => Ok(View::Cluster),
            Some("logs") => Ok(View::Logs),
            Some("sequence") => Ok(View::Sequence),
            Some("timers") => Ok(View::Timers),
            Some("terms") => Ok(View::Terms),
            Some("overlap") => Ok(View::Overlap),
            Some(other) => {
                Err(Mistake::new("view", other, Expected::OneOf, "cluster, logs, sequence, timers, terms, overlap"))
            }
        }
    }

    pub(super) fn controls(&self) -> Result<Controls, Mistake> {
        let text = self.get("controls").unwrap_or_default();
        let mut controls = Controls::default();
        let mut names: Vec<String> = Vec::new();
        let mut words = self.words("controls");
        while let Some(word) = words.next() {
            let (name, value) = word.split_once(':').unwrap_or((word, ""));
            let name = &*keyword(name);
            let has_space_after_colon = word.ends_with(':') && matches!(name, "rule" | "compare" | "timeout");
            let value = if has_space_after_colon { words.next().unwrap_or_default() } else { value };
            match (name, value) {
                ("steps", "") => controls.steps = true,
                ("time", "") => controls.time = true,
                ("crash-leader", "") => controls.crash_leader = true,
                ("crash", "") => controls.crash = true,
                ("write", "") => controls.write = true,
                ("destroy", "") => controls.destroy = true,
                ("write-quorum", "") => controls.write_quorum = true,
                ("election-quorum", "") => controls.election_quorum = true,
                ("wall", "") => controls.wall = true,
                ("cut", "") => controls.cut = true,
                ("timeout", _) => controls.timeout = Some(self.timeout(word, value)?),
                ("rule" | "compare", _) => {
                    (controls.rule, controls.compare) = (Some(Switch::parse("controls", value)?), name == "compare")
                }
                _ => return Err(Mistake::new("controls", word, Expected::OneOf, CONTROLS)),
            }
            if let Some(other) = names.iter().find(|other| conflict(other, name)) {
                return Err(Mistake::new("controls", word, Expected::Without, other));
            }
            if self.view()? == View::Overlap && !name.ends_with("-quorum") {
                return Err(Mistake::new("controls", word, Expected::Without, "view=\"overlap\""));
            }
            names.push(name.to_owned());
        }
        if names.len() > CONTROLS_MAX {
            return Err(Mistake::new("controls", text, Expected::FewerControls, &CONTROLS_MAX.to_string()));
        }
        if (controls.wall || controls.cut) && self.view()? != View::Cluster {
            let found = if controls.wall { "wall" } else { "cut" };
            return Err(Mistake::new("controls", found, Expected::With, "view=\"cluster\""));
        }
        Ok(controls)
    }

    fn timeout(&self, word: &str, range: &str) -> Result<Timeout, Mistake> {
        let like = || Mistake::new("controls", word, Expected::Like, "timeout:150..300");
        let (min, max) = range.split_once('.').ok_or_else(like)?;
        let max = max.strip_prefix('.').ok_or_else(like)?;
        let min_ms = number("controls", min, 10, 1_999)?;
        let max_ms = number("controls", max, min_ms + 1, 2_000)?;
        // The slider starts at a narrow range, which shows both split votes and a winner.
        let ms = self.timeout_ms.unwrap_or(min_ms + (max_ms - min_ms) / 6).clamp(min_ms, max_ms);
        Ok(Timeout { min_ms, max_ms, ms })
    }

    /// The first and the last moment that `range` allows.
    pub(super) fn range_us(&self) -> Result<[Option<u64>; 2], Mistake> {
        let Some(text) = self.get("range") else { return Ok([None, None]) };
        let like = || Mistake::new("range", text, Expected::Like, "100 2500");
        let moment = |word: &str| {
            let (whole, fraction) = word.split_once('.').unwrap_or((word, ""));
            if word == "*" {
                return Ok(None);
            }
            let us: String = fraction.chars().chain("000".chars()).take(3).collect();
            let us: u64 = us.parse().map_err(|_| like())?;
            Ok(Some(number("range", whole, 0, DURATION_US_MAX / 1_000)? * 1_000 + us))
        };
        let [first, last] = text.split_whitespace().collect::<Vec<_>>()[..] else { return Err(like()) };
        match [moment(first)?, moment(last)?] {
            [Some(first), Some(last)] if first > last => Err(like()),
            range => Ok(range),
        }
    }

    /// The name of the attribute that defines the scenario.
    #[must_use]
    pub fn source(&self) -> &'static str {
        ["src", "scenario", "logs"].into_iter().find(|name| self.get(name).is_some()).unwrap_or("do")
    }

    /// The scenario before the script and the controls change it.
    pub(super) fn base(&self, names: &Names, logs: Option<&TypedLogs>) -> Result<Scenario, Mistake> {
        let mut scenario = match &self.scenario {
            Some(_) if self.get("logs").is_some() => {
                return Err(Mistake::new(self.source(), "logs", Expected::Without, self.source()));
            }
            Some(scenario) => scenario.clone(),
            None => self.plain_scenario(names, logs)?,
        };
        if scenario.servers > SERVERS_MAX {
            return Err(self.too_many_servers());
        }
        // Unknown logs (`?`) at the end of `logs` are not drawn, so their servers need no name.
        let drawn = logs.and_then(|logs| logs.known().last()).map_or(scenario.servers, |(at, _)| at as u32 + 1);
        if names.count().is_some_and(|count| count < drawn || count > scenario.servers) {
            let found = self.get("names").unwrap_or_default();
            return Err(Mistake::new("names", found, Expected::NameForEach, &scenario.servers.to_string()));
        }
        for (name, switch) in [
            ("pre-vote", Switch::PreVote),
            ("check-quorum", Switch::CheckQuorum),
            ("lease-reads", Switch::LeaseReads),
            ("no-op", Switch::NoOp),
        ] {
            if let Some(is_on) = self.says(name) {
                switch.set(&mut scenario.options, is_on);
            }
        }
        for name in self.words("without") {
            Switch::parse("without", name)?.set(&mut scenario.options, false);
        }
        Ok(scenario)
    }

    fn plain_scenario(&self, names: &Names, logs: Option<&TypedLogs>) -> Result<Scenario, Mistake> {
        let servers = self
            .get("servers")
            .map_or(Ok(names.count().unwrap_or(5).into()), |text| number("servers", text, 1, SERVERS_MAX.into()))?;
        let seed = self.get("seed").map_or(Ok(1), |text| number("seed", text, 0, EXACT))?;
        let mut scenario = Scenario { servers: servers as u32, seed, ..Scenario::default() };
        scenario.options.noop_on_election = false;
        if let Some(logs) = logs {
            (scenario.servers, scenario.initial) = (logs.rows.len() as u32, Some(logs.initial(None)));
            // If the logs are invalid with the default current term, try the next term: its leader may have replicated
            // old entries without adding any.
            if logs.has_open_terms(names) && World::new(scenario.clone()).is_err() {
                scenario.initial = Some(logs.initial(Some(logs.term(0) + 1)));
            }
        }
        Ok(scenario)
    }

    pub(super) fn too_many_servers(&self) -> Mistake {
        let found = self.get(self.source()).unwrap_or_default();
        Mistake::new(self.source(), found, Expected::FewerServers, &SERVERS_MAX.to_string())
    }
}

fn conflict(one: &str, other: &str) -> bool {
    let excludes = |a: &str, b: &str| CONFLICTS.iter().any(|(name, excluded)| *name == a && excluded.contains(&b));
    one == other || excludes(one, other) || excludes(other, one)
}
