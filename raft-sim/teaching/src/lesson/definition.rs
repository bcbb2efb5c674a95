//! Interprets the keywords of a lesson file. Nothing is simulated here.

use raft_sim_world::explore::Expression;
use raft_sim_world::internal::{KINDS, kind_named};
use raft_sim_world::{Moment, Scenario};

use super::claim::{self, Claim};
use super::code::checksum;
use super::document::{Document, Field, SCENES_MAX, Section, split_answer, words};
use super::laboratory::{Condition, TimeoutRange};
use super::point::{Pick, Point, parse_points};
use super::scene::{self, ReadFile, Scene};
use super::{LessonError, Result, at_most, challenge, error};

const SEEDS_MAX: u32 = 5;
const MINUTES_MAX: u32 = 600;
const RANGES_MAX: usize = 6;
/// The maximum number of timeout ranges in a lesson. Each costs hundreds of runs when the lesson is opened.
const RANGES_PER_LESSON_MAX: usize = 12;
const VIEWS: &[&str] = &["stage", "logs", "diagram", "events", "server", "checks", "clients", "faults"];

/// A parsed lesson file with its scenes.
#[derive(Clone, Debug)]
pub struct Definition {
    pub(super) document: Document,
    pub(super) steps: Vec<Step>,
    pub(super) scenes: Vec<Scene>,
    pub(super) minutes: Option<u32>,
    /// The goals of the challenge, in order.
    pub(super) challenge: Vec<Expression>,
    seeds: u32,
    skeleton: String,
}

/// The moment at which the answers to a step's question are evaluated.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Judged {
    Start,
    At(Moment),
    End,
}

#[derive(Clone, Debug)]
pub(super) struct Step {
    /// The step's text. Each answer holds only its sentence: the condition under which it is true is in `claims`.
    pub(super) section: Section,
    pub(super) scene: usize,
    pub(super) at: Option<Moment>,
    pub(super) to: Option<Moment>,
    pub(super) judged: Judged,
    pub(super) claims: Vec<(Field, Claim)>,
    pub(super) goal: Option<Expression>,
    pub(super) pick: Option<Pick>,
    pub(super) auto: Vec<&'static str>,
    pub(super) points: Vec<(Field, Point)>,
    pub(super) marks: Vec<(Field, Point)>,
    pub(super) ranges: Vec<TimeoutRange>,
    pub(super) laboratory_goal: Option<Condition>,
}

impl Definition {
    /// Parses a lesson. `read` returns the text of one of its [`scene_files`](super::scene_files), or an error.
    ///
    /// # Errors
    /// Names the first invalid line.
    pub fn parse(text: &str, read: &mut ReadFile<'_>) -> Result<Self> {
        Self::of(Document::parse(text)?, read)
    }

    fn of(document: Document, read: &mut ReadFile<'_>) -> Result<Self> {
        let head = &document.head;
        let (minutes, seeds) = (number(head, "minutes", MINUTES_MAX)?, number(head, "seeds", SEEDS_MAX)?);
        if let Some(next) = head.get("next")
            && !next.value.bytes().all(|letter| matches!(letter, b'a'..=b'z' | b'0'..=b'9' | b'-'))
        {
            return Err(next.unexpected("the name of a shipped lesson, such as figure-8"));
        }
        let (mut scenes, mut steps, mut name) = (Vec::<Scene>::new(), Vec::new(), head.get("scene"));
        for section in &document.steps {
            name = section.get("scene").or(name);
            let name = name.cloned().unwrap_or_else(|| section.heading.with(""));
            let scene = scenes.iter().position(|scene| scene.name == name.value).unwrap_or(scenes.len());
            if scene == scenes.len() {
                at_most(name.line, scene + 1, SCENES_MAX, "scenes")?;
                scenes.push(Scene::load(&document, &name, read)?);
            }
            steps.push(Step::parse(section.clone(), scene, &scenes[scene])?);
        }
        check_range_count(&steps)?;
        let skeleton = skeleton(&steps, &scenes)?;
        let challenge = challenge::parse(head, steps.last().map(|step| &scenes[step.scene].scenario))?;
        Ok(Self { document, steps, scenes, minutes, challenge, seeds: seeds.unwrap_or(SEEDS_MAX), skeleton })
    }

    /// The number of seeds under which the lesson is checked.
    #[must_use]
    pub const fn seeds(&self) -> u32 {
        self.seeds
    }

    /// The lesson as releases before 0.2.0 read it: scenes without a version ran on the first one. Its completion codes
    /// have another id. `None` if it does not differ.
    #[must_use]
    pub fn former(&self) -> Option<Self> {
        let mut document = self.document.clone();
        document.head.fields.push(("version", document.head.heading.with("1")));
        let json_of = |name: &str| self.scenes.iter().find(|scene| scene.name == name).map(|scene| scene.json.clone());
        let former = Self::of(document, &mut |name| json_of(name).ok_or_else(String::new)).ok()?;
        (former.skeleton != self.skeleton).then_some(former)
    }

    /// The lesson's text reduced to what grading needs. Below a title and `version: 1`, it parses to the same
    /// [`id`](Self::id).
    #[must_use]
    pub fn skeleton(&self) -> &str {
        &self.skeleton
    }

    /// A hash of the [`skeleton`](Self::skeleton), by which completion codes identify their lesson.
    #[must_use]
    pub fn id(&self) -> u32 {
        checksum(self.skeleton.as_bytes())
    }
}

fn number(section: &Section, key: &str, max: u32) -> Result<Option<u32>> {
    let Some(field) = section.get(key) else { return Ok(None) };
    let number = field.value.parse().ok().filter(|number| (1..=max).contains(number));
    number.map(Some).ok_or_else(|| field.unexpected(&format!("a whole number from 1 to {max}")))
}

