//! Randomly edited blocks. Each valid one is also played, so there are fewer cases than for other formats.

use crate::figure_block::{BLOCK, mistake_of};
use crate::mutation::mutate;

fn are_played_or_refused(count: u64) {
    let script = "elect 1；send “x:=1”, wait 5ms: a, b\npartition {S1, S2} | S3 #c\nheal S3。\nread x at the leader";
    let mut played = 0;
    for number in 0..count {
        let mut bytes = [BLOCK, script][number as usize % 2].as_bytes().to_vec();
        mutate(&mut bytes, number);
        let text = String::from_utf8_lossy(&bytes);
        match mistake_of(&text) {
            Some((line, _)) => assert!((1..=text.split(['\n', '\r']).count()).contains(&(line as usize)), "{text}"),
            None => played += 1,
        }
    }
    assert!(played > count / 100 && played < count, "{played} of {count} were played");
}

#[test]
#[ignore = "slow"]
fn mutated_blocks_are_played_or_refused() {
    are_played_or_refused(3_000);
}

#[test]
#[ignore = "minutes: a million"]
fn manual_a_million_mutated_blocks_are_played_or_refused() {
    are_played_or_refused(1_000_000);
}
