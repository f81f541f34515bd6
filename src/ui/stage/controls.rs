//! The buttons that overlay the stage: one for each node, link, crack and message.
//!
//! The stage is a single tab stop. Arrow, digit and letter keys move between the buttons.

use std::rc::Rc;

use yew::prelude::{
    AttrValue, Callback, FocusEvent, Html, MouseEvent, Properties, classes, component, html,
};

use faultline_controller::Shared;
use faultline_diagrams::{Point, Ring, RingLink, Traffic};
use faultline_kit::Lab;
use faultline_picture::Target;
use faultline_play::explain::names::words::{describe_link, describe_node, flight_name};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::view::{Flight, SceneNode};
use faultline_sim::{Condition, Input, MsgId, NodeId, Scene, SharedSort, tr};

use crate::number::decimal;
use crate::state::{
    Edit, Msg, PartitionDraft, PartitionEdit, Selection, SelectionMsg, name_with_group,
    select_on_click, select_on_right_click,
};
use crate::text::DELIVERY_TIP;
use crate::widgets::apply_on_click;

use super::with_run_name;

/// The context that all buttons of one stage share.
#[derive(Clone, PartialEq)]
pub struct ButtonContext {
    pub lab: &'static Lab,
    /// The run's name in a comparison, as in [`RingStage`](super::RingStage). It prefixes each button's accessible
    /// name.
    pub run_name: AttrValue,
    pub selection: Selection,
    pub dispatch: Callback<Msg>,
}

impl ButtonContext {
    fn button_props(
        &self,
        target: Selection,
        position: Option<Point>,
        name: &str,
    ) -> StageButtonProps {
        StageButtonProps {
            position,
            size: None,
            name: with_run_name(&self.run_name, name),
            title: None,
            selected: self.selection == target,
            target,
            is_tab_stop: self.selection == target,
            node_to_regroup: None,
            delivery: None,
            dispatch: self.dispatch.clone(),
        }
    }
}

/// Properties of [`LinkButtons`].
#[derive(PartialEq, Properties)]
pub struct LinkButtonsProps {
    pub context: ButtonContext,
    pub scene: Shared<Scene>,
    pub ring: Shared<Ring>,
}

/// The buttons over the links.
#[component]
pub fn LinkButtons(props: &LinkButtonsProps) -> Html {
    let spot = |tie: &RingLink| {
        let name = describe_link(props.context.lab, &props.scene, tie.a, tie.b);
        let spot =
            props.context.button_props(Selection::Link(tie.a, tie.b), Some(tie.handle), &name);
        html! { <StageButton key={format!("{}-{}", tie.a, tie.b)} ..spot /> }
    };
    html! { <>{ for props.ring.ties.iter().map(spot) }</> }
}

/// Returns the button over a crack.
pub fn crack_button(context: &ButtonContext, crack: &Target) -> Html {
    let own = context.button_props(Selection::Crack, Some(crack.area.centre()), &crack.words);
    html! { <StageButton size={Some((crack.area.width(), crack.area.height()))} ..own /> }
}

/// Properties of [`MessageButtons`].
#[derive(PartialEq, Properties)]
pub struct MessageButtonsProps {
    pub context: ButtonContext,
    pub scene: Shared<Scene>,
    pub traffic: Rc<Traffic>,
}

/// The buttons over the messages.
#[component]
pub fn MessageButtons(props: &MessageButtonsProps) -> Html {
    // Keep the buttons in the order in which the messages were sent, because an element that moves in the DOM loses the
    // focus.
    let is_drawn = |flight: &&Flight| {
        props.traffic.singles.iter().any(|single| single.id == flight.message.id)
    };
    let mut singles: Vec<&Flight> = props.scene.messages.iter().filter(is_drawn).collect();
    singles.shared_sort_by_key(|flight| flight.message.id);

    let spot = |flight: &Flight| {
        let message = &flight.message;
        let own = props.context.button_props(
            Selection::Message(message.id),
            None,
            &props.context.lab.with_node_names(&flight_name(flight)),
        );
        let delivery = props.scene.is_waiting(message.id).then_some(message.id);
        html! { <StageButton key={message.id.to_string()} {delivery} title={message.text.to_string()} ..own /> }
    };

    html! { <>{ for singles.into_iter().map(spot) }</> }
}

/// Properties of [`NodeButtons`].
#[derive(PartialEq, Properties)]
pub struct NodeButtonsProps {
    pub context: ButtonContext,
    pub scene: Shared<Scene>,
    pub ring: Shared<Ring>,
    /// Whether a click kills or restarts a node instead of selecting it, as in the front page's
    /// [`RingStage`](super::RingStage).
    pub is_demo: bool,
    /// The draft partition. While there is one, a click changes a node's group.
    pub draft: Option<Shared<PartitionDraft>>,
}

