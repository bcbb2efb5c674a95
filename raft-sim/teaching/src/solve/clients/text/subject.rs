//! Recognises a text about client operations in any notation. The result only selects an error message.

use super::cursor::is_among;

const CALLS: &str = "r w read write get put cas";
const QUEUE_CALLS: &str = "enq deq enqueue dequeue push pop";
const CLIENT_WORDS: &str = "client clients process thread register";
/// Words that suggest a question about Raft logs, whose entries can also contain calls such as `put(x,1)`.
const LOG_WORDS: &str = "log logs term terms index entry entries leader follower server S1 S2 S3";
const JEPSEN_SIGNS: [&str; 4] = [":invoke", ":type :ok", ":type :fail", ":type :info"];

pub(super) fn is_about_operations(text: &str) -> bool {
    let is_border = |sign: char| !sign.is_ascii_alphanumeric();
    let mentions = |words| text.split(is_border).any(|word| is_among(word, words));
    let called = text.split_inclusive(is_border).filter_map(|word| word.strip_suffix('('));
    let calls = |names| called.clone().filter(|name| is_among(name, names)).count();
    let outside_calls = text.split(['(', ')']).step_by(2).flat_map(|part| part.split(is_border));
    let numbers = outside_calls.filter(|word| word.starts_with(|sign: char| sign.is_ascii_digit())).count();
    // A call such as `read(x)` is not enough by itself. It may be part of a question: "What can read(x) return?"
    let has_operations = calls(QUEUE_CALLS) > 0
        || (calls(CALLS) > 0 && numbers > 1)
        || (calls(CALLS) > 1 && (mentions(CLIENT_WORDS) || mentions("linearizable linearisable")));
    JEPSEN_SIGNS.iter().any(|sign| text.contains(sign)) || (has_operations && !mentions(LOG_WORDS))
}
