//! A browser's driver, and the browser that it starts.

use fantoccini::wd::Capabilities;
use fantoccini::{Client, ClientBuilder};
use faultline_build::browsers;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read};
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

/// Which browser a test runs in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    Chromium,
    /// It has no DevTools commands (`Page::cdp` and what uses it), and of its console's errors only what
    /// scripts cause is seen, not what the network does.
    Firefox,
    /// WebKitGTK, for Safari. It has no DevTools commands, its console is not read, and its storage is always allowed.
    WebKit,
}

/// Whether pages may keep anything: cookies, `localStorage`, databases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    Allowed,
    /// As where a reader blocks all cookies and site data.
    Blocked,
}

/// Why the lock on what a browser prints is never poisoned.
const UNBROKEN: &str = "nobody panics while it prints";

/// So often is something started that another program, or a slow machine, has kept from starting.
const ATTEMPTS: usize = 5;

/// A running driver; ends when dropped.
pub struct Driver {
    browser: Browser,
    process: Child,
    /// The display server that WebKit draws on.
    display: Option<Child>,
    port: u16,
    /// What the browser prints since it was last asked: Firefox's console is among it.
    said: Arc<Mutex<Vec<String>>>,
}

impl Driver {
    /// Starts it on a free port and waits until it listens.
    ///
    /// Chromium's driver takes a port of IPv4 and then the same one of IPv6, and ends when another program
    /// was quicker with the second: then it is started again.
    pub fn start(browser: Browser) -> Self {
        let mut said = Vec::new();
        for _ in 0..ATTEMPTS {
            match Self::started(browser) {
                Ok(driver) => return driver,
                Err(last) => said = last,
            }
        }
        panic!(
            "the driver ended {ATTEMPTS} times before it listened. It said:\n{}",
            said.join("\n")
        )
    }

    /// A driver that listens, or what one said that ended before.
    fn started(browser: Browser) -> Result<Self, Vec<String>> {
        let (program, arguments): (_, &[&str]) = match browser {
            Browser::Chromium => (browsers::chromedriver(), &["--port=0"]),
            Browser::Firefox => (browsers::geckodriver(), &["--port=0", "--websocket-port=0"]),
            Browser::WebKit => return Self::started_webkit(),
        };
        let program =
            program.unwrap_or_else(|| panic!("no driver: `cargo xtask test` installs it"));
        let mut process = Command::new(&program)
            .args(arguments)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap_or_else(|error| panic!("{} cannot be started: {error}", program.display()));
        let (found, port) = mpsc::channel();
        let said = Arc::new(Mutex::new(Vec::new()));
        let (out, err) = (process.stdout.take(), process.stderr.take());
        listen(out.expect("its output is piped"), found.clone(), said.clone());
        listen(err.expect("its errors are piped"), found, said.clone());
        let port = port.recv();
        let driver = Self { browser, process, display: None, port: port.unwrap_or_default(), said };
        if port.is_err() {
            return Err(std::mem::take(&mut *driver.said.lock().expect(UNBROKEN)));
        }
        Ok(driver)
    }

    /// Like [`Driver::started`]. This driver neither picks a port nor says when it listens.
    fn started_webkit() -> Result<Self, Vec<String>> {
        let program = |found: Option<_>| {
            Command::new::<std::path::PathBuf>(
                found.expect("`cargo xtask test --full` installs it"),
            )
        };
        let mut display = program(browsers::xvfb())
            .args(["-displayfd", "1", "-screen", "0", "1280x900x24", "-nolisten", "tcp"])
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("Xvfb starts");
        let mut number = String::new();
        BufReader::new(display.stdout.take().expect("its output is piped"))
            .read_line(&mut number)
            .expect("Xvfb names its display");
        let port = TcpListener::bind("127.0.0.1:0")
            .and_then(|it| it.local_addr())
            .expect("a port is free")
            .port();
        let process = program(browsers::webkit_driver())
            .arg(format!("--port={port}"))
            .env("DISPLAY", format!(":{}", number.trim()))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("WebKitWebDriver starts");
        let mut driver = Self {
            browser: Browser::WebKit,
            process,
            display: Some(display),
            port,
            said: Arc::default(),
        };
        while TcpStream::connect(("127.0.0.1", port)).is_err() {
            if let Ok(Some(status)) = driver.process.try_wait() {
                return Err(vec![status.to_string()]);
            }
            thread::yield_now();
        }
        Ok(driver)
    }

