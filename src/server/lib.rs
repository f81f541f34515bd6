//! A static file server for localhost, with a strict Content Security Policy.
//!
//! `faultline serve`, `cargo xtask serve` and the browser tests share this crate, so the tests see the same responses
//! as users do.
//!
//! ```
//! use faultline_server::{Files, Server, Site};
//!
//! let files: Files = &[("index.html", b"<h1>Hello</h1>")];
//! let server = Server::start(Site::Files(files), 0, "").unwrap();
//! assert!(server.url().starts_with("http://127.0.0.1:"));
//! ```

use std::borrow::Cow;
use std::fs;
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::path::{Component, Path, PathBuf};
use std::thread;

use mime_guess::{Mime, mime};
use tiny_http::{Header, Request, Response};

/// The Content Security Policy under which the page must work: no inline code or styles, no other origins and no
/// `eval`. WebAssembly may be compiled.
pub const POLICY: &str = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'";

/// The file served for a folder.
const INDEX_FILE: &str = "index.html";

/// Paths within the site, such as `lab/raft/index.html`, with their contents. Must be sorted by path.
pub type Files = &'static [(&'static str, &'static [u8])];

/// The source of the files to serve.
#[derive(Clone, Debug)]
pub enum Site {
    /// A folder on disk. If a file `NAME` has a sibling `NAME.br` or `NAME.gz`, the sibling is served as the compressed
    /// form of `NAME`.
    Folder(PathBuf),
    /// Files embedded in the program.
    Files(Files),
}

/// Returns a site that keeps no offline copy, because its service worker would outlast the server on this port.
pub fn without_offline_copy(files: Files) -> Files {
    let replace = |&(name, body): &(&'static str, &'static [u8])| match name {
        "sw.js" => (name, include_bytes!("remove_worker.js").as_slice()),
        INDEX_FILE => {
            let page = String::from_utf8_lossy(body).replace(" data-keeps-copy", "");
            (name, page.leak().as_bytes())
        }
        _ => (name, body),
    };
    files.iter().map(replace).collect::<Vec<_>>().leak()
}

/// A running server. It serves until the process exits.
pub struct Server {
    accept_thread: thread::JoinHandle<()>,
    address: SocketAddr,
    prefix: String,
}

impl Server {
    /// Serves `site` at `http://127.0.0.1:PORT/PREFIX`. Port 0 picks any free port. The prefix must be empty or end in
    /// a slash.
    pub fn start(site: Site, port: u16, prefix: &str) -> io::Result<Self> {
        let listener = TcpListener::bind(("127.0.0.1", port))?;
        let address = listener.local_addr()?;
        let server = tiny_http::Server::from_listener(listener, None).map_err(io::Error::other)?;

        let own_prefix = prefix.to_owned();
        let accept_thread = thread::spawn(move || {
            for request in server.incoming_requests() {
                let site = site.clone();
                let prefix = own_prefix.clone();
                // A slow download must not delay others. Ignore errors: browsers often close connections early.
                thread::spawn(move || _ = respond(request, &site, &prefix));
            }
        });

        Ok(Server { accept_thread, address, prefix: prefix.to_owned() })
    }

    /// Returns the site's root URL.
    pub fn url(&self) -> String {
        format!("http://{}/{}", self.address, self.prefix)
    }

    /// Blocks until the process exits.
    pub fn wait(self) {
        let _ = self.accept_thread.join();
    }
}

/// A response body with its metadata.
struct Resource {
    mime_type: Mime,
    /// The body's `Content-Encoding`, if it is compressed.
    encoding: Option<&'static str>,
    body: Cow<'static, [u8]>,
}

impl Site {
    /// Looks up a path, preferring a compressed form that the browser accepts. A folder resolves to its `index.html`.
    fn find_resource(&self, path: &Path, request: &Request) -> io::Result<Option<Resource>> {
        match self {
            Site::Folder(folder) => {
                let file = folder.join(path);
                let file = if file.is_dir() { file.join(INDEX_FILE) } else { file };
                if !file.is_file() {
                    return Ok(None);
                }

                let encoded = [("br", "br"), ("gzip", "gz")]
                    .into_iter()
                    .filter(|(encoding, _)| accepts_encoding(request, encoding))
                    .map(|(encoding, extension)| {
                        (encoding, PathBuf::from(format!("{}.{extension}", file.display())))
                    })
                    .find(|(_, path)| path.is_file());

                let body = fs::read(encoded.as_ref().map_or(&file, |(_, path)| path))?.into();
                let encoding = encoded.map(|(encoding, _)| encoding);
                Ok(Some(Resource { mime_type: mime_type(&file), encoding, body }))
            }
            Site::Files(files) => {
                let name = |path: &Path| {
                    let parts: Vec<_> = path.iter().map(|part| part.to_string_lossy()).collect();
                    parts.join("/")
                };
                let found =
                    [name(path), name(&path.join(INDEX_FILE))].into_iter().find_map(|name| {
                        files.binary_search_by_key(&&*name, |(own, _)| own).ok().map(|at| files[at])
                    });

                Ok(found.map(|(name, body)| Resource {
                    mime_type: mime_type(Path::new(name)),
                    encoding: None,
                    body: body.into(),
                }))
            }
        }
    }
}

