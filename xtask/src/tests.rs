//! `cargo xtask test` and `cargo xtask cases`.

use anyhow::{Result, ensure};
use faultline_build::page::{self, BuildProfile};
use faultline_build::shell::{in_parallel, run};
use faultline_build::{setup, sources};
use std::process::Command;

use crate::stages::Stages;
use crate::test_build::{self, TestBuild};
use crate::test_run::run_all;
use crate::tools::Tools;
use crate::{lab_page, lints};

/// Runs the format check, the lints and the native tests.
pub fn quick(stages: &Stages) -> Result<()> {
    setup::ensure_lint_tools()?;
    check_sources(stages)?;
    run_native(&compile(stages)?, stages)
}

/// Runs the quick checks, and the browser's journeys on the optimized site, as far as the [tools](Tools) allow.
pub fn default(stages: &Stages) -> Result<()> {
    let tools = stages.run("prerequisites", || Tools::install(stages))?;
    if !tools.wasm_target {
        return quick(stages);
    }
    stages.run("format", lints::rust_format)?;

    // One sequence of stages would leave a core idle during downloads and link-time optimization.
    let (build, ()) = in_parallel(
        || compile(stages),
        || {
            check_javascript(stages)?;
            compile_page(stages)?;
            if tools.firefox { build_geckodriver(stages) } else { Ok(()) }
        },
    )?;
    in_parallel(|| run_native(&build, stages), || assemble_site(&["--for-tests"], stages))?;

    let list = std::fs::read_to_string("tests/browser/journeys.txt")?;
    let journeys = tools.journeys(&list);
    if journeys.is_empty() {
        return Ok(());
    }
    build.program("page")?.with_args(&journeys).run_in_browser(&page::dist_dir(), stages)
}

/// Runs the native and browser tests whose names contain one of these texts.
pub fn matching(filters: &[String], stages: &Stages) -> Result<()> {
    setup::ensure_lint_tools()?;
    let build = stages.run("compile and lint", TestBuild::everything)?;
    let native: Vec<_> = build.native_tests().filter(|it| it.has_match(filters)).collect();
    let browser = Some(build.program("page")?).filter(|it| it.has_match(filters));
    ensure!(
        !native.is_empty() || browser.is_some(),
        "no test's name contains {}",
        filters.join(" or ")
    );

    stages
        .run("native tests", || run_all(native.iter().map(|it| it.with_args(filters)), stages))?;
    let Some(browser) = browser else { return Ok(()) };

    let site = match std::env::var_os("FAULTLINE_DIST") {
        Some(folder) => folder.into(),
        None => build_site(stages).map(|()| page::dist_dir())?,
    };
    browser.with_args(filters).run_in_browser(&site, stages)
}

/// Runs the cases of one lab or of all labs, and checks their stories. `update` rewrites what is recorded.
pub fn cases(lab: Option<&str>, update: bool, stages: &Stages) -> Result<()> {
    setup::ensure_lint_tools()?;
    let labs = lab.map_or_else(sources::lab_ids, |lab| Ok(vec![lab_page::resolve_lab_id(lab)?]))?;
    let packages: Vec<_> = labs.iter().map(|lab| format!("faultline-{lab}")).collect();
    let build = stages.run("compile and lint", || TestBuild::of_labs(&packages))?;
    let runs = build
        .tests
        .iter()
        .filter(|it| it.lab().is_some())
        .map(|it| it.with_args(&["conformance::cases_", "conformance::each_press_"]));

    let runs = runs.map(|run| if update { run.env("FAULTLINE_UPDATE", "1") } else { run });
    stages.run("cases", || run_all(runs, stages))
}

/// Installs the tools that the tests need, or lists all that are missing.
pub fn ensure_prerequisites() -> Result<()> {
    setup::ensure_all(&[
        setup::ensure_lint_tools,
        setup::ensure_wasm_target,
        setup::ensure_chromium,
        setup::ensure_fonts,
        setup::ensure_firefox,
    ])
}

pub fn check_sources(stages: &Stages) -> Result<()> {
    stages.run("format", lints::rust_format)?;
    check_javascript(stages)
}

fn check_javascript(stages: &Stages) -> Result<()> {
    stages.run("npm installer", test_build::check_npm_installer)?;
    stages.run("JavaScript lints", lints::javascript)
}

pub fn compile(stages: &Stages) -> Result<TestBuild> {
    let build = stages.run("compile and lint", TestBuild::everything)?;
    build.deny_warnings().map(|()| build)
}

fn run_native(build: &TestBuild, stages: &Stages) -> Result<()> {
    stages.run("native tests", || run_all(build.native_tests().map(|it| it.whole()), stages))
}

/// Prepares the browsers and `dist`, once the tests have been compiled.
pub fn build_site(stages: &Stages) -> Result<()> {
    ensure_prerequisites()?;
    compile_page(stages)?;
    build_geckodriver(stages)?;
    assemble_site(&[], stages)
}

fn compile_page(stages: &Stages) -> Result<()> {
    stages.run("compile the page", || page::compile(BuildProfile::Split).map(drop))
}

fn build_geckodriver(stages: &Stages) -> Result<()> {
    stages.run("build Firefox's driver", setup::ensure_geckodriver)
}

/// Uses the tool from the test build, because `cargo run` would compile the library again.
fn assemble_site(flags: &[&str], stages: &Stages) -> Result<()> {
    stages.run("assemble the site", || {
        run(Command::new(test_build::output_dir().join("site")).arg("build").args(flags))
    })
}
