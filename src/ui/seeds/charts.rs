//! Plots a batch's results.

use faultline_kit::words::capitalized;
use faultline_play::analysis::batch::{
    Axes, Batch, Curve, Curves, DistributionChart, SIDE, Shape, Tick,
};
use faultline_play::analysis::measure::{Measure, Milestone, Window};
use faultline_play::explain::names::labels;
use faultline_sim::language::translate;
use faultline_sim::tr;
use yew::prelude::{Html, html};

/// Plots the medians against the swept parameter or another measure, with one line per setup. The table below has the
/// same data.
pub(super) fn curves_chart(batch: &Batch, curves: &Curves, (up, across): Axes<'_>) -> Html {
    let box_ = format!("0 0 {SIDE} {SIDE}");
    let what = capitalized(&measure_label(batch, up));
    let label = across.map_or_else(
        || swept_param_label(batch).to_string(),
        |across| {
            let across = measure_label(batch, across);
            tr!(
                "{across}, a cross for each value of “{setting}”",
                setting = swept_param_label(batch)
            )
        },
    );

    let share = |at: u32| format!("{}.{}%", at / 10, at % 10);
    let rows: String = curves.up.iter().map(|tick| format!("M0 {}H{SIDE}", tick.at)).collect();
    let line = |(index, curve): (usize, &Curve)| {
        html! {
            <g class={format!("set-{index}")}><path class="spread-line" d={curve.path.clone()} /></g>
        }
    };

    html! {
        <figure class="spread">
            <svg class="spread-heights soft" aria-hidden="true">
                { for curves.up.iter().map(|tick| html! {
                    <text x="100%" y={share(tick.at)} dy="0.3em">{ &tick.label }</text>
                }) }
            </svg>
            <svg class="spread-plot" viewBox={box_} preserveAspectRatio="none" role="img"
                aria-label={tr!("{what}, medians over {label}; the table has the same data")}>
                <path class="spread-grid" d={format!("{rows}{}", grid_path(&curves.across))} />
                <>{ for curves.lines.iter().enumerate().map(line) }</>
                if let Some((_, curve)) = &curves.expected { { line((curves.lines.len(), curve)) } }
            </svg>
            <svg class="spread-across soft" aria-hidden="true">
                { for curves.across.iter().map(|tick| html! {
                    <text x={share(tick.at)} y="1em">{ &tick.label }</text>
                }) }
            </svg>
            <figcaption class="soft small">{ tr!("{what}: medians over {label}.") }</figcaption>
        </figure>
    }
}

/// Plots a histogram and the cumulative distribution on one axis. The table below has the same data.
pub(super) fn distribution_chart(
    batch: &Batch,
    chart: &DistributionChart,
    measure: &Measure,
) -> Html {
    let side = SIDE.to_string();
    let box_ = format!("0 0 {SIDE} {SIDE}");
    let what = capitalized(&measure_label(batch, measure));
    if chart.shapes.is_empty() {
        return html! { <p class="soft">{ tr!("No run got that far.") }</p> };
    }

    html! {
        <figure class="spread">
            <div class="spread-up soft" aria-hidden="true">
                <span>{ "100 %" }</span><span>{ "50 %" }</span><span>{ "0" }</span>
            </div>
            <svg class="spread-plot" viewBox={box_} preserveAspectRatio="none" role="img"
                aria-label={tr!("{what}: number of runs and cumulative share; the table has the same data")}>
                <path
                    class="spread-grid"
                    d={format!("M0 0H{side}M0 500H{side}M0 {side}H{side}{}", grid_path(&chart.ticks))}
                />
                <>{ for chart.shapes.iter().enumerate().map(|(index, shape)| distribution_shape(index, shape)) }</>
            </svg>
            <svg class="spread-across soft" aria-hidden="true">
                { for chart.ticks.iter().map(|tick| html! {
                    <text x={format!("{}.{}%", tick.at / 10, tick.at % 10)} y="1em">{ &tick.label }</text>
                }) }
            </svg>
            <figcaption class="soft small">
                { tr!("Bars: number of runs, up to {count}. Line: cumulative share of runs.", count = chart.tallest) }
                if chart.logarithmic { { " " }{ tr!("The horizontal axis is logarithmic.") } }
            </figcaption>
        </figure>
    }
}

fn grid_path(ticks: &[Tick]) -> String {
    ticks.iter().map(|tick| format!("M{} 0V{SIDE}", tick.at)).collect()
}

fn distribution_shape(index: usize, shape: &Shape) -> Html {
    let median = shape
        .median
        .map(|at| html! { <path class="spread-median" d={format!("M{at} 0V{SIDE}")} /> });
    html! {
        <g class={format!("set-{index}")}>
            <path class="spread-bars" d={shape.bars.clone()} />
            { median }
            <path class="spread-line" d={shape.line.clone()} />
        </g>
    }
}

/// Returns the display name of a measure. A metric is shown by its label, as in the Charts panel.
pub(super) fn measure_label(batch: &Batch, measure: &Measure) -> String {
    match &measure.window {
        Window::Run => translate(measure.label(batch.setups()[0].lab())).into(),
        Window::Between(from, to) => {
            // Translators: the time between two moments of a run, as in "failure to recovered".
            tr!("{earlier} to {later}", earlier = moment_label(from), later = moment_label(to))
        }
    }
}

fn moment_label(moment: &Milestone) -> String {
    match moment {
        Milestone::Start => tr!("moment of a run" => "start").into(),
        Milestone::LastAct => tr!("moment of a run" => "last act").into(),
        Milestone::Stage(stage, 1) => translate(stage.word()).into(),
        Milestone::Stage(stage, fault) => {
            tr!("{stage} of fault {fault}", stage = translate(stage.word()))
        }
        Milestone::Holds(condition) => labels::keyword_label(&condition.to_string()),
    }
}

/// Returns the label of the swept parameter.
pub(super) fn swept_param_label(batch: &Batch) -> &'static str {
    batch.sweep().map_or("", |sweep| translate(sweep.param().label))
}
