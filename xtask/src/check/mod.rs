//! `cargo xtask check`: the format check, lints and tests that the changed files need.

mod plan;

use anyhow::{Context, Result, ensure};
use clap::Args;
use faultline_build::shell::{capture_stdout, in_parallel, repo_root};
use faultline_build::{setup, sources};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::Command;

use crate::stages::Stages;
use crate::test_build::{self, TestBuild};
use crate::test_run::{TestProgram, TestRun, run_all};
use crate::{lints, serve};
use plan::Check;

/// The browser tests for a change to the page. They use only Raft.
const JOURNEY: &str = "actions::raft_";

#[derive(Args)]
pub struct CheckArgs {
    /// Check as if these files or folders had changed: src/labs/raft
    #[arg(value_parser = |path: &str| std::fs::canonicalize(path))]
    paths: Vec<PathBuf>,
    /// Check what has changed since this commit: origin/main
    #[arg(long, value_name = "COMMIT", conflicts_with = "paths")]
    since: Option<String>,
}

pub fn check(args: &CheckArgs, stages: &Stages) -> Result<()> {
    let mut checks = plan::checks_for(&changed_files(args)?);
    let labs = sources::lab_ids()?;
    checks.retain(|check| !matches!(check, Check::Lab(deleted) if !labs.contains(deleted)));
    ensure!(
        !checks.is_empty(),
        "no file has changed. Name a folder, or an earlier commit with --since"
    );
    setup::ensure_lint_tools()?;

    let (build, site) = in_parallel(
        || stages.run("compile and lint", || compile(&checks)),
        || check_sources_and_build_page(&checks, stages),
    )?;
    build.deny_warnings()?;

    let runs = build.native_tests().filter_map(|program| planned_run(program, &checks));
    stages.run("native tests", || run_all(runs, stages))?;
    site.map_or(Ok(()), |site| {
        build.program("page")?.with_args(&[JOURNEY]).run_in_browser(&site, stages)
    })
}

fn changed_files(args: &CheckArgs) -> Result<Vec<String>> {
    if !args.paths.is_empty() {
        let root = repo_root().canonicalize()?;
        let mut files = Vec::new();
        for path in &args.paths {
            let path = path
                .strip_prefix(&root)
                .with_context(|| format!("{} is outside the repository", path.display()))?;
            files.extend(git_files(&[
                "ls-files",
                "-zco",
                "--exclude-standard",
                &format!("./{}", path.display()),
            ])?);
        }
        return Ok(files);
    }

    let since = |commit| git_files(&["diff", "-z", "--name-only", "--no-renames", commit, "--"]);
    let mut files = since(args.since.as_deref().unwrap_or("HEAD"))?;
    files.extend(git_files(&["ls-files", "-zo", "--exclude-standard"])?);
    if files.is_empty() && args.since.is_none() {
        eprintln!("Everything is committed, so this checks the last commit.");
        files = since("HEAD~")?;
    }
    Ok(files)
}

fn git_files(args: &[&str]) -> Result<Vec<String>> {
    let list = capture_stdout(Command::new("git").args(args)).with_context(|| {
        format!(
            "`git {}` failed. Check the commit's name, or run `cargo xtask test --quick`",
            args.join(" ")
        )
    })?;
    Ok(list.split_terminator('\0').map(String::from).collect())
}

/// Returns the folder of the page, if a journey needs it.
fn check_sources_and_build_page(
    checks: &BTreeSet<Check>,
    stages: &Stages,
) -> Result<Option<PathBuf>> {
    stages.run("format", lints::rust_format)?;
    if checks.contains(&Check::JavaScript) {
        stages.run("JavaScript lints", lints::javascript)?;
    }
    let build = || setup::ensure_chromium().and_then(|()| serve::build_once(Some("raft")));
    checks.contains(&Check::Journey).then(|| stages.run("compile the page", build)).transpose()
}

fn compile(checks: &BTreeSet<Check>) -> Result<TestBuild> {
    if checks.contains(&Check::Workspace) {
        return test_build::check_npm_installer().and_then(|()| TestBuild::everything());
    }

    let packages: Vec<_> = checks
        .iter()
        .filter_map(|check| match check {
            Check::Crate(name) | Check::Lab(name) => Some(format!("faultline-{name}")),
            Check::SampleLab(name) => Some(format!("faultline-{name}")),
            _ => None,
        })
        .collect();

    if checks.iter().all(|check| matches!(check, Check::Lab(_))) {
        return TestBuild::of_labs(&packages);
    }

    // A shared crate may have integration tests, and its change must not break the browser tests.
    let is_shared = checks.iter().any(|check| matches!(check, Check::Crate(_) | Check::Journey));
    TestBuild::of(&packages, if is_shared { "--test=*" } else { "--test=native" })
}

fn planned_run(program: &TestProgram, checks: &BTreeSet<Check>) -> Option<TestRun> {
    if program.name == "native" {
        let filters = checks.iter().filter_map(|check| match check {
            Check::Native(filter) => Some(filter),
            _ => None,
        });
        return Some(program.with_args(&filters.into_iter().collect::<Vec<_>>()));
    }

    let is_in = |folder: &str| program.folder.starts_with(repo_root().join(folder));
    checks.iter().find_map(|check| match check {
        Check::Crate(name) if is_in(&format!("src/{name}")) => Some(program.whole()),
        Check::Lab(lab) if program.lab() == Some(lab) => Some(program.whole()),
        Check::SampleLab(lab) if program.lab() == Some(lab) => {
            Some(program.whole().env("FAULTLINE_SEEDS", "10"))
        }
        Check::Workspace if is_in("xtask") => Some(program.whole()),
        _ => None,
    })
}
