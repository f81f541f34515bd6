//! The sampled requests of one second, and the waterfall of the chosen one.

use yew::prelude::*;

use faultline_play::analysis::tracing::{
    Recorder, RequestResult, Trace, Waterfall, WaterfallRow, format_duration,
};
use faultline_sim::language::{number, translate};
use faultline_sim::tracing::{SpanKind, TraceId};
use faultline_sim::{Span, Time, tr, trn};

/// A retry storm can give one request hundreds of spans.
const ROWS_MAX: usize = 80;

/// Renders the list of requests, and the waterfall of `chosen` or else of the first request. `clock` is the present
/// time, if the page does not show it in seconds.
pub fn render_requests(
    recorder: &Recorder,
    second: usize,
    chosen: Option<TraceId>,
    on_choose: &Callback<TraceId>,
    clock: Option<&str>,
) -> Html {
    let traces = recorder.traces(second);
    let Some(shown) = traces.iter().find(|it| Some(it.id) == chosen).or(traces.first()) else {
        return html! { <p class="soft">{ tr!("No request ended at this time.") }</p> };
    };

    html! {
        <>
            { render_request_list(recorder, &traces, Some(shown.id), on_choose) }
            { render_waterfall(recorder, shown, time_limit(recorder, shown), clock) }
        </>
    }
}

fn time_limit(recorder: &Recorder, trace: &Trace) -> Option<Span> {
    recorder.parts().iter().find(|part| part.id == trace.id.source.group())?.time_limit
}

pub fn render_request_list(
    recorder: &Recorder,
    traces: &[Trace],
    shown: Option<TraceId>,
    on_choose: &Callback<TraceId>,
) -> Html {
    let has_several_sources = traces.iter().any(|it| it.id.source != traces[0].id.source);
    let button = |trace: &Trace| {
        let id = trace.id;
        let result = RequestResult::of(trace, time_limit(recorder, trace));
        let name = if has_several_sources {
            format!("{} {}", id.source, id.number)
        } else {
            tr!("no. {number}", number = id.number)
        };

        html! {
            <button
                type="button"
                aria-pressed={(Some(id) == shown).to_string()}
                onclick={on_choose.reform(move |_| id)}
            >
                <span class="soft">{ name }</span>{ " " }
                <span class="number">{ trace.root().duration().map(format_duration).map(number) }</span>{ " " }
                <span class={classes!("tag", tone(result))}>{ translate(result.word()) }</span>
            </button>
        }
    };

    html! { <div class="trace-list" role="group" aria-label={tr!("Requests")}>{ for traces.iter().map(button) }</div> }
}

fn tone(result: RequestResult) -> &'static str {
    match result {
        RequestResult::Served => "is-good",
        RequestResult::Late => "is-doubt",
        _ => "is-fault",
    }
}

fn render_waterfall(
    recorder: &Recorder,
    trace: &Trace,
    time_limit: Option<Span>,
    clock: Option<&str>,
) -> Html {
    let Waterfall { rows, axis, .. } = Waterfall::new(trace, time_limit, recorder.now());
    let share = |time: Span| time.us() as f64 / axis.us() as f64;
    let render_row = |row: &WaterfallRow| {
        let from = share(row.extent.0);
        let to = share(row.extent.1);
        let class = match row.span.id.kind {
            SpanKind::Request | SpanKind::Job => tone(RequestResult::of(trace, time_limit)),
            _ if row.span.has_failed() => "is-fault",
            SpanKind::Waiting => "is-doubt",
            SpanKind::Backoff => "is-backoff",
            SpanKind::Work => "is-own-work",
            _ => "is-work",
        };

        let label = match clock.filter(|_| row.span.end.is_none()) {
            Some(clock) => row.label.replace(&number(recorder.now().since(Time::ZERO)), clock),
            None => row.label.clone(),
        };

        // The label goes where there is the most room: in the bar, after it, or before it.
        let place = match (from, to - from, 1.0 - to) {
            (before, inside, after) if inside >= before.max(after) => "inside",
            (before, _, after) if after >= before => "after",
            _ => "before",
        };

        html! {
            <li ~style={format!("--depth:{};--from:{from:.4};--to:{to:.4}", row.depth)}>
                <span>{ &row.name }</span>{ " " }
                <div {class}><i /><span class={place}>{ label }</span></div>
            </li>
        }
    };

    let goal = time_limit.filter(|limit| *limit <= axis);
    html! {
        <div
            class={classes!("waterfall", goal.map(|_| "has-goal"))}
            ~style={format!("--goal:{:.4}", goal.map_or(0.0, share))}
        >
            <p>
                <small>{ "0" }</small>{ " " }
                if let Some(goal) = goal { <b>{ tr!("goal: {goal}") }</b>{ " " } }
                if goal.is_none_or(|goal| share(goal) < 0.75) { <small>{ number(format_duration(axis)) }</small> }
            </p>
            <ol
                aria-label={tr!(
                    "Trace of request {number} from {source}", number = trace.id.number, source = trace.id.source
                )}
            >
                { for rows.iter().take(ROWS_MAX).map(render_row) }
            </ol>
            if rows.len() > ROWS_MAX {
                <span class="soft">
                    { trn!(
                        rows.len(),
                        "These are the first {ROWS_MAX} of {count} rows.",
                        "These are the first {ROWS_MAX} of {count} rows.",
                        count = rows.len()
                    ) }
                </span>
            }
        </div>
    }
}
