//! The seat, with the people who have been chosen for it.

use faultline_picture::{Paint, Rect, Sheet, Tone, bold, fill, palette, stroke, xy, xywh};
use faultline_sim::tr;

use super::{Sale, cell};
use crate::protocol::message::Vote;

pub fn draw(sheet: &mut Sheet, sale: &Sale, area: Rect) {
    let owners = if sheet.is_revealed() { &sale.choices[..] } else { &[] };
    let (title, tone) = match owners {
        _ if !sheet.is_revealed() => (tr!("Seat 12A").into(), Tone::Plain),
        [] => (tr!("The seat is free").into(), Tone::Plain),
        [Vote { name, .. }] => (tr!("The seat is {name}'s"), Tone::Good),
        _ => (tr!("The seat is sold twice").into(), Tone::Bad),
    };

    let unit = area.height() / 246.0;
    let colours = palette(tone);
    let part = |x: f64, y: f64, width: f64, height: f64| {
        xywh(area.centre().x + x * unit, area.top + y * unit, width * unit, height * unit)
    };
    let [cushion, frame] =
        [colours.tint, Paint::Surface].map(|it| fill(it).edge(colours.line, (2.6 * unit).max(1.0)));

    sheet.icon(
        "M-44 210V240M44 210V240M-66 241H66",
        area.at(0.5, 0.0),
        unit,
        stroke(Paint::Line, 7.0 * unit),
    );

    sheet.rect(part(-65.0, 0.0, 130.0, 195.0), 36.0 * unit, cushion);
    for (index, owner) in owners.iter().enumerate() {
        let (x, side) =
            if owners.len() > 1 { (index as f64 * 56.0 - 28.0, 82.0) } else { (0.0, 112.0) };
        let paint = palette(cell::name_tone(sheet, sale, owner.name)).solid;
        sheet.person(part(x, 174.0 - side, 0.0, side).centre(), side * unit, paint, None);
    }

    sheet.rect(part(-76.0, 170.0, 152.0, 39.0), 16.0 * unit, cushion);
    sheet.rects(
        &[part(-95.0, 126.0, 28.0, 70.0), part(67.0, 126.0, 28.0, 70.0)],
        14.0 * unit,
        frame,
    );

    let plate = part(-40.0, 14.0, 80.0, 30.0);
    sheet.rect(plate, 15.0 * unit, frame);
    if sheet.is_wide() {
        sheet.text_in(plate, "12A", bold(18.0, colours.text));
        sheet.text(xy(6.0, 42.0), tr!("Who gets seat 12A?"), bold(20.0, Paint::Ink).wrap(120.0));
    }

    let (at, style) = if sheet.is_upright() {
        (area.offset(50.0, 25.0), sheet.title_style(tone))
    } else {
        (
            area.at(0.5, 1.0).moved(0.0, sheet.pick(34.0, 20.0, 0.0)),
            sheet.title_style(tone).centred().wrap(area.width()),
        )
    };

    let note = note(sheet, sale);
    sheet.caption(at, &title, style, note);
}

fn note(sheet: &Sheet, sale: &Sale) -> (&'static str, Tone) {
    match (sale.choices.len(), sale.failing_clients) {
        _ if !sheet.is_revealed() => ("", Tone::Quiet),
        (2, _) => (tr!("Both names were chosen"), Tone::Bad),
        (_, 1) => (tr!("One answer is overdue"), Tone::Bad),
        (_, 2..) => (tr!("Both answers are overdue"), Tone::Bad),
        (1, _) if sale.told == [None; 2] => (tr!("No agent knows that yet"), Tone::Quiet),
        _ if sale.has_unheard_repeat => (tr!("A new request waits"), Tone::Quiet),
        _ => ("", Tone::Quiet),
    }
}
