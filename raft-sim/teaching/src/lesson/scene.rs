//! Finds, reads and writes the scenes of a lesson, and resolves their moments.

use raft_sim_world::format::value::{FieldError, ValueTree};
use raft_sim_world::internal::{in_order, quoted};
use raft_sim_world::scenes;
use raft_sim_world::{Moment, Scenario};

use super::document::{Document, FILE_BYTES_MAX, Field, SCENES_MAX};
use super::run::TIME_US_MAX;
use super::{Result, at_most, error};

pub(super) const SERVERS_MAX: usize = 15;
pub(super) const INPUTS_MAX: usize = 2_000;

/// Returns the text of a file in the lesson's folder, or the reason why it cannot be read.
pub(super) type ReadFile<'a> = dyn FnMut(&str) -> Result<String, String> + 'a;

#[derive(Clone, Debug)]
pub(super) struct Scene {
    pub(super) name: String,
    /// The scenario, with its inputs sorted by time.
    pub(super) scenario: Scenario,
    /// The text that the scene was read from.
    pub(super) json: String,
}

/// The files that a lesson needs from its own folder. No returned name can point outside that folder.
///
/// # Errors
/// Names the first line with invalid syntax or an invalid file name.
pub fn scene_files(text: &str) -> Result<Vec<String>> {
    let document = Document::parse(text)?;
    let mut files = Vec::new();
    for name in document.sections().filter_map(|section| section.get("scene")) {
        if matches!(locate(&document, name)?, Location::File) && !files.contains(&name.value) {
            files.push(name.value.clone());
            at_most(name.line, files.len(), SCENES_MAX, "scenes")?;
        }
    }
    Ok(files)
}

enum Location<'a> {
    Block(&'a Field),
    BuiltIn(&'static str),
    File,
}

fn locate<'a>(document: &'a Document, name: &Field) -> Result<Location<'a>> {
    let is_plain = |letter: char| !letter.is_ascii() || letter.is_ascii_alphanumeric() || "-_. ()".contains(letter);
    if let Some((_, block)) = document.blocks.iter().find(|(known, _)| *known == name.value) {
        Ok(Location::Block(block))
    } else if let Some(json) = scenes::json(&name.value) {
        Ok(Location::BuiltIn(json))
    } else if name.value.is_empty() {
        Err(error(name.line, "a step without a scene", "a line such as scene: mine.json, or a ```json block"))
    } else if name.value.starts_with('.') || !name.value.chars().all(is_plain) {
        Err(name.unexpected("the name of a file in the lesson's own folder, such as mine.json"))
    } else if name.value.ends_with(".json") {
        Ok(Location::File)
    } else {
        let built_in = scenes::names().collect::<Vec<_>>().join(", ");
        Err(name.unexpected(&format!("a .json file, the name of a ```json block, or one of {built_in}")))
    }
}

impl Scene {
    pub(super) fn load(document: &Document, name: &Field, read: &mut ReadFile<'_>) -> Result<Self> {
        let location = locate(document, name)?;
        let (json, block_line) = match location {
            Location::Block(block) => (block.value.clone(), Some(block.line)),
            Location::BuiltIn(json) => (json.into(), None),
            Location::File => {
                let missing = |why| format!("no scene {} ({why})", quoted(&name.value));
                let json = read(&name.value);
                (json.map_err(|why| error(name.line, &missing(why), "this file in the lesson's folder"))?, None)
            }
        };
        let line = block_line.unwrap_or(name.line);
        at_most(line, json.len(), FILE_BYTES_MAX, "bytes in the scene")?;
        let tree: ValueTree = serde_json::from_str(json.trim_start_matches('\u{feff}')).map_err(|why| {
            let line = block_line.map_or(line, |fence| fence + why.line());
            error(line, &format!("invalid JSON ({why} of the scene)"), "a scenario in JSON")
        })?;
        let invalid = |wrong: Box<FieldError>| {
            error(line, &format!("a scene in which {} is {}", wrong.field, wrong.found), &wrong.expected)
        };
        // Releases before 0.2.0 wrote `version: 1` into a lesson, and no version into its scenes.
        let is_old_lesson = document.head.get("version").is_some();
        let version = if is_old_lesson { Scenario::FIRST_VERSION } else { Scenario::VERSION };
        let mut scenario = Scenario::read_in_version(tree, version).map_err(invalid)?;
        if is_old_lesson && matches!(location, Location::BuiltIn(_)) {
            restore_former_bookmark(&name.value, &mut scenario);
        }
        check_size(line, &scenario)?;
        scenario.check().map_err(invalid)?;
        let scenario = Scenario { inputs: in_order(&scenario.inputs), ..scenario };
        Ok(Self { name: name.value.clone(), scenario, json })
    }

