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

/// The runs of one tag.
#[wasm_bindgen]
pub struct Figure(figure::Figure);

#[wasm_bindgen]
impl Figure {
    /// A figure from an object of attributes. `scenario` is undefined, a scenario object, or the bytes of a link.
    ///
    /// # Errors
    /// `TypeError` whose `refusal` is the [`Mistake`].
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
            tag.scenario = Some(read.map_err(|error| thrown(&Mistake::of_field(tag.source(), &error)))?);
        }
        figure::Figure::new(&tag).map(Self).map_err(|mistake| thrown(&mistake))
    }

    /// The attributes of a `raft` block, as pairs of name and value.
    ///
    /// # Errors
    /// `TypeError` whose `refusal` is the [`Mistake`].
    pub fn block(text: &str) -> Result<JsValue, JsValue> {
        let block = Block::parse(text).map_err(|mistake| thrown(&mistake))?;
        small_result(&block.attributes.into_iter().map(|(name, value)| vec![name, value]).collect::<Vec<_>>())
    }

    /// The line of a block, from 1, for the `attribute` and the `line` of a mistake.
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

    /// What is constant about the figure.
    ///
    /// # Errors
    /// None for a valid figure.
    pub fn outline(&self) -> Result<JsValue, JsValue> {
        small_result(self.0.outline())
    }

    /// What to draw.
    ///
    /// # Errors
    /// None for a valid figure.
    pub fn moment(&self) -> Result<JsValue, JsValue> {
        small_result(&self.0.moment())
    }

    /// The bytes of a link to one of the runs; none for a run that the Playground cannot open.
    #[must_use]
    pub fn link(&self, run: usize) -> Vec<u8> {
        self.0.scenario(run).and_then(|scenario| scenario.to_bytes().ok()).unwrap_or_default()
    }

    /// Returns to the first moment.
    pub fn restart(&mut self) {
        self.0.restart();
    }

    /// Goes to a time.
    ///
    /// # Errors
    /// `RangeError` unless it is a whole number from 0 to 2^53 - 1.
    pub fn go_to(&mut self, us: f64) -> Result<(), JsValue> {
        whole_number(us, "us").map(|us| self.0.go_to(us))
    }

    /// Goes to a step.
    pub fn go_to_step(&mut self, step: usize) {
        self.0.go_to_step(step);
    }

    /// Goes to the moment of a still picture, and returns its step if it is one.
    pub fn go_to_telling_moment(&mut self) -> Option<usize> {
        self.0.go_to_telling_moment()
    }

    /// Gives the input that the controls invite.
    pub fn demonstrate(&mut self) {
        self.0.demonstrate();
    }

    /// Goes on until the cluster has settled.
    pub fn settle(&mut self) {
        self.0.settle();
    }

    /// Applies the input of a control. `number` is the server of `crash`, or the position of `wall`.
    /// For `cut`, `number` and `other` are the ends of the link.
    ///
    /// # Errors
    /// `RangeError` for another control than these three, `crash-leader`, `write` and `destroy`.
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

fn thrown(mistake: &Mistake) -> JsValue {
    refusal(TypeError::new(mistake.attribute).into(), small_result(mistake))
}
