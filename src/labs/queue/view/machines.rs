//! Draws the shop, the queue and the workers, with the envelopes that they hold.

use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Brush, Key, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, xywh,
};
use faultline_sim::{Condition, Span, tr, trn};

use super::{Ack, Pipeline, WorkerFacts};
use crate::LAB;
use crate::protocol::config::{Ordering, WriteMode};
use crate::protocol::message::{QUEUE, SHOP};
use crate::protocol::worker::Phase;
use crate::spec::orders::Status;

const QUEUE_SLOTS: usize = 4;

pub fn blank_envelope(sheet: &mut Sheet, area: Rect, brush: Brush, flap: Paint) {
    sheet.rect(area, area.height() * 0.14, brush);
    sheet.path(&[area.at(0.08, 0.1), area.at(0.5, 0.36), area.at(0.92, 0.1)], stroke(flap, 1.5));
}

fn envelope(sheet: &mut Sheet, area: Rect, order: u64, tone: Tone, is_dashed: bool) {
    let colours = palette(tone);
    let (paper, ink) = if tone == Tone::Doubt {
        (colours.solid, colours.on_solid)
    } else {
        (colours.tint, colours.text)
    };

    let brush = if is_dashed {
        stroke(colours.line, 1.8).dashed()
    } else {
        fill(paper).edge(colours.line, 1.8)
    };
    blank_envelope(sheet, area, brush, colours.line);

    sheet.text_in(
        Rect { top: area.at(0.0, 0.36).y, ..area },
        &order.to_string(),
        bold(area.height() * 0.44, ink),
    );
}

/// Draws a worker's acknowledgement as a tag, with its state below it.
fn draw_ack(sheet: &mut Sheet, area: Rect, ack: Ack) {
    let (state, tone) = match ack {
        Ack::NotSent => (tr!("of an ACK" => "not sent"), Tone::Quiet),
        Ack::Sent => (tr!("of an ACK" => "sent"), Tone::Good),
        Ack::Lost => (tr!("of an ACK" => "lost"), Tone::Bad),
    };

    let colours = palette(tone);
    let (brush, ink) = match ack {
        Ack::NotSent => (Brush::RESERVED, colours.text),
        Ack::Sent | Ack::Lost => (fill(colours.solid), colours.on_solid),
    };

    let [tag, words] = area.rows([1, 1], 2.0);
    let tag = tag.column_at(tag.centre().x, sheet.pick(62.0, 42.0, 46.0));
    sheet.rect(tag, tag.height() / 2.0, brush);
    sheet.write(tag, Place::Centre, &[boxes::label(tr!("ACK"), tone).paint(ink)]);
    sheet.write(words, Place::Centre, &[boxes::note(state, tone)]);
}

impl Pipeline {
    pub(super) fn draw_shop(&self, sheet: &mut Sheet, area: Rect) {
        let place = if self.uses_outbox { tr!("Outbox") } else { tr!("Memory") };
        let forgotten = self.victim.filter(|it| {
            it.status == Status::Unordered
                || it.status == Status::Lost && it.forgotten_by == Some(SHOP)
        });

        sheet.node(SHOP, area, |sheet| {
            sheet.card(area, if forgotten.is_some() { Tone::Bad } else { Tone::Plain });
            let title = sheet.title_style(Tone::Plain);
            let note = sheet.note_style(Tone::Quiet);
            let place = if sheet.shows("outbox") { place } else { tr!("Next order") };
            let slot = if sheet.is_wide() && sheet.shows("outbox") {
                self.draw_database(sheet, area, place)
            } else {
                sheet.text(area.at(0.5, 0.23), &LAB.node_name(SHOP), title.centred());
                sheet.text(area.at(0.5, 0.9), place, note.centred());
                let width = sheet.pick(96.0, 48.0, 48.0);
                Rect::from_centre_size(area.at(0.5, 0.52), width, 0.75 * width)
            };

            match (self.unpublished.first(), forgotten) {
                (Some(order), _) => envelope(sheet, slot, *order, Tone::Special, false),
                (None, Some(order)) if !self.uses_outbox => {
                    envelope(sheet, slot, order.number, Tone::Bad, true)
                }
                (None, _) => sheet.rect(slot, 6.0, Brush::RESERVED),
            }

            if sheet.is_wide() && (forgotten.is_some() || sheet.condition(SHOP) == Condition::Down)
            {
                sheet.badge(area, Sign::Fault);
            }
            if let count @ 2.. = self.unpublished.len() {
                let at = area.at(0.0, 1.0).moved(2.0, sheet.pick(28.0, 19.0, 17.0));
                sheet.text(at, &tr!("{count} without ACK"), sheet.note_style(Tone::Doubt));
            }
        });
    }

