//! Tests that a failed check names the time, the nodes and the real reason, and does so once.

use faultline_course::lesson::AssignmentChecks;
use faultline_sim::linearizability::Finding;

use super::grading::assignment_card;

/// Returns the events of the goals that fail with the assignment's own seed, after `old` is replaced in its solution.
fn feedback(id: &str, old: &str, new: &str) -> Vec<String> {
    let card = assignment_card(id, &format!("attempt change {old} => {new}"));
    let program = &card.assignment().unwrap().attempts.last().unwrap().text;
    let mut checks = AssignmentChecks::new(&card.with_program(program).unwrap()).unwrap();
    while checks.report.finished_runs == 0 {
        checks.advance();
    }
    let failures = checks.report.goals.into_iter().filter_map(|it| it.first_failure);
    failures.filter_map(|it| Some(it.missed.event?.1)).collect()
}

/// Returns the node ids in a text, in order.
pub(super) fn named_nodes(text: &str) -> Vec<&str> {
    let is_id = |word: &&str| matches!(word.as_bytes(), [b'n' | b'c' | b's', b'1'..=b'9']);
    text.split(|it: char| !it.is_alphanumeric()).filter(is_id).collect()
}

/// Asserts that there is one failure, that it begins with `time` and names `nodes`, and returns its text.
fn assert_one_reason(mut feedback: Vec<String>, time: &str, nodes: &str) -> String {
    assert_eq!(feedback.len(), 1, "{feedback:#?}");
    let event = feedback.remove(0);
    assert!(event.starts_with(time) && named_nodes(&event).join(" ") == nodes, "{event}");
    event
}

#[test]
fn an_election_is_explained_as_it_was_at_the_deadline() {
    // The next event after the deadline is the restart of n4, which removes the reason.
    let events = feedback(
        "survive-a-lost-coordinator",
        "node.watch()",
        "me == 4 and node.watch() or time.monotonic() > 21 and time.sleep(99)",
    );
    assert!(events[0].starts_with("30.000 s"), "{events:#?}");
    assert_eq!(named_nodes(&events[0]), ["n1", "n2", "n3", "n4"]);
}

#[test]
fn a_late_recovery_names_the_worker_and_the_time_of_its_crash() {
    let events =
        feedback("one-recovery-per-crash", "silence > TIMEOUT", "silence > (9 if now < 30 else 3)");
    assert!(assert_one_reason(events, "20.000 s", "n3 n1").contains("15.500 s"));
}

#[test]
fn a_second_recovery_names_the_restart_that_caused_it() {
    let events = feedback("one-recovery-per-crash", "saved or", "");
    let event = events.last().unwrap();
    assert!(event.contains("37.100 s") && named_nodes(event) == ["n1", "n3"], "{events:#?}");
}

#[test]
fn an_unserved_user_is_named_with_its_answer() {
    let mut events = feedback("retry-without-harm", "(OSError, TimeoutError)", "TimeoutError");
    // The script refuses another call after the outage, which has a goal of its own.
    assert_one_reason(events.split_off(1), "75.088 s", "c1 n1");
    assert!(assert_one_reason(events, "6.674 s", "c3 n3").contains("service unavailable"));
}

#[test]
fn a_lost_broadcast_is_reported_once() {
    let events = feedback("reliable-broadcast", "save(values)", "pass");
    assert_one_reason(events, "50.000 s", "n1 n2 n4 n1");
}

#[test]
fn a_stale_read_is_reported_with_the_newer_write() {
    let events = feedback("linearizable-store", "len(nodes) // 2 + 1", "1");
    let event = assert_one_reason(events, "2.309 s", "n3 c3 c3 n1 c2");
    assert!(["126630", "628751", "2.216 s"].iter().all(|it| event.contains(it)), "{event}");
}

#[test]
fn a_stale_read_is_shown_with_the_reply_that_it_contradicts() {
    let script = crate::LAB.scenario("a-stale-read").unwrap().script.parse().unwrap();
    let outcome = faultline_play::run_script(&script, Default::default()).unwrap();
    let finding = outcome.run.client_history().unwrap().finding;
    assert!(matches!(finding, Finding::Contradiction { since: Some(_), .. }), "{finding:?}");
}
