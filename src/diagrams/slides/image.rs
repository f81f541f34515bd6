//! Lays out a slide, and draws it as SVG.

use std::rc::Rc;

use faultline_course::lesson::Spotlight;
use faultline_kit::Lab;
use faultline_picture::xywh;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::markup::escape_html;
use faultline_sim::{Scene, Step, Time};

use super::shapes::{SvgWriter, TextStyle};
use super::{HEIGHT, Slide, WIDTH, caption, replace_backticks};
use crate::ring_picture::{RingPicture, RingView};
use crate::{Point, Rect, Ring};
use faultline_picture::{Anchor, picture, text_metrics};

/// The areas of a slide. It is 13.33 inches wide, so ten units are six points.
pub(super) const TITLE: Rect = xywh(36.0, 14.0, 1_528.0, 112.0);
pub(super) const STAGE: Rect = xywh(20.0, 130.0, 1_560.0, 733.0);
pub(super) const FOOTER: Rect = xywh(36.0, 862.0, 1_528.0, 32.0);

/// The size of 14 points, below which a text cannot be read from the back row.
pub(super) const SMALL_TEXT: f64 = 23.4;

/// The stage's magnification, at which its smallest text, of 12 pixels, is [`SMALL_TEXT`].
const SCALE: f64 = SMALL_TEXT / 12.0;

/// The least share of its path at which a message in the ring is drawn. Messages that were just sent would overlap.
const MESSAGE_PROGRESS_MIN: f64 = 0.3;

/// The sizes of a title: 27, 24, 21, 18 and 15 points.
pub(super) const TITLE_SIZES: [f64; 5] = [45.0, 40.0, 35.0, 30.0, 25.0];
const LINE_HEIGHT: f64 = 1.2;

/// LibreOffice uses only the first family. Texts are measured in Inter, which is wider than Arial.
const FONTS: &str = "Arial,Helvetica,Inter,sans-serif";
const TEXT_COLOUR: &str = "#171a21";

/// Returns the SVG of a slide with its texts.
pub(super) fn whole_slide(slide: &Slide) -> String {
    let mut out = begin_document((WIDTH, HEIGHT), &caption(slide));

    let (title, more) = slide.sentences();
    let rest = draw_lines(&title, TITLE, title_size(&title), true, &mut out);
    draw_lines(&more, rest, SMALL_TEXT, false, &mut out);
    draw_magnified_stage(slide, STAGE.at(0.0, 0.0), &mut out);

    let time = format_clock(slide.scene.time);
    let footer = match slide.event_sentence.as_str() {
        "" => time,
        event => format!("{time}: {}", replace_backticks(event)),
    };
    draw_lines(&footer, FOOTER, SMALL_TEXT, false, &mut out);

    out.svg + "</svg>\n"
}

/// Returns the SVG of only the [`STAGE`] of a slide.
pub(super) fn stage_only(slide: &Slide, description: &str) -> String {
    let mut out = begin_document((STAGE.width(), STAGE.height()), description);
    draw_magnified_stage(slide, Point { x: 0.0, y: 0.0 }, &mut out);
    out.svg + "</svg>\n"
}

/// Returns the largest size at which a title fits, or else the smallest.
pub(super) fn title_size(title: &str) -> f64 {
    let fits = |size: &f64| {
        let lines = text_metrics::wrap_lines(title, *size, true, TITLE.width());
        lines.len() as f64 * size * LINE_HEIGHT <= TITLE.height()
    };
    TITLE_SIZES.into_iter().find(fits).unwrap_or(TITLE_SIZES[TITLE_SIZES.len() - 1])
}

fn begin_document((width, height): (f64, f64), title: &str) -> SvgWriter {
    let mut out = SvgWriter::default();
    out.append(format_args!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" role=\"img\" font-family=\"{FONTS}\" fill=\"{TEXT_COLOUR}\">\n\
         <title>{}</title>\n<rect width=\"{width}\" height=\"{height}\" fill=\"#ffffff\"/>\n",
        escape_html(title),
    ));
    out
}

