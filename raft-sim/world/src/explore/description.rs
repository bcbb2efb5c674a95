//! The title, steps and description of a counterexample, in English and as data.

use std::fmt;

use raft_core::{CommitReason, EntryId, Event, Index, NewConfiguration, Rule, ServerId};
use serde::{Serialize, Serializer};

use super::action::{Action, MessageSignature};
use crate::checkers::Violation;
use crate::format::value::ValueTree;
use crate::scenario::input::Input;
use crate::scenario::{TEXT_CHARS_MAX, TITLE_CHARS_MAX};
use crate::world::World;
use crate::world::record::EventKind;

/// A sentence about a counterexample. It is displayed in English, without a full stop, and serialized as `{kind, ...values}`.
#[derive(Clone, PartialEq, Debug)]
pub struct Sentence {
    text: String,
    fields: Vec<(&'static str, ValueTree)>,
}

impl Sentence {
    fn with(mut self, name: &'static str, value: &impl Serialize) -> Self {
        self.fields.push((name, ValueTree::of(value).unwrap_or(ValueTree::Nothing)));
        self
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl Serialize for Sentence {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.fields.iter().map(|(name, value)| (name, value)))
    }
}

/// Builds a sentence from its kind, template and values. `web/test/engine.test.ts` compares each use with the page's texts.
macro_rules! sentence {
    ($kind:literal, $template:literal, $($name:ident $(= $value:expr)?),+) => {{
        $($(let $name = $value;)?)+
        // `concat!` disables implicit captures, so a placeholder that is missing from the data does not compile.
        let text = format!(concat!($template), $($name = $name),+);
        Sentence { text, fields: Vec::new() }.with("kind", &$kind)$(.with(stringify!($name), &$name))+
    }};
}

#[derive(Serialize)]
#[serde(transparent)]
struct Servers<'a>(&'a [ServerId]);

impl fmt::Display for Servers<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "))
    }
}

#[derive(Serialize)]
struct EntryRange {
    first: Index,
    last: Index,
}

impl fmt::Display for EntryRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { first, last } = self;
        if first == last { write!(f, "entry {first}") } else { write!(f, "entries {first} to {last}") }
    }
}

/// The title of a counterexample: its goal, and the disabled rule if there is exactly one.
pub(super) fn title(goal: &str, rules_off: &[Rule]) -> String {
    let [rule] = rules_off else { return goal.to_owned() };
    let rule = rule.name().replace('_', " ");
    // A rule can have the name of the property that it protects.
    let title = if goal.eq_ignore_ascii_case(&rule) {
        format!("Without “{rule}”")
    } else {
        format!("{goal}, without “{rule}”")
    };
    if title.chars().count() <= TITLE_CHARS_MAX { title } else { goal.to_owned() }
}

impl Action {
    /// This step as a sentence.
    #[must_use]
    pub fn sentence(&self) -> Sentence {
        match self {
            Self::Deliver(MessageSignature { kind, from, to, .. }) => {
                sentence!("deliver", "{to} receives {name} from {from}", to, name = kind.short(), from)
            }
            Self::Drop(MessageSignature { kind, from, to, .. }) => {
                sentence!("drop", "{name} from {from} to {to} is lost", name = kind.short(), from, to)
            }
            Self::Duplicate(MessageSignature { kind, from, to, .. }) => {
                sentence!("duplicate", "{name} from {from} to {to} is duplicated", name = kind.short(), from, to)
            }
            Self::TimeOut(server) => sentence!("time_out", "{server} times out", server),
            Self::Heartbeat(server) => sentence!("heartbeat", "{server} sends heartbeats", server),
            Self::Propose(server) => sentence!("propose", "a client writes to {server}", server),
            Self::Read(server) => sentence!("read", "a client reads from {server}", server),
            Self::Crash(server) => sentence!("crash", "{server} crashes", server),
            Self::Restart(server) => sentence!("restart", "{server} restarts", server),
            Self::Transfer { leader: server, to } => {
                sentence!("transfer", "{server} transfers leadership to {to}", server, to)
            }
            Self::Compact(server) => sentence!("compact", "{server} takes a snapshot", server),
            Self::SetMembers { leader: server, voters, learners, .. } if learners.is_empty() => {
                sentence!("set_voters", "{server} changes the voters to {voters}", server, voters = Servers(voters))
            }
            Self::SetMembers { leader: server, voters, learners, .. } => sentence!(
                "set_members",
                "{server} changes the voters to {voters} and the learners to {learners}",
                server,
                voters = Servers(voters),
                learners = Servers(learners)
            ),
            Self::SetClock { server, rate_ppm } => {
                let percent = format!("{}.{}", rate_ppm / 10_000, rate_ppm / 1_000 % 10);
                sentence!("set_clock", "{server} runs its clock at {percent} %", server, percent)
            }
            Self::Wait { us } => sentence!("wait", "{ms} ms pass", ms = us / 1_000),
        }
    }
}

/// If a description is too long, the sentences with the lowest priority are omitted first.
type Priority = u8;

/// Describes a run in as many sentences as fit into the text of a scenario.
pub(super) fn describe(world: &World) -> Vec<Sentence> {
    let mut voters = Vec::new();
    let events = world.events_since(0).filter_map(|record| describe_event(&record.happening, &mut voters));
    let mut sentences: Vec<_> = events.chain(world.violation().map(describe_violation)).collect();
    while sentences.len() > 1
        && join(sentences.iter().map(|(_, sentence)| sentence)).chars().count() > TEXT_CHARS_MAX
        && let Some(lowest) = (0..sentences.len()).min_by_key(|&position| sentences[position].0)
    {
        sentences.remove(lowest);
    }
    sentences.into_iter().map(|(_, sentence)| sentence).collect()
}

