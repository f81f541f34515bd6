//! Marks the nodes that are paused, slow or cut off.

use faultline_kit::scene::partition_groups;
use faultline_sim::faults::FaultStage;
use faultline_sim::stage::{Key, Sign};
use faultline_sim::{Condition, NodeId, Span, tr};

use crate::canvas::{Canvas, PartBounds, Pen};
use crate::{Anchor, MarkShape, Paint, Rect, xywh};

/// The sides of a partition are named only if it has at most this many nodes.
const NAMED_SIDES_NODES_MAX: usize = 10;

/// A node with more cut directions than this can carry the only badge for its cut links.
const FEW_CUTS: usize = 4;

impl Canvas<'_> {
    /// Adds a badge to each node that is paused, slow or cut off, unless the picture already shows that.
    pub(crate) fn draw_condition_badges(&mut self) {
        let scene = self.style.scene;
        let groups = self.unshown_groups();
        let size_of = |letter: char| groups.iter().filter(|(_, other)| *other == letter).count();
        let largest =
            groups.iter().map(|(_, letter)| *letter).max_by_key(|letter| size_of(*letter));
        let separated: Vec<NodeId> =
            groups.iter().filter(|(_, letter)| Some(*letter) != largest).map(|it| it.0).collect();

        // Badges on several nodes of one side would suggest a cut between them, so then every side is marked and named.
        let names_sides = separated.len() > 1 && groups.len() <= NAMED_SIDES_NODES_MAX;
        for node in &scene.nodes {
            let side = groups.iter().find(|(id, _)| names_sides && *id == node.id).map(|it| it.1);
            let is_cut_off = side.is_some()
                || separated.contains(&node.id)
                || self.has_hidden_cut(node.id, &separated);

            let is_slow = node.slow > Span::ZERO && node.condition != Condition::Down;
            let signs = [
                (node.condition == Condition::Paused, Sign::Paused),
                (is_cut_off, Sign::Cut),
                (is_slow && !self.has_fault_badge(node.id), Sign::Fault),
            ];

            let Some(spot) = self.bounds_of(Key::node(node.id)) else { continue };
            let size = self.scaled(28.0).min(spot.symbol_area.width() * 0.55).max(15.0);
            let inset = if spot.is_round { 0.14 } else { 0.0 };

            // On a small disc, the badge moves outwards so that the node's name stays readable.
            let is_small_disc = spot.is_round && spot.symbol_area.width() < 2.5 * size;
            let shift = if is_small_disc { -3.0 } else { 3.0 };
            for (index, (_, sign)) in signs.into_iter().filter(|(applies, _)| *applies).enumerate()
            {
                let area = spot.symbol_area;
                let at = match (spot.is_round, index) {
                    (true, 1) => area.at(inset, 1.0 - inset).moved(shift, -shift),
                    (true, 2) => area.at(0.0, 0.5).moved(-size / 2.0, 0.0),
                    _ => area.at(inset, inset).moved(shift, shift + index as f64 * size),
                };

                let at = at.moved(0.0, (self.bounds.bottom - size / 2.0 - at.y).min(0.0));
                // Keep the badge inside the picture.
                let at = at.moved((size / 2.0 - at.x).max(0.0), (size / 2.0 - at.y).max(0.0));
                self.with_key(spot.key, |canvas| canvas.draw_sign(at, size, sign));
            }

            if let Some(letter) = side {
                self.with_key(Key("side", spot.key.1), |canvas| {
                    canvas.draw_side_name(spot, letter, size)
                });
            }
        }
    }

    /// Returns the groups of the current partition. If the lab's rift shows them, it records their cuts as shown instead.
    fn unshown_groups(&mut self) -> Vec<(NodeId, char)> {
        let groups = partition_groups(self.style.scene);
        let [one, other] = &self.rift;
        let is_across =
            |a, b| one.contains(a) && other.contains(b) || one.contains(b) && other.contains(a);

        let pairs = || groups.iter().flat_map(|a| groups.iter().map(move |b| (a, b)));
        if pairs().any(|(a, b)| (a.1 != b.1) != is_across(&a.0, &b.0)) {
            return groups;
        }

        self.shown_cuts.extend(pairs().filter(|(a, b)| a.1 != b.1).map(|(a, b)| (a.0, b.0)));
        Vec::new()
    }

    /// Names a node's side of a partition in a tag on the node's edge, as fully as the free space allows.
    fn draw_side_name(&mut self, spot: PartBounds, letter: char, badge_size: f64) {
        let node = spot.symbol_area;
        let font = self.style.font(14.0, true, Paint::BadInk);
        for text in [tr!("Group {letter}"), letter.to_string()] {
            let width = font.width(&text) + font.size * 0.8;
            let height = font.size * 1.3;
            let left = node.left
                + badge_size * 0.7
                + if spot.is_round { node.width() * 0.14 } else { 0.0 };
            let tags = [node.top, node.bottom]
                .map(|y| xywh(left, (y - height / 2.0).max(0.0), width, height));
            let fits = |tag: &Rect| {
                (tag.right <= node.right || text.len() == 1) && self.is_area_free(*tag)
            };

            if let Some(tag) = tags.into_iter().find(fits) {
                self.draw_rect(tag, height, Paint::Surface, Pen::thin(Paint::Bad));
                return self.draw_text(tag.centre(), &text, font, Anchor::Middle);
            }
        }
    }

    fn has_fault_badge(&self, node: NodeId) -> bool {
        let mut own = self.marks.iter().filter(|mark| mark.key.0 == Key::node(node));
        own.any(|mark| matches!(mark.ink, MarkShape::Sign { sign: Sign::Fault, .. }))
    }

    /// Returns whether a node has a cut link that no wire shows. Links to the `separated` nodes of a partition do not
    /// count, because those nodes have a badge. Nor do links to a node with many more cuts, such as a partly healed one.
    fn has_hidden_cut(&self, node: NodeId, separated: &[NodeId]) -> bool {
        let cuts = || self.style.scene.links.iter().filter(|link| link.cut);
        let count = |id| cuts().filter(|link| link.from == id || link.to == id).count();
        let limit = (count(node) + 1).max(FEW_CUTS);
        cuts().any(|link| {
            [(link.from, link.to), (link.to, link.from)].into_iter().any(|(own, other)| {
                own == node
                    && !separated.contains(&other)
                    && !self.shown_cuts.contains(&(own, other))
                    && !self.shown_cuts.contains(&(other, own))
                    && !self.is_cut_latent(link.from, link.to)
                    && (count(other) <= limit || self.bounds_of(Key::node(other)).is_none())
            })
        })
    }

    /// Returns whether a link was cut by itself, and no message has met the cut. A badge would then suggest a false cause
    /// for a node's silence.
    fn is_cut_latent(&self, from: NodeId, to: NodeId) -> bool {
        let cuts = self.style.scene.faults_from(|it| it.cuts(from, to) && it.nodes().len() == 2);
        let own = cuts.filter(|fault| fault.present);
        own.map(|fault| fault.has(FaultStage::Activated)).max() == Some(false)
    }
}
