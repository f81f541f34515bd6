//! The ring stage: nodes, the links between them, and messages in flight.
//!
//! The SVG is hidden from screen readers. Real buttons overlay it and provide names, focus and click handling. The SVG
//! and the buttons are built from the same data, so they stay consistent.

mod controls;
mod flights;
mod legend;
mod links;
mod logs;
mod nodes;
mod painter;

use std::rc::Rc;

use yew::prelude::{AttrValue, Callback, Html, MouseEvent, NodeRef, Properties, component, html};

use crate::browser;

use faultline_controller::Shared;
use faultline_course::lesson::Spotlight;
use faultline_diagrams::disc::Disc;
use faultline_diagrams::logs::{Logs, PART_NAME};
use faultline_diagrams::{Detail, Flow, NodeCard, Ring, Traffic, traffic};
use faultline_kit::Lab;
use faultline_play::explain::names::words::{describe_node, partition_groups};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Scene, Step, tr};

use super::number::{decimal, px};
use super::state::{Msg, PartitionDraft, Selection, SelectionMsg, with_run_name};

use controls::{ButtonContext, LinkButtons, MessageButtons, NodeButtons};
pub use flights::topic_class;
use flights::{Flights, Traces, render_flows, render_trails};
pub use legend::Legend;
use links::Links;
use nodes::{NodePicture, NodeViewData};
pub use painter::{DiagramUpdater, Painter};

/// Properties of [`RingStage`].
#[derive(PartialEq, Properties)]
pub struct RingStageProps {
    /// The run's name in a comparison, such as `Second run`. It prefixes every accessible name.
    pub run_name: AttrValue,
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    /// The steps whose traces are still visible.
    pub recent: Shared<Vec<Rc<Step>>>,
    /// Aggregated traffic per link, if it is shown instead of individual messages.
    pub streams: Option<Shared<Vec<Flow>>>,
    pub ring: Shared<Ring>,
    pub selection: Selection,
    pub groups: Option<Shared<PartitionDraft>>,
    /// The node of the current step.
    pub highlighted_node: Option<NodeId>,
    /// Whether a step is hovered, in which case the stage shows the trace of that step only.
    pub is_step_hovered: bool,
    /// The elements that a lesson highlights.
    pub spotlight: Spotlight,
    /// The nodes that the sentence of a moment names.
    #[prop_or_default]
    pub named: Vec<NodeId>,
    /// Whether playback is running.
    pub is_playing: bool,
    /// Whether a click kills or restarts a node instead of selecting it, as on the front page.
    pub is_demo: bool,
    /// Whether the stage has been measured. Until then it stays empty.
    pub is_measured: bool,
    /// The stage's element, for the painter.
    pub node_ref: NodeRef,
    pub dispatch: Callback<Msg>,
}

/// The stage that shows the nodes on a ring.
#[component]
pub fn RingStage(props: &RingStageProps) -> Html {
    let RingStageProps { scene, recent, streams, ring, selection, groups, dispatch, .. } = props;
    if !props.is_measured {
        let name = with_run_name(&props.run_name, tr!("Stage"));
        return html! {
            <div class="stage" data-stage="" ref={props.node_ref.clone()} role="group" aria-label={name}></div>
        };
    }

    let views = node_views(props);
    let (width, height) = (px(ring.width), px(ring.height));
    let view = format!("0 0 {width} {height}");
    let node = |view: &NodeViewData| html! { <NodePicture key={view.id.to_string()} view={view.clone()} /> };
    let nodes: Html = views.iter().map(node).collect();

    let logs = ring.logs.map(|area| (area, Logs::of(scene)));
    let log_descriptions = if !props.is_playing {
        logs.as_ref().map(|(_, logs)| logs::describe(scene, logs))
    } else {
        None
    };

    let logs = logs.map(|(area, logs)| {
        let is_highlighted = props.spotlight.element_names.iter().any(|name| name == PART_NAME);
        html! { <logs::LogPicture {logs} {area} unit={ring.unit} named={props.named.clone()} {is_highlighted} /> }
    });
    let selected_message = match *selection {
        Selection::Message(id) => Some(id),
        Selection::Nothing | Selection::Node(_) | Selection::Link(..) | Selection::Request(_) => {
            None
        }
    };

    let streams = streams.as_ref().map(|streams| streams.as_slice());
    let traffic =
        Rc::new(traffic(scene, ring, selected_message, props.is_playing, streams, recent));
    let recent = recent.clone();
    let is_step_hovered = props.is_step_hovered;
    let flows = render_flows(&traffic.flows, ring);
    let trails = render_trails(&traffic.singles);
    let flights =
        html! { <Flights traffic={traffic.clone()} ring={ring.clone()} {selected_message} /> };

    // In the `Dots` layout, a link can cross a third node, so draw messages behind the nodes.
    let behind = ring.detail == Detail::Dots;
    let (behind, before) = if behind { (Some(flights), None) } else { (None, Some(flights)) };

    // A click on the background clears the selection. Keyboard users have a button in the dock.
    let player = dispatch.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if !browser::is_on_button(&event) {
            player.emit(Msg::from(SelectionMsg::Select(Selection::Nothing)));
        }
    });

    html! {
        <div class="stage" data-stage="" ref={props.node_ref.clone()} role="group"
            aria-label={with_run_name(&props.run_name, tr!("Stage"))} {onclick}>
            <svg class="stage-picture" {width} {height} viewBox={view} aria-hidden="true"
                ~style={format!("--u:{}px", decimal(ring.unit, 2))}>
                <Links
                    highlighted_links={props.spotlight.links.clone()}
                    scene={scene.clone()}
                    ring={ring.clone()}
                    selection={*selection}
                    groups={groups.clone()}
                    dispatch={dispatch.clone()}
                />
                { logs }
                { flows }
                { trails }
                <Traces
                    {recent}
                    ring={ring.clone()}
                    traffic={traffic.clone()}
                    {is_step_hovered}
                    is_playing={props.is_playing}
                />
                { behind }
                <g>{ nodes }</g>
                { before }
            </svg>
            { render_controls(props, views, traffic) }
            { log_descriptions }
            { all_down_notice(props) }
        </div>
    }
}

