//! Opening a comparison, acting in it, and returning to the lab.

use faultline_controller::{ComparisonMsg, Edit, PlaybackMsg};
use faultline_kit::Witness;
use faultline_play::RunId;
use faultline_play::analysis::compare::Move;
use faultline_sim::Time;

use super::player::{Player, STILL};

/// Raft just after n5 has been elected.
const RAFT: &str = "/lab/raft?seed=5&at=20";

fn compare_with_variant(player: &mut Player, variant: &str, witness: Option<&'static Witness>) {
    let mut setup = player.session().setup().clone();
    setup.set_variant(variant).unwrap();
    player.send(ComparisonMsg::CompareWith(setup, witness));
}

/// Crashes n5 in the lab, and compares that run with the algorithm as printed.
fn open_comparison_after_a_crash() -> Player {
    let mut player = Player::open(RAFT, STILL);
    player.act("crash n5");
    player.go(Move::NextChange);
    compare_with_variant(&mut player, "as-printed", None);
    player
}

fn run_names(player: &Player) -> Vec<&str> {
    player.controller.runs().sides().iter().map(|side| side.name.as_str()).collect()
}

/// Shows a saved run, which reopens where the user left it, just before its crash.
#[track_caller]
fn assert_run_resumes_with_crash(player: &mut Player, run: RunId, node: &str) {
    player.send(Edit::SwitchRun(run));
    player.go(Move::Step);
    assert_eq!(player.crashed_nodes(0), [node]);
}

#[test]
fn four_forked_runs_can_be_switched_and_compared() {
    let nodes = ["n5", "n4", "n3", "n2"];
    let mut player = Player::open(RAFT, STILL);
    let fork_time = player.clock();
    player.crash_and_advance(nodes[0]);
    for node in &nodes[1..] {
        player.send(PlaybackMsg::Seek(fork_time));
        player.go(Move::Back);
        player.crash_and_advance(node);
    }

    assert_run_resumes_with_crash(&mut player, RunId(0), "n5");
    assert_run_resumes_with_crash(&mut player, RunId(2), "n3");
    assert_run_resumes_with_crash(&mut player, RunId(3), "n2");

    player.send(ComparisonMsg::CompareSavedRuns);
    let differences = &player.controller.comparison().unwrap().differences;
    for (side, node) in nodes.into_iter().enumerate() {
        assert_eq!(player.crashed_nodes(side), [node]);

        let (_, event) = differences[side].as_ref().unwrap();
        assert!(event.contains(&format!("{node} crashes")), "{event}");
    }

    player.send(ComparisonMsg::Close);
    assert_eq!(player.session().run_id(), RunId(3));
    assert_run_resumes_with_crash(&mut player, RunId(1), "n4");
}

#[test]
fn two_variants_are_compared_and_the_lab_resumes_afterwards() {
    let mut player = open_comparison_after_a_crash();
    assert_eq!(run_names(&player), ["corrected", "as-printed"]);
    assert!(player.controller.comparison().unwrap().differences[0].is_some());

    player.send(ComparisonMsg::Close);
    assert!(player.controller.comparison().is_none());
    assert!(!player.is_playing());

    let position = player.session().position();
    player.go(Move::Step);
    assert_eq!(player.session().position(), position + 1);
}

#[test]
fn leaving_a_comparison_of_saved_runs_reports_actions_that_became_invalid() {
    let mut player = Player::open(RAFT, STILL);
    player.act("pause n1");
    player.send(Edit::Undo);
    player.crash_and_advance("n5");
    player.send(ComparisonMsg::CompareSavedRuns);
    player.send(PlaybackMsg::ToTime(Time::ZERO));
    player.act("crash n5");
    assert_eq!(player.crashed_nodes(0), ["n5"]);

    player.send(ComparisonMsg::Close);
    player.expect_toast("“Kill n5” no longer applies: n5 is already down");
}

#[test]
fn actions_in_a_counterexample_do_not_affect_the_lab() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    let variant = player.session().lab().variants.iter().find(|it| it.name == "adopts-lower");
    compare_with_variant(&mut player, "adopts-lower", Some(&variant.unwrap().witnesses[0]));
    assert_eq!(run_names(&player), ["corrected", "adopts-lower"]);

    player.act("crash n3");
    assert!(player.crashed_nodes(0).contains(&"n3".into()));

    player.send(ComparisonMsg::Close);
    assert_eq!(player.actions(), [""; 0]);
}
