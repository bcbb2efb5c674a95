//! The shipped lessons and questions, built in without their prose, so that grading needs no checkout.

use raft_sim::lesson::Definition;

/// Generated from `lessons/` by `RAFT_BLESS=1 cargo test -p raft-cli lessons::`. Each title is a lesson's name.
const SHIPPED: &str = include_str!("shipped.txt");
/// Earlier releases of lessons. When a lesson's scenes, times or goals change, copy its old `shipped.txt` part here.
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
