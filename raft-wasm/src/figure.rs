//! Bindings for `<raft-figure>`.

use js_sys::{Object, TypeError, Uint8Array};
use raft_core::ServerId;
use raft_sim::figure::{self, Action, Block, Mistake, Tag};
use raft_sim::format::value::ValueTree;
use raft_sim::{Scenario, scenes};
use wasm_bindgen::prelude::*;

use crate::arguments::whole_number;
use crate::errors::{range_error, refusal};
use crate::read::tree;
use crate::small_result::small_result;

/// The simulated runs of one `<raft-figure>` tag.
#[wasm_bindgen]
pub struct Figure(figure::Figure);

#[wasm_bindgen]
impl Figure {
    /// A figure from an object of attributes. `scenario` is undefined, a scenario object, or the bytes of a link.
    ///
    /// @throws `TypeError` whose `refusal` describes the mistake.
    #[wasm_bindgen(constructor)]
    pub fn new(attributes: &Object, scenario: &JsValue, timeout_ms: Option<u32>) -> Result<Self, JsValue> {
        let mut tag = Tag::default();
        tag.timeout_ms = timeout_ms.map(u64::from);
        if let ValueTree::Fields(fields) = tree(attributes).map_err(range_error)? {
            for (name, value) in fields {
                if let ValueTree::Text(text) = value {
                    tag.attributes.push((name.into_owned(), text.into_owned()));
                }
            }
        }
        if !scenario.is_undefined() {
            let read = match scenario.dyn_ref::<Uint8Array>() {
                Some(bytes) => Scenario::from_bytes(&bytes.to_vec()),
                None => tree(scenario).and_then(Scenario::read_from),
            };
            tag.scenario = Some(read.map_err(|error| mistake_error(&Mistake::of_field(tag.source(), &error)))?);
        }
        figure::Figure::new(&tag).map(Self).map_err(|mistake| mistake_error(&mistake))
    }

    /// The attributes of a `raft` block, as pairs of name and value.
    ///
    /// @throws `TypeError` whose `refusal` describes the mistake.
    pub fn block(text: &str) -> Result<JsValue, JsValue> {
        let block = Block::parse(text).map_err(|mistake| mistake_error(&mistake))?;
        small_result(&block.attributes.into_iter().map(|(name, value)| vec![name, value]).collect::<Vec<_>>())
    }

    /// Converts the `attribute` and `line` of a mistake to a line number of the whole block, from 1.
    #[must_use]
    pub fn line_in_block(text: &str, attribute: &str, line: Option<u32>) -> u32 {
        Block::parse(text).map_or_else(|mistake| mistake.line.unwrap_or(1), |block| block.line_of(attribute, line))
    }

    /// The JSON of a built-in scene.
    #[must_use]
    pub fn scene(name: &str) -> Option<String> {
        scenes::json(&figure::keyword(name)).map(str::to_owned)
    }

    /// The names of the built-in scenes, separated by commas.
    #[must_use]
    pub fn scene_names() -> String {
        scenes::names().collect::<Vec<_>>().join(", ")
    }

    /// The parts of the figure that do not change over time.
    pub fn outline(&self) -> Result<JsValue, JsValue> {
        small_result(self.0.outline())
    }

    /// The picture of the current moment, as data.
    pub fn moment(&self) -> Result<JsValue, JsValue> {
        small_result(&self.0.moment())
    }

    /// The bytes of a link to one of the runs. Empty for a run that the Playground cannot open.
    #[must_use]
    pub fn link(&self, run: usize) -> Vec<u8> {
        self.0.scenario(run).and_then(|scenario| scenario.to_bytes().ok()).unwrap_or_default()
    }

    /// Returns to the first moment.
    pub fn restart(&mut self) {
        self.0.restart();
    }

    /// Goes to a time, in microseconds.
    pub fn go_to(&mut self, us: f64) -> Result<(), JsValue> {
        whole_number(us, "us").map(|us| self.0.go_to(us))
    }

    /// Goes to a step.
    pub fn go_to_step(&mut self, step: usize) {
        self.0.go_to_step(step);
    }

    /// Goes to the moment that a still picture shows. Returns its step, or `undefined` if it is not a step.
    pub fn go_to_telling_moment(&mut self) -> Option<usize> {
        self.0.go_to_telling_moment()
    }

    /// Applies a typical input of the figure's controls, for a picture or a film.
    pub fn demonstrate(&mut self) {
        self.0.demonstrate();
    }

    /// Simulates until a leader reaches a quorum and the cluster is quiet.
    pub fn settle(&mut self) {
        self.0.settle();
    }

    /// Applies the input of a control. `number` is the server of `crash`, or the position of `wall`.
    /// For `cut`, `number` and `other` are the ends of the link.
    ///
    /// @throws `RangeError` unless `control` is `crash-leader`, `crash`, `cut`, `write`, `destroy` or `wall`.
    pub fn act(&mut self, control: &str, number: u32, other: u32) -> Result<(), JsValue> {
        self.0.act(match control {
            "crash-leader" => Action::CrashLeader,
            "crash" => Action::Toggle(ServerId(number)),
            "cut" => Action::ToggleLink(ServerId(number), ServerId(other)),
            "write" => Action::Write,
            "destroy" => Action::Destroy,
            "wall" => Action::Wall(number as usize),
            _ => {
                return Err(range_error(format!(
                    "control is {control}; expected crash-leader, crash, cut, write, destroy or wall"
                )));
            }
        });
        Ok(())
    }
}

fn mistake_error(mistake: &Mistake) -> JsValue {
    refusal(TypeError::new(mistake.attribute).into(), small_result(mistake))
}
