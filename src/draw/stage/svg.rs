//! A stage as SVG. Colours are those of the page around it or, where there is none, the usual ones.

use std::fmt::{Arguments, Write};

use faultline_sim::stage::{Look, Sign};

use super::mark::{Anchor, Box, Ink, Mark, Paint, Picture};

/// What hatched areas are filled with, and the heads of arrows. It has to stand once in the document.
pub const HATCH: &str = "<pattern id=\"stage-hatch\" width=\"6\" height=\"6\" \
    patternUnits=\"userSpaceOnUse\" patternTransform=\"rotate(45)\">\
    <path d=\"M0 0V6\" stroke=\"var(--edge,#828792)\" stroke-width=\"1.6\" opacity=\".55\"/></pattern>\
    <marker id=\"stage-arrow\" viewBox=\"0 0 10 10\" refX=\"8\" refY=\"5\" markerWidth=\"5\" markerHeight=\"5\" \
    orient=\"auto-start-reverse\"><path d=\"M0 0L10 5L0 10Z\" fill=\"context-stroke\"/></marker>";

/// The picture as a document of its own, with the sentence above it and the acts below.
pub fn document(picture: &Picture, sentence: (&str, &str), acts: &[&str]) -> String {
    const FOOT: f64 = 52.0;
    let lines = |text, size, bold| super::letters::lines(text, size, bold, picture.width - 24.0);
    let (first, more) = (lines(sentence.0, 20.0, true), lines(sentence.1, 13.0, false));
    let head = 12.0 + 25.0 * first.len() as f64 + 17.0 * more.len() as f64;
    let (width, height) = (picture.width, picture.height + head + FOOT);
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" \
         height=\"{height:.0}\" font-family=\"Inter,Arial,sans-serif\"><defs>{HATCH}</defs>\
         <rect width=\"100%\" height=\"100%\" fill=\"var(--ground,#f8f7f4)\"/>"
    );
    let first = first.iter().map(|line| (line, 20, 25.0, 700));
    let mut bottom = 5.0;
    for (line, size, high, weight) in first.chain(more.iter().map(|line| (line, 13, 17.0, 400))) {
        bottom += high;
        put(
            &mut svg,
            format_args!(
                "<text x=\"12\" y=\"{bottom}\" font-size=\"{size}\" font-weight=\"{weight}\" \
                 fill=\"var(--ink,#171a21)\">"
            ),
        );
        escape(&mut svg, line);
        svg.push_str("</text>");
    }
    put(&mut svg, format_args!("<g transform=\"translate(0 {head})\">"));
    picture.marks.iter().for_each(|it| mark(&mut svg, it));
    svg.push_str("</g>");
    let (mut x, y) = (12.0, height - FOOT + 8.0);
    for (place, act) in acts.iter().enumerate() {
        let wide = super::letters::width(act, 14.0, true) + 24.0;
        let (fill, ink) = match place {
            0 => ("var(--work,#2450d8)", "var(--on-solid,#fff)"),
            _ => ("var(--surface,#fff)", "var(--work,#2450d8)"),
        };
        put(
            &mut svg,
            format_args!(
                "<rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{wide:.1}\" height=\"34\" rx=\"8\" fill=\"{fill}\" \
                 stroke=\"var(--work,#2450d8)\"/><text x=\"{:.1}\" y=\"{:.1}\" font-size=\"14\" \
                 font-weight=\"700\" fill=\"{ink}\">",
                x + 12.0,
                y + 22.0
            ),
        );
        escape(&mut svg, act);
        svg.push_str("</text>");
        x += wide + 10.0;
    }
    svg.push_str("</svg>\n");
    svg
}

