//! Parses one command of a script (docs/figures.md).

use raft_core::ServerId;

use super::exchange::{Exchange, has_arrow, has_arrow_sign, is_exchange};
use super::mistake::{Expected, Mistake, number, short};
use super::names::{Names, ends_word};
use super::spelling::{
    COMMAS, Vocabulary, after_prefix, any_of, has_sign, is_among, keyword, slice, split_while, unquoted,
    without_full_stop,
};

const WAIT_MS_MAX: u64 = 10_000;
pub(super) const VALUE_CHARS_MAX: usize = 12;
/// The range of clock speeds that the simulator supports.
const CLOCK_PERCENT_MIN: u64 = 50;
const CLOCK_PERCENT_MAX: u64 = 200;
/// A placeholder id for the word `leader`: the server that leads when the command runs.
const LEADER: ServerId = ServerId(0);
/// The separators, brackets and quotes that are allowed in a list of servers.
const LIST_SIGNS: &str = " ,，、&{}[]()\"'“”‘’";

pub(super) const COMMANDS: Vocabulary = Vocabulary(&[
    "elect election leader campaign vote",
    "timeout time expire candidate",
    "write set put append propose commit replicate",
    "send request retry",
    "read get query",
    "crash kill stop fail down shutdown",
    "restart recover revive resume reboot up",
    "wipe erase destroy",
    "cut isolate disconnect drop",
    "partition split",
    "heal reconnect connect restore rejoin uncut",
    "slow delay",
    "hold",
    "release deliver",
    "clock drift",
    "heartbeat ping",
    "snapshot compact",
    "members add remove join config reconfigure",
    "learner",
    "transfer handover",
    "wait sleep pause tick",
    "start begin",
    "mark note highlight label",
]);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Command {
    Elect(Vec<ServerId>),
    TimeOut(Vec<ServerId>),
    Write(String, Option<ServerId>),
    /// A write by a client that looks for the leader and retries.
    Send(String),
    Read(String, Option<ServerId>),
    Crash(Vec<ServerId>),
    Restart(Vec<ServerId>),
    Wipe(Vec<ServerId>),
    /// Cuts the link between two servers, or all links of one server.
    Cut(ServerId, Option<ServerId>),
    /// Restores the link between two servers, or the links of one server.
    Uncut(ServerId, Option<ServerId>),
    Partition(Vec<Vec<ServerId>>),
    Heal,
    Slow(Vec<ServerId>),
    /// Holds the next message from the first server to the second.
    Hold(ServerId, ServerId),
    Release,
    Clock {
        servers: Vec<ServerId>,
        rate_ppm: u32,
    },
    Heartbeat,
    Snapshot(Vec<ServerId>),
    Members(Vec<ServerId>),
    Learner(Vec<ServerId>),
    Transfer(ServerId),
    Wait {
        us: u64,
    },
    Start,
    /// Messages that the author lists manually, with an arrow or `repairs`.
    Exchange(Exchange),
}

impl Command {
    /// Replaces the word `leader` in the command with the given server. Returns `None` if it is needed and missing.
    pub(super) fn resolve_leader(&self, leader: Option<ServerId>) -> Option<Self> {
        let resolve = |server: &mut ServerId| {
            *server = if *server == LEADER { leader? } else { *server };
            Some(())
        };
        let mut command = self.clone();
        match &mut command {
            Self::Elect(servers)
            | Self::TimeOut(servers)
            | Self::Crash(servers)
            | Self::Restart(servers)
            | Self::Wipe(servers)
            | Self::Slow(servers)
            | Self::Clock { servers, .. }
            | Self::Learner(servers)
            | Self::Snapshot(servers)
            | Self::Members(servers) => servers.iter_mut().try_for_each(resolve)?,
            Self::Partition(groups) => groups.iter_mut().flatten().try_for_each(resolve)?,
            Self::Write(_, at) | Self::Read(_, at) => at.iter_mut().try_for_each(resolve)?,
            Self::Cut(one, other) | Self::Uncut(one, other) => {
                resolve(one).and(other.iter_mut().try_for_each(resolve))?
            }
            Self::Hold(from, to) => resolve(from).and(resolve(to))?,
            Self::Exchange(Exchange { senders, receivers, .. }) => {
                senders.iter_mut().chain(receivers).try_for_each(resolve)?
            }
            Self::Transfer(to) => resolve(to)?,
            Self::Send(_) | Self::Heal | Self::Release | Self::Heartbeat | Self::Wait { .. } | Self::Start => {}
        }
        Some(command)
    }
}

