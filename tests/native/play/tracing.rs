//! The traces and charts of designs, and their export.

use std::collections::{BTreeMap, BTreeSet};

use faultline_play::analysis::tracing::{
    Recorder, SecondMetrics, TraceLog, Waterfall, write_otlp, write_otlp_lines,
};
use faultline_play::script::read_with;
use faultline_play::{Limits, ProblemKind, Script, Session, watch_script};
use faultline_sim::tracing::SpanKind;
use faultline_sim::{NodeId, Time};
use faultline_system::LAB;
use serde_json::Value;

/// A design with every kind of part, under slowness, retries and crashes.
fn troubled_shop(seed: u64) -> Script {
    let text = format!(
        "lab system seed={seed}
| users people rate=40
| balancer lb
| service web replicas=2 threads=10
| cache items keys=200
| queue jobs
| service worker
| database db threads=3 work=20ms
| people -> lb: timeout 2s
| lb -> web: retry attempts=2, timeout 1s
| web -> items: retry attempts=3 backoff=20ms, timeout 200ms
| web -> jobs: timeout 200ms
| items -> db: timeout 150ms
| jobs -> worker
| worker -> db: timeout 300ms
1s fault db slow 300ms
2s crash web1
2500ms crash jobs
3s restart web1
3200ms restart jobs
3500ms crash db
4s restart db
4500ms crash items
5s restart items
7s stop
"
    );

    read_with(&text, &[&LAB]).unwrap()
}

fn all_traces(script: &Script) -> (TraceLog, Time) {
    let mut log = TraceLog::default();
    let designer = script.setup.lab().designer.unwrap();
    let outcome =
        watch_script(script, Limits::default(), &mut |_, run| log.observe(run, designer)).unwrap();
    assert!(outcome.problems.iter().all(|it| it.kind != ProblemKind::Refused));
    (log, outcome.time)
}

fn catch_up(recorder: &mut Recorder, session: &Session) {
    let inputs: Vec<_> = session.inputs().cloned().collect();
    recorder.follow(session.setup(), &inputs, session.clock()).unwrap();
    while !recorder.advance(97) {}
}

fn series(recorder: &Recorder, name: &str) -> Vec<SecondMetrics> {
    let node = NodeId::named(name).unwrap();
    (0..recorder.seconds()).map(|second| recorder.metrics(node, second)).collect()
}

#[test]
fn every_span_belongs_to_its_request() {
    let mut kinds = BTreeSet::new();
    let scenarios = LAB.scenarios.iter().map(|it| read_with(it.script, &[&LAB]).unwrap());
    for script in (1..=5).map(troubled_shop).chain(scenarios) {
        let (log, end) = all_traces(&script);
        let seed = script.setup.seed;
        for trace in log.traces() {
            assert_eq!((trace.root().node, trace.root().parent), (trace.id.source, None));
            for span in &trace.spans[1..] {
                let parent = span.parent.map(|index| trace.spans[index]);
                let parent =
                    parent.unwrap_or_else(|| panic!("seed {seed}: {span:?} has no parent"));
                assert!(parent.start <= span.start, "seed {seed}: {trace:?}");
                let is_handling = span.id.kind == SpanKind::Handling;
                let node = if is_handling { parent.callee } else { Some(parent.node) };
                assert_eq!(node, Some(span.node), "seed {seed}: {trace:?}");
                kinds.insert(span.id.kind);
            }

            let Waterfall { rows, axis, .. } = Waterfall::new(trace, None, end);
            assert!(rows.iter().all(|row| row.extent.0 <= row.extent.1 && row.extent.1 <= axis));
        }
    }

    assert!(kinds.contains(&SpanKind::Backoff) && kinds.contains(&SpanKind::Waiting), "{kinds:?}");
}

