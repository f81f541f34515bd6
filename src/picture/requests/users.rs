//! The crowd of users, and how it is served.

use faultline_kit::path::stage::format_with_separators;
use faultline_sim::{Condition, Protocol, RequestLog, World, tr, trn};

use super::{CLIENT, squares};
use crate::boxes::{self};
use crate::{Paint, Rect, Sheet, Sign, Tone};

/// The outcomes of the users' requests in the last second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Users {
    /// Number of requests that were served.
    pub served: u64,
    /// Number of requests that were not.
    pub failed: u64,
    /// Number of requests that count as waiting.
    pub waiting: u64,
    /// Whether nobody has been served for a second.
    pub is_stale: bool,
    /// Whether good answers can reach the users now.
    pub get_answers: bool,
    /// The condition of their client.
    pub condition: Condition,
    /// Whether their client runs slowly, and so sends fewer requests.
    pub is_client_slow: bool,
}

impl Users {
    /// Takes the counts from the request log, so that they agree with the rest of the page.
    pub fn of<P: Protocol>(world: &World<P>, requests: &RequestLog, get_answers: bool) -> Users {
        let count = world.user_count(requests);
        Users {
            served: count.served.into(),
            failed: count.failed.into(),
            waiting: count.waiting.into(),
            is_stale: count.silence.is_some(),
            get_answers,
            is_client_slow: world.condition(CLIENT) == Some(Condition::Up)
                && !world.is_prompt(CLIENT),
            condition: world.condition(CLIENT).unwrap_or(Condition::Up),
        }
    }

    /// Says how many users are served.
    pub fn label(&self) -> (String, Tone) {
        let Users { served, failed, waiting, .. } = *self;
        let (total, tone) = match failed {
            0 if waiting == 0 && self.get_answers => (served, Tone::Good),
            0 => (served + waiting, Tone::Doubt),
            _ => (served + waiting + failed, Tone::Bad),
        };

        match self.condition {
            Condition::Down => (tr!("Client crashed").into(), Tone::Bad),
            Condition::Paused => (tr!("Client paused").into(), Tone::Bad),
            Condition::Up if total == 0 => (tr!("No answers").into(), Tone::Quiet),
            Condition::Up if total == waiting => (
                trn!(waiting, "1 waits", "{count} wait", count = format_with_separators(waiting)),
                tone,
            ),
            Condition::Up => (tr!("{served} of {total} served"), tone),
        }
    }

    /// Returns the sign of one of `count` people. Shares are rounded, but the served and the unserved each keep a person.
    /// The users of a stopped client have no outcomes. With failures, signs never outnumber their requests.
    pub fn sign(&self, index: u64, count: u64) -> Option<Sign> {
        let total = (self.served + self.failed + self.waiting).max(1);
        let most = count - u64::from(self.served > 0 && count > 1);
        let share = |part: u64| ((part * count + total / 2) / total).max(part.min(1)).min(most);
        match count.saturating_sub(index) {
            _ if self.condition != Condition::Up => None,
            rank if rank <= share(self.failed).min(self.failed) => Some(Sign::Wrong),
            rank if rank <= share(self.failed + self.waiting) => None,
            _ if (self.failed > 0 || self.is_client_slow) && index >= self.served => None,
            _ => (self.served > 0).then_some(Sign::Right),
        }
    }

    /// Draws the users' card with its heading, and returns its body.
    pub fn draw_card(&self, sheet: &mut Sheet, card: Rect) -> Rect {
        let (note, tone) = self.label();
        sheet.titled_card(
            card,
            Tone::Plain,
            &[boxes::title(tr!("Users"), Tone::Plain), boxes::note(note, tone)],
        )
    }

    /// Fills an area with people, whose signs show the shares of the outcomes. They do not outnumber the requests.
    pub fn draw_people(&self, sheet: &mut Sheet, area: Rect, places: u64) {
        let total = self.served + self.failed + self.waiting;
        let count = if total == 0 { places } else { places.min(total) };
        let paint = if self.condition == Condition::Up { Paint::Ink } else { Paint::Line };
        for (place, index) in squares(area, places as usize, 82.0, 1.1).into_iter().zip(0..count) {
            sheet.person(place.centre(), place.height() * 0.84, paint, self.sign(index, count));
        }
    }
}
