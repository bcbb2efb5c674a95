//! The shipped lessons and questions, built in without their prose, so that grading needs no checkout.

use raft_sim::lesson::Definition;

/// The shipped lessons without their prose, each under the heading `# NAME`. To regenerate the file from `lessons/`,
/// run `RAFT_BLESS=1 cargo test --test commands lessons:: -- --ignored`.
const SHIPPED: &str = include_str!("shipped.txt");
/// Earlier releases of lessons, kept so that their completion codes stay valid. When a lesson's scenes, times or goals
/// change, copy its old section of `shipped.txt` into this file, and state the version of Raft that it ran on.
const RELEASED: &str = include_str!("released.txt");

/// The shipped lessons and questions with their names. A question's name starts with `questions/`.
pub(super) fn all() -> impl Iterator<Item = (String, Definition)> {
    definitions(SHIPPED)
}

/// The released definitions of the lessons that have changed since.
pub(super) fn earlier() -> impl Iterator<Item = (String, Definition)> {
    definitions(RELEASED)
}

fn definitions(file: &str) -> impl Iterator<Item = (String, Definition)> {
    file.split("\n# ").skip(1).filter_map(|text| {
        let definition = Definition::parse(&format!("# {text}"), &mut |_| Err(String::new())).ok()?;
        Some((definition.outline().title, definition))
    })
}
