//! Names from earlier releases, kept so that existing programs compile.
//!
//! Enums are hidden re-exports, because variants cannot be imported through a type alias. Using them gives no warning:
//! `#[deprecated]` has no effect on `pub use` (rust-lang/rust#30827).
#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]

#[doc(hidden)]
pub use crate::EventKind as Happening;
#[doc(hidden)]
pub use crate::ReadError as NoRead;
#[deprecated(note = "renamed to `QuietPeriod`")]
pub type Calm = crate::QuietPeriod;
#[deprecated(note = "renamed to `MessageInfo`")]
pub type Label = crate::MessageInfo;
#[deprecated(note = "renamed to `SortedMap`")]
pub type ShortMap<K, V> = crate::SortedMap<K, V>;

#[deprecated(note = "moved to `format::value`")]
pub mod plain {
    #[doc(hidden)]
    pub use crate::format::value::ValueTree as Tree;
    pub use crate::format::value::{Text, Unwritable};
    #[deprecated(note = "renamed to `SizeLimit`")]
    pub type Meter = crate::format::value::SizeLimit;
    #[deprecated(note = "renamed to `FieldError`")]
    pub type Wrong = crate::format::value::FieldError;
}

#[deprecated(note = "moved to `soak::profiles`")]
pub mod plans {
    pub use crate::soak::profiles::{Plan, Planned};
    #[deprecated(note = "renamed to `SoakResult`")]
    pub type Lived = crate::soak::profiles::SoakResult;
}

#[deprecated(note = "moved to `soak::random_faults`")]
pub mod faults {
    pub use crate::soak::random_faults::{Intensities, random_inputs};
}
