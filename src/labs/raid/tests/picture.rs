//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{ClickAction, Layout, MarkShape, Paint, Sign, fit_drawing_to_area};
use faultline_testkit::drawn::Drawn;

use crate::view::Block::{Computable, Missing, Stored};
use crate::view::Facts;

const FAILURES_DURING_REBUILD: &str =
    "; 1s crash d1; 1100ms wipe d1; 2s restart d1; 2s crash d2; 2500ms crash d3; 2600ms stop";

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab raid seed=1 {lines}"))
}

#[test]
fn the_client_is_not_shown_as_served_without_the_array() {
    assert!(after("; 2s stop").subject::<Facts>().latency.is_some());
    for fault in ["pause c1", "crash a1", "pause a1", "cut a1 c1"] {
        let drawn = after(&format!("; 2s {fault}; +1ms stop"));
        let facts: &Facts = drawn.subject();
        assert_eq!((facts.latency, facts.is_client_connected), (None, false), "{fault}");
    }
}

#[test]
fn a_slow_client_is_not_shown_with_a_quick_answer() {
    let drawn = Drawn::after(
        "lab raid seed=5446; 2400ms crash d1; 4074ms wipe d1; 4074ms restart d1; 5443ms slow c1 200ms; 6853ms stop",
    );
    let facts = drawn.subject::<Facts>();
    assert_eq!((facts.latency, facts.is_client_slow), (None, true));
}

#[test]
fn the_array_shows_what_the_weakest_stripe_yields() {
    for (lines, usable, blocks) in [
        ("; 1s crash d2; 1s crash d3", 2, [Computable, Computable]),
        ("; 1s crash d1; 1s crash d2; 1s cut a1 d3", 1, [Missing, Missing]),
        ("scheme=raid10; 1s crash d1; 1s crash d3", 0, [Missing, Stored]),
    ] {
        let drawn = after(&format!("{lines}; 2s stop"));
        let facts: &Facts = drawn.subject();
        let stripe = &facts.stripes[facts.focus];
        assert_eq!((stripe.usable, &stripe.blocks[..]), (usable, &blocks[..]), "{lines}");
    }
}

#[test]
fn the_error_tells_a_cut_from_a_rebuild() {
    let error = |lines| after(&format!("rebuild_ms=2000; {lines}")).scene.error.unwrap();
    let rebuild = "1s crash d2; 2s wipe d2; 2s restart d2; 2100ms stop";
    assert_ne!(error("1s cut a1 d2; 5s stop"), error(rebuild));
}

#[test]
fn every_record_fails_while_a_running_client_gets_no_answers() {
    let red = Some(Sign::Wrong);
    for (fault, sign) in [("crash a1", red), ("cut a1 c1", red)] {
        let drawn = after(&format!("; 2s crash d1; 3s {fault}; 5s stop"));
        assert_eq!(drawn.subject::<Facts>().records, [sign; 6], "{fault}");
    }
}

#[test]
fn an_unreadable_record_is_marked_before_it_is_requested() {
    let drawn = after(FAILURES_DURING_REBUILD);
    assert!(!drawn.scene.service.failed);
    assert_eq!(
        drawn.subject::<Facts>().records[1..4],
        [Sign::Right, Sign::Alert, Sign::Alert].map(Some)
    );
}

#[test]
fn a_pair_of_failures_is_highlighted_only_if_nothing_else_is_missing() {
    let count = |lines| after(lines).subject::<Facts>().only_failures.as_ref().map(Vec::len);
    assert_eq!(count("; 1s crash d2; 1s crash d3; 2s stop"), Some(2));
    assert_eq!(count(FAILURES_DURING_REBUILD), None);
}

#[test]
fn a_healthy_array_shows_no_cross() {
    let drawn = after("; 2s stop");
    assert!(
        !drawn.marks().iter().any(|it| matches!(it.ink, MarkShape::Sign { sign: Sign::Wrong, .. }))
    );
}

