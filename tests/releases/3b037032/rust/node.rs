//! Uses what this release added to the library of raft-node. The test is that it compiles.

use raft_node::{Error, Settings, inspect};

const _: fn(&Settings) -> Result<String, Error> = inspect;
