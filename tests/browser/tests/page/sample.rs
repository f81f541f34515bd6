//! The labs and exercises that a test visits: a representative sample, or all of them in `cargo xtask test --full`.
//!
//! The native tests cover the layout and the logic of every lab, so the sample only has to cover each kind of page.

use std::process::Command;

use faultline::labs::ALL;
use faultline_course::lesson::Listed;
use faultline_kit::Lab;

/// One lab for each kind of stage: a ring of nodes, a request path, a grid, plots, and a code editor.
const SAMPLE_LABS: [&str; 5] = ["raft", "shed", "raid", "phi", "workbench"];

/// Returns whether this is the exhaustive test run.
pub fn is_full_run() -> bool {
    std::env::var_os("FAULTLINE_FULL").is_some()
}

pub fn labs_under_test() -> impl Iterator<Item = &'static Lab> {
    ALL.iter().copied().filter(|lab| is_full_run() || SAMPLE_LABS.contains(&lab.id))
}

/// Returns the exercises with these ids, or all of them in the exhaustive run.
pub fn exercises_under_test(all: &'static [Listed], ids: &[&str]) -> Vec<&'static Listed> {
    let find = |id: &&str| all.iter().find(|listed| listed.id == *id).expect("it is listed");
    if is_full_run() { all.iter().collect() } else { ids.iter().map(find).collect() }
}

#[test]
fn every_sample_lab_id_exists() {
    assert!(SAMPLE_LABS.iter().all(|id| labs_under_test().any(|lab| lab.id == *id)));
}

#[test]
fn every_journey_exists() {
    let output = Command::new(std::env::current_exe().unwrap()).arg("--list").output().unwrap();
    let tests = String::from_utf8(output.stdout).unwrap();
    for name in include_str!("../../journeys.txt").lines().filter(|line| line.contains("::")) {
        assert!(tests.lines().any(|line| line.starts_with(name)), "{name} is not a test");
    }
}
