//! Ends a long call after some real time, so that its worker can report progress and read messages.
//!
//! The clock decides only when a call returns. The next call continues the same work, so no result depends on it.

use wasm_bindgen::prelude::*;
use web_sys::Performance;

#[wasm_bindgen]
extern "C" {
    /// Pages, workers and Node.js all have this global, but only pages have `web_sys::window`. It is read on first
    /// use, so code that starts no slice also runs in a bare V8.
    #[wasm_bindgen(thread_local_v2, js_name = performance)]
    static PERFORMANCE: Performance;
}

/// The time that one call may take.
pub(crate) struct TimeSlice {
    end_ms: f64,
}

impl TimeSlice {
    #[allow(clippy::float_arithmetic)] // No result depends on it.
    pub(crate) fn start(length_ms: f64) -> Self {
        Self { end_ms: now_ms() + length_ms }
    }

    /// False from the start if the length is 0, negative or NaN.
    pub(crate) fn has_time_left(&self) -> bool {
        now_ms() < self.end_ms
    }
}

fn now_ms() -> f64 {
    PERFORMANCE.with(Performance::now)
}
