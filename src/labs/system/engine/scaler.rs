//! A balancer's autoscaler, which decides how many of the replicas get requests.

use std::collections::VecDeque;

use faultline_kit::fire;
use faultline_sim::{Ppm, Span, exactly};

use super::Context;
use super::message::Timer;
use super::route::Route;
use crate::language::settings::SettingValues;
use crate::rules::reasons;

/// The time between two measurements of the load.
const INTERVAL: Span = Span::from_secs(1);

/// A replica is removed only if this many measurements in a row have not needed it.
const STABLE_MEASUREMENTS: usize = 10;

/// Keeps the share of busy threads near a target, after a lag.
#[derive(Clone, Debug)]
pub struct Scaler {
    target: Ppm,
    /// The lag, as a number of measurements.
    lag: usize,
    replicas_min: usize,
    /// The number of replicas that each recent measurement needed, oldest first.
    needed: VecDeque<usize>,
    /// The route's total waiting time at the last measurement.
    waited: Span,
}

impl Scaler {
    /// Returns the autoscaler of a balancer, if it has one. A balancer that `is_starting` uses the fewest replicas.
    pub fn start(
        values: &SettingValues,
        route: &mut Route,
        is_starting: bool,
        cx: &mut Context<'_>,
    ) -> Option<Scaler> {
        if values.has_keyword("scale", "none") {
            route.activate(route.targets.len(), cx.now());
            return None;
        }
        let replicas_min = (values.count("min") as usize).min(route.targets.len());
        if is_starting {
            route.active_count = replicas_min;
        }
        let lag = values.span("lag").us().div_ceil(INTERVAL.us()) as usize;
        let needed = vec![route.active_count; lag + STABLE_MEASUREMENTS].into();
        cx.set_timer(Timer::Scale, exactly(INTERVAL));
        Some(Scaler {
            target: values.share("scale"),
            lag,
            replicas_min,
            needed,
            waited: route.waited,
        })
    }

    /// Measures the load, and applies the measurements that are older than the lag.
    pub fn on_timer(&mut self, route: &mut Route, cx: &mut Context<'_>) {
        // By Little's law, the waiting time per second is the mean number of calls in flight.
        let in_flight_ppm =
            route.waited.us() - std::mem::replace(&mut self.waited, route.waited).us();
        let for_load = in_flight_ppm.div_ceil(route.callee_threads * u64::from(self.target.0));
        let unhealthy = route.targets[..route.active_count].iter().filter(|it| !it.is_healthy);
        let needed = for_load as usize + unhealthy.count();
        self.needed.pop_front();
        self.needed.push_back(needed.clamp(self.replicas_min, route.targets.len()));
        let due = self.needed.iter().rev().skip(self.lag).max();
        if let Some(&count) = due.filter(|count| **count != route.active_count) {
            fire!(cx, Scale, before = route.active_count, after = count);
            route.activate(count, cx.now());
        }
        cx.set_timer(Timer::Scale, exactly(INTERVAL));
    }
}
