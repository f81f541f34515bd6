//! The overview of the whole system, shown in the inspector when nothing is selected.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_play::WhySubject;
use faultline_play::explain::names::labels::note_with_names;
use faultline_sim::language::translate;
use faultline_sim::linearizability::ClientHistory;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Scene, msg, tr};

use super::history::history_figure;
use crate::pictures::node_panels;
use crate::state::{Msg, PanelMsg, Selection, SelectionMsg};
use crate::text::with_markup;
use crate::widgets::{Icon, render_prose};

/// Properties of [`Overview`].
#[derive(PartialEq, Properties)]
pub struct OverviewProps {
    pub scene: Shared<Scene>,
    /// The explanation or numbers that support the headline.
    pub details: String,
    pub history: Option<ClientHistory>,
    pub lab: &'static Lab,
    pub dispatch: Callback<Msg>,
}

/// The state of all nodes, shown while nothing is selected.
#[component]
pub fn Overview(props: &OverviewProps) -> Html {
    let scene = &props.scene;
    // A lab's first panel is its main chart.
    let (picture, others) = scene.panels.split_at(scene.panels.len().min(1));

    html! {
        <>
            <p class="lead">{ render_prose(translate(props.lab.summary)) }</p>
            if !props.details.is_empty() {
                <p>{ props.details.clone() }</p>
            }
            { render_violations(props) }
            { node_panels(picture) }
            { node_panels(others) }
            <section class="facts">
                <h2>{ tr!("Nodes") }</h2>
                <ul class="node-list">{ for scene.nodes.iter().map(|node| node_line(props, node)) }</ul>
            </section>
            if let Some(history) = props.history.clone() {
                <section class="facts">
                    <h2>{ tr!("What the clients saw") }</h2>
                    { history_figure(props.lab, scene.clone(), history) }
                </section>
            }
        </>
    }
}

fn render_violations(props: &OverviewProps) -> Html {
    if props.scene.violations.is_empty() {
        return html! {};
    }

    html! {
        <ul class="stack">
            { for props.scene.violations.iter().map(|violation| {
                let step = violation.step;
                let why = props.dispatch.reform(
                    move |_: MouseEvent| Msg::Panel(PanelMsg::ShowCausalChain(Some(WhySubject::Step(step))))
                );
                html! {
                    <li class="notice">
                        <p>{ with_markup(msg!("{invariant} is broken: {reason}"), &[
                            ("invariant", html! {
                                <strong>{ translate(&violation.invariant.replace(['-', '_'], " ")) }</strong>
                            }),
                            ("reason", note_with_names(props.lab, &violation.why).into()),
                        ]) }</p>
                        <button type="button" class="button small" onclick={why}>{ tr!("Why?") }</button>
                    </li>
                }
            }) }
        </ul>
    }
}

fn node_line(props: &OverviewProps, node: &SceneNode) -> Html {
    let id = node.id;
    let onclick = props
        .dispatch
        .reform(move |_: MouseEvent| Msg::from(SelectionMsg::Select(Selection::Node(id))));
    let condition = match node.condition {
        Condition::Up => translate(node.view.role),
        Condition::Paused => tr!("paused"),
        Condition::Down => tr!("crashed"),
    };

    let icon = match node.condition {
        Condition::Up => Icon::for_role(node.view.look),
        Condition::Paused => Icon::Pause,
        Condition::Down => Icon::Cross,
    };

    html! {
        <li>
            <button type="button" class="node-line" {onclick}>
                { icon.html() }
                <span class="unseen">{ tr!("Inspect") }{ " " }</span>
                <strong>{ props.lab.node_name(id) }</strong>
                <span>{ condition }</span>
                <span class="soft">{ faultline_play::explain::names::words::role_badge(node) }</span>
            </button>
        </li>
    }
}
