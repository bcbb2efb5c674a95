//! Random logs, printed in each notation, are read as the same logs or get no verdict.

use raft_sim::solve::{Row, format_rows, solve_text};

use super::dice;
use super::pasted::outcome;

type Logs = [Vec<u32>];
type Notation = (&'static str, fn(&Logs) -> String);

/// Random logs, each branching off the previous one. Some logs are empty, and some sets of logs are impossible.
fn random_logs(below: &mut impl FnMut(usize) -> usize) -> Vec<Vec<u32>> {
    let (mut logs, mut log, mut term) = (Vec::new(), Vec::new(), 1);
    for server in 0..3 + below(4) {
        log.truncate(log.len().saturating_sub(below(5)));
        for _ in 0..below(4) + if server == 0 { 2 } else { 0 } {
            log.push(term);
            term += u32::from(below(3) == 0);
        }
        term += 1;
        logs.insert(below(server + 1), log.clone());
    }
    logs
}

/// Formats a log with a template for each entry: `I` is its index, `T` its term, and `N` its number in the term.
fn entries(log: &[u32], entry: &str, gap: &str) -> String {
    let print = |(index, term): (usize, &u32)| {
        let number = log[..index].iter().filter(|other| *other == term).count();
        entry.replace('I', &index.to_string()).replace('T', &term.to_string()).replace('N', &number.to_string())
    };
    (1..).zip(log).map(print).collect::<Vec<_>>().join(gap)
}

/// Formats logs with a row template. `#` counts from 1, `%` from 0, `@` from A. `*` is the log, `+` the log or `-`.
fn rows(logs: &Logs, row: &str, entry: &str, gap: &str) -> String {
    let print = |(at, log): (u8, &Vec<u32>)| {
        let log = entries(log, entry, gap);
        let named = row.replace('#', &(at + 1).to_string()).replace('%', &at.to_string());
        named
            .replace('@', &char::from(b'A' + at).to_string())
            .replace('*', &log)
            .replace('+', if log.is_empty() { "-" } else { &log })
    };
    (0..).zip(logs).map(print).collect::<String>().trim_end_matches(['\n', ' ', '/', ',']).into()
}

fn header(logs: &Logs, cell: &str) -> String {
    entries(logs.iter().max_by_key(|log| log.len()).unwrap(), cell, "")
}

/// Notations that are unambiguous, unless the numbers happen to fit another notation too.
const CLEAR: &[Notation] = &[
    ("lines", |logs| rows(logs, "+\n", "T", " ")),
    ("slashes", |logs| rows(logs, "+ / ", "T", " ")),
    ("names", |logs| rows(logs, "S#: *\n", "T", ", ")),
    ("from S0", |logs| rows(logs, "S%: [*]\n", "T", " ")),
    ("letters", |logs| rows(logs, "(@) *\n", "T", " ")),
    ("followers", |logs| rows(logs, "Follower #\t*\n", "T", "\t")),
    ("PDF", |logs| rows(logs, "@:\n*\n", "T", " ")),
    ("index, term", |logs| rows(logs, "S#: *\n", "(I,T)", ", ")),
    ("term, index", |logs| rows(logs, "+\n", "<T, I>", " ")),
    ("term, command", |logs| rows(logs, "[*]\n", "(T, x=I)", ", ")),
    ("term.number", |logs| rows(logs, "S#: +\n", "T.N", " ")),
    ("fields", |logs| rows(logs, "[*]\n", r#"{"index": I, "term": T}"#, ", ")),
    ("placeholder", |logs| rows(logs, "[0 *]\n", "T", " ")),
    ("Go with nil", |logs| rows(logs, "[{0 <nil>} *]\n", "{T 10I}", " ")),
    ("tuples", |logs| rows(logs, "(*), ", "T", ",")),
    ("JSON", |logs| serde_json::to_string(logs).unwrap()),
    ("indented JSON", |logs| serde_json::to_string_pretty(logs).unwrap()),
    ("code", |logs| format!("logs = [\n{}\n];", rows(logs, "  [*],\n", "T", ", "))),
    ("CSV", |logs| format!("server{}\n{}", header(logs, ",I"), rows(logs, "#,*\n", "T", ","))),
    ("spreadsheet", |logs| format!("{}\n{}", header(logs, "\tI"), rows(logs, "#\t*\n", "T", "\t"))),
    ("Markdown", |logs| {
        format!("|node|{}\n|-|{}\n{}", header(logs, "I|"), header(logs, "-|"), rows(logs, "|#|*|\n", "T", "|"))
    }),
    ("grid", |logs| format!("index{}\n{}", header(logs, " I"), rows(logs, "S# +\n", "Tc", " "))),
];

const AMBIGUOUS: &[Notation] = &[
    ("Go", |logs| rows(logs, "[*]\n", "{T 1I}", " ")),
    ("Go, command first", |logs| rows(logs, "[*]\n", "{1I T}", " ")),
    ("commas", |logs| rows(logs, "+, ", "T", " ")),
    ("numbered", |logs| rows(logs, "# *\n", "T", " ")),
    ("cell by cell", |logs| rows(logs, "S#\n*\n", "T", "\n")),
    ("double slashes", |logs| rows(logs, "+ // ", "T", " ")),
];

const ABOVE: &[&str] =
    &["", "\u{feff}\n", "Logs:\n", "Q1:\n", "a)\n", "---\n", "# the logs\n", "Question 3 (5 points)\n"];
const BELOW: &[&str] = &["", "\n\n", "\n,,,\n,,,", "\n\t", "\n---", "\nAnswer:", "\nWho can win?\na) S1\nb) nobody"];

#[derive(Default, Debug)]
struct Counts {
    read: u64,
    offered: u64,
    refused: u64,
}

impl Counts {
    fn add(&mut self, text: &str, logs: &Logs) {
        let expected = format_rows(&logs.iter().cloned().map(Row::of_log).collect::<Vec<_>>());
        let found = outcome(text);
        match found.strip_prefix("either ") {
            Some(readings) if readings.split(" or ").any(|reading| reading == expected) => self.offered += 1,
            None if !found.starts_with("error") => {
                assert_eq!(found, expected, "{text:?}");
                self.read += 1;
            }
            _ => self.refused += 1,
        }
    }
}

fn check_notations(seeds: u64) {
    let mut too_few: Vec<&str> = Vec::new();
    for (at, (name, print)) in CLEAR.iter().chain(AMBIGUOUS).enumerate() {
        let (mut bare, mut framed) = (Counts::default(), Counts::default());
        for seed in 0..seeds {
            let mut below = dice(seed * 100 + at as u64);
            let logs = random_logs(&mut below);
            bare.add(&print(&logs), &logs);
            let text = [ABOVE[below(ABOVE.len())], &print(&logs), BELOW[below(BELOW.len())]].concat();
            framed.add(&text.replace('\n', ["\n", "\r\n"][below(2)]).replace(' ', [" ", "\u{a0}"][below(2)]), &logs);
        }
        println!("{name}: {bare:?}, with titles and empty rows {framed:?}");
        let (answered, percent) = if at < CLEAR.len() { (bare.read, 90) } else { (bare.read + bare.offered, 65) };
        too_few.extend((answered.min(framed.read + framed.offered) * 100 < seeds * percent).then_some(*name));
    }
    assert!(too_few.is_empty(), "too few are read: {too_few:?}");
}

#[test]
#[ignore = "slow"]
fn printed_logs_are_never_misread_and_mostly_read() {
    check_notations(30);
}

#[test]
#[ignore = "takes a minute"]
fn manual_many_printed_logs_are_never_misread() {
    check_notations(300);
}

#[test]
#[ignore = "slow"]
fn damaged_text_never_panics() {
    let signs: Vec<&str> = "(|)|[|]|{|}|<|.|:|/|;|,|\n|\t|#|-|?|0|4294967295|S0|é|任期| leader |\u{2028}|\nS1 restarts"
        .split('|')
        .collect();
    for seed in 0..1_000 {
        let mut below = dice(seed);
        let mut text = CLEAR[below(CLEAR.len())].1(&random_logs(&mut below)[..2]);
        for _ in 0..=below(3) {
            let at = below(text.len() + 1);
            text.replace_range(
                text.floor_char_boundary(at)..text.floor_char_boundary(at + below(4)),
                signs[below(signs.len())],
            );
        }
        assert!(std::panic::catch_unwind(|| solve_text(&text)).is_ok(), "{text:?}");
    }
}
