//! Keeps a picture's click targets large enough for a finger (WCAG 2.5.8), and finds the link that a click means.

use faultline_sim::NodeId;
use faultline_sim::stage::ClickAction;

use crate::mark::Target;
use crate::{DrawnLink, Point, Rect, point_along};

/// Lines that are this close to each other are equally near to a click, in pixels.
const SAME_DISTANCE: f64 = 1.0;

/// Returns the link whose line is nearest to a point. Where lines cross or coincide, the one whose middle is nearest wins.
pub fn nearest_link(lines: &[DrawnLink], at: Point) -> Option<(NodeId, NodeId)> {
    let distance = |(_, path): &DrawnLink| {
        let distances = path.array_windows().map(|[a, b]| at.distance_to_segment((*a, *b)));
        distances.fold(f64::INFINITY, f64::min)
    };
    let least = lines.iter().map(distance).fold(f64::MAX, f64::min);

    let to_middle = |(_, path): &&DrawnLink| point_along(path, 0.5).0.distance(at);
    let nearest = lines.iter().filter(|it| distance(it) <= least + SAME_DISTANCE);
    nearest.min_by(|a, b| to_middle(a).total_cmp(&to_middle(b))).map(|(ends, _)| *ends)
}

/// Minimum width and height of a click target on screen, in CSS pixels. WCAG requires 24; the extra pixel allows for
/// rounded positions.
const MIN_TARGET_SIZE: f64 = 25.0;

/// Enlarges the click targets that would be too small when the picture is shown at `zoom`.
///
/// The targets of messages are placed on top of all others. A message gets no target if that target would cover so much
/// of another target that the uncovered part is too small to click.
pub(crate) fn enlarge_click_targets(targets: Vec<Target>, zoom: f64) -> Vec<Target> {
    let side = MIN_TARGET_SIZE / zoom;
    let enlarge = |mut target: Target| {
        // Do not enlarge a target that contains smaller areas. Their positions in `within` are relative to the target's
        // corner, and enlarging the target would move that corner.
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
        .partition(|target| matches!(target.action, ClickAction::Message(_)));

    let mut uncovered: Vec<Rect> = kept.iter().map(|target| target.area).collect();
    for message in messages {
        let remaining =
            uncovered.iter().map(|area| largest_uncovered_part(*area, message.area, side));
        if let Some(remaining) = remaining.collect::<Option<Vec<Rect>>>() {
            uncovered = remaining;
            uncovered.push(message.area);
            kept.push(message);
        }
    }
    kept
}

/// Returns the largest part of `area` that `cover` does not overlap. Returns `None` if every such part is less than
/// `side` wide or high.
fn largest_uncovered_part(area: Rect, cover: Rect, side: f64) -> Option<Rect> {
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

    fn square_target(action: ClickAction, x: f64, side: f64) -> Target {
        Target::new(
            Key("part", 0),
            Rect::around(Point { x, y: 100.0 }, side / 2.0),
            &action,
            String::new(),
        )
    }

    fn message_target(id: u64, x: f64) -> Target {
        square_target(ClickAction::Message(MsgId(id)), x, 24.0)
    }

    #[test]
    fn small_click_target_is_enlarged_when_zoomed_out() {
        let area = enlarge_click_targets(vec![message_target(1, 100.0)], 0.5)[0].area;
        assert_eq!(area, Rect::around(Point { x: 100.0, y: 100.0 }, MIN_TARGET_SIZE));
    }

    #[test]
    fn message_click_target_may_overlap_a_node_but_not_another_message() {
        let node = square_target(ClickAction::Node(NodeId::server(1)), 100.0, 60.0);
        let targets = vec![
            message_target(1, 130.0),
            message_target(2, 140.0),
            message_target(3, 170.0),
            node.clone(),
        ];

        let kept: Vec<ClickAction> =
            enlarge_click_targets(targets, 1.0).into_iter().map(|target| target.action).collect();
        assert_eq!(
            kept,
            [node.action, ClickAction::Message(MsgId(1)), ClickAction::Message(MsgId(3))]
        );
    }
}
