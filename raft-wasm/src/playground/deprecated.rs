//! The old names of renamed methods. They remain so that code written for earlier releases still works.

use wasm_bindgen::prelude::*;

use super::Playground;

#[wasm_bindgen]
impl Playground {
    /// @deprecated Use `state_without_logs`.
    #[wasm_bindgen(unchecked_return_type = "ClusterState")]
    pub fn standing(&self) -> Result<JsValue, JsValue> {
        self.state_without_logs()
    }

    /// @deprecated Use `simulated_until_us`.
    pub fn lived_us(&self) -> f64 {
        self.simulated_until_us()
    }
}
