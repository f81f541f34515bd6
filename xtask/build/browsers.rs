//! Locates the browsers and their drivers.
//!
//! `cargo xtask test` and the browser tests share this module, so that both use the same programs.

use std::path::PathBuf;

/// Finds Chromium or Chrome. `CHROMIUM` overrides the search.
pub fn find_chromium() -> Option<PathBuf> {
    find_program(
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

/// Finds Chromium's headless shell, unless `CHROMIUM` names a browser. The shell has the same engine without the browser's
/// own user interface, so it starts and opens pages much faster.
pub fn find_headless_shell() -> Option<PathBuf> {
    find_program("CHROMIUM", &["chromium-headless-shell", "chrome-headless-shell"])
}

/// Finds Chromium's driver. `CHROMEDRIVER` overrides the search.
pub fn find_chromedriver() -> Option<PathBuf> {
    find_program(
        "CHROMEDRIVER",
        &[
            "chromedriver",
            "chromium.chromedriver",
            "/usr/lib/chromium/chromedriver",
            "/usr/lib64/chromium-browser/chromedriver",
        ],
    )
}

/// Finds Firefox. `FIREFOX` overrides the search.
pub fn find_firefox() -> Option<PathBuf> {
    find_program(
        "FIREFOX",
        &[
            "firefox-esr",
            "firefox",
            "/Applications/Firefox.app/Contents/MacOS/firefox",
            r"C:\Program Files\Mozilla Firefox\firefox.exe",
        ],
    )
}

/// Finds Firefox's driver, in `PATH` or where `cargo xtask test` installed it. `GECKODRIVER` overrides the search.
pub fn find_geckodriver() -> Option<PathBuf> {
    let own = crate::shell::target_dir().join(TOOLS_DIR).join("bin/geckodriver");
    find_program("GECKODRIVER", &["geckodriver", "firefox.geckodriver", &own.to_string_lossy()])
}

/// Finds WebKitGTK's driver. `WEBKITDRIVER` overrides the search.
pub fn find_webkit_driver() -> Option<PathBuf> {
    find_program("WEBKITDRIVER", &["WebKitWebDriver"])
}

/// Finds the display server for WebKit, which has no headless mode. `XVFB` overrides the search.
pub fn find_xvfb() -> Option<PathBuf> {
    find_program("XVFB", &["Xvfb"])
}

/// The subfolder of the target folder for tools that are built from source.
pub const TOOLS_DIR: &str = "tools";

/// Returns the path in the environment variable `variable`. If that variable is not set, returns the first of `names`
/// that exists. Relative names are looked up in `PATH`.
pub(crate) fn find_program(variable: &str, names: &[&str]) -> Option<PathBuf> {
    if let Some(named) = std::env::var_os(variable) {
        return Some(named.into());
    }

    let path = std::env::var_os("PATH").unwrap_or_default();
    names
        .iter()
        .flat_map(|name| std::env::split_paths(&path).map(move |folder| folder.join(name)))
        .flat_map(|program| {
            // Append the suffix instead of replacing the extension, which would turn `firefox.geckodriver` into
            // `firefox`.
            let mut full = program.clone().into_os_string();
            full.push(std::env::consts::EXE_SUFFIX);
            [full.into(), program]
        })
        .find(|program| program.is_file())
}
