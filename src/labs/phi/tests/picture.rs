//! Tests that the picture stays true when nodes are crashed, paused or cut off.

use faultline_testkit::drawn::Drawn;

use crate::view::Facts;

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab phi seed=1; {lines}"))
}

fn shown(lines: &str, selected: &str) -> Option<u8> {
    after(lines).subject::<Facts>().shown(selected.parse().ok()).map(|(it, _)| it.node.number())
}

#[test]
fn a_paused_monitor_computes_no_phi() {
    assert_eq!([shown("4s stop", ""), shown("3s pause m1; 4s stop", "")], [Some(1), None]);
}

#[test]
fn a_stalled_node_looks_faulty_until_its_next_heartbeat() {
    assert!(after("2s fault n1 stall 2s; 3s stop").subject::<Facts>().nodes[0].is_stalled);
    assert!(!after("2s fault n1 stall 2s; 5s stop").subject::<Facts>().nodes[0].is_stalled);
}

#[test]
fn the_first_suggestion_restarts_a_crashed_monitor() {
    let restart = faultline_sim::Input::Restart(crate::spec::MONITOR);
    assert_eq!(after("3s crash m1; 4s stop").scene.stage.acts[0].inputs, [restart]);
}

#[test]
fn assumed_gaps_are_not_shown_as_measurements() {
    let count = |end| {
        let drawn = after(&format!("5s crash m1; 5s crash n2; 6s restart m1; {end} stop"));
        let facts = drawn.subject::<Facts>();
        facts.measured_gaps(facts.shown("n1".parse().ok()).unwrap().1).len()
    };
    assert_eq!(["6100ms", "6230ms"].map(count), [0, 1]);
}

#[test]
fn false_alarms_are_not_counted_beside_a_stalled_node() {
    let has_counts = |end| {
        after(&format!("2s fault n1 stall 2s; {end} stop"))
            .subject::<Facts>()
            .false_alarms
            .is_some()
    };
    assert_eq!(["3s", "5s"].map(has_counts), [false, true]);
}

#[test]
fn no_zero_denies_the_alarms_about_a_slow_node() {
    let counts = |lines| after(lines).subject::<Facts>().false_alarms.map(|it| it.shown());
    assert_eq!(counts("5s stop"), Some([Some(0); 2]));
    assert_eq!(counts("2s slow n1 200ms; 3s slow n1 0s; 5s stop"), Some([None; 2]));
}

#[test]
fn a_phi_above_the_plot_is_marked() {
    let is_marked = |lines| after(lines).marks().iter().any(|it| it.key.0.0 == "off-scale");
    assert_eq!(["8s stop", "8s crash n1; 8150ms stop"].map(is_marked), [false, true]);
}

#[test]
fn a_silence_is_not_rounded_to_the_fixed_timeout() {
    let is_at_limit = |end: &u32| {
        after(&format!("1s crash n1; {end}ms stop")).texts().any(|it| it == "Silent for 160 ms")
    };
    assert_eq!((1_040..1_180).filter(is_at_limit).count(), 1);
}

#[test]
fn the_curve_belongs_to_the_selected_node_or_else_to_the_crashed_one() {
    let lines = "1s slow n1 1ms; 3s crash n2; +100ms stop";
    assert_eq!(["", "m1", "n3"].map(|it| shown(lines, it)), [2, 2, 3].map(Some));
}
