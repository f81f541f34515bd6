//! The numbers on flows: where they stand, so that they lie neither on nodes nor on each other.

use super::ring::{Point, Rect, Ring, aside, way};
use super::traffic::{Amount, Flow};

/// Where along its way the number of a flow may stand: first near the sender, so that the numbers of both
/// directions do not meet.
const PLACES: [f64; 9] = [0.26, 0.4, 0.55, 0.7, 0.33, 0.48, 0.62, 0.12, 0.8];
/// How far beside a flow stands how much of it gets lost.
const BESIDE: f64 = 21.0;

/// What stands on a flow or beside it.
#[derive(Clone, Debug, PartialEq)]
pub struct Pill {
    pub at: Point,
    /// Half its width.
    pub half: f64,
    pub words: String,
    /// Whether it tells what gets lost.
    pub losing: bool,
}

impl Pill {
    /// The room that it takes.
    pub fn rect(&self, unit: f64) -> Rect {
        pill_at(self.at, self.half, unit)
    }
}

/// The room of what is drawn so wide, at the usual text size.
pub fn pill_at(at: Point, half: f64, unit: f64) -> Rect {
    let (wide, high) = (half * unit, 9.5 * unit);
    Rect { left: at.x - wide, top: at.y - high, right: at.x + wide, bottom: at.y + high }
}

/// Half the width of what a message or a flow is drawn as, which depends on what stands on it.
pub fn pill_half(letters: &str) -> f64 {
    match letters.chars().count() {
        0..=2 => 13.5,
        3 => 17.0,
        4 => 21.0,
        more => more as f64 * 3.8 + 4.0,
    }
}

/// The numbers of these flows, as far as there is room for them. What gets lost goes before what arrives.
pub fn pills(flows: &[Flow], ring: &Ring) -> Vec<Pill> {
    let mut pills: Vec<Pill> = Vec::new();
    let mut place = |flow: &Flow, words: String, losing: bool| {
        let way = way(ring, flow.from, flow.to);
        let half = pill_half(&words);
        let sides: &[f64] = if losing { &[BESIDE, 2.0 * BESIDE] } else { &[0.0] };
        for &side in sides {
            for share in PLACES {
                let at = aside(way.0.towards(way.1, share), way, side * ring.unit);
                let pill = Pill { at, half, words: words.clone(), losing };
                let rect = pill.rect(ring.unit);
                let taken = pills.iter().any(|other| other.rect(ring.unit).meets(&rect));
                if ring.is_free(&rect) && !taken {
                    return pills.push(pill);
                }
            }
        }
    };
    for flow in flows {
        if let Amount::Rate { lost: lost @ 1.., .. } = flow.amount {
            place(flow, format!("{lost}/s lost"), true);
        }
    }
    for flow in flows {
        let words = match flow.amount {
            Amount::Now(count) => format!("×{count}"),
            Amount::Rate { arrived, .. } => format!("{arrived}/s"),
        };
        place(flow, words, false);
    }
    pills
}
