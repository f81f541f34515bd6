//! Remembers which faults stood in the way of each request.

use std::collections::VecDeque;

use crate::id::FaultId;
use crate::time::{Span, Time};

use super::{Request, RequestLog};

/// The latest faults that lost, held, delayed or spoiled a part of a request, newest first.
pub(crate) type Obstacles = [Option<FaultId>; 4];

/// A delay is an obstacle if it is this long, or takes a quarter of the request's time limit.
pub(super) const OBSTRUCTING_DELAY: Span = Span::from_ms(250);

/// Maximum number of requests that are examined for one obstruction. A batch can have thousands.
pub(super) const EXAMINED_MAX: usize = 32;

impl RequestLog {
    /// Records that `fault` has delayed the requests that began at `origin`.
    pub(crate) fn obstruct(&mut self, origin: Time, fault: FaultId, delay: Span) {
        let add = |request: &mut Request| {
            let counts = delay >= OBSTRUCTING_DELAY.min(Span(request.timeout.0 / 4));
            if counts && !request.obstacles.contains(&Some(fault)) {
                request.obstacles.rotate_right(1);
                request.obstacles[0] = Some(fault);
            }
            counts
        };

        for request in with_origin(&mut self.open_requests, origin) {
            add(request);
        }

        // An overdue request is harmed already, and each obstacle keeps its client waiting.
        for request in with_origin(&mut self.overdue_requests, origin) {
            if add(request) {
                self.fresh_outcomes.push((request.obstacles, true));
            }
        }
    }

    /// Returns whether a request has been open for a noticeable time, whatever the cause.
    pub(super) fn has_slow_request(&self, now: Time) -> bool {
        let quickest = self.quickest_answer.unwrap_or(Span::ZERO);
        let oldest = self.open_requests.iter().find(|it| !it.is_unattended);
        oldest
            .map(|it| now.since(it.sent_at))
            .is_some_and(|age| age >= OBSTRUCTING_DELAY && age > quickest)
    }

    /// Returns the obstacles of the oldest overdue request, or else of the request that was harmed last.
    pub(crate) fn harm_obstacles(&self) -> Obstacles {
        self.overdue_requests.front().map_or(self.last_harm_obstacles, |it| it.obstacles)
    }

    /// Returns whether any open request has met a fault, however recently.
    pub(super) fn has_obstructed_request(&self) -> bool {
        self.open_requests.iter().any(|it| it.is_obstructed() && !it.is_unattended)
    }

    /// Counts the clients or items that are not failing, but have waited for a noticeable time.
    pub fn delayed_clients(&self, now: Time) -> u32 {
        self.waiting_for(OBSTRUCTING_DELAY, now)
    }

    /// Returns the obstacles of each request that was harmed (`true`), or served despite an obstacle (`false`), since
    /// the clock was last advanced.
    pub(crate) fn fresh_outcomes(&self) -> &[(Obstacles, bool)] {
        &self.fresh_outcomes
    }

    /// Returns the origin of the request that was sent or repeated since the clock was last advanced, if any.
    pub(crate) fn fresh_origin(&self) -> Option<Time> {
        self.fresh_origin
    }
}

/// Returns the requests that began at `origin`. A long list is in the order in which its requests began.
fn with_origin(
    requests: &mut VecDeque<Request>,
    origin: Time,
) -> impl Iterator<Item = &mut Request> {
    let is_long = requests.len() > EXAMINED_MAX;
    let first = if is_long { requests.partition_point(|it| it.origin < origin) } else { 0 };
    requests.range_mut(first..).take(EXAMINED_MAX).filter(move |it| it.origin == origin)
}
