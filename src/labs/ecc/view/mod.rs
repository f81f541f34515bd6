//! The facts of the picture: one record bit by bit, the code's conclusion, and the value that the client gets.

pub mod actions;
mod bit_rows;
mod client;
pub mod headlines;
mod parity_checks;
mod verdict;

use faultline_picture::{Paint, Rect, Sheet, Subject, Tone, bold, fill, palette, xy, xywh};
use faultline_sim::{Condition, Service, World, tr};

use crate::LAB;
use crate::protocol::bits::Bits;
use crate::protocol::code::{DecodeResult, RecordLabel};
use crate::protocol::node::{Durable, Node, SERVER};
use crate::protocol::server::WriteFault;
use crate::spec::{CLIENT, Damage, EccSpec, live_server};
pub use verdict::Verdict;

/// Maximum length of a record, in bits, for which each parity check gets a row.
const BITS_WITH_CHECK_ROWS_MAX: usize = 13;

#[derive(PartialEq)]
pub struct Facts {
    number: usize,
    code: String,
    can_correct: bool,
    data_width: usize,
    value: u64,
    written: Bits,
    /// The bits as the server found them after the damage, or the current bits if it has not read them.
    found: Bits,
    current: Bits,
    /// The data of `found`, encoded again.
    recomputed: Bits,
    damage: Damage,
    was_overwritten: bool,
    /// The result of the server's first read after the damage.
    decoded: Option<DecodeResult>,
    next_write_fault: Option<WriteFault>,
    /// For each record, whether it has a wrong bit.
    damaged_records: Vec<bool>,
    pub reading: Reading,
}

/// What the client has received for the record since it last changed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reading {
    NotYet,
    /// The client cannot read at the moment, for this reason.
    Blocked(&'static str),
    /// She has not read it since, and her last read returned a wrong value.
    WrongEarlier,
    Error,
    Value(u64),
}

impl Facts {
    pub fn new(spec: &EccSpec, world: &World<Node>, service: &Service) -> Option<Facts> {
        // Use the durable state, so that the records are drawn even while the server is down.
        let Durable::Server(records) = world.durable(SERVER)? else { return None };
        let config = world.config();
        let index = spec.focused_record_index;
        let record = &spec.records[index];
        let stored = &records[index];
        let read = record.damaged_read.as_ref();
        let found = read.map_or(&stored.bits, |it| &it.bits);
        let label =
            RecordLabel { record_number: index as u8 + 1, write_number: stored.write_number };

        let reading = match (world.condition(CLIENT), world.condition(SERVER)) {
            (Some(Condition::Down), _) => Reading::Blocked(tr!("Has crashed")),
            (Some(Condition::Paused), _) => Reading::Blocked(tr!("Is paused")),
            (_, Some(Condition::Down)) => Reading::Blocked(tr!("Server is down")),
            (_, Some(Condition::Paused)) => Reading::Blocked(tr!("Server is paused")),
            _ if world.is_cut(CLIENT, SERVER) || world.is_cut(SERVER, CLIENT) => {
                Reading::Blocked(tr!("Link is cut"))
            }
            _ if service.failed && !world.is_prompt(CLIENT) => Reading::Blocked(tr!("Is slow")),
            _ if service.failed && !world.is_prompt(SERVER) => {
                Reading::Blocked(tr!("Server is slow"))
            }
            _ if service.failing == service.total && record.wrong_bit_count == 0 => {
                Reading::Blocked(tr!("Requests have failed"))
            }
            _ if record.was_misread && record.received.is_none() => Reading::WrongEarlier,
            _ => record
                .received
                .map_or(Reading::NotYet, |it| it.value().map_or(Reading::Error, Reading::Value)),
        };

        Some(Facts {
            number: index + 1,
            code: config.describe_code(),
            can_correct: config.can_correct(),
            data_width: config.width.0,
            value: record.value,
            written: record.expected_bits.clone(),
            found: found.clone(),
            current: stored.bits.clone(),
            recomputed: config.encode(config.unchecked_value(found), label),
            damage: read.map_or(record.damage(), |it| it.damage),
            was_overwritten: record.was_overwritten,
            decoded: read.map(|it| it.decode_result),
            next_write_fault: live_server(world).and_then(|it| it.next_write_fault),
            damaged_records: spec.records.iter().map(|it| it.wrong_bit_count > 0).collect(),
            reading,
        })
    }

