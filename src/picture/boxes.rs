//! Text in boxes: five styles, nine places within a box, and the division of rectangles.
//!
//! ```
//! use faultline_picture::boxes::{Place, figure, note, title};
//! use faultline_picture::{Rect, Sheet, Tone};
//!
//! fn draw_queue(sheet: &mut Sheet, card: Rect, waiting: u64) {
//!     let body = sheet.titled_card(card, Tone::Plain, &[title("Queue", Tone::Plain)]);
//!     let [count, gauge] = body.rows([4, 1], sheet.gap());
//!     sheet.write(count, Place::Centre, &[figure(waiting, Tone::Doubt), note("waiting", Tone::Quiet)]);
//!     sheet.meter(gauge, waiting as f64 / 100.0, faultline_picture::Paint::Doubt, None);
//! }
//! ```

use crate::fitting::LINE_HEIGHT;
use crate::{Anchor, Paint, Rect, Sheet, TextStyle, Tone, bold, palette, regular};

/// The factor by which the largest text of a box shrinks until everything fits.
const SHRINK_STEP: f64 = 0.94;

/// A text in one of the five styles. An empty one takes no room.
#[derive(Clone, Debug)]
pub struct Text {
    text: String,
    /// The greatest font size in the wide layout, and in the others.
    sizes: (f64, f64),
    is_bold: bool,
    paint: Paint,
}

/// Returns the number that a picture is about. It is as large as its box allows.
pub fn figure(text: impl ToString, tone: Tone) -> Text {
    Text { sizes: (88.0, 34.0), ..label(text, tone) }
}

/// Returns the state of the mechanism, such as "Breaker is open".
pub fn heading(text: impl ToString, tone: Tone) -> Text {
    Text { sizes: (28.0, 17.0), ..label(text, tone) }
}

/// Returns the name of an object.
pub fn title(text: impl ToString, tone: Tone) -> Text {
    Text { sizes: (20.0, 15.0), ..label(text, tone) }
}

/// Returns a small bold text.
pub fn label(text: impl ToString, tone: Tone) -> Text {
    Text { text: text.to_string(), sizes: (18.0, 13.0), is_bold: true, paint: palette(tone).text }
}

/// Returns a small regular text. [`Tone::Quiet`] is grey.
pub fn note(text: impl ToString, tone: Tone) -> Text {
    Text { sizes: (16.0, 13.0), is_bold: false, ..label(text, tone) }
}

impl Text {
    /// Sets the colour, for a text on a solid shape.
    pub fn paint(self, paint: Paint) -> Text {
        Text { paint, ..self }
    }

    fn style(&self, sheet: &Sheet, most: f64) -> TextStyle {
        let size = most.min(if sheet.is_wide() { self.sizes.0 } else { self.sizes.1 });
        if self.is_bold { bold(size, self.paint) } else { regular(size, self.paint) }
    }
}

/// The place of texts within their box.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Place {
    TopLeft,
    Top,
    TopRight,
    Left,
    Centre,
    Right,
    BottomLeft,
    Bottom,
    BottomRight,
}

impl Sheet<'_> {
    /// Returns the layout's unit of spacing.
    pub fn gap(&self) -> f64 {
        self.pick(12.0, 8.5, 8.5)
    }

    /// Returns the width that a text needs for one line.
    pub fn width_of(&self, text: &Text) -> f64 {
        self.text_width(&text.text, text.style(self, f64::INFINITY))
    }

    /// Writes texts below one another, and returns the area that they cover. A text that is too wide shrinks, or else
    /// wraps. If they are too high together, the largest shrinks first.
    pub fn write(&mut self, area: Rect, place: Place, texts: &[Text]) -> Rect {
        let column = place as usize % 3;
        let row = place as usize / 3;
        let leading = 0.42 * self.gap();
        let anchor = [Anchor::Start, Anchor::Middle, Anchor::End][column];
        let texts = || texts.iter().filter(|it| !it.text.is_empty());

        let style = |sheet: &Sheet, text: &Text, most| {
            let style = text.style(sheet, most).anchor(anchor);
            let must_wrap = sheet.text_width(&text.text, style.fit(area.width())) > area.width()
                && text.text.contains(' ');
            if must_wrap {
                text.style(sheet, most.min(sheet.pick(20.0, 13.0, 13.0)))
                    .anchor(anchor)
                    .wrap(area.width())
            } else {
                style.fit(area.width())
            }
        };

        let height = |most| {
            let heights = texts().map(|it| {
                let (setting, lines) = self.set_lines(&it.text, style(self, it, most));
                setting.size * (1.02 + lines.len().saturating_sub(1) as f64 * LINE_HEIGHT) + leading
            });
            (heights.sum::<f64>() - leading).max(0.0)
        };

        let mut most = texts().map(|it| it.sizes.0).fold(0.0, f64::max).min(area.height());
        let mut needed = height(most);
        while needed > area.height() && most > self.canvas.style.least_font {
            most *= SHRINK_STEP;
            needed = height(most);
        }

        let mut at =
            area.at(column as f64 / 2.0, row as f64 / 2.0).moved(0.0, -needed * row as f64 / 2.0);
        let mut covered = Rect::around(at, 0.0);
        for text in texts() {
            let style = style(self, text, most);
            covered =
                covered.union(&self.write_lines(at, &text.text, style, crate::sheet::Origin::Top));
            at.y = covered.bottom + leading;
        }
        covered
    }

    /// Like [`write`](Sheet::write), but only if the texts are within the sheet and cover no earlier text.
    pub fn write_if_free(&mut self, area: Rect, place: Place, texts: &[Text]) -> bool {
        self.keep_if_free(&|sheet| sheet.write(area, place, texts))
    }

    /// Returns the inside of a card, clear of the badges on its corners.
    pub fn padded(&self, card: Rect) -> Rect {
        let padding = self.pick(19.0, 9.0, 9.0);
        Rect {
            top: card.top + padding,
            bottom: card.bottom - padding,
            ..card.inset(2.0 * self.gap())
        }
    }

    /// Writes the heading of a card, and returns the body below it.
    pub fn card_heading(&mut self, card: Rect, texts: &[Text]) -> Rect {
        let area = Rect { right: card.right - self.gap() / 2.0, ..self.padded(card) };
        card.inset(self.gap()).under(self.write(area, Place::TopLeft, texts), self.gap() / 2.0)
    }

    /// Draws a [card](Sheet::card) with a heading, and returns its body.
    pub fn titled_card(&mut self, card: Rect, tone: Tone, texts: &[Text]) -> Rect {
        self.card(card, tone);
        self.card_heading(card, texts)
    }
}

