//! The stages of "Build your own Raft" for a class that runs in an interpreter. Results cross as JSON texts.

use raft_sim::hosted::{
    Cluster, Guest, Handlers, Mark, Outcome, ProgramError, Replayer, STAGES, Schedule, Stage, Symptom, Test, Workshop,
};
use serde::Serialize;
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use crate::arguments::{small_number, whole_number};
use crate::errors::range_error;
use crate::hosted::{harm_after, parse, read_schedule, text};

#[wasm_bindgen]
extern "C" {
    /// `Interpreter` of web/src/programs/interpreters/interpreter.ts.
    pub type Interpreter;
    #[wasm_bindgen(method, catch)]
    fn step(this: &Interpreter, line: &str) -> Result<String, JsValue>;
    #[wasm_bindgen(js_name = String)]
    fn to_text(value: &JsValue) -> String;
}

impl Guest for Interpreter {
    fn exchange(&mut self, line: &str) -> Result<String, ProgramError> {
        self.step(line).map_err(|thrown| ProgramError::Broken(to_text(&thrown)))
    }
}

/// The tests of one stage.
#[derive(Serialize)]
struct StageOutline {
    name: &'static str,
    /// The names of its scripted tests.
    situations: Vec<&'static str>,
    /// The number of its random schedules.
    schedules: u64,
}

/// The run of one test.
#[derive(Serialize)]
struct TestRun<'a> {
    /// The page replays the run from this and `schedule`.
    cluster: Cluster,
    schedule: &'a Schedule,
    /// The measured election timeout.
    timeout_us: u64,
    /// Its cause also has a `text` in English, and its violation also has `details`.
    failure: Value,
    /// The places in the code to mark for a failure: its cause, if one is known, and then the failure itself.
    marks: Vec<Mark>,
}

/// The tests of one version of the code.
#[wasm_bindgen]
pub struct WorkshopTests {
    workshop: Workshop,
    plain: Handlers<Interpreter>,
    hooked: Handlers<Interpreter>,
}

#[wasm_bindgen]
impl WorkshopTests {
    /// The names of the stages and their tests.
    pub fn outline() -> String {
        let outline = |stage: &Stage| {
            let situations = Vec::from_iter(stage.situations.iter().map(|situation| situation.name));
            StageOutline { name: stage.name, situations, schedules: stage.schedules }
        };
        text(&Vec::from_iter(STAGES.iter().map(outline)))
    }

    /// Measures the code's timeout. `hooked` runs the same code and reports the executed lines, to explain failures.
    #[wasm_bindgen(constructor)]
    pub fn new(plain: Interpreter, hooked: Interpreter) -> Result<Self, JsValue> {
        let mut plain = Handlers::new(plain);
        let workshop = Workshop::measure(&mut plain).map_err(program_error)?;
        Ok(Self { workshop, plain, hooked: Handlers::new(hooked) })
    }

    /// Sets the source code, to which the line numbers of marks refer.
    pub fn set_source(&mut self, source: &str) {
        self.hooked.set_source(source);
    }

    /// Runs the scripted test `situation`. If that is undefined, it runs the random schedule of `seed`.
    pub fn run(&mut self, stage: f64, situation: Option<String>, seed: f64) -> Result<String, JsValue> {
        let (stage, seed) = (stage_numbered(stage)?, whole_number(seed, "seed")?);
        let unknown = |name| range_error(format!("stage {} has no situation {name:?}", stage.name));
        let test = match situation {
            Some(name) => Test::Situation(stage.situation(&name).ok_or_else(|| unknown(&name))?, seed),
            None => Test::Random(seed),
        };
        let outcome = self.workshop.run(&mut self.plain, stage, &test).map_err(program_error)?;
        self.result(stage, &outcome)
    }

