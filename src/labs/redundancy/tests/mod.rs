//! Tests of the lab's claims: how much load the service can handle after losing a server, and what fencing prevents.

mod picture;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, NodeId, Span, Value};

use crate::LAB;

faultline_testkit::lab_tests!(crate::LAB);

fn start_with(settings: &[(&str, u64)], seed: u64) -> Box<dyn Run> {
    let mut setup = Setup::new(&LAB, seed);
    for (name, value) in settings {
        setup.set_param(name, *value).expect("the value is in range");
    }
    let mut run = setup.start().expect("the setup is valid");
    run_for(run.as_mut(), 3);
    run
}

const ACTIVE_PASSIVE: (&str, u64) = ("arrangement", 1);

fn run_for(run: &mut dyn Run, seconds: u64) {
    let end = run.now() + Span::from_secs(seconds);
    run_until(run, end);
}

fn apply(run: &mut dyn Run, input: Input) {
    run.apply(&input).expect("the input is valid");
}

fn server(number: u8) -> NodeId {
    NodeId::new('s', number)
}

fn cut_link_between_servers(run: &mut dyn Run) {
    apply(run, Input::Partition(vec![vec![server(1)], vec![server(2)]]));
}

/// Returns the value of the field `name` in a node's view.
fn field_value(run: &dyn Run, node: NodeId, name: &str) -> Value {
    let nodes = run.scene().nodes;
    let node = nodes.iter().find(|it| it.id == node).expect("the node exists");
    node.view
        .fields
        .iter()
        .find(|field| field.name == name)
        .expect("the field exists")
        .value
        .clone()
}

#[test]
fn cluster_survives_a_crash_only_if_remaining_capacity_covers_the_load() {
    for size in [2, 3, 5] {
        let safe = 100 * (size - 1);
        for rate in [safe - 50, safe, safe + 20, safe + 40] {
            for dies in 1..=size as u8 {
                let mut run = start_with(&[("servers", size), ("rate", rate)], 1);
                apply(run.as_mut(), Input::Crash(server(dies)));
                run_for(run.as_mut(), 4);
                let mut served = true;
                for _ in 0..50 {
                    run_for(run.as_mut(), 1);
                    served &= run.holds("all-served") == Some(true);
                }
                assert_eq!(served, rate <= safe, "{size} servers, {rate} requests, s{dies} dies");
            }
        }
    }
}

#[test]
fn at_80_percent_load_one_crash_takes_down_all_servers() {
    for seed in 0..10 {
        let mut run = start_with(&[("rate", 240)], seed);
        assert_eq!(run.holds("all-served"), Some(true));
        apply(run.as_mut(), Input::Crash(server(3)));
        run_for(run.as_mut(), 6);
        assert_eq!(run.holds("all-down"), Some(true), "seed {seed}");
    }
}

#[test]
fn link_failure_triggers_failover_and_storage_fences_the_old_primary() {
    let mut run = start_with(&[ACTIVE_PASSIVE], 1);
    cut_link_between_servers(run.as_mut());
    run_for(run.as_mut(), 3);

    let storage = NodeId::new('d', 1);
    assert_eq!(field_value(run.as_ref(), storage, "newest epoch"), Value::Number(34));
    assert_eq!(field_value(run.as_ref(), storage, "refused"), Value::Node(server(1)));
    assert_eq!(run.find("primary"), Some(server(2)));
    assert_eq!(run.find("standby"), Some(server(1)));

    // The old primary now knows of its successor, so it must not take the primary role back.
    run_for(run.as_mut(), 30);
    assert_eq!(run.find("primary"), Some(server(2)));
}

#[test]
fn fencing_or_voting_prevents_data_loss_after_a_link_failure() {
    for (fencing, vote, lost) in [(1, 0, false), (0, 0, true), (0, 1, false)] {
        let mut run = start_with(&[ACTIVE_PASSIVE, ("fencing", fencing), ("vote", vote)], 1);
        cut_link_between_servers(run.as_mut());
        run_for(run.as_mut(), 10);
        assert_eq!(run.holds("nothing-lost"), Some(!lost), "fencing {fencing}, vote {vote}");
        assert_eq!(run.holds("two-primaries"), Some(lost), "fencing {fencing}, vote {vote}");
    }
}
