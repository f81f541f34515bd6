//! A leader repairs a follower that has lost its disk, and does not mistake a late rejection for such a loss.

use faultline_kit::scene::SceneExt;
use faultline_kit::{Run, Setup};
use faultline_play::analysis::search::{Attack, AttackResult, attack, script};
use faultline_play::{Limits, watch_script};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Latency, NodeId, Ppm, Span, Value};
use faultline_testkit::seed_count;

use super::{SUITE, THREE_SERVERS};

/// The invariants that the loss of a disk violates by itself: the server's term goes back, and an entry loses a copy.
const BROKEN_BY_A_WIPE: [&str; 2] = ["never-back", "on-a-majority"];

/// Maximum number of steps with wipes, as a multiple of the steps without. The whole log is sent again, and with
/// pipelining each reordered message causes a window of entries to be repeated.
const STEPS_FACTOR_MAX: u64 = 10;

/// Advances the run, even after a violation.
fn advance(run: &mut dyn Run, ms: u64) {
    let end = run.now() + Span::from_ms(ms);
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

/// Returns the setup of a seed, with election timeouts so long that no lost heartbeat replaces the leader.
fn setup_with_stable_leader(seed: u64) -> Setup {
    let mut setup = SUITE.setup(seed);
    let params = [("election_ms_min", 2_000), ("election_ms_max", 3_000), ("detector", 0)];
    for (name, value) in params {
        setup.set_param(name, value).expect("it is within the range");
    }
    setup
}

fn commit_index(run: &dyn Run, server: NodeId) -> u64 {
    let scene = run.scene();
    let fields = &scene.node(server).expect("the server exists").view.fields;
    match fields.iter().find(|field| field.name == "committed").map(|field| &field.value) {
        Some(Value::Number(index)) => *index,
        other => panic!("the commit index of {server} is {other:?}"),
    }
}

/// Makes both directions of a link lose, duplicate and reorder messages.
fn disturb_link(played: &mut AttackResult, a: NodeId, b: NodeId, rng: &mut Rng) {
    let mut settings = played.run.outline().default_link;
    settings.loss = Ppm::percent(rng.below(30) as u32);
    settings.duplication = Ppm::percent(rng.below(60) as u32);
    settings.latency =
        Latency::Uniform { min: Span::from_ms(1), max: Span::from_ms(2 + rng.below(150)) };
    played.act(Input::Link(a, b, settings));
    played.act(Input::Link(b, a, settings));
}

#[test]
fn the_same_leader_repairs_each_wiped_follower_without_a_flood() {
    for seed in 0..seed_count() {
        let setup = setup_with_stable_leader(seed);
        let mut rng = Rng::new(seed, Purpose::Outside(103), 0);
        let run = setup.start().expect("the setup is valid");
        let mut played = AttackResult { acts: Vec::new(), run, failure: None };
        while played.run.holds("agreed") != Some(true) {
            advance(&mut *played.run, 100);
        }
        let leader = played.run.find("leader").expect("the servers agree on one");
        advance(&mut *played.run, 400);
        let mut undisturbed = played.run.snapshot();

        let voters = setup.param("nodes") - setup.param("spares");
        let followers: Vec<NodeId> =
            (1..=voters as u8).map(NodeId::server).filter(|id| *id != leader).collect();
        if followers.len() < 2 {
            continue;
        }

        for round in 0..3 {
            let follower = followers[rng.below(followers.len() as u64) as usize];
            disturb_link(&mut played, leader, follower, &mut rng);
            played.act(Input::Command(leader, format!("put x {round}")));
            advance(&mut *played.run, rng.below(300));

            played.act(Input::Crash(follower));
            played.act(Input::Wipe(follower));
            let downtime = [0, 20, 400][rng.below(3) as usize];
            advance(&mut *played.run, downtime);
            played.act(Input::Restart(follower));
            advance(&mut *played.run, 1_000);
            played.act(Input::HealAll);

            // Clients may keep writing, so the logs need not be equal at any one time.
            let target = commit_index(&*played.run, leader);

            // Each entry may take one round trip to go back, and another to send it.
            let is_repaired = (0..20 + target).any(|_| {
                advance(&mut *played.run, 100);
                commit_index(&*played.run, follower) >= target
            });
            assert!(is_repaired, "{}", script(&setup, &played.acts, played.run.now()));
        }

        let script = script(&setup, &played.acts, played.run.now());
        let mut violations = played.run.violations().iter();
        let unexpected = violations.find(|it| !BROKEN_BY_A_WIPE.contains(&it.invariant));
        assert_eq!(unexpected, None, "{script}");
        assert_eq!(played.run.find("leader"), Some(leader), "{script}");

        let elapsed = played.run.now().since(undisturbed.now());
        advance(&mut *undisturbed, elapsed.us() / 1_000);
        let steps = played.run.next_step();
        assert!(steps < STEPS_FACTOR_MAX * undisturbed.next_step(), "{steps} steps:\n{script}");
    }
}

#[test]
fn a_leader_forgets_a_match_only_after_a_wipe() {
    for seed in 0..seed_count() / 2 {
        let setup = SUITE.setup(seed);
        let plan = Attack { time: Span::from_secs(3), pace: Span::from_ms(20), wipe: false };
        let attacked = attack(&setup, seed, plan).expect("the setup is valid");
        let text = script(&setup, &attacked.acts, attacked.run.now());

        let script = text.parse().expect("it was just printed");
        watch_script(&script, Limits::default(), &mut |step, _| {
            assert!(step.fired.iter().all(|firing| firing.rule != "forget_match"), "{text}");
        })
        .expect("it started before");
    }
}

#[test]
fn a_late_copy_of_a_rejection_does_not_undo_the_repair() {
    let text = format!(
        "{THREE_SERVERS}command n1 put x 1\n+100ms crash n2\n+0ms wipe n2\n+0ms restart n2\n\
         +20ms command n1 put x 2\nwhen sent AppendEntriesReply n2 n1: duplicate it\n\
         +0ms delay AppendEntriesReply n2 n1 500ms\n+1s expect all-committed\n+0ms stop\n"
    );
    let script = text.parse().expect("the script is valid");

    let mut reactions = Vec::new();
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        let rules = step.fired.iter().map(|firing| firing.rule);
        reactions.extend(
            rules.filter(|rule| ["forget_match", "back_up", "ignore_reply"].contains(rule)),
        );
    });

    assert_eq!(outcome.expect("the setup is valid").problems, []);
    // The first ignored reply answers a second request that was in flight. The last one is the copy.
    assert_eq!(reactions, ["forget_match", "back_up", "ignore_reply", "back_up", "ignore_reply"]);
}

#[test]
fn late_replies_to_snapshot_chunks_cause_no_more_chunks() {
    let text = "lab raft seed=1 job=tasks workers=3 snapshots=on snapshot_every=1 chunk_items=1\n\
                1s crash n1\n6s expect leader n4\n+0ms wipe n1\n+0ms restart n1\n\
                +0ms link n4 n1 latency=20ms..200ms duplication=50%\n\
                +0ms link n1 n4 latency=20ms..200ms duplication=50%\n10s stop\n";
    let script = text.parse().expect("the script is valid");

    let mut sent = 0;
    let mut stored = 0;
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        sent += step.fired.iter().filter(|firing| firing.rule == "send_chunk").count();
        stored += step.fired.iter().filter(|firing| firing.rule == "take_chunk").count();
    });

    // A chunk is sent when another is confirmed, and with each of the 200 heartbeats.
    assert_eq!(outcome.expect("the setup is valid").problems, []);
    assert!(stored > 10 && sent < stored + 2 * 200, "{sent} chunks sent, {stored} stored");
}
