//! `cargo xtask`: every development task of this repository.
//!
//! This program does not depend on the library, so it compiles quickly. The steps that it shares with other tools are
//! in `xtask/build`, and those that need the library are in `xtask/site`.

mod bench;
mod check;
mod compiler;
mod full;
mod lab_page;
mod libraries;
mod lints;
mod serve;
mod stages;
mod test_build;
mod test_run;
mod tests;
mod tools;

use anyhow::Result;
use clap::{Parser, Subcommand};
use faultline_build::page::{self, BuildProfile};
use faultline_build::site_url::SiteUrl;
use faultline_build::{npm, output, shell};
use serve::ServeArgs;
use stages::Stages;
use std::ffi::OsString;
use std::io;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use test_build::program_command;

/// Cargo's arguments that select `xtask/site`.
const SITE_PACKAGE: [&str; 4] = ["--package", "site", "--profile", "site"];

/// Builds, serves, tests and measures the Faultline page.
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask", version)]
struct Cli {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Build the page quickly, serve it on this computer, and rebuild it when a source changes.
    ///
    /// Adds the wasm target with rustup if it is missing. The page is served under the same strict content
    /// security policy as in the tests. It is not optimized for size: use `build` for a deployment.
    Serve(ServeArgs),
    /// Build the page into `dist/`, ready for any static host.
    ///
    /// All URLs are relative, so the site works under any path. Each file has a `.br` and a `.gz` copy for hosts that
    /// can serve them. The site includes `faultline.html`, the single-file version that the page offers for download.
    /// Prints a table of sizes.
    Build {
        /// Build without optimisation: quicker to build, slower to run.
        #[arg(long)]
        dev: bool,
        /// Keep the program in one file, instead of splitting it into chunks that load on demand.
        #[arg(long, conflicts_with = "dev")]
        whole: bool,
        /// Only write `dist/faultline.html`: everything in one file, which opens without a server.
        #[arg(long, conflicts_with_all = ["dev", "whole"])]
        single: bool,
        /// The URL at which the site will be hosted: https://HOST/path/
        ///
        /// Link previews need an absolute URL for their image. Everything else works without this option.
        #[arg(long, value_name = "ADDRESS", conflicts_with = "single")]
        site: Option<SiteUrl>,
        /// Write the site into this folder instead of `dist/`, replacing any previous build there. Other files stay.
        #[arg(long, value_name = "FOLDER", conflicts_with = "single", value_parser = absolute)]
        out: Option<PathBuf>,
    },
    /// Run the command line, using the build of the tests: cargo xtask run -- run raft/story
    #[command(disable_help_flag = true)]
    Run {
        /// The arguments of `faultline`.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        args: Vec<OsString>,
    },
    /// Install the command line with the page inside: `faultline serve` then opens it anywhere.
    Install,
    /// Make `target/package/faultline-VERSION.crate`: the sources and the built page, for `cargo install`.
    Package,
    /// Generate the licence notices from the lock files, after a dependency has changed.
    ///
    /// Needs cargo-deny: cargo install --locked cargo-deny
    Notices,
    /// Write a page with every lab's pictures in the three layouts, and show which have changed.
    Pictures {
        /// Compare later pictures with today's. The first run does so too.
        #[arg(long)]
        accept: bool,
    },
    /// Maintain the PO files in `translations/`. `cargo xtask translations --help` lists the commands.
    #[command(disable_help_flag = true)]
    Translations {
        /// The command and its options.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        args: Vec<String>,
    },
    /// Add the files that Trunk does not build. `Trunk.toml` calls this.
    #[command(hide = true)]
    CompleteTrunk,
    /// Run the format check, lints and tests that your changes need.
    ///
    /// Checks the uncommitted files, or the last commit if there are none.
    Check(check::CheckArgs),
    /// Run the text files in the labs' `tests/cases`.
    Cases {
        /// Run only the cases of this lab: `raft`
        lab: Option<String>,
        /// Rewrite the recorded sections, for you to review with `git diff`.
        #[arg(long)]
        update: bool,
    },
    /// Run what CI runs: format, lints, native tests, the build and the browser tests.
    ///
    /// Installs missing tools: the wasm target, rustfmt and clippy with rustup; Chromium, its driver and Firefox with
    /// apt-get if possible; and Firefox's driver with cargo. Without a browser, runs everything else, and ends by saying
    /// how to install it. If the variable CI is set, a missing browser is a failure.
    Test {
        /// Run only the tests whose names contain one of these texts.
        #[arg(conflicts_with_all = ["quick", "full"])]
        filters: Vec<String>,
        /// Only format, lints and native tests: leaves out the build and the browser.
        #[arg(long)]
        quick: bool,
        /// Run the exhaustive tests, which take hours, or only the named parts. `docs/testing.md` lists them.
        #[arg(long, conflicts_with = "quick", value_name = "PART", num_args = 0..)]
        full: Option<Vec<String>>,
    },
    /// Run the benchmarks natively (criterion) and in headless Chromium, and print both.
    ///
    /// The page at `#/bench` runs the same workloads and puts its results into `#bench-result`.
    Bench,
    /// Take a screenshot of the page, after performing some actions on it.
    ///
    /// Example: cargo xtask shot '#/lab/raft' 1280x800 raft.png --theme dark --do click:Play --do for:2000
    ///
    /// `cargo xtask shot --help` lists the actions.
    #[command(disable_help_flag = true)]
    Shot {
        /// Use the existing `dist/` without rebuilding it.
        #[arg(long)]
        no_build: bool,
        /// Use the quick page of `serve`, not the optimized one.
        #[arg(long)]
        dev: bool,
        /// ROUTE WIDTHxHEIGHT PICTURE.png and options.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true, required = true)]
        args: Vec<String>,
    },
}

