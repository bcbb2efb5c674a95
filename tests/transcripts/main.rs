//! Runs the commands of each transcript and compares the output with the file. README.md has the format.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod output;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use raft_core::{Input, Rule};
use raft_tests_core::{Cluster, Setup, as_in_the_figures, without};

const INDENT: &str = "    ";

struct Runner {
    options: Setup,
    cluster: Cluster,
    /// The groups of the partition; empty when all servers are connected.
    groups: Vec<Vec<u32>>,
}

fn numbers<T: std::str::FromStr>(text: &str) -> Vec<T> {
    text.split_whitespace()
        .map(|word| word.parse().unwrap_or_else(|_| panic!("found {word:?}; expected a number")))
        .collect()
}

impl Runner {
    fn new(logs: &[Vec<u64>], options: Setup) -> Self {
        let term = logs.iter().flatten().copied().max().unwrap_or(0);
        let logs: Vec<&[u64]> = logs.iter().map(Vec::as_slice).collect();
        Self { cluster: Cluster::with_logs(term, &logs, &options).unwrap(), options, groups: Vec::new() }
    }

    /// Runs one transcript command and returns its output. Errors are ignored here, because the cluster records them.
    fn run(&mut self, line: &str) -> Vec<String> {
        let (command, args) = line.split_once(' ').unwrap_or((line, ""));
        let servers = || numbers::<u32>(args).into_iter();
        match command {
            "disable" => {
                let rule = Rule::ALL.iter().find(|rule| rule.name() == args).expect("a rule of docs/rules.md");
                self.options = without(*rule, as_in_the_figures());
            }
            "cluster" => *self = Self::new(&vec![Vec::new(); numbers(args)[0]], self.options.clone()),
            "logs" => *self = Self::new(&args.split('|').map(numbers).collect::<Vec<_>>(), self.options.clone()),
            "join" => servers().for_each(|id| self.cluster.join(id).unwrap()),
            "timeout" => servers().for_each(|id| self.cluster.time_out(id)),
            "crash" => servers().for_each(|id| self.cluster.crash(id)),
            "restart" => servers().for_each(|id| self.cluster.restart(id).unwrap()),
            "propose" => match args.split_once(" at ") {
                Some((value, id)) => _ = self.cluster.propose(numbers(id)[0], value),
                None => _ = self.cluster.propose(self.leader(), args),
            },
            "heartbeat" => _ = self.cluster.step(self.leader(), Input::Heartbeat),
            "voters" => _ = self.cluster.change(self.leader(), raft_tests_core::to(&numbers(args), &[])),
            "compact" => _ = self.cluster.compact(numbers(args)[0], numbers(args)[1]),
            "partition" => self.groups = args.split('|').map(numbers).collect(),
            "heal" => self.groups.clear(),
            "state" => return output::state(&self.cluster),
            _ => panic!("found {command:?}; expected a command of tests/transcripts/README.md"),
        }
        self.cluster.deliver(|message| {
            let has_both = |group: &Vec<u32>| group.contains(&message.from.0) && group.contains(&message.to.0);
            self.groups.is_empty() || self.groups.iter().any(has_both)
        });
        self.cluster.lose_all();
        output::take_events(&mut self.cluster)
    }

    fn leader(&self) -> u32 {
        let leaders = self.cluster.running().into_iter().filter(|&id| self.cluster.server(id).is_leader());
        leaders.max_by_key(|&id| self.cluster.server(id).current_term()).expect("a leader")
    }
}

/// Returns the transcript with freshly generated output.
fn regenerate(path: &Path, transcript: &str) -> Vec<String> {
    let mut runner = Runner::new(&[Vec::new()], as_in_the_figures());
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(transcript.lines()).filter(|(_, line)| !line.starts_with(INDENT)) {
        lines.push(line.to_owned());
        if !line.is_empty() && !line.starts_with('#') {
            let outputs = catch_unwind(AssertUnwindSafe(|| runner.run(line)))
                .unwrap_or_else(|_| panic!("{}:{number}: {line:?} has failed, as stated above", path.display()));
            lines.extend(outputs.iter().map(|output| format!("{INDENT}{output}")));
        }
    }
    lines
}

#[test]
fn servers_behave_as_the_transcripts_say() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../transcripts");
    let paths = folder.read_dir().unwrap().map(|entry| entry.unwrap().path());
    let paths: Vec<_> = paths.filter(|path| path.extension().is_some_and(|extension| extension == "txt")).collect();
    assert!(!paths.is_empty());
    for path in paths {
        let transcript = std::fs::read_to_string(&path).unwrap();
        let found = regenerate(&path, &transcript);
        if std::env::var_os("RAFT_BLESS").is_some() {
            std::fs::write(&path, found.join("\n") + "\n").unwrap();
            continue;
        }
        let expected: Vec<String> = transcript.lines().map(str::to_owned).collect();
        for at in 0..found.len().max(expected.len()) {
            let [written, happened] =
                [&expected, &found].map(|lines| lines.get(at).map_or("(the end)", String::as_str));
            assert!(
                written == happened,
                "{}:{}\nthe file has: {written}\nthe run gave: {happened}\nRAFT_BLESS=1 regenerates the file",
                path.display(),
                at + 1
            );
        }
    }
}
