//! Random edits of bytes, for the tests of parsers.

use raft_core::random::draw_between;

/// Makes one to six random edits: flips a bit, replaces, inserts or deletes bytes, truncates, or copies a range.
pub(crate) fn mutate(bytes: &mut Vec<u8>, number: u64) {
    for change in 0..draw_between(1, 6, &[number, 1]) {
        let drawn = |of: u64, most: usize| draw_between(0, most as u64, &[number, 2, change, of]) as usize;
        let at = drawn(0, bytes.len().saturating_sub(1));
        if bytes.is_empty() {
            bytes.push(drawn(1, 255) as u8);
            continue;
        }
        match drawn(2, 6) {
            0 => bytes[at] ^= 1 << drawn(3, 7),
            1 => bytes[at] = drawn(3, 255) as u8,
            2 => bytes.insert(at, drawn(3, 255) as u8),
            3 => drop(bytes.remove(at)),
            4 => bytes.truncate(at),
            5 => {
                let piece = bytes[at..(at + drawn(3, 30)).min(bytes.len())].to_vec();
                let to = drawn(4, bytes.len());
                bytes.splice(to..to, piece);
            }
            _ => {
                let end = (at + drawn(3, 8)).min(bytes.len());
                drop(bytes.drain(at..end));
            }
        }
    }
}
