//! Draws the client, with the value that was written and the value that she has read.

use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, palette, point_along, stroke, xy,
};
use faultline_sim::tr;

use super::{Areas, Facts, Reading};
use crate::protocol::node::SERVER;
use crate::spec::CLIENT;

/// A value in decimal and, if it is small, as the sum of its bits' place values.
type ValueLabel = (String, Option<String>);

pub fn status(facts: &Facts) -> (&'static str, Tone) {
    match facts.reading {
        Reading::NotYet => (tr!("Has not read it yet"), Tone::Quiet),
        Reading::Blocked(reason) => (reason, Tone::Bad),
        Reading::WrongEarlier => (tr!("Got a wrong value earlier"), Tone::Bad),
        Reading::Error => (tr!("The read failed"), Tone::Bad),
        Reading::Value(value) if value == facts.value => (tr!("Got the right value"), Tone::Good),
        Reading::Value(_) => (tr!("Believes a wrong value"), Tone::Bad),
    }
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let card = areas.client;
    let (mut note, mut tone) = status(facts);
    let read = match facts.reading {
        Reading::NotYet | Reading::WrongEarlier | Reading::Blocked(_) => {
            (("?".into(), None), Tone::Pending)
        }
        Reading::Error => ((tr!("Failed").into(), None), Tone::Seen),
        Reading::Value(value) => (value_label(value), tone),
    };

    let has_failed = sheet.scene().service.failed;
    if has_failed && tone != Tone::Bad {
        note = tr!("Requests have failed");
        tone = Tone::Bad;
    } else if facts.reading == Reading::NotYet {
        // She may have read the record before a write or her restart.
        note = "";
    }

    let sign =
        if has_failed { Some(Sign::Wrong) } else { (tone == Tone::Good).then_some(Sign::Right) };
    let [person, name, written, got] = sheet
        .pick(
            [(0.5, 0.12), (0.5, 0.26), (0.5, 0.85), (0.5, 0.575)],
            [(0.5, 0.11), (0.5, 0.26), (0.5, 0.88), (0.5, 0.62)],
            [(0.11, 0.47), (0.36, 0.32), (0.65, 0.64), (0.87, 0.64)],
        )
        .map(|(x, y)| card.at(x, y));

    sheet.node(CLIENT, card, |sheet| {
        sheet.card(card, Tone::Plain);
        sheet.person(person, sheet.pick(80.0, 44.0, 44.0), Paint::Ink, sign);
        let style = sheet.title_style(Tone::Plain).centred().wrap(sheet.pick(156.0, 92.0, 116.0));
        sheet.caption(
            name,
            sheet.pick(tr!("Anna, the client"), "Anna", "Anna"),
            style,
            (note, tone),
        );

        draw_value(sheet, written, tr!("Written"), &(value_label(facts.value), Tone::Plain));
        draw_value(sheet, got, tr!("the value that was read" => "Read"), &read);
    });

    let path = if sheet.is_upright() {
        [xy(got.x, areas.verdict.bottom + 2.0), xy(got.x, card.top - 2.0)]
    } else {
        [xy(areas.verdict.right + 3.0, got.y), xy(card.left - 4.0, got.y)]
    };

    let is_answered = read.1 != Tone::Pending;
    let brush = if is_answered {
        stroke(palette(read.1).line, sheet.pick(3.6, 2.4, 2.4))
    } else {
        Brush::RESERVED
    };

    sheet.link((SERVER, CLIENT), &path, brush);
    if is_answered {
        sheet.chevron(path[1], point_along(&path, 1.0).1, brush);
    }
}

fn draw_value(
    sheet: &mut Sheet,
    centre: Point,
    label: &str,
    ((text, sum), tone): &(ValueLabel, Tone),
) {
    let (width, height) = sheet.pick((120.0, 92.0), (72.0, 50.0), (68.0, 38.0));
    let tile = Rect::from_centre_size(centre, width, height);
    let colours = palette(*tone);
    sheet.text(
        tile.at(0.5, 0.0).moved(0.0, -height / 7.0),
        label,
        sheet.note_style(Tone::Quiet).centred(),
    );

    let brush = if *tone == Tone::Pending {
        Brush::RESERVED
    } else {
        fill(colours.solid).edge(colours.line, 1.4)
    };
    sheet.rect(tile, height / 5.0, brush);

    match sum {
        Some(sum) if !sheet.is_upright() => {
            sheet.text(tile.at(0.5, 0.54), text, bold(height * 0.5, colours.on_solid).centred());
            sheet.text(tile.at(0.5, 0.87), sum, bold(height * 0.2, colours.on_solid).centred());
        }
        _ => sheet.text_in(tile.inset(width / 20.0), text, bold(height * 0.58, colours.on_solid)),
    }
}

fn value_label(value: u64) -> ValueLabel {
    let terms: Vec<String> =
        [1, 2, 4, 8].iter().filter(|it| value & **it != 0).map(u64::to_string).collect();
    (elide_digits(value), (value < 16 && terms.len() > 1).then(|| terms.join("+")))
}

/// Leaves out the middle digits of a long number: `12…688`. The table of records has the whole value.
fn elide_digits(value: u64) -> String {
    let digits = value.to_string();
    match digits.len() {
        ..=5 => digits,
        length => format!("{}…{}", &digits[..2], &digits[length - 3..]),
    }
}
