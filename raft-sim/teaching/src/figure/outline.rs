//! The properties of a figure that do not change over time, and their initial values from the tag's attributes.

use raft_core::{Index, Rule, Term};
use raft_sim_world::{Harm, Scenario};
use serde::Serialize;

use super::SERVERS_MAX;
use super::design::{Hidden, Quorums, Switch};
use super::marks::Mark;
use super::mistake::{Expected, Mistake};
use super::names::Names;
use super::past::Note;
use super::run::Place;
use super::script::Script;
use super::tag::{Controls, Tag, View};
use super::typed_logs::TypedLogs;

/// With more servers, the buttons on the links would overlap.
const SERVERS_MAX_WITH_CUT: u32 = 4;

/// The properties of a figure that do not change over time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Outline {
    /// The view.
    pub view: View,
    /// The controls.
    pub controls: Controls,
    /// Whether the scenario itself disables the rule that the controls switch.
    pub starts_without_rule: bool,
    /// The disabled rules to name in the drawing, except the rule that the controls switch.
    pub without: Vec<Rule>,
    /// Whether the reader can give inputs to the run, such as a crash.
    pub is_live: bool,
    /// Whether the figure's time advances by itself, as in an animation.
    pub moves: bool,
    /// Whether the figure advances its steps or presses its buttons automatically, until the reader uses a control.
    pub autoplay: bool,
    /// The parts of the drawing that are hidden.
    pub hidden: Hidden,
    /// The custom quorum sizes. `None` for Raft's usual majorities.
    pub quorums: Option<Quorums>,
    /// The first moment.
    pub first_us: u64,
    /// The last moment.
    pub last_us: u64,
    /// The steps, in order.
    pub steps: Vec<Step>,
    /// The step that the attribute `step` names, counted from 0.
    pub first_step: Option<usize>,
    /// The steps that are drawn side by side, counted from 0. A figure with controls uses them only when it is drawn as
    /// a static image.
    pub panels: Vec<usize>,
    /// Whether some steps were left out of the default panels for lack of room.
    pub omits_steps: bool,
    /// The name of each possible server, from S1 on.
    pub names: Vec<String>,
    /// The labels of the left and the right quorum of `overlap`, if the tag has them.
    pub labels: Vec<String>,
    /// Warnings about probable slips that do not prevent drawing.
    pub notices: Vec<Mistake>,
    /// The most informative step, which a still picture shows.
    pub telling_step: usize,
    /// The maximum length of any log, over all steps and the end of the run.
    pub columns: u64,
    /// Whether entries are labelled with their terms, because the run starts with entries that have no value.
    pub shows_terms: bool,
    /// Whether the logs have a mark at the leader's nextIndex for each follower.
    pub shows_next_index: bool,
    /// Whether a bar under the cluster shows who leads over time.
    pub shows_timeline: bool,
    /// Whether a sequence shows each server's clock, in place of the messages between servers.
    pub shows_clocks: bool,
    /// Whether the logs show each server's voters, because at some time not every server is a voter.
    pub shows_voters: bool,
    /// The worst damage that a violation has caused by the end of the last run, such as a lost write.
    pub harm: Option<Harm>,
    /// Whether the figure is manual: its script lists every message. A step's time is then just its index.
    pub is_by_hand: bool,
    /// Whether the tag has `logs`.
    pub has_typed_logs: bool,
    /// The number of servers at the start, including those that are not drawn.
    pub servers: u32,
    /// The log index of the first column, from the attribute `first-index`.
    pub first_index: u64,
    /// Whether an entry that has a value is labelled with that value, even if other entries are labelled with terms.
    pub keeps_values: bool,
    /// Whether the logs name the current term of each follower.
    pub shows_own_terms: bool,
    /// The author's notes, from the command `mark`.
    pub marks: Vec<Mark>,
    /// Whether each server has its own commit index in the drawing. Otherwise a single `commit` applies to all rows.
    #[serde(skip)]
    pub(super) has_own_commits: bool,
    /// Whether to draw the matchIndex values that the attribute `logs` gives with `match`.
    #[serde(skip)]
    pub(super) shows_typed_matches: bool,
    #[serde(skip)]
    pub(super) typed: Vec<TypedIndexes>,
}

/// The indexes that a row of `logs` states or implies, and that the simulator's initial state cannot store.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct TypedIndexes {
    pub(super) commit: Index,
    /// The matchIndex that the leader of `leaders_term` has for this server.
    pub(super) matched: Index,
    pub(super) leaders_term: Term,
    /// Whether the row has `match`.
    pub(super) has_match: bool,
}

/// A position of the `steps` slider.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Step {
    /// The step's time.
    pub at_us: u64,
    /// The number of events at the time `at_us` that precede the step.
    pub events: u32,
    /// The name of the bookmark or script step. Empty for a final step that was added to show a violation's harm.
    pub name: String,
    /// The latest notable event since the previous step.
    pub note: Option<Note>,
    #[serde(skip)]
    pub(super) interest: Interest,
}

