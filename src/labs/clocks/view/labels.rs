//! The diagram's speech bubbles, stamps and notes. Each takes the nearest free place, or is left out.

use faultline_picture::{Paint, Point, Rect, Sheet, Tone, bold, fill, palette, stroke, xywh};
use faultline_sim::{Condition, Span, tr};

use super::diagram::Diagram;
use super::screens::{bubble_width, draw_bubble, draw_vector, post_colours, text_size};
use crate::protocol::config::Order;
use crate::protocol::post::phone_id;
use crate::protocol::post::{Kind, NAMES};
use crate::spec::history::{Fate, Trip, Written};

/// The space that is left for labels.
struct Room {
    bounds: Rect,
    height: f64,
    taken: Vec<Rect>,
    /// The posts' paths, of which a label covers as few as possible.
    paths: Vec<Vec<Point>>,
}

impl Room {
    /// Reserves a place near `at`. `rows` are the vertical offsets to try, in label heights.
    fn reserve(&mut self, at: Point, width: f64, rows: &[f64]) -> Option<Rect> {
        let Room { bounds, height, .. } = *self;
        let place = |row: f64, share: f64| {
            let left = (at.x - width * share).min(bounds.right - width).max(bounds.left);
            xywh(left, at.y + (row - 0.5) * height, width, height)
        };
        let places = rows.iter().flat_map(|row| {
            [0.5, 0.75, 0.25, 1.0, 0.0, 1.08, -0.08].map(|share| place(*row, share))
        });
        let is_free = |it: &Rect| {
            bounds.union(&it.inset(0.1)) == bounds
                && !self.taken.iter().any(|other| other.overlaps(it))
        };

        let covers =
            |it: &Rect, path: &[Point]| path.windows(2).any(|ends| it.is_crossed(ends[0], ends[1]));
        let free = places
            .filter(is_free)
            .min_by_key(|it| self.paths.iter().filter(|path| covers(it, path)).count())?;
        self.taken.push(free.inset(-2.0));
        Some(free)
    }

    fn note(&mut self, sheet: &mut Sheet, (at, rows): (Point, &[f64]), text: &str, tone: Tone) {
        if let Some(area) = self.reserve(at, bubble_width(sheet, text), rows) {
            draw_bubble(sheet, area, text, (fill(palette(tone).tint), palette(tone).text));
        }
    }
}

/// Returns the rows to try for a label on a phone's line.
fn rows_beside(sheet: &Sheet, phone: usize) -> &'static [f64] {
    match phone {
        _ if sheet.is_upright() => &[-0.9, 0.0, 0.9],
        2 => &[1.0, -1.0],
        _ => &[-1.0, 1.0],
    }
}