fn check_range_count(steps: &[Step]) -> Result<()> {
    let mut ranges = Vec::new();
    for step in steps {
        let claims = step.claims.iter().filter_map(|(_, claim)| match claim {
            Claim::Laboratory(condition) => Some(condition),
            _ => None,
        });
        for range in claims.chain(&step.laboratory_goal).flat_map(Condition::ranges).chain(step.ranges.clone()) {
            if !ranges.contains(&range) {
                ranges.push(range);
            }
        }
        at_most(step.line("laboratory"), ranges.len(), RANGES_PER_LESSON_MAX, "different ranges in the lesson")?;
    }
    Ok(())
}

fn skeleton(steps: &[Step], scenes: &[Scene]) -> Result<String> {
    let mut text = String::new();
    for (number, step) in (1..).zip(steps) {
        text += &format!("## {number}\nscene: {}\n", step.scene);
        for key in ["at", "to", "judge", "until", "pick", "auto", "laboratory"] {
            text.extend(step.section.get(key).map(|field| format!("{key}: {}\n", field.value)));
        }
        text.extend(step.section.get("do").map(|_| "do: .\n"));
        text.extend(step.section.get("?").map(|_| "? .\n"));
        text.extend(step.claims.iter().map(|(claim, _)| format!("- . : {}\n", claim.value)));
    }
    for (number, scene) in scenes.iter().enumerate() {
        text += &scene::block(&number.to_string(), &Scenario { title: None, text: None, ..scene.scenario.clone() }, 0)?;
    }
    Ok(text)
}

impl Step {
    fn parse(mut section: Section, scene_number: usize, scene: &Scene) -> Result<Self> {
        check_combinations(&section)?;
        let in_laboratory = section.get("laboratory").is_some();
        let mut claims = Vec::new();
        for answer in &mut section.answers {
            let expected = "an answer and its claim on one line, as in - Yes. : leaders = 1";
            let (sentence, field) = split_answer(&answer.text).ok_or_else(|| answer.text.unexpected(expected))?;
            answer.text = sentence;
            let claim = Claim::parse(&field, &scene.scenario, in_laboratory)?;
            claims.push((field, claim));
        }
        let moment = |key| section.get(key).map(|field| scene.moment(field)).transpose();
        let points = |key| section.get(key).map_or(Ok(Vec::new()), parse_points);
        let list =
            |key| section.get(key).into_iter().flat_map(|field| words(&field.value).map(|word| field.with(word)));
        let (at, mut to) = (moment("at")?, moment("to")?);
        let judged = match section.get("judge") {
            None => Judged::Start,
            Some(field) if field.value == "end" => Judged::End,
            Some(field) => {
                let moment = scene.moment(field)?;
                if moment == *to.get_or_insert(moment) { Judged::End } else { Judged::At(moment) }
            }
        };
        let range = |word: Field| {
            TimeoutRange::parse(&word.value).map_err(|wrong| error(word.line, &wrong.found, &wrong.expected))
        };
        let ranges = list("laboratory").map(range).collect::<Result<Vec<_>>>()?;
        let auto = list("auto")
            .map(|word| kind_named(&word.value).ok_or_else(|| word.unexpected(KINDS)))
            .collect::<Result<_>>()?;
        let until = section.get("until");
        let step = Self {
            scene: scene_number,
            at,
            to,
            judged,
            claims,
            goal: until.filter(|_| !in_laboratory).map(|field| claim::goal(field, &scene.scenario)).transpose()?,
            laboratory_goal: until.filter(|_| in_laboratory).map(claim::condition).transpose()?,
            pick: section.get("pick").map(|field| Pick::parse(field, &scene.scenario)).transpose()?,
            auto,
            points: points("point")?,
            marks: points("mark")?,
            ranges,
            section,
        };
        at_most(step.line("laboratory"), step.ranges.len(), RANGES_MAX, "ranges").map(|()| step)
    }

    /// The line of a keyword, or of the heading if the step lacks the keyword.
    pub(super) fn line(&self, key: &str) -> usize {
        self.section.get(key).unwrap_or(&self.section.heading).line
    }

    pub(super) fn error(&self, key: &str, found: &str, expected: &str) -> LessonError {
        error(self.line(key), found, expected)
    }
}

fn check_combinations(section: &Section) -> Result<()> {
    const NEEDS: &[(&str, &[&str])] = &[
        ("do", &["until", "pick", "to", "judge", "laboratory"]),
        ("pick", &["do"]),
        ("hint", &["do", "?"]),
        ("auto", &["do"]),
        ("control-help", &["do"]),
        ("judge", &["?"]),
    ];
    for (key, others) in NEEDS {
        if let Some(field) = section.get(key)
            && others.iter().all(|other| section.get(other).is_none())
        {
            let expected = format!("also `{}` in this step", others.join("` or `"));
            return Err(error(field.line, &format!("`{key}` alone"), &expected));
        }
    }
    if let (Some(pick), Some(_)) = (section.get("pick"), section.get("until")) {
        return Err(error(pick.line, "both `pick` and `until`", "one task per step"));
    }
    if let Some(question) = section.get("?").filter(|_| section.answers.len() < 2) {
        return Err(error(question.line, "a question with fewer than 2 answers", "lines such as - Yes. : leaders = 1"));
    }
    if let Some(help) = section.get("control-help").filter(|help| help.value != "later") {
        return Err(help.unexpected("later"));
    }
    match section.get("view") {
        Some(view) if !VIEWS.contains(&view.value.as_str()) => {
            Err(view.unexpected(&format!("one of {}", VIEWS.join(", "))))
        }
        _ => Ok(()),
    }
}
