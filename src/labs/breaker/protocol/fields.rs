//! Fields, panels and explanations for the gateway's breaker.

use faultline_kit::breaker::{Breaker, Decision, Probes, Settings, State, WindowKind};
use faultline_sim::panel::{BreakerState, Mark, Pool, Scale};
use faultline_sim::{Field, Panel, Value};

use super::guard::{BreakerGuard, BreakerImpl, ChangeReason};
use super::printed::StateKind;

impl StateKind {
    pub fn label(self) -> &'static str {
        self.to_panel_state().word()
    }

    fn to_panel_state(self) -> BreakerState {
        match self {
            StateKind::Closed => BreakerState::Closed,
            StateKind::Open => BreakerState::Open,
            StateKind::HalfOpen => BreakerState::HalfOpen,
        }
    }
}

pub fn breaker_fields(guard: &BreakerGuard) -> Vec<Field> {
    let Some(state) = guard.state_kind() else { return Vec::new() };
    let failed = match &guard.breaker {
        BreakerImpl::None => 0,
        BreakerImpl::Corrected(breaker) => breaker.window.last_rates().failed.into(),
        BreakerImpl::AsPrinted { breaker, .. } => breaker.failure_count.into(),
    };

    vec![
        Field::notable("breaker", Value::Word(state.label())),
        Field::new("failures counted", failed),
        Field::new("rejected", guard.rejected_calls),
    ]
}

/// Returns the panels for the breaker's state and its window.
pub fn panels(guard: &BreakerGuard, settings: &Settings) -> Vec<Panel> {
    let mut panels: Vec<Panel> = switch_panel(guard).into_iter().collect();
    match &guard.breaker {
        BreakerImpl::None => {}
        BreakerImpl::AsPrinted { breaker, .. } => {
            panels.push(consecutive_failures_gauge(
                "failure_count",
                breaker.failure_count,
                settings,
            ));
        }
        BreakerImpl::Corrected(breaker) if settings.window == WindowKind::InARow => {
            panels.push(consecutive_failures_gauge(
                "Failures in a row",
                breaker.window.consecutive_failures(),
                settings,
            ));
        }
        BreakerImpl::Corrected(breaker) => {
            let rates = breaker.window.last_rates();
            let share = |title, percent, at: u32| Panel::Gauge {
                title,
                scale: Scale::whole("%"),
                value: percent,
                max: 100,
                marks: vec![Mark { name: "opens", at: at.into() }],
            };

            let failed = settings.failure_percent;
            let slow = settings.slow_percent;
            panels.push(call_volume_gauge(rates.calls, settings));
            panels.push(share("Failure rate", rates.failed_percent(), failed));
            panels.push(share("Slow-call rate", rates.slow_percent(), slow));
        }
    }

    if let BreakerImpl::Corrected(Breaker { state: State::HalfOpen(probes), .. }) = &guard.breaker {
        panels.push(permits_panel(probes));
    }
    panels
}

/// Returns the breaker drawn as a switch, with recent call outcomes, or `None` if there is no breaker.
pub fn switch_panel(guard: &BreakerGuard) -> Option<Panel> {
    Some(Panel::Switch {
        title: "Circuit breaker",
        lever: guard.state_kind()?.to_panel_state(),
        since: guard.last_change.0,
        note: describe_change(guard.last_change.1),
        recent: guard.recent_outcomes.iter().copied().collect(),
    })
}

/// Returns a gauge that compares the time saved by rejecting calls with the time spent on failed or slow ones.
pub fn time_saved_gauge(guard: &BreakerGuard) -> Panel {
    Panel::Gauge {
        title: "Time saved by failing fast",
        scale: Scale { unit: "s", decimals: 1 },
        value: guard.time_saved.us() / 100_000,
        max: (guard.time_saved + guard.time_waited).us() / 100_000,
        marks: Vec::new(),
    }
}

fn consecutive_failures_gauge(title: &'static str, count: u32, settings: &Settings) -> Panel {
    let at = settings.size.into();
    let marks = vec![Mark { name: "opens", at }];
    Panel::Gauge { title, scale: Scale::whole("failures"), value: count.into(), max: at, marks }
}

/// Returns a gauge of the number of calls in the window. While the window holds fewer than the minimum number of calls,
/// the breaker stays closed whatever the failure rate is.
fn call_volume_gauge(calls: u32, settings: &Settings) -> Panel {
    let needed = settings.min_calls().into();
    Panel::Gauge {
        title: "Calls in the window",
        scale: Scale::whole("calls"),
        value: calls.into(),
        max: u64::from(calls).max(2 * needed),
        marks: vec![Mark { name: "minimum", at: needed }],
    }
}

/// Returns a panel of the half-open breaker's permits.
fn permits_panel(probes: &Probes) -> Panel {
    let taken = [("finished", probes.completed), ("in progress", probes.in_flight)];
    let pool = Pool {
        name: "Permits",
        places: probes.permits.into(),
        taken: taken.into_iter().map(|(what, count)| (what, count.into())).collect(),
        waiting: 0,
        demand: None,
    };
    Panel::Pools { title: "Calls permitted while half-open", pools: vec![pool] }
}

/// Returns a short clause that explains the breaker's last state change.
pub fn describe_change(reason: ChangeReason) -> String {
    match reason {
        ChangeReason::Start => "initial state".into(),
        ChangeReason::WaitOver => "the wait is over".into(),
        ChangeReason::AsPrinted(reason) => reason.into(),
        ChangeReason::Decided(decision) => match decision {
            Decision::TooManyFailed(rates) => {
                format!("{} of {} calls failed", rates.failed, rates.calls)
            }
            Decision::TooManySlow(rates) => {
                format!("{} of {} calls were slow", rates.slow, rates.calls)
            }
            Decision::ConsecutiveFailures(count) => format!("{count} calls in a row failed"),
            Decision::ProbesSucceeded => "the probes succeeded".into(),
            Decision::ProbesFailed => "the probes failed".into(),
            Decision::ProbesSlow => "the probes were slow".into(),
            Decision::Counted | Decision::Ignored | Decision::Stale => String::new(),
        },
    }
}
