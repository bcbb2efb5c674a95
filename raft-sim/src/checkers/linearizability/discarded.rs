//! Abandoned operations that an incomplete search has discarded.
//!
//! An abandoned operation is discarded once it has taken effect in every remaining case. If cases were dropped, that is only
//! a guess, and the operation may still take effect later. Keeping it in the search would multiply the cases for the rest
//! of the run. Only its text is kept, to decide whether a later failure of the search proves a violation.

use super::{Case, Known, OperationKind, UNKNOWN_MAX, Value};
use crate::util::kv_store::VALUE_BYTES_MAX;
use crate::util::sorted_map::SortedMap;

/// The texts of one key's discarded writes and appends.
#[derive(Clone, Debug, Default)]
pub(super) struct Discarded(Vec<String>);

impl Discarded {
    pub(super) fn add(&mut self, text: String) {
        match self.0.get_mut(UNKNOWN_MAX) {
            // Above the limit, the empty text replaces all further ones: every value contains it.
            Some(last) => last.clear(),
            None => self.0.push(text),
        }
    }

    /// Whether a discarded operation could change the result of a read, when `operations` take effect after `cases`.
    ///
    /// Either a read contains its text, or its bytes make a later append exceed [`VALUE_BYTES_MAX`] and replace the value.
    /// Otherwise any order that explains the reads also explains them without the discarded operations.
    pub(super) fn may_affect(&self, operations: &SortedMap<u32, Known>, cases: &[Case]) -> bool {
        if self.0.is_empty() {
            return false;
        }
        let mut bytes: usize = self.0.iter().map(String::len).sum();
        let mut has_append = false;
        for operation in operations.values() {
            let Some(value) = operation.seen.value.as_deref().map(str::as_bytes) else { continue };
            let contains = |text: &String| (0..=value.len()).any(|at| value[at..].starts_with(text.as_bytes()));
            if operation.reads() && self.0.iter().any(contains) {
                return true;
            }
            bytes += value.len();
            has_append |= operation.seen.kind == OperationKind::Append;
        }
        let length = |case: &Case| if let Value::Is(Some(value)) = &case.value { value.len() } else { 0 };
        has_append && cases.iter().any(|case| length(case) + bytes > VALUE_BYTES_MAX)
    }
}
