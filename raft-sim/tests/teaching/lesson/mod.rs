//! Lessons: the format, the check, judging, completion codes and drafts.

mod format;
mod pictures;
mod playing;
mod random;

use raft_sim::lesson::{Definition, Lesson, LessonError, Work};
use serde_json::{Value, json};

/// The first example lesson in docs/lesson-format.md.
fn example() -> String {
    let document = include_str!("../../../../docs/lesson-format.md").replace("\r\n", "\n");
    document.split("````").nth(1).unwrap().trim_start_matches("markdown\n").into()
}

fn load(text: &str) -> Result<Lesson, LessonError> {
    Lesson::new(Definition::parse(text, &mut |_| Err("not found".into()))?)
}

fn at(ms: u64, input: Value) -> Value {
    json!({"at_us": ms * 1_000, "input": input})
}

fn on(ms: u64, kind: &str, server: u32) -> Value {
    at(ms, json!({"kind": kind, "server": server}))
}

fn write(ms: u64) -> Value {
    at(ms, json!({"kind": "propose", "value": "x=1", "server": 1}))
}

/// A scene of three servers with fixed delays, whose election timers do not run out. S1 leads.
fn scene(inputs: &[Value]) -> Value {
    json!({
        "servers": 3,
        "options": {
            "election_timeout_us_min": 60_000_000, "election_timeout_us_max": 120_000_000, "noop_on_election": false,
            "delay_us_min": 20_000, "delay_us_max": 20_000, "disk_us_min": 1_000, "disk_us_max": 1_000
        },
        "initial": {"servers": [{"server": 1, "role": "leader", "term": 1}]},
        "inputs": inputs
    })
}

fn text(steps: &str, scene: &Value) -> String {
    format!("# Title\n## Step\n{steps}\n```json\n{scene}\n```")
}

fn work(list: Value) -> Vec<Work> {
    Work::read_list(serde_json::from_value(list).unwrap()).unwrap()
}
