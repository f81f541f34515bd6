//! The headline during playback: a fault is told when it happens, and not again after later news.

use faultline_controller::{Direction, DockButton, Edit, PlaybackMsg};
use faultline_sim::Time;
use faultline_testkit::effort;

use super::player::{MOVING, Player, STILL};

const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

/// The general headlines that only name a fault.
const FAULTS: [&str; 9] = [
    "crashed",
    "paused",
    "slow",
    "slow_disk",
    "link_cut",
    "cut_off",
    "cut_off_from_all",
    "links_cut",
    "fault_present",
];

/// Plays for at most this many seconds on screen, and returns the id of each headline in turn.
fn watch(player: &mut Player, seconds: u32) -> Vec<&'static str> {
    let mut ids = vec![player.headline()];
    for _ in 0..10 * seconds {
        player.frame_after(100.0);
        ids.push(player.headline());
    }

    ids.dedup();
    ids
}

#[test]
fn after_a_suggested_action_the_headline_never_returns_to_the_fault() {
    let mut found = Vec::new();
    for (lab, seed) in
        CORE_LABS.into_iter().flat_map(|lab| (1..=effort(1, 5)).map(move |it| (lab, it)))
    {
        let open = || Player::open(&format!("/lab/{lab}?seed={seed}"), MOVING);
        for DockButton { action, .. } in open().controller.offered_actions(0).0 {
            let mut player = open();
            player.send(Edit::ApplyMainAction(action.inputs));

            let ids = watch(&mut player, effort(15, 60));
            if ids[1..].iter().any(|id| FAULTS.contains(id)) {
                found.push(format!("{lab}, seed {seed}, {}: {ids:?}", action.label));
            }
        }
    }

    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn the_new_leader_stays_the_headline() {
    for clients in [0, 2] {
        let mut player = Player::open(&format!("/lab/raft?seed=1&clients={clients}"), MOVING);
        player.act("crash leader");

        let ids = watch(&mut player, 20);
        let elected = ids.iter().position(|id| id.starts_with("new_leader")).unwrap();
        let names_it = |id: &&str| id.starts_with("new_leader") || *id == "delayed_by_election";
        assert!(ids[elected..].iter().all(names_it), "{clients}: {ids:?}");
    }
}

#[test]
fn a_cut_is_told_before_the_reason_why_it_does_no_harm() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.act("partition n3 | leader");
    assert_eq!(player.headline(), "cut_off");

    player.send(PlaybackMsg::Toggle);
    assert_eq!(watch(&mut player, 2)[..2], ["cut_off", "leader_keeps_majority"]);
}

#[test]
fn a_fault_is_told_again_when_it_is_repeated() {
    let mut player = Player::open("/lab/raft?seed=1", MOVING);
    for _ in 0..2 {
        player.act("crash n1");
        assert_eq!(watch(&mut player, 2), ["crashed", "leader_keeps_majority"]);

        player.act("restart n1");
        watch(&mut player, 2);
    }
}

#[test]
fn a_step_tells_a_decision_in_the_instant_of_an_action() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.send(PlaybackMsg::Seek(Time(1_000_000)));
    player.act("crash n5");
    player.send(PlaybackMsg::Seek(Time(3_000_000)));
    player.act("restart n5");

    player.step(Direction::Forward);
    let moment = player.controller.display(0).moment().unwrap();
    assert_eq!(moment.time, Time(3_000_000));
    assert!(moment.topics.iter().any(|it| it.id == "become_leader"), "{moment:?}");

    player.step(Direction::Forward);
    assert!(player.session().clock() > Time(3_000_000));
}

#[test]
fn a_step_does_not_repeat_the_headline_of_an_action() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.send(PlaybackMsg::Seek(Time(1_000_000)));
    player.act("crash n5");
    assert_eq!(player.controller.display(0).headline.get().id, "leader_down_unnoticed");

    player.step(Direction::Forward);
    assert_eq!(player.controller.display(0).headline.get().id, "suspect_leader");
}

#[test]
fn a_paused_headline_tells_each_action_beside_older_faults() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.act("crash n4");
    player.send(PlaybackMsg::Seek(Time(2_000_000)));

    player.act("partition n1 | n2");
    assert_eq!(
        player.controller.display(0).headline.get().claim(),
        "The link between n1 and n2 is cut."
    );

    player.send(PlaybackMsg::Seek(Time(4_000_000)));
    player.act("restart n4");
    assert_eq!(player.controller.display(0).headline.get().claim(), "n4 restarts.");
}

