//! The methods with which the page draws. They exchange packed numbers, which is faster than exchanging objects.

use js_sys::Number;
use raft_core::{Index, ServerId};
use raft_sim::partition::{Disc, Pixel, Stroke};
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::arguments::{cell_count, list, pixels, small_number, whole_number};
use crate::errors::range_error;
use crate::frame::push_entries;
use crate::state::link_settings;
use crate::write::to_js;

#[wasm_bindgen]
impl Playground {
    /// For the Playground's own page: writes the data of one picture into WebAssembly's memory, and returns its address.
    /// The layout can change in any release. Other programs should call `state_without_logs`.
    pub fn frame(&mut self) -> u32 {
        self.frame.refresh(self.history.world())
    }

    /// For the Playground's own page: `count` entries from index `first`, for each of `servers` servers from number `server`.
    /// An entry is packed into one number, as in `frame`. A missing entry is 0. `count` is at most 4,096.
    pub fn cells(&self, first: Number, count: Number, server: Number, servers: Number) -> Result<Vec<u32>, JsValue> {
        let (first, count) = (Index(whole_number(first, "first")?), cell_count(count)?);
        let (server, servers) = (small_number(server, "server")? as usize, small_number(servers, "servers")? as usize);
        let mut cells = Vec::new();
        for node in self.history.world().servers().iter().skip(server.saturating_sub(1)).take(servers) {
            push_entries(&mut cells, node, first, count);
        }
        Ok(cells)
    }

    /// Ten numbers for each direction of each link: `from`, `to`, `delay_us_min`, `delay_us_max`, `delay_tail_us`, `loss_ppm`,
    /// `duplicate_ppm`, `in_order`, `up_us` and `down_us`. The last two are 0 unless the link flaps.
    pub fn links(&self) -> Vec<u32> {
        link_settings(self.history.world())
    }

    /// Finds the servers that a drawn line encloses or separates. The result does not depend on the run.
    ///
    /// `path` has x and y of each point, in pixels. `discs` has x, y and the group of each server, and `radius` is their radius.
    #[wasm_bindgen(unchecked_return_type = "Stroke")]
    pub fn read_stroke(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Uint16Array")] path: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "Uint16Array")] discs: &JsValue,
        radius: Number,
    ) -> Result<JsValue, JsValue> {
        let path = rows(path, "path", 2)?;
        let path: Vec<_> = path.as_chunks().0.iter().map(|&[x, y]| Pixel::new(x, y)).collect();
        let mut servers = Vec::new();
        for &[x, y, group] in rows(discs, "discs", 3)?.as_chunks().0 {
            let server = ServerId(servers.len() as u32 + 1);
            servers.push(Disc { server, centre: Pixel::new(x, y), group: group.into() });
        }
        to_js(&Stroke::read(&path, &servers, pixels(&radius, "radius")?))
    }
}

/// Reads a flat list whose rows have `width` numbers each.
fn rows(value: &JsValue, name: &str, width: usize) -> Result<Vec<u16>, JsValue> {
    let numbers = list(value, name, pixels)?;
    if !numbers.len().is_multiple_of(width) {
        let length = numbers.len();
        return Err(range_error(format!("{name}.length is {length}; expected a multiple of {width}")));
    }
    Ok(numbers)
}
