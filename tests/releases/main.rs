//! Compiles and runs the programs that were written against each release. See README.md.
// The programs stay as they were written, with names that may be deprecated by now.
#![allow(deprecated, unreachable_pub, clippy::all, clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[path = "ed57bb5/rust"]
mod ed57bb5 {
    mod core;
    mod exact;
    mod names;
    mod sim;
}

#[path = "5f77931/rust"]
mod release_5f77931 {
    mod core;
    mod names;
    mod sim;
}

// raft-node's tests run node.rs.
#[path = "257bca80/rust"]
mod release_257bca80 {
    mod names;
    mod sim;
}

#[path = "b0c44a38/rust"]
mod release_b0c44a38 {
    mod names;
    mod sim;
}

#[path = "3b037032/rust"]
mod release_3b037032 {
    mod sim;
}

#[path = "70d2bd22/rust"]
mod release_70d2bd22 {
    mod names;
    mod sim;
}
