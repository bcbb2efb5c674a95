//! The texts of linearizability violations.

use super::*;

impl ClientHistory {
    /// The numbers of stored operations and of open requests.
    pub(crate) fn kept_and_open(&self) -> (usize, usize) {
        (self.keys.values().map(|key| key.history.stored()).sum(), self.open.len())
    }
}

#[test]
fn a_value_that_nobody_wrote_and_one_that_was_never_written_are_told_apart() {
    let mut history = ClientHistory::default();
    let (write, read) = (Wanted::Write("k", "v"), Wanted::Read("k"));
    history.asked(Time(1_000), (2, 1), write);
    assert_eq!(history.answered(Time(2_500), (2, 1), None), Ok(()));
    history.asked(Time(3_000), (3, 1), read);
    let violation = history.answered(Time(4_001), (3, 1), None).unwrap_err();
    let text = "client 3 read k as never written (asked at 3.000 ms, answered at 4.001 ms), after client 2's write k=v \
                had been answered (at 2.500 ms). No order of the operations on k explains what was read.";
    assert_eq!(violation.text, text);
    assert_eq!(violation.operations.len(), 2);

    let mut history = ClientHistory::default();
    history.asked(Time(1), (1, 1), Wanted::Read("k"));
    let violation = history.answered(Time(2), (1, 1), Some("ghost".into())).unwrap_err();
    let text = "the person's client read k=ghost (asked at 0.001 ms, answered at 0.002 ms). No order of the operations on \
                k explains what was read.";
    assert_eq!((violation.text.as_str(), violation.operations.len()), (text, 1));
}