    /// Draws the wide shop, and returns the place of its next message: inside the database only with an outbox.
    fn draw_database(&self, sheet: &mut Sheet, area: Rect, place: &str) -> Rect {
        let note = match self.publish {
            WriteMode::Outbox => tr!("One write saves both"),
            WriteMode::SaveFirst => tr!("Saves first"),
            WriteMode::PublishFirst => tr!("Publishes first"),
        };

        sheet.caption(
            area.offset(20.0, 38.0),
            &LAB.node_name(SHOP),
            sheet.title_style(Tone::Plain),
            (note, Tone::Quiet),
        );

        let (drum_top, slot_top) = if self.uses_outbox { (82.0, 144.0) } else { (166.0, 94.0) };
        let drum = Rect { top: area.top + drum_top, ..area.inset(16.0) };
        // As a part of its own, the drum stays intact while the shop is down, as its data does.
        sheet.part(&["database"], drum, |sheet| sheet.drum(drum, Tone::Plain));
        sheet.text(area.offset(30.0, slot_top + 30.0), place, bold(15.0, Paint::Ink));
        sheet.text(area.offset(30.0, 246.0), tr!("purchases" => "Orders"), bold(15.0, Paint::Ink));

        let record = xywh(area.left + 110.0, area.top + 222.0, 66.0, 38.0);
        if self.saved_order == 0 {
            sheet.rect(record, 8.0, Brush::RESERVED);
        } else {
            sheet.rect(record, 8.0, fill(Paint::PaleBlue).edge(Paint::Blue, 1.4));
            sheet.text_in(record, &format!("#{}", self.saved_order), bold(20.0, Paint::Blue));
        }
        xywh(record.left, area.top + slot_top, 66.0, 48.0)
    }

    pub(super) fn draw_queue(&self, sheet: &mut Sheet, area: Rect) {
        let note = match self.ordering {
            _ if !sheet.is_wide() => "",
            _ if sheet.condition(QUEUE) == Condition::Down => tr!("Crashed"),
            Ordering::Any => tr!("Keeps each message until it is acknowledged"),
            Ordering::Strict => tr!("Delivers only its oldest message"),
        };

        let (margin, height, gap) =
            sheet.pick((20.0, 58.0, 16.0), (8.0, 34.0, 7.0), (10.0, 38.0, 9.0));
        let slots = Rect::from_centre_size(area.at(0.5, 0.52), area.width() - 2.0 * margin, height);
        let slot = |from_right| slots.cell(QUEUE_SLOTS - 1 - from_right, (QUEUE_SLOTS, 1), gap);

        let hidden_slots = self.hidden.len().clamp(1, QUEUE_SLOTS - self.waiting.len().clamp(1, 2));
        sheet.node(QUEUE, area, |sheet| {
            sheet.card(area, Tone::Plain);
            let title_at = area.offset(20.0, sheet.pick(-44.0, 24.0, 23.0));
            sheet.caption(
                title_at,
                &LAB.node_name(QUEUE),
                sheet.title_style(Tone::Plain),
                (note, Tone::Quiet),
            );

            let style = sheet.note_style(Tone::Quiet);
            let drop = sheet.pick(58.0, 23.0, 20.0);
            sheet.text(
                slots.at(0.0, 1.0).moved(2.0, drop),
                &tr!("Waiting: {count}", count = self.waiting.len()),
                style,
            );

            sheet.text(
                slots.at(1.0, 1.0).moved(-2.0, drop),
                &tr!("Hidden: {count}", count = self.hidden.len()),
                style.right(),
            );

            let divider =
                [-0.15, 1.15].map(|y| slot(hidden_slots).at(1.0, y).moved(gap / 2.0, 0.0));
            sheet.path(&divider, stroke(Paint::Wire, 1.4));
            for index in 0..QUEUE_SLOTS {
                let (rest, tone) = match index.checked_sub(hidden_slots) {
                    Some(place) => (self.waiting.get(place..), Tone::Doubt),
                    None => (self.hidden.get(index..), Tone::Special),
                };

                let is_last = [hidden_slots, QUEUE_SLOTS].contains(&(index + 1));
                match rest {
                    Some(rest @ [_, _, ..]) if is_last => {
                        let more = format!("+{}", rest.len());
                        sheet.text_in(slot(index), &more, bold(height * 0.44, palette(tone).text));
                    }
                    Some(&[it, ..]) => envelope(
                        sheet,
                        slot(index),
                        it.order,
                        if self.is_troubled(it) { Tone::Bad } else { tone },
                        index < hidden_slots,
                    ),
                    _ => sheet.rect(slot(index), height * 0.14, fill(Paint::Ground)),
                }
            }
        });
    }

