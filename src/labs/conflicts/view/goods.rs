//! Draws a value: a cart with its items, or the tickets.

use faultline_picture::{Brush, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke, xywh};
use faultline_sim::{tr, trn};

use super::Facts;
use crate::protocol::config::Data;
use crate::protocol::shop::{Item, Shop};
use crate::spec::replicas::Snapshot;

/// The outline of each item, 32 high and centred on the origin.
const ICONS: [&str; 4] = [
    "M-10-5L-6-12V-16H6V-12L10-5V15H-10zM-10-5H10M-6-12H6M0 0q-4 5-3 7.5a3.2 3.2 0 0 0 6 0q1-2.5-3-7.5z",
    "M0-16C7-16 12.5-4 12.5 3A12.5 12.5 0 0 1-12.5 3C-12.5-4-7-16 0-16zM-7 3a7 7 0 0 0 5 7",
    "M9 0h3a4.5 4.5 0 0 1 0 9h-4M-13-3H9V5a10 10 0 0 1-10 10h-2a10 10 0 0 1-10-10zM-6-8q-2.5-2.5 0-4.5t0-4M2-8q-2.5-2.5 0-4.5t0-4",
    "M-9-14H9V-9H-9zM-8-9H8L12-4V11q0 4-4 4H-8q-4 0-4-4V-4zM-6 0H6V8H-6z",
];
/// A ticket, 40 wide and 24 high, centred on the origin.
const TICKET: &str = "M-20-12H20V-4a4 4 0 0 0 0 8V12H-20V4a4 4 0 0 0 0-8z";
/// Maximum number of tickets that are drawn.
const TICKETS_MAX: u32 = 24;

/// Draws a value, and marks how it differs from `before`. Without a value, it draws only a dashed outline.
pub fn draw(
    facts: &Facts,
    sheet: &mut Sheet,
    area: Rect,
    shown: Option<&Snapshot>,
    before: Option<Shop>,
) {
    let is_wrong = shown.is_some_and(|it| it.is_damaged() || it.value.sold > facts.stock);
    let tone = if is_wrong { Tone::Bad } else { Tone::Plain };
    match (facts.data, shown) {
        (Data::Cart, None) => draw_basket(sheet, area, Brush::RESERVED),
        (Data::Tickets, None) => sheet.card(area, Tone::Pending),
        (Data::Cart, Some(shown)) => {
            let line = if is_wrong { Paint::Bad } else { Paint::Ink };
            draw_basket(sheet, area, fill(Paint::Surface).edge(line, sheet.pick(3.0, 2.0, 2.0)));
            draw_items(sheet, area, shown, before.unwrap_or(shown.value));
        }
        (Data::Tickets, Some(shown)) => {
            sheet.card(area, tone);
            draw_tickets(sheet, area, shown, facts.stock);
        }
    }
}

fn draw_basket(sheet: &mut Sheet, area: Rect, brush: Brush) {
    let scale = area.height() / 88.0;
    let width = area.width() / scale;
    let outline = format!("M0 0H{width}l-9 76q-2 12-14 12H23q-12 0-14-12zM0 0l-2-11q-1-4-5-4h-10");
    sheet.icon(&outline, area.at(0.0, 0.0), scale, brush);
    for share in [0.22, 0.78] {
        sheet.circle(area.at(share, 1.15), 7.0 * scale, brush);
    }
}

fn draw_items(sheet: &mut Sheet, area: Rect, shown: &Snapshot, before: Shop) {
    let items: Vec<Item> =
        shown.value.union(before).union(shown.changes.expected()).cart.items().collect();
    if items.is_empty() {
        return sheet.text_in(area, tr!("shopping cart" => "empty"), sheet.note_style(Tone::Quiet));
    }

    let height = area.height() * 0.82;
    let count = items.len() as f64;
    let pitch = (height * 0.94).min((area.width() - height * 0.3) / count);
    let row = Rect::from_centre_size(area.centre(), pitch * count, height);
    for (index, &item) in items.iter().enumerate() {
        let tile = row.cell(index, (items.len(), 1), height * 0.05);
        let is_present = shown.value.cart.has(item);
        let (brush, ink) = match (is_present, shown.wrong_items().has(item)) {
            (true, true) => (fill(Paint::Bad), Paint::OnBlue),
            (false, true) => (stroke(Paint::Bad, 1.8).dashed(), Paint::BadInk),
            (false, false) => (Brush::RESERVED, Paint::Soft),
            _ if before.cart.has(item) => (fill(Paint::Sunken), Paint::Ink),
            _ => (fill(Paint::PaleBlue).edge(Paint::Blue, 1.4), Paint::Blue),
        };

        sheet.rect(tile, height * 0.16, brush);
        sheet.icon(
            ICONS[item as usize],
            tile.at(0.5, 0.34),
            (height / 68.0).min(pitch / 48.0),
            stroke(ink, height / 36.0),
        );

        sheet.text(tile.at(0.5, 0.88), item.label(), bold(height * 0.2, ink).centred());
        if !is_present {
            sheet.path(&[tile.at(0.16, 0.58), tile.at(0.84, 0.1)], stroke(ink, 2.0));
        }
    }
}

fn draw_tickets(sheet: &mut Sheet, area: Rect, shown: &Snapshot, stock: u32) {
    let sold = shown.value.sold;
    let sales = shown.changes.expected().sold;
    let count = stock.max(sold).max(sales).min(TICKETS_MAX);
    let tray = xywh(area.left + 14.0, area.top + 6.0, area.width() - 28.0, area.height() * 0.52);

    let rows = if count > 6 { 2 } else { 1 };
    for index in 0..count {
        let cell = tray.cell(index as usize, ((count as usize).div_ceil(rows), rows), 3.0);
        let brush = match (index < sold, index < sales) {
            (true, true) if index < stock => fill(Paint::Blue),
            (true, _) => fill(Paint::Bad),
            (false, true) => stroke(Paint::Bad, 1.6).dashed(),
            (false, false) => fill(Paint::Sunken).edge(Paint::Line, 1.0),
        };
        sheet.icon(TICKET, cell.centre(), (cell.width() / 43.0).min(cell.height() / 26.0), brush);
    }

    let ink = palette(if sold > stock || sold != sales { Tone::Bad } else { Tone::Plain }).text;
    sheet.text(
        area.at(0.5, 0.88),
        &trn!(sold, "{sold} of {stock} sold", "{sold} of {stock} sold"),
        bold(area.height() * 0.22, ink).centred(),
    );
}
