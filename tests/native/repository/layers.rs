//! The dependencies between the workspace's crates, and between the modules of `faultline-course`.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;
use std::sync::LazyLock;

use faultline::labs::ALL;
use serde_json::Value;

use crate::repository::tidy::lines_containing;

/// The names of each workspace member's direct dependencies. The flag is `true` for a dev-dependency, which only tests
/// need.
static DIRECT_DEPENDENCIES: LazyLock<BTreeMap<String, Vec<(String, bool)>>> = LazyLock::new(|| {
    let arguments = ["metadata", "--no-deps", "--format-version=1", "--offline"];
    let output = Command::new(env!("CARGO")).args(arguments).output().unwrap();
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let name = |value: &Value| value["name"].as_str().unwrap().to_owned();
    let member = |package: &Value| {
        let dependencies = package["dependencies"].as_array().unwrap().iter();
        (name(package), dependencies.map(|it| (name(it), it["kind"] == "dev")).collect())
    };
    metadata["packages"].as_array().unwrap().iter().map(member).collect()
});

/// Returns all dependencies of a member, direct or through other members.
fn dependencies_of(member: &str, with_tests: bool) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for (name, _) in DIRECT_DEPENDENCIES[member].iter().filter(|(_, is_dev)| with_tests || !is_dev)
    {
        all.insert(name.clone());
        if DIRECT_DEPENDENCIES.contains_key(name) {
            all.extend(dependencies_of(name, false));
        }
    }
    all
}

/// Returns the workspace members that depend on a crate, including through their dev-dependencies.
fn dependents_of(name: &str) -> Vec<&'static str> {
    DIRECT_DEPENDENCIES
        .keys()
        .filter(|member| dependencies_of(member, true).contains(name))
        .map(String::as_str)
        .collect()
}

#[test]
fn only_top_level_crates_depend_on_lab_crates() {
    for lab in ALL {
        assert_eq!(
            dependents_of(&format!("faultline-{}", lab.id)),
            ["browser", "faultline", "site"]
        );
    }
    assert_eq!(dependents_of("monty"), ["browser", "faultline", "faultline-workbench", "site"]);
}

#[test]
fn lab_crates_depend_only_on_the_crates_for_building_labs() {
    for lab in ALL {
        let needs = dependencies_of(&format!("faultline-{}", lab.id), false);
        let own = needs.iter().filter_map(|name| name.strip_prefix("faultline-"));
        let own: Vec<_> = own.filter(|name| *name != "picture").collect();
        assert_eq!(own, ["kit", "language", "macros", "rulebook", "sim"], "{}", lab.id);
    }
}

#[test]
fn only_the_sim_crate_depends_on_rand() {
    let is_direct =
        |member: &&String| DIRECT_DEPENDENCIES[*member].contains(&("rand".into(), false));
    let members: Vec<_> = DIRECT_DEPENDENCIES.keys().filter(is_direct).collect();
    assert_eq!(members, ["faultline-features", "faultline-sim"]);
    assert_eq!(dependents_of("faultline-features"), [""; 0]);
}

#[test]
fn only_ui_and_top_level_crates_depend_on_web_crates() {
    for name in ["yew", "web-sys", "js-sys", "wasm-bindgen"] {
        assert_eq!(dependents_of(name), ["browser", "faultline", "faultline-ui", "site"], "{name}");
    }
}

#[test]
fn xtask_does_not_depend_on_the_library() {
    let needs = dependencies_of("xtask", true);
    let own: Vec<_> = needs.iter().filter_map(|name| name.strip_prefix("faultline")).collect();
    assert_eq!(own, ["-build", "-language", "-rulebook", "-server", "-translation"]);
}

#[test]
fn lessons_depend_on_outages_and_the_course_plan_but_not_the_reverse() {
    let references = |from: &str, to: &str| {
        lines_containing(&format!("course/{from}"), &[&format!("::{to} as "), &format!("{to}::")])
    };
    for module in ["outage", "course"] {
        assert!(!references("lesson", module).is_empty(), "references to {module} are detected");
        assert_eq!(references(module, "lesson"), [""; 0]);
    }
}

#[test]
fn a_single_lab_gets_the_features_of_the_whole_workspace() {
    let libraries = |selection: &str| -> BTreeSet<String> {
        let mut tree = Command::new(env!("CARGO"));
        tree.args(["tree", "--locked", "--prefix=none", "--format={p} {f}"]);
        let output = tree.args(selection.split(' ')).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

        let text = String::from_utf8(output.stdout).unwrap().replace(" (*)", "");
        let lines = text.lines().filter(|it| !it.is_empty() && !it.contains("faultline-features"));
        lines.map(String::from).collect()
    };

    // A library that a macro also uses has a second set of features, which could hide a difference.
    let linked = "--edges=no-build,no-proc-macro";
    let page = "--target=wasm32-unknown-unknown --edges=no-dev";
    for (lab, whole) in [
        (String::new(), "--workspace".into()),
        (format!(" {linked}"), format!("--workspace {linked}")),
        (format!(" -pfaultline-ui {page}"), format!("-pfaultline --features=page {page}")),
    ] {
        let own = libraries(&format!("-pfaultline-request -pfaultline-features{lab}"));
        assert_eq!(&own - &libraries(&whole), BTreeSet::new(), "see xtask/features");
    }
}
