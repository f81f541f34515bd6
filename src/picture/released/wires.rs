//! Routes and draws the wires between parts.

use faultline_sim::stage::{ClickAction, Key, Route, Stroke, Tone, Wire};

use crate::canvas::{Canvas, PartBounds, Pen};
use crate::palette::{Paint, palette};
use crate::shapes::{bezier_points, path_length, point_along, s_curve};
use crate::{Point, Rect};

impl Canvas<'_> {
    /// Draws all wires, then their labels and messages.
    pub fn draw_wires(&mut self) {
        let wires = std::mem::take(&mut self.wires);
        let routed = wires.iter().filter_map(|(wire, touch)| {
            let is_opposite = |(other, _): &(Wire, _)| {
                (other.from, other.to, other.route) == (wire.to, wire.from, wire.route)
            };
            Some((wire, touch, self.route_wire(wire, wires.iter().any(is_opposite))?))
        });

        let routed: Vec<_> = routed.collect();
        let key = |wire: &Wire| Key("wire", wire_id(wire));
        for (wire, _, path) in &routed {
            self.with_key(key(wire), |canvas| canvas.draw_wire(wire, path));
        }

        for (wire, touch, path) in &routed {
            self.with_key(key(wire), |canvas| canvas.draw_wire_label(wire, touch.as_ref(), path));
        }

        for (wire, _, path) in &routed {
            // If the wire has a label, that label represents the message.
            if let Some(link) = wire.link
                && wire.label.is_empty()
            {
                self.draw_messages(path, link, wire.stream.is_some(), true);
            }
        }
    }

    fn route_wire(&self, wire: &Wire, has_opposite: bool) -> Option<Vec<Point>> {
        let from = self.bounds_of(wire.from)?;
        let to = self.bounds_of(wire.to)?;
        let clear = if matches!(wire.stroke, Stroke::Line | Stroke::Track) {
            0.0
        } else {
            self.scaled(9.0)
        };

        let apart = |a: Rect, b: Rect| {
            ((a.left - b.right).max(b.left - a.right), (a.top - b.bottom).max(b.top - a.bottom))
        };
        let (gap_x, gap_y) = apart(from.symbol_area, to.symbol_area);
        let is_vertical = gap_x <= 0.0
            || gap_y > 0.0 && (self.style.is_upright || wire.route == Route::VerticalCurve);
        let start = side_anchor(from, to, is_vertical, clear);

        let end = side_anchor(to, from, is_vertical, clear);
        let path = match wire.route {
            Route::Curve | Route::VerticalCurve => s_curve(start, end, is_vertical, 20),
            Route::AxisAligned => {
                let size = |spot: PartBounds| {
                    if is_vertical { spot.symbol_area.width() } else { spot.symbol_area.height() }
                };
                let level = if size(from) <= size(to) { start } else { end };
                let snap = |point: Point| {
                    if is_vertical {
                        Point { x: level.x, ..point }
                    } else {
                        Point { y: level.y, ..point }
                    }
                };

                vec![snap(start), snap(end)]
            }
            Route::Straight => {
                let ends = [
                    border_point(from, to.symbol_area.centre(), clear),
                    border_point(to, from.symbol_area.centre(), clear),
                ];
                let (_, direction) = point_along(&ends, 0.0);
                let shift = if has_opposite { self.scaled(20.0).max(13.0) } else { 0.0 };
                ends.map(|end| end.moved(direction.y * shift, -direction.x * shift)).to_vec()
            }
            Route::ArcAbove | Route::ArcBelow => {
                self.arc_between(from, to, wire.route == Route::ArcAbove)
            }
        };

        (path_length(&path) > 4.0).then_some(path)
    }

    /// Returns an arc alongside a row or a column. Longer arcs swing further out.
    fn arc_between(&self, from: PartBounds, to: PartBounds, is_over: bool) -> Vec<Point> {
        let a = from.symbol_area.centre();
        let b = to.symbol_area.centre();
        let bounds = self.bounds;
        let out = if is_over { -1.0 } else { 1.0 };
        let clear = self.scaled(8.0);
        let is_row = (a.x - b.x).abs() >= (a.y - b.y).abs();

        let reach = a.distance(b) / if is_row { bounds.width() } else { bounds.height() };
        let end = |spot: PartBounds, other: Point| {
            let centre = spot.symbol_area.centre();
            // Longer arcs start closer to the symbol's centre, so that they do not cross shorter arcs.
            let lean = 0.42 * (1.0 - reach) * (1.0 - reach);
            if is_row {
                centre.moved(
                    (other.x - centre.x).signum() * spot.symbol_area.width() * lean,
                    out * (spot.symbol_area.height() / 2.0 + clear),
                )
            } else {
                Point {
                    x: if is_over {
                        spot.symbol_area.left - clear
                    } else {
                        spot.area_with_caption.right + clear
                    },
                    y: centre.y + (other.y - centre.y).signum() * spot.symbol_area.height() * lean,
                }
            }
        };

        let start = end(from, b);
        let stop = end(to, a);
        let room = match (is_row, is_over) {
            (true, true) => start.y.min(stop.y) - bounds.top,
            // Leave space for a line of text at the bottom of the picture.
            (true, false) => bounds.bottom - self.scaled(22.0) - start.y.max(stop.y),
            (false, true) => start.x.min(stop.x) - bounds.left,
            (false, false) => bounds.right - start.x.max(stop.x),
        };

        let rise = out
            * 1.3
            * ((room - self.scaled(14.0)).max(0.0) * (0.3 + 0.75 * reach).min(1.0))
                .max(room.min(self.scaled(34.0)));
        let control = |end: Point, other: Point| {
            let point = end.towards(other, 0.14);
            if is_row { point.moved(0.0, rise) } else { point.moved(rise, 0.0) }
        };
        bezier_points([start, control(start, stop), control(stop, start), stop], 28)
    }

    fn draw_wire(&mut self, wire: &Wire, path: &[Point]) {
        let colours = palette(wire.tone);
        let is_idle = wire.link.is_some_and(|(a, b)| {
            [a, b].into_iter().any(|node| self.style.is_node_down(Key::node(node)))
        });
        let is_arc = matches!(wire.route, Route::ArcAbove | Route::ArcBelow);
        let is_directed = is_arc || matches!(wire.stroke, Stroke::Arrow | Stroke::Bold);
        let cut = self.record_shown_cut(wire.link, !is_directed);

        let (paint, thick) = match wire.tone {
            Tone::Quiet => {
                (if wire.stroke == Stroke::Line { Paint::Wire } else { Paint::Line }, 1.5)
            }
            Tone::Plain => (Paint::Ink, self.scaled(4.5)),
            _ => (colours.line, self.scaled(2.6).max(1.6)),
        };

        let pen = Pen::new(paint, thick);
        match wire.stroke {
            Stroke::Line | Stroke::Track if cut.is_any() || is_idle => {
                self.draw_polyline(path, Pen::thin(Paint::Line).dashed(true))
            }
            Stroke::Line => self.draw_polyline(path, pen),
            Stroke::Dashed => self.draw_polyline(path, Pen::new(colours.line, 1.6).dashed(true)),
            Stroke::Arrow => self.draw_arrow(path, pen, self.scaled(8.0).max(5.0)),
            Stroke::Track if wire.tone == Tone::Doubt => {}
            Stroke::Track => self.paint_underneath(|canvas| {
                canvas.draw_polyline(path, Pen::new(colours.tint, canvas.scaled(28.0)))
            }),
            Stroke::Bold => {
                let inner = [
                    point_along(path, self.scaled(12.0) / path_length(path)).0,
                    point_along(path, 1.0 - self.scaled(12.0) / path_length(path)).0,
                ];
                self.draw_polyline(&inner, Pen::new(colours.tint, self.scaled(32.0)));

                self.draw_arrow(
                    &inner,
                    Pen::new(colours.line, self.scaled(7.0)),
                    self.scaled(14.0),
                );
            }
        }

        // Arcs run close to each other, so a long mark would cross the neighbours.
        self.draw_cut(path, cut, if is_arc { 12.0 } else { 30.0 });
        if let Some((look, per_second)) = wire.stream
            && !cut.forward
        {
            let size = self.scaled(if per_second > 64 { 14.0 } else { 22.0 }).max(8.0);
            self.draw_stream(path, per_second, size, |canvas, at, _| {
                canvas.draw_moving_dot(at, size, look, wire.tone)
            });
        }
    }

    /// Runs `paint`, and moves the marks that it adds beneath all others.
    pub fn paint_underneath(&mut self, paint: impl FnOnce(&mut Self)) {
        let before = self.marks.len();
        paint(self);
        let added = self.marks.len() - before;
        self.marks.rotate_right(added);
    }

    fn draw_wire_label(&mut self, wire: &Wire, touch: Option<&ClickAction>, path: &[Point]) {
        if let Some(sign) = wire.sign {
            let near_end = 1.0 - self.scaled(16.0) / path_length(path);
            let fraction = if wire.label.is_empty() && wire.route != Route::AxisAligned {
                0.5
            } else {
                near_end
            };
            self.draw_sign(point_along(path, fraction).0, self.scaled(22.0).max(14.0), sign);
        }

        if wire.label.is_empty() {
            return;
        }
        if matches!(wire.stroke, Stroke::Bold | Stroke::Track) {
            let at = point_along(path, 0.5).0;
            let font = self.style.title_font(wire.tone);
            let above = self.scaled(34.0);
            let aside = font.width(&wire.label) / 2.0 + self.scaled(24.0);
            let places = if (path[0].x - at.x).abs() > (path[0].y - at.y).abs() {
                [at.moved(0.0, -above), at.moved(0.0, above)]
            } else {
                [at.moved(aside, 0.0), at.moved(-aside, 0.0)]
            };

            places
                .into_iter()
                .any(|place| self.try_draw_text(place, &wire.label, font, self.bounds));
            return;
        }

        let has_arrow = wire.stroke == Stroke::Arrow;
        let places = [0.5, 0.38, 0.62, 0.28, 0.72].map(|fraction| point_along(path, fraction));
        let Some((at, direction)) = places
            .into_iter()
            .find(|(at, _)| self.is_area_free(self.pill_area(*at, &wire.label, has_arrow)))
        else {
            return;
        };

        self.draw_pill(at, &wire.label, (wire.tone, wire.is_reply), has_arrow.then_some(direction));
        if let Some(touch) = touch {
            let area = self.pill_area(at, &wire.label, has_arrow);
            self.add_click_target(
                area.inset(-(12.5 - area.height() / 2.0).max(0.0)),
                touch,
                format!("Change “{}”", wire.label),
            );
        }
    }
}

