//! The attribute `names`, and the ways to write a server.

use raft_core::ServerId;

use super::SERVERS_MAX;
use super::mistake::{Expected, Mistake, short};
use super::spelling::{
    COMMAS, after_prefix, any_of, has_sign, is_among, keyword, single_spaced, split_while, unquoted,
};
use super::tag::Tag;
use super::typed_logs::names_of_rows;

const NAME_CHARS_MAX: usize = 12;
/// The characters that server names must not contain, because scripts or logs use them.
const RESERVED: &str = ";；:：|/#";
/// The prefixes that are allowed before a server's number.
const NUMBER_WORDS: [&str; 5] = ["server", "node", "s+", "s", ""];

/// The names that a tag gives to its servers, from S1 on. Without any, they are S1, S2 and so on.
#[derive(Default)]
pub(super) struct Names {
    list: Vec<String>,
    /// Whether the names come from the row labels of `logs`, and not from the attribute `names`.
    pub(super) are_from_rows: bool,
}

impl Names {
    /// Reads the names from the attribute `names`, or else from the row labels of `logs`.
    pub(super) fn of_tag(tag: &Tag) -> Result<Self, Mistake> {
        match tag.get("names") {
            Some(text) => Self::parse(text),
            None => Ok(tag.get("logs").and_then(names_of_rows).unwrap_or_default()),
        }
    }

    /// Parses a list of names, separated by commas or, if there is no comma, by spaces.
    pub(super) fn parse(text: &str) -> Result<Self, Mistake> {
        let text = single_spaced(text);
        let list = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(&text);
        let separators = if list.contains(any_of(COMMAS)) { COMMAS } else { " " };
        let mut names: Vec<String> = Vec::new();
        for name in list.split(any_of(separators)).map(unquoted).filter(|name| !name.is_empty()) {
            if name.chars().any(|sign| has_sign(RESERVED, sign) || sign.is_control()) {
                return Err(Mistake::new("names", name, Expected::Names, ""));
            }
            if names.len() == SERVERS_MAX as usize {
                return Err(Mistake::new("names", &text, Expected::FewerServers, &SERVERS_MAX.to_string()));
            }
            names.push(short("names", name, NAME_CHARS_MAX)?);
        }
        if separators == " " && names.iter().any(|name| is_first_word(name, &names)) {
            return Err(Mistake::new("names", &text, Expected::Names, ""));
        }
        Ok(Self { list: names, are_from_rows: false })
    }

    pub(super) fn taken_from_rows(self) -> Self {
        Self { are_from_rows: true, ..self }
    }

    /// The number of names, if there are any.
    pub(super) fn count(&self) -> Option<u32> {
        Some(self.list.len() as u32).filter(|count| *count > 0)
    }

    pub(super) fn of(&self, number: u32) -> String {
        self.given(number).cloned().unwrap_or_else(|| ServerId(number).to_string())
    }

    fn given(&self, number: u32) -> Option<&String> {
        self.list.get(number.checked_sub(1)? as usize)
    }

    /// The servers that have the same name as `server`, in order, including `server` itself.
    pub(super) fn namesakes(&self, server: ServerId) -> Vec<ServerId> {
        let is_same = |&other: &u32| self.of(other).eq_ignore_ascii_case(&self.of(server.0));
        (1..=self.list.len() as u32).filter(is_same).map(ServerId).collect()
    }

    /// The server's name, if it has one that no other server shares.
    fn unique(&self, number: u32) -> Option<&String> {
        self.given(number).filter(|_| self.namesakes(ServerId(number)).len() == 1)
    }

    /// Refuses a text that starts with the name of several servers.
    pub(super) fn check_unique(&self, attribute: &'static str, text: &str) -> Result<(), Mistake> {
        match self.named_at_start(text) {
            Some((server, _)) if self.unique(server.0).is_none() => {
                let numbered: Vec<String> = self.namesakes(server).iter().map(ServerId::to_string).collect();
                Err(Mistake::new(attribute, &self.of(server.0), Expected::UniqueName, &numbered.join(", ")))
            }
            _ => Ok(()),
        }
    }

