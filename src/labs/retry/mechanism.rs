//! Whether a caller tries again, and when. No messages, no clock of its own.

use faultline_kit::path::Outcome;
use faultline_sim::Span;

use super::backoff::{Backoff, Waits};
use super::budget::{Budget, Entry, Taken};
use super::variants::Flaw;

/// How a caller is set to try again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// Calls for one request, the first included. None makes no sense, and is one.
    pub attempts: u32,
    pub waits: Waits,
    /// Whether whoever is called knows a request that it has done again.
    pub keys: bool,
    pub flaw: Option<Flaw>,
}

/// A call has failed, and no other one for its request is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    pub outcome: Outcome,
    /// Whoever was called wishes not to be called again before so long.
    pub pushback: Option<Span>,
    /// So many calls were made for the request.
    pub calls: u32,
    /// The wait before the last of them, if it was a retry.
    pub before: Span,
    /// So long does somebody still wait for the answer; `None` if for ever.
    pub left: Option<Span>,
}

/// What follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ruling {
    /// It would fail again.
    Hopeless,
    /// It may have been done.
    Unknown,
    /// So many calls were made, and no more are allowed.
    Attempts(u32),
    /// The wait would be longer than anybody waits.
    TooLate(Span),
    /// There is no token for it.
    NoToken,
    Again(Retry),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retry {
    /// What backoff and jitter say.
    pub drawn: Span,
    /// How long it really waits: as long as was wished, at the least.
    pub wait: Span,
    /// What it has taken from the budget; nothing if a mutation passes over an empty one.
    pub taken: Option<Taken>,
}

impl Policy {
    /// `draw` is even in (0, 1), and only asked if there is a wait to be drawn.
    pub fn judge(
        &self,
        failure: &Failure,
        budget: &mut Budget,
        draw: &mut dyn FnMut() -> f64,
    ) -> Ruling {
        let Failure { outcome, pushback, calls, before, left } = *failure;
        if hopeless(outcome) && self.flaw != Some(Flaw::RetriesHopeless) {
            return Ruling::Hopeless;
        }
        if unknown(outcome) && !self.keys {
            return Ruling::Unknown;
        }
        let attempts = self.attempts.max(1) + u32::from(self.flaw == Some(Flaw::CountsRetries));
        if calls >= attempts {
            return Ruling::Attempts(attempts);
        }
        let mut waits = self.waits;
        if self.flaw == Some(Flaw::NoCap) {
            waits.cap = Span(u64::MAX);
        }
        let drawn = waits.draw(calls - 1, before, draw());
        let heard = pushback.filter(|_| self.flaw != Some(Flaw::IgnoresPushback));
        let wait = drawn.max(heard.unwrap_or(Span::ZERO));
        if left.is_some_and(|left| left <= wait) {
            return Ruling::TooLate(wait);
        }
        let taken = budget.enter(Entry::after(outcome));
        if taken.is_none() && self.flaw != Some(Flaw::IgnoresBudget) {
            return Ruling::NoToken;
        }
        Ruling::Again(Retry { drawn, wait, taken })
    }

    /// Whether waits may grow without end. What additive jitter puts on top of a cap is no missing cap.
    pub fn is_uncapped(&self) -> bool {
        self.flaw == Some(Flaw::NoCap) || self.waits.backoff == Backoff::Exponential
    }
}

/// Whether trying again cannot help.
pub fn hopeless(outcome: Outcome) -> bool {
    match outcome {
        Outcome::Invalid | Outcome::Cancelled => true,
        // Expired is what a callee says whose own time was over. The caller may have more.
        Outcome::Ok
        | Outcome::Degraded
        | Outcome::Expired
        | Outcome::Failed
        | Outcome::Refused
        | Outcome::Conflict
        | Outcome::TimedOut => false,
    }
}

/// Whether it may have been done in spite of the error.
pub fn unknown(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::TimedOut | Outcome::Failed)
}

#[cfg(test)]
mod tests {
    use super::super::backoff::{Backoff, Jitter};
    use super::super::budget::Kind;
    use super::*;

    const POLICY: Policy = Policy {
        attempts: 4,
        waits: Waits {
            backoff: Backoff::Capped,
            jitter: Jitter::Full,
            base: Span::from_ms(100),
            cap: Span::from_ms(300),
        },
        keys: true,
        flaw: None,
    };

    const REFUSED: Failure = Failure {
        outcome: Outcome::Refused,
        pushback: None,
        calls: 1,
        before: Span::ZERO,
        left: Some(Span::from_secs(1)),
    };

    /// What follows if the draw is the middle, with as many retries as one likes.
    fn judge(policy: &Policy, failure: Failure) -> Ruling {
        policy.judge(&failure, &mut Budget::new(Kind::None, 0), &mut || 0.5)
    }

    fn wait(ruling: Ruling) -> Span {
        match ruling {
            Ruling::Again(retry) => retry.wait,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn waits_double_up_to_the_cap_and_the_last_attempt_is_the_last() {
        let after = |calls| judge(&POLICY, Failure { calls, ..REFUSED });
        assert_eq!([1, 2, 3].map(|calls| wait(after(calls))), [50, 100, 150].map(Span::from_ms));
        assert_eq!(after(4), Ruling::Attempts(4));
    }

    #[test]
    fn what_is_wrong_or_may_have_been_done_is_not_tried_again() {
        let after = |policy, outcome| judge(policy, Failure { outcome, ..REFUSED });
        assert_eq!(after(&POLICY, Outcome::Invalid), Ruling::Hopeless);
        let without_keys = Policy { keys: false, ..POLICY };
        assert_eq!(after(&without_keys, Outcome::TimedOut), Ruling::Unknown);
        assert_eq!(wait(after(&POLICY, Outcome::TimedOut)), Span::from_ms(50));
        assert_eq!(wait(after(&without_keys, Outcome::Refused)), Span::from_ms(50));
    }

    #[test]
    fn a_wish_to_be_left_in_peace_counts_unless_nobody_waits_for_so_long() {
        let wish = |ms| Failure { pushback: Some(Span::from_ms(ms)), ..REFUSED };
        assert_eq!(wait(judge(&POLICY, wish(400))), Span::from_ms(400));
        assert_eq!(wait(judge(&POLICY, wish(10))), Span::from_ms(50));
        assert_eq!(judge(&POLICY, wish(1_000)), Ruling::TooLate(Span::from_secs(1)));
    }

    #[test]
    fn without_a_token_there_is_no_retry() {
        let mut budget = Budget::new(Kind::Ratio, 10);
        let mut again = || POLICY.judge(&REFUSED, &mut budget, &mut || 0.5);
        // The reserve of ten, and nobody pays in.
        assert!((0..10).all(|_| matches!(again(), Ruling::Again(_))));
        assert_eq!(again(), Ruling::NoToken);
    }
}
