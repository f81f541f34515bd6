//! The small charts of a part, with one line per replica and a shared cursor.

use std::fmt::Write;
use std::ops::Range;

use web_sys::Element;
use yew::prelude::*;

use faultline_diagrams::place_line_names;
use faultline_play::analysis::tracing::{Part, Recorder, SecondMetrics, format_duration};
use faultline_sim::language::{number, translate};
use faultline_sim::{NodeId, Span, msg, tr};

/// The time axis spans at least and at most this many seconds.
const AXIS_SECONDS: Range<usize> = 10..300;

/// A replica with a longer name is shown by its number beside its line.
const NAME_LENGTH_MAX: usize = 5;

/// A change of the cursor. Each variant holds a second, or `None` to release the cursor.
#[derive(Clone, Copy)]
pub enum CursorMove {
    Hover(Option<usize>),
    Pin(Option<usize>),
}

#[derive(Clone, Copy)]
enum Unit {
    Count,
    PerSecond,
    Microseconds,
}

impl Unit {
    fn format(self, value: u64) -> String {
        match self {
            Unit::Count => value.to_string(),
            Unit::PerSecond => format!("{value}/s"),
            Unit::Microseconds => number(format_duration(Span(value))),
        }
    }
}

/// The definition of one chart.
struct Measure {
    title: &'static str,
    unit: Unit,
    value: fn(SecondMetrics) -> Option<u64>,
    /// Returns whether the chart applies to a part, given the largest value that it would show.
    applies: fn(&Part, u64) -> bool,
}

const MEASURES: [Measure; 7] = [
    Measure {
        title: msg!("Requests"),
        unit: Unit::PerSecond,
        value: |it| Some(it.requests),
        applies: |_, _| true,
    },
    Measure {
        title: msg!("Errors"),
        unit: Unit::PerSecond,
        value: |it| Some(it.errors),
        applies: |_, _| true,
    },
    Measure {
        title: msg!("Waiting"),
        unit: Unit::Count,
        value: |it| Some(it.waiting),
        applies: |part, _| !part.is_users,
    },
    Measure {
        title: msg!("Latency, p50"),
        unit: Unit::Microseconds,
        value: |it| latency(it.p50, it),
        applies: |_, _| true,
    },
    Measure {
        title: msg!("Latency, p99"),
        unit: Unit::Microseconds,
        value: |it| latency(it.p99, it),
        applies: |_, _| true,
    },
    Measure {
        title: msg!("Cache hits"),
        unit: Unit::PerSecond,
        value: |it| Some(it.cache_hits),
        applies: |_, peak| peak > 0,
    },
    Measure {
        title: msg!("Oldest job"),
        unit: Unit::Microseconds,
        value: |it| it.oldest_job.map(Span::us),
        applies: |_, peak| peak > 0,
    },
];

/// Returns a percentile in microseconds, unless it is that of instant refusals, which would look like a fast service.
fn latency(percentile: Option<Span>, metrics: SecondMetrics) -> Option<u64> {
    let has_instant_answers = metrics.cache_hits > 0 || metrics.oldest_job.is_some();
    percentile.map(Span::us).filter(|it| *it > 0 || metrics.errors == 0 || has_instant_answers)
}

/// Returns "at 15:53" or "at 5 s", which some languages say with different words.
fn at_time(time: &str) -> String {
    if time.contains(':') {
        faultline_sim::language::format(tr!("time of day" => "at {time}"), &[&time])
    } else {
        tr!("at {time}")
    }
}

/// The charts of one part.
pub struct Charts<'a> {
    /// The recording, which must have at least one second.
    pub recorder: &'a Recorder,
    pub part: &'a Part,
    /// The replica to emphasize, or the part itself.
    pub node: NodeId,
    /// The second whose values are shown.
    pub cursor: usize,
    /// Formats a number of seconds since the start of the run.
    pub format_time: &'a dyn Fn(usize) -> String,
    pub on_move: Callback<CursorMove>,
}

