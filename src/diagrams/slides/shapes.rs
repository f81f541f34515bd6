//! Portable SVG shapes. They use only literal colours, because presentation programs ignore style sheets, patterns and
//! markers.

use std::fmt::{Arguments, Write};

use crate::{Point, Rect};
use faultline_picture::{Anchor, Box, Mark, MarkShape, Paint, svg};
use faultline_sim::language::markup::escape_html;

/// A stroke: its colour, its width, and its SVG dash array, which is empty for a solid line.
pub(super) type Stroke = (&'static str, f64, &'static str);

/// The style of a text.
#[derive(Clone, Copy)]
pub(super) struct TextStyle {
    pub size: f64,
    pub bold: bool,
    pub anchor: Anchor,
    pub colour: &'static str,
}

/// The spacing of hatch lines.
const HATCH_SPACING: f64 = 8.0;

/// An SVG drawing in progress.
#[derive(Default)]
pub(super) struct SvgWriter {
    pub svg: String,
}

impl SvgWriter {
    pub fn append(&mut self, part: Arguments<'_>) {
        // Writing to a `String` cannot fail.
        let _ = self.svg.write_fmt(part);
    }

    pub(crate) fn draw_path(&mut self, d: &str, fill: &str, edge: Option<Stroke>) {
        self.append(format_args!("<path d=\"{d}\" fill=\"{fill}\""));
        if let Some((colour, thick, dashes)) = edge {
            self.append(format_args!(" stroke=\"{colour}\" stroke-width=\"{thick:.1}\""));
            if !dashes.is_empty() {
                self.append(format_args!(" stroke-dasharray=\"{dashes}\""));
            }
        }
        self.svg.push_str("/>");
    }

    pub fn draw_line(&mut self, through: &[Point], edge: Stroke) {
        let mut d = String::new();
        for (index, point) in through.iter().enumerate() {
            let letter = if index == 0 { 'M' } else { 'L' };
            let _ = write!(d, "{letter}{:.1} {:.1}", point.x, point.y);
        }
        self.draw_path(&d, "none", Some(edge));
    }

    /// Draws a rectangle with this corner radius.
    pub fn draw_rect(&mut self, at: Rect, radius: f64, fill: &str, edge: Option<Stroke>) {
        let wide = at.right - at.left;
        let high = at.bottom - at.top;
        let r = radius.min(wide / 2.0).min(high / 2.0);
        let (x, y) = (at.left + r, at.top);

        // Clamp tiny negative lengths, which would put a second minus sign into the path.
        let [w, h] = [wide, high].map(|side| (side - 2.0 * r).max(0.0));
        let d = if r > 0.0 {
            format!(
                "M{x:.1} {y:.1}h{w:.1}a{r:.1} {r:.1} 0 0 1 {r:.1} {r:.1}v{h:.1}a{r:.1} {r:.1} 0 0 1 -{r:.1} \
                 {r:.1}h-{w:.1}a{r:.1} {r:.1} 0 0 1 -{r:.1} -{r:.1}v-{h:.1}a{r:.1} {r:.1} 0 0 1 {r:.1} -{r:.1}z"
            )
        } else {
            format!("M{x:.1} {y:.1}h{w:.1}v{h:.1}h-{w:.1}z")
        };

        self.draw_path(&d, fill, edge);
    }

    /// Outlines what the slide's sentence is about.
    pub(crate) fn draw_spotlight(&mut self, at: Rect, radius: f64) {
        self.draw_rect(at, radius, "none", Some((literal_colour(Paint::Doubt), 3.0, "")));
    }

    /// Draws a text with its baseline at `at`.
    pub(crate) fn draw_plain_text(&mut self, at: Point, style: TextStyle, text: &str) {
        self.write_text_element(at, style, text, "");
    }

    /// Draws a text's white halo. Few programs support `paint-order`, so the halo is a separate text element.
    fn draw_halo(&mut self, at: Point, style: TextStyle, text: &str) {
        let outline = " stroke=\"#ffffff\" stroke-width=\"4\" stroke-linejoin=\"round\"";
        self.write_text_element(at, TextStyle { colour: "#ffffff", ..style }, text, outline);
    }

    fn write_text_element(&mut self, at: Point, style: TextStyle, text: &str, more: &str) {
        if text.is_empty() {
            return;
        }

        let TextStyle { size, bold, anchor, colour } = style;
        let anchor = match anchor {
            Anchor::Start => "start",
            Anchor::Middle => "middle",
            Anchor::End => "end",
        };

        let weight = if bold { 700 } else { 400 };
        self.append(format_args!(
            "<text x=\"{:.1}\" y=\"{:.1}\" font-size=\"{size:.1}\" font-weight=\"{weight}\" text-anchor=\"{anchor}\" \
             fill=\"{colour}\"{more}>{}</text>",
            at.x,
            at.y,
            escape_html(text)
        ));
    }

