//! Places nodes of a given size on an ellipse, in columns or in rows.

use std::f64::consts::TAU;

use faultline_sim::NodeId;

use super::{
    CROWDED_RATIOS_MAX, CaptionPlacement, MAX_PEERS_WITH_ALL_LINKS_DRAWN, ROUND_RATIOS_MAX,
    RingShape, SMALL_CLUSTER_NODES_MAX,
};
use crate::ring::boxes::{self, Rect, Side};
use crate::ring::regions::{are_sides_stacked, wall_share};
use crate::ring::structure::LayoutStructure;
use crate::ring::{Detail, Point, Ring, Seat};

/// On a stage narrower than this, the clients are at the bottom.
const NARROW_STAGE_WIDTH: f64 = 560.0;

/// The space beside and above the clients, without and with a wall that ends there.
const CLIENT_GAPS: (f64, f64) = (4.0, 6.0);
const WALL_GAPS: (f64, f64) = (10.0, 10.0);

/// From this width on, every stage has the logs beside the ring. They take a share of it, within limits.
const WIDE_STAGE_WIDTH: f64 = 880.0;
const LOG_SHARE: f64 = 0.42;
const LOG_WIDTH_RANGE: (f64, f64) = (290.0, 590.0);
/// From this width on, a flat stage that keeps its logs has them beside the ring too.
const COMPACT_STAGE_WIDTH: f64 = 600.0;

/// The heights of logs below the ring: the gap above them, their heading, and the least and the usual row.
const LOG_GAP: f64 = 6.0;
const LOG_HEADING_HEIGHT: f64 = 36.0;
const LOG_ROW_HEIGHTS: (f64, f64) = (16.0, 23.0);

/// Returns the area of the logs, if the nodes have logs and there is room for them.
pub(super) fn log_area(
    structure: &LayoutStructure,
    (width, height): (f64, f64),
    unit: f64,
) -> Option<Rect> {
    let is_wide = width >= WIDE_STAGE_WIDTH * unit;
    let rows = structure.members.len();
    if !structure.has_logs || rows > SMALL_CLUSTER_NODES_MAX || !(is_wide || structure.keeps_logs) {
        return None;
    }

    let stage = Rect { left: 0.0, top: 0.0, right: width, bottom: height };
    if is_wide || width >= COMPACT_STAGE_WIDTH * unit && height < 0.8 * width {
        let taken = (LOG_SHARE * width).clamp(LOG_WIDTH_RANGE.0 * unit, LOG_WIDTH_RANGE.1 * unit);
        return Some(Rect { left: width - taken + 12.0 * unit, ..stage });
    }

    let least = (LOG_HEADING_HEIGHT + LOG_ROW_HEIGHTS.0 * rows as f64) * unit;
    let usual = (LOG_HEADING_HEIGHT + LOG_ROW_HEIGHTS.1 * (rows + 1) as f64) * unit;
    let taken = usual.max(0.3 * height).min(0.4 * height);
    (taken >= least).then_some(Rect { top: height - taken, ..stage })
}

/// Returns whether the clients of an unsplit ring are below it, and not at its left.
pub(super) fn has_clients_below(structure: &LayoutStructure, size: (f64, f64), unit: f64) -> bool {
    log_area(structure, size, unit).map_or(size.0 < NARROW_STAGE_WIDTH * unit, |it| it.top > 0.0)
}

impl Ring {
    fn place_node(&mut self, id: NodeId, at: Point, side: Side) {
        let outside = self.structure.clients.contains(&id);
        let card =
            boxes::caption_area(self.detail, side, at, self.radius_of(id), self.unit, outside);
        self.seats.push(Seat { id, at, outside, card });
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
        self.restore_order(structure);
    }

    /// Places peers on an ellipse, and at most two clients in the corners below it.
    pub(super) fn place_between_clients(&mut self, structure: &LayoutStructure, shape: RingShape) {
        let room = self.place_logs(structure);
        let own = self.client_radius() + boxes::RIM_SPACE * self.unit;
        let caption = self.caption_rect(Side::Below, true);
        let margin = caption.right.max(own) + 0.5;
        let y = room.bottom - caption.bottom.max(own) - 0.5;
        for (&id, x) in structure.clients.iter().zip([margin, room.right - margin]) {
            self.place_node(id, Point { x, y }, Side::Below);
        }

        // The lowest nodes are nearer to the middle than the widest ones, so they need only half a client's width.
        let inset = margin + 2.0 * self.unit;
        let room = Rect { left: inset, right: room.right - inset, ..room };
        self.place_peers(&structure.members, room, CaptionPlacement::AboveOrBelow, shape);
        self.restore_order(structure);
    }

