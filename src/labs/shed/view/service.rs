//! The service's card, with its threads and the wait beside the users' patience.

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::Passage;
use faultline_picture::{Brush, Paint, Rect, Sheet, Tone, fill, stroke};
use faultline_sim::language::grouped;
use faultline_sim::language::join_sentences;
use faultline_sim::{Condition, Span, tr, trn};

use super::{Areas, Facts, PEOPLE_MAX};
use crate::protocol::config::SheddingPolicy;

impl Facts {
    pub(super) fn draw_service(&self, sheet: &mut Sheet, areas: &Areas) {
        let service = &self.services[0];
        let card = areas.card;

        service.draw_card(sheet, card, &|sheet| {
            let capacity = self.capacity_note(sheet.is_wide());
            service.draw_heading(sheet, card, (&capacity, Tone::Quiet));

            let used = sheet.width_of(&boxes::note(capacity, Tone::Quiet)) + sheet.gap();
            let room = sheet.padded(card).width() - used;
            let fits = |note: &String| sheet.width_of(&boxes::note(note, Tone::Quiet)) <= room;
            let note = match self.pool.calls_per_mark() {
                1 => self.growth_note().filter(fits).unwrap_or_default(),
                // Translators: A figure is a drawn person.
                calls => trn!(calls, "1 figure = {calls} calls", "1 figure = {calls} calls"),
            };

            // Calls that are lost, or whose answers are unread, wait outside the queue.
            let is_prompt = self.users.get_answers && !self.users.is_client_slow;
            if self.pool.waiting() > 0 || is_prompt && self.users.waiting == 0 {
                let texts = [
                    boxes::title(self.pool.queue_label().0, Tone::Plain),
                    boxes::note(note, Tone::Quiet),
                ];
                sheet.write(sheet.padded(card), Place::TopRight, &texts);
            }
            self.draw_queue(sheet, areas);
            self.draw_threads(sheet, areas.threads);
            sheet.part(&["wait"], areas.wait, |sheet| self.draw_wait(sheet, areas.wait));
        });
    }

    /// Says how fast the queue grows, unless it only fluctuates below a low limit.
    fn growth_note(&self) -> Option<String> {
        let Passage { answers, rejections, errors, .. } = self.door;
        let growth = self.door.flow().saturating_sub(answers + rejections + errors);
        let has_room = self.admits.is_none_or(|limit| u64::from(limit) > PEOPLE_MAX);
        let is_growing = has_room && self.is_steady && (2..self.pool.waiting()).contains(&growth);
        is_growing.then(|| tr!("{growth} more each second"))
    }

    fn capacity_note(&self, is_wide: bool) -> String {
        let capacity = self.capacity;
        let speed = match () {
            () if self.services.iter().any(|it| it.trouble.is_some()) => {
                return tr!("A later service is faulty").into();
            }
            () if capacity == 0 => tr!("Answers under 1 per second").into(),
            () if self.is_work_constant => tr!("Can answer {capacity} per second"),
            () => tr!("Can answer about {capacity}/s"),
        };

        let admission = match self.admits {
            // The scale of a long queue needs the room.
            _ if !is_wide && self.pool.calls_per_mark() > 1 => return speed,
            Some(limit) if is_wide && self.policy == Some(SheddingPolicy::Priority) => {
                tr!("Admits up to {limit}, and prefers starred users")
            }
            Some(limit) if self.policy == Some(SheddingPolicy::Priority) => {
                tr!("Admits up to {limit}")
            }
            Some(limit) => tr!("Admits {limit} at a time"),
            None if is_wide && self.policy.is_some() && self.door.rejections == 0 => {
                if self.is_work_constant && capacity > 0 {
                    return tr!("Accepts every call, and can answer {capacity} per second");
                }
                tr!("Accepts every call").into()
            }
            None => return speed,
        };

        join_sentences(&[admission, speed].map(|clause| tr!("{clause}.")))
    }

    fn draw_threads(&self, sheet: &mut Sheet, mut area: Rect) {
        if !sheet.is_upright() {
            sheet.rect(area, sheet.pick(18.0, 14.0, 0.0), fill(Paint::Sunken));
        }

        if sheet.is_wide() {
            let label = trn!(
                self.pool.threads,
                "1 thread",
                "{count} threads",
                count = grouped(self.pool.threads)
            );

            area = area.under(
                sheet.write(
                    area.inset(sheet.gap()),
                    Place::Top,
                    &[boxes::note(label, Tone::Plain)],
                ),
                0.0,
            );
        }

        self.pool.draw_threads(
            sheet,
            area.inset(sheet.pick(8.0, 3.0, 0.0)),
            1.5,
            &|sheet, place, call| {
                self.draw_person(sheet, place.inset(place.height() * -0.06), call);
            },
        );
    }

