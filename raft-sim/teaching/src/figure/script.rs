//! Splits the attribute `do` into steps, their names and their commands (docs/figures.md).
//!
//! Common spellings are accepted: `crash S2 and S3`, `cut S1-S2`, a final full stop, and Chinese punctuation. A text
//! that could mean two things, such as `cut S1, S2`, is a mistake.

use super::command::{Command, Parser, VALUE_CHARS_MAX, starts_with_command};
use super::exchange::{has_arrow, is_completed_by, is_exchange};
use super::marks::Mark;
use super::mistake::{Expected, Mistake, is_version};
use super::names::Names;
use super::spelling::{
    COLONS, COMMAS, after_prefix, any_of, has_sign, is_among, keyword, single_spaced, slice, unquoted,
    without_full_stop,
};

/// The version of the script language. A script may state it as its first step, `v1`.
pub const SCRIPT_VERSION: u32 = 1;
/// The maximum number of commands in a script.
pub const COMMANDS_MAX: usize = 60;
const NAME_CHARS_MAX: usize = 64;
/// The maximum number of characters that are drawn at a mark or an arrow.
pub(super) const WORDS_CHARS_MAX: usize = 120;

#[derive(Default)]
pub(super) struct Script {
    pub(super) steps: Vec<ScriptStep>,
    /// The notes from `mark` commands. Such a command is not a step: it belongs to the step before it.
    pub(super) marks: Vec<Mark>,
}

impl Script {
    fn commands(&self) -> impl Iterator<Item = &Command> {
        self.steps.iter().flat_map(|step| &step.commands).map(|(_, command)| command)
    }

    /// Whether the script has no command other than `start`.
    pub(super) fn is_idle(&self) -> bool {
        self.commands().all(|command| *command == Command::Start)
    }

    pub(super) fn has_only_marks(&self) -> bool {
        self.steps.is_empty() && !self.marks.is_empty()
    }

    pub(super) fn has_exchanges(&self) -> bool {
        self.commands().any(|command| matches!(command, Command::Exchange(_)))
    }
}

/// Commands that run one right after another. The step ends when the cluster is quiet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ScriptStep {
    /// The author's name for the step, or else its text.
    pub(super) name: String,
    /// The author's name for the step, not truncated. Empty if there is none.
    pub(super) title: String,
    /// Each command with its text.
    pub(super) commands: Vec<(String, Command)>,
    /// A warning about text that is valid, but probably not what the author meant.
    pub(super) notice: Option<Mistake>,
    /// The step's line in the script, from 1. `number` is its position among the steps, also from 1.
    line: u32,
    number: u32,
}

impl ScriptStep {
    /// The step's command, if it has just one.
    pub(super) fn only(&self) -> Option<&Command> {
        if let [(_, command)] = &self.commands[..] { Some(command) } else { None }
    }

    /// Adds this step's line and number to a mistake.
    pub(super) fn locate(&self, mistake: Mistake) -> Mistake {
        Mistake { line: Some(self.line), step: Some(self.number), ..mistake }
    }

    /// Parses the step's commands and name. More than `room` commands are a mistake.
    fn read(&mut self, parser: Parser<'_>, name: &str, room: usize) -> Result<(), Mistake> {
        for text in split_commands(parser) {
            if self.commands.len() == room {
                return Err(Mistake::new("do", text, Expected::FewerCommands, &COMMANDS_MAX.to_string()));
            }
            if text.is_empty() {
                return Err(parser.like("crash S1, restart S2: …"));
            }
            self.commands.push((text.to_owned(), Parser { text, ..parser }.command()?));
        }
        self.notice = self.doubt(parser, name).map(|notice| self.locate(notice));
        if let [(_, Command::Exchange(exchange))] = &mut self.commands[..] {
            exchange.take_claim_from(name);
        }
        self.title = single_spaced(name);
        let name = match name.trim() {
            // An unnamed `start` step gets the fixed name "start", which the page translates.
            "" if self.only() == Some(&Command::Start) => "start",
            "" => parser.text,
            name => name,
        };
        self.name = name.chars().filter(|sign| !sign.is_control()).take(NAME_CHARS_MAX).collect();
        Ok(())
    }

