//! The calls that one request causes, as a tree through the layers.

use faultline_sim::stage::{Call, ClickAction, Emblem, Fan, Key, Layer, Look, Sign, Tone};

use crate::canvas::{Canvas, Pen};
use crate::glyphs::Glyph;
use crate::mark::Anchor;
use crate::palette::Paint;
use crate::released::frame::{Frame, UNLIMITED_HEIGHT_SLACK};
use crate::shapes::s_curve;
use crate::style::Style;
use crate::{Point, Rect};

impl<'a> Style<'a> {
    pub(super) fn fan_frame(self, fan: &'a Fan) -> Frame<'a> {
        let count = fan.layers.len() as f64;
        let (width, height) = self.by_orientation(
            (self.scaled(210.0) * count, self.scaled(340.0)),
            (self.scaled(400.0), self.scaled(80.0) * count + 70.0),
        );
        Frame::fixed(width, height)
            .fill_width(8.0)
            .with_height_slack(UNLIMITED_HEIGHT_SLACK)
            .with_background(move |canvas, area| canvas.draw_fan(fan, area))
    }
}

impl Canvas<'_> {
    fn draw_fan(&mut self, fan: &Fan, area: Rect) {
        let is_upright = self.style.is_upright;
        let last = fan.layers.len().saturating_sub(1);
        // Relative sizes: 1.1 for a service, 0.7 for a gap, and 1.9 for the store.
        let total = last as f64 * 1.8 + 1.9;
        let (mut before, mut lines, mut dots): (Vec<Point>, Vec<_>, Vec<_>) = Default::default();
        for (index, layer) in fan.layers.iter().enumerate() {
            let from = index as f64 * 1.8 / total;
            let to = (index as f64 * 1.8 + if index == last { 1.9 } else { 1.1 }) / total;
            let slot = if is_upright {
                Rect { top: area.at(0.0, from).y, bottom: area.at(0.0, to).y, ..area }
            } else {
                Rect { left: area.at(from, 0.0).x, right: area.at(to, 0.0).x, ..area }
            };

            let mut inside = slot;
            self.with_key(Key::node(layer.node), |canvas| {
                inside = canvas.draw_layer(layer, slot, (index == 0, index == last))
            });
            if index > 0 {
                self.draw_amplification(&fan.layers[index - 1], layer, area, from - 0.35 / total);
            }

            let count = layer.calls.len().max(1) as f64;
            let spread = |call: usize| (call as f64 + 0.5) / count;
            let entry = |call: usize| match (is_upright, index == last) {
                (true, false) => inside.at(spread(call), 0.5),
                (true, true) => Point { y: slot.top, ..inside.at(spread(call), 0.0) },
                (false, false) => inside.at(0.5, spread(call)),
                (false, true) => Point { x: slot.left, ..inside.at(0.0, spread(call)) },
            };

            let thick = (self.scaled(9.0) / libm::sqrt(count)).clamp(0.8, self.scaled(4.5));
            let from_parent = |(call, it): (usize, &Call)| {
                Some((s_curve(*before.get(it.parent)?, entry(call), is_upright, 12), *it, thick))
            };
            lines.extend(layer.calls.iter().enumerate().filter_map(from_parent));
            before = (0..layer.calls.len()).map(entry).collect();

            match index {
                0 => {}
                _ if index == last => self.draw_outcomes(&layer.calls, inside),
                _ => {
                    let size = (if is_upright { inside.width() } else { inside.height() } / count
                        * 0.85)
                        .min(self.scaled(if is_upright { 36.0 } else { 56.0 }));
                    dots.extend(
                        before
                            .iter()
                            .zip(&layer.calls)
                            .map(|(at, call)| (*at, size, call.is_retry)),
                    );
                }
            }
        }

        for (line, call, thick) in lines {
            self.draw_polyline(
                &line,
                Pen::new(if call.is_retry { Paint::Doubt } else { Paint::Blue }, thick),
            );
        }

        for (at, size, is_retry) in dots {
            if is_retry {
                self.draw_sign(at, size, Sign::Retry)
            } else {
                self.draw_request_dot(at, size, Look::Waits, None)
            }
        }

        if let Some(client) = fan.layers.first() {
            self.with_key(Key::node(client.node), |canvas| canvas.draw_fan_client(client));
        }
    }

    /// Shows the factor by which the calls grow between two layers, at the fraction `along` of the flow through `area`.
    fn draw_amplification(&mut self, caller: &Layer, layer: &Layer, area: Rect, along: f64) {
        let calls = caller.calls.len();
        let is_upright = self.style.is_upright;
        if calls == 0 || layer.calls.len() <= calls {
            return;
        }

        let at = if is_upright {
            area.at(0.08, along)
        } else {
            area.at(along, 0.0).moved(0.0, self.scaled(62.0))
        };

        let factor = layer.calls.len().div_ceil(calls);
        let text = format!("× {factor}{}", if is_upright { "" } else { " tries" });
        self.draw_pill(at, &text, (Tone::Doubt, true), None);
    }

