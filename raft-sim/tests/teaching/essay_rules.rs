//! What the essays say about rules that are on or off, checked against the runs that the engine builds.
//!
//! The claims are parsed from the sentences themselves, so there is no separate list that could become outdated.

use std::collections::BTreeSet;

use raft_core::Rule;
use raft_sim::{Input, Scenario};

use crate::essay::{ESSAYS, Written, essay, figures, open, tag_of};

/// A set of Raft rules, by their numbers in the essays.
type Rules = BTreeSet<usize>;

const RULE_COUNT: usize = 25;
/// The rules that a figure may disable without saying so, as the second essay's introduction states.
const OPTIONAL: [usize; 5] = [13, 16, 17, 22, 25];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum State {
    /// The rule is on in every run of the figure.
    On,
    /// The rule is off in every run of the figure.
    Off,
    /// The rule is on in the first run, and off in the second.
    Switched,
}

/// The wording of claims in one language, in lower case. `_` stands for a number or a subject.
struct Language {
    suffix: &'static str,
    box_start: &'static str,
    numbered: &'static str,
    /// Phrases that mean all rules that the essay has stated before the figure.
    every_rule: &'static [&'static str],
    first_essay: &'static str,
    names: &'static [(&'static str, usize)],
    /// The phrases that claim a rule's state. A longer phrase comes before the phrases that it contains.
    forms: &'static [(&'static str, State)],
    /// Phrases that claim only that the figure has a switch.
    switch: &'static [&'static str],
    /// Words that suggest a claim. Outside a known phrase they are errors, because the claim cannot be checked.
    signals: &'static [&'static str],
}

const ENGLISH: Language = Language {
    suffix: "",
    box_start: "> **Rule ",
    numbered: "rule _",
    every_rule: &["every rule", "all rules"],
    first_essay: "thirteen rules",
    names: &[("pre-vote", 16), ("checkquorum", 17), ("leases", 25)],
    forms: &[
        ("_ is obeyed", State::On),
        ("_ was obeyed", State::On),
        ("_ are obeyed", State::On),
        ("_ is on", State::On),
        ("with _ on", State::On),
        ("_, and you", State::On),
        ("_ is off", State::Off),
        ("the switch is _", State::Switched),
        ("with _", State::Switched),
        ("without _", State::Switched),
    ],
    switch: &["the switch is on", "the switch"],
    signals: &["rule", "obeyed", "enabled", "disabled", "is off", "are off", "switch", "prevote", "no-op", "raft"],
};

const CHINESE: Language = Language {
    suffix: ".zh-Hans",
    box_start: "> **规则 ",
    numbered: "规则 _",
    every_rule: &["每条规则", "所有规则"],
    first_essay: "十三条规则",
    names: &[("预投票", 16), ("checkquorum", 17), ("多数派检查", 17), ("租约读", 25)],
    forms: &[
        ("_都遵守了", State::On),
        ("_也都遵守了", State::On),
        ("_已启用", State::On),
        ("_都已打开", State::On),
        ("_，还有你", State::On),
        ("_未启用", State::Off),
        ("开关是_", State::Switched),
        ("启用_", State::Switched),
        ("不用_", State::Switched),
    ],
    switch: &["打开开关", "关闭开关", "开关关闭", "打开后", "开关"],
    signals: &["规则", "遵守", "启用", "禁用", "打开", "开启", "关闭", "pre-vote", "no-op", "raft"],
};

/// The essays state Raft's rules in numbered boxes. Returns the number of the box for a rule of raft-core.
fn box_of(rule: Rule) -> usize {
    match rule.name() {
        "vote_persisted" => 5,
        "old_term_append_refused" => 6,
        "previous_entry_checked" => 8,
        "vote_only_for_up_to_date_log" | "last_term_compared_first" => 10,
        "commit_only_own_term_by_count" => 11,
        "read_needs_fresh_confirmation" | "read_context_is_unique" => 13,
        "snapshot_carries_configuration" => 14,
        "older_snapshot_ignored" => 15,
        "one_change_at_a_time" => 19,
        "own_term_commit_before_change" => 20,
        "joint_needs_both_majorities" => 21,
        "removed_leader_counts_not" => 23,
        other => panic!("add the box that states {other}"),
    }
}

/// The essay's rules that are wholly or partly disabled in a run.
fn rules_off(Scenario { options, inputs, .. }: &Scenario) -> Rules {
    let erases_disk = inputs.iter().any(|timed| matches!(timed.input, Input::EditDisk { .. }));
    let by_option = [
        (7, options.election_timeout_us_min < options.election_timeout_us_max),
        (12, options.sessions),
        (13, options.noop_on_election),
        (16, options.pre_vote),
        (17, options.check_quorum),
        (22, options.check_quorum),
        (24, !erases_disk),
        (25, options.lease_reads),
    ];
    let lacking = by_option.into_iter().filter(|(_, is_on)| !is_on).map(|(number, _)| number);
    lacking.chain(options.rules_off.iter().copied().map(box_of)).collect()
}

/// A rule's state in a figure. `None` if the figure has no scenario: it is manual, or has custom quorum sizes.
fn state_of(rule: usize, runs: &[Rules]) -> Option<State> {
    Some(match (runs.first()?.contains(&rule), runs.last()?.contains(&rule)) {
        (false, false) => State::On,
        (false, true) => State::Switched,
        (true, _) => State::Off,
    })
}

