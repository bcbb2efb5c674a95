//! Fuzzes blocks with random edits. Each valid block is also simulated, so there are fewer cases than elsewhere.

use crate::figure_block::{BLOCK, mistake_of};
use crate::mutation::mutate;

fn are_played_or_refused(count: u64) {
    let script = "elect 1；send “x:=1”, wait 5ms: a, b\npartition {S1, S2} | S3 #c\nheal S3。\nread x at the leader";
    let by_hand = "first-index: 3\nlogs: (1, a) 3 leader term 3 commit 3 / 1 2 match 3 / 1 voted S1 / ? / ?\nmark S2 4: b\n\
                   1 -> 2 3 append after 3 to 4; 2 -x 1; write c; 1 repairs 2 by term; timeout 3; 3 <-> 1 vote; 3 -> 1";
    let mut played = 0;
    for number in 0..count {
        let mut bytes = [BLOCK, script, by_hand][number as usize % 3].as_bytes().to_vec();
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
