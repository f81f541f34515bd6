//! Admission control: decides which requests are accepted, and which queued requests are served. It sends no messages
//! and has no clock.

use faultline_kit::path::DecidingLine;
use faultline_kit::seeded_bug;
use faultline_sim::{Span, Time};

use super::codel::Codel;
use super::config::{Config, SheddingPolicy};
use super::limit::AdaptiveLimit;
use super::variants::Flaw;

/// A service's admission state: CoDel and the adaptive limit.
#[derive(Clone, Copy, Debug)]
pub struct AdmissionControl {
    codel: Codel,
    pub limit: AdaptiveLimit,
    pub line: DecidingLine,
}

/// An incoming request, and the service's load when it arrives.
#[derive(Clone, Copy, Debug)]
pub struct Arrival {
    pub class: u8,
    /// Number of requests already in the service, running or queued.
    pub in_service: u32,
    /// Whether a thread is free.
    pub has_free_thread: bool,
}

/// The reason for rejecting an incoming request, with the limit that it would exceed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    Bound(u32),
    Class(u32),
    AdaptiveLimit(u32),
}

/// The decision about a request that is taken from the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DequeueDecision {
    Serve,
    /// Dropped, because it can no longer be served in time.
    DropExpired,
    /// Dropped by CoDel, because it waited too long in a standing queue.
    DropByCodel,
}

impl AdmissionControl {
    pub fn new(now: Time, config: &Config) -> AdmissionControl {
        AdmissionControl {
            codel: Codel::new(now),
            limit: new_adaptive_limit(config),
            line: DecidingLine::default(),
        }
    }

    /// Resets the adaptive limit if its settings have changed.
    pub fn reconfigure(&mut self, config: &Config) {
        let limit = new_adaptive_limit(config);
        if !self.limit.has_same_settings(&limit) {
            self.limit = limit;
        }
    }

    /// Returns the reason for rejecting an incoming request, or `None` if the request is accepted.
    pub fn check_admission(
        &mut self,
        now: Time,
        arrival: &Arrival,
        config: &Config,
    ) -> Option<Refusal> {
        let reason = self.check_limits(arrival, config);
        if reason.is_none() && arrival.has_free_thread {
            // CoDel must also see requests that skip the queue, as samples with zero delay.
            self.codel.should_drop(now, Span::ZERO, config.target, config.interval);
        }
        reason
    }

    fn check_limits(&mut self, arrival: &Arrival, config: &Config) -> Option<Refusal> {
        let in_service = arrival.in_service;
        if let Some(limit) = self.limit.current()
            && in_service >= limit
        {
            return self.line.mark(Some(Refusal::AdaptiveLimit(limit)));
        }

        seeded_bug!(config, Flaw::OneTooMany, in_service = in_service.saturating_sub(1));
        match config.policy {
            SheddingPolicy::None | SheddingPolicy::DropExpired => self.line.mark(None),
            SheddingPolicy::Priority => {
                let limit = config.admission_limit_for_class(arrival.class);
                self.line.mark((in_service >= limit).then_some(Refusal::Class(limit)))
            }
            SheddingPolicy::Bounded | SheddingPolicy::Codel | SheddingPolicy::Newest => {
                let limit = config.bound;
                self.line.mark((in_service >= limit).then_some(Refusal::Bound(limit)))
            }
        }
    }

    /// Decides whether to serve a dequeued request. `late` means that the request can no longer be served in time.
    pub fn decide_dequeue(
        &mut self,
        now: Time,
        arrived_at: Time,
        late: bool,
        config: &Config,
    ) -> DequeueDecision {
        if late && config.checks_deadlines() {
            return self.line.mark(DequeueDecision::DropExpired);
        }

        let codel = config.policy == SheddingPolicy::Codel;
        if codel
            && self.codel.should_drop(now, now.since(arrived_at), config.target, config.interval)
        {
            return self.line.mark(DequeueDecision::DropByCodel);
        }
        DequeueDecision::Serve
    }

    /// Feeds a finished request to the adaptive limit. `dropped` means that the request was rejected or ran out of
    /// time.
    pub fn record_completion(
        &mut self,
        now: Time,
        arrived_at: Time,
        in_service: u32,
        dropped: bool,
    ) {
        self.limit.record_sample(now.since(arrived_at), in_service, dropped);
    }
}

