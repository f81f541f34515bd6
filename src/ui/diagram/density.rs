//! Histograms that replace the arrows when there are too many messages to draw.

use yew::prelude::{Html, html};

use faultline_diagrams::{Density, DensityBin, Diagram};
use faultline_play::explain::names::words::format_span;
use faultline_sim::tr;

use crate::number::px;

use super::axes::Axes;

/// Maximum height of a bar of delivered messages, as a fraction of the lane spacing.
const DELIVERED_BAR_FRACTION: f64 = 0.62;
const LOST_BAR_FRACTION: f64 = 0.26;

/// Renders a histogram for each lane: delivered messages above the line, lost ones below.
pub fn render_histograms(diagram: &Diagram, axes: Axes) -> Html {
    let Some(density) = &diagram.density else { return html! {} };
    let room = (axes.lane_position(1) - axes.lane_position(0)).abs();
    let most = f64::from(density.most.max(1));
    html! {
        <g class="density">
            { for density.lanes.iter().enumerate().map(|(row, bins)| {
                let line = axes.lane_position(row);
                let up = |bin: &DensityBin| line - f64::from(bin.arrived) / most * room * DELIVERED_BAR_FRACTION;
                let down = |bin: &DensityBin| line + f64::from(bin.lost) / most * room * LOST_BAR_FRACTION;
                html! { <>
                    <path class="arrived" d={histogram_path(axes, density, bins, line, up)} />
                    <path class="lost" d={histogram_path(axes, density, bins, line, down)} />
                </> }
            }) }
        </g>
    }
}

/// Returns an SVG path with one bar for each non-empty bin.
fn histogram_path(
    axes: Axes,
    density: &Density,
    bins: &[DensityBin],
    line: f64,
    top: impl Fn(&DensityBin) -> f64,
) -> String {
    let mut d = String::new();
    for bin in bins {
        let start = axes.time_position(bin.at);
        let end = axes.time_position(bin.at + density.stretch);
        let corners = [(start, line), (start, top(bin)), (end, top(bin)), (end, line)];
        if top(bin) == line {
            continue;
        }

        for (index, (along, across)) in corners.into_iter().enumerate() {
            let (x, y) = axes.to_xy(along, across);
            d.push(if index == 0 { 'M' } else { 'L' });
            d.push_str(&px(x).to_string());
            d.push(' ');
            d.push_str(&px(y).to_string());
        }
        d.push('Z');
    }
    d
}

/// Renders the histograms' legend.
pub fn render_legend(density: &Density) -> Html {
    let stretch = format_span(density.stretch);
    html! {
        <>
            <span class="kind">
                { tr!(
                    "Bars: delivered messages, up to {count} in {stretch}; below the line: lost.", count = density.most
                ) }
            </span>
            <span class="kind">{ " " }{ tr!("Zoom in to see each one.") }</span>
        </>
    }
}
