//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::MarkShape;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments::assert_always;

use crate::view::{ClientState, Facts, Role};

/// Returns the picture at the end of a script, which starts with the lab's parameters.
fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab pbft seed=1 {lines}"))
}

#[test]
fn the_prepare_phase_does_not_begin_until_a_backup_has_the_proposal() {
    let drawn = after("; 1ms partition n1 c1 c2 | n2 n3 n4; 2s stop");
    assert_eq!(drawn.subject::<Facts>().phase, 0);
}

#[test]
fn a_request_that_nobody_proposes_is_not_shown_as_answered() {
    let drawn = after("; 2s partition c1 c2 | n1 n2 n3 n4; 12s stop");
    assert_eq!(drawn.subject::<Facts>().phase, 0);
}

#[test]
fn the_votes_of_liars_do_not_begin_the_commit_phase() {
    let drawn = after("; 1ms fault n3 wrong-digest; 1ms fault n4 wrong-digest; 2s stop");
    assert_eq!(drawn.subject::<Facts>().phase, 1);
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
fn an_isolated_client_is_not_shown_as_served() {
    let drawn = after("; 2s partition c1 | n1 n2 n3 n4 c2; +1ms stop");
    assert_eq!(drawn.subject::<Facts>().clients[0].1, ClientState::CutOff);
}

#[test]
fn the_votes_are_marked_as_outdated_while_a_newer_request_is_on_its_way() {
    let is_outdated = |ms| after(&format!("; {ms}ms stop")).subject::<Facts>().is_outdated;
    assert_eq!([1_400, 2_000, 5_501, 6_000].map(is_outdated), [false, false, true, false]);
}

#[test]
fn a_replica_that_has_fallen_behind_is_an_error() {
    let drawn = after("; 2s partition n2 | n1 n3 n4 c1 c2; 4500ms stop");
    assert_eq!(drawn.subject::<Facts>().replicas[1].role, Role::Behind);
    assert!(drawn.scene.error.is_some());
}

#[test]
fn an_isolated_client_does_not_hide_the_votes_for_the_other_one() {
    let drawn = after("; 2s partition c1 | n1 n2 n3 n4 c2; 8425ms stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!((facts.phase, facts.is_outdated), (3, false));
}

#[test]
fn two_requests_for_the_same_amount_look_different() {
    let drawn = Drawn::after(
        "lab pbft seed=2951; 2993ms fault n1 equivocate; 5007ms fault n2 equivocate; 7945ms stop",
    );
    let labels = drawn.marks().iter().filter_map(|it| match &it.ink {
        MarkShape::Text { text, .. } if text.contains('+') => Some(text),
        _ => None,
    });
    assert_eq!(std::collections::BTreeSet::from_iter(labels).len(), 2);
}

#[test]
fn a_checkpoint_does_not_erase_the_votes() {
    let drawn = after("; 11800ms stop");
    assert!(drawn.subject::<Facts>().replicas.iter().all(|it| it.ballots[1].equal_votes == 4));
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
fn an_old_primary_does_not_hide_the_progress_of_the_new_one() {
    let drawn = after(
        "; 2023ms pause c2; 4307ms crash n1; 7275ms slow n1 200ms; 9631ms resume c2; 9631ms restart n1; 10164ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().phase, 1);
}

#[test]
fn the_votes_stay_while_the_replies_are_on_their_way() {
    assert_eq!(
        after("; 2148ms crash n1; 7599ms stop").subject::<Facts>().replicas[1].ballots[1]
            .equal_votes,
        3
    );
}

#[test]
fn a_replica_does_not_want_to_replace_the_primary_that_it_asked_for() {
    let drawn = after("; 4885ms crash n1; 10071ms stop");
    let replicas = &drawn.subject::<Facts>().replicas;
    assert_eq!(replicas[1].role, Role::Primary);
    assert_ne!(replicas[2].role, Role::ChangingView);
}

#[test]
fn a_stopped_primary_is_named_as_the_primary() {
    let is_named = |node| {
        after(&format!("; 2s pause {node}; 3s stop")).texts().any(|it| it.contains("proposes"))
    };
    assert_eq!(["n1", "n2"].map(is_named), [true, false]);
}

#[test]
fn a_liar_causes_no_error_before_its_first_lie() {
    for lie in ["fault n1 equivocate", "fault n3 wrong-digest; +0ms fault n4 wrong-digest"] {
        let has_error = |end| after(&format!("; 2s {lie}; {end} stop")).scene.error.is_some();
        assert_eq!(["2600ms", "3s"].map(has_error), [false, true], "{lie}");
    }
}

#[test]
fn votes_are_current_while_their_client_waits_for_the_replies() {
    let drawn = after("; 2621ms crash n1; 7557ms stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!((facts.phase, facts.is_outdated), (3, false));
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
fn the_error_names_the_replica_that_is_labelled_as_behind() {
    let drawn = Drawn::after(
        "lab pbft seed=33; 2135ms fault n1 equivocate; 3164ms crash n1; 4570ms restart n1; 5499ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains('4'));
}

#[test]
fn the_error_does_not_blame_one_crash_for_a_lost_quorum() {
    let drawn = Drawn::after(
        "lab pbft seed=9394; 3647ms cut c2 n1; 5651ms fault n4 wrong-digest; 6355ms crash n1; 7691ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains("primary"));
}

#[test]
fn the_error_and_the_card_agree_on_an_isolated_replica() {
    let drawn = Drawn::after(
        "lab pbft seed=5575; 1559ms partition n2 | n1 n3 n4 c1 c2; 2106ms partition n4 | n1 n2 n3 c1 c2; 3367ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().replicas[3].role, Role::Behind);
}

#[test]
fn no_phase_is_current_while_no_replica_has_the_request() {
    let drawn = Drawn::after(
        "lab pbft seed=3807; 1381ms crash c1; 4348ms fault n4 wrong-digest; 6526ms partition c2 | n1 n2 n3 n4 c1; 8988ms heal all; 9491ms stop",
    );
    assert!(drawn.subject::<Facts>().is_outdated);
}

#[test]
fn a_primary_that_is_behind_says_so() {
    let drawn = Drawn::after(
        "lab pbft seed=9231; 3947ms fault n4 wrong-digest; 6112ms crash n1; 8776ms restart n1; 10378ms stop",
    );
    assert!(drawn.texts().any(|it| it == "has fallen behind"));
}

#[test]
fn no_phase_is_current_without_a_primary() {
    let drawn = Drawn::after(
        "lab pbft seed=9407; 2697ms crash n1; 3554ms cut c1 n1; 3873ms fault n4 wrong-digest; 5482ms stop",
    );
    assert!(drawn.subject::<Facts>().is_outdated);
}

#[test]
fn the_timeline_does_not_serve_clients_after_a_split() {
    let drawn = Drawn::after(
        "lab pbft seed=3556; 2748ms fault n1 equivocate; 4403ms fault n2 equivocate; 9209ms stop",
    );
    let mut bars = drawn.scene.requests.intervals().1.iter();
    assert_eq!(bars.rfind(|it| it.served() + it.harmed() > 0).unwrap().served(), 0);
}

#[test]
fn a_timeout_detects_a_cut_between_other_replicas() {
    let drawn = Drawn::after(
        "lab pbft seed=6296; 2154ms cut n1 c1; 2738ms crash n4; 5723ms cut n1 n3; 8386ms stop",
    );
    assert!(drawn.scene.faults[2].has(faultline_sim::faults::FaultStage::Detected));
}

#[test]
fn a_replica_that_a_past_lie_left_behind_is_an_error() {
    let drawn = Drawn::after(
        "lab pbft seed=9041; 2987ms slow n1 200ms; 5957ms fault n1 equivocate; 8672ms command n1 mend; 9900ms stop",
    );
    assert!(drawn.scene.error.is_some());
}

#[test]
fn an_abandoned_proposal_does_not_hide_the_replies() {
    let drawn = Drawn::after(
        "lab pbft seed=7549; 3266ms crash n4; 3647ms fault n3 wrong-digest; 6689ms command n3 mend; 9092ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().phase, 3);
}

#[test]
fn a_quorum_that_a_replica_cannot_execute_says_so() {
    let drawn = Drawn::after(
        "lab pbft seed=1248; 3184ms fault n1 equivocate; 4596ms slow n4 200ms; 7092ms command n1 mend; 10185ms stop",
    );
    assert_eq!(drawn.texts().filter(|it| it.starts_with("Old balance")).count(), 1);
}

#[test]
fn a_slow_replica_still_needs_its_votes() {
    let drawn = Drawn::after(
        "lab pbft seed=9666; 3086ms slow n1 200ms; 6113ms crash c1; 7763ms cut c2 n3; 8039ms restart c1; 8039ms heal all; 8520ms stop",
    );
    assert_eq!(drawn.texts().filter(|it| it.starts_with("Balance")).count(), 3);
}

#[test]
fn a_request_that_ended_before_a_fault_is_outdated() {
    let drawn = Drawn::after(
        "lab pbft seed=9994; 3541ms crash c1; 4156ms fault n4 wrong-digest; 4367ms partition c2 | n1 n2 n3 n4 c1; 6920ms stop",
    );
    assert!(drawn.subject::<Facts>().is_outdated);
}

#[test]
fn an_old_answer_does_not_seem_to_come_from_a_deceived_replica() {
    let drawn = Drawn::after(
        "lab pbft seed=6591; 2851ms fault n1 equivocate; 4462ms partition c2 | n1 n2 n3 n4 c1; 6355ms heal all; 6839ms stop",
    );
    assert_eq!(drawn.texts().filter(|it| it.starts_with("got balance")).count(), 1);
}

#[test]
fn votes_are_dated_once_an_isolated_client_has_asked() {
    for lie in ["", "; 1839ms fault n1 equivocate"] {
        let cut = "1370ms partition c2 | n1 n2 n3 n4 c1";
        let drawn = Drawn::after(&format!("lab pbft seed=412; {cut}{lie}; 4899ms stop"));
        assert!(drawn.subject::<Facts>().is_outdated, "{lie}");
    }
}
