//! The connections to other servers. Sending never blocks: a message is dropped instead, and Raft sends it again.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Error, ensure};
use futures_util::future::join_all;
use raft_core::ServerId;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc::{self, Receiver, Sender};
use tokio::time::sleep;

use crate::connections::{Flag, PeerTasks};
use crate::handshake::Handshakes;
use crate::identity::Mismatch;
use crate::node::Event;
use crate::report;
use crate::settings::Settings;
use crate::wire::{self, Connection, Envelope, Hello};

/// The maximum number of queued messages for one peer. They share their entries with the log.
const QUEUE_MAX: usize = 1_024;
const RECONNECT_PAUSE: Duration = Duration::from_millis(50);
/// The pause after a refused handshake. It is long because the settings are wrong, and each attempt logs a line.
const REFUSAL_PAUSE: Duration = Duration::from_secs(2);

/// The addresses of other servers, and a queue for each server that this one connects to.
pub(crate) struct Peers {
    pub(crate) handshakes: Arc<Handshakes>,
    events: Sender<Event>,
    own: ServerId,
    relay: Option<String>,
    /// The servers to which this one stays connected.
    kept: Vec<ServerId>,
    /// The addresses from the command line.
    given: BTreeMap<ServerId, String>,
    /// The addresses from handshakes.
    stated: BTreeMap<ServerId, String>,
    http_addresses: BTreeMap<ServerId, String>,
    /// The addresses from the log and from snapshots.
    logged: BTreeMap<ServerId, String>,
    queues: BTreeMap<ServerId, Sender<Envelope>>,
}

impl Peers {
    pub(crate) fn new(handshakes: Arc<Handshakes>, events: Sender<Event>, settings: &Settings) -> Self {
        Self {
            stated: handshakes.addresses(),
            handshakes,
            events,
            own: ServerId(settings.id),
            relay: settings.via.clone(),
            kept: Vec::new(),
            given: settings.other_peers(),
            http_addresses: BTreeMap::new(),
            logged: BTreeMap::new(),
            queues: BTreeMap::new(),
        }
    }

    pub(crate) fn learn_address(&mut self, server: ServerId, address: &str) {
        self.update(server, |peers| drop(peers.logged.insert(server, address.to_owned())));
    }

    pub(crate) fn greeted(&mut self, hello: Hello) {
        self.update(hello.from, |peers| drop(peers.stated.insert(hello.from, hello.peer_address)));
        self.http_addresses.insert(hello.from, hello.http_address);
    }

    fn update(&mut self, server: ServerId, change: impl FnOnce(&mut Self)) {
        let before = self.addresses(server);
        change(self);
        if self.addresses(server) != before {
            // Dropping the queue ends the task that connects to the old addresses.
            self.queues.remove(&server);
            self.open_kept();
        }
    }

    pub(crate) fn http_address(&self, server: ServerId) -> Option<&String> {
        self.http_addresses.get(&server)
    }

    /// The addresses to try, in order. Any of them can be outdated, and the handshake detects a wrong server.
    /// The command line comes first, because it may name a route that only this machine has.
    fn addresses(&self, server: ServerId) -> Vec<String> {
        if let Some(relay) = &self.relay {
            return vec![relay.clone()];
        }
        let mut addresses = Vec::new();
        for address in [&self.given, &self.stated, &self.logged].into_iter().filter_map(|known| known.get(&server)) {
            if !addresses.contains(address) {
                addresses.push(address.clone());
            }
        }
        addresses
    }

    /// Tries one handshake with each server on the command line, and returns the mismatches.
    pub(crate) async fn greet_all(&self) -> Vec<Mismatch> {
        let dial = |(&to, address)| self.handshakes.dial(to, self.relay.as_ref().unwrap_or(address));
        let results = join_all(self.given.iter().map(dial)).await;
        results.into_iter().filter_map(|result| result.err()?.downcast().ok()).collect()
    }

    /// Keeps connections to these servers open even without messages, so that a server that has lost its folder is
    /// refused before its first election. This is skipped with a relay, which would accept every connection anyway.
    pub(crate) fn set_members(&mut self, members: &[ServerId]) {
        let kept = members.iter().copied().filter(|&id| id != self.own && self.relay.is_none()).collect();
        let before = std::mem::replace(&mut self.kept, kept);
        self.queues.retain(|id, _| before.contains(id) == self.kept.contains(id));
        self.open_kept();
    }

    fn open_kept(&mut self) {
        for to in self.kept.clone() {
            self.queue(to);
        }
    }

    pub(crate) fn send(&mut self, envelope: Envelope) {
        let _ = self.queue(envelope.message.to).try_send(envelope);
    }

    fn queue(&mut self, to: ServerId) -> &Sender<Envelope> {
        if !self.queues.contains_key(&to) {
            let (sender, queue) = mpsc::channel(QUEUE_MAX);
            let routes = self.addresses(to).into_iter().map(Route::new).collect();
            let (handshakes, events) = (self.handshakes.clone(), self.events.clone());
            let link = Link { to, is_kept: self.kept.contains(&to), routes, handshakes, events };
            tokio::spawn(link.keep_connected(queue));
            self.queues.insert(to, sender);
        }
        &self.queues[&to]
    }
}

