//! "Save as a lesson": turns a run with bookmarks into a lesson in which only the sentences are missing.

use raft_core::Server;
use raft_sim_world::explore::Expression;
use raft_sim_world::internal::{in_order, reaches, server_of};
use raft_sim_world::{Bookmark, Input, Moment, Scenario, TimedInput, World};

use super::document::STEPS_MAX;
use super::judge::{LINKS, class_of};
use super::run::{self, count_before};
use super::scene::{block, check_size, time_text};
use super::{Definition, Lesson, Result, at_most};

/// Writes a lesson with a step per bookmark and the scene inline. `end_us` is the end of the last step.
///
/// # Errors
/// If the run is invalid or exceeds the limits of a lesson.
pub fn draft(scenario: &Scenario, end_us: u64) -> Result<String> {
    check_size(0, scenario)?;
    let mut scene = Scenario { inputs: in_order(&scenario.inputs), ..scenario.clone() };
    let (title, _) = (scene.title.take(), scene.text.take());
    let page = scene.page.get_or_insert_default();
    at_most(0, page.bookmarks.len(), STEPS_MAX, "bookmarks")?;
    let steps = name_steps(std::mem::take(&mut page.bookmarks));
    page.bookmarks = steps.iter().map(|(_, bookmark)| bookmark.clone()).collect();

    let mut run = run::begin(0, &scene)?;
    let mut done = count_before(&scene.inputs, moment_of(&steps[0].1));
    run::advance(0, &mut run, &scene.inputs[..done], moment_of(&steps[0].1))?;
    let (block, mut body) = (block("", &scene, 2)?, String::new());
    // A block omits the first version, as a link does, so the lesson must state it.
    let version = if scene.version == Scenario::FIRST_VERSION { "version: 1\n" } else { "" };
    for (number, (heading, bookmark)) in steps.iter().enumerate() {
        // End at the next whole millisecond, so that inputs at the very end are included.
        let last = Moment { time_us: (end_us.max(bookmark.at_us) / 1_000 + 1).saturating_mul(1_000), events: 0 };
        let (to, to_name) = steps
            .get(number + 1)
            .map_or((last, time_text(last.time_us)), |(_, next)| (moment_of(next), next.name.clone()));
        let (before, inputs) = (run.world().clone(), &scene.inputs[done..count_before(&scene.inputs, to)]);
        run::advance(0, &mut run, inputs, to)?;
        done += inputs.len();
        let mut step = format!(
            "## {}\nat: {}\nto: {to_name}\n[Describe what the learner sees.]\n",
            escape(heading),
            bookmark.name
        );
        step.extend(question(&before, run.world()));
        let task = task(&before, run.world());
        step.extend(task.filter(|task| load(&format!("# Draft\n{version}{step}{task}{block}")).is_ok()));
        body += &format!("{step}then: [Explain what happened.]\n\n");
    }
    let title = escape(title.as_deref().unwrap_or("[Title]"));
    let text = |seeds: &str| {
        format!(
            "# {title}\n{version}minutes: {}\n{seeds}\n<!-- Replace the texts in [brackets]. Check the file with: \
             raft-sim lesson check FILE -->\n\n{body}closing: [Sum up the lesson in one sentence.]\n\n{block}",
            steps.len()
        )
    };
    let lesson = load(&text("")).map_err(|wrong| super::LessonError { line: 0, ..wrong })?;
    Ok(text(if lesson.check_seeds().is_ok() { "" } else { "seeds: 1\n" }))
}

fn load(text: &str) -> Result<Lesson> {
    Lesson::new(Definition::parse(text, &mut |_| Err(String::new()))?)
}

const fn moment_of(bookmark: &Bookmark) -> Moment {
    Moment { time_us: bookmark.at_us, events: bookmark.after_events }
}

