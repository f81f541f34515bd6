//! Attacks that are specific to Raft.

use std::collections::BTreeSet;

use faultline_kit::Setup;
use faultline_play::analysis::search::{
    Attack, AttackResult, attack, heal_everything, healing, script,
};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, NodeId, Span, Standing};
use faultline_testkit::adversary::{advance, assert_no_violation};
use faultline_testkit::{FULL_TEST_SEED_COUNT, seed_count};

use super::SUITE;
use crate::LAB;

/// Values to try for Raft's size parameters, which control how fast logs grow, how often logs are compacted, and how
/// much is sent at once.
const SIZE_PARAMS: [(&str, [u64; 4]); 5] = [
    ("think_ms", [500, 200, 500, 50]),
    ("snapshot_every", [1, 3, 8, 20]),
    ("chunk_items", [1, 2, 4, 16]),
    ("window", [1, 3, 6, 16]),
    ("batch_max", [1, 3, 64, 64]),
];

/// Selects the number of spare servers and the [`SIZE_PARAMS`] by the setup's seed.
pub fn vary_sizes(setup: &mut Setup) {
    let seed = setup.seed;
    setup.set_param("spares", seed / 7 % 3).expect("it is within the range");
    for (index, (name, sizes)) in (0..).zip(SIZE_PARAMS) {
        let mut rng = Rng::new(seed, Purpose::Outside(101), index);
        setup.set_param(name, sizes[rng.below(4) as usize]).expect("it is within the range");
    }
}

/// Returns whether a parameter configures Raft itself, rather than its clients, the leader's job or the failure detector.
pub fn is_raft_protocol_param(param: &str) -> bool {
    !["job", "fencing", "idempotent", "monotonic", "detector", "network", "quiet"].contains(&param)
}

/// Checks that the seeds of the full test run cover every valid combination of Raft's options. The default run uses
/// fewer seeds, which cover only pairs of options.
#[test]
fn seeds_of_the_full_suite_cover_every_raft_option_combination() {
    let choices =
        LAB.params.iter().filter(|it| !it.choices.is_empty() && is_raft_protocol_param(it.name));
    let values = |setup: Setup| choices.clone().map(|param| setup.param(param.name)).collect();
    let covered: BTreeSet<Vec<u64>> =
        (0..FULL_TEST_SEED_COUNT).map(|seed| values(SUITE.setup(seed))).collect();
    // Six on/off switches and two parameters with three values each give 576 combinations. Not all are valid: a lease
    // needs CheckQuorum, and membership changes need CheckQuorum or PreVote.
    assert_eq!((choices.count(), covered.len()), (8, 416));
}

/// Liveness bugs are easily hidden by the next write, election or fault, so this test checks often, on an idle cluster.
/// The test runs a series of outages. Each outage starts with membership changes while a server is paused, and ends
/// with lost replies. After each outage the clients are stopped, and a majority must converge on one log.
#[test]
fn raft_catches_up_after_each_of_several_outages() {
    for seed in 0..4 * seed_count() {
        let setup = SUITE.setup(seed);
        let run = setup.start().expect("the setup is valid");
        let mut attacked = AttackResult { acts: Vec::new(), run, failure: None };
        for outage in 0..8 {
            let mut draws = 1_000 * outage;
            let mut random_below = |n: u64| {
                draws += 1;
                Rng::new(seed, Purpose::Outside(102), draws).below(n)
            };
            advance(&mut attacked, 400);
            change_membership(&mut attacked, &mut random_below);

            let time = Span::from_ms(100 + random_below(900));
            let plan = Attack { time, pace: Span::from_ms(40), wipe: false };
            attacked.again(&setup, 8 * seed + outage, plan);
            drop_follower_replies(&mut attacked, &mut random_below);
            assert_no_violation(&attacked);
            assert_idle_cluster_catches_up(&setup, &mut attacked, &mut random_below);
        }
    }
}

fn server_at_index(number: u64) -> NodeId {
    NodeId::server(number as u8 + 1)
}

