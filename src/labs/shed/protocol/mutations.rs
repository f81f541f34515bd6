//! The parts of seeded bugs that need more than a short expression.

use faultline_kit::fire;
use faultline_kit::path::{Key, PathCx};
use faultline_sim::Span;

use super::config::{LOWEST_IMPORTANT_CLASS, effective_priority};
use super::mechanism::Arrival;
use super::rules::reasons;
use super::shedder::{AdmissionDecision, Shedder};

/// Rejects one low-priority request in ten, whatever the load is. Returns whether it has rejected this one.
pub fn shed_at_random(shedder: &mut Shedder, arrival: Arrival, cx: PathCx<Shedder>) -> bool {
    let Arrival { class, in_service, .. } = arrival;
    if effective_priority(class) >= LOWEST_IMPORTANT_CLASS || cx.pick(10) != 0 {
        return false;
    }

    shedder.last_decision = Some(AdmissionDecision {
        class,
        in_service,
        was_shed: true,
        shed_by_load_threshold: false,
    });
    fire!(cx, ShedIdle, in_service, class);
    true
}

/// Reports an admission if it exceeds the bound, and returns whether it does.
pub fn report_one_too_many(in_service: u32, cx: PathCx<Shedder>) -> bool {
    let limit = cx.config().bound;
    let exceeds = cx.config().policy.is_bounded() && in_service >= limit;
    if exceeds {
        fire!(cx, OneTooMany, in_service, limit);
    }
    exceeds
}

/// Reports a rejection by the reversed limits of the classes.
pub fn report_high_first(in_service: u32, class: u8, cx: PathCx<Shedder>) {
    fire!(cx, HighFirst, in_service, class);
}

/// Reports that a request is served although its policy should have dropped it.
pub fn report_expired_request(key: Key, age: Span, cx: PathCx<Shedder>) {
    if cx.config().must_drop_late_requests() {
        fire!(cx, ServeExpired, key, age);
    }
}
