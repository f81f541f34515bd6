//! The deliberate bugs in the breaker's state machine, applied on top of the kit's correct one.

use faultline_kit::breaker::{Admission, Breaker, CallOutcome, Decision, Settings, State, Ticket};
use faultline_sim::Time;

use super::variants::Flaw;

/// Returns the admission decision of a breaker that has `flaw`. `correct` is the decision that a correct breaker makes
/// for the same call.
pub fn mutate_admission(
    flaw: Option<Flaw>,
    breaker: &mut Breaker,
    correct: Admission,
) -> Admission {
    match (flaw, &mut breaker.state, correct) {
        (Some(Flaw::ProbesUnbounded), State::HalfOpen(probes), Admission::NoPermit) => {
            probes.in_flight += 1;
            Admission::Admitted(Ticket { generation: breaker.generation })
        }
        _ => correct,
    }
}

/// Returns the decision that a breaker with this flaw makes about a call's result, given the decision of a correct
/// breaker.
pub fn mutate_decision(
    flaw: Option<Flaw>,
    breaker: &mut Breaker,
    (result, correct): (CallOutcome, Decision),
    now: Time,
    settings: &Settings,
) -> Decision {
    match (flaw, &mut breaker.state, correct, result) {
        (Some(Flaw::PermitLeaks), State::HalfOpen(probes), Decision::Ignored, _) => {
            probes.free -= 1
        }
        (
            Some(Flaw::StaleCounts),
            State::Open { .. } | State::HalfOpen(_),
            Decision::Stale,
            CallOutcome::Success,
        ) => {
            breaker.close(settings);
            return Decision::ProbesSucceeded;
        }
        (
            Some(Flaw::LateFailureRestarts),
            State::Open { since, .. },
            Decision::Stale,
            CallOutcome::Failure,
        ) => *since = now,
        _ => {}
    }
    correct
}
