//! Links, with their messages and cuts, and streams of requests.

use faultline_sim::{Condition, NodeId, tr};

use super::{Brush, Link, Sheet};
use crate::{ClickAction, Key, Look, Point, Rect, Tone};

impl Sheet<'_> {
    /// Draws the link between two nodes, along a path from the first to the second, with its messages and cuts in both
    /// directions. The line is dashed while it is cut both ways or a node is down.
    pub fn link(&mut self, ends: (NodeId, NodeId), path: &[Point], brush: Brush) {
        self.add_link(
            Link { ends, path: path.to_vec(), is_two_way: true, has_stream: false },
            brush,
        );
    }

    /// Like [`link`](Sheet::link), for only the direction from the first node to the second.
    pub fn one_way_link(&mut self, ends: (NodeId, NodeId), path: &[Point], brush: Brush) {
        self.add_link(
            Link { ends, path: path.to_vec(), is_two_way: false, has_stream: false },
            brush,
        );
    }

    /// Like [`link`](Sheet::link), for a path that also gets a [`stream`](Sheet::stream). Its messages have no labels,
    /// and quick ones are drawn only while the run is paused.
    pub fn lane(&mut self, ends: (NodeId, NodeId), path: &[Point], brush: Brush) {
        self.add_link(
            Link { ends, path: path.to_vec(), is_two_way: true, has_stream: true },
            brush,
        );
    }

    /// Like [`lane`](Sheet::lane), but a stream with this rate stands for the messages. They appear only while the rate is
    /// zero, a node is selected, or the learner delivers them by hand.
    pub fn stream_lane(
        &mut self,
        ends: (NodeId, NodeId),
        path: &[Point],
        brush: Brush,
        per_second: u64,
    ) {
        self.lane(ends, path, brush);
        let is_inspected = self.selected_node().is_some() || self.scene().is_network_manual();
        if let Some(link) = self.links.last_mut()
            && per_second > 0
            && !is_inspected
        {
            link.path.clear();
        }
    }

    /// Marks the middle of a path if the link is cut, for a lab that draws the line and its messages itself.
    pub fn cut_mark(&mut self, ends: (NodeId, NodeId), path: &[Point]) {
        let cut = self.canvas.record_shown_cut(Some(ends), true);
        self.canvas.draw_cut(path, cut, 22.0);
        self.link_target(ends, path);
    }

    /// Lets a click near a path select a link. The methods that draw a link or its cut do this themselves.
    pub fn link_target(&mut self, ends: (NodeId, NodeId), path: &[Point]) {
        self.canvas.links.push((ends, path.to_vec()));
    }

    /// Records that the lab has drawn a line between two sets of nodes. If these are the sides of the current partition,
    /// its nodes need no badges.
    pub fn record_rift(&mut self, one_side: &[NodeId], other_side: &[NodeId]) {
        self.canvas.rift = [one_side.to_vec(), other_side.to_vec()];
    }

    /// Lets a click in an area select the crack of a partition.
    pub fn crack_target(&mut self, area: Rect) {
        let cracks = self.canvas.click_targets.iter().filter(|it| it.action == ClickAction::Crack);
        let key = Key("crack", cracks.count() as u64);
        self.control(key, area, ClickAction::Crack, tr!("Network split"));
    }

    /// Draws a request as a dot whose shape and colour show its state.
    pub fn request(&mut self, centre: Point, diameter: f64, look: Look) {
        self.canvas.draw_request_dot(centre, diameter, look, None);
    }

    /// Draws requests that move along a path as simulated time passes. A higher rate gives more dots, and zero none.
    pub fn stream(&mut self, path: &[Point], per_second: u64, diameter: f64, look: Look) {
        self.stream_of(path, per_second, diameter, &|sheet, at| {
            sheet.canvas.draw_moving_dot(at, diameter, look, Tone::Plain)
        });
    }

    /// Like [`stream`](Sheet::stream), for the requests of the last second, newest first. The dots show the newest
    /// ones in their order, without skipping any.
    pub fn stream_sequence(&mut self, path: &[Point], looks: &[Look], diameter: f64) {
        let items = self.canvas.stream_items(path, looks.len() as u64, diameter);
        for ((key, at, _), look) in items.into_iter().zip(looks) {
            if self.is_clear_of_cuts(at, diameter) {
                self.keyed(key, |sheet| {
                    sheet.canvas.draw_moving_dot(at, diameter, *look, Tone::Plain)
                });
            }
        }
    }

    /// Like [`stream`](Sheet::stream), for items of this length that `draw` draws around their centres.
    pub fn stream_of(
        &mut self,
        path: &[Point],
        per_second: u64,
        length: f64,
        draw: &dyn Fn(&mut Self, Point),
    ) {
        for (key, at, _) in self.canvas.stream_items(path, per_second, length) {
            if self.is_clear_of_cuts(at, length) {
                self.keyed(key, |sheet| draw(sheet, at));
            }
        }
    }

    fn is_clear_of_cuts(&self, at: Point, length: f64) -> bool {
        self.canvas.cut_centres().all(|cut| cut.distance(at) > length * 1.2)
    }

    fn add_link(&mut self, link: Link, brush: Brush) {
        let cut = self.canvas.record_shown_cut(Some(link.ends), link.is_two_way);
        let is_down = |node| self.condition(node) == Condition::Down;
        let is_idle = cut.forward && cut.backward || is_down(link.ends.0) || is_down(link.ends.1);
        self.keyed(Key("wire", self.links.len() as u64), |sheet| {
            sheet.path(&link.path, if is_idle { Brush::RESERVED } else { brush });
            sheet.canvas.draw_cut(&link.path, cut, (brush.pen.width * 0.7).clamp(18.0, 34.0));
        });
        self.link_target(link.ends, &link.path);
        self.links.push(link);
    }
}
