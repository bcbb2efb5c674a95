//! Completion codes: a student's answers and inputs as one word.
//!
//! A code is the prefix, then base64url of a checksum and a list. The list is encoded like a scenario link, and has the
//! lesson's id and a list per step. The checksum detects damage, not forgery: only a replay verifies the work.

use std::hash::Hasher;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use raft_sim_world::format::value::{FieldError, ValueTree};
use raft_sim_world::internal::{Object, Read, link, quoted, read};
use raft_sim_world::{Fingerprint, TimedInput};

use super::document::STEPS_MAX;
use super::laboratory::TimeoutRange;
use super::point::Point;
use super::{Lesson, Result, at_most, error};

const VERSION: u32 = 1;
const PREFIX: &str = "raft1-";
const CHARS_MAX: usize = 200_000;
/// The order of the fields of a step's [`Work`] in a completion code.
const FIELDS: [&str; 7] = ["step", "answer", "shown", "inputs", "until_us", "picks", "range"];

/// A student's work on one finished step.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Work {
    /// The step, from 0.
    pub step: u32,
    /// The index of the first answer that the student chose.
    pub answer: Option<u32>,
    /// Whether the student pressed "Show me" instead of doing the task.
    pub shown: bool,
    /// The student's [inputs](super::Verdict::inputs).
    pub inputs: Vec<TimedInput>,
    /// The time at which the goal held.
    pub until_us: u64,
    /// The servers, entries or indexes that the student picked.
    pub picks: Vec<Point>,
    /// The range of election timeouts that the student measured in the laboratory.
    pub range: Option<TimeoutRange>,
}

/// The content of a completion code.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Code {
    /// The lesson's [id](super::Definition::id).
    pub lesson: u32,
    /// The finished steps.
    pub work: Vec<Work>,
}

pub(super) fn checksum(bytes: &[u8]) -> u32 {
    let mut hasher = Fingerprint::new();
    hasher.write(bytes);
    hasher.finish() as u32
}

impl Work {
    /// Reads a list of objects with the fields of this type. All but `step` may be null or absent.
    ///
    /// # Errors
    /// Names the first invalid field.
    pub fn read_list(value: ValueTree) -> Result<Vec<Self>, Box<FieldError>> {
        read("work", value)
    }

    fn to_list(&self) -> Option<ValueTree> {
        let tree =
            |value: Result<ValueTree, _>, is_set: bool| if is_set { value.ok() } else { Some(ValueTree::Nothing) };
        let mut values = vec![
            ValueTree::Whole(self.step.into()),
            tree(ValueTree::of(&self.answer), true)?,
            tree(ValueTree::of(&true), self.shown)?,
            tree(ValueTree::of(&self.inputs), !self.shown && !self.inputs.is_empty())?,
            tree(ValueTree::of(&self.until_us), !self.shown && self.until_us > 0)?,
            tree(ValueTree::of(&self.picks), !self.shown && !self.picks.is_empty())?,
            tree(ValueTree::of(&self.range), !self.shown)?,
        ];
        while values.pop_if(|value| matches!(value, ValueTree::Nothing)).is_some() {}
        Some(ValueTree::List(values))
    }
}

impl Read for Work {
    const LISTED_MAX: usize = STEPS_MAX;

    fn read(mut found: ValueTree) -> Result<Self, Box<FieldError>> {
        if let ValueTree::List(values) = found {
            found = ValueTree::Fields(FIELDS.into_iter().map(Into::into).zip(values).collect());
        }
        if let ValueTree::Fields(fields) = &mut found {
            fields.retain(|(_, value)| !matches!(value, ValueTree::Nothing));
        }
        let mut object = Object::of(found);
        let work = Self {
            step: object.need("step"),
            answer: object.take("answer"),
            shown: object.take("shown").unwrap_or_default(),
            inputs: object.take("inputs").unwrap_or_default(),
            until_us: object.take("until_us").unwrap_or_default(),
            picks: object.take("picks").unwrap_or_default(),
            range: object.take("range"),
        };
        object.finish().map(|()| work)
    }
}

impl Read for TimeoutRange {
    fn read(found: ValueTree) -> Result<Self, Box<FieldError>> {
        let mut object = Object::of(found);
        let range = Self::new(object.need("min_ms"), object.need("max_ms"));
        object.finish()?;
        range.map_err(|wrong| FieldError::new("", wrong.found, wrong.expected))
    }
}

impl Lesson {
    /// The completion code for some finished steps.
    pub fn code(&self, work: &[Work]) -> Result<String> {
        let too_large = || error(0, "too many inputs for a completion code", "at most 256 kB of data");
        let mut list = vec![ValueTree::Whole(self.definition.id().into())];
        for work in work {
            self.step(work.step as usize)?;
            list.push(work.to_list().ok_or_else(too_large)?);
        }
        let bytes = link::encode(VERSION, &ValueTree::List(list)).map_err(|_| too_large())?;
        let code =
            [PREFIX, &BASE64_URL_SAFE_NO_PAD.encode([&checksum(&bytes).to_le_bytes(), &bytes[..]].concat())].concat();
        Code::parse(&code).map(|_| code).map_err(|_| too_large())
    }
}

impl Code {
    /// Decodes a completion code.
    ///
    /// # Errors
    /// Fails if the code is truncated, altered, too long or of another version.
    pub fn parse(text: &str) -> Result<Self> {
        at_most(0, text.len(), CHARS_MAX, "characters")?;
        let letters = text.strip_prefix(PREFIX);
        let letters = letters.ok_or_else(|| error(0, &quoted(text), &format!("a code that starts with {PREFIX}")))?;
        Self::decode(letters).ok_or_else(|| error(0, "a code that is cut or changed", "the whole code on one line"))
    }

    fn decode(letters: &str) -> Option<Self> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(letters).ok()?;
        let (_, data) = bytes.split_first_chunk().filter(|(sum, data)| u32::from_le_bytes(**sum) == checksum(data))?;
        let ValueTree::List(list) = link::decode(VERSION, data).ok()? else { return None };
        let mut list = list.into_iter();
        Some(Self {
            lesson: u32::read(list.next()?).ok()?,
            work: Work::read_list(ValueTree::List(list.collect())).ok()?,
        })
    }
}