/// Lower-cases a text and removes its spaces, because Chinese has spaces only beside digits and Latin letters.
fn without_spaces(text: &str) -> String {
    text.to_lowercase().split_whitespace().collect()
}

/// Removes a phrase from a text without spaces, and returns whether it was there.
fn take(text: &mut String, phrase: &str) -> bool {
    let phrase = without_spaces(phrase);
    let is_there = text.contains(&phrase);
    *text = text.replace(&phrase, "|");
    is_there
}

impl Language {
    /// Removes the claims from a text without spaces, and returns them.
    fn take_claims(&self, text: &mut String, rules_before: usize) -> BTreeSet<(usize, State)> {
        let mut subjects = vec![(self.first_essay.to_owned(), 1..=13)];
        subjects.extend(self.every_rule.iter().map(|&words| (words.to_owned(), 1..=rules_before)));
        subjects.extend(self.names.iter().map(|&(name, rule)| (name.to_owned(), rule..=rule)));
        // Try higher numbers first, because "rule 22" contains "rule 2".
        subjects
            .extend((1..=RULE_COUNT).rev().map(|rule| (self.numbered.replace('_', &rule.to_string()), rule..=rule)));
        subjects.retain(|(subject, _)| text.contains(&without_spaces(subject)));

        let mut claims = BTreeSet::new();
        for (subject, rules) in subjects {
            for &(form, state) in self.forms {
                if take(text, &form.replace('_', &subject)) {
                    claims.extend(rules.clone().map(|rule| (rule, state)));
                }
            }
        }
        claims
    }

    fn faults(&self, written: &Written, rules_before: usize) -> Vec<String> {
        let figure = open(&tag_of(written));
        let runs: Vec<Rules> = (0..2).filter_map(|run| figure.scenario(run)).map(|run| rules_off(&run)).collect();
        let mut words = without_spaces(&written.words);
        let mut claims = self.take_claims(&mut words, rules_before);
        // Nearby paragraphs count too, except for claims that a rule is switched on and off: there, "with Pre-Vote"
        // need not be about the figure.
        let nearby = self.take_claims(&mut without_spaces(&written.neighbours.join("|")), rules_before);
        claims.extend(nearby.into_iter().filter(|&(_, state)| state != State::Switched));

        let mut faults = Vec::new();
        for &(rule, claimed) in &claims {
            match state_of(rule, &runs) {
                Some(state) if state == claimed => {}
                Some(state) => faults.push(format!("Rule {rule} is {state:?}, not {claimed:?}")),
                None => faults.push(format!("no scenario shows that Rule {rule} is {claimed:?}")),
            }
        }
        for rule in (1..=rules_before).filter(|rule| !OPTIONAL.contains(rule)) {
            if state_of(rule, &runs) == Some(State::Off) && !claims.contains(&(rule, State::Off)) {
                faults.push(format!("Rule {rule} is Off, and the caption does not say so"));
            }
        }
        let controls = &figure.outline().controls;
        for phrase in self.switch {
            if take(&mut words, phrase) && (controls.rule.is_none() || controls.compare) {
                faults.push("there is no switch".to_owned());
            }
        }
        for signal in self.signals.iter().chain(self.names.iter().map(|(name, _)| name)) {
            if take(&mut words, signal) {
                faults.push(format!("`{signal}` is in no known form of claim"));
            }
        }
        faults
    }
}

#[test]
fn captions_state_correctly_which_rules_are_on() {
    let mut faults = Vec::new();
    for language in [ENGLISH, CHINESE] {
        let mut in_earlier_essays = 0;
        for (name, _) in ESSAYS {
            let file = [name, language.suffix].concat();
            let text = essay(&file);
            let boxes_within = |lines| text.lines().take(lines).filter(|it| it.starts_with(language.box_start)).count();
            for written in figures(&text) {
                let found = language.faults(&written, in_earlier_essays + boxes_within(written.line));
                faults.extend(found.iter().map(|fault| format!("{file}:{}: {fault}", written.line)));
            }
            in_earlier_essays += boxes_within(usize::MAX);
        }
        assert_eq!(in_earlier_essays, RULE_COUNT);
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_false_unknown_or_missing_claim_is_a_fault() {
    for (language, setting, caption, expected) in [
        (ENGLISH, "no-op: true", "Every rule is obeyed.", ""),
        (ENGLISH, "", "Every rule is obeyed.", "Rule 13 is Off, not On"),
        (CHINESE, "", "每条规则也都遵守了。", "Rule 13 is Off, not On"),
        (ENGLISH, "lease-reads: true", "CheckQuorum is off.", "Rule 17 is On, not Off"),
        (CHINESE, "controls: rule:pre-vote", "开关是规则 22。", "Rule 22 is Off, not Switched"),
        (ENGLISH, "", "No rule is broken.", "`rule` is in no known form of claim"),
        (ENGLISH, "", "Try the switch.", "there is no switch"),
        (ENGLISH, "without: vote_persisted", "S1 leads.", "Rule 5 is Off, and the caption does not say so"),
    ] {
        let block = format!("\n```raft\n{setting}\ncaption: {caption}\nelect S1\n```");
        assert_eq!(language.faults(&figures(&block)[0], 13).join("; "), expected, "{caption}");
    }
}
