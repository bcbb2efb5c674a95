//! Unpacks log files before `Recording` reads them. Its errors have the same form as those of `Recording`.

use std::rc::Rc;

use raft_sim::trace::{self, Contents, Input};
use wasm_bindgen::prelude::*;

use crate::arguments::whole_number;
use crate::recording::load_error;

/// Extracts the files from gzip and zip archives. Also converts logs exported as CSV or a JSON array to JSON lines.
#[wasm_bindgen]
pub struct Unpacker(trace::Unpacker);

#[wasm_bindgen]
impl Unpacker {
    /// An unpacker that refuses more than `bytes_max` unpacked bytes.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes_max: f64) -> Result<Self, JsValue> {
        Ok(Self(trace::Unpacker::new(whole_number(bytes_max, "bytes_max")?)))
    }

    /// Classifies a file by its first 64 KiB: `text`, `packed` (an archive, CSV or a JSON array) or `other`.
    #[must_use]
    pub fn contents(head: &[u8]) -> String {
        let name = match Contents::of(head) {
            Contents::Text => "text",
            Contents::Packed | Contents::Export => "packed",
            _ => "other",
        };
        name.to_owned()
    }

    /// Adds the file to read next. Set `is_found` if the user chose the file's folder, not the file itself.
    /// Such a file is skipped if it is binary and not an archive.
    pub fn add(&mut self, name: &str, bytes: Vec<u8>, is_found: bool) {
        self.0.add(name, Input::Bytes(Rc::new(bytes)), is_found);
    }

    /// Starts the next file, and returns its name. Returns `undefined` if no file is left.
    pub fn next_file(&mut self) -> Result<Option<String>, JsValue> {
        self.0.next_file().map_err(load_error)
    }

    /// The next bytes of the current file, or `undefined` at its end.
    pub fn read(&mut self) -> Result<Option<Vec<u8>>, JsValue> {
        self.0.read().map_err(load_error)
    }

    /// Why all or part of the current file was skipped, or `undefined` if nothing was. Call it at the end of the file.
    pub fn unread(&mut self) -> Option<String> {
        self.0.unread()
    }
}
