//! The command group "Read logs and traces": `check`, `open` and `convert`, and the code that reads their files.

pub(crate) mod check;
pub(crate) mod convert;
pub(crate) mod open;
pub(crate) mod trace_files;
pub(crate) mod trace_input;
