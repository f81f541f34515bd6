//! Installs missing tools, or explains how to install them.

use crate::browsers;
use crate::shell::{capture_stdout, cargo_command, run, target_dir};
use anyhow::{Context, Result, bail};
use std::path::Path;
use std::process::Command;

/// The page's compilation target.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Runs every check, and reports all that fail in one error.
pub fn ensure_all(checks: &[fn() -> Result<()>]) -> Result<()> {
    let errors = checks.iter().filter_map(|check| check().err());
    let missing: Vec<String> = errors.map(|error| format!("{error:#}")).collect();
    if !missing.is_empty() {
        bail!(missing.join("\n\n"));
    }
    Ok(())
}

/// Ensures that the wasm target is installed.
pub fn ensure_wasm_target() -> Result<()> {
    let sysroot = capture_stdout(Command::new("rustc").args(["--print", "sysroot"])).context(
        "`rustc` was not found. Install Rust from https://rustup.rs and open a new terminal",
    )?;
    if Path::new(&sysroot).join("lib/rustlib").join(WASM_TARGET).join("lib").exists() {
        return Ok(());
    }
    install_with_rustup(&["target", "add", WASM_TARGET], &format!("the Rust target {WASM_TARGET}"))
}

/// Ensures that `cargo fmt` and `cargo clippy` are installed.
pub fn ensure_lint_tools() -> Result<()> {
    for (tool, component) in [("rustfmt", "rustfmt"), ("cargo-clippy", "clippy")] {
        if capture_stdout(Command::new(tool).arg("--version")).is_none() {
            install_with_rustup(&["component", "add", component], component)?;
        }
    }
    Ok(())
}

fn install_with_rustup(args: &[&str], component: &str) -> Result<()> {
    if capture_stdout(Command::new("rustup").arg("--version")).is_none() {
        bail!(
            "{component} is missing, and so is `rustup`, which would install it.\n\
             Either install rustup from https://rustup.rs and run this again,\n\
             or install {component} with the package manager that installed Rust\n\
             (Debian: libstd-rust-dev-wasm32, rustfmt, rust-clippy; Fedora: rust-std-static-{WASM_TARGET}, rustfmt, clippy)."
        );
    }
    run(Command::new("rustup").args(args))
}

/// Ensures that Chromium and its driver are installed.
pub fn ensure_chromium() -> Result<()> {
    let missing = || browsers::find_chromium().is_none() || browsers::find_chromedriver().is_none();
    if missing() {
        apt_install(&["chromium", "chromium-driver", "fonts-dejavu-core"])
            .context(CHROMIUM_INSTALL_HELP)?;
    }

    if missing() {
        bail!(CHROMIUM_INSTALL_HELP);
    }

    if browsers::find_headless_shell().is_none()
        && let Err(error) = apt_install(&["chromium-headless-shell"])
    {
        eprintln!("The browser tests will be slower without Chromium's headless shell: {error:#}");
    }
    Ok(())
}

/// Ensures that DejaVu Sans and a font with Chinese glyphs are installed. Skips the check if `fc-list` is missing.
pub fn ensure_fonts() -> Result<()> {
    for (pattern, font, package) in [
        ("DejaVu Sans", "the font DejaVu Sans", "fonts-dejavu-core"),
        (":lang=zh-cn", "a font with Chinese glyphs", "fonts-wqy-microhei"),
    ] {
        let missing = || {
            let found = capture_stdout(Command::new("fc-list").args([pattern, "family"]));
            found.is_some_and(|families| families.is_empty())
        };
        if missing() {
            apt_install(&[package])?;
        }

        if missing() {
            bail!(
                "the browser tests need {font}.\n  Debian, Ubuntu:   sudo apt-get install -y {package}\n  \
                 Without root: copy the font's file into ~/.local/share/fonts"
            );
        }
    }
    Ok(())
}

/// Ensures that WebKit's driver and a display server for it are installed.
pub fn ensure_webkit() -> Result<()> {
    let missing = || browsers::find_webkit_driver().is_none() || browsers::find_xvfb().is_none();
    if missing() {
        apt_install(&["webkit2gtk-driver", "xvfb"]).context(WEBKIT_INSTALL_HELP)?;
    }
    if missing() {
        bail!(WEBKIT_INSTALL_HELP);
    }
    Ok(())
}

