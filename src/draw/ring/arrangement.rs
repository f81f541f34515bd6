//! Searches for the best arrangement of nodes that fits the stage.

use std::f64::consts::TAU;

use faultline_sim::NodeId;
use faultline_sim::view::SceneNode;

use super::boxes::{self, Card, Rect, Side};
use super::structure::LayoutStructure;
use super::{Detail, Point, Ring, RingLink, Seat};

/// The minimum and maximum radius of a node that has a caption, at the default text size.
const RADIUS_RANGE_WITH_CAPTION: (f64, f64) = (17.0, 53.0);
const MIN_RADIUS_WITHOUT_CAPTION: f64 = 12.0;
/// The radius used when no arrangement fits.
const FALLBACK_RADIUS: f64 = 11.0;
/// The minimum gap between the rims of two nodes.
const NODE_GAP: f64 = 22.0;
/// A less preferred arrangement is chosen only if its nodes are larger than those of the preferred arrangement by more
/// than this factor.
const RADIUS_GAIN_TO_SWITCH_ARRANGEMENT: f64 = 1.2;
/// The maximum ratio of the ring's width to its height. The limit does not apply if the stage is so flat that the ring
/// needs the stage's full width.
const RING_ASPECT_RATIO_MAX: f64 = 1.22;

/// On a stage narrower than this, the clients are at the bottom.
const NARROW_STAGE_WIDTH: f64 = 560.0;

/// The width of the table of logs, at the default text size.
const LOG_TABLE_WIDTH: f64 = 270.0;
const MIN_STAGE_WIDTH_FOR_LOGS: f64 = 880.0;
/// With more peers than this, only links that are cut or altered are drawn.
const MAX_PEERS_WITH_ALL_LINKS_DRAWN: usize = 20;
/// Maximum number of nodes in a small cluster. The table of logs is shown only for a small cluster. The layout of a
/// small cluster also avoids any link that crosses a third node.
const SMALL_CLUSTER_NODES_MAX: usize = 9;
const LINKS_PER_ALLOWED_CROSSING: usize = 8;
/// The minimum gap between a link and the rim of a node that it does not connect.
const LINK_CLEARANCE: f64 = 3.0;
/// The preferred minimum distance between the handles of two links.
const HANDLE_GAP: f64 = 30.0;

/// The arrangements of nodes, in order of preference.
#[derive(Clone, Copy, PartialEq)]
enum Arrangement {
    /// All members on an ellipse.
    Ring(CaptionPlacement, RingShape),
    /// One column for each tier, from left to right.
    Columns,
    /// Like `Columns`, with long columns split into several.
    FoldedColumns,
    /// One row for each tier, from top to bottom.
    Rows,
}

/// The placement of the captions on a ring.
#[derive(Clone, Copy, PartialEq)]
enum CaptionPlacement {
    /// Captions are above or below the leftmost and rightmost nodes, and beside all other nodes. The ring can then be
    /// almost as wide as the stage.
    BesideExceptAtSides,
    /// Captions are beside the nodes, on the outside of the ring. One-line captions of the top and bottom nodes go
    /// above and below those nodes instead.
    BesideExceptAtPoles,
    /// All captions are beside their nodes.
    Beside,
    /// All captions are above or below their nodes.
    AboveOrBelow,
}

/// The shape of the ring, and the spacing of the nodes on it.
#[derive(Clone, Copy, PartialEq)]
enum RingShape {
    /// Equal angles, on an ellipse whose aspect ratio is at most [`RING_ASPECT_RATIO_MAX`].
    Round,
    /// Equal arc lengths, on an ellipse as wide as the stage.
    Wide,
    /// Equal angles, on an ellipse as wide as the stage.
    Flat,
}

const RING_ARRANGEMENTS: [Arrangement; 8] = [
    Arrangement::Ring(CaptionPlacement::BesideExceptAtSides, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::BesideExceptAtPoles, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::Beside, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::AboveOrBelow, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::Beside, RingShape::Flat),
    Arrangement::Ring(CaptionPlacement::AboveOrBelow, RingShape::Flat),
    Arrangement::Ring(CaptionPlacement::Beside, RingShape::Wide),
    Arrangement::Ring(CaptionPlacement::AboveOrBelow, RingShape::Wide),
];

/// Returns the arrangement with the most detail and the largest nodes among those that fit.
pub fn best_layout(structure: &LayoutStructure, size: (f64, f64), unit: f64) -> Ring {
    // If there is no space to separate the sides of a partition, each cut link is marked instead.
    let whole = LayoutStructure { partition_sides: Vec::new(), ..structure.clone() };
    let apart = (!structure.partition_sides.is_empty())
        .then(|| fitting_layout(structure, size, unit))
        .flatten();
    let ring = apart.or_else(|| fitting_layout(&whole, size, unit)).unwrap_or_else(|| {
        let style = *candidate_arrangements(structure).last().expect("there are styles");
        layout_with_radius(&whole, style, Detail::Dots, size, unit, FALLBACK_RADIUS * unit)
    });
    Ring { structure: structure.clone(), ..ring.with_links().with_captions_moved() }
}

