//! The nodes: their shapes, names, terms, timers, badges and captions.

use std::f64::consts::{FRAC_PI_2, TAU};
use std::ops::Range;

use faultline_kit::scene::partition_groups;
use faultline_picture::{
    ClickAction, Emblem, Glyph, Key, Mark, Paint, Point, Rect, Target, arc_points, text_metrics, xy,
};
use faultline_sim::view::SceneNode;
use faultline_sim::{Cause, Condition, Look, NodeId, Span, Standing, tr};

use super::motion::Motion;
use super::{NOTE_SIZE, Painter};
use crate::caption::follower_term;
use crate::disc::{Content, Disc};
use crate::marks::{Font, Pen};
use crate::{NodeCard, shows_suspicion};

/// The size of the term in a follower, at the default text size.
const TERM_SIZE: f64 = 12.0;
/// A plate would hide the name of a smaller node.
const RADIUS_FOR_TERM_MIN: f64 = 13.0;

/// A node, with its centre and its radius.
#[derive(Clone, Copy)]
struct Body<'a> {
    node: &'a SceneNode,
    at: Point,
    radius: f64,
}

impl Body<'_> {
    /// Returns the corner radius of an outline. A peer is a circle, and any other node is a rounded square.
    fn corner(&self, radius: f64) -> f64 {
        let is_peer =
            matches!(self.node.view.look, Look::Leader | Look::Candidate | Look::Follower);
        if is_peer { radius } else { radius * 0.52 }
    }
}

