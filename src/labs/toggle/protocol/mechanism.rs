//! The toggle's logic, which combines the operator's decision, the feature's health and the load. It sends no messages
//! and has no clock.

use faultline_kit::Setup;
use faultline_kit::config::ParamValue;
use faultline_kit::path::DecidingLine;
use std::collections::VecDeque;

use faultline_sim::{Span, Time};

use super::feature::{Feature, PAGE_FEATURES};
use super::variants::Flaw;

/// Thresholds and timings shared by all toggles.
#[derive(Clone, Copy, Debug)]
pub struct ToggleSettings {
    /// Number of recent calls in the window. The failure rate is evaluated only when the window is full.
    pub window_size: u32,
    /// Failure rate, in percent, at or above which the health check disables a feature.
    pub failure_percent: u32,
    /// How long a disabled feature stays off before it is probed.
    pub off_duration: Span,
    /// Number of consecutive successful probes needed to enable a feature again.
    pub probes_needed: u32,
    pub flaw: Option<Flaw>,
}

impl ToggleSettings {
    /// Returns the minimum number of failures at which the health check disables a feature.
    pub fn failures_needed(&self) -> u32 {
        (self.window_size * self.failure_percent).div_ceil(100)
    }
}

/// One feature's toggle. It tracks three independent reasons to turn the feature off: the operator's decision, a
/// brownout, and the feature's health. The feature is on when none of these reasons applies.
#[derive(Clone, Debug)]
pub struct Toggle {
    /// Whether the operator wants the feature on. Only the operator changes this.
    pub enabled_by_operator: bool,
    /// Whether a brownout has turned the feature off to save threads.
    pub dimmed: bool,
    pub health: Health,
    /// Results of recent calls; true means that a call failed.
    recent_failures: VecDeque<bool>,
    generation: u32,
    pub line: DecidingLine,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    Healthy,
    /// Disabled because too many calls failed.
    Unhealthy {
        since: Time,
    },
    /// One request at a time probes whether the service has recovered.
    Probing {
        in_flight: u32,
        succeeded: u32,
    },
}

/// Ticket that an admitted call carries until its result is recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ticket {
    pub generation: u32,
    pub is_probe: bool,
}

/// Selects whether a request calls the feature's service or uses the fallback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FeatureSource {
    Primary(Ticket),
    Fallback(FallbackReason),
}

/// Reason for using the fallback without calling the service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FallbackReason {
    Operator,
    /// The health check has disabled the feature. Holds the time remaining until the next probe.
    Unhealthy(Span),
    /// Another request is already probing the service.
    ProbeInFlight,
    Dimmed,
}

/// The effect of recording a call's result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HealthDecision {
    Counted,
    /// The result says nothing about the service's health.
    Ignored,
    /// The result is ignored, because the call was admitted before the feature's health state last changed.
    Stale,
    /// The feature was disabled, because `failed` of the last `calls` calls failed.
    Disabled {
        failed: u32,
        calls: u32,
    },
    /// A probe succeeded. Holds the number of successful probes still needed.
    ProbeSucceeded(u32),
    /// Enough probes succeeded, so the feature is enabled again.
    Enabled,
    /// A probe failed, so the wait restarts.
    ProbeFailed,
}

impl Toggle {
    pub fn new() -> Toggle {
        Toggle {
            enabled_by_operator: true,
            dimmed: false,
            health: Health::Healthy,
            recent_failures: VecDeque::new(),
            generation: 1,
            line: DecidingLine::default(),
        }
    }

    pub fn is_on(&self) -> bool {
        self.enabled_by_operator && !self.dimmed && self.health == Health::Healthy
    }

    /// Decides how to serve the feature for one request. The operator's decision takes precedence.
    pub fn admit(&mut self, now: Time, settings: &ToggleSettings) -> FeatureSource {
        if !self.enabled_by_operator {
            return self.line.mark(FeatureSource::Fallback(FallbackReason::Operator));
        }
        if self.dimmed {
            return self.line.mark(FeatureSource::Fallback(FallbackReason::Dimmed));
        }

        if let Health::Unhealthy { since } = self.health {
            let until = since + settings.off_duration;
            if now <= until || settings.flaw == Some(Flaw::NoWayBack) {
                let left = until.since(now);
                return self.line.mark(FeatureSource::Fallback(FallbackReason::Unhealthy(left)));
            }
            self.set_health(Health::Probing { in_flight: 0, succeeded: 0 });
        }

        let mut ticket = Ticket { generation: self.generation, is_probe: false };
        if let Health::Probing { in_flight, .. } = &mut self.health {
            if *in_flight > 0 && settings.flaw != Some(Flaw::TrialsUnbounded) {
                return self.line.mark(FeatureSource::Fallback(FallbackReason::ProbeInFlight));
            }
            *in_flight += 1;
            ticket.is_probe = true;
        }

        self.line.mark(FeatureSource::Primary(ticket))
    }

