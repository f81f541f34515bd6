//! A balancer's autoscaler, which decides how many of the replicas get requests.

use std::collections::VecDeque;

use faultline_kit::fire;
use faultline_sim::{Ppm, Span, exactly};

use super::Context;
use super::language::settings::SettingValues;
use super::message::{Msg, Timer};
use super::rotation::Rotation;
use super::rules::reasons;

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
}

impl Scaler {
    /// Returns the autoscaler of a balancer, if it has one. A balancer that `is_starting` uses the fewest replicas.
    pub fn start(
        values: &SettingValues,
        rotation: &mut Rotation,
        is_starting: bool,
        cx: &mut Context<'_>,
    ) -> Option<Scaler> {
        if values.has_keyword("scale", "none") {
            resize(rotation, rotation.targets.len(), cx);
            return None;
        }

        let replicas_min = (values.count("min") as usize).min(rotation.targets.len());
        if is_starting {
            resize(rotation, replicas_min, cx);
        }

        let lag = values.span("lag").us().div_ceil(INTERVAL.us()) as usize;
        let needed = vec![size(rotation); lag + STABLE_MEASUREMENTS].into();
        rotation.take_busy_time(cx.now());
        cx.set_timer(Timer::Scale, exactly(INTERVAL));
        Some(Scaler { target: values.share("scale"), lag, replicas_min, needed })
    }

    /// Measures the load, and applies the measurements that are older than the lag.
    pub fn on_timer(&mut self, rotation: &mut Rotation, cx: &mut Context<'_>) {
        // The busy microseconds of one second are a share in parts per million.
        let for_load = rotation.take_busy_time(cx.now()).us().div_ceil(self.target.0.into());
        let before = size(rotation);
        let needed = (for_load as usize).max(1) + before - rotation.healthy_count();
        self.needed.pop_front();
        self.needed.push_back(needed.clamp(self.replicas_min, rotation.targets.len()));

        let due = self.needed.iter().rev().skip(self.lag).max();
        if let Some(&after) = due.filter(|count| **count != before) {
            fire!(cx, Scale, before, after);
            resize(rotation, after, cx);
        }
        cx.set_timer(Timer::Scale, exactly(INTERVAL));
    }
}

fn size(rotation: &Rotation) -> usize {
    rotation.targets.iter().filter(|it| !it.is_spare).count()
}

/// Starts the first `count` replicas, and holds the others back.
fn resize(rotation: &mut Rotation, count: usize, cx: &mut Context<'_>) {
    for (index, target) in rotation.targets.iter_mut().enumerate() {
        if target.is_spare && index < count {
            target.joined_at = Some(cx.now());
            cx.send(target.node, Msg::Start);
        }
        target.is_spare = index >= count;
    }
}
