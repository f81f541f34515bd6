//! Places the row of verbs beside the selection.

use faultline_picture::{Rect, xywh};

/// The space between the row and the selection, in pixels.
const GAP: f64 = 10.0;

/// Returns the place of a row of this size within a stage. It is next to the selected `thing`, and covers as little of
/// the `others` as it can.
pub fn place_row((width, height): (f64, f64), thing: Rect, others: &[Rect], stage: Rect) -> Rect {
    let centre = thing.centre();
    let lefts = [centre.x - width / 2.0, thing.left, thing.right - width];
    let tops = [thing.bottom + GAP, thing.top - GAP - height];
    let across = lefts.into_iter().flat_map(|left| tops.map(|top| (left, top)));
    let beside =
        [thing.right + GAP, thing.left - GAP - width].map(|left| (left, centre.y - height / 2.0));

    let places = across.chain(beside).map(|(left, top)| {
        let left = left.min(stage.right - width).max(stage.left);
        xywh(left, top.min(stage.bottom - height).max(stage.top), width, height)
    });
    let cost =
        |row: &Rect| (overlap(row, &thing), others.iter().map(|it| overlap(row, it)).sum::<u64>());
    places.min_by_key(cost).expect("there are several places")
}

fn overlap(a: &Rect, b: &Rect) -> u64 {
    let width = a.right.min(b.right) - a.left.max(b.left);
    let height = a.bottom.min(b.bottom) - a.top.max(b.top);
    (width.max(0.0) * height.max(0.0)) as u64
}
