//! The parts of the page that each step shows. The expected values were derived from the lessons' texts.

use std::fs;

use raft_sim::lesson::{Definition, Lesson, StepPicture};

use super::{example, load, on, scene, text, write};

fn pictures(lesson: &Lesson) -> Vec<StepPicture> {
    (0..).map_while(|step| lesson.plan(step).ok()).map(|plan| plan.picture).collect()
}

fn shipped(name: &str) -> Vec<StepPicture> {
    let folder = format!("{}/../lessons/{name}", env!("CARGO_MANIFEST_DIR"));
    let read = |file: &str| fs::read_to_string(format!("{folder}/{file}")).map_err(|error| error.to_string());
    let text = read(&format!("{name}.lesson.md")).unwrap();
    pictures(&Lesson::new(Definition::parse(&text, &mut |file| read(file)).unwrap()).unwrap())
}

fn subjects(pictures: &[StepPicture]) -> String {
    let name = |picture: &StepPicture| match (picture.ring, picture.logs) {
        (true, true) => "both",
        (true, false) => "ring",
        (false, true) => "logs",
        (false, false) => "nothing",
    };
    pictures.iter().map(name).collect::<Vec<_>>().join(" ")
}

/// The numbers of the steps of a shipped lesson that show a given part of the page.
fn steps_with(name: &str, part: fn(&StepPicture) -> bool) -> Vec<usize> {
    (1..).zip(shipped(name)).filter(|(_, picture)| part(picture)).map(|(number, _)| number).collect()
}

#[test]
fn a_step_shows_the_ring_or_the_logs_or_both() {
    let expected = [
        ("one-order", "both both both both both both"),
        ("counting-copies", "logs logs logs both both"),
        ("who-knows-first", "both both both both"),
        ("terms", "ring ring ring ring"),
        ("two-of-five", "ring ring ring ring ring ring"),
        ("split-vote", "ring ring ring ring ring"),
        ("log-matching", "logs logs logs logs both"),
        ("longer-is-not-newer", "logs both both logs both"),
        ("figure-7", "logs logs logs logs logs both both"),
        ("late-message", "both both both both both"),
        ("snapshot", "both logs both both both"),
        ("safe-to-apply", "logs logs both both logs"),
        ("figure-8", "both both both logs logs both both logs both both"),
        ("deposed-leader", "both both both both"),
        ("partition", "ring ring both both"),
        ("lying-disk", "both both both ring both both"),
    ];
    let found = expected.map(|(name, _)| (name, subjects(&shipped(name))));
    assert_eq!(found, expected.map(|(name, subjects)| (name, subjects.to_owned())));
}

#[test]
fn terms_and_timers_stay_from_the_first_step_that_uses_them() {
    assert!(steps_with("one-order", |picture| picture.terms || picture.timers).is_empty());
    assert_eq!(steps_with("who-knows-first", |picture| picture.terms), [4]);
    assert_eq!(steps_with("counting-copies", |picture| picture.terms), [1, 2, 3, 4, 5]);
    assert_eq!(steps_with("partition", |picture| picture.terms), [2, 3, 4]);
    assert_eq!(steps_with("split-vote", |picture| picture.timers), [4, 5]);
    assert!(steps_with("figure-8", |picture| picture.timers).is_empty());
    assert!(shipped("pre-vote")[0].timers, "its timers run out by themselves");
}

#[test]
fn values_counts_and_progress_show_only_in_their_steps() {
    assert_eq!(steps_with("one-order", |picture| picture.values), [5, 6]);
    assert_eq!(steps_with("who-knows-first", |picture| picture.values), [3]);
    assert_eq!(steps_with("partition", |picture| picture.results), [3, 4]);
    assert_eq!(steps_with("counting-copies", |picture| picture.counts), [3, 4]);
    assert_eq!(steps_with("longer-is-not-newer", |picture| picture.commands), [2, 4]);
    assert_eq!(steps_with("figure-7", |picture| picture.replaced), [3, 5]);
    assert_eq!(steps_with("figure-7", |picture| picture.next_index), [2]);
    assert_eq!(steps_with("who-knows-first", |picture| picture.match_index), [2]);
    assert!(steps_with("who-knows-first", |picture| picture.next_index).is_empty());
}

#[test]
fn a_file_without_views_gets_its_pictures_from_its_run() {
    assert_eq!(subjects(&pictures(&load(&example()).unwrap())), "ring ring");
    let steps = "at: 100 ms\ndo: Schreibe.\nuntil: S1.last = 1\nto: 300 ms\n\
                 ## Wähle\ndo: Wähle den Eintrag.\npick: entry where I = 1\n\
                 ## Absturz\nat: 400 ms\ndo: Stoppe S1.\nuntil: not S1.up\n\
                 ## Nur Text\nDer Eintrag bleibt.";
    let lesson = load(&text(steps, &scene(&[write(100), on(400, "crash", 1)]))).unwrap();
    assert_eq!(subjects(&pictures(&lesson)), "both logs ring both");
}

#[test]
fn the_no_op_of_an_election_does_not_show_the_logs() {
    let mut scene = scene(&[on(100, "crash", 1), on(200, "time_out", 2), on(600, "restart", 1)]);
    scene["options"]["noop_on_election"] = true.into();
    scene["initial"]["servers"][0]["term"] = 2.into();
    let steps = "S1 leads term 2.\n\
                 ## Election\nat: 100 ms\ndo: Elect S2.\nuntil: S2.leads\n\
                 ## Return\nat: 600 ms\ndo: Restart S1.\nuntil: S1.up";
    let pictures = pictures(&load(&text(steps, &scene)).unwrap());
    assert_eq!(subjects(&pictures), "ring ring ring");
    assert!(pictures[0].terms, "the scene sets a term above 1");
}

#[test]
fn a_step_of_only_text_shows_logs_that_differ_without_the_ring() {
    let mut scene = scene(&[]);
    scene["initial"]["servers"] = serde_json::json!([{"server": 1, "log": [1, 1]}, {"server": 2, "log": [1]}]);
    assert_eq!(subjects(&pictures(&load(&text("S1 has the longest log.", &scene)).unwrap())), "logs");
}
