//! Rendering of chart panels.

use yew::prelude::{Html, classes, html};

use faultline_diagrams::{
    BarFill, CHART_SAMPLE, CHART_WIDTH, Chart, ChartLabel, Limit, Polyline, VerticalLine, chart,
    describe_panel,
};
use faultline_sim::Panel;

use super::mechanisms;
use crate::number::{px, svg_polyline_path};

pub fn render_panel_picture(panel: &Panel) -> Html {
    match panel {
        Panel::Pools { pools, .. } => mechanisms::render_pools(panel, pools),
        Panel::Switch { lever, since, note, recent, .. } => {
            mechanisms::circuit_breaker(panel, *lever, *since, note, recent)
        }
        Panel::Page { blocks, .. } => mechanisms::render_web_page(panel, blocks),
        Panel::Queue { .. }
        | Panel::Gauge { .. }
        | Panel::Histogram { .. }
        | Panel::Series { .. }
        | Panel::Curve { .. }
        | Panel::Log { .. }
        | Panel::Table { .. } => chart_picture(panel),
    }
}

/// Renders a panel as a chart with an accessible name. Renders nothing if the panel has no chart.
fn chart_picture(panel: &Panel) -> Html {
    let Some(chart) = chart(panel) else { return html! {} };
    let view = format!("0 0 {} {}", px(CHART_WIDTH), px(chart.height));
    let picture = html! {
        <svg class="chart" viewBox={view} role="img" aria-label={describe_panel(panel)}>
            { render_axes(&chart) }
            <>{ for chart.bars.iter().map(|bar| {
                let class = match bar.ink {
                    BarFill::Full => "bar full",
                    BarFill::Fresh => "bar fresh",
                    BarFill::Middling => "bar middling",
                    BarFill::Old => "bar old",
                    BarFill::Hollow => "bar hollow",
                    BarFill::Free => "bar free",
                };
                html! {
                    <rect {class} x={px(bar.at.0)} y={px(bar.at.1)} width={px(bar.size.0)} height={px(bar.size.1)} />
                }
            }) }</>
            <>{ for chart.limits.iter().map(render_limit_line) }</>
            <>{ for chart.lines.iter().enumerate().map(|(index, line)| {
                // With more than four lines, de-emphasize all but the first.
                render_line(index, index > 0 && chart.lines.len() > 4, line)
            }) }</>
            <>{ for chart.marks.iter().map(|mark| vertical_marker(&chart, mark)) }</>
        </svg>
    };

    html! { <>{ picture }if !chart.note.is_empty() { <p class="small soft">{ &chart.note }</p> }</> }
}

fn render_axes(chart: &Chart) -> Html {
    let foot = chart.foot + 13.0;
    html! {
        <g class="axes">
            <>{ for chart.up.iter().map(|tick| html! {
                <>
                    <line x1="38" y1={px(tick.at)} x2={px(CHART_WIDTH - 8.0)} y2={px(tick.at)} />
                    <text class="up" x="33" y={px(tick.at + 4.0)}>{ &tick.text }</text>
                </>
            }) }</>
            <>{ for chart.across.iter().map(|tick| html! {
                <text
                    class={if tick.at > CHART_WIDTH - 34.0 { "end" } else { "" }}
                    x={px(tick.at.min(CHART_WIDTH - 4.0))}
                    y={px(foot)}
                >
                    { &tick.text }
                </text>
            }) }</>
            <>{ for chart.words.iter().map(render_label) }</>
        </g>
    }
}

fn render_label(words: &ChartLabel) -> Html {
    let class = if words.before { "words end" } else { "words" };
    html! { <text {class} x={px(words.at.0)} y={px(words.at.1)}>{ &words.text }</text> }
}

/// Renders a line. Its index selects the line style.
fn render_line(index: usize, aside: bool, line: &Polyline) -> Html {
    let class = [
        "curve first",
        "curve second",
        "curve third",
        "curve fourth",
        "curve first thin",
        "curve second thin",
        "curve third thin",
        "curve fourth thin",
    ][index % 8];

    let through: String = line.pieces.iter().map(|piece| svg_polyline_path(piece)).collect();
    html! {
        <g class={classes!(class, aside.then_some("aside"))}>
            <path d={through} />{ legend_entry(&line.name, line.name_at) }
        </g>
    }
}

/// Renders a legend entry: a sample of the line, then its name.
fn legend_entry(name: &str, (x, y): (f64, f64)) -> Html {
    if name.is_empty() {
        return html! {};
    }
    html! {
        <>
            <path d={format!("M{} {}h{}", px(x), px(y - 4.0), px(CHART_SAMPLE))} />
            <text x={px(x + CHART_SAMPLE + 4.0)} y={px(y)}>{ name }</text>
        </>
    }
}

fn render_limit_line(limit: &Limit) -> Html {
    let level = format!("M38 {}H{}", px(limit.at), px(CHART_WIDTH - 8.0));
    html! { <g class="limit"><path d={level} />{ legend_entry(&limit.name, limit.name_at) }</g> }
}

/// Renders a vertical marker from its label down to the axis.
fn vertical_marker(chart: &Chart, mark: &VerticalLine) -> Html {
    let from = mark.name.at.1 - 8.0;
    let down = format!("M{} {}V{}", px(mark.at), px(from), px(chart.foot));
    html! { <g class="limit"><path d={down} />{ render_label(&mark.name) }</g> }
}
