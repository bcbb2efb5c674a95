//! The `expect` list of a scenario file: expressions that must hold at a moment or at the end of the run.

use serde::{Deserialize, Serialize};

use crate::explore::{Expression, Operand, Replay};
use crate::format::value::{FieldError, Object, Read, ValueTree, invalid_field, read};
use crate::history::Moment;
use crate::scenario::input::check_text_of;
use crate::scenario::{Scenario, ScenarioError};
use crate::world::World;

/// A scenario with its expectations. Reading the same JSON as a [`Scenario`] discards the expectations.
///
/// ```
/// use raft_sim::{ExpectationStatus, ScenarioFile, World};
/// let file: ScenarioFile = serde_json::from_str(r#"{"expect": [{"holds": "leaders = 1"}]}"#)?;
/// let mut world = World::new(file.scenario.clone())?;
/// world.advance(2_000_000, u64::MAX);
/// assert_eq!(file.judge(&world)?[0].status, ExpectationStatus::Met);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(try_from = "ValueTree")]
#[non_exhaustive]
pub struct ScenarioFile {
    /// Everything that the run depends on.
    #[serde(flatten)]
    pub scenario: Scenario,
    /// At most [`Expectation::COUNT_MAX`] expectations, in any order. They do not affect the run.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub expect: Vec<Expectation>,
}

/// An expression that must be true at a moment or at the end of the run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(deny_unknown_fields))]
#[non_exhaustive]
pub struct Expectation {
    /// The moment in microseconds, after all its events and inputs. If left out, the end of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_us: Option<u64>,
    /// An expression of docs/goals.md, such as `leaders = 1 and unanswered = 0`; 1 to 500 characters.
    pub holds: String,
}

/// Whether an expectation was met.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ExpectationStatus {
    /// The expression was true.
    Met,
    /// The expression was false.
    Failed,
    /// The run ended before the expectation's moment.
    NotReached,
}

/// An expectation with its result.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct ExpectationResult {
    /// The expectation as written.
    #[serde(flatten)]
    pub expectation: Expectation,
    /// Whether it was met.
    pub status: ExpectationStatus,
    /// The values of the expression's operands. Empty if the moment was not reached.
    pub found: Vec<Operand>,
}

impl Expectation {
    /// The maximum number of expectations in a file.
    pub const COUNT_MAX: usize = 100;

    /// An expectation for a moment, or for the end of the run if `at_us` is `None`.
    #[must_use]
    pub fn new(at_us: Option<u64>, holds: impl Into<String>) -> Self {
        Self { at_us, holds: holds.into() }
    }
}

impl Read for Expectation {
    const LISTED_MAX: usize = Self::COUNT_MAX;

    /// Leaves the expression unparsed, which keeps the parser out of the page's first wasm module.
    fn read(found: ValueTree) -> Result<Self, Box<FieldError>> {
        let mut object = Object::of(found);
        let expectation = Self { at_us: object.take("at_us"), holds: object.need("holds") };
        object.finish()?;
        check_text_of("holds", &expectation.holds, Expression::CHARS_MAX)?;
        Ok(expectation)
    }
}

impl From<Scenario> for ScenarioFile {
    fn from(scenario: Scenario) -> Self {
        Self { scenario, expect: Vec::new() }
    }
}

impl TryFrom<ValueTree> for ScenarioFile {
    type Error = Box<FieldError>;

    fn try_from(tree: ValueTree) -> Result<Self, Box<FieldError>> {
        read("scenario", tree)
    }
}

impl ScenarioFile {
    /// Validates the scenario and the expressions without running anything.
    ///
    /// # Errors
    /// Names the first invalid field. An expression is invalid if it does not parse or names a server that never exists.
    pub fn check(&self) -> Result<(), ScenarioError> {
        self.scenario.check()?;
        self.expressions().map(drop)
    }

    /// Judges the expectations by replaying a finished run. The results are in the order of the file.
    ///
    /// # Errors
    /// Names the first invalid expression.
    pub fn judge(&self, run: &World) -> Result<Vec<ExpectationResult>, ScenarioError> {
        let not_reached = |expectation: &Expectation| ExpectationResult {
            expectation: expectation.clone(),
            status: ExpectationStatus::NotReached,
            found: Vec::new(),
        };
        let mut results: Vec<_> = self.expect.iter().map(not_reached).collect();
        let end = Moment { time_us: run.now.0, events: run.events_at_now };
        let time_of = |result: &ExpectationResult| result.expectation.at_us.unwrap_or(end.time_us);

        let mut reached: Vec<_> = results.iter_mut().zip(self.expressions()?).collect();
        reached.retain(|(result, _)| time_of(result) <= end.time_us);
        reached.sort_by_key(|(result, _)| time_of(result));
        let mut replay = Replay::new(Scenario { inputs: run.applied().to_vec(), ..run.scenario() })?;
        if !run.stops_at_violation {
            replay.continue_after_violation();
        }
        for (result, expression) in reached {
            replay.advance_to(end.min(Moment { time_us: time_of(result), events: u32::MAX }), u64::MAX);
            result.status = if replay.holds(&expression) { ExpectationStatus::Met } else { ExpectationStatus::Failed };
            result.found = replay.operands(&expression);
        }
        Ok(results)
    }

    fn expressions(&self) -> Result<Vec<Expression>, ScenarioError> {
        let servers = self.scenario.servers_with_added();
        let parse = |(at, expectation): (usize, &Expectation)| {
            let field = format!("expect[{at}].holds");
            let expression = Expression::parse(&expectation.holds)
                .map_err(|wrong| FieldError::new(&field, wrong.found, wrong.expected))?;
            match expression.servers_named() {
                named if named > servers => {
                    Err(invalid_field(&field, format!("about S{named}"), &format!("servers up to S{servers}")))
                }
                _ => Ok(expression),
            }
        };
        self.expect.iter().enumerate().map(parse).collect()
    }
}