/// Returns the point at which a wire leaves the part `spot` towards the part `other`. The point lies outside the
/// caption of `spot`.
fn side_anchor(spot: PartBounds, other: PartBounds, is_vertical: bool, clearance: f64) -> Point {
    let centre = spot.symbol_area.centre();
    let target = other.symbol_area.centre();
    let PartBounds { symbol_area: body, area_with_caption: whole, .. } = spot;
    let has_side_caption = (whole.centre().x - centre.x).abs() > 2.0;
    let (wide, high) = if has_side_caption { (whole, body) } else { (body, whole) };
    if is_vertical {
        if target.y > centre.y {
            Point { y: high.bottom + clearance, ..centre }
        } else {
            Point { y: high.top - clearance, ..centre }
        }
    } else if target.x > centre.x {
        Point { x: wide.right + clearance, ..centre }
    } else {
        Point { x: wide.left - clearance, ..centre }
    }
}

/// Returns the point at which a straight line from the centre of `spot` to `target` crosses the outline of `spot`,
/// moved outwards by `clearance`.
fn border_point(spot: PartBounds, target: Point, clearance: f64) -> Point {
    let centre = spot.symbol_area.centre();
    let half_x = spot.symbol_area.width() / 2.0;
    let half_y = spot.symbol_area.height() / 2.0;
    let distance = centre.distance(target).max(0.01);
    let reach = if spot.is_round {
        half_x
    } else {
        distance
            * (half_x / (target.x - centre.x).abs())
                .min(half_y / (target.y - centre.y).abs())
                .min(1.0)
    };

    centre.towards(target, (reach + clearance) / distance)
}

/// Returns an identifier for a wire, which stays the same as long as the wire connects the same parts by the same
/// route.
fn wire_id(wire: &Wire) -> u64 {
    let numbers = |key: Key| key.0.bytes().map(u64::from).chain([key.1]);
    numbers(wire.from)
        .chain(numbers(wire.to))
        .fold(wire.route as u64, |hash, next| hash.wrapping_mul(1_000_003) ^ next)
}
