//! The database's card, with its queue and its threads, and the replica.

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::{Call, draw_calls, squares};
use faultline_picture::{Brush, Paint, Rect, Sheet, Tone, fill, stroke, xy, xywh};
use faultline_sim::language::grouped;
use faultline_sim::{Condition, tr, trn};

use super::arrivals::draw_arrivals;
use super::attempts::{ATTEMPTS_MAX, draw_attempts};
use super::callers::draw_try;
use super::{DOTS_MAX, Facts, Hop};

/// The most replies that take the place of an empty queue.
const REPLIES_MAX: u64 = 50;
/// The most places of a queue that is drawn as a single row.
const ROW_MAX: usize = 6;

fn draw_call(sheet: &mut Sheet, place: Rect, call: Call, facts: &Facts) {
    if call.is_abandoned {
        let brush = fill(facts.abandoned_paint(call));
        let centre = place.centre();
        let radius = place.width() / 2.0;
        sheet.circle(centre, radius, brush.edge(Paint::Line, (radius * 0.09).clamp(0.9, 1.5)));
        sheet.icon(
            "M-7 7L7-7",
            centre,
            radius / 10.0,
            stroke(Paint::Soft, (radius * 0.14).clamp(1.1, 2.5)),
        );
    } else {
        draw_try(sheet, place.centre(), place.width(), call.is_retry);
    }
}

/// Draws a clock that has run out, with the number of calls that the database has skipped for that reason.
fn draw_deadline(sheet: &mut Sheet, area: Rect, skipped: u64) {
    let card =
        Rect::from_centre_size(area.centre(), area.width() * 0.92, sheet.pick(110.0, 66.0, 62.0));
    let [icon, words] = card.inset(sheet.gap() / 2.0).columns([1, 4], sheet.gap() / 2.0);
    let note = trn!(skipped, "{skipped} call skipped in 1 s", "{skipped} calls skipped in 1 s");

    sheet.panel(card, Tone::Seen);
    sheet.clock(icon.centre(), icon.width().min(icon.height()) * 0.42, Paint::Seen);
    sheet.write(
        words,
        Place::Left,
        &[boxes::title(tr!("Deadline passed"), Tone::Seen), boxes::note(note, Tone::Plain)],
    );
}

impl Facts {
    /// Once a service has given up a call, it no longer knows whether a retry had caused it.
    pub fn abandoned_paint(&self, call: Call) -> Paint {
        if self.hops.len() > 1 {
            Paint::Surface
        } else if call.is_retry {
            Paint::Lit
        } else {
            Paint::PaleBlue
        }
    }

    pub(super) fn draw_database(&self, sheet: &mut Sheet, card: Rect) {
        let server = &self.database().server;
        let [left, top, right, bottom] = sheet.pick(
            [24.0, 84.0, 228.0, 58.0],
            [10.0, 50.0, 114.0, 28.0],
            [10.0, 52.0, 10.0, 72.0],
        );

        let tray = xywh(
            card.left + left,
            card.top + top,
            card.width() - left - right,
            card.height() - top - bottom,
        );

        server.draw_card(sheet, card, &|sheet| {
            if sheet.is_upright() {
                self.draw_upright_heading(sheet, card)
            } else {
                self.draw_heading(sheet, card, tray)
            }
            sheet.part(&["queue", "held"], tray, |sheet| self.draw_queue(sheet, tray));
            self.draw_threads(sheet, card, tray);
        });
    }

    fn draw_upright_heading(&self, sheet: &mut Sheet, card: Rect) {
        let server = &self.database().server;
        let inside = sheet.padded(card);
        let (note, tone) = match self.capacity {
            0 => server.note_or(tr!("Healthy"), Tone::Good),
            capacity => server.note_or(&tr!("Healthy, can serve {capacity}/s"), Tone::Good),
        };

        let queue = match (self.pool.waiting(), self.pool.abandoned()) {
            (count @ 2.., abandoned @ 1..) => {
                tr!("{count} calls wait, {abandoned} of them abandoned")
            }
            _ => self.pool.queue_label().0,
        };
        sheet.card_heading(
            card,
            &[boxes::title(&server.name, Tone::Plain), boxes::note(queue, Tone::Plain)],
        );
        sheet.write(inside, Place::TopRight, &[boxes::note(note, tone)]);
    }

