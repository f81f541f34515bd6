//! Positions a graph's groups of nodes.

use faultline_sim::stage::{Graph, GraphSlot};

use super::cards::GroupSize;
use super::{GraphSheet, PositionedSlot};
use crate::Rect;
use crate::fluid::{Measured, Painter};
use crate::style::Style;

/// A line of slots perpendicular to the flow: a column, or a row in a vertical graph.
struct Rank<'a> {
    slots: Vec<(&'a GraphSlot, GroupSize)>,
    /// Extent of the rank in the direction of the flow.
    depth: f64,
    /// Total extent of the rank's slots across the flow, without gaps.
    breadth: f64,
}

/// The scale below which a picture is never drawn.
const SCALE_MIN: f64 = 0.52;

/// Maximum factor by which a group of replicas grows to use spare height.
const GROUP_STRETCH_MAX: f64 = 1.5;

/// Returns a size as its extents along and across the flow.
fn flow_extents(size: GroupSize, is_vertical: bool) -> (f64, f64) {
    if is_vertical { (size.height, size.width) } else { (size.width, size.height) }
}

impl<'a> Style<'a> {
    /// Lays out a graph for `draw`. Also returns how much more width and height the graph can use.
    pub(crate) fn measure_graph(
        self,
        graph: &'a Graph,
        draw: fn(&mut GraphSheet<'_, '_>),
    ) -> (Measured<'a>, (f64, f64)) {
        let smallest = Style { scale: SCALE_MIN, ..self };
        let is_vertical = self.is_upright
            || smallest.flow_length(&smallest.graph_ranks(graph, false), false) > self.width;
        let ranks = self.graph_ranks(graph, is_vertical);
        let length = self.flow_length(&ranks, is_vertical);
        let gaps = ranks.len() as f64 - 1.0;
        let breadth = ranks
            .iter()
            .map(|rank| rank.breadth + self.slot_gap() * (rank.slots.len() as f64 - 1.0))
            .fold(0.0, f64::max);

        let (least_size, ideal_width, slack) = if is_vertical {
            ((breadth, length), breadth, (self.width, gaps * self.scaled(50.0)))
        } else {
            // Labels may be placed above and below the cards.
            (
                (length, breadth),
                length + gaps * self.scaled(4.0),
                (gaps * self.scaled(340.0), self.scaled(520.0)),
            )
        };

        let paint: Painter<'a> = Box::new(move |canvas, room| {
            let area = Rect::from_centre_size(
                room.centre(),
                room.width().min(ideal_width + slack.0),
                room.height().min(least_size.1 + slack.1),
            );
            let spare = if is_vertical { 1.0 } else { 0.94 * area.height() / breadth };
            let placed =
                &self.place_ranks(&ranks, area, is_vertical, spare.clamp(1.0, GROUP_STRETCH_MAX));
            draw(&mut GraphSheet { canvas, graph, placed, is_vertical, paths: Vec::new() });
        });

        (Measured { least_size, ideal_width, paint }, slack)
    }

    fn slot_gap(self) -> f64 {
        self.scaled(16.0)
    }

    /// Returns the minimum length of the graph in the direction of the flow.
    fn flow_length(self, ranks: &[Rank<'_>], is_vertical: bool) -> f64 {
        let gap = self.scaled(if is_vertical { 54.0 } else { 50.0 }).max(28.0);
        ranks.iter().map(|rank| rank.depth + gap).sum::<f64>() - gap
    }

    /// Returns the ranks of a graph. In a vertical graph, a row that is too wide is split into several.
    fn graph_ranks(self, graph: &'a Graph, is_vertical: bool) -> Vec<Rank<'a>> {
        let mut ranks: Vec<Rank<'a>> = Vec::new();

        for column in &graph.columns {
            for (index, slot) in column.iter().enumerate() {
                let size = self.slot_size(slot, is_vertical, column.len());
                let (depth, breadth) = flow_extents(size, is_vertical);
                let has_room = |rank: &&mut Rank<'_>| {
                    index > 0
                        && (!is_vertical
                            || rank.breadth + breadth + self.slot_gap() * rank.slots.len() as f64
                                <= self.width)
                };

                match ranks.last_mut().filter(has_room) {
                    Some(rank) => {
                        rank.slots.push((slot, size));
                        rank.depth = rank.depth.max(depth);
                        rank.breadth += breadth;
                    }
                    None => ranks.push(Rank { slots: vec![(slot, size)], depth, breadth }),
                }
            }
        }
        ranks
    }

    /// Spreads the ranks over an area, and centres each rank perpendicular to the flow. The slots become up to `stretch`
    /// times as tall.
    fn place_ranks(
        self,
        ranks: &[Rank<'a>],
        area: Rect,
        is_vertical: bool,
        stretch: f64,
    ) -> Vec<PositionedSlot<'a>> {
        let (length, breadth) =
            if is_vertical { (area.height(), area.width()) } else { (area.width(), area.height()) };
        let rank_gap = (length - ranks.iter().map(|rank| rank.depth).sum::<f64>())
            / (ranks.len() as f64 - 1.0).max(1.0);
        let mut placed = Vec::new();

        let mut along = 0.0;
        for rank in ranks {
            let gaps = rank.slots.len() as f64 - 1.0;
            let slots = rank.slots.iter().map(|&(slot, size)| match slot {
                GraphSlot::Group(group) if !group.is_crowd => (slot, size.stretched(stretch)),
                _ => (slot, size),
            });
            let spare =
                breadth - slots.clone().map(|it| flow_extents(it.1, is_vertical).1).sum::<f64>();

            // Leave half a gap at each end, unless the slots would then be too close.
            let gap = (spare / (gaps + 1.0)).max(self.slot_gap()).min(self.scaled(170.0));
            let mut across = (spare - gap * gaps) / 2.0;
            for (slot, size) in slots {
                let (depth, extent) = flow_extents(size, is_vertical);
                let depth = if matches!(slot, GraphSlot::Lane(_)) { rank.depth } else { depth };
                let start = along + (rank.depth - depth) / 2.0;
                let area = if is_vertical {
                    Rect::from_origin_size(area.left + across, area.top + start, extent, depth)
                } else {
                    Rect::from_origin_size(area.left + start, area.top + across, depth, extent)
                };
                placed.push(PositionedSlot { slot, area, size });
                across += extent + gap;
            }

            along += rank.depth + rank_gap;
        }
        placed
    }
}