#[test]
fn the_recorder_agrees_with_the_complete_traces() {
    let mut session = Session::play_script(&troubled_shop(1)).unwrap();
    session.seek_time_fully(Time(7_000_000)).unwrap();
    let mut recorder = Recorder::new(session.setup()).unwrap();
    catch_up(&mut recorder, &session);

    let (log, _) = all_traces(&troubled_shop(1));
    let requests = || log.traces().map(|it| it.root()).filter(|it| it.id.kind == SpanKind::Request);
    let parts = recorder.parts().iter().map(|it| format!("{} {}", it.id, it.replicas.len()));
    let parts: Vec<String> = parts.collect();
    assert_eq!(parts, ["people 1", "db 1", "items 1", "jobs 1", "lb 1", "web 2", "worker 1"]);

    let people = series(&recorder, "people");
    assert_eq!(people.iter().map(|it| it.requests).sum::<u64>(), requests().count() as u64);
    let failures = requests().filter(|root| root.has_failed()).count() as u64;
    assert!(failures > 0);
    assert_eq!(people.iter().map(|it| it.errors).sum::<u64>(), failures);

    for trace in (0..7).flat_map(|second| recorder.traces(second)) {
        assert!(log.traces().any(|complete| *complete == trace), "{trace:?}");
    }
    assert!(series(&recorder, "items").iter().any(|it| it.cache_hits > 0));
    assert!(series(&recorder, "jobs").iter().any(|it| it.oldest_job.is_some()));
}

#[test]
fn the_recorder_hides_the_future_and_follows_a_changed_past() {
    let mut session = Session::play_script(&troubled_shop(1)).unwrap();
    let mut recorder = Recorder::new(session.setup()).unwrap();
    let mut check_at = |session: &mut Session, ms: u64| {
        session.seek_time_fully(Time(ms * 1_000)).unwrap();
        catch_up(&mut recorder, session);
        let mut fresh = Recorder::new(session.setup()).unwrap();
        catch_up(&mut fresh, session);
        assert_eq!(recorder.seconds() as u64, ms / 1_000);
        assert_eq!(series(&recorder, "web"), series(&fresh, "web"));
        assert!((0..7).all(|second| recorder.traces(second) == fresh.traces(second)));
        series(&recorder, "web2")
    };

    let original = check_at(&mut session, 6_000);
    check_at(&mut session, 2_300);
    session.act_from_text("crash web2").unwrap();
    let changed = check_at(&mut session, 6_000);
    assert!(original[4].requests > 0 && changed[4].requests == 0);
}

#[test]
fn the_export_conforms_to_otlp() {
    let export = || {
        let (log, end) = all_traces(&troubled_shop(1));
        let mut bytes = Vec::new();
        write_otlp(&log, 0, end, &mut bytes).unwrap();
        (log.traces().map(|trace| trace.spans.len()).sum::<usize>(), bytes)
    };
    let (span_count, bytes) = export();
    assert!(bytes == export().1, "the export is deterministic");
    let document: Value = serde_json::from_slice(&bytes).unwrap();
    let list = |value: &Value| value.as_array().unwrap().clone();
    let text = |value: &Value| value.as_str().unwrap().to_string();
    let id = |value: &Value, digits: usize| {
        assert_eq!(text(value).len(), digits);
        u128::from_str_radix(&text(value), 16).ok().filter(|id| *id != 0).unwrap()
    };
    let mut services = BTreeSet::new();
    let mut spans = BTreeMap::new();
    for resource in list(&document["resourceSpans"]) {
        let service = &resource["resource"]["attributes"][0];
        assert_eq!(service["key"], "service.name");
        services.insert(text(&service["value"]["stringValue"]));
        for span in list(&resource["scopeSpans"][0]["spans"]) {
            spans.insert((id(&span["traceId"], 32), id(&span["spanId"], 16)), span);
        }
    }
    assert_eq!(
        services.into_iter().collect::<Vec<_>>(),
        ["db", "items", "jobs", "lb", "people", "web", "worker"]
    );
    assert_eq!(spans.len(), span_count, "the ids are unique");
    for ((trace, _), span) in &spans {
        let time = |key: &str| text(&span[key]).parse::<u64>().unwrap();
        assert!((1..=time("endTimeUnixNano")).contains(&time("startTimeUnixNano")), "{span}");
        assert!(matches!(span["kind"].as_u64(), Some(1..=5)), "{span}");
        assert!(matches!(span["status"]["code"].as_u64(), Some(0..=2)), "{span}");

        if span["name"] == "job" {
            let link = &span["links"][0];
            let cause = &spans[&(id(&link["traceId"], 32), id(&link["spanId"], 16))];
            assert_eq!(
                (text(&cause["name"]), &cause["endTimeUnixNano"]),
                ("handle".into(), &span["startTimeUnixNano"])
            );
        }

        let is_root = matches!(span["name"].as_str().unwrap(), "request" | "job");
        assert_eq!(is_root, span["parentSpanId"] == "", "{span}");
        assert!(is_root || spans.contains_key(&(*trace, id(&span["parentSpanId"], 16))), "{span}");

        for value in list(&span["attributes"]).iter().map(|attribute| &attribute["value"]) {
            assert!(value["stringValue"].is_string() || value["intValue"].is_string(), "{span}");
        }
    }

    let (log, end) = all_traces(&troubled_shop(1));
    let mut bytes = Vec::new();
    let mut line_of = BTreeMap::new();
    write_otlp_lines(&log, 0, end, &mut bytes).unwrap();
    for (number, line) in str::from_utf8(&bytes).unwrap().lines().enumerate() {
        assert!(line.len() < 1 << 20);
        let resources = list(&serde_json::from_str::<Value>(line).unwrap()["resourceSpans"]);
        for span in resources.iter().flat_map(|it| list(&it["scopeSpans"][0]["spans"])) {
            let key = (id(&span["traceId"], 32), id(&span["spanId"], 16));
            assert_eq!(*line_of.entry(key.0).or_insert(number), number, "a trace stays whole");
            assert_eq!(spans.remove(&key), Some(span));
        }
    }
    assert!(spans.is_empty() && bytes.len() > 1 << 20);
}