/// Returns whether to serve the newest request next, given `waiting` queued requests.
pub fn should_serve_newest_first(waiting: usize, config: &Config) -> bool {
    config.policy == SheddingPolicy::Newest && waiting > config.threads as usize
}

fn new_adaptive_limit(config: &Config) -> AdaptiveLimit {
    AdaptiveLimit::new(config.limit, config.slow_request_threshold(), config.threads, config.bound)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::LAB;
    use faultline_kit::Setup;

    /// Returns the default config (four threads, a bound of forty) with `params` applied.
    fn config_with(params: &[(&str, &str)]) -> Config {
        let mut setup = Setup::new(&LAB, 1);
        for (name, text) in params {
            let value = LAB.param(name).unwrap().read(text).unwrap();
            setup.set_param(name, value).unwrap();
        }
        Config::new(&setup)
    }

    fn time_at_ms(ms: u64) -> Time {
        Time(ms * 1_000)
    }

    /// Returns the lowest load at which `class` is rejected, and the reason for rejecting it.
    fn first_rejection(class: u8, config: &Config) -> Option<(u32, Refusal)> {
        let mut admission = AdmissionControl::new(time_at_ms(0), config);
        (0..1_000).find_map(|in_service| {
            let arrival = Arrival { class, in_service, has_free_thread: in_service < 4 };
            admission
                .check_admission(time_at_ms(1), &arrival, config)
                .map(|refusal| (in_service, refusal))
        })
    }

    #[test]
    fn rejection_threshold_rises_with_the_priority_class() {
        let config = config_with(&[("policy", "priority")]);
        let full = [1, 5, 9].map(|class| first_rejection(class, &config));
        assert_eq!(
            full,
            [8, 24, 40].map(|in_service| Some((in_service, Refusal::Class(in_service))))
        );
    }

    #[test]
    fn unbounded_queue_rejects_requests_only_with_an_adaptive_limit() {
        assert_eq!(first_rejection(1, &config_with(&[("policy", "none")])), None);
        let learnt = config_with(&[("policy", "none"), ("limit", "aimd")]);
        assert_eq!(first_rejection(1, &learnt), Some((20, Refusal::AdaptiveLimit(20))));
    }

    #[test]
    fn expired_requests_are_dropped_unless_shedding_is_disabled() {
        for policy in ["none", "bounded", "priority", "codel", "newest", "drop-expired"] {
            let config = config_with(&[("policy", policy)]);
            let decision = AdmissionControl::new(time_at_ms(0), &config).decide_dequeue(
                time_at_ms(2_000),
                time_at_ms(1_000),
                true,
                &config,
            );

            assert_eq!(
                decision == DequeueDecision::Serve,
                policy == "none",
                "{policy}: {decision:?}"
            );
        }
    }

    #[test]
    fn codel_drops_only_if_no_request_finds_a_free_thread() {
        let config = config_with(&[("policy", "codel")]);
        let dropped = |free_every: u64| {
            let mut admission = AdmissionControl::new(time_at_ms(0), &config);
            let free = Arrival { class: 9, in_service: 0, has_free_thread: true };
            assert_eq!(admission.check_admission(time_at_ms(200), &free, &config), None);

            let decisions = (1..100).map(|n| {
                let now = time_at_ms(200 + n * 10);
                if n.is_multiple_of(free_every) {
                    assert_eq!(admission.check_admission(now, &free, &config), None);
                }
                admission.decide_dequeue(now, time_at_ms(100 + n * 10), false, &config)
            });
            decisions.filter(|decision| *decision == DequeueDecision::DropByCodel).count()
        };

        // CoDel's interval is 100 ms, and every queued request has waited for 100 ms. If a request skips the queue
        // every 50 ms, each interval has a sample with zero delay, so nothing is dropped.
        assert_eq!(dropped(5), 0);
        assert!(dropped(1_000) > 70, "{}", dropped(1_000));
    }

    #[test]
    fn queue_switches_to_lifo_when_waiting_requests_outnumber_threads() {
        let config = config_with(&[("policy", "newest")]);
        assert_eq!(
            [4, 5].map(|waiting| should_serve_newest_first(waiting, &config)),
            [false, true]
        );
    }
}