fn candidate_arrangements(structure: &LayoutStructure) -> &'static [Arrangement] {
    if structure.columns.is_empty() {
        &RING_ARRANGEMENTS
    } else {
        &[Arrangement::Columns, Arrangement::FoldedColumns, Arrangement::Rows]
    }
}

fn fitting_layout(structure: &LayoutStructure, size: (f64, f64), unit: f64) -> Option<Ring> {
    // No link should cross a third node, but a few crossings are acceptable in a large cluster.
    let members = structure.members.len();
    let pairs = members * members.saturating_sub(1) / 2;
    let few =
        if members > SMALL_CLUSTER_NODES_MAX { pairs / LINKS_PER_ALLOWED_CROSSING } else { 0 };
    let mut found = Vec::new();
    for detail in [Detail::Full, Detail::Belief, Detail::Words, Detail::Bare, Detail::Dots] {
        let fitting = candidate_arrangements(structure)
            .iter()
            .map(|&style| largest_layout(structure, style, detail, size, unit));
        found.push(fitting.flatten().collect::<Vec<_>>());
        if let Some(ring) = choose_layout(&found, few) {
            return Some(ring);
        }
    }
    let fewest = found.iter().flatten().map(|(_, over)| *over).min()?;
    choose_layout(&found, fewest)
}

/// Chooses among the layouts with at most `max_crossings` crossings. The highest level of detail wins. Within that
/// level, the first arrangement wins, unless a later arrangement has much larger nodes.
fn choose_layout(found: &[Vec<(Ring, usize)>], max_crossings: usize) -> Option<Ring> {
    found
        .iter()
        .find_map(|styles| {
            let fitting =
                styles.iter().filter(|(_, run)| *run <= max_crossings).map(|(ring, _)| ring);
            fitting.reduce(|best, ring| {
                if ring.radius > best.radius * RADIUS_GAIN_TO_SWITCH_ARRANGEMENT {
                    ring
                } else {
                    best
                }
            })
        })
        .cloned()
}

/// Among the layouts without overlaps, finds the layout in which the fewest links cross a third node. Larger nodes win
/// a tie. Returns the layout and its number of crossings.
fn largest_layout(
    structure: &LayoutStructure,
    style: Arrangement,
    detail: Detail,
    size: (f64, f64),
    unit: f64,
) -> Option<(Ring, usize)> {
    let least = match detail {
        Detail::Full => RADIUS_RANGE_WITH_CAPTION.0 + 20.0,
        Detail::Belief => RADIUS_RANGE_WITH_CAPTION.0 + 4.0,
        Detail::Words | Detail::Bare => RADIUS_RANGE_WITH_CAPTION.0,
        Detail::Dots => MIN_RADIUS_WITHOUT_CAPTION,
    };
    let mut best: Option<(Ring, usize)> = None;
    // Limit the radius according to the stage's size: on a small stage, large nodes would hide the messages between
    // them.
    let mut radius =
        (size.0.min(size.1) / unit * 0.097).clamp(least, RADIUS_RANGE_WITH_CAPTION.1).floor();
    while radius >= least {
        let ring = layout_with_radius(structure, style, detail, size, unit, radius * unit);
        if ring.is_valid() {
            let over = ring.node_crossings();
            if best.as_ref().is_none_or(|(_, fewest)| over < *fewest) {
                best = Some((ring, over));
            }
            if over == 0 {
                break;
            }
        }
        radius -= if radius > 25.0 { 2.0 } else { 1.0 };
    }
    best
}

fn layout_with_radius(
    structure: &LayoutStructure,
    style: Arrangement,
    detail: Detail,
    (width, height): (f64, f64),
    unit: f64,
    radius: f64,
) -> Ring {
    let mut ring = Ring::empty(structure, detail, (width, height), unit, radius);
    match style {
        Arrangement::Columns => ring.place_in_columns(&structure.columns),
        Arrangement::FoldedColumns => ring.place_in_columns(&fold_columns(&structure.columns)),
        Arrangement::Rows => ring.place_in_rows(&structure.columns),
        Arrangement::Ring(placement, spacing) => ring.place_on_ring(structure, placement, spacing),
    }
    ring
}

/// Maximum number of nodes in a folded column.
const NODES_PER_COLUMN_MAX: usize = 3;

