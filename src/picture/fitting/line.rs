//! Lines of text that are shrunk, condensed or cut.

use faultline_sim::language::{self, is_ideographic};

use crate::text_metrics;

/// The share of the font size and the percentage of the width, from loose to tight. Fixed steps keep a text still
/// while a number in it changes.
const STEPS: [(f64, u8); 7] =
    [(1.0, 100), (0.92, 100), (0.84, 100), (0.75, 100), (0.75, 90), (0.75, 80), (0.0, 80)];
/// To save a line, a text may be narrowed to this share of its width.
const SHARE_TO_SAVE_A_LINE: f64 = 0.74;

/// How a [text mark](crate::MarkShape::Text) was condensed or cut to fit a translation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fitting {
    /// The width, as a percentage of the natural width.
    pub percent: u8,
    /// The whole label if it was cut at this line, and otherwise an empty string.
    pub uncut: String,
}

impl Fitting {
    /// The fitting of a whole text at its natural width.
    pub const NONE: Fitting = Fitting { percent: 100, uncut: String::new() };

    pub(crate) fn width(&self, text: &str, size: f64, is_bold: bool) -> f64 {
        Setting { size, is_bold, percent: self.percent }.width(text)
    }
}

/// The size, weight and relative width in which a text is set.
#[derive(Clone, Copy)]
pub(crate) struct Setting {
    pub size: f64,
    pub is_bold: bool,
    pub percent: u8,
}

impl Setting {
    /// Returns ever tighter settings, down to the font size `least`.
    pub fn steps(self, least: f64) -> [Setting; 7] {
        STEPS.map(|(share, percent)| Setting {
            size: (self.size * share).max(least),
            percent,
            ..self
        })
    }

    /// Tightens a translation if that saves a line, because a further line would displace what the lab draws below.
    /// Ideographic text is rarely longer than English.
    pub(crate) fn with_fewest_lines(self, text: &str, width: f64, least: f64) -> Setting {
        if language::current().is_none()
            || self.width(text) <= width
            || text.contains(is_ideographic)
        {
            return self;
        }

        let is_mild = |it: &Setting| it.em_width() >= self.size * SHARE_TO_SAVE_A_LINE;
        let cost = |it: &Setting| {
            let lines = it.wrap(text, width);
            lines.len() + lines.iter().filter(|line| it.width(line) > width).count()
        };
        self.steps(least).into_iter().filter(is_mild).min_by_key(cost).unwrap_or(self)
    }

    fn em_width(self) -> f64 {
        self.size * (f64::from(self.percent) / 100.0)
    }

    pub fn width(self, text: &str) -> f64 {
        text_metrics::width(text, self.em_width(), self.is_bold)
    }

    pub fn wrap(self, text: &str, width: f64) -> Vec<String> {
        text_metrics::wrap_lines(text, self.em_width(), self.is_bold, width)
    }

    /// Returns the fitting of a line in this setting. `uncut` is the whole label, if the line ends it early.
    pub fn fitting(self, uncut: &str) -> Fitting {
        Fitting { percent: self.percent, uncut: uncut.into() }
    }

    /// Returns at most `count` lines. The last one ends in an ellipsis if the text does not fit.
    pub fn cut(self, text: &str, width: f64, count: usize) -> Vec<(String, Fitting)> {
        let mut lines = Vec::new();
        let mut rest = text;
        for line in self.wrap(text, width) {
            let after = rest.split_once(line.as_str()).map_or("", |it| it.1.trim_start());
            if self.width(&line) > width || lines.len() + 1 == count && !after.is_empty() {
                lines.push((self.with_ellipsis(rest, width), self.fitting(text)));
                break;
            }
            lines.push((line, self.fitting("")));
            rest = after;
        }
        lines
    }

    /// Never cuts within a number, which would then read as another number.
    fn with_ellipsis(self, text: &str, width: f64) -> String {
        let ends = text.char_indices().rev().filter(|&(at, next)| {
            !(matches!(next, '0'..='9' | '.' | ',' | '\u{a0}')
                && text[..at].ends_with(|last| matches!(last, '0'..='9' | '.' | ',' | '\u{a0}')))
        });
        let room = width - self.width("…");
        let kept = ends.map(|(at, _)| text[..at].trim_end()).find(|it| self.width(it) <= room);
        kept.map(|kept| [kept, "…"].concat()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cut_text_fits_and_keeps_its_numbers_and_its_whole_wording() {
        let setting = Setting { size: 12.0, is_bold: false, percent: 80 };
        for text in ["Aún esperan 1250 llamadas", "仍有1250个调用在等待。"] {
            for width in (0..200).map(f64::from) {
                let lines = setting.cut(text, width, 1);
                let (shown, fitting) = &lines[0];
                assert!(lines.len() == 1 && fitting.width(shown, 12.0, false) <= width + 1e-9);
                assert_ne!(shown == text, fitting.uncut == text);
                assert_eq!(shown.contains('1'), shown.contains("1250"));
            }
        }
    }
}
