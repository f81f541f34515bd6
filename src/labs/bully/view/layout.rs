//! Places the members from left to right, or on a phone from the bottom up: by the side of a partition, and then by id.

use faultline_kit::scene::{keep_places, partition_groups};
use faultline_picture::{Point, Rect, Sheet, bezier_points, xywh};
use faultline_sim::{NodeId, SharedSort};

use super::Facts;

/// The members' area in the wide, compact and upright layouts.
const MEMBERS: [Rect; 3] = [
    xywh(8.0, 170.0, 1_360.0, 230.0),
    xywh(6.0, 98.0, 628.0, 134.0),
    xywh(76.0, 48.0, 200.0, 358.0),
];
const MEMBERS_WITH_JOB: [Rect; 3] = [
    xywh(8.0, 156.0, 1_360.0, 210.0),
    xywh(6.0, 86.0, 628.0, 126.0),
    xywh(44.0, 68.0, 168.0, 370.0),
];

/// The space above the discs, for the name of a member's side of a partition.
const HEADROOM: f64 = 22.0;

pub struct Layout {
    pub members: Rect,
    pub count: usize,
    /// Each member with its side of a partition, in the order of their places.
    pub order: Vec<(NodeId, Option<char>)>,
    is_upright: bool,
    /// The radius of the highest member's disc.
    radius: f64,
    /// The heights of the longest arcs on the leaders' side and on the election's side.
    arc_heights: (f64, f64),
}

impl Layout {
    pub fn new(sheet: &Sheet, facts: &Facts) -> Layout {
        let (areas, radius, arc_heights) = match facts.job {
            None => (
                MEMBERS,
                sheet.pick(70.0, 35.0, 25.0),
                sheet.pick((100.0, 92.0), (50.0, 56.0), (56.0, 60.0)),
            ),
            Some(_) => (
                MEMBERS_WITH_JOB,
                sheet.pick(60.0, 31.0, 23.0),
                sheet.pick((72.0, 44.0), (36.0, 24.0), (26.0, 20.0)),
            ),
        };

        let members = areas[sheet.pick(0, 1, 2)];
        let count = facts.members.len();
        let pitch = members.width().max(members.height()) / count as f64;
        Layout {
            order: order(sheet, facts),
            members,
            count,
            is_upright: sheet.is_upright(),
            radius: (pitch * 0.44).min(radius),
            arc_heights,
        }
    }

    /// Returns the area of a member's disc and caption.
    pub fn cell(&self, id: NodeId) -> Rect {
        let rank = 1 + self.order.iter().position(|it| it.0 == id).unwrap_or_default();
        if self.is_upright {
            self.members.cell(self.count - rank, (1, self.count), 0.0)
        } else {
            self.members.cell(rank - 1, (self.count, 1), 0.0)
        }
    }

    /// Returns the centre and the radius of a member's disc, which grows with its id.
    pub fn disc(&self, id: NodeId) -> (Point, f64) {
        let centre = if self.is_upright {
            self.cell(id).at(0.0, 0.5).moved(self.radius + 8.0, 0.0)
        } else {
            self.cell(id).at(0.5, 0.0).moved(0.0, self.radius + HEADROOM)
        };
        (
            centre,
            (self.radius * (0.55 + 0.45 * f64::from(id.number()) / self.count as f64)).max(16.0),
        )
    }

    /// Returns the area of a member's caption.
    pub fn caption(&self, id: NodeId) -> Rect {
        let cell = self.cell(id);
        let disc = 2.0 * self.radius + 12.0;
        if self.is_upright {
            Rect { left: cell.left + disc, ..cell }
        } else {
            Rect { top: cell.top + disc + HEADROOM - 8.0, ..cell }
        }
    }

    /// Returns the point at which election messages and clients reach a member.
    pub fn port(&self, id: NodeId) -> Point {
        if self.is_upright { self.cell(id).at(1.0, 0.5) } else { self.cell(id).at(0.5, 1.0) }
    }

    /// Returns the arc for every message but ELECTION.
    pub fn leader_arc(&self, from: NodeId, to: NodeId) -> Vec<Point> {
        let (x, y) = if self.is_upright { (0.0, 0.5) } else { (0.5, 0.0) };
        let ends = [from, to].map(|id| self.cell(id).at(x, y));
        self.arc(ends, -self.arc_heights.0)
    }

    /// Returns the arc for ELECTION.
    pub fn election_arc(&self, from: NodeId, to: NodeId) -> Vec<Point> {
        self.arc([from, to].map(|id| self.across(self.port(id), 3.0)), self.arc_heights.1)
    }

    /// Moves a point at a right angle to the line of members.
    pub fn across(&self, at: Point, by: f64) -> Point {
        if self.is_upright { at.moved(by, 0.0) } else { at.moved(0.0, by) }
    }

    fn arc(&self, [start, end]: [Point; 2], height: f64) -> Vec<Point> {
        let share = start.distance(end) / self.members.width().max(self.members.height());
        let control = |along| self.across(start.towards(end, along), height * (0.45 + share));
        bezier_points([start, control(0.12), control(0.88), end], 28)
    }
}

/// Returns each member with its side of a partition, in the order of their places.
fn order(sheet: &Sheet, facts: &Facts) -> Vec<(NodeId, Option<char>)> {
    let groups = partition_groups(sheet.scene());
    let side = |id: &NodeId| groups.iter().find(|it| it.0 == *id).map(|it| it.1);
    let mut members: Vec<NodeId> = facts.members.iter().map(|it| it.id).collect();
    members.shared_sort_by_key(side);

    let sides = members.chunk_by(|a, b| side(a) == side(b)).map(<[NodeId]>::to_vec).collect();
    let highest_last = |sides: &mut [Vec<NodeId>]| {
        sides.shared_sort_by_key(|side| side.iter().max().copied());
    };
    let placed = keep_places(sheet.scene(), sides, &highest_last).concat();
    placed.into_iter().map(|id| (id, side(&id))).collect()
}