/// Writes as many lines of a text as fit into an area, and returns the part of the area that is left.
fn draw_lines(text: &str, area: Rect, size: f64, bold: bool, out: &mut SvgWriter) -> Rect {
    let mut lines = text_metrics::wrap_lines(text, size, bold, area.width());
    let room = (area.height() / (size * LINE_HEIGHT)) as usize;
    if lines.len() > room {
        lines.truncate(room);
        if let Some(last) = lines.last_mut() {
            last.push('…');
        }
    }

    let style = TextStyle { size, bold, anchor: Anchor::Start, colour: TEXT_COLOUR };
    let mut top = area.top;
    for line in &lines {
        out.draw_plain_text(Point { x: area.left, y: top + size }, style, line);
        top += size * LINE_HEIGHT;
    }
    Rect { top, ..area }
}

fn draw_magnified_stage(slide: &Slide, at: Point, out: &mut SvgWriter) {
    let size = ((STAGE.width() / SCALE).round(), (STAGE.height() / SCALE).floor());
    out.append(format_args!("<g transform=\"translate({} {}) scale({SCALE:.2})\">", at.x, at.y));
    draw_stage(&slide.naming_lab(), &slide.scene, slide.step.as_ref(), &slide.spotlight, size, out);
    out.svg.push_str("</g>\n");
}

/// Draws the stage in an area of this size, shrinking it if necessary.
fn draw_stage(
    lab: &Lab,
    scene: &Scene,
    step: Option<&Rc<Step>>,
    spotlight: &Spotlight,
    (width, height): (f64, f64),
    out: &mut SvgWriter,
) {
    if !scene.has_picture() {
        let scene = with_messages_advanced(scene);
        let ring = Ring::with_logs(&scene, (width, height));
        let recent = step.map(std::slice::from_ref).unwrap_or_default();
        let view =
            RingView { recent, spotlight: Some(spotlight), ..RingView::new(lab, &scene, &ring) };
        return RingPicture::new(&view).picture.marks.iter().for_each(|mark| out.draw_mark(mark));
    }

    let picture = picture(lab, scene, width, height);
    let zoom = (width / picture.width).min(height / picture.height).min(1.0);
    let left = (width - picture.width * zoom) / 2.0;
    out.append(format_args!("<g transform=\"translate({left:.1} 0) scale({zoom:.3})\">"));
    picture.marks.iter().for_each(|mark| out.draw_mark(mark));

    for area in picture.spotlights(&|key| spotlight.is_highlighted(key)) {
        let area = area.inset(1.0);
        let top = area.top.max(2.0);
        let bottom = area.bottom.min(height / zoom - 2.0);
        out.draw_spotlight(Rect { top, bottom, ..area }, 10.0);
    }
    out.svg.push_str("</g>");
}

/// Returns the scene with its messages backdated, so that each has travelled at least [`MESSAGE_PROGRESS_MIN`] of its path.
fn with_messages_advanced(scene: &Scene) -> Scene {
    let now = scene.time.0 as f64;
    let mut scene = scene.clone();
    for message in scene.messages.iter_mut().map(|flight| &mut flight.message) {
        let arrives = message.arrives_at.0 as f64;
        let latest = (now - MESSAGE_PROGRESS_MIN * arrives) / (1.0 - MESSAGE_PROGRESS_MIN);
        message.sent_at = message.sent_at.min(Time(latest.max(0.0) as u64));
    }
    scene
}

/// Returns only the stage, as SVG elements for an area of this size. The elements need no style sheet.
pub fn stage_elements(scene: &Scene, width: f64, height: f64) -> String {
    let mut out = SvgWriter::default();
    draw_stage(&Lab::EMPTY, scene, None, &Spotlight::default(), (width, height), &mut out);
    out.svg
}
