//! A pool of running browsers. Browsers are reused, because many tests take less time than starting a browser.

use crate::driver::{Browser, Driver, StoragePolicy};
use fantoccini::Client;
use fantoccini::error::CmdError;
use fantoccini::wd::WebDriverCompatibleCommand;
use http::Method;
use serde_json::{Value, json};
use std::ptr;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::runtime::{Builder, Runtime};
use tokio::time;

/// How long resetting or closing a browser may take. Chromium occasionally stops responding, and its driver would wait ten
/// minutes for each command.
const CLEANUP_TIMEOUT: Duration = Duration::from_secs(15);

/// A browser with its driver and client. It is closed when dropped.
pub struct BrowserInstance {
    /// The WebDriver client.
    pub client: Client,
    /// The runtime on which the client's commands are executed.
    pub runtime: Runtime,
    /// Declared last, so that the driver stops after the browser has been closed.
    pub driver: Driver,
}

/// A browser in the pool.
struct PoolEntry {
    instance: Arc<BrowserInstance>,
    is_free: bool,
}

static POOL: Mutex<Vec<PoolEntry>> = Mutex::new(Vec::new());

fn lock_pool() -> MutexGuard<'static, Vec<PoolEntry>> {
    POOL.lock().expect("the lock is not poisoned")
}

impl BrowserInstance {
    /// Returns a clean browser from the pool, or starts a new one. When done, give the browser back with
    /// [`BrowserInstance::release`].
    ///
    /// The browser has no history or stored data, except cached files. Only the default configuration is pooled,
    /// because the others are rarely used.
    pub fn acquire(browser: Browser, storage: StoragePolicy) -> Arc<Self> {
        let is_usual = (browser, storage) == (Browser::Chromium, StoragePolicy::Allowed);
        if let Some(running) = is_usual.then(Self::take_free).flatten() {
            if running.succeeds_in_time(running.reset()) {
                return running;
            }
            eprintln!("replacing a browser that could not be reset");
            running.release(false);
        }

        let runtime =
            Builder::new_current_thread().enable_all().build().expect("an async runtime starts");
        let driver = Driver::start(browser);
        let client = runtime.block_on(driver.start_browser(storage));
        let running = Arc::new(Self { client, runtime, driver });
        if is_usual {
            lock_pool().push(PoolEntry { instance: running.clone(), is_free: false });
        }
        running
    }

    fn succeeds_in_time(&self, task: impl Future<Output = Result<(), CmdError>>) -> bool {
        let result = self.runtime.block_on(async { time::timeout(CLEANUP_TIMEOUT, task).await });
        matches!(result, Ok(Ok(())))
    }

    fn take_free() -> Option<Arc<Self>> {
        let mut pool = lock_pool();
        let free = pool.iter_mut().find(|one| one.is_free)?;
        free.is_free = false;
        Some(free.instance.clone())
    }

    /// Returns the browser to the pool, or closes the browser if `is_reusable` is false. When the whole pool is idle,
    /// all browsers are closed, since nothing else would close them after the last test.
    pub fn release(&self, is_reusable: bool) {
        let mut pool = lock_pool();
        let own = pool.iter().position(|one| ptr::eq(&*one.instance, self));
        let mut ended = Vec::new();
        match own {
            Some(own) if is_reusable => pool[own].is_free = true,
            Some(own) => ended.push(pool.swap_remove(own)),
            None => {}
        }

        if pool.iter().all(|one| one.is_free) {
            ended.append(&mut pool);
        }

        // Release the lock first, so that other tests need not wait for the browsers to close.
        drop(pool);
        drop(ended);
    }

    /// Closes all windows, clears stored data, and opens an empty window.
    async fn reset(&self) -> Result<(), CmdError> {
        let client = &self.client;
        client.release_actions().await?;
        let fresh = client.new_window(true).await?.handle;
        for window in client.windows().await? {
            if window != fresh {
                client.switch_to_window(window).await?;
                client.close_window().await?;
            }
        }

        client.switch_to_window(fresh).await?;
        self.send_cdp_command("Page.bringToFront", json!({})).await?;

        let all = json!({ "origin": "*", "storageTypes": "all" });
        self.send_cdp_command("Storage.clearDataForOrigin", all).await?;
        self.send_cdp_command("Browser.setDownloadBehavior", json!({ "behavior": "default" }))
            .await?;
        self.take_console_log().await.map(drop)
    }

    /// Sends a Chrome DevTools Protocol command.
    pub async fn send_cdp_command(&self, command: &str, params: Value) -> Result<Value, CmdError> {
        let body = json!({ "cmd": command, "params": params });
        self.client.issue_cmd(SessionCommand::new("goog/cdp/execute", body)).await
    }

    /// Returns Chromium's console entries since the last call.
    pub async fn take_console_log(&self) -> Result<Value, CmdError> {
        let body = json!({ "type": "browser" });
        self.client.issue_cmd(SessionCommand::new("se/log", body)).await
    }
}

impl Drop for BrowserInstance {
    fn drop(&mut self) {
        // If closing fails, the browser has either exited already or stopped responding. An unresponsive browser exits
        // when its driver is stopped.
        self.succeeds_in_time(self.client.clone().close());
    }
}

/// A session command that WebDriver or its client library lacks. The command is sent as a GET request if it has no
/// body, and as a POST request otherwise.
#[derive(Debug)]
pub struct SessionCommand {
    pub path: String,
    pub body: Option<Value>,
}

impl SessionCommand {
    pub fn new(path: &str, body: Value) -> Self {
        Self { path: path.to_owned(), body: Some(body) }
    }
}

impl WebDriverCompatibleCommand for SessionCommand {
    fn endpoint(
        &self,
        base: &url::Url,
        session: Option<&str>,
    ) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.path))
    }

    fn method_and_body(&self, _: &url::Url) -> (Method, Option<String>) {
        let method = if self.body.is_some() { Method::POST } else { Method::GET };
        (method, self.body.as_ref().map(Value::to_string))
    }
}
