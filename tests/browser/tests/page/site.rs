//! Modifiable copies of the built site, and a proxy that simulates network outages.

use browser::Page;
use std::fs;
use std::io::{self, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

/// A proxy between the browser and the host. A test can disconnect the proxy to simulate a network outage.
pub struct Proxy {
    is_up: Arc<AtomicBool>,
    /// The host and port to which new connections go. Without one, they get no answer.
    host: Arc<Mutex<Option<String>>>,
    /// All connections so far, including idle ones that the browser opened in advance.
    connections: Arc<Mutex<Vec<TcpStream>>>,
    /// The page's URL through the proxy.
    pub url: String,
}

impl Proxy {
    pub fn start(address: &str) -> Proxy {
        let rest = address.strip_prefix("http://").expect("the value is a URL");
        let (host, path) = rest.split_once('/').expect("it has a path");
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port can be opened");
        let own = listener.local_addr().expect("it has an address");
        let up = Arc::new(AtomicBool::new(true));
        let open = Arc::new(Mutex::new(Vec::new()));
        let host = Arc::new(Mutex::new(Some(host.to_owned())));
        let is_up = up.clone();
        let opened = open.clone();

        let target = host.clone();
        thread::spawn(move || {
            for browser in listener.incoming().flatten() {
                if is_up.load(Ordering::SeqCst) {
                    if let Some(host) = &*target.lock().expect("the lock is not poisoned") {
                        let server = TcpStream::connect(host).expect("the host is there");
                        spawn_forwarder(&browser, &server);
                        spawn_forwarder(&server, &browser);
                    }
                    opened.lock().expect("the lock is not poisoned").push(browser);
                }
            }
        });

        Proxy { is_up: up, host, connections: open, url: format!("http://{own}/{path}") }
    }

    pub fn disconnect(&self) {
        self.is_up.store(false, Ordering::SeqCst);
        for stream in self.connections.lock().expect("the lock is not poisoned").drain(..) {
            // The connection may already be closed.
            let _ = stream.shutdown(Shutdown::Both);
        }
    }

    /// Accepts connections from now on, and never answers them.
    pub fn stall(&self) {
        self.replace_host(None);
    }

    /// Gives the proxy's address to the server with this URL.
    pub fn switch_to(&self, url: &str) {
        self.replace_host(url.split('/').nth(2).map(String::from));
    }

    fn replace_host(&self, host: Option<String>) {
        self.disconnect();
        *self.host.lock().expect("the lock is not poisoned") = host;
        self.reconnect();
    }

    pub fn reconnect(&self) {
        self.is_up.store(true, Ordering::SeqCst);
    }
}

/// Copies bytes from one stream to the other, in a background thread.
fn spawn_forwarder(from: &TcpStream, to: &TcpStream) {
    let both = [from, to].map(|stream| stream.try_clone().expect("a stream can be shared"));
    thread::spawn(move || {
        let [mut from, mut to] = both;
        // Errors only mean that one side has disconnected.
        let _ = io::copy(&mut from, &mut to);
        let _ = to.flush();
        let _ = to.shutdown(Shutdown::Write);
    });
}

/// Opens a URL as a new visit and waits until the page has loaded.
pub fn open_new_visit(page: &Page, url: &str) {
    page.goto_url("about:blank");
    page.goto_url(url);
    page.wait_until("the program to start", "!document.querySelector('#loading, .later')");
}

/// Waits until the open page's build is the one that opens offline, and has these files.
pub fn wait_until_cached(page: &Page, files: &[&str]) {
    page.wait_until("the page is kept", &format!("((async () => {{ const script = document.querySelector('script[src]');
            const [index, ...files] = await Promise.all(['index.html', ...{files:?}.map((it) => new URL(it, script.src))].map((it) => caches.match(it)));
            self.kept = (await index?.text())?.includes(script.getAttribute('src')) && files.every(Boolean);
        }})(), self.kept && navigator.serviceWorker.controller)"));
}

/// Copies the built site into a folder with this name.
pub fn copy_site(name: &str) -> PathBuf {
    let to = browser::repo_root().join("target/browser").join(name);
    // The folder exists only if the test has run before.
    let _ = fs::remove_dir_all(&to);
    copy_folder(browser::dist_dir(), &to);
    to
}

fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder can be made");
    for entry in fs::read_dir(from).expect("it can be read").flatten() {
        let from = entry.path();
        let to = to.join(entry.file_name());
        if from.is_dir() {
            copy_folder(&from, &to);
        } else if !matches!(from.extension().and_then(|end| end.to_str()), Some("br" | "gz")) {
            fs::copy(&from, &to).expect("a file can be copied");
        }
    }
}

/// Replaces every occurrence of a text in a file.
pub fn replace_in_file(file: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(file).expect("it can be read");
    assert!(text.contains(from), "{} has no {from}", file.display());
    fs::write(file, text.replace(from, to)).expect("it can be written");
}

/// The program's folder in the second build.
pub const SECOND_BUILD_DIR: &str = "program/second/";

/// Turns the site into a second build, and removes the first one's program folder, as some hosts do.
pub fn make_second_build(site: &Path) {
    let programs = fs::read_dir(site.join("program")).expect("the program has a folder");
    let first = programs.flatten().next().expect("it has one for this build");
    let name = format!("program/{}/", first.file_name().to_string_lossy());
    for file in [site.join("index.html"), first.path().join("files.json")] {
        replace_in_file(&file, &name, SECOND_BUILD_DIR);
    }
    fs::rename(first.path(), site.join(SECOND_BUILD_DIR)).expect("the folder can be renamed");
}
