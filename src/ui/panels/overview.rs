//! The inspector while nothing is selected: the system as a whole.

use yew::prelude::{Callback, Html, MouseEvent, html};

use faultline_draw::spark_line;
use faultline_kit::Lab;
use faultline_play::words::metric_words;
use faultline_play::{About, METRICS_MAX};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Panel, Scene};

use crate::number::path;
use crate::parts::{Icon, prose};
use crate::pictures::node_panels;
use crate::piece::{Piece, folded};
use crate::shared::Shared;
use crate::state::{Choose, Msg, Selection, Show};

#[derive(PartialEq)]
pub struct Overview {
    pub scene: Shared<Scene>,
    /// How the metrics went so far, each a series.
    pub metrics: Shared<Vec<Panel>>,
    pub lab: &'static Lab,
    pub dispatch: Callback<Msg>,
}

impl Piece for Overview {
    fn html(&self) -> Html {
        overview(self)
    }
}

fn overview(props: &Overview) -> Html {
    let scene = &props.scene;
    // The first panel of a lab is its picture.
    let (picture, others) = scene.panels.split_at(scene.panels.len().min(1));
    html! {
        <>
            <p class="lead">{ prose(props.lab.summary) }</p>
            { violations(props) }
            { node_panels(picture) }
            <section class="facts">
                <h2>{ "The run so far" }</h2>
                <dl class="metrics">
                    { for scene.metrics.iter().take(METRICS_MAX).zip(0..).map(|(metric, place)| html! {
                        <div>
                            <dt>{ metric.name }</dt>
                            <dd class="number">{ metric_words(metric) }{ props.metrics.get(place).map(spark) }</dd>
                        </div>
                    }) }
                </dl>
                { folded("Larger, and as tables", "", Metrics(props.metrics.clone())) }
            </section>
            { node_panels(others) }
            <section class="facts">
                <h2>{ "Nodes" }</h2>
                <ul class="node-list">{ for scene.nodes.iter().map(|node| node_line(props, node)) }</ul>
            </section>
        </>
    }
}

#[derive(PartialEq)]
struct Metrics(Shared<Vec<Panel>>);

impl Piece for Metrics {
    fn html(&self) -> Html {
        node_panels(&self.0)
    }
}

fn violations(props: &Overview) -> Html {
    if props.scene.violations.is_empty() {
        return html! {};
    }
    html! {
        <ul class="stack">
            { for props.scene.violations.iter().map(|violation| {
                let step = violation.step;
                let why = props.dispatch.reform(move |_: MouseEvent| Msg::Show(Show::Why(Some(About::Step(step)))));
                html! {
                    <li class="notice">
                        <p><strong>{ violation.invariant.replace(['-', '_'], " ") }</strong>{ " is broken: " }{ &violation.why }</p>
                        <button type="button" class="button small" onclick={why}>{ "Why?" }</button>
                    </li>
                }
            }) }
        </ul>
    }
}

fn node_line(props: &Overview, node: &SceneNode) -> Html {
    let id = node.id;
    let onclick =
        props.dispatch.reform(move |_: MouseEvent| Msg::Choose(Choose::Pick(Selection::Node(id))));
    let condition = match node.condition {
        Condition::Up => node.view.role,
        Condition::Paused => "paused",
        Condition::Down => "crashed",
    };
    let icon = match node.condition {
        Condition::Up => Icon::of_look(node.view.look),
        Condition::Paused => Icon::Pause,
        Condition::Down => Icon::Cross,
    };
    html! {
        <li>
            <button type="button" class="node-line" {onclick}>
                { icon.html() }<span class="unseen">{ "Inspect " }</span><strong>{ id.to_string() }</strong><span>{ condition }</span>
                <span class="soft">{ faultline_play::words::role_badge(node) }</span>
            </button>
        </li>
    }
}

/// Only the line of a series, as small as a word.
fn spark(panel: &Panel) -> Html {
    html! {
        <svg class="spark" viewBox="0 0 100 30" preserveAspectRatio="none" aria-hidden="true">
            <g class="curve first"><path d={path(&spark_line(panel))} /></g>
        </svg>
    }
}
