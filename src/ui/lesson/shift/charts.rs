//! The dashboard's charts. Each plot is an SVG that stretches to fill its box, and its labels are HTML elements around
//! the SVG. The plot's size therefore never has to be measured.

use yew::prelude::{Html, classes, html};

use faultline_course::outage::{ChartSeries, Dashboard};
use faultline_sim::tr;

use crate::number::{decimal, svg_polyline_path};

/// Width and height of a plot, in SVG units.
const PLOT_SIZE: f64 = 100.0;

/// Renders the charts with these indexes in a grid. `spotlight` is the title of the chart that a hint highlights, if any.
pub fn render_chart_grid(
    dashboard: &Dashboard,
    shown: &[usize],
    spotlight: Option<&String>,
) -> Html {
    let chart = |index: &usize| {
        let series = &dashboard.charts[*index];
        render_chart(
            series,
            dashboard,
            shown.first() == Some(index),
            spotlight == Some(&series.title),
        )
    };

    html! { <div class="plots" data-count={shown.len().to_string()}>{ for shown.iter().map(chart) }</div> }
}

/// Returns the style that positions an element at a fraction of its parent's size, through the CSS variable `--at`.
pub fn position_style(share: f64) -> String {
    format!("--at:{}", decimal(share, 4))
}

/// Returns the minutes of the run, up to `end`, at which the displayed time of day is a round number.
pub fn tick_minutes(dashboard: &Dashboard, end: u64) -> impl Iterator<Item = u64> {
    let start = dashboard.start_minute;
    let step = [5, 10, 15, 30, 60].into_iter().find(|it| end / it <= 5);
    (0..=end).filter(move |minute| (start + minute).is_multiple_of(step.unwrap_or(60)))
}

/// Returns a line through points, and the area below it, as two SVG paths. A missing value leaves a gap.
pub fn line_and_area_paths(values: &[Option<u64>], end: u64, top: u64) -> (String, String) {
    let point = |(index, value): (usize, &Option<u64>)| {
        Some((
            (index + 1) as f64 / end as f64 * PLOT_SIZE,
            PLOT_SIZE - (*value)? as f64 / top as f64 * PLOT_SIZE,
        ))
    };

    let points: Vec<Option<(f64, f64)>> = values.iter().enumerate().map(point).collect();
    let mut line = String::new();
    let mut area = String::new();
    for segment in points.split(Option::is_none) {
        let segment: Vec<(f64, f64)> = segment.iter().flatten().copied().collect();
        if let (Some(first), Some(last)) = (segment.first(), segment.last()) {
            line += &svg_polyline_path(&[&segment[..], &[*last]].concat());
            area += &svg_polyline_path(
                &[&[(first.0, PLOT_SIZE)], &segment[..], &[(last.0, PLOT_SIZE)]].concat(),
            );
        }
    }
    (line, area)
}

/// Returns a curve from [`line_and_area_paths`] as an SVG that fills its box.
pub fn render_plot((line, area): (String, String)) -> Html {
    html! {
        <svg class="trend" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <path class="area" d={area} /><path class="line" d={line} />
        </svg>
    }
}

fn render_chart(
    series: &ChartSeries,
    dashboard: &Dashboard,
    numbers_actions: bool,
    is_lit: bool,
) -> Html {
    let end = dashboard.now.max(1);
    let top = series.axis_top();
    let across = |minute: u64| position_style(minute as f64 / end as f64);
    let up = |value: u64| position_style(value as f64 / top as f64);
    let done =
        dashboard.issued_actions.iter().enumerate().filter(|(_, order)| order.done_at <= end);

    let is_bad = series.shows_failures && dashboard.is_failing;
    html! {
        <figure class={classes!("card", "plot", series.shows_failures.then_some("failures"), is_lit.then_some("lit"))}>
            <figcaption>
                <span>{ &series.title }</span>{ " " }
                <span class={classes!("reading", is_bad.then_some("is-fault"))}>
                    { series.format_latest() }{ " " }
                    if let Some(usual) = series.baseline {
                        <small>{ tr!("usually {value}", value = series.format_value(usual)) }</small>
                    }
                </span>
            </figcaption>
            <div class="plot-area" aria-hidden="true">
                for value in [0, top / 2, top] {
                    <p class="level" ~style={up(value)}>
                        <span>{ if value == 0 { "0".into() } else { series.format_value(value) } }</span>
                    </p>
                }
                for minute in tick_minutes(dashboard, end) {
                    <time ~style={across(minute)}>{ dashboard.time_of_day(minute) }</time>
                }
                for (index, order) in done {
                    <p class="order" ~style={across(order.done_at)}>
                        if numbers_actions { <span>{ index + 1 }</span> }
                    </p>
                }
                { render_plot(line_and_area_paths(&series.values, end, top)) }
                if let Some((value, label)) = &series.reference_line {
                    <p class="level threshold" ~style={up(*value)}><b>{ label }</b></p>
                }
                if let Some(Some(value)) = series.values.last() { <i class="latest" ~style={up(*value)} /> }
            </div>
        </figure>
    }
}
