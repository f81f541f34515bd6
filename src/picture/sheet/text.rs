//! Measured text.

use faultline_sim::language;

use super::Sheet;
use crate::fitting::{LINE_HEIGHT, Paragraph, Setting};
use crate::{Anchor, Mark, MarkShape, Paint, Point, Rect, Tone, palette, text_metrics, xy};

/// The font, alignment and width of a text.
#[derive(Clone, Copy)]
pub struct TextStyle {
    size: f64,
    is_bold: bool,
    paint: Paint,
    anchor: Anchor,
    width: f64,
    shrinks: bool,
}

/// Returns the style of a regular text that starts at its position.
pub const fn regular(size: f64, paint: Paint) -> TextStyle {
    let width = f64::INFINITY;
    TextStyle { size, is_bold: false, paint, anchor: Anchor::Start, width, shrinks: false }
}

/// Returns the style of a bold text that starts at its position.
pub const fn bold(size: f64, paint: Paint) -> TextStyle {
    TextStyle { is_bold: true, ..regular(size, paint) }
}

impl TextStyle {
    /// Sets the horizontal alignment.
    pub const fn anchor(self, anchor: Anchor) -> TextStyle {
        TextStyle { anchor, ..self }
    }

    /// Centres the text on its position.
    pub const fn centred(self) -> TextStyle {
        self.anchor(Anchor::Middle)
    }

    /// Ends the text at its position.
    pub const fn right(self) -> TextStyle {
        self.anchor(Anchor::End)
    }

    /// Wraps the text at this width. Further lines go below the first.
    pub const fn wrap(self, width: f64) -> TextStyle {
        TextStyle { width, ..self }
    }

    /// Shrinks the text to this width, and wraps it only if it is still too wide at the smallest size.
    pub const fn fit(self, width: f64) -> TextStyle {
        TextStyle { width, shrinks: true, ..self }
    }
}

/// The line of a text that is at its position.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Origin {
    Top,
    FirstBaseline,
    Middle,
}

impl Sheet<'_> {
    /// Returns the style of an object's title: 20, 15 or 15 pixels, depending on the layout.
    pub fn title_style(&self, tone: Tone) -> TextStyle {
        bold(self.pick(20.0, 15.0, 15.0), palette(tone).text)
    }

    /// Returns the style of a note: 16, 13 or 13 pixels, depending on the layout. [`Tone::Quiet`] is grey.
    pub fn note_style(&self, tone: Tone) -> TextStyle {
        regular(self.pick(16.0, 13.0, 13.0), palette(tone).text)
    }

    /// Returns the width of a text on one line.
    pub fn text_width(&self, text: &str, style: TextStyle) -> f64 {
        text_metrics::width(text, self.font_size(text, style), style.is_bold)
    }

    /// Writes a text whose first baseline is at `at`, and returns its area. A font that would be smaller than 12 pixels
    /// on screen is enlarged; see [`Layout::least_scale`](crate::Layout::least_scale).
    pub fn text(&mut self, at: Point, text: &str, style: TextStyle) -> Rect {
        self.write_lines(at, text, style, Origin::FirstBaseline)
    }

    /// Returns the setting of a text, and its lines.
    pub(crate) fn set_lines(&self, text: &str, style: TextStyle) -> (Setting, Vec<String>) {
        let setting =
            Setting { size: self.font_size(text, style), is_bold: style.is_bold, percent: 100 }
                .with_fewest_lines(text, style.width, self.canvas.style.least_font);
        (setting, setting.wrap(text, style.width))
    }

    pub(crate) fn write_lines(
        &mut self,
        at: Point,
        text: &str,
        style: TextStyle,
        origin: Origin,
    ) -> Rect {
        let text = language::number(text);
        let (setting @ Setting { size, .. }, lines) = self.set_lines(&text, style);
        let first_mark = self.canvas.marks.len();
        let line_count = lines.len();
        let drop = match origin {
            Origin::Top => 0.8,
            Origin::FirstBaseline => 0.0,
            Origin::Middle => 0.35 - line_count.saturating_sub(1) as f64 * LINE_HEIGHT / 2.0,
        };

        let at = at.moved(0.0, size * drop);
        let mut whole = Rect::around(at, 0.0);
        for (index, line) in lines.into_iter().enumerate() {
            let fitting = setting.fitting("");
            let TextStyle { is_bold: bold, paint, anchor, .. } = style;
            let baseline = at.moved(0.0, index as f64 * size * LINE_HEIGHT);
            self.canvas.add_mark(
                baseline,
                MarkShape::Text { text: line, fitting, size, bold, paint, anchor, has_halo: false },
            );
            let area = self.canvas.marks.last().map_or(whole, Mark::area);
            self.canvas.text_areas.push(area);
            whole = whole.union(&area);
        }

        if let Some(first) = language::current().and(self.canvas.marks.get(first_mark)) {
            self.canvas.paragraphs.push(Paragraph {
                first_key: first.key,
                line_count,
                text,
                is_centred: origin == Origin::Middle,
            });
        }
        whole
    }

    /// Writes a text only if it is within the sheet and covers no earlier text. Returns whether it did.
    pub fn text_if_free(&mut self, at: Point, text: &str, style: TextStyle) -> bool {
        self.keep_if_free(&|sheet| sheet.text(at, text, style))
    }

    pub(crate) fn keep_if_free(&mut self, write: &dyn Fn(&mut Self) -> Rect) -> bool {
        let marks = self.canvas.marks.len();
        let texts = self.canvas.text_areas.len();
        let area = write(self);
        self.canvas.text_areas.truncate(texts);

        let is_free = self.canvas.is_area_free(area.inset(-1.0));
        if is_free {
            self.canvas.text_areas.push(area)
        } else {
            self.canvas.marks.truncate(marks)
        }
        is_free
    }

    /// Writes a text in the middle of an area, [fitted](TextStyle::fit) to its width.
    pub fn text_in(&mut self, area: Rect, text: &str, style: TextStyle) {
        self.write_lines(
            area.centre(),
            text,
            style.centred().fit(area.width() - 6.0),
            Origin::Middle,
        );
    }

    /// Writes a title, and below it a note in its own tone with the same alignment and width. Returns their area.
    pub fn caption(
        &mut self,
        at: Point,
        title: &str,
        style: TextStyle,
        (note, tone): (&str, Tone),
    ) -> Rect {
        let area = self.text(at, title, style);
        if note.is_empty() {
            return area;
        }
        let style = self.note_style(tone).anchor(style.anchor).wrap(style.width);
        let below = xy(at.x, area.bottom + self.font_size(note, style) * 1.14);
        area.union(&self.text(below, note, style))
    }

    fn font_size(&self, text: &str, style: TextStyle) -> f64 {
        let size = if style.shrinks {
            style.size.min(style.width / text_metrics::width(text, 1.001, style.is_bold))
        } else {
            style.size
        };
        size.max(self.canvas.style.least_font)
    }
}
