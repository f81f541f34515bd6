//! Adds the links to a layout, and positions their handles.

use faultline_sim::NodeId;

use super::MAX_PEERS_WITH_ALL_LINKS_DRAWN;
use crate::ring::structure::LayoutStructure;
use crate::ring::{Point, Ring, RingLink};

/// The preferred minimum distance between the handles of two links.
const HANDLE_GAP: f64 = 30.0;

impl Ring {
    pub(super) fn with_links(mut self) -> Ring {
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
        let from = self.at(a);
        let to = self.at(b);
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
