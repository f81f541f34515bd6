//! Bundles and minifies scripts and style sheets with esbuild.

use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::npm;
use crate::shell::repo_root;

/// The oldest supported browsers. They lack nested style rules, which esbuild therefore flattens.
const CSS_TARGET: &str = "--target=safari16.4,chrome117,edge117,firefox131";

/// Bundles the repository's script `entry` and its imports into one minified classic (non-module) script.
pub fn bundle(entry: &str) -> Result<String> {
    let mut command = esbuild_command()?;
    run_esbuild(command.env("NODE_PATH", npm::dependency_dir("")?).args([
        entry,
        "--bundle",
        "--format=iife",
        "--target=es2022",
    ]))
}

/// Like [`bundle`], for a script that is loaded as a module.
pub fn bundle_module(entry: &str) -> Result<String> {
    run_esbuild(esbuild_command()?.args([entry, "--bundle", "--format=esm", "--target=es2022"]))
}

/// Returns a style sheet, minified and in the syntax of the oldest supported browsers.
pub fn style_sheet(file: &Path) -> Result<String> {
    run_esbuild(esbuild_command()?.arg(file).arg(CSS_TARGET))
}

/// Returns a classic script, minified. Its global names stay.
pub fn classic_script(file: &Path) -> Result<String> {
    run_esbuild(esbuild_command()?.arg(file))
}

/// Minifies a JavaScript module in place. Its imports and exports keep their names.
pub fn minify(file: &Path) -> Result<()> {
    let minified = run_esbuild(esbuild_command()?.arg(file).arg("--format=esm"))?;
    Ok(fs::write(file, minified)?)
}

fn esbuild_command() -> Result<Command> {
    let mut command = Command::new(npm::esbuild_path()?);
    command.current_dir(repo_root()).arg("--minify");
    Ok(command)
}

fn run_esbuild(command: &mut Command) -> Result<String> {
    let output = command.output().context("esbuild could not be started")?;
    ensure!(output.status.success(), "esbuild: {}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?)
}
