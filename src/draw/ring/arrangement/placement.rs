//! Places nodes of a given size on an ellipse, in columns or in rows.

use std::f64::consts::TAU;

use faultline_sim::NodeId;

use super::{
    CaptionPlacement, MAX_PEERS_WITH_ALL_LINKS_DRAWN, RING_ASPECT_RATIO_MAX, RingShape,
    SMALL_CLUSTER_NODES_MAX,
};
use crate::ring::boxes::{self, Rect, Side};
use crate::ring::structure::LayoutStructure;
use crate::ring::{Detail, Point, Ring, Seat};

/// On a stage narrower than this, the clients are at the bottom.
const NARROW_STAGE_WIDTH: f64 = 560.0;

/// The width of the table of logs, at the default text size.
const LOG_TABLE_WIDTH: f64 = 270.0;
const MIN_STAGE_WIDTH_FOR_LOGS: f64 = 880.0;
const SMALL_LOG_ROW_HEIGHT: f64 = 17.0;
const SMALL_LOG_GAP: f64 = 6.0;

fn has_log_table(structure: &LayoutStructure) -> bool {
    structure.has_logs && structure.members.len() <= SMALL_CLUSTER_NODES_MAX
}

/// Returns the height that the logs take below the ring. It is zero if they would need more than a third of the stage.
pub(super) fn log_height_below(
    structure: &LayoutStructure,
    (width, height): (f64, f64),
    unit: f64,
) -> f64 {
    let needed = (SMALL_LOG_GAP + SMALL_LOG_ROW_HEIGHT * structure.members.len() as f64) * unit;
    let is_narrow = width < MIN_STAGE_WIDTH_FOR_LOGS * unit;
    if structure.keeps_logs && has_log_table(structure) && is_narrow && 3.0 * needed <= height {
        needed.max(0.18 * height)
    } else {
        0.0
    }
}

impl Ring {
    fn place_node(&mut self, id: NodeId, at: Point, side: Side) {
        let outside = self.structure.clients.contains(&id);
        let card =
            boxes::caption_area(self.detail, side, at, self.radius_of(id), self.unit, outside);
        self.seats.push(Seat { id, at, outside, card, button: None });
    }

    /// Returns the caption area of a member or a client, relative to the node's centre.
    fn caption_rect(&self, side: Side, is_client: bool) -> Rect {
        let radius = if is_client { self.client_radius() } else { self.radius };
        boxes::caption_area(
            self.detail,
            side,
            Point { x: 0.0, y: 0.0 },
            radius,
            self.unit,
            is_client,
        )
        .rect()
    }

    /// Places peers on an ellipse, or on one ellipse for each side of a partition.
    pub(super) fn place_on_ring(
        &mut self,
        structure: &LayoutStructure,
        placement: CaptionPlacement,
        spacing: RingShape,
    ) {
        let room = self.place_logs(structure);
        let is_free =
            |id: &&NodeId| structure.partition_sides.iter().all(|side| !side.contains(id));
        let clients: Vec<NodeId> = structure.clients.iter().filter(is_free).copied().collect();
        let room = self.place_clients(&clients, room);
        if structure.partition_sides.is_empty() {
            self.place_peers(&structure.members, room, placement, spacing);
        }
        for (side, room) in structure
            .partition_sides
            .iter()
            .zip(self.divide_into_regions(room, &structure.partition_sides))
        {
            self.place_peers(side, room, placement, spacing);
        }
        // Restore the scene's order, which keyboard navigation follows.
        let order: Vec<&NodeId> = structure.members.iter().chain(&structure.clients).collect();
        self.seats.sort_by_key(|seat| order.iter().position(|id| **id == seat.id));
    }

    /// Places the logs at the right of a wide stage or at the bottom of a narrow one, and returns the remaining area.
    fn place_logs(&mut self, structure: &LayoutStructure) -> Rect {
        let (mut room, below) =
            (self.bounds(), log_height_below(structure, (self.width, self.height), self.unit));
        if below > 0.0 {
            room.bottom -= below;
            self.logs =
                Some(Rect { top: room.bottom + SMALL_LOG_GAP * self.unit, ..self.bounds() });
        } else if has_log_table(structure) && self.width >= MIN_STAGE_WIDTH_FOR_LOGS * self.unit {
            room.right -= LOG_TABLE_WIDTH * self.unit;
            self.logs = Some(Rect { left: room.right + 20.0 * self.unit, ..self.bounds() });
        }
        room
    }

