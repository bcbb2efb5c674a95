//! Names every public path of 3b037032 under the feature that has it. Compiling it is the test.
//!
//! The lists come from rustdoc's JSON output for that commit, once per feature, with hidden items. Methods with type
//! parameters cannot be named alone, so they are called.
#![allow(deprecated, unused, clippy::all)]

/// Imports the items of modules, and the variants of enums.
macro_rules! paths {
    ($($($parent:ident)::+ { $($name:ident)+ })+) => {$(
        const _: () = {
            use $($parent)::+::{$($name),+};
        };
    )+};
}

/// Names the traits, fields, methods and constants of each type, and the fields of its variants.
macro_rules! types {
    ($(
        $type:ty:
        $(traits [$($trait:ident)+])?
        $(fields [$($field:tt)+])?
        $(members [$($member:ident)+])?
        $(variants [$($variant:ident { $($part:tt)* })+])?;
    )+) => {$(
        const _: fn(&$type) = |it| {
            use serde::{Serialize, de::DeserializeOwned};
            use std::{error::Error, fmt::Debug, fmt::Display, hash::Hash, str::FromStr};
            $(
                fn implements<T: $($trait +)+>(_: &T) {}
                implements(it);
            )?
            $($(let _ = &it.$field;)+)?
            $($(let _ = <$type>::$member;)+)?
            $(
                type Enum = $type;
                $(let _ = matches!(it, Enum::$variant { $($part: _,)* .. });)+
            )?
        };
    )+};
}

mod core;
#[cfg(feature = "mutations")]
mod core_mutations;
#[cfg(feature = "quorum-sizes")]
mod core_quorum_sizes;
#[cfg(feature = "rule-switches")]
mod core_rule_switches;
#[cfg(feature = "serde")]
mod core_serde;
#[cfg(feature = "node")]
mod node;
mod sim;
#[cfg(feature = "cluster")]
mod sim_cluster;
#[cfg(feature = "figure")]
mod sim_figure;
#[cfg(feature = "harm")]
mod sim_harm;
#[cfg(feature = "hosted")]
mod sim_hosted;
#[cfg(feature = "lesson")]
mod sim_lesson;
#[cfg(feature = "schema")]
mod sim_schema;
#[cfg(feature = "solve")]
mod sim_solve;
#[cfg(feature = "trace")]
mod sim_trace;
#[cfg(all(feature = "trace", feature = "harm"))]
mod sim_trace_harm;
