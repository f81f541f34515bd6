//! A node on the stage: its shape, its name, its timer and its caption.

use yew::prelude::{Html, Properties, classes, component, html};

use faultline_diagrams::disc::{Content, Disc};
use faultline_diagrams::{CaptionLine, Label, Point, shows_suspicion};
use faultline_picture::Anchor;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, NodeId, Scene, Span, Standing};

use crate::number::px;
use crate::widgets::{CRACKED_DISC_PATHS, Icon};

/// The two halves of a cracked square, in the scale of [`CRACKED_DISC_PATHS`].
const CRACKED_SQUARE: [&str; 2] = [
    "M2.9 -10.6L-1.9 -2.2L2.1 1.8L-2.9 10.6H-5a5.6 5.6 0 0 1-5.6-5.6V-5a5.6 5.6 0 0 1 5.6-5.6z",
    "M2.9 -10.6L-1.9 -2.2L2.1 1.8L-2.9 10.6H5a5.6 5.6 0 0 0 5.6-5.6V-5a5.6 5.6 0 0 0-5.6-5.6z",
];

/// A node's view data. The node re-renders only when this changes.
#[derive(Clone, PartialEq)]
pub struct NodeViewData {
    pub id: NodeId,
    pub position: Point,
    pub radius: f64,
    pub text_scale: f64,
    pub look: Look,
    pub condition: Condition,
    pub standing: Option<Standing>,
    /// The node's membership label. During a membership change, `old`, `new` or `both` names the configurations in
    /// which the node votes. `out` means that the node is not a member.
    pub voter_set: Option<&'static str>,
    pub disc: Disc,
    /// The status icons on the node's rim, each with its CSS class.
    pub status_icons: Vec<(&'static str, Icon)>,
    pub is_selected: bool,
    pub is_highlighted: bool,
    /// The letter of the node's partition group, if shown.
    pub partition_letter: Option<char>,
    /// The node's accessible name.
    pub accessible_name: String,
}

/// Returns up to three status icons for a node's rim, the most important first.
pub fn status_icons_for(scene: &Scene, node: &SceneNode) -> Vec<(&'static str, Icon)> {
    let all = [
        (node.condition == Condition::Paused, "is-fault", Icon::Pause),
        (node.caption.as_ref().is_some_and(|it| it.is_trouble), "is-fault", Icon::Cross),
        (node.ails, "is-fault", Icon::Bolt),
        (shows_suspicion(scene, node), "is-seen", Icon::Eye),
        (node.slow > Span::ZERO || node.slow_disk > Span::ZERO, "is-doubt", Icon::Snail),
        (node.skew_ppm != 0, "is-doubt", Icon::Clock),
    ];

    all.into_iter()
        .filter(|(applies, ..)| *applies)
        .map(|(_, class, icon)| (class, icon))
        .take(3)
        .collect()
}

/// Properties of [`NodePicture`].
#[derive(PartialEq, Properties)]
pub struct NodePictureProps {
    pub view: NodeViewData,
}

/// One node.
#[component]
pub fn NodePicture(props: &NodePictureProps) -> Html {
    let view = &props.view;
    let r = view.radius;
    let u = view.text_scale;
    let look = match view.look {
        Look::Leader => "leader",
        Look::Candidate => "candidate",
        Look::Follower => "follower",
        Look::Client => "client",
        Look::Server | Look::Store | Look::Relay => "machine",
    };

    let is_voteless = matches!(view.standing, Some(Standing::Learns | Standing::Outside));
    let class = classes!(
        "node",
        look,
        view.condition.word(),
        is_voteless.then_some("voteless"),
        view.is_highlighted.then_some("lit")
    );

    let ring = r + (5.0 * u).min(r * 0.2);
    html! {
        <g
            {class}
            data-id={view.id.to_string()}
            transform={format!("translate({} {})", px(view.position.x), px(view.position.y))}
        >
            if view.is_selected || view.is_highlighted {
                { render_outline(view, "glow", ring + 7.0 * u) }
            }
            if view.condition == Condition::Down {
                { cracked_shape(view) }
            } else {
                if view.look == Look::Leader {
                    <circle class="halo" r={px(ring + 3.0 * u)} />
                }
                { render_outline(view, "body", r) }
                if view.disc.has_timer_arc {
                    <circle class="arc-track" r={px(ring)} />
                    <circle
                        class="arc"
                        r={px(ring)}
                        pathLength="1"
                        transform="rotate(-90)"
                        data-arc={view.id.to_string()}
                    />
                }
            }
            { node_content(view) }
            <>{ for view.disc.caption_lines.iter().map(|line| caption_line(view, line)) }</>
            if let Some(Label { below, text }) = &view.disc.label {
                <text class="note" y={px(*below)}>{ text }</text>
            }
            { status_icons(view) }
        </g>
    }
}

impl NodeViewData {
    fn is_peer(&self) -> bool {
        matches!(self.look, Look::Leader | Look::Candidate | Look::Follower)
    }
}

/// Renders a circle for a peer (leader, candidate or follower), and a rounded square for any other node.
fn render_outline(view: &NodeViewData, class: &'static str, r: f64) -> Html {
    let corner = if view.is_peer() { r } else { r * 0.52 };
    html! { <rect {class} x={px(-r)} y={px(-r)} width={px(2.0 * r)} height={px(2.0 * r)} rx={px(corner)} /> }
}

fn cracked_shape(view: &NodeViewData) -> Html {
    let [left, right] = if view.is_peer() { CRACKED_DISC_PATHS } else { CRACKED_SQUARE };
    html! {
        <g class="body cracked" transform={format!("scale({:.3})", view.radius / 11.4)}>
            <path d={left} transform="translate(-0.8 -0.2)" /><path d={right} transform="translate(0.8 0.2)" />
        </g>
    }
}

fn node_content(view: &NodeViewData) -> Html {
    let r = view.radius;
    let u = view.text_scale;
    let name = |y: f64| {
        let size = (r * 0.52).max(12.0 * u).min(r * 1.1);
        html! { <text class="node-id" y={px(y + size * 0.36)} font-size={px(size)}>{ view.id.to_string() }</text> }
    };

    match view.disc.content {
        Content::Empty => html! {},
        Content::Name => name(0.0),
        Content::Person => Icon::Person.svg_at(0.0, 0.0, r * 1.05),
        Content::Crown => {
            html! { <>{ Icon::Crown.svg_at(0.0, -r * 0.34, r * 0.56) }{ name(r * 0.28) }</> }
        }
        Content::CrownOnRim => {
            html! { <>{ name(0.0) }{ icon_badge("is-work", Icon::Crown, (0.0, -r - u), 7.0 * u) }</> }
        }
        Content::Votes { has, needs } => {
            let pitch = r * (1.4 / f64::from(needs)).min(0.32);
            let vote = |index: u32| {
                let x = pitch * (f64::from(index) - f64::from(needs - 1) / 2.0);
                html! {
                    <circle
                        class={classes!("vote-dot", (index < has).then_some("has"))}
                        cx={px(x)}
                        cy={px(r * 0.42)}
                        r={px(pitch * 0.34)}
                    />
                }
            };
            html! { <>{ name(-r * 0.14) }<g>{ for (0..needs).map(vote) }</g></> }
        }
    }
}

fn caption_line(view: &NodeViewData, line: &CaptionLine) -> Html {
    let anchor = match line.anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    html! {
        <text
            class={classes!("node-words", line.is_title.then_some("title"))}
            text-anchor={anchor}
            fill={line.paint.css()}
            x={px(line.at.x - view.position.x)}
            y={px(line.at.y - view.position.y)}
            font-size={px(line.size)}
        >{ &line.text }
        </text>
    }
}

/// Renders the status icons on three corners, the partition group on the fourth, and the set of voters at the bottom.
fn status_icons(view: &NodeViewData) -> Html {
    let corner = view.radius * 0.8;
    let u = view.text_scale;
    let size = (view.radius * 0.36).clamp(7.0 * u, 12.0 * u);
    let corners = [(corner, -corner), (-corner, -corner), (corner, corner)];
    let plate = |class, (x, y): (f64, f64), half_width: f64, text: String| {
        html! {
            <g {class} transform={format!("translate({} {})", px(x), px(y))}>
                <rect
                    x={px(-half_width * u)}
                    y={px(-10.0 * u)}
                    width={px(2.0 * half_width * u)}
                    height={px(20.0 * u)}
                    rx={px(6.0 * u)}
                />
                <text y={px(4.5 * u)}>{ text }</text>
            </g>
        }
    };

    html! {
        <>
            <>
                {
                    for view.status_icons.iter()
                        .zip(corners)
                        .map(|(&(class, icon), at)| icon_badge(class, icon, at, size))
                }
            </>
            { view.voter_set.map(|half| plate(classes!("plate"), (0.0, view.radius - 4.0 * u), 19.0, half.into())) }
            { view.partition_letter.map(|letter| {
                plate(classes!("plate", "group", format!("group-{letter}")), (-corner, corner), 10.0, letter.into())
            }) }
        </>
    }
}

/// Returns an icon on a disc.
pub fn icon_badge(class: &'static str, icon: Icon, (x, y): (f64, f64), radius: f64) -> Html {
    html! {
        <g class={classes!("node-mark", class)} transform={format!("translate({} {})", px(x), px(y))}>
            <circle r={px(radius)} />{ icon.svg_at(0.0, 0.0, radius * 1.25) }
        </g>
    }
}
