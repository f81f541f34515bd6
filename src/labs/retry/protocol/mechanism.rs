//! The retry policy: decides whether and when to retry. It sends no messages and has no clock.

use faultline_kit::backoff::{Backoff, BackoffPolicy};
use faultline_kit::budget::{Budget, BudgetEvent, RetryCost};
use faultline_kit::path::{DecidingLine, Outcome};
use faultline_kit::seeded_bug;
use faultline_sim::Span;

use super::variants::Flaw;

/// A caller's retry settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RetryPolicy {
    /// Maximum number of calls per request, including the first. Zero is treated as one.
    pub max_attempts: u32,
    pub backoff_policy: BackoffPolicy,
    /// Whether the callee deduplicates requests by idempotency key.
    pub idempotency_keys: bool,
    pub flaw: Option<Flaw>,
}

/// A failed call. The request that it belongs to has no other call in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedCall {
    pub outcome: Outcome,
    /// Minimum delay requested by the callee (Retry-After).
    pub pushback: Option<Span>,
    /// Number of calls made for the request so far.
    pub calls_made: u32,
    /// The delay before the last call, if that call was a retry.
    pub previous_delay: Span,
    /// Time left until the request's deadline, or `None` if it has none.
    pub time_left: Option<Span>,
}

/// The decision to retry, or the reason for giving up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryVerdict {
    /// A retry would fail in the same way.
    NotRetryable,
    /// The request may have been executed, so a retry is unsafe.
    OutcomeUnknown,
    /// All attempts are used up. Holds the number of attempts allowed.
    AttemptsExhausted(u32),
    /// The retry would start after the request's deadline. Holds the delay that was chosen.
    PastDeadline(Span),
    /// The retry budget is exhausted.
    BudgetExhausted,
    Retry(Retry),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retry {
    /// The delay chosen by backoff and jitter.
    pub backoff_delay: Span,
    /// The actual delay: `backoff_delay`, or the server's Retry-After if that is longer.
    pub delay: Span,
    /// The cost charged to the retry budget, or `None` if the budget was empty and a deliberately buggy variant retried
    /// anyway.
    pub cost_paid: Option<RetryCost>,
}

impl RetryPolicy {
    /// Decides whether to retry after `failure`, and charges the budget if so. `draw` returns a uniform number in (0,
    /// 1), and is called only when a delay is needed. `line` receives the line that decided to give up.
    pub fn decide(
        &self,
        failure: &FailedCall,
        budget: &mut Budget,
        draw: &mut dyn FnMut() -> f64,
        line: &mut DecidingLine,
    ) -> RetryVerdict {
        let FailedCall { outcome, pushback, calls_made, previous_delay, time_left } = *failure;

        let is_hopeless = is_permanent_failure(outcome);
        seeded_bug!(self, Flaw::RetriesHopeless, is_hopeless = false);
        if is_hopeless {
            return line.mark(RetryVerdict::NotRetryable);
        }

        if may_have_executed(outcome) && !self.idempotency_keys {
            return line.mark(RetryVerdict::OutcomeUnknown);
        }

        let max_attempts = self.max_attempts.max(1);
        seeded_bug!(self, Flaw::CountsRetries, max_attempts = max_attempts + 1);
        if calls_made >= max_attempts {
            return line.mark(RetryVerdict::AttemptsExhausted(max_attempts));
        }

        // Back off, but wait at least as long as the callee has asked.
        let backoff = self.backoff_policy;
        seeded_bug!(self, Flaw::NoCap, backoff = BackoffPolicy { cap: Span(u64::MAX), ..backoff });
        seeded_bug!(self, Flaw::IgnoresPushback, pushback = None);
        let backoff_delay = backoff.sample_delay(calls_made - 1, previous_delay, draw());
        let delay = backoff_delay.max(pushback.unwrap_or(Span::ZERO));
        if time_left.is_some_and(|time_left| time_left <= delay) {
            return line.mark(RetryVerdict::PastDeadline(delay));
        }

        let cost_paid = budget.apply(BudgetEvent::retry_after(outcome));
        let is_affordable = cost_paid.is_some();
        seeded_bug!(self, Flaw::IgnoresBudget, is_affordable = true);
        if !is_affordable {
            return line.mark(RetryVerdict::BudgetExhausted);
        }

        RetryVerdict::Retry(Retry { backoff_delay, delay, cost_paid })
    }

