//! Exported runs can be read by other programs.

use std::collections::BTreeMap;

use faultline::labs::ALL;
use faultline_diagrams::svg::{self, DiagramOptions};
use faultline_play::share::export::{Exporter, FORMATS, Format, metrics};
use faultline_play::share::import::import;
use faultline_play::{Limits, Script, Session, watch_script};
use faultline_sim::{Span, Time};
use regex::Regex;
use serde_json::Value;

/// Returns a script with a partition, a crash, and duplicated and lost messages.
fn script_with_faults(lab: &str) -> Script {
    let text = format!(
        "lab {lab} seed=3 nodes=4\n\
         500ms link n1 n2 loss=30% duplication=30%\n\
         1s partition n1 n2 | n3 n4\n\
         2s crash n3\n\
         3s heal all\n\
         4s restart n3\n\
         6s stop\n"
    );

    text.parse().unwrap_or_else(|error| panic!("{error}"))
}

fn export_run(script: &Script, format: Format) -> String {
    let mut exporter = Exporter::new(format, script.setup.lab());
    let mut text = exporter.head().to_string();
    watch_script(script, Limits::default(), &mut |step, _| text.push_str(&exporter.step(step)))
        .expect("it starts");
    text
}

type VectorClock = BTreeMap<String, u64>;

/// Parses a log with ShiViz's default expression (shiviz, `index.html`: `#parser`).
fn shiviz_events(log: &str) -> Vec<(String, String, VectorClock)> {
    let default = Regex::new(r"(?P<event>.*)\n(?P<host>\S*) (?P<clock>\{.*\})").unwrap();
    let events = default.captures_iter(log).map(|event| {
        let clock: VectorClock = serde_json::from_str(&event["clock"]).expect("a clock is JSON");
        (event["event"].to_string(), event["host"].to_string(), clock)
    });
    events.collect()
}

#[test]
fn every_line_of_a_shiviz_export_matches_the_shiviz_format() {
    for lab in ["bully", "raft"] {
        let file = export_run(&script_with_faults(lab), Format::ShiViz);
        // ShiViz treats the first two lines of an uploaded file as settings (shiviz, `js/shiviz.js`: `#file`).
        let mut parts = file.splitn(3, '\n');
        let [parser, delimiter, log] = [(); 3].map(|()| parts.next().expect("it has three lines"));
        assert_eq!((parser, delimiter), ("", ""), "{lab}: as usual");

        for log in [log, file.trim()] {
            let events = shiviz_events(log);
            assert_eq!(events.len() * 2, log.lines().count(), "{lab}: two lines per event");
            assert!(events.len() > 200, "{lab}: {}", events.len());
            assert!(events.iter().all(|(event, _, _)| !event.is_empty()));
        }
    }
}

/// ShiViz rejects a log in which a host's own clock entry does not increase by one per event, or in which a clock
/// refers to missing events (shiviz, `js/model/modelGraph.js`).
#[test]
fn vector_clocks_are_consistent_with_causality() {
    for lab in ["bully", "raft"] {
        let events = shiviz_events(&export_run(&script_with_faults(lab), Format::ShiViz));
        let mut known: BTreeMap<String, VectorClock> = BTreeMap::new();
        let mut learned = 0;
        for (event, host, clock) in &events {
            let before = known.get(host).cloned().unwrap_or_default();
            let own = before.get(host).copied().unwrap_or(0);
            assert_eq!(clock[host], own + 1, "{lab}: {host}, {event}");

            for (other, count) in clock {
                assert!(*count >= before.get(other).copied().unwrap_or(0), "{lab}: {event}");
                if other != host {
                    let so_far = known.get(other).map_or(0, |clock| clock[other]);
                    assert!(*count <= so_far, "{lab}: {event} knows what has not happened");
                    learned += u64::from(before.get(other) != Some(count));
                }
            }

            known.insert(host.clone(), clock.clone());
        }

        assert!(learned > 100, "{lab}: messages propagate the clock");
    }
}

#[test]
fn the_csv_has_one_row_of_six_cells_per_step() {
    let script = script_with_faults("raft");
    let table = export_run(&script, Format::Csv);
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    assert_eq!(reader.headers().unwrap().len(), 6);

    let rows: Vec<csv::StringRecord> =
        reader.records().map(|row| row.expect("six cells")).collect();
    let steps = export_run(&script, Format::JsonLines).lines().count();
    assert_eq!(rows.len(), steps);
    assert!(rows.iter().enumerate().all(|(index, row)| row[0] == index.to_string()));
    assert!(rows.iter().any(|row| row[5].contains(',')), "some sentence needs its quotes");
}

#[test]
fn metrics_csv_has_a_column_per_metric_and_final_values_last() {
    for lab in ["raft", "breaker"] {
        let script: Script =
            format!("lab {lab} seed=3\n1s crash n1\n8s stop\n").parse().expect("it is a script");
        let mut session = Session::play_script(&script).expect("it starts");
        session.follow_script(100_000);

        let here = (session.position(), session.clock());
        let end = session.end().0;
        let table = metrics(&mut session);
        assert_eq!((session.position(), session.clock()), here, "the session stays where it is");

        let mut reader = csv::Reader::from_reader(table.as_bytes());
        let columns = reader.headers().unwrap().len();
        assert_eq!(columns, 2 + session.scene().metrics.len());
        assert!(table.is_ascii(), "{lab}: any spreadsheet reads it");

        let rows: Vec<csv::StringRecord> =
            reader.records().map(|row| row.expect("as many cells as columns")).collect();
        assert!(rows.len() > 1 && rows.len() <= 1_001, "{lab}: {}", rows.len());

        let last = rows.last().expect("there are rows");
        let scene = session.scene();
        let now: Vec<String> =
            scene.metrics.iter().map(|metric| metric.value.to_string()).collect();
        assert_eq!(
            (&last[0], last.iter().skip(2).collect::<Vec<_>>()),
            (&*end.to_string(), now.iter().map(String::as_str).collect()),
            "{lab}"
        );
    }
}

