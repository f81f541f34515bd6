//! Renders a stage picture as SVG. The SVG uses the colours of the surrounding page, and falls back to the light theme.

use std::fmt::{Arguments, Write};

use faultline_sim::language::markup::escape_html;
use faultline_sim::stage::{Emblem, Key, Look, Sign};

use crate::Point;
use crate::fitting::Fitting;
use crate::glyphs::{self, Glyph};
use crate::mark::{Anchor, Box, Mark, MarkShape, Outline, Picture};
use crate::palette::Paint;

/// The SVG definitions of the hatch pattern and the arrowhead. A document must include them once.
pub const HATCH: &str = "<pattern id=\"stage-hatch\" width=\"6\" height=\"6\" \
    patternUnits=\"userSpaceOnUse\" patternTransform=\"rotate(45)\">\
    <path d=\"M0 0V6\" stroke=\"var(--edge,#828792)\" stroke-width=\"1.6\" opacity=\".55\"/></pattern>\
    <marker id=\"stage-arrow\" viewBox=\"0 0 10 10\" refX=\"8\" refY=\"5\" markerWidth=\"5\" markerHeight=\"5\" \
    orient=\"auto-start-reverse\"><path d=\"M0 0L10 5L0 10Z\" fill=\"context-stroke\"/></marker>";

/// The key of the shapes that are rendered as soft shadows.
pub(crate) const SHADOW: Key = Key("shadow", 0);

/// Returns a standalone SVG document of the picture, with the headline above it and the suggested actions below.
pub fn document(picture: &Picture, headline: (&str, &str), actions: &[&str]) -> String {
    let mut elements = String::new();
    picture.marks.iter().for_each(|it| mark(&mut elements, it));
    wrap_in_document(&elements, (picture.width, picture.height), headline, actions)
}

/// Returns an SVG document that shows `elements` between the headline and the suggested actions. `width` and `height`
/// give the size of the area that the elements occupy.
pub fn wrap_in_document(
    elements: &str,
    (width, height): (f64, f64),
    headline: (&str, &str),
    actions: &[&str],
) -> String {
    const FOOTER_HEIGHT: f64 = 52.0;
    let lines = |text, size, bold| crate::text_metrics::wrap_lines(text, size, bold, width - 24.0);
    let first = lines(headline.0, 20.0, true);
    let more = lines(headline.1, 13.0, false);
    let head = 12.0 + 25.0 * first.len() as f64 + 17.0 * more.len() as f64;
    let height = height + head + FOOTER_HEIGHT;
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" \
         height=\"{height:.0}\" font-family=\"Arial,Inter,sans-serif\"><defs>{HATCH}</defs>\
         <rect width=\"100%\" height=\"100%\" fill=\"var(--ground,#f8f7f4)\"/>"
    );

    let first = first.iter().map(|line| (line, 20, 25.0, 700));
    let mut bottom = 5.0;
    for (line, size, high, weight) in first.chain(more.iter().map(|line| (line, 13, 17.0, 400))) {
        bottom += high;
        append(
            &mut svg,
            format_args!(
                "<text x=\"12\" y=\"{bottom}\" font-size=\"{size}\" font-weight=\"{weight}\" \
                 fill=\"var(--ink,#171a21)\">"
            ),
        );

        svg.push_str(&escape_html(line));
        svg.push_str("</text>");
    }

    append(&mut svg, format_args!("<g transform=\"translate(0 {head})\">"));
    svg.push_str(elements);
    svg.push_str("</g>");

    let mut x = 12.0;
    let y = height - FOOTER_HEIGHT + 8.0;
    for (index, act) in actions.iter().enumerate() {
        let wide = crate::text_metrics::width(act, 14.0, true) + 24.0;
        let (fill, ink) = match index {
            0 => ("var(--work,#2450d8)", "var(--on-solid,#fff)"),
            _ => ("var(--surface,#fff)", "var(--work,#2450d8)"),
        };

        append(
            &mut svg,
            format_args!(
                "<rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{wide:.1}\" height=\"34\" rx=\"8\" fill=\"{fill}\" \
                 stroke=\"var(--work,#2450d8)\"/><text x=\"{:.1}\" y=\"{:.1}\" font-size=\"14\" \
                 font-weight=\"700\" fill=\"{ink}\">",
                x + 12.0,
                y + 22.0
            ),
        );

        svg.push_str(&escape_html(act));
        svg.push_str("</text>");
        x += wide + 10.0;
    }

    svg.push_str("</svg>\n");
    svg
}

