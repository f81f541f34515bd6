//! The objects that look the same in all labs: machines, people, signs and gauges.

use std::f64::consts::{FRAC_PI_2, TAU};

use super::{Brush, Sheet, bold, fill, stroke};
use crate::{Emblem, Glyph, Paint, Point, Rect, Sign, Tone, arc_points, palette, xywh};

impl Sheet<'_> {
    /// Draws a machine as a white card with a soft shadow. [`Tone::Pending`] makes it dashed.
    pub fn card(&mut self, area: Rect, tone: Tone) {
        self.canvas.draw_card(area, tone);
    }

    /// Draws a tinted area behind things that belong together.
    pub fn panel(&mut self, area: Rect, tone: Tone) {
        let brush = if tone == Tone::Pending { Brush::RESERVED } else { fill(palette(tone).tint) };
        self.rect(area, self.pick(22.0, 14.0, 14.0), brush);
    }

    /// Draws a data store as a cylinder.
    pub fn drum(&mut self, area: Rect, tone: Tone) {
        self.canvas.draw_drum(area, tone);
    }

    /// Draws a process as a disc, with a short name if that fits. The badges of its node move to the disc.
    pub fn process(&mut self, centre: Point, radius: f64, tone: Tone, name: &str) {
        let area = Rect::around(centre, radius);
        self.canvas.set_symbol_area(area, true);
        let style = bold(radius * 0.56, self.canvas.draw_process(centre, radius, tone));
        let is_down = self.canvas.style.is_node_down(self.canvas.current_key);
        if !is_down && self.text_width(name, style) + 4.0 <= area.width() {
            self.text_in(area, name, style);
        }
    }

    /// Draws a process that has crashed.
    pub fn cracked_disc(&mut self, centre: Point, radius: f64) {
        self.canvas.draw_cracked_disc(centre, radius);
    }

    /// Draws a person's head and shoulders in a square with this side, and a sign for what the person gets.
    pub fn person(&mut self, centre: Point, side: f64, paint: Paint, sign: Option<Sign>) {
        self.glyph(centre, side, Glyph::Emblem(Emblem::Person), paint);
        if let Some(sign) = sign {
            let at = centre.moved(side * 0.28, side * 0.34);
            let size = (side * 0.42).clamp(12.0, 28.0);
            self.circle(at, size * 0.57, fill(Paint::Surface));
            self.sign(at, size, sign);
        }
    }

    /// Draws a round sign.
    pub fn sign(&mut self, centre: Point, diameter: f64, sign: Sign) {
        self.canvas.draw_sign(centre, diameter, sign);
    }

    /// Draws a sign on the top right corner of an area.
    pub fn badge(&mut self, area: Rect, sign: Sign) {
        self.canvas.draw_badge(area, false, sign);
    }

    /// Draws a short label in a solid pill, and returns its area.
    pub fn pill(&mut self, centre: Point, text: &str, tone: Tone) -> Rect {
        self.canvas.draw_pill(centre, text, (tone, false), None);
        self.canvas.pill_area(centre, text, false)
    }

    /// Like [`pill`](Sheet::pill), but outlined, as replies are.
    pub fn outlined_pill(&mut self, centre: Point, text: &str, tone: Tone) -> Rect {
        self.canvas.draw_pill(centre, text, (tone, true), None);
        self.canvas.pill_area(centre, text, false)
    }

    /// Draws a bar that is filled from the left to a share from 0 to 1, with a black mark at the share `limit`.
    pub fn meter(&mut self, area: Rect, share: f64, paint: Paint, limit: Option<f64>) {
        let radius = area.height() / 2.0;
        self.rect(area, radius, fill(Paint::Sunken));
        let share = if share > 0.0 { share.min(1.0) } else { 0.0 };
        self.rect(Rect { right: area.at(share, 0.0).x, ..area }, radius, fill(paint));
        if let Some(limit) = limit {
            let x = area.at(limit.clamp(0.0, 1.0), 0.0).x;
            self.rect(
                xywh(x - 1.5, area.top - 5.0, 3.0, area.height() + 10.0),
                1.5,
                fill(Paint::Ink),
            );
        }
    }

    /// Draws a share of a ring, clockwise from the top, for the time that a timer has left.
    pub fn timer_arc(&mut self, centre: Point, radius: f64, share: f64, brush: Brush) {
        if share > 0.0 {
            let end = TAU * share.min(1.0) - FRAC_PI_2;
            self.path(&arc_points(centre, (radius, radius), -FRAC_PI_2, end), brush);
        }
    }

    /// Draws a clock face, for something that waits.
    pub fn clock(&mut self, centre: Point, radius: f64, paint: Paint) {
        let width = (radius * 0.15).max(1.2);
        self.circle(centre, radius, fill(Paint::Surface).edge(paint, width));
        let hands =
            [centre.moved(0.0, -0.55 * radius), centre, centre.moved(0.4 * radius, 0.25 * radius)];
        self.path(&hands, stroke(paint, width));
    }

    /// Draws a stopwatch, for a timeout. It widens if its text needs the room.
    pub fn stopwatch(&mut self, centre: Point, radius: f64, text: &str) {
        let style = bold((radius * 0.7).min(21.0), Paint::Seen);
        let ring = (radius * 0.11).max(2.2);
        let width = (self.text_width(text, style) + 10.0).max(2.0 * radius);
        let face = Rect::from_centre_size(centre, width, 2.0 * radius);
        self.icon(
            "M0 0V-6M-5-6H5",
            face.at(0.5, 0.0),
            radius / 22.0,
            stroke(Paint::Seen, ring * 1.15),
        );

        self.rect(face, radius, fill(Paint::Surface).edge(Paint::Seen, ring));
        self.text_in(face, text, style);
    }

    /// Draws an on/off switch.
    pub fn switch(&mut self, area: Rect, is_on: bool) {
        let radius = area.height() / 2.0;
        self.rect(area, radius, fill(if is_on { Paint::Blue } else { Paint::Line }));
        let x = if is_on { area.width() - radius } else { radius };
        self.circle(area.offset(x, radius), radius * 0.78, fill(Paint::Surface));
    }
}
