//! Compares what figures state with the trace of their run.

mod cases;
#[cfg(feature = "trace")]
mod facts;
#[cfg(feature = "trace")]
mod random;
#[cfg(feature = "trace")]
mod statements;
