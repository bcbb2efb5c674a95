//! Compares figures with their traces, for random scripts and all scenes, at each step and at random moments.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::random::draw_between;
use raft_core::{ServerId, Time};
use raft_sim::figure::{Figure, Tag};
use raft_sim::{Input, Scenario, scenes};

use super::facts::Facts;
use super::statements::{OF_LOGS, OF_SEQUENCE};

/// Templates of steps: `@` is a server, `*` a set of servers, `%` a digit, and `~` a short time.
const STEPS: &str = "elect @; elect @ @; timeout *; write x=%; write y=%; write x=% at @; read x; read x at @; \
    write x=1, write x=1, write y=%, write x=%, read x, write z=%; write x=%, wait ~, crash @; \
    send x+=%, wait ~; send x+=%, wait ~, crash @; send x+=%, wait ~, cut @; heartbeat, wait 600; wait 300; \
    crash @; restart @; restart @; cut @; cut @ @; partition *; heal; heal; slow @; heartbeat; snapshot @; \
    members *; members *; members *, wait ~, crash @; transfer @; transfer @, write x=%; start";

/// Extra templates for seeds from [`MORE_STEPS_FROM`] on. Lower seeds omit them, so that their scripts stay the same.
const MORE_STEPS: &str =
    "learner @; learner @; clock @ 95; heartbeat, hold @ to @; write x=%, hold @ to @; release; release";
const MORE_STEPS_FROM: u64 = 2_500;

struct Dice {
    seed: u64,
    draws: u64,
}

impl Dice {
    fn roll(&mut self, min: u64, max: u64) -> u64 {
        self.draws += 1;
        draw_between(min, max, &[self.seed, self.draws])
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.roll(1, count) == 1
    }

    fn fill(&mut self, pattern: &str, servers: u64) -> String {
        let word = |sign| match sign {
            '@' => format!("S{}", self.roll(1, servers)),
            '*' => (1..=servers).filter(|_| !self.one_in(3)).map(|id| format!("S{id}")).collect::<Vec<_>>().join(" "),
            '%' => self.roll(1, 9).to_string(),
            '~' => self.roll(1, 120).to_string(),
            _ => sign.to_string(),
        };
        pattern.chars().map(word).collect()
    }
}

fn with(tag: &Tag, name: &str, value: &str) -> Tag {
    let mut tag = tag.clone();
    tag.attributes.push((name.to_owned(), value.to_owned()));
    tag
}

fn tag_of(scenario: Scenario) -> Tag {
    let mut tag = Tag::new(&[("src", "run.json")]);
    tag.scenario = Some(scenario);
    tag
}

/// A tag with a script of random steps. Steps that the figure rejects are left out.
fn random_tag(dice: &mut Dice) -> Tag {
    let servers = if dice.one_in(8) { dice.roll(1, 7) } else { dice.roll(3, 5) };
    let mut tag = Tag::new(&[("servers", &servers.to_string()), ("seed", &dice.seed.to_string())]);
    for option in ["pre-vote", "check-quorum", "no-op"].into_iter().filter(|_| dice.one_in(4)) {
        tag = with(&tag, option, "");
    }
    let openings = [
        "elect S1",
        "elect S1; write x=0",
        "members S1 S2; elect S1; write x=0",
        "elect S1; send x+=a, wait 45, crash S1; elect S2",
    ];
    let mut script = openings[if servers < 3 { 0 } else { dice.roll(0, 3) as usize }].to_owned();
    let steps: Vec<_> =
        STEPS.split("; ").chain(MORE_STEPS.split("; ").filter(|_| dice.seed >= MORE_STEPS_FROM)).collect();
    for _ in 0..12 {
        let pattern = steps[dice.roll(1, steps.len() as u64) as usize - 1];
        let longer = format!("{script}; {}", dice.fill(pattern, servers));
        // Keep the new step if the figure accepts it. The tiny `range` only makes this check faster.
        if Figure::new(&with(&with(&tag, "range", "0 1"), "do", &longer)).is_ok() {
            script = longer;
        }
    }
    with(&tag, "do", &script)
}

