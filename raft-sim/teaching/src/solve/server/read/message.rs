//! Reads a message: its name, its two servers and its fields, in any order.

use super::cursor::{Cursor, Token};
use super::entries::{self, TypedEntry};
use crate::solve::TERM_MAX;
use crate::solve::server::{Action, Step, StepsError, StepsProblem};

const INDEX_MAX: u32 = 999_999;
/// Punctuation and words that are ignored between the parts of a message.
const FILLERS: &str = ", ; : . / ( ) { } [ ] < > ⟨ ⟩ & * • | - a an the this following with and rpc request message args args= arguments raft 的";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Append,
    Heartbeat,
    RequestVote,
    VoteReply,
    Vote,
    AppendReply,
    Success,
    Failure,
}

pub(super) const MESSAGES: &[(Kind, &str)] = &[
    (Kind::Append, "AppendEntries AppendEntriesArgs AppendEntriesRequest AppendEntry AE"),
    (Kind::Heartbeat, "heartbeat 心跳"),
    (Kind::RequestVote, "RequestVote RequestVoteArgs RequestVoteRequest VoteRequest RV"),
    (Kind::VoteReply, "RequestVoteReply RequestVoteResponse VoteReply VoteResponse"),
    (Kind::Vote, "vote 选票"),
    (Kind::AppendReply, "AppendEntriesReply AppendEntriesResponse"),
    (Kind::Success, "success ack"),
    (Kind::Failure, "failure"),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    From,
    To,
    SenderId,
    Term,
    PrevLogIndex,
    PrevLogTerm,
    Entries,
    LeaderCommit,
    LastLogIndex,
    LastLogTerm,
    MatchIndex,
    VoteGranted,
    Success,
}

/// The accepted names of each field. Error messages use the first name.
const FIELDS: &[(Field, &str)] = &[
    (Field::From, "from 来自"),
    (Field::To, "to 给"),
    (Field::SenderId, "leaderId candidateId leader candidate"),
    (Field::Term, "term leaderTerm candidateTerm 任期"),
    (Field::PrevLogIndex, "prevLogIndex prevLogIdx prevIndex prevIdx PLI"),
    (Field::PrevLogTerm, "prevLogTerm prevTerm PLT"),
    (Field::Entries, "entries entries[]: entries[]= logEntries"),
    (Field::LeaderCommit, "leaderCommit leaderCommitIndex commitIndex commit LC"),
    (Field::LastLogIndex, "lastLogIndex lastLogIdx lastIndex LLI"),
    (Field::LastLogTerm, "lastLogTerm lastTerm LLT"),
    (Field::MatchIndex, "matchIndex match"),
    (Field::VoteGranted, "voteGranted granted"),
    (Field::Success, "success"),
];

/// The parsed parts of a message. Building the step removes each field that it uses.
#[derive(Default)]
struct Parts<'a> {
    kind: Option<Kind>,
    /// The fields read so far. A boolean is stored as 0 or 1, and the value of `Entries` is their count.
    fields: Vec<(Field, u32, Token<'a>)>,
    entries: Vec<TypedEntry>,
    missing: Vec<&'static str>,
}

/// The server that is named before the message, as in `S1 gets` or `S1 sends`.
#[derive(Clone, Copy)]
pub(super) enum Subject {
    Receiver(u32),
    Sender(u32),
    Unnamed,
}

/// Reads the rest of the step that begins with `first`. A message without a receiver goes to the `only_known` server.
pub(super) fn read<'a>(
    mut cursor: Cursor<'a>,
    first: Token<'a>,
    subject: Subject,
    only_known: Option<u32>,
) -> Result<Step, StepsError> {
    let mut parts = Parts::default();
    let head = match subject {
        Subject::Receiver(server) => Some((server, Field::To, Field::From)),
        Subject::Sender(server) => Some((server, Field::From, Field::To)),
        Subject::Unnamed => None,
    };
    if let Some((server, own, other)) = head {
        parts.fields.push((own, server, first));
        parts.fields.extend(cursor.server().map(|peer| (other, peer, first)));
    }
    while let Some(token) = cursor.peek() {
        parts.read_one(&mut cursor, token)?;
    }
    parts.into_step(first.line, only_known)
}

impl<'a> Parts<'a> {
    fn read_one(&mut self, cursor: &mut Cursor<'a>, token: Token<'a>) -> Result<(), StepsError> {
        // The word `success` is the kind of message if none has been read yet, and otherwise the name of a field.
        if self.kind.is_none()
            && let Some(kind) = cursor.choose(MESSAGES)
        {
            self.kind = Some(kind);
        } else if let Some(field) = cursor.choose(FIELDS) {
            if self.fields.iter().any(|&(earlier, ..)| earlier == field) {
                return Err(token.error(StepsProblem::Twice));
            }
            cursor.take(": = == | is of");
            let value = self.read_value(cursor, field, token)?;
            self.fields.push((field, value, token));
        } else if let Some(kind) = cursor.choose(MESSAGES) {
            // Allow the message's name twice, because a printed struct repeats it.
            match (self.kind, kind) {
                (Some(Kind::Heartbeat), Kind::Append) | (Some(Kind::Append), Kind::Heartbeat) => {
                    self.kind = Some(Kind::Heartbeat)
                }
                (earlier, _) if earlier == Some(kind) => {}
                _ => return Err(token.error(StepsProblem::Twice)),
            }
        } else if !cursor.take(FILLERS) {
            return Err(token.error(if self.kind.is_some() {
                StepsProblem::Unexpected
            } else {
                StepsProblem::NoMessage
            }));
        }
        Ok(())
    }

