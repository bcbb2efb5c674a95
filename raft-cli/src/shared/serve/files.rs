//! Answers a request for a static file. This file uses no sockets.

use std::path::{Path, PathBuf};

use hyper::{Method, StatusCode, header};

/// The security headers that a web server should send with the page. WebAssembly needs `'wasm-unsafe-eval'`.
///
/// The Trusted Types policies let lit render, let workers start, and let frames without an origin load their script.
/// `frame-ancestors` is omitted: even `*` would keep local files and frames without an origin from embedding the page.
const SECURITY_HEADERS: [(&str, &str); 3] = [
    (
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:; \
         connect-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'; \
         require-trusted-types-for 'script'; trusted-types lit-html raft-playground-worker raft-playground-classic",
    ),
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "no-referrer"),
];

/// The `Cache-Control` value for most files, so that a reload shows the latest build.
const REVALIDATE: &str = "no-cache";
/// The `Cache-Control` value for a file whose name contains a hash of its content (docs/hosting.md).
const CACHE_FOREVER: &str = "public, max-age=31536000, immutable";

/// Identifies the single-file build under any file name. That page sets its own policy, with the hashes of its scripts.
const SINGLE_FILE_MARK: &str = r#"<script type="text/plain" id="raft-playground-script">"#;

/// Pages that set their own Content Security Policy. In a sandboxed frame, WebKit lets `'self'` match no URL if the
/// policy comes from a header.
const FRAME_PAGES: [&str; 2] = ["embed.html", "figure.html"];

/// A request without its body, which static files do not need.
pub(crate) type Request = hyper::Request<()>;

/// An HTTP response. The whole body is held in memory.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Response {
    pub(crate) status: StatusCode,
    pub(crate) content_type: &'static str,
    /// An additional header, as name and value.
    pub(crate) header: Option<(&'static str, String)>,
    pub(crate) has_its_own_policy: bool,
    pub(crate) cache_control: &'static str,
    pub(crate) body: Vec<u8>,
}

impl Response {
    pub(crate) fn plain(status: StatusCode) -> Self {
        let body = format!("{status}\n").into_bytes();
        Self {
            status,
            content_type: "text/plain; charset=utf-8",
            header: None,
            has_its_own_policy: false,
            cache_control: REVALIDATE,
            body,
        }
    }

    /// Converts to a hyper response, and adds the headers that every response carries.
    pub(crate) fn with_headers(self) -> hyper::Response<Vec<u8>> {
        let mut response = hyper::Response::builder()
            .status(self.status)
            .header(header::CONTENT_TYPE, self.content_type)
            .header(header::CACHE_CONTROL, self.cache_control)
            .header(header::CONTENT_LENGTH, self.body.len());
        let own = self.header.as_ref().map(|(name, value)| (*name, value.as_str()));
        let security = SECURITY_HEADERS.into_iter().skip(usize::from(self.has_its_own_policy));
        for (name, value) in own.into_iter().chain(security) {
            response = response.header(name, value);
        }
        // Only `self.header` can make `body` fail. The fallback response has no such header, so the recursion ends.
        response.body(self.body).unwrap_or_else(|_| Self::plain(StatusCode::BAD_REQUEST).with_headers())
    }
}

pub(crate) fn is_read(request: &Request) -> bool {
    [Method::GET, Method::HEAD].contains(request.method())
}