/// One mark where it stands.
pub fn mark(svg: &mut String, Mark { at, ink, .. }: &Mark) {
    let (x, y) = (at.x, at.y);
    match ink {
        Ink::Box(it) => rect(svg, x, y, it),
        Ink::Boxes(it, at) => at.iter().for_each(|point| rect(svg, x + point.x, y + point.y, it)),
        Ink::Dot { size, look, letter } => {
            let half = size / 2.0;
            put(
                svg,
                format_args!(
                    "<g transform=\"translate({:.1} {:.1}) scale({:.3})\">",
                    x + half,
                    y + half,
                    half / 10.0
                ),
            );
            svg.push_str(dot(*look));
            // The letter of one that was given up stands on the stroke through it.
            let ink = match look {
                Look::Waits => Some("fill=\"var(--on-solid,#fff)\""),
                Look::Abandoned => Some(
                    "fill=\"var(--ink,#171a21)\" stroke=\"var(--sunken,#efede8)\" stroke-width=\"4\" \
                     paint-order=\"stroke\"",
                ),
                Look::Served | Look::Failed | Look::Rejected => None,
            };
            if let (Some(letter), Some(ink)) = (letter.filter(|_| *size >= 12.0), ink) {
                put(
                    svg,
                    format_args!(
                        "<text y=\"5\" text-anchor=\"middle\" font-size=\"14\" font-weight=\"700\" \
                         {ink}>{letter}</text>"
                    ),
                );
            }
            svg.push_str("</g>");
        }
        Ink::Sign { size, sign } => {
            let half = size / 2.0;
            put(
                svg,
                format_args!(
                    "<g transform=\"translate({:.1} {:.1}) scale({:.3})\">",
                    x + half,
                    y + half,
                    half / 10.0
                ),
            );
            svg.push_str(disc(*sign));
            svg.push_str("</g>");
        }
        Ink::Users { size } => {
            put(
                svg,
                format_args!(
                    "<g transform=\"translate({x:.1} {y:.1}) scale({:.3})\" fill=\"var(--ink,#171a21)\">{PEOPLE}</g>",
                    size / 52.0
                ),
            );
        }
        Ink::Text { text, size, bold, paint, anchor } => {
            let anchor = match anchor {
                Anchor::Start => "start",
                Anchor::Middle => "middle",
                Anchor::End => "end",
            };
            let weight = if *bold { " font-weight=\"600\"" } else { "" };
            put(
                svg,
                format_args!(
                    "<text x=\"{x:.1}\" y=\"{y:.1}\" font-size=\"{size}\" text-anchor=\"{anchor}\"{weight} \
                     fill=\"{}\">",
                    paint.css()
                ),
            );
            escape(svg, text);
            svg.push_str("</text>");
        }
        Ink::Line { through, paint, thick, dashed, arrow } => {
            svg.push_str(
                "<path fill=\"none\" stroke-linecap=\"round\" stroke-linejoin=\"round\" d=\"",
            );
            for (place, point) in through.iter().enumerate() {
                let letter = if place == 0 { 'M' } else { 'L' };
                put(svg, format_args!("{letter}{:.1} {:.1}", point.x, point.y));
            }
            let dashes = if *dashed { " stroke-dasharray=\"2 6\"" } else { "" };
            let end = if *arrow { " marker-end=\"url(#stage-arrow)\"" } else { "" };
            put(
                svg,
                format_args!(
                    "\" stroke=\"{}\" stroke-width=\"{thick}\"{dashes}{end}/>",
                    paint.css()
                ),
            );
        }
    }
}

fn rect(svg: &mut String, x: f64, y: f64, it: &Box) {
    let Box { width, height, round, fill, edge, thick, dashed, hatched } = it;
    let round = round.min(width / 2.0).min(height / 2.0);
    let shape = format!(
        "x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" rx=\"{round:.1}\""
    );
    put(svg, format_args!("<rect {shape} fill=\"{}\"", fill.css()));
    if *edge != Paint::None {
        put(svg, format_args!(" stroke=\"{}\" stroke-width=\"{thick}\"", edge.css()));
    }
    svg.push_str(if *dashed { " stroke-dasharray=\"4 3\"/>" } else { "/>" });
    if *hatched {
        put(svg, format_args!("<rect {shape} fill=\"url(#stage-hatch)\"/>"));
    }
}

/// A request of a radius of 10 around the origin. Shape and sign say its fate without colour, too.
fn dot(look: Look) -> &'static str {
    match look {
        Look::Waits => "<circle r=\"9\" fill=\"var(--work,#2450d8)\"/>",
        // Struck out, and not hollow: a hollow one would look like a free place.
        Look::Abandoned => {
            "<circle r=\"8.4\" fill=\"var(--sunken,#efede8)\" stroke=\"var(--ink-soft,#565b67)\" stroke-width=\"1.4\"/>\
             <path d=\"M-6 6L6-6\" stroke=\"var(--ink-soft,#565b67)\" stroke-width=\"2.6\"/>"
        }
        Look::Served => {
            "<circle r=\"9\" fill=\"var(--good,#07734f)\"/>\
             <path d=\"M-4.4 .4L-1.2 3.6L4.6-3.2\" fill=\"none\" stroke=\"var(--on-solid,#fff)\" stroke-width=\"2.6\"/>"
        }
        Look::Failed => {
            "<circle r=\"9\" fill=\"var(--fault-fill,#d43c0c)\"/>\
             <path d=\"M-3.6-3.6L3.6 3.6M3.6-3.6L-3.6 3.6\" stroke=\"var(--on-solid,#fff)\" stroke-width=\"2.6\"/>"
        }
        Look::Rejected => {
            "<circle r=\"8\" fill=\"var(--surface,#fff)\" stroke=\"var(--fault,#bd340c)\" stroke-width=\"2\"/>\
             <path d=\"M-4 0H4\" stroke=\"var(--fault,#bd340c)\" stroke-width=\"2.6\"/>"
        }
    }
}

