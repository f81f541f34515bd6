//! The appearance of one node in the ring.

use faultline_kit::Lab;
use faultline_play::explain::names::words::SceneExt;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, Scene};

use crate::caption::term_label;
use crate::{
    CaptionLine, Detail, LABEL_FONT_SIZE, Label, NodeCard, Rect, Ring, Seat, caption_with_names,
    label_of_node,
};
use faultline_picture::text_metrics;

/// Minimum radius at which the crown or the votes fit next to a node's name, at the default text size.
const MIN_RADIUS_FOR_INNER_ICONS: f64 = 21.0;
const VOTES_SHOWN_MAX: u32 = 5;
/// The distance from a node's rim to the baseline of a label that is right below it.
const LABEL_OFFSET: f64 = 16.0;
/// The same at the stage's lower edge, where the label is above the node and its crown.
const LABEL_OFFSET_ABOVE: f64 = 12.0;

/// The symbols and texts of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct Disc {
    /// The symbol or name inside the node.
    pub content: Content,
    /// Whether an arc around the node shows the time left on its next timer.
    pub has_timer_arc: bool,
    /// The caption next to the node.
    pub caption_lines: Vec<CaptionLine>,
    /// The node's term, request or abnormal state, in the layout without captions.
    pub label: Option<Label>,
}

/// The inside of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// Nothing, because the node is down and its caption names it.
    Empty,
    /// The node's id.
    Name,
    /// A person, for a client whose caption names it.
    Person,
    /// A crown above the id.
    Crown,
    /// The id, and a crown on the rim of a node that is too small for both.
    CrownOnRim,
    /// The id above a dot for each vote.
    Votes {
        /// Number of votes received.
        has: u32,
        /// Number of votes needed.
        needs: u32,
    },
}

impl Disc {
    /// Describes a node in its seat. Its label avoids the `taken` areas, and is added to them.
    pub fn new(
        lab: &Lab,
        scene: &Scene,
        ring: &Ring,
        node: &SceneNode,
        seat: &Seat,
        taken: &mut Vec<Rect>,
    ) -> Disc {
        let caption_lines = caption_with_names(lab, scene, ring, node, seat);
        let label =
            if ring.detail == Detail::Dots { label(scene, ring, node, seat, taken) } else { None };
        let has_timer_arc = !node.timers.is_empty()
            && node.condition == Condition::Up
            && matches!(node.view.look, Look::Candidate | Look::Follower);

        let content = content(ring, node, !caption_lines.is_empty());
        Disc { content, has_timer_arc, caption_lines, label }
    }
}

fn content(ring: &Ring, node: &SceneNode, has_caption: bool) -> Content {
    let is_large = ring.radius_of(node.id) >= MIN_RADIUS_FOR_INNER_ICONS * ring.unit;
    let votes = node.caption.as_ref().and_then(|it| it.progress);
    match (node.condition, node.view.look, votes) {
        (Condition::Down, ..) if has_caption => Content::Empty,
        (Condition::Down, ..) => Content::Name,
        (_, Look::Client, _) if has_caption => Content::Person,
        (_, Look::Leader, _) if is_large => Content::Crown,
        (_, Look::Leader, _) => Content::CrownOnRim,
        (_, _, Some((has, needs))) if is_large && needs <= VOTES_SHOWN_MAX => {
            Content::Votes { has, needs }
        }
        _ => Content::Name,
    }
}

fn label(
    scene: &Scene,
    ring: &Ring,
    node: &SceneNode,
    seat: &Seat,
    taken: &mut Vec<Rect>,
) -> Option<Label> {
    if let Some(label) = fixed_label(ring, node) {
        return Some(label);
    }

    // A suspicion has its icon, and a label for it would cover the messages.
    let card = NodeCard::new(scene, node);
    let impairment = card.states.get(usize::from(!scene.suspected_by(node.id).is_empty()));
    let trouble = if node.condition == Condition::Up { impairment? } else { &card.role };
    label_of_node(ring, seat, trouble, taken)
}

/// Returns the areas of the labels that messages must not cover.
pub(crate) fn fixed_label_areas(scene: &Scene, ring: &Ring) -> Vec<Rect> {
    let area = |node: &SceneNode| {
        let Label { below, text } = fixed_label(ring, node)?;
        let size = LABEL_FONT_SIZE * ring.unit;
        let centre = ring.at(node.id).moved(0.0, below - size / 3.0);
        Some(Rect::from_centre_size(centre, text_metrics::width(&text, size, false), size))
    };
    scene.nodes.iter().filter_map(area).collect()
}

/// Returns a label that is never left out, and so does not look for a free place.
fn fixed_label(ring: &Ring, node: &SceneNode) -> Option<Label> {
    if ring.detail != Detail::Dots {
        return None;
    }

    let text = term_label(node).or_else(|| request_label(ring, node))?;
    let radius = ring.radius_of(node.id);
    let below = radius + LABEL_OFFSET * ring.unit;
    let bottom = ring.at(node.id).y + below + LABEL_FONT_SIZE * ring.unit / 3.0;

    let above = -radius - LABEL_OFFSET_ABOVE * ring.unit;
    Some(Label { below: if bottom <= ring.height { below } else { above }, text })
}

/// Returns the state of a client on one side of a partition, which shows whether that side can serve it.
fn request_label(ring: &Ring, node: &SceneNode) -> Option<String> {
    let has_side = ring.regions.iter().any(|region| region.nodes.contains(&node.id));
    let caption = node.caption.as_ref()?;
    (has_side && node.view.look == Look::Client).then(|| caption.short.clone())
}
