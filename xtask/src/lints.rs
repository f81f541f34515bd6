//! The checks of the sources that need no compiler. Clippy runs in the [test build](crate::test_build).

use anyhow::Result;
use faultline_build::npm;
use faultline_build::shell::{cargo_command, repo_root, run, target_dir};
use serde_json::json;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::compiler;

pub fn rust_format() -> Result<()> {
    let check = |selection| run(cargo_command().args(["fmt", "--check", selection]));
    compiler::enforce(check("--all").and_then(|()| check("--manifest-path=xtask/npm/Cargo.toml")))
}

pub fn javascript() -> Result<()> {
    // Install the page's npm dependencies, because TypeScript reads their types.
    npm::dependency_dir("@codemirror/view")?;
    let javascript = |package, program| npm::native_tool_path(package, program).map(Command::new);
    run(javascript("@biomejs/cli", "biome")?
        .args(["lint", "--error-on-warnings"])
        .current_dir(repo_root()))?;
    run(javascript("@typescript/typescript", "lib/tsc")?
        .arg("--project")
        .arg(write_typescript_config()?)
        .current_dir(repo_root()))
}

/// Writes a configuration that extends `jsconfig.json`, and finds the packages wherever the target folder is.
fn write_typescript_config() -> Result<PathBuf> {
    let config = json!({
        "extends": repo_root().join("jsconfig.json"),
        "compilerOptions": { "paths": { "*": ["./node_modules/*"] } },
    });
    let path = target_dir().join("jsconfig.json");
    fs::write(&path, config.to_string())?;
    Ok(path)
}