#[test]
fn each_json_line_is_one_step() {
    for (index, line) in
        export_run(&script_with_faults("bully"), Format::JsonLines).lines().enumerate()
    {
        let step: Value = serde_json::from_str(line).expect("each line is JSON");
        assert_eq!(step["index"], index);
    }
}

#[test]
fn every_lab_can_be_exported_in_every_format() {
    for lab in ALL {
        let script: Script = format!("lab {}\n5s stop\n", lab.id).parse().unwrap();
        for (name, format) in FORMATS {
            let text = export_run(&script, *format);
            assert!(text.lines().count() > 5, "{} as {name}", lab.id);
        }
    }
}

/// Returns the run's diagram as SVG, and the texts in it.
fn diagram_svg(lab: &str, blank: bool) -> (String, Vec<String>) {
    let mut session = Session::play_script(&script_with_faults(lab)).expect("it starts");
    session.follow_script(100_000);
    let from = Time::ZERO + Span::from_ms(900);
    let to = Time::ZERO + Span::from_ms(2_300);
    let sheet = DiagramOptions { title: "Two & <more>".into(), from, to, blank };
    let here = (session.position(), session.clock());
    let picture = svg::diagram(&mut session, &sheet);

    assert_eq!((session.position(), session.clock()), here, "the session stays where it is");
    let document = roxmltree::Document::parse(&picture).expect("it is well-formed");
    let texts = document.descendants().filter(|node| node.is_text());
    let texts = texts.filter_map(|node| node.text()).map(str::to_string).collect();
    (picture, texts)
}

#[test]
fn the_diagram_is_a_standalone_svg() {
    for lab in ["bully", "raft"] {
        let (picture, texts) = diagram_svg(lab, false);
        for expected in ["Two & <more>", "n1", "n4", "1.000: partition n1 n2 | n3 n4"] {
            let seen = texts.iter().any(|text| text.replace(" s:", ":").contains(expected));
            assert!(seen, "{lab}: {expected}");
        }
        for outside in ["href", "url(", "<style", "<script", "class="] {
            assert!(!picture.contains(outside), "{lab}: {outside}");
        }
    }
}

#[test]
fn a_worksheet_has_the_actions_but_not_the_messages() {
    let (_, full) = diagram_svg("raft", false);
    let (_, blank) = diagram_svg("raft", true);
    let messages = |texts: &[String]| texts.iter().any(|text| text.contains("AppendEntries"));
    assert!(messages(&full) && !messages(&blank));
    assert!(blank.iter().any(|text| text.contains("crash n3")));
}

#[test]
fn the_default_export_interval_contains_the_first_fault() {
    let mut session = Session::play_script(&script_with_faults("raft")).expect("it starts");
    session.follow_script(100_000);
    let steps = session.steps(0..session.position());
    let (from, to) = svg::most_informative_window(&steps, 40);
    assert!(
        from < (Time::ZERO + Span::from_ms(500)) && to > (Time::ZERO + Span::from_ms(500)),
        "{from} to {to}"
    );
}

#[test]
fn a_json_export_can_be_imported() {
    let script = script_with_faults("raft");
    let mut exporter = Exporter::new(Format::JsonLines, script.setup.lab());
    let mut text = String::new();
    watch_script(&script, Limits::default(), &mut |step, _| text.push_str(&exporter.step(step)))
        .expect("it starts");
    text.push_str(&exporter.tail(&script));

    let imported = import(&text).unwrap();
    assert_eq!((imported.lab, imported.script.parse()), ("raft", Ok(script.clone())));
    let imported = import(&format!("# mine\n\n{script}")).unwrap();
    assert_eq!(imported.script.parse(), Ok(script));
}

#[test]
fn import_error_describes_the_expected_format() {
    let deep = "[".repeat(100_000);
    for (text, expected) in [
        ("", "lab raft seed=42"),
        ("hello", "lab raft seed=42"),
        ("lab", "lab raft seed=42"),
        ("lab none seed=1", "there is no lab `none`"),
        ("{}", "{\"end\""),
        ("{\"end\":{\"script\":7}}", "{\"end\""),
        ("{\"end\":{\"script\":\"crash n1\"}}", "lab raft seed=42"),
        (&format!("{{{deep}"), "{\"end\""),
        ("\u{0}\u{1}{", "lab raft seed=42"),
    ] {
        let why = import(text).unwrap_err();
        assert!(why.contains(expected), "{text:.40}: {why}");
        assert!(why.len() < 400, "{why}");
    }
}

#[test]
fn pasted_script_is_normalized_and_checked_on_import() {
    let text =
        "\u{feff}LAB Phi accrual seed=7\r\n• 1,25 s Kill node 1\r\n3s stop\r\n4s heal all\r\n";
    let imported = import(text).unwrap();
    assert_eq!(imported.lab, "phi");
    let reviewed = imported.review(faultline::labs::find(imported.lab).unwrap()).unwrap();
    assert_eq!(reviewed.script.lines[0].to_string(), "1.250s crash n1");
    let [found] = &reviewed.findings[..] else { panic!("{:?}", reviewed.findings) };
    assert_eq!((found.error.line, found.is_fatal), (4, false), "{found:?}");
}