/// Appends the SVG of one mark.
pub fn mark(svg: &mut String, Mark { key, at, ink }: &Mark) {
    let (x, y) = (at.x, at.y);
    match ink {
        MarkShape::Box(it) if key.0 == SHADOW => write_shadow(svg, x, y, it),
        MarkShape::Outline(it) if key.0 == SHADOW => write_outline_shadow(svg, (x, y), it),
        MarkShape::Box(it) => write_rect(svg, x, y, it),
        MarkShape::Boxes(it, places) => write_rects(svg, (x, y), it, places),
        MarkShape::Dot { size, look, letter } => write_dot(svg, (x, y), *size, *look, *letter),
        MarkShape::Sign { size, sign } => write_badge(svg, (x, y), *size, *sign),
        MarkShape::Glyph { glyph: which, size, paint } => {
            write_glyph(svg, (x, y), *size, *which, *paint)
        }
        MarkShape::Users { size } => {
            let person = Glyph::Emblem(Emblem::Person);
            let one = size * 0.52;
            write_glyph(svg, (x, y), one, person, Paint::Line);
            write_glyph(svg, (x + size - one, y), one, person, Paint::Line);
            let front = (x + (size - one) / 2.0, y + one * 0.66);
            write_disc(svg, (front.0 - one * 0.05, front.1 - one * 0.1), one * 1.1, Paint::Ground);
            write_glyph(svg, front, one, person, Paint::Ink);
        }
        MarkShape::Outline(it) => write_outline(svg, (x, y), it),
        MarkShape::Arm { length, degrees, thick, knob } => {
            let ink = Paint::Ink.css();
            append(
                svg,
                format_args!(
                    "<g transform=\"translate({x:.1} {y:.1}) rotate({degrees:.0})\" stroke=\"{ink}\">\
                     <path d=\"M0 0H{length:.1}\" stroke-width=\"{thick:.1}\"/>\
                     <circle cx=\"{length:.1}\" r=\"{:.1}\" fill=\"{}\" stroke-width=\"{:.1}\"/></g>",
                    thick * 1.5,
                    knob.css(),
                    thick * 0.36,
                ),
            );
        }
        MarkShape::Text { text, fitting, size, bold, paint, anchor, has_halo } => {
            let anchor = match anchor {
                Anchor::Start => "start",
                Anchor::Middle => "middle",
                Anchor::End => "end",
            };

            let weight = weight_attribute(*bold, *paint);
            append(
                svg,
                format_args!(
                    "<text x=\"{x:.1}\" y=\"{y:.1}\" font-size=\"{size:.1}\" text-anchor=\"{anchor}\"{weight} \
                     fill=\"{}\"",
                    paint.css()
                ),
            );

            if *has_halo {
                let ground = Paint::Ground.css();
                append(
                    svg,
                    format_args!(
                        " paint-order=\"stroke\" stroke=\"{ground}\" stroke-width=\"4\" {ROUND_STROKE_ATTRIBUTES}"
                    ),
                );
            }
            finish_text(svg, x, text, fitting);
        }
        MarkShape::Line { through, paint, thick, dashed, arrow } => {
            svg.push_str(
                "<path fill=\"none\" stroke-linecap=\"round\" stroke-linejoin=\"round\" d=\"",
            );
            for (index, point) in through.iter().enumerate() {
                let letter = if index == 0 { 'M' } else { 'L' };
                append(svg, format_args!("{letter}{:.1} {:.1}", point.x, point.y));
            }

            let dashes = if *dashed { " stroke-dasharray=\"2 6\"" } else { "" };
            let end = if *arrow { " marker-end=\"url(#stage-arrow)\"" } else { "" };
            append(
                svg,
                format_args!(
                    "\" stroke=\"{}\" stroke-width=\"{thick}\"{dashes}{end}/>",
                    paint.css()
                ),
            );
        }
    }
}

/// Completes an open `<text` tag whose anchor is at `x`.
fn finish_text(svg: &mut String, x: f64, text: &str, fitting: &Fitting) {
    if fitting.percent != 100 {
        let scale = f64::from(fitting.percent) / 100.0;
        let shift = x * (1.0 - scale);
        append(svg, format_args!(" transform=\"matrix({scale:.2} 0 0 1 {shift:.1} 0)\""));
    }

    svg.push('>');
    svg.push_str(&escape_html(text));
    if !fitting.uncut.is_empty() {
        svg.push_str("<title>");
        svg.push_str(&escape_html(&fitting.uncut));
        svg.push_str("</title>");
    }
    svg.push_str("</text>");
}

