//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments::assert_always;

use crate::view::{ClientState, Facts, Role};

/// Returns the picture at the end of a script, which starts with the lab's parameters.
fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab pbft seed=1 {lines}"))
}

#[test]
fn a_paused_node_does_not_look_active() {
    let states = |lines| {
        let drawn = after(lines);
        let facts = drawn.subject::<Facts>();
        (facts.replicas[0].role, facts.clients[0].1)
    };
    assert!(matches!(states("; 2s stop"), (Role::Primary, ClientState::Served(_))));
    assert_eq!(
        states("; 2s pause n1; +0ms pause c1; +1ms stop"),
        (Role::Paused, ClientState::Paused)
    );
}

#[test]
fn the_votes_are_marked_as_outdated_while_a_newer_request_is_on_its_way() {
    let is_outdated = |ms| after(&format!("; {ms}ms stop")).subject::<Facts>().is_outdated;
    assert_eq!([1_400, 2_000, 5_501, 6_000].map(is_outdated), [false, false, true, false]);
}

#[test]
fn no_quorum_of_commits_is_shown_while_an_earlier_request_is_stuck() {
    let is_true = |drawn: &Drawn| {
        let facts = drawn.subject::<Facts>();
        let mut primaries = facts.replicas.iter().filter(|it| it.role == Role::Primary);
        let newest = facts.replicas.iter().map(|it| it.balance).max();
        facts.phase != 2
            || primaries.all(|it| it.ballots[1].equal_votes < 3 || Some(it.balance) < newest)
    };

    assert!(is_true(&after(
        "; 2s cut n1 n2; 4700ms pause n4; 7600ms heal all; 9100ms resume n4; 9650ms stop"
    )));
    assert_always(&crate::LAB, |drawn, _| is_true(drawn));
}

#[test]
fn a_liar_causes_no_error_before_its_first_lie() {
    for lie in ["fault n1 equivocate", "fault n3 wrong-digest; +0ms fault n4 wrong-digest"] {
        let has_error = |end| after(&format!("; 2s {lie}; {end} stop")).scene.error.is_some();
        assert_eq!(["2600ms", "3s"].map(has_error), [false, true], "{lie}");
    }
}

#[test]
fn forgery_is_announced_only_before_the_first_lie() {
    let is_announced = |ms| {
        let drawn = after(&format!("; 2s fault n4 wrong-digest; {ms}ms stop"));
        drawn.texts().any(|it| it.starts_with("Will forge"))
    };
    assert!(is_announced(2_100));
    assert_eq!((3_000..6_000).step_by(100).find(|ms| is_announced(*ms)), None);
}

#[test]
fn the_timeline_does_not_serve_clients_after_a_split() {
    let drawn = Drawn::after(
        "lab pbft seed=3556; 2748ms fault n1 equivocate; 4403ms fault n2 equivocate; 9209ms stop",
    );
    let mut bars = drawn.scene.requests.intervals().1.iter();
    assert_eq!(bars.rfind(|it| it.served() + it.harmed() > 0).unwrap().served(), 0);
}