/// Sorts the bookmarks into at least one step. Each name becomes a heading, and the bookmark is renamed to `step N`,
/// which is unique and safe in a keyword line.
fn name_steps(mut bookmarks: Vec<Bookmark>) -> Vec<(String, Bookmark)> {
    if bookmarks.is_empty() {
        bookmarks.push(Bookmark { at_us: 0, after_events: 0, name: "[Heading]".into() });
    }
    let mut steps = Vec::new();
    while let Some(first) = (0..bookmarks.len()).min_by_key(|&at| moment_of(&bookmarks[at])) {
        let mut bookmark = bookmarks.remove(first);
        steps.push((std::mem::replace(&mut bookmark.name, format!("step {}", steps.len() + 1)), bookmark));
    }
    steps
}

fn escape(heading: &str) -> String {
    let heading = heading.trim_end_matches(|last: char| last.is_whitespace() || "#\\".contains(last));
    if heading.is_empty() { "[Heading]".into() } else { heading.replace('\\', "\\\\").replace("<!", "<\\!") }
}

/// Drafts a question that asks the student to predict the most important change in the step.
fn question(before: &World, after: &World) -> Option<String> {
    let leadership = |world: &World| world.leader().map(Server::current_term);
    let (topic, claim) = if after.is_stopped() && !before.is_stopped() {
        ("a safety property will be violated", "violated".into())
    } else if leadership(after) > leadership(before) {
        let known = leadership(before).map_or(0, |known| known.0);
        ("a new leader will be elected", format!("any(S: S.leads and S.term > {known})"))
    } else if after.committed() > before.committed() {
        ("a new entry will be committed", format!("committed > {}", before.committed().0))
    } else {
        return None;
    };
    Some(format!("? [Ask whether {topic}.]\n- [Yes.] : {claim}\n- [No.] : not {claim}\njudge: end\n"))
}

/// Drafts a task whose goal is the direct effect of the inputs. Later effects would depend on the student's timing.
fn task(before: &World, after: &World) -> Option<String> {
    let inputs = &after.applied()[before.applied().len()..];
    let (mut actions, mut conditions) = (Vec::new(), Vec::new());
    for TimedInput { input, .. } in inputs {
        let Some(class) = class_of(input) else { continue };
        let server = server_of(input);
        let action = input.kind().replace('_', " ") + &server.map(|server| format!(" {server}")).unwrap_or_default();
        if actions.contains(&action) {
            continue;
        }
        actions.push(action);
        let is_up = |world: &World| world.servers().iter().any(|node| Some(node.id()) == server && node.is_up());
        let effects = match (input, class) {
            (_, LINKS) => changed_links(before, after),
            (_, "hold" | "release") => vec![format!(
                "held_messages = {}",
                after.in_flight().filter(|flight| flight.held_at().is_some()).count()
            )],
            (Input::Crash { server, .. } | Input::Restart { server }, _) if is_up(before) != is_up(after) => {
                vec![format!("{}{server}.up", if is_up(after) { "" } else { "not " })]
            }
            _ => {
                let same =
                    inputs.iter().filter(|timed| timed.input.kind() == class && server_of(&timed.input) == server);
                let server = server.map(|server| format!(", {server}")).unwrap_or_default();
                vec![format!("did('{class}'{server}) >= {}", same.count())]
            }
        };
        for effect in effects {
            let length = conditions.join(" and ").len() + " and ".len() + effect.len();
            if !conditions.contains(&effect) && length <= Expression::CHARS_MAX {
                conditions.push(effect);
            }
        }
    }
    (!conditions.is_empty())
        .then(|| format!("do: [Ask for: {}.]\nuntil: {}\n", actions.join(", "), conditions.join(" and ")))
}

/// A condition for each pair of servers whose link has opened or closed.
fn changed_links(before: &World, after: &World) -> Vec<String> {
    let servers = || before.servers().iter().map(|node| node.id());
    let changed = |from, to| reaches(before, from, to) != reaches(after, from, to);
    let links = servers().flat_map(|from| servers().map(move |to| (from, to)));
    links
        .filter(|&(from, to)| changed(from, to) && (from < to || !changed(to, from)))
        .map(|(from, to)| format!("{}{from}.reaches({to})", if reaches(after, from, to) { "" } else { "not " }))
        .collect()
}
