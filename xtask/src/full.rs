//! `cargo xtask test --full`: the exhaustive tests, in named parts.

use anyhow::{Context, Result};
use faultline_build::shell::{cargo_command, run};
use faultline_build::{generators, page, setup};

use crate::stages::Stages;
use crate::test_build::linting_cargo;
use crate::test_run::{TestRun, run_all};
use crate::{compiler, lab_page, tests};

#[derive(Clone)]
enum Part {
    /// The native tests of all labs.
    Labs,
    /// The native tests of one lab, or else of all other crates.
    Native(Option<String>),
    Docs,
    /// The browser tests whose names contain one of these texts.
    Browser(&'static [&'static str]),
    /// The browser tests that no other part has.
    OtherBrowser,
    /// The tests of `delivery.rs` whose names contain this text.
    Delivery(&'static str),
}

/// Each lab is a part too.
const PARTS: &[(&str, Part)] = &[
    ("labs", Part::Labs),
    ("shared", Part::Native(None)),
    ("docs", Part::Docs),
    ("browser", Part::OtherBrowser),
    ("accessibility", Part::Browser(&["axe::", "fuzz::"])),
    ("layout", Part::Browser(&["layout::", "stage::", "translated_page::"])),
    ("lessons", Part::Browser(&["lesson_walkthroughs::lessons"])),
    ("challenges", Part::Browser(&["lesson_walkthroughs::challenges"])),
    ("generators", Part::Browser(&["generators::"])),
    ("serve", Part::Delivery("serve")),
    ("install", Part::Delivery("install_from_git")),
    ("archive", Part::Delivery("archive")),
];

/// Runs the parts with these names, or all parts if there is no name.
pub fn run_parts(names: &[String], stages: &Stages) -> Result<()> {
    let mut parts: Vec<Part> = names.iter().map(|name| find_part(name)).collect::<Result<_>>()?;
    setup::ensure_lint_tools()?;
    if parts.is_empty() {
        setup::ensure_all(&[tests::ensure_prerequisites, setup::ensure_webkit, || {
            generators::python().map(drop)
        }])?;
        tests::check_sources(stages)?;
        parts.extend(PARTS.iter().map(|(_, part)| part.clone()));
    }

    let build = tests::compile(stages)?;
    if parts.iter().any(|part| matches!(part, Part::Browser(_) | Part::OtherBrowser)) {
        setup::ensure_webkit()?;
        tests::build_site(stages)?;
    }

    let full = |run: TestRun| run.env("FAULTLINE_FULL", "1");
    let in_browser = |program, args: &[&str]| {
        full(build.program(program)?.with_args(args)).run_in_browser(&page::dist_dir(), stages)
    };
    parts.iter().try_for_each(|part| match part {
        Part::Labs => {
            let labs = build.native_tests().filter(|it| it.lab().is_some());
            stages.run("native tests", || run_all(labs.map(|it| full(it.whole())), stages))
        }
        Part::Native(lab) => {
            let own = build.native_tests().filter(|it| it.lab() == lab.as_deref());
            stages.run("native tests", || run_all(own.map(|it| full(it.whole())), stages))
        }
        Part::Docs => stages.run("documentation", check_documentation),
        Part::Browser(filters) => in_browser("page", filters),
        Part::OtherBrowser => in_browser("page", &skip_browser_parts()),
        Part::Delivery(filter) => {
            setup::ensure_chromium().and_then(|()| in_browser("delivery", &[filter]))
        }
    })
}

fn find_part(name: &str) -> Result<Part> {
    match PARTS.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)) {
        Some((_, part)) => Ok(part.clone()),
        None => {
            lab_page::resolve_lab_id(name).map(|lab| Part::Native(Some(lab))).with_context(|| {
                format!(
                    "a part is {} or a lab",
                    PARTS.iter().map(|it| it.0).collect::<Vec<_>>().join(", ")
                )
            })
        }
    }
}

fn skip_browser_parts() -> Vec<&'static str> {
    let filters = PARTS.iter().flat_map(|(_, part)| match part {
        Part::Browser(filters) => *filters,
        _ => &[],
    });
    filters.flat_map(|filter| ["--skip", filter]).collect()
}

fn check_documentation() -> Result<()> {
    run(linting_cargo("test").args(["--workspace", "--doc"]))?;
    compiler::enforce(run(cargo_command()
        .args(["doc", "--workspace", "--locked", "--no-deps"])
        .env("RUSTDOCFLAGS", "-D warnings")))
}

#[cfg(test)]
mod workflow_tests {
    use super::*;

    #[test]
    fn the_scheduled_workflow_runs_every_part() {
        let workflow = include_str!("../../.github/workflows/full.yml");
        let listed = workflow.lines().find_map(|line| line.trim().strip_prefix("part: "));
        let names: Vec<_> = PARTS.iter().map(|(name, _)| *name).collect();
        assert_eq!(listed, Some(format!("[{}]", names.join(", ")).as_str()));
    }
}
