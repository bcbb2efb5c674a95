//! Reads what comes from JavaScript, strictly: an object from end to end, so that a misspelt field is not passed over.

use std::borrow::Cow;

use js_sys::{Array, Object, Reflect};
use raft_sim::format::value::{FieldError, SizeLimit, ValueTree};
use wasm_bindgen::{JsCast, JsValue};

/// The largest number that JavaScript counts to without gaps, 2^53 - 1.
pub(crate) const SAFE_INTEGER_MAX: f64 = 9_007_199_254_740_991.0;

/// What an object's own getter threw.
fn unreadable(error: &JsValue) -> ValueTree {
    let message = Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string());
    ValueTree::Other(format!("unreadable ({})", message.as_deref().unwrap_or("no reason given")))
}

/// A number as JavaScript itself writes it: Rust's way of writing floats is large in wasm.
pub(crate) fn number_text(number: f64) -> String {
    Object::from(JsValue::from(number)).to_string().into()
}

/// A value from JavaScript as plain data.
///
/// # Errors
/// When it is larger or deeper than anything that could be meant, an object that holds itself for one.
pub(crate) fn tree(value: &JsValue) -> Result<ValueTree, Box<FieldError>> {
    plain(value, &mut SizeLimit::for_files())
}

fn plain(value: &JsValue, meter: &mut SizeLimit) -> Result<ValueTree, Box<FieldError>> {
    if let Some(items) = value.dyn_ref::<Array>() {
        meter.enter()?;
        let mut list = Vec::new();
        for item in items.iter() {
            list.push(plain(&item, meter)?);
        }
        meter.leave();
        return Ok(ValueTree::List(list));
    }
    if let Some(text) = value.as_string() {
        meter.count(text.len())?;
        return Ok(ValueTree::Text(Cow::Owned(text)));
    }
    if value.is_object() {
        meter.enter()?;
        let object = fields(value, meter)?;
        meter.leave();
        return Ok(object);
    }
    meter.count(0)?;
    Ok(match value.as_f64() {
        // A whole number where it is one: 5 is an integer in JavaScript, and 5.5 is refused as what it is.
        #[allow(clippy::cast_possible_truncation)] // It is checked just before.
        Some(number) if number.fract() == 0.0 && number.abs() <= SAFE_INTEGER_MAX => ValueTree::Whole(number as i64),
        Some(number) => ValueTree::Other(number_text(number)),
        None if value.is_null() || value.is_undefined() => ValueTree::Nothing,
        None => match value.as_bool() {
            Some(truth) => ValueTree::Truth(truth),
            None => ValueTree::Other("a function, a symbol or a BigInt".to_owned()),
        },
    })
}

fn fields(object: &JsValue, meter: &mut SizeLimit) -> Result<ValueTree, Box<FieldError>> {
    let keys = match Reflect::own_keys(object) {
        Ok(keys) => keys,
        Err(thrown) => return Ok(unreadable(&thrown)),
    };
    let mut fields = Vec::new();
    for key in keys.iter() {
        // A symbol is nobody's field.
        let Some(name) = key.as_string() else { continue };
        let value = match Reflect::get(object, &key) {
            Ok(value) => value,
            Err(thrown) => return Ok(unreadable(&thrown)),
        };
        // As in JSON: what is undefined is left out.
        if !value.is_undefined() {
            meter.count(name.len())?;
            fields.push((Cow::Owned(name), plain(&value, meter)?));
        }
    }
    Ok(ValueTree::Fields(fields))
}
