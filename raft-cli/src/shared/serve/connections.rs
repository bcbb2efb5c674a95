//! Accepts connections, and serves HTTP/1 on them with hyper.

use std::convert::Infallible;
use std::time::Duration;
use std::{error, io};

use hyper::body::{Body, Incoming};
use hyper::server::conn::http1;
use hyper::service::Service;
use hyper::{Request, Response};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::TcpListener;

/// A connection that sends no request for this long is closed.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// The maximum size of a request's headers. It is far above what a browser sends.
const HEAD_BYTES_MAX: usize = 32 * 1024;
/// Accepting fails while the process has no free file descriptor. The pause avoids a busy loop.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);

/// Passes every request to `service`. Returns only if the listener cannot be registered with the runtime.
pub(crate) async fn accept<S, B>(listener: std::net::TcpListener, service: S) -> io::Result<Infallible>
where
    S: Service<Request<Incoming>, Response = Response<B>, Error = Infallible, Future: Send> + Clone + Send + 'static,
    B: Body<Data: Send, Error: Into<Box<dyn error::Error + Send + Sync>>> + Send + 'static,
{
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(SILENCE_MAX).max_buf_size(HEAD_BYTES_MAX);
    // Scripts may close their sending side after the request, and may match `Content-Type` case-sensitively.
    http.half_close(true).title_case_headers(true);
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(ACCEPT_PAUSE).await;
            continue;
        };
        // Nagle's algorithm would only delay small responses. The connection also works if this call fails.
        let _ = stream.set_nodelay(true);
        // A broken connection does not affect other connections, so its error is discarded.
        tokio::spawn(http.serve_connection(TokioIo::new(stream), service.clone()));
    }
}
