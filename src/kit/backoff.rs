//! The delay before a retry: backoff combined with jitter.

use faultline_sim::Span;

use crate::choices;

choices! {
    /// Growth of the delay from one retry to the next.
    pub enum Backoff {
        /// No delay.
        None,
        /// Always the base delay, or the cap if that is shorter.
        Fixed,
        /// Doubles without a limit, as in the course's code.
        Exponential,
        /// Doubles up to the cap.
        Capped,
    }
}

choices! {
    /// Randomization of the delay: the strategies from "Exponential Backoff And Jitter" (Brooker, AWS 2015), plus the
    /// additive jitter used in the course's code.
    pub enum Jitter {
        /// No randomization.
        None,
        /// Adds up to one second.
        Additive,
        /// Uniform between half the delay and the whole delay.
        Equal,
        /// Uniform between zero and the whole delay.
        Full,
        /// Uniform between the base and three times the previous delay.
        Decorrelated,
    }
}

/// The policy for the delays between attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BackoffPolicy {
    /// How the delay grows.
    pub backoff: Backoff,
    /// How the delay is randomized.
    pub jitter: Jitter,
    /// The delay before the first retry.
    pub base: Span,
    /// The maximum delay.
    pub cap: Span,
}

/// Maximum delay added by additive jitter.
const ADDITIVE_JITTER_MAX: Span = Span::from_secs(1);

impl BackoffPolicy {
    /// Returns the delay before retry number `retry` (zero-based), without jitter.
    pub fn nominal_delay(&self, retry: u32) -> Span {
        let doubled = || {
            let factor = 1_u64.checked_shl(retry.min(63)).unwrap_or(u64::MAX);
            Span(self.base.us().saturating_mul(factor))
        };
        match self.backoff {
            Backoff::None => Span::ZERO,
            Backoff::Fixed => self.base.min(self.cap),
            Backoff::Exponential => doubled(),
            Backoff::Capped => doubled().min(self.cap),
        }
    }

    /// Returns the minimum and maximum delay before retry number `retry`, given the `previous` delay. The delay is
    /// drawn uniformly from this range. With decorrelated jitter, the drawn delay is then limited to the cap.
    pub fn delay_range(&self, retry: u32, previous: Span) -> (Span, Span) {
        let wait = self.nominal_delay(retry);
        match self.jitter {
            Jitter::None => (wait, wait),
            Jitter::Additive => (wait, wait + ADDITIVE_JITTER_MAX),
            Jitter::Equal => (Span(wait.us() / 2), wait),
            Jitter::Full => (Span::ZERO, wait),
            Jitter::Decorrelated => {
                let previous = previous.max(self.base);
                (self.base, Span(previous.us().saturating_mul(3)))
            }
        }
    }

    /// Returns the delay for the random number `unit`, which is uniform in (0, 1).
    pub fn sample_delay(&self, retry: u32, previous: Span, unit: f64) -> Span {
        let (least, most) = self.delay_range(retry, previous);
        let drawn = least + Span((most.since(least).us() as f64 * unit) as u64);
        match self.jitter {
            Jitter::Decorrelated => drawn.min(self.cap),
            Jitter::None | Jitter::Additive | Jitter::Equal | Jitter::Full => drawn,
        }
    }
}

trait SpanExt {
    fn since(self, earlier: Span) -> Span;
}

impl SpanExt for Span {
    fn since(self, earlier: Span) -> Span {
        Span(self.us().saturating_sub(earlier.us()))
    }
}