    fn draw_heading(&self, sheet: &mut Sheet, card: Rect, tray: Rect) {
        let server = &self.database().server;
        let (note, tone) = match (self.past_pause, self.capacity) {
            (Some(pause), _) => {
                (tr!("Healthy again after a pause of {time}", time = brief(pause)), Tone::Good)
            }
            (None, 0) => (tr!("Needs {time} per call", time = brief(self.work)), Tone::Quiet),
            (None, capacity) => (tr!("Can serve {capacity} per second"), Tone::Quiet),
        };

        server.draw_heading(sheet, card, (&note, tone));
        let mut head = sheet.padded(card);
        let (title, note) = if sheet.is_wide() {
            head.right = tray.right;
            let waiting = self.pool.waiting();
            (
                trn!(
                    waiting,
                    "1 call in the queue",
                    "{count} calls in the queue",
                    count = grouped(waiting)
                ),
                self.turnover(),
            )
        } else {
            let limit = if server.trouble.is_none() {
                self.past_pause.map(|_| tr!("Limit: {capacity}/s", capacity = self.capacity))
            } else {
                None
            };
            (self.pool.queue_label().0, limit.unwrap_or_default())
        };

        let title = sheet.write(head, Place::TopRight, &[boxes::title(title, Tone::Plain)]);
        sheet.write_if_free(
            head.under(title, 0.42 * sheet.gap()),
            Place::TopRight,
            &[boxes::note(note, Tone::Quiet)],
        );
    }

    /// Draws the replies of the last second, while the load is too light to fill the queue.
    fn draw_replies(&self, sheet: &mut Sheet, area: Rect) {
        let count = self.duplicates;
        let repeats = trn!(count, "{count} write executed again", "{count} writes executed again");
        let texts = [
            boxes::label(repeats, Tone::Bad),
            boxes::note(tr!("Replies sent in the last second"), Tone::Quiet),
        ];
        let caption = sheet.write(area, Place::TopLeft, &texts[usize::from(count == 0)..]);

        let places =
            squares(area.under(caption, sheet.gap() / 2.0), REPLIES_MAX as usize, 48.0, 1.0);
        for (place, look) in places.into_iter().zip(self.replies.iter().rev()) {
            sheet.request(place.centre(), place.width(), *look);
        }
    }

    /// Compares the calls that enter the database with those that leave it.
    fn turnover(&self) -> String {
        let calls = self.database().calls;
        let sent = calls.first_tries + calls.retries;
        let ended = calls.answers + calls.errors;
        let rejected = calls.rejections;

        let is_empty = self.pool.queued.is_empty();
        match () {
            () if is_empty && calls.loses_calls && calls.is_calling => tr!("Calls are lost").into(),
            () if is_empty && sent + ended + rejected == 0 => tr!("Gets no calls").into(),
            () if calls.loses_replies
                || !self.users.get_answers && calls.lost_replies >= (ended + rejected).max(1) =>
            {
                tr!("Answers lost").into()
            }
            () if rejected > 0 => {
                trn!(rejected, "{rejected} rejected in 1 s", "{rejected} rejected in 1 s")
            }
            () if self.is_steady && sent.min(ended) > 1 => {
                tr!("Each second, {sent} arrive and {ended} leave")
            }
            () if calls.answers > 0 && calls.late_answers == calls.answers => {
                tr!("Answers came too late").into()
            }
            () if calls.errors > 0 => {
                tr!("{errors} of {ended} failed in 1 s", errors = calls.errors)
            }
            () => trn!(ended, "{ended} answered in 1 s", "{ended} answered in 1 s"),
        }
    }

