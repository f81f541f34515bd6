//! Helpers for running commands.

use anyhow::{Context, Result, bail};
use serde_json::Value;
use std::cell::Cell;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::sync::LazyLock;
use std::time::Duration;
use std::{panic, thread};
use wait4::{ResUse, Wait4};

/// Returns the root of the repository.
pub fn repo_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("this crate is in xtask/build")
}

/// Returns Cargo's target folder, wherever the environment or Cargo's configuration has put it.
pub fn target_dir() -> PathBuf {
    static TARGET_DIR: LazyLock<PathBuf> = LazyLock::new(|| {
        let metadata =
            capture_stdout(cargo_command().args(["metadata", "--no-deps", "--format-version=1"]));
        let metadata: Value = metadata.and_then(|text| text.parse().ok()).unwrap_or_default();
        repo_root().join(metadata["target_directory"].as_str().unwrap_or("target"))
    });
    TARGET_DIR.clone()
}

/// Returns a command for the Cargo that started this program, so that nested calls use the same toolchain.
pub fn cargo_command() -> Command {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    // `cargo run` sets these variables for the running program. Some build scripts watch these variables, and would run
    // again if the nested Cargo inherited them.
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            cargo.env_remove(&name);
        }
    }

    cargo.current_dir(repo_root());
    cargo
}

thread_local! {
    static PROCESSOR_TIME: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// Returns the processor time of the commands that this thread has run. On Unix, it includes the processes that they
/// started and waited for.
pub fn processor_time() -> Duration {
    PROCESSOR_TIME.get()
}

/// Prints a command and runs it with inherited output. Returns an error if it fails.
pub fn run(command: &mut Command) -> Result<()> {
    eprintln!("$ {}", format_command(command));
    run_to_end(command, |_| {})
}

/// Runs a command, and passes each line of its standard output to `read`. Returns an error if it fails.
pub fn read_lines(command: &mut Command, read: impl FnMut(&str)) -> Result<()> {
    run_to_end(command.stdout(Stdio::piped()), read)
}

fn run_to_end(command: &mut Command, mut read: impl FnMut(&str)) -> Result<()> {
    let shown = format_command(command);
    let mut child = command.spawn().with_context(|| format!("could not start `{shown}`"))?;
    for line in child.stdout.take().into_iter().flat_map(|out| BufReader::new(out).split(b'\n')) {
        read(String::from_utf8_lossy(&line?).trim_end());
    }

    let ResUse { status, rusage } = child.wait4()?;
    PROCESSOR_TIME.set(processor_time() + rusage.utime + rusage.stime);
    if !status.success() {
        bail!("`{shown}` failed ({status})");
    }
    Ok(())
}

/// Runs two tasks side by side. The [processor time](processor_time) of both counts for this thread.
pub fn in_parallel<A, B: Send>(
    first: impl FnOnce() -> Result<A>,
    second: impl FnOnce() -> Result<B> + Send,
) -> Result<(A, B)> {
    thread::scope(|threads| {
        let second = threads.spawn(|| (second(), processor_time()));
        let first = first();
        let (second, time) = second.join().unwrap_or_else(|panic| panic::resume_unwind(panic));
        PROCESSOR_TIME.set(processor_time() + time);
        Ok((first?, second?))
    })
}

/// Runs a command silently, and returns its standard output. Returns `None` if the program is not installed or the
/// command fails.
pub fn capture_stdout(command: &mut Command) -> Option<String> {
    let output = command.output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Prints the error of a program's result, if any, and returns the exit code.
pub fn exit_code(result: Result<()>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn format_command(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let mut words = vec![program.file_stem().unwrap_or(program.as_os_str()).to_string_lossy()];
    words.extend(command.get_args().map(|arg| arg.to_string_lossy()));
    words.join(" ")
}
