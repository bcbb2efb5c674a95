//! Checks the claims that the essays make about their figures. essay/README.md describes the syntax of claims.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use raft_core::{RoleName, ServerId};
use raft_sim::HarmKind;
use raft_sim::figure::{Action, Block, Cell, Election, Figure, Picture, ServerPicture, Tag};

/// Each essay's file name, and the allowed range for its number of figures.
pub(crate) const ESSAYS: [(&str, RangeInclusive<usize>); 2] =
    [("invent-raft", 25..=32), ("keep-raft-running", 20..=26)];

/// A `<raft-figure>` or a `raft` block in an essay, with the claims in the HTML comment after it.
pub(crate) struct Written {
    pub(crate) line: usize,
    /// The caption, and the names of the steps.
    pub(crate) words: String,
    /// The paragraphs before and after the figure.
    pub(crate) neighbours: [String; 2],
    attributes: Vec<(String, String)>,
    /// Each claim is a pair: the reader's actions, and the facts that the figure must then show.
    claims: Vec<(String, String)>,
}

pub(crate) fn essay(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../essay/{name}.md", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn attributes(mut text: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    while !text.trim_start().starts_with('>') {
        text = text.trim_start();
        let (name, rest) = text.split_at(text.find(['=', ' ', '\n', '>']).unwrap());
        let (value, rest) = rest.strip_prefix("=\"").map_or(("", rest), |quoted| quoted.split_once('"').unwrap());
        found.push((name.to_owned(), value.to_owned()));
        text = rest;
    }
    found
}

pub(crate) fn figures(text: &str) -> Vec<Written> {
    let written = |(at, start): (usize, &str)| {
        let rest = &text[at + start.len()..];
        let is_block = start.contains('`');
        let (inner, after) = rest.split_once(if is_block { "```" } else { "</raft-figure>" }).unwrap();
        let attributes = if is_block { Block::parse(inner).unwrap().attributes } else { attributes(inner) };
        let comment =
            after.trim_start().strip_prefix("<!--").map_or("", |comment| comment.split_once("-->").unwrap().0);
        let claims = comment.lines().filter(|line| !line.is_empty()).map(|line| line.split_once(": ").unwrap());
        let claims = claims.map(|(actions, facts)| (actions.to_owned(), facts.to_owned())).collect();
        let value = |name| attributes.iter().find(|(known, _)| known == name).map_or("", |(_, value)| value);
        let children = if is_block { "" } else { inner.split_once(">\n").unwrap().1 };
        let steps = value("do").split([';', '\n']).filter_map(|step| Some(step.split_once([':', '：'])?.1));
        let words = [value("caption"), children].into_iter().chain(steps).collect::<Vec<_>>().join("|");
        let is_text = |paragraph: &&str| !paragraph.is_empty() && !paragraph.starts_with("<!--");
        let neighbours = [text[..at].rsplit("\n\n").next(), after.split("\n\n").find(is_text)];
        let neighbours = neighbours.map(|paragraph| paragraph.unwrap_or_default().to_owned());
        Written { line: text[..at].lines().count() + 2, words, neighbours, attributes, claims }
    };
    text.match_indices("\n<raft-figure").chain(text.match_indices("\n```raft\n")).map(written).collect()
}

fn figures_of_all_essays() -> impl Iterator<Item = (&'static str, Written)> {
    ESSAYS.into_iter().flat_map(|(file, expected)| {
        let all = figures(&essay(file));
        assert!(expected.contains(&all.len()), "{file} has {} figures", all.len());
        all.into_iter().map(move |written| (file, written))
    })
}

pub(crate) fn tag_of(written: &Written) -> Tag {
    let mut tag = Tag::default();
    tag.attributes.clone_from(&written.attributes);
    tag
}

pub(crate) fn open(tag: &Tag) -> Figure {
    Figure::new(tag).unwrap_or_else(|mistake| panic!("{mistake:?} in {:?}", tag.attributes))
}

