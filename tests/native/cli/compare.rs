//! `faultline compare` prints the numbers of *What if…*.

use super::{run_faultline, stdout_of};

const SPLIT: &str = include_str!("../controller/what_if/cases/compare-lacks-the-mean-wait.txt");

fn compared(args: &[&str], script: &str) -> String {
    stdout_of(&run_faultline(&[&["compare", "--script", "-"], args].concat(), script))
}

#[test]
fn a_comparison_ends_at_its_stop_with_the_measures_of_the_pages_question() {
    let text = compared(&["breaker", "--with", "breaker=off"], SPLIT);
    for expected in [
        "First difference: step 229",
        "Up to 17.000 s:",
        "Requests not served: 68 with a breaker and 60 without a breaker. \
         Mean wait: 168 ms with a breaker and 480 ms without a breaker.",
    ] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[test]
fn a_pair_of_labs_uses_the_scripts_lab_line_and_follows_the_leader() {
    let text = compared(&["bully-raft"], "lab raft seed=1\n2s crash n4\n4s stop\n");
    assert!(text.contains("lab bully seed=1") && text.contains("n5 crashed"), "{text}");
    assert!(text.contains("Writes lost: ") || text.contains("Time without a leader: "), "{text}");
}
