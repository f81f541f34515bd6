//! Third-party JavaScript, fonts and icons: the packages that `package-lock.json` pins.

use anyhow::{Context, Result};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::shell::{cargo_command, repo_root, run, target_dir};

/// Returns the folder of an npm package that ships with the page, and installs the package first if necessary.
pub fn dependency_dir(name: &str) -> Result<PathBuf> {
    Ok(install("dependencies")?.join(name))
}

/// Returns the folder of an npm package that only development tools and tests need, and installs the package first if
/// necessary.
pub fn dev_dependency_dir(name: &str) -> Result<PathBuf> {
    Ok(install("devDependencies")?.join(name))
}

/// Returns the path of a development tool's native executable. The executable is in the tool's npm package for this
/// platform, for example at `PREFIX-linux-x64/PATH`.
pub fn native_tool_path(prefix: &str, path: &str) -> Result<PathBuf> {
    make_executable(
        dev_dependency_dir(&format!("{prefix}-{}", platform_suffix()))?
            .join(format!("{path}{EXE_SUFFIX}")),
    )
}

/// Returns esbuild, which bundles the page's JavaScript dependencies.
pub fn esbuild_path() -> Result<PathBuf> {
    let path = if cfg!(windows) { "esbuild.exe" } else { "bin/esbuild" };
    make_executable(dependency_dir(&format!("@esbuild/{}", platform_suffix()))?.join(path))
}

/// Returns this platform's name as it appears in npm package names, such as `linux-x64`.
fn platform_suffix() -> String {
    let os = OS.replace("macos", "darwin").replace("windows", "win32");
    format!("{os}-{}", ARCH.replace("x86_64", "x64").replace("aarch64", "arm64"))
}

fn make_executable(program: PathBuf) -> Result<PathBuf> {
    #[cfg(unix)]
    fs::set_permissions(&program, std::os::unix::fs::PermissionsExt::from_mode(0o755))?;
    Ok(program)
}

/// Installs a group of packages (`dependencies` or `devDependencies`) and returns their folder. Skips the download if
/// the lock file has not changed since the last installation.
///
/// `xtask/npm` downloads and verifies the packages, so Node is not needed.
fn install(group: &str) -> Result<PathBuf> {
    let lock = repo_root().join("package-lock.json");
    let modules = target_dir().join("node_modules");
    let stamp = modules.join(format!(".{group}-lock.json"));
    if fs::read(&stamp).ok() != Some(fs::read(&lock)?) {
        run(installer_command("run").arg("--").arg(&lock).arg(target_dir()).arg(group))
            .context("the packages of package-lock.json could not be installed")?;
        fs::copy(&lock, stamp)?;
    }
    Ok(modules)
}

/// Returns a Cargo command for `xtask/npm`, which is outside the workspace.
pub fn installer_command(subcommand: &str) -> Command {
    let mut command = cargo_command();
    command.args([subcommand, "--locked", "--manifest-path", "xtask/npm/Cargo.toml"]);
    command.arg("--target-dir").arg(target_dir().join("npm"));
    command
}
