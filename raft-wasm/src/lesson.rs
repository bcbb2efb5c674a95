//! Bindings for [`raft_sim::lesson`], which has the details. Part of the lazily loaded WebAssembly module for lessons.

use js_sys::TypeError;
use raft_sim::format::value::ValueTree;
use raft_sim::lesson::laboratory::TimeoutRange;
use raft_sim::lesson::{self, Definition, LessonError, Point, Work};
use raft_sim::{Moment, Scenario, TimedInput};
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::{range_error, refusal, type_error};
use crate::read::tree;
use crate::small_result::small_result;

/// A parsed and checked lesson. An invalid lesson text throws a `TypeError`, whose `refusal` property is
/// `{kind: "lesson", line, found, expected}`.
#[wasm_bindgen]
pub struct Lesson(lesson::Lesson);

#[wasm_bindgen]
impl Lesson {
    /// The names of the scenario files that the lesson `text` refers to. Fetch them from the lesson's folder.
    pub fn scene_files(text: &str) -> Result<JsValue, JsValue> {
        small_result(&lesson::scene_files(text).map_err(refuse)?)
    }

    /// Writes the text of a new lesson, with one step per bookmark (named moment) of `scenario`. The last step ends at
    /// `end_us`.
    pub fn draft(scenario: &JsValue, end_us: f64) -> Result<String, JsValue> {
        lesson::draft(&read_scenario(scenario)?, whole_number(end_us, "end_us")?).map_err(refuse)
    }

