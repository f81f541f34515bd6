//! What is written on links that are not as usual.

use faultline_sim::view::SceneLink;
use faultline_sim::{NodeId, Scene};

use super::ring::{Point, Rect, Ring, aside, line};
use super::traffic::free_label;
use faultline_play::words::link_differences;

/// Words on a link, and where they stand.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkNote {
    pub between: (NodeId, NodeId),
    pub at: Point,
    pub text: String,
    /// The room that they take up.
    pub rect: Rect,
}

/// How far along a link its words may stand, the best places first.
const SHARES: [f64; 7] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73];

/// How far beside a link they may stand, if it is too short for them.
const SIDES: [f64; 5] = [0.0, 28.0, -28.0, 56.0, -56.0];

/// The settings of every link that has its own: once for both directions, or for each. What there is no
/// room for is left out: the link's line is dotted, and its name has it all.
pub fn link_notes(scene: &Scene, ring: &Ring) -> Vec<LinkNote> {
    let mut notes: Vec<LinkNote> = Vec::new();
    let mut taken: Vec<Rect> = Vec::new();
    for link in scene.links.iter().filter(|link| link.settings.is_some()) {
        let back = scene.links.iter().find(|back| (back.from, back.to) == (link.to, link.from));
        let (own, other) = (words(scene, link), back.and_then(|back| words(scene, back)));
        let Some(text) = own.clone() else { continue };
        let text = match own == other {
            // The other direction says the same.
            true if link.from > link.to => continue,
            true => text,
            false => format!("{}→{} {text}", link.from, link.to),
        };
        let (from, to) = line(ring, link.from.min(link.to), link.from.max(link.to));
        let place = |(side, share): (f64, f64)| {
            let at = aside(from.towards(to, share), (from, to), side * ring.unit);
            let (label, rect) = free_label(ring, at, text.clone(), &taken)?;
            Some((Point { x: at.x, y: at.y + label.below }, rect))
        };
        if let Some((at, rect)) =
            SIDES.into_iter().flat_map(|side| SHARES.map(|share| (side, share))).find_map(place)
        {
            taken.push(rect);
            notes.push(LinkNote { between: (link.from, link.to), at, text, rect });
        }
    }
    notes
}

fn words(scene: &Scene, link: &SceneLink) -> Option<String> {
    Some(link_differences(link.settings.as_ref()?, &scene.default_link))
}
