//! The sides of a partition, each drawn as a separate region.

use faultline_kit::scene::{SceneExt, connected_groups, keep_places};
use faultline_sim::{NodeId, Scene, SharedSort, tr};

use super::{Point, Rect, Ring, message_path};
use faultline_picture::{crossing_share, text_metrics};

/// Maximum number of regions. If a partition has more sides than this, no regions are drawn and each cut link is marked
/// instead.
const PARTITION_SIDES_MAX: usize = 3;

/// The margin on each side of the border between two regions, at the default text size.
const BORDER_MARGIN: f64 = 14.0;
/// The largest share of a wall that gives way to the requests of clients.
const WALL_SHORTENING_MAX: f64 = 0.5;
const LABEL_HEIGHT: f64 = 22.0;
const LABEL_FONT_SIZE_MAX: f64 = 16.0;

/// One side of a partition.
#[derive(Clone, Debug, PartialEq)]
pub struct Region {
    /// The area that contains the side's nodes.
    pub area: Rect,
    /// The members and clients on this side.
    pub nodes: Vec<NodeId>,
    /// The label, which gives the side's size: "2 of 5 nodes".
    pub text: String,
    /// The middle of the label's baseline.
    pub label: Point,
}

/// Returns the groups of members that are cut off from each other. Returns an empty list if there is only
/// one group, or if there are too many groups to draw. A client belongs to a group only if no other
/// group can serve it.
pub(super) fn partition_sides(
    scene: &Scene,
    members: &[NodeId],
    clients: &[NodeId],
) -> Vec<Vec<NodeId>> {
    let sides = connected_groups(scene, members);
    if !(2..=PARTITION_SIDES_MAX).contains(&sides.len()) {
        return Vec::new();
    }

    let smallest_first = |sides: &mut [Vec<NodeId>]| {
        sides.shared_sort_by_key(|side| (side.len(), side.iter().min().copied()));
    };
    let mut sides = keep_places(scene, sides, &smallest_first);

    for &client in clients {
        let can_answer = |id: &NodeId| !scene.is_cut(client, *id) && !scene.is_cut(*id, client);
        let can_serve =
            |side: &&mut Vec<NodeId>| side.iter().any(|id| members.contains(id) && can_answer(id));
        if let [side] = &mut sides.iter_mut().filter(can_serve).collect::<Vec<_>>()[..] {
            side.push(client);
        }
    }
    sides
}

/// Returns whether the sides are above each other in this area, instead of side by side.
pub(super) fn are_sides_stacked(room: Rect) -> bool {
    room.height() > 1.4 * room.width()
}

/// Returns the share of the space that lies before the first wall, or `None` without a partition.
pub(super) fn wall_share(sides: &[Vec<NodeId>]) -> Option<f64> {
    Some(weight(sides.first()?) / sides.iter().map(|side| weight(side)).sum::<f64>())
}

/// A side with one or two nodes needs only one column or row, so it gets the minimum share of the space.
fn weight(side: &[NodeId]) -> f64 {
    if side.len() <= 2 { 1.0 } else { (side.len() as f64).sqrt() }
}

/// Returns the size of a side, and names the split if `width` allows it.
fn region_label(members: usize, total: usize, width: f64) -> String {
    let long = tr!("Network split: {members} of {total} nodes");
    if text_metrics::width(&long, LABEL_FONT_SIZE_MAX, true) <= width {
        long
    } else {
        tr!("{members} of {total} nodes")
    }
}

impl Ring {
    /// Divides the space among the sides, adds the borders, and returns the area for each side's nodes.
    pub(super) fn divide_into_regions(&mut self, room: Rect, sides: &[Vec<NodeId>]) -> Vec<Rect> {
        let is_stacked = are_sides_stacked(room);
        let total: f64 = sides.iter().map(|side| weight(side)).sum();
        let mut done = 0.0;
        for side in sides {
            let from = done / total;
            let to = (done + weight(side)) / total;
            done += weight(side);

            let x = |share| room.left + room.width() * share;
            let y = |share| room.top + room.height() * share;
            let (whole, margin) = if is_stacked {
                (Rect { top: y(from), bottom: y(to), ..room }, (0.0, BORDER_MARGIN * self.unit))
            } else {
                (Rect { left: x(from), right: x(to), ..room }, (BORDER_MARGIN * self.unit, 0.0))
            };

            if from > 0.0 {
                let (x, y) =
                    if is_stacked { (whole.right, whole.top) } else { (whole.left, whole.bottom) };
                self.borders.push((Point { x: whole.left, y: whole.top }, Point { x, y }));
            }

            let left = whole.left + margin.0;
            let right = whole.right - margin.0;
            let bottom = whole.bottom - margin.1;
            let area = Rect {
                left,
                right,
                top: whole.top + margin.1,
                bottom: bottom - LABEL_HEIGHT * self.unit,
            };

            let members = side.iter().filter(|id| self.structure.members.contains(id)).count();
            let text =
                region_label(members, self.structure.members.len(), area.width() / self.unit);
            let label = Point { x: (left + right) / 2.0, y: bottom - 4.0 * self.unit };
            self.regions.push(Region { area, nodes: side.clone(), text, label });
        }

        self.regions.iter().map(|region| region.area).collect()
    }