    /// Places the clients at the left of a wide stage or at the bottom of a narrow one, and returns the remaining area.
    fn place_clients(&mut self, clients: &[NodeId], room: Rect) -> Rect {
        if clients.is_empty() {
            return room;
        }
        let (count, own) =
            (clients.len() as f64, self.client_radius() + boxes::RIM_SPACE * self.unit);
        let (below, beside) =
            (self.caption_rect(Side::Below, true), self.caption_rect(Side::Right, true));
        if self.width >= NARROW_STAGE_WIDTH * self.unit {
            let half = below.right.max(own) + 4.0 * self.unit;
            // If the logs are on the right, widen the gutter to keep the ring centred.
            let gutter =
                (2.0 * half).max(if room.right < self.width { 220.0 * self.unit } else { 0.0 });
            let (high, reach) = (own + below.bottom.max(own), below.bottom.max(own));
            let pitch = (high + 36.0 * self.unit).min(room.height() / count);
            for (index, &id) in clients.iter().enumerate() {
                let y = room.height() / 2.0 + pitch * (index as f64 - (count - 1.0) / 2.0);
                self.place_node(
                    id,
                    Point { x: gutter / 2.0, y: y - (reach - own) / 2.0 },
                    Side::Below,
                );
            }
            return Rect { left: gutter, ..room };
        }
        let pitch = room.width() / count;
        let (side, card) =
            if own + beside.right < pitch { (Side::Right, beside) } else { (Side::Below, below) };
        let (reach, middle) =
            (card.bottom.max(own), (card.left.min(-own) + card.right.max(own)) / 2.0);
        for (index, &id) in clients.iter().enumerate() {
            let at =
                Point { x: pitch * (index as f64 + 0.5) - middle, y: room.bottom - reach - 0.5 };
            self.place_node(id, at, side);
        }
        Rect { bottom: room.bottom - reach - own - 6.0 * self.unit, ..room }
    }

    fn place_peers(
        &mut self,
        peers: &[NodeId],
        room: Rect,
        placement: CaptionPlacement,
        spacing: RingShape,
    ) {
        let rim = self.radius + boxes::TIMER_ARC_SPACE * self.unit + 2.0;
        let (right, below) =
            (self.caption_rect(Side::Right, false), self.caption_rect(Side::Below, false));
        let is_capped = placement == CaptionPlacement::BesideExceptAtPoles
            && matches!(self.detail, Detail::Words | Detail::Bare);
        let (across, down) = match placement {
            CaptionPlacement::AboveOrBelow => (below.right, below.bottom),
            CaptionPlacement::BesideExceptAtSides => (below.right, right.bottom),
            CaptionPlacement::BesideExceptAtPoles | CaptionPlacement::Beside => {
                (right.right, if is_capped { below.bottom } else { right.bottom })
            }
        };
        let margin = (across.max(rim) + 0.5, down.max(rim) + 0.5);
        self.place_on_ellipse(peers, room, margin, spacing, |dx, dy| {
            let is_shoulder = placement == CaptionPlacement::BesideExceptAtSides && dx.abs() > 0.8;
            let is_stacked = placement == CaptionPlacement::AboveOrBelow
                || is_shoulder
                || is_capped && dx.abs() < 0.1;
            match is_stacked {
                true if dy < -0.1 => Side::Above,
                true => Side::Below,
                false if dx < -0.1 => Side::Left,
                false => Side::Right,
            }
        });
    }