/// A sign of a radius of 10 around the origin.
fn disc(sign: Sign) -> &'static str {
    match sign {
        Sign::Fault => {
            "<circle r=\"9.4\" fill=\"var(--fault-fill,#d43c0c)\"/>\
             <path d=\"M1.4-6L-4 1H-.4L-1.4 6L4-1H.4Z\" fill=\"var(--on-solid,#fff)\"/>"
        }
        Sign::Wrong => dot(Look::Failed),
        Sign::Right => dot(Look::Served),
        Sign::Unknown => {
            "<circle r=\"8.4\" fill=\"var(--surface,#fff)\" stroke=\"var(--ink-soft,#565b67)\" stroke-width=\"1.8\"/>\
             <path d=\"M0-5V0L3.4 2.4\" fill=\"none\" stroke=\"var(--ink-soft,#565b67)\" stroke-width=\"1.8\"/>"
        }
        Sign::Liar => {
            "<circle r=\"9.4\" fill=\"var(--seen,#7d3cb0)\"/>\
             <path d=\"M-6-2.6C-3-4 3-4 6-2.6C6 2 3.4 3 0 .6C-3.4 3-6 2-6-2.6Z\" fill=\"var(--on-solid,#fff)\"/>"
        }
    }
}

/// 52 wide and 34 high.
const PEOPLE: &str = "<circle cx=\"10\" cy=\"13\" r=\"5\"/><circle cx=\"42\" cy=\"13\" r=\"5\"/>\
    <path d=\"M1 32C1 18 19 18 19 32ZM33 32C33 18 51 18 51 32Z\"/>\
    <circle cx=\"26\" cy=\"7\" r=\"6\"/><path d=\"M14 34C14 11 38 11 38 34Z\" \
    stroke=\"var(--ground,#f8f7f4)\" stroke-width=\"1.5\"/>";

impl Paint {
    /// The colour as a page has it.
    pub fn css(self) -> &'static str {
        match self {
            Paint::None => "none",
            Paint::Ink => "var(--ink,#171a21)",
            Paint::Soft => "var(--ink-soft,#565b67)",
            Paint::Surface => "var(--surface,#fff)",
            Paint::Sunken => "var(--sunken,#efede8)",
            Paint::Line => "var(--edge,#828792)",
            Paint::Blue => "var(--work,#2450d8)",
            Paint::OnBlue => "var(--on-solid,#fff)",
            Paint::OnBright => "var(--on-doubt,#171a21)",
            Paint::PaleBlue => "var(--work-soft,#e4ebfe)",
            Paint::Good => "var(--good-bar,#2f9f78)",
            Paint::GoodInk => "var(--good,#07734f)",
            Paint::Bad => "var(--fault-fill,#d43c0c)",
            Paint::BadInk => "var(--fault,#bd340c)",
            Paint::PaleBad => "var(--fault-soft,#fdeae1)",
            Paint::Special => "var(--work-bright,#a9bdf7)",
            Paint::Gone => "var(--sunken,#efede8)",
            Paint::Wire => "var(--wire,#d3d1ca)",
            Paint::Doubt => "var(--doubt-fill,#f7bb3c)",
            Paint::DoubtInk => "var(--doubt,#825400)",
            Paint::Lit => "var(--doubt-soft,#fdf1d0)",
        }
    }
}

fn escape(svg: &mut String, text: &str) {
    for letter in text.chars() {
        match letter {
            '<' => svg.push_str("&lt;"),
            '&' => svg.push_str("&amp;"),
            letter => svg.push(letter),
        }
    }
}

fn put(svg: &mut String, part: Arguments<'_>) {
    // Writing into a text cannot fail.
    let _ = svg.write_fmt(part);
}