    /// Draws a layer's outline and caption, and returns the area for its calls.
    fn draw_layer(
        &mut self,
        layer: &Layer,
        slot: Rect,
        (is_client, is_store): (bool, bool),
    ) -> Rect {
        let tone = if layer.is_faulty { Tone::Bad } else { Tone::Plain };
        self.add_part_bounds(slot);
        self.add_click_target(
            slot,
            &ClickAction::Node(layer.node),
            self.style.describe_node(layer.node, layer.title.to_string()),
        );

        match (is_client, is_store) {
            (true, _) => {}
            (_, true) => self.draw_drum(slot, tone),
            (_, false) => self.draw_card(slot, tone),
        }

        if layer.is_faulty {
            self.draw_badge(slot, false, Sign::Fault);
        }

        let inside = self.draw_layer_caption(layer, slot, tone, (is_client, is_store));
        if is_client {
            self.set_symbol_area(
                Rect::around(inside.centre(), self.scaled(self.style.by_orientation(42.0, 30.0))),
                false,
            );
        }

        if is_store && self.style.is_upright {
            Rect { top: slot.top + 2.0 * self.drum_lid_half_height(slot), ..inside }
        } else {
            inside
        }
    }

    /// Draws a layer's title and its number of calls, and returns the rest of the slot.
    fn draw_layer_caption(
        &mut self,
        layer: &Layer,
        slot: Rect,
        tone: Tone,
        (is_client, is_store): (bool, bool),
    ) -> Rect {
        let count = layer.calls.len();
        let figure = format!(
            "{count} {}{}",
            if is_client { "request" } else { "call" },
            if count == 1 { "" } else { "s" }
        );

        let title = self.style.title_font(Tone::Plain);
        let large = self.style.font(
            self.style.by_orientation(30.0, 22.0),
            true,
            self.style.title_font(tone).paint,
        );

        let height = title.line_height() + large.line_height();
        let (at, inside) = if self.style.is_upright {
            (
                Point { x: slot.left + 48.0, y: slot.centre().y - height / 2.0 },
                Rect { left: slot.left + 100.0, ..slot.inset(6.0) },
            )
        } else {
            let top = slot.top
                + if is_store {
                    2.0 * self.drum_lid_half_height(slot) + self.scaled(4.0)
                } else {
                    self.scaled(16.0)
                };

            (
                Point { y: top, ..slot.centre() },
                Rect {
                    top: slot.top + height + self.scaled(58.0),
                    ..slot.inset(self.scaled(20.0))
                },
            )
        };

        self.draw_text(
            at.moved(0.0, title.line_height() / 2.0),
            &layer.title,
            title,
            Anchor::Middle,
        );

        self.draw_text(
            at.moved(0.0, height - large.line_height() / 2.0),
            &figure,
            large,
            Anchor::Middle,
        );
        inside
    }

    fn draw_fan_client(&mut self, client: &Layer) {
        let Some(body) = self.bounds_of(self.current_key).map(|spot| spot.symbol_area) else {
            return;
        };
        if self.style.is_node_down(self.current_key) {
            return self.draw_cracked_disc(body.centre(), body.width() / 2.0);
        }

        self.draw_rect(body, body.width() * 0.28, Paint::Surface, Pen::thin(Paint::Wire));
        self.draw_glyph(
            body.centre(),
            body.width() * 0.54,
            Glyph::Emblem(Emblem::Person),
            Paint::Ink,
        );

        match client.calls.first().map(|call| call.look) {
            Some(Look::Served) => self.draw_badge(body, false, Sign::Right),
            Some(Look::Failed | Look::Rejected) => self.draw_badge(body, false, Sign::Wrong),
            Some(Look::Waits | Look::Abandoned) | None => {}
        }
    }

    /// Fills an area with a dot for each call.
    fn draw_outcomes(&mut self, calls: &[Call], area: Rect) {
        let count = calls.len().max(16) as f64;
        let columns = libm::sqrt(count * area.width() / area.height().max(1.0)).ceil();
        let rows = (count / columns).ceil();
        let size = (area.width() / columns).min(area.height() / rows).min(self.scaled(40.0)) * 0.84;
        for (index, call) in calls.iter().enumerate() {
            let at = area.at(
                (index as f64 % columns + 0.5) / columns,
                ((index as f64 / columns).floor() + 0.5) / rows,
            );
            self.draw_request_dot(at, size, call.look, None);
        }
    }
}
