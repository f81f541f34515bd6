//! Embeds the built page in the program, so that `faultline serve` works wherever the program is installed.
//!
//! | `FAULTLINE_PAGE` | the page |
//! |---|---|
//! | a folder | is taken from that folder, as written by `cargo xtask build` |
//! | `none` | is left out |
//! | not set, and `dist` exists | is taken from `dist`, as in the archive of `cargo xtask package` |
//! | not set | is left out of debug builds, and built here for release builds, which takes several minutes |
//!
//! The checkout's `.cargo/config.toml` sets `none`, so that developers do not wait for the page. `cargo install --git`
//! does not read that file.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

const PAGE_ENV_VAR: &str = "FAULTLINE_PAGE";

/// The folder that holds the built page in a package.
const PACKAGED_PAGE_DIR: &str = "dist";

fn main() {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    if let Err(error) = write_page_table(&out) {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn write_page_table(out: &Path) -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed={PAGE_ENV_VAR}");
    let page = match env::var(PAGE_ENV_VAR) {
        _ if env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32" => None,
        Ok(folder) if folder != "none" => Some(PathBuf::from(folder)),
        Err(_) if Path::new(PACKAGED_PAGE_DIR).join("index.html").exists() => {
            Some(PACKAGED_PAGE_DIR.into())
        }
        Err(_) if env::var("PROFILE")? == "release" => Some(build_page(out)?),
        _ => None,
    };

    let mut files = Vec::new();
    if let Some(page) = page {
        println!("cargo::rerun-if-changed={}", page.display());
        let page = page.canonicalize().map_err(|error| format!("{}: {error}", page.display()))?;
        collect_files(&page, "", &mut files)?;
        files.sort();
    }

    let lines = files.iter().map(|(name, file)| format!("({name:?}, include_bytes!({file:?})),\n"));
    Ok(fs::write(out.join("page.rs"), format!("&[{}]", lines.collect::<String>()))?)
}

/// Recursively collects the files in a folder, each as its name in the site and its path on disk. Skips the
/// precompressed copies, which only web hosts use.
fn collect_files(
    folder: &Path,
    prefix: &str,
    files: &mut Vec<(String, PathBuf)>,
) -> Result<(), Box<dyn Error>> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            collect_files(&path, &format!("{name}/"), files)?;
        } else if !path.extension().is_some_and(|ending| ending == "br" || ending == "gz") {
            files.push((name, path));
        }
    }
    Ok(())
}

/// Builds the page with `cargo xtask build`, and returns its folder.
fn build_page(out: &Path) -> Result<PathBuf, Box<dyn Error>> {
    if !Path::new("xtask").exists() {
        return Err(format!(
            "this package has no page: build it with `cargo xtask package`.\n\
             To install the command line without the page, set {PAGE_ENV_VAR}=none."
        )
        .into());
    }

    let page = out.join("page");
    let target = out.join("target");
    let mut cargo = Command::new(env::var("CARGO")?);

    // The environment variables that Cargo sets for this build script must not affect the nested Cargo process that
    // builds the page.
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        let prefixes = ["CARGO_CFG_", "CARGO_FEATURE_", "CARGO_ENCODED_RUSTFLAGS"];
        if prefixes.iter().any(|prefix| text.starts_with(prefix)) {
            cargo.env_remove(&name);
        }
    }

    cargo
        .args(["run", "--locked", "--package", "xtask", "--", "build", "--out"])
        .arg(&page)
        .env(PAGE_ENV_VAR, "none")
        .env("CARGO_TARGET_DIR", &target);

    let output = cargo.output()?;
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        return Err(format!(
            "the page could not be built:\n{stderr}\n\
             To install the command line without the page, set {PAGE_ENV_VAR}=none."
        )
        .into());
    }

    // The build directory takes gigabytes and is not needed again.
    fs::remove_dir_all(target)?;
    Ok(page)
}
