//! A setting that needs a new run replays the learner's actions.

use faultline_controller::{Edit, PartitionEdit, PartitionPreset, PlaybackMsg};
use faultline_sim::{Input, NodeId, Time};
use faultline_testkit::effort;

use super::player::{Player, RAFT_AFTER_ELECTION, STILL};

fn at_second(player: &mut Player, second: u64) {
    player.send(PlaybackMsg::Seek(Time(second * 1_000_000)));
}

fn raft_with_leader(seed: u64) -> (Player, NodeId) {
    let mut player = Player::open(&format!("/lab/raft?seed={seed}"), STILL);
    at_second(&mut player, 2);
    let leader = player.session().find("leader").unwrap();
    (player, leader)
}

fn inputs(player: &Player) -> Vec<(Time, Input)> {
    player.session().inputs().map(|it| (it.time, it.input.clone())).collect()
}

fn replay_with_seed(player: &mut Player, seed: u64) {
    let mut setup = player.session().setup_now();
    setup.seed = seed;
    player.send(Edit::ReplayWithSetup(setup));
}

#[test]
fn a_sixth_server_joins_the_majority_of_the_learners_partition() {
    let (mut player, _) = raft_with_leader(1);
    player.send(Edit::Partition(PartitionEdit::ApplyPreset(PartitionPreset::LeaderInMinority)));
    player.send(Edit::Partition(PartitionEdit::Apply));
    at_second(&mut player, 4);

    for mut player in [player.reload(), player] {
        player.send(Edit::ReplayWith("nodes", 6));
        assert_eq!(player.clock(), Time(4_000_000));
        let [(time, Input::Partition(groups))] = &inputs(&player)[..] else {
            panic!("no partition")
        };
        // Each side also has a client.
        assert_eq!((*time, groups[0].len(), groups[1].len()), (Time(2_000_000), 2 + 1, 4 + 1));

        player.send(PlaybackMsg::Seek(Time(1_999_000)));
        assert!(groups[0].contains(&player.session().find("leader").unwrap()));
    }
}

#[test]
fn a_fault_of_the_leader_and_its_repair_reach_whoever_leads_and_undo_restores_the_run() {
    let mut leaders = Vec::new();
    for seed in 2..effort(8, 60) {
        let (mut player, leader) = raft_with_leader(1);
        player.act(&format!("crash {leader}"));
        at_second(&mut player, 3);
        player.act(&format!("restart {leader}"));
        at_second(&mut player, 4);
        let earlier = (player.session().digest(), inputs(&player));

        replay_with_seed(&mut player, seed);
        let (_, new) = raft_with_leader(seed);
        let expected =
            [(Time(2_000_000), Input::Crash(new)), (Time(3_000_000), Input::Restart(new))];
        assert_eq!(inputs(&player), expected, "seed {seed}");
        leaders.push(new);

        player.send(Edit::Undo);
        assert_eq!((player.session().digest(), inputs(&player)), earlier, "seed {seed}");
    }
    assert!(leaders.iter().any(|it| *it != leaders[0]), "the seeds elect different leaders");
}

#[test]
fn a_live_setting_changes_at_its_time_in_the_replay() {
    let mut player = Player::open("/lab/breaker?seed=1", STILL);
    let initial = player.session().setup().param("rate");
    at_second(&mut player, 2);
    player.act("set rate 200");

    replay_with_seed(&mut player, 2);
    assert_eq!(
        (player.session().setup().seed, player.session().setup().param("rate")),
        (2, initial)
    );
    assert_eq!(inputs(&player), [(Time(2_000_000), Input::Set("rate".into(), 200))]);
}

#[test]
fn an_action_that_no_longer_applies_is_named_and_returns_with_its_setting() {
    let mut player = Player::open("/lab/raft?seed=1&at=0", STILL);
    player.act("crash c2");

    player.send(Edit::ReplayWith("clients", 0));
    player.expect_toast("no longer applies: the run has no node in the role of");
    assert_eq!(inputs(&player), []);

    player.send(Edit::ReplayWith("clients", 2));
    assert_eq!(player.crashed_nodes(0), ["c2"]);
}

#[test]
fn an_invalid_setting_leaves_the_run_as_it_is() {
    let mut player = Player::open(RAFT_AFTER_ELECTION, STILL);
    player.act("crash n4");
    player.send(Edit::ReplayWith("nodes", 1_000));
    assert_eq!((player.session().runs().len(), player.crashed_nodes(0)), (1, vec!["n4".into()]));
}

#[test]
fn the_partition_editor_starts_with_the_present_sides() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.act("partition n4 n5 | n1 n2 n3");
    player.send(Edit::Partition(PartitionEdit::ToggleEditor));

    let letters = player.controller.draft_partition().unwrap().letters();
    assert_eq!(letters.iter().map(|it| it.1).collect::<String>(), "AAABB");
}
