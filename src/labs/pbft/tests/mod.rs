//! Checks the message counts and quorum sizes from the literature, and every lie that one replica can tell.

mod picture;

use std::collections::BTreeMap;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, NodeId, Panel, Span, Time, Value};

use crate::LAB;
use crate::protocol::config::Config;

faultline_testkit::lab_tests!(
    crate::LAB,
    // Four replicas tolerate one liar, not two.
    expected_violations: &[("two-liars-two-histories", &["one-history"])],
);

fn setup(params: &[(&str, u64)]) -> Setup {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in params {
        setup.set_param(name, *value).expect("the value is in range");
    }
    setup
}

fn start_run(params: &[(&str, u64)]) -> Box<dyn Run> {
    setup(params).start().expect("the setup is valid")
}

fn advance_to(run: &mut dyn Run, ms: u64) {
    run_until(run, Time::ZERO + Span::from_ms(ms));
}

/// Returns the number of messages of each kind sent for the first request.
fn first_request_messages(nodes: u64) -> BTreeMap<&'static str, u64> {
    let mut run = start_run(&[("nodes", nodes), ("clients", 1)]);
    let mut sent = BTreeMap::new();
    while run.next_at().is_some_and(|next| next < Time::ZERO + Span::from_secs(3)) {
        let step = run.step().expect("an event is pending");
        step.sent.iter().for_each(|it| *sent.entry(it.message.kind).or_default() += 1);
    }

    assert_eq!(run.holds("answered"), Some(true));
    // The panel that compares protocols must show the same count.
    let Panel::Table { rows, .. } = &run.scene().panels[0] else {
        panic!("the first panel is a table")
    };

    assert_eq!(rows[0][2], Value::Number(2 * nodes * (nodes - 1)));
    sent
}

#[test]
fn one_request_among_four_replicas_takes_29_messages() {
    let four = first_request_messages(4);
    let expected =
        [("COMMIT", 12), ("PRE-PREPARE", 3), ("PREPARE", 9), ("REPLY", 4), ("REQUEST", 1)];
    assert_eq!(four, BTreeMap::from(expected));
    assert_eq!(four.values().sum::<u64>(), 29);
    // Excluding the request and its replies: 2n(n − 1).
    assert_eq!(first_request_messages(7).values().sum::<u64>() - 1 - 7, 84);
}

#[test]
fn max_faulty_is_less_than_a_third_of_the_replicas() {
    let tolerance = |nodes| {
        let config = Config::new(&setup(&[("nodes", nodes)]));
        (config.max_faulty(), config.quorum())
    };
    assert_eq!([4, 5, 6, 7].map(tolerance), [(1, 3), (1, 4), (1, 4), (2, 5)]);
}

#[test]
fn any_single_byzantine_replica_is_tolerated() {
    const LIES: [&str; 5] = ["truth", "forgery", "another", "agree", "nothing"];
    for liar in [1, 4] {
        let others: Vec<u8> = (1..=4).filter(|node| *node != liar).collect();
        for lies in 0..LIES.len().pow(3) {
            let told = [lies % 5, lies / 5 % 5, lies / 25].map(|lie| LIES[lie]);
            let mut run = start_run(&[("pause_ms", 500)]);
            advance_to(&mut *run, 1);
            for (node, lie) in others.iter().zip(told) {
                let fault = Input::Fault(NodeId::server(liar), format!("tell n{node} {lie}"));
                run.apply(&fault).expect("a replica can lie");
            }

            // Run for a long time: the liar can delay each request for just less than the view-change timeout.
            advance_to(&mut *run, 40_000);
            assert_eq!(run.violations(), [], "n{liar} tells {others:?} {told:?}");
            assert_eq!(run.holds("served"), Some(true), "n{liar} tells {others:?} {told:?}");
        }
    }
}

#[test]
fn two_byzantine_replicas_out_of_four_prevent_progress() {
    let mut run = start_run(&[]);
    advance_to(&mut *run, 2_000);
    for liar in [3, 4] {
        run.apply(&Input::Fault(NodeId::server(liar), "wrong-digest".into()))
            .expect("a replica can lie");
    }

    let answered = |run: &dyn Run| run.scene().metrics[0].value;
    let before = answered(&*run);
    advance_to(&mut *run, 60_000);
    assert_eq!((answered(&*run), run.holds("served")), (before, Some(false)));
}

#[test]
fn timeout_doubles_after_each_failed_view_change() {
    let mut run = start_run(&[]);
    advance_to(&mut *run, 2_000);
    run.apply(&Input::Crash(NodeId::server(1))).expect("n1 is up");

    let mut begun = Vec::<Time>::new();
    while run.now() < Time::ZERO + Span::from_secs(120) {
        let step = run.step().expect("the run never ends");
        // Drop every NEW-VIEW, so that each view change fails.
        for sent in step.sent.iter().filter(|sent| sent.message.kind == "NEW-VIEW") {
            run.apply(&Input::Drop(sent.message.id)).expect("the message is in flight");
        }
        if step.fired.iter().any(|it| it.rule == "begin_view") {
            begun.push(step.time);
        }
    }

    let waits: Vec<Span> = begun.windows(2).map(|pair| pair[1].since(pair[0])).collect();
    assert!(waits.len() >= 3, "{waits:?}");
    assert!(waits.windows(2).all(|pair| pair[1].0 > 3 * pair[0].0 / 2), "{waits:?}");
}