    /// Records the result of a call. `failed` is `None` if the result says nothing about the service's health.
    pub fn record_result(
        &mut self,
        now: Time,
        ticket: Ticket,
        failed: Option<bool>,
        settings: &ToggleSettings,
    ) -> HealthDecision {
        if ticket.generation != self.generation {
            return self.line.mark(HealthDecision::Stale);
        }

        if let Health::Probing { in_flight, .. } = &mut self.health {
            *in_flight -= 1;
        }

        let Some(failed) = failed else { return self.line.mark(HealthDecision::Ignored) };
        match self.health {
            Health::Healthy => self.evaluate_window(now, failed, settings),
            Health::Unhealthy { .. } => self.line.mark(HealthDecision::Stale),
            Health::Probing { .. } if failed => {
                self.set_health(Health::Unhealthy { since: now });
                self.line.mark(HealthDecision::ProbeFailed)
            }
            Health::Probing { in_flight, succeeded } => {
                let succeeded = succeeded + 1;
                if succeeded < settings.probes_needed {
                    self.health = Health::Probing { in_flight, succeeded };
                    return HealthDecision::ProbeSucceeded(settings.probes_needed - succeeded);
                }
                self.set_health(Health::Healthy);
                self.line.mark(HealthDecision::Enabled)
            }
        }
    }

    fn evaluate_window(
        &mut self,
        now: Time,
        failed: bool,
        settings: &ToggleSettings,
    ) -> HealthDecision {
        self.recent_failures.push_back(failed);
        while self.recent_failures.len() > settings.window_size as usize {
            self.recent_failures.pop_front();
        }

        let calls = self.recent_failures.len() as u32;
        let failed = self.recent_failures.iter().filter(|failed| **failed).count() as u32;
        let one_is_enough = settings.flaw == Some(Flaw::OneFailure) && failed > 0;
        let enough =
            calls >= settings.window_size && failed * 100 >= settings.failure_percent * calls;
        if !enough && !one_is_enough {
            return self.line.mark(HealthDecision::Counted);
        }

        self.set_health(Health::Unhealthy { since: now });
        self.line.mark(HealthDecision::Disabled { failed, calls })
    }

    fn set_health(&mut self, health: Health) {
        self.health = health;
        self.recent_failures.clear();
        self.generation += 1;
    }

    /// Applies the operator's decision.
    pub fn set_enabled_by_operator(&mut self, wanted: bool, now: Time, settings: &ToggleSettings) {
        if settings.flaw != Some(Flaw::OneSwitch) {
            self.enabled_by_operator = wanted;
        } else if wanted {
            self.set_health(Health::Healthy);
        } else {
            self.set_health(Health::Unhealthy { since: now });
        }
    }
}

/// The order in which features are turned off when threads run short.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrownoutOrder {
    /// No feature is turned off; excess requests are rejected.
    Never,
    /// The least valuable feature is turned off first, regardless of its cost.
    ByValue,
    /// The feature that loses the least value per millisecond saved is turned off first.
    ByValuePerMs,
}

/// Script names of the `BrownoutOrder` variants, in declaration order.
pub const ORDER_NAMES: &[&str] = &["nothing", "worth", "worth-per-ms"];

impl ParamValue for BrownoutOrder {
    fn chosen(setup: &Setup, params: &[&str]) -> BrownoutOrder {
        [BrownoutOrder::Never, BrownoutOrder::ByValue, BrownoutOrder::ByValuePerMs]
            [setup.param(params[0]) as usize]
    }
}

impl BrownoutOrder {
    /// Returns the page's features in the order in which they are turned off.
    pub fn sorted_features(self) -> [Feature; 3] {
        let mut features = PAGE_FEATURES;
        match self {
            BrownoutOrder::Never => {}
            BrownoutOrder::ByValue => features.sort_by_key(|feature| feature.value_points().0),
            BrownoutOrder::ByValuePerMs => {
                features.sort_by_key(|feature| feature.value_lost_per_ms())
            }
        }
        features
    }
}

