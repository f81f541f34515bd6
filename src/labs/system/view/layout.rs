//! Arranges the parts of a design in columns. The result depends only on the design's text.

use crate::protocol::language::Design;

/// A slot in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    /// The part with this index.
    Part(usize),
    /// Space reserved for the arrow of a call that passes through the column. Holds the index of the call.
    Lane(usize),
}

/// Returns the columns. The index of a part's column is the length of the longest path from users to that part. Within
/// a column, slots are sorted by the mean position of their callers, and then by their order in the text.
pub fn layout_columns(design: &Design) -> Vec<Vec<Slot>> {
    let depths: Vec<usize> = (0..design.parts.len()).map(|part| design.depth(part)).collect();
    let mut columns: Vec<Vec<Slot>> = Vec::new();

    for column in 0..=depths.iter().copied().max().unwrap_or(0) {
        let previous = columns.last().map_or(&[][..], Vec::as_slice);
        let origin = |call: usize| {
            let is_origin = |slot: &Slot| {
                [Slot::Lane(call), Slot::Part(design.calls[call].from)].contains(slot)
            };
            previous.iter().position(is_origin).unwrap_or(0) as f64
        };

        let calls = || design.calls.iter().enumerate();
        let part = |part: usize| {
            let origins: Vec<f64> = calls()
                .filter(|(_, call)| call.to == part)
                .map(|(index, _)| origin(index))
                .collect();
            let mean = if origins.is_empty() {
                f64::MAX
            } else {
                origins.iter().sum::<f64>() / origins.len() as f64
            };
            (mean, Slot::Part(part))
        };

        let parts = (0..depths.len()).filter(|part| depths[*part] == column).map(part);
        let lanes =
            calls().filter(|(_, call)| depths[call.from] < column && column < depths[call.to]);
        let mut slots: Vec<(f64, Slot)> =
            parts.chain(lanes.map(|(index, _)| (origin(index), Slot::Lane(index)))).collect();
        slots.sort_by(|a, b| a.0.total_cmp(&b.0));
        columns.push(slots.into_iter().map(|(_, slot)| slot).collect());
    }
    columns
}
