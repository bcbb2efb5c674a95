//! Names from earlier releases, kept so that existing programs compile.
//!
//! Renamed enums are re-exported, because variants cannot be imported through a type alias. Their old names give no
//! warning: `#[deprecated]` has no effect on `pub use` (rust-lang/rust#30827).
#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]

use crate::{Server, Time};

#[doc(hidden)]
pub use crate::InvalidStartState as InvalidStanding;
#[doc(hidden)]
pub use crate::StartRole as StandingRole;
#[deprecated(note = "renamed to `StartState`")]
pub type Standing = crate::StartState;
#[deprecated(note = "renamed to `LeaderState`")]
pub type Leading = crate::LeaderState;

impl Server {
    #[deprecated(note = "renamed to `earliest_wake_up`")]
    pub fn wakes_not_before(&self) -> Time {
        self.earliest_wake_up()
    }
}
