//! The group "Run a scenario": `run`, `show` and `shrink`. `schema` is one line of `main`.

pub(crate) mod run;
pub(crate) mod show;
pub(crate) mod shrink;