impl Rect {
    /// Divides the rectangle into rows, whose heights have these proportions.
    pub fn rows<const N: usize>(&self, weights: [u32; N], gap: f64) -> [Rect; N] {
        divide((self.top, self.bottom), weights, gap).map(|(top, bottom)| Rect {
            top,
            bottom,
            ..*self
        })
    }

    /// Divides the rectangle into columns, whose widths have these proportions.
    pub fn columns<const N: usize>(&self, weights: [u32; N], gap: f64) -> [Rect; N] {
        divide((self.left, self.right), weights, gap).map(|(left, right)| Rect {
            left,
            right,
            ..*self
        })
    }

    /// Returns the part of the rectangle that is below another one.
    pub fn under(&self, other: Rect, gap: f64) -> Rect {
        Rect { top: other.bottom + gap, ..*self }
    }

    /// Returns the part of the rectangle that is above another one.
    pub fn over(&self, other: Rect, gap: f64) -> Rect {
        Rect { bottom: other.top - gap, ..*self }
    }

    /// Returns the part of the rectangle that is to the right of another one.
    pub fn after(&self, other: Rect, gap: f64) -> Rect {
        Rect { left: other.right + gap, ..*self }
    }

    /// Returns the part of the rectangle that is to the left of another one.
    pub fn before(&self, other: Rect, gap: f64) -> Rect {
        Rect { right: other.left - gap, ..*self }
    }

    /// Returns the adjoining box of this height above the rectangle.
    pub fn above(&self, height: f64) -> Rect {
        Rect { top: self.top - height, bottom: self.top, ..*self }
    }

    /// Returns the adjoining box of this height below the rectangle.
    pub fn below(&self, height: f64) -> Rect {
        Rect { top: self.bottom, bottom: self.bottom + height, ..*self }
    }

    /// Returns the column of this width whose middle is nearest to `x`.
    pub fn column_at(&self, x: f64, width: f64) -> Rect {
        let left = (x - width / 2.0).min(self.right - width).max(self.left);
        Rect { left, right: self.right.min(left + width), ..*self }
    }
}

fn divide<const N: usize>(
    (mut start, end): (f64, f64),
    weights: [u32; N],
    gap: f64,
) -> [(f64, f64); N] {
    let unit =
        (end - start - gap * (N as f64 - 1.0)) / f64::from(weights.iter().sum::<u32>().max(1));
    weights.map(|weight| {
        let end = start + unit * f64::from(weight);
        (std::mem::replace(&mut start, end + gap), end)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Layout, xywh};

    #[test]
    fn columns_share_the_width_that_the_gaps_leave() {
        let columns = xywh(10.0, 0.0, 100.0, 5.0).columns([1, 2], 10.0);
        assert_eq!(columns, [xywh(10.0, 0.0, 30.0, 5.0), xywh(50.0, 0.0, 60.0, 5.0)]);
    }

    #[test]
    fn texts_stay_within_any_box_that_has_room_for_the_smallest_font() {
        let scene = faultline_sim::fixtures::scene(1);
        let mut sheet = Sheet::blank(&faultline_kit::Lab::EMPTY, &scene, Layout::Wide, 1.0, false);
        let texts = [figure(1234, Tone::Bad), note("users were served in time", Tone::Quiet)];
        for index in 0..300 {
            let area =
                xywh(5.0, 7.0, 90.0 + f64::from(index * 37 % 200), 50.0 + f64::from(index % 100));
            let place = [Place::TopLeft, Place::Centre, Place::BottomRight][index as usize % 3];
            assert_eq!(
                area.union(&sheet.write(area, place, &texts).inset(0.01)),
                area,
                "{place:?}"
            );
        }
    }
}