#[test]
fn neither_an_action_nor_a_step_leaves_the_headline_as_it_was() {
    let mut found = Vec::new();
    for (lab, seed) in
        ["raft", "bully"].into_iter().flat_map(|lab| (1..=effort(2, 10)).map(move |it| (lab, it)))
    {
        let mut player = Player::open(&format!("/lab/{lab}?seed={seed}"), STILL);
        player.send(PlaybackMsg::Seek(Time(1_000_000)));
        let words =
            |player: &Player| player.controller.display(0).headline.get().claim().to_owned();

        for action in ["crash n4", "partition n1 | n2", "restart n4", "heal all"] {
            let mut told = vec![words(&player)];
            player.act(action);
            told.push(words(&player));
            for _ in 0..2 {
                player.step(Direction::Forward);
                told.push(words(&player));
            }

            if told[..3].windows(2).any(|pair| pair[0] == pair[1]) {
                found.push(format!("{lab}, seed {seed}, {action}: {told:?}"));
            }
        }
    }

    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_step_after_actions_at_a_stop_tells_only_the_new_reaction() {
    let mut player = Player::open("/lab/raft?seed=1&at=60", STILL);
    let ids = |player: &Player| -> Vec<&str> {
        player.controller.display(0).moment().unwrap().topics.iter().map(|it| it.id).collect()
    };
    player.act("crash n4");
    for _ in 0..3 {
        player.step(Direction::Forward);
    }
    assert_eq!(ids(&player), ["grant_vote"]);
    let stop = player.session().clock();

    for action in ["partition n1 | n2", "heal all", "restart n4"] {
        player.act(action);
    }
    player.step(Direction::Forward);
    assert_eq!(ids(&player), ["begin_as_follower"]);
    assert_eq!(player.session().clock(), stop);

    player.act("partition n1 | n2");
    player.step(Direction::Forward);
    assert!(player.session().clock() > stop);
}

#[test]
fn a_reaction_is_told_even_if_a_later_moment_was_told_before() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.send(PlaybackMsg::Seek(Time(3_000_000)));
    player.act("crash n1");
    player.step(Direction::Forward);

    player.send(PlaybackMsg::Seek(Time(1_000_000)));
    player.act("crash n4");
    player.act("restart n4");
    player.step(Direction::Forward);

    let moment = player.controller.display(0).moment().unwrap();
    let ids: Vec<_> = moment.topics.iter().map(|it| it.id).collect();
    assert_eq!(ids, ["begin_as_follower"]);
    assert_eq!(moment.time, Time(1_000_000));
}

#[test]
fn a_step_never_repeats_a_sentence_of_its_own_instant() {
    let runs = [
        ("raft", "n4", "n1 | n2"),
        ("bully", "n5", "n1 | n2"),
        ("breaker", "s1", "g1 | s1"),
        ("retry", "d1", "s1 | d1"),
        ("shed", "s1", "c1 | s1"),
        ("detectors", "n1", "n2 | m1"),
    ];
    let mut found = Vec::new();
    for (lab, node, groups) in runs {
        for (seed, steps) in (1..=effort(2, 10)).flat_map(|seed| (1..=3).map(move |it| (seed, it)))
        {
            let mut player = Player::open(&format!("/lab/{lab}?seed={seed}"), STILL);
            player.send(PlaybackMsg::Seek(Time(1_000_000)));
            let sentences = |player: &Player| -> Vec<(Time, String)> {
                let text = player.controller.display(0).headline.get().claim();
                let sentences = text.split_terminator('.').map(|it| it.trim().to_owned());
                sentences.map(|it| (player.session().clock(), it)).collect()
            };

            let actions = [
                format!("crash {node}"),
                format!("partition {groups}"),
                format!("restart {node}"),
                "heal all".to_owned(),
            ];
            let mut told = Vec::new();
            for action in actions {
                player.act(&action);
                told.extend(sentences(&player));
                for _ in 0..steps {
                    player.step(Direction::Forward);
                    let new = sentences(&player);
                    let repeated = new.iter().filter(|it| told.contains(*it));
                    found
                        .extend(repeated.map(|it| format!("{lab}, seed {seed}, {action}: {it:?}")));
                    told.extend(new);
                }
            }
        }
    }

    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn one_cut_link_is_not_told_as_a_node_that_is_cut_off() {
    let mut player = Player::open("/lab/raft?seed=1", STILL);
    player.send(PlaybackMsg::Seek(Time(100_000)));
    player.act("partition n1 | n2");

    let headline = player.controller.display(0).headline.get();
    assert_eq!(headline.id, "cut_off");
    assert_eq!(headline.claim(), "The link between n1 and n2 is cut.");
}
