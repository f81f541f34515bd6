//! The dashboard's charts. Each plot is an SVG that stretches to its box, with its labels in HTML around it, so it
//! needs no measuring.

use yew::prelude::{Html, classes, html};

use faultline_play::outage::{Dashboard, Series};

use crate::number::{decimal, path};

/// Width and height of a plot, in SVG units.
const PLOT_SIZE: f64 = 100.0;

/// Returns all charts. `spotlight` is the title of the one that a hint points at.
pub fn grid(dashboard: &Dashboard, spotlight: Option<&String>) -> Html {
    let chart = |(index, series): (usize, &Series)| {
        chart(series, dashboard, index == 0, spotlight == Some(&series.title))
    };
    html! {
        <div class="plots" data-count={dashboard.charts.len().to_string()}>
            { for dashboard.charts.iter().enumerate().map(chart) }
        </div>
    }
}

/// Returns the style that positions an element at a fraction of its parent's size, through the CSS variable `--at`.
pub fn position_style(share: f64) -> String {
    format!("--at:{}", decimal(share, 4))
}

/// Returns the minutes of the run, up to `end`, at which the displayed time of day is a round number.
pub fn tick_minutes(dashboard: &Dashboard, end: u64) -> impl Iterator<Item = u64> {
    let (start, step) =
        (dashboard.start_minute, [5, 10, 15, 30, 60].into_iter().find(|it| end / it <= 5));
    (0..=end).filter(move |minute| (start + minute).is_multiple_of(step.unwrap_or(60)))
}

/// Returns a line through points, and the area below it, as two SVG paths. A missing value leaves a gap.
pub fn curve(values: &[Option<u64>], end: u64, top: u64) -> (String, String) {
    let point = |(index, value): (usize, &Option<u64>)| {
        Some((
            (index + 1) as f64 / end as f64 * PLOT_SIZE,
            PLOT_SIZE - (*value)? as f64 / top as f64 * PLOT_SIZE,
        ))
    };
    let points: Vec<Option<(f64, f64)>> = values.iter().enumerate().map(point).collect();
    let (mut line, mut area) = (String::new(), String::new());
    for stretch in points.split(Option::is_none) {
        let stretch: Vec<(f64, f64)> = stretch.iter().flatten().copied().collect();
        if let (Some(first), Some(last)) = (stretch.first(), stretch.last()) {
            line += &path(&[&stretch[..], &[*last]].concat());
            area +=
                &path(&[&[(first.0, PLOT_SIZE)], &stretch[..], &[(last.0, PLOT_SIZE)]].concat());
        }
    }
    (line, area)
}

/// Returns a curve from [`curve`] as an SVG that fills its box.
pub fn plot((line, area): (String, String)) -> Html {
    html! {
        <svg class="trend" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <path class="area" d={area} /><path class="line" d={line} />
        </svg>
    }
}

fn chart(series: &Series, dashboard: &Dashboard, names_orders: bool, is_lit: bool) -> Html {
    let (end, top) = (dashboard.now.max(1), series.axis_top());
    let (across, up) = (
        |minute: u64| position_style(minute as f64 / end as f64),
        |value: u64| position_style(value as f64 / top as f64),
    );
    let done = dashboard.orders.iter().enumerate().filter(|(_, order)| order.done_at <= end);
    let is_bad = series.shows_failures && dashboard.is_failing;
    html! {
        <figure class={classes!("card", "plot", series.shows_failures.then_some("failures"), is_lit.then_some("lit"))}>
            <figcaption>
                <span>{ &series.title }</span>{ " " }
                <span class={classes!("reading", is_bad.then_some("is-fault"))}>
                    { series.latest() }{ " " }
                    if let Some(usual) = series.baseline { <small>{ format!("usually {}", series.format(usual)) }</small> }
                </span>
            </figcaption>
            <div class="plot-area" aria-hidden="true">
                for value in [0, top / 2, top] {
                    <p class="level" ~style={up(value)}><span>{ if value == 0 { "0".into() } else { series.format(value) } }</span></p>
                }
                for minute in tick_minutes(dashboard, end) {
                    <time ~style={across(minute)}>{ dashboard.time(minute) }</time>
                }
                for (index, order) in done {
                    <p class="order" ~style={across(order.done_at)}>if names_orders { <span>{ index + 1 }</span> }</p>
                }
                { plot(curve(&series.values, end, top)) }
                if let Some((value, label)) = &series.mark {
                    <p class="level threshold" ~style={up(*value)}><b>{ label }</b></p>
                }
                if let Some(Some(value)) = series.values.last() { <i class="latest" ~style={up(*value)} /> }
            </div>
        </figure>
    }
}