impl Painter<'_> {
    pub(super) fn draw_nodes(&mut self) {
        let view = self.view;
        // Regions show the sides of a partition. If they do not fit, each node has the letter of its group.
        let groups = match view.draft {
            Some(draft) => draft.to_vec(),
            None if view.ring.regions.is_empty() => partition_groups(view.scene),
            None => Vec::new(),
        };

        let mut taken = Vec::new();
        for node in &view.scene.nodes {
            let Some(seat) = view.ring.seat_of(node.id) else { continue };
            let disc = Disc::new(view.lab, view.scene, view.ring, node, seat, &mut taken);
            let body = Body { node, at: seat.at, radius: view.ring.radius_of(node.id) };

            self.draw_surroundings(body, disc.has_timer_arc);
            let ink = self.draw_shape(body, disc.has_timer_arc);
            self.draw_content(body, disc.content, ink);
            let first = self.marks.all.len();
            self.draw_caption(body, disc);
            let caption = first..self.marks.all.len();
            self.draw_badges(body, groups.iter().find(|it| it.0 == node.id).map(|it| it.1));
            self.clear_behind(node.id, caption);

            let key = Key::node(node.id);
            let area = Rect::around(body.at, body.radius);
            self.picture.areas.push((key, area));
            self.picture.touches.push(Target::new(
                key,
                area,
                &ClickAction::Node(node.id),
                String::new(),
            ));
        }
    }

    /// Draws the glow of a selection or a highlight, a leader's halo, and the timer.
    fn draw_surroundings(&mut self, body @ Body { node, at, radius }: Body, has_timer: bool) {
        let rim = radius + (5.0 * self.unit).min(radius * 0.2);
        let glow = match () {
            () if self.view.lit_nodes().contains(&node.id) => Some((Paint::Lit, Paint::DoubtLine)),
            () if self.view.is_selected(ClickAction::Node(node.id)) => {
                Some((Paint::PaleBlue, Paint::Blue))
            }
            () => None,
        };
        if let Some((fill, edge)) = glow {
            let reach = rim + 7.0 * self.unit;
            let marks = self.marks.part(node_key("glow", node.id));
            marks.rect(Rect::around(at, reach), body.corner(reach), fill, Pen::new(edge, 1.5));
        }

        if node.view.look == Look::Leader && node.condition != Condition::Down {
            let width = rim + 3.0 * self.unit - radius;
            let middle = radius + width / 2.0;
            let circle = arc_points(at, (middle, middle), 0.0, TAU);
            self.marks
                .part(node_key("halo", node.id))
                .line(&circle, Pen::new(Paint::Blue, width).faded(0.16));
        }

        if let Some(timer) = node.timers.iter().min_by_key(|it| it.due).filter(|_| has_timer) {
            let paint =
                if node.view.look == Look::Candidate { Paint::DoubtLine } else { Paint::BlueLine };
            let marks = self.marks.part(node_key("timer", node.id));
            marks.circle(at, rim, Paint::None, Pen::new(Paint::Wire, 1.5));
            marks.line(&[at], Pen::new(paint, 4.0 * self.unit));

            let mark = marks.all.len() - 1;
            let period = (timer.set_at, timer.due);
            self.add_motion(Motion::Timer { mark, centre: at, radius: rim, period, percent: None });
        }
    }

    /// Draws a node's shape, and returns the colour of what is written on it.
    fn draw_shape(&mut self, body @ Body { node, at, radius }: Body, has_timer: bool) -> Paint {
        let marks = self.marks.part(Key::node(node.id));
        if node.condition == Condition::Down {
            for side in [-1.0, 1.0] {
                marks.polygon(&broken_half(body, side), Paint::PaleBad, Pen::new(Paint::Bad, 2.0));
            }
            return Paint::BadInk;
        }

        let is_voteless = matches!(node.standing, Some(Standing::Learns | Standing::Outside));
        let idle = (Paint::Sunken, Pen::new(Paint::Line, 1.5).dashed(true), Paint::Ink);
        let (fill, edge, ink) = match node.view.look {
            _ if node.condition == Condition::Paused => idle,
            Look::Leader => (Paint::Blue, Pen::NONE, Paint::OnBlue),
            _ if is_voteless => idle,
            Look::Candidate => (Paint::Doubt, Pen::NONE, Paint::OnBright),
            Look::Follower if !has_timer => (Paint::Node, Pen::new(Paint::Line, 1.5), Paint::Ink),
            _ => (Paint::Node, Pen::new(Paint::Wire, 1.5), Paint::Ink),
        };
        marks.rect(Rect::around(at, radius), body.corner(radius), fill, edge);
        ink
    }

    fn draw_content(
        &mut self,
        body @ Body { node, at, radius }: Body,
        content: Content,
        ink: Paint,
    ) {
        let crown = Glyph::Emblem(Emblem::Crown);
        let name_below = match content {
            Content::Empty => return,
            Content::Person => {
                return self.marks.glyph(at, radius * 0.95, Glyph::Emblem(Emblem::Person), ink);
            }
            Content::Name => self.draw_term(body),
            Content::Crown => {
                self.marks.glyph(at.moved(0.0, -radius * 0.34), radius * 0.56, crown, ink);
                radius * 0.28
            }
            Content::CrownOnRim => {
                self.marks.badge(
                    at.moved(0.0, -radius - self.unit),
                    7.0 * self.unit,
                    crown,
                    Paint::Blue,
                );
                0.0
            }
            Content::Votes { has, needs } => {
                self.draw_votes(body, (has, needs), ink);
                -radius * 0.14
            }
        };

        let size = (radius * 0.52).max(12.0 * self.unit).min(radius * 1.1);
        let font = Font { has_halo: node.condition == Condition::Down, ..Font::bold(size, ink) };
        self.marks.part(Key::node(node.id)).centred_text(
            at.moved(0.0, name_below),
            node.id.to_string(),
            font,
        );
    }

    /// Draws a follower's term inside it, or else as a number on its rim. Returns how far below the centre its name goes.
    fn draw_term(&mut self, Body { node, at, radius }: Body) -> f64 {
        let Some(term) = follower_term(node) else { return 0.0 };
        let text = tr!("term {term}");
        let size = (radius * 0.3).max(TERM_SIZE * self.unit);
        if text_metrics::width(&text, size, true) <= 1.5 * radius {
            self.marks.centred_text(
                at.moved(0.0, radius * 0.36),
                text,
                Font::bold(size, Paint::Soft),
            );
            return -radius * 0.2;
        }

        if radius >= RADIUS_FOR_TERM_MIN * self.unit {
            let corner = at.moved(-radius * 0.85, -radius * 0.75);
            self.draw_plate(corner, &term.to_string(), (Paint::Node, Paint::Wire));
        }
        0.0
    }

    fn draw_votes(
        &mut self,
        Body { node, at, radius }: Body,
        (has, needs): (u32, u32),
        ink: Paint,
    ) {
        let pitch = radius * (1.4 / f64::from(needs)).min(0.32);
        let marks = self.marks.part(node_key("votes", node.id));
        for vote in 0..needs {
            let x = pitch * (f64::from(vote) - f64::from(needs - 1) / 2.0);
            let fill = if vote < has { ink } else { Paint::None };
            marks.circle(at.moved(x, radius * 0.42), pitch * 0.34, fill, Pen::new(ink, 1.5));
        }
    }

    fn draw_caption(&mut self, body: Body, disc: Disc) {
        for line in disc.caption_lines {
            let font = Font {
                bold: line.is_title,
                anchor: line.anchor,
                ..Font::note(line.size, line.paint)
            };
            self.marks.text(line.at, line.text, font);
        }
        if let Some(label) = disc.label {
            let font = Font::note(NOTE_SIZE * self.unit, Paint::Ink);
            self.marks.text(body.at.moved(0.0, label.below), label.text, font);
        }
    }

    /// Interrupts the lines of the messages that cross a caption, which consists of these marks.
    fn clear_behind(&mut self, node: NodeId, caption: Range<usize>) {
        let areas = self.marks.all[caption.clone()].iter().map(Mark::area);
        let Some(area) = areas.reduce(|a, b| a.union(&b)).map(|it| it.inset(-2.0)) else { return };

        let arrived = self.view.recent.iter().filter_map(|step| match &step.cause {
            Cause::Deliver(it) => Some(crate::message_path(self.view.ring, it.from, it.to)),
            _ => None,
        });
        let mut ways = arrived.chain(self.traffic.singles.iter().map(|it| it.way));
        if ways.any(|(from, to)| area.is_crossed(from, to)) {
            self.marks.part(node_key("clearing", node)).rect(area, 4.0, Paint::Ground, Pen::NONE);
            self.marks.all[caption.start..].rotate_right(1);
        }
    }

    /// Draws the most important states on three corners, the group on the fourth, and the set of voters at the bottom.
    fn draw_badges(&mut self, Body { node, at, radius }: Body, group: Option<char>) {
        let scene = self.view.scene;
        let states = [
            (node.condition == Condition::Paused, Glyph::Pause, Paint::Bad),
            (node.caption.as_ref().is_some_and(|it| it.is_trouble), Glyph::Cross, Paint::Bad),
            (node.ails, Glyph::Bolt, Paint::Bad),
            (shows_suspicion(scene, node), Glyph::Eye, Paint::Seen),
            (node.slow.max(node.slow_disk) > Span::ZERO, Glyph::Snail, Paint::DoubtInk),
            (node.skew_ppm != 0, Glyph::Clock, Paint::DoubtInk),
        ];

        let corner = |x: f64, y: f64| at.moved(x * radius * 0.8, y * radius * 0.8);
        let corners = [corner(1.0, -1.0), corner(1.0, 1.0), corner(-1.0, -1.0)];
        let size = (radius * 0.36).clamp(7.0 * self.unit, 12.0 * self.unit);
        for ((_, glyph, fill), at) in states.into_iter().filter(|it| it.0).zip(corners) {
            self.marks.badge(at, size, glyph, fill);
        }

        if let Some(voters) = NodeCard::new(scene, node).half {
            self.draw_plate(
                at.moved(0.0, radius - 4.0 * self.unit),
                voters,
                (Paint::Surface, Paint::Ink),
            );
        }
        if let Some(letter) = group {
            let colours = match letter {
                'B' => (Paint::PaleBad, Paint::Bad),
                'C' => (Paint::PaleSeen, Paint::Seen),
                _ => (Paint::Surface, Paint::Ink),
            };
            self.draw_plate(corner(-1.0, 1.0), &letter.to_string(), colours);
        }
    }

    fn draw_plate(&mut self, centre: Point, text: &str, (fill, edge): (Paint, Paint)) {
        let size = NOTE_SIZE * self.unit;
        let width = text_metrics::width(text, size, true) + 8.0 * self.unit;
        let area = Rect::from_centre_size(centre, width, 17.0 * self.unit);
        self.marks.rect(area, 6.0 * self.unit, fill, Pen::new(edge, 1.5));
        self.marks.centred_text(centre, text, Font::bold(size, Paint::Ink));
    }
}

/// Returns the corners of the left (`side` is -1) or the right half of a broken node.
fn broken_half(body: Body, side: f64) -> Vec<Point> {
    let radius = body.radius * 0.95;
    let round = body.corner(radius);
    let inner = radius - round;

    // The right half, clockwise from the top. The left half is the same, turned around.
    let top = arc_points(xy(inner, -inner), (round, round), -FRAC_PI_2, 0.0);
    let bottom = arc_points(xy(inner, inner), (round, round), 0.0, FRAC_PI_2);
    let outside = top.into_iter().chain(bottom).filter(|it| it.y > 0.0 || it.x > 0.26 * radius);
    let depth = if inner > 0.0 { 1.0 } else { 0.965 };
    let crack = [(-0.26, depth), (0.18, 0.18), (-0.18, -0.18), (0.26, -depth)];

    let corners = outside.chain(crack.map(|(x, y)| xy(x * radius, y * radius)));
    corners.map(|it| body.at.moved(side * (it.x + 0.07 * radius), side * it.y)).collect()
}

fn node_key(name: &'static str, node: NodeId) -> Key {
    Key(name, if node.is_member() { node.number().into() } else { Key::node(node).1 })
}
