//! The attributes that show a simplified Raft: disabled rules, custom quorum sizes, and hidden parts of the drawing.

use raft_core::Rule;
use raft_sim_world::WorldOptions;
use serde::{Serialize, Serializer};

use super::mistake::{Expected, Mistake, number, short};
use super::spelling::{any_of, has_sign, keyword};
use super::tag::{Controls, Tag, View};

const LABEL_CHARS_MAX: usize = 32;

/// A Raft rule or option that a figure can turn on and off.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Switch {
    /// A rule of raft-core.
    Rule(Rule),
    /// A new leader appends an empty entry (P§8).
    NoOp,
    /// The state machine skips a repeated request (P§8).
    Sessions,
    /// A server asks whether it could win before it raises its term.
    PreVote,
    /// A leader that hears from no majority steps down.
    CheckQuorum,
    /// A leader answers reads at once while its lease lasts. This needs CheckQuorum.
    LeaseReads,
    /// A server that hears from a leader ignores vote requests (D§4.2.3). Switched together with CheckQuorum.
    StickyLeader,
}

impl Switch {
    /// The name of the rule, or of the option in a scenario.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Rule(rule) => rule.name(),
            Self::NoOp => "noop_on_election",
            Self::Sessions => "sessions",
            Self::PreVote => "pre_vote",
            Self::CheckQuorum => "check_quorum",
            Self::LeaseReads => "lease_reads",
            Self::StickyLeader => "sticky_leader",
        }
    }

    pub(super) fn parse(attribute: &'static str, name: &str) -> Result<Self, Mistake> {
        let options =
            [Self::NoOp, Self::Sessions, Self::PreVote, Self::CheckQuorum, Self::LeaseReads, Self::StickyLeader];
        let all = || Rule::ALL.iter().copied().map(Self::Rule).chain(options);
        let letters = |name: &str| keyword(name).chars().filter(|sign| *sign != '-').collect::<String>();
        let typed = letters(name);
        all().find(|switch| letters(switch.name()) == typed || (*switch == Self::NoOp && typed == "noop")).ok_or_else(
            || {
                let shared_words = |switch: &Self| {
                    name.split(['_', '-']).filter(|word| switch.name().split('_').any(|known| known == *word)).count()
                };
                let similar = all().rev().max_by_key(shared_words).map_or("", Self::name);
                Mistake::new(attribute, name, Expected::Rule, similar)
            },
        )
    }

    pub(super) fn is_on(self, options: &WorldOptions) -> bool {
        match self {
            Self::Rule(rule) => !options.rules_off.contains(&rule),
            Self::NoOp => options.noop_on_election,
            Self::Sessions => options.sessions,
            Self::PreVote => options.pre_vote,
            Self::CheckQuorum | Self::StickyLeader => options.check_quorum,
            Self::LeaseReads => options.lease_reads,
        }
    }

    pub(super) fn set(self, options: &mut WorldOptions, is_on: bool) {
        match self {
            Self::Rule(rule) => {
                options.rules_off.retain(|&other| other != rule);
                options.rules_off.extend((!is_on).then_some(rule));
            }
            Self::NoOp => options.noop_on_election = is_on,
            Self::Sessions => options.sessions = is_on,
            Self::PreVote => options.pre_vote = is_on,
            Self::CheckQuorum | Self::StickyLeader => {
                options.check_quorum = is_on;
                options.lease_reads &= is_on;
            }
            Self::LeaseReads => {
                options.lease_reads = is_on;
                options.check_quorum |= is_on;
            }
        }
    }
}

impl Serialize for Switch {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

/// The parts of the drawing that the attribute `hide` leaves out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Hidden {
    /// Hides terms: everything has the colour of term 1, and no text names a term.
    pub terms: bool,
    /// Hides election timers. With a script, this also keeps them from running out.
    pub timers: bool,
    /// Hides the indexes of the logs. The values remain.
    pub logs: bool,
    /// Hides which server is the leader.
    pub leader: bool,
    /// Hides which servers could still win and overwrite an entry, for an exercise that asks this.
    pub winners: bool,
    /// Hides the strike-through on committed entries that a later leader will replace.
    pub losses: bool,
}