/// Whether the first word is a command other than `mark`. That word is excluded because version 1 of the script
/// language allows it as a server's name, and at the start of a caption's second line.
pub(super) fn starts_with_command(text: &str) -> bool {
    let (word, _) = split_while(text.trim_start(), |sign| sign.is_ascii_alphanumeric() || has_sign("-_", sign));
    COMMANDS.find(&keyword(word)).is_some_and(|command| command != "mark")
}

/// Parses one command. The words of `text` must be separated by single spaces.
#[derive(Clone, Copy)]
pub(super) struct Parser<'a> {
    pub(super) text: &'a str,
    pub(super) names: &'a Names,
    pub(super) servers: u32,
}

impl Parser<'_> {
    pub(super) fn command(&self) -> Result<Command, Mistake> {
        let (typed, rest) = self.text.split_once(' ').unwrap_or((self.text, ""));
        let word = &*keyword(typed);
        let list = |text: &str| self.list(word, text);
        Ok(match (word, rest) {
            ("elect", _) => Command::Elect(list(rest)?),
            ("timeout", _) => Command::TimeOut(list(rest)?),
            ("crash", _) => Command::Crash(list(rest)?),
            ("restart", _) => Command::Restart(list(rest)?),
            ("wipe", _) => Command::Wipe(list(rest)?),
            ("learner", _) => Command::Learner(list(rest)?),
            ("clock", _) => self.clock(rest)?,
            ("hold", _) => self.hold(rest)?,
            ("release", "") => Command::Release,
            ("slow", _) => Command::Slow(list(rest)?),
            ("snapshot", _) => Command::Snapshot(list(rest)?),
            ("members", _) => Command::Members(list(rest)?),
            ("partition", _) => Command::Partition(self.groups(rest)?),
            ("write", _) => self.request(rest, "write x=1 at S1").map(|(text, at)| Command::Write(text, at))?,
            ("send", _) => match self.request(rest, "send x=1")? {
                (text, None) => Command::Send(text),
                _ => return Err(self.like("send x=1")),
            },
            ("read", _) => self.request(rest, "read x at S1").map(|(key, at)| Command::Read(key, at))?,
            ("cut", _) => self.links(rest, "cut S1 S2").map(|(one, other)| Command::Cut(one, other))?,
            ("transfer", _) => Command::Transfer(self.only(after_prefix(rest, "to ").unwrap_or(rest), "transfer S2")?),
            ("wait", "") => return Err(self.like("wait 200")),
            ("wait", _) => Command::Wait { us: milliseconds(rest)? * 1_000 },
            ("heal", "" | "all") => Command::Heal,
            ("heal", _) => self.links(rest, "heal S1 S2").map(|(one, other)| Command::Uncut(one, other))?,
            ("heartbeat", "") => Command::Heartbeat,
            ("start", "") => Command::Start,
            ("start", _) if list(rest).is_ok() => return Err(Mistake::new("do", typed, Expected::Meant, "restart")),
            ("heartbeat" | "release" | "start", _) => return Err(self.like(word)),
            _ if is_exchange(self.text) && word.starts_with("client") && self.server_at_start(self.text).is_none() => {
                return Err(self.like("write x=1"));
            }
            _ if is_exchange(self.text) => self.exchange()?,
            ("sequencediagram", _) => return Err(self.like("view: sequence")),
            ("participant", _) => return Err(self.like("names: A B C")),
            ("mark", _) => return Err(self.like("…; mark S2 4-5: …")),
            _ => return Err(self.unknown_command(typed)),
        })
    }

    /// Builds the error for an unknown command. It blames the first word, unless that is a server, as in `S1 crashes`.
    fn unknown_command(&self, typed: &str) -> Mistake {
        let unknown = Mistake::unknown("do", typed, &COMMANDS);
        match self.server_at_start(self.text) {
            None if unknown.expected == Expected::Meant => unknown,
            _ if has_arrow_sign(self.text) => self.lacks_arrow(),
            Some((_, rest)) if rest.split(' ').any(|word| self.server_at_start(word).is_some()) => self.lacks_arrow(),
            Some((_, rest)) => self.like(if has_arrow(rest) { "S1 repairs S2" } else { "crash S1" }),
            None => unknown,
        }
    }

    pub(super) fn like(&self, example: &str) -> Mistake {
        Mistake::new("do", self.text, Expected::Like, example)
    }

    /// Parses the server at the start of a text, and returns it with the rest. Does not check that the server exists.
    pub(super) fn server_at_start<'t>(&self, text: &'t str) -> Option<(ServerId, &'t str)> {
        let leader = after_prefix(after_prefix(text, "the ").unwrap_or(text), "leader").filter(|rest| ends_word(rest));
        let numbered = self.names.numbered_at_start(text).filter(|(server, _)| *server != LEADER);
        self.names.named_at_start(text).or(numbered).or(leader.map(|rest| (LEADER, rest)))
    }

    pub(super) fn server<'t>(&self, text: &'t str) -> Result<(ServerId, &'t str), Mistake> {
        let found = match self.server_at_start(text) {
            Some((server, rest)) if server.0 <= self.servers => {
                return self.names.check_unique("do", text).map(|()| (server, rest));
            }
            Some((_, rest)) => slice(text, ..text.len() - rest.len()),
            None => text.split(' ').next().unwrap_or(text),
        };
        Err(self.names.unknown("do", found, self.servers))
    }

    fn only(&self, text: &str, example: &str) -> Result<ServerId, Mistake> {
        if let (server, None) = self.links(text, example)? { Ok(server) } else { Err(self.like(example)) }
    }

    /// Parses one or two servers. Rejects `S1, S2` (all links of both?) and `S1 -> S2` (one direction?) as ambiguous.
    fn links(&self, text: &str, example: &str) -> Result<(ServerId, Option<ServerId>), Mistake> {
        if text.is_empty() || text.contains(any_of(COMMAS)) {
            return Err(self.like(example));
        }
        let (one, rest) = self.server(unquoted(text))?;
        if rest.is_empty() {
            return Ok((one, None));
        }
        let rest = ["<->", "↔", "--", "-", "–", "—", "from ", ""].iter().find_map(|tie| after_prefix(rest.trim(), tie));
        match self.server(rest.unwrap_or_default().trim()) {
            Ok((other, "")) => Ok((one, Some(other))),
            Err(unknown) if !ends_word(&unknown.found) => Err(unknown),
            _ => Err(self.like(example)),
        }
    }

    /// Parses the sender and the receiver, as in `S2 S1`, `S2 to S1` or `S2 -> S1`.
    fn hold(&self, text: &str) -> Result<Command, Mistake> {
        let example = "hold S2 to S1";
        self.server_at_start(text).ok_or_else(|| self.like(example))?;
        let (from, rest) = self.server(text)?;
        let rest = ["to ", "->", "→", ""].iter().find_map(|tie| after_prefix(rest.trim(), tie));
        Ok(Command::Hold(from, self.only(rest.unwrap_or_default().trim(), example)?))
    }

    /// Parses servers and their clock speed. The percent sign is required: a bare number could be a server or a time.
    fn clock(&self, text: &str) -> Result<Command, Mistake> {
        let parts = text.strip_suffix(any_of("%％")).and_then(|text| text.trim_end().rsplit_once(any_of(" ")));
        let (servers, percent) = parts.ok_or_else(|| self.like("clock S1 50%"))?;
        let percent = number("do", percent, CLOCK_PERCENT_MIN, CLOCK_PERCENT_MAX)?;
        Ok(Command::Clock { servers: self.list("clock", servers)?, rate_ppm: percent as u32 * 10_000 })
    }

    /// Parses a list of at least one server, and drops duplicates.
    pub(super) fn list(&self, word: &str, mut text: &str) -> Result<Vec<ServerId>, Mistake> {
        let mut servers = Vec::new();
        while !text.is_empty() {
            let after_filler = text.strip_prefix(any_of(LIST_SIGNS)).or(after_prefix(text, "and "));
            if let Some(rest) = after_filler.filter(|_| self.names.named_at_start(text).is_none()) {
                text = rest;
                continue;
            }
            let (server, rest) = self.server(text)?;
            if !servers.contains(&server) {
                servers.push(server);
            }
            text = rest;
        }
        if servers.is_empty() { Err(self.like(&[word, "S1"].join(" "))) } else { Ok(servers) }
    }

    fn groups(&self, text: &str) -> Result<Vec<Vec<ServerId>>, Mistake> {
        let mut groups = Vec::new();
        for text in text.split(any_of("|｜/")) {
            let group = self.list("partition", text)?;
            // Reject `S1 S2, S3`, `{S1} {S2}` and `S1 S2 and S3`, because each may be meant as two groups.
            let joints = text.matches(any_of(",，、&")).count()
                + text.split(' ').filter(|word| word.eq_ignore_ascii_case("and")).count();
            let has_inner_end = text.trim().split(any_of("}])")).nth(1).is_some_and(|rest| !rest.is_empty());
            let is_everybody = group.len() == self.servers as usize;
            if has_inner_end || (joints > 0 && (joints + 1 != group.len() || is_everybody)) {
                return Err(self.like("partition S1 S2 | S3"));
            }
            groups.push(group);
        }
        Ok(groups)
    }

    /// Parses the key of a read or the text of a write, and the optional server after `at`.
    fn request(&self, text: &str, example: &str) -> Result<(String, Option<ServerId>), Mistake> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let is_preposition = |at: &usize| is_among(&keyword(words[*at]), "at to on from @");
        let at = (1..words.len().saturating_sub(1)).rfind(is_preposition);
        let written = words[..at.unwrap_or(words.len())].join(" ");
        let value = plain_assignment(without_full_stop(unquoted(&written)));
        // Spaces and commas are allowed in `Put(x, 1)` and `"SET x=1"`, because the end of the value is clear.
        let is_enclosed = unquoted(&written) != written
            || (value.ends_with(')') && value.split_once('(').is_some_and(|(name, _)| !has_sign(name, ' ')));
        let place = at.map(|at| words[at + 1..].join(" "));
        // In `write x to 3`, the 3 is meant as a value and not as server S3, so reject it.
        let is_number = |at: usize| keyword(words[at]) == "to" && words[at + 1].parse::<u32>().is_ok();
        if value.is_empty() || (value.contains(any_of(" ,")) && !is_enclosed) || at.is_some_and(is_number) {
            return Err(self.like(example));
        }
        Ok((short("do", &value, VALUE_CHARS_MAX)?, place.map(|place| self.only(&place, example)).transpose()?))
    }
}

