//! The command groups of `raft-sim --help`, and the examples and requirements of each command.

use clap::Command;
use clap::builder::StyledStr;

struct Group {
    heading: &'static str,
    entries: &'static [Entry],
}

struct Entry {
    name: &'static str,
    /// Other software that the command requires, such as Node.js.
    needs: Option<&'static str>,
    /// Command lines without the program's name. tests/go/command-examples.slow.test.mjs runs them in order.
    examples: &'static [&'static str],
}

impl Entry {
    const fn new(name: &'static str, examples: &'static [&'static str]) -> Self {
        Self { name, needs: None, examples }
    }

    const fn needing(self, needs: &'static str) -> Self {
        Self { needs: Some(needs), ..self }
    }
}

const PAGE: &str = "the built page";
const NODE_AND_PAGE: &str = "Node.js 26 and the built page";

const GROUPS: &[Group] = &[
    Group {
        heading: "Run a scenario",
        entries: &[
            Entry::new("run", &["run leader-dies --until 5s"]),
            Entry::new("show", &["show split-vote --until 1s"]),
            Entry::new("shrink", &["shrink figure-8-without-rule --out short.json"]),
            Entry::new("schema", &["schema > scenario.schema.json"]),
        ],
    },
    Group {
        heading: "Teach",
        entries: &[
            Entry::new(
                "solve",
                &[
                    "solve '1 1 2 / 1 / -'",
                    "solve '1 2 4 leader term 4 / 1 2 / 1 3' --scenario logs.json",
                    "solve --exercises 20 --kinds all --seed 7",
                ],
            ),
            Entry::new("figure", &["figure notes.md --out pictures"]).needing(NODE_AND_PAGE),
            Entry::new("lesson", &["lesson check terms.lesson.md"]),
        ],
    },
    Group {
        heading: "Test your own Raft",
        entries: &[
            Entry::new("new", &["new python my-raft"]),
            Entry::new("test", &["test raft.js --stage 2"])
                .needing("Node.js 26 and the built page for a .js or .py file"),
            Entry::new("lab", &["lab --times 2 -- go test -run 3B"]).needing("Go 1.22 and Node.js 26"),
            Entry::new("whatif", &["whatif --print-base > changed.js", "whatif changed.js --runs 100"])
                .needing(NODE_AND_PAGE),
        ],
    },
    Group {
        heading: "Read logs and traces",
        entries: &[
            Entry::new("check", &["check etcd-logs"]),
            Entry::new("open", &["open etcd-logs"]).needing(PAGE),
            Entry::new("convert", &["convert etcd-logs > trace.jsonl"]),
        ],
    },
    Group { heading: "Run real servers", entries: &[Entry::new("cluster", &["cluster --servers 3"]).needing(PAGE)] },
    Group {
        heading: "Search the built-in Raft",
        entries: &[
            Entry::new("explore", &["explore --rules-off one_vote_per_term"]),
            Entry::new("exhaust", &["exhaust --servers 3 --depth 6"]),
            Entry::new("soak", &["soak --seeds 0..10 --duration 20s"]),
            Entry::new(
                "merge",
                &[
                    "soak --seeds 0..4 --shard 0/2 --out even.jsonl",
                    "soak --seeds 0..4 --shard 1/2 --out odd.jsonl",
                    "merge even.jsonl odd.jsonl",
                ],
            ),
        ],
    },
    Group {
        heading: "Measure those searches",
        entries: &[
            Entry::new("rules", &["rules one_vote_per_term --searches 2"]),
            Entry::new("explore-rules", &["explore-rules one_vote_per_term --seeds 0..2"]),
        ],
    },
    Group { heading: "Set up", entries: &[Entry::new("completions", &["completions bash > raft-sim.bash"])] },
];

/// Replaces clap's flat list of commands by the groups, and adds requirements and examples to each command's help.
pub(super) fn with_groups(mut program: Command) -> Command {
    for entry in GROUPS.iter().flat_map(|group| group.entries) {
        program = program.mut_subcommand(entry.name, |command| with_needs_and_examples(command, entry));
    }
    let heading = *program.get_styles().get_header();
    let mut template = "{about}\n\n{usage-heading} {usage}\n\n".to_owned();
    for group in GROUPS {
        template += &format!("{heading}{}:{heading:#}\n{}\n", group.heading, rows(&program, group).ansi());
    }
    template += &format!("{heading}Options:{heading:#}\n{{options}}{{after-help}}");
    program.help_template(template)
}

fn with_needs_and_examples(command: Command, entry: &Entry) -> Command {
    let about = command.get_about().map(StyledStr::to_string).unwrap_or_default();
    let needs = entry.needs.map(|needs| format!(". Needs {needs}")).unwrap_or_default();
    let heading = *command.get_styles().get_header();
    let examples: String = entry.examples.iter().map(|example| format!("  raft-sim {example}\n")).collect();
    let details = command.get_after_help().map(StyledStr::to_string).unwrap_or_default();
    command.about(about + &needs).after_help(format!("{heading}Example:{heading:#}\n{examples}\n{details}"))
}

/// Renders the commands of one group. clap lists commands only per program, so this builds a program for the group.
fn rows(program: &Command, group: &Group) -> StyledStr {
    let commands = group.entries.iter().enumerate().filter_map(|(order, entry)| {
        let about = program.find_subcommand(entry.name)?.get_about()?;
        Some(Command::new(entry.name).about(about.clone()).display_order(order))
    });
    Command::new("").subcommands(commands).disable_help_subcommand(true).help_template("{subcommands}").render_help()
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    #[test]
    fn each_command_is_in_exactly_one_group() {
        let program = crate::args::Args::command();
        let visible = program.get_subcommands().filter(|command| !command.is_hide_set());
        let mut declared: Vec<&str> = visible.map(Command::get_name).collect();
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|group| group.entries).map(|entry| entry.name).collect();
        declared.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, declared);
    }
}