    fn draw_queue(&self, sheet: &mut Sheet, tray: Rect) {
        if self.pool.waiting() == 0 && (1..=ATTEMPTS_MAX).contains(&self.single_request.len()) {
            return sheet.part(&["attempts"], tray, |sheet| {
                draw_attempts(sheet, tray, &self.single_request, self.executions)
            });
        }

        let replies = self.replies.len() as u64;
        if self.pool.waiting() == 0
            && self.capacity > 2 * REPLIES_MAX
            && (1..=REPLIES_MAX).contains(&replies)
        {
            return self.draw_replies(sheet, tray);
        }

        let count = self
            .pool
            .bound
            .filter(|bound| (self.pool.waiting()..DOTS_MAX).contains(bound))
            .unwrap_or(DOTS_MAX) as usize;

        // A single row leaves room for the chart.
        let tray = if count <= ROW_MAX && !self.arrivals.is_empty() {
            let [chart, row] = tray.rows([5, 2], sheet.gap() / 2.0);
            sheet.part(&["arrivals"], chart, |sheet| draw_arrivals(sheet, chart, &self.arrivals));
            row
        } else {
            tray
        };
        sheet.rect(tray, sheet.pick(16.0, 10.0, 10.0), fill(Paint::Sunken));

        let room = tray.inset(sheet.pick(6.0, 3.0, 3.0));
        let is_upright = sheet.is_upright();
        let (columns, rows) = match room.grid_for(count) {
            _ if count <= ROW_MAX => (count.max(1), 1),
            (columns, _) if count.is_multiple_of(columns + 1) => {
                (columns + 1, count / (columns + 1))
            }
            grid => grid,
        };

        let radius_max = sheet.pick(32.0, 20.0, 20.0);
        // The oldest call is next to the threads.
        let place = |index: usize| {
            let cell = if is_upright {
                (rows - 1 - index / columns) * columns + index % columns
            } else {
                index % rows * columns + columns - 1 - index / rows
            };
            let cell = room.cell(cell, (columns, rows), 0.0);
            Rect::around(cell.centre(), (cell.width().min(cell.height()) * 0.41).min(radius_max))
        };

        let calls: Vec<_> = (0..count).map(place).zip(self.pool.queue_marks()).collect();
        let (radius, brush) = if count > 30 {
            (sheet.pick(2.0, 1.2, 1.2), fill(Paint::Wire))
        } else {
            (place(0).width() / 2.0, Brush::RESERVED)
        };

        let free: Vec<_> =
            (calls.len()..count).map(|index| Rect::around(place(index).centre(), radius)).collect();
        sheet.rects(&free, radius, brush);
        draw_calls(sheet, tray, &calls, &self.pool.queue_label().0, &|sheet, at, it| {
            draw_call(sheet, at, it, self)
        });
        self.draw_queue_notes(sheet, tray, &calls);

        // The queue fills from the side of the threads, so the other side is free.
        let skipped = self.database().calls.expired;
        if skipped > 0 && count > 4 * ROW_MAX && 4 * self.pool.waiting() < count as u64 {
            let [free, _] =
                if sheet.is_upright() { tray.rows([2, 1], 0.0) } else { tray.columns([2, 1], 0.0) };
            sheet.part(&["deadline"], free, |sheet| draw_deadline(sheet, free, skipped));
        }
    }

