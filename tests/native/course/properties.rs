//! Property-based tests of the readers of lessons, submissions, mail, frame messages and saved progress.

use std::fs;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use faultline::labs::ALL;
use faultline_course::course::{Place, Progress, tasks};
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{self, text_of};
use faultline_play::share::embed::messages::{FrameRequest, HostRequest, RequestError};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;
use serde_json::json;

fn arbitrary_lesson() -> impl Strategy<Value = &'static str> {
    select(tasks().map(|task| text_of(task.id).unwrap()).collect::<Vec<_>>())
}

fn arbitrary_submission() -> impl Strategy<Value = String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/523e26e/submissions");
    let mut paths: Vec<_> = fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()).collect();
    paths.sort();
    select(paths.iter().map(|path| fs::read_to_string(path).unwrap()).collect::<Vec<_>>())
}

/// Up to four edits, each a position, a number of characters to delete there, and a text to insert.
fn arbitrary_edits() -> impl Strategy<Value = Vec<(Index, usize, String)>> {
    prop::collection::vec((any::<Index>(), 0..30_usize, "[\\[\\]:|#@= \n0-9a-zé💥]{0,6}"), 1..5)
}

fn apply_edits(text: &str, edits: &[(Index, usize, String)]) -> String {
    let mut text: Vec<char> = text.chars().collect();
    for (index, deleted, inserted) in edits {
        let start = index.index(text.len() + 1);
        text.splice(start..text.len().min(start + deleted), inserted.chars());
    }
    text.into_iter().collect()
}

/// Wraps a text at spaces and puts `prefix` before each line, as a mail program does.
fn wrap_and_quote(text: &str, width: usize, prefix: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        lines.push(prefix.into());
        for word in line.split(' ') {
            if lines.last().is_some_and(|last| last.len() + word.len() > width) {
                lines.push(prefix.into());
            }
            *lines.last_mut().unwrap() += &format!("{word} ");
        }
    }
    lines.join("\r\n")
}

fn encode_base64_lines(text: &str, width: usize) -> String {
    let encoded = BASE64_STANDARD.encode(text).into_bytes();
    encoded.chunks(width).map(|line| format!("{}\r\n", str::from_utf8(line).unwrap())).collect()
}

fn encode_quoted_printable(text: &str, width: usize) -> String {
    let escape = |byte: u8| match byte {
        b' '..=b'~' if byte != b'=' => char::from(byte).to_string(),
        _ => format!("={byte:02X}"),
    };
    let line = |line: &str| {
        let pieces = line.as_bytes().chunks(width / 3);
        let pieces = pieces.map(|piece| piece.iter().copied().map(escape).collect::<String>());
        pieces.collect::<Vec<_>>().join("=\r\n") + "\r\n"
    };
    text.lines().map(line).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

    #[test]
    fn a_damaged_lesson_parses_or_fails_with_a_valid_line_number(text in arbitrary_lesson(), edits in arbitrary_edits()) {
        let text = apply_edits(text, &edits);
        match lesson::read(&text, ALL) {
            Ok(lesson) => prop_assert!(!lesson.cards.is_empty()),
            Err(error) => prop_assert!((1..=text.lines().count() + 1).contains(&error.line), "{}", error),
        }
    }

    #[test]
    fn a_lesson_parses_the_same_with_any_line_ending_or_bom(
        text in arbitrary_lesson(),
        start in select(vec!["", "\u{feff}"]),
        line_end in select(vec!["\r\n", "\r", " \n", "\u{2028}"]),
    ) {
        let saved = format!("{start}{}", text.replace('\n', line_end));
        let texts = |text| lesson::read(text, ALL).map(|it| it.cards.into_iter().map(|card| card.texts).collect::<Vec<_>>());
        prop_assert_eq!(texts(&saved), texts(text));
        prop_assert_eq!(LessonRef::new(None, &saved), LessonRef::new(None, text));
    }

    #[test]
    fn a_submission_survives_wrapping_and_quoting(
        text in arbitrary_submission(),
        width in 64..100_usize,
        prefix in select(vec!["", "> ", "> > "]),
        around in "[A-Za-z ,.\n]{0,60}",
    ) {
        let sent = format!("{around}\n{}\n{around}", wrap_and_quote(&text, width, prefix));
        prop_assert_eq!(faultline_grading::find(&sent), faultline_grading::find(&text));
    }

    #[test]
    fn corrupt_submission_parses_or_fails_with_an_error_message(text in arbitrary_submission(), edits in arbitrary_edits()) {
        for found in faultline_grading::find(&apply_edits(&text, &edits)) {
            let work = found.map_err(|broken| broken.why).and_then(|found| {
                let Some(text) = text_of(&found.about.id) else { return Ok(()) };
                found.work(&lesson::read(text, ALL).unwrap()).map(drop)
            });
            prop_assert_ne!(work, Err(String::new()));
        }
    }

    #[test]
    fn a_submission_survives_email_transfer_encodings(text in arbitrary_submission(), is_base64: bool, width in 15..=19_usize) {
        let (encoding, body) = if is_base64 {
            ("base64", encode_base64_lines(&text, 4 * width))
        } else {
            ("quoted-printable", encode_quoted_printable(&text, 4 * width))
        };
        let mail = format!(
            "Subject: Homework\r\nContent-Type: text/plain; charset=utf-8\r\n\
             Content-Transfer-Encoding: {encoding}\r\n\r\n{body}"
        );
        prop_assert_eq!(faultline_grading::find(&mail), faultline_grading::find(&text));
    }

    #[test]
    fn parsing_a_host_request_preserves_the_id_and_action_text(id in "[ -~é💥]{0,16}", act in "[ -~\n\té💥]{0,40}") {
        let sent = json!({"ns": "faultline", "v": 1, "id": id, "type": "inject", "act": act});
        prop_assert_eq!(HostRequest::read(&sent.to_string()), Ok(HostRequest { id, request: FrameRequest::Inject { act } }));
    }

    #[test]
    fn host_messages_outside_the_faultline_namespace_are_ignored(edits in arbitrary_edits()) {
        let text = apply_edits(r#"{"ns":"faultline","v":1,"id":"7","type":"seek","t":1.5}"#, &edits);
        let is_ours = serde_json::from_str::<serde_json::Value>(&text).is_ok_and(|it| it["ns"] == "faultline");
        prop_assert_eq!(HostRequest::read(&text) != Err(RequestError::NotOurs), is_ours);
    }

    #[test]
    fn saved_progress_round_trips_and_merges_losslessly(
        places in prop::collection::vec((any::<Index>(), any::<bool>(), 0..20_usize), 2..12),
    ) {
        let ids: Vec<&str> = tasks().map(|task| task.id).collect();
        let progress = |places: &[(Index, bool, usize)]| {
            let place = |(index, is_done, step): &(Index, bool, usize)| (*index.get(&ids), Place { is_done: *is_done, step: *step });
            Progress(places.iter().map(place).collect())
        };
        let (here, there) = places.split_at(places.len() / 2);
        let here = progress(here);
        let there = progress(there);
        prop_assert_eq!(Progress::read(&here.to_string()), Ok(here.clone()));
        let mut merged = here.clone();
        merged.add(&there);
        for (id, place) in here.0.iter().chain(&there.0) {
            prop_assert!(merged.0[id].step >= place.step && merged.0[id].is_done >= place.is_done);
        }
    }
}