impl Charts<'_> {
    pub fn render(&self) -> Html {
        html! { <div class="part-charts">{ for MEASURES.iter().filter_map(|it| self.render_chart(it)) }</div> }
    }

    fn seconds(&self) -> Range<usize> {
        self.recorder.seconds().saturating_sub(AXIS_SECONDS.end)..self.recorder.seconds()
    }

    /// Returns the length of the time axis in seconds. A second's value is drawn at the end of that second.
    fn axis_length(&self) -> usize {
        self.seconds().len().max(AXIS_SECONDS.start)
    }

    fn render_chart(&self, measure: &Measure) -> Option<Html> {
        let Charts { recorder, part, node, cursor, format_time, .. } = *self;
        let seconds = self.seconds();
        let length = self.axis_length();
        let value = |node: NodeId, second: usize| (measure.value)(recorder.metrics(node, second));
        let lines: Vec<Vec<Option<u64>>> = part
            .replicas
            .iter()
            .map(|it| seconds.clone().map(|second| value(*it, second)).collect())
            .collect();

        let peak = lines.iter().flatten().flatten().copied().max().unwrap_or(0);
        if !(measure.applies)(part, peak) {
            return None;
        }

        let top = axis_top(peak);
        let mut without_errors = recorder.metrics(node, cursor);
        without_errors.errors = 0;

        let gap = if (measure.value)(without_errors).is_some() {
            tr!("latency of requests" => "refused")
        } else {
            tr!("latency of requests" => "none")
        };

        let reading = value(node, cursor).map_or(gap.into(), |it| measure.unit.format(it));
        let path = |(replica, values): (&NodeId, &Vec<Option<u64>>)| {
            let class = classes!(node.covers(*replica).then_some("is-chosen"));
            html! { <path {class} d={path_data(values, top)} /> }
        };

        // The chosen replica is drawn last, over the others.
        let paths = |is_chosen: bool| {
            part.replicas
                .iter()
                .zip(&lines)
                .filter(move |(it, _)| node.covers(**it) == is_chosen)
                .map(path)
        };

        let dot = if part.replicas.contains(&node) { value(node, cursor) } else { None };
        let across = (cursor + 1).saturating_sub(seconds.start) as f64 / length as f64;
        let up = dot.unwrap_or(0) as f64 / top as f64;
        let onpointermove = self.on_pointer();
        let onpointerdown = self.on_pointer();
        let onpointerleave = self.on_move.reform(|_| CursorMove::Hover(None));
        let has_names = lines.len() > 1;

        // Translators: {when} is "at 15:53" or "at 5 s".
        let title = translate(measure.title);
        let when = at_time(&format_time(cursor + 1));
        Some(html! {
            <div class={classes!("part-chart", has_names.then_some("has-names"))} key={title}>
                <p aria-hidden="true">
                    <b>{ title }</b>
                    <span>
                        <b class="number">{ &reading }</b>
                        { " " }
                        { if has_names && node == part.id { tr!("overall {when}") } else { when.clone() } }
                    </span>
                </p>
                <div
                    role="slider"
                    tabindex="0"
                    aria-label={tr!("{title} of {node}")}
                    aria-valuetext={format!("{reading} {when}")}
                    aria-valuemin={(seconds.start + 1).to_string()}
                    aria-valuemax={seconds.end.to_string()}
                    aria-valuenow={(cursor + 1).to_string()}
                    ~style={format!("--across:{across:.4};--up:{up:.4}")}
                    {onpointermove}
                    {onpointerdown}
                    {onpointerleave}
                    onkeydown={self.on_key()}
                >
                    <small>{ measure.unit.format(top) }</small>
                    <svg viewBox={format!("0 0 {length} 100")} preserveAspectRatio="none" aria-hidden="true">
                        { for paths(false).chain(paths(true)) }
                    </svg>
                    if dot.is_some() { <i /> }
                    if has_names { { self.render_names(&lines, top) } }
                </div>
                <p aria-hidden="true">
                    <small>{ format_time(seconds.start) }</small><small>{ format_time(seconds.start + length) }</small>
                </p>
            </div>
        })
    }

    fn render_names(&self, lines: &[Vec<Option<u64>>], top: u64) -> Html {
        let replicas = &self.part.replicas;
        let ends: Vec<_> = lines.iter().map(|line| Some((*line.last()?)? * 100 / top)).collect();
        let chosen = replicas.iter().position(|it| *it == self.node);
        let render = |(index, height): (usize, u64)| {
            let name = Some(replicas[index].to_string()).filter(|it| it.len() <= NAME_LENGTH_MAX);
            let class = classes!((chosen == Some(index)).then_some("is-chosen"));
            html! {
                <em {class} ~style={format!("--height:{height}")}>
                    { name.unwrap_or_else(|| format!("#{}", index + 1)) }
                </em>
            }
        };
        place_line_names(&ends, chosen).into_iter().map(render).collect()
    }

    /// Returns the handler that pins the cursor while a button or a finger is down, and otherwise previews a second.
    fn on_pointer(&self) -> Callback<PointerEvent> {
        let seconds = self.seconds();
        let length = self.axis_length() as f64;
        self.on_move.reform(move |event: PointerEvent| {
            let area = event.target_unchecked_into::<Element>().get_bounding_client_rect();
            let offset = ((f64::from(event.client_x()) - area.left()) / area.width() * length - 0.5)
                as usize;
            let second = Some(seconds.start + offset.min(seconds.len() - 1));
            if event.buttons() == 0 { CursorMove::Hover(second) } else { CursorMove::Pin(second) }
        })
    }

    fn on_key(&self) -> Callback<KeyboardEvent> {
        let seconds = self.seconds();
        let cursor = self.cursor;
        let on_move = self.on_move.clone();
        Callback::from(move |event: KeyboardEvent| {
            let second = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => cursor.saturating_sub(1),
                "ArrowRight" | "ArrowUp" => cursor + 1,
                "PageDown" => cursor.saturating_sub(10),
                "PageUp" => cursor + 10,
                "Home" => seconds.start,
                "End" => seconds.end,
                _ => return,
            };

            event.prevent_default();
            event.stop_propagation();
            on_move.emit(CursorMove::Pin(Some(second.clamp(seconds.start, seconds.end - 1))));
        })
    }
}

