//! Serves a command's routes with the site. This is outside [`crate::shared::serve`] so that xtask needs no axum.

use std::convert::Infallible;
use std::io;
use std::net::TcpListener;
use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use hyper_util::service::TowerToHyperService;

use crate::shared::serve::{Site, connections, respond};

/// Serves `routes` on the caller's runtime, and `site` for every other path.
pub(crate) async fn serve(routes: Router, site: Option<Site>, listener: TcpListener) -> io::Result<Infallible> {
    let routes = match site.map(Arc::new) {
        Some(site) => routes.fallback(move |request: Request| respond(site, request.map(drop))),
        None => routes,
    };
    connections::accept(listener, TowerToHyperService::new(routes)).await
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpStream;
    use std::path::Path;

    use super::*;

    #[test]
    fn a_route_is_served_beside_the_site() {
        let (listener, address) = crate::shared::serve::listen(Some(0)).unwrap();
        let site = Site { root: Path::new(env!("CARGO_MANIFEST_DIR")).canonicalize().unwrap(), files: Vec::new() };
        let routes = Router::new().route("/own", axum::routing::post(|body: String| async move { body + " back" }));
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        std::thread::spawn(move || runtime.block_on(serve(routes, Some(site), listener)));

        let mut client = TcpStream::connect(address).unwrap();
        client.write_all(b"POST /own HTTP/1.1\r\nContent-Length: 5\r\n\r\nthere").unwrap();
        client.write_all(b"GET /Cargo.toml HTTP/1.1\r\nConnection: close\r\n\r\n").unwrap();
        let mut text = String::new();
        client.read_to_string(&mut text).unwrap();
        for expected in ["there back", "Content-Security-Policy: ", "[package]"] {
            assert!(text.contains(expected), "{expected}: {text}");
        }
    }
}
