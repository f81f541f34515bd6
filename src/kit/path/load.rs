//! Load generation: when requests arrive, and how long the work on them takes.

use crate::Setup;
use crate::config::ParamValue;
use std::collections::VecDeque;

use faultline_sim::{Span, Time};

/// The arrival pattern of requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrivals {
    /// No automatic load: only the `request` and `batch` commands send requests.
    ByHand,
    /// At equal intervals.
    Constant,
    /// Independent arrivals, with exponentially distributed intervals.
    Poisson,
    /// All requests of each second arrive in its first 100 ms.
    Burst,
    /// The rate rises linearly from zero to its full value over one minute.
    Ramp,
    /// A single batch of `rate` requests, one second after the start.
    Batch,
    /// A fixed number of users, each of whom waits for the answer and thinks before sending the next request. This is
    /// the only pattern in which a slow system gets less load.
    Closed,
}

/// The script keyword of each [`Arrivals`] variant, in order.
pub const ARRIVALS: &[&str] =
    &["by-hand", "constant", "poisson", "burst", "ramp", "batch", "closed"];

/// The duration of the ramp.
const RAMP_DURATION: Span = Span::from_secs(60);

/// The delay between a client's start and its batch.
const BATCH_DELAY: Span = Span::from_secs(1);

const SECOND: Span = Span::from_secs(1);

impl Arrivals {
    /// Returns the arrival pattern at this index of [`ARRIVALS`]. Panics if the index is out of range.
    pub fn of(value: u64) -> Arrivals {
        match value {
            0 => Arrivals::ByHand,
            1 => Arrivals::Constant,
            2 => Arrivals::Poisson,
            3 => Arrivals::Burst,
            4 => Arrivals::Ramp,
            5 => Arrivals::Batch,
            6 => Arrivals::Closed,
            _ => panic!("there are seven kinds of arrivals"),
        }
    }
}

impl ParamValue for Arrivals {
    fn chosen(setup: &Setup, params: &[&str]) -> Arrivals {
        Arrivals::of(setup.param(params[0]))
    }
}

impl ParamValue for Work {
    fn chosen(setup: &Setup, params: &[&str]) -> Work {
        Work::of(setup.param(params[0]))
    }
}

/// The load that one client generates.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// The arrival pattern.
    pub arrivals: Arrivals,
    /// Requests per second. For a batch, this is the number of requests in the batch. For closed-loop arrivals, it is
    /// the number of users.
    pub rate: u64,
    /// For closed-loop arrivals, the average time that a user waits between an answer and the next request.
    pub think: Span,
}

/// Returns the delay before the load generator's first request, or `None` for manual and closed arrivals, which do not
/// use the generator. `unit` returns a uniform random number in (0, 1).
pub(crate) fn first_arrival_delay(plan: Plan, unit: &mut dyn FnMut() -> f64) -> Option<Span> {
    match plan.arrivals {
        Arrivals::ByHand | Arrivals::Closed => None,
        Arrivals::Constant => Some(interval_at_rate(plan.rate)),
        Arrivals::Poisson => Some(exponential(interval_at_rate(plan.rate), unit())),
        Arrivals::Burst => Some(SECOND),
        Arrivals::Ramp => Some(Span::from_ms(100)),
        Arrivals::Batch => Some(BATCH_DELAY),
    }
}

/// Returns the delay before the generator's next request, if there is one. `now` is the time since the client started.
pub(crate) fn next_arrival_delay(
    plan: Plan,
    now: Span,
    unit: &mut dyn FnMut() -> f64,
) -> Option<Span> {
    match plan.arrivals {
        Arrivals::ByHand | Arrivals::Batch | Arrivals::Closed => None,
        Arrivals::Constant => Some(interval_at_rate(plan.rate)),
        Arrivals::Poisson => Some(exponential(interval_at_rate(plan.rate), unit())),
        Arrivals::Burst => {
            // The requests of a burst are spread evenly over the first tenth of the second.
            let into = now.us() % SECOND.us();
            let tenth = SECOND.us() / 10;
            let sent = (into * plan.rate).div_ceil(tenth) + 1;
            let next = if sent < plan.rate { sent * tenth / plan.rate } else { SECOND.us() };
            Some(Span(next - into))
        }
        Arrivals::Ramp => {
            let share = now.us().clamp(100_000, RAMP_DURATION.us());
            let rate = (plan.rate * share / RAMP_DURATION.us()).max(1);
            Some(interval_at_rate(rate))
        }
    }
}

fn interval_at_rate(rate: u64) -> Span {
    Span((1_000_000 / rate.max(1)).max(1))
}

/// Converts a uniform draw from (0, 1) to an exponential draw with this mean.
pub fn exponential(mean: Span, unit: f64) -> Span {
    Span((-libm::log(unit) * mean.us() as f64) as u64)
}

/// The distribution of the time that the work on a request takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// Always the mean.
    Constant,
    /// Exponential, as in the standard queueing models.
    Exponential,
    /// Log-normal with sigma 1: most requests are quick, and a few take many times the mean.
    LogNormal,
}

/// The script keyword of each [`Work`] variant, in order.
pub const WORK: &[&str] = &["constant", "exponential", "lognormal"];

