//! `cargo xtask test`: every check, with the time that each stage takes.

use anyhow::Result;
use faultline_build::npm;
use faultline_build::page::{self, Profile};
use faultline_build::setup::{self};
use faultline_build::shell::{cargo, root, run, target_dir};
use std::panic;
use std::process::Command;
use std::sync::Mutex;
use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

/// How much is tested.
#[derive(Clone, Copy, PartialEq)]
pub enum Scope {
    /// Format, lints and native tests.
    Quick,
    /// Also the documentation, the optimized site and the browser tests.
    Default,
    /// Also the exhaustive matrices and the installs.
    Full,
}

pub fn test(scope: Scope) -> Result<()> {
    let stages = StageTimer { started: Instant::now(), done: Mutex::default() };
    let result = run_stages(scope, &stages);
    stages.print();
    result?;
    let omitted = if scope == Scope::Quick { " (omitted: docs, site, browser)" } else { "" };
    eprintln!("\nall tests passed in {} s{omitted}", stages.started.elapsed().as_secs());
    Ok(())
}

fn run_stages(scope: Scope, stages: &StageTimer) -> Result<()> {
    stages.run("format", || {
        setup::ensure_lint_tools()?;
        setup::ensure_wasm_target()?;
        run(cargo().args(["fmt", "--all", "--check"]))?;
        run(cargo().args(["fmt", "--check", "--manifest-path", "xtask/npm/Cargo.toml"]))
    })?;
    if scope == Scope::Quick {
        stages.run("lints", run_lints)?;
        return stages.run("native tests", || run_native_tests(scope));
    }

    // Downloads, link-time optimization and the last test of each binary each leave a core idle, so two sequences of
    // stages run in parallel.
    thread::scope(|threads| {
        let page = threads.spawn(|| {
            stages.run("install the browsers", || {
                setup::ensure_chromium()
                    .and_then(|()| setup::ensure_fonts())
                    .and_then(|()| setup::ensure_firefox())?;
                if scope == Scope::Full { setup::ensure_webkit() } else { Ok(()) }
            })?;
            stages.run("compile the page", || {
                page::compile(Profile::Split)?;
                page::compile(Profile::Unsplit).map(drop)
            })
        });
        stages.run("lints", run_lints)?;
        stages.run("compile the tests", || {
            run(workspace_command("build").args(["--bins", "--tests"]))
        })?;
        stages.run("native tests", || run_native_tests(scope))?;
        stages.run("documentation", || {
            run(workspace_command("doc").arg("--no-deps").env("RUSTDOCFLAGS", "-D warnings"))
        })?;
        join_or_resume_panic(page)
    })?;
    // `cargo run` would select other features than the tests did, and compile the library again.
    stages.run("assemble the site", || {
        run(Command::new(target_dir().join("debug/site")).arg("build"))
    })?;

    // A test spends more time waiting for its browser than computing.
    let threads = 2 * thread::available_parallelism()?.get();
    stages.run("browser tests", || run_browser_tests("page", scope, threads))?;
    if scope == Scope::Full {
        stages.run("serve, package and install", || run_browser_tests("delivery", scope, 1))?;
    }
    Ok(())
}

/// Returns a Cargo command for the whole workspace. All such commands resolve the same features, and so share their
/// build artifacts.
fn workspace_command(subcommand: &str) -> Command {
    let mut command = cargo();
    command.args([subcommand, "--workspace", "--locked"]);
    command
}

fn run_lints() -> Result<()> {
    let strict = ["--", "-D", "warnings"];
    run(workspace_command("clippy").args(["--all-targets", "--all-features"]).args(strict))?;
    run(npm::installer_command("clippy").arg("--all-targets").args(strict))?;
    // TypeScript reads the types of the page's own dependencies.
    npm::dependency("@codemirror/view")?;
    let javascript = |package, program| npm::program(package, program).map(Command::new);
    run(javascript("@biomejs/cli", "biome")?
        .args(["lint", "--error-on-warnings"])
        .current_dir(root()))?;
    run(javascript("@typescript/typescript", "lib/tsc")?
        .args(["--project", "jsconfig.json"])
        .current_dir(root()))
}

/// Returns the command that runs the tests of all crates.
fn test_command(scope: Scope) -> Command {
    let mut command = workspace_command("test");
    command.envs((scope == Scope::Full).then_some(("FAULTLINE_FULL", "1")));
    command
}

fn run_native_tests(scope: Scope) -> Result<()> {
    run(test_command(scope).arg("--no-fail-fast"))?;
    run(&mut npm::installer_command("test"))
}

/// Runs one test binary of `tests/browser`.
fn run_browser_tests(binary: &str, scope: Scope, threads: usize) -> Result<()> {
    let mut command = test_command(scope);
    command.args(["--test", binary, "--"]).arg(format!("--test-threads={threads}"));
    run(command.env("FAULTLINE_DIST", page::dist()))
}

fn join_or_resume_panic<T>(thread: ScopedJoinHandle<Result<T>>) -> Result<T> {
    thread.join().unwrap_or_else(|panic| panic::resume_unwind(panic))
}

/// Records when each stage starts and how long it takes.
struct StageTimer {
    started: Instant,
    done: Mutex<Vec<(Duration, Duration, &'static str)>>,
}

impl StageTimer {
    fn run(&self, name: &'static str, stage: impl FnOnce() -> Result<()>) -> Result<()> {
        let start = self.started.elapsed();
        eprintln!("\n── {name} ── (at {} s)", start.as_secs());
        let result = stage();
        let row = (start, self.started.elapsed() - start, name);
        self.done.lock().expect("the lock is not poisoned").push(row);
        result
    }

    fn print(&self) {
        let mut done = self.done.lock().expect("the lock is not poisoned");
        done.sort();
        eprintln!("\n{:<30}{:>10}{:>10}", "stage", "start, s", "took, s");
        for (start, took, name) in done.iter() {
            eprintln!("{name:<30}{:>10}{:>10}", start.as_secs(), took.as_secs());
        }
    }
}
