//! Compares the API of the crates that labs depend on with the latest release, using cargo-semver-checks.
//!
//! The tool does not follow re-exports from other crates, so `tests/released/*/names.rs` covers the root crate instead.

use anyhow::{Context, Result};
use faultline_build::browsers::TOOLS_DIR;
use faultline_build::shell::{capture_stdout, cargo_command, repo_root, run, target_dir};
use std::path::PathBuf;
use std::process::Command;

/// The commit of the latest release.
const RELEASE: &str = "f98ab79d";

/// The tool cannot check `faultline-macros`, because it skips procedural macros.
const PACKAGES: [&str; 4] =
    ["faultline-sim", "faultline-rulebook", "faultline-kit", "faultline-testkit"];

const TOOL: &str = "cargo-semver-checks";
const TOOL_VERSION: &str = "0.51.0";

/// Fails if a change would break code that was written against the release.
pub fn check() -> Result<()> {
    run(Command::new(find_or_install_tool()?)
        .args(["semver-checks", "--baseline-rev", RELEASE])
        // Allow only additions, whatever the version numbers would permit.
        .args(["--release-type", "minor"])
        .args(PACKAGES.iter().flat_map(|package| ["--package", package]))
        .current_dir(repo_root()))
}

/// Ensures that the repository's history includes the release.
pub fn ensure_release_commit() -> Result<()> {
    capture_stdout(Command::new("git").args(["cat-file", "-e", RELEASE]).current_dir(repo_root()))
.map(drop)
.with_context(|| format!("`--full` needs a git clone with commit {RELEASE}. In a shallow clone, run `git fetch --unshallow`."))
}

/// Returns the tool on `PATH`, or else builds its pinned version, which takes minutes.
fn find_or_install_tool() -> Result<PathBuf> {
    if capture_stdout(Command::new(TOOL).args(["semver-checks", "--version"])).is_some() {
        return Ok(TOOL.into());
    }
    let root = target_dir().join(TOOLS_DIR);
    // Cargo does nothing if this version is installed.
    run(cargo_command()
        .args(["install", TOOL, "--version", TOOL_VERSION, "--locked", "--debug", "--root"])
        .arg(&root)
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .env_remove("CARGO_TARGET_DIR"))
    .with_context(|| format!("`--full` needs {TOOL}. Install it in a folder on PATH."))?;
    Ok(root.join("bin").join(TOOL))
}