    /// Warns of probable slips: `write x:3`, `write x->3`, `read x?`, `heal: S1`, or a command inside the step's name.
    fn doubt(&self, parser: Parser<'_>, name: &str) -> Option<Mistake> {
        let is_name_a_value = name.trim().parse::<u32>().is_ok();
        // Ignore one-character names: `a` and `1` are common names of steps, even if they also name a server.
        let is_name_a_server = name.trim().len() > 1 && matches!(parser.server_at_start(name.trim()), Some((_, "")));
        for (text, command) in &self.commands {
            let example = match command {
                Command::Heal if is_name_a_server && !is_name_a_value => "heal S1",
                Command::Read(key, _) if key.contains(any_of("=?？；：")) => "read x",
                Command::Write(value, _) | Command::Send(value) if value.contains(any_of("；：")) => "x=1",
                Command::Write(value, _) | Command::Send(value) => match value.split_once('=') {
                    Some((key, value))
                        if key.ends_with(any_of("-*<"))
                            || value.starts_with(any_of(">"))
                            || value.contains(any_of("=")) =>
                    {
                        "x=1"
                    }
                    None if is_name_a_value || value.contains(any_of(">→+")) => "x=1",
                    _ => continue,
                },
                _ => continue,
            };
            return Some(Parser { text, ..parser }.like(example));
        }
        let mut clauses = name.split(any_of(COMMAS)).skip(1).map(str::trim);
        // Any word is a valid value, so a write or a read needs `=` here. Otherwise prose like `write fails` counts.
        let is_command = |text: &&str| match (Parser { text, ..parser }).command() {
            Ok(Command::Write(value, _) | Command::Send(value) | Command::Read(value, _)) => has_sign(&value, '='),
            Ok(command) => self.commands.iter().all(|(_, own)| *own != command),
            Err(_) => false,
        };
        let lost = clauses.find(is_command)?;
        Some(Mistake::new("do", lost, Expected::BeforeName, ""))
    }
}

pub(super) fn parse(script: &str, names: &Names, servers: u32) -> Result<Script, Mistake> {
    let (mut steps, mut marks, mut room) = (Vec::new(), Vec::new(), COMMANDS_MAX);
    for (line, mut rest) in (1..).zip(script.split('\n')) {
        while !rest.is_empty() {
            let (text, mut name);
            (text, name, rest) = split_step(rest);
            let mut text = single_spaced(text);
            if !is_mark(&text) && is_completed_by(&text, name) {
                text.extend([" ", std::mem::take(&mut name).trim()]);
            }
            let text = without_full_stop(unquoted(without_full_stop(&text)));
            let mut step = ScriptStep { line, number: steps.len() as u32 + 1, ..ScriptStep::default() };
            let states_version =
                steps.is_empty() && is_version("do", text, SCRIPT_VERSION).map_err(|mistake| step.locate(mistake))?;
            if states_version || (text.is_empty() && name.is_empty()) {
                continue;
            }
            let parser = Parser { text, names, servers };
            if is_mark(text) && room > 0 {
                let mark = Mark::read(parser, slice(text, "mark ".len()..), name, steps.len(), line);
                marks.push(mark.map_err(|mistake| mistake.in_line(line))?);
                room -= 1;
                continue;
            }
            step.read(parser, name, room).map_err(|mistake| step.locate(mistake))?;
            room -= step.commands.len();
            steps.push(step);
        }
    }
    Ok(Script { steps, marks })
}

/// Whether the text is a `mark` command. In `Mark -> Ann vote`, the word is a server's name instead.
pub(super) fn is_mark(text: &str) -> bool {
    after_prefix(text, "mark ").is_some() && !is_exchange(text)
}

