//! Tests that each fault passes through all stages in order, and that each link of the chain can be broken.

mod picture;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Input, NodeId, Span};

use crate::LAB;
use crate::protocol::config::SALE_RATE;
use crate::protocol::faults::{ActivationCondition, FAULT_KINDS, FailureEffect, FaultKind};
use crate::protocol::node::ORDER_SERVICE;

faultline_testkit::lab_tests!(crate::LAB);

fn start_with_fault(kind: &FaultKind) -> Box<dyn Run> {
    let mut run = Setup::new(&LAB, 1).start().expect("the default setup is valid");
    run_for(run.as_mut(), 1);
    apply(run.as_mut(), Input::Fault(ORDER_SERVICE, kind.name.into()));
    run
}

fn run_for(run: &mut dyn Run, seconds: u64) {
    let end = run.now() + Span::from_secs(seconds);
    run_until(run, end);
}

fn apply(run: &mut dyn Run, input: Input) {
    run.apply(&input).expect("the input is valid");
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn service_command(text: &str) -> Input {
    Input::Command(ORDER_SERVICE, text.into())
}

/// Turns the activation condition of a fault on or off.
fn set_condition(run: &mut dyn Run, kind: &FaultKind, on: bool) {
    match kind.condition {
        ActivationCondition::ManyOrders | ActivationCondition::ConcurrentOrders => {
            apply(run, set_param_input("rate", if on { SALE_RATE } else { 4 }));
        }
        ActivationCondition::UnusualOrder => {
            apply(run, set_param_input("unusual_percent", if on { 30 } else { 0 }))
        }
        ActivationCondition::Restart if on => apply(run, service_command("restart")),
        ActivationCondition::Restart => {}
    }
}

fn first_fault_stages(run: &dyn Run) -> Vec<FaultStage> {
    run.faults()[0].history.iter().map(|reached| reached.stage).collect()
}

#[test]
fn each_fault_progresses_from_dormant_to_error_to_failure_when_activated() {
    for kind in &FAULT_KINDS {
        let mut run = start_with_fault(kind);
        run_for(run.as_mut(), 10);
        assert_eq!(
            first_fault_stages(run.as_ref()),
            [FaultStage::Introduced, FaultStage::Latent],
            "{}",
            kind.name
        );

        assert_eq!(run.holds("all-served"), Some(true), "{}", kind.name);
        set_condition(run.as_mut(), kind, true);
        run_for(run.as_mut(), 50);

        let reached = first_fault_stages(run.as_ref());
        let position = |stage| reached.iter().position(|it| *it == stage);
        let positions =
            [FaultStage::Latent, FaultStage::Activated, FaultStage::Error, FaultStage::Failure]
                .map(position);
        assert!(positions[0].is_some() && positions.is_sorted(), "{}: {reached:?}", kind.name);
        assert!(run.violations().is_empty(), "{}", kind.name);
    }
}

#[test]
fn removing_the_trigger_or_fixing_the_fault_prevents_the_failure() {
    // Skip startup faults and the race condition: their first error is already a failure, so there is no time to
    // intervene.
    let has_time = |kind: &&FaultKind| {
        kind.condition != ActivationCondition::Restart && kind.effect != FailureEffect::SellsTwice
    };
    for kind in FAULT_KINDS.iter().filter(has_time) {
        for fixes in [false, true] {
            let mut run = start_with_fault(kind);
            set_condition(run.as_mut(), kind, true);
            while run.holds("state-wrong") == Some(false) {
                assert!(run.skip(), "{}: the run has no more events", kind.name);
            }

            if fixes {
                apply(run.as_mut(), service_command(&format!("fix {}", kind.name)))
            } else {
                set_condition(run.as_mut(), kind, false)
            }

            run_for(run.as_mut(), 60);
            let failed = first_fault_stages(run.as_ref()).contains(&FaultStage::Failure);
            assert!(!failed, "{}, fixed: {fixes}", kind.name);
        }
    }
}

#[test]
fn a_restart_clears_the_error_but_not_the_fault() {
    let mut run = start_with_fault(&FAULT_KINDS[0]);
    set_condition(run.as_mut(), &FAULT_KINDS[0], true);
    run_for(run.as_mut(), 20);
    assert_eq!(run.holds("state-wrong"), Some(true));
    apply(run.as_mut(), service_command("restart"));
    assert_eq!(run.holds("state-wrong"), Some(false));
    assert!(run.faults()[0].present);
    run_for(run.as_mut(), 20);
    assert_eq!(run.holds("state-wrong"), Some(true));
}

#[test]
fn short_timeout_keeps_a_hung_order_service_from_blocking_the_website() {
    for (timeout, looking_works) in [(30_000, false), (250, true)] {
        let mut run = start_with_fault(&FAULT_KINDS[0]);
        apply(run.as_mut(), set_param_input("timeout_ms", timeout));
        set_condition(run.as_mut(), &FAULT_KINDS[0], true);
        run_for(run.as_mut(), 45);
        assert_eq!(run.find("failing"), Some(NodeId::new('s', 1)));
        assert_eq!(run.holds("spreads"), Some(!looking_works));
        assert_eq!(run.holds("looking-works"), Some(looking_works));
    }
}
