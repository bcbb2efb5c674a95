//! Builds the scenarios of a tag, and runs them once to find the figure's steps and its end.

use raft_core::{Index, Payload, Server};
use raft_sim_world::{InitialMembers, Node, Scenario, Severity, World};

use super::command::Command;
use super::commits::log_of;
use super::design::Switch;
use super::marks::{pin_marks, place_marks};
use super::mistake::{Expected, Mistake};
use super::names::Names;
use super::outline::{Outline, Step};
use super::panels::choose_steps;
use super::perform::{has_held_timers, is_quiet, perform};
use super::picture::{could_overwrite, longest_log};
use super::run::{EVENTS_MAX, Run, after, is_settled, world_of};
use super::script::{self, Script, ScriptStep};
use super::tag::{Controls, Tag, View};
use super::typed_logs::TypedLogs;
use super::{DURATION_US_MAX, SERVERS_MAX, too_long};

/// A timeout that never runs out within a figure.
const HELD_US: u64 = 600_000_000;
/// How long a run continues after its last input or election.
const TAIL_US: u64 = 200_000;
/// How long a run may continue after a violation, to reach the harm that follows, such as a lost write.
const HARM_WITHIN_US: u64 = 2_000_000;
/// A run without a script waits for a leader for at most this number of maximum election timeouts.
const TIMEOUTS_MAX: u64 = 12;

/// Builds the outline of a simulated figure, and the scenarios of its runs.
pub(super) fn plan(
    tag: &Tag,
    names: &Names,
    base: Scenario,
    logs: Option<&TypedLogs>,
    written: &Script,
) -> Result<(Outline, Vec<Scenario>), Mistake> {
    let mut outline = Outline::of(tag, names, &base, logs, written)?;
    let (view, controls, quorums, is_live) = (outline.view, outline.controls.clone(), outline.quorums, outline.is_live);
    let contradiction = logs.and_then(|logs| logs.contradiction(names));
    if let Some(mistake) = contradiction.clone() {
        // Impossible logs are an error if the tag uses entry values or `mark`. Otherwise they only get a warning, so
        // that figures that are already published keep working.
        if outline.keeps_values || !written.marks.is_empty() {
            return Err(mistake);
        }
        outline.notices.push(names.reword(mistake));
    }
    let world = |scenario: &Scenario| {
        world_of(scenario, quorums).map_err(|error| {
            let in_row = contradiction.clone().or_else(|| logs?.mistake_in_row(names, &error));
            in_row.unwrap_or_else(|| Mistake::of_field(tag.source(), &error))
        })
    };
    let script = steps_to_play(tag, written, &base, &controls)?;
    let has_initial_state = base.initial.is_some();
    let scenarios = scenarios(tag, base, script.as_deref(), &controls, &world)?;
    let mut runs = scenarios.iter().map(|scenario| world(scenario).map(Run::new)).collect::<Result<Vec<_>, _>>()?;
    if has_held_timers(&runs[0].world) && (controls.cause_elections() || view == View::Timers) {
        let found = tag.get(tag.source()).unwrap_or_default();
        return Err(Mistake::new(tag.source(), found, Expected::RunningTimers, ""));
    }

    let mut steps = steps_of(&scenarios[0]);
    let ends_us: Vec<u64> = steps.iter().filter(|_| !written.steps.is_empty()).map(|step| step.at_us).collect();
    let [from, until] = tag.range_us()?;
    let start_us = steps.first().filter(|_| script.is_some()).map_or(0, |step| step.at_us);
    let first_us = from.unwrap_or(start_us).min(until.unwrap_or(u64::MAX));
    let last_us = until.unwrap_or_else(|| end_us(&scenarios[0], &runs, script.is_some(), view)).max(first_us);
    if last_us > DURATION_US_MAX {
        return Err(too_long_a_run(tag));
    }
    steps.retain(|step| (first_us..=last_us).contains(&step.at_us));
    for run in &mut runs {
        run.start_at(first_us);
    }

    let is_blank = (first_us == 0 && !has_initial_state) || (view == View::Logs && longest_log(&runs[0].world) == 0);
    let starts_blank = is_blank && script.is_some() && steps.first().is_some_and(|step| step.name == "start");
    // `start` hides everything before it, so as the last step it leaves a sequence diagram empty.
    if let Some([_, .., last]) = script.as_deref()
        && last.only() == Some(&Command::Start)
        && view == View::Sequence
        && first_us == last_us
        && !is_live
    {
        outline.notices.push(last.locate(Mistake::new("do", "start", Expected::Like, "start; write x=1")));
    }
    let is_film = view == View::Cluster || controls.time || (view == View::Logs && script.is_none());
    let has_no_op = |node| log_of(node).iter_from(Index::ZERO).any(|(_, _, payload)| *payload == Payload::Noop);
    outline.shows_terms =
        !outline.keeps_values && scenarios[0].initial.is_some() && runs[0].world.servers().iter().any(has_no_op);
    outline.moves |= is_film && !controls.steps && first_us < last_us;
    (outline.first_us, outline.last_us, outline.steps) = (first_us, last_us, steps);
    complete_outline(tag, &mut outline, runs, until.is_none())?;
    if is_live && until.is_none() {
        outline.last_us = DURATION_US_MAX.max(first_us);
    }
    if outline.steps.is_empty() && outline.controls.steps {
        return Err(Mistake::new("controls", "steps", Expected::Steps, ""));
    }
    place_marks(written, &ends_us, &mut outline)?;
    choose_steps(tag, &mut outline, starts_blank)?;
    if written.has_only_marks() {
        pin_marks(&mut outline);
    }
    Ok((outline, scenarios))
}

