//! Tests of "What led to this?": a timeout leads to its own call, to what became of that call, and to the fault.

use std::rc::Rc;

use faultline_play::{MarkKind, Script, Session};
use faultline_sim::{Cause, Step};

fn play(text: &str) -> Session {
    let script: Script = text.replace("; ", "\n").parse().expect(text);
    let mut session = Session::play_script(&script).expect(text);
    session.follow_script(1_000_000);
    session
}

/// Returns the causal chains of the last three steps of this kind that satisfy a condition.
fn last_chains(
    session: &mut Session,
    kind: MarkKind,
    condition: impl Fn(&Step) -> bool,
) -> Vec<Vec<Rc<Step>>> {
    let mut chains = Vec::new();
    for index in (0..session.end().0).rev() {
        if chains.len() < 3
            && session.marks().get(index).unwrap().kind == kind
            && condition(&session.step_at(index).unwrap())
        {
            let links = session.why(index);
            chains.push(links.iter().map(|link| session.step_at(link.step).unwrap()).collect());
        }
    }
    chains
}

fn is_fault(step: &Rc<Step>) -> bool {
    matches!(step.cause, Cause::Input { fault: Some(_), .. })
}

#[test]
fn a_timeout_leads_to_its_own_lost_call_and_to_the_crash() {
    for (script, node, timer) in [
        ("lab system; 2s crash db; 4s stop", "items", "timeout"),
        ("lab breaker; 2s crash s1; 4s stop", "g1", "timeout"),
        ("lab retry; 2s crash d1; 5s stop", "s1", "timeout"),
        ("lab request; 2s crash s1; 9s stop", "c1", "reply"),
        ("lab raft; 1ms fire n1 election; 1s crash n1; 2s stop", "c1", "reply"),
        ("lab raid; 2s crash a1; 9s stop", "c1", "answer"),
        ("lab saga; 2s crash s2; 12s stop", "o1", "answer"),
    ] {
        let chains = last_chains(&mut play(script), MarkKind::Timer, |step| {
            step.cause == Cause::Timer(timer.into())
                && step.node.is_some_and(|it| it.to_string() == node)
        });
        assert!(!chains.is_empty(), "{script}");

        for chain in chains {
            let lost = chain.iter().find_map(|step| match &step.cause {
                Cause::Undelivered { message, .. } => Some(message),
                _ => None,
            });
            let lost = lost.unwrap_or_else(|| panic!("{script}: {chain:?}"));
            let call =
                chain.iter().find(|step| step.sent.iter().any(|it| it.message.id == lost.id));

            assert_eq!(call.map(|step| step.index), chain[0].parent, "{script}");
            assert!(chain.iter().any(is_fault), "{script}: {chain:?}");
            assert!(chain.windows(2).all(|pair| pair[1].index < pair[0].index), "{script}");
        }
    }
}

/// One timer serves all calls of a node, so the step that last set it usually belongs to another call.
#[test]
fn each_of_many_overlapping_timeouts_leads_to_the_call_that_was_sent_one_timeout_earlier() {
    let script = "lab system; | users people rate=100; | service web; | people -> web: timeout 700ms; \
                  1s fault web slow 2s; 3s stop";
    let is_timeout = |step: &Step| step.cause == Cause::Timer("timeout".into());
    let chains = last_chains(&mut play(script), MarkKind::Timer, is_timeout);
    assert_eq!(chains.len(), 3);

    for chain in chains {
        let [timeout, .., call, fault] = &chain[..] else { panic!("{chain:?}") };
        assert_eq!((timeout.time.since(call.time).us(), call.node), (700_000, timeout.node));
        assert!(is_fault(fault) && chain.len() > 3, "{chain:?}");
    }
}

#[test]
fn an_error_in_the_shop_leads_to_the_crash_of_its_database() {
    let chains = last_chains(
        &mut play("lab system; 6s crash db; 14s stop"),
        MarkKind::Deliver,
        |step| matches!(&step.cause, Cause::Deliver(it) if it.kind == "Error" && it.to.to_string() == "people"),
    );
    assert_eq!(chains.len(), 3);

    for chain in chains {
        let [.., oldest, crash] = &chain[..] else { panic!("{chain:?}") };
        assert!(is_fault(crash), "{chain:?}");
        assert!(chain[0].time.since(oldest.time).us() < 5_100_000, "{chain:?}");
    }
}