/// A script's scenario, with features that need a file: learners, one-way cuts, automatic snapshots, client reads.
fn as_file(tag: &Tag, dice: &mut Dice) -> Tag {
    let mut scenario = whole_scenario(tag);
    scenario.options.snapshot_every = dice.roll(0, 3);
    scenario.inputs.retain(|timed| !matches!(timed.input, Input::Cut { .. }) || dice.one_in(2));
    for timed in &mut scenario.inputs {
        match &mut timed.input {
            Input::SetMembers { voters, learners, catch_up, stays_joint, .. } => {
                *learners =
                    (1..=scenario.servers).map(ServerId).filter(|id| !voters.contains(id) && dice.one_in(2)).collect();
                (*catch_up, *stays_joint) = (dice.one_in(2), dice.one_in(4));
            }
            Input::Read { server, .. } => *server = None,
            _ => {}
        }
    }
    tag_of(scenario)
}

/// The scenario with all inputs. It is read before the run advances, because a run drops each input that it refuses.
fn whole_scenario(tag: &Tag) -> Scenario {
    Figure::new(&with(tag, "range", "0 1")).unwrap().scenario(0).unwrap()
}

#[derive(Default)]
struct Report {
    /// For each comparison with the trace, the figures that fail it, each with its first difference.
    wrong: BTreeMap<&'static str, BTreeMap<String, String>>,
    /// The kinds of arrow and of membership that were drawn.
    seen: BTreeSet<String>,
}

impl Report {
    fn compare(&mut self, name: &str, tag: &Tag, dice: &mut Dice) {
        let mut views = [("logs", OF_LOGS), ("sequence", OF_SEQUENCE)]
            .map(|(view, comparisons)| (Figure::new(&with(tag, "view", view)).unwrap(), comparisons));
        let outline = views[1].0.outline().clone();
        let between = (0..6).map(|_| dice.roll(outline.first_us, outline.last_us));
        let moments: BTreeSet<_> = outline.steps.iter().map(|step| step.at_us).chain(between).collect();
        let mut facts = Facts::new(whole_scenario(tag));
        for us in moments {
            facts.go_to(us);
            for (figure, comparisons) in &mut views {
                figure.go_to(us);
                let picture = figure.moment().pictures.remove(0);
                self.seen.extend(picture.arrows.iter().map(|arrow| format!("{:?}", arrow.kind)));
                self.seen.extend(picture.servers.iter().map(|server| format!("{:?}", server.membership)));
                for (kind, comparison) in *comparisons {
                    if let Err(difference) = comparison(&picture, &facts, Time(outline.first_us)) {
                        let figures = self.wrong.entry(kind).or_default();
                        figures.entry(name.to_owned()).or_insert_with(|| format!("at {us} µs, {difference}"));
                    }
                }
            }
        }
    }

    fn assert_all_true(&self) {
        let mut lines = Vec::new();
        for (kind, figures) in &self.wrong {
            lines.push(format!("{kind}: wrong in {} figures", figures.len()));
            lines.extend(figures.iter().take(3).map(|(name, difference)| format!("  {name}\n    {difference}")));
        }
        assert!(lines.is_empty(), "{}", lines.join("\n"));
    }
}

fn compare_random_figures(seeds: impl Iterator<Item = u64>) {
    let mut report = Report::default();
    for seed in seeds {
        let mut dice = Dice { seed, draws: 0 };
        let tag = random_tag(&mut dice);
        report.compare(&format!("{:?}", tag.attributes), &tag, &mut dice);
        report.compare(&format!("as a file: {:?}", tag.attributes), &as_file(&tag, &mut dice), &mut dice);
    }
    report.assert_all_true();
    assert_eq!(report.seen.len(), 16 + 4, "every kind of arrow and of member occurs: {:?}", report.seen);
}

#[test]
#[ignore = "slow"]
fn random_figures_agree_with_their_traces() {
    // With the last three seeds, a client sends a request twice, and both attempts are answered.
    compare_random_figures((0..150).chain(MORE_STEPS_FROM..MORE_STEPS_FROM + 50).chain([424, 1_032, 2_445]));
}

#[test]
#[ignore = "minutes: twenty times as many"]
fn manual_many_random_figures_agree_with_their_traces() {
    compare_random_figures(150..3_150);
}

#[test]
fn the_figures_of_all_scenes_agree_with_their_traces() {
    let mut report = Report::default();
    for name in scenes::names() {
        let scenario = serde_json::from_str(scenes::json(name).unwrap()).unwrap();
        report.compare(name, &tag_of(scenario), &mut Dice { seed: 0, draws: 0 });
    }
    report.assert_all_true();
}