/// Splits long columns into several shorter ones.
fn fold_columns(columns: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
    let parts = columns.iter().flat_map(|column| {
        let each = column.len().div_ceil(column.len().div_ceil(NODES_PER_COLUMN_MAX));
        column.chunks(each).map(<[NodeId]>::to_vec)
    });
    parts.collect()
}

/// Returns a thumbnail layout. A system of peers shows only its members, on an ellipse. A system with tiers shows all
/// its nodes, in columns.
pub fn thumbnail_layout(nodes: &[SceneNode], (width, height): (f64, f64)) -> Ring {
    let structure = LayoutStructure::new(nodes);
    let radius = (height / (structure.members.len() as f64 + 6.0)).max(8.0);
    let mut ring = Ring::empty(&structure, Detail::Dots, (width, height), 1.0, radius);
    if structure.columns.is_empty() {
        let margin = radius + 12.0;
        ring.place_on_ellipse(
            &structure.members,
            ring.bounds(),
            (margin, margin),
            RingShape::Round,
            |_, _| Side::Below,
        );
    } else {
        ring.place_in_columns(&structure.columns);
    }
    ring.with_links()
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

/// Returns the distance from a point to a line segment.
fn distance_to_segment(point: Point, (a, b): (Point, Point)) -> f64 {
    let (dx, dy) = (b.x - a.x, b.y - a.y);
    let along = (point.x - a.x) * dx + (point.y - a.y) * dy;
    let share = along / (dx * dx + dy * dy).max(1.0);
    point.distance(a.towards(b, share.clamp(0.0, 1.0)))
}

impl Ring {
    fn empty(
        structure: &LayoutStructure,
        detail: Detail,
        (width, height): (f64, f64),
        unit: f64,
        radius: f64,
    ) -> Ring {
        let (seats, ties, regions, borders, logs, protocol_names) = Default::default();
        let structure = structure.clone();
        Ring {
            width,
            height,
            unit,
            radius,
            detail,
            seats,
            ties,
            regions,
            borders,
            logs,
            protocol_names,
            structure,
        }
    }

    fn bounds(&self) -> Rect {
        Rect { left: 0.0, top: 0.0, right: self.width, bottom: self.height }
    }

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

    /// Places peers on an ellipse, or on one ellipse for each side of a partition. The logs go at the right edge.
    fn place_on_ring(
        &mut self,
        structure: &LayoutStructure,
        placement: CaptionPlacement,
        spacing: RingShape,
    ) {
        let mut room = self.bounds();
        if structure.has_logs
            && structure.members.len() <= SMALL_CLUSTER_NODES_MAX
            && self.width >= MIN_STAGE_WIDTH_FOR_LOGS * self.unit
        {
            room.right -= LOG_TABLE_WIDTH * self.unit;
            self.logs = Some(Rect { left: room.right + 20.0 * self.unit, ..self.bounds() });
        }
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
                (2.0 * half).max(if self.logs.is_some() { 220.0 * self.unit } else { 0.0 });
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
    fn place_on_ellipse(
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
    fn place_in_columns(&mut self, columns: &[Vec<NodeId>]) {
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
    fn place_in_rows(&mut self, rows: &[Vec<NodeId>]) {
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

    /// Returns whether everything is inside the stage and nothing overlaps.
    fn is_valid(&self) -> bool {
        let all: Vec<_> = self.seats.iter().map(|seat| self.boxes(seat)).collect();
        let apart = 2.0 * self.radius + (NODE_GAP * self.unit).max(self.radius);
        all.iter().enumerate().all(|(index, own)| {
            own.iter().all(|rect| self.is_in_allowed_area(rect))
                && all[index + 1..].iter().enumerate().all(|(next, others)| {
                    let other = &self.seats[index + 1 + next];
                    (other.outside || self.seats[index].at.distance(other.at) >= apart)
                        && own.iter().all(|rect| others.iter().all(|other| !rect.overlaps(other)))
                })
        })
    }

    /// Returns whether a box is inside the stage, and clear of the logs and the partition borders.
    fn is_in_allowed_area(&self, rect: &Rect) -> bool {
        rect.is_within(self.width, self.height)
            && self.logs.is_none_or(|logs| !logs.overlaps(rect))
            && self.borders.iter().all(|&(a, b)| !rect.inset(-8.0 * self.unit).is_crossed(a, b))
            && self
                .regions
                .iter()
                .all(|region| rect.bottom <= region.area.bottom || rect.top >= region.label.y)
    }

    /// Returns how many times a link crosses a node that it does not connect.
    fn node_crossings(&self) -> usize {
        let members = &self.structure.members;
        if !self.structure.columns.is_empty() || members.len() > MAX_PEERS_WITH_ALL_LINKS_DRAWN {
            return 0;
        }
        let apart = self.radius + LINK_CLEARANCE * self.unit;
        let over = |a: NodeId, b: NodeId| {
            if self.are_in_different_regions(a, b) {
                return 0;
            }
            let line = (self.at(a), self.at(b));
            let others = members.iter().filter(|&&id| id != a && id != b);
            others.filter(|&&id| distance_to_segment(self.at(id), line) < apart).count()
        };
        let pairs = members.iter().enumerate();
        pairs
            .map(|(index, &a)| members[index + 1..].iter().map(|&b| over(a, b)).sum::<usize>())
            .sum()
    }

    /// Moves each caption to the side of its node where the fewest links cross the caption.
    fn with_captions_moved(mut self) -> Ring {
        if !self.structure.columns.is_empty() || self.detail == Detail::Dots {
            return self;
        }
        // Skip the clients, whose captions stay aligned with each other.
        for index in 0..self.structure.members.len() {
            let mut least = self.caption_crossings(&self.seats[index].card);
            for side in [Side::Above, Side::Below, Side::Right, Side::Left] {
                if least == 0 {
                    break;
                }
                let old = self.seats[index];
                let radius = self.radius_of(old.id);
                let card =
                    boxes::caption_area(self.detail, side, old.at, radius, self.unit, old.outside);
                let crossings = self.caption_crossings(&card);
                if crossings >= least {
                    continue;
                }
                self.seats[index] = Seat { card, ..old };
                if self.is_valid() {
                    least = crossings;
                } else {
                    self.seats[index] = old;
                }
            }
        }
        self
    }

    /// Returns a weighted count of the links that cross a caption in this area.
    fn caption_crossings(&self, card: &Card) -> usize {
        let rect = card.rect();
        let crossed = |a: NodeId, b: NodeId| {
            !self.are_in_different_regions(a, b) && rect.is_crossed(self.at(a), self.at(b))
        };
        let ties = self.ties.iter().filter(|tie| crossed(tie.a, tie.b)).count();
        let LayoutStructure { clients, members, .. } = &self.structure;
        let asks = clients.iter().flat_map(|&a| members.iter().map(move |&b| (a, b)));
        // Client links count half, because they carry less traffic.
        2 * ties + asks.filter(|&(a, b)| crossed(a, b)).count()
    }

    fn with_links(mut self) -> Ring {
        let structure = self.structure.clone();
        if structure.columns.is_empty() && structure.members.len() <= MAX_PEERS_WITH_ALL_LINKS_DRAWN
        {
            self.link_all_pairs(&structure.members);
        }
        for pair in structure.columns.windows(2) {
            for &a in &pair[0] {
                for &b in &pair[1] {
                    if !structure.declared_callees.iter().any(|(caller, _)| *caller == a) {
                        self.add_link(a, b);
                    }
                }
            }
        }
        for (caller, called) in &structure.declared_callees {
            called.iter().for_each(|&called| self.add_link(*caller, called));
        }
        self
    }

    /// Returns a copy of the layout that has the links of `client`, and no links of other clients. A ring with the
    /// links of all clients would be unreadable. A layout in columns is unchanged.
    pub fn reaching(&self, client: Option<NodeId>) -> Ring {
        let mut ring = self.clone();
        let LayoutStructure { clients, members, columns, .. } = &self.structure;
        if columns.is_empty() {
            // Client links are at the end of the list.
            while ring.ties.pop_if(|tie| clients.contains(&tie.a)).is_some() {}
            if let Some(client) = client.filter(|client| clients.contains(client)) {
                members.iter().for_each(|&member| ring.add_link(client, member));
            }
        }
        ring
    }

    fn link_all_pairs(&mut self, members: &[NodeId]) {
        for (index, &a) in members.iter().enumerate() {
            for &b in &members[index + 1..] {
                self.add_link(a, b);
            }
        }
    }

    fn add_link(&mut self, a: NodeId, b: NodeId) {
        let handle = self.handle_position(a, b);
        self.ties.push(RingLink { a, b, handle });
    }

    /// Returns the first candidate point on the link that is far enough from all nodes and existing handles. If there
    /// is no such point, returns the candidate with the most clearance.
    fn handle_position(&self, a: NodeId, b: NodeId) -> Point {
        let (from, to) = (self.at(a), self.at(b));
        let room = |point: Point| {
            let handles = self.ties.iter().map(|tie| tie.handle.distance(point));
            let nodes = self.seats.iter().map(|seat| seat.at.distance(point) - self.radius);
            handles.chain(nodes).fold(f64::MAX, f64::min)
        };
        let shares = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.27, 0.73];
        let mut best = from.towards(to, shares[0]);
        for point in shares.map(|share| from.towards(to, share)) {
            if room(point) >= HANDLE_GAP * self.unit {
                return point;
            }
            if room(point) > room(best) {
                best = point;
            }
        }
        best
    }
}
