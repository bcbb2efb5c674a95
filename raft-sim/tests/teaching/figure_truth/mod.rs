//! Checks that what a figure shows agrees with the trace of its run.

mod cases;
#[cfg(feature = "trace")]
mod facts;
#[cfg(feature = "trace")]
mod random;
#[cfg(feature = "trace")]
mod statements;