/// Pauses a server and orders the leader to add it. While that server is paused, also orders the leader to add and
/// remove randomly chosen servers.
fn change_membership(attacked: &mut AttackResult, random_below: &mut dyn FnMut(u64) -> u64) {
    let nodes = attacked.run.scene().nodes;
    let servers = nodes.iter().filter(|node| node.id.is_member()).count() as u64;
    let outside = nodes.iter().find(|node| node.standing == Some(Standing::Outside));
    let asleep = outside.map_or_else(|| server_at_index(random_below(servers)), |node| node.id);
    attacked.act(Input::Pause(asleep));

    let mut order = format!("add {asleep}");
    for _ in 0..random_below(6) {
        let Some(leader) = attacked.run.find("leader") else { break };
        attacked.act(Input::Command(leader, order));
        advance(attacked, 30 + random_below(60));
        let what = ["add", "learn", "remove", "remove"][random_below(4) as usize];
        order = format!("{what} {}", server_at_index(random_below(servers)));
    }

    attacked.act(Input::Resume(asleep));
}

/// Makes a few writes while one follower's replies are lost, then crashes the leader with a probability of 50%.
fn drop_follower_replies(attacked: &mut AttackResult, random_below: &mut dyn FnMut(u64) -> u64) {
    let Some(leader) = attacked.run.find("leader") else { return };
    let Some(follower) =
        attacked.run.find(["follower", "other-follower"][random_below(2) as usize])
    else {
        return;
    };

    attacked.act(Input::Cut(follower, leader));
    for value in 0..random_below(8) {
        let key = ["a", "b", "c", "d", "e", "f"][random_below(6) as usize];
        attacked.act(Input::Command(leader, format!("put {key} {value}")));
        advance(attacked, 10 + random_below(20));
    }

    if random_below(2) == 0 {
        attacked.act(Input::Crash(leader));
    }
}

fn assert_idle_cluster_catches_up(
    setup: &Setup,
    attacked: &mut AttackResult,
    random_below: &mut dyn FnMut(u64) -> u64,
) {
    for input in healing(&*attacked.run, setup) {
        attacked.act(input);
    }
    for down in random_minority(setup, random_below) {
        attacked.act(Input::Crash(down));
    }

    let nodes = attacked.run.scene().nodes;
    for user in nodes.iter().filter(|node| !node.id.is_member()) {
        attacked.act(Input::Crash(user.id));
    }

    for _ in 0..100 {
        advance(attacked, 200);
        let run = &attacked.run;
        assert_eq!(run.violations(), [], "{}", script(setup, &attacked.acts, run.now()));
        if run.holds("agreed") == Some(true) && run.holds("all-committed") == Some(true) {
            for node in nodes {
                attacked.act(Input::Restart(node.id));
            }
            return;
        }
    }

    panic!("not `all-committed`:\n{}", script(setup, &attacked.acts, attacked.run.now()));
}

/// Returns a random minority of the servers for the test to crash, since Raft must make progress with any majority.
/// Returns an empty list if membership can change, because the voters are then unknown.
fn random_minority(setup: &Setup, random_below: &mut dyn FnMut(u64) -> u64) -> Vec<NodeId> {
    if setup.param("membership") != 0 {
        return Vec::new();
    }
    let voters = setup.param("nodes") - setup.param("spares");
    let first = random_below(voters);
    let down = random_below((voters - 1) / 2 + 1);
    (first..first + down).map(|slot| server_at_index(slot % voters)).collect()
}

/// Raft relies on its disks. Losing a disk may break an invariant, but must never cause a panic.
#[test]
fn a_lost_disk_never_causes_a_panic() {
    let mut lost = 0;
    for seed in 0..seed_count() {
        let setup = SUITE.setup(seed);
        let plan = Attack { time: Span::from_secs(6), pace: Span::from_ms(40), wipe: true };
        let AttackResult { acts, mut run, .. } =
            attack(&setup, seed, plan).expect("the setup is valid");
        lost += acts.iter().filter(|act| matches!(act.input, Input::Wipe(_))).count() as u64;
        heal_everything(&mut *run, &setup);

        let end = run.now() + Span::from_secs(4);
        while run.next_at().is_some_and(|next| next <= end) {
            run.skip();
        }
    }

    assert!(lost > seed_count() / 4, "only {lost} disks were lost");
}