/// The steps to run: the tag's script, or else an implied one. With `logs`, the implied script only shows the logs.
/// With interactive controls and no scenario, it elects a leader, because the reader's inputs need one.
fn steps_to_play(
    tag: &Tag,
    written: &Script,
    base: &Scenario,
    controls: &Controls,
) -> Result<Option<Vec<ScriptStep>>, Mistake> {
    if tag.get("do").is_some() && !written.has_only_marks() {
        return Ok(Some(written.steps.clone()));
    }
    let has_only_controls = controls.are_live() && tag.scenario.is_none();
    let implied = tag.get("logs").map(|_| "start").or(has_only_controls.then_some("elect S1; start"));
    implied.map(|text| Ok(script::parse(text, &Names::default(), base.servers)?.steps)).transpose()
}

/// Builds one scenario, or two if a control switches a rule: with the rule, and without it.
fn scenarios(
    tag: &Tag,
    mut base: Scenario,
    script: Option<&[ScriptStep]>,
    controls: &Controls,
    world: &dyn Fn(&Scenario) -> Result<World, Mistake>,
) -> Result<Vec<Scenario>, Mistake> {
    let mut script = script;
    if let Some(steps) = &mut script {
        let waits = steps.iter().any(|step| matches!(step.only(), Some(Command::Wait { .. })));
        // These options have an effect only after an election timeout has passed, so they need running timers.
        let is_about_timers = matches!(
            controls.rule,
            Some(Switch::PreVote | Switch::CheckQuorum | Switch::LeaseReads | Switch::StickyLeader)
        ) || tag.has("lease-reads");
        let needs_timers = waits || is_about_timers || controls.are_live() || tag.view()? == View::Timers;
        prepare_for_script(&mut base, steps, controls.cause_elections() || (needs_timers && !tag.hidden()?.timers));
    }
    if let Some(timeout) = controls.timeout {
        // Use the slider's timeouts, even if the timers were stopped above. Two heartbeats fit into the shortest one.
        base.options.election_timeout_us_min = timeout.min_ms * 1_000;
        base.options.election_timeout_us_max = timeout.ms * 1_000;
        base.options.heartbeat_us = timeout.min_ms * 500;
    }
    let variant = |rule: Switch, is_on: bool| {
        let mut scenario = base.clone();
        rule.set(&mut scenario.options, is_on);
        scenario
    };
    let scenarios =
        controls.rule.map_or_else(|| vec![base.clone()], |rule| vec![variant(rule, true), variant(rule, false)]);
    let Some(script) = script else { return Ok(scenarios) };
    let mut worlds = scenarios.iter().map(world).collect::<Result<Vec<_>, _>>()?;
    for world in &mut worlds {
        world.observe(false);
        world.continue_after_violation();
    }
    perform(script, worlds)
}

/// Clears the scenario's inputs for a script, and stops the timers unless `needs_timers`. If the script starts with
/// `members`, that step becomes the initial configuration and is removed from the script.
fn prepare_for_script(scenario: &mut Scenario, script: &mut &[ScriptStep], needs_timers: bool) {
    let (usual, options) = (Scenario::default().options, &mut scenario.options);
    (options.election_timeout_us_min, options.election_timeout_us_max, options.heartbeat_us) = if needs_timers {
        (usual.election_timeout_us_min, usual.election_timeout_us_max, usual.heartbeat_us)
    } else {
        (HELD_US, 2 * HELD_US, HELD_US / 2)
    };
    options.clients = 0;
    scenario.inputs.clear();
    if let Some(Command::Members(voters)) = script.first().and_then(ScriptStep::only)
        && scenario.initial.is_none()
    {
        let members = InitialMembers { voters: voters.clone(), ..InitialMembers::default() };
        scenario.initial.get_or_insert_default().configuration = Some(members);
        *script = &script[1..];
    }
}

fn steps_of(scenario: &Scenario) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for bookmark in scenario.page.iter().flat_map(|page| &page.bookmarks) {
        let step = Step::new((bookmark.at_us, bookmark.after_events), bookmark.name.clone());
        steps.insert(steps.partition_point(|earlier| earlier.place() <= step.place()), step);
    }
    steps
}

