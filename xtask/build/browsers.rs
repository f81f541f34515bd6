//! Where the browsers and their drivers are.
//!
//! `cargo xtask test` and the browser tests share this module, so that what the one finds the other uses.

use std::path::PathBuf;

/// The browser: `CHROMIUM` when set, else the first of its usual names that is there.
pub fn chromium() -> Option<PathBuf> {
    find(
        "CHROMIUM",
        &[
            "chromium",
            "chromium-browser",
            "google-chrome",
            "google-chrome-stable",
            "chrome",
            "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
            "/Applications/Chromium.app/Contents/MacOS/Chromium",
            r"C:\Program Files\Google\Chrome\Application\chrome.exe",
        ],
    )
}

/// Its driver: `CHROMEDRIVER` when set, else the first of its usual names that is there.
pub fn chromedriver() -> Option<PathBuf> {
    find(
        "CHROMEDRIVER",
        &[
            "chromedriver",
            "chromium.chromedriver",
            "/usr/lib/chromium/chromedriver",
            "/usr/lib64/chromium-browser/chromedriver",
        ],
    )
}

/// The other browser: `FIREFOX` when set, else the first of its usual names that is there.
pub fn firefox() -> Option<PathBuf> {
    find(
        "FIREFOX",
        &[
            "firefox-esr",
            "firefox",
            "/Applications/Firefox.app/Contents/MacOS/firefox",
            r"C:\Program Files\Mozilla Firefox\firefox.exe",
        ],
    )
}

/// Its driver: `GECKODRIVER` when set, else the first that is there: in `PATH`, or where
/// `cargo xtask test` has put it.
pub fn geckodriver() -> Option<PathBuf> {
    let own = crate::shell::target().join(TOOLS).join("bin/geckodriver");
    find("GECKODRIVER", &["geckodriver", "firefox.geckodriver", &own.to_string_lossy()])
}

/// WebKitGTK's driver: `WEBKITDRIVER` when set.
pub fn webkit_driver() -> Option<PathBuf> {
    find("WEBKITDRIVER", &["WebKitWebDriver"])
}

/// The display server for WebKit, which has no headless mode: `XVFB` when set.
pub fn xvfb() -> Option<PathBuf> {
    find("XVFB", &["Xvfb"])
}

/// The folder, in the target folder, for tools that no package manager has.
pub const TOOLS: &str = "tools";

/// A name that is a path of its own stands as it is; others are looked up in `PATH`.
fn find(variable: &str, names: &[&str]) -> Option<PathBuf> {
    if let Some(named) = std::env::var_os(variable) {
        return Some(named.into());
    }
    let path = std::env::var_os("PATH").unwrap_or_default();
    names
        .iter()
        .flat_map(|name| std::env::split_paths(&path).map(move |folder| folder.join(name)))
        .flat_map(|program| {
            // Added, not put in the place of another: `firefox.geckodriver` is no `firefox`.
            let mut full = program.clone().into_os_string();
            full.push(std::env::consts::EXE_SUFFIX);
            [full.into(), program]
        })
        .find(|program| program.is_file())
}
