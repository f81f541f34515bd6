//! Keeps a picture's click targets large enough for a finger (WCAG 2.5.8).

use faultline_sim::stage::ClickAction;

use super::mark::Target;
use crate::Rect;

/// Minimum side of a target on screen, in CSS pixels. The standard asks for 24, and positions are rounded.
const SIDE_MIN: f64 = 25.0;

/// Enlarges the small targets of a picture that is shown at `zoom`.
///
/// Messages come last, so they cover other targets. A message gets no target while it would leave too little of another.
pub fn make_touchable(targets: Vec<Target>, zoom: f64) -> Vec<Target> {
    let side = SIDE_MIN / zoom;
    let enlarge = |mut target: Target| {
        // The areas in `within` are relative to the target's corner.
        if target.within.is_empty() {
            let area = target.area;
            target.area = Rect::from_centre_size(
                area.centre(),
                area.width().max(side),
                area.height().max(side),
            );
        }
        target
    };
    let (messages, mut kept): (Vec<Target>, Vec<Target>) = targets
        .into_iter()
        .map(enlarge)
        .partition(|target| matches!(target.touch, ClickAction::Message(_)));
    let mut uncovered: Vec<Rect> = kept.iter().map(|target| target.area).collect();
    for message in messages {
        let remaining = uncovered.iter().map(|area| largest_remainder(*area, message.area, side));
        if let Some(remaining) = remaining.collect::<Option<Vec<Rect>>>() {
            uncovered = remaining;
            uncovered.push(message.area);
            kept.push(message);
        }
    }
    kept
}

/// Returns the largest part of `area` that `cover` leaves free, unless all parts are narrower than `side`.
fn largest_remainder(area: Rect, cover: Rect, side: f64) -> Option<Rect> {
    if !area.overlaps(&cover) {
        return Some(area);
    }
    let parts = [
        Rect { right: cover.left, ..area },
        Rect { left: cover.right, ..area },
        Rect { bottom: cover.top, ..area },
        Rect { top: cover.bottom, ..area },
    ];
    let size = |part: &Rect| part.width() * part.height();
    let is_large = |part: &Rect| part.width().min(part.height()) >= side - 0.01;
    parts.into_iter().filter(is_large).max_by(|a, b| size(a).total_cmp(&size(b)))
}

#[cfg(test)]
mod tests {
    use faultline_sim::stage::Key;
    use faultline_sim::{MsgId, NodeId};

    use super::*;
    use crate::Point;

    fn target(action: ClickAction, x: f64, side: f64) -> Target {
        Target::new(
            Key("part", 0),
            Rect::around(Point { x, y: 100.0 }, side / 2.0),
            &action,
            String::new(),
        )
    }

    fn message(id: u64, x: f64) -> Target {
        target(ClickAction::Message(MsgId(id)), x, 24.0)
    }

    #[test]
    fn a_small_target_grows_as_the_picture_is_zoomed_out() {
        let area = make_touchable(vec![message(1, 100.0)], 0.5)[0].area;
        assert_eq!(area, Rect::around(Point { x: 100.0, y: 100.0 }, SIDE_MIN));
    }

    #[test]
    fn a_message_may_cover_the_edge_of_a_node_but_not_another_message() {
        let node = target(ClickAction::Node(NodeId::server(1)), 100.0, 60.0);
        let targets = vec![message(1, 130.0), message(2, 140.0), message(3, 170.0), node.clone()];
        let kept: Vec<ClickAction> =
            make_touchable(targets, 1.0).into_iter().map(|target| target.touch).collect();
        assert_eq!(
            kept,
            [node.touch, ClickAction::Message(MsgId(1)), ClickAction::Message(MsgId(3))]
        );
    }
}
