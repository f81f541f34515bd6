//! The samples of the literature, and a crash at every step with every answer lost or doubled.

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, NodeId, Span, Time};

use super::LAB;
use super::message::{ANNA, BEN, TRANSFERS};

fn begin(text: &[(&str, u64)]) -> Box<dyn Run> {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in text {
        setup.set_param(name, *value).expect("it is in the range");
    }
    setup.start().expect("the setup makes sense")
}

/// What the transfer service asks for until the first transfer is over: `DO s1`.
fn asked(run: &mut dyn Run) -> Vec<String> {
    let mut asked = Vec::new();
    while run.now() < Time::ZERO + Span::from_secs(12) {
        let Some(step) = run.step() else { break };
        for sent in step.sent.iter().filter(|sent| sent.message.from == TRANSFERS) {
            asked.push(format!("{} {}", sent.message.kind, sent.message.to));
        }
        if step.fired.iter().any(|it| matches!(it.rule, "taken_back" | "all_done")) {
            break;
        }
    }
    asked
}

#[test]
fn all_steps_are_done_in_order() {
    assert_eq!(asked(begin(&[]).as_mut()), ["DO s1", "DO s2", "DO s3", "DO s4", "CONFIRM s1"]);
}

#[test]
fn after_a_step_that_fails_those_before_it_are_undone_in_reverse() {
    let mut run = begin(&[]);
    run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
    run.apply(&Input::Fault(BEN, "refuse".into())).unwrap();
    assert_eq!(asked(run.as_mut()), ["DO s1", "DO s2", "DO s3", "UNDO s2", "UNDO s1"]);
}

#[test]
fn a_step_whose_outcome_is_unknown_is_undone_as_well() {
    let mut run = begin(&[("tries", 1)]);
    run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
    run.apply(&Input::Crash(BEN)).unwrap();
    let until_then = Time::ZERO + Span::from_ms(5_500);
    let mut asked_for = Vec::new();
    while run.now() < until_then {
        let step = run.step().expect("something goes on");
        asked_for
            .extend(step.sent.iter().map(|it| format!("{} {}", it.message.kind, it.message.to)));
    }
    assert!(asked_for.ends_with(&["UNDO s3".into()]), "{asked_for:?}");
    run.apply(&Input::Restart(BEN)).unwrap();
    let rest = asked(run.as_mut());
    assert_eq!(rest[rest.len() - 2..], ["UNDO s2", "UNDO s1"], "{rest:?}");
}

/// What happens to the message that is tampered with.
#[derive(Clone, Copy, Debug)]
enum Fate {
    Arrives,
    Lost,
    Doubled,
    Late,
}

/// The run with this done to its message number `place`, and a crash of `node` when it is sent.
fn disturbed(params: &[(&str, u64)], refuses: bool, place: usize, node: NodeId, fate: Fate) {
    let mut run = begin(params);
    run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
    if refuses {
        run.apply(&Input::Fault(BEN, "refuse".into())).unwrap();
    }
    let (mut sent, end) = (0, Time::ZERO + Span::from_secs(40));
    let mut crashed = None;
    while run.next_at().is_some_and(|next| next <= end) {
        if crashed.is_some_and(|at| run.now().since(at) > Span::from_secs(2)) {
            crashed = None;
            run.apply(&Input::Restart(node)).expect("it is down");
        }
        let step = run.step().expect("something is due");
        for message in step.sent.iter().map(|sent| &sent.message) {
            if sent == place {
                let input = match fate {
                    Fate::Arrives => None,
                    Fate::Lost => Some(Input::Drop(message.id)),
                    Fate::Doubled => Some(Input::Duplicate(message.id)),
                    Fate::Late => Some(Input::Delay(message.id, Span::from_secs(6))),
                };
                if let Some(input) = input {
                    run.apply(&input).expect("it is on its way");
                }
                run.apply(&Input::Crash(node)).expect("it is up");
                crashed = Some(run.now());
            }
            sent += 1;
        }
        let broken = run.violations().first();
        let place = format!("{params:?}, message {place} {fate:?}, {node} crashes");
        assert!(broken.is_none(), "{place}: {broken:?}");
    }
    assert!(sent > place, "only {sent} messages were sent");
    assert_eq!(run.holds("served"), Some(true), "{params:?}, message {place} {fate:?}, {node}");
}

#[test]
fn a_crash_at_every_step_with_every_answer_lost_or_doubled_conserves_money() {
    for style in [0, 1] {
        for refuses in [false, true] {
            for place in 0..16 {
                for node in [TRANSFERS, ANNA, BEN] {
                    for fate in [Fate::Arrives, Fate::Lost, Fate::Doubled, Fate::Late] {
                        let params = [("style", style), ("tries", 1 + place as u64 % 2)];
                        disturbed(&params, refuses, place, node, fate);
                    }
                }
            }
        }
    }
}

#[test]
fn money_that_is_locked_cannot_be_spent_before_it_is_sure() {
    for (locks, stuck) in [(0, true), (1, false)] {
        let mut run = begin(&[("locks", locks)]);
        run_until(run.as_mut(), Time::ZERO + Span::from_ms(1));
        run.apply(&Input::Fault(NodeId::new('s', 4), "refuse".into())).unwrap();
        while run.find("asked") != Some(NodeId::new('s', 4)) {
            assert!(run.skip(), "the transfer comes to its last step");
        }
        for _ in 0..3 {
            run.apply(&Input::Command(BEN, "spend".into())).unwrap();
        }
        let end = run.now() + Span::from_secs(5);
        run_until(run.as_mut(), end);
        assert_eq!(run.holds("undoing"), Some(stuck), "locks: {locks}");
    }
}