/// Of the texts that are not bold, only grey remarks and text on amber have the normal weight.
fn weight_attribute(is_bold: bool, paint: Paint) -> &'static str {
    match paint {
        _ if is_bold => " font-weight=\"600\"",
        Paint::Soft | Paint::OnBright => "",
        _ => " font-weight=\"500\"",
    }
}

/// Imitates a blur with translucent rings that begin beneath the shape. A filter would be computed again whenever
/// something moves over it.
fn write_shadow(svg: &mut String, x: f64, y: f64, Box { width, height, round, .. }: &Box) {
    let offset = (width.min(*height) / 10.0).min(6.0);
    for ring in [0.7, 1.2, 1.7, 2.4, 3.5].map(|it| it * offset) {
        let outset = ring / 2.0 - offset;
        append(
            svg,
            format_args!(
                "<rect x=\"{:.1}\" y=\"{:.1}\" width=\"{:.1}\" height=\"{:.1}\" rx=\"{:.0}\" fill=\"none\" \
                 stroke=\"var(--on-doubt,#171a21)\" stroke-opacity=\".008\" stroke-width=\"{ring:.1}\"/>",
                x - outset,
                y + offset - outset,
                width + 2.0 * outset,
                height + 2.0 * outset,
                (round + outset).max(0.0)
            ),
        );
    }
}

fn write_outline_shadow(svg: &mut String, (x, y): (f64, f64), outline: &Outline) {
    let mut ring = Outline { edge: Paint::OnBright, opacity: 0.01, ..outline.clone() };
    for thick in [9.0, 16.0, 26.0] {
        ring.thick = thick;
        write_outline(svg, (x, y + 5.0), &ring);
    }
}

fn write_rect(svg: &mut String, x: f64, y: f64, it: &Box) {
    let Box { width, height, .. } = it;
    let round = corner_radius(it);
    let shape = format!(
        "rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" rx=\"{round:.1}\""
    );
    write_painted(svg, &shape, it);
}

/// Writes equal boxes as one path, because a long queue has hundreds and changes in most frames.
fn write_rects(svg: &mut String, (x, y): (f64, f64), it: &Box, places: &[Point]) {
    let r = corner_radius(it);
    let across = it.width - 2.0 * r;
    let down = it.height - 2.0 * r;
    let arc = format!("a{r:.2} {r:.2} 0 0 1");
    let outline = format!(
        "h{across:.2}{arc} {r:.2} {r:.2}v{down:.2}{arc} -{r:.2} {r:.2}\
         h-{across:.2}{arc} -{r:.2} -{r:.2}v-{down:.2}{arc} {r:.2} -{r:.2}z"
    );

    let mut shape = String::from("path d=\"");
    for place in places {
        append(&mut shape, format_args!("M{:.1} {:.1}{outline}", x + place.x + r, y + place.y));
    }
    shape.push('"');
    write_painted(svg, &shape, it);
}

fn corner_radius(it: &Box) -> f64 {
    it.round.min(it.width / 2.0).min(it.height / 2.0)
}

/// Writes an element with the fill and the edge of a box. `shape` is its name and its geometry.
fn write_painted(svg: &mut String, shape: &str, it: &Box) {
    let Box { fill, edge, thick, dashed, hatched, .. } = it;
    append(svg, format_args!("<{shape} fill=\"{}\"", fill.css()));

    if *edge != Paint::None {
        append(svg, format_args!(" stroke=\"{}\" stroke-width=\"{thick:.1}\"", edge.css()));
    }
    svg.push_str(if *dashed { " stroke-dasharray=\"4 3\"/>" } else { "/>" });
    if *hatched {
        append(svg, format_args!("<{shape} fill=\"url(#stage-hatch)\"/>"));
    }
}

