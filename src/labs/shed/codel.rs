//! Controlled delay, as folly's `Codel` has it and "Fail at Scale" (Maurer, 2015) describes it: a queue
//! whose shortest delay over a whole interval stays above the target is a standing one.

use faultline_sim::{Span, Time};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Codel {
    /// The present interval is over after this.
    interval_ends: Time,
    /// The shortest delay in this interval so far; `None` before the first request.
    least: Option<Span>,
    overloaded: bool,
}

impl Codel {
    pub fn new(now: Time) -> Codel {
        Codel { interval_ends: now, least: None, overloaded: false }
    }

    /// Whether a request that has waited for `delay` is to be dropped. Overloaded, whoever has waited for
    /// more than twice the target is (folly's slough timeout).
    ///
    /// The first request only sets the shortest delay. The next one after the end of an interval judges that
    /// interval, begins a new one, and is never dropped. So the third request of all may be.
    pub fn drops(&mut self, now: Time, delay: Span, target: Span, interval: Span) -> bool {
        let Some(least) = self.least else {
            self.least = Some(delay);
            return false;
        };
        if now > self.interval_ends {
            self.interval_ends = now + interval;
            self.overloaded = least > target;
            self.least = Some(delay);
            return false;
        }
        self.least = Some(least.min(delay));
        self.overloaded && delay > target + target
    }
}