#[test]
fn no_two_flip_targets_overlap() {
    for setup in [
        "",
        "stripes=6",
        "stripes=8",
        "scheme=raid10 data_blocks=6",
        "data_blocks=6 coded_chunks=3 stripes=8",
    ] {
        let scene = after(&format!("{setup}; 1s stop")).scene;
        for layout in Layout::ALL {
            let ((width, height), scale) = (layout.size(), layout.least_scale() + 0.001);
            let mut targets =
                fit_drawing_to_area(&crate::LAB, &scene, None, (width * scale, height * scale))
                    .touches;
            targets.retain(|it| matches!(it.touch, ClickAction::Do(_)));
            assert!(!targets.is_empty() || !setup.is_empty() && layout != Layout::Wide, "{setup}");
            for (index, target) in targets.iter().enumerate() {
                assert!(
                    targets[..index].iter().all(|it| !it.area.overlaps(&target.area)),
                    "{setup}: {target:?}"
                );
            }
        }
    }
}

#[test]
fn a_record_whose_write_is_stuck_is_not_shown_as_unreadable() {
    let drawn = Drawn::after(
        "lab raid seed=813; 1619ms crash d4; 3473ms crash d3; 5081ms fault d2 flip 1 3; 8510ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().read_only, [0]);
}

#[test]
fn an_unusable_chunk_is_not_called_recovered() {
    let drawn = Drawn::after(
        "lab raid seed=5415; 2193ms crash d1; 5095ms crash d2; 7445ms restart d1; 8072ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().computed_for, None);
}

#[test]
fn a_disk_that_the_array_has_dropped_is_an_error_before_it_misses_a_write() {
    assert!(after("write_ms=600000; 2s cut a1 d4; 4s stop").scene.error.is_some());
}

#[test]
fn a_waiting_client_is_not_shown_with_a_quick_answer() {
    let drawn =
        Drawn::after("lab raid seed=4854; 1034ms slow d4 200ms; 2497ms slow d3 200ms; 4147ms stop");
    assert_eq!(drawn.subject::<Facts>().latency, None);
}

#[test]
fn late_answers_are_not_shown_as_served() {
    let drawn = Drawn::after(
        "lab raid seed=8710; 2009ms slow c1 200ms; 3646ms crash d2; 4168ms fault d4 flip 1 3; 8225ms stop",
    );
    assert!(!drawn.subject::<Facts>().records.contains(&Some(Sign::Right)));
    assert!(!drawn.texts().any(|it| it.contains("1 of 6")));
}

#[test]
fn the_latency_is_that_of_one_read() {
    let drawn = Drawn::after(
        "lab raid seed=5993; 1150ms slow d3 200ms; 4462ms fault d4 flip 1 3; 7723ms stop",
    );
    assert!(drawn.subject::<Facts>().latency < Some(faultline_sim::Span::from_ms(20)));
}

#[test]
fn a_possible_reconstruction_is_not_shown_as_happening() {
    let drawn = after("; 2s cut a1 d4; +1ms stop");
    assert!(drawn.texts().any(|it| it.starts_with("Can compute")));
}

#[test]
fn read_only_records_are_not_counted_by_their_failed_writes() {
    let drawn = Drawn::after(
        "lab raid seed=813; 1619ms crash d4; 3473ms crash d3; 5081ms fault d2 flip 1 3; 8510ms stop",
    );
    assert!(drawn.texts().any(|it| it == "Writes fail too"));
    assert_eq!(drawn.subject::<Facts>().read_only[0], 0);
}

#[test]
fn a_crash_does_not_hide_a_damaged_chunk() {
    let drawn = after("; 2s fault d4 flip 1 3; +0ms crash d4; 3s stop");
    assert!(drawn.texts().any(|it| it == "damaged"));
}

#[test]
fn flipping_a_bit_back_ends_the_fault() {
    for (bit, is_present) in [(3, false), (4, true)] {
        let drawn = after(&format!(
            "; 1s pause c1; 2s fault d4 flip 1 3; 3s fault d4 flip 1 {bit}; 4s stop"
        ));
        assert_eq!(drawn.scene.faults[2].present, is_present);
    }
}

#[test]
fn the_clients_count_includes_unreadable_records_that_she_has_not_tried() {
    let script =
        "lab raid seed=7861; 2954ms crash d1; 3093ms pause d3; 3519ms crash d2; 4126ms stop";
    assert!(Drawn::after(script).texts().any(|it| it.starts_with("5 of 6")));
}

#[test]
fn an_isolated_array_does_not_seem_to_read_some_data() {
    let drawn = after("; 1s partition a1 | d1 d2 d3 d4 c1; 3s stop");
    assert!(drawn.texts().any(|it| it == "Too few usable chunks"));
}

#[test]
fn a_backlog_is_shown_between_two_missed_deadlines() {
    let drawn = Drawn::after(
        "lab raid seed=6667; 2054ms partition d1 | d2 d3 d4 a1 c1; 2668ms slow c1 200ms; 6631ms stop",
    );
    assert!(drawn.texts().any(|it| it == "No timely answers"));
}

#[test]
fn an_empty_disk_does_not_seem_to_hold_chunks() {
    let drawn = Drawn::after(
        "lab raid seed=6882; 1956ms crash d1; 4386ms partition a1 | d1 d2 d3 d4 c1; 7177ms wipe d1; 7177ms restart d1; 9449ms stop",
    );
    assert_eq!(drawn.texts().filter(|it| *it == "missing").count(), 3);
}

#[test]
fn a_dropped_disk_does_not_seem_idle() {
    let drawn =
        Drawn::after("lab raid seed=7407; 1102ms slow a1 200ms; 2772ms crash c1; 5911ms stop");
    assert!(drawn.texts().any(|it| it == "suspected"));
}

#[test]
fn a_disk_that_returned_to_a_crashed_array_does_not_seem_lost() {
    let drawn = Drawn::after(
        "lab raid seed=2338; 2451ms crash d1; 2451ms crash d2; 3133ms crash d3; 5767ms crash a1; 8457ms restart d3; 9125ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().stripes[0].usable, 2);
}

#[test]
fn a_disk_that_answers_after_the_timeout_supplies_no_chunks() {
    for (delay, blocks) in [("200ms", [Missing; 2]), ("2ms", [Computable; 2])] {
        let drawn = Drawn::after(&format!(
            "lab raid seed=8511; 2550ms crash d1; 2550ms crash d2; 3950ms slow d4 {delay}; 5745ms stop"
        ));
        assert_eq!(drawn.subject::<Facts>().stripes[0].blocks, blocks, "{delay}");
    }
}

#[test]
fn an_idle_or_backlogged_array_is_not_shown_as_computing() {
    let has_green_block = |fault| {
        after(&format!("; 1s crash d1; 2s {fault}; 2700ms stop")).marks().iter().any(
            |it| matches!(&it.ink, MarkShape::Text { text, paint: Paint::GoodInk, .. } if text == "A"),
        )
    };
    let faults = ["crash d2", "crash c1", "cut c1 a1", "slow a1 200ms"];
    assert_eq!(faults.map(has_green_block), [true, false, false, false]);
}

#[test]
fn the_records_agree_with_the_count() {
    faultline_testkit::moments::assert_always(&crate::LAB, |drawn, count| {
        let records = &drawn.subject::<Facts>().records;
        let with = |sign| records.iter().filter(|it| **it == Some(sign)).count() as u32;
        // An unreadable record has a warning instead of its tick.
        let served = with(Sign::Right)..=with(Sign::Right) + with(Sign::Alert);
        with(Sign::Wrong) == drawn.scene.service.failing && served.contains(&count.served)
    });
}