    /// Draws one mark of a stage picture.
    pub(crate) fn draw_mark(&mut self, mark: &Mark) {
        let at = mark.at;
        match &mark.ink {
            MarkShape::Box(it) => self.draw_box(at, it),
            MarkShape::Boxes(it, places) => places.iter().for_each(|place| {
                self.draw_box(Point { x: at.x + place.x, y: at.y + place.y }, it)
            }),
            MarkShape::Text { text, size, bold, paint, anchor, has_halo, .. } => {
                let colour = literal_colour(*paint);
                let style = TextStyle { size: *size, bold: *bold, anchor: *anchor, colour };
                if *has_halo {
                    self.draw_halo(at, style, text);
                }
                self.draw_plain_text(at, style, text);
            }
            MarkShape::Line { through, paint, thick, dashed, arrow } => {
                let colour = literal_colour(*paint);
                self.draw_line(through, (colour, *thick, if *dashed { "2 6" } else { "" }));
                if *arrow && let [.., from, to] = &through[..] {
                    self.draw_arrowhead(*from, *to, thick * 3.0, colour);
                }
            }
            MarkShape::Dot { .. }
            | MarkShape::Sign { .. }
            | MarkShape::Users { .. }
            | MarkShape::Outline(_)
            | MarkShape::Glyph { .. }
            | MarkShape::Arm { .. } => {
                let mut sign = String::new();
                svg::mark(&mut sign, mark);
                self.svg.push_str(&resolve_css_variables(&sign));
            }
        }
    }

    fn draw_box(&mut self, at: Point, it: &Box) {
        let Box { width, height, round, fill, edge, thick, dashed, hatched } = it;
        let area = Rect { left: at.x, top: at.y, right: at.x + width, bottom: at.y + height };
        let dashes = if *dashed { "4 3" } else { "" };
        let edge = (*edge != Paint::None).then(|| (literal_colour(*edge), *thick, dashes));
        if *hatched {
            self.draw_rect(area, *round, literal_colour(*fill), None);
            self.draw_hatching(&area);
            self.draw_rect(area, *round, "none", edge);
        } else if *fill != Paint::None || edge.is_some() {
            self.draw_rect(area, *round, literal_colour(*fill), edge);
        }
    }

    /// Fills a box with diagonal lines.
    fn draw_hatching(&mut self, area: &Rect) {
        let wide = area.right - area.left;
        let high = area.bottom - area.top;
        let mut d = String::new();

        // The distance from the top left corner at which the current hatching line crosses the top edge, or the
        // extension of that edge.
        let mut along = HATCH_SPACING / 2.0;
        while along < wide + high {
            let x1 = along.min(wide);
            let y1 = (along - wide).max(0.0);
            let x2 = (along - high).max(0.0);
            let y2 = along.min(high);
            let left = area.left;
            let top = area.top;
            let _ = write!(d, "M{:.1} {:.1}L{:.1} {:.1}", left + x1, top + y1, left + x2, top + y2);
            along += HATCH_SPACING;
        }

        self.draw_path(&d, "none", Some(("#a3a6ab", 1.4, "")));
    }

    /// Draws an arrowhead with its tip at `to`.
    pub(crate) fn draw_arrowhead(&mut self, from: Point, to: Point, size: f64, colour: &str) {
        let length = from.distance(to).max(1.0);
        let x = (to.x - from.x) / length * size;
        let y = (to.y - from.y) / length * size;
        let d = format!(
            "M{:.1} {:.1}L{:.1} {:.1}L{:.1} {:.1}z",
            to.x,
            to.y,
            to.x - x - y / 2.0,
            to.y - y + x / 2.0,
            to.x - x + y / 2.0,
            to.y - y - x / 2.0
        );

        self.draw_path(&d, colour, None);
    }
}

/// Returns a paint's literal colour in the light theme.
pub(super) fn literal_colour(paint: Paint) -> &'static str {
    fallback_colour(paint.css()).unwrap_or(paint.css())
}

/// Extracts the colour from `var(--name,COLOUR)`.
fn fallback_colour(css: &str) -> Option<&str> {
    css.strip_prefix("var(")?.split_once(',')?.1.strip_suffix(')')
}

/// Replaces each CSS variable with its fallback colour. The SVG must not contain user text.
fn resolve_css_variables(svg: &str) -> String {
    let mut parts = svg.split("var(--");
    let mut plain = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (_, value) = part.split_once(',').unwrap_or(("", part));
        let (colour, rest) = value.split_once(')').unwrap_or((value, ""));
        plain.push_str(colour);
        plain.push_str(rest);
    }
    plain
}
