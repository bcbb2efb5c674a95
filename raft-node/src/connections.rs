//! Limits incoming connections, so that a file descriptor is always left for the log, and closes idle connections.

use std::io::{self, ErrorKind, IoSlice};
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::extract::connect_info::Connected;
use axum::serve::{IncomingStream, Listener};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinHandle;
use tokio::time::{Instant, Interval, MissedTickBehavior, interval_at};

/// The file descriptors that are reserved for the log, the listeners, the runtime and name lookups.
const RESERVED_FILES: u64 = 32;
const CLIENTS_MAX: usize = 4_096;
const PEERS_MAX: usize = 256;
/// A client's connection is closed after this long without a byte in either direction.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// The shorter idle limit that applies while another client waits for a free connection slot.
const CROWDED_SILENCE_MAX: Duration = Duration::from_secs(1);
/// Idle time is counted in ticks of this length, so a long pause of this process counts as only one tick.
const TICK: Duration = Duration::from_millis(500);

/// The file descriptors available for connections. Clients get half, and incoming and outgoing peers a quarter each.
fn spare_files() -> usize {
    #[cfg(unix)]
    let limit = rustix::process::getrlimit(rustix::process::Resource::Nofile).current;
    #[cfg(not(unix))]
    let limit = None::<u64>;
    let spare = limit.and_then(|limit| usize::try_from(limit.saturating_sub(RESERVED_FILES)).ok());
    spare.unwrap_or(usize::MAX).max(16)
}

#[derive(Clone, Default)]
pub(crate) struct Flag(Arc<AtomicBool>);

impl Flag {
    pub(crate) fn set(&self, value: bool) {
        self.0.store(value, Relaxed);
    }

    pub(crate) fn is_set(&self) -> bool {
        self.0.load(Relaxed)
    }
}

/// Accepts clients. While all connection slots are taken, one accepted client waits, and the rest stay in the backlog.
pub(crate) struct ClientListener {
    listener: TcpListener,
    slots: Arc<Semaphore>,
    /// Set while a client waits for a connection slot.
    pub(crate) crowded: Flag,
}

impl ClientListener {
    pub(crate) fn new(listener: TcpListener) -> Self {
        let slots = Arc::new(Semaphore::new(CLIENTS_MAX.min(spare_files() / 2)));
        Self { listener, slots, crowded: Flag::default() }
    }
}

impl Listener for ClientListener {
    type Io = ClientStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (ClientStream, SocketAddr) {
        let (stream, address) = Listener::accept(&mut self.listener).await;
        // Ignore a failure: the connection also works without `TCP_NODELAY`.
        let _ = stream.set_nodelay(true);
        self.crowded.set(self.slots.available_permits() == 0);
        let _slot = self.slots.clone().acquire_owned().await.ok();
        self.crowded.set(false);

        let mut ticks = interval_at(Instant::now() + TICK, TICK);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (crowded, awaits_answer) = (self.crowded.clone(), Flag::default());
        (ClientStream { stream, ticks, silence: Duration::ZERO, crowded, awaits_answer, _slot }, address)
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// A connection's flag that is set while the event loop handles its request. That time does not count as idle time.
#[derive(Clone)]
pub(crate) struct AwaitsAnswer(pub(crate) Flag);

impl Connected<IncomingStream<'_, ClientListener>> for AwaitsAnswer {
    fn connect_info(incoming: IncomingStream<'_, ClientListener>) -> Self {
        Self(incoming.io().awaits_answer.clone())
    }
}

/// A connection that times out when the client is idle: between requests, within a request, or while an answer is sent.
pub(crate) struct ClientStream {
    stream: TcpStream,
    ticks: Interval,
    silence: Duration,
    crowded: Flag,
    awaits_answer: Flag,
    _slot: Option<OwnedSemaphorePermit>,
}

impl ClientStream {
    fn timed<T>(&mut self, context: &mut Context<'_>, transfer: Poll<io::Result<T>>) -> Poll<io::Result<T>> {
        if transfer.is_ready() {
            self.silence = Duration::ZERO;
            return transfer;
        }
        while self.ticks.poll_tick(context).is_ready() {
            self.silence = if self.awaits_answer.is_set() { Duration::ZERO } else { self.silence + TICK };
            if self.silence > if self.crowded.is_set() { CROWDED_SILENCE_MAX } else { SILENCE_MAX } {
                return Poll::Ready(Err(ErrorKind::TimedOut.into()));
            }
        }
        Poll::Pending
    }
}

impl AsyncRead for ClientStream {
    fn poll_read(mut self: Pin<&mut Self>, context: &mut Context<'_>, into: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let transfer = Pin::new(&mut self.stream).poll_read(context, into);
        self.timed(context, transfer)
    }
}

impl AsyncWrite for ClientStream {
    fn poll_write(self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(context, &[IoSlice::new(bytes)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let transfer = Pin::new(&mut self.stream).poll_write_vectored(context, slices);
        self.timed(context, transfer)
    }

    /// Without vectored writes, hyper would copy each answer into its own buffer.
    fn is_write_vectored(&self) -> bool {
        true
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

/// The tasks that read from peers, oldest first, each with a flag that the task sets after its handshake.
///
/// Idle peer connections stay open, because two followers may exchange nothing for a whole term.
#[derive(Default)]
pub(crate) struct PeerTasks(Vec<(JoinHandle<()>, Flag)>);

impl PeerTasks {
    /// Spawns a task. At the limit, aborts the oldest task without a handshake, or else the oldest. Peers reconnect.
    pub(crate) async fn spawn(&mut self, greeted: Flag, task: impl Future<Output = ()> + Send + 'static) {
        self.0.retain(|(task, _)| !task.is_finished());
        if self.0.len() >= PEERS_MAX.min(spare_files() / 4) {
            let oldest = self.0.iter().position(|(_, greeted)| !greeted.is_set()).unwrap_or(0);
            self.0.remove(oldest).0.abort();
        }
        self.0.push((tokio::spawn(task), greeted));
        // Yield before the next accept, so the aborted task closes its socket and the new one reads its handshake.
        tokio::task::yield_now().await;
    }
}