    /// Ends each wall before the paths of the clients that belong to no side, whose requests would seem to cross it.
    pub(super) fn with_walls_shortened(mut self) -> Ring {
        let has_no_side = |id: &&NodeId| self.regions.iter().all(|it| !it.nodes.contains(id));
        let clients = self.structure.clients.iter().filter(has_no_side);
        let paths: Vec<(Point, Point)> = clients
            .flat_map(|client| self.structure.members.iter().map(move |member| (*client, *member)))
            .map(|(client, member)| message_path(&self, client, member))
            .collect();

        let margin = BORDER_MARGIN * self.unit;
        for (start, end) in &mut self.borders {
            // The clients are below an upright wall, and to the left of a level one.
            let (near, far) = if start.x == end.x { (end, *start) } else { (start, *end) };
            let crossings = paths.iter().filter_map(|path| crossing_share((*near, far), *path));
            if let Some(share) = crossings.reduce(f64::max) {
                let share = share + margin / near.distance(far);
                *near = near.towards(far, share.min(WALL_SHORTENING_MAX));
            }
        }
        self
    }

    /// Returns whether two nodes are in different regions.
    pub fn are_in_different_regions(&self, a: NodeId, b: NodeId) -> bool {
        let region = |id| self.regions.iter().position(|region| region.nodes.contains(&id));
        region(a).zip(region(b)).is_some_and(|(a, b)| a != b)
    }

    /// Returns how far a message travels along a cut link, as a fraction of its path. The message stops just before the
    /// partition's border, or at the mark of the cut if it crosses no border.
    pub fn path_fraction_at_cut(&self, from: NodeId, to: NodeId) -> f64 {
        let (a, b) = message_path(self, from, to);
        let crossings =
            self.borders.iter().filter(|_| self.are_in_different_regions(from, to)).map(
                |(start, end)| {
                    let (gap, whole) = if start.x == end.x {
                        (start.x - a.x, b.x - a.x)
                    } else {
                        (start.y - a.y, b.y - a.y)
                    };
                    (gap - 26.0 * self.unit * whole.signum()) / whole
                },
            );

        crossings
            .filter(|share| (-0.5..1.0).contains(share))
            .reduce(f64::min)
            .map_or_else(|| self.clear_fraction(from, to), |share| share.max(0.05))
    }

    /// Returns the place nearest to the middle of a link that no other link or node touches, as a fraction of the link.
    /// On a client's link, the place is near the client, because the middle lies among the links between servers.
    fn clear_fraction(&self, from: NodeId, to: NodeId) -> f64 {
        let is_server =
            |id| !self.structure.columns.is_empty() || !self.structure.clients.contains(&id);
        if (is_server(to), to) < (is_server(from), from) {
            return 1.0 - self.clear_fraction(to, from);
        }

        let (start, end) = super::line(self, from, to);
        let is_clear = |share: &f64| {
            let mark = Rect::around(start.towards(end, *share), 10.0 * self.unit);
            let mut others = self
                .ties
                .iter()
                .filter(|it| (it.a.min(it.b), it.a.max(it.b)) != (from.min(to), from.max(to)));
            others.all(|it| !mark.is_crossed(self.at(it.a), self.at(it.b)))
                && self.seats.iter().all(|it| it.at.distance(mark.centre()) > self.radius)
        };

        let shares: &[f64] = if is_server(from) == is_server(to) {
            &[0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9]
        } else {
            &[0.2, 0.15, 0.25, 0.1]
        };
        shares.iter().copied().find(is_clear).unwrap_or(shares[0])
    }
}