/// Draws a request as a dot. Each state has its own shape, so that colour is not the only cue.
fn write_dot(svg: &mut String, (x, y): (f64, f64), size: f64, look: Look, letter: Option<char>) {
    let radius = size / 2.0;
    let cx = x + size / 2.0;
    let cy = y + size / 2.0;
    match look {
        Look::Served => write_badge(svg, (x, y), size, Sign::Right),
        Look::Failed => write_badge(svg, (x, y), size, Sign::Wrong),
        Look::Waits => write_disc(svg, (x, y), size, Paint::Blue),
        // Strike the dot out, because a hollow dot would look like a free slot.
        Look::Abandoned => {
            write_disc(svg, (x, y), size, Paint::Line);
            let reach = radius * 0.72;
            let colour = Paint::Sunken.css();
            let from = format!("{:.1} {:.1}", cx - reach, cy + reach);
            let thick = radius * 0.3;

            let long = 2.0 * reach;
            append(
                svg,
                format_args!(
                    "<path d=\"M{from}l{long:.1} -{long:.1}\" stroke=\"{colour}\" stroke-width=\"{thick:.1}\"/>"
                ),
            );
        }
        Look::Rejected => append(
            svg,
            format_args!(
                "<g stroke=\"{}\" stroke-width=\"{:.1}\"><circle cx=\"{cx:.1}\" cy=\"{cy:.1}\" r=\"{:.1}\" fill=\"{}\"/>\
                 <path d=\"M{:.1} {cy:.1}h{:.1}\"/></g>",
                Paint::Bad.css(),
                radius * 0.2,
                radius * 0.9,
                Paint::Surface.css(),
                cx - radius * 0.36,
                radius * 0.72,
            ),
        ),
    }

    if let Some(letter) = letter
        && look == Look::Waits
        && size >= 16.0
    {
        let font = (size * 0.62).max(12.0);
        let text = letter.to_string();
        let ink = MarkShape::Text {
            text,
            fitting: Fitting::NONE,
            size: font,
            bold: true,
            paint: Paint::OnBlue,
            anchor: Anchor::Middle,
            has_halo: false,
        };

        let at = Point { x: cx, y: cy + font * 0.36 };
        mark(svg, &Mark { key: (Key::NONE, 0), at, ink });
    }
}

fn write_disc(svg: &mut String, (x, y): (f64, f64), size: f64, paint: Paint) {
    let radius = size / 2.0;
    let fill = paint.css();
    let cx = x + radius;
    let cy = y + radius;
    append(
        svg,
        format_args!("<circle cx=\"{cx:.1}\" cy=\"{cy:.1}\" r=\"{radius:.1}\" fill=\"{fill}\"/>"),
    );
}

fn write_badge(svg: &mut String, (x, y): (f64, f64), size: f64, sign: Sign) {
    let (which, fill, paint) = glyphs::sign_style(sign);
    write_disc(svg, (x, y), size, fill);
    write_glyph(svg, (x + size * 0.18, y + size * 0.18), size * 0.64, which, paint);
}

fn write_glyph(svg: &mut String, (x, y): (f64, f64), size: f64, glyph: Glyph, paint: Paint) {
    let (path, thick) = glyph.path();
    let colour = paint.css();
    let cx = x + size / 2.0;
    let cy = y + size / 2.0;

    let scale = size / 24.0;
    append(
        svg,
        format_args!(
            "<path transform=\"translate({cx:.1} {cy:.1}) scale({scale:.3})\" d=\"{path}\" "
        ),
    );

    if thick > 0.0 {
        append(
            svg,
            format_args!(
                "fill=\"none\" stroke=\"{colour}\" stroke-width=\"{thick}\" {ROUND_STROKE_ATTRIBUTES}/>"
            ),
        )
    } else {
        append(svg, format_args!("fill=\"{colour}\" fill-rule=\"evenodd\"/>"))
    }
}

const ROUND_STROKE_ATTRIBUTES: &str = "stroke-linecap=\"round\" stroke-linejoin=\"round\"";

/// Appends the path data of an outline at this position.
pub fn outline_path(svg: &mut String, (x, y): (f64, f64), it: &Outline) {
    for (index, point) in it.points.iter().enumerate() {
        let command = if index == 0 { 'M' } else { 'L' };
        append(svg, format_args!("{command}{:.1} {:.1}", x + point.x, y + point.y));
    }
    if it.fill != Paint::None {
        svg.push('z');
    }
}

fn write_outline(svg: &mut String, at: (f64, f64), it: &Outline) {
    svg.push_str("<path d=\"");
    outline_path(svg, at, it);
    append(svg, format_args!("\" fill=\"{}\"", it.fill.css()));
    if it.edge != Paint::None {
        append(
            svg,
            format_args!(
                " stroke=\"{}\" stroke-width=\"{:.1}\" {ROUND_STROKE_ATTRIBUTES}",
                it.edge.css(),
                it.thick
            ),
        );
    }

    if it.dashed {
        append(svg, format_args!(" stroke-dasharray=\"2 {:.0}\"", 1.5 + 2.7 * it.thick));
    }

    if it.opacity < 1.0 {
        // Unlike `opacity`, this needs no layer of its own.
        let prefix = if it.fill == Paint::None { "stroke-" } else { "" };
        append(svg, format_args!(" {prefix}opacity=\"{:.2}\"", it.opacity));
    }
    svg.push_str("/>");
}

fn append(svg: &mut String, part: Arguments<'_>) {
    // Writing to a `String` cannot fail.
    let _ = svg.write_fmt(part);
}