/// The *brownout* controller (Klein et al. 2014): turns features off under load, and restores them afterwards. Once per
/// period, the controller evaluates the load that it has sampled at the arrival of each request.
#[derive(Clone, Copy, Debug, Default)]
pub struct Dimmer {
    /// Number of features currently turned off to save threads.
    pub disabled_feature_count: usize,
    arrivals: u64,
    busy_threads_sum: u64,
    queue_length_sum: u64,
    threads: u32,
    has_refused_request: bool,
    /// Number of consecutive periods with enough spare threads to restore a feature.
    spare_periods: u32,
    pub line: DecidingLine,
}

/// The dimmer's decision at the end of a period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DimmerDecision {
    NoChange,
    /// Turn one more feature off.
    TurnOffOne,
    /// Restore one feature.
    RestoreOne,
}

/// Number of consecutive periods with spare threads after which a feature is restored.
const PERIODS_TO_RESTORE: u32 = 3;

impl Dimmer {
    /// Records the load seen by an arriving request.
    pub fn record_arrival(&mut self, busy: u32, threads: u32, waiting: u32, refused: bool) {
        self.arrivals += 1;
        self.busy_threads_sum += u64::from(busy);
        self.queue_length_sum += u64::from(waiting);
        self.threads = threads;
        self.has_refused_request |= refused;
    }

