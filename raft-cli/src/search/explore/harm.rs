//! Parses `--goal`, and prints the story that `--goal harm` finds.

use std::fmt;
use std::io::Write;
use std::str::FromStr;

use raft_sim::explore::{Goal, HarmStory};

use crate::shared::error::Error;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Sought {
    Harm,
    Goal(Goal),
}

impl FromStr for Sought {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text.trim() == "harm" {
            return Ok(Self::Harm);
        }
        Goal::parse_among(text, &["harm"]).map(Self::Goal).map_err(|error| error.to_string())
    }
}

impl fmt::Display for Sought {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Harm => f.write_str("harm"),
            Self::Goal(goal) => goal.fmt(f),
        }
    }
}

/// Prints the title, the numbered steps and the harm. The first violation is noted below the step that causes it.
pub(crate) fn write_story(story: &HarmStory, out: &mut impl Write) -> Result<(), Error> {
    writeln!(out, "{}", story.scenario.title.as_deref().unwrap_or_default())?;
    for (number, step) in (1..).zip(&story.steps) {
        writeln!(out, "{number:>4}. {step}")?;
        if let Some(property) = step.violates {
            writeln!(out, "      (This violates {property}.)")?;
        }
    }
    Ok(writeln!(out, "{}", story.harm)?)
}
