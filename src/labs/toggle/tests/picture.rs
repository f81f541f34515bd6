//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::panel::Form;
use faultline_sim::stage::Sign;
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
fn faulty_gateway_is_marked() {
    assert!(drawn_after("fault g1 failing 50%").has_badge(GATEWAY, Sign::Fault));
}

#[test]
fn stopped_gateway_does_not_report_reduced_answers() {
    let error = |lines: &str| Drawn::after(&format!("lab toggle seed=1; {lines}")).scene.error;
    let reduced = "1s command g1 off reviews; 2200ms stop";
    assert_ne!(error(&reduced.replace("; ", "; 2s crash g1; ")), error(reduced));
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
fn paused_gateway_labels_the_number_that_it_shows() {
    let picture = Drawn::after("lab toggle seed=1; 1s crash s1; 2s pause g1; 2100ms stop");
    let facts: &Facts = picture.subject();
    assert!(facts.pool.busy() < facts.pool.threads);
    assert!(facts.busy_label().contains(&facts.pool.busy().to_string()));
}

#[test]
fn no_page_is_described_while_the_client_is_down() {
    let error = |event: &str| {
        Drawn::after(&format!("lab toggle seed=1; 1s crash s1; 2s {event}; 2020ms stop"))
            .scene
            .error
            .unwrap()
    };
    assert_ne!(error("crash c1"), error("set rate 60"));
}

#[test]
fn no_page_is_drawn_while_every_request_fails() {
    assert_eq!(forms(&Drawn::after("lab toggle seed=1; 1s slow g1 200ms; 4s stop")), [None; 4]);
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
fn old_timeout_is_not_the_reason_for_a_brownout() {
    let script = "lab toggle seed=2259; 1531ms cut g1 s1; 1957ms pause d1; 5s heal all; 8s stop";
    assert_eq!(Drawn::after(script).subject::<Facts>().rows[0].status, "Off");
}

#[test]
fn error_of_a_cut_off_gateway_is_not_an_earlier_missing_feature() {
    let error = |service: &str| {
        let script = format!("lab toggle seed=1; 1s crash {service}; 3s cut c1 g1; 5s stop");
        Drawn::after(&script).scene.error
    };
    assert_eq!(error("s1"), error("s2"));
}

#[test]
fn later_crash_does_not_change_why_a_feature_is_off() {
    let script = "lab toggle seed=5729; 3759ms fault g1 capacity 60%; 5797ms crash s1; 8462ms stop";
    let picture = Drawn::after(script);
    let rows = &picture.subject::<Facts>().rows;
    assert_eq!(rows[0].status, rows[1].status);
}

#[test]
fn feature_whose_calls_time_out_does_not_claim_its_usual_cost() {
    assert!(drawn_after("cut g1 s2").texts().any(|it| it.starts_with("Normally")));
}

#[test]
fn crashed_gateway_has_no_threads() {
    assert!(!drawn_after("crash g1").texts().any(|it| it.starts_with("Has")));
}

#[test]
fn rejected_backlog_is_not_shown_as_part_of_the_new_requests() {
    let script =
        "lab toggle seed=9203; 2661ms pause g1; 3964ms pause c1; 4422ms resume g1; 5186ms stop";
    assert!(!Drawn::after(script).texts().any(|it| it.contains("turned away")));
}

#[test]
fn thread_limit_is_omitted_while_more_threads_are_busy() {
    let script = "lab toggle seed=1; 2s slow g1 200ms; 4500ms fault g1 capacity 60%; 5s stop";
    assert!(!Drawn::after(script).texts().any(|it| it.starts_with("Has")));
}

#[test]
fn new_requests_are_omitted_while_old_ones_swell_the_served_count() {
    let shows_rate = |end| {
        Drawn::after(&format!("lab toggle seed=1; 1s cut g1 c1; 4s heal all; {end} stop"))
            .texts()
            .any(|it| it.contains("in 1 s"))
    };
    assert_eq!(["5s", "7s"].map(shows_rate), [false, true]);
}

#[test]
fn cut_off_gateway_has_an_error_by_its_first_timeout() {
    let script = "lab toggle seed=1524; 1045ms partition g1 | c1 s1 s2 s3 s4 d1; 1135ms stop";
    assert!(Drawn::after(script).scene.error.is_some());
}

#[test]
fn normal_work_time_is_not_called_the_saving_of_a_slow_service() {
    let drawn = Drawn::after(
        "lab toggle seed=7256; 3621ms partition s2 | c1 g1 s1 s3 s4 d1; 4733ms slow s4 200ms; 4874ms heal all; 9078ms stop",
    );
    assert!(!drawn.texts().any(|it| it.starts_with('5') && it.ends_with("saved")));
}

#[test]
fn rate_is_omitted_while_it_is_far_from_the_total_of_the_served_count() {
    for run in [
        "seed=2573; 3988ms cut s1 g1; 4328ms crash g1; 5580ms heal all; 7928ms restart g1; 8552ms",
        "seed=9183; 2004ms crash d1; 2496ms crash g1; 3597ms",
    ] {
        let drawn = Drawn::after(&format!("lab toggle {run} stop"));
        assert!(!drawn.texts().any(|it| it.contains("in 1 s")), "{run}");
    }
}

#[test]
fn the_error_leaves_out_features_that_load_has_turned_off() {
    let drawn = Drawn::after(
        "lab toggle seed=5664; 2627ms pause s1; 2861ms partition d1 | c1 g1 s1 s2 s3 s4; 3301ms resume s1; 3697ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains("one-click payment"));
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
    run.fact(name, &[]).unwrap()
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
fn no_time_is_saved_without_pages() {
    assert!(!shows("1s command g1 off reviews; 2s pause c1; 3s", "saved"));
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
fn error_names_a_missing_feature_that_is_still_on() {
    let script = "lab toggle seed=5277; 1402ms slow c1 200ms; 3558ms crash s1; 6089ms crash s2; 7074ms restart s1; 8116ms stop";
    assert!(Drawn::after(script).scene.error.unwrap().contains("reviews"));
}

#[test]
fn one_cut_link_is_no_outage_of_the_bank() {
    let holds = |fault| fact_after(fault, "off-since-outage");
    assert_eq!(
        [Input::Crash(BANK), Input::Cut(BANK, GATEWAY)].map(holds),
        [true.into(), false.into()]
    );
}

#[test]
fn rejections_are_not_shown_once_they_have_stopped() {
    let drawn = Drawn::after(
        "lab toggle seed=4939; 3352ms partition s4 | c1 g1 s1 s2 s3 d1; 6356ms cut d1 g1; \
         7097ms pause s2; 10123ms heal all; 10567ms stop",
    );
    assert!(drawn.texts().all(|it| !it.contains("turned away")));
}
