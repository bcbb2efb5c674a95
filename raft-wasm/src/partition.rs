//! The methods of [`Playground`] for drawing and showing partitions.

use raft_core::ServerId;
use raft_sim::partition::{Disc, Pixel, Stroke};
use wasm_bindgen::prelude::*;

use crate::{Playground, to_js};

#[wasm_bindgen]
impl Playground {
    /// The groups of servers that cannot reach each other, and what each can do.
    ///
    /// # Errors
    /// None that a world can cause.
    pub fn groups(&self) -> Result<JsValue, JsValue> {
        to_js(&self.history.world().groups())
    }

    /// The meaning of a stroke, in pixels. `path` has x and y of each point, and `discs` has x, y and the group of each server.
    /// It does not depend on this run, so it also serves hosted servers.
    ///
    /// # Errors
    /// None that a stroke can cause.
    #[allow(clippy::unused_self)] // The page has an instance at hand, and not its class.
    pub fn read_stroke(&self, path: &[u16], discs: &[u16], radius: u16) -> Result<JsValue, JsValue> {
        let path: Vec<_> = path.as_chunks().0.iter().map(|&[x, y]| Pixel::new(x, y)).collect();
        let mut placed = Vec::new();
        for &[x, y, group] in discs.as_chunks().0 {
            let server = ServerId(placed.len() as u32 + 1);
            placed.push(Disc { server, centre: Pixel::new(x, y), group: group.into() });
        }
        to_js(&Stroke::read(&path, &placed, radius))
    }
}
