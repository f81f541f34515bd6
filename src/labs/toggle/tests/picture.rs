//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::panel::Form;
use faultline_sim::{Input, NodeId};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::shop::{BANK, GATEWAY};
use crate::view::Facts;

fn drawn_after(fault: &str) -> Drawn {
    Drawn::after(&format!("lab toggle seed=1; 2s {fault}; 2020ms stop"))
}

fn forms(picture: &Drawn) -> [Option<Form>; 4] {
    picture.subject::<Facts>().rows.each_ref().map(|row| row.block.as_ref().map(|block| block.form))
}

#[test]
fn page_is_empty_while_it_cannot_reach_the_users() {
    for fault in ["crash g1", "pause g1", "cut g1 c1", "crash c1", "pause c1"] {
        let picture = drawn_after(fault);
        assert_eq!(forms(&picture), [None; 4], "{fault}");
    }
}

#[test]
fn feature_of_an_unreachable_service_is_not_shown_in_full() {
    for fault in ["crash s2", "pause s2", "cut g1 s2"] {
        let expected = [Form::Full, Form::Simple, Form::Full, Form::Full].map(Some);
        assert_eq!(forms(&drawn_after(fault)), expected, "{fault}");
    }
}

#[test]
fn feature_whose_service_failed_is_not_said_to_save_threads() {
    let note = |lines: &str| {
        let picture = Drawn::after(&format!("lab toggle seed=1; {lines}; 4s stop"));
        picture.subject::<Facts>().rows[0].status.clone()
    };
    let overload = "2s fault g1 capacity 12%";
    assert_ne!(note(&format!("1s crash s1; {overload}")), note(overload));
}

#[test]
fn crashed_bank_can_be_restarted_from_the_dock() {
    assert_eq!(drawn_after("crash d1").scene.stage.acts[0].inputs, [Input::Restart(BANK)]);
}

#[test]
fn brownout_brings_the_demand_below_the_threads_that_are_left() {
    let picture =
        Drawn::after("lab toggle seed=1 arrivals=constant; 1s fault g1 capacity 60%; 4s stop");
    let (needed, with_all) = picture.subject::<Facts>().demand.unwrap();
    assert!(needed < 5.0 && 5.0 < with_all, "{needed}, {with_all}");
    assert_eq!(drawn_after("fault s1 slow 1s").subject::<Facts>().demand, None);
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(&crate::LAB, &["{served} of {total} served"]);
}

#[test]
fn the_number_of_busy_threads_agrees_with_its_label() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let facts: &Facts = drawn.subject();
        facts.busy_label().contains(&facts.pool.busy().to_string())
    });
}

#[test]
fn no_estimate_says_that_everything_fits_during_a_brownout() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let facts: &Facts = drawn.subject();
        facts.demand.is_none_or(|(_, with_all)| with_all > facts.pool.threads as f64)
            || facts.rows.iter().all(|it| it.status != "Off to save threads")
    });
}

#[test]
fn feature_that_is_on_but_fails_is_not_shown_in_full() {
    assert_eq!(forms(&drawn_after("cut s4 d1"))[3], Some(Form::Simple));
    let slow = Drawn::after("lab toggle seed=1; 2s slow s3 200ms; 2250ms stop");
    assert_eq!(forms(&slow)[2], Some(Form::Simple));
}

#[test]
fn no_arrow_follows_a_cut_link_to_the_users() {
    let drawn = Drawn::after("lab toggle seed=1; 2s cut s2 c1; 2020ms stop");
    assert!(drawn.marks().len() < drawn_after("cut s2 s1").marks().len());
}

fn shows(lines: &str, text: &str) -> bool {
    Drawn::after(&format!("lab toggle seed=1; {lines} stop")).texts().any(|it| it.contains(text))
}

/// Crashes the wallet, injects `fault` 3 s later, and returns a fact after another 3 s.
fn fact_after(fault: Input, name: &str) -> faultline_sim::Fact {
    let mut run = faultline_kit::Setup::new(&crate::LAB, 1).start().unwrap();
    for input in [Input::Crash(NodeId::new('s', 4)), fault] {
        run.apply(&input).unwrap();
        crate::tests::run_for(&mut *run, faultline_sim::Span::from_secs(3));
    }
    run.read(crate::LAB.reading(name).unwrap(), &[]).unwrap()
}

#[test]
fn demand_is_not_estimated_from_a_second_in_which_the_client_was_stopped() {
    for stop in ["1s pause c1; 3s resume c1", "1s crash c1; 3s restart c1"] {
        assert_eq!(
            ["3300ms", "5s"].map(|end| shows(&format!("{stop}; {end}"), "Needs")),
            [false, true]
        );
    }
}

#[test]
fn missing_wallet_does_not_make_every_page_simpler() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        forms(drawn)[..3] != [Some(Form::Full); 3]
            || !drawn.texts().any(|it| it.contains("simpler"))
    });
}

#[test]
fn no_way_to_pay_is_shown_without_the_bank() {
    for fault in ["crash d1", "pause d1", "partition d1 | g1 s4"] {
        assert_eq!(forms(&drawn_after(fault))[3], None, "{fault}");
    }
    assert_eq!(forms(&drawn_after("cut g1 d1"))[3], Some(Form::Full));
}

#[test]
fn no_rate_is_shown_on_a_link_that_loses_every_request() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        !drawn.texts().any(|it| it == "Not running")
            || !drawn.texts().any(|it| it.contains("in 1 s"))
    });
    assert!(!shows("1s cut c1 g1; 1020ms", "in 1 s"));
}

#[test]
fn one_cut_link_is_no_outage_of_the_bank() {
    let holds = |fault| fact_after(fault, "off-since-outage");
    assert_eq!(
        [Input::Crash(BANK), Input::Cut(BANK, GATEWAY)].map(holds),
        [true.into(), false.into()]
    );
}
