//! A comparison forgets nothing: the learner's run, the earlier runs, the story and the actions.

use faultline_controller::{ComparisonMsg, Edit, PlaybackMsg};
use faultline_sim::{Span, Time};

use super::{Player, STILL, ask, explore, names, press, score, wait};

#[test]
fn a_link_returns_to_the_learners_own_run_and_story() {
    let mut player = explore("raft");
    press(&mut player, 0);
    wait(&mut player, 1_000);
    let own = player.controller.address();
    ask(&mut player, "bully");

    let mut linked = Player::open(&player.shared_route(), STILL);
    assert_eq!((names(&linked), score(&linked)), (names(&player), score(&player)));
    assert!(linked.controller.own_session().is_some(), "the menu needs the run");
    assert!(linked.controller.can_undo_and_redo().0);

    linked.send(ComparisonMsg::Close);
    assert_eq!(linked.controller.address(), own);
}

#[test]
fn two_undos_are_redone_in_order() {
    let mut player = explore("raft");
    press(&mut player, 0);
    wait(&mut player, 1_000);
    ask(&mut player, "three-servers");
    player.act("restart down");
    wait(&mut player, 500);

    let actions = player.actions();
    [Edit::Undo, Edit::Undo, Edit::Redo, Edit::Redo].into_iter().for_each(|it| player.send(it));
    assert_eq!(player.actions(), actions);
}

#[test]
fn acting_in_the_past_says_where_the_later_actions_are() {
    let mut player = explore("raft");
    ask(&mut player, "three-servers");
    wait(&mut player, 1_000);
    player.act("crash leader");
    let crashed = player.actions();

    player.send(PlaybackMsg::Seek(player.clock() - Span::from_ms(500)));
    player.act("pause leader");
    let earlier = player.expect_toast("The earlier run is saved.").return_to_run.unwrap();
    player.send(Edit::SwitchRun(earlier));
    assert_eq!(player.actions(), crashed);
}

#[test]
fn a_link_counts_all_skipped_actions() {
    let mut player = explore("raft");
    for _ in 0..100 {
        player.act("pause c2");
        player.act("resume c2");
    }
    let mut setup = player.session().setup().clone();
    setup.set_param("clients", 0).unwrap();
    player.send(ComparisonMsg::CompareWith(setup, None));

    let linked = Player::open(&player.shared_route(), STILL);
    assert!(score(&linked).skipped.ends_with("199 more actions were skipped."));
}

#[test]
fn a_long_run_reopens_at_its_moment_with_the_learners_actions() {
    let route = "/lab/shed?sum=e3d5f&seed=1&arrivals=constant&rate=200&policy=bounded&important_percent=30\
        &work=constant&f=ks1@222920~e@224525&d=5b79af4374f87b12&own=1&at=156805@224525:walk&end";
    let mut player = Player::open(route, STILL);
    player.play_to_end();

    assert_eq!((player.clock(), player.crashed_nodes(0)), (Time(224_525_000), vec!["s1".into()]));
    assert!(player.session().has_own_faults());
    assert!(player.controller.toast().is_none(), "{:?}", player.controller.toast());
}

#[test]
fn a_reload_keeps_the_earlier_runs_and_the_actions_of_the_comparison() {
    let mut player = explore("raft");
    player.act("pause leader");
    player.send(Edit::Undo);
    ask(&mut player, "three-servers");
    player.act("crash leader");
    wait(&mut player, 500);

    let mut reloaded = player.reload();
    reloaded.send(ComparisonMsg::Close);
    player.send(ComparisonMsg::Close);
    assert_eq!(reloaded.session().runs().len(), 2);
    assert_eq!(reloaded.controller.address(), player.controller.address());
    assert_eq!(reloaded.crashed_nodes(0), ["n4"]);
}

#[test]
fn saved_runs_show_their_own_faults_and_keep_their_actions_after_a_reload() {
    let mut player = explore("raft");
    player.act("crash n1");
    player.send(Edit::Undo);
    player.act("crash n2");
    player.send(ComparisonMsg::CompareSavedRuns);
    player.act("pause n3");
    assert!(player.controller.comparison().unwrap().have_different_faults);

    let mut reloaded = player.reload();
    reloaded.send(ComparisonMsg::Close);
    assert_eq!(reloaded.actions(), ["crash n2", "pause n3"]);

    ask(&mut reloaded, "three-servers");
    assert!(!reloaded.controller.comparison().unwrap().have_different_faults);
}

#[test]
fn an_address_without_the_own_run_returns_to_its_first_side() {
    let sides = "a=lab breaker seed=1%0A2s pause s1%0A5s stop%0A&b=lab breaker seed=1 breaker=off%0A2s pause s1%0A5s stop%0A";
    let mut player =
        Player::open(&format!("/compare/breaker?{sides}&question=no-breaker&at=4000"), STILL);
    assert!(player.controller.own_session().is_some(), "the menu needs the run");

    player.send(ComparisonMsg::Close);
    assert_eq!((player.actions(), player.clock()), (vec!["pause s1".into()], Time(4_000_000)));
}

#[test]
fn the_snapshots_of_fifty_members_stay_within_the_weight_limit() {
    // The limit of 300,000 has room for 120 snapshots with 2,500 records each.
    let route = "/lab/swim?seed=1&members=50&f=1s_crash_n4~e@15000&own=1&at=11630@15000";
    let snapshots = Player::open(route, STILL).session().metrics_known().count();
    assert!(snapshots <= 120, "{snapshots}");
}
