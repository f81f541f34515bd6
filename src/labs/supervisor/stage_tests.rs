//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Part, PartKind, Sign, Stage, Timeline, Tone};
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab supervisor seed=1\n", lines).scene.stage
}

/// Returns all parts of the wide picture.
fn parts(stage: &Stage) -> Vec<&Part> {
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(stage.parts.iter().rev()));
    while let Some(part) = open.pop() {
        found.push(part);
        open.extend(part.children(false).into_iter().rev());
    }
    found
}

fn timeline(lines: &str) -> Timeline {
    let stage = stage_after(lines);
    let found = parts(&stage).into_iter().find_map(|part| match &part.what {
        PartKind::Timeline(timeline) => Some(timeline.clone()),
        _ => None,
    });
    found.expect("the supervisor's card has a timeline")
}

fn signs(lines: &str) -> Vec<Sign> {
    timeline(lines).posts.iter().filter_map(|post| post.sign).collect()
}

#[test]
fn a_pause_is_not_shown_as_a_failure() {
    assert_eq!(signs("1s fault w1 exit; 3s stop"), [Sign::Fault, Sign::Right]);
    assert_eq!(signs("1s pause w1; +50ms stop"), [Sign::Paused]);
    assert_eq!(signs("1s pause w1; +50ms resume w1; 2s stop"), [Sign::Paused]);
}

#[test]
fn the_restart_of_another_process_is_not_shown_as_a_failed_attempt() {
    assert!(!signs("1s pause w1; +1ms fault w2 exit; +200ms stop").contains(&Sign::Wrong));
}

#[test]
fn restarts_of_a_process_that_is_cut_off_are_not_denied() {
    assert_eq!(timeline("3s stop").stretches[0].tone, Tone::Good);
    assert_ne!(timeline("1s partition s1 | w3; 1500ms stop").stretches[0].tone, Tone::Good);
}

#[test]
fn a_process_that_the_supervisor_stopped_is_not_blamed_for_giving_up() {
    assert_eq!(signs("1s partition s1 | w3; 5s stop"), []);
}

#[test]
fn the_alert_of_the_operator_ends_with_the_reset() {
    let is_alert =
        |part: &&Part| matches!(&part.what, PartKind::Figure(it) if it.sign == Some(Sign::Alert));
    let outage = "1s fault w2 bad-config; +0ms fault w2 exit";
    assert!(parts(&stage_after(&format!("{outage}; 5s stop"))).iter().any(is_alert));
    let reset = format!("{outage}; 5s command w2 mend; +0ms command s1 reset; 7s stop");
    assert!(!parts(&stage_after(&reset)).iter().any(is_alert));
}

#[test]
fn a_restart_of_the_supervisor_is_not_shown_as_a_fault_of_a_process() {
    assert_eq!(signs("1s crash s1; +1ms restart s1; 5s stop"), []);
}
