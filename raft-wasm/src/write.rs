//! Writes plain data as JavaScript's own values. Thousands of records cross in a second of a large cluster, and most of what
//! that takes is making texts; names that the program itself knows are therefore made once.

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
    /// A plain object. Unlike `Reflect::set`, this way of writing to it goes through no `try`.
    type Fields;
    #[wasm_bindgen(method, structural, indexing_setter)]
    fn set(this: &Fields, name: &JsValue, value: &JsValue);
}

/// A text of the program: where it begins, how long it is, and the same in JavaScript.
type Known = (usize, usize, JsValue);

/// Limits of the cache of other texts. Message names and section numbers recur in most records.
const RECENT_MAX: usize = 32;
const RECENT_BYTES_MAX: usize = 24;

thread_local! {
    static RECENT: RefCell<Vec<(String, JsValue)>> = const { RefCell::new(Vec::new()) };
    /// In the order of their addresses.
    static KNOWN: RefCell<Vec<Known>> = const { RefCell::new(Vec::new()) };
}

/// Converts a value to the JavaScript form of its JSON.
pub(crate) fn to_js(data: &impl Serialize) -> Result<JsValue, JsValue> {
    value(&ValueTree::of(data).map_err(range_error)?)
}

/// A value as JavaScript has it: objects for records, null for nothing.
///
/// # Errors
/// `RangeError` when it holds a whole number that JavaScript cannot count to.
pub(crate) fn value(tree: &ValueTree) -> Result<JsValue, JsValue> {
    Ok(match tree {
        ValueTree::Nothing => JsValue::NULL,
        ValueTree::Truth(truth) => JsValue::from_bool(*truth),
        ValueTree::Whole(number) => {
            #[allow(clippy::cast_precision_loss)] // It is checked right away.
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
        if let Some((_, made)) = recent.iter().find(|(known, _)| known == text) {
            return made.clone();
        }
        let made = JsValue::from_str(text);
        if recent.len() == RECENT_MAX {
            recent.clear();
        }
        if text.len() <= RECENT_BYTES_MAX {
            recent.push((text.into(), made.clone()));
        }
        made
    })
}

/// Does something with a text as JavaScript has it.
fn with_text<T>(text: &Text, act: impl FnOnce(&JsValue) -> T) -> T {
    let Cow::Borrowed(text) = text else { return act(&recent_text(text)) };
    KNOWN.with_borrow_mut(|known| {
        let place = (text.as_ptr().addr(), text.len());
        let at = known.binary_search_by_key(&place, |&(begins, length, _)| (begins, length)).unwrap_or_else(|at| {
            known.insert(at, (place.0, place.1, JsValue::from_str(text)));
            at
        });
        act(&known[at].2)
    })
}