struct Link {
    to: ServerId,
    /// Whether to connect even without a message to send.
    is_kept: bool,
    /// The addresses to try. The address that worked last comes first.
    routes: Vec<Route>,
    handshakes: Arc<Handshakes>,
    events: Sender<Event>,
}

struct Route {
    address: String,
    /// The last reported problem; empty if there is none.
    problem: String,
    retry_at: Instant,
}

impl Link {
    /// Connects whenever there is a message and no connection, and whenever this server's introduction changes.
    async fn keep_connected(mut self, mut queue: Receiver<Envelope>) {
        let (mut changes, mut connection, mut batch) = (self.handshakes.changes(), None, Vec::new());
        loop {
            tokio::select! {
                // Poll `changes` first, so that a removed peer learns the new members before this task ends.
                biased;
                _ = changes.changed() => connection = None,
                count = queue.recv_many(&mut batch, QUEUE_MAX) => if count == 0 { return },
                () = std::future::ready(()), if self.is_kept && connection.is_none() => {}
                () = closed(&mut connection) => {
                    self.routes[0].failed(self.to, &Error::msg("it closed the connection"));
                    connection = None;
                    sleep(RECONNECT_PAUSE).await;
                    continue;
                }
            }
            if connection.is_none() || changes.has_changed().unwrap_or_default() {
                changes.mark_unchanged();
                connection = self.connect().await;
            }
            if let Some(open) = &mut connection
                && let Err(error) = open.send(&batch).await
            {
                self.routes[0].failed(self.to, &error);
                connection = None;
            }
            batch.clear();
            if connection.is_none() {
                // The queued messages are outdated by now.
                while queue.try_recv().is_ok() {}
                sleep(RECONNECT_PAUSE).await;
            }
        }
    }

    async fn connect(&mut self) -> Option<Connection> {
        let to = self.to;
        for (position, route) in self.routes.iter_mut().enumerate() {
            if route.retry_at > Instant::now() {
                continue;
            }
            match self.handshakes.dial(to, &route.address).await {
                Ok((connection, members)) => {
                    if !std::mem::take(&mut route.problem).is_empty() {
                        report(format_args!("connected to {to} at {}", route.address));
                    }
                    self.routes[..=position].rotate_right(1);
                    if let Some(members) = members {
                        self.events.send(Event::Announced(to, members)).await.ok()?;
                    }
                    return Some(connection);
                }
                Err(error) => {
                    route.failed(to, &error);
                    pass_on_mismatch(&error, &self.events).await;
                }
            }
        }
        None
    }
}

impl Route {
    fn new(address: String) -> Self {
        Self { address, problem: String::new(), retry_at: Instant::now() }
    }

    fn failed(&mut self, to: ServerId, error: &Error) {
        if error.is::<wire::Refused>() || error.is::<Mismatch>() {
            self.retry_at = Instant::now() + REFUSAL_PAUSE;
        }
        let problem = format!("no connection to {to} at {}: {error:#}", self.address);
        if problem != self.problem {
            report(&problem);
            self.problem = problem;
        }
    }
}

/// Completes when the peer closes the connection. The peer sends nothing on it, but reading detects the close at once,
/// instead of after the next message is lost.
async fn closed(connection: &mut Option<Connection>) {
    match connection {
        Some(open) => drop(open.receive().await),
        None => std::future::pending().await,
    }
}

async fn pass_on_mismatch(error: &Error, events: &Sender<Event>) {
    if let Some(mismatch) = error.downcast_ref::<Mismatch>() {
        let _ = events.send(Event::Mismatched(mismatch.clone())).await;
    }
}

/// Accepts connections, and passes their messages to the event loop.
pub(crate) async fn listen(listener: TcpListener, handshakes: Arc<Handshakes>, events: Sender<Event>) {
    let mut tasks = PeerTasks::default();
    loop {
        match listener.accept().await {
            Ok((stream, address)) => {
                let (handshakes, events, greeted) = (handshakes.clone(), events.clone(), Flag::default());
                let started = tasks.spawn(greeted.clone(), async move {
                    if let Err(error) = receive(stream, &handshakes, &events, &greeted).await {
                        report(format_args!("closed the connection from {address}: {error:#}"));
                        pass_on_mismatch(&error, &events).await;
                    }
                });
                started.await;
            }
            Err(error) => {
                report(format_args!("cannot accept a peer's connection: {error}"));
                sleep(REFUSAL_PAUSE).await;
            }
        }
    }
}

async fn receive(
    stream: TcpStream,
    handshakes: &Handshakes,
    events: &Sender<Event>,
    greeted: &Flag,
) -> Result<(), Error> {
    let (hello, mut connection, members) = handshakes.accept(stream).await?;
    let peer = hello.from;
    greeted.set(true);
    events.send(Event::Greeted(Box::new(hello))).await?;
    if let Some(members) = members {
        events.send(Event::Announced(peer, members)).await?;
    }
    while let Some(envelope) = connection.receive().await? {
        let sender = envelope.message.from;
        ensure!(sender == peer, "expected a message from {peer}, found one from {sender}");
        events.send(Event::Received(envelope)).await?;
    }
    Ok(())
}
