//! Parses the commands with which an author lists messages manually: arrows and `repairs` (docs/figures.md).

use raft_core::ServerId;

use super::command::{Command, Parser, starts_with_command};
use super::mistake::{Expected, Mistake};
use super::spelling::{after_prefix, any_of, has_sign, is_among, keyword, slice};

const EXAMPLE: &str = "S1 -> S2 append after 3 to 5";

/// The spellings of arrows, including Mermaid's. A spelling comes before its prefixes, so that the longest matches.
const SIGNS: [(&str, Way); 4] = [
    ("<<-->> <<->> <--> <-> ↔ ⇄", Way::RoundTrip),
    ("-->> ->> --> -> → –>", Way::Delivered),
    ("--x -x –x", Way::Lost),
    ("repairs", Way::Repair),
];

/// Step names that imply a positive reply. `NO_NAMES` imply a negative reply.
const YES_NAMES: &str = "yes true ok accept accepted granted success vote-granted success=true votegranted=true \
    接受 已接受 被接受 同意 同意投票 成功";
const NO_NAMES: &str = "no false refuse refused reject rejected denied vote-denied success=false votegranted=false \
    拒绝 已拒绝 被拒绝 被拒 拒绝投票";

/// The kind of arrow between the senders and the receivers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Way {
    Delivered,
    Lost,
    RoundTrip,
    Repair,
    RepairByTerm,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RequestKind {
    Append,
    Heartbeat,
    Vote,
}

/// Messages from each sender to each receiver.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Exchange {
    pub(super) senders: Vec<ServerId>,
    pub(super) receivers: Vec<ServerId>,
    pub(super) way: Way,
    /// `None` for a reply.
    pub(super) request: Option<RequestKind>,
    /// The prevLogIndex, if the author gives it. `up_to` is likewise the index of the last entry to send.
    pub(super) after: Option<u32>,
    pub(super) up_to: Option<u32>,
    /// Whether the author expects a positive or a negative reply, if stated.
    pub(super) claim: Option<bool>,
}

/// Splits a text into the senders, the arrow and the rest. `hold S2 -> S1` and `write x->3` count as no arrow.
fn split(text: &str) -> Option<(&str, Way, &str)> {
    if starts_with_command(text) {
        return None;
    }
    // Prefer an arrow after a space, because a server name such as `node-x` contains the arrow `-x`.
    let places = || text.char_indices().map(|(at, _)| at);
    places().filter(|&at| slice(text, ..at).ends_with(' ')).chain(places()).find_map(|at| {
        SIGNS.iter().find_map(|&(spellings, way)| {
            let rest = spellings.split_whitespace().find_map(|sign| after_prefix(slice(text, at..), sign))?;
            Some((slice(text, ..at).trim(), way, rest.trim()))
        })
    })
}

pub(super) fn has_arrow(text: &str) -> bool {
    split(text).is_some()
}

pub(super) fn is_exchange(text: &str) -> bool {
    split(text).is_some_and(|(senders, _, rest)| !senders.is_empty() && !rest.is_empty())
}

/// Whether the text has an arrow, or a sign that is meant as one, such as `<-` and `=>`.
pub(super) fn has_arrow_sign(text: &str) -> bool {
    let is_shaft = |sign: char| has_sign("-=–—", sign);
    let mut neighbours = text.chars().zip(text.chars().skip(1));
    text.contains(any_of("←→↔⇄⇐⇒⇔⟵⟶"))
        || is_among("-x", text)
        || neighbours.any(|(one, next)| (one == '<' && is_shaft(next)) || (is_shaft(one) && next == '>'))
}

fn request_kind(word: &str) -> Option<RequestKind> {
    match &*keyword(word) {
        "append" | "appendentries" => Some(RequestKind::Append),
        "heartbeat" => Some(RequestKind::Heartbeat),
        "vote" | "requestvote" => Some(RequestKind::Vote),
        _ => None,
    }
}

fn claim(word: &str) -> Option<bool> {
    let word = keyword(word);
    is_among(&word, "yes true no false").then(|| is_among(&word, "yes true"))
}

