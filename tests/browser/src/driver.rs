//! Starts a WebDriver server and its browser.

use fantoccini::wd::Capabilities;
use fantoccini::{Client, ClientBuilder};
use faultline_build::browsers;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

/// The browser in which a test runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    /// Chromium or Chrome, the default. Only this browser supports DevTools commands.
    Chromium,
    /// Chromium with the CSS `zoom` of its versions before 128, and of Safari before 26.4.
    ChromiumWithOldZoom,
    /// Firefox. It has no DevTools commands (`Page::send_cdp_command` and its callers), and reports console errors from scripts but
    /// not from the network.
    Firefox,
    /// WebKitGTK, as a substitute for Safari. It has no DevTools commands, the harness does not read its console, and
    /// storage is always allowed.
    WebKit,
}

impl Browser {
    pub(crate) fn is_chromium(self) -> bool {
        matches!(self, Browser::Chromium | Browser::ChromiumWithOldZoom)
    }
}

/// A name that Chromium resolves to this computer. The page takes it for a website, and so gives out its address.
pub(crate) const WEBSITE_HOST: &str = "faultline.test";

/// Whether pages may store data in cookies, `localStorage` and databases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoragePolicy {
    /// Pages may store data as usual.
    Allowed,
    /// All cookies and site data are blocked.
    Blocked,
}

/// The reason why the lock on the browser's output is never poisoned.
const NOT_POISONED: &str = "nobody panics while it prints";

/// Maximum number of attempts to start a driver or a browser. A port conflict or a slow machine can make an attempt
/// fail.
const MAX_START_ATTEMPTS: usize = 5;

/// A running WebDriver server. It is stopped when dropped.
pub struct Driver {
    browser: Browser,
    process: Child,
    /// The display server that WebKit draws on.
    display_server: Option<Child>,
    port: u16,
    /// The browser's output since the last read. For Firefox, this output includes the console messages.
    output_lines: Arc<Mutex<Vec<String>>>,
}

impl Driver {
    /// Starts the driver on a free port and waits until it listens.
    ///
    /// Chromium's driver binds an IPv4 port and then the IPv6 port with the same number. If another program has taken
    /// the IPv6 port, the driver exits, and this function starts the driver again.
    pub fn start(browser: Browser) -> Self {
        let mut printed = Vec::new();
        for _ in 0..MAX_START_ATTEMPTS {
            match Self::try_start(browser) {
                Ok(driver) => return driver,
                Err(last) => printed = last,
            }
        }

        panic!(
            "the driver ended {MAX_START_ATTEMPTS} times before it listened. Its output:\n{}",
            printed.join("\n")
        )
    }

