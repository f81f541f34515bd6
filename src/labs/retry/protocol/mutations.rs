//! The parts of seeded bugs that need more than a short expression.

use faultline_kit::fire;
use faultline_kit::path::{Key, Outcome, PathCx};
use faultline_sim::Span;

use super::mechanism::{Retry, is_permanent_failure};
use super::retrier::Retrier;
use super::rules::reasons;

/// Reports that a failure is treated as temporary although a retry cannot help.
pub fn report_hopeless_retry(outcome: Outcome, key: Key, cx: PathCx<Retrier>) {
    if is_permanent_failure(outcome) {
        fire!(cx, RetryHopeless, key, ended = outcome.ended());
    }
}

/// Reports a retry for which the budget has not paid.
pub fn report_unpaid_retry(retry: Retry, key: Key, cx: PathCx<Retrier>) {
    if retry.cost_paid.is_none() {
        fire!(cx, IgnoreBudget, key);
    }
}

/// Reports a delay that was chosen without regard to the callee's Retry-After.
pub fn report_ignored_pushback(outcome: Outcome, wait: Span, key: Key, cx: PathCx<Retrier>) {
    fire!(cx, IgnorePushback, key, ended = outcome.ended(), wait);
}
