//! The metrics panel: each metric's current value, with a sparkline.

use yew::prelude::{Html, Properties, component, html};

use faultline_controller::Shared;
use faultline_diagrams::spark_line;
use faultline_play::METRICS_MAX;
use faultline_play::explain::names::words::format_metric;
use faultline_sim::language::translate;
use faultline_sim::{Metric, Panel, tr};

use crate::collapsible::Collapsible;
use crate::number::svg_polyline_path;
use crate::pictures::node_panels;

/// Properties of [`Charts`].
#[derive(PartialEq, Properties)]
pub struct ChartsProps {
    pub metrics: Shared<Vec<Metric>>,
    /// A series for each metric.
    pub series: Shared<Vec<Panel>>,
}

/// The panel with the run's metrics.
#[component]
pub fn Charts(props: &ChartsProps) -> Html {
    html! {
        <section class="facts">
            <h2>{ tr!("The run so far") }</h2>
            <dl class="metrics">
                for (index, metric) in props.metrics.iter().take(METRICS_MAX).enumerate() {
                    <div>
                        <dt>{ translate(metric.name) }</dt>
                        <dd class="number">{ format_metric(metric) }{ props.series.get(index).map(sparkline) }</dd>
                    </div>
                }
            </dl>
            <Collapsible summary={tr!("Large charts, tables")}>
                <LargeCharts panels={props.series.clone()} />
            </Collapsible>
        </section>
    }
}

/// Properties of [`LargeCharts`].
#[derive(PartialEq, Properties)]
struct LargeChartsProps {
    panels: Shared<Vec<Panel>>,
}

/// Full-size charts of the metrics.
#[component]
fn LargeCharts(props: &LargeChartsProps) -> Html {
    node_panels(&props.panels)
}

/// Renders a series as a sparkline.
fn sparkline(panel: &Panel) -> Html {
    html! {
        <svg class="spark" viewBox="0 0 100 30" preserveAspectRatio="none" aria-hidden="true">
            <g class="curve first"><path d={svg_polyline_path(&spark_line(panel))} /></g>
        </svg>
    }
}