/// Returns the session at the end of a script of `system`, in which `;` separates the lines.
fn played(lines: &str, seconds: u64) -> (Session, Recorder) {
    let text = format!("lab system seed=1; {lines}; {seconds}s stop").replace("; ", "\n");
    let mut session = Session::play_script(&read_with(&text, &[&LAB]).unwrap()).unwrap();
    session.seek_time_fully(Time(seconds * 1_000_000)).unwrap();
    let mut recorder = Recorder::new(session.setup()).unwrap();
    catch_up(&mut recorder, &session);
    (session, recorder)
}

const SHOP_WITH_JOBS: &str = "| users people; | service web; | queue jobs; | service worker; | database db; \
    | people -> web; | web -> jobs; | web -> db; | jobs -> worker; | goal 99% within 500ms; | goal jobs 95% within 1s";

#[test]
fn a_relayed_refusal_names_the_part_that_refused() {
    let design =
        "| users people; | balancer lb probe=none; | database db; | people -> lb; | lb -> db";
    let (_, recorder) = played(&format!("{design}; 1s fault db refusing"), 3);
    let rows = Waterfall::new(&recorder.traces(2)[0], None, recorder.now()).rows;
    let calls = rows.iter().filter(|row| row.span.id.kind == SpanKind::Attempt);
    let names_db: Vec<bool> = calls.map(|row| row.label.contains("db")).collect();
    assert_eq!(names_db, [true, true], "{rows:?}");
}

#[test]
fn jobs_survive_a_crash_but_not_an_erased_disk() {
    for (wipe, is_lost) in [("", false), ("3s wipe jobs; ", true)] {
        let faults =
            format!("1s pause worker; 3s crash jobs; {wipe}3s restart jobs; 3s resume worker");
        let (session, recorder) = played(&format!("{SHOP_WITH_JOBS}; {faults}"), 8);
        let jobs = series(&recorder, "jobs");
        assert!(jobs[2].waiting > 50 && jobs[7].waiting < 5, "{jobs:?}");
        assert_eq!(jobs[3].errors, if is_lost { jobs[2].waiting } else { 0 });
        assert_eq!(session.scene().damage.is_some(), is_lost);
    }
}

#[test]
fn finished_jobs_are_not_drawn_as_served_requests() {
    let (session, _) = played(&format!("{SHOP_WITH_JOBS}; 1s fault db refusing"), 4);
    let history = session.scene().requests;
    let (width, bars) = history.intervals();
    let outage = &bars[(2_000_000 / width.us()) as usize..];
    assert!(outage.iter().any(|bar| bar.harmed() > 0));
    assert!(outage.iter().all(|bar| bar.served() == 0));
    assert!(history.totals().served() > 200, "the totals include the jobs");
}
