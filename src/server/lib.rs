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
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::thread;
use std::time::Duration;

/// The Content Security Policy under which the page must work: no inline code or styles, no other origins and no
/// `eval`. WebAssembly may be compiled.
pub const POLICY: &str = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'";

/// Read timeout for a connection.
const READ_TIMEOUT: Duration = Duration::from_secs(30);

/// The file served for a folder.
const INDEX_FILE: &str = "index.html";

/// Maximum size of a request's line and headers, in bytes.
const REQUEST_HEAD_BYTES_MAX: u64 = 64 * 1024;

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
///
/// Each connection gets its own thread and one response. There is no thread pool, because idle connections that a
/// browser keeps open could occupy the whole pool and block other requests.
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
        let own_prefix = prefix.to_owned();
        let accept_thread = thread::spawn(move || {
            for connection in listener.incoming().flatten() {
                let site = site.clone();
                let prefix = own_prefix.clone();
                thread::spawn(move || {
                    // Ignore errors: browsers often close connections early.
                    let _ = handle_connection(&connection, &site, &prefix);
                });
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

/// The parts of an HTTP request that a static server needs.
struct Request {
    method: String,
    url: String,
    /// The value of `Accept-Encoding`.
    accept_encoding: String,
}

impl Request {
    /// Reads the request line and headers. Returns `None` if they are malformed or incomplete.
    fn read(connection: &TcpStream) -> io::Result<Option<Request>> {
        connection.set_read_timeout(Some(READ_TIMEOUT))?;
        let mut lines = BufReader::new(connection.take(REQUEST_HEAD_BYTES_MAX)).lines();
        let Some(first) = lines.next().transpose()? else { return Ok(None) };

        let mut words = first.split(' ').map(str::to_owned);
        let (Some(method), Some(url)) = (words.next(), words.next()) else { return Ok(None) };

        let mut encodings = String::new();
        for line in lines {
            let line = line?;
            if line.is_empty() {
                return Ok(Some(Request { method, url, accept_encoding: encodings }));
            }
            if let Some((name, value)) = line.split_once(':')
                && name.eq_ignore_ascii_case("accept-encoding")
            {
                encodings = value.to_owned();
            }
        }
        Ok(None)
    }

    fn accepts_encoding(&self, encoding: &str) -> bool {
        let name = |word: &str| word.split(';').next().unwrap_or_default().trim() == encoding;
        self.accept_encoding.split(',').any(name)
    }
}

/// A response body with its metadata.
struct Resource {
    mime_type: &'static str,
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
                    .filter(|(encoding, _)| request.accepts_encoding(encoding))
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

fn handle_connection(connection: &TcpStream, site: &Site, prefix: &str) -> io::Result<()> {
    let Some(request) = Request::read(connection)? else { return Ok(()) };
    let path = site_path(&request.url, prefix);
    let found = path.map(|path| site.find_resource(&path, &request)).transpose()?.flatten();
    let missing =
        || Resource { mime_type: "text/plain", encoding: None, body: b"not found".into() };
    match found {
        Some(found) => write_response(connection, &request, "200 OK", &found),
        None => write_response(connection, &request, "404 Not Found", &missing()),
    }
}

fn write_response(
    mut connection: &TcpStream,
    request: &Request,
    status: &str,
    Resource { mime_type: mime, encoding, body }: &Resource,
) -> io::Result<()> {
    let length = body.len();
    let encoding = encoding.map_or(String::new(), |name| format!("Content-Encoding: {name}\r\n"));
    let head = format!(
        "HTTP/1.1 {status}\r\n\
         Content-Type: {mime}\r\n\
         Content-Length: {length}\r\n\
         {encoding}\
         Content-Security-Policy: {POLICY}\r\n\
         X-Content-Type-Options: nosniff\r\n\
         Access-Control-Allow-Origin: *\r\n\
         Cache-Control: no-cache\r\n\
         Vary: Accept-Encoding\r\n\
         Connection: close\r\n\r\n"
    );

    connection.write_all(head.as_bytes())?;
    if request.method != "HEAD" {
        connection.write_all(body)?;
    }
    connection.flush()
}

/// Returns the site-relative path of a URL, or `None` if it points outside the site.
fn site_path(url: &str, prefix: &str) -> Option<PathBuf> {
    let path = url.split(['?', '#']).next()?.strip_prefix('/')?.strip_prefix(prefix)?;
    let path = Path::new(path);
    path.components().all(|part| matches!(part, Component::Normal(_))).then(|| path.to_owned())
}

fn mime_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("json") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("woff2") => "font/woff2",
        Some("txt") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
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
        write!(connection, "GET {path} HTTP/1.1\r\nAccept-Encoding: gzip\r\n\r\n").unwrap();
        let response = io::read_to_string(connection).unwrap();
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        (head.lines().next().unwrap().to_owned(), body.to_owned())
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
