//! The command group "Run a scenario": `run`, `show` and `shrink`. `main` handles `schema` itself.

mod doubt;
pub(crate) mod run;
pub(crate) mod show;
pub(crate) mod shrink;
