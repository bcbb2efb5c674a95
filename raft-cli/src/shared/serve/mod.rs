//! The static file server, which listens only on 127.0.0.1.
//!
//! xtask includes this module too, and the first `cargo xtask play` waits until xtask's dependencies are compiled. The
//! module therefore uses plain hyper, which compiles in less than half the time of axum.

pub(crate) mod connections;
pub(crate) mod files;

use std::convert::Infallible;
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::Arc;

use ctutils::CtEq;
use files::{Request, Response};
use http_body_util::Full;
use hyper::StatusCode;
use hyper::body::{Bytes, Incoming};
use hyper::service::service_fn;

const PORT_FIRST: u16 = 8080;
/// The number of ports to try. If all are taken, the user must pass `--port`.
const PORTS_TRIED: u16 = 100;

pub(crate) struct Site {
    /// The canonical path of the page's directory.
    pub(crate) root: PathBuf,
    /// The user's own files, by URL path. Each path contains a token. They are read again for each request.
    pub(crate) files: Vec<(String, PathBuf)>,
}

/// Produces the response to a request.
pub(crate) trait Answer: Send + Sync + 'static {
    /// Returns the response. This may block, for example until a build ends.
    fn answer(&self, request: &Request) -> Response;
}

impl Answer for Site {
    fn answer(&self, request: &Request) -> Response {
        let target = request.uri().to_string();
        match self.files.iter().find(|(own, _)| is_same_secret(&target, own) && files::is_read(request)) {
            Some((_, path)) => files::private_file(request, path),
            None => files::answer(&self.root, request),
        }
    }
}

/// Compares in constant time, so that timing does not reveal how many characters match.
pub(crate) fn is_same_secret(found: &str, own: &str) -> bool {
    found.as_bytes().ct_eq(own.as_bytes()).into()
}

/// Serves until the process is stopped.
pub(crate) fn serve(site: Arc<impl Answer>, listener: TcpListener) -> io::Result<Infallible> {
    let service = service_fn(move |request: hyper::Request<Incoming>| {
        let response = respond(Arc::clone(&site), request.map(drop));
        async { Ok(response.await) }
    });
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(connections::accept(listener, service))
}

/// Computes the response on another thread, so that a slow response does not delay others.
pub(crate) async fn respond(site: Arc<impl Answer>, request: Request) -> hyper::Response<Full<Bytes>> {
    let answer = tokio::task::spawn_blocking(move || site.answer(&request)).await;
    let response = answer.unwrap_or_else(|_| Response::plain(StatusCode::INTERNAL_SERVER_ERROR));
    response.with_headers().map(Full::from)
}

/// Listens on 127.0.0.1: on `port` if given, otherwise on the first free port from 8080.
pub(crate) fn listen(port: Option<u16>) -> Result<(TcpListener, SocketAddr), String> {
    match port {
        Some(port) => bind(port).map_err(|cause| port_error(port, &cause)),
        None => first_free(PORT_FIRST..PORT_FIRST + PORTS_TRIED),
    }
}

fn bind(port: u16) -> io::Result<(TcpListener, SocketAddr)> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;
    listener.local_addr().map(|address| (listener, address))
}

fn first_free(ports: std::ops::Range<u16>) -> Result<(TcpListener, SocketAddr), String> {
    let (first, last) = (ports.start, ports.end - 1);
    for port in ports {
        match bind(port) {
            Err(cause) if matches!(cause.kind(), ErrorKind::AddrInUse | ErrorKind::PermissionDenied) => {}
            bound => return bound.map_err(|cause| port_error(port, &cause)),
        }
    }
    Err(format!("all ports from {first} to {last} are taken; choose another with `--port N`"))
}

fn port_error(port: u16, cause: &io::Error) -> String {
    format!(
        "cannot listen on port {port} of 127.0.0.1: {cause}; choose another port with `--port N`, or any free port with \
         `--port 0`"
    )
}

