//! The group "Search the built-in Raft": `explore`, `exhaust`, `soak` and `merge`, and their result files.

pub(crate) mod exhaust;
pub(crate) mod explore;
pub(crate) mod results;
mod shards;
pub(crate) mod soak;
