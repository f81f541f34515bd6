//! The links on the stage: faint while they work, with a jagged line where they are cut.

use crate::number::{px, svg_polyline_path};
use yew::prelude::{Callback, Html, Properties, classes, component, html};

use faultline_controller::Shared;
use faultline_diagrams::{LinkNote, Point, Ring, line as rim_to_rim, link_notes, zigzag};
use faultline_play::explain::names::words::SceneExt;
use faultline_sim::view::{SceneLink, SceneNode};
use faultline_sim::{Condition, NodeId, Scene};

use crate::link_targets::render_link_targets;
use crate::state::{Msg, PartitionDraft, Selection};
use crate::widgets::Icon;

const WIDTH_FOR_CLIENT_LINKS: f64 = 880.0;

/// Properties of [`Links`].
#[derive(PartialEq, Properties)]
pub struct LinksProps {
    /// The links that a lesson highlights.
    pub highlighted_links: Vec<(NodeId, NodeId)>,
    pub scene: Shared<Scene>,
    pub ring: Shared<Ring>,
    pub selection: Selection,
    pub groups: Option<Shared<PartitionDraft>>,
    pub dispatch: Callback<Msg>,
}

/// All links between the nodes.
#[component]
pub fn Links(props: &LinksProps) -> Html {
    // Links that cross a partition border are not drawn, because the border already shows that they are cut. The
    // selected link is always drawn.
    let mut pairs = drawn_node_pairs(&props.scene, &props.ring);
    pairs.retain(|&(a, b)| {
        !props.ring.are_in_different_regions(a, b) || props.selection.is_link(a, b)
    });

    let clients: Vec<_> =
        props.scene.nodes.iter().filter_map(|node| client_link(props, node)).collect();
    let line = |&(a, b): &(NodeId, NodeId)| rim_to_rim(&props.ring, a, b);
    let targets: Vec<_> = clients
        .iter()
        .chain(&pairs)
        .map(|it| (*it, <[Point; 2]>::from(line(it)).to_vec()))
        .collect();

    let notes = link_notes(&props.scene, &props.ring);
    html! {
        <g class="ties">
            <g>
                {
                    for props.highlighted_links.iter()
                        .map(|&(a, b)| rim_to_rim(&props.ring, a, b))
                        .map(|(from, to)| svg_line("lit-link", from, to))
                }
            </g>
            <g>{ for props.ring.borders.iter().map(|&(from, to)| jagged_line(from, to, 11.0 * props.ring.unit)) }</g>
            <g>{ for props.ring.regions.iter().map(|region| html! {
                <text class="region-words" x={px(region.label.x)} y={px(region.label.y)}>{ &region.text }</text>
            }) }</g>
            <g>{ for clients.iter().map(line).map(|(from, to)| svg_line("client-wire", from, to)) }</g>
            <g>
                { for pairs.into_iter().map(|(a, b)| html! {
                    <LinkPicture key={format!("{a}-{b}")} ..link_picture_props(props, a, b, &notes) />
                }) }
            </g>
            { render_link_targets(&targets, props.selection, &props.dispatch) }
        </g>
    }
}

/// Returns the link from a client to the node that the client is communicating with. A small ring has no room for it.
fn client_link(props: &LinksProps, node: &SceneNode) -> Option<(NodeId, NodeId)> {
    if props.ring.logs.is_some() && props.ring.width < WIDTH_FOR_CLIENT_LINKS * props.ring.unit {
        return None;
    }
    let peer = node
        .caption
        .as_ref()?
        .peer
        .filter(|peer| !props.ring.are_in_different_regions(node.id, *peer))?;
    Some((node.id, peer))
}

fn jagged_line(from: Point, to: Point, swing: f64) -> Html {
    let corners: Vec<(f64, f64)> =
        zigzag(from, to, swing).into_iter().map(|at| (at.x, at.y)).collect();
    html! { <path class="fault-line" d={svg_polyline_path(&corners)} /> }
}

/// Returns the node pairs to draw: the ring's links, plus any other link that is cut or altered.
fn drawn_node_pairs(scene: &Scene, ring: &Ring) -> Vec<(NodeId, NodeId)> {
    let mut pairs: Vec<(NodeId, NodeId)> = ring.ties.iter().map(|tie| (tie.a, tie.b)).collect();
    for link in &scene.links {
        let known = pairs
            .iter()
            .any(|&(a, b)| (a, b) == (link.from, link.to) || (b, a) == (link.from, link.to));
        if !known {
            pairs.push((link.from, link.to));
        }
    }
    pairs
}

