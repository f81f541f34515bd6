//! Installs the site generators whose output the full browser tests use.

use anyhow::{Context, Result};
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

use crate::browsers::{TOOLS_DIR, find_program};
use crate::shell::{cargo_command, repo_root, run, target_dir};

const MDBOOK_VERSION: &str = "0.5.2";

const PYTHON_HELP: &str = "\
`--full` builds course pages with MkDocs and Sphinx, which need Python 3.11 or later with venv and pip.
  Debian, Ubuntu:   sudo apt-get install -y python3-venv
To use an environment of your own, run `pip install -r tests/browser/courses/requirements.txt` in it,
and set the environment variable GENERATORS_PYTHON to its interpreter.";

/// Returns a Python interpreter that has MkDocs Material and Sphinx. Installs their pinned versions into the target
/// folder first, unless `GENERATORS_PYTHON` is set.
pub fn python() -> Result<PathBuf> {
    if let Some(own) = std::env::var_os("GENERATORS_PYTHON") {
        return Ok(own.into());
    }

    // Two tests may ask at the same time.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _guard = INSTALLING.lock();
    let requirements = repo_root().join("tests/browser/courses/requirements.txt");
    let folder = target_dir().join(TOOLS_DIR).join("generators");
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });

    let stamp = folder.join("requirements.txt");
    if !python.exists() || fs::read(&stamp).ok() != Some(fs::read(&requirements)?) {
        let system = find_program("PYTHON", &["python3", "python"]).context(PYTHON_HELP)?;
        run(Command::new(system).args(["-m", "venv", "--clear"]).arg(&folder))
            .context(PYTHON_HELP)?;
        run(Command::new(&python)
            .args(["-m", "pip", "install", "--quiet", "-r"])
            .arg(&requirements))
        .context(PYTHON_HELP)?;
        fs::copy(&requirements, stamp)?;
    }
    Ok(python)
}

/// Returns mdBook. Builds its pinned version first, which takes minutes, unless `MDBOOK` is set.
pub fn mdbook() -> Result<PathBuf> {
    if let Some(own) = std::env::var_os("MDBOOK") {
        return Ok(own.into());
    }

    let root = target_dir().join(TOOLS_DIR);
    // Cargo does nothing if this version is installed.
    run(cargo_command()
        .args(["install", "mdbook", "--version", MDBOOK_VERSION, "--locked", "--debug"])
        .args(["--no-default-features", "--root"])
        .arg(&root)
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .env_remove("CARGO_TARGET_DIR"))
    .with_context(|| {
        format!("`--full` needs mdBook {MDBOOK_VERSION}. Install it, and set the environment variable MDBOOK to its path.")
    })?;

    Ok(root.join("bin/mdbook"))
}
