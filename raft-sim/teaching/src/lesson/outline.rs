//! The texts of a lesson, in the original language or from a translation.

use raft_sim_world::internal::quoted;
use serde::Serialize;

use super::claim::only_log;
use super::definition::{Definition, Step};
use super::document::{Document, Field, SENTENCES, Section, split_answer};
use super::laboratory::TimeoutRange;
use super::point::{PickRule, Point};
use super::{LessonError, error};

/// Everything that a page shows of a lesson. All strings are plain text.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Outline {
    /// The title.
    pub title: String,
    /// The text before the first step.
    pub text: Option<String>,
    /// The estimated number of minutes that a student needs.
    pub minutes: Option<u32>,
    /// The closing sentence.
    pub closing: Option<String>,
    /// An open task for free play.
    pub challenge: Option<String>,
    /// The number of goals by which the challenge is judged.
    pub challenge_parts: usize,
    /// The name of the lesson to offer next.
    pub next: Option<String>,
    /// The steps.
    pub steps: Vec<StepText>,
}

/// Everything that a page shows of a step.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct StepText {
    /// The heading.
    pub heading: String,
    /// The text at the start.
    pub text: Option<String>,
    /// The question.
    pub question: Option<String>,
    /// The answers to choose from.
    pub answers: Vec<AnswerText>,
    /// The description of the task, from `do`.
    pub task: Option<String>,
    /// The hint.
    pub hint: Option<String>,
    /// Whether the student must work out the action. The page then names the control to use only after an attempt.
    pub puzzle: bool,
    /// The text to show after the step, from `then`.
    pub after: Option<String>,
    /// The view to open.
    pub view: Option<String>,
    /// The parts of the page to highlight at the start of the step.
    pub points: Vec<Point>,
    /// The parts of the page to highlight at the end of the step.
    pub marks: Vec<Point>,
    /// What the student must pick, if the task is to pick servers, entries or indexes.
    pub pick: Option<PickRule>,
    /// The ranges of the timeout laboratory.
    pub laboratory: Vec<TimeoutRange>,
}

/// The displayed part of an answer, without the condition that makes it true.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct AnswerText {
    /// The sentence.
    pub text: String,
    /// The explanation for students who chose this answer.
    pub reveal: Option<String>,
    /// The terms of the log that the answer is about, if its condition names exactly one log.
    pub log: Option<Vec<u32>>,
}

impl Definition {
    /// The lesson in its original language.
    #[must_use]
    pub fn outline(&self) -> Outline {
        self.outline_from(&self.document.head, &mut self.steps.iter().map(|step| &step.section))
    }

    /// The lesson with the sentences of a translation.
    ///
    /// # Errors
    /// Lists all missing and extra parts, so the list is never empty. Line numbers refer to the translation.
    pub fn translated(&self, translation: &str) -> Result<Outline, Vec<LessonError>> {
        let document = Document::parse(translation).map_err(|wrong| vec![wrong])?;
        let mut errors = Vec::new();
        compare(&self.document.head, &document.head, &mut errors);
        for (step, section) in self.steps.iter().zip(&document.steps) {
            compare(&step.section, section, &mut errors);
            for ((claim, _), answer) in step.claims.iter().zip(&section.answers) {
                if split_answer(&answer.text).is_some_and(|(_, copy)| copy.value == claim.value) {
                    errors.push(error(answer.text.line, "a claim", "only the answer's sentence in a translation"));
                }
            }
        }
        for step in 0..self.steps.len().max(document.steps.len()) {
            let original = self.steps.get(step).map(|step| &step.section.heading);
            let translated = document.steps.get(step).map(|section| &section.heading);
            errors.extend(mismatch("step", original, translated, translation.lines().count()));
        }
        errors.extend(document.blocks.iter().map(|(_, block)| error(block.line, "a scene", ONLY_SENTENCES)));
        if errors.is_empty() { Ok(self.outline_from(&document.head, &mut document.steps.iter())) } else { Err(errors) }
    }

    fn outline_from(&self, head: &Section, sections: &mut dyn Iterator<Item = &Section>) -> Outline {
        Outline {
            title: head.heading.value.clone(),
            text: value(head.get("text")),
            minutes: self.minutes,
            closing: value(head.get("closing")),
            challenge: value(head.get("challenge")),
            challenge_parts: self.challenge.len(),
            next: value(self.document.head.get("next")),
            steps: self.steps.iter().zip(sections).map(|(step, section)| step_text(step, section)).collect(),
        }
    }
}

const ONLY_SENTENCES: &str = "only sentences in a translation; the rest comes from the lesson";

fn value(field: Option<&Field>) -> Option<String> {
    field.map(|field| field.value.clone())
}

fn step_text(step: &Step, section: &Section) -> StepText {
    let points = |points: &[(Field, Point)]| points.iter().map(|&(_, point)| point).collect();
    let answers = section.answers.iter().zip(&step.claims).map(|(answer, (claim, _))| AnswerText {
        text: answer.text.value.clone(),
        reveal: value(answer.reveal.as_ref()),
        log: only_log(claim),
    });
    StepText {
        heading: section.heading.value.clone(),
        text: value(section.get("text")),
        question: value(section.get("?")),
        answers: answers.collect(),
        task: value(section.get("do")),
        hint: value(section.get("hint")),
        puzzle: step.section.get("control-help").is_some(),
        after: value(section.get("then")),
        view: value(step.section.get("view")),
        points: points(&step.points),
        marks: points(&step.marks),
        pick: step.pick.as_ref().map(|pick| pick.rule),
        laboratory: step.ranges.clone(),
    }
}

fn compare(original: &Section, translated: &Section, errors: &mut Vec<LessonError>) {
    let line = translated.heading.line;
    for (key, field) in translated.fields.iter().filter(|(key, _)| !SENTENCES.contains(key) && *key != "version") {
        errors.push(error(field.line, &format!("`{key}`"), ONLY_SENTENCES));
    }
    for &key in SENTENCES {
        let name = if key == "text" { key.into() } else { format!("`{key}`") };
        errors.extend(mismatch(&name, original.get(key), translated.get(key), line));
    }
    for answer in 0..original.answers.len().max(translated.answers.len()) {
        errors.extend(match (original.answers.get(answer), translated.answers.get(answer)) {
            (Some(one), Some(other)) => {
                mismatch("text below the answer", one.reveal.as_ref(), other.reveal.as_ref(), other.text.line)
            }
            (one, other) => mismatch("answer", one.map(|one| &one.text), other.map(|other| &other.text), line),
        });
    }
}

fn mismatch(name: &str, original: Option<&Field>, translated: Option<&Field>, line: usize) -> Option<LessonError> {
    match (original, translated) {
        (Some(missing), None) => {
            let expected = format!("the translation of the lesson's line {}, {}", missing.line, quoted(&missing.value));
            Some(error(line, &format!("no {name}"), &expected))
        }
        (None, Some(extra)) => Some(error(extra.line, &format!("an extra {name}"), "only the parts of the lesson")),
        _ => None,
    }
}
