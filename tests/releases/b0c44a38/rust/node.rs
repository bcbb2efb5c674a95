//! Uses what this release added to the library of raft-node. The test is that it compiles.

use std::path::Path;

use raft_node::{Error, Removed, Settings, recover, restore};

const _: fn(&Settings) -> Result<(), Error> = recover;
const _: fn(&Settings, &Path) -> Result<(), Error> = restore;
const _: fn(&Error) -> Option<String> = |error| error.downcast_ref::<Removed>().map(Removed::to_string);