    /// Counts the abandoned calls and the others, below the part of the queue that they fill.
    fn draw_queue_notes(&self, sheet: &mut Sheet, tray: Rect, calls: &[(Rect, Call)]) {
        let abandoned = self.pool.abandoned();
        let mut free = tray.below(sheet.pick(44.0, 21.0, 18.0));
        if let each @ 2.. = self.pool.calls_per_mark() {
            let place = sheet.pick(Place::BottomLeft, Place::BottomLeft, Place::BottomRight);
            free = free.after(
                sheet.write(free, place, &[boxes::note(tr!("1 dot = {each}"), Tone::Quiet)]),
                sheet.gap(),
            );
        }

        if sheet.is_upright() {
            return;
        }

        let is_running = sheet.condition(self.database().caller) == Condition::Up;
        let wanted = self.awaited_label(self.pool.waiting() - abandoned);
        let is_prompt = is_running && wanted.is_some() && !self.users.is_client_slow;
        let given_up = if sheet.is_wide() && is_prompt {
            trn!(
                abandoned,
                "1 call whose caller has given up",
                "{count} calls whose callers have given up",
                count = grouped(abandoned)
            )
        } else {
            trn!(abandoned, "{abandoned} abandoned", "{abandoned} abandoned")
        };

        let mut limit = tray.right;
        for (is_abandoned, label, paint) in
            [(true, Some(given_up), Paint::Ink), (false, wanted, Paint::Blue)]
        {
            let places =
                calls.iter().filter(|(_, call)| call.is_abandoned == is_abandoned).map(|it| it.0);
            let Some((span, label)) = places.reduce(|a, b| a.union(&b)).zip(label) else {
                continue;
            };

            let left = span.left;
            let right = span.right.min(limit);
            let top = tray.bottom + 8.0;
            if sheet.is_wide() && left < right {
                sheet.path(
                    &[xy(left, top), xy(left, top + 8.0), xy(right, top + 8.0), xy(right, top)],
                    stroke(if is_abandoned { Paint::Line } else { paint }, 1.5),
                );
            }

            let label = boxes::note(label, Tone::Plain).paint(paint);
            let width = sheet.width_of(&label) + 1.0;
            let x = if sheet.is_wide() { (left + right) / 2.0 } else { free.right };
            if width <= free.width() {
                free = free.before(
                    sheet.write(free.column_at(x, width), Place::Bottom, &[label]),
                    sheet.gap(),
                );
            }
            limit = left - 6.0;
        }
    }

    fn draw_threads(&self, sheet: &mut Sheet, card: Rect, tray: Rect) {
        let (label, tone) = self.pool.threads_caption();
        let label = [boxes::label(label, tone)];
        if sheet.is_upright() {
            let row = xywh(tray.left, card.bottom - 57.0, 168.0, 52.0);
            let down = [tray.bottom + 3.0, row.top].map(|y| xy(row.centre().x, y));
            sheet.arrow(&down, stroke(Paint::Line, 1.6));
            self.pool
                .draw_threads(sheet, row, 1.2, &|sheet, at, it| draw_call(sheet, at, it, self));

            sheet.write(
                Rect { right: tray.right, ..row }.after(row, sheet.gap()),
                Place::Left,
                &label,
            );
            return;
        }

        let [gap, top, bottom] = sheet.pick([38.0, 24.0, 76.0], [18.0, 48.0, 56.0], [0.0; 3]);
        let drum = Rect {
            left: tray.right + gap,
            top: card.top + top,
            right: card.right - gap / 2.0,
            bottom: card.bottom - bottom,
        };

        let from = tray.at(1.0, 0.47);
        sheet.arrow(
            &[from.moved(gap * 0.15, 0.0), from.moved(gap * 0.8, 0.0)],
            stroke(Paint::Line, sheet.pick(2.5, 2.0, 2.0)),
        );
        sheet.drum(drum, Tone::Plain);

        let slots = Rect { top: drum.top + sheet.pick(84.0, 26.0, 0.0), ..drum.inset(gap * 0.55) };
        if sheet.is_wide() && self.pool.threads > 0 {
            sheet.write(
                slots.above(gap),
                Place::Centre,
                &[boxes::label(tr!("Threads"), Tone::Plain)],
            );
        }

        self.pool.draw_threads(sheet, slots, 1.45, &|sheet, at, it| draw_call(sheet, at, it, self));
        sheet.write(drum.inset(-7.0).below(bottom - 14.0), Place::Centre, &label);
    }

    pub(super) fn draw_replica(&self, sheet: &mut Sheet, card: Rect) {
        let Some(Hop { server, calls, .. }) = &self.replica else { return };
        server.draw_card(sheet, card, &|sheet| {
            let row = card.column_at(card.centre().x, sheet.padded(card).width());
            let name = sheet.write(row, Place::Left, &[boxes::title(&server.name, Tone::Plain)]);
            let answered = trn!(
                calls.answers,
                "1 extra call served in 1 s",
                "{count} extra calls served in 1 s",
                count = grouped(calls.answers)
            );

            let (note, tone) = server.note_or(&answered, Tone::Quiet);
            sheet.write(row.after(name, sheet.gap()), Place::Left, &[boxes::note(note, tone)]);
        });
    }
}