/// Answers a request from the files beneath `root`, which must be a canonical path.
pub(crate) fn answer(root: &Path, request: &Request) -> Response {
    if !is_read(request) {
        let allow = ("Allow", "GET, HEAD".to_owned());
        return Response { header: Some(allow), ..Response::plain(StatusCode::METHOD_NOT_ALLOWED) };
    }
    if request.uri().authority().is_some() {
        // A request with a full URL is meant for a proxy.
        return Response::plain(StatusCode::BAD_REQUEST);
    }
    let path = request.uri().path();
    let Some(segments) = segments(path) else { return Response::plain(StatusCode::BAD_REQUEST) };
    let mut file: PathBuf = root.to_path_buf();
    file.extend(&segments);
    if file.is_dir() {
        if !path.ends_with('/') {
            // Redirect to the path with a final slash, or the page's relative links would resolve wrongly.
            let location = path
                .split('/')
                .filter(|segment| !segment.is_empty())
                .fold(String::new(), |all, segment| all + "/" + segment);
            return Response {
                header: Some(("Location", location + "/")),
                ..Response::plain(StatusCode::MOVED_PERMANENTLY)
            };
        }
        file.push("index.html");
    }
    // Resolve symbolic links before the check, so that no file outside the root is served.
    let Ok(real) = file.canonicalize() else { return Response::plain(StatusCode::NOT_FOUND) };
    if !real.starts_with(root) {
        return Response::plain(StatusCode::NOT_FOUND);
    }
    match std::fs::read(&real) {
        Ok(body) => Response {
            status: StatusCode::OK,
            content_type: content_type(&real),
            header: None,
            has_its_own_policy: FRAME_PAGES.iter().any(|page| real.ends_with(page)) || is_single_file(&real, &body),
            cache_control: if never_changes(path) { CACHE_FOREVER } else { REVALIDATE },
            body,
        },
        Err(_) => Response::plain(StatusCode::NOT_FOUND),
    }
}

/// Whether the name has the bundler's form `NAME-HASH.EXTENSION`.
pub(crate) fn has_content_hash(name: &str) -> bool {
    let hash = name.split('.').next().and_then(|stem| stem.rsplit_once('-')).map_or("", |(_, hash)| hash);
    hash.len() == 8 && hash.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
}

/// Whether a file can be cached forever. Only scripts and WebAssembly qualify: a source map is named after its script's
/// hash rather than its own, and a date in an HTML file's name can look like a hash.
fn never_changes(path: &str) -> bool {
    has_content_hash(path) && [".js", ".wasm"].iter().any(|end| path.ends_with(end))
}

fn is_single_file(path: &Path, body: &[u8]) -> bool {
    content_type(path).starts_with("text/html") && String::from_utf8_lossy(body).contains(SINGLE_FILE_MARK)
}

/// Answers with a user's file as plain text. The request must name this machine as its host, because another site could
/// read the file by resolving its own name to 127.0.0.1 (DNS rebinding).
pub(crate) fn private_file(request: &Request, path: &Path) -> Response {
    let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok());
    if !matches!(host.and_then(|host| host.split(':').next()), Some("127.0.0.1" | "localhost")) {
        return Response::plain(StatusCode::FORBIDDEN);
    }
    std::fs::read(path)
        .map_or(Response::plain(StatusCode::NOT_FOUND), |body| Response { body, ..Response::plain(StatusCode::OK) })
}

/// Splits a path into decoded segments. Returns `None` if a segment is `.` or `..`, or contains a character that some
/// operating system treats as a separator, a drive or a terminator.
fn segments(path: &str) -> Option<Vec<String>> {
    let path = path.strip_prefix('/')?;
    let decoded: Option<Vec<String>> =
        path.split('/').filter(|segment| !segment.is_empty()).map(percent_decoded).collect();
    let is_plain = |name: &String| name != "." && name != ".." && !name.contains(['/', '\\', ':', '\0']);
    decoded.filter(|names| names.iter().all(is_plain))
}

fn percent_decoded(text: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        if byte != b'%' {
            bytes.push(byte);
            continue;
        }
        let digit = |byte: Option<u8>| char::from(byte?).to_digit(16);
        let (high, low) = (digit(rest.next())?, digit(rest.next())?);
        bytes.push(u8::try_from(high * 16 + low).ok()?);
    }
    String::from_utf8(bytes).ok()
}

