//! Removes the markup around the logs: comments, horizontal rules, code fences, and the solver's own annotations.

use crate::solve::rows::LINE_ENDS;
use crate::solve::rows::token::{Token, plain, tokens};

/// Replaces a removed line, so that the other lines keep their numbers. It parses as neither a row nor a blank line.
pub(super) const REMOVED: &str = "====";
pub(super) const RULE: &str = "----";
/// Words before a name that add nothing to it.
const NOUNS: [&str; 9] = ["server", "node", "peer", "replica", "machine", "follower", "log", "节点", "服务器"];
const LEGEND: &str = "c: certain to survive, o: open, d: doomed";

pub(super) fn tidied(text: &str) -> Vec<String> {
    let text = text.replace("\r\n", "\n");
    let is_grid =
        text.lines().any(|line| line.split(|sign| plain(sign) == ' ').find(|word| !word.is_empty()) == Some("index"));
    let tidy = |line: &str| {
        if is_fence(line.trim()) || line.trim() == LEGEND {
            return REMOVED.into();
        }
        // Separate adjacent quoted logs before their quotes become spaces. Keep braces, which mark entries.
        let line = line.replace("\" \"", ",").replace("' '", ",").replace('⟨', "<").replace('⟩', ">").replace("**", "");
        let line: String = line.chars().map(|sign| if "{}".contains(sign) { sign } else { plain(sign) }).collect();
        match without_comment(&line) {
            rest if rest.len() < line.len() && rest.trim().is_empty() => REMOVED.into(),
            rest if is_rule(rest.trim()) => RULE.into(),
            rest if is_grid => with_colon(&without_marks(rest)),
            rest => with_colon(rest),
        }
    };
    let lines: Vec<String> = text.split(LINE_ENDS).map(tidy).collect();
    let has_row = |name| lines.iter().any(|line| line.trim_start().split([' ', ':']).next() == Some(name));
    let has_initials = has_row("F1") && (has_row("L") || has_row("Leader"));
    lines.into_iter().map(|line| with_plain_name(&line, has_initials).unwrap_or(line)).collect()
}

/// Shortens names such as `Node A:` and `S1's log:`, and spells out the initials of roles.
fn with_plain_name(line: &str, has_initials: bool) -> Option<String> {
    let (name, log) = line.split_once(':').filter(|(name, _)| !name.contains(['\t', '|', '/']))?;
    // An ASCII apostrophe has already become a space, but a typographic one has not.
    let name = name.replace('’', " ").replace(" s log", "").replace(" s Log", "").replace("的日志", "");
    let name = name.replace("(L)", "(leader)").replace("(F)", "(follower)");
    let (name, notes) = name.split_at(name.find('(').unwrap_or(name.len()));
    let is_own = |word: &str| matches!(&tokens(word)[..], [only] if only.is_unknown_word());
    let is_noun = |word: &str| NOUNS.contains(&word.to_ascii_lowercase().as_str());
    let is_proper = |word: &str| is_own(word) && word.starts_with(|sign: char| sign.is_ascii_uppercase());
    let name = match name.trim().split([' ', '-', '_']).filter(|word| !word.is_empty()).collect::<Vec<_>>()[..] {
        ["L"] if has_initials => "Leader".into(),
        [word] if has_initials && word.strip_prefix('F').is_some_and(|rest| rest.parse::<u32>().is_ok()) => {
            format!("Follower{}", &word[1..])
        }
        [noun, own] if is_noun(noun) && (is_proper(own) || (is_own(own) && own.len() == 1)) => own.into(),
        [noun, own] if is_noun(noun) && tokens(own).iter().all(Token::is_numbered_server) => own.into(),
        [noun, number] if is_noun(noun) && number.parse::<u32>().is_ok() => format!("{noun}{number}"),
        ["Leader" | "leader", own] if is_proper(own) || tokens(own).iter().all(Token::is_numbered_server) => {
            format!("{own}: leader")
        }
        _ => name.to_owned(),
    };
    Some(format!("{name}{notes}:{log}"))
}

fn is_fence(line: &str) -> bool {
    line.strip_prefix("```").is_some_and(|language| language.bytes().all(|byte| byte.is_ascii_alphabetic()))
}

/// Whether a line is a horizontal rule. `| - | - |` is not, because it can be an empty log.
fn is_rule(line: &str) -> bool {
    line.chars().all(|sign| "-=_|+: ".contains(sign))
        && ["---", "===", "___", ":-", "-:", "-+-", "| -- |", "|--|"].iter().any(|stroke| line.contains(stroke))
}

/// Strips a comment, which must contain ordinary words. `# 1 2 3` and `# a b c` are headers, and `// S1: 1 1` is a row.
fn without_comment(line: &str) -> &str {
    let Some(at) = line.find('#').or_else(|| line.find("//")) else { return line };
    let (before, comment) = line.split_at(at);
    let comment = tokens(comment);
    let has_log = comment.windows(2).any(|two| two[0].is(":=") && (two[1].is_number() || two[1].is("[(-?")));
    let is_apart = before.is_empty() || before.ends_with([' ', '\t']);
    let has_word = match &comment[..] {
        [marks @ .., word] if marks.iter().all(|token| token.is("#/")) => word.is_unknown_word(),
        _ => comment.iter().any(|token| token.is_unknown_word() && token.to_string().len() > 1),
    };
    if is_apart && !has_log && has_word { before } else { line }
}

/// Strips the annotations from a row that the solver printed: `S2 (a)! 1c 2o` becomes `(a) 1 2`.
fn without_marks(line: &str) -> String {
    let unmarked = |word| {
        let is_term = |digits: &&str| digits.parse::<u32>().is_ok();
        str::strip_suffix(word, ['c', 'o', 'd']).filter(is_term).unwrap_or(word.trim_end_matches('!'))
    };
    let words: Vec<&str> = line.split(' ').map(unmarked).collect();
    let has_label = matches!(words[..], [name, label, ..] if name.starts_with('S') && !name.ends_with(':')
        && matches!(&tokens(label)[..], [Token::Sign('('), word, Token::Sign(')')] if word.is_unknown_word()));
    words[usize::from(has_label)..].join(" ")
}

/// Rewrites `2. 1 1` and `S2 -> 1 1` to have a colon after the name.
fn with_colon(line: &str) -> String {
    for mark in [". ", "->", "→", "=>"] {
        if let Some((name, log)) = line.split_once(mark)
            && matches!(&tokens(name)[..], [only] if if mark == ". " { only.is_number() } else { only.is_numbered_server() })
        {
            return format!("{name}: {log}");
        }
    }
    line.into()
}
