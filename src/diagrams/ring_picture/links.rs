//! The links: faint while they work, with a jagged line where they are cut.

use faultline_kit::scene::SceneExt;
use faultline_picture::{ClickAction, Key, Paint, Point, Rect, Target, offset_sideways, zigzag};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, tr};

use super::{NO_GROUP, NOTE_SIZE, Painter};
use crate::marks::{Font, Pen};
use crate::{line, link_notes};

/// A narrower ring with logs has no room for the links of clients.
const WIDTH_FOR_CLIENT_LINKS: f64 = 880.0;
const CUT: Pen = Pen::new(Paint::Bad, 3.0);

impl Painter<'_> {
    pub(super) fn draw_links(&mut self) {
        let view = self.view;
        for &(a, b) in view.spotlight.iter().flat_map(|it| &it.links) {
            let pen = Pen::new(Paint::Doubt, 10.0).faded(0.6);
            let ends = self.ends(a, b);
            self.marks.part(link_key("lit link", a, b)).line(&ends, pen);
        }
        self.draw_cracks();

        for node in &view.scene.nodes {
            if let Some(peer) = self.peer_of_client(node) {
                let ends = self.ends(node.id, peer);
                let pen = Pen::new(Paint::Line, 1.5).dashed(true);
                self.marks.part(link_key("client link", node.id, peer)).line(&ends, pen);
                self.picture.links.push(((node.id, peer), ends.into()));
            }
        }

        // A crack already shows that the links across it are cut.
        for (a, b) in self.pairs() {
            if !view.ring.are_in_different_regions(a, b) || self.is_link_selected(a, b) {
                self.draw_link(a, b);
            }
        }

        for note in link_notes(view.scene, view.ring) {
            let key = link_key("link note", note.between.0, note.between.1);
            self.marks.part(key).text(
                note.at,
                note.text,
                Font::note(NOTE_SIZE * self.unit, Paint::Ink),
            );
        }
    }

    fn draw_cracks(&mut self) {
        let ring = self.view.ring;
        let thick = if self.view.is_selected(ClickAction::Crack) { 5.0 } else { 3.0 };
        for (number, &(from, to)) in (0..).zip(&ring.borders) {
            let key = Key("crack", number);
            self.marks
                .part(key)
                .line(&zigzag(from, to, 11.0 * self.unit), Pen::new(Paint::Bad, thick));

            let [before, after] = [0, 1].map(|it| ring.regions[number as usize + it].nodes[0]);
            if !self.view.scene.is_severed(before, after) {
                self.draw_crossing((from, to), !self.view.scene.is_cut(before, after));
            }

            let area =
                Rect::around(from, 14.0 * self.unit).union(&Rect::around(to, 14.0 * self.unit));
            let name = tr!("Network split").into();
            self.picture.touches.push(Target::new(key, area, &ClickAction::Crack, name));
        }

        for region in &ring.regions {
            self.marks.text(region.label, &region.text, Font::note(14.0 * self.unit, Paint::Soft));
        }
    }

    /// Draws the arrow of a one-way split across its crack. It points right or down if it `is_forward`.
    fn draw_crossing(&mut self, (start, end): (Point, Point), is_forward: bool) {
        let middle = start.towards(end, 0.5);
        let reach = if is_forward { 22.0 } else { -22.0 } * self.unit;
        let (x, y) = if start.x == end.x { (reach, 0.0) } else { (0.0, reach) };
        let way = (middle.moved(-x, -y), middle.moved(x, y));

        let marks = self.marks.part(Key("one way", 0));
        let pen = Pen::new(Paint::Good, 4.0);
        marks.line(&[way.0, way.1], Pen::new(Paint::Ground, 16.0 * self.unit));
        marks.line(&[way.0, way.1], pen);
        marks.arrowhead(way, 13.0 * self.unit, pen);
    }

    /// Returns the node that a client is talking to, if their link is drawn.
    fn peer_of_client(&self, node: &SceneNode) -> Option<NodeId> {
        let ring = self.view.ring;
        let has_room = ring.logs.is_none() || ring.width >= WIDTH_FOR_CLIENT_LINKS * ring.unit;
        node.caption
            .as_ref()?
            .peer
            .filter(|it| has_room && !ring.are_in_different_regions(node.id, *it))
    }

    /// Returns the ends of the ring's links, and of any other link that is cut or altered.
    fn pairs(&self) -> Vec<(NodeId, NodeId)> {
        let mut pairs: Vec<_> = self.view.ring.ties.iter().map(|tie| (tie.a, tie.b)).collect();
        for link in &self.view.scene.links {
            if !pairs.contains(&(link.from, link.to)) && !pairs.contains(&(link.to, link.from)) {
                pairs.push((link.from, link.to));
            }
        }
        pairs
    }

    fn draw_link(&mut self, a: NodeId, b: NodeId) {
        let scene = self.view.scene;
        let is_cut = scene.is_cut(a, b) || scene.is_cut(b, a);
        let is_altered = scene.links.iter().any(|link| {
            link.settings.is_some() && [(a, b), (b, a)].contains(&(link.from, link.to))
        });

        let pen = match () {
            () if self.is_link_selected(a, b) => {
                Pen::new(if is_cut { Paint::Bad } else { Paint::Blue }, 3.0)
            }
            () if self.is_cut_by_draft(a, b) => Pen::new(Paint::Bad, 1.5).dashed(true),
            () if is_altered => Pen::new(Paint::DoubtLine, 2.0).dashed(true),
            () => Pen::new(Paint::Wire, 1.5).dashed(is_cut || self.has_dead_end(a, b)),
        };
        let ends = self.ends(a, b);
        self.marks.part(link_key("link", a, b)).line(&ends, pen);
        self.picture.links.push(((a, b), ends.into()));

        if is_cut {
            self.draw_cut(a, b);
        }
    }

    /// Draws a jagged line across a link. An arrow runs into a one-way cut, and a green one passes it the other way.
    fn draw_cut(&mut self, a: NodeId, b: NodeId) {
        let scene = self.view.scene;
        let (sender, receiver) = if scene.is_cut(a, b) { (a, b) } else { (b, a) };
        let way @ (from, to) = line(self.view.ring, sender, receiver);
        let middle = from.towards(to, self.view.ring.path_fraction_at_cut(sender, receiver));
        let at = |along: f64, across: f64| {
            let length = from.distance(to).max(1.0);
            let shift = (along * (to.x - from.x) / length, along * (to.y - from.y) / length);
            offset_sideways(middle.moved(shift.0, shift.1), way, across)
        };

        let ends = [at(0.0, -13.0), at(0.0, 13.0)];
        self.marks.part(link_key("cut", a, b)).line(&zigzag(ends[0], ends[1], 3.5), CUT);
        self.picture.cut_marks.push(((a, b), ends.into()));
        if scene.is_severed(a, b) {
            return;
        }

        self.marks.arrowhead((at(-30.0, 0.0), at(-8.0, 0.0)), 9.0, Pen::new(Paint::Bad, 2.0));
        if !self.has_dead_end(a, b) {
            let open = (at(20.0, -22.0), at(-20.0, -22.0));
            self.marks.line(&[open.0, open.1], Pen::new(Paint::Good, 2.0));
            self.marks.arrowhead(open, 7.0, Pen::new(Paint::Good, 2.0));
        }
    }

    fn ends(&self, a: NodeId, b: NodeId) -> [Point; 2] {
        line(self.view.ring, a, b).into()
    }

    fn has_dead_end(&self, a: NodeId, b: NodeId) -> bool {
        [a, b]
            .iter()
            .filter_map(|id| self.view.scene.node(*id))
            .any(|it| it.condition == Condition::Down)
    }

    fn is_link_selected(&self, a: NodeId, b: NodeId) -> bool {
        self.view.is_selected(ClickAction::Link(a, b))
            || self.view.is_selected(ClickAction::Link(b, a))
    }

    fn is_cut_by_draft(&self, a: NodeId, b: NodeId) -> bool {
        let draft = self.view.draft.unwrap_or_default();
        let group = |node| draft.iter().find(|it| it.0 == node && it.1 != NO_GROUP).map(|it| it.1);
        group(a).zip(group(b)).is_some_and(|(one, other)| one != other)
    }
}

pub(super) fn link_key(name: &'static str, from: NodeId, to: NodeId) -> Key {
    Key(name, Key::node(from).1.rotate_left(16) ^ Key::node(to).1)
}