/// Applies the reader's actions to a figure. Returns the figure, and the index of the run that it shows.
fn after_actions(written: &Written, actions: &str) -> (Figure, usize) {
    let actions = actions.split(", ").map(|action| action.split_once(' ').unwrap_or((action, "")));
    let mut tag = tag_of(written);
    for (word, value) in actions.clone() {
        match word {
            "pre-vote" | "seed" | "write-quorum" | "election-quorum" => {
                tag.attributes.insert(0, (word.to_owned(), value.to_owned()))
            }
            "reveal" => tag.attributes.retain(|(name, _)| name != "hide"),
            "timeout" => tag.timeout_ms = Some(value.parse().unwrap()),
            _ => {}
        }
    }
    let mut figure = open(&tag);
    let mut run = usize::from(figure.outline().starts_without_rule);
    for (word, value) in actions {
        let number = || value.trim_start_matches('S').parse::<u32>().unwrap();
        match word {
            "pre-vote" | "seed" | "write-quorum" | "election-quorum" | "timeout" | "reveal" | "start" => {}
            "on" | "off" => run = usize::from(word == "off"),
            "step" => figure.go_to_step(number() as usize - 1),
            "end" => figure.go_to(u64::MAX),
            "still" => drop(figure.go_to_telling_moment()),
            "settle" => figure.settle(),
            "wait" => figure.go_to(figure.moment().at_us + u64::from(number()) * 1_000),
            "write" => figure.act(Action::Write),
            "destroy" => figure.act(Action::Destroy),
            "crash-leader" => figure.act(Action::CrashLeader),
            "tap" => figure.act(Action::Toggle(ServerId(number()))),
            "link" => {
                let (one, other) = value.split_once(' ').unwrap();
                let [one, other] = [one, other].map(|name| ServerId(name[1..].parse().unwrap()));
                figure.act(Action::ToggleLink(one, other));
            }
            "wall" => figure.act(Action::Wall(number() as usize)),
            _ => panic!("line {}: unknown action {word}", written.line),
        }
    }
    (figure, run)
}

fn list(items: impl Iterator<Item = String>) -> String {
    Some(items.collect::<Vec<_>>().join(" ")).filter(|text| !text.is_empty()).unwrap_or_else(|| "none".to_owned())
}

fn harm(picture: &Picture) -> String {
    match (picture.harm.as_ref().map(|harm| &harm.kind), &picture.lost) {
        (Some(HarmKind::LostWrite { command, .. }), _) | (None, Some(command)) => format!("lost {command}"),
        (Some(HarmKind::StaleRead { .. }), _) => "stale read".to_owned(),
        (Some(HarmKind::AppliedTwice { command, .. }), _) => format!("twice {command}"),
        (Some(HarmKind::DifferentCommands { index, .. }), _) => format!("differ at {}", index.0),
        (Some(HarmKind::TwoLeaders { .. }), _) => "two leaders".to_owned(),
        (Some(other), _) => format!("{other:?}"),
        (None, None) => list(picture.violated.iter().map(|property| property.name().to_owned())),
    }
}

/// The actual value of the fact that a claim calls `name`, such as `leaders`.
fn observed(figure: &Figure, picture: &Picture, name: &str) -> String {
    let servers = || picture.servers.iter();
    let those =
        |holds: fn(&ServerPicture) -> bool| list(servers().filter(|one| holds(one)).map(|one| one.id.to_string()));
    let cell = |cell: &Cell| {
        let text = if cell.text.is_empty() { cell.term.0.to_string() } else { cell.text.clone() };
        if cell.committed_in_cluster { text } else { format!("({text})") }
    };
    let winner = |election: &Election| election.winner.map_or("nobody".to_owned(), |winner| winner.to_string());
    let named = |name: &str| servers().find(|server| server.id.to_string() == name).unwrap();
    if let Some(server) = name.strip_prefix("snapshot of ") {
        return list(named(server).snapshot_state.iter().cloned());
    }
    let timeline = || picture.timeline.as_ref().unwrap();
    let leaders_in_turn = || timeline().periods.iter().filter_map(|period| period.leader);
    match name {
        "led" => list(leaders_in_turn().map(|(server, _)| server.to_string())),
        "leaderships" => leaders_in_turn().count().to_string(),
        "leaderless" => (timeline().leaderless_us / 1_000).to_string(),
        "leases" => those(|server| server.lease_us > Some(0)),
        "snapshots" => list(servers().map(|server| server.snapshot.0.to_string())),
        "solid" => list(servers().map(|server| server.log.iter().filter(|cell| cell.known).count().to_string())),
        "voters" => list(servers().map(|server| server.voters.clone())),
        "harm" => harm(picture),
        "told" => list(picture.acknowledged.iter().cloned()),
        "answer" => list(picture.request.iter().filter_map(|request| request.answer.clone())),
        "leaders" => those(|server| server.role == Some(RoleName::Leader)),
        "could win" => those(|server| server.could_overwrite),
        "struck out" => those(|server| server.log.iter().any(|cell| cell.lost)),
        "timers" => those(|server| server.timer.is_some()),
        "terms" => list(servers().map(|server| server.term.0.to_string())),
        "next" => list(servers().filter_map(|server| server.next_index).map(|index| index.0.to_string())),
        "winners" => list(picture.elections.iter().map(winner)),
        "shared" => figure.outline().quorums.unwrap().shared.to_string(),
        _ => list(named(name).log.iter().map(cell)),
    }
}

