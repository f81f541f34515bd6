//! Tests that each fault passes through all stages in order, and that each link of the chain can be broken.

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Input, NodeId, Span};

use super::LAB;
use super::config::SALE_RATE;
use super::faults::{Condition, Effect, FaultKind, KINDS};
use super::node::SERVICE;

fn start_with(kind: &FaultKind) -> Box<dyn Run> {
    let mut run = Setup::new(&LAB, 1).start().expect("the default setup is valid");
    run_for(run.as_mut(), 1);
    apply(run.as_mut(), Input::Fault(SERVICE, kind.name.into()));
    run
}

fn run_for(run: &mut dyn Run, seconds: u64) {
    let end = run.now() + Span::from_secs(seconds);
    run_until(run, end);
}

fn apply(run: &mut dyn Run, input: Input) {
    run.apply(&input).expect("the input is valid");
}

fn set(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn command(text: &str) -> Input {
    Input::Command(SERVICE, text.into())
}

/// Turns the activation condition of a fault on or off.
fn set_condition(run: &mut dyn Run, kind: &FaultKind, on: bool) {
    match kind.condition {
        Condition::ManyOrders | Condition::ConcurrentOrders => {
            apply(run, set("rate", if on { SALE_RATE } else { 4 }));
        }
        Condition::UnusualOrder => apply(run, set("unusual_percent", if on { 30 } else { 0 })),
        Condition::Restart if on => apply(run, command("restart")),
        Condition::Restart => {}
    }
}

fn stages(run: &dyn Run) -> Vec<FaultStage> {
    run.faults()[0].history.iter().map(|reached| reached.stage).collect()
}

#[test]
fn each_fault_is_dormant_until_activated_and_then_causes_an_error_and_a_failure() {
    for kind in &KINDS {
        let mut run = start_with(kind);
        run_for(run.as_mut(), 10);
        assert_eq!(
            stages(run.as_ref()),
            [FaultStage::Introduced, FaultStage::Latent],
            "{}",
            kind.name
        );
        assert_eq!(run.holds("all-served"), Some(true), "{}", kind.name);
        set_condition(run.as_mut(), kind, true);
        run_for(run.as_mut(), 50);
        let reached = stages(run.as_ref());
        let position = |stage| reached.iter().position(|it| *it == stage);
        let positions =
            [FaultStage::Latent, FaultStage::Activated, FaultStage::Error, FaultStage::Failure]
                .map(position);
        assert!(positions[0].is_some() && positions.is_sorted(), "{}: {reached:?}", kind.name);
        assert!(run.violations().is_empty(), "{}", kind.name);
    }
}

#[test]
fn removing_the_condition_or_fixing_the_fault_prevents_the_failure() {
    // With a race condition, the first error is already a failure.
    let has_time = |kind: &&FaultKind| {
        kind.condition != Condition::Restart && kind.effect != Effect::SellsTwice
    };
    for kind in KINDS.iter().filter(has_time) {
        for fixes in [false, true] {
            let mut run = start_with(kind);
            set_condition(run.as_mut(), kind, true);
            while run.holds("state-wrong") == Some(false) {
                assert!(run.skip(), "{}: the run has no more events", kind.name);
            }
            match fixes {
                true => apply(run.as_mut(), command(&format!("fix {}", kind.name))),
                false => set_condition(run.as_mut(), kind, false),
            }
            run_for(run.as_mut(), 60);
            let failed = stages(run.as_ref()).contains(&FaultStage::Failure);
            assert!(!failed, "{}, fixed: {fixes}", kind.name);
        }
    }
}

#[test]
fn a_restart_clears_the_error_but_not_the_fault() {
    let mut run = start_with(&KINDS[0]);
    set_condition(run.as_mut(), &KINDS[0], true);
    run_for(run.as_mut(), 20);
    assert_eq!(run.holds("state-wrong"), Some(true));
    apply(run.as_mut(), command("restart"));
    assert_eq!(run.holds("state-wrong"), Some(false));
    assert!(run.faults()[0].present);
    run_for(run.as_mut(), 20);
    assert_eq!(run.holds("state-wrong"), Some(true));
}

#[test]
fn a_hung_service_blocks_the_website_unless_it_times_out() {
    for (timeout, looking_works) in [(30_000, false), (250, true)] {
        let mut run = start_with(&KINDS[0]);
        apply(run.as_mut(), set("timeout_ms", timeout));
        set_condition(run.as_mut(), &KINDS[0], true);
        run_for(run.as_mut(), 45);
        assert_eq!(run.find("failing"), Some(NodeId::new('s', 1)));
        assert_eq!(run.holds("spreads"), Some(!looking_works));
        assert_eq!(run.holds("looking-works"), Some(looking_works));
    }
}
