//! Finds a request that a text describes in prose, and reports what is missing to make it a valid step.

use crate::solve::server::{StepsError, StepsProblem};

/// Each request's name and fields. The first two fields belong only to that request, and so identify it.
const REQUESTS: [(&str, &[&str]); 2] = [
    ("AppendEntries", &["prevLogIndex", "prevLogTerm", "term", "entries", "leaderCommit"]),
    ("RequestVote", &["lastLogIndex", "lastLogTerm", "term"]),
];

pub(super) struct Mention {
    /// Whether the text gives values for the request's first two fields, so that the question is about this request.
    pub(super) has_values: bool,
    pub(super) error: StepsError,
}

pub(super) fn find(text: &str) -> Option<Mention> {
    let text = text.to_ascii_lowercase().replace('_', "");
    let mention = |(name, fields): (&str, &[&str])| {
        let at = [fields[0], fields[1], name].iter().find_map(|word| text.find(&word.to_ascii_lowercase()))?;
        let (before, request) = text.split_at(text[..at].rfind('\n').map_or(0, |end| end + 1));
        let missing: Vec<&str> = fields.iter().copied().filter(|field| !has_value(request, field)).collect();
        let problem = if missing.is_empty() { StepsProblem::TwoServers } else { StepsProblem::Missing };
        let error = StepsError { line: Some(before.lines().count() as u32 + 1), found: missing.join(", "), problem };
        Some(Mention { has_values: fields[..2].iter().all(|field| !missing.contains(field)), error })
    };
    REQUESTS.into_iter().filter_map(mention).min_by_key(|mention| !mention.has_values)
}

fn has_value(text: &str, field: &str) -> bool {
    text.match_indices(&field.to_ascii_lowercase()).any(|(at, _)| {
        let value = text[at + field.len()..].trim_start_matches([' ', '"', ':', '=']);
        !text[..at].ends_with(|sign: char| sign.is_ascii_alphabetic())
            && value.starts_with(|sign: char| sign.is_ascii_digit() || sign == '[')
    })
}
