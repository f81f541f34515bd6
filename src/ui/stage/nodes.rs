//! A node on the stage: its shape, its name, its timer and its caption.

use yew::prelude::{Html, Properties, classes, component, html};

use faultline_draw::stage::Anchor;
use faultline_draw::{CaptionLine, Label, Point};
use faultline_play::words::SceneExt;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, NodeId, Scene, Span, Standing};

use crate::number::px;
use crate::widgets::{CRACKED_DISC, Icon};

/// The two halves of a cracked square, in the scale of [`CRACKED_DISC`].
const CRACKED_SQUARE: [&str; 2] = [
    "M2.9 -10.6L-1.9 -2.2L2.1 1.8L-2.9 10.6H-5a5.6 5.6 0 0 1-5.6-5.6V-5a5.6 5.6 0 0 1 5.6-5.6z",
    "M2.9 -10.6L-1.9 -2.2L2.1 1.8L-2.9 10.6H5a5.6 5.6 0 0 0 5.6-5.6V-5a5.6 5.6 0 0 0-5.6-5.6z",
];

/// Minimum radius at which a crown or votes fit inside a node next to its name, at the default text size.
const LARGE_RADIUS: f64 = 21.0;

/// A node's view data. The node re-renders only when this changes.
#[derive(Clone, PartialEq)]
pub struct NodeViewData {
    pub id: NodeId,
    pub at: Point,
    pub radius: f64,
    pub unit: f64,
    pub look: Look,
    pub condition: Condition,
    pub standing: Option<Standing>,
    /// The set of voters that the node belongs to, while there are two sets.
    pub voter_set: Option<&'static str>,
    pub lines: Vec<CaptionLine>,
    /// A label for an abnormal state, in the layout without captions.
    pub label: Option<Label>,
    /// Number of votes received, and number needed.
    pub votes: Option<(u32, u32)>,
    /// The status icons on the node's rim, each with its CSS class.
    pub marks: Vec<(&'static str, Icon)>,
    pub has_timer: bool,
    pub is_selected: bool,
    pub is_highlighted: bool,
    /// The letter of the node's partition group, if shown.
    pub group: Option<char>,
    /// The node's accessible name.
    pub name: String,
}

/// Returns up to three status icons for a node's rim, the most important first.
pub fn marks(scene: &Scene, node: &SceneNode) -> Vec<(&'static str, Icon)> {
    let is_up = node.condition != Condition::Down;
    let all = [
        (node.condition == Condition::Paused, "is-fault", Icon::Pause),
        (node.caption.as_ref().is_some_and(|it| it.is_trouble), "is-fault", Icon::Cross),
        (node.ails, "is-fault", Icon::Bolt),
        (is_up && !scene.suspected_by(node.id).is_empty(), "is-seen", Icon::Eye),
        (node.slow > Span::ZERO || node.slow_disk > Span::ZERO, "is-doubt", Icon::Snail),
        (node.skew_ppm != 0, "is-doubt", Icon::Clock),
    ];
    all.into_iter()
        .filter(|(is_so, ..)| *is_so)
        .map(|(_, class, icon)| (class, icon))
        .take(3)
        .collect()
}

/// Properties of [`NodePicture`].
#[derive(PartialEq, Properties)]
pub struct NodePictureProps {
    pub face: NodeViewData,
}

/// One node.
#[component]
pub fn NodePicture(props: &NodePictureProps) -> Html {
    let face = &props.face;
    let (r, u) = (face.radius, face.unit);
    let look = match face.look {
        Look::Leader => "leader",
        Look::Candidate => "candidate",
        Look::Follower => "follower",
        Look::Client => "client",
        Look::Server | Look::Store | Look::Relay => "machine",
    };
    let is_voteless = matches!(face.standing, Some(Standing::Learns | Standing::Outside));
    let class = classes!(
        "node",
        look,
        face.condition.word(),
        is_voteless.then_some("voteless"),
        face.is_highlighted.then_some("lit")
    );
    let ring = r + (5.0 * u).min(r * 0.2);
    html! {
        <g {class} data-id={face.id.to_string()} transform={format!("translate({} {})", px(face.at.x), px(face.at.y))}>
            if face.is_selected || face.is_highlighted {
                { outline(face, "glow", ring + 7.0 * u) }
            }
            if face.condition == Condition::Down {
                { cracked_shape(face) }
            } else {
                if face.look == Look::Leader {
                    <circle class="halo" r={px(ring + 3.0 * u)} />
                }
                { outline(face, "body", r) }
                if face.has_timer && face.is_peer() && face.look != Look::Leader {
                    <circle class="arc-track" r={px(ring)} />
                    <circle class="arc" r={px(ring)} pathLength="1" transform="rotate(-90)" data-arc={face.id.to_string()} />
                }
            }
            { node_content(face) }
            <>{ for face.lines.iter().map(|line| caption_line(face, line)) }</>
            if let Some(Label { below, text }) = &face.label {
                <text class="note" y={px(*below)}>{ text }</text>
            }
            { status_icons(face) }
        </g>
    }
}

impl NodeViewData {
    fn is_peer(&self) -> bool {
        matches!(self.look, Look::Leader | Look::Candidate | Look::Follower)
    }
}

/// Renders a circle for a peer (leader, candidate or follower), and a rounded square for any other node.
fn outline(face: &NodeViewData, class: &'static str, r: f64) -> Html {
    let corner = if face.is_peer() { r } else { r * 0.52 };
    html! { <rect {class} x={px(-r)} y={px(-r)} width={px(2.0 * r)} height={px(2.0 * r)} rx={px(corner)} /> }
}

fn cracked_shape(face: &NodeViewData) -> Html {
    let [left, right] = if face.is_peer() { CRACKED_DISC } else { CRACKED_SQUARE };
    html! {
        <g class="body cracked" transform={format!("scale({:.3})", face.radius / 11.4)}>
            <path d={left} transform="translate(-0.8 -0.2)" /><path d={right} transform="translate(0.8 0.2)" />
        </g>
    }
}

fn node_content(face: &NodeViewData) -> Html {
    let (r, u) = (face.radius, face.unit);
    let name = |y: f64| {
        let size = (r * 0.52).max(12.0 * u).min(r * 1.1);
        html! { <text class="node-id" y={px(y + size * 0.36)} font-size={px(size)}>{ face.id.to_string() }</text> }
    };
    let has_caption = !face.lines.is_empty();
    match (face.condition, face.look, face.votes) {
        (Condition::Down, ..) if has_caption => html! {},
        (Condition::Down, ..) => name(0.0),
        (_, Look::Client, _) if has_caption => Icon::Person.svg_at(0.0, 0.0, r * 1.05),
        (_, Look::Leader, _) if r >= LARGE_RADIUS * u => {
            html! { <>{ Icon::Crown.svg_at(0.0, -r * 0.34, r * 0.56) }{ name(r * 0.28) }</> }
        }
        (_, Look::Leader, _) => {
            html! { <>{ name(0.0) }{ mark("is-work", Icon::Crown, (0.0, -r - u), 7.0 * u) }</> }
        }
        (_, _, Some((has, needs))) if r >= LARGE_RADIUS * u && needs <= 5 => {
            let pitch = r * (1.4 / f64::from(needs)).min(0.32);
            let vote = |index: u32| {
                let x = pitch * (f64::from(index) - f64::from(needs - 1) / 2.0);
                html! { <circle class={classes!("vote-dot", (index < has).then_some("has"))} cx={px(x)} cy={px(r * 0.42)} r={px(pitch * 0.34)} /> }
            };
            html! { <>{ name(-r * 0.14) }<g>{ for (0..needs).map(vote) }</g></> }
        }
        _ => name(0.0),
    }
}

fn caption_line(face: &NodeViewData, line: &CaptionLine) -> Html {
    let anchor = match line.anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    html! {
        <text class={classes!("node-words", line.is_title.then_some("title"))} text-anchor={anchor} fill={line.paint.css()}
            x={px(line.at.x - face.at.x)} y={px(line.at.y - face.at.y)} font-size={px(line.size)}>{ &line.text }</text>
    }
}

/// Renders the status icons on three corners, the partition group on the fourth, and the set of voters at the bottom.
fn status_icons(face: &NodeViewData) -> Html {
    let (corner, u) = (face.radius * 0.8, face.unit);
    let size = (face.radius * 0.36).clamp(7.0 * u, 12.0 * u);
    let corners = [(corner, -corner), (-corner, -corner), (corner, corner)];
    let plate = |class, (x, y): (f64, f64), half_width: f64, text: String| {
        html! {
            <g {class} transform={format!("translate({} {})", px(x), px(y))}>
                <rect x={px(-half_width * u)} y={px(-10.0 * u)} width={px(2.0 * half_width * u)} height={px(20.0 * u)} rx={px(6.0 * u)} />
                <text y={px(4.5 * u)}>{ text }</text>
            </g>
        }
    };
    html! {
        <>
            <>{ for face.marks.iter().zip(corners).map(|(&(class, icon), at)| mark(class, icon, at, size)) }</>
            { face.voter_set.map(|half| plate(classes!("plate"), (0.0, face.radius - 4.0 * u), 19.0, half.into())) }
            { face.group.map(|letter| {
                plate(classes!("plate", "group", format!("group-{letter}")), (-corner, corner), 10.0, letter.into())
            }) }
        </>
    }
}

/// Returns an icon on a disc.
pub fn mark(class: &'static str, icon: Icon, (x, y): (f64, f64), radius: f64) -> Html {
    html! {
        <g class={classes!("node-mark", class)} transform={format!("translate({} {})", px(x), px(y))}>
            <circle r={px(radius)} />{ icon.svg_at(0.0, 0.0, radius * 1.25) }
        </g>
    }
}
