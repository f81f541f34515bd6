//! The latest messages between two parties, one row each.

use faultline_sim::stage::{ClickAction, Key, Sign, Tone, Transmission};

use crate::Rect;
use crate::canvas::{Canvas, Pen};
use crate::palette::Paint;
use crate::released::frame::{Frame, UNLIMITED_HEIGHT_SLACK};
use crate::style::Style;

/// Number of messages shown.
const MESSAGE_ROWS: usize = 4;

impl<'a> Style<'a> {
    pub(super) fn exchange_frame(self, messages: &'a [Transmission]) -> Frame<'a> {
        let row = (self.label_font(Tone::Plain).size * 4.0).max(self.scaled(70.0));
        Frame::fixed(self.scaled(300.0).max(170.0), row * MESSAGE_ROWS as f64)
            .fill_width(8.0)
            .with_height_slack(UNLIMITED_HEIGHT_SLACK)
            .with_background(move |canvas, area| {
                let height = area.height() / MESSAGE_ROWS as f64;
                for (index, message) in
                    messages[messages.len().saturating_sub(MESSAGE_ROWS)..].iter().enumerate()
                {
                    let strip = Rect::from_origin_size(
                        area.left,
                        area.top + index as f64 * height,
                        area.width(),
                        height,
                    );
                    canvas.with_key(Key("message", message.id.0), |canvas| {
                        canvas.draw_transmission(message, strip)
                    });
                }
            })
    }
}

impl Canvas<'_> {
    fn draw_transmission(&mut self, message: &Transmission, strip: Rect) {
        let scene = self.style.scene;
        let size = self.scaled(36.0).max(20.0);
        let left = strip.at(0.0, 0.58);
        let right = strip.at(1.0, 0.58).moved(-size * 1.1, 0.0);
        let (from, to) = if message.is_reply { (right, left) } else { (left, right) };
        let duration = message.arrives_at.since(message.sent_at).us().max(1) as f64;
        let reach = if message.loss.is_some() { 0.66 } else { 1.0 };
        let progress = (scene.time.since(message.sent_at).us() as f64 / duration).min(1.0);
        let tip = from.towards(to, progress * reach);
        let pen = Pen::new(Paint::Blue, self.scaled(2.8).max(1.8));

        self.draw_polyline(&[tip, to], Pen::thin(Paint::Line).dashed(true));
        let note = self.style.note_font(message.reason.1);
        let above = left.moved(note.width(&message.reason.0) / 2.0 + 6.0, -note.size * 1.9);
        self.try_draw_text(above, &message.reason.0, note, strip);
        match &message.loss {
            _ if progress < 1.0 => self.draw_polyline(&[from, tip], pen),
            None => self.draw_arrow(&[from, to], pen, self.scaled(9.0)),
            Some(loss) => {
                self.draw_polyline(&[from, tip], pen);
                self.draw_sign(tip, size, Sign::Wrong);
                self.try_draw_text(
                    tip.moved(0.0, -note.size * 1.9),
                    loss,
                    self.style.label_font(Tone::Bad),
                    strip,
                );
            }
        }

        if let Some(sign) = message.result {
            self.draw_sign(right.moved(size * 0.6, 0.0), size * 0.9, sign);
        }

        // The label travels with the message, and comes to rest once the flight has ended.
        let half = self.pill_area(from, &message.label, true).width() / 2.0 / from.distance(to);
        let rest = if message.loss.is_some() { half.min(0.5) } else { 0.5 };
        let at = from.towards(
            to,
            if progress < 1.0 {
                (progress * reach).clamp(half.min(0.5), (1.0 - half).max(0.5))
            } else {
                rest
            },
        );

        let direction = crate::Point { x: if message.is_reply { -1.0 } else { 1.0 }, y: 0.0 };
        self.draw_pill(at, &message.label, (Tone::Special, message.is_reply), Some(direction));
        if let Some(flight) = scene.messages.iter().find(|flight| flight.message.id == message.id) {
            let flight = &flight.message;
            let words =
                format!("{} from {} to {}: {}", flight.kind, flight.from, flight.to, flight.text);
            self.add_click_target(
                self.pill_area(at, &message.label, true).inset(-1.0),
                &ClickAction::Message(message.id),
                words,
            );
        }
    }
}