/// Normalizes `x ← 3`, `x := 3` and `x = 3` to `x=3`.
fn plain_assignment(text: &str) -> String {
    for (at, _) in text.char_indices() {
        for sign in ["+=", ":=", "：=", "<-", "←", "⟵", "≔", "＝", "="] {
            if let Some(value) = after_prefix(slice(text, at..), sign).filter(|_| at > 0) {
                return [slice(text, ..at).trim(), value.trim()].join(if sign == "+=" { sign } else { "=" });
            }
        }
    }
    text.to_owned()
}

/// Reads `200`, `200 ms` or `1.5s`.
fn milliseconds(text: &str) -> Result<u64, Mistake> {
    let (amount, unit) = split_while(text, |sign| sign.is_ascii_digit() || sign == '.');
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
    let digits = match (&*keyword(unit), "000".get(fraction.len()..)) {
        (unit, Some(zeros)) if is_among(unit, "s sec second seconds 秒") => [whole, fraction, zeros].join(""),
        (unit, _) if is_among(unit, "ms milliseconds 毫秒") => amount.to_owned(),
        _ => return number("do", text, 1, WAIT_MS_MAX),
    };
    number("do", &digits, 1, WAIT_MS_MAX).map_err(|_| Mistake::new("do", text, Expected::Like, "1 ms … 10 s"))
}
