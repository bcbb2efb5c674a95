//! Partitions of the network as people make and see them.
//!
//! [`Stroke::read`] finds the servers that a drawn path means. [`World::groups`](crate::World::groups) lists the groups
//! that cannot reach each other, and what each can still do. No run depends on either.

pub(crate) mod groups;
mod path;
mod stroke;

pub use groups::{Group, Outlook, VoterCount};
pub use path::Pixel;
pub use stroke::{Disc, Stroke};