/// The buttons over the nodes.
#[component]
pub fn NodeButtons(props: &NodeButtonsProps) -> Html {
    let NodeButtonsProps { context, scene, ring, draft, is_demo } = props;
    // Make each button finger-sized, unless that would overlap the nearest node.
    let seats = &ring.seats;
    let pairs = seats.iter().enumerate();
    let nearest =
        pairs.flat_map(|(index, a)| seats[index + 1..].iter().map(|b| a.at.distance(b.at)));
    let room = nearest.fold(TOUCH_TARGET_MIN, f64::min);
    let nodes = scene.nodes.iter().enumerate().map(|(index, node)| {
        let description = describe_node(context.lab, scene, node);
        if *is_demo {
            return kill_or_restart_button(context, ring, node, &description);
        }

        // The description already mentions any cut links, so add only the node's group in the draft partition.
        let name = name_with_group(&description, draft.as_ref().and_then(|it| it.group_letter(node.id)));
        let own = context.button_props(Selection::Node(node.id), Some(ring.at(node.id)), &name);

        // The stage's only tab stop is the selected item, or the first node if nothing is selected.
        let is_tab_stop = own.is_tab_stop || context.selection == Selection::Nothing && index == 0;
        let node_to_regroup = draft.as_ref().map(|_| node.id);
        let side = (ring.radius_of(node.id) * 2.0 + 8.0).max(room);
        let size = Some((side, side));
        html! { <StageButton key={node.id.to_string()} {size} {is_tab_stop} {node_to_regroup} ..own /> }
    });

    html! { <>{ for nodes }</> }
}

/// Returns a button that overlays a node. The button kills the node, or restarts the node if it is down.
fn kill_or_restart_button(
    context: &ButtonContext,
    ring: &Ring,
    node: &SceneNode,
    description: &str,
) -> Html {
    let (action, input) = match node.condition {
        Condition::Down => (tr!("Restart {name}", name = node.id), Input::Restart(node.id)),
        Condition::Up | Condition::Paused => {
            (tr!("Kill {name}", name = node.id), Input::Crash(node.id))
        }
    };

    let onclick = apply_on_click(&context.dispatch, vec![input], Edit::ApplyInputs);
    let style = format!(
        "{};--size:{}px",
        position_style(ring.at(node.id)),
        decimal((ring.radius_of(node.id) * 2.0 + 8.0).max(TOUCH_TARGET_MIN), 0)
    );

    html! {
        <button
            key={node.id.to_string()}
            type="button"
            class="spot node-spot"
            ~style={style}
            {onclick}
            aria-label={join_sentences(&[&*tr!("{clause}.", clause = action), description])}
            title={action.clone()}
        />
    }
}

/// Minimum size of a touch target, in pixels.
const TOUCH_TARGET_MIN: f64 = 44.0;

/// Properties of [`StageButton`].
#[derive(PartialEq, Properties)]
struct StageButtonProps {
    target: Selection,
    /// The button's position; `None` for a message, which the painter moves.
    position: Option<Point>,
    /// The button's width and height, if they differ from the default.
    size: Option<(f64, f64)>,
    name: String,
    title: Option<String>,
    selected: bool,
    /// Whether this button is the stage's tab stop.
    is_tab_stop: bool,
    /// The node whose group a click changes, while the partition editor is open.
    node_to_regroup: Option<NodeId>,
    /// The waiting message that a click delivers.
    delivery: Option<MsgId>,
    dispatch: Callback<Msg>,
}

/// The button over a node, a link or a message.
#[component]
fn StageButton(props: &StageButtonProps) -> Html {
    let (kind, node, link, hit) = match props.target {
        Selection::Node(id) => ("node-spot", Some(id.to_string()), None, None),
        Selection::Link(a, b) => ("link-spot", None, Some(format!("{a}-{b}")), None),
        Selection::Message(id) => ("message-spot", None, None, Some(id.to_string())),
        Selection::Crack => ("crack-spot", None, None, None),
        // The ring has no buttons for these.
        Selection::Nothing | Selection::Request(_) => return html! {},
    };

    let target = props.target;
    // Tabbing through the stage must not select anything, because a selection opens its verbs.
    let onfocus = (!props.is_tab_stop && props.delivery.is_none() || props.selected).then(|| {
        props.dispatch.reform(move |_: FocusEvent| Msg::from(SelectionMsg::Select(target)))
    });
    html! {
        <button type="button" class={classes!("spot", kind)} ~style={props.style()}
            data-node={node} data-link={link} data-hit={hit} data-tip={props.delivery.map(|_| translate(DELIVERY_TIP))}
            data-crack={(target == Selection::Crack).then_some("")}
            oncontextmenu={select_on_right_click(target, &props.dispatch)}
            tabindex={if props.is_tab_stop { "0" } else { "-1" }} aria-label={props.name.clone()}
            title={props.title.clone()} aria-pressed={props.selected.to_string()}
            onclick={props.click_callback()} {onfocus} />
    }
}

impl StageButtonProps {
    fn style(&self) -> String {
        let position = self.position.map(position_style).unwrap_or_default();
        match self.size {
            Some((width, height)) => format!(
                "{position};--size:{}px;--height:{}px",
                decimal(width, 0),
                decimal(height, 0)
            ),
            None => position,
        }
    }

    fn click_callback(&self) -> Callback<MouseEvent> {
        let target = self.target;
        let node_to_regroup = self.node_to_regroup;
        let delivery = self.delivery;
        let is_selected = self.selected;
        let dispatch = self.dispatch.clone();
        Callback::from(move |event: MouseEvent| match (node_to_regroup, delivery) {
            (Some(node), _) => {
                dispatch.emit(Edit::Partition(PartitionEdit::MoveToNextGroup(node)).into())
            }
            (None, Some(id)) if !is_selected || event.detail() > 0 => {
                dispatch.emit(Edit::ApplyInputs(vec![Input::Hurry(id)]).into())
            }
            (None, _) => select_on_click(target, &event, &dispatch),
        })
    }
}

pub(super) fn position_style(point: Point) -> String {
    format!("transform:translate({}px,{}px)", decimal(point.x, 1), decimal(point.y, 1))
}