    pub(super) fn draw_dead_letters(&self, sheet: &mut Sheet, queue: Rect) {
        let (title, tone) = match self.dead.len() {
            0 => (tr!("No dead letters").into(), Tone::Quiet),
            count => (trn!(count, "{count} dead letter", "{count} dead letters"), Tone::Bad),
        };
        if sheet.is_upright() {
            sheet.text(
                queue.at(1.0, 0.0).moved(-22.0, 23.0),
                &title,
                sheet.note_style(tone).right(),
            );
            return;
        }

        let (drop, width, height) =
            if sheet.is_wide() { (102.0, 160.0, 56.0) } else { (38.0, 104.0, 40.0) };
        let x = if sheet.is_wide() { 0.5 } else { 0.3 };
        let tray = Rect::from_centre_size(queue.at(x, 1.0).moved(0.0, drop), width, height);
        sheet.path(&[queue.at(x, 1.04), tray.at(0.5, -0.1)], Brush::RESERVED);
        sheet.path(
            &[tray.at(0.0, 0.0), tray.at(0.0, 1.0), tray.at(1.0, 1.0), tray.at(1.0, 0.0)],
            stroke(Paint::Line, 2.6),
        );

        let places = Rect { top: tray.top, ..tray.inset(7.0) };
        for (index, letter) in self.dead.iter().rev().take(2).enumerate() {
            envelope(sheet, places.cell(index, (2, 1), 6.0), letter.order, Tone::Bad, false);
        }

        let limit = match self.delivery_limit {
            0 => tr!("No delivery limit").into(),
            limit => tr!("Delivery limit: {limit}"),
        };

        let size = sheet.pick(17.0, 13.0, 13.0);
        sheet.caption(
            tray.at(0.5, 1.0).moved(0.0, size * 1.5),
            &title,
            bold(size, palette(tone).text).centred(),
            (&limit, Tone::Quiet),
        );
    }

    pub(super) fn draw_worker(&self, sheet: &mut Sheet, worker: &WorkerFacts, area: Rect) {
        let condition = sheet.condition(worker.id);
        let duplicate = self.duplicate_by(worker.id).map(|it| it.number);
        let (note, tone) = match (condition, worker.froze_for, worker.job) {
            (Condition::Down, _, Some(job)) if job.is_acknowledged => {
                (tr!("Died after ACK").into(), Tone::Bad)
            }
            (Condition::Down, ..) => (tr!("Crashed").into(), Tone::Bad),
            (Condition::Paused, ..) => (tr!("Frozen").into(), Tone::Bad),
            (_, Some(span), _) => {
                let tone = if duplicate.is_some() { Tone::Bad } else { Tone::Quiet };
                (tr!("Froze for {span}", span = Span::from_ms(span.0.div_ceil(1_000))), tone)
            }
            (.., None) => (
                duplicate.map_or(tr!("Idle").into(), |order| tr!("Packed order {order}")),
                Tone::Quiet,
            ),
            (.., Some(job)) => {
                let activity = match job.phase {
                    _ if job.letter.is_poison => tr!("Poison order"),
                    _ if job.letter.deliveries > 1 => tr!("Got a redelivery"),
                    Phase::Checking => tr!("Checking"),
                    Phase::Packing => tr!("Packing"),
                    Phase::Shipping if worker.reaches_warehouse => tr!("Shipping"),
                    Phase::Shipping => tr!("Tries to ship"),
                };
                (activity.into(), Tone::Quiet)
            }
        };

        sheet.node(worker.id, area, |sheet| {
            sheet.card(area, tone);
            let at =
                if sheet.is_wide() { area.offset(22.0, 38.0) } else { area.offset(14.0, 26.0) };
            sheet.caption(
                at,
                &LAB.node_name(worker.id),
                sheet.title_style(Tone::Plain),
                (&note, tone),
            );

            let slot = Rect::from_centre_size(
                area.at(0.33, 0.71),
                area.height() * 0.56,
                area.height() * 0.41,
            );

            let is_down = condition == Condition::Down;
            let held = worker.job.map(|job| (job.letter.order, self.is_troubled(job.letter)));
            match held.or(duplicate.map(|order| (order, true))) {
                Some((order, false)) if !is_down => {
                    envelope(sheet, slot, order, Tone::Special, false)
                }
                Some((order, _)) => envelope(sheet, slot, order, Tone::Bad, is_down),
                None => sheet.rect(slot, 8.0, Brush::RESERVED),
            }

            if let Some(ack) = worker.ack {
                let place = Rect { left: slot.right + 4.0, right: area.right - 4.0, ..slot };
                sheet.keyed(Key("ack", worker.id.number().into()), |sheet| {
                    draw_ack(sheet, place, ack)
                });
            }
            if tone == Tone::Bad && condition != Condition::Paused {
                sheet.badge(area, Sign::Fault);
            }
        });
    }
}
