//! Compares the API of the crates that labs depend on with their releases, using cargo-semver-checks.
//!
//! The tool does not follow re-exports from other crates, so `tests/released/*/names.rs` covers `faultline`,
//! `faultline-play` and `faultline-draw` instead.

use anyhow::{Context, Result};
use faultline_build::browsers::TOOLS_DIR;
use faultline_build::shell::{capture_stdout, cargo_command, repo_root, run, target_dir};
use std::path::PathBuf;
use std::process::Command;

/// Each release, and the crates that it added. The tool skips procedural macros, so the released labs cover
/// `faultline-macros`.
const RELEASES: [(&str, &[&str]); 4] = [
    ("f98ab79d", &["sim", "rulebook", "kit", "testkit"]),
    ("2a7ccc9b", &["picture", "language"]),
    ("5994bf03", &[]),
    ("5b1c6d75", &[]),
];

const TOOL: &str = "cargo-semver-checks";
const TOOL_VERSION: &str = "0.51.0";

/// Fails if a change would break code that was written against a release.
pub fn check() -> Result<()> {
    ensure_release_commits()?;
    let tool = find_or_install_tool()?;
    let mut packages = Vec::new();
    RELEASES.into_iter().try_for_each(|(release, added)| {
        packages.extend(added.iter().map(|name| format!("--package=faultline-{name}")));
        run(Command::new(&tool)
            .args(["semver-checks", "--baseline-rev", release])
            // Allow only additions, whatever the version numbers would permit.
            .args(["--release-type", "minor"])
            .args(&packages)
            .current_dir(repo_root()))
    })
}

/// Ensures that the repository's history includes the releases.
pub fn ensure_release_commits() -> Result<()> {
    for (release, _) in RELEASES {
        let found = capture_stdout(Command::new("git").args(["cat-file", "-e", release]));
        found.with_context(|| {
            format!("commit {release} is missing. In a shallow clone, run `git fetch --unshallow`.")
        })?;
    }
    Ok(())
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