    /// Ends a period, and decides whether to turn a feature off or to restore a feature. `page_time` is the current
    /// thread time per page, and `restored_time` is the time that the next feature to be restored would add.
    pub fn end_period(&mut self, page_time: Span, restored_time: Option<Span>) -> DimmerDecision {
        let Dimmer {
            arrivals,
            busy_threads_sum: busy,
            queue_length_sum: waiting,
            threads,
            has_refused_request: refused,
            ..
        } = *self;

        let threads = u64::from(threads);
        *self = Dimmer {
            disabled_feature_count: self.disabled_feature_count,
            spare_periods: self.spare_periods,
            ..Dimmer::default()
        };

        let overloaded = refused || waiting * 2 > arrivals * threads;
        if overloaded {
            self.spare_periods = 0;
            let can_turn_off_more = self.disabled_feature_count < PAGE_FEATURES.len();
            self.disabled_feature_count += usize::from(can_turn_off_more);
            return if can_turn_off_more {
                self.line.mark(DimmerDecision::TurnOffOne)
            } else {
                DimmerDecision::NoChange
            };
        }

        let Some(restored_time) = restored_time else { return DimmerDecision::NoChange };
        // By Little's law, the number of busy threads grows in proportion to the time per page.
        let projected_busy = busy * (page_time + restored_time).us() / page_time.us().max(1);
        let has_spare_threads = projected_busy * 10 <= 9 * arrivals * threads;
        self.spare_periods = if has_spare_threads { self.spare_periods + 1 } else { 0 };
        if self.spare_periods < PERIODS_TO_RESTORE {
            return DimmerDecision::NoChange;
        }

        self.spare_periods = 0;
        self.disabled_feature_count -= 1;
        self.line.mark(DimmerDecision::RestoreOne)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SETTINGS: ToggleSettings = ToggleSettings {
        window_size: 10,
        failure_percent: 50,
        off_duration: Span::from_secs(2),
        probes_needed: 2,
        flaw: None,
    };

    fn expect_primary_ticket(source: FeatureSource) -> Ticket {
        match source {
            FeatureSource::Primary(ticket) => ticket,
            FeatureSource::Fallback(why) => panic!("{why:?}"),
        }
    }

    /// Returns a toggle that the health check disabled at time `at`.
    fn unhealthy_toggle(at: Time) -> Toggle {
        let mut toggle = Toggle::new();
        for n in 0..10 {
            let ticket = expect_primary_ticket(toggle.admit(at, &SETTINGS));
            let decision = toggle.record_result(at, ticket, Some(true), &SETTINGS);
            assert_eq!(
                decision == HealthDecision::Disabled { failed: 10, calls: 10 },
                n == 9,
                "{n}: {decision:?}"
            );
        }
        toggle
    }

    #[test]
    fn a_feature_is_on_only_if_enabled_healthy_and_not_dimmed() {
        let mut toggle = Toggle::new();
        assert!(toggle.is_on());
        toggle.set_enabled_by_operator(false, Time(1), &SETTINGS);
        assert_eq!(
            toggle.admit(Time(2), &SETTINGS),
            FeatureSource::Fallback(FallbackReason::Operator)
        );

        toggle.set_enabled_by_operator(true, Time(3), &SETTINGS);
        toggle.dimmed = true;
        assert_eq!(
            toggle.admit(Time(4), &SETTINGS),
            FeatureSource::Fallback(FallbackReason::Dimmed)
        );

        toggle.dimmed = false;
        assert!(toggle.is_on());
        assert!(!unhealthy_toggle(Time(5)).is_on());
    }

    #[test]
    fn feature_disabled_by_the_operator_stays_off_after_a_successful_probe() {
        let mut toggle = unhealthy_toggle(Time::ZERO);
        let later = Time(2_000_001);
        for _ in 0..SETTINGS.probes_needed {
            let ticket = expect_primary_ticket(toggle.admit(later, &SETTINGS));
            toggle.set_enabled_by_operator(false, later, &SETTINGS);
            toggle.record_result(later, ticket, Some(false), &SETTINGS);
            assert_eq!(
                toggle.admit(later, &SETTINGS),
                FeatureSource::Fallback(FallbackReason::Operator)
            );
            toggle.set_enabled_by_operator(true, later, &SETTINGS);
        }
        assert!(toggle.is_on());
    }

    #[test]
    fn probes_start_after_the_cooldown_and_never_overlap() {
        let mut toggle = unhealthy_toggle(Time::ZERO);
        let end = Time(2_000_000);
        assert_eq!(
            toggle.admit(end, &SETTINGS),
            FeatureSource::Fallback(FallbackReason::Unhealthy(Span::ZERO))
        );

        let first = expect_primary_ticket(toggle.admit(end + Span(1), &SETTINGS));
        assert!(first.is_probe);
        assert_eq!(
            toggle.admit(end + Span(2), &SETTINGS),
            FeatureSource::Fallback(FallbackReason::ProbeInFlight)
        );

        // An invalid request frees the probe slot and is not counted.
        let decision = toggle.record_result(end + Span(3), first, None, &SETTINGS);
        assert_eq!(decision, HealthDecision::Ignored);
        let second = expect_primary_ticket(toggle.admit(end + Span(4), &SETTINGS));
        let decision = toggle.record_result(end + Span(5), second, Some(false), &SETTINGS);
        assert_eq!(decision, HealthDecision::ProbeSucceeded(1));

        let third = expect_primary_ticket(toggle.admit(end + Span(6), &SETTINGS));
        assert_eq!(
            toggle.record_result(end + Span(7), third, Some(true), &SETTINGS),
            HealthDecision::ProbeFailed
        );
        assert_eq!(
            toggle.record_result(end + Span(8), first, Some(false), &SETTINGS),
            HealthDecision::Stale
        );
    }

    #[test]
    fn features_are_ordered_by_value_or_by_value_per_ms() {
        use Feature::{Delivery, Recommendations, Reviews};
        assert_eq!(
            BrownoutOrder::ByValuePerMs.sorted_features(),
            [Recommendations, Reviews, Delivery]
        );
        assert_eq!(BrownoutOrder::ByValue.sorted_features(), [Reviews, Delivery, Recommendations]);
    }

    #[test]
    fn dimmer_disables_features_under_load_and_restores_features_when_load_drops() {
        let page = Span::from_ms(50);
        let mut dimmer = Dimmer::default();
        dimmer.record_arrival(10, 10, 9, false);
        assert_eq!(dimmer.end_period(page, None), DimmerDecision::TurnOffOne);

        // Only half of the threads are busy, so there are enough threads to restore a feature that makes each page take
        // 50 % longer.
        for period in 0..3 {
            dimmer.record_arrival(5, 10, 0, false);
            let back = dimmer.end_period(page, Some(Span::from_ms(25)));
            assert_eq!(
                back,
                if period == 2 { DimmerDecision::RestoreOne } else { DimmerDecision::NoChange }
            );
        }

        dimmer.record_arrival(0, 10, 0, true);
        assert_eq!(
            dimmer.end_period(page, None),
            DimmerDecision::TurnOffOne,
            "a request was rejected"
        );

        for _ in 0..5 {
            // Restoring this feature would double the time per page and keep every thread busy, so the feature stays
            // off.
            dimmer.record_arrival(5, 10, 0, false);
            assert_eq!(dimmer.end_period(page, Some(page)), DimmerDecision::NoChange);
        }
    }
}
