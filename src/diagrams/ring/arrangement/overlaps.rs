//! Detects overlaps in a layout, and moves captions away from links.

use faultline_sim::NodeId;

use super::MAX_PEERS_WITH_ALL_LINKS_DRAWN;
use crate::ring::boxes::{self, Card, Rect, Side};
use crate::ring::structure::LayoutStructure;
use crate::ring::{Detail, Ring, Seat};

/// The minimum gap between the rims of two nodes.
const NODE_GAP: f64 = 22.0;
/// The minimum gap between a link and the rim of a node that it does not connect.
const LINK_CLEARANCE: f64 = 3.0;

impl Ring {
    /// Returns whether everything is inside the stage and nothing overlaps.
    pub(super) fn is_valid(&self) -> bool {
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
    pub(super) fn node_crossings(&self) -> usize {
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
            others.filter(|&&id| self.at(id).distance_to_segment(line) < apart).count()
        };

        let pairs = members.iter().enumerate();
        pairs
            .map(|(index, &a)| members[index + 1..].iter().map(|&b| over(a, b)).sum::<usize>())
            .sum()
    }

    /// Moves each caption to the side of its node where the fewest links cross the caption.
    pub(super) fn with_captions_moved(mut self) -> Ring {
        if !self.structure.columns.is_empty() || self.detail == Detail::Dots {
            return self;
        }

        // Skip the clients, whose captions stay aligned with each other.
        for index in 0..self.structure.members.len() {
            let mut least = self.caption_crossings(self.seats[index].id, &self.seats[index].card);
            for side in [Side::Above, Side::Below, Side::Right, Side::Left] {
                if least == 0 {
                    break;
                }

                let old = self.seats[index];
                let radius = self.radius_of(old.id);
                let card =
                    boxes::caption_area(self.detail, side, old.at, radius, self.unit, old.outside);
                let crossings = self.caption_crossings(old.id, &card);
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
    fn caption_crossings(&self, owner: NodeId, card: &Card) -> usize {
        let rect = card.rect();
        let crossed = |a: NodeId, b: NodeId| {
            !self.are_in_different_regions(a, b) && rect.is_crossed(self.at(a), self.at(b))
        };
        let ties = self.ties.iter().filter(|tie| crossed(tie.a, tie.b)).count();
        let LayoutStructure { clients, members, .. } = &self.structure;
        let asks = clients.iter().flat_map(|&a| members.iter().map(move |&b| (a, b)));

        // Messages to the other side of a partition travel as far as the border.
        let faces_border = members.iter().any(|&other| {
            self.are_in_different_regions(owner, other)
                && rect.is_crossed(self.at(owner), self.at(other))
        });

        // Client links count half, because they carry less traffic.
        2 * ties + usize::from(faces_border) + asks.filter(|&(a, b)| crossed(a, b)).count()
    }
}
