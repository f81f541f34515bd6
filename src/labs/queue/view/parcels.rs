//! Draws the warehouse, with the parcels of each recent order.

use faultline_picture::{Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xywh};
use faultline_sim::{tr, trn};

use super::Pipeline;
use crate::LAB;
use crate::protocol::message::WAREHOUSE;
use crate::spec::orders::{DEADLINE, ORDERS_SHOWN, Order, Status};

/// The size of the victim's row, in ordinary rows.
const VICTIM_ROWS: f64 = 2.9;

/// Draws one of an order's parcels, or the gap where its parcel belongs.
fn parcel(sheet: &mut Sheet, area: Rect, order: &Order, tone: Tone) {
    let colours = palette(tone);
    let body = Rect { top: area.at(0.0, 0.24).y, ..area };
    let text = order.number.to_string();
    let size = area.height() * 0.44;
    if order.parcels == 0 {
        sheet.rect(area, 5.0, stroke(colours.line, 1.5).dashed());
        return sheet.text_in(area, &text, bold(size, colours.text));
    }

    let (paper, ink) = if tone == Tone::Bad {
        (colours.solid, colours.on_solid)
    } else {
        (colours.tint, colours.text)
    };

    let lid = |top: f64, bottom: f64| {
        [
            body.at(bottom, 0.0),
            area.at(top, 0.0),
            area.at(1.0 - top, 0.0),
            body.at(1.0 - bottom, 0.0),
        ]
    };

    sheet.path(&lid(0.14, 0.0), fill(colours.tint).edge(colours.line, 1.5));
    sheet.path(&lid(0.43, 0.41), fill(colours.line));
    sheet.rect(body, 2.0, fill(paper).edge(colours.line, 1.5));
    sheet.text_in(body, &text, bold(size, ink));
}

impl Pipeline {
    pub(super) fn describe(&self, order: &Order) -> (String, Tone) {
        let (text, tone) = match order.status {
            Status::Open if order.has_waited(DEADLINE, self.now) => (tr!("Overdue"), Tone::Bad),
            Status::Open if order.parcels > 0 => (tr!("Unsaved"), Tone::Doubt),
            Status::Open => (tr!("state of an order" => "Pending"), Tone::Quiet),
            Status::Shipped if order.is_deduplicated => (tr!("Repeat ignored"), Tone::Good),
            Status::Shipped => (tr!("Shipped once"), Tone::Good),
            Status::Late => (tr!("Late"), Tone::Bad),
            Status::DeadLetter => (tr!("Set aside"), Tone::Bad),
            Status::Lost => (tr!("Lost"), Tone::Bad),
            Status::Unordered => (tr!("No order"), Tone::Bad),
            Status::Duplicated if order.parcels == 2 => (tr!("Shipped twice"), Tone::Bad),
            Status::Duplicated => {
                return (
                    trn!(order.parcels, "{count} parcel", "{count} parcels", count = order.parcels),
                    Tone::Bad,
                );
            }
        };
        (text.into(), tone)
    }

    pub(super) fn draw_warehouse(&self, sheet: &mut Sheet, area: Rect) {
        let (margin, header) = sheet.pick((12.0, 54.0), (6.0, 34.0), (7.0, 32.0));
        let note_height = if self.deduplicates { sheet.pick(22.0, 16.0, 0.0) } else { 0.0 };
        let shelf = Rect { top: area.top + header + note_height, ..area.inset(margin) };
        let total =
            ORDERS_SHOWN as f64 + if self.victim.is_some() { VICTIM_ROWS - 2.0 } else { 0.0 };

        sheet.node(WAREHOUSE, area, |sheet| {
            sheet.card(area, Tone::Plain);
            sheet.text(
                area.offset(20.0, header * 0.72),
                &LAB.node_name(WAREHOUSE),
                sheet.title_style(Tone::Plain),
            );

            if self.deduplicates {
                let at =
                    area.offset(sheet.pick(20.0, 20.0, 160.0), header * 0.72 + note_height * 1.1);
                sheet.text(at, tr!("Ignores repeats"), sheet.note_style(Tone::Seen));
            }

            let mut start = 0.0;
            for order in &self.rows {
                let is_victim = self.victim == Some(*order);
                let share = if is_victim { VICTIM_ROWS } else { 1.0 } / total;
                let at = shelf.at(start, start);
                let row = if sheet.is_upright() {
                    xywh(at.x, shelf.top, shelf.width() * share, shelf.height())
                } else {
                    xywh(shelf.left, at.y, shelf.width(), shelf.height() * share)
                };

                if is_victim {
                    self.draw_victim(sheet, row.inset(2.0), order)
                } else {
                    self.draw_row(sheet, row, order)
                }
                start += share;
            }

            if self.victim.is_none() && sheet.scene().observations.failures.ongoing().is_some() {
                sheet.badge(area, Sign::Wrong);
            }
        });
    }

    fn draw_row(&self, sheet: &mut Sheet, row: Rect, order: &Order) {
        let (text, tone) = self.describe(order);
        let (centre, width) = sheet.pick(
            (row.at(0.16, 0.5), 48.0),
            (row.at(0.18, 0.5), 34.0),
            (row.at(0.5, 0.36), 38.0),
        );

        parcel(sheet, Rect::from_centre_size(centre, width, width * 0.9), order, tone);
        if order.is_deduplicated {
            let corner = centre.moved(width * 0.42, -width * 0.3);
            sheet.sign(corner, width * 0.5, Sign::Seen);
        }

        let style = sheet.note_style(if tone == Tone::Good { Tone::Quiet } else { tone });
        if !sheet.is_wide() && !sheet.is_upright() {
            let short = match order.status {
                Status::Shipped => tr!("1 parcel").into(),
                Status::Duplicated => {
                    trn!(order.parcels, "{count} parcel", "{count} parcels", count = order.parcels)
                }
                _ => text,
            };
            sheet.text(centre.moved(25.0, 6.0), &short, style);
            return;
        }

        if sheet.is_wide() {
            sheet.text(centre.moved(38.0, 7.0), &text, style);
        }

        let at = if sheet.is_wide() { row.at(0.92, 0.52) } else { row.at(0.5, 0.78) };
        match tone {
            Tone::Good => sheet.icon("M-6 0l4 4 8-9", at, 1.0, stroke(Paint::GoodInk, 2.4)),
            Tone::Bad => sheet.sign(at, 18.0, Sign::Wrong),
            _ => sheet.clock(at, 8.0, Paint::Line),
        }
    }

    fn draw_victim(&self, sheet: &mut Sheet, area: Rect, order: &Order) {
        sheet.rect(area, 14.0, fill(Paint::PaleBad).edge(Paint::Bad, 1.5));
        let places: &[f64] = if order.parcels > 1 { &[0.27, 0.73] } else { &[0.5] };
        for x in places {
            let place =
                Rect::from_centre_size(area.at(*x, 0.39), area.width() * 0.39, area.width() * 0.36);
            parcel(sheet, place, order, Tone::Bad);
            if order.parcels == 0 {
                sheet.sign(place.at(1.0, 0.1), sheet.pick(28.0, 16.0, 16.0), Sign::Wrong);
            }
        }

        let label = Rect { top: area.at(0.0, 0.68).y, ..area };
        sheet.text_in(label, &self.describe(order).0, sheet.title_style(Tone::Bad));
    }
}
