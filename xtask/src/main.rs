//! `cargo xtask`: everything that is done to this repository, in one program.
//!
//! | file | what it does |
//! |---|---|
//! | `page.rs` | builds the page into `dist/`: cargo, wasm-bindgen, the files that `index.html` lists |
//! | `index.rs` | reads and rewrites `index.html` |
//! | `single.rs` | the whole page in one file |
//! | `offline.rs` | what makes the site one that can be installed, and opened without a network |
//! | `stubs.rs` | a small static page for each lab, with pictures |
//! | `lean.rs` | takes comments and indents from scripts and style sheets |
//! | `split.rs` | takes the program apart into parts that are fetched when they are needed |
//! | `sizes.rs` | compresses what was built and prints the table of sizes |
//! | `sources.rs` | cuts the Rust source of each rule from the labs |
//! | `tests.rs` | every check, in order |
//! | `bench.rs` | the benchmarks, natively and in the browser; pictures of the page |
//! | `setup.rs` | installs what is missing: wasm target, rustfmt, clippy, Chromium |
//! | `programs.rs` | where the browsers and their drivers are |
//! | `shell.rs` | runs a command and says so |

use anyhow::Result;
use clap::{Parser, Subcommand};
use faultline::cli::serve::{self, ServeArgs};
use faultline::cli::server;
use page::Profile;
use std::io;
use std::path::PathBuf;
use std::process::ExitCode;
use stubs::Site;

mod bench;
mod index;
mod lean;
mod offline;
mod page;
mod programs;
mod setup;
mod shell;
mod single;
mod sizes;
mod sources;
mod split;
mod stubs;
mod tests;

/// Builds, serves, tests and measures the Faultline page.
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask", version)]
struct Cli {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Build the page and serve it on this computer.
    ///
    /// Adds the wasm target by rustup when it is missing. Serves with the strict content security
    /// policy that the page promises to work under. Run it again to rebuild.
    Serve {
        #[command(flatten)]
        how: ServeArgs,
        /// Build without optimisation: quicker to build, slower to run. Leaves out the one file for download.
        #[arg(long)]
        dev: bool,
    },
    /// Build the page into `dist/`, ready for any static host.
    ///
    /// All addresses in it are relative, so it works under any path. A `.br` and a `.gz` stand
    /// beside each file for hosts that can send them. One file is `faultline.html`, everything in one,
    /// which the page offers for download. Prints the table of sizes.
    Build {
        /// Build without optimisation: quicker to build, slower to run.
        #[arg(long)]
        dev: bool,
        /// Leave the program in one file, rather than in parts that are fetched when they are needed.
        #[arg(long, conflicts_with = "dev")]
        whole: bool,
        /// Only write `dist/faultline.html`: everything in one file, which opens without a server.
        #[arg(long, conflicts_with_all = ["dev", "whole"])]
        single: bool,
        /// Where the site will be: https://HOST/path/
        ///
        /// Programs that show a preview of a link need the whole address of its picture. All else works
        /// without.
        #[arg(long, value_name = "ADDRESS", conflicts_with = "single")]
        site: Option<Site>,
        /// Write it into this folder instead of `dist/`. What was built there before is replaced.
        #[arg(long, value_name = "FOLDER", conflicts_with = "single", value_parser = absolute)]
        out: Option<PathBuf>,
    },
    /// Install the command line with the page inside: `faultline serve` then opens it anywhere.
    Install,
    /// Make `target/package/faultline-VERSION.crate`: the sources and the built page, for `cargo install`.
    Package,
    /// Add to what Trunk builds all that it does not: see `Trunk.toml`, which calls this.
    #[command(hide = true)]
    CompleteTrunk,
    /// Run everything that must pass: format, lints, tests, docs, build, and the page in a browser.
    ///
    /// Installs what is missing: the wasm target, rustfmt and clippy by rustup; Chromium with its driver
    /// and Firefox by apt-get where that is possible, and else says how to get them; Firefox's driver by
    /// cargo.
    Test {
        /// Only format, lints and native tests: leaves out the documentation, the build and the browser.
        #[arg(long)]
        quick: bool,
    },
    /// Run the benchmarks natively (criterion) and in headless Chromium, and print both.
    ///
    /// The page at `#/bench` runs the same workloads and puts its figures into `#bench-result`.
    Bench,
    /// Take a picture of the page, after playing a few acts on it.
    ///
    /// Example: cargo xtask shot '#/lab/raft' 1280x800 raft.png --theme dark --do click:Play --do for:2000
    ///
    /// `cargo xtask shot --help` tells all acts.
    #[command(disable_help_flag = true)]
    Shot {
        /// Take `dist/` as it is.
        #[arg(long)]
        no_build: bool,
        /// Build without optimisation: quicker to build, slower to run.
        #[arg(long)]
        dev: bool,
        /// ROUTE WIDTHxHEIGHT PICTURE.png and options.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true, required = true)]
        args: Vec<String>,
    },
}

/// A path as it was meant where the command was given: it is carried out in the repository's root.
fn absolute(path: &str) -> io::Result<PathBuf> {
    std::path::absolute(path)
}

fn main() -> ExitCode {
    match run(Cli::parse().task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nerror: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(task: Task) -> Result<()> {
    std::env::set_current_dir(shell::root())?;
    match task {
        Task::Serve { how, dev } => {
            let dist = page::build(Profile::new(dev), None, &page::dist())?;
            println!("Run this again to rebuild.");
            Ok(serve::open(server::Site::Folder(dist), &how, &mut io::stdout())?)
        }
        Task::Build { single: true, .. } => {
            setup::wasm_target()?;
            std::fs::create_dir_all(page::dist())?;
            single::write(&page::dist())
        }
        Task::Build { dev, whole, site, out, .. } => {
            let profile = if whole { Profile::Whole } else { Profile::new(dev) };
            page::build(profile, site.as_ref(), &out.unwrap_or_else(page::dist)).map(drop)
        }
        Task::Install => {
            // `build/page.rs` puts the page in.
            let page = page::build(Profile::Release, None, &page::dist())?;
            let install = ["install", "--locked", "--path", "."];
            shell::run(shell::cargo().args(install).env("FAULTLINE_PAGE", page))
        }
        Task::Package => {
            page::build(Profile::Release, None, &page::dist())?;
            // The page is not in git, which cargo calls dirty.
            shell::run(shell::cargo().args(["package", "--locked", "--allow-dirty", "--no-verify"]))
        }
        Task::CompleteTrunk => page::complete_trunk(),
        Task::Test { quick } => tests::test(quick),
        Task::Bench => bench::bench(),
        Task::Shot { no_build, dev, args } => {
            bench::shot((!no_build).then(|| Profile::new(dev)), &args)
        }
    }
}

#[cfg(test)]
mod called_by_others {
    use super::*;

    #[test]
    fn the_task_that_trunk_calls_is_there() {
        let config = std::fs::read_to_string(shell::root().join("Trunk.toml")).unwrap();
        let words = config.lines().find_map(|line| line.strip_prefix("command_arguments = "));
        let words: Vec<String> = serde_json::from_str(words.unwrap()).unwrap();
        let called = Cli::try_parse_from(words);
        assert!(matches!(called, Ok(Cli { task: Task::CompleteTrunk })));
    }
}
