//! The manual and the `<fault-line>` element agree with the messages and options of a frame.

use faultline_play::share::embed::messages::*;
use faultline_sim::Time;
use serde_json::Value;

const FRAMES_MANUAL: &str = include_str!("../../../docs/frames.md");

/// Returns the example messages in the table below a heading of the manual's page.
fn example_messages(heading: &str) -> Vec<&'static str> {
    let (_, below) = FRAMES_MANUAL.split_once(heading).expect("the page has this heading");
    let part = below.split("\n#").next().unwrap_or_default();
    let rows = part.lines().filter_map(|line| line.strip_prefix("| `{"));
    rows.map(|row| {
        let (example, _) = row.split_once("` |").expect("a row has two cells");
        let start = FRAMES_MANUAL.find(example).expect("it is from there") - 1;
        &FRAMES_MANUAL[start..start + example.len() + 1]
    })
    .collect()
}

#[test]
fn manual_has_an_example_of_every_host_request() {
    let asked: Vec<HostRequest> = example_messages("### Requests from the host")
        .into_iter()
        .map(|example| {
            HostRequest::read(example).unwrap_or_else(|why| panic!("{example}: {why:?}"))
        })
        .collect();

    let unknown = HostRequest::read(r#"{"ns":"faultline","v":1,"id":"7","type":"explode"}"#);
    let Err(RequestError::Malformed { why: unknown, .. }) = unknown else { panic!("{unknown:?}") };

    let (_, known) =
        unknown.split_once("expected one of ").expect("the error lists the valid values");
    for word in known.split(", ").map(|word| word.trim_matches('`')) {
        let shown = FRAMES_MANUAL.contains(&format!("\"type\":\"{word}\""));
        assert!(shown, "{word} has no example");
    }
    assert!(asked.len() >= 15);
}

#[test]
fn documented_notifications_match_the_serialized_messages() {
    let grade = |met| Grade { met, of: 3 };
    let time = Time(1_250_000);
    let passed = statement(Verb::Passed, "https://HOST/#/lab/raft?seed=42", "Raft", Some(grade(3)));
    let notices = [
        ("9", Notice::Done),
        ("10", Notice::State { state: "/lab/raft?seed=42&f=k1@1000&at=54".into() }),
        ("12", Notice::Grade(grade(2))),
        ("one", Notice::Event { index: 54, time, text: "n1 crashed".into() }),
        (
            "one",
            Notice::Stage { fault: "f1".into(), stage: "detected".into(), time: Time(1_400_000) },
        ),
        ("one", Notice::Check { line: 3, pass: false, grade: grade(1) }),
        ("one", Notice::Uncheck { line: 3, grade: grade(1) }),
        ("one", Notice::Completed(grade(3))),
        ("one", Notice::Key { key: "PageDown".into() }),
        ("one", Notice::FocusExit),
        ("7", Notice::Error { why: "`seek` takes `t` in milliseconds, or `step`".into() }),
    ];

    let json = |text: &str| serde_json::from_str::<Value>(text).expect("it is JSON");
    let shown: Vec<Value> =
        example_messages("### Messages from the lab").into_iter().map(json).collect();
    let notices = notices.iter().map(|(id, notice)| json(&notice.write(id)));
    let public = [
        Public::Ready { version: env!("CARGO_PKG_VERSION"), lab: "raft" },
        Public::Height { px: 600 },
    ];
    let public = public.map(|public| json(&public.write("one")));

    assert_eq!(shown, public.into_iter().chain(notices).collect::<Vec<_>>());
    let (_, block) = FRAMES_MANUAL.split_once("```json\n").expect("there is a statement");
    let shown = json(block.lines().next().unwrap_or_default());
    assert_eq!(shown, json(&Notice::Xapi { statement: passed }.write("one")));
}

#[test]
fn every_embed_option_is_a_custom_element_attribute() {
    let element = include_str!("../../../assets/embed/address.js");
    let (_, list) = element.split_once("const OPTIONS = [").unwrap();
    let (list, _) = list.split_once(']').unwrap();
    let (_, options) = FRAMES_MANUAL.split_once("\n## Options").unwrap();
    let (options, _) = options.split_once("\n## ").unwrap();
    let rows = options.lines().filter_map(|line| line.strip_prefix("| `"));
    let names = rows.flat_map(|row| row.split_once("` |").unwrap().0.split("`, `"));

    assert_eq!(names.clone().count(), list.matches('"').count() / 2 + 1, "the manual has them all");
    // Skip the `id` option, because the element sets it separately, from its own HTML `id` attribute.
    let missing = |name: &&str| *name != "id" && !list.contains(&format!("\"{name}\""));
    assert_eq!(names.filter(missing).collect::<Vec<_>>(), [""; 0]);
}