fn content_type(path: &Path) -> &'static str {
    let extension = path.extension().map(|extension| extension.to_string_lossy().to_ascii_lowercase());
    match extension.as_deref().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        // Browsers compile WebAssembly while it downloads only with this content type.
        "wasm" => "application/wasm",
        "json" | "map" => "application/json; charset=utf-8",
        "webmanifest" => "application/manifest+json; charset=utf-8",
        "svg" => "image/svg+xml; charset=utf-8",
        "gif" => "image/gif",
        "png" => "image/png",
        "jpg" | "jpeg" => "image/jpeg",
        "webp" => "image/webp",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" | "md" | "ts" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Site(PathBuf);

    impl Site {
        /// Creates `<temporary>/site` with a few files, and beside it a file that must never be served.
        fn new(name: &str) -> Self {
            let base = std::env::temp_dir().join(format!("raft-xtask-http-{name}-{}", std::process::id()));
            let root = base.join("site");
            std::fs::create_dir_all(root.join("guide")).unwrap();
            std::fs::write(base.join("secret.txt"), "secret").unwrap();
            std::fs::write(root.join("index.html"), "<p>home</p>").unwrap();
            std::fs::write(root.join("guide/index.html"), "<p>guide</p>").unwrap();
            std::fs::write(root.join("a b é.js"), "1").unwrap();
            std::fs::write(root.join("engine.wasm"), b"\0asm").unwrap();
            Self(root.canonicalize().unwrap())
        }

        fn get(&self, target: &str) -> Response {
            answer(&self.0, &hyper::Request::get(target).body(()).unwrap())
        }
    }

    /// The value of a header in the final response.
    fn sent(response: Response, name: &str) -> Option<String> {
        response.with_headers().headers().get(name).map(|value| value.to_str().unwrap().to_owned())
    }

    impl Drop for Site {
        fn drop(&mut self) {
            let _ = std::fs::remove_dir_all(self.0.parent().unwrap());
        }
    }

    #[test]
    fn a_directory_is_answered_with_its_index() {
        let site = Site::new("index");
        assert_eq!(site.get("/").body, b"<p>home</p>");
        assert_eq!(site.get("/?seed=7").body, b"<p>home</p>");
        assert_eq!(site.get("/guide/").body, b"<p>guide</p>");
        let moved = site.get("/guide");
        assert_eq!((moved.status, moved.header), (StatusCode::MOVED_PERMANENTLY, Some(("Location", "/guide/".into()))));
        // A location with two leading slashes would send the browser to another host.
        assert_eq!(site.get("//guide").header, Some(("Location", "/guide/".into())));
    }

    #[test]
    fn names_are_percent_decoded() {
        let site = Site::new("decode");
        assert_eq!(site.get("/a%20b%20%C3%A9.js").body, b"1");
        for broken in ["/%", "/%4", "/%zz", "/%ff", "/%+1"] {
            assert_eq!(site.get(broken).status, StatusCode::BAD_REQUEST, "{broken}");
        }
    }

    #[test]
    fn nothing_outside_the_root_can_be_reached() {
        let site = Site::new("escape");
        for target in [
            "/../secret.txt",
            "/guide/../../secret.txt",
            "/%2e%2e/secret.txt",
            "/..%2fsecret.txt",
            "/..%5csecret.txt",
            "/guide/..\\..\\secret.txt",
            "/C:/secret.txt",
            "/secret.txt%00",
            "secret.txt",
            "http://127.0.0.1/secret.txt",
            "*",
        ] {
            let response = site.get(target);
            assert_eq!(response.status, StatusCode::BAD_REQUEST, "{target}");
            assert!(!response.body.windows(6).any(|bytes| bytes == b"secret"), "{target}");
        }
        let absolute = site.0.parent().unwrap().join("secret.txt");
        assert_eq!(site.get(&format!("/{}", absolute.display())).status, StatusCode::NOT_FOUND);
    }

    #[cfg(unix)]
    #[test]
    fn a_link_that_leads_outside_is_not_followed() {
        let site = Site::new("link");
        std::os::unix::fs::symlink(site.0.parent().unwrap().join("secret.txt"), site.0.join("link.txt")).unwrap();
        assert_eq!(site.get("/link.txt").status, StatusCode::NOT_FOUND);
    }

    #[test]
    fn a_missing_file_is_a_plain_404() {
        let response = Site::new("absent").get("/nowhere.js");
        assert_eq!((response.status, response.body.as_slice()), (StatusCode::NOT_FOUND, b"404 Not Found\n".as_slice()));
        assert_eq!(sent(response, "Content-Type").unwrap(), "text/plain; charset=utf-8");
    }

    #[test]
    fn every_answer_carries_the_security_headers_and_its_length() {
        let site = Site::new("headers");
        for target in ["/", "/engine.wasm", "/nowhere", "/%", "/guide"] {
            let header = |name: &str| sent(site.get(target), name).unwrap();
            assert_eq!(header("Content-Length"), site.get(target).body.len().to_string());
            assert_eq!(header("X-Content-Type-Options"), "nosniff");
            assert_eq!(header("Referrer-Policy"), "no-referrer");
            assert_eq!(header("Cache-Control"), "no-cache");
            let expected = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
                style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; font-src 'self'; base-uri 'none'; \
                form-action 'none'; require-trusted-types-for 'script'; \
                trusted-types lit-html raft-playground-worker raft-playground-classic";
            assert_eq!(header("Content-Security-Policy"), expected);
        }
    }

    #[test]
    fn only_scripts_and_modules_with_a_hash_are_kept_by_the_browser() {
        let site = Site::new("caching");
        let caching = |name: &str| {
            std::fs::write(site.0.join(name), "").unwrap();
            sent(site.get(&format!("/{name}")), "Cache-Control").unwrap()
        };
        for name in ["chunk-FSVMAROY.js", "raft_wasm_bg-7PA4AJCJ.wasm"] {
            assert_eq!(caching(name), "public, max-age=31536000, immutable", "{name}");
        }
        for name in ["raft-playground.js", "raft-exercise.js", "chunk-FSVMAROY.js.map", "notes-20260101.html"] {
            assert_eq!(caching(name), "no-cache", "{name}");
        }
        assert_eq!(sent(site.get("/missing-FSVMAROY.js"), "Cache-Control").unwrap(), "no-cache");
    }

    #[test]
    fn only_frames_and_single_files_keep_their_own_policy() {
        let site = Site::new("policy");
        let gets_policy = |name: &str, text: &str| {
            std::fs::write(site.0.join(name), text).unwrap();
            let header = |header: &str| sent(site.get(&format!("/{name}")), header);
            assert_eq!(header("X-Content-Type-Options").unwrap(), "nosniff");
            header("Content-Security-Policy").is_some()
        };
        for name in ["raft-playground.html", "raft-playground.lessons.html", "handout.html"] {
            assert!(!gets_policy(name, SINGLE_FILE_MARK), "{name}");
        }
        assert!(!gets_policy("embed.html", "<p>frame</p>"));
        assert!(!gets_policy("figure.html", "<p>frame</p>"));
        std::fs::create_dir(site.0.join("manual")).unwrap();
        assert!(gets_policy("manual/index.html", "<p>manual</p>"));
        assert!(gets_policy("figures.html", "<p>gallery</p>"));
        assert!(gets_policy("notes.html", "<p>notes</p>"));
        assert!(gets_policy("worker.js", SINGLE_FILE_MARK));
    }

    #[test]
    fn content_types_follow_the_file_extension() {
        for (name, expected) in [
            ("index.html", "text/html; charset=utf-8"),
            ("page.js", "text/javascript; charset=utf-8"),
            ("PAGE.JS", "text/javascript; charset=utf-8"),
            ("page.css", "text/css; charset=utf-8"),
            ("raft_wasm_bg.wasm", "application/wasm"),
            ("page.js.map", "application/json; charset=utf-8"),
            ("icon.svg", "image/svg+xml; charset=utf-8"),
            ("LICENSE", "application/octet-stream"),
        ] {
            assert_eq!(content_type(Path::new(name)), expected, "{name}");
        }
    }

    #[test]
    fn other_methods_get_405_with_the_allowed_methods() {
        let site = Site::new("method");
        let response = answer(&site.0, &hyper::Request::post("/").body(()).unwrap());
        assert_eq!(response.status, StatusCode::METHOD_NOT_ALLOWED);
        assert_eq!(sent(response, "Allow").unwrap(), "GET, HEAD");
    }
}
