//! Draws the client, and which of her records she gets.

use faultline_kit::detection::stage::brief;
use faultline_picture::{Brush, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xy};
use faultline_sim::{Condition, Service, tr};

use super::{Areas, Facts};
use crate::protocol::message::ARRAY;
use crate::spec::CLIENT;

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let card = areas.client;
    let Service { failed, failing, total, .. } = &sheet.scene().service;
    let count = |sign| facts.records.iter().filter(|it| **it == Some(sign)).count();
    let unnoticed = count(Sign::Alert);
    let failing = *failing as usize + unnoticed;

    let total = *total as usize;
    let (note, tone) = match (sheet.condition(CLIENT), facts.latency) {
        (Condition::Down, _) => (tr!("Is down").into(), Tone::Bad),
        (Condition::Paused, _) => (tr!("Is paused").into(), Tone::Bad),
        // A count or a name would leave out the records that she has not tried to write.
        _ if !facts.read_only.is_empty() => (tr!("Writes fail too").into(), Tone::Doubt),
        _ if facts.is_backlogged && !sheet.scene().failures.is_empty() => {
            (tr!("No timely answers").into(), Tone::Bad)
        }
        _ if *failed && total == 1 => (tr!("Her request failed").into(), Tone::Bad),
        _ if *failed && failing + count(Sign::Right) < total => (String::new(), Tone::Bad),
        _ if *failed => {
            (tr!("{failing} of {total} not served", failing = failing.min(total)), Tone::Bad)
        }
        _ if !facts.is_client_connected => (tr!("Gets no answers").into(), Tone::Bad),
        _ if unnoticed > 0 => (tr!("Has not noticed yet").into(), Tone::Doubt),
        (_, Some(took)) => (tr!("Got her record in {time}", time = brief(took)), Tone::Good),
        (_, None) if facts.is_client_slow => (tr!("Is slow").into(), Tone::Doubt),
        (_, None) => (tr!("Waits").into(), Tone::Quiet),
    };

    let sign =
        if *failed { Some(Sign::Wrong) } else { (tone == Tone::Good).then_some(Sign::Right) };
    sheet.node(CLIENT, card, |sheet| {
        sheet.card(card, Tone::Plain);
        sheet.person(card.at(0.5, 0.16), sheet.pick(76.0, 48.0, 34.0), Paint::Ink, sign);
        let style = sheet.title_style(Tone::Plain).centred().wrap(sheet.pick(158.0, 90.0, 110.0));
        let at = card.at(0.5, sheet.pick(0.36, 0.32, 0.4));
        sheet.caption(
            at,
            sheet.pick(tr!("Anna, the client"), "Anna", "Anna"),
            style,
            (&note, tone),
        );
        let top = card.at(0.0, sheet.pick(0.55, 0.55, 0.69)).y;
        draw_records(sheet, facts, Rect { top, ..card.inset(sheet.pick(18.0, 9.0, 7.0)) });
    });

    let y = card.at(0.0, 0.66).y;
    let path = [xy(areas.array.right + 4.0, y), xy(card.left - 4.0, y)];
    let brush = if facts.is_serving {
        stroke(Paint::Blue, sheet.pick(3.6, 2.2, 2.2))
    } else {
        Brush::RESERVED
    };

    sheet.link((ARRAY, CLIENT), &path, brush);
    if facts.is_serving {
        sheet.chevron(path[1], xy(1.0, 0.0), brush);
    }
}

fn draw_records(sheet: &mut Sheet, facts: &Facts, area: Rect) {
    let grid = area.grid_for(facts.records.len());
    let per_stripe = facts.code.data_block_count();

    for (index, sign) in facts.records.iter().enumerate() {
        let tile = area.cell(index, grid, sheet.pick(5.0, 3.0, 2.0));
        let (brush, ink) = match sign {
            _ if facts.read_only.contains(&index) => {
                let colours = palette(Tone::Doubt);
                (fill(colours.solid).edge(colours.line, 1.4), colours.on_solid)
            }
            Some(Sign::Right) => (fill(Paint::PaleGood), Paint::GoodInk),
            Some(Sign::Alert) => {
                (fill(Paint::PaleBad).edge(Paint::Bad, 1.4).dashed(), Paint::BadInk)
            }
            Some(_) => (fill(Paint::Bad), Paint::OnBlue),
            None => (Brush::RESERVED, Paint::Soft),
        };

        let side = tile.width().min(tile.height());
        sheet.rect(tile, side / 5.0, brush);
        if side > sheet.pick(26.0, 18.0, 18.0) {
            let name = facts.block_name(index / per_stripe, index % per_stripe);
            sheet.text_in(tile.inset(-4.0), &name, bold(side * 0.45, ink));
        }
    }
}
