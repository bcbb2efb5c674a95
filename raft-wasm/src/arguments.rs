//! Validates simple arguments. `read.rs` reads objects.
//!
//! wasm-bindgen coerces any value passed as `f64`, `u32` or `bool`: `'x'` becomes NaN, 0 or true. A parameter of type
//! `Number`, `JsString` or `Boolean` looks the same in TypeScript, but arrives unchanged and can be checked here.

use js_sys::{Array, ArrayBuffer, TypeError};
use raft_core::{Index, ServerId};
use raft_sim::format::value::quoted;
use raft_sim::reading::MessageId;
use raft_sim::{Mark, Subject};
use wasm_bindgen::JsValue;

use crate::errors::{range_error, without_details};
use crate::read::{SAFE_INTEGER_MAX, number_text};

/// The maximum number of entries per log that one call of `cells` returns. Even the widest screen shows fewer.
const CELLS_MAX: usize = 4_096;

/// The value as an error message shows it.
fn describe(value: &JsValue) -> String {
    if let Some(text) = value.as_string() {
        return quoted(&text);
    }
    if let Some(number) = value.as_f64() {
        return number_text(number);
    }
    let description = match value.as_bool() {
        Some(true) => "true",
        Some(false) => "false",
        None if value.is_undefined() => "undefined",
        None if value.is_null() => "null",
        None if value.is_array() => "a list",
        None if value.is_object() => "an object",
        None => "a function, a symbol or a BigInt",
    };
    description.to_owned()
}

fn error_text(value: &JsValue, name: &str, expected: &str) -> String {
    format!("{name} is {}; expected {expected}", describe(value))
}

fn wrong_type(value: &JsValue, name: &str, expected: &str) -> JsValue {
    without_details(TypeError::new(&error_text(value, name, expected)).into())
}

pub(crate) fn out_of_range(value: &JsValue, name: &str, expected: &str) -> JsValue {
    range_error(error_text(value, name, expected))
}

fn number(value: &JsValue, name: &str, expected: &str, is_valid: fn(f64) -> bool) -> Result<f64, JsValue> {
    match value.as_f64() {
        Some(number) if is_valid(number) => Ok(number),
        Some(_) => Err(out_of_range(value, name, expected)),
        None => Err(wrong_type(value, name, expected)),
    }
}

fn is_safe(number: f64) -> bool {
    (0.0..=SAFE_INTEGER_MAX).contains(&number)
}

fn is_whole(number: f64) -> bool {
    is_safe(number) && number.fract() == 0.0
}

pub(crate) fn whole_number(value: impl Into<JsValue>, name: &str) -> Result<u64, JsValue> {
    number(&value.into(), name, "a whole number from 0 to 2^53 - 1", is_whole).map(|number| number as u64)
}

/// Reads a whole number, such as a branch or server number. A value above `u32::MAX` becomes `u32::MAX`.
pub(crate) fn small_number(value: impl Into<JsValue>, name: &str) -> Result<u32, JsValue> {
    whole_number(value, name).map(|number| u32::try_from(number).unwrap_or(u32::MAX))
}

pub(crate) fn server_id(value: impl Into<JsValue>) -> Result<ServerId, JsValue> {
    small_number(value, "server").map(ServerId)
}

/// An upper limit on a count. `Infinity` becomes `u64::MAX`.
pub(crate) fn limit(value: &JsValue, name: &str) -> Result<u64, JsValue> {
    let is_valid = |number| is_whole(number) || number == f64::INFINITY;
    number(value, name, "a whole number from 0 to 2^53 - 1, or Infinity", is_valid).map(|number| number as u64)
}

/// A time in microseconds, which may have a fraction.
pub(crate) fn microseconds(value: &JsValue, name: &str) -> Result<f64, JsValue> {
    number(value, name, "a number from 0 to 2^53 - 1", is_safe)
}

pub(crate) fn cell_count(value: impl Into<JsValue>) -> Result<usize, JsValue> {
    let count = small_number(value, "count")? as usize;
    if count > CELLS_MAX {
        return Err(range_error(format!("count is {count}; expected at most {CELLS_MAX}")));
    }
    Ok(count)
}

/// A coordinate or length in pixels. Its fraction is discarded.
pub(crate) fn pixels(value: &JsValue, name: &str) -> Result<u16, JsValue> {
    let is_valid = |number| (0.0..=65_535.0).contains(&number);
    number(value, name, "a number from 0 to 65535", is_valid).map(|number| number as u16)
}

pub(crate) fn byte(value: &JsValue, name: &str) -> Result<u8, JsValue> {
    let is_valid = |number| is_whole(number) && number <= 255.0;
    number(value, name, "a whole number from 0 to 255", is_valid).map(|number| number as u8)
}

/// The items of an array or a typed array.
pub(crate) fn list<T>(
    value: &JsValue,
    name: &str,
    read_item: fn(&JsValue, &str) -> Result<T, JsValue>,
) -> Result<Vec<T>, JsValue> {
    if !value.is_array() && !ArrayBuffer::is_view(value) {
        return Err(wrong_type(value, name, "an array or a typed array"));
    }
    let item_name = ["an item of ", name].concat();
    let mut items = Vec::new();
    for item in Array::from(value).iter() {
        items.push(read_item(&item, &item_name)?);
    }
    Ok(items)
}

pub(crate) fn boolean(value: &JsValue, name: &str) -> Result<bool, JsValue> {
    value.as_bool().ok_or_else(|| wrong_type(value, name, "true or false"))
}

pub(crate) fn text(value: &JsValue, name: &str, expected: &str) -> Result<String, JsValue> {
    value.as_string().ok_or_else(|| wrong_type(value, name, expected))
}

pub(crate) fn mark_named(kind: &JsValue) -> Result<Mark, JsValue> {
    let expected = "leader, commit, violation or input";
    match text(kind, "kind", expected)?.as_str() {
        "leader" => Ok(Mark::Leader),
        "commit" => Ok(Mark::Commit),
        "violation" => Ok(Mark::Violation),
        "input" => Ok(Mark::Input),
        _ => Err(out_of_range(kind, "kind", expected)),
    }
}

pub(crate) fn subject_named(about: &JsValue, server: ServerId, number: u64) -> Result<Subject, JsValue> {
    let expected = "message, vote, term, role or entry";
    match text(about, "about", expected)?.as_str() {
        "message" => Ok(Subject::Message(number)),
        "vote" => Ok(Subject::Vote(server)),
        "term" => Ok(Subject::Term(server)),
        "role" => Ok(Subject::Role(server)),
        "entry" => Ok(Subject::Entry(server, Index(number))),
        _ => Err(out_of_range(about, "about", expected)),
    }
}

pub(crate) fn message_named(by: &JsValue, number: u64) -> Result<MessageId, JsValue> {
    let expected = "message, client or event";
    match text(by, "by", expected)?.as_str() {
        "message" => Ok(MessageId::Server(number)),
        "client" => Ok(MessageId::Client(number)),
        "event" => Ok(MessageId::Event(number)),
        _ => Err(out_of_range(by, "by", expected)),
    }
}