    /// Makes one attempt to start the driver. If the driver exits before it listens, returns the driver's output as the
    /// error.
    fn try_start(browser: Browser) -> Result<Self, Vec<String>> {
        let (program, arguments): (_, &[&str]) = match browser {
            Browser::Chromium | Browser::ChromiumWithOldZoom => {
                (browsers::find_chromedriver(), &["--port=0"])
            }
            Browser::Firefox => (browsers::find_geckodriver(), &["--port=0", "--websocket-port=0"]),
            Browser::WebKit => return Self::try_start_webkit(),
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
        let printed = Arc::new(Mutex::new(Vec::new()));
        let out = process.stdout.take();
        let err = process.stderr.take();
        spawn_output_reader(out.expect("its output is piped"), found.clone(), printed.clone());
        spawn_output_reader(err.expect("its errors are piped"), found, printed.clone());

        let port = port.recv();
        let driver = Self {
            browser,
            process,
            display_server: None,
            port: port.unwrap_or_default(),
            output_lines: printed,
        };

        if port.is_err() {
            return Err(std::mem::take(&mut *driver.output_lines.lock().expect(NOT_POISONED)));
        }
        Ok(driver)
    }

    /// Like [`Driver::try_start`], for WebKit's driver, which neither picks a port nor reports when it listens.
    fn try_start_webkit() -> Result<Self, Vec<String>> {
        let program = |found: Option<_>| {
            Command::new::<std::path::PathBuf>(
                found.expect("`cargo xtask test --full` installs it"),
            )
        };

        let mut display = program(browsers::find_xvfb())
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
        let process = program(browsers::find_webkit_driver())
            .arg(format!("--port={port}"))
            .env("DISPLAY", format!(":{}", number.trim()))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("WebKitWebDriver starts");

        let mut driver = Self {
            browser: Browser::WebKit,
            process,
            display_server: Some(display),
            port,
            output_lines: Arc::default(),
        };

        while TcpStream::connect(("127.0.0.1", port)).is_err() {
            if let Ok(Some(status)) = driver.process.try_wait() {
                return Err(vec![status.to_string()]);
            }
            thread::yield_now();
        }
        Ok(driver)
    }

    /// Starts a browser with an empty profile. Retries on failure, because a driver gives up on a browser that takes a
    /// minute to start, as can happen on a slow disk.
    pub async fn start_browser(&self, storage: StoragePolicy) -> Client {
        let wanted = match self.browser {
            Browser::Chromium => chromium_capabilities(storage, &[]),
            Browser::ChromiumWithOldZoom => chromium_capabilities(
                storage,
                &["--disable-blink-features=StandardizedBrowserZoom"],
            ),
            Browser::Firefox => firefox_capabilities(storage),
            Browser::WebKit => json!({}),
        };

        let wanted: Capabilities = wanted.as_object().expect("this is an object").clone();
        let address = format!("http://127.0.0.1:{}", self.port);
        let mut errors = Vec::new();
        while errors.len() < MAX_START_ATTEMPTS {
            let mut builder = ClientBuilder::new(HttpConnector::new());
            match builder.capabilities(wanted.clone()).connect(&address).await {
                Ok(client) => return client,
                Err(error) => errors.push(error.to_string()),
            }
        }

        panic!("the browser could not be started:\n{}", errors.join("\n"))
    }

    /// Returns the errors on Firefox's console since the last call. Firefox's internal errors are excluded: they come
    /// from `chrome:` and `resource:` URLs, or from its remote settings loader.
    pub fn take_console_errors(&self) -> Vec<String> {
        let printed = std::mem::take(&mut *self.output_lines.lock().expect(NOT_POISONED));
        let is_error = |line: &String| {
            let begins = ["console.error:", "JavaScript error:", "Content-Security-Policy:"];
            let own = ["chrome://", "resource://", "moz-extension:", "RSLoader:"];
            begins.iter().any(|begin| line.starts_with(begin))
                && !own.iter().any(|own| line.contains(own))
        };
        printed.into_iter().filter(is_error).collect()
    }
}

/// Reads the output of the driver and its browser, to find the port and collect the console messages. The process would
/// block if its output were not read.
fn spawn_output_reader(
    output: impl Read + Send + 'static,
    port_sender: mpsc::Sender<u16>,
    printed: Arc<Mutex<Vec<String>>>,
) {
    thread::spawn(move || {
        for line in BufReader::new(output).lines().map_while(Result::ok) {
            let after = ["started successfully on port ", "Listening on 127.0.0.1:"];
            let port = after
                .iter()
                .find_map(|before| line.split_once(before))
                .and_then(|(_, port)| port.trim_end_matches('.').parse().ok());

            if let Some(port) = port {
                // Ignore a send error: if the port is printed a second time, the receiver has already been dropped.
                let _ = port_sender.send(port);
            }
            printed.lock().expect(NOT_POISONED).push(line);
        }
    });
}

fn is_headless() -> bool {
    std::env::var_os("FAULTLINE_HEADED").is_none()
}

/// Returns whether a browser is one of Ubuntu's snaps. Its driver cannot start the launcher, and finds the browser itself.
fn is_snap(browser: &Path, driver: Option<PathBuf>) -> bool {
    browser.starts_with("/snap") || driver.is_some_and(|driver| driver.starts_with("/snap"))
}

fn chromium_capabilities(storage: StoragePolicy, more_arguments: &[&str]) -> Value {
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
        // Chromium exits when this pipe is closed, so stopping the driver also stops a browser that does not respond.
        "--remote-debugging-pipe",
        // With reduced motion, labs open paused, so a test starts at a known time. Tests of motion emulate
        // `no-preference`.
        "--force-prefers-reduced-motion",
        // Using fewer processes saves a seventh of a test's CPU time.
        "--in-process-gpu",
        "--enable-features=NetworkServiceInProcess2",
        "--window-size=1280,900",
        "--no-proxy-server",
    ];
    let resolver_rule = format!("--host-resolver-rules=MAP {WEBSITE_HOST} 127.0.0.1");
    arguments.push(&resolver_rule);
    arguments.extend(more_arguments);

    if is_headless() {
        arguments.push("--headless=new");
    }

    let mut options = json!({ "args": arguments });
    // The shell has no window, and no preferences with which to block storage.
    let shell = if is_headless() && storage == StoragePolicy::Allowed {
        browsers::find_headless_shell()
    } else {
        None
    };

    if let Some(program) = shell.or_else(browsers::find_chromium)
        && !is_snap(&program, browsers::find_chromedriver())
    {
        options["binary"] = json!(program);
    }

    if storage == StoragePolicy::Blocked {
        options["prefs"] = json!({ "profile.default_content_setting_values.cookies": 2 });
    }

    json!({
        "browserName": "chrome",
        "goog:chromeOptions": options,
        "goog:loggingPrefs": { "browser": "ALL" },
    })
}

fn firefox_capabilities(storage: StoragePolicy) -> Value {
    let arguments: &[&str] = if is_headless() { &["--headless"] } else { &[] };
    let mut preferences = json!({
        "devtools.console.stdout.content": true,
        "devtools.console.stdout.chrome": false,
        "browser.dom.window.dump.enabled": true,
        "ui.prefersReducedMotion": 1,
    });

    if storage == StoragePolicy::Blocked {
        preferences["network.cookie.cookieBehavior"] = json!(2);
    }

    let mut options = json!({ "args": arguments, "prefs": preferences });
    if let Some(program) = browsers::find_firefox()
        && !is_snap(&program, browsers::find_geckodriver())
    {
        options["binary"] = json!(program);
    }
    json!({ "browserName": "firefox", "moz:firefoxOptions": options })
}

impl Drop for Driver {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
        if let Some(display) = &mut self.display_server {
            let _ = display.kill().and_then(|()| display.wait());
        }
    }
}
