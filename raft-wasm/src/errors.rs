//! The JavaScript errors for invalid arguments.

use js_sys::{Object, RangeError, Reflect, TypeError};
use raft_sim::InputError;
use raft_sim::format::value::FieldError;
use wasm_bindgen::JsValue;

use crate::write;

pub(crate) fn type_error(error: Box<FieldError>) -> JsValue {
    refusal(TypeError::new(&error.to_string()).into(), write::value(&InputError::Invalid(error).to_value()))
}

pub(crate) fn range_error(error: impl ToString) -> JsValue {
    without_details(RangeError::new(&error.to_string()).into())
}

/// Sets `error.refusal` to `{}`. This marks the error as caused by invalid input; only its message gives details.
pub(crate) fn without_details(error: JsValue) -> JsValue {
    refusal(error, Ok(Object::new().into()))
}

/// Sets `error.refusal` to `details`, which is `{kind, ...values}` or `{}`.
/// `web/src/engine/refusal.ts` uses this property to distinguish invalid input from a bug.
pub(crate) fn refusal(error: JsValue, details: Result<JsValue, JsValue>) -> JsValue {
    match details.and_then(|details| Reflect::set(&error, &"refusal".into(), &details)) {
        Ok(_) => error,
        Err(thrown) => thrown,
    }
}