/// The English text for a scenario.
pub(super) fn paragraph(sentences: &[Sentence]) -> String {
    join(sentences.iter()).chars().take(TEXT_CHARS_MAX).collect()
}

fn join<'a>(sentences: impl Iterator<Item = &'a Sentence>) -> String {
    sentences.map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join(". ") + "."
}

fn describe_violation(violation: &Violation) -> (Priority, Sentence) {
    let plain = violation.sentence();
    let (property, text) = (violation.property.name(), plain.trim_end_matches('.'));
    let sentence = sentence!("violated", "{property} is violated: {text}", property, text);
    let Violation { servers, indexes, terms, operations, .. } = violation;
    let sentence = sentence.with("servers", servers).with("indexes", indexes).with("terms", terms);
    (9, sentence.with("operations", operations).with("details", &violation.kind()))
}

/// `voters` collects the servers that have voted since the latest election started.
fn describe_event(event: &EventKind, voters: &mut Vec<ServerId>) -> Option<(Priority, Sentence)> {
    Some(match event {
        EventKind::Decision { server, event, .. } => describe_decision(*server, event, voters)?,
        EventKind::Crashed { server, .. } => (7, Action::Crash(*server).sentence()),
        EventKind::Restarted { server } => (6, Action::Restart(*server).sentence()),
        EventKind::ReadAnswered { server, key, value: Some(value), .. } => {
            (8, sentence!("read_value", "{server} returns {value} for a read of {key}", server, value, key))
        }
        EventKind::ReadAnswered { server, key, value: None, .. } => {
            (8, sentence!("read_no_value", "{server} returns no value for a read of {key}", server, key))
        }
        &EventKind::InputApplied { input: Input::SetClock { server, rate_ppm, .. } } => {
            (6, Action::SetClock { server, rate_ppm }.sentence())
        }
        _ => return None,
    })
}

fn describe_decision(server: ServerId, event: &Event, voters: &mut Vec<ServerId>) -> Option<(Priority, Sentence)> {
    Some(match *event {
        Event::VoteGranted { again: false, .. } => {
            voters.push(server);
            return None;
        }
        Event::BecameCandidate { term, .. } => {
            voters.clear();
            (3, sentence!("became_candidate", "{server} starts an election in term {term}", server, term))
        }
        Event::BecameLeader { term, .. } => {
            let others: Vec<ServerId> = voters.drain(..).filter(|&voter| voter != server).collect();
            let voters = Servers(&others);
            let sentence = if others.is_empty() {
                sentence!("became_leader", "{server} becomes leader of term {term}", server, term)
            } else {
                sentence!(
                    "elected_by",
                    "{server} becomes leader of term {term}, elected by {voters}",
                    server,
                    term,
                    voters
                )
            };
            (8, sentence)
        }
        Event::EntriesAppended { first: EntryId { index, term }, count } => {
            let entries = EntryRange { first: index, last: Index(index.0 + count as u64 - 1) };
            (6, sentence!("appended", "{server} appends {entries} in term {term}", server, entries, term))
        }
        Event::AppendAccepted { leader, match_index, appended, .. } if appended > 0 => {
            let entries = EntryRange { first: Index(match_index.0 + 1 - appended as u64), last: match_index };
            (4, sentence!("copied", "{server} copies {entries} from {leader}", server, entries, leader))
        }
        Event::EntriesRemoved { first: EntryId { index, term }, last, .. } => {
            let entries = EntryRange { first: index, last };
            (7, sentence!("removed", "{server} removes {entries} (term {term})", server, entries, term))
        }
        Event::Committed { from, to, reason: CommitReason::QuorumHolds { holders } } => {
            let (entries, replicas) = (EntryRange { first: from.next(), last: to }, holders.voters.have);
            (8, sentence!("committed", "{server} commits {entries} (replicas: {replicas})", server, entries, replicas))
        }
        Event::Committed { from, to, .. } => {
            let entries = EntryRange { first: from.next(), last: to };
            (5, sentence!("commit_learned", "{server} marks {entries} as committed", server, entries))
        }
        Event::ConfigurationInForce { index, reason: NewConfiguration::Appended, .. } => {
            (5, sentence!("configuration_adopted", "{server} uses the configuration of entry {index}", server, index))
        }
        Event::ConfigurationInForce { reason: NewConfiguration::Truncated, .. } => {
            (5, sentence!("configuration_reverted", "{server} reverts to the previous configuration", server))
        }
        Event::LogCompacted { last_included: EntryId { index, .. }, .. } => {
            (6, sentence!("compacted", "{server} takes a snapshot up to entry {index}", server, index))
        }
        Event::SnapshotInstalled { last_included: EntryId { index, .. }, leader, .. } => (
            7,
            sentence!(
                "snapshot_installed",
                "{server} installs a snapshot from {leader} up to entry {index}",
                server,
                leader,
                index
            ),
        ),
        Event::TransferReady { to, .. } => {
            (6, sentence!("transfer_ready", "{server} asks {to} to start an election", server, to))
        }
        Event::ReadByLease { .. } => (6, sentence!("lease_read", "{server} serves a lease read", server)),
        _ => return None,
    })
}