const WEBKIT_INSTALL_HELP: &str = "\
`--full` also tests in WebKit, which needs Linux with WebKitWebDriver and Xvfb.
  Debian, Ubuntu:   sudo apt-get install -y webkit2gtk-driver xvfb
If they are elsewhere, set the environment variables WEBKITDRIVER and XVFB.";

/// Ensures that Firefox is installed.
pub fn ensure_firefox() -> Result<()> {
    if browsers::find_firefox().is_none() {
        apt_install(&["firefox-esr"]).context(FIREFOX_INSTALL_HELP)?;
    }
    if browsers::find_firefox().is_none() {
        bail!(FIREFOX_INSTALL_HELP);
    }
    Ok(())
}

/// Ensures that Firefox's driver is installed. It is built from source if necessary, which takes minutes.
pub fn ensure_geckodriver() -> Result<()> {
    if browsers::find_geckodriver().is_none() {
        // Debian does not package geckodriver. It only drives tests, so use a debug build, which compiles in half the
        // time.
        run(cargo_command()
            .args(["install", "geckodriver", "--locked", "--debug", "--root"])
            .arg(target_dir().join(browsers::TOOLS_DIR))
            .env("CARGO_PROFILE_DEV_DEBUG", "false")
            .env_remove("CARGO_TARGET_DIR"))
        .context(FIREFOX_INSTALL_HELP)?;
    }

    if browsers::find_geckodriver().is_none() {
        bail!(FIREFOX_INSTALL_HELP);
    }
    Ok(())
}

/// Installs packages if running as root on a Debian-based system, and otherwise does nothing.
fn apt_install(packages: &[&str]) -> Result<()> {
    let apt = capture_stdout(Command::new("apt-get").arg("--version")).is_some();
    let root = capture_stdout(Command::new("id").arg("-u")).as_deref() == Some("0");
    if apt && root {
        run(Command::new("apt-get").arg("update"))?;
        run(Command::new("apt-get")
            .args(["install", "-y", "--no-install-recommends"])
            .args(packages)
            .env("DEBIAN_FRONTEND", "noninteractive"))?;
    }
    Ok(())
}

/// Instructions for installing Chromium manually.
const CHROMIUM_INSTALL_HELP: &str = "\
the browser tests need Chromium or Chrome, and the chromedriver of the same version.
  Debian:   sudo apt-get update && sudo apt-get install -y chromium chromium-driver chromium-headless-shell
  Ubuntu:   sudo snap install chromium   (chromedriver comes with it, as chromium.chromedriver)
  Fedora:   sudo dnf install -y chromium chromedriver
  Windows:  winget install Google.Chrome Chromium.ChromeDriver
  macOS, or without root: unpack both from https://googlechromelabs.github.io/chrome-for-testing/
If they are not on PATH, set the environment variables CHROMIUM and CHROMEDRIVER.";

/// Instructions for installing Firefox manually.
const FIREFOX_INSTALL_HELP: &str = "\
the browser tests need Firefox and geckodriver.
  Debian:   sudo apt-get update && sudo apt-get install -y firefox-esr
  Ubuntu:   sudo snap install firefox   (geckodriver comes with it, as firefox.geckodriver)
  Fedora:   sudo dnf install -y firefox
  macOS:    brew install --cask firefox && brew install geckodriver
  Windows:  winget install Mozilla.Firefox Mozilla.GeckoDriver
  Without root: unpack Firefox from https://www.mozilla.org/firefox/all/
If geckodriver is missing, this command builds it.
If they are not on PATH, set the environment variables FIREFOX and GECKODRIVER.";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everything_that_is_missing_is_reported_at_once() {
        let error = ensure_all(&[|| bail!("first"), || Ok(()), || bail!("second")]).unwrap_err();
        assert!(["first", "second"].iter().all(|name| error.to_string().contains(name)), "{error}");
    }
}
