//! The static server: this machine's own pages, for this machine alone.
//!
//! xtask includes this module too, so it uses only the standard library.

pub(crate) mod http;

use http::{Method, Request, Response};
use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

const PORT_FIRST: u16 = 8080;
/// How many ports to try: someone with this many servers running has to choose one.
const PORTS_TRIED: u16 = 100;

/// A connection that says nothing for this long gives its thread back. Browsers open another without a word.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// Far above what a browser sends, far below what would hurt.
const HEAD_BYTES_MAX: u64 = 32 * 1024;

/// The files to serve.
pub(crate) struct Site {
    /// The canonical path of the page's directory.
    pub(crate) root: PathBuf,
    /// The user's own files, by URL path. They are read again for each request.
    pub(crate) files: Vec<(String, PathBuf)>,
}

/// Decides what a request is answered with.
pub(crate) trait Answer: Sync {
    /// `head` is the request line with the headers.
    fn answer(&self, head: &str, request: &Request) -> Response;
}

/// Serves until the process is stopped.
pub(crate) fn serve(site: &impl Answer, listener: &TcpListener) {
    std::thread::scope(|scope| {
        // A broken or silent connection affects no other one.
        for stream in listener.incoming().flatten() {
            scope.spawn(move || converse(site, stream));
        }
    });
}

impl Answer for Site {
    fn answer(&self, head: &str, request: &Request) -> Response {
        match self.files.iter().find(|(target, _)| *target == request.target && request.method != Method::Other) {
            Some((_, path)) => http::private_file(head, path),
            None => http::answer(&self.root, request),
        }
    }
}

/// Listens on 127.0.0.1: on `port`, or else on the first free one.
pub(crate) fn listen(port: Option<u16>) -> Result<(TcpListener, SocketAddr), String> {
    match port {
        Some(port) => bind(port).map_err(|cause| port_error(port, &cause)),
        None => first_free(PORT_FIRST..PORT_FIRST + PORTS_TRIED),
    }
}

fn bind(port: u16) -> std::io::Result<(TcpListener, SocketAddr)> {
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

fn port_error(port: u16, cause: &std::io::Error) -> String {
    format!(
        "cannot listen on port {port} of 127.0.0.1: {cause}; choose another port with `--port N`, or any free port with \
         `--port 0`"
    )
}

fn converse(site: &impl Answer, stream: TcpStream) -> std::io::Result<()> {
    stream.set_read_timeout(Some(SILENCE_MAX))?;
    stream.set_write_timeout(Some(SILENCE_MAX))?;
    // Heads and small bodies are each written at once; waiting to fill a packet would only delay them.
    stream.set_nodelay(true)?;
    let mut writer = stream.try_clone()?;
    let mut reader = BufReader::new(stream);
    loop {
        let Some(head) = read_head(&mut reader)? else { return Ok(()) };
        let (response, method, keep_alive) = match http::parse(&head) {
            Some(request) => (site.answer(&head, &request), request.method, request.keep_alive),
            None => (Response::plain(http::BAD_REQUEST), Method::Get, false),
        };
        let mut bytes = response.head(keep_alive).into_bytes();
        if method != Method::Head {
            bytes.extend_from_slice(&response.body);
        }
        writer.write_all(&bytes)?;
        if !keep_alive {
            return Ok(());
        }
    }
}

/// The head of the next request without its empty line; `None` where the other side has ended.
fn read_head(reader: &mut impl BufRead) -> std::io::Result<Option<String>> {
    let mut limited = reader.take(HEAD_BYTES_MAX);
    let mut head = Vec::new();
    loop {
        if limited.read_until(b'\n', &mut head)? == 0 {
            return Ok(None);
        }
        if head.ends_with(b"\r\n\r\n") {
            head.truncate(head.len() - 4);
            return Ok(Some(String::from_utf8_lossy(&head).into_owned()));
        }
    }
}

/// Starts a browser if there is a display. Returns whether one was started.
pub(crate) fn open_browser(url: &str) -> bool {
    let set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    let mut command = if set("CI") {
        return false;
    } else if cfg!(target_os = "macos") {
        Command::new("open")
    } else if cfg!(windows) {
        let mut command = Command::new("cmd");
        // The empty word is the title of the window, which `start` takes from the first text in quotes.
        command.args(["/C", "start", ""]);
        command
    } else if set("DISPLAY") || set("WAYLAND_DISPLAY") {
        Command::new("xdg-open")
    } else {
        return false;
    };
    // cmd reads a plain `&` as the end of a command.
    let url = if cfg!(windows) { url.replace('&', "^&") } else { url.to_owned() };
    command.arg(url).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    // Some of these stay until the browser is closed.
    command.spawn().map(|mut child| std::thread::spawn(move || child.wait())).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_is_stepped_over_unless_it_was_asked_for() {
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        assert!(listen(Some(port)).unwrap_err().contains(&format!("cannot listen on port {port}")));
        assert!(first_free(port..port + 1).unwrap_err().contains("are taken"));
        let free = first_free(port..port.saturating_add(50)).unwrap();
        assert_ne!(free.1.port(), port);
    }

    #[test]
    fn one_connection_carries_several_requests_and_a_head_has_no_body() {
        let root = std::env::temp_dir().join(format!("raft-xtask-serve-{}", std::process::id()));
        std::fs::create_dir_all(&root).unwrap();
        std::fs::write(root.join("index.html"), "<p>home</p>").unwrap();
        let (listener, address) = listen(Some(0)).unwrap();
        let served = Site { root: root.canonicalize().unwrap(), files: Vec::new() };
        let server = std::thread::spawn(move || {
            let (stream, _) = listener.accept().unwrap();
            converse(&served, stream)
        });

        let mut client = TcpStream::connect(address).unwrap();
        client
            .write_all(b"HEAD / HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\n\r\nGET /x HTTP/1.1\r\nConnection: close\r\n\r\n")
            .unwrap();
        let mut text = String::new();
        client.read_to_string(&mut text).unwrap();
        server.join().unwrap().unwrap();
        std::fs::remove_dir_all(&root).unwrap();

        assert_eq!(text.matches("HTTP/1.1 200 OK\r\n").count(), 2, "{text}");
        assert_eq!(text.matches("Content-Length: 11\r\n").count(), 2, "{text}");
        assert_eq!(text.matches("<p>home</p>").count(), 1, "{text}");
        assert!(text.ends_with("404 Not Found\n"), "{text}");
    }

    #[test]
    fn a_head_without_end_is_not_read_for_ever() {
        let endless = vec![b'x'; 100_000];
        assert_eq!(read_head(&mut endless.as_slice()).unwrap(), None);
        let whole = b"GET / HTTP/1.1\r\nHost: x\r\n\r\nrest";
        assert_eq!(read_head(&mut whole.as_slice()).unwrap().unwrap(), "GET / HTTP/1.1\r\nHost: x");
    }
}
