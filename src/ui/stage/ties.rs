//! The links on the stage: faint while they work, with a bar where they are cut.

use crate::number::px;
use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use crate::piece::{Piece, keyed};

use faultline_draw::{LinkNote, Point, Ring, line as rim_to_rim, link_notes};
use faultline_play::words::SceneExt;
use faultline_sim::view::SceneLink;
use faultline_sim::{NodeId, Scene};

use crate::parts::Icon;
use crate::shared::Shared;
use crate::state::{Choose, Groups, Msg, Selection};

#[derive(PartialEq)]
pub struct Ties {
    pub scene: Shared<Scene>,
    pub ring: Shared<Ring>,
    pub selection: Selection,
    pub groups: Option<Shared<Groups>>,
    pub dispatch: Callback<Msg>,
}

impl Piece for Ties {
    fn html(&self) -> Html {
        ties(self)
    }
}

fn ties(props: &Ties) -> Html {
    let pairs = pairs(&props.scene, &props.ring);
    let notes = link_notes(&props.scene, &props.ring);
    html! {
        <g class="ties">
            { for pairs.into_iter().map(|(a, b)| keyed(format!("{a}-{b}"), tie(props, a, b, &notes))) }
        </g>
    }
}

/// Every pair of the ring, and whichever other link is not as it should be.
fn pairs(scene: &Scene, ring: &Ring) -> Vec<(NodeId, NodeId)> {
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

fn tie(props: &Ties, a: NodeId, b: NodeId, notes: &[LinkNote]) -> TiePicture {
    let Ties { scene, ring, selection, groups, dispatch } = props;
    let apart = groups.as_ref().is_some_and(|groups| groups.are_apart(a, b));
    let is_own = |(from, to): (NodeId, NodeId)| (from, to) == (a, b) || (to, from) == (a, b);
    let own = |link: &&SceneLink| is_own((link.from, link.to));
    let handle = ring.ties.iter().find(|tie| (tie.a, tie.b) == (a, b)).map(|tie| tie.handle);
    TiePicture {
        between: (a, b),
        dispatch: dispatch.clone(),
        way: rim_to_rim(ring, a, b),
        handle,
        cut: (scene.is_cut(a, b), scene.is_cut(b, a)),
        selected: *selection == Selection::Link(a, b) || *selection == Selection::Link(b, a),
        apart,
        altered: scene.links.iter().filter(own).any(|link| link.settings.is_some()),
        notes: notes.iter().filter(|note| is_own(note.between)).cloned().collect(),
    }
}

#[derive(PartialEq)]
struct TiePicture {
    between: (NodeId, NodeId),
    way: (Point, Point),
    /// Where its button is, if it can be selected.
    handle: Option<Point>,
    /// Whether it is cut from the first to the second, and back.
    cut: (bool, bool),
    selected: bool,
    /// Whether the partition that is being put together would cut it.
    apart: bool,
    /// Whether it has settings of its own; and what is written on it of them.
    altered: bool,
    notes: Vec<LinkNote>,
    dispatch: Callback<Msg>,
}

impl Piece for TiePicture {
    fn html(&self) -> Html {
        tie_picture(self)
    }
}

fn tie_picture(props: &TiePicture) -> Html {
    let TiePicture { way: (a, b), handle, cut, selected, apart, altered, notes, .. } = props;
    let class = classes!(
        "tie",
        selected.then_some("selected"),
        apart.then_some("apart"),
        (*cut != (false, false)).then_some("half"),
        altered.then_some("altered")
    );
    html! {
        <g {class}>
            if *cut != (true, true) { { line("open", *a, *b) } }
            if cut.0 { { stump(*a, *b) } }
            if cut.1 { { stump(*b, *a) } }
            if *cut == (true, false) { { arrow(*b, *a) } }
            if *cut == (false, true) { { arrow(*a, *b) } }
            <>{ for notes.iter().map(|note| html! {
                <text class="tie-words" x={px(note.at.x)} y={px(note.at.y)}>{ &note.text }</text>
            }) }</>
            if handle.is_some() { { reach(props) } }
            if *selected && let Some(at) = handle {
                <circle class="handle" cx={px(at.x)} cy={px(at.y)} r="13" />
                { Icon::Link.at(at.x, at.y, 15.0) }
            }
        </g>
    }
}

/// What a pointer hits: all along the link, and not only its button in the middle.
fn reach(props: &TiePicture) -> Html {
    let ((a, b), link) = (props.way, Selection::Link(props.between.0, props.between.1));
    let onclick = props.dispatch.reform(move |event: MouseEvent| {
        // Beside everything, a click selects nothing.
        event.stop_propagation();
        Msg::Choose(Choose::Pick(link))
    });
    html! { <line class="reach" x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} {onclick} /> }
}

fn line(class: &'static str, a: Point, b: Point) -> Html {
    html! { <line {class} x1={px(a.x)} y1={px(a.y)} x2={px(b.x)} y2={px(b.y)} /> }
}

/// What is left of a direction that is cut: it ends at a bar, halfway.
fn stump(from: Point, to: Point) -> Html {
    let length = from.distance(to).max(1.0);
    let end = from.towards(to, 0.5 - (5.0 / length).min(0.1));
    let (dx, dy) = ((to.y - from.y) / length * 9.0, (from.x - to.x) / length * 9.0);
    let left = Point { x: end.x + dx, y: end.y + dy };
    let right = Point { x: end.x - dx, y: end.y - dy };
    html! { <>{ line("stump", from, end) }{ line("bar", left, right) }</> }
}

/// An arrow head in the direction that still works.
fn arrow(from: Point, to: Point) -> Html {
    let length = from.distance(to).max(1.0);
    let tip = from.towards(to, 0.72);
    let (ux, uy) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let wing = |side: f64| {
        let (x, y) = (tip.x - ux * 11.0 - uy * 6.0 * side, tip.y - uy * 11.0 + ux * 6.0 * side);
        format!("{} {}", px(x), px(y))
    };
    let d = format!("M{} L{} {} L{}", wing(1.0), px(tip.x), px(tip.y), wing(-1.0));
    html! { <path class="way-open" {d} /> }
}
