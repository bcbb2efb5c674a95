//! The scripts and the Go code that `raft-sim lab` writes into its temporary folder.

macro_rules! files {
    ($($name:literal,)*) => {
        &[$(($name, include_str!($name))),*]
    };
}

pub(super) const FILES: &[(&str, &str)] = files![
    "added/labtime/client.go",
    "added/labtime/heap.go",
    "added/labtime/loop.go",
    "added/labtime/pace.go",
    "added/labtime/process.go",
    "added/labtrace/events.go",
    "added/labtrace/hooks.go",
    "added/labtrace/layout.go",
    "added/labtrace/order.go",
    "added/labtrace/output.go",
    "added/labtrace/reader.go",
    "added/labtrace/server.go",
    "added/quickgob/decoder.go",
    "added/quickgob/encoder.go",
    "added/quickgob/plan.go",
    "added/raftstate/fields.go",
    "added/raftstate/layout.go",
    "added/raftstate/reader.go",
    "added/raftstate/tables.go",
    "added/sockrpc/sockrpc.go",
    "added/tester/daemon.go",
    "capture.mjs",
    "files.mjs",
    "go-process.mjs",
    "overlay/daemons.go",
    "overlay/main.go",
    "overlay/module.go",
    "overlay/source.go",
    "overlay/timing.go",
    "overlay/tracing.go",
    "run.mjs",
    "watchdog.mjs",
];
