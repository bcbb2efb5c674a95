//! The bits in the result of `advance` and `step`. `web/src/engine/frame-layout.ts` mirrors them.

/// `advance` reached the requested time, or `step` processed an event.
pub(crate) const REACHED: u32 = 1;
/// A violation has stopped the run.
pub(crate) const VIOLATION: u32 = 2;
/// A server became leader.
pub(crate) const LEADER: u32 = 4;
/// A server's commit index advanced.
pub(crate) const COMMIT: u32 = 8;
/// At least one event was processed.
pub(crate) const ANY: u32 = 16;
/// The playback of a recorded trace has reached its end.
#[cfg(any(test, feature = "trace"))]
pub(crate) const END: u32 = 32;

/// Combines the bits whose condition is true.
pub(crate) fn combine(bits: &[(bool, u32)]) -> u32 {
    bits.iter().map(|&(is_set, bit)| u32::from(is_set) * bit).sum()
}
