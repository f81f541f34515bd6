//! Shapes that several parts use: cards, discs, drums, pills, arrows and streams.

use std::f64::consts::{PI, TAU};

use faultline_sim::stage::{Key, Look, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::glyphs::Glyph;
use crate::mark::Anchor;
use crate::palette::{Paint, is_coloured, palette};
use crate::svg::SHADOW;
use crate::{Point, Rect};

/// The speed of the dots in a stream, in pixels per simulated second at full scale.
const STREAM_SPEED: f64 = 220.0;

/// Returns points on an ellipse, clockwise from the angle `from` to `to`. Zero is on the right.
pub fn arc_points(centre: Point, (rx, ry): (f64, f64), from: f64, to: f64) -> Vec<Point> {
    let steps = ((to - from).abs() / TAU * 56.0).ceil().max(2.0) as usize;
    let point = |step: usize| {
        let angle = from + (to - from) * step as f64 / steps as f64;
        centre.moved(rx * libm::cos(angle), ry * libm::sin(angle))
    };
    (0..=steps).map(point).collect()
}

/// Returns points on a cubic Bézier curve.
pub fn bezier_points([a, b, c, d]: [Point; 4], steps: usize) -> Vec<Point> {
    let point = |step: usize| {
        let t = step as f64 / steps as f64;
        let middle = b.towards(c, t);
        a.towards(b, t).towards(middle, t).towards(middle.towards(c.towards(d, t), t), t)
    };
    (0..=steps).map(point).collect()
}

/// Returns an S-curve that leaves and arrives horizontally or vertically.
pub fn s_curve(from: Point, to: Point, is_vertical: bool, steps: usize) -> Vec<Point> {
    let middle = from.towards(to, 0.5);
    let control = |end: Point| {
        if is_vertical { Point { y: middle.y, ..end } } else { Point { x: middle.x, ..end } }
    };
    bezier_points([from, control(from), control(to), to], steps)
}

/// Returns the length of a path.
pub fn path_length(path: &[Point]) -> f64 {
    path.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

/// Returns the point at a fraction of a path's length, and the direction there as a unit vector.
pub fn point_along(path: &[Point], fraction: f64) -> (Point, Point) {
    let mut left = path_length(path) * fraction.clamp(0.0, 1.0);
    let mut found =
        (path.first().copied().unwrap_or(Point { x: 0.0, y: 0.0 }), Point { x: 1.0, y: 0.0 });
    for pair in path.windows(2) {
        let step = pair[0].distance(pair[1]);
        if step > 0.0 {
            let direction =
                Point { x: (pair[1].x - pair[0].x) / step, y: (pair[1].y - pair[0].y) / step };
            found = (pair[0].towards(pair[1], (left / step).min(1.0)), direction);
        }

        left -= step;
        if left <= 0.0 && step > 0.0 {
            break;
        }
    }
    found
}

impl Canvas<'_> {
    /// Draws a machine's card. The card is tinted if the machine's node is down.
    pub fn draw_card(&mut self, area: Rect, tone: Tone) {
        let round = self.scaled(22.0).min(area.height() * 0.3);
        let (fill, pen) = match tone {
            _ if self.style.is_node_down(self.current_key) => {
                (Paint::PaleBad, Pen::new(Paint::Bad, 2.0))
            }
            Tone::Pending | Tone::Gone => {
                return self.draw_rect(
                    area,
                    round,
                    Paint::None,
                    Pen::thin(Paint::Line).dashed(true),
                );
            }
            Tone::Plain | Tone::Quiet => (Paint::Surface, Pen::new(Paint::Wire, 1.3)),
            tone => (Paint::Surface, Pen::new(palette(tone).line, 2.0)),
        };

        self.draw_shadow(area, round);
        self.draw_rect(area, round, fill, pen);
    }

    /// Draws the shadow of an opaque shape that will cover this area.
    fn draw_shadow(&mut self, area: Rect, round: f64) {
        self.with_key(SHADOW, |canvas| canvas.draw_rect(area, round, Paint::Sunken, Pen::NONE));
    }

    /// Draws a process as a disc, which is cracked if the node is down. Returns the colour to use for text on the disc.
    pub fn draw_process(&mut self, at: Point, radius: f64, tone: Tone) -> Paint {
        if self.style.is_node_down(self.current_key) {
            self.draw_cracked_disc(at, radius);
            return Paint::BadInk;
        }

        let colours = palette(tone);
        let pen = if is_coloured(tone) {
            Pen::NONE
        } else {
            Pen::thin(Paint::Line).dashed(tone == Tone::Pending)
        };

        if radius >= 20.0 && colours.solid != Paint::None && !pen.dashed {
            self.draw_shadow(Rect::around(at, radius), radius);
        }
        self.draw_disc(at, radius, colours.solid, pen);
        colours.on_solid
    }

    pub(crate) fn draw_cracked_disc(&mut self, at: Point, radius: f64) {
        let apart = radius * 0.1;
        let radius = radius * 0.92;
        let top = -PI / 2.0 + 0.26;
        let crack =
            [at.moved(0.18 * radius, 0.16 * radius), at.moved(-0.17 * radius, -0.19 * radius)];
        for (side, turn) in [(1.0, PI), (-1.0, -PI)] {
            let half = arc_points(at, (radius, radius), top, top + turn).into_iter().chain(crack);
            let half: Vec<Point> =
                half.map(|point| point.moved(side * apart, side * apart * 0.1)).collect();
            self.draw_polygon(
                &half,
                Paint::PaleBad,
                Pen::new(Paint::Bad, (radius * 0.07).clamp(1.5, 2.0)),
                1.0,
            );
        }
    }

    /// Returns half the height of a drum's lid.
    pub(crate) fn drum_lid_half_height(&self, area: Rect) -> f64 {
        (area.width() * 0.13).min(self.scaled(22.0)).min(area.height() * 0.16)
    }

    /// Draws a data store as a cylinder, which is cracked if the node is down.
    pub(crate) fn draw_drum(&mut self, area: Rect, tone: Tone) {
        let is_down = self.style.is_node_down(self.current_key);
        let tone = if is_down { Tone::Bad } else { tone };
        let colours = palette(tone);
        let radii = (area.width() / 2.0, self.drum_lid_half_height(area));
        let top = area.at(0.5, 0.0).moved(0.0, radii.1);
        let bottom = area.at(0.5, 1.0).moved(0.0, -radii.1);
        let pen = Pen::thin(colours.line).dashed(tone == Tone::Pending);

        let body = [arc_points(top, radii, PI, TAU), arc_points(bottom, radii, 0.0, PI)].concat();
        if !pen.dashed && area.width() >= 100.0 {
            let edge = [&body[..], &body[..1]].concat();
            self.with_key(SHADOW, |canvas| canvas.draw_polyline(&edge, Pen::NONE));
        }

        self.draw_polygon(
            &body,
            if tone == Tone::Bad { Paint::PaleBad } else { Paint::Surface },
            pen,
            1.0,
        );

        self.draw_polygon(
            &arc_points(top, radii, 0.0, TAU),
            if tone == Tone::Pending { Paint::Surface } else { colours.tint },
            pen,
            1.0,
        );

        if is_down {
            let crack =
                [(0.58, 0.0), (0.42, 0.2), (0.6, 0.4), (0.4, 0.6), (0.58, 0.78), (0.46, 1.0)];
            let crack = crack.map(|(x, y)| area.inset(1.0).at(x, y));
            self.draw_polyline(&crack, Pen::new(Paint::Bad, self.scaled(8.0) + 2.0));
            self.draw_polyline(&crack, Pen::new(Paint::Ground, self.scaled(8.0) - 1.0));
        }
    }

    /// Draws a sign on the top right corner of a symbol.
    pub(crate) fn draw_badge(&mut self, body: Rect, is_round: bool, sign: Sign) {
        let inset = if is_round { 0.14 } else { 0.04 };
        let size = self.scaled(28.0).min(body.width() * 0.5).max(15.0);
        // Keep the badge inside the picture: at the largest scales, half a badge is wider than the picture's margin.
        let corner = body.at(1.0 - inset, inset);
        let right = self.bounds.right + self.bounds.left;
        let at = Point { x: corner.x.min(right - size / 2.0), y: corner.y.max(size / 2.0) };
        self.draw_sign(at, size, sign);
    }

    /// Returns the area of a pill with this text.
    pub fn pill_area(&self, at: Point, text: &str, has_arrow: bool) -> Rect {
        let font = self.style.label_font(Tone::Plain);
        let width = font.width(text) + font.size * if has_arrow { 2.7 } else { 1.5 };
        Rect::from_centre_size(at, width, font.size * 1.95)
    }

    /// Draws a message's label, with an arrow if its direction is given.
    pub(crate) fn draw_pill(
        &mut self,
        at: Point,
        text: &str,
        (tone, is_outlined): (Tone, bool),
        direction: Option<Point>,
    ) {
        let area = self.pill_area(at, text, direction.is_some());
        let colours = palette(tone);
        let (fill, pen, paint) = match tone {
            Tone::Plain if !is_outlined => (Paint::Ink, Pen::NONE, Paint::OnBlue),
            Tone::Pending | Tone::Quiet => (Paint::Sunken, Pen::NONE, Paint::Soft),
            _ if is_outlined => (Paint::Surface, Pen::thin(colours.line), colours.text),
            _ => (colours.solid, Pen::NONE, colours.on_solid),
        };

        self.draw_rect(area, area.height(), fill, pen);
        let font = self.style.label_font(tone).with_paint(paint);
        let side = direction.map_or(0.0, |it| if it.x < -0.01 { -1.0 } else { 1.0 });
        self.draw_text(at.moved(-side * font.size * 0.6, 0.0), text, font, Anchor::Middle);
        if let Some(direction) = direction {
            let centre = at.moved(side * (area.width() / 2.0 - font.size * 1.1), 0.0);
            let end = |sign: f64| {
                centre.moved(
                    direction.x * font.size * 0.4 * sign,
                    direction.y * font.size * 0.4 * sign,
                )
            };
            self.draw_arrow(&[end(-1.0), end(1.0)], Pen::new(paint, 1.6), font.size * 0.32);
        }

        self.text_areas.push(area);
    }

    pub(crate) fn draw_arrow(&mut self, path: &[Point], pen: Pen, head: f64) {
        self.draw_polyline(path, pen);
        let (tip, direction) = point_along(path, 1.0);
        self.draw_chevron(tip, direction, head, pen.dashed(false));
    }

    pub(crate) fn draw_chevron(&mut self, tip: Point, Point { x, y }: Point, size: f64, pen: Pen) {
        let wing =
            |side: f64| tip.moved(size * (-x - side * y * 0.8), size * (-y + side * x * 0.8));
        self.draw_polyline(&[wing(1.0), tip, wing(-1.0)], pen);
    }

    /// Draws requests that move along a path as simulated time passes. A higher rate gives more dots.
    pub(crate) fn draw_stream(
        &mut self,
        path: &[Point],
        per_second: u64,
        size: f64,
        draw: impl Fn(&mut Self, Point, Point),
    ) {
        for (key, at, direction) in self.stream_items(path, per_second, size) {
            self.with_key(key, |canvas| draw(canvas, at, direction));
        }
    }

    /// Returns the key, position and direction of each item of a stream.
    ///
    /// The path works like a conveyor belt of slots. A change in the rate fills or empties slots, but does not move any
    /// item.
    pub(crate) fn stream_items(
        &self,
        path: &[Point],
        per_second: u64,
        size: f64,
    ) -> Vec<(Key, Point, Point)> {
        if per_second == 0 || path.is_empty() {
            return Vec::new();
        }

        let length = path_length(path);
        let pitch = size * 1.35;
        let slots_per_item = match per_second {
            ..=2 => 4,
            3..=13 => 2,
            _ => 1,
        };

        let travelled = self.style.scene.time.0 as f64 / 1e6 * self.scaled(STREAM_SPEED) / pitch;
        let first = travelled as u64;
        let count = ((length - size) / pitch).max(0.0) as u64 + 1;

        // A learner may count the items, so there are never more than the rate.
        let spacing = count.div_ceil(per_second).next_power_of_two().min(count).max(slots_per_item);
        let belt = self.path_id(path);
        let item = |index: u64| {
            let slot = first + 1_024 - index;
            let distance = size / 2.0 + (index as f64 + travelled.fract()) * pitch;
            let is_filled = slot.is_multiple_of(spacing);
            (is_filled && distance <= length - size / 2.0).then(|| {
                let (at, direction) = point_along(path, distance / length);
                (Key("stream", belt << 10 | (slot % 1_024)), at, direction)
            })
        };

        (0..count.min(1_024)).filter_map(item).collect()
    }

    /// Returns a number that distinguishes a path from the others in the picture.
    fn path_id(&self, path: &[Point]) -> u64 {
        let end = path[path.len() - 1];
        [path[0].y, end.y, end.x]
            .into_iter()
            .fold(0, |key, value| key << 12 | (value / 8.0) as u64 & 0xfff)
    }

    /// Draws a request in motion.
    pub(crate) fn draw_moving_dot(&mut self, at: Point, size: f64, look: Look, tone: Tone) {
        match (look, tone) {
            (Look::Waits, Tone::Doubt) => {
                self.draw_glyph(at, size * 1.2, Glyph::Drop, Paint::Doubt)
            }
            (Look::Waits, _) => self.draw_request_dot(at, size * 0.82, look, None),
            _ => self.draw_request_dot(at, size, look, None),
        }
    }
}