    /// Searches for harm after a schedule's violation. The JSON is null without a violation.
    pub fn harm(&mut self, stage: f64, schedule: &JsValue) -> Result<String, JsValue> {
        let search = self.workshop.search(stage_numbered(stage)?);
        let schedule = read_schedule(schedule, search.cluster.servers)?;
        harm_after(&search, &mut self.plain, &schedule).map_err(program_error)
    }

    /// The names of the remarks that the page shows about code that has passed a stage.
    pub fn notes(&mut self, stage: f64) -> Result<String, JsValue> {
        let stage = small_number(stage, "stage")? as usize;
        self.workshop.notes(&mut self.plain, stage).map(|notes| text(&notes)).map_err(program_error)
    }

    /// Replays a recorded schedule. With `shortens`, a failure is first shrunk to fewer inputs.
    pub fn replay(&mut self, stage: f64, schedule: &JsValue, shortens: bool) -> Result<String, JsValue> {
        let stage = stage_numbered(stage)?;
        let search = self.workshop.search(stage);
        let schedule = read_schedule(schedule, search.cluster.servers)?;
        let mut outcome = search.replay(&mut self.plain, &schedule).map_err(program_error)?;
        if let Some(failure) = outcome.failure.as_mut().filter(|_| shortens)
            && let Some(shorter) = self.workshop.shorten(&mut self.plain, stage, failure).map_err(program_error)?
        {
            outcome.schedule.clone_from(&shorter.schedule);
            **failure = shorter;
        }
        self.result(stage, &outcome)
    }
}

impl WorkshopTests {
    fn result(&mut self, stage: &Stage, Outcome { schedule, failure, .. }: &Outcome) -> Result<String, JsValue> {
        let search = self.workshop.search(stage);
        let mut failure = failure.clone();
        let marks =
            failure.as_mut().map(|failure| self.hooked.explain(&search, failure)).transpose().map_err(program_error)?;
        let mut described = json!(failure);
        if let Some(cause) = failure.as_ref().and_then(|failure| failure.cause) {
            described["cause"]["text"] = cause.to_string().into();
        }
        if let Some(Symptom::Violation { violation }) = failure.as_ref().map(|failure| &failure.symptom) {
            described["symptom"]["violation"]["details"] = json!(violation.kind());
        }
        let marks = marks.unwrap_or_default();
        Ok(text(&TestRun {
            cluster: search.cluster,
            schedule,
            timeout_us: search.timeout_us,
            failure: described,
            marks,
        }))
    }
}

/// A run for the page. Each step has a note with the source lines that it executed.
#[wasm_bindgen]
pub struct WorkshopRun {
    servers: u32,
    replayer: Replayer,
    program: Handlers<Interpreter>,
}

#[wasm_bindgen]
impl WorkshopRun {
    /// Nothing runs before the first call of `lines`.
    #[wasm_bindgen(constructor)]
    pub fn new(hooked: Interpreter, cluster: &str) -> Result<Self, JsValue> {
        let cluster: Cluster = parse(cluster)?;
        Ok(Self { servers: cluster.servers, replayer: Replayer::new(cluster), program: Handlers::watched(hooked) })
    }

    /// Runs a schedule, and returns the lines of its trace after the first `known`.
    pub fn lines(&mut self, schedule: &JsValue, known: f64) -> Result<String, JsValue> {
        let (schedule, known) = (read_schedule(schedule, self.servers)?, small_number(known, "known")? as usize);
        self.replayer.lines(&mut self.program, &schedule, known).map(|lines| text(&lines)).map_err(program_error)
    }
}

fn stage_numbered(number: f64) -> Result<&'static Stage, JsValue> {
    let number = small_number(number, "stage")?;
    Stage::numbered(number).ok_or_else(|| range_error(format!("stage is {number}; expected 1 to {}", STAGES.len())))
}

#[allow(clippy::needless_pass_by_value)] // For `map_err`.
pub(crate) fn program_error(error: ProgramError) -> JsValue {
    js_sys::Error::new(&error.to_string()).into()
}
