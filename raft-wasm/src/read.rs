//! Copies a JavaScript value into a `ValueTree`. Unknown fields are kept, so that a parser can report a misspelt one.

use std::borrow::Cow;

use js_sys::{Array, Object, Reflect};
use raft_sim::format::value::{FieldError, SizeLimit, ValueTree};
use wasm_bindgen::{JsCast, JsValue};

/// JavaScript's `Number.MAX_SAFE_INTEGER`, 2^53 - 1.
pub(crate) const SAFE_INTEGER_MAX: f64 = 9_007_199_254_740_991.0;

/// Stands in for an object whose getter or proxy threw.
/// It holds the exception's message, so that the later parse error can show it.
fn unreadable(error: &JsValue) -> ValueTree {
    let message = Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string());
    ValueTree::Other(format!("unreadable ({})", message.as_deref().unwrap_or("no reason given")))
}

/// Formats a number with JavaScript, because Rust's formatting of floats would enlarge the module.
pub(crate) fn number_text(number: f64) -> String {
    Object::from(JsValue::from(number)).to_string().into()
}

/// Copies a JavaScript value into a tree.
///
/// # Errors
/// Fails if the value is larger or more deeply nested than an input file may be. A circular object always fails.
pub(crate) fn tree(value: &JsValue) -> Result<ValueTree, Box<FieldError>> {
    read_value(value, &mut SizeLimit::for_files())
}

fn read_value(value: &JsValue, limit: &mut SizeLimit) -> Result<ValueTree, Box<FieldError>> {
    if let Some(items) = value.dyn_ref::<Array>() {
        limit.enter()?;
        let mut list = Vec::new();
        for item in items.iter() {
            list.push(read_value(&item, limit)?);
        }
        limit.leave();
        return Ok(ValueTree::List(list));
    }
    if let Some(text) = value.as_string() {
        limit.count(text.len())?;
        return Ok(ValueTree::Text(Cow::Owned(text)));
    }
    if value.is_object() {
        limit.enter()?;
        let object = read_object(value, limit)?;
        limit.leave();
        return Ok(object);
    }
    limit.count(0)?;
    Ok(match value.as_f64() {
        // Only safe integers are valid. Any other number is kept as text, so that the parse error can show it.
        #[allow(clippy::cast_possible_truncation)] // The guard checks the range.
        Some(number) if number.fract() == 0.0 && number.abs() <= SAFE_INTEGER_MAX => ValueTree::Whole(number as i64),
        Some(number) => ValueTree::Other(number_text(number)),
        None if value.is_null() || value.is_undefined() => ValueTree::Nothing,
        None => match value.as_bool() {
            Some(boolean) => ValueTree::Truth(boolean),
            None => ValueTree::Other("a function, a symbol or a BigInt".to_owned()),
        },
    })
}

fn read_object(object: &JsValue, limit: &mut SizeLimit) -> Result<ValueTree, Box<FieldError>> {
    let keys = match Reflect::own_keys(object) {
        Ok(keys) => keys,
        Err(thrown) => return Ok(unreadable(&thrown)),
    };
    let mut fields = Vec::new();
    for key in keys.iter() {
        // Symbol keys are ignored, as in JSON.
        let Some(name) = key.as_string() else { continue };
        let value = match Reflect::get(object, &key) {
            Ok(value) => value,
            Err(thrown) => return Ok(unreadable(&thrown)),
        };
        // An undefined field counts as missing, as in JSON.
        if !value.is_undefined() {
            limit.count(name.len())?;
            fields.push((Cow::Owned(name), read_value(&value, limit)?));
        }
    }
    Ok(ValueTree::Fields(fields))
}
