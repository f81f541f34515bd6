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
fn every_record_fails_while_a_running_client_gets_no_answers() {
    let red = Some(Sign::Wrong);
    for (fault, sign) in [("crash a1", red), ("cut a1 c1", red)] {
        let drawn = after(&format!("; 2s crash d1; 3s {fault}; 5s stop"));
        assert_eq!(drawn.subject::<Facts>().records, [sign; 6], "{fault}");
    }
}

#[test]
fn a_pair_of_failures_is_highlighted_only_if_nothing_else_is_missing() {
    let count = |lines| after(lines).subject::<Facts>().only_failures.as_ref().map(Vec::len);
    assert_eq!(count("; 1s crash d2; 1s crash d3; 2s stop"), Some(2));
    assert_eq!(count(FAILURES_DURING_REBUILD), None);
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
            let (width, height) = layout.size();
            let scale = layout.least_scale() + 0.001;
            let mut targets =
                fit_drawing_to_area(&crate::LAB, &scene, None, (width * scale, height * scale))
                    .touches;
            targets.retain(|it| matches!(it.action, ClickAction::Do(_)));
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
fn flipping_a_bit_back_ends_the_fault() {
    for (bit, is_present) in [(3, false), (4, true)] {
        let drawn = after(&format!(
            "; 1s pause c1; 2s fault d4 flip 1 3; 3s fault d4 flip 1 {bit}; 4s stop"
        ));
        assert_eq!(drawn.scene.faults[2].present, is_present);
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
