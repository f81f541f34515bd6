//! Drives the built page in a headless browser, as a user would.
//!
//! ```no_run
//! use browser::Page;
//!
//! let page = Page::open("#/lab/raft");   // builds and serves the page, and opens it in a browser
//! page.click("Kill n3");             // finds the control by its accessible name
//! page.wait_for_text("n3 crashed");  // polls until a deadline, without sleeping
//! page.press_key("Shift+Tab");
//! assert!(page.has_control("Restart n3"));
//! ```
//!
//! Tests can rely on the following:
//!
//! - **No manual setup is needed.** `cargo xtask test` builds the page and passes its folder in
//!   `FAULTLINE_DIST`. Without that variable, the first test of a process runs `cargo xtask build`.
//! - **The release build is tested**: compressed, under a subpath (`/a/path/`), with the content
//!   security policy [`POLICY`], and served by the same code as `cargo xtask serve`.
//! - **The default browser is Chromium.** [`Page::blank_in`] starts a different browser.
//! - **Each [`Page`] has its own browser**, with no state from earlier tests except cached files.
//! - **Controls are found by role and name in the accessibility tree**, so a control without an
//!   accessible name cannot be tested.
//! - **A console error fails the test**, unless the test calls [`Page::console_errors`].
//! - **A failing test saves a screenshot** in `target/browser/`.
//!
//! Because this library is for tests, it panics with a description on any failure.

mod axe;
mod controls;
mod driver;
pub mod frame_timing;
mod keys;
mod lab;
pub mod loading;
mod page;
mod pool;

pub use controls::Control;
pub use driver::{Browser, StoragePolicy};
pub use faultline_server::POLICY;
pub use page::Page;
pub use pool::BrowserInstance;

use faultline_server::{Server, Site};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

/// Returns the root of the repository.
pub fn repo_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .canonicalize()
        .expect("the repository has a root")
}

/// Returns the `file:` URL of an absolute path, on any system.
pub fn file_url(path: &Path) -> String {
    url::Url::from_file_path(path).expect("the path is absolute").into()
}

/// Returns the folder of the built page. Builds the page first, unless `FAULTLINE_DIST` is set.
pub fn dist_dir() -> &'static Path {
    static DIST: OnceLock<PathBuf> = OnceLock::new();
    DIST.get_or_init(|| match std::env::var_os("FAULTLINE_DIST") {
        Some(folder) => repo_root().join(folder),
        None => {
            let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
            let built =
                Command::new(cargo).args(["xtask", "build"]).current_dir(repo_root()).status();
            assert!(built.is_ok_and(|status| status.success()), "`cargo xtask build` failed");
            repo_root().join("dist")
        }
    })
}

/// Returns the URL at which this process serves the page.
pub fn base_url() -> String {
    static BASE_URL: OnceLock<String> = OnceLock::new();
    BASE_URL.get_or_init(|| serve(dist_dir())).clone()
}

/// Serves a folder on its own origin until the process exits, and returns its URL.
pub fn serve(folder: &Path) -> String {
    Server::start(Site::Folder(folder.to_owned()), 0, "a/path/")
        .expect("a free port can be opened")
        .url()
}
