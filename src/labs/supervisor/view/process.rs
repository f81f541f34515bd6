//! Draws a process and its configuration file.

use std::f64::consts::{FRAC_PI_2, TAU};

use faultline_picture::{
    Brush, Glyph, Paint, Point, Rect, Sheet, Sign, Tone, arc_points, bold, fill, palette, regular,
    stroke,
};
use faultline_sim::tr;

use super::Process;
use crate::LAB;
use crate::spec::outage::Status;

pub fn label(status: Status) -> (&'static str, Tone) {
    match status {
        Status::Waiting => (tr!("Waiting"), Tone::Quiet),
        Status::Starting => (tr!("Starting"), Tone::Doubt),
        Status::Running => (tr!("Running"), Tone::Special),
        Status::Hung => (tr!("Hung"), Tone::Bad),
        Status::Paused => (tr!("Paused"), Tone::Bad),
        Status::Stopped => (tr!("Stopped"), Tone::Bad),
        Status::Crashed => (tr!("Crashed"), Tone::Bad),
        Status::MachineDown => (tr!("Machine down"), Tone::Bad),
        Status::CannotStart => (tr!("Cannot start"), Tone::Bad),
        Status::Unheard => (tr!("Not heard"), Tone::Seen),
        Status::Ordered => (tr!("a restart was requested" => "Ordered"), Tone::Doubt),
        Status::TimedOut => (tr!("Timed out"), Tone::Bad),
        Status::Cancelled => (tr!("Aborted"), Tone::Quiet),
    }
}

impl Process {
    pub(super) fn label(&self) -> (&'static str, Tone) {
        match self.status {
            Status::Running if self.has_lost_session => (tr!("Session lost"), Tone::Bad),
            Status::Running if self.leak.is_some() => (tr!("Leaking"), Tone::Doubt),
            Status::Running if self.is_slow => (tr!("Slow"), Tone::Bad),
            Status::Running if self.is_suspected => (tr!("Suspected"), Tone::Seen),
            status => label(status),
        }
    }

    pub(super) fn config_label(&self) -> (&'static str, Tone) {
        if self.has_bad_config {
            (tr!("Bad configuration"), Tone::Bad)
        } else {
            (tr!("Good configuration"), Tone::Quiet)
        }
    }
}

pub fn draw(sheet: &mut Sheet, process: &Process, card: Rect) {
    sheet.card(card, Tone::Plain);
    let name = LAB.node_name(process.node);
    let (state, tone) = process.label();
    let is_roomy = sheet.is_wide() && card.width() > 180.0;
    let radius = sheet.pick(48.0_f64, 27.0, 29.0).min(card.width() * 0.38);
    let disc = card
        .at(0.5, if is_roomy { if process.partner.is_some() { 0.38 } else { 0.358 } } else { 0.2 });
    let has_file_label = card.width() > sheet.pick(180.0, 130.0, 130.0);
    let file = card.at(0.5, if has_file_label { sheet.pick(0.755, 0.765, 0.765) } else { 0.83 });

    let is_label_inside = is_roomy && process.status == Status::Stopped;
    if is_label_inside {
        sheet.circle(disc, radius, Brush::RESERVED);
        sheet.path(
            &[disc.moved(0.0, radius + 6.0), file.moved(0.0, -40.0)],
            stroke(Paint::Wire, 2.0),
        );
    } else {
        draw_disc(sheet, disc, radius, process.status, process.leak);
    }

    if is_roomy {
        let needs = |partner| tr!("Needs {partner}", partner = LAB.node_in_sentence(partner));
        let note = process.partner.map(needs).unwrap_or_default();
        sheet.caption(
            card.offset(24.0, 37.0),
            &name,
            sheet.title_style(Tone::Plain),
            (&note, Tone::Quiet),
        );

        let style = bold(17.0, palette(tone).text).centred();
        let (y, reason) = if !is_label_inside {
            (radius + 24.0, "")
        } else if process.is_cut_off {
            // Translators: follows "Stopped", where a cut link hides the supervisor's order.
            (-4.0, tr!("by order"))
        } else {
            (6.0, "")
        };

        sheet.caption(disc.moved(0.0, y), state, style, (reason, Tone::Quiet));
    } else if card.width() > 70.0 {
        let style = sheet.title_style(Tone::Plain).centred().fit(card.width() - 8.0);
        sheet.caption(card.at(0.5, 0.46), &name, style, (state, tone));
    } else {
        sheet.text(
            card.at(0.5, 0.5),
            &process.node.number().to_string(),
            sheet.title_style(Tone::Plain).centred(),
        );
    }

    if process.status == Status::MachineDown {
        return;
    }

    draw_file(
        sheet,
        file,
        sheet.pick(1.0_f64, 0.55, 0.6).min(card.width() / 90.0),
        process.has_bad_config,
    );

    if has_file_label {
        let (text, tone) = process.config_label();
        let style = regular(sheet.pick(15.0, 13.0, 13.0), palette(tone).text);
        sheet.text(card.at(0.5, 0.95), text, style.centred());
    }
}

