//! Converts small results to JavaScript values with serde-wasm-bindgen. The lazily loaded WebAssembly modules use this.
//!
//! [`crate::write`] produces the same values, so the generated TypeScript types describe both converters.
//! [`crate::write`] is twice as fast, so it converts the results that the page requests in every animation frame.
//!
//! Arguments go through `read.rs` instead, because serde-wasm-bindgen would ignore a misspelt field.
//!
//! The classes that run the user's own Raft code return JSON strings instead, as they did in earlier releases.
//! Their results can also contain integers above 2^53 - 1 from that code, which both converters refuse.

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
