//! Controlled delay (CoDel), as implemented by folly's `Codel` and described in "Fail at Scale" (Maurer, 2015). If the
//! minimum delay stays above the target for a whole interval, the queue is a standing queue: it is caused by lasting
//! overload rather than by a short burst.

use faultline_sim::{Span, Time};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Codel {
    /// End of the current interval.
    interval_end: Time,
    /// Minimum delay in the current interval, or `None` before the first request.
    min_delay: Option<Span>,
    is_overloaded: bool,
}

impl Codel {
    pub fn new(now: Time) -> Codel {
        Codel { interval_end: now, min_delay: None, is_overloaded: false }
    }

    /// Returns whether to drop a request that has waited for `delay`. During overload, requests that have waited more
    /// than twice the target are dropped (folly's slough timeout).
    ///
    /// The very first request only sets the minimum delay. After an interval has ended, the next request triggers the
    /// overload check for that interval and starts a new interval. That request is never dropped either. So the third
    /// request is the earliest that can be dropped.
    pub fn should_drop(&mut self, now: Time, delay: Span, target: Span, interval: Span) -> bool {
        let Some(least) = self.min_delay else {
            self.min_delay = Some(delay);
            return false;
        };
        if now > self.interval_end {
            self.interval_end = now + interval;
            self.is_overloaded = least > target;
            self.min_delay = Some(delay);
            return false;
        }

        self.min_delay = Some(least.min(delay));
        self.is_overloaded && delay > target + target
    }
}