    /// Starts a browser with an empty profile. A driver gives a browser up that takes a minute to start, as on a
    /// machine that has to read all of it from a slow disk: then it is tried again.
    pub async fn browser(&self, storage: Storage) -> Client {
        let wanted = match self.browser {
            Browser::Chromium => chromium(storage),
            Browser::Firefox => firefox(storage),
            Browser::WebKit => json!({}),
        };
        let wanted: Capabilities = wanted.as_object().expect("this is an object").clone();
        let address = format!("http://127.0.0.1:{}", self.port);
        let mut errors = Vec::new();
        while errors.len() < ATTEMPTS {
            let mut builder = ClientBuilder::new(HttpConnector::new());
            match builder.capabilities(wanted.clone()).connect(&address).await {
                Ok(client) => return client,
                Err(error) => errors.push(error.to_string()),
            }
        }
        panic!("the browser could not be started:\n{}", errors.join("\n"))
    }

    /// The errors on Firefox's console since they were last asked for. It prints its own troubles as
    /// well: those come from `chrome:` and `resource:`, or from its loader of remote settings.
    pub fn printed_errors(&self) -> Vec<String> {
        let said = std::mem::take(&mut *self.said.lock().expect(UNBROKEN));
        let is_error = |line: &String| {
            let begins = ["console.error:", "JavaScript error:", "Content-Security-Policy:"];
            let own = ["chrome://", "resource://", "moz-extension:", "RSLoader:"];
            begins.iter().any(|begin| line.starts_with(begin))
                && !own.iter().any(|own| line.contains(own))
        };
        said.into_iter().filter(is_error).collect()
    }
}

/// Reads what the driver and its browser print: the port, and the console. A program whose output nobody
/// reads stands still.
fn listen(
    output: impl Read + Send + 'static,
    found: mpsc::Sender<u16>,
    said: Arc<Mutex<Vec<String>>>,
) {
    thread::spawn(move || {
        for line in BufReader::new(output).lines().map_while(Result::ok) {
            let after = ["started successfully on port ", "Listening on 127.0.0.1:"];
            let port = after
                .iter()
                .find_map(|before| line.split_once(before))
                .and_then(|(_, port)| port.trim_end_matches('.').parse().ok());
            if let Some(port) = port {
                // Nobody waits for it any more if it is said twice.
                let _ = found.send(port);
            }
            said.lock().expect(UNBROKEN).push(line);
        }
    });
}

fn is_headless() -> bool {
    std::env::var_os("FAULTLINE_HEADED").is_none()
}

fn chromium(storage: Storage) -> Value {
    let mut arguments = vec![
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--hide-scrollbars",
        // Labs then open paused, so a test knows the moment. A test of motion emulates `no-preference`.
        "--force-prefers-reduced-motion",
        // Fewer processes: a seventh of a test's work is saved.
        "--in-process-gpu",
        "--enable-features=NetworkServiceInProcess2",
        "--window-size=1280,900",
    ];
    if is_headless() {
        arguments.push("--headless=new");
    }
    let mut options = json!({ "args": arguments });
    if let Some(program) = browsers::chromium() {
        options["binary"] = json!(program);
    }
    if storage == Storage::Blocked {
        options["prefs"] = json!({ "profile.default_content_setting_values.cookies": 2 });
    }
    json!({
        "browserName": "chrome",
        "goog:chromeOptions": options,
        "goog:loggingPrefs": { "browser": "ALL" },
    })
}

fn firefox(storage: Storage) -> Value {
    let arguments: &[&str] = if is_headless() { &["--headless"] } else { &[] };
    let mut preferences = json!({
        "devtools.console.stdout.content": true,
        "devtools.console.stdout.chrome": false,
        "browser.dom.window.dump.enabled": true,
        "ui.prefersReducedMotion": 1,
    });
    if storage == Storage::Blocked {
        preferences["network.cookie.cookieBehavior"] = json!(2);
    }
    let mut options = json!({ "args": arguments, "prefs": preferences });
    if let Some(program) = browsers::firefox() {
        options["binary"] = json!(program);
    }
    json!({ "browserName": "firefox", "moz:firefoxOptions": options })
}

impl Drop for Driver {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.process.kill();
        let _ = self.process.wait();
        if let Some(display) = &mut self.display {
            let _ = display.kill().and_then(|()| display.wait());
        }
    }
}