impl Work {
    /// Returns the distribution at this index of [`WORK`]. Panics if the index is out of range.
    pub fn of(value: u64) -> Work {
        match value {
            0 => Work::Constant,
            1 => Work::Exponential,
            2 => Work::LogNormal,
            _ => panic!("there are three kinds of work"),
        }
    }

    /// Samples one work duration with this mean. `unit` returns a uniform random number in (0, 1), and is called up to
    /// twice.
    pub fn draw(self, mean: Span, unit: &mut dyn FnMut() -> f64) -> Span {
        match self {
            Work::Constant => mean,
            Work::Exponential => exponential(mean, unit()),
            Work::LogNormal => {
                let u = unit();
                let v = unit();
                let normal = (-2.0 * libm::log(u)).sqrt() * libm::cos(std::f64::consts::TAU * v);
                // The mean of a log-normal is its median times exp(σ²/2).
                Span((mean.us() as f64 * libm::exp(normal - 0.5)) as u64)
            }
        }
    }
}

/// A sorted list of deadlines that share one timer. Each deadline has an id.
#[derive(Clone, Debug, Default)]
pub struct DeadlineQueue {
    deadlines: VecDeque<(Time, u64)>,
    /// The deadline that the timer is currently set to.
    pub armed: Option<Time>,
}

impl DeadlineQueue {
    /// Adds a deadline with this id.
    pub fn add(&mut self, due: Time, id: u64) {
        let index = self.deadlines.partition_point(|other| *other < (due, id));
        self.deadlines.insert(index, (due, id));
    }

    /// Removes a deadline, if it is present.
    pub fn remove(&mut self, due: Time, id: u64) {
        if let Ok(index) = self.deadlines.binary_search(&(due, id)) {
            self.deadlines.remove(index);
        }
    }

    /// Returns the earliest deadline, if any.
    pub fn earliest(&self) -> Option<Time> {
        self.deadlines.front().map(|(due, _)| *due)
    }

    /// Removes the earliest deadline and returns its id, if that deadline is due at `now`. With `force`, the deadline
    /// is removed even if it is not due yet. Callers set `force` when the timer is fired manually.
    pub fn take(&mut self, now: Time, force: bool) -> Option<u64> {
        let (due, id) = *self.deadlines.front()?;
        if due > now && !force {
            return None;
        }
        self.deadlines.pop_front();
        Some(id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the multiples of the golden ratio modulo 1, which cover the unit interval very evenly.
    fn golden_ratio_sequence() -> impl FnMut() -> f64 {
        let mut value = 0.5;
        move || {
            value = (value + 0.618_033_988_75) % 1.0;
            value
        }
    }

    fn count_arrivals(plan: Plan, from: u64, to: u64) -> usize {
        let mut unit = golden_ratio_sequence();
        let mut now = first_arrival_delay(plan, &mut unit).unwrap();
        let mut count = 0;
        while now < Span::from_secs(to) {
            count += usize::from(now >= Span::from_secs(from));
            now += next_arrival_delay(plan, now, &mut unit).unwrap();
        }
        count
    }

    #[test]
    fn open_loop_generators_produce_the_configured_request_rate() {
        for arrivals in [Arrivals::Constant, Arrivals::Poisson, Arrivals::Burst] {
            let plan = Plan { arrivals, rate: 200, think: Span::ZERO };
            let made = count_arrivals(plan, 1, 11);
            assert!((1_950..=2_050).contains(&made), "{arrivals:?}: {made}");
        }

        for rate in [1, 3, 60, 67, 4_999] {
            let burst = Plan { arrivals: Arrivals::Burst, rate, think: Span::ZERO };
            assert_eq!(
                count_arrivals(burst, 1, 2) as u64,
                rate,
                "a burst has exactly `rate` requests"
            );
        }

        let ramp = Plan { arrivals: Arrivals::Ramp, rate: 200, think: Span::ZERO };
        assert!((1_900..=2_100).contains(&count_arrivals(ramp, 60, 70)));
        assert!(
            (450..=550).contains(&count_arrivals(ramp, 10, 20)),
            "{}",
            count_arrivals(ramp, 10, 20)
        );
    }

    #[test]
    fn sampled_service_times_have_the_expected_mean_and_median() {
        let mean = Span::from_ms(10);
        for work in [Work::Constant, Work::Exponential, Work::LogNormal] {
            let mut place = 0;
            let mut unit = || {
                place += 1;
                let purpose = faultline_sim::rng::Purpose::Outside(3);
                faultline_sim::rng::Rng::new(1, purpose, place).unit()
            };

            let mut all: Vec<u64> = (0..20_000).map(|_| work.draw(mean, &mut unit).us()).collect();
            all.sort_unstable();
            let average = all.iter().sum::<u64>() / 20_000;
            assert!((9_700..10_300).contains(&average), "{work:?}: {average}");

            let median = match work {
                Work::Constant => 10_000,
                // The median of the exponential distribution is the mean times ln 2. The median of this log-normal
                // distribution is the mean times exp(−1/2).
                Work::Exponential => 6_931,
                Work::LogNormal => 6_065,
            };
            assert!(all[10_000].abs_diff(median) < 200, "{work:?}: {}", all[10_000]);
        }
    }
}
