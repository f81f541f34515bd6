//! The ring stage: nodes, the links between them, and messages in flight.
//!
//! The SVG is hidden from screen readers. Real buttons overlay it and provide names, focus and click handling. The SVG
//! and the buttons are built from the same data, so they stay consistent.

mod controls;
mod legend;
mod painter;

use std::rc::Rc;

use yew::prelude::{
    AttrValue, Callback, Html, MouseEvent, NodeRef, Properties, classes, component, html,
};

use faultline_controller::Shared;
use faultline_controller::hands::Board;
use faultline_course::lesson::Spotlight;
use faultline_diagrams::logs::{Logs, describe_row};
use faultline_diagrams::ring_picture::{RingPicture, RingView};
use faultline_diagrams::{Flow, Ring};
use faultline_kit::Lab;
use faultline_picture::ClickAction;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Scene, Step, tr};

use crate::browser;
use crate::link_targets::render_link_targets;
use crate::number::px;
use crate::pictures::{Gestures, Hands, touch_class};
use crate::state::{Msg, PartitionDraft, Selection, SelectionMsg, with_run_name};

use controls::{ButtonContext, LinkButtons, MessageButtons, NodeButtons, crack_button};
pub use legend::Legend;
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
    /// What a drag may do, if anything.
    pub hands: Option<Hands>,
    pub painter: Shared<Painter>,
    /// The stage's element, for the painter.
    pub node_ref: NodeRef,
    pub dispatch: Callback<Msg>,
}

/// The stage that shows the nodes on a ring.
#[component]
pub fn RingStage(props: &RingStageProps) -> Html {
    let RingStageProps { scene, ring, selection, dispatch, .. } = props;
    if !props.is_measured {
        let name = with_run_name(&props.run_name, tr!("Stage"));
        return html! {
            <div class="stage" data-stage="" ref={props.node_ref.clone()} role="group" aria-label={name}></div>
        };
    }

    let drawn = draw(props);
    let link_targets = render_link_targets(&drawn.picture, *selection, dispatch);
    let controls = render_controls(props, &drawn);
    let board = Board::of(&drawn.picture);
    let marks = props.painter.show_ring(drawn);

    // A click on the background clears the selection. Keyboard users have a button in the dock.
    let player = dispatch.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if !browser::is_on_button(&event) {
            player.emit(Msg::from(SelectionMsg::Select(Selection::Nothing)));
        }
    });

    let (width, height) = (px(ring.width), px(ring.height));
    html! {
        <div class={classes!("stage", touch_class(props.hands.as_ref(), &board))} data-stage="" ref={props.node_ref.clone()}
            role="group" aria-label={with_run_name(&props.run_name, tr!("Stage"))} {onclick}>
            <svg class="stage-picture" {width} {height} viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
                { Html::VRef(marks.into()) }
                { link_targets }
            </svg>
            { controls }
            if let Some(hands) = props.hands.clone() {
                <Gestures lab={props.lab} scene={scene.clone()} {board} {hands} dispatch={dispatch.clone()} />
            }
            if ring.logs.is_some() && !props.is_playing { { describe_logs(scene) } }
            { all_down_notice(props) }
        </div>
    }
}

fn draw(props: &RingStageProps) -> RingPicture {
    let mut spotlight = props.spotlight.clone();
    spotlight.nodes.extend(&props.named);
    spotlight.nodes.extend(props.highlighted_node.filter(|_| props.is_step_hovered));
    let selected = props.selection.click();
    let draft = props.groups.as_ref().map(|it| it.letters());

    RingPicture::new(&RingView {
        lab: props.lab,
        scene: &props.scene,
        ring: &props.ring,
        recent: &props.recent,
        traces_sending: props.is_step_hovered,
        streams: props.streams.as_ref().map(|it| it.as_slice()),
        is_playing: props.is_playing,
        selected: selected.as_ref(),
        spotlight: Some(&spotlight),
        draft: draft.as_deref(),
    })
}

/// Renders one sentence about each log, for screen readers.
fn describe_logs(scene: &Scene) -> Html {
    let logs = Logs::of(scene);
    let rows = logs.table.rows.iter().map(|row| html! { <li>{ describe_row(scene, row) }</li> });
    html! { <ul class="unseen" aria-label={tr!("Logs")}>{ for rows }</ul> }
}

/// Renders the buttons that lie over the links, cracks, messages and nodes of the picture.
fn render_controls(props: &RingStageProps, drawn: &RingPicture) -> Html {
    let RingStageProps { scene, ring, selection, groups, dispatch, .. } = props;
    let context = ButtonContext {
        lab: props.lab,
        run_name: props.run_name.clone(),
        selection: *selection,
        dispatch: dispatch.clone(),
    };

    let cracks = drawn.picture.touches.iter().filter(|it| it.action == ClickAction::Crack);
    let traffic = drawn.traffic.clone();
    let hides_messages = props.is_playing && !matches!(selection, Selection::Message(_));

    // In a toolbar, a screen reader passes letters and digits on to the page. Orca does not in an `application`.
    let name = (!props.is_demo).then(|| with_run_name(&props.run_name, tr!("Nodes and links")));
    html! {
        <div class="controls" role={(!props.is_demo).then_some("toolbar")} aria-label={name}>
            if !props.is_demo {
                <LinkButtons context={context.clone()} scene={scene.clone()} ring={ring.clone()} />
                <>{ for cracks.map(|it| crack_button(&context, it)) }</>
                // During playback, messages come and go too quickly for a screen reader.
                <div aria-hidden={hides_messages.then_some("true")}>
                    <MessageButtons context={context.clone()} scene={scene.clone()} {traffic} />
                </div>
            }
            <NodeButtons
                context={context.clone()}
                scene={scene.clone()}
                ring={ring.clone()}
                draft={groups.clone()}
                is_demo={props.is_demo}
            />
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
