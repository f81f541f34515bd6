//! Tests that steps and compensations run in the order described in the literature, and that the saga survives a crash
//! at any step, even if a message is also lost, duplicated or late.

mod picture;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, NodeId, Span, Time};

use crate::LAB;
use crate::protocol::message::{ANNAS_BANK, BENS_BANK, COORDINATOR};

faultline_testkit::lab_tests!(crate::LAB);

fn start_with(params: &[(&str, u64)]) -> Box<dyn Run> {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in params {
        setup.set_param(name, *value).expect("the value is in range");
    }
    setup.start().expect("the setup is valid")
}

/// Returns the transfer service's requests, such as `DO s1`, until the current transfer is completed or undone.
fn coordinator_requests(run: &mut dyn Run) -> Vec<String> {
    let mut requests = Vec::new();
    while run.now() < Time::ZERO + Span::from_secs(12) {
        let Some(step) = run.step() else { break };
        for sent in step.sent.iter().filter(|sent| sent.message.from == COORDINATOR) {
            requests.push(format!("{} {}", sent.message.kind, sent.message.to));
        }
        if step.fired.iter().any(|it| matches!(it.rule, "taken_back" | "all_done")) {
            break;
        }
    }
    requests
}

#[test]
fn coordinator_executes_all_saga_steps_in_order() {
    assert_eq!(
        coordinator_requests(start_with(&[]).as_mut()),
        ["DO s1", "DO s2", "DO s3", "DO s4", "CONFIRM s1"]
    );
}

#[test]
fn step_failure_compensates_earlier_steps_in_reverse_order() {
    let mut run = start_with(&[]);
    run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
    run.apply(&Input::Fault(BENS_BANK, "refuse".into())).unwrap();
    assert_eq!(
        coordinator_requests(run.as_mut()),
        ["DO s1", "DO s2", "DO s3", "UNDO s2", "UNDO s1"]
    );
}

#[test]
fn step_with_an_unknown_outcome_is_also_compensated() {
    let mut run = start_with(&[("tries", 1)]);
    run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
    run.apply(&Input::Crash(BENS_BANK)).unwrap();

    let until_then = Time::ZERO + Span::from_ms(5_500);
    let mut sent_requests = Vec::new();
    while run.now() < until_then {
        let step = run.step().expect("an event is pending");
        sent_requests
            .extend(step.sent.iter().map(|it| format!("{} {}", it.message.kind, it.message.to)));
    }

    assert!(sent_requests.ends_with(&["UNDO s3".into()]), "{sent_requests:?}");
    run.apply(&Input::Restart(BENS_BANK)).unwrap();
    let rest = coordinator_requests(run.as_mut());
    assert_eq!(rest[rest.len() - 2..], ["UNDO s2", "UNDO s1"], "{rest:?}");
}

/// The network fault applied to the chosen message.
#[derive(Clone, Copy, Debug)]
enum DeliveryFault {
    Normal,
    Lost,
    Duplicated,
    Late,
}

/// When message number `index` is sent, applies the fault `delivery` to that message and crashes `node`. Then checks
/// that the run recovers without violating an invariant.
fn run_with_faults(
    params: &[(&str, u64)],
    refuses: bool,
    index: usize,
    node: NodeId,
    delivery: DeliveryFault,
) {
    let mut run = start_with(params);
    run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
    if refuses {
        run.apply(&Input::Fault(BENS_BANK, "refuse".into())).unwrap();
    }

    let mut sent = 0;
    let end = Time::ZERO + Span::from_secs(40);
    let mut crashed = None;
    while run.next_at().is_some_and(|next| next <= end) {
        if crashed.is_some_and(|at| run.now().since(at) > Span::from_secs(2)) {
            crashed = None;
            run.apply(&Input::Restart(node)).expect("the node is down");
        }

        let step = run.step().expect("an event is due");
        for message in step.sent.iter().map(|sent| &sent.message) {
            if sent == index {
                let input = match delivery {
                    DeliveryFault::Normal => None,
                    DeliveryFault::Lost => Some(Input::Drop(message.id)),
                    DeliveryFault::Duplicated => Some(Input::Duplicate(message.id)),
                    DeliveryFault::Late => Some(Input::Delay(message.id, Span::from_secs(6))),
                };

                if let Some(input) = input {
                    run.apply(&input).expect("the message is in flight");
                }
                run.apply(&Input::Crash(node)).expect("the node is up");
                crashed = Some(run.now());
            }
            sent += 1;
        }

        let broken = run.violations().first();
        let context = format!("{params:?}, message {index} {delivery:?}, {node} crashes");
        assert!(broken.is_none(), "{context}: {broken:?}");
    }

    assert!(sent > index, "only {sent} messages were sent");
    assert_eq!(run.holds("served"), Some(true), "{params:?}, message {index} {delivery:?}, {node}");
}

#[test]
fn money_is_conserved_despite_crashes_and_message_faults_at_any_step() {
    for style in [0, 1] {
        for refuses in [false, true] {
            for index in 0..16 {
                for node in [COORDINATOR, ANNAS_BANK, BENS_BANK] {
                    for delivery in [
                        DeliveryFault::Normal,
                        DeliveryFault::Lost,
                        DeliveryFault::Duplicated,
                        DeliveryFault::Late,
                    ] {
                        let params = [("style", style), ("tries", 1 + index as u64 % 2)];
                        run_with_faults(&params, refuses, index, node, delivery);
                    }
                }
            }
        }
    }
}

#[test]
fn locked_money_cannot_be_spent_until_the_transfer_is_final() {
    for (locks, stuck) in [(0, true), (1, false)] {
        let mut run = start_with(&[("locks", locks)]);
        run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
        run.apply(&Input::Fault(NodeId::new('s', 4), "refuse".into())).unwrap();
        while run.find("asked") != Some(NodeId::new('s', 4)) {
            assert!(run.skip(), "the transfer reaches its last step");
        }

        for _ in 0..3 {
            run.apply(&Input::Command(BENS_BANK, "spend".into())).unwrap();
        }

        let end = run.now() + Span::from_secs(5);
        run_until(run.as_mut(), end);
        assert_eq!(run.holds("undoing"), Some(stuck), "locks: {locks}");
    }
}
