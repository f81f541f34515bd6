//! Adaptive concurrency limits based on response times, as in Netflix's concurrency-limits: AIMD, Vegas and Gradient2.

use faultline_kit::choices;
use faultline_sim::Span;

choices! {
    pub enum LimitAlgorithm {
        None,
        Aimd,
        Vegas,
        Gradient2,
    }
}

#[derive(Clone, Copy, Debug)]
pub struct AdaptiveLimit {
    kind: LimitAlgorithm,
    limit: f64,
    /// Vegas: the shortest response time seen, which estimates the latency without queueing.
    no_load_latency: Option<Span>,
    /// Gradient2: the long-term average response time, in microseconds.
    long_average_us: f64,
    /// AIMD: a request slower than this counts as dropped.
    timeout: Span,
    /// Lower bound of the limit. With a lower limit, threads would sit idle.
    min_limit: f64,
    max_limit: f64,
    sample_count: u64,
}

const INITIAL_LIMIT: f64 = 20.0;
/// AIMD: factor applied to the limit after a drop.
const AIMD_BACKOFF_RATIO: f64 = 0.9;
/// Gradient2: factor by which a response time may exceed the long-term average before the limit shrinks.
const LATENCY_TOLERANCE: f64 = 1.5;
const QUEUE_ALLOWANCE: f64 = 4.0;
const LIMIT_SMOOTHING_FACTOR: f64 = 0.2;
/// Gradient2: weight of one sample in an exponential moving average over 600 samples.
const SAMPLE_WEIGHT: f64 = 2.0 / 601.0;
const WARMUP_SAMPLES: u64 = 10;

impl AdaptiveLimit {
    pub fn new(kind: LimitAlgorithm, timeout: Span, min: u32, max: u32) -> AdaptiveLimit {
        let min = f64::from(min.min(max));
        let max = f64::from(max);
        let limit = INITIAL_LIMIT.max(min).min(max);
        AdaptiveLimit {
            kind,
            limit,
            no_load_latency: None,
            long_average_us: 0.0,
            timeout,
            min_limit: min,
            max_limit: max,
            sample_count: 0,
        }
    }

    /// Returns whether this limit and `other` have the same algorithm, timeout and bounds.
    pub fn has_same_settings(&self, other: &AdaptiveLimit) -> bool {
        let set = |it: &AdaptiveLimit| (it.kind, it.timeout, it.min_limit, it.max_limit);
        set(self) == set(other)
    }

    /// Returns Gradient2's long-term average, in microseconds.
    #[cfg(test)]
    pub fn long_average_us(&self) -> f64 {
        self.long_average_us
    }

    /// Returns the upper bound of the limit.
    pub fn upper_bound(&self) -> u32 {
        self.max_limit as u32
    }

    /// Returns the current limit, or `None` if adaptive limiting is off.
    pub fn current(&self) -> Option<u32> {
        (self.kind != LimitAlgorithm::None).then_some(self.limit as u32)
    }

    /// Updates the limit with a finished request. `in_service` is the number of requests in the service, and `dropped`
    /// means that the request was rejected or ran out of time.
    pub fn record_sample(&mut self, latency: Span, in_service: u32, dropped: bool) {
        let in_service = f64::from(in_service);
        self.sample_count += 1;
        let limit = match self.kind {
            LimitAlgorithm::None => return,
            LimitAlgorithm::Aimd => self.next_aimd_limit(latency, in_service, dropped),
            LimitAlgorithm::Vegas => self.next_vegas_limit(latency, in_service, dropped),
            LimitAlgorithm::Gradient2 => self.next_gradient2_limit(latency, in_service),
        };
        self.limit = limit.max(self.min_limit).min(self.max_limit);
    }

    fn next_aimd_limit(&self, latency: Span, in_service: f64, dropped: bool) -> f64 {
        if dropped || latency > self.timeout {
            // Round down to a whole number.
            f64::from((self.limit * AIMD_BACKOFF_RATIO) as u32).min(self.limit - 1.0)
        } else if in_service * 2.0 >= self.limit {
            self.limit + 1.0
        } else {
            self.limit
        }
    }

    fn next_vegas_limit(&mut self, latency: Span, in_service: f64, dropped: bool) -> f64 {
        let Some(no_load) = self.no_load_latency.filter(|least| *least <= latency) else {
            // This is the shortest latency so far. Use it as the new no-load baseline, and leave the limit unchanged.
            self.no_load_latency = Some(latency);
            return self.limit;
        };

        let log = f64::from(libm::log10(self.limit) as u32).max(1.0);
        if dropped {
            return self.limit - log;
        }
        if in_service * 2.0 < self.limit {
            return self.limit;
        }

        let share = no_load.us() as f64 / latency.us().max(1) as f64;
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

    fn next_gradient2_limit(&mut self, latency: Span, in_service: f64) -> f64 {
        let short = latency.us().max(1) as f64;
        let weight = if self.sample_count <= WARMUP_SAMPLES {
            1.0 / self.sample_count as f64
        } else {
            SAMPLE_WEIGHT
        };

        self.long_average_us += (short - self.long_average_us) * weight;
        // Decay the average quickly once a long overload has ended.
        if self.long_average_us / short > 2.0 {
            self.long_average_us *= 0.95;
        }
        if in_service < self.limit / 2.0 {
            return self.limit;
        }

        let gradient = (LATENCY_TOLERANCE * self.long_average_us / short).clamp(0.5, 1.0);
        let aim = self.limit * gradient + QUEUE_ALLOWANCE;
        self.limit * (1.0 - LIMIT_SMOOTHING_FACTOR) + aim * LIMIT_SMOOTHING_FACTOR
    }
}
