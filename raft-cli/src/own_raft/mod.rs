//! The group "Test your own Raft": `new`, `test`, `lab` and `whatif`.

pub(crate) mod lab;
pub(crate) mod new;
pub(crate) mod test;
pub(crate) mod whatif;