/// The end of a run whose tag has no `range`.
fn end_us(scenario: &Scenario, runs: &[Run], is_scripted: bool, view: View) -> u64 {
    let bookmarks = scenario.page.iter().flat_map(|page| &page.bookmarks).map(|bookmark| bookmark.at_us);
    let planned_us = scenario.inputs.iter().map(|timed| timed.at_us).chain(bookmarks).max();
    let election_within_us = (TIMEOUTS_MAX * scenario.options.election_timeout_us_max).min(DURATION_US_MAX / 2);
    let end = |run: &Run| match (planned_us, view) {
        (Some(us), View::Timers) if us <= DURATION_US_MAX => {
            let is_over = |world: &World| world.now().0 >= us && is_settled(world);
            run.time_when(us + election_within_us, &is_over)
        }
        (Some(us), _) if is_scripted => us,
        (Some(us), _) => us + TAIL_US,
        (None, _) if has_held_timers(&run.world) => run.time_when(TAIL_US, &is_quiet),
        (None, View::Timers | View::Sequence) => run.time_when(election_within_us, &is_settled),
        (None, _) => run.time_when(election_within_us, &is_settled) + TAIL_US,
    };
    runs.iter().map(end).max().unwrap_or(0)
}

/// Reports that the run is too long, blaming the attribute of the tag that determines its length.
fn too_long_a_run(tag: &Tag) -> Mistake {
    let written = ["range", "do", tag.source(), "controls"].into_iter().find_map(|name| Some((name, tag.get(name)?)));
    let (attribute, found) = written.unwrap_or(("range", ""));
    too_long(attribute, found)
}

/// Runs to the end, and fills in the outline's columns, notes, harm and most informative step. With `may_extend`, a run
/// continues after a violation until the harm appears.
fn complete_outline(tag: &Tag, outline: &mut Outline, mut runs: Vec<Run>, may_extend: bool) -> Result<(), Mistake> {
    let (mut previous_us, mut danger) = (None, None);
    let differed_at_first = logs_differ(&runs[0].world);
    for (at, step) in outline.steps.iter_mut().enumerate() {
        for run in &mut runs {
            run.go_to(step.place());
            outline.columns = outline.columns.max(longest_log(&run.world));
        }
        let Run { world, past } = &runs[0];
        step.note = past.notes.last().filter(|note| Some(note.at_us.0) > previous_us).copied();
        previous_us = Some(step.at_us);
        let threat = world.servers().iter().position(|node| could_overwrite(world, node));
        danger = danger.or(threat.map(|server| (at, server)));
    }
    for run in &mut runs {
        run.go_to(after(outline.last_us));
        if may_extend && run.world.violation().is_some() {
            let has_reached_client =
                |world: &World| world.harm().is_some_and(|harm| harm.severity() == Severity::Client);
            let ahead = run.look_ahead(HARM_WITHIN_US, &has_reached_client);
            outline.last_us = outline.last_us.max(ahead.as_ref().and_then(World::harm).map_or(0, |harm| harm.at.0));
            run.go_to(after(outline.last_us));
        }
        if run.world.events() > EVENTS_MAX {
            return Err(too_long_a_run(tag));
        }
        if run.world.servers().len() > SERVERS_MAX as usize {
            return Err(tag.too_many_servers());
        }
        outline.columns = outline.columns.max(longest_log(&run.world));
        outline.shows_voters |= run.past.has_non_voters;
        outline.harm = run.world.harm().cloned();
    }
    if let Some((harm, last)) = outline.harm.as_ref().zip(outline.steps.last())
        && harm.at.0 >= last.at_us
    {
        outline.steps.push(Step::new(after(outline.last_us), String::new()));
    }
    let last_step = outline.steps.len().saturating_sub(1);
    // A figure that is not animated shows one step. If the logs were repaired, prefer the first, where they differ.
    let before_repair = (differed_at_first && !runs.iter().any(|run| logs_differ(&run.world))).then_some(0);
    // Above all, prefer the step at which a server could be elected and overwrite an entry. If in the end that server
    // is not the leader and can no longer do so, take the last step instead (P Fig. 8 (e)).
    let world = &runs[0].world;
    let has_passed = |node: &Node| !could_overwrite(world, node) && !node.server().is_some_and(Server::is_leader);
    let danger = danger.map(|(step, server)| if has_passed(&world.servers()[server]) { last_step } else { step });
    let is_about_logs = outline.harm.is_none() && outline.view == View::Logs;
    outline.telling_step = danger.or(before_repair).filter(|_| is_about_logs).unwrap_or(last_step);
    Ok(())
}

fn logs_differ(world: &World) -> bool {
    world.servers().windows(2).any(|pair| log_of(&pair[0]).last() != log_of(&pair[1]).last())
}