    /// Parses a lesson, and checks it by simulating each step once.
    /// `scenes` holds the contents of the files that `scene_files` names, in that order; null for a missing file.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, scenes: &js_sys::Array) -> Result<Self, JsValue> {
        let names = lesson::scene_files(text).map_err(refuse)?;
        let mut read = |name: &str| {
            let at = names.iter().position(|known| known == name);
            at.and_then(|at| scenes.get(at as u32).as_string()).ok_or_else(|| "it could not be loaded".to_owned())
        };
        Definition::parse(text, &mut read).and_then(|parsed| lesson::Lesson::open(&parsed)).map(Self).map_err(refuse)
    }

    /// The same lesson as releases before 0.2.0 ran it, if that differs.
    #[must_use]
    pub fn former(&self) -> Option<Self> {
        lesson::Lesson::new(self.0.definition().former()?).ok().map(Self)
    }

    /// The `id` that releases before 0.2.0 gave this lesson, if that differs.
    #[must_use]
    pub fn former_id(&self) -> Option<String> {
        self.0.definition().former().as_ref().map(id_of)
    }

    /// The lesson's steps and their texts. If `translation` is the content of a translation file, its texts are used.
    pub fn outline(&self, translation: Option<String>) -> Result<JsValue, JsValue> {
        let definition = self.0.definition();
        let outline = translation.map_or_else(|| Ok(definition.outline()), |text| definition.translated(&text));
        small_result(&outline.map_err(|mut errors| refuse(errors.swap_remove(0)))?)
    }

    /// Converts step numbers from 1, such as `3 5` or `3-5`, to indexes from 0. An empty string selects all steps.
    pub fn select(&self, steps: &str) -> Result<JsValue, JsValue> {
        small_result(&self.0.select(steps).map_err(refuse)?)
    }

    /// A hash of everything that affects grading, as eight hexadecimal digits.
    #[must_use]
    pub fn id(&self) -> String {
        id_of(self.0.definition())
    }

    /// What the page needs to present a step. This includes the scenario that the student starts from, the run that
    /// the lesson's author prepared, and the correct answers.
    pub fn plan(&self, step: f64) -> Result<JsValue, JsValue> {
        small_result(self.0.plan(index(step)?).map_err(refuse)?)
    }

    /// The whole scenario that this lesson step is taken from. The step itself shows only one period of that scenario.
    pub fn scene(&self, step: f64) -> Result<JsValue, JsValue> {
        small_result(self.0.scene(index(step)?).map_err(refuse)?)
    }

    /// Checks whether the student's run, given as `scenario`, has solved the step by `now_us`.
    /// A scenario omits the inputs that the simulator rejected, so pass those inputs in `refused`.
    pub fn judge(&self, step: f64, scenario: &JsValue, refused: &JsValue, now_us: f64) -> Result<JsValue, JsValue> {
        let refused = read_inputs(refused)?;
        let verdict = self.0.judge(index(step)?, &read_scenario(scenario)?, &refused, whole_number(now_us, "now_us")?);
        small_result(&verdict.map_err(refuse)?)
    }

    /// Advice for a student whose `inputs` have not yet solved a step's task. The student's run is at the time
    /// `now_us`, after the first `events` events of that microsecond.
    pub fn advise(&self, step: f64, inputs: &JsValue, now_us: f64, events: f64) -> Result<JsValue, JsValue> {
        let now = Moment { time_us: whole_number(now_us, "now_us")?, events: small_number(events, "events")? };
        small_result(&self.0.advise(index(step)?, &read_inputs(inputs)?, now).map_err(refuse)?)
    }

    /// For a lesson step that asks for a range of election timeouts: which part of its goal this range misses, or null.
    pub fn advise_on_range(&self, step: f64, min_ms: f64, max_ms: f64) -> Result<JsValue, JsValue> {
        small_result(&self.0.advise_on_range(index(step)?, read_range(min_ms, max_ms)?).map_err(refuse)?)
    }

    /// Whether the student's `run` has met a goal of the challenge, an extra task after the lesson, by `now_us`.
    /// `part` is the index of the goal. `before` is the run as it was at the end of the lesson.
    /// Only the time from the first difference between `run` and `before` counts.
    pub fn meets_challenge(&self, part: f64, before: &JsValue, run: &JsValue, now_us: f64) -> Result<bool, JsValue> {
        let (before, run) = (read_scenario(before)?, read_scenario(run)?);
        Ok(self.0.meets_challenge(index(part)?, &before, &run, whole_number(now_us, "now_us")?))
    }

    /// For a step that asks the student to select things, such as servers or log entries: checks the selection `picks`.
    pub fn pick(&self, step: f64, picks: &JsValue) -> Result<JsValue, JsValue> {
        let picks = tree(picks).and_then(Point::read_picks).map_err(type_error)?;
        small_result(&self.0.pick(index(step)?, &picks).map_err(refuse)?)
    }

    /// For a step that asks for a range of election timeouts: whether this range meets the goal.
    pub fn measure(&self, step: f64, min_ms: f64, max_ms: f64) -> Result<bool, JsValue> {
        self.0.measure(index(step)?, read_range(min_ms, max_ms)?).map_err(refuse)
    }

    /// Encodes the student's finished steps as a completion code, a string that the student can hand in.
    pub fn code(&self, work: &JsValue) -> Result<String, JsValue> {
        self.0.code(&tree(work).and_then(Work::read_list).map_err(type_error)?).map_err(refuse)
    }
}

fn index(step: f64) -> Result<usize, JsValue> {
    small_number(step, "step").map(|step| step as usize)
}

fn read_scenario(scenario: &JsValue) -> Result<Scenario, JsValue> {
    tree(scenario).and_then(Scenario::read_from).map_err(type_error)
}

fn read_inputs(inputs: &JsValue) -> Result<Vec<TimedInput>, JsValue> {
    let scenario = tree(inputs).map(|inputs| ValueTree::Fields(vec![("inputs".into(), inputs)]));
    Ok(scenario.and_then(Scenario::read_from).map_err(type_error)?.inputs)
}

fn read_range(min_ms: f64, max_ms: f64) -> Result<TimeoutRange, JsValue> {
    TimeoutRange::new(small_number(min_ms, "min_ms")?, small_number(max_ms, "max_ms")?).map_err(range_error)
}

fn id_of(definition: &Definition) -> String {
    format!("{:08x}", definition.id())
}

fn refuse(error: LessonError) -> JsValue {
    refusal(TypeError::new(&error.to_string()).into(), small_result(&error))
}