fn link_picture_props(
    props: &LinksProps,
    a: NodeId,
    b: NodeId,
    notes: &[LinkNote],
) -> LinkPictureProps {
    let LinksProps { scene, ring, selection, groups, .. } = props;
    let is_cut_by_draft =
        groups.as_ref().is_some_and(|groups| groups.are_in_different_groups(a, b));
    let is_own = |(from, to): (NodeId, NodeId)| (from, to) == (a, b) || (to, from) == (a, b);
    let own = |link: &&SceneLink| is_own((link.from, link.to));
    let handle = ring.ties.iter().find(|tie| (tie.a, tie.b) == (a, b)).map(|tie| tie.handle);

    let cut = (scene.is_cut(a, b), scene.is_cut(b, a));
    LinkPictureProps {
        endpoints: rim_to_rim(ring, a, b),
        handle,
        cut,
        cut_at: if cut == (false, false) { 0.5 } else { ring.path_fraction_at_cut(a, b) },
        selected: selection.is_link(a, b),
        is_cut_by_draft,
        is_dead: [a, b]
            .iter()
            .any(|id| scene.node(*id).is_some_and(|node| node.condition == Condition::Down)),
        has_custom_settings: scene.links.iter().filter(own).any(|link| link.settings.is_some()),
        notes: notes.iter().filter(|note| is_own(note.between)).cloned().collect(),
    }
}

/// Properties of [`LinkPicture`].
#[derive(PartialEq, Properties)]
struct LinkPictureProps {
    endpoints: (Point, Point),
    /// Position of the link's button, if it is selectable.
    handle: Option<Point>,
    /// Whether the link is cut in each direction: from the first node to the second, and from the second node to the
    /// first.
    cut: (bool, bool),
    /// The place of the mark of a cut, as a fraction of the link.
    cut_at: f64,
    selected: bool,
    /// Whether the draft partition would cut the link.
    is_cut_by_draft: bool,
    /// Whether the node at either end is down.
    is_dead: bool,
    /// Whether the link has non-default settings, such as added loss or latency.
    has_custom_settings: bool,
    notes: Vec<LinkNote>,
}

/// One link.
#[component]
fn LinkPicture(props: &LinkPictureProps) -> Html {
    let LinkPictureProps {
        endpoints: (a, b),
        handle,
        cut,
        selected,
        is_cut_by_draft,
        has_custom_settings,
        notes,
        ..
    } = props;

    let is_cut = *cut != (false, false);
    let class = classes!(
        "tie",
        is_cut.then_some("cut"),
        selected.then_some("selected"),
        is_cut_by_draft.then_some("apart"),
        (is_cut || props.is_dead).then_some("dead"),
        has_custom_settings.then_some("altered")
    );

    html! {
        <g {class}>
            { svg_line("open", *a, *b) }
            if is_cut {
                { cut_mark(*a, *b, props.cut_at) }
            }
            if *cut == (true, false) { { render_cut_direction(*a, *b, props.cut_at) } }
            if *cut == (false, true) { { render_cut_direction(*b, *a, 1.0 - props.cut_at) } }
            <>{ for notes.iter().map(|note| html! {
                <text class="tie-words" x={px(note.at.x)} y={px(note.at.y)}>{ &note.text }</text>
            }) }</>
            // The handle would hide the mark of the cut.
            if *selected && !is_cut && let Some(at) = handle {
                <circle class="handle" cx={px(at.x)} cy={px(at.y)} r="13" />
                { Icon::Link.svg_at(at.x, at.y, 15.0) }
            }
        </g>
    }
}

fn svg_line(class: &'static str, a: Point, b: Point) -> Html {
    html! { <line {class} x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} /> }
}

/// Returns a short jagged line across a link.
fn cut_mark(from: Point, to: Point, at: f64) -> Html {
    let length = from.distance(to).max(1.0);
    let middle = from.towards(to, at);
    let end = |by: f64| Point {
        x: middle.x + (to.y - from.y) / length * by,
        y: middle.y + (from.x - to.x) / length * by,
    };
    jagged_line(end(-13.0), end(13.0), 3.5)
}

/// Renders an arrowhead that runs into a one-way cut.
fn render_cut_direction(from: Point, to: Point, at: f64) -> Html {
    let length = from.distance(to).max(1.0);
    let tip = from.towards(to, at - 8.0 / length);
    let ux = (to.x - from.x) / length;
    let uy = (to.y - from.y) / length;
    let wing = |side: f64| {
        let x = tip.x - ux * 11.0 - uy * 6.0 * side;
        let y = tip.y - uy * 11.0 + ux * 6.0 * side;
        format!("{} {}", px(x), px(y))
    };

    let d = format!("M{} L{} {} L{}", wing(1.0), px(tip.x), px(tip.y), wing(-1.0));
    html! { <path class="way-cut" {d} /> }
}