    fn draw_wait(&self, sheet: &mut Sheet, area: Rect) {
        let wait = self.backlog.unwrap_or_default();
        let tone = if wait > self.patience { Tone::Bad } else { Tone::Plain };

        // Other policies drop or overtake queued calls.
        let is_forecast =
            self.policy == Some(SheddingPolicy::None) && self.is_steady && sheet.is_revealed();
        let title = match self.backlog {
            _ if self.is_cut && self.door.is_calling && self.pool.waiting() == 0 => {
                tr!("Calls are lost on the way").into()
            }
            None if self.is_working && self.pool.queued.iter().any(|it| it.request.is_none()) => {
                tr!("Calls wait to be read").into()
            }
            None if self.is_working => tr!("Work is slowed down").into(),
            None => tr!("No work gets done").into(),
            Some(Span::ZERO) => tr!("No work is queued").into(),
            Some(_) if is_forecast => tr!("A new call waits {time}", time = brief(wait)),
            Some(_) => tr!("{time} of work is queued", time = brief(wait)),
        };

        let [head, bar, foot] = area.rows([1, 1, 1], 0.8 * sheet.gap());
        sheet.write(head, Place::Left, &[boxes::title(title, tone)]);
        let limit = 0.46;
        let share = (limit * wait.us() as f64 / self.patience.us() as f64).min(1.0);
        let section =
            |from, to| Rect { left: bar.at(from, 0.0).x, right: bar.at(to, 0.0).x, ..bar };

        let paint = if share > limit { Paint::Bad } else { Paint::GoodInk };
        match self.backlog {
            Some(_) => sheet.meter(bar, share, paint, None),
            // An empty gauge would say that nobody has to wait.
            None => sheet.rect(bar, bar.height() / 2.0, Brush::RESERVED),
        }

        // The sections apply only to a new call, because queued ones have used up some of their time.
        if is_forecast && share > limit {
            sheet.rect(section(0.2, limit), 0.0, fill(Paint::GoodInk));
            sheet.rect(section(0.0, limit), bar.height() / 2.0, fill(Paint::GoodInk));
        }

        for (part, label) in [
            (section(0.0, share.min(limit)), tr!("In time")),
            (section(limit, share), tr!("Too late")),
        ] {
            if is_forecast && sheet.is_wide() && part.width() > 100.0 {
                sheet.write(part, Place::Centre, &[boxes::label(label, tone).paint(Paint::OnBlue)]);
            }
        }

        // A paused or slow client does not keep to its timeout.
        if self.users.condition == Condition::Paused || self.users.is_client_slow {
            return;
        }

        sheet.path(
            &[bar.at(limit, -0.25), bar.at(limit, 1.25)],
            stroke(Paint::Ink, sheet.pick(4.0, 3.0, 3.0)),
        );

        let label = tr!("Users give up after {patience}", patience = self.patience);
        let foot = foot.column_at(bar.at(limit, 0.0).x, sheet.pick(400.0, 260.0, 172.0));
        sheet.write(foot, Place::Centre, &[boxes::note(label, Tone::Plain)]);
    }

    /// Draws the services that the first one calls.
    pub(super) fn draw_chain(&self, sheet: &mut Sheet, areas: &Areas) {
        let gap = sheet.pick(24.0, 18.0, 18.0);
        for (index, pair) in self.services.windows(2).enumerate() {
            let area = areas.chain.cell(index, sheet.pick((1, 2), (1, 2), (2, 1)), gap);
            let path = if (index == 0) == sheet.is_upright() {
                [area.at(0.5, 0.0).moved(0.0, -gap), area.at(0.5, 0.0)]
            } else {
                [area.at(0.0, 0.5).moved(-gap, 0.0), area.at(0.0, 0.5)]
            };
            sheet.lane((pair[0].id, pair[1].id), &path, stroke(Paint::Line, 2.0));
            pair[1].draw_chip(sheet, area);
        }
    }
}
