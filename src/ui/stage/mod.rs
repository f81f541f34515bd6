//! The stage: nodes on a ring, the links between them, and messages on their way.
//!
//! The picture is SVG and says nothing to a screen reader. Over it lie real buttons, made from the same
//! data, which have names, take the focus and are clicked; so the two cannot drift apart.

mod chosen;
mod controls;
mod flights;
mod legend;
mod nodes;
mod painter;
mod ties;
mod tray;

use std::rc::Rc;

use yew::prelude::{AttrValue, Callback, Html, MouseEvent, NodeRef, html};

use crate::browser;
use crate::piece::{Piece, keyed, piece};

use faultline_draw::{Detail, Flow, NodeCard, Ring, label_of_node, traffic};
use faultline_play::words::{SceneExt, groups_apart, node_name, node_states, role_badge};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Scene, Step};

use super::number::{decimal, px};
use super::shared::Shared;
use super::state::{Choose, Groups, Msg, Selection, named};

pub use chosen::{cut_both, drop_request, isolation};
use controls::{OverLinks, OverMessages, OverNodes, Owner};
use flights::{Flights, Traces, flows};
pub use legend::Legend;
use nodes::{Face, NodePicture};
pub use painter::{Painter, Sweep};
use ties::Ties;
pub use tray::Tray;

#[derive(PartialEq)]
pub struct Stage {
    /// Whose run it shows, where there are several on one page: `Run B`. It stands before every name.
    pub who: AttrValue,
    pub scene: Shared<Scene>,
    /// The steps whose traces are still to be seen.
    pub recent: Shared<Vec<Rc<Step>>>,
    /// What each link carries, if that is shown rather than messages.
    pub streams: Option<Shared<Vec<Flow>>>,
    pub ring: Shared<Ring>,
    pub selection: Selection,
    pub groups: Option<Shared<Groups>>,
    /// The node of the step that all views speak of.
    pub lit: Option<NodeId>,
    /// Whether the only trace is of a step that is pointed at.
    pub pointed: bool,
    /// Whether time runs: then no words stand beside messages.
    pub moving: bool,
    /// Whether the size of its element is known: until then it is empty.
    pub measured: bool,
    /// Where its element is, for the painter.
    pub place: NodeRef,
    pub dispatch: Callback<Msg>,
}

impl Piece for Stage {
    fn html(&self) -> Html {
        view(self)
    }
}

fn view(props: &Stage) -> Html {
    let Stage { scene, recent, streams, ring, selection, groups, dispatch, .. } = props;
    if !props.measured {
        let name = named(&props.who, "Stage");
        return html! {
            <div class="stage" data-stage="" ref={props.place.clone()} role="group" aria-label={name}></div>
        };
    }
    let faces = faces(props);
    let (width, height) = (px(ring.width), px(ring.height));
    let view = format!("0 0 {width} {height}");
    let ties = Ties {
        scene: scene.clone(),
        ring: ring.clone(),
        selection: *selection,
        groups: groups.clone(),
        dispatch: dispatch.clone(),
    };
    let (radius, unit, detail) = (ring.radius, ring.unit, ring.detail);
    let picture = |face: &Face| NodePicture { face: face.clone(), radius, unit, detail };
    let nodes: Vec<NodePicture> = faces.iter().map(picture).collect();
    let chosen = match *selection {
        Selection::Message(id) => Some(id),
        Selection::Nothing | Selection::Node(_) | Selection::Link(..) | Selection::Request(_) => {
            None
        }
    };
    let streams = streams.as_ref().map(|streams| streams.as_slice());
    let traffic = Rc::new(traffic(scene, ring, chosen, props.moving, streams, recent));
    let (recent, pointed) = (recent.clone(), props.pointed);
    let traces = Traces { recent, ring: ring.clone(), traffic: traffic.clone(), pointed };
    let flows = flows(&traffic.flows, ring);
    let flights = piece(Flights { traffic: traffic.clone(), ring: ring.clone(), chosen });
    // On its way a message passes over the words and the rims of others. Where links lead over a third node,
    // it passes behind that one.
    let behind = detail == Detail::Dots;
    let (behind, before) = if behind { (Some(flights), None) } else { (None, Some(flights)) };
    let owner = Owner { who: props.who.clone(), selection: *selection, dispatch: dispatch.clone() };
    let over_links = OverLinks { owner: owner.clone(), scene: scene.clone(), ring: ring.clone() };
    let over_messages = OverMessages { owner: owner.clone(), scene: scene.clone(), traffic };
    let over_nodes = OverNodes { owner, faces, radius, grouping: groups.is_some() };
    // A click beside everything selects nothing; the tray has a button for it.
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if !browser::is_on_button(&event) {
            dispatch.emit(Msg::Choose(Choose::Pick(Selection::Nothing)));
        }
    });
    html! {
        <div class="stage" data-stage="" ref={props.place.clone()} role="group"
            aria-label={named(&props.who, "Stage")} {onclick}>
            <svg class="stage-picture" {width} {height} viewBox={view} aria-hidden="true"
                ~style={format!("--u:{}px", decimal(ring.unit, 2))}>
                { hatch() }
                { piece(ties) }
                { flows }
                { behind }
                <>{ for nodes.into_iter().map(|node| keyed(node.face.id, node)) }</>
                { before }
                { piece(traces) }
            </svg>
            <div class="controls">
                { piece(over_links) }
                { piece(over_messages) }
                { piece(over_nodes) }
            </div>
            { nobody_left(props) }
        </div>
    }
}

/// Crossed lines for what is down.
fn hatch() -> Html {
    html! {
        <defs>
            <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)">
                <line x1="0" y1="0" x2="0" y2="7" class="hatch-line" />
            </pattern>
        </defs>
    }
}

/// What the stage says when nothing can happen any more.
fn nobody_left(props: &Stage) -> Html {
    let down = |node: &SceneNode| node.condition == Condition::Down;
    if props.scene.nodes.is_empty() || !props.scene.nodes.iter().all(down) {
        return html! {};
    }
    html! {
        <p class="stage-empty">{ "All nodes are down. Nothing can happen. Restart one (K)." }</p>
    }
}

fn faces(props: &Stage) -> Vec<Face> {
    let apart = groups_apart(&props.scene);
    let mut taken = Vec::new();
    let face = |node: &SceneNode| {
        let seat = *props.ring.seat_of(node.id)?;
        let card = NodeCard::new(&props.scene, node);
        // Where nodes have no words beside them, one that is not as usual has a word all the same.
        let matter = match node.condition {
            Condition::Up => card.states.first(),
            Condition::Paused | Condition::Down => Some(&card.role),
        };
        let matter = matter.filter(|_| props.ring.detail == Detail::Dots);
        let label = matter.and_then(|words| label_of_node(&props.ring, &seat, words, &mut taken));
        Some(Face {
            id: node.id,
            seat,
            look: node.view.look,
            role: node.view.role,
            badge: role_badge(node),
            condition: node.condition,
            standing: node.standing,
            states: node_states(node),
            suspected: !props.scene.suspected_by(node.id).is_empty(),
            word: card.word(node),
            label,
            card,
            timer: !node.timers.is_empty() && node.condition != Condition::Down,
            selected: props.selection == Selection::Node(node.id),
            lit: props.lit == Some(node.id),
            group: match &props.groups {
                Some(groups) => groups.letter(node.id),
                None => apart.iter().find(|(id, _)| *id == node.id).map(|(_, letter)| *letter),
            },
            name: node_name(&props.scene, node),
        })
    };
    props.scene.nodes.iter().filter_map(face).collect()
}
