//! Adaptive limits on how many requests are in hand, as in Netflix's concurrency-limits: AIMD, Vegas and
//! Gradient2. All look at how long requests took.

use faultline_kit::choices;
use faultline_sim::Span;

choices! {
    pub enum Kind {
        None,
        Aimd,
        Vegas,
        Gradient2,
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Limit {
    kind: Kind,
    limit: f64,
    /// Vegas: the shortest that a request ever took, as if nobody waited.
    no_load: Option<Span>,
    /// Gradient2: how long requests took lately, on average.
    long: f64,
    /// AIMD: what took longer counts as dropped.
    timeout: Span,
    /// Between `least`, below which threads would be idle, and `most`.
    least: f64,
    most: f64,
    seen: u64,
}

const INITIAL: f64 = 20.0;
/// AIMD: what is left of the limit after a drop.
const BACKOFF: f64 = 0.9;
/// Gradient2: how far above its long average a time may be, and how many may always wait.
const TOLERANCE: f64 = 1.5;
const QUEUE: f64 = 4.0;
const SMOOTHING: f64 = 0.2;
/// Gradient2: what one request weighs in the long average, over 600 of them.
const WEIGHT: f64 = 2.0 / 601.0;
const WARMUP: u64 = 10;

impl Limit {
    pub fn new(kind: Kind, timeout: Span, least: u32, most: u32) -> Limit {
        let (least, most) = (f64::from(least.min(most)), f64::from(most));
        let limit = INITIAL.max(least).min(most);
        Limit { kind, limit, no_load: None, long: 0.0, timeout, least, most, seen: 0 }
    }

    /// Whether it is of the same kind with the same bounds.
    pub fn is_set_as(&self, other: &Limit) -> bool {
        let set = |it: &Limit| (it.kind, it.timeout, it.least, it.most);
        set(self) == set(other)
    }

    /// Gradient2: the long average, in microseconds.
    #[cfg(test)]
    pub fn long(&self) -> f64 {
        self.long
    }

    /// The most that it can become.
    pub fn ceiling(&self) -> u32 {
        self.most as u32
    }

    /// So many may be in hand; `None` if there is no limit.
    pub fn most(&self) -> Option<u32> {
        (self.kind != Kind::None).then_some(self.limit as u32)
    }

    /// A request has left after `took`, while `in_hand` were there; `dropped` if there was no time or room for
    /// it.
    pub fn sample(&mut self, took: Span, in_hand: u32, dropped: bool) {
        let in_hand = f64::from(in_hand);
        self.seen += 1;
        let limit = match self.kind {
            Kind::None => return,
            Kind::Aimd => self.aimd(took, in_hand, dropped),
            Kind::Vegas => self.vegas(took, in_hand, dropped),
            Kind::Gradient2 => self.gradient(took, in_hand),
        };
        self.limit = limit.max(self.least).min(self.most);
    }

    fn aimd(&self, took: Span, in_hand: f64, dropped: bool) -> f64 {
        if dropped || took > self.timeout {
            // A whole number, rounded down.
            f64::from((self.limit * BACKOFF) as u32).min(self.limit - 1.0)
        } else if in_hand * 2.0 >= self.limit {
            self.limit + 1.0
        } else {
            self.limit
        }
    }

    fn vegas(&mut self, took: Span, in_hand: f64, dropped: bool) -> f64 {
        let Some(no_load) = self.no_load.filter(|least| *least <= took) else {
            // With a new shortest time there is nothing to compare it with.
            self.no_load = Some(took);
            return self.limit;
        };
        let log = f64::from(libm::log10(self.limit) as u32).max(1.0);
        if dropped {
            return self.limit - log;
        }
        if in_hand * 2.0 < self.limit {
            return self.limit;
        }
        let share = no_load.us() as f64 / took.us().max(1) as f64;
        let waiting = (self.limit * (1.0 - share)).ceil();
        if waiting <= log {
            self.limit + 6.0 * log
        } else if waiting < 3.0 * log {
            self.limit + log
        } else if waiting > 6.0 * log {
            self.limit - log
        } else {
            self.limit
        }
    }

    fn gradient(&mut self, took: Span, in_hand: f64) -> f64 {
        let short = took.us().max(1) as f64;
        let weight = if self.seen <= WARMUP { 1.0 / self.seen as f64 } else { WEIGHT };
        self.long += (short - self.long) * weight;
        // What a long overload has done to the average is forgotten when it is over.
        if self.long / short > 2.0 {
            self.long *= 0.95;
        }
        if in_hand < self.limit / 2.0 {
            return self.limit;
        }
        let gradient = (TOLERANCE * self.long / short).clamp(0.5, 1.0);
        let aim = self.limit * gradient + QUEUE;
        self.limit * (1.0 - SMOOTHING) + aim * SMOOTHING
    }
}