/// Splits a line into the commands of its first step, that step's name, and the rest of the line.
fn split_step(line: &str) -> (&str, &str, &str) {
    for (at, sign) in line.char_indices() {
        let (before, after) = (slice(line, ..at), slice(line, at + sign.len_utf8()..));
        match sign {
            '；' | '：' if is_within_value(before, sign, after) => {}
            ';' | '；' => return (before, "", after),
            '#' if may_precede_comment(before) => return (before, "", ""),
            _ if has_sign(COLONS, sign) && !(after.starts_with('=') && ends_with_key(before)) => {
                let (name, rest) = split_name(after);
                return (before, name, rest);
            }
            _ => {}
        }
    }
    (line, "", "")
}

/// Whether a full-width `；` or `：` is part of a value, as in `甲；乙`, which script version 1 allows. After an assignment
/// or a read, the colon starts the step's name instead.
fn is_within_value(before: &str, sign: char, after: &str) -> bool {
    let mut words = before.rsplit(' ');
    let (value, command) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let continues = after.starts_with(|next: char| !next.is_whitespace() && next != '=') && !starts_with_command(after);
    let starts_name = sign == '：' && (value.contains(any_of("=←<")) || keyword(command) == "read");
    takes_value(command) && continues && !starts_name
}

/// Whether a `#` after this text starts a comment. In `write #1` and `write x=#1`, it belongs to the value.
fn may_precede_comment(text: &str) -> bool {
    let has_space = text.trim_end().len() < text.len();
    text.is_empty() || (has_space && !text.split_whitespace().next_back().is_some_and(takes_value))
}

/// Whether the text ends like `write x`, so that a following `:=` is an assignment.
fn ends_with_key(text: &str) -> bool {
    let mut words = text.split_whitespace();
    words.next_back().is_some_and(|key| !key.contains(any_of("="))) && words.next_back().is_some_and(takes_value)
}

fn takes_value(word: &str) -> bool {
    is_among(&keyword(word.rsplit(any_of(COMMAS)).next().unwrap_or(word)), "write send read")
}

/// Splits a step's name from the rest of the line. A name is prose, so a full-width `；` ends it only before a command
/// or at the end of the line.
fn split_name(text: &str) -> (&str, &str) {
    for (at, sign) in text.char_indices() {
        let after = slice(text, at + sign.len_utf8()..);
        if sign == ';' || (sign == '；' && (after.trim_start().is_empty() || starts_with_command(after))) {
            return (slice(text, ..at), after);
        }
    }
    (text, "")
}

/// Splits a step at its commas, except those within a list of servers, as in `crash S2, S3`.
fn split_commands(parser: Parser<'_>) -> Vec<&str> {
    let (text, mut commands, mut start) = (parser.text, Vec::new(), 0);
    for (at, sign) in text.char_indices().filter(|(_, sign)| has_sign(COMMAS, *sign)) {
        let end = at + sign.len_utf8();
        let next = slice(text, end..).trim_start();
        let item = after_prefix(next, "and ").unwrap_or(next);
        let is_in_brackets = next.chars().take(VALUE_CHARS_MAX).find(|sign| has_sign("()", *sign)) == Some(')');
        let continues =
            sign != ',' || is_in_brackets || next.starts_with(any_of("{[(")) || parser.server_at_start(item).is_some();
        // In `S2, S3 -> S1`, the comma separates senders and not commands.
        let so_far = slice(text, start..at).trim();
        let starts_arrow = parser
            .server_at_start(next.split(any_of(COMMAS)).next().unwrap_or(next))
            .is_some_and(|(_, rest)| has_arrow(rest))
            && (starts_with_command(so_far) || is_exchange(so_far));
        if next.is_empty() || starts_with_command(next) || starts_arrow || !continues {
            commands.push(slice(text, start..at).trim());
            start = end;
        }
    }
    commands.push(slice(text, start..).trim());
    commands
}
