//! What the gateway shows of its breaker.

use faultline_sim::panel::{Lever, Mark, Pool, Scale};
use faultline_sim::{Field, Panel, Value};

use super::guard::{Gate, Guard, Why};
use super::mechanism::{Breaker, Kind, Probes, Ruling, Settings, State};
use super::printed::Word;
use super::window::Rates;

impl Word {
    pub fn text(self) -> &'static str {
        self.lever().word()
    }

    fn lever(self) -> Lever {
        match self {
            Word::Closed => Lever::Closed,
            Word::Open => Lever::Open,
            Word::HalfOpen => Lever::HalfOpen,
        }
    }
}

pub fn fields(guard: &Guard) -> Vec<Field> {
    let Some(word) = guard.word() else { return Vec::new() };
    let failed = match &guard.gate {
        Gate::None => 0,
        Gate::Corrected(breaker) => breaker.window.last_rates().failed.into(),
        Gate::Printed { breaker, .. } => breaker.failure_count.into(),
    };
    vec![
        Field::notable("breaker", Value::Word(word.text())),
        Field::new("failures counted", failed),
        Field::new("rejected", guard.refused),
    ]
}

/// The breaker and what it looks at.
pub fn panels(guard: &Guard, settings: &Settings) -> Vec<Panel> {
    let mut panels: Vec<Panel> = switch(guard).into_iter().collect();
    match &guard.gate {
        Gate::None => {}
        Gate::Printed { breaker, .. } => {
            panels.push(in_a_row("failure_count", breaker.failure_count, settings));
        }
        Gate::Corrected(breaker) if settings.window == Kind::InARow => {
            panels.push(in_a_row("Failures in a row", breaker.window.in_a_row(), settings));
        }
        Gate::Corrected(breaker) => {
            let rates = breaker.window.last_rates();
            let share = |title, percent, at: u32| Panel::Gauge {
                title,
                scale: Scale::whole("%"),
                value: percent,
                max: 100,
                marks: vec![Mark { name: "opens", at: at.into() }],
            };
            let (failed, slow) = (settings.failure_percent, settings.slow_percent);
            panels.push(volume(rates.calls, settings));
            panels.push(share("Failure rate", rates.failed_percent(), failed));
            panels.push(share("Slow-call rate", rates.slow_percent(), slow));
        }
    }
    if let Gate::Corrected(Breaker { state: State::HalfOpen(probes), .. }) = &guard.gate {
        panels.push(permits(probes));
    }
    panels
}

/// The breaker as a switch, with what became of the newest calls; nothing if there is none.
pub fn switch(guard: &Guard) -> Option<Panel> {
    Some(Panel::Switch {
        title: "Circuit breaker",
        lever: guard.word()?.lever(),
        since: guard.turned.0,
        note: why(guard.turned.1),
        recent: guard.recent.iter().copied().collect(),
    })
}

/// How long calls that went badly were waited for, and how long those would have been that were not made.
pub fn waiting(guard: &Guard) -> Panel {
    Panel::Gauge {
        title: "Time saved by failing fast",
        scale: Scale { unit: "s", decimals: 1 },
        value: guard.saved.us() / 100_000,
        max: (guard.saved + guard.waited).us() / 100_000,
        marks: Vec::new(),
    }
}

fn in_a_row(title: &'static str, count: u32, settings: &Settings) -> Panel {
    let at = settings.size.into();
    let marks = vec![Mark { name: "opens", at }];
    Panel::Gauge { title, scale: Scale::whole("failures"), value: count.into(), max: at, marks }
}

/// How many calls there are to be judged by: with fewer than the minimum, no share of failures opens it.
fn volume(calls: u32, settings: &Settings) -> Panel {
    let needed = settings.least_calls().into();
    Panel::Gauge {
        title: "Calls in the window",
        scale: Scale::whole("calls"),
        value: calls.into(),
        max: u64::from(calls).max(2 * needed),
        marks: vec![Mark { name: "minimum", at: needed }],
    }
}

/// Half open, a few may try.
fn permits(probes: &Probes) -> Panel {
    let taken = [("finished", probes.judged), ("in progress", probes.in_flight)];
    let pool = Pool {
        name: "Permits",
        places: probes.all.into(),
        taken: taken.into_iter().map(|(what, count)| (what, count.into())).collect(),
        waiting: 0,
        demand: None,
    };
    Panel::Pools { title: "Calls permitted while half-open", pools: vec![pool] }
}

/// `6 of 10 calls failed (60 %), and the threshold is 50 %`.
pub fn share_failed(rates: &Rates, settings: &Settings) -> String {
    let Rates { calls, failed, .. } = rates;
    let (percent, threshold) = (rates.failed_percent(), settings.failure_percent);
    format!("{failed} of {calls} calls failed ({percent} %), and the threshold is {threshold} %")
}

/// The same of slow calls.
pub fn share_slow(rates: &Rates, settings: &Settings) -> String {
    let Rates { calls, slow, .. } = rates;
    let (percent, threshold) = (rates.slow_percent(), settings.slow_percent);
    format!("{slow} of {calls} calls were slow ({percent} %), and the threshold is {threshold} %")
}

/// Why a call that the breaker has counted changes nothing: `3 of 12 calls in the last 5 s failed (25 %), and 50 %
/// would open it`. Of a `slow` one, the share of slow calls is told.
pub fn why_unchanged(breaker: &Breaker, settings: &Settings, slow: bool) -> String {
    if let State::HalfOpen(Probes { judged, needed, .. }) = breaker.state {
        return format!("{judged} of the {needed} probes that decide are back");
    }
    let (rates, least) = (breaker.window.last_rates(), settings.least_calls());
    let calls = rates.calls;
    let window = match settings.window {
        Kind::InARow => {
            let (count, size) = (breaker.window.in_a_row(), settings.size);
            return format!("it has counted {count} failures in a row, and {size} would open it");
        }
        Kind::Count | Kind::Time if calls < least => {
            return format!("there are {calls} calls in its window, and it needs {least} to judge");
        }
        Kind::Count => format!("the last {calls} calls"),
        Kind::Time => format!("{calls} calls in the last {} s", settings.size),
    };
    let (count, how, percent, threshold) = match slow {
        true => (rates.slow, "were slow", rates.slow_percent(), settings.slow_percent),
        false => (rates.failed, "failed", rates.failed_percent(), settings.failure_percent),
    };
    format!("{count} of {window} {how} ({percent} %), and {threshold} % would open it")
}

/// Why the breaker is in its state, in a clause.
pub fn why(why: Why) -> String {
    match why {
        Why::Start => "initial state".into(),
        Why::WaitOver => "the wait is over".into(),
        Why::Printed(why) => why.into(),
        Why::Ruled(ruling) => match ruling {
            Ruling::TooManyFailed(rates) => {
                format!("{} of {} calls failed", rates.failed, rates.calls)
            }
            Ruling::TooManySlow(rates) => {
                format!("{} of {} calls were slow", rates.slow, rates.calls)
            }
            Ruling::InARow(count) => format!("{count} calls in a row failed"),
            Ruling::ProbesSucceeded => "the probes succeeded".into(),
            Ruling::ProbesFailed => "the probes failed".into(),
            Ruling::Counted | Ruling::Ignored | Ruling::Stale => String::new(),
        },
    }
}