    /// Restores the scene's order, which keyboard navigation follows.
    fn restore_order(&mut self, structure: &LayoutStructure) {
        let order: Vec<&NodeId> = structure.members.iter().chain(&structure.clients).collect();
        self.seats.sort_by_key(|seat| order.iter().position(|id| **id == seat.id));
    }

    /// Places the logs, and returns the remaining area.
    fn place_logs(&mut self, structure: &LayoutStructure) -> Rect {
        self.logs = log_area(structure, (self.width, self.height), self.unit);
        match self.logs {
            Some(logs) if logs.left > 0.0 => {
                Rect { right: logs.left - 12.0 * self.unit, ..self.bounds() }
            }
            Some(logs) => Rect { bottom: logs.top - LOG_GAP * self.unit, ..self.bounds() },
            None => self.bounds(),
        }
    }

    /// Places the clients at the left of a wide stage or at the bottom of a narrow one, and returns the remaining area.
    /// During a partition, they are beyond the end of the wall instead, because they belong to no side.
    fn place_clients(&mut self, clients: &[NodeId], room: Rect) -> Rect {
        if clients.is_empty() {
            return room;
        }

        let count = clients.len() as f64;
        let own = self.client_radius() + boxes::RIM_SPACE * self.unit;
        let below = self.caption_rect(Side::Below, true);
        let beside = self.caption_rect(Side::Right, true);
        let wall = wall_share(&self.structure.partition_sides);
        let gaps = if wall.is_some() { WALL_GAPS } else { CLIENT_GAPS };
        let is_at_left = match wall {
            Some(_) => are_sides_stacked(room),
            None => room.width() >= NARROW_STAGE_WIDTH * self.unit || room.right < self.width,
        };

        if is_at_left {
            let gutter = 2.0 * (below.right.max(own) + gaps.0 * self.unit);
            let high = own + below.bottom.max(own);
            let reach = below.bottom.max(own);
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

        // Two clients stand together, with their captions outwards, so that neither seems to be on a side.
        let half_width = own + 1.0 + beside.right.max(own);
        if let (Some(share), &[first, second]) = (wall, clients)
            && 2.0 * half_width + 1.0 < room.width()
        {
            let x = (share * room.width()).clamp(half_width + 0.5, room.width() - half_width - 0.5);
            let y = room.bottom - beside.bottom.max(own) - 0.5;
            self.place_node(first, Point { x: x - own - 1.0, y }, Side::Left);
            self.place_node(second, Point { x: x + own + 1.0, y }, Side::Right);
            return Rect { bottom: y - own - gaps.1 * self.unit, ..room };
        }

        let mut pitch = room.width() / count;
        if wall.is_some() {
            pitch = pitch.min(own + beside.right + 12.0 * self.unit);
        }

        let left = wall.map_or(0.0, |share| share * room.width() - pitch * count / 2.0);
        let left = left.min(room.width() - pitch * count).max(0.0);
        let (side, card) =
            if own + beside.right < pitch { (Side::Right, beside) } else { (Side::Below, below) };
        let reach = card.bottom.max(own);

        let middle = (card.left.min(-own) + card.right.max(own)) / 2.0;
        for (index, &id) in clients.iter().enumerate() {
            let at = Point {
                x: left + pitch * (index as f64 + 0.5) - middle,
                y: room.bottom - reach - 0.5,
            };
            self.place_node(id, at, side);
        }

        Rect { bottom: room.bottom - reach - own - gaps.1 * self.unit, ..room }
    }

    fn place_peers(
        &mut self,
        peers: &[NodeId],
        room: Rect,
        placement: CaptionPlacement,
        spacing: RingShape,
    ) {
        let rim = self.radius + boxes::TIMER_ARC_SPACE * self.unit + 2.0;
        let right = self.caption_rect(Side::Right, false);
        let below = self.caption_rect(Side::Below, false);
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
            if is_stacked {
                if dy < -0.1 { Side::Above } else { Side::Below }
            } else if dx < -0.1 {
                Side::Left
            } else {
                Side::Right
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

        // Limit the vertical stretch on a tall stage.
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

        let has_room =
            self.structure.partition_sides.is_empty() && count <= SMALL_CLUSTER_NODES_MAX;
        let (wide, tall) = if has_room { ROUND_RATIOS_MAX } else { CROWDED_RATIOS_MAX };
        let (half_width, half_height) = match spacing {
            RingShape::Round => (
                half_width.min(half_height * stretch * wide),
                half_height.min(half_width.max(60.0 * self.unit) * tall / stretch),
            ),
            RingShape::Flat | RingShape::Wide => (half_width, half_height),
        };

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
        let before = gone[part - 1];
        let after = gone[part];
        let share = (way - before) / (after - before).max(0.001);
        direction_at_turn_fraction((part as f64 - 1.0 + share) / ELLIPSE_SEGMENTS as f64)
    });
    directions.collect()
}
