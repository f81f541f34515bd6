//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{ClickAction, Layout, Tone, fit_drawing_to_area};
use faultline_testkit::drawn::Drawn;

use crate::protocol::hamming::{encode, place_value};
use crate::view::{Facts, Reading, Verdict};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab ecc seed=1 {lines}"))
}

#[test]
fn no_successful_read_is_shown_while_the_server_is_unreachable() {
    let read = "write_ms=600000; 1s fault s1 flip 1 5; +1ms command c1 read 1";
    let reading = |end| after(&format!("{read}; {end}")).subject::<Facts>().reading;
    assert_eq!(reading("2s stop"), Reading::Value(0));
    assert!(matches!(reading("2s crash s1; 3s stop"), Reading::Blocked(_)));
    assert!(matches!(reading("2s slow s1 200ms; 3s stop"), Reading::Blocked(_)));
    assert!(matches!(reading("2s cut c1 s1; 3s stop"), Reading::Blocked(_)));
}

#[test]
fn a_miscorrection_is_not_drawn_as_a_repair() {
    let tone = |flips| {
        let drawn = after(&format!("; 1s fault s1 flip 1 5; {flips}2s crash s1; 3s stop"));
        Verdict::of(drawn.subject()).tone
    };
    assert_eq!(tone(""), Tone::Seen);
    assert_eq!(tone("1s fault s1 flip 1 1; 1s fault s1 flip 1 3; "), Tone::Bad);
}

#[test]
fn the_place_values_of_the_set_bits_add_up_to_the_value() {
    for value in 0..256 {
        let word = encode(value, 8);
        let set = (0..word.len()).filter(|it| word.get(*it));
        assert_eq!(set.filter_map(place_value).sum::<u64>(), value);
    }
}

#[test]
fn no_two_flip_targets_overlap() {
    for setup in [
        "",
        "data_bits=8",
        "data_bits=64",
        "data_bits=64 code=md5",
        "data_bits=64 code=keyed",
        "data_bits=8 code=keyed",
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
fn flips_are_present_exactly_while_bits_are_wrong() {
    let flips = [1, 3, 5].map(|bit| format!("1s fault s1 flip 1 {bit}")).join("; ");
    for (next, is_present) in [
        ("1s command c1 read 1", true),
        ("1s command c1 read 1; 2s command c1 write 1 9", false),
        (flips.as_str(), false),
    ] {
        let drawn = after(&format!("write_ms=600000; {flips}; {next}; 3s stop"));
        assert_eq!(drawn.scene.faults[0].present, is_present, "{next}");
    }
}

#[test]
fn a_slow_client_does_not_blame_the_server() {
    let reading =
        |end| after(&format!("; 1s slow c1 200ms; {end} stop")).subject::<Facts>().reading;
    assert_eq!(reading("2s slow s1 200ms; 4s"), reading("4s"));
}