    /// Matches the longest server name at the start of a text. Returns the first server of that name, and the rest.
    pub(super) fn named_at_start<'a>(&self, text: &'a str) -> Option<(ServerId, &'a str)> {
        let matches = (1..).zip(&self.list).filter_map(|(id, name)| Some((ServerId(id), after_prefix(text, name)?)));
        matches.filter(|(_, rest)| ends_word(rest)).min_by_key(|(_, rest)| rest.len())
    }

    /// Matches a server number at the start of a text: `S1`, `server 1`, `node1` or `1`. Also returns the rest.
    pub(super) fn numbered_at_start<'a>(&self, text: &'a str) -> Option<(ServerId, &'a str)> {
        let (word, digits) = NUMBER_WORDS.iter().find_map(|word| Some((word, after_prefix(text, word)?)))?;
        let (digits, rest) = split_while(digits.trim_start(), |sign| sign.is_ascii_digit());
        let number = digits.parse().ok()?;
        let name = self.unique(number).map_or("", |name| name);
        let (own_word, own_digits) = split_while(name, |sign| !sign.is_ascii_digit());
        // Reject `S1` as ambiguous if server 1 has another number in its name, as in `n0 n1 n2`. But accept `S2` for
        // `Follower 1` in `Leader, Follower 1`, where the name's number counts only the followers.
        let counts_some =
            self.list.iter().any(|other| !other.starts_with(own_word)) && !is_among(&keyword(own_word), "s server");
        let is_clear = own_digits.is_empty() || own_digits == digits || (*word == "s" && counts_some);
        (ends_word(rest) && is_clear).then_some((ServerId(number), rest))
    }

    /// Reports a word that names no server.
    pub(super) fn unknown(&self, attribute: &'static str, word: &str, servers: u32) -> Mistake {
        match self.count() {
            Some(_) => Mistake::new(attribute, word, Expected::OneOf, &self.list.join(", ")),
            None => Mistake::new(attribute, word, Expected::Server, &self.of(servers)),
        }
    }

    /// Replaces `S1`, `S2` and so on with the servers' names in a mistake's example or reason.
    pub(super) fn reword(&self, mut mistake: Mistake) -> Mistake {
        mistake.names =
            (1..=self.list.len() as u32).map(|id| self.substitute_names(&ServerId(id).to_string())).collect();
        match mistake.expected {
            Expected::Leader => mistake.detail = self.substitute_names("S1"),
            Expected::Like
            | Expected::Arrow
            | Expected::Valid
            | Expected::PossibleLogs
            | Expected::Reachable
            | Expected::MoreRows
            | Expected::NonLeader
            | Expected::LeaderByHand
            | Expected::Candidate
            | Expected::TrueReply
            | Expected::WaitingReply => mistake.detail = self.substitute_names(&mistake.detail),
            _ => {}
        }
        mistake
    }

    fn substitute_names(&self, text: &str) -> String {
        let mut parts = text.split('S');
        let mut result = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (digits, rest) = split_while(part, |sign| sign.is_ascii_digit());
            let name = digits.parse().ok().and_then(|number| self.unique(number));
            result.extend(name.map_or(["S", part], |name| [name, rest]));
        }
        result
    }
}

/// Whether a word is a prefix of names, like `Node` in `Node 1 Node 2`: it is repeated, always before another word.
fn is_first_word(word: &str, words: &[String]) -> bool {
    let copies = words.iter().filter(|other| *other == word).count();
    copies > 1 && words.windows(2).filter(|pair| pair[0] == word && pair[1] != word).count() == copies
}

/// Whether `rest` begins at a word boundary.
pub(super) fn ends_word(rest: &str) -> bool {
    !rest.starts_with(|sign: char| sign.is_ascii_alphanumeric())
}