/// Resolves a path against the caller's directory, because tasks run in the repository's root.
fn absolute(path: &str) -> io::Result<PathBuf> {
    std::path::absolute(path)
}

fn main() -> ExitCode {
    shell::exit_code(run(Cli::parse().task))
}

/// Returns the command that runs a task of `xtask/site`.
fn site_command(task: &str) -> Command {
    let mut command = shell::cargo_command();
    command.arg("run").args(SITE_PACKAGE).args(["--", task]);
    command
}

/// Runs a task of `xtask/site` that needs the optimized page. The page and the tool compile side by side, because the
/// page's link-time optimization uses only one core.
fn run_with_page(mut task: Command) -> Result<()> {
    let build_tools = || {
        npm::esbuild_path()?;
        shell::run(shell::cargo_command().arg("build").args(SITE_PACKAGE))
    };
    shell::in_parallel(|| page::compile(BuildProfile::Split), build_tools)?;
    shell::run(&mut task)
}

fn run(task: Task) -> Result<()> {
    let callers_dir = std::env::current_dir()?;
    std::env::set_current_dir(shell::repo_root())?;
    match task {
        Task::Run { args } => {
            let mut faultline = program_command("faultline")?;
            let status = faultline.args(args).current_dir(callers_dir).status()?;
            std::process::exit(status.code().unwrap_or(1))
        }
        Task::Serve(args) => serve::serve(&args),
        Task::Build { single: true, .. } => run_with_page(site_command("single")),
        Task::Build { dev, whole, site: url, out, .. } => {
            let mut build = site_command("build");
            build.args(dev.then_some("--dev")).args(whole.then_some("--whole"));
            build.args(url.map(|SiteUrl(url)| format!("--site={url}")));
            let out = out.unwrap_or_else(page::dist_dir);
            output::ensure_replaceable(&out)?;
            build.arg("--out").arg(out);
            if dev { shell::run(&mut build) } else { run_with_page(build) }
        }
        Task::Install => {
            run_with_page(site_command("build"))?;
            // `build.rs` embeds the page.
            let install = ["install", "--locked", "--path", "."];
            shell::run(shell::cargo_command().args(install).env("FAULTLINE_PAGE", page::dist_dir()))
        }
        Task::Package => {
            run_with_page(site_command("build"))?;
            shell::run(&mut site_command("archive"))
        }
        Task::CompleteTrunk => shell::run(&mut site_command("complete-trunk")),
        Task::Translations { args } => {
            shell::run(program_command("site")?.arg("translations").args(args))
        }
        Task::Pictures { accept } => {
            shell::run(program_command("site")?.arg("pictures").args(accept.then_some("--accept")))
        }
        Task::Notices => faultline_build::notices::update(),
        Task::Check(args) => Stages::report(|stages| check::check(&args, stages)),
        Task::Cases { lab, update } => {
            Stages::report(|stages| tests::cases(lab.as_deref(), update, stages))
        }
        Task::Test { filters, quick, full } => Stages::report(|stages| match full {
            Some(parts) => full::run_parts(&parts, stages),
            None if quick => tests::quick(stages),
            None if filters.is_empty() => tests::default(stages),
            None => tests::matching(&filters, stages),
        }),
        Task::Bench => {
            run_with_page(site_command("build"))?;
            bench::run_benchmarks(&page::dist_dir())
        }
        Task::Shot { no_build, dev, args } => {
            let folder = if no_build || args.iter().any(|arg| arg == "--help") {
                page::dist_dir()
            } else if dev {
                serve::build_once(None)?
            } else {
                run_with_page(site_command("build"))?;
                page::dist_dir()
            };
            bench::take_screenshot(&folder, &args)
        }
    }
}

#[cfg(test)]
mod trunk_tests {
    use super::*;

    #[test]
    fn trunk_hook_invokes_a_valid_xtask_subcommand() {
        let config = std::fs::read_to_string(shell::repo_root().join("Trunk.toml")).unwrap();
        let words = config.lines().find_map(|line| line.strip_prefix("command_arguments = "));
        let words: Vec<String> = serde_json::from_str(words.unwrap()).unwrap();
        let called = Cli::try_parse_from(words);
        assert!(matches!(called, Ok(Cli { task: Task::CompleteTrunk })));
    }
}
