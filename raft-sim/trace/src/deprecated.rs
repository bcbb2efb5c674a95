//! Names from earlier releases, kept so that existing programs compile.
//!
//! Enums are hidden re-exports, because variants cannot be imported through a type alias. Using them gives no warning:
//! `#[deprecated]` has no effect on `pub use` (rust-lang/rust#30827).
#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]

pub(crate) mod trace_names {
    #[doc(hidden)]
    pub use crate::trace::TraceEvent as Fact;
    #[deprecated(note = "renamed to `TraceReport`")]
    pub type Checked = crate::trace::TraceReport;
    #[deprecated(note = "renamed to `ServerStates`")]
    pub type Moments = crate::trace::ServerStates;
}
