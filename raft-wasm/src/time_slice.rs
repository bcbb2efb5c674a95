//! Limits the wall-clock time of a long call, so that its web worker can report progress and read messages.
//!
//! The wall clock affects only how the work is split into calls, not the final result.
//! Each call continues where the previous call stopped.

use wasm_bindgen::prelude::*;
use web_sys::Performance;

#[wasm_bindgen]
extern "C" {
    /// The global `performance`. Unlike `web_sys::window`, it also exists in workers and Node.js.
    /// It is looked up on first use, so code that starts no `TimeSlice` also runs in a bare V8, which lacks it.
    #[wasm_bindgen(thread_local_v2, js_name = performance)]
    static PERFORMANCE: Performance;
}

/// The time that one call may take.
pub(crate) struct TimeSlice {
    end_ms: f64,
}

impl TimeSlice {
    #[allow(clippy::float_arithmetic)] // The float decides only when a call returns.
    pub(crate) fn start(length_ms: f64) -> Self {
        Self { end_ms: now_ms() + length_ms }
    }

    /// Always false if the `length_ms` passed to `start` was 0, negative or NaN.
    pub(crate) fn has_time_left(&self) -> bool {
        now_ms() < self.end_ms
    }
}

fn now_ms() -> f64 {
    PERFORMANCE.with(Performance::now)
}
