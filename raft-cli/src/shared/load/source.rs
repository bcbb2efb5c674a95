//! The scenario argument of `run`, `show` and `shrink`: a file, a scene, a link or nothing.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use raft_sim::solve::{Impossibility, impossible_start};
use raft_sim::{ScenarioFile, scenes};

use super::{block, link, scene_names};
use crate::shared::error::Error;
use crate::shared::output::note;

/// The shortest default duration of `run` and `shrink`.
const MINUTE_US: u64 = 60_000_000;
/// By default, a run continues this long after its last input, so that the effects of that input show.
const AFTER_INPUTS_US: u64 = 10_000_000;
/// The latest virtual time that a link or a scenario may request. A longer run needs `--until`.
const DEFAULT_US_MAX: u64 = 60 * MINUTE_US;

#[derive(clap::Args, Debug)]
pub(crate) struct Source {
    #[arg(help = format!(
        "Scenario file in JSON, a figure's block in a `.raft` file, `-` for standard input, \
         a link of the page in quotes, or a scene: {}. Default: five servers without faults",
        scene_names()
    ))]
    scenario: Option<PathBuf>,
}

/// A validated scenario.
pub(crate) struct Loaded {
    pub(crate) file: ScenarioFile,
    /// The name of the scenario's source, for error messages.
    pub(crate) name: PathBuf,
    /// The reason, if correct Raft cannot reach the scenario's initial state.
    pub(crate) impossible_start: Option<Impossibility>,
    /// The time at which a link opens the run, or 0 for other sources.
    moment_us: u64,
}

impl Source {
    /// The path of the scenario file, or `-`. `None` for a scene or a link.
    pub(crate) fn file(&self) -> Option<&Path> {
        self.scenario.as_deref().filter(|&path| path.is_file() || path == Path::new("-"))
    }

    /// Reads the scenario, with another seed if one is given. A file takes precedence over a scene of the same name.
    pub(crate) fn load(&self, seed: Option<u64>) -> Result<Loaded, Error> {
        let mut loaded = match &self.scenario {
            Some(argument) => read(argument)?,
            None => {
                note!("no scenario given: running five servers without faults (--help lists the scenes)");
                Loaded {
                    file: link::plain_cluster(),
                    name: "default scenario".into(),
                    impossible_start: None,
                    moment_us: 0,
                }
            }
        };
        loaded.file.scenario.seed = seed.unwrap_or(loaded.file.scenario.seed);
        loaded.file.check().map_err(|why| Error::unreadable(&loaded.name, why))?;
        loaded.impossible_start = impossible_start(&loaded.file.scenario);
        if let Some(reason) = &loaded.impossible_start {
            note!("warning: Raft cannot reach the initial state. {reason}");
        }
        Ok(loaded)
    }
}

impl Loaded {
    /// The time at which to end the run: `--until` if given, otherwise `default_us`, or a link's opening time if later.
    pub(crate) fn until_us(&self, given: Option<u64>, default_us: u64) -> Result<u64, Error> {
        if given.is_none() && self.moment_us > DEFAULT_US_MAX {
            let why = format!("its moment is later than 1h; pass --until {}us to run that far", self.moment_us);
            return Err(Error::unreadable(&self.name, why));
        }
        Ok(given.unwrap_or(default_us.max(self.moment_us)))
    }

    /// Like [`Self::until_us`], for a run that gets a verdict. By default it lasts for [`Self::whole_run_us`].
    pub(crate) fn run_until_us(&self, given: Option<u64>) -> Result<u64, Error> {
        self.until_us(given, self.whole_run_us().min(DEFAULT_US_MAX))
    }

    /// The duration of a run that covers all inputs and expectations.
    pub(crate) fn whole_run_us(&self) -> u64 {
        let inputs = self.file.scenario.inputs.iter().map(|timed| timed.at_us.saturating_add(AFTER_INPUTS_US));
        inputs.chain(self.file.expect.iter().filter_map(|expectation| expectation.at_us)).fold(MINUTE_US, u64::max)
    }
}

fn read(argument: &Path) -> Result<Loaded, Error> {
    // Pipes such as /dev/stdin count as files.
    let is_file = argument.exists() && !argument.is_dir();
    let word = argument.to_str().filter(|_| !is_file).unwrap_or_default().trim();
    if link::is_link(word) {
        let (file, moment_us) = link::read(word).map_err(|why| Error::unreadable("link", why))?;
        return Ok(Loaded { file, name: "link".into(), impossible_start: None, moment_us });
    }
    let text = match scenes::json(word) {
        Some(json) => json.to_owned(),
        None => super::text(argument).map_err(|error| match error {
            Error::File { path, error } if error.kind() == ErrorKind::NotFound => {
                Error::unreadable(path, format!("{error}; expected a file, a link or a scene: {}", scene_names()))
            }
            other => other,
        })?,
    };
    // A JSON scenario may be named `.raft` too. It starts with a brace, which a figure's text never does.
    let file = if block::is_block(argument) && !text.trim_start().starts_with('{') {
        block::read(&text, argument)
    } else {
        serde_json::from_str(&text).map_err(|why| super::describe(&text, &why))
    };
    let file = file.map_err(|why| Error::unreadable(argument, why))?;
    Ok(Loaded { file, name: argument.into(), impossible_start: None, moment_us: 0 })
}
