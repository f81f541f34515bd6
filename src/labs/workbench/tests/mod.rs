//! Tests with programs that learners could write.

mod assignments;
mod feedback;
mod grading;
mod judges;
mod picture;
mod python;

faultline_testkit::lab_tests!(
    crate::LAB,
    // These scenarios violate an invariant on purpose: their program has a bug, or a node loses its disk.
    expected_violations: &[
        ("a-mistake-in-the-text", &["runs-on"]),
        ("a-leader-without-votes", &["elected-by-majority"]),
        ("a-breaker-that-hides", &["true-state"]),
        ("a-participant-decides-alone", &["atomic"]),
        ("an-invariant-of-your-own", &["own-invariant"]),
    ],
    // Interpreting Python is slow, so random runs use small clusters, except for 200 seeds of a full test run.
    vary: |setup| {
        if setup.seed < faultline_testkit::effort(0, 200) {
            return;
        }
        for (name, most) in [("nodes", 3), ("users", 1)] {
            setup.set_param(name, setup.param(name).min(most)).expect("it is within the range");
        }
    },
);

/// Returns the title and the text of each case in a file. A case starts with a line `== TITLE`.
fn parse_cases(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.split("\n== ").skip(1).map(|case| case.split_once('\n').unwrap())
}
