//! Decides which requests a fault holds up, and so which users wait.
//!
//! A request is held up once it has taken clearly longer than usual, while the system has a fault, an error or a
//! failure. An obstacle alone is not enough, because a replicated service answers in its usual time although a message
//! to one replica is lost.

use crate::time::{Span, Time};

use super::obstacles::{EXAMINED_MAX, OBSTRUCTING_DELAY, Obstacles};
use super::{Audience, Request, RequestLog};

/// A shorter wait is never drawn, however quick the usual answer is.
const WAIT_MIN: Span = Span::from_ms(40);

/// A set of individual clients, by their index. It leaves out those after the first 64.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UserSet(u64);

impl UserSet {
    /// Returns the users that are in either set.
    pub fn union(self, other: UserSet) -> UserSet {
        UserSet(self.0 | other.0)
    }

    /// Returns the indices in ascending order.
    pub fn iter(self) -> impl Iterator<Item = usize> {
        (0..=self.0.checked_ilog2().unwrap_or(0) as usize).filter(move |it| self.0 >> it & 1 == 1)
    }
}

impl FromIterator<usize> for UserSet {
    fn from_iter<T: IntoIterator<Item = usize>>(clients: T) -> UserSet {
        let bit = |client| 1u64.checked_shl(client as u32).unwrap_or(0);
        UserSet(clients.into_iter().fold(0, |set, client| set | bit(client)))
    }
}

/// The answer time of a healthy system, estimated as TCP estimates its round trip (RFC 6298).
#[derive(Clone, Copy, Debug)]
pub(super) struct UsualTime {
    mean: Span,
    deviation: Span,
}

impl UsualTime {
    fn after(previous: Option<UsualTime>, took: Span) -> UsualTime {
        let Some(UsualTime { mean, deviation }) = previous else {
            return UsualTime { mean: took, deviation: Span(took.0 / 2) };
        };
        UsualTime {
            mean: Span((7 * mean.0 + took.0) / 8),
            deviation: Span((3 * deviation.0 + mean.0.abs_diff(took.0)) / 4),
        }
    }

    /// Returns the time after which an answer is clearly slower than usual.
    fn limit(self) -> Span {
        (self.mean + self.mean.max(Span(4 * self.deviation.0))).max(WAIT_MIN)
    }
}

/// The state of the system at its latest assessment, which decides whose slow requests count as held up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trouble {
    /// There is no fault, so a slow request is chance.
    None,
    /// The system tolerates its faults, so only the requests that have met one count.
    Tolerated,
    /// There is an error, a failure, a queue of waiting users, or a fault that may delay any request.
    General,
}

/// The requests that are held up at one time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HoldUp {
    /// When the first of them began to wait.
    pub since: Time,
    /// The first of them that has met a fault: when it began to wait, and its obstacles.
    pub obstructed: Option<(Time, Obstacles)>,
    pub users: UserSet,
}

impl RequestLog {
    /// Counts the open requests that a fault holds up.
    pub fn held_up(&self, now: Time) -> u32 {
        self.held_up_requests(now).map(|(_, it)| it.count as u32).sum()
    }

    /// Returns the ids of the open requests that a fault holds up.
    pub fn held_up_ids(&self, now: Time) -> impl Iterator<Item = u64> {
        self.held_up_requests(now).map(|(_, it)| it.id)
    }

    /// Reports whether any [dependents](Audience::Dependents) wait, in a lab that decides this by itself.
    pub fn set_dependents_waiting(&mut self, are_waiting: bool) {
        self.are_dependents_waiting = Some(are_waiting);
    }

    /// Returns the requests that are held up, oldest first, each with the time at which it began to wait.
    pub(super) fn held_up_requests(&self, now: Time) -> impl Iterator<Item = (Time, &Request)> {
        let limit = self.usual_time.map_or(OBSTRUCTING_DELAY, UsualTime::limit);
        let is_judged = self.trouble != Trouble::None && self.are_dependents_waiting.is_none();
        let may_wait = move |it: &&Request| is_judged && it.sent_at + limit <= now;
        self.open_requests.iter().take_while(may_wait).filter_map(move |request| {
            let limit = match self.trouble {
                _ if request.is_obstructed() => limit,
                // Without an obstacle, a short wait may be chance.
                Trouble::General => limit.max(OBSTRUCTING_DELAY),
                Trouble::None | Trouble::Tolerated => return None,
            };
            let since = request.sent_at + limit;
            (since <= now && !request.is_unattended && !request.is_background)
                .then_some((since, request))
        })
    }

    /// Summarizes the requests that are held up at a time that is not before the latest assessment.
    #[inline]
    pub(crate) fn hold_up(&self, now: Time) -> Option<HoldUp> {
        if self.trouble == Trouble::None { None } else { self.summarize_hold_up(now) }
    }

    fn summarize_hold_up(&self, now: Time) -> Option<HoldUp> {
        let mut first = (self.are_dependents_waiting == Some(true)).then_some(self.now);
        let mut obstructed = None;
        let mut users = UserSet::default();
        for (since, request) in self.held_up_requests(now).take(EXAMINED_MAX) {
            first = Time::earliest(first, Some(since));
            if request.is_obstructed() {
                obstructed = obstructed.or(Some((since, request.obstacles)));
            }

            match self.audience {
                Audience::Clients(..) => users = users.union(UserSet::from_iter([request.client])),
                _ if obstructed.is_some() => break,
                _ => {}
            }
        }
        Some(HoldUp { since: first?, obstructed, users })
    }

    /// Learns the usual answer time from a served request.
    pub(super) fn learn_usual_time(&mut self, request: &Request) {
        let is_typical = !request.is_obstructed()
            && (self.trouble != Trouble::General || self.usual_time.is_none());
        // During start-up, `sent_at` follows the clock.
        if is_typical && request.sent_at == request.origin && !request.is_background {
            let took = self.now.since(request.sent_at);
            self.usual_time = Some(UsualTime::after(self.usual_time, took));
        }
    }
}