    /// Places nodes on an ellipse inside `room`, at least `margin` from the edges of `room`. Given a node's direction
    /// from the centre, `side` returns the side on which the node's caption goes.
    pub(super) fn place_on_ellipse(
        &mut self,
        members: &[NodeId],
        room: Rect,
        margin: (f64, f64),
        spacing: RingShape,
        side: impl Fn(f64, f64) -> Side,
    ) {
        let middle = Point { x: (room.left + room.right) / 2.0, y: (room.top + room.bottom) / 2.0 };
        let half_height = (room.height() / 2.0 - margin.1).max(0.0);
        let half_width = (room.width() / 2.0 - margin.0).max(0.0);
        let half_width = match spacing {
            RingShape::Round => half_width.min(half_height * RING_ASPECT_RATIO_MAX),
            RingShape::Flat | RingShape::Wide => half_width,
        };
        // Limit the vertical stretch on a tall stage too.
        let half_height = half_height.min(half_width.max(60.0 * self.unit) * 1.5);
        let count = members.len();
        let directions = match (count, spacing) {
            (1, _) => vec![(0.0, 0.0)],
            (2, RingShape::Flat | RingShape::Wide) => vec![(-0.7, 0.0), (0.7, 0.0)],
            (many, _) if spacing == RingShape::Wide || many > MAX_PEERS_WITH_ALL_LINKS_DRAWN => {
                evenly_spaced_directions(half_width, half_height, count)
            }
            (_, _) => (0..count)
                .map(|index| direction_at_turn_fraction(index as f64 / count as f64))
                .collect(),
        };
        // With an odd number of nodes, no node is at the very bottom of the ellipse, so stretch the ring to use the
        // full height.
        let lowest = directions.iter().map(|(_, dy)| *dy).fold(0.0, f64::max);
        let is_stretched = count > 2;
        let stretch = if is_stretched { 2.0 / (1.0 + lowest) } else { 1.0 };
        for (&id, (dx, dy)) in members.iter().zip(directions) {
            let down = (dy + 1.0) * stretch - 1.0;
            let at = Point { x: middle.x + dx * half_width, y: middle.y + down * half_height };
            let side = side(dx, dy);
            self.place_node(id, at, side);
        }
    }

    /// Places each tier in a column, from left to right.
    pub(super) fn place_in_columns(&mut self, columns: &[Vec<NodeId>]) {
        let wide = self.width / columns.len() as f64;
        for (index, column) in columns.iter().enumerate() {
            let high = self.height / column.len() as f64;
            for (row, &id) in column.iter().enumerate() {
                let below = self.caption_overhang();
                let at = Point {
                    x: wide * (index as f64 + 0.5),
                    y: high * (row as f64 + 0.5) - below / 2.0,
                };
                self.place_node(id, at, Side::Below);
            }
        }
    }

    /// Places each tier in a row, from top to bottom.
    pub(super) fn place_in_rows(&mut self, rows: &[Vec<NodeId>]) {
        let high = self.height / rows.len() as f64;
        for (index, row) in rows.iter().enumerate() {
            let wide = self.width / row.len() as f64;
            for (column, &id) in row.iter().enumerate() {
                let below = self.caption_overhang();
                let at = Point {
                    x: wide * (column as f64 + 0.5),
                    y: high * (index as f64 + 0.5) - below / 2.0,
                };
                self.place_node(id, at, Side::Below);
            }
        }
    }

    /// Returns how far a caption extends below a node's rim.
    fn caption_overhang(&self) -> f64 {
        if self.detail == Detail::Dots {
            return 0.0;
        }
        self.caption_rect(Side::Below, false).bottom.max(self.radius) - self.radius
    }
}

/// Returns the unit vector at this fraction of a full turn, clockwise from the top.
fn direction_at_turn_fraction(share: f64) -> (f64, f64) {
    let cosine = |share: f64| libm::cos(TAU * share);
    (cosine(share - 0.25), -cosine(share))
}

/// Returns `count` directions from the ellipse's centre, starting at the top. They divide the ellipse into arcs of
/// equal length.
fn evenly_spaced_directions(half_width: f64, half_height: f64, count: usize) -> Vec<(f64, f64)> {
    const ELLIPSE_SEGMENTS: usize = 240;
    let place = |part: usize| {
        let (dx, dy) = direction_at_turn_fraction(part as f64 / ELLIPSE_SEGMENTS as f64);
        Point { x: dx * half_width, y: dy * half_height }
    };
    let mut gone = vec![0.0; ELLIPSE_SEGMENTS + 1];
    for part in 1..=ELLIPSE_SEGMENTS {
        gone[part] = gone[part - 1] + place(part - 1).distance(place(part));
    }
    let whole = gone[ELLIPSE_SEGMENTS].max(1.0);
    let directions = (0..count).map(|own| {
        let way = whole * own as f64 / count as f64;
        let part = gone.partition_point(|&gone| gone <= way).clamp(1, ELLIPSE_SEGMENTS);
        let (before, after) = (gone[part - 1], gone[part]);
        let share = (way - before) / (after - before).max(0.001);
        direction_at_turn_fraction((part as f64 - 1.0 + share) / ELLIPSE_SEGMENTS as f64)
    });
    directions.collect()
}