/// Whether the `name` after a colon is the message or reply of the arrow in `text`, and not the name of a step.
/// Mermaid writes arrows this way: `S1->>S2: AppendEntries` and `S2-->>S1: false`.
pub(super) fn is_completed_by(text: &str, name: &str) -> bool {
    let Some((_, way, rest)) = split(text) else { return false };
    let is_keyword = |word: &str| request_kind(word).is_some() || claim(word).is_some();
    let lacks_claim = rest.split(' ').all(|word| claim(word).is_none());
    way != Way::Repair
        && ((is_keyword(name) && !rest.split(' ').any(is_keyword)) || (claim(name).is_some() && lacks_claim))
}

impl Exchange {
    /// Takes the expected reply from a step name such as `accepted`, so that a different real reply is reported.
    pub(super) fn take_claim_from(&mut self, name: &str) {
        // A question mark is not trimmed, so the name `accepted?` sets no expected reply.
        let name = keyword(name.trim_matches(any_of(" .!()。！（）")));
        let (says_yes, says_no) = (is_among(&name, YES_NAMES), is_among(&name, NO_NAMES));
        if (says_yes || says_no) && matches!(self.way, Way::Delivered | Way::RoundTrip) {
            self.claim.get_or_insert(says_yes);
        }
    }
}

impl Parser<'_> {
    pub(super) fn exchange(&self) -> Result<Command, Mistake> {
        let (senders, way, rest) = split(self.text).ok_or_else(|| self.like(EXAMPLE))?;
        // In `S1 <-x S2` and `S1 ->x S2`, blame the arrow. Its extra characters would be reported as an unknown server.
        let is_in_arrow = |mistake: &Mistake| mistake.found.starts_with(any_of("<>-=")) || mistake.found == "x";
        let blame_arrow = |mistake: Mistake| if is_in_arrow(&mistake) { self.lacks_arrow() } else { mistake };
        let senders = self.list("", senders).map_err(blame_arrow)?;
        // Skip a `+` or `-` before the receiver. Mermaid uses them for activation boxes.
        let (receivers, rest) = self.leading_servers(rest.trim_start_matches(['+', '-'])).map_err(blame_arrow)?;
        let mut exchange = Exchange { senders, receivers, way, request: None, after: None, up_to: None, claim: None };
        if way == Way::Repair {
            exchange.request = Some(RequestKind::Append);
            exchange.way = match &*keyword(rest) {
                "" => Way::Repair,
                "by-term" => Way::RepairByTerm,
                _ => return Err(self.like("S1 repairs S2 by term")),
            };
        } else {
            self.read_details(rest, &mut exchange)?;
        }
        Ok(Command::Exchange(exchange))
    }

    pub(super) fn lacks_arrow(&self) -> Mistake {
        Mistake::new("do", self.text, Expected::Arrow, "S1 -> S2, S1 <-> S2, S1 -x S2")
    }

    fn leading_servers<'t>(&self, mut text: &'t str) -> Result<(Vec<ServerId>, &'t str), Mistake> {
        let mut servers = Vec::new();
        while servers.is_empty() || self.server_at_start(text).is_some() {
            let (server, rest) = self.server(text)?;
            if !servers.contains(&server) {
                servers.push(server);
            }
            let rest = rest.trim_start_matches([' ', ',', '，', '、']);
            text = after_prefix(rest, "and ").unwrap_or(rest);
        }
        Ok((servers, text))
    }

    fn read_details(&self, text: &str, exchange: &mut Exchange) -> Result<(), Mistake> {
        let mut words = text.split_whitespace();
        while let Some(word) = words.next() {
            let mut index = || words.next().and_then(|word| word.parse().ok()).ok_or_else(|| self.like(EXAMPLE));
            match (&*keyword(word), exchange.request) {
                ("after", Some(RequestKind::Append | RequestKind::Heartbeat)) if exchange.after.is_none() => {
                    exchange.after = Some(index()?);
                }
                ("to", Some(RequestKind::Append)) if exchange.up_to.is_none() => exchange.up_to = Some(index()?),
                _ if exchange.claim.is_none() && claim(word).is_some() => exchange.claim = claim(word),
                (_, None) => exchange.request = Some(request_kind(word).ok_or_else(|| unknown_kind(word))?),
                _ => return Err(self.like(EXAMPLE)),
            }
        }
        match (exchange.way, exchange.request) {
            (Way::RoundTrip, None) => Err(self.like("S1 <-> S2 append")),
            _ => Ok(()),
        }
    }
}

fn unknown_kind(word: &str) -> Mistake {
    Mistake::new("do", word, Expected::OneOf, "append, heartbeat, vote, yes, no")
}
