//! The methods that the web page calls to draw the cluster. They use arrays of numbers, which are faster than objects.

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
    /// For the project's web page: writes the data of one picture into WebAssembly's memory, and returns its address.
    /// The layout can change in any release. Other programs should call `state_without_logs`.
    pub fn frame(&mut self) -> u32 {
        self.frame.refresh(self.history.world())
    }

    /// For the project's web page: reads the logs of `servers` consecutive servers, starting with server `server`.
    /// Returns `count` numbers per server, for the entries from index `first` on. `count` is at most 4,096.
    /// Each number is the entry's term, with a flag bit set for a no-op or a configuration. A missing entry is 0.
    pub fn cells(&self, first: Number, count: Number, server: Number, servers: Number) -> Result<Vec<u32>, JsValue> {
        let (first, count) = (Index(whole_number(first, "first")?), cell_count(count)?);
        let (server, servers) = (small_number(server, "server")? as usize, small_number(servers, "servers")? as usize);
        let mut cells = Vec::new();
        for node in self.history.world().servers().iter().skip(server.saturating_sub(1)).take(servers) {
            push_entries(&mut cells, node, first, count);
        }
        Ok(cells)
    }

    /// The link settings, as ten numbers per direction of each link: `from`, `to`, `delay_us_min`, `delay_us_max`,
    /// `delay_tail_us`, `loss_ppm`, `duplicate_ppm`, `in_order`, `up_us` and `down_us`.
    /// The last two are 0 unless the link goes up and down periodically.
    pub fn links(&self) -> Vec<u32> {
        link_settings(self.history.world())
    }

    /// Finds the servers that a drawn line encloses or separates. It uses only its arguments, not the simulation.
    ///
    /// `path` holds x and y for each point of the line, in pixels. `discs` holds x, y and a group number for each
    /// server; servers on one side of a partition share that number. `radius` is the radius of a drawn server.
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

/// Reads a flat list of items, such as points, that consist of `width` numbers each.
fn rows(value: &JsValue, name: &str, width: usize) -> Result<Vec<u16>, JsValue> {
    let numbers = list(value, name, pixels)?;
    if !numbers.len().is_multiple_of(width) {
        let length = numbers.len();
        return Err(range_error(format!("{name}.length is {length}; expected a multiple of {width}")));
    }
    Ok(numbers)
}
