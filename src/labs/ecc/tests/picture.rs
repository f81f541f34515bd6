//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_picture::{ClickAction, Layout, Tone, fit_drawing_to_area};
use faultline_testkit::drawn::Drawn;

use crate::protocol::hamming::{encode, place_value};
use crate::view::{Facts, Reading, Verdict};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab ecc seed=1 {lines}"))
}

#[test]
fn the_error_names_every_corrupted_record() {
    let lost = "1s fault s1 lose-write; 2s command c1 write 1 9";
    let flipped = "3s fault s1 flip 4 3; +1ms command c1 read 4";
    let drawn = after(&format!("code=crc32 write_ms=600000; {lost}; {flipped}; 4s stop"));
    let records: String = drawn.scene.error.unwrap().chars().filter(char::is_ascii_digit).collect();
    assert_eq!(records, "14");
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
fn a_scrub_is_not_shown_as_a_read_by_the_client() {
    let drawn = after("read_ms=60000; 1s fault s1 flip 1 5; +1ms command s1 scrub; 2s stop");
    let facts: &Facts = drawn.subject();
    assert_eq!((Verdict::of(facts).tone, facts.reading), (Tone::Seen, Reading::NotYet));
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
fn an_overwritten_error_is_not_mistaken_for_a_repair() {
    let credits_write = |flips| {
        let drawn = after(&format!("; 1s fault s1 flip 1 5; {flips}1s command c1 read 1; 6s stop"));
        drawn.texts().any(|it| it.contains("new write"))
    };
    assert_eq!(["", "1s fault s1 flip 1 3; "].map(credits_write), [false, true]);
}

#[test]
fn a_restarted_client_has_forgotten_what_it_read() {
    let drawn = after("read_ms=60000; 1s command c1 read 1; 2s crash c1; 3s restart c1; +1ms stop");
    assert_eq!(drawn.subject::<Facts>().reading, Reading::NotYet);
}

#[test]
fn a_wrong_value_is_not_called_a_failed_request_after_a_write() {
    let flips = [1, 3, 5].map(|bit| format!("1s fault s1 flip 1 {bit}")).join("; ");
    let drawn = after(&format!(
        "read_ms=60000 write_ms=600000; {flips}; 1s command c1 read 1; 2s command c1 write 1 9; +50ms stop"
    ));
    assert!(drawn.texts().collect::<Vec<_>>().join(" ").contains("wrong value"));
}

#[test]
fn a_late_write_does_not_hide_that_the_client_is_slow() {
    let drawn = Drawn::after(
        "lab ecc seed=9527; 2572ms slow c1 200ms; 4069ms crash s1; 5009ms restart s1; 6148ms stop",
    );
    assert!(matches!(drawn.subject::<Facts>().reading, Reading::Blocked(_)));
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
fn a_repair_behind_a_cut_is_not_credited_to_a_read() {
    let drawn = after("; 1s cut c1 s1; 2s fault s1 flip 1 5; 6s stop");
    assert_eq!(Verdict::of(drawn.subject()).tone, Tone::Seen);
    assert!(drawn.texts().all(|it| !it.contains("was read")));
}

#[test]
fn a_slow_client_does_not_blame_the_server() {
    let reading =
        |end| after(&format!("; 1s slow c1 200ms; {end} stop")).subject::<Facts>().reading;
    assert_eq!(reading("2s slow s1 200ms; 4s"), reading("4s"));
}
