//! Marks a cut link, and shows which of its directions still works.

use faultline_kit::scene::SceneExt;
use faultline_sim::{Condition, NodeId, Scene};

use crate::canvas::{Canvas, Pen};
use crate::palette::Paint;
use crate::shapes::point_along;
use crate::{Point, zigzag};

/// The directions in which a path is cut.
#[derive(Clone, Copy, Default)]
pub(crate) struct Cut {
    pub forward: bool,
    pub backward: bool,
    ends: Option<(NodeId, NodeId)>,
    /// Whether the node at either end is down, so that the other direction does not work either.
    has_dead_end: bool,
}

impl Cut {
    pub fn between(scene: &Scene, from: NodeId, to: NodeId) -> Cut {
        let is_down = |id| scene.node(id).is_some_and(|it| it.condition == Condition::Down);
        Cut {
            forward: scene.is_cut(from, to),
            backward: scene.is_cut(to, from),
            ends: Some((from, to)),
            has_dead_end: is_down(from) || is_down(to),
        }
    }

    pub fn is_any(self) -> bool {
        self.forward || self.backward
    }
}

impl Canvas<'_> {
    /// Returns how a link's path is cut, and records that the picture shows it. A path that stands for only the forward
    /// direction is either intact or cut through.
    pub(crate) fn record_shown_cut(
        &mut self,
        link: Option<(NodeId, NodeId)>,
        is_two_way: bool,
    ) -> Cut {
        let Some((from, to)) = link else { return Cut::default() };
        let cut = Cut::between(self.style.scene, from, to);
        let cut = if is_two_way { cut } else { Cut { backward: cut.forward, ..cut } };
        self.shown_cuts.extend(link.filter(|_| cut.is_any()));
        cut
    }

    /// Returns the centre of each mark on a cut link.
    pub(crate) fn cut_centres(&self) -> impl Iterator<Item = Point> {
        self.cut_marks.iter().map(|(_, line)| point_along(line, 0.5).0)
    }

    /// Draws a jagged line across the middle of a path, `reach` to each side. A one-way cut blocks one side, where a red
    /// arrow runs into it, and a green arrow passes on the other side unless a node is down.
    pub(crate) fn draw_cut(&mut self, path: &[Point], cut: Cut, reach: f64) {
        let Some(ends) = cut.ends.filter(|_| cut.is_any()) else { return };

        let (middle, Point { x, y }) = point_along(path, 0.5);
        let unit = self.scaled(if cut.forward { reach } else { -reach });
        let at = |along: f64, across: f64| {
            middle.moved(unit * (x * along - y * across), unit * (y * along + x * across))
        };
        self.cut_marks.push((ends, vec![at(0.0, 1.0), at(0.0, -1.0)]));

        let is_one_way = cut.forward != cut.backward;
        let end = at(0.0, if is_one_way { 0.0 } else { -1.0 });
        let line = zigzag(at(0.0, 1.0), end, self.scaled(4.0));

        self.draw_polyline(&line, Pen::new(Paint::Bad, self.scaled(3.0)));
        if is_one_way {
            let width = self.scaled(2.4);
            let head = self.scaled(6.0);
            self.draw_arrow(&[at(-1.0, 0.5), at(-0.25, 0.5)], Pen::new(Paint::Bad, width), head);
            if !cut.has_dead_end {
                self.draw_arrow(
                    &[at(0.9, -0.5), at(-1.0, -0.5)],
                    Pen::new(Paint::Good, width),
                    head,
                );
            }
        }
    }
}
