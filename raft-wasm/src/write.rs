//! Converts Rust data to JavaScript values.
//!
//! A large cluster produces thousands of event records per second. Creating JavaScript strings dominates their cost.
//! So static strings, such as field names, are created once and cached.

use std::borrow::Cow;
use std::cell::RefCell;

use js_sys::{Array, Object};
use raft_sim::format::value::{Text, ValueTree};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::errors::range_error;
use crate::read::SAFE_INTEGER_MAX;

#[wasm_bindgen]
extern "C" {
    /// A plain JavaScript object. Its `set` replaces `Reflect::set`, for which wasm-bindgen generates a JavaScript
    /// `try`/`catch` around every call.
    type Fields;
    #[wasm_bindgen(method, structural, indexing_setter)]
    fn set(this: &Fields, name: &JsValue, value: &JsValue);
}

/// A static string's address and length, and its JavaScript copy.
type StaticText = (usize, usize, JsValue);

/// `RECENT` caches non-static strings, because some of them, such as message names, recur in most event records.
/// These constants limit the number of cached strings, and the length of each.
const RECENT_MAX: usize = 32;
const RECENT_BYTES_MAX: usize = 24;

thread_local! {
    static RECENT: RefCell<Vec<(String, JsValue)>> = const { RefCell::new(Vec::new()) };
    /// The cached JavaScript copies of static strings, sorted by each string's address and length.
    static STATIC_TEXTS: RefCell<Vec<StaticText>> = const { RefCell::new(Vec::new()) };
}

/// Converts `data` to plain JavaScript objects, arrays and primitives, in the same shape as its JSON.
pub(crate) fn to_js(data: &impl Serialize) -> Result<JsValue, JsValue> {
    value(&ValueTree::of(data).map_err(range_error)?)
}

/// Converts a tree to plain objects, arrays and primitives.
///
/// # Errors
/// `RangeError` if `tree` contains an integer above 2^53 - 1, which JavaScript would round.
pub(crate) fn value(tree: &ValueTree) -> Result<JsValue, JsValue> {
    Ok(match tree {
        ValueTree::Nothing => JsValue::NULL,
        ValueTree::Truth(boolean) => JsValue::from_bool(*boolean),
        ValueTree::Whole(number) => {
            #[allow(clippy::cast_precision_loss)] // The next line checks the range.
            let exact = *number as f64;
            if exact.abs() > SAFE_INTEGER_MAX {
                return Err(range_error(format!("{number} is too large for JavaScript")));
            }
            JsValue::from_f64(exact)
        }
        ValueTree::Fraction(number) => JsValue::from_f64(*number),
        ValueTree::Text(text) => with_text(text, JsValue::clone),
        ValueTree::List(items) => {
            let list = Array::new();
            for item in items {
                list.push(&value(item)?);
            }
            list.into()
        }
        ValueTree::Fields(fields) => {
            let object: Fields = Object::new().unchecked_into();
            for (name, field) in fields {
                let field = value(field)?;
                with_text(name, |name| object.set(name, &field));
            }
            object.into()
        }
        ValueTree::Other(name) => JsValue::from_str(name),
    })
}

fn recent_text(text: &str) -> JsValue {
    RECENT.with_borrow_mut(|recent| {
        if let Some((_, string)) = recent.iter().find(|(cached, _)| cached == text) {
            return string.clone();
        }
        let string = JsValue::from_str(text);
        if recent.len() == RECENT_MAX {
            recent.clear();
        }
        if text.len() <= RECENT_BYTES_MAX {
            recent.push((text.into(), string.clone()));
        }
        string
    })
}

/// Calls `use_text` with the JavaScript copy of a string, from a cache if possible.
fn with_text<T>(text: &Text, use_text: impl FnOnce(&JsValue) -> T) -> T {
    let Cow::Borrowed(text) = text else { return use_text(&recent_text(text)) };
    STATIC_TEXTS.with_borrow_mut(|cache| {
        let key = (text.as_ptr().addr(), text.len());
        let at = cache.binary_search_by_key(&key, |&(address, length, _)| (address, length)).unwrap_or_else(|at| {
            cache.insert(at, (key.0, key.1, JsValue::from_str(text)));
            at
        });
        use_text(&cache[at].2)
    })
}
