//! Tests that the served count and the captions agree with the picture when nodes are paused.

use faultline_kit::{Run, Setup};
use faultline_play::script::change_setup;
use faultline_sim::{Input, NodeId, Span};

fn node(number: u8) -> NodeId {
    NodeId::new('n', number)
}

/// Runs three nodes for a second, applies the fault, and runs them for three more.
fn run_with(class: &str, fault: &Input) -> Box<dyn Run> {
    let mut setup = Setup::new(&crate::LAB, 1);
    change_setup(&mut setup, &format!("class={class} nodes=3")).unwrap();
    let mut run = setup.start().unwrap();
    let start = run.now();
    faultline_kit::run_until(run.as_mut(), start + Span::from_secs(1));
    run.apply(fault).unwrap();
    faultline_kit::run_until(run.as_mut(), start + Span::from_secs(4));
    run
}

#[test]
fn a_paused_node_is_not_counted() {
    for (class, paused) in [("bully", 1), ("custom", 1)] {
        let service = run_with(class, &Input::Pause(node(paused))).service();
        assert_eq!((service.failing, service.total), (0, 2), "{class}, n{paused}");
    }
}

#[test]
fn following_the_successor_of_a_paused_leader_is_right() {
    let scene = run_with("bully", &Input::Pause(node(3))).scene();
    assert!(scene.nodes[0].beliefs[0].right);
}

#[test]
fn a_paused_node_that_missed_an_election_is_no_error() {
    let run = run_with("bully", &Input::Pause(node(3)));
    assert_eq!((run.service().failing, run.service().total), (0, 2));
    assert!(run.scene().error.is_none());
}

#[test]
fn following_a_crashed_leader_does_not_seem_to_be_a_disagreement() {
    let mut run = run_with("bully", &Input::Crash(node(1)));
    run.apply(&Input::Crash(node(3))).unwrap();
    assert_eq!(run.scene().error.unwrap().to_string(), "no running leader");
}
