//! Names from earlier releases, kept so that existing programs compile.
//!
//! Enums are hidden re-exports, because variants cannot be imported through a type alias. Using them gives no warning:
//! `#[deprecated]` has no effect on `pub use` (rust-lang/rust#30827).
#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]

use std::sync::Arc;

use crate::explore::{Counterexample, Exhaustive, IncrementalSearch, Search, SearchConfig, Shrunk, Tally};
use crate::soak::profiles::{Planned, SoakResult};
use crate::soak::random_faults::Intensities;
use crate::{History, Moment, Progress, Property, QuietPeriod, ScenarioError, Stall, World, WorldOptions};

pub(crate) mod explore_names {
    #[doc(hidden)]
    pub use crate::explore::FeatureSet as On;
    #[deprecated(note = "renamed to `SearchRequest`")]
    pub type Ask = crate::explore::SearchRequest;
    #[deprecated(note = "renamed to `SearchConfig`")]
    pub type Ground = crate::explore::SearchConfig;
    #[deprecated(note = "renamed to `IncrementalSearch`")]
    pub type Pieces = crate::explore::IncrementalSearch;
    #[deprecated(note = "renamed to `MessageSignature`")]
    pub type Sign = crate::explore::MessageSignature;
    #[deprecated(note = "renamed to `Counterexample`")]
    pub type Story = crate::explore::Counterexample;
}

impl World {
    #[deprecated(note = "renamed to `run_until`")]
    pub fn live_to(&mut self, to: Moment) {
        self.run_until(to);
    }
}

impl History {
    #[deprecated(note = "renamed to `simulated_until`")]
    pub fn lived(&self) -> Moment {
        self.simulated_until()
    }
}

impl Planned {
    #[deprecated(note = "renamed to `run`")]
    pub fn live(&self) -> Result<SoakResult, ScenarioError> {
        self.run()
    }
}

impl QuietPeriod {
    #[deprecated(note = "renamed to `requires_progress`")]
    pub const fn owes_progress(options: &WorldOptions) -> bool {
        Self::requires_progress(options)
    }

    #[deprecated(note = "renamed to `run_through`")]
    pub fn live_through(self, world: &mut World) -> Result<Progress, Stall> {
        self.run_through(world)
    }
}

impl Intensities {
    #[deprecated(note = "renamed to `quiet_periods`")]
    pub fn calms(&self, until_us: u64) -> Vec<QuietPeriod> {
        self.quiet_periods(until_us)
    }
}

impl Search {
    #[deprecated(note = "renamed to `config`")]
    pub fn ground(&self, epoch: u64) -> &Arc<SearchConfig> {
        self.config(epoch)
    }
}

impl Shrunk {
    #[deprecated(note = "renamed to `counterexample`")]
    pub fn story(&self) -> Result<Option<Counterexample>, ScenarioError> {
        self.counterexample()
    }
}

impl Exhaustive {
    #[deprecated(note = "renamed to `summary`")]
    pub fn says(&self, tally: &Tally, found: Option<(Property, usize)>) -> String {
        self.summary(tally, found)
    }
}

impl IncrementalSearch {
    #[deprecated(note = "renamed to `advance`")]
    pub fn go_on(&mut self, chunks: u32) {
        self.advance(chunks);
    }
}
