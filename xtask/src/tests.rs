//! `cargo xtask test`: every check, with the time that each stage takes.

use crate::semver;
use anyhow::Result;
use faultline_build::page::{self, BuildProfile};
use faultline_build::setup::{self};
use faultline_build::shell::{cargo_command, repo_root, run, target_dir};
use faultline_build::{generators, npm};
use serde_json::json;
use std::fs;
use std::panic;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;
use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

/// How much is tested.
#[derive(Clone, Copy, PartialEq)]
pub enum TestScope {
    /// Format, lints and native tests.
    Quick,
    /// The quick checks, plus the documentation, the optimized site and the browser tests.
    Default,
    /// The default checks, plus the exhaustive test matrices, the installation tests and the API comparison.
    Full,
}

pub fn run_all_checks(scope: TestScope) -> Result<()> {
    let stages = StageTimer { started: Instant::now(), finished_stages: Mutex::default() };
    let result = run_stages(scope, &stages);
    stages.print_summary();
    result?;
    let omitted = if scope == TestScope::Quick { " (omitted: docs, site, browser)" } else { "" };
    eprintln!("\nall tests passed in {} s{omitted}", stages.started.elapsed().as_secs());
    Ok(())
}

fn run_stages(scope: TestScope, stages: &StageTimer) -> Result<()> {
    stages.run("prerequisites", || ensure_prerequisites(scope))?;
    stages.run("format", || {
        run(cargo_command().args(["fmt", "--all", "--check"]))?;
        run(cargo_command().args(["fmt", "--check", "--manifest-path", "xtask/npm/Cargo.toml"]))
    })?;
    if scope == TestScope::Quick {
        stages.run("lints", run_lints)?;
        return stages.run("native tests", || run_native_tests(scope));
    }

    // Run two sequences of stages in parallel. A single sequence would leave a core idle during downloads, link-time
    // optimization and each binary's last test.
    thread::scope(|threads| {
        let page = threads.spawn(|| {
            stages.run("build Firefox's driver", setup::ensure_geckodriver)?;
            stages.run("compile the page", || page::compile(BuildProfile::Split).map(drop))
        });
        stages.run("lints", run_lints)?;
        stages.run("compile the tests", || {
            // Not `--bins`: that would replace this running program, which Windows does not allow.
            run(workspace_command("build").args(["--bin", "site", "--tests"]))
        })?;
        let site = threads.spawn(|| {
            join_or_resume_panic(page)?;
            // Run the binary directly. `cargo run` would enable different features than the test build did, and compile
            // the library again.
            stages.run("assemble the site", || {
                run(Command::new(target_dir().join("debug/site")).arg("build"))
            })?;
            stages.run("documentation", || {
                run(workspace_command("doc").arg("--no-deps").env("RUSTDOCFLAGS", "-D warnings"))
            })?;
            // These tests build the site again, so they must not overlap with the other browser tests.
            if scope == TestScope::Full {
                stages.run("serve, package and install", || {
                    run_browser_tests("delivery", scope, 2)
                })?;
            }
            Ok(())
        });
        stages.run("native tests", || run_native_tests(scope))?;
        join_or_resume_panic(site)
    })?;

    // Use two threads per core, because a test spends more time waiting for its browser than computing.
    let threads = 2 * thread::available_parallelism()?.get();
    stages.run("browser tests", || run_browser_tests("page", scope, threads))?;
    if scope == TestScope::Full {
        stages.run("API compatibility", semver::check)?;
    }
    Ok(())
}

/// Installs the tools that the tests need, or lists all that are missing.
fn ensure_prerequisites(scope: TestScope) -> Result<()> {
    let mut checks: Vec<fn() -> Result<()>> =
        vec![setup::ensure_lint_tools, setup::ensure_wasm_target];
    if scope != TestScope::Quick {
        checks.push(setup::ensure_chromium);
        checks.push(setup::ensure_fonts);
        checks.push(setup::ensure_firefox);
    }
    if scope == TestScope::Full {
        checks.push(setup::ensure_webkit);
        checks.push(semver::ensure_release_commit);
        checks.push(|| generators::python().map(drop));
        checks.push(|| generators::mdbook().map(drop));
    }
    setup::ensure_all(&checks)
}

/// Returns a Cargo command for the whole workspace. All such commands resolve the same features, and so share their
/// build artifacts.
fn workspace_command(subcommand: &str) -> Command {
    let mut command = cargo_command();
    command.args([subcommand, "--workspace", "--locked"]);
    command
}

fn run_lints() -> Result<()> {
    let strict = ["--", "-D", "warnings"];
    run(workspace_command("clippy").args(["--all-targets", "--all-features"]).args(strict))?;
    run(npm::installer_command("clippy").arg("--all-targets").args(strict))?;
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

/// Returns the command that runs the tests of all crates.
fn test_command(scope: TestScope) -> Command {
    let mut command = workspace_command("test");
    command.envs((scope == TestScope::Full).then_some(("FAULTLINE_FULL", "1")));
    command
}

fn run_native_tests(scope: TestScope) -> Result<()> {
    run(test_command(scope).arg("--no-fail-fast"))?;
    run(&mut npm::installer_command("test"))
}

/// Runs one test binary of `tests/browser`.
fn run_browser_tests(binary: &str, scope: TestScope, threads: usize) -> Result<()> {
    let mut command = test_command(scope);
    command.args(["--test", binary, "--"]).arg(format!("--test-threads={threads}"));
    if scope != TestScope::Full {
        let list = fs::read_to_string(repo_root().join("tests/browser/full_only.txt"))?;
        let names = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        command.arg("--exact").args(names.flat_map(|name| ["--skip", name]));
    }
    run(command.env("FAULTLINE_DIST", page::dist_dir()))
}

fn join_or_resume_panic<T>(thread: ScopedJoinHandle<Result<T>>) -> Result<T> {
    thread.join().unwrap_or_else(|panic| panic::resume_unwind(panic))
}

/// Records when each stage starts and how long it takes.
struct StageTimer {
    started: Instant,
    finished_stages: Mutex<Vec<(Duration, Duration, &'static str)>>,
}

impl StageTimer {
    fn run(&self, name: &'static str, stage: impl FnOnce() -> Result<()>) -> Result<()> {
        let start = self.started.elapsed();
        eprintln!("\n── {name} ── (at {} s)", start.as_secs());
        let result = stage();
        let row = (start, self.started.elapsed() - start, name);
        self.finished_stages.lock().expect("the lock is not poisoned").push(row);
        result
    }

    fn print_summary(&self) {
        let mut done = self.finished_stages.lock().expect("the lock is not poisoned");
        done.sort();
        eprintln!("\n{:<30}{:>10}{:>10}", "stage", "start, s", "took, s");
        for (start, took, name) in done.iter() {
            eprintln!("{name:<30}{:>10}{:>10}", start.as_secs(), took.as_secs());
        }
    }
}