    /// Returns whether delays can grow without limit. Additive jitter may exceed the cap, but does not count as
    /// uncapped.
    pub fn is_uncapped(&self) -> bool {
        seeded_bug!(self, Flaw::NoCap, return true);
        self.backoff_policy.backoff == Backoff::Exponential
    }

    fn has(&self, flaw: Flaw) -> bool {
        self.flaw == Some(flaw)
    }
}

/// Returns whether a retry cannot help after this outcome.
pub fn is_permanent_failure(outcome: Outcome) -> bool {
    match outcome {
        Outcome::Invalid | Outcome::Cancelled => true,
        // `Expired` means that the callee ran out of time. The caller may still have time left, so a retry can help.
        Outcome::Ok
        | Outcome::Degraded
        | Outcome::Expired
        | Outcome::Failed
        | Outcome::Refused
        | Outcome::Conflict
        | Outcome::TimedOut => false,
    }
}

/// Returns whether the request may have been executed despite the error.
pub fn may_have_executed(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::TimedOut | Outcome::Failed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kit::backoff::{Backoff, Jitter};
    use faultline_kit::budget::BudgetKind;

    const TEST_POLICY: RetryPolicy = RetryPolicy {
        max_attempts: 4,
        backoff_policy: BackoffPolicy {
            backoff: Backoff::Capped,
            jitter: Jitter::Full,
            base: Span::from_ms(100),
            cap: Span::from_ms(300),
        },
        idempotency_keys: true,
        flaw: None,
    };

    const REFUSED_CALL: FailedCall = FailedCall {
        outcome: Outcome::Refused,
        pushback: None,
        calls_made: 1,
        previous_delay: Span::ZERO,
        time_left: Some(Span::from_secs(1)),
    };

    /// Returns the decision for a random draw of 0.5 and an unlimited budget.
    fn decide(policy: &RetryPolicy, failure: FailedCall) -> RetryVerdict {
        policy.decide(
            &failure,
            &mut Budget::new(BudgetKind::None, 0),
            &mut || 0.5,
            &mut Default::default(),
        )
    }

    fn retry_delay(verdict: RetryVerdict) -> Span {
        match verdict {
            RetryVerdict::Retry(retry) => retry.delay,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn delays_double_up_to_the_cap_until_attempts_run_out() {
        let after = |calls| decide(&TEST_POLICY, FailedCall { calls_made: calls, ..REFUSED_CALL });
        assert_eq!(
            [1, 2, 3].map(|calls| retry_delay(after(calls))),
            [50, 100, 150].map(Span::from_ms)
        );
        assert_eq!(after(4), RetryVerdict::AttemptsExhausted(4));
    }

    #[test]
    fn invalid_or_possibly_executed_requests_are_not_retried() {
        let after = |policy, outcome| decide(policy, FailedCall { outcome, ..REFUSED_CALL });
        assert_eq!(after(&TEST_POLICY, Outcome::Invalid), RetryVerdict::NotRetryable);
        let without_keys = RetryPolicy { idempotency_keys: false, ..TEST_POLICY };
        assert_eq!(after(&without_keys, Outcome::TimedOut), RetryVerdict::OutcomeUnknown);
        assert_eq!(retry_delay(after(&TEST_POLICY, Outcome::TimedOut)), Span::from_ms(50));
        assert_eq!(retry_delay(after(&without_keys, Outcome::Refused)), Span::from_ms(50));
    }

    #[test]
    fn retry_after_hint_is_honoured_only_within_the_deadline() {
        let retry_after = |ms| FailedCall { pushback: Some(Span::from_ms(ms)), ..REFUSED_CALL };
        assert_eq!(retry_delay(decide(&TEST_POLICY, retry_after(400))), Span::from_ms(400));
        assert_eq!(retry_delay(decide(&TEST_POLICY, retry_after(10))), Span::from_ms(50));
        assert_eq!(
            decide(&TEST_POLICY, retry_after(1_000)),
            RetryVerdict::PastDeadline(Span::from_secs(1))
        );
    }

    #[test]
    fn an_empty_budget_prevents_the_retry() {
        let mut budget = Budget::new(BudgetKind::Ratio, 10);
        let mut again =
            || TEST_POLICY.decide(&REFUSED_CALL, &mut budget, &mut || 0.5, &mut Default::default());
        // The budget starts with ten tokens, and this test makes no request that would add tokens.
        assert!((0..10).all(|_| matches!(again(), RetryVerdict::Retry(_))));
        assert_eq!(again(), RetryVerdict::BudgetExhausted);
    }
}
