//! Converts small results to JavaScript values with serde-wasm-bindgen. The lazily loaded WebAssembly modules use this.
//!
//! The other converter, [`crate::write`], produces the same values, so the generated TypeScript types fit both.
//! That converter is twice as fast, so it handles the results that the page requests in every animation frame.
//! A figure uses only that one, which keeps its download smaller.
//!
//! Arguments go through `read.rs` instead, because serde-wasm-bindgen would ignore a misspelt field.
//!
//! The classes that run the user's own Raft code use neither converter. They return JSON strings, because the
//! user's code can put integers above 2^53 - 1 into their results, and both converters refuse those.

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::JsValue;

use crate::errors::range_error;

/// `None` becomes null, a map or a flattened struct becomes a plain object, and bytes become an array of numbers.
const SERIALIZER: Serializer = Serializer::json_compatible();

/// Converts a value to the JavaScript form of its JSON.
///
/// # Errors
/// `RangeError` if `value` contains an integer above 2^53 - 1, or a map whose keys are not strings.
pub(crate) fn small_result(value: &impl Serialize) -> Result<JsValue, JsValue> {
    value.serialize(&SERIALIZER).map_err(range_error)
}