/// Quorum sizes in place of majorities.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Quorums {
    /// The number of copies needed to commit an entry.
    pub write: u8,
    /// The number of votes needed to win an election.
    pub election: u8,
    /// The minimum number of servers that a write quorum and an election quorum have in common.
    pub shared: u8,
}

impl Tag {
    pub(super) fn words(&self, name: &str) -> impl Iterator<Item = &str> {
        self.get(name)
            .unwrap_or_default()
            .split(|sign: char| sign.is_whitespace() || has_sign(",，、[]", sign))
            .filter(|word| !word.is_empty())
    }

    pub(super) fn hidden(&self) -> Result<Hidden, Mistake> {
        let mut hidden = Hidden::default();
        for word in self.words("hide") {
            match &*keyword(word) {
                "terms" | "timers" if self.view()? == View::Timers => {
                    return Err(Mistake::new("hide", word, Expected::Without, "view=\"timers\""));
                }
                "terms" if self.view()? == View::Terms => {
                    return Err(Mistake::new("hide", word, Expected::Without, "view=\"terms\""));
                }
                "terms" if self.get("logs").is_some() => {
                    return Err(Mistake::new("hide", word, Expected::Without, "logs"));
                }
                "terms" => hidden.terms = true,
                "timers" => hidden.timers = true,
                "logs" => hidden.logs = true,
                "leader" => hidden.leader = true,
                "winners" => hidden.winners = true,
                "losses" => hidden.losses = true,
                _ => {
                    return Err(Mistake::new(
                        "hide",
                        word,
                        Expected::OneOf,
                        "terms, timers, logs, leader, winners, losses",
                    ));
                }
            }
        }
        Ok(hidden)
    }

    /// Parses the labels of the two quorums in the view `overlap`. Empty if there are none.
    pub(super) fn labels(&self) -> Result<Vec<String>, Mistake> {
        let is_overlap = self.view()? == View::Overlap;
        let Some(text) = self.get("labels").filter(|_| is_overlap) else { return Ok(Vec::new()) };
        let mut labels = text.split(any_of(if has_sign(text, '|') { "|" } else { ",，" })).map(str::trim);
        match [labels.next(), labels.next(), labels.next()] {
            [Some(left), Some(right), None] if !left.is_empty() && !right.is_empty() => {
                Ok(vec![short("labels", left, LABEL_CHARS_MAX)?, short("labels", right, LABEL_CHARS_MAX)?])
            }
            _ => Err(Mistake::new("labels", text, Expected::Like, "voted for S1 | voted for S2")),
        }
    }

    /// Parses the quorum sizes, if the tag sets, controls or draws one. A size that is not given is a majority.
    pub(super) fn quorums(&self, controls: &Controls, servers: u32) -> Result<Option<Quorums>, Mistake> {
        let size = |name| self.get(name).map(|text| number(name, text, 1, servers.into())).transpose();
        let sizes = [size("write-quorum")?, size("election-quorum")?];
        let is_wanted = controls.write_quorum || controls.election_quorum || self.view()? == View::Overlap;
        let [write, election] = sizes.map(|size| size.unwrap_or(u64::from(servers) / 2 + 1) as u8);
        let shared = (write + election).saturating_sub(servers as u8);
        let quorums = (is_wanted || sizes != [None, None]).then_some(Quorums { write, election, shared });
        // Custom quorum sizes exclude controls that cause elections, because those report whether a majority is left.
        if quorums.is_some() && controls.cause_elections() {
            let found = self.get("controls").unwrap_or_default();
            return Err(Mistake::new("controls", found, Expected::Without, "write-quorum, election-quorum"));
        }
        Ok(quorums)
    }
}