/// Why a step of a manual figure should get its own panel: the author named it, or it adds entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Interest {
    Words,
    NewEntries,
    Nothing,
}

impl Step {
    pub(super) const fn new((at_us, events): Place, name: String) -> Self {
        Self { at_us, events, name, note: None, interest: Interest::Nothing }
    }

    pub(super) const fn place(&self) -> Place {
        (self.at_us, self.events)
    }
}

impl Outline {
    /// Builds the outline from the attributes alone, before any simulation.
    pub(super) fn of(
        tag: &Tag,
        names: &Names,
        base: &Scenario,
        logs: Option<&TypedLogs>,
        script: &Script,
    ) -> Result<Self, Mistake> {
        let (view, controls, autoplay) = (tag.view()?, tag.controls()?, tag.has("autoplay"));
        check_additions(tag, &controls, base.servers)?;
        if autoplay && !(controls.steps || controls.write || controls.crash_leader || controls.destroy) {
            return Err(Mistake::new("autoplay", "autoplay", Expected::With, "steps, write, crash-leader, destroy"));
        }
        let keeps_values = logs.is_some_and(TypedLogs::has_values);
        let mut notices = tag.notices(base.servers, keeps_values);
        notices.extend(script.steps.iter().filter_map(|step| step.notice.clone()));
        Ok(Self {
            view,
            starts_without_rule: controls.rule.is_some_and(|rule| !rule.is_on(&base.options)),
            without: rules_to_name(tag, base, &controls),
            is_live: controls.are_live(),
            moves: controls.are_live() || autoplay,
            autoplay,
            hidden: tag.hidden()?,
            quorums: tag.quorums(&controls, base.servers)?,
            first_us: 0,
            last_us: 0,
            steps: Vec::new(),
            first_step: None,
            panels: Vec::new(),
            omits_steps: false,
            names: (1..=SERVERS_MAX).map(|number| names.of(number)).collect(),
            labels: tag.labels()?,
            notices,
            telling_step: 0,
            columns: 0,
            shows_terms: false,
            shows_next_index: tag.has("next-index"),
            shows_timeline: tag.has("timeline"),
            shows_clocks: tag.has("clocks"),
            shows_voters: false,
            harm: None,
            is_by_hand: false,
            has_typed_logs: logs.is_some(),
            servers: base.servers,
            first_index: logs.map_or(1, |logs| logs.hidden as u64 + 1),
            keeps_values,
            shows_own_terms: false,
            marks: Vec::new(),
            has_own_commits: logs.is_some_and(TypedLogs::has_own_commits),
            shows_typed_matches: view == View::Logs && tag.says("next-index") != Some(false),
            typed: logs.map_or_else(Vec::new, typed_indexes),
            controls,
        })
    }
}

fn typed_indexes(logs: &TypedLogs) -> Vec<TypedIndexes> {
    let leaders_term = Term(logs.leader().map_or(0, |leader| logs.term(leader)).into());
    let of_row = |at: usize| TypedIndexes {
        commit: Index(logs.rows[at].row.commit.into()),
        matched: Index(logs.match_index(at).into()),
        leaders_term,
        has_match: logs.rows[at].matched.is_some(),
    };
    (0..logs.rows.len()).map(of_row).collect()
}

/// Checks that `next-index`, `timeline`, `clocks` and the control `cut` are compatible with the rest of the tag.
fn check_additions(tag: &Tag, controls: &Controls, servers: u32) -> Result<(), Mistake> {
    for (name, view, written) in [
        ("next-index", View::Logs, "view=\"logs\""),
        ("timeline", View::Cluster, "view=\"cluster\""),
        ("clocks", View::Sequence, "view=\"sequence\""),
    ] {
        if tag.has(name) && tag.view()? != view {
            return Err(Mistake::new(name, name, Expected::With, written));
        }
    }
    if tag.has("timeline") && controls.compare {
        return Err(Mistake::new("timeline", "timeline", Expected::Without, "compare"));
    }
    if controls.cut && servers > SERVERS_MAX_WITH_CUT {
        return Err(Mistake::new("controls", "cut", Expected::FewerServers, &SERVERS_MAX_WITH_CUT.to_string()));
    }
    Ok(())
}

/// The disabled rules to name in the drawing. A figure without a scenario or `logs` names none: it shows a simplified
/// design that the surrounding text explains.
fn rules_to_name(tag: &Tag, base: &Scenario, controls: &Controls) -> Vec<Rule> {
    let is_design = tag.scenario.is_none() && tag.get("logs").is_none();
    let mut rules = if is_design { Vec::new() } else { base.options.rules_off.clone() };
    rules.retain(|&rule| controls.rule != Some(Switch::Rule(rule)));
    rules
}