    fn record_name(&self) -> String {
        // Translators: a noun: a stored record.
        tr!("Record {number}", number = self.number)
    }

    /// Draws a numbered chip for each record, in the server's top right corner.
    fn draw_records(&self, sheet: &mut Sheet, server: Rect) {
        let (side, gap, margin) = sheet.pick((34.0, 6.0, 18.0), (19.0, 3.0, 9.0), (18.0, 2.0, 9.0));
        let count = self.damaged_records.len();
        let width = count as f64 * (side + gap) - gap;
        let area = xywh(server.right - margin - width, server.top + margin, width, side);
        sheet.part(&["records", "record"], area, |sheet| {
            let at = xy(area.left - 8.0, area.centre().y + 5.0);
            sheet.text(at, tr!("Records"), sheet.note_style(Tone::Quiet).right());
            for (index, is_damaged) in self.damaged_records.iter().enumerate() {
                let colours = palette(if *is_damaged { Tone::Bad } else { Tone::Quiet });
                let edge = if index + 1 == self.number { Paint::Ink } else { Paint::None };
                let chip = area.cell(index, (count, 1), gap);
                sheet.rect(chip, side / 4.0, fill(colours.solid).edge(edge, 2.0));
                sheet.text_in(chip, &(index + 1).to_string(), bold(side / 2.0, colours.on_solid));
            }
        });
    }
}

struct Areas {
    server: Rect,
    /// The rows of bits, without their labels and signs.
    bits: Rect,
    damage: Rect,
    verdict: Rect,
    client: Rect,
}

const WIDE: Areas = Areas {
    server: xywh(4.0, 4.0, 1140.0, 524.0),
    bits: xywh(160.0, 66.0, 620.0, 448.0),
    damage: xywh(900.0, 84.0, 226.0, 124.0),
    verdict: xywh(900.0, 226.0, 226.0, 200.0),
    client: xywh(1200.0, 4.0, 172.0, 524.0),
};
const COMPACT: Areas = Areas {
    server: xywh(4.0, 4.0, 512.0, 309.0),
    bits: xywh(92.0, 40.0, 260.0, 266.0),
    damage: xywh(374.0, 44.0, 138.0, 76.0),
    verdict: xywh(392.0, 134.0, 116.0, 140.0),
    client: xywh(538.0, 4.0, 98.0, 309.0),
};
const UPRIGHT: Areas = Areas {
    server: xywh(4.0, 4.0, 350.0, 346.0),
    bits: xywh(88.0, 38.0, 236.0, 218.0),
    damage: xywh(10.0, 266.0, 138.0, 76.0),
    verdict: xywh(152.0, 264.0, 194.0, 77.0),
    client: xywh(4.0, 370.0, 350.0, 70.0),
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        sheet.node(SERVER, areas.server, |sheet| {
            sheet.card(areas.server, Tone::Plain);
            let at = areas.server.offset(24.0, sheet.pick(38.0, 23.0, 23.0));
            let title = sheet.text(at, &LAB.node_name(SERVER), sheet.title_style(Tone::Plain));
            if sheet.is_wide() {
                sheet.text(
                    xy(title.right.max(areas.bits.left), at.y),
                    &self.code,
                    sheet.note_style(Tone::Quiet),
                );
            }
        });

        self.draw_records(sheet, areas.server);
        let labelled = Rect {
            left: 14.0,
            right: areas.bits.right + sheet.pick(90.0, 26.0, 26.0),
            ..areas.bits
        };

        sheet.part(&["bits", "place", "check"], labelled, |sheet| {
            if self.can_correct && self.found.len() <= BITS_WITH_CHECK_ROWS_MAX {
                parity_checks::draw(sheet, self, &areas)
            } else {
                bit_rows::draw(sheet, self, &areas)
            }
        });

        sheet.part(&["damage"], areas.damage, |sheet| {
            verdict::draw_damage(sheet, self, areas.damage)
        });
        sheet.part(&["verdict"], areas.verdict, |sheet| {
            Verdict::of(self).draw(sheet, areas.verdict)
        });
        client::draw(sheet, self, &areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        vec![
            (self.record_name(), self.code.clone()),
            (tr!("Value written").into(), self.value.to_string()),
            (tr!("Wrong bits").into(), self.current.differences(&self.written).len().to_string()),
            (LAB.node_name(SERVER), Verdict::of(self).title),
            (LAB.node_name(CLIENT), client::status(self).0.into()),
        ]
    }
}