fn accepts_encoding(request: &Request, encoding: &str) -> bool {
    let headers = request.headers().iter().filter(|it| it.field.equiv("Accept-Encoding"));
    headers.flat_map(|it| it.value.as_str().split([',', ';'])).any(|name| name.trim() == encoding)
}

fn mime_type(file: &Path) -> Mime {
    mime_guess::from_path(file).first_or_octet_stream()
}

fn respond(request: Request, site: &Site, prefix: &str) -> io::Result<()> {
    let path = site_path(request.url(), prefix);
    let found = path.map(|path| site.find_resource(&path, &request)).transpose()?.flatten();
    let status = if found.is_some() { 200 } else { 404 };
    let missing =
        Resource { mime_type: mime::TEXT_PLAIN, encoding: None, body: b"not found".into() };
    let Resource { mime_type, encoding, body } = found.unwrap_or(missing);

    let charset = if mime_type.type_() == mime::TEXT { "; charset=utf-8" } else { "" };
    let content_type = format!("{mime_type}{charset}");
    let headers = [
        ("Content-Type", content_type.as_str()),
        ("Content-Security-Policy", POLICY),
        ("X-Content-Type-Options", "nosniff"),
        ("Access-Control-Allow-Origin", "*"),
        ("Cache-Control", "no-cache"),
        ("Vary", "Accept-Encoding"),
    ];
    let headers = headers.into_iter().chain(encoding.map(|name| ("Content-Encoding", name)));
    let headers =
        headers.map(|(name, value)| Header::from_bytes(name, value).expect("it is ASCII"));

    // A chunked response has no length, so the browser could not show its progress.
    let response = Response::new(status.into(), headers.collect(), &*body, Some(body.len()), None);
    request.respond(response.with_chunked_threshold(usize::MAX))
}

/// Returns the site-relative path of a URL, or `None` if it points outside the site.
fn site_path(url: &str, prefix: &str) -> Option<PathBuf> {
    let path = url.split(['?', '#']).next()?.strip_prefix('/')?.strip_prefix(prefix)?;
    let path = Path::new(path);
    path.components().all(|part| matches!(part, Component::Normal(_))).then(|| path.to_owned())
}

#[cfg(test)]
mod tests {
    use std::io::Write;
    use std::net::TcpStream;

    use super::*;

    #[test]
    fn paths_outside_the_site_are_rejected() {
        assert_eq!(site_path("/page.js?v=1", ""), Some("page.js".into()));
        assert_eq!(site_path("/sub/a/b.css", "sub/"), Some("a/b.css".into()));
        assert_eq!(site_path("/sub/", "sub/"), Some("".into()));
        assert_eq!(site_path("/page.js", "sub/"), None);
        assert_eq!(site_path("/../Cargo.toml", ""), None);
        assert_eq!(site_path("//etc/passwd", ""), None);
    }

    /// Requests a path, and returns the status line and the body.
    fn http_get(server: &Server, path: &str) -> (String, String) {
        let mut connection = TcpStream::connect(server.address).unwrap();
        write!(connection, "GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            .unwrap();
        let response = io::read_to_string(connection).unwrap();
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        (head.lines().next().unwrap().to_owned(), body.to_owned())
    }

    #[test]
    fn idle_connections_do_not_block_a_request() {
        let server = Server::start(Site::Files(&[("index.html", b"front")]), 0, "").unwrap();
        let _idle: Vec<_> = (0..64).map(|_| TcpStream::connect(server.address).unwrap()).collect();
        assert_eq!(http_get(&server, "/").1, "front");
    }

    #[test]
    fn embedded_files_are_served_like_a_folder() {
        let files: Files =
            &[("index.html", b"front"), ("lab/raft/index.html", b"raft"), ("sw.js", b"worker")];
        let server = Server::start(Site::Files(files), 0, "").unwrap();
        let found = ["/", "/?again=1", "/lab/raft/", "/lab/raft/index.html", "/sw.js"];
        let bodies = found.map(|address| http_get(&server, address).1);
        assert_eq!(bodies, ["front", "front", "raft", "raft", "worker"]);
        for missing in ["/lab/", "/sw", "/../sw.js"] {
            assert_eq!(http_get(&server, missing).0, "HTTP/1.1 404 Not Found", "{missing}");
        }
    }
}
