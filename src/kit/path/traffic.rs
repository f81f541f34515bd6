//! Per-second statistics of a thread pool, for demonstrating Little's law.
//!
//! The average number of requests inside equals the arrival rate times the average time inside: L = λ W (Little 1961).
//! All three are measured independently, so that learners can verify the law.

use faultline_sim::panel::Demand;
use faultline_sim::{Span, Time};

/// A pool's statistics for the latest complete seconds and the current one.
#[derive(Clone, Copy, Debug, Default)]
pub struct PoolTraffic {
    buckets: [SecondBucket; LONG_WINDOW_SECS + 1],
    /// The time up to which the occupancy has been counted.
    counted_until: Time,
}

/// The location of an admitted request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestLocation {
    Queue,
    Threads,
}

/// The measured quantities of Little's law, for either a pool's queue or its threads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LittlesLawSample {
    /// The arrival rate (λ), and the average time (W) that the departed requests spent inside. The field is `None`
    /// until at least one request has departed.
    pub demand: Option<Demand>,
    /// L: the average number of requests inside, in tenths.
    pub occupancy_tenths: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct SecondBucket {
    second_index: u64,
    /// Number of arrivals, including rejected requests.
    arrivals: u64,
    /// The statistics of the queue and of the threads, indexed by `RequestLocation`.
    transits: [TransitStats; 2],
}

#[derive(Clone, Copy, Debug, Default)]
struct TransitStats {
    entered: u64,
    /// Number of requests that left. `total_stay` is the sum of the times that they spent inside.
    departed: u64,
    total_stay: Span,
    /// The total time that all requests spent inside during this second.
    time_inside: Span,
}

/// The number of seconds over which the demand for threads is estimated. Little's law uses the longer
/// `LONG_WINDOW_SECS`, because it holds only on average.
const SHORT_WINDOW_SECS: usize = 3;
const LONG_WINDOW_SECS: usize = 10;

const SECOND_US: u64 = 1_000_000;

impl PoolTraffic {
    /// Counts a request for a thread, whether or not it is admitted.
    pub fn record_arrival(&mut self, now: Time) {
        self.bucket_mut(now).arrivals += 1;
    }

    /// Accounts for the time up to `now`, during which `waiting` requests were queued and `busy` were on threads.
    pub(crate) fn accumulate_occupancy(&mut self, now: Time, waiting: u32, busy: u32) {
        // Skip any time before the longest window.
        let oldest = Time((now.0 / SECOND_US).saturating_sub(LONG_WINDOW_SECS as u64) * SECOND_US);
        let mut from = self.counted_until.max(oldest);
        while from < now {
            let end = Time((from.0 / SECOND_US + 1) * SECOND_US).min(now);
            let span = end.since(from).us();
            let second = self.bucket_mut(from);
            for (passing, inside) in second.transits.iter_mut().zip([waiting, busy]) {
                passing.time_inside += Span(span * u64::from(inside));
            }
            from = end;
        }

        self.counted_until = self.counted_until.max(now);
    }

    pub(crate) fn record_entry(&mut self, location: RequestLocation, now: Time) {
        self.bucket_mut(now).transits[location as usize].entered += 1;
    }

    /// Counts the departure of a request that entered `location` at `since`.
    pub(crate) fn record_departure(&mut self, location: RequestLocation, since: Time, now: Time) {
        let passing = &mut self.bucket_mut(now).transits[location as usize];
        passing.departed += 1;
        passing.total_stay += now.since(since);
    }

    fn bucket_mut(&mut self, now: Time) -> &mut SecondBucket {
        let number = now.0 / SECOND_US;
        let second = &mut self.buckets[(number % self.buckets.len() as u64) as usize];
        if second.second_index != number {
            *second = SecondBucket { second_index: number, ..SecondBucket::default() };
        }
        second
    }

    /// Returns the buckets of the latest complete seconds since the server started, and the number of those seconds,
    /// which is at most `most`.
    fn recent_buckets(
        &self,
        started_at: Time,
        now: Time,
        most: usize,
    ) -> (impl Iterator<Item = &SecondBucket>, u64) {
        let first = started_at.0 / SECOND_US;
        let this = now.0 / SECOND_US;
        let whole = (this - first.min(this)).min(most as u64);
        let recent =
            move |it: &&SecondBucket| it.second_index < this && it.second_index + whole >= this;
        (self.buckets.iter().filter(recent), whole)
    }

    /// Estimates the demand for threads from the arrival rate and the average holding time. If no request has released
    /// its thread yet, the holding time is measured from `oldest`, the time at which the oldest request got its thread.
    pub(crate) fn thread_demand(
        &self,
        started_at: Time,
        now: Time,
        oldest: Option<Time>,
    ) -> Option<Demand> {
        let (recent, whole) = self.recent_buckets(started_at, now, SHORT_WINDOW_SECS);
        let mut arrivals = 0;
        let mut passing = TransitStats::default();
        for second in recent {
            arrivals += second.arrivals;
            passing.add(&second.transits[RequestLocation::Threads as usize]);
        }
        let held = passing.mean_stay().or(oldest.map(|taken| round_to_ms(now.since(taken))))?;
        Some(Demand { in_ten_seconds: div_rounded(arrivals * 10, whole)?, held })
    }