/// Starts a browser if there is a display. Returns whether one was started.
///
/// `url` must contain no secret, and no `&`, at which Windows would end the command.
pub(crate) fn open_browser(url: &str) -> bool {
    let set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    let mut command = if set("CI") {
        return false;
    } else if cfg!(target_os = "macos") {
        Command::new("open")
    } else if cfg!(windows) {
        let mut command = Command::new("cmd");
        // `start` takes its first quoted argument as the window title, so pass an empty one.
        command.args(["/C", "start", ""]);
        command
    } else if set("DISPLAY") || set("WAYLAND_DISPLAY") {
        Command::new("xdg-open")
    } else {
        return false;
    };
    command.arg(url).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    // Wait on another thread, because some launchers run until the browser is closed.
    command.spawn().map(|mut child| std::thread::spawn(move || child.wait())).is_ok()
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::{Shutdown, TcpStream};
    use std::sync::Barrier;

    use super::*;

    /// Answers with the path. Two requests for `/meet` wait for each other.
    struct Echo(Barrier);

    impl Answer for Echo {
        fn answer(&self, request: &Request) -> Response {
            if request.uri() == "/meet" {
                self.0.wait();
            }
            Response { body: format!("<{}>", request.uri()).into_bytes(), ..Response::plain(StatusCode::OK) }
        }
    }

    fn start() -> SocketAddr {
        let (listener, address) = listen(Some(0)).unwrap();
        std::thread::spawn(move || serve(Arc::new(Echo(Barrier::new(2))), listener));
        address
    }

    /// Sends the requests, and closes the sending side.
    fn send(address: SocketAddr, requests: &str) -> TcpStream {
        let mut client = TcpStream::connect(address).unwrap();
        client.set_read_timeout(Some(std::time::Duration::from_secs(60))).unwrap();
        client.write_all(requests.as_bytes()).unwrap();
        // This fails if the server has closed the connection already.
        let _ = client.shutdown(Shutdown::Write);
        client
    }

    fn answers(mut client: TcpStream) -> String {
        let mut text = String::new();
        client.read_to_string(&mut text).unwrap();
        text
    }

    #[test]
    fn a_taken_port_is_skipped_unless_it_was_requested() {
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        assert!(listen(Some(port)).unwrap_err().contains(&format!("cannot listen on port {port}")));
        assert!(first_free(port..port + 1).unwrap_err().contains("are taken"));
        let free = first_free(port..port.saturating_add(50)).unwrap();
        assert_ne!(free.1.port(), port);
    }

    #[test]
    fn one_connection_carries_several_requests_and_a_head_has_no_body() {
        let text = answers(send(start(), "HEAD /a HTTP/1.1\r\n\r\nGET /a HTTP/1.1\r\n\r\nGET /bc HTTP/1.1\r\n\r\n"));
        assert_eq!(text.matches("HTTP/1.1 200 OK\r\n").count(), 3, "{text}");
        assert_eq!(text.matches("Content-Length: 4\r\n").count(), 2, "{text}");
        assert_eq!(text.matches("</a>").count(), 1, "{text}");
        assert!(text.ends_with("</bc>"), "{text}");
    }

    #[test]
    fn an_answer_that_blocks_delays_no_other() {
        let address = start();
        for client in [(); 2].map(|()| send(address, "GET /meet HTTP/1.1\r\n\r\n")) {
            assert!(answers(client).ends_with("</meet>"));
        }
    }

    #[test]
    fn a_malformed_request_and_an_endless_head_are_refused() {
        let address = start();
        assert!(answers(send(address, "GET / a HTTP/1.1\r\n\r\n")).starts_with("HTTP/1.1 400"));
        let endless = format!("{:x<32768}", "GET / HTTP/1.1\r\nName: ");
        assert!(answers(send(address, &endless)).starts_with("HTTP/1.1 431"));
    }
}
