//! Tests with hand-made span events. The tests of the lab `system` cover whole runs.

use faultline_sim::tracing::{SpanEvent, SpanId, SpanKind, SpanOutcome, TraceId};
use faultline_sim::{NodeId, Span, Time};

use super::recorder::Recording;
use super::{Waterfall, format_duration};

fn node(name: &str) -> NodeId {
    NodeId::named(name).unwrap()
}

fn id(kind: SpanKind, number: u64) -> SpanId {
    SpanId::new(kind, node("people"), number, 1)
}

fn begin(recording: &mut Recording, ms: u64, at: &str, id: SpanId, parent: Option<SpanId>) {
    let trace = Some(TraceId::new(node("people"), id.number));
    let callee = (id.kind == SpanKind::Attempt).then(|| node("api2"));
    recording.record(Time(ms * 1_000), node(at), SpanEvent::Began { id, trace, parent, callee });
}

fn end(recording: &mut Recording, ms: u64, at: &str, id: SpanId, outcome: SpanOutcome) {
    recording.record(Time(ms * 1_000), node(at), SpanEvent::Ended(id, outcome));
}

#[test]
fn percentiles_and_the_sample_include_failures() {
    let mut recording = Recording::default();
    (1..=100).for_each(|it| begin(&mut recording, 0, "people", id(SpanKind::Request, it), None));
    for number in 1..=100 {
        let outcome = if number > 90 { SpanOutcome::TimedOut } else { SpanOutcome::Done };
        end(&mut recording, number, "people", id(SpanKind::Request, number), outcome);
    }

    recording.finish_seconds_before(Time(1_000_000));
    let metrics = recording.metrics(node("people"), 0);
    assert_eq!((metrics.requests, metrics.errors), (100, 10));
    assert_eq!((metrics.p50, metrics.p99), (Some(Span::from_ms(50)), Some(Span::from_ms(99))));

    let sample: Vec<u64> = recording.traces(0).iter().map(|it| it.id.number).collect();
    assert_eq!(sample, [1, 2, 90, 91, 100]);
    assert_eq!(recording.kept_traces(), 5);
}

#[test]
fn a_crash_ends_the_waiting_requests_but_not_the_jobs() {
    let mut recording = Recording::default();
    begin(&mut recording, 100, "jobs", id(SpanKind::Job, 1), None);
    begin(&mut recording, 200, "jobs", id(SpanKind::Handling, 2), None);
    begin(&mut recording, 200, "jobs", id(SpanKind::Waiting, 2), None);
    recording.record(Time(1_500_000), node("jobs"), SpanEvent::Reset(node("jobs")));
    recording.finish_seconds_before(Time(2_000_000));
    let [before, after] = [0, 1].map(|second| recording.metrics(node("jobs"), second));
    assert_eq!((before.waiting, before.errors, after.waiting, after.errors), (2, 0, 1, 1));
    assert_eq!(after.oldest_job, Some(Span::from_ms(1_900)));
}

#[test]
fn a_timeout_says_what_the_callee_was_doing() {
    use SpanKind::{Attempt, Handling, Request, Waiting, Work};
    let label = |work_starts_ms: u64| {
        let mut recording = Recording::default();
        let it = &mut recording;
        begin(it, 0, "people", id(Request, 1), None);
        begin(it, 0, "people", id(Attempt, 1), Some(id(Request, 1)));
        begin(it, 1, "api2", id(Handling, 1), Some(id(Attempt, 1)));
        begin(it, 1, "api2", id(Waiting, 1), Some(id(Handling, 1)));
        end(it, work_starts_ms, "api2", id(Waiting, 1), SpanOutcome::Done);
        begin(it, work_starts_ms, "api2", id(Work, 1), Some(id(Handling, 1)));
        end(it, 400, "people", id(Attempt, 1), SpanOutcome::TimedOut);
        end(it, 400, "people", id(Request, 1), SpanOutcome::TimedOut);
        it.finish_seconds_before(Time(1_000_000));
        assert_eq!(it.metrics(node("api"), 0), it.metrics(node("api2"), 0));

        let waterfall = Waterfall::new(it.traces(0)[0], None, Time(1_000_000));
        let rows: Vec<_> = waterfall.rows.iter().map(|row| (row.depth, &*row.name)).collect();
        assert_eq!(
            rows,
            [(0, "people"), (1, "people → api2"), (2, "queue of api2"), (2, "api2 works")]
        );
        assert_eq!(waterfall.axis, Span::from_ms(800));
        waterfall.rows[1].label.clone()
    };

    assert_eq!(label(700), "Try 1 timed out: still waiting in the queue of api2");
    assert_eq!(label(300), "Try 1 timed out: api2 was still working on it");
}

#[test]
fn durations_are_rounded_to_what_matters() {
    let texts = [0, 20, 420, 960, 531_400, 1_254_000].map(|us| format_duration(Span(us)));
    assert_eq!(texts, ["0 ms", "0.1 ms", "0.4 ms", "1 ms", "531 ms", "1.25 s"]);
}
