//! The names of a figure's attributes, and notices about attributes that have no effect.

use super::mistake::{Expected, Mistake};
use super::spelling::{Vocabulary, any_of, is_among, keyword, split_while};
use super::tag::{Tag, View};

pub(super) const ATTRIBUTES: Vocabulary = Vocabulary(&[
    "view type mode kind show",
    "controls steps rule compare buttons",
    "do script commands actions run",
    "servers nodes node n size replicas peers count",
    "names server-names node-names",
    "seed",
    "scenario scene preset example",
    "src file source href url",
    "logs entries",
    "first-index start-index offset",
    "impossible",
    "range time duration",
    "step panels",
    "speed",
    "pre-vote",
    "check-quorum",
    "lease-reads lease leases",
    "no-op noop-on-election",
    "next-index",
    "timeline",
    "clocks",
    "without disable rules-off",
    "write-quorum quorum",
    "election-quorum read-quorum vote-quorum",
    "labels",
    "hide",
    "autoplay play loop",
    "caption title fig-cap description",
    "playground link",
    "lang language locale",
    "id",
]);

/// The names of the boolean attributes.
pub(super) const BOOLEANS: &str =
    "pre-vote check-quorum lease-reads no-op next-index timeline clocks autoplay impossible";

/// Attributes of HTML and of web frameworks, or their prefixes, as in `data-x` and `v-if`.
const FOREIGN: &str = "accesskey align alt aria autocapitalize autocorrect autofocus class classname contenteditable \
    data defer dir draggable enterkeyhint exportparts fig height hidden hx inert inputmode is itemid itemprop itemref \
    itemscope itemtype key markdown ng nonce part phx popover ref role slot spellcheck style tabindex title translate \
    up v width writingsuggestions x xmlns";

/// Parses a boolean attribute. As in HTML, an empty value or the attribute's own name means true.
pub(super) fn boolean(name: &'static str, value: &str) -> Result<bool, Mistake> {
    match &*keyword(value) {
        word if is_among(word, "false no off 0 disabled none") => Ok(false),
        word if word.is_empty() || word == name || is_among(word, "true yes on 1 enabled") => Ok(true),
        _ => Err(Mistake::new(name, value, Expected::OneOf, "true, false")),
    }
}

/// Whether an attribute is meant for the browser or for a framework, as `onclick`, `:key` and `_ngcontent` are.
fn is_foreign(name: &str) -> bool {
    let name = keyword(name);
    let (first_word, _) = split_while(&name, |sign| sign.is_ascii_alphabetic());
    let (_, odd_signs) = split_while(&name, |sign| sign.is_ascii_alphabetic() || sign == '-');
    first_word.is_empty() || !odd_signs.is_empty() || name.starts_with("on") || is_among(first_word, FOREIGN)
}

/// Whether a row looks like `(1,1), (2,1)`. Each number in it would be misread as a separate entry.
fn has_pairs(row: &str) -> bool {
    let is_pair = |rest: &&str| split_while(rest, |sign| sign.is_ascii_digit()).1.starts_with(any_of(","));
    row.split(any_of("(")).skip(1).filter(is_pair).count() > 1
}

impl Tag {
    /// Lists what the figure ignores or may misread. These are only warnings, so that published figures keep working.
    pub(super) fn notices(&self, servers: u32, has_values: bool) -> Vec<Mistake> {
        let mut notices = Vec::new();
        for (name, value) in &self.attributes {
            notices.extend(match ATTRIBUTES.find(name) {
                Some("logs") if has_values => None,
                Some(name) => self.notice_of_value(name, value.trim(), servers),
                None if is_foreign(name) => None,
                None => Some(Mistake::unknown("raft-figure", name, &ATTRIBUTES)),
            });
        }
        notices
    }

    fn notice_of_value(&self, name: &'static str, value: &str, servers: u32) -> Option<Mistake> {
        let is_overlap = matches!(self.view(), Ok(View::Overlap));
        // With a scenario from a link or a file, `servers` has an effect: it sets the figure's height.
        let has_known_size =
            self.get("logs").is_some() || self.get("scenario").is_some_and(|scene| !scene.starts_with('#'));
        let (expected, other) = match name {
            _ if value.is_empty() => return None,
            _ if is_among(name, BOOLEANS) => return boolean(name, value).err(),
            "servers" if has_known_size && value.parse() != Ok(servers) => (Expected::Without, self.source()),
            "seed" if self.scenario.is_some() => (Expected::Without, self.source()),
            "logs" if value.split(any_of("/\n")).any(has_pairs) => (Expected::Like, "1 1 2 / 1 1"),
            "do" if is_overlap => (Expected::Without, "view=\"overlap\""),
            "labels" if !is_overlap => (Expected::With, "view=\"overlap\""),
            _ => return None,
        };
        Some(Mistake::new(name, value, expected, other))
    }
}
