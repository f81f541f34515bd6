//! Steps are deterministic, and record their causes.

use faultline_kit::Run;
use faultline_sim::*;

use super::{N2, run_until_ms, two_node_run};

#[test]
fn the_same_seed_and_inputs_give_the_same_steps_and_digest() {
    let play = |seed| {
        let mut run = two_node_run(seed);
        let mut steps = run_until_ms(&mut run, 300);
        steps.push(*run.apply(&Input::Crash(N2)).unwrap());
        steps.extend(run_until_ms(&mut run, 900));
        (steps, run.digest())
    };
    assert_eq!(play(1), play(1));
    assert_ne!(play(1).1, play(2).1);
}

#[test]
fn run_reaches_the_same_state_with_or_without_step_recording() {
    let mut stepped = two_node_run(3);
    run_until_ms(&mut stepped, 2_000);
    let mut skipped = two_node_run(3);
    while skipped.next_at().is_some_and(|next| next <= stepped.now()) {
        assert!(skipped.skip());
    }
    skipped.wait_until(stepped.now());
    assert_eq!(skipped.digest(), stepped.digest());
    assert_eq!(skipped.scene(), stepped.scene());
}

#[test]
fn run_resumed_from_a_snapshot_matches_the_original() {
    let mut run = two_node_run(3);
    run_until_ms(&mut run, 500);
    let mut copy = run.snapshot();
    let there = run_until_ms(&mut run, 1_000).len();

    let mut steps = 0;
    while copy.next_at().is_some_and(|next| next <= run.now()) {
        copy.step();
        steps += 1;
    }

    assert_eq!(steps, there);
    assert_eq!(copy.digest(), run.digest());
}

#[test]
fn parent_of_a_delivery_step_is_the_sending_step() {
    let mut run = two_node_run(1);
    let steps = run_until_ms(&mut run, 400);
    let delivery = steps.iter().find(|s| matches!(s.cause, Cause::Deliver(_))).unwrap();
    let Cause::Deliver(message) = &delivery.cause else { unreachable!() };
    let parent = &steps[delivery.parent.unwrap() as usize];
    assert!(parent.sent.iter().any(|sent| sent.message.id == message.id));
    assert_eq!(message.arrives_at.since(message.sent_at), Span::from_ms(10));
    assert_eq!(delivery.fired[0].rule, "answer");
    assert_eq!(delivery.changes[0].field, "heard");
}