/// Draws one incarnation. A leak fills the disc of a running one.
pub fn draw_disc(sheet: &mut Sheet, centre: Point, radius: f64, status: Status, leak: Option<u64>) {
    let paint = palette(label(status).1).line;
    match status {
        Status::Crashed | Status::MachineDown | Status::CannotStart => {
            return sheet.cracked_disc(centre, radius);
        }
        Status::Running | Status::Unheard => {
            sheet.circle(centre, radius, fill(Paint::PaleBlue).edge(Paint::Blue, 2.0))
        }
        Status::Hung | Status::Paused => {
            sheet.circle(centre, radius, fill(Paint::PaleBad).edge(paint, 2.0))
        }
        _ => sheet.circle(centre, radius, Brush::RESERVED),
    }

    match (status, leak) {
        (Status::Running, Some(percent)) => {
            let surface = centre.y + radius * (1.0 - percent as f64 / 50.0);
            let mut level =
                arc_points(centre, (radius - 1.0, radius - 1.0), -FRAC_PI_2, TAU - FRAC_PI_2);
            level.retain(|it| it.y >= surface);
            if level.len() > 2 {
                sheet.path(&level, fill(Paint::Doubt));
            }
        }
        (Status::Running | Status::Starting, _) => {
            let angle = sheet.seconds() * TAU;
            let ring = radius * 0.5;
            sheet.icon("M-4-6L7 0L-4 6z", centre, radius / 20.0, fill(paint));
            sheet.path(
                &arc_points(centre, (ring * 1.5, ring * 1.5), angle, angle + 1.6),
                stroke(paint, radius / 12.0),
            );
        }
        (Status::Hung | Status::Paused, _) => sheet.glyph(centre, radius, Glyph::Pause, paint),
        (Status::Unheard, _) => sheet.glyph(centre, radius, Glyph::Question, paint),
        (Status::TimedOut, _) => sheet.clock(centre, radius * 0.5, paint),
        (Status::Stopped, _) => {
            sheet.rect(Rect::around(centre, radius * 0.3), radius * 0.08, fill(paint))
        }
        _ => {}
    }
}

/// Draws a configuration file, 56 wide and 68 high at scale 1.
pub fn draw_file(sheet: &mut Sheet, centre: Point, scale: f64, is_bad: bool) {
    const PAPER: &str = "M-22-34H15L28-21V28q0 6-6 6H-22q-6 0-6-6V-28q0-6 6-6zM15-34V-21H28";
    let (paper, edge) =
        if is_bad { (Paint::PaleBad, Paint::Bad) } else { (Paint::Surface, Paint::Line) };
    sheet.icon(PAPER, centre, scale, fill(paper).edge(edge, (1.5 * scale).max(1.5)));

    let lines = stroke(if is_bad { Paint::Line } else { Paint::Wire }, (3.0 * scale).min(3.0));
    sheet.icon("M-18-14H8M-18-3H17M-18 19H10", centre, scale, lines);
    let size = (23.0 * scale).max(12.0);
    if is_bad {
        sheet.icon(
            "M-18 9l4-4 5 6 5-6 5 6 5-6 5 6 4-6 3 5",
            centre,
            scale,
            stroke(Paint::Bad, 2.4 * scale),
        );
        sheet.sign(centre.moved(28.0 * scale, -30.0 * scale), size, Sign::Fault);
    } else {
        sheet.icon("M-18 8H17", centre, scale, lines);
        sheet.sign(centre.moved(27.0 * scale, 28.0 * scale), size, Sign::Right);
    }
}