    /// Resolves a bookmark's name, or a time with its unit, to a moment.
    pub(super) fn moment(&self, field: &Field) -> Result<Moment> {
        let bookmarks = || self.scenario.page.iter().flat_map(|page| &page.bookmarks);
        let mut named = bookmarks().filter(|bookmark| field.with(&bookmark.name).as_code().value == field.value);
        let moment = match (named.next(), named.next(), time_us(&field.value)) {
            (Some(_), Some(_), _) => return Err(field.unexpected("a name that only one bookmark has")),
            (Some(bookmark), ..) => Moment { time_us: bookmark.at_us, events: bookmark.after_events },
            (None, _, Some(time_us)) => Moment { time_us, events: 0 },
            (None, _, None) => {
                let names = bookmarks().map(|bookmark| bookmark.name.as_str()).collect::<Vec<_>>().join(", ");
                let names = if names.is_empty() { "it has none" } else { &names };
                return Err(field.unexpected(&format!("a time such as 250 ms, or a bookmark of the scene ({names})")));
            }
        };
        if moment.time_us > TIME_US_MAX {
            return Err(field.unexpected("a moment in the first 10 minutes"));
        }
        Ok(moment)
    }
}

/// Moves the bookmark of a built-in scene back to its time in the releases before 0.2.0. A lesson's id depends on it.
fn restore_former_bookmark(name: &str, scenario: &mut Scenario) {
    let (scene, former_name, at_us) = ("cut-off-leader", "f", 451_314);
    for bookmark in scenario.page.iter_mut().flat_map(|page| &mut page.bookmarks) {
        if name == scene && bookmark.name == former_name {
            bookmark.at_us = at_us;
        }
    }
}

pub(super) fn check_size(line: usize, scenario: &Scenario) -> Result<()> {
    at_most(line, scenario.servers_with_added() as usize, SERVERS_MAX, "servers")?;
    at_most(line, scenario.inputs.len(), INPUTS_MAX, "inputs")
}

fn time_us(text: &str) -> Option<u64> {
    if text == "0" {
        return Some(0);
    }
    let units = [("us", 0), ("ms", 3), ("s", 6)];
    let (number, decimals) =
        units.iter().find_map(|&(unit, decimals)| Some((text.strip_suffix(unit)?.trim(), decimals)))?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    format!("{whole}{fraction:0<decimals$}").parse().ok().filter(|_| !whole.is_empty() && fraction.len() <= decimals)
}

/// Formats a time in the syntax of the keyword `at`.
pub(super) fn time_text(time_us: u64) -> String {
    let number = format!("{}.{:03}", time_us / 1_000, time_us % 1_000);
    format!("{} ms", number.trim_end_matches('0').trim_end_matches('.'))
}

/// Formats a scene as a fenced JSON block, with the fields that a link holds. The outer `levels` levels get one line
/// per item.
pub(super) fn block(name: &str, scenario: &Scenario, levels: usize) -> Result<String> {
    let tree = scenario.link_fields().ok().filter(|_| scenario.to_bytes().is_ok());
    let tree = tree.ok_or_else(|| error(0, "a scene that is too large", "at most 256 kB of data"))?;
    Ok(format!("{}\n{}\n```\n", format!("```json {name}").trim_end(), json(&tree, 0, levels)))
}

fn json(tree: &ValueTree, level: usize, levels: usize) -> String {
    let inner = |tree| json(tree, level + 1, levels);
    let (open, items, close): (_, Vec<_>, _) = match tree {
        ValueTree::List(items) => ('[', items.iter().map(inner).collect(), ']'),
        ValueTree::Fields(fields) => {
            ('{', fields.iter().map(|(name, value)| format!("\"{name}\":{}", inner(value))).collect(), '}')
        }
        ValueTree::Text(text) => return serde_json::to_string(text).unwrap_or_default(),
        ValueTree::Whole(number) => return number.to_string(),
        ValueTree::Truth(truth) => return truth.to_string(),
        _ => return "null".into(),
    };
    let new_line = |indent| if level < levels { format!("\n{}", "  ".repeat(indent)) } else { String::new() };
    let items = items.join(&format!(",{}", new_line(level + 1)));
    format!("{open}{}{items}{}{close}", new_line(level + 1), new_line(level))
}