    /// Returns the recent measurements for the queue or the threads, or `None` during the first second.
    pub(crate) fn littles_law_sample(
        &self,
        location: RequestLocation,
        started_at: Time,
        now: Time,
    ) -> Option<LittlesLawSample> {
        let (recent, whole) = self.recent_buckets(started_at, now, LONG_WINDOW_SECS);
        let mut sum = TransitStats::default();
        for second in recent {
            sum.add(&second.transits[location as usize]);
        }
        let occupancy_tenths = div_rounded(sum.time_inside.us() * 10, whole * SECOND_US)?;
        let in_ten_seconds = div_rounded(sum.entered * 10, whole)?;
        let demand = sum.mean_stay().map(|held| Demand { in_ten_seconds, held });
        Some(LittlesLawSample { demand, occupancy_tenths })
    }
}

impl TransitStats {
    fn add(&mut self, other: &TransitStats) {
        self.entered += other.entered;
        self.departed += other.departed;
        self.total_stay += other.total_stay;
        self.time_inside += other.time_inside;
    }

    /// Returns the average stay of the requests that have left.
    fn mean_stay(&self) -> Option<Span> {
        div_rounded(self.total_stay.us(), self.departed).map(|us| round_to_ms(Span(us)))
    }
}

/// Rounds durations above 10 ms to whole milliseconds, since the fraction is noise.
fn round_to_ms(span: Span) -> Span {
    Span(if span.us() > 10_000 { (span.us() + 500) / 1_000 * 1_000 } else { span.us() })
}

/// Divides and rounds to the nearest integer. Returns `None` if `by` is zero.
fn div_rounded(amount: u64, by: u64) -> Option<u64> {
    (amount + by / 2).checked_div(by)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Simulates `secs` seconds of `rate` requests per second, each of which holds a thread for `held`.
    fn simulate_steady_load(rate: u64, held: Span, secs: u64) -> PoolTraffic {
        let mut traffic = PoolTraffic::default();
        let mut busy = 0;
        for tick in 0..secs * 1_000 {
            let now = Time(tick * 1_000);
            if tick % (1_000 / rate) == 0 {
                traffic.accumulate_occupancy(now, 0, busy);
                traffic.record_arrival(now);
                traffic.record_entry(RequestLocation::Threads, now);
                busy += 1;
                if now.0 >= held.us() {
                    traffic.record_departure(
                        RequestLocation::Threads,
                        Time(now.0 - held.us()),
                        now,
                    );
                    busy -= 1;
                }
            }
        }

        traffic.accumulate_occupancy(Time(secs * SECOND_US), 0, busy);
        traffic
    }

    #[test]
    fn thread_demand_is_the_arrival_rate_times_the_holding_time() {
        let demand = |traffic: PoolTraffic, oldest| {
            traffic.thread_demand(Time::ZERO, Time(5_000_000), oldest)
        };
        let quick = demand(simulate_steady_load(10, Span::from_ms(250), 5), None).unwrap();
        assert_eq!((quick.in_ten_seconds, quick.tenths()), (100, 25));

        // No request has finished yet, and the oldest has held its thread for four seconds.
        let slow =
            demand(simulate_steady_load(5, Span::from_secs(10), 5), Some(Time(1_000_000))).unwrap();
        assert_eq!((slow.in_ten_seconds, slow.tenths()), (50, 200));
        assert_eq!(demand(simulate_steady_load(5, Span::from_secs(10), 5), None), None);
    }

    #[test]
    fn occupancy_is_measured_independently_of_arrival_rate_and_residence_time() {
        let little = |traffic: PoolTraffic, secs| {
            traffic
                .littles_law_sample(RequestLocation::Threads, Time::ZERO, Time(secs * SECOND_US))
                .unwrap()
        };

        // In the steady state, 10 per second × 2 s = 20.
        let steady_state = little(simulate_steady_load(10, Span::from_secs(2), 20), 20);
        assert_eq!(steady_state.demand.unwrap().tenths(), 200);
        assert!(steady_state.occupancy_tenths.abs_diff(200) <= 1, "{steady_state:?}");

        // In the first four seconds the pool is still filling. The law holds only in the long run.
        let filling = little(simulate_steady_load(10, Span::from_secs(2), 4), 4);
        assert!(filling.occupancy_tenths < filling.demand.unwrap().tenths(), "{filling:?}");
    }

    #[test]
    fn occupancy_accumulates_during_periods_without_events() {
        let mut traffic = PoolTraffic::default();
        traffic.accumulate_occupancy(Time(500_000), 0, 0);
        traffic.accumulate_occupancy(Time(60_000_000), 3, 2);

        let inside = |location| {
            traffic
                .littles_law_sample(location, Time::ZERO, Time(60_000_000))
                .unwrap()
                .occupancy_tenths
        };
        assert_eq!((inside(RequestLocation::Queue), inside(RequestLocation::Threads)), (30, 20));
    }
}
