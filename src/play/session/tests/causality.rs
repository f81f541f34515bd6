//! Tests of "Why?" queries and of fault stages.

use crate::{MarkKind, WhySubject};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Input, Span};

use super::{new_session, server};

#[test]
fn causal_chain_is_ordered_from_effect_to_root_cause() {
    let mut session = new_session();
    session.step_to_delivery(None);
    session.step_to_delivery(None);

    let last = session.position() - 1;
    let chain = session.why(last);
    let kinds: Vec<MarkKind> =
        chain.iter().map(|link| session.marks().get(link.step).unwrap().kind).collect();
    assert_eq!(chain[0].step, last);
    assert_eq!(kinds.last(), Some(&MarkKind::Start), "{chain:?}");
    assert!(chain.windows(2).all(|pair| pair[1].step < pair[0].step));
}

#[test]
fn node_states_and_messages_have_an_originating_step() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    session.act(Input::Crash(server(1))).unwrap();
    let crash = session.position() - 1;
    session.step_to_delivery(None);
    assert_eq!(session.origin_of(WhySubject::State(server(1), "condition")), Some(crash));
    let start = session.origin_of(WhySubject::State(server(2), "condition")).unwrap();
    assert_eq!(session.marks().get(start).unwrap().kind, MarkKind::Start);
    let counted = session.origin_of(WhySubject::State(server(2), "answers")).unwrap();
    let counted = session.step_at(counted).unwrap();
    assert!(counted.changes.iter().any(|change| change.field == "answers"), "{counted:?}");

    let flight = loop {
        if let Some(flight) = session.scene().messages.first() {
            break flight.message.clone();
        }
        session.step();
    };
    let sending = session.origin_of(WhySubject::Message(flight.id)).unwrap();
    let sending = session.step_at(sending).unwrap();
    assert_eq!((sending.time, sending.node), (flight.sent_at, Some(flight.from)));
}

#[test]
fn causal_chain_collapses_repeated_events() {
    let mut session = new_session();
    session.play_for(Span::from_secs(5), 10_000);
    let greetings = (0..session.position()).rev();
    let greeting = |step: &u64| session.marks().get(*step).unwrap().kind == MarkKind::Timer;
    let last = greetings.into_iter().find(greeting).unwrap();
    let chain = session.why(last);
    assert_eq!(chain.len(), 2, "{chain:#?}");
    assert!(chain[0].sentence.contains("greets a neighbour. The same happened 4"), "{chain:#?}");
    assert!(chain[1].sentence.ends_with("starts."), "{chain:#?}");
}

#[test]
fn scene_includes_the_stages_reached_by_each_fault() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    session.act(Input::Crash(server(1))).unwrap();
    session.play_for(Span::from_ms(100), 10_000);
    let scene = session.scene();
    assert!(scene.faults[0].reached(FaultStage::Error).is_some());
}