/// Returns the smallest round number that is at least `peak`.
fn axis_top(peak: u64) -> u64 {
    let power = 10u64.pow(peak.max(1).ilog10());
    let tops = [10, 15, 20, 30, 40, 50, 60, 80, 100].map(|tenths| tenths * power / 10);
    tops.into_iter().find(|top| *top >= peak).unwrap_or(peak)
}

/// Returns the SVG path of a line, which has a gap for each second without a value.
fn path_data(values: &[Option<u64>], top: u64) -> String {
    let mut data = String::new();
    let mut is_drawing = false;
    for (index, value) in values.iter().enumerate() {
        if let Some(value) = value {
            let (x, y) = (index + 1, 100 - value * 100 / top);
            // A segment of no length makes an isolated value visible as a dot.
            let _ = if is_drawing { write!(data, "L{x} {y}") } else { write!(data, "M{x} {y}h0") };
        }
        is_drawing = value.is_some();
    }
    data
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn instant_refusals_are_no_latency_but_cache_hits_are() {
        let mut metrics = SecondMetrics { errors: 40, ..Default::default() };
        assert_eq!([0, 9].map(|us| latency(Some(Span(us)), metrics)), [None, Some(9)]);
        metrics.cache_hits = 50;
        assert_eq!(latency(Some(Span::ZERO), metrics), Some(0));
    }
}
