//! Positions the numeric labels of message flows so that the labels overlap neither nodes nor each other.

use faultline_sim::{NodeId, tr};

use super::ring::{Point, Rect, Ring, message_path, offset_sideways};
use super::traffic::{Amount, Flow};

/// Candidate positions of a numeric label along a message flow, as fractions of the flow's length. Positions near the
/// sender come first, which keeps the labels of the two directions apart.
const PILL_POSITIONS_ALONG_FLOW: [f64; 9] = [0.26, 0.4, 0.55, 0.7, 0.33, 0.48, 0.62, 0.12, 0.8];
/// The sideways distance between a flow and the label that shows its loss rate.
const LOSS_LABEL_OFFSET: f64 = 21.0;

/// A rounded label that shows a message count or rate on or next to a flow.
#[derive(Clone, Debug, PartialEq)]
pub struct Pill {
    /// The centre of the pill.
    pub at: Point,
    /// Half of the pill's width, at the default text size.
    pub half: f64,
    /// The text, such as `×9` or `120/s`.
    pub words: String,
    /// Whether the number is a loss rate.
    pub losing: bool,
}

impl Pill {
    /// Returns the pill's bounding box at the text scale `unit`.
    pub fn rect(&self, unit: f64) -> Rect {
        pill_rect(self.at, self.half, unit)
    }
}

/// Returns the bounding box of a pill whose half width at the default text size is `half`.
pub(crate) fn pill_rect(at: Point, half: f64, unit: f64) -> Rect {
    let wide = half * unit;
    let high = 9.5 * unit;
    Rect { left: at.x - wide, top: at.y - high, right: at.x + wide, bottom: at.y + high }
}

/// Returns half the width of a pill with this text.
pub(crate) fn pill_half(text: &str) -> f64 {
    match faultline_picture::text_metrics::columns(text) {
        0..=2 => 13.5,
        3 => 17.0,
        4 => 21.0,
        more => more as f64 * 3.8 + 4.0,
    }
}

/// Positions the numeric labels of these flows, omitting any label that does not fit. Loss rates take precedence.
pub fn place_pills(flows: &[Flow], ring: &Ring) -> Vec<Pill> {
    place_pills_with_backlogs(flows, &[], ring)
}

/// Like [`place_pills`], and also labels each receiver's backlog once. An entry is a sender, the receiver and its total.
pub(crate) fn place_pills_with_backlogs(
    flows: &[Flow],
    backlogs: &[(NodeId, NodeId, usize)],
    ring: &Ring,
) -> Vec<Pill> {
    let mut pills: Vec<Pill> = Vec::new();
    let mut place = |way: (Point, Point), words: String, losing: bool, owner: Option<NodeId>| {
        let half = pill_half(&words);
        let sides: &[f64] =
            if losing { &[LOSS_LABEL_OFFSET, 2.0 * LOSS_LABEL_OFFSET] } else { &[0.0] };

        for &side in sides {
            for share in PILL_POSITIONS_ALONG_FLOW {
                let at = offset_sideways(way.0.towards(way.1, share), way, side * ring.unit);
                let pill = Pill { at, half, words: words.clone(), losing };
                let rect = pill.rect(ring.unit);
                let taken = pills.iter().any(|other| other.rect(ring.unit).overlaps(&rect));

                // A backlog seems to belong to the nearest node.
                let is_astray = owner.is_some_and(|owner| {
                    ring.seats.iter().any(|it| at.distance(it.at) < at.distance(ring.at(owner)))
                });
                if ring.is_free(&rect) && !taken && !is_astray {
                    pills.push(pill);
                    return true;
                }
            }
        }
        false
    };

    for flow in flows {
        if let Amount::Rate { lost: lost @ 1.., .. } = flow.amount {
            place(message_path(ring, flow.from, flow.to), tr!("{lost}/s lost"), true, None);
        }
    }

    for flow in flows {
        let words = match flow.amount {
            Amount::Now(count) => format!("×{count}"),
            Amount::Rate { arrived, .. } => format!("{arrived}/s"),
        };
        place(message_path(ring, flow.from, flow.to), words, false, None);
    }

    let mut labelled = Vec::new();
    for &(from, to, count) in backlogs {
        let (sender, receiver) = message_path(ring, from, to);
        if !labelled.contains(&to)
            && place((receiver, sender), tr!("{count} unread"), false, Some(to))
        {
            labelled.push(to);
        }
    }
    pills
}
