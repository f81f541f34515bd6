//! Draws the array with the data that it can get from the weakest stripe, and the table of double failures.

use faultline_picture::{Paint, Rect, Sheet, Tone, bold, fill, palette, xy};
use faultline_sim::{Condition, tr, trn};

use super::{Block, Facts};
use crate::LAB;
use crate::protocol::message::ARRAY;
use crate::spec::health::StripeSafety;

fn status(sheet: &Sheet, facts: &Facts) -> (String, Tone) {
    let stripe = &facts.stripes[facts.focus];

    let (text, tone) = match (sheet.condition(ARRAY), facts.computed_for) {
        (Condition::Down, _) => (tr!("Is down"), Tone::Bad),
        (Condition::Paused, _) => (tr!("Is paused"), Tone::Bad),
        _ if facts.is_array_slow => (tr!("Is slow"), Tone::Bad),
        _ if stripe.safety == StripeSafety::Unreadable => (tr!("Too few usable chunks"), Tone::Bad),
        _ if stripe.blocks.contains(&Block::Missing) => {
            (tr!("The data was lost earlier"), Tone::Bad)
        }
        _ if !facts.is_client_connected => (tr!("Could supply the data"), Tone::Quiet),
        // A slow disk holds its chunks, but may not deliver them in time.
        _ if sheet.scene().service.failed && !facts.is_backlogged => ("", Tone::Quiet),
        _ if stripe.blocks.contains(&Block::Computable) => {
            (tr!("Can compute from parity"), Tone::Special)
        }
        (_, Some(disk)) => {
            return (
                tr!("Recovered {disk}'s chunk", disk = LAB.node_in_sentence(disk)),
                Tone::Special,
            );
        }
        _ => (tr!("Reads the data directly"), Tone::Quiet),
    };
    (text.into(), tone)
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, card: Rect) {
    let stripe = &facts.stripes[facts.focus];
    sheet.card(card, Tone::Plain);
    sheet.text(
        card.offset(22.0, sheet.pick(37.0, 24.0, 26.0)),
        &LAB.node_name(ARRAY),
        sheet.title_style(Tone::Plain),
    );

    let (total, needed, unit) = if facts.is_mirrored {
        (2, 1, tr!("usable copies"))
    } else {
        (facts.disks.len(), stripe.blocks.len(), tr!("usable chunks"))
    };

    let limit = match needed {
        _ if !sheet.is_revealed() => String::new(),
        _ => trn!(needed, "1 is needed", "{needed} are needed"),
    };
    let at = sheet.pick(card.at(0.5, 0.29), card.at(0.5, 0.26), card.at(0.68, 0.2));
    let size = sheet.pick(52.0, 32.0, 24.0);
    let tone = stripe.status().1;
    let count = tr!("{usable} of {total}", usable = stripe.usable);

    sheet.text(at, &count, bold(size, palette(tone).text).centred());
    sheet.caption(
        at.moved(0.0, sheet.pick(31.0, 22.0, 19.0)),
        unit,
        sheet.title_style(tone).centred(),
        (&limit, Tone::Plain),
    );

    let (note, tone) = status(sheet, facts);
    let style = sheet.note_style(tone).centred().wrap(card.width() - 8.0);
    sheet.text(card.at(0.5, sheet.pick(0.9, 0.87, 0.93)), &note, style);

    let tray =
        Rect::from_centre_size(card.at(0.5, 0.66), card.width() * 0.84, card.height() * 0.28);
    sheet.part(&["result", "solved"], tray, |sheet| {
        let grid = tray.grid_for(stripe.blocks.len());
        for (index, block) in stripe.blocks.iter().enumerate() {
            let cell = tray.cell(index, grid, sheet.pick(12.0, 5.0, 3.0));
            let tile = Rect::around(cell.centre(), cell.width().min(cell.height()) / 2.0);
            let (brush, ink) = match block {
                Block::Missing => {
                    (fill(Paint::PaleBad).edge(Paint::Bad, 1.6).dashed(), Paint::BadInk)
                }
                _ if !facts.is_serving => (fill(Paint::Sunken), Paint::Soft),
                Block::Computable => {
                    (fill(Paint::PaleGood).edge(Paint::GoodInk, 1.6), Paint::GoodInk)
                }
                Block::Stored => (fill(Paint::Surface).edge(Paint::Line, 1.4), Paint::Ink),
            };

            sheet.rect(tile, tile.width() / 5.0, brush);
            let name = if *block == Block::Missing {
                "?".into()
            } else {
                facts.block_name(facts.focus, index)
            };
            sheet.text_in(tile.inset(-2.0), &name, bold(tile.width() * 0.45, ink));
        }
    });
}

/// Draws which pairs of disk failures this code survives, beside two copies on the same number of disks.
pub fn draw_pairs(sheet: &mut Sheet, facts: &Facts, area: Rect) {
    sheet.text(
        area.offset(0.0, 18.0),
        tr!("Would an intact array survive losing two disks?"),
        bold(18.0, Paint::Ink),
    );

    let table = Rect { left: area.left + 120.0, top: area.top + 32.0, ..area };
    sheet.text(xy(area.left, table.at(0.0, 0.22).y), tr!("Disks"), sheet.note_style(Tone::Quiet));
    for (index, (pair, outcomes)) in facts.pairs.iter().enumerate() {
        let column = table.cell(index, (facts.pairs.len(), 1), 4.0);
        let has_happened = facts.only_failures.as_ref().is_some_and(|down| down == pair);
        if has_happened {
            sheet.rect(column, 12.0, fill(Paint::Sunken).edge(Paint::Line, 1.2));
        }

        let [first, second] = pair.map(|it| it.number());
        sheet.text(
            column.at(0.5, 0.22),
            &format!("{first}, {second}"),
            sheet.note_style(Tone::Quiet).centred(),
        );

        for (survives, (name, y)) in
            outcomes.iter().flatten().zip([(tr!("This code"), 0.48), (tr!("Two copies"), 0.8)])
        {
            let at = column.at(0.5, y);
            let (answer, style) = if *survives {
                (tr!("yes"), sheet.note_style(Tone::Quiet))
            } else {
                (tr!("no"), bold(16.0, Paint::Ink))
            };

            sheet.text(at.moved(0.0, 6.0), answer, style.centred());
            if index == 0 {
                sheet.text(xy(area.left, at.y + 6.0), name, sheet.note_style(Tone::Plain));
            }
        }
    }
}