/// Renders the buttons that lie over the links, messages and nodes of the picture.
fn render_controls(props: &RingStageProps, views: Vec<NodeViewData>, traffic: Rc<Traffic>) -> Html {
    let RingStageProps { scene, ring, selection, groups, dispatch, .. } = props;
    let context = ButtonContext {
        lab: props.lab,
        run_name: props.run_name.clone(),
        selection: *selection,
        dispatch: dispatch.clone(),
    };

    let hides_messages = props.is_playing && !matches!(selection, Selection::Message(_));

    // In a toolbar, a screen reader passes letters and digits on to the page. Orca does not in an `application`.
    let name = (!props.is_demo).then(|| with_run_name(&props.run_name, tr!("Nodes and links")));
    html! {
        <div class="controls" role={(!props.is_demo).then_some("toolbar")} aria-label={name}>
            if !props.is_demo {
                <LinkButtons context={context.clone()} scene={scene.clone()} ring={ring.clone()} />
                // During playback, messages come and go too quickly for a screen reader.
                <div aria-hidden={hides_messages.then_some("true")}>
                    <MessageButtons context={context.clone()} scene={scene.clone()} {traffic} />
                </div>
            }
            <NodeButtons {context} {views} is_editing_partition={groups.is_some()} is_demo={props.is_demo} />
        </div>
    }
}

/// Renders a notice if all nodes are down.
fn all_down_notice(props: &RingStageProps) -> Html {
    let down = |node: &SceneNode| node.condition == Condition::Down;
    if props.scene.nodes.is_empty() || !props.scene.nodes.iter().all(down) {
        return html! {};
    }
    html! {
        <p class="stage-empty">{ tr!("All nodes are down. Nothing can happen. Restart one.") }</p>
    }
}

fn node_views(props: &RingStageProps) -> Vec<NodeViewData> {
    let RingStageProps { scene, ring, .. } = props;
    // Regions normally show the sides of a partition. If the regions do not fit, mark each node with the letter of its
    // group.
    let group_letters = if ring.regions.is_empty() { partition_groups(scene) } else { Vec::new() };
    let mut taken = Vec::new();
    let node_view = |node: &SceneNode| {
        let seat = ring.seat_of(node.id)?;
        Some(NodeViewData {
            id: node.id,
            position: seat.at,
            radius: ring.radius_of(node.id),
            text_scale: ring.unit,
            look: node.view.look,
            condition: node.condition,
            standing: node.standing,
            voter_set: NodeCard::new(scene, node).half,
            disc: Disc::new(props.lab, scene, ring, node, seat, &mut taken),
            status_icons: nodes::status_icons_for(scene, node),
            is_selected: props.selection == Selection::Node(node.id),
            is_highlighted: props.highlighted_node == Some(node.id) && props.is_step_hovered
                || props.spotlight.nodes.contains(&node.id)
                || props.named.contains(&node.id),
            partition_letter: match &props.groups {
                Some(groups) => groups.group_letter(node.id),
                None => {
                    group_letters.iter().find(|(id, _)| *id == node.id).map(|(_, letter)| *letter)
                }
            },
            accessible_name: describe_node(props.lab, scene, node),
        })
    };

    scene.nodes.iter().filter_map(node_view).collect()
}