    fn read_value(&mut self, cursor: &mut Cursor<'a>, field: Field, name: Token<'a>) -> Result<u32, StepsError> {
        let within = |number: Option<u32>, at_most| {
            number.filter(|&number| number <= at_most).ok_or_else(|| name.error(StepsProblem::Number { at_most }))
        };
        match field {
            Field::From | Field::To | Field::SenderId => {
                cursor.server().or_else(|| cursor.number("")).ok_or_else(|| name.error(StepsProblem::TwoServers))
            }
            Field::Term | Field::PrevLogTerm | Field::LastLogTerm => within(cursor.number("t"), TERM_MAX),
            Field::PrevLogIndex | Field::LeaderCommit | Field::LastLogIndex | Field::MatchIndex => {
                within(cursor.number(""), INDEX_MAX)
            }
            Field::VoteGranted | Field::Success => {
                cursor.choose(&[(1, "true yes"), (0, "false no")]).ok_or_else(|| name.error(StepsProblem::TrueOrFalse))
            }
            Field::Entries => {
                self.entries = entries::read(cursor, name)?;
                Ok(self.entries.len() as u32)
            }
        }
    }

    fn optional(&mut self, field: Field) -> Option<(u32, Token<'a>)> {
        let at = self.fields.iter().position(|&(typed, ..)| typed == field)?;
        let (_, value, token) = self.fields.remove(at);
        Some((value, token))
    }

    /// Takes a required field. Records a missing one and returns 0, so that one error can list all missing fields.
    fn required(&mut self, field: Field) -> u32 {
        if let Some((value, _)) = self.optional(field) {
            return value;
        }
        let names = FIELDS.iter().find(|(listed, _)| *listed == field);
        self.missing.extend(names.and_then(|(_, names)| names.split(' ').next()));
        0
    }

    /// Checks an optional field whose value the kind of message implies. For example, a heartbeat has no entries.
    fn implied(&mut self, field: Field, implied: u32) -> Result<u32, StepsError> {
        match self.optional(field) {
            Some((value, token)) if value != implied => Err(token.error(StepsProblem::Twice)),
            _ => Ok(implied),
        }
    }

    /// The sender, from `from` or an id field such as `leaderId`. Course labs number servers from 0, so `from S2`
    /// agrees with the id 2 or 1.
    fn sender(&mut self) -> Result<Option<u32>, StepsError> {
        match (self.optional(Field::From), self.optional(Field::SenderId)) {
            (Some((from, _)), Some((id, token))) if !matches!(from.checked_sub(id), Some(0 | 1)) => {
                Err(token.error(StepsProblem::Twice))
            }
            (from, id) => Ok(from.or(id).map(|(server, _)| server)),
        }
    }

    fn into_step(mut self, line: u32, only_known: Option<u32>) -> Result<Step, StepsError> {
        let kind = self.kind.ok_or_else(|| StepsProblem::NoMessage.at(line, ""))?;
        let receiver = self.optional(Field::To).map(|(server, _)| server).or(only_known);
        let (server, from) = receiver.zip(self.sender()?).ok_or_else(|| StepsProblem::TwoServers.at(line, ""))?;
        let action = self.action(kind, from)?;
        if !self.missing.is_empty() {
            return Err(StepsProblem::Missing.at(line, &self.missing.join(", ")));
        }
        if let Some((.., token)) = self.fields.first() {
            return Err(token.error(StepsProblem::OtherField));
        }
        if let Action::AppendEntries { prev_log_index, .. } = action {
            for (expected, entry) in (prev_log_index + 1..).zip(&self.entries) {
                if let Some(index) = entry.index.filter(|&index| index != expected) {
                    return Err(StepsProblem::EntryIndex { expected }.at(line, &index.to_string()));
                }
            }
        }
        Ok(Step { server, action })
    }

    fn action(&mut self, kind: Kind, from: u32) -> Result<Action, StepsError> {
        let term = self.required(Field::Term);
        Ok(match kind {
            Kind::Append | Kind::Heartbeat => {
                let prev_log_index = self.required(Field::PrevLogIndex);
                let prev_log_term = self.required(Field::PrevLogTerm);
                if kind == Kind::Heartbeat {
                    self.implied(Field::Entries, 0)?;
                } else {
                    self.required(Field::Entries);
                }
                let entries = self.entries.iter().map(|entry| entry.term).collect();
                let leader_commit = self.required(Field::LeaderCommit);
                Action::AppendEntries { from, term, prev_log_index, prev_log_term, entries, leader_commit }
            }
            Kind::RequestVote => {
                let last_log_index = self.required(Field::LastLogIndex);
                Action::RequestVote { from, term, last_log_index, last_log_term: self.required(Field::LastLogTerm) }
            }
            Kind::Vote => Action::Vote {
                from,
                term,
                granted: self.optional(Field::VoteGranted).is_none_or(|(value, _)| value == 1),
            },
            Kind::VoteReply => Action::Vote { from, term, granted: self.required(Field::VoteGranted) == 1 },
            Kind::AppendReply | Kind::Success | Kind::Failure => {
                let success = match kind {
                    Kind::AppendReply => self.required(Field::Success),
                    _ => self.implied(Field::Success, u32::from(kind == Kind::Success))?,
                };
                if success == 1 {
                    Action::Success { from, term, match_index: self.required(Field::MatchIndex) }
                } else {
                    Action::Failure { from, term }
                }
            }
        })
    }
}
