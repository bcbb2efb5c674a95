//! Converts the small results of the lazily loaded modules, with serde-wasm-bindgen.
//!
//! The values equal those of [`crate::write`], so the generated TypeScript types describe both. That writer is twice as
//! fast, so runs and recordings use it for the results of every frame.
//!
//! Inputs go through `read.rs` instead, because serde-wasm-bindgen would ignore a misspelt field. Hosted runs and
//! "Build your own Raft" exchange JSON texts, because released functions return those. Their results can also quote
//! integers above 2^53 - 1 from the user's program, which both writers refuse.

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::JsValue;

use crate::errors::range_error;

/// `None` becomes null, a map or a flattened struct becomes a plain object, and bytes become an array of numbers.
const SERIALIZER: Serializer = Serializer::json_compatible();

/// Converts a value to the JavaScript form of its JSON.
///
/// # Errors
/// `RangeError` if it has an integer above 2^53 - 1, or a map whose keys are not strings.
pub(crate) fn small_result(value: &impl Serialize) -> Result<JsValue, JsValue> {
    value.serialize(&SERIALIZER).map_err(range_error)
}
