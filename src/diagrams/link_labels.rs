//! Labels on links whose settings differ from the default.

use faultline_sim::view::SceneLink;
use faultline_sim::{NodeId, Scene};

use super::ring::{Point, Rect, Ring, line, offset_sideways};
use super::traffic::place_label;
use faultline_play::explain::names::words::link_differences;

/// A positioned label on a link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkNote {
    /// The sender and the receiver of the link.
    pub between: (NodeId, NodeId),
    /// The middle of the text's baseline.
    pub at: Point,
    /// The settings that differ from the default.
    pub text: String,
    /// The label's bounding box.
    pub rect: Rect,
}

/// Candidate positions of a label along its link, as fractions of the link's length, best first.
const LABEL_POSITIONS_ALONG_LINK: [f64; 7] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73];

/// Candidate sideways offsets, for a link that is too short for its label.
const LABEL_SIDEWAYS_OFFSETS: [f64; 5] = [0.0, 28.0, -28.0, 56.0, -56.0];

/// Returns a label for each link with non-default settings. If both directions have the same settings, they share one
/// label. A label that does not fit is omitted: the link is still dotted, and its accessible name includes the
/// settings.
pub fn link_notes(scene: &Scene, ring: &Ring) -> Vec<LinkNote> {
    let mut notes: Vec<LinkNote> = Vec::new();
    let mut taken: Vec<Rect> = Vec::new();

    for link in scene.links.iter().filter(|link| link.settings.is_some()) {
        let back = scene.links.iter().find(|back| (back.from, back.to) == (link.to, link.from));
        let own = settings_text(scene, link);
        let other = back.and_then(|back| settings_text(scene, back));
        let Some(text) = own.clone() else { continue };

        let text = if own != other {
            format!("{}→{} {text}", link.from, link.to)
        } else if link.from > link.to {
            // Both directions have the same settings, so only one of them gets a label.
            continue;
        } else {
            text
        };

        let (from, to) = line(ring, link.from.min(link.to), link.from.max(link.to));
        let place = |(side, share): (f64, f64)| {
            let at = offset_sideways(from.towards(to, share), (from, to), side * ring.unit);
            let (label, rect) = place_label(ring, at, text.clone(), &taken)?;
            Some((Point { x: at.x, y: at.y + label.below }, rect))
        };

        if let Some((at, rect)) = LABEL_SIDEWAYS_OFFSETS
            .into_iter()
            .flat_map(|side| LABEL_POSITIONS_ALONG_LINK.map(|share| (side, share)))
            .find_map(place)
        {
            taken.push(rect);
            notes.push(LinkNote { between: (link.from, link.to), at, text, rect });
        }
    }
    notes
}

fn settings_text(scene: &Scene, link: &SceneLink) -> Option<String> {
    Some(link_differences(link.settings.as_ref()?, &scene.default_link))
}