impl Diagram<'_> {
    pub fn draw_labels(&self, sheet: &mut Sheet) {
        let bounds = if sheet.is_upright() {
            Rect { top: self.lines.top, ..self.area }
        } else {
            Rect { left: self.lines.left, ..self.area }
        };

        let origins = self.posts().map(|it| self.place(it.at, it.post.author as f64));
        let arrivals = self
            .trips()
            .filter(|it| it.fate != Fate::Travelling || it.ends_at <= self.now)
            .map(|it| self.place_on(it, self.progress(it)));
        let taken = origins.chain(arrivals).map(|at| Rect::around(at, 7.0)).collect();
        let paths = self.trips().map(|trip| self.path_of(trip)).collect();
        let room = &mut Room { bounds, height: sheet.pick(34.0, 22.0, 22.0), taken, paths };
        let is_main = |it: &&Written| {
            self.focus.is_some_and(|focus| focus == *it || focus.post.answers(&it.post))
        };

        self.posts().filter(is_main).for_each(|it| self.label_post(sheet, room, it));
        self.label_faults(sheet, room);
        if sheet.is_wide() {
            self.label_consequences(sheet, room);
        }

        // Upright, a third bubble would hide the arrows.
        let has_dialogue = self.focus.is_some_and(|it| it.post.is_answer());
        self.posts()
            .rev()
            .filter(|it| !is_main(it))
            .take(sheet.pick(4, 2, if has_dialogue { 0 } else { 2 }))
            .for_each(|it| self.label_post(sheet, room, it));

        if sheet.is_wide() {
            self.label_background(sheet, room);
        }
    }

    /// Draws a post's bubble, followed by the stamp that the screens sort by, or else by its vector.
    fn label_post(&self, sheet: &mut Sheet, room: &mut Room, Written { post, at, .. }: &Written) {
        let stamp = match self.chat.order {
            Order::Arrival => None,
            Order::Wall => Some(post.time_of_day()),
            Order::Lamport => Some(post.lamport.to_string()),
        };

        let highest = post.vector.into_iter().max().unwrap_or(0).to_string();
        let cells = 3.0
            * (sheet.text_width(&highest, bold(text_size(sheet), Paint::Ink))
                + sheet.pick(16.0, 10.0, 10.0));
        let width = bubble_width(sheet, &post.label());
        let more = stamp.as_ref().map_or(cells, |it| bubble_width(sheet, it));
        let origin = self.place(*at, post.author as f64);
        let Some(area) = room.reserve(origin, width + 4.0 + more, rows_beside(sheet, post.author))
        else {
            return;
        };

        draw_bubble(
            sheet,
            Rect { right: area.left + width, ..area },
            &post.label(),
            post_colours(post),
        );

        let beside = Rect {
            left: area.right - more,
            right: area.right,
            ..area.inset(sheet.pick(4.0, 1.0, 1.0))
        };

        match stamp {
            Some(text) => draw_bubble(
                sheet,
                beside,
                &text,
                (fill(Paint::Surface).edge(Paint::Line, 1.2), Paint::Ink),
            ),
            None => draw_vector(sheet, beside, post.vector),
        }
    }

    fn label_faults(&self, sheet: &mut Sheet, room: &mut Room) {
        let is_question =
            |id| self.chat.written(id).is_some_and(|it| it.post.kind == Kind::Question);
        let is_queued = |it: &Trip| {
            it.fate == Fate::Travelling
                && it.ends_at <= self.now
                && sheet.condition(phone_id(it.to)) == Condition::Paused
        };

        let troubled = self
            .trips()
            // Once another copy has arrived, this one matters only if it explains a mistake.
            .filter(|it| {
                let screen = &self.chat.screens[it.to];
                let matters = screen.mistake.is_some()
                    || screen.is_disordered
                    || matches!(it.fate, Fate::Delivered | Fate::Held);
                screen.shown_at(it.post).is_none_or(|at| matters && at > it.sent_at)
            })
            .filter(|it| {
                it.fate == Fate::Lost
                    || is_queued(it)
                    || self.is_slow(it) && self.progress(it) > 0.3
            });

        let rank = |it: &&Trip| {
            let screen = &self.chat.screens[it.to];
            let condition = sheet.condition(phone_id(it.to));
            let is_settled = !screen.is_disordered && screen.shown_at(it.post).is_some();
            let [is_down, is_paused] =
                [Condition::Down, Condition::Paused].map(|it| it == condition);
            let is_other = self.chat.missing.map(|it| it.post.id) != Some(it.post);
            let urgency = (!screen.is_failing, is_other);
            (is_down, is_settled, is_paused, urgency, !is_question(it.post), it.sent_at)
        };

        if let Some(trip) = troubled.min_by_key(rank) {
            let text = match (trip.fate, is_question(trip.post)) {
                (Fate::Lost, true) => tr!("Question lost"),
                (Fate::Lost, false) => tr!("Post lost"),
                _ if is_queued(trip) && sheet.is_wide() => tr!("The receiver is paused"),
                (Fate::Delivered | Fate::Held, _)
                    if trip.was_receiver_paused
                        && trip.due_at.since(trip.sent_at).0 <= 2 * self.chat.latency.0
                        && sheet.is_wide() =>
                {
                    tr!("The receiver was paused")
                }
                (_, true) => {
                    sheet.pick(tr!("Question delayed on the way"), tr!("Delayed"), tr!("Delayed"))
                }
                (_, false) => {
                    sheet.pick(tr!("Post delayed on the way"), tr!("Delayed"), tr!("Delayed"))
                }
            };

            let is_link_note = self.is_slow(trip) && !is_queued(trip);
            let at = self.place_on(trip, if is_link_note { 0.3 } else { self.progress(trip) });
            room.note(sheet, (at, &[0.0, -1.0, 1.0]), text, Tone::Bad);
        }

        for (phone, screen) in
            self.chat.screens.iter().enumerate().filter(|(_, it)| it.shift.0 != 0)
        {
            let name = NAMES[phone];
            let span = Span(screen.shift.0.unsigned_abs());
            let text = if screen.shift.0 < 0 {
                tr!("{name}'s clock: set back {span}")
            } else {
                tr!("{name}'s clock: set ahead {span}")
            };

            // Beside an answer that came too early, the note would look like its cause.
            let has_mistake = self.chat.screens.iter().any(|it| it.mistake.is_some());
            let time = match screen.shifted_at.filter(|it| *it > self.start) {
                Some(_) if has_mistake => self.now,
                time => time.unwrap_or(self.start),
            };
            let at = self.place(sheet.pick(time, time, self.end), phone as f64);
            room.note(sheet, (at, &[1.0, -1.0, -2.2]), &text, Tone::Bad);
        }
    }

    fn label_consequences(&self, sheet: &mut Sheet, room: &mut Room) {
        for (phone, screen) in self.chat.screens.iter().enumerate() {
            let answer = screen.mistake.and_then(|it| screen.shown_at(it.answer.id));
            let question = screen.mistake.and_then(|it| screen.shown_at(it.question?.id));
            let is_overtaken = question.is_none() || question > answer;
            let held = self.trips().find(|it| it.to == phone && it.fate == Fate::Held);

            for (time, text, tone) in [
                (answer.filter(|_| is_overtaken), tr!("Answer first"), Tone::Bad),
                (question.filter(|_| is_overtaken), tr!("Question last"), Tone::Special),
                (
                    held.map(|it| it.ends_at),
                    if self.chat.is_causal { tr!("Held back") } else { tr!("Was held") },
                    Tone::Doubt,
                ),
            ] {
                if let Some(time) = time.filter(|time| *time >= self.start) {
                    room.note(
                        sheet,
                        (self.place(time, phone as f64), rows_beside(sheet, phone)),
                        text,
                        tone,
                    );
                }
            }
        }
    }

    fn label_background(&self, sheet: &mut Sheet, room: &mut Room) {
        let stamps = match self.chat.order {
            Order::Arrival => tr!("Vector clocks count the posts by Anna, Ben and Cara"),
            Order::Wall => tr!("Each post carries the time on its author's phone"),
            Order::Lamport => tr!("Each post carries its Lamport clock"),
        };

        let style = sheet.note_style(Tone::Quiet);
        sheet.text(self.lines.offset(0.0, -62.0), stamps, style);
        sheet.text(self.lines.at(1.0, 0.0).moved(-50.0, -62.0), tr!("time"), style.right());
        sheet.arrow(
            &[-42.0, 0.0].map(|x| self.lines.at(1.0, 0.0).moved(x, -67.0)),
            stroke(Paint::Line, 1.4),
        );

        let Some(focus) = self.focus else { return };
        if !sheet.is_revealed() {
            return;
        }

        let (before, after) = match focus.post.kind {
            Kind::Question => (tr!("Before the question"), tr!("After the question")),
            Kind::Answer(_) => (tr!("Before the answer"), tr!("After the answer")),
            Kind::Remark => (tr!("Before the remark"), tr!("After the remark")),
        };

        let level = focus.post.author as f64;
        let rows: &[f64] = if focus.post.author == 2 { &[-0.8] } else { &[0.8, 2.0] };

        // The shading ends at the present.
        room.bounds.right = self.place(self.now, level).x;
        for (edge, inwards, text, tone) in
            [(self.start, 92.0, before, Tone::Special), (self.now, -92.0, after, Tone::Quiet)]
        {
            let at = self.place(edge, level);
            if at.distance(self.place(focus.at, level)) > 250.0 {
                room.note(sheet, (at.moved(inwards, 0.0), rows), text, tone);
            }
        }
    }
}
