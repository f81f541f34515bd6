//! Every check, in the order in which a mistake is found soonest.

use crate::page::{self, Profile};
use crate::setup::{self, WASM};
use crate::shell::{cargo, run};
use anyhow::Result;
use std::panic;
use std::path::Path;
use std::thread::{self, ScopedJoinHandle};
use std::time::Instant;

pub fn test(quick: bool) -> Result<()> {
    let started = Instant::now();
    let stage =
        |name: &str| eprintln!("\n── {name} ── (at {:.0} s)", started.elapsed().as_secs_f64());

    stage("what is needed");
    setup::lints()?;
    setup::wasm_target()?;

    stage("format");
    run(cargo().args(["fmt", "--all", "--check"]))?;

    if quick {
        stage("lints");
        lints()?;
        stage("native tests");
        native()?;
        eprintln!(
            "\nquick tests passed in {:.0} s (left out: docs, build, browser)",
            started.elapsed().as_secs_f64()
        );
        return Ok(());
    }

    // What is installed comes over a slow network, and lints of one package use one processor.
    stage("lints; beside them, browsers and their drivers are installed if they are missing");
    thread::scope(|scope| {
        let browsers = scope.spawn(|| {
            setup::chromium().and_then(|()| setup::fonts()).and_then(|()| setup::firefox())
        });
        lints()?;
        joined(browsers)
    })?;

    // The page is linked by one processor, and the last test of each program runs alone: side by side, they
    // fill each other's gaps.
    stage("native tests and documentation; beside them, the page is built");
    let dist = thread::scope(|scope| {
        let page = scope.spawn(|| page::build(Profile::Release, None, &page::dist()));
        native()?;
        run(cargo().args(["doc", "--workspace", "--no-deps"]).env("RUSTDOCFLAGS", "-D warnings"))?;
        joined(page)
    })?;

    stage("the page in a browser");
    browser(&dist)?;

    eprintln!("\nall tests passed in {:.0} s", started.elapsed().as_secs_f64());
    Ok(())
}

/// What was done beside something else.
fn joined<T>(other: ScopedJoinHandle<Result<T>>) -> Result<T> {
    other.join().unwrap_or_else(|panic| panic::resume_unwind(panic))
}

fn lints() -> Result<()> {
    let strict = ["--", "-D", "warnings"];
    run(cargo().args(["clippy", "--workspace", "--all-targets"]).args(strict))?;
    let page =
        ["clippy", "--package", "faultline", "--bin", "page", "--features=page", "--target", WASM];
    run(cargo().args(page).args(strict))
}

fn native() -> Result<()> {
    run(cargo().args(["test", "--package", "faultline", "--package", "xtask"]))
}

/// Runs the browser tests on a built page, twice as many at a time as there are processors: each waits
/// more for its browser than it computes.
fn browser(dist: &Path) -> Result<()> {
    let threads = 2 * thread::available_parallelism()?.get();
    let mut tests = cargo();
    // With this program's package, the library is the one that is compiled already: see its `Cargo.toml`.
    tests.args(["test", "--package", "browser", "--package", "xtask", "--test", "page", "--"]);
    run(tests.arg(format!("--test-threads={threads}")).env("FAULTLINE_DIST", dist))
}
