//! A replicated key-value service on raft-core. `docs/node.md` is its manual.
//!
//! Read the files in the order in which a write passes through them:
//!
//! | file | job |
//! | --- | --- |
//! | `connections.rs` | limits the connections of clients and peers, and closes silent ones |
//! | `http.rs` | turns a client's HTTP request into a `Request` (`request.rs`) |
//! | `node/mod.rs` | the event loop: passes inputs to [`raft_core::Server`] and executes its effects |
//! | `node/clients.rs` | starts requests, and answers them when their effects arrive |
//! | `node/members.rs` | adds and removes members |
//! | `disk.rs`, `records.rs` | the thread that writes and syncs the log, and the log's format |
//! | `peers.rs`, `wire.rs` | the connections to other servers, and their protocol |
//! | `store.rs` | the state machine: keys, client sessions and addresses |
//! | `handshake.rs`, `identity.rs` | refuse a server of another cluster, or one that has lost its folder |
//! | `backup.rs`, `recovery.rs` | backups, and a new cluster from a backup or a surviving folder |
//! | `rivals.rs`, `node/forks.rs` | find a second cluster after a recovery, and stop one of the two |
//! | `node/session_ids.rs` | gives each recovery its own session ids |
//!
//! One thread runs everything except the disk, so nothing is shared and a slow sync delays no heartbeat.
//!
//! # Libraries
//!
//! - tokio serves all connections and timers on one thread. The other network crates build on it.
//! - axum has plain functions as routes, and tokio's maintainers keep it. raft-sim uses it too.
//! - tokio-util's length-prefixed codec refuses an oversized frame before it allocates.
//! - postcard is compact, has a specified and stable format, and raft-core is tested with it.
//! - bytes shares values, getrandom draws seeds, rustix reads the limit of open files, and socket2 sets TCP keep-alive.
//!
//! The log uses plain files. Raft needs only an append with one sync, and an error with an offset. A database would put
//! its own log or tree beneath Raft's log, and hide the step that a reader of this example has to see.
#![doc(hidden)]
#![forbid(unsafe_code)]

mod backup;
mod clock;
mod connections;
mod disk;
mod handshake;
mod http;
mod identity;
mod node;
mod observer;
mod peers;
mod records;
mod recovery;
mod request;
mod rivals;
mod settings;
mod store;
pub mod wire;

use std::convert::Infallible;
use std::io::Write;
use std::sync::Arc;

use anyhow::Context;
use tokio::net::TcpListener;
use tokio::sync::mpsc;

pub use anyhow::Error;
pub use clock::Clock;
pub use node::Removed;
pub use observer::Observer;
pub use recovery::{inspect, recover, restore};
pub use settings::{Peer, Settings};
pub use store::describe;

use disk::LogFile;
use handshake::Handshakes;
use identity::Identity;
use node::Node;
use peers::Peers;

/// The capacity of the event loop's queue of messages and requests. While it is full, connections are not read.
const EVENTS_MAX: usize = 1024;

/// Runs one server on this thread.
///
/// # Errors
/// Returns when the server cannot start, or when it cannot write or sync its log. After its removal from the cluster,
/// the error is a [`Removed`].
pub fn run(settings: Settings, clock: Clock, observer: impl Observer) -> Result<Infallible, Error> {
    settings.check()?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(serve(&settings, clock, observer))
}

async fn serve(settings: &Settings, clock: Clock, mut observer: impl Observer) -> Result<Infallible, Error> {
    let lock = disk::lock(&settings.dir)?;
    let peer_listener = listen(settings.listen_address()?, "peers").await?;
    let http_listener = listen(&settings.http, "clients").await?;
    let hello = settings.hello(peer_listener.local_addr()?, http_listener.local_addr()?)?;

    let log = LogFile::open(lock, settings.owner()?)?;
    let (first, durable) = (log.content().owner.first_configuration.clone(), log.content().durable.clone());
    let server = settings.start_server(first.clone(), durable, clock.now())?;
    let identity = Identity::open(&settings.dir, &server, log.content())?;
    observer.started(&server, &hello.peer_address, &hello.http_address);
    observer.flush();
    report(format_args!(
        "{} listens for peers at {} and for clients at http://{}",
        hello.from, hello.peer_address, hello.http_address
    ));

    let (events, inbox) = mpsc::channel(EVENTS_MAX);
    let handshakes = Arc::new(Handshakes::new(hello, settings.dir.clone(), identity));
    tokio::spawn(peers::listen(peer_listener, handshakes.clone(), events.clone()));
    tokio::spawn(http::serve(http_listener, events.clone()));
    let peers = Peers::new(handshakes, events, settings);
    Node::new(server, &first, clock, log.start()?, peers, settings, observer)?.run(inbox).await
}

async fn listen(address: &str, purpose: &str) -> Result<TcpListener, Error> {
    TcpListener::bind(address).await.with_context(|| format!("cannot listen for {purpose} at {address}"))
}

/// Prints a line for the operator. A closed standard error does not stop the server.
fn report(line: impl std::fmt::Display) {
    let _ = std::io::stderr().write_all(format!("{line}\n").as_bytes());
}
