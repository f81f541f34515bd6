//! Puts the built page into the program, so that `faultline serve` opens it wherever the program is installed.
//!
//! | `FAULTLINE_PAGE` | the page |
//! |---|---|
//! | a folder | lies there, as `cargo xtask build` has made it |
//! | `none` | is left out |
//! | not set, and there is a `dist` | is that one, as in the archive of `cargo xtask package` |
//! | not set | is left out of debug builds, and built here for others, which takes some minutes |
//!
//! The checkout's `.cargo/config.toml` says `none`, so that nobody who works here waits for it. `cargo install --git`
//! does not read that file.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

const VARIABLE: &str = "FAULTLINE_PAGE";

/// Where a package has the built page.
const PACKAGED: &str = "dist";

fn main() {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    if let Err(error) = write(&out) {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn write(out: &Path) -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed={VARIABLE}");
    let page = match env::var(VARIABLE) {
        _ if env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32" => None,
        Ok(folder) if folder != "none" => Some(PathBuf::from(folder)),
        Err(_) if Path::new(PACKAGED).join("index.html").exists() => Some(PACKAGED.into()),
        Err(_) if env::var("PROFILE")? == "release" => Some(build(out)?),
        _ => None,
    };
    let mut files = Vec::new();
    if let Some(page) = page {
        println!("cargo::rerun-if-changed={}", page.display());
        let page = page.canonicalize().map_err(|error| format!("{}: {error}", page.display()))?;
        list(&page, "", &mut files)?;
        files.sort();
    }
    let lines = files.iter().map(|(name, file)| format!("({name:?}, include_bytes!({file:?})),\n"));
    Ok(fs::write(out.join("page.rs"), format!("&[{}]", lines.collect::<String>()))?)
}

/// The files in a folder: their names in the site, and where they are. Compressed ones are for hosts.
fn list(
    folder: &Path,
    place: &str,
    files: &mut Vec<(String, PathBuf)>,
) -> Result<(), Box<dyn Error>> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = format!("{place}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            list(&path, &format!("{name}/"), files)?;
        } else if !path.extension().is_some_and(|ending| ending == "br" || ending == "gz") {
            files.push((name, path));
        }
    }
    Ok(())
}

/// Builds the page as `cargo xtask build` does, and gives its folder.
fn build(out: &Path) -> Result<PathBuf, Box<dyn Error>> {
    if !Path::new("xtask").exists() {
        return Err(format!(
            "this package has no page: make it with `cargo xtask package`.\n\
             To install the command line without the page, set {VARIABLE}=none."
        )
        .into());
    }
    let (page, target) = (out.join("page"), out.join("target"));
    let mut cargo = Command::new(env::var("CARGO")?);
    // What this cargo was told about the program must not reach the one that builds the page.
    for (name, _) in env::vars_os() {
        let told = name.to_string_lossy();
        let prefixes = ["CARGO_CFG_", "CARGO_FEATURE_", "CARGO_ENCODED_RUSTFLAGS"];
        if prefixes.iter().any(|prefix| told.starts_with(prefix)) {
            cargo.env_remove(&name);
        }
    }
    cargo
        .args(["run", "--locked", "--package", "xtask", "--", "build", "--out"])
        .arg(&page)
        .env(VARIABLE, "none")
        .env("CARGO_TARGET_DIR", &target);
    let output = cargo.output()?;
    if !output.status.success() {
        let said = String::from_utf8_lossy(&output.stderr);
        return Err(format!(
            "the page could not be built:\n{said}\n\
             To install the command line without the page, set {VARIABLE}=none."
        )
        .into());
    }
    // It takes gigabytes, and nobody needs it again.
    fs::remove_dir_all(target)?;
    Ok(page)
}
