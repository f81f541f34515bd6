//! Lays out peers on an ellipse, so that a straight wire between two peers crosses neither a third peer nor a caption.

use std::f64::consts::TAU;

use faultline_sim::stage::{Figure, Part, PartKind, Side};

use super::with_key_and_action;
use crate::Rect;
use crate::released::frame::{Align, Frame, UNLIMITED_HEIGHT_SLACK};
use crate::style::Style;

/// Returns the side on which the caption of figure `index` goes, in a circle of `count` figures. This side faces away
/// from the centre.
fn caption_side(index: usize, count: usize) -> Side {
    match 2 * index {
        0 => Side::Above,
        twice if twice < count => Side::Right,
        twice if twice == count => Side::Below,
        _ => Side::Left,
    }
}

impl<'a> Style<'a> {
    /// Returns a frame with the figures arranged clockwise from the top. Parts that are not figures are left out.
    pub(super) fn circle_frame(self, parts: &'a [Part]) -> Frame<'a> {
        let count = parts.len();
        let size = self.scaled(self.by_orientation(80.0, 56.0)).max(34.0);
        let seat = |(index, part): (usize, &'a Part)| {
            let PartKind::Figure(figure) = &part.what else { return None };
            let side = caption_side(index, count);
            let frame =
                self.sized_figure_frame(&Figure { caption_side: side, ..figure.clone() }, size);
            Some((index, side, with_key_and_action(self, frame, part)))
        };

        let seats: Vec<_> = parts.iter().enumerate().filter_map(seat).collect();
        // The width of a figure with its caption has a lower bound, so that the figures do not move when a caption
        // changes.
        let least_width = size + self.scaled(self.by_orientation(120.0, 90.0)).max(82.0);
        let width = seats.iter().map(|(.., it)| it.width.minimum).fold(least_width, f64::max);
        let above = seats.first().map_or(size, |(.., it)| it.height_and_slack(width).0);
        let below = seats.iter().find(|(_, side, _)| *side == Side::Below);
        let below = below.map_or(size * 1.2, |(.., it)| it.height_and_slack(width).0);

        let diameter = size * count as f64 * 0.5;
        Frame::fixed(2.0 * width - size + diameter, above + below - size + diameter)
            .with_growth(6.0, self.scaled(260.0))
            .with_height_slack(UNLIMITED_HEIGHT_SLACK)
            .with_background(move |canvas, area| {
                let half = size / 2.0;
                let orbit = Rect {
                    left: area.left + width - half,
                    top: area.top + above - half,
                    right: area.right - width + half,
                    bottom: area.bottom - below + half,
                };

                for (index, side, frame) in &seats {
                    let angle = TAU * *index as f64 / count as f64;
                    let at = orbit.at(0.5 + libm::sin(angle) / 2.0, 0.5 - libm::cos(angle) / 2.0);
                    let width = width.min(frame.width.ideal);
                    let height = frame.height_and_slack(width).0;
                    let (left, top) = match side {
                        Side::Above => (at.x - width / 2.0, at.y + half - height),
                        Side::Below => (at.x - width / 2.0, at.y - half),
                        Side::Left => (at.x + half - width, at.y - height / 2.0),
                        Side::Right => (at.x - half, at.y - height / 2.0),
                    };

                    frame.paint_in(
                        canvas,
                        Rect::from_origin_size(left, top, width, height),
                        Align::Middle,
                    );
                }
            })
    }
}