/// Expands actions that start with `seeds 10` into one list of actions for each seed from 1 to 10.
fn with_each_seed(actions: &str) -> Vec<String> {
    let Some(rest) = actions.strip_prefix("seeds ") else { return vec![actions.to_owned()] };
    let (count, rest) = rest.split_once(", ").unwrap();
    (1..=count.parse().unwrap()).map(|seed: u32| format!("seed {seed}, {rest}")).collect()
}

fn agrees(found: &str, claimed: &str) -> bool {
    let number = |text: &str| text.parse::<u64>().unwrap();
    claimed.strip_prefix("at least ").map_or(found == claimed, |least| number(found) >= number(least))
}

#[test]
fn every_claim_holds_on_its_figure() {
    let mut wrong = Vec::new();
    for (file, written) in figures_of_all_essays() {
        for (actions, facts) in &written.claims {
            for actions in with_each_seed(actions) {
                let (figure, run) = after_actions(&written, &actions);
                let picture = &figure.moment().pictures[run];
                for (name, claimed) in facts.split("; ").map(|fact| fact.split_once(" = ").unwrap()) {
                    let found = observed(&figure, picture, name);
                    if !agrees(&found, claimed) {
                        wrong.push(format!("{file}:{}, {actions}: {name} = {found}, not {claimed}", written.line));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The actions that move a control to its extreme positions.
fn ends(control: &str, servers: usize) -> Vec<String> {
    let (name, value) = control.split_once(':').unwrap_or((control, ""));
    match name {
        "steps" => vec!["step 1".to_owned(), "end".to_owned()],
        "time" => vec!["start".to_owned(), "end".to_owned()],
        "rule" | "compare" => vec!["on".to_owned(), "off".to_owned()],
        "timeout" => value.split("..").map(|ms| format!("timeout {ms}")).collect(),
        "write-quorum" | "election-quorum" => vec![format!("{name} 1"), format!("{name} {servers}")],
        "wall" => vec!["wall 0".to_owned(), format!("wall {servers}")],
        "cut" => vec!["link S1 S3".to_owned()],
        "crash" => vec!["tap S1".to_owned()],
        _ => vec![name.to_owned()],
    }
}

#[test]
fn every_figure_has_at_most_two_controls_and_claims_at_their_ends() {
    for (file, written) in figures_of_all_essays() {
        let servers = open(&tag_of(&written)).moment().pictures[0].servers.len();
        let controls = written.attributes.iter().filter(|(name, _)| name == "controls");
        let controls: Vec<_> = controls.flat_map(|(_, words)| words.split(' ')).collect();
        let actions: BTreeSet<_> = written.claims.iter().flat_map(|(actions, _)| actions.split(", ")).collect();
        assert!(controls.len() <= 2 && !actions.is_empty(), "{file}:{}", written.line);
        for end in controls.iter().flat_map(|control| ends(control, servers)) {
            assert!(actions.contains(end.as_str()), "{file}:{}: no claim after `{end}`", written.line);
        }
    }
}

#[test]
fn the_translation_has_the_same_figures_and_rules() {
    let without_words = |(name, value): (String, String)| {
        let value = if matches!(&*name, "caption" | "labels") { "" } else { &value };
        let steps = value
            .split([';', '\n'])
            .filter(|step| !step.trim().is_empty())
            .map(|step| step.split_once(": ").map_or(step, |(commands, _)| commands).trim());
        format!("{name}={}", steps.collect::<Vec<_>>().join("; "))
    };
    let outline = |file: &str, rule: &str| {
        let text = essay(file);
        let rules: Vec<_> = (1..).zip(text.lines()).filter(|(_, line)| line.starts_with(rule)).collect();
        let described = |written: Written| {
            let rules_before = rules.iter().filter(|(line, _)| *line < written.line).count();
            (rules_before, written.attributes.into_iter().map(without_words).collect::<Vec<_>>())
        };
        (rules.len(), figures(&text).into_iter().map(described).collect::<Vec<_>>())
    };
    for (file, _) in ESSAYS {
        assert_eq!(outline(&format!("{file}.zh-Hans"), "> **规则 "), outline(file, "> **Rule "));
    }
}
