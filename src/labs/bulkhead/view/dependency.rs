//! The two ends of a dependency: its users and its services.

use faultline_picture::requests::{Users, draw_call_lane};
use faultline_picture::{Look, Paint, Rect, Sheet, Tone, stroke, xy};
use faultline_sim::language::grouped;
use faultline_sim::{Condition, tr, trn};

use super::Dependency;
use crate::protocol::gate::GATEWAY;

impl Dependency {
    /// Says how the users are served.
    pub fn outcome(&self) -> (String, Tone) {
        let Users { served, failed, waiting, condition, is_client_slow, .. } = self.users;
        let misses_answers =
            self.has_lost_requests || (self.users.is_stale || self.was_served) && !is_client_slow;
        let has_answers = misses_answers || self.calls.answers > 0 && !is_client_slow;

        match (served, failed, waiting) {
            _ if condition != Condition::Up => self.users.label(),
            _ if has_answers && self.loses_answers => (tr!("Answers lost").into(), Tone::Bad),
            _ if misses_answers && self.loses_requests => (tr!("Requests lost").into(), Tone::Bad),
            // The path works again, so it no longer tells in which direction they were lost.
            (1.., ..) if self.has_lost_requests => (tr!("Some lost").into(), Tone::Bad),
            _ if self.has_lost_requests => (tr!("Unanswered").into(), Tone::Bad),
            (_, 0, _) if is_client_slow && (self.users.get_answers || self.was_served) => {
                (tr!("Client is slow").into(), Tone::Doubt)
            }
            (0, 0, 0) => (tr!("No answers").into(), Tone::Quiet),
            (0, 0, _) => (tr!("They wait").into(), Tone::Doubt),
            (0, ..) if self.was_served || is_client_slow && self.users.get_answers => {
                (tr!("Some failed").into(), Tone::Bad)
            }
            (0, ..) => (tr!("None served").into(), Tone::Bad),
            (_, 0, 0) => (tr!("All served").into(), Tone::Good),
            (_, 0, _) => (tr!("Some wait").into(), Tone::Doubt),
            _ if served < failed => (tr!("Some served").into(), Tone::Bad),
            _ if self.has_only_timeouts => {
                (trn!(failed, "1 timed out", "{failed} timed out"), Tone::Bad)
            }
            _ => (tr!("Some failed").into(), Tone::Bad),
        }
    }

    pub(super) fn draw_users(&self, sheet: &mut Sheet, area: Rect) {
        let (note, tone) = self.outcome();
        sheet.panel(area, if tone == Tone::Bad { tone } else { Tone::Quiet });
        let at = area.offset(sheet.pick(24.0, 17.0, 17.0), sheet.pick(35.0, 21.0, 21.0));
        let top = sheet
            .caption(
                at,
                &tr!("Users of {name}", name = self.name),
                sheet.title_style(Tone::Plain),
                (&note, tone),
            )
            .bottom;

        self.users.draw_people(sheet, Rect { top, ..area.inset(sheet.pick(10.0, 4.0, 4.0)) }, 3);
    }

    pub(super) fn draw_services(&self, sheet: &mut Sheet, area: Rect, gateway: Rect) {
        let (gap, size) = sheet.pick((10.0, 22.0), (3.0, 10.0), (4.0, 8.0));
        let card = |index| area.cell(index, (1, self.services.len()), gap);
        let first = &self.services[0];
        let middle = card(0).centre();
        let path = if sheet.is_upright() {
            [xy(middle.x, gateway.bottom), xy(middle.x, area.top)]
        } else {
            [xy(gateway.right, middle.y), xy(area.left, middle.y)]
        };

        draw_call_lane(sheet, (GATEWAY, first.id), &path, stroke(Paint::Sunken, size * 1.4));
        sheet.stream(&path, self.calls.flow(), size, Look::Waits);
        if self.services.len() == 1 {
            return first.draw_card(sheet, area, &|sheet| self.draw_work(sheet, area));
        }

        for (index, service) in self.services.iter().enumerate() {
            service.draw_chip(sheet, card(index));
        }

        for (index, pair) in self.services.windows(2).enumerate() {
            sheet.lane(
                (pair[0].id, pair[1].id),
                &[card(index).at(0.91, 0.8), card(index + 1).at(0.91, 0.2)],
                stroke(Paint::Line, 2.5),
            );
        }
    }

    /// Shows what the service itself does, which may differ from what its users get.
    fn draw_work(&self, sheet: &mut Sheet, card: Rect) {
        let service = &self.services[0];
        service.draw_heading(
            sheet,
            Rect { right: card.right + 8.0, ..card },
            (tr!("Healthy"), Tone::Good),
        );

        // A random gap between answers is no change in the service.
        let is_serving = self.users.served > 0 && self.calls.answers > 0;
        let replies =
            self.calls.returning.or(is_serving.then_some((Look::Served, self.calls.answers)));
        let (count, look, label) = match replies {
            _ if self.calls.loses_replies
                && !self.calls.loses_calls
                && service.trouble.is_none() =>
            {
                (0, Look::Waits, tr!("Answers lost").into())
            }
            Some((Look::Served, count))
                if service.trouble.is_none()
                    && self.has_only_timeouts
                    && (1..count).contains(&self.calls.late_answers) =>
            {
                let late = self.calls.late_answers;
                (
                    count - late,
                    Look::Served,
                    trn!(late, "1 answer took too long", "{late} answers took too long"),
                )
            }
            Some((Look::Served, count)) if service.trouble.is_none() => (
                count,
                Look::Served,
                trn!(count, "1 answer in 1 s", "{count} answers in 1 s", count = grouped(count)),
            ),
            Some((Look::Failed, count)) => (
                count,
                Look::Failed,
                trn!(count, "1 failed in 1 s", "{count} failed in 1 s", count = grouped(count)),
            ),
            // Their number includes calls that the gateway has given up, so it would not match the threads.
            _ if self.unfinished > 0 => {
                (self.unfinished, Look::Waits, tr!("Unfinished work").into())
            }
            // The gateway continues to call a stopped service.
            _ if !service.is_running() => return,
            _ if self.is_reachable || self.calls.answers + self.calls.flow() > 0 => {
                // A slow service is still busy with an answer that has left its pool.
                let label = if service.trouble.is_none() { tr!("Idle now") } else { "" };
                (0, Look::Waits, label.into())
            }
            _ => (0, Look::Waits, tr!("Gets no calls").into()),
        };

        let (at, size) = sheet.pick(
            (card.offset(24.0, 84.0), 23.0),
            (card.offset(17.0, 59.0), 16.0),
            (card.offset(17.0, 59.0), 15.0),
        );

        for index in 0..count.min(sheet.pick(8, 5, 5)) {
            let centre = at.moved((index as f64 * 1.16 + 0.5) * size, 0.0);
            if look == Look::Waits {
                sheet.clock(centre, size * 0.46, Paint::DoubtLine)
            } else {
                sheet.request(centre, size, look)
            }
        }

        if sheet.is_wide() || count == 0 {
            sheet.text(
                at.moved(0.0, if count == 0 { 5.0 } else { 34.0 }),
                &label,
                sheet.note_style(Tone::Quiet),
            );
        }
    }
}
