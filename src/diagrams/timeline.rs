//! The timeline's scale, and the requests and actions along it.

use std::mem::discriminant;

use faultline_sim::requests::RequestHistory;
use faultline_sim::round::smallest_round;
use faultline_sim::{Input, Scene, Span, Time};

/// The shortest period that the timeline shows.
const MIN_SHOWN_DURATION: Span = Span::from_secs(2);

/// The approximate width of a bar including its gap, in pixels.
const BAR_PITCH: f64 = 7.0;
const MIN_TICK_SPACING: f64 = 90.0;
/// Two moments are at least this fraction of the scale apart.
const MOMENT_GAPS_PER_SCALE: u64 = 30;

/// The period that the timeline shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeScale {
    /// The time at the left end.
    pub from: Time,
    /// The time at the right end.
    pub to: Time,
}

/// The requests that ended in one interval. All fields are fractions from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RequestBar {
    /// The bar's left edge, as a fraction of the scale.
    pub left: f64,
    /// The bar's width, as a fraction of the scale.
    pub width: f64,
    /// The height of the part of the bar that shows served requests, as a fraction of the highest bar.
    pub served: f64,
    /// The height of the part of the bar that shows failed requests, as a fraction of the highest bar.
    pub failed: f64,
}

impl TimeScale {
    /// Returns the scale for a run that has been simulated up to the time `known`. The scale ends at the scenario's
    /// `length` if the run has not gone beyond that time, and otherwise at the next round time.
    pub fn for_run(known: Time, length: Option<Time>) -> TimeScale {
        let round = || Time(smallest_round(|us| us >= known.0.max(MIN_SHOWN_DURATION.us())));
        let to =
            length.filter(|length| *length >= known && *length > Time::ZERO).unwrap_or_else(round);
        TimeScale { from: Time::ZERO, to }
    }

    /// Zooms in on a moment if this scale does not separate it from the nearest other one.
    pub fn separating(self, moment: Time, others: &[Time]) -> TimeScale {
        let gap = others.iter().map(|it| it.0.abs_diff(moment.0)).filter(|gap| *gap > 0).min();
        match gap
            .map(|gap| gap * MOMENT_GAPS_PER_SCALE)
            .filter(|span| *span < self.to.since(self.from).us())
        {
            Some(span) => {
                TimeScale { from: moment - Span(span * 2 / 3), to: moment + Span(span / 3) }
            }
            None => self,
        }
    }

    /// Returns a time's position as a fraction of the scale. The result is below 0 or above 1 if the time is outside
    /// the scale.
    pub fn fraction_at(&self, time: Time) -> f64 {
        (time.0 as f64 - self.from.0 as f64) / self.to.since(self.from).us().max(1) as f64
    }

    /// Returns labelled ticks at round times, for a scale that is `width` pixels wide.
    pub fn ticks(&self, width: f64) -> Vec<(Time, String)> {
        let least =
            self.to.since(self.from).us() as f64 * MIN_TICK_SPACING / width.max(MIN_TICK_SPACING);
        let step = smallest_round(|us| us as f64 >= least.max(1_000.0));
        let times = (self.from.0.div_ceil(step)..=self.to.0 / step).map(|count| count * step);
        times.map(|us| (Time(us), format!("{} s", us as f64 / 1e6))).collect()
    }

    /// Returns the bars of a run, for a scale that is `width` pixels wide. Even a single failure gets a visible bar.
    pub fn request_bars(&self, history: &RequestHistory, width: f64) -> Vec<RequestBar> {
        let (interval, counts) = history.intervals();
        let interval_share = self.fraction_at(self.from + interval);
        let merged = (BAR_PITCH / width.max(1.0) / interval_share).ceil().max(1.0) as usize;
        let sums = counts.chunks(merged).enumerate().map(|(index, counts)| {
            let left = self.fraction_at(Time(interval.us() * (index * merged) as u64));
            let served: u64 = counts.iter().map(|it| it.served()).sum();
            let failed: u64 = counts.iter().map(|it| it.harmed()).sum();
            (left, served, failed)
        });

        let sums: Vec<_> = sums
            .filter(|(left, served, failed)| (0.0..1.0).contains(left) && served + failed > 0)
            .collect();
        let most = sums.iter().map(|(_, served, failed)| *served.max(failed)).max().unwrap_or(1);
        let height =
            |count: u64| if count == 0 { 0.0 } else { (count as f64 / most as f64).max(0.25) };

        let width = interval_share * merged as f64;
        sums.into_iter()
            .map(|(left, served, failed)| RequestBar {
                left,
                width,
                served: height(served),
                failed: height(failed),
            })
            .collect()
    }
}

/// Groups markers that would overlap. `positions` are in pixels and must be sorted. Each group is a range of indices.
pub fn group_overlapping(positions: &[f64], width: f64) -> Vec<std::ops::Range<usize>> {
    let mut clusters: Vec<std::ops::Range<usize>> = Vec::new();
    for (index, position) in positions.iter().enumerate() {
        match clusters.last_mut() {
            Some(last) if position - positions[last.start] < width => last.end = index + 1,
            Some(_) | None => clusters.push(index..index + 1),
        }
    }
    clusters
}

/// What an action did to the system. A group of markers is named after its action with the greatest effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ActionEffect {
    /// A request, a harmless setting, or a repair with nothing to repair.
    Neutral,
    /// The action ended a fault.
    Repair,
    /// A fault of a message, a link or a node's speed, or a setting or a command that did harm.
    Disturbance,
    /// A partition, or any other fault of a node.
    Fault,
}

impl ActionEffect {
    /// Classifies an input at `time`, using what the scene's fault ledger knows about it.
    pub fn of(input: &Input, time: Time, scene: &Scene) -> ActionEffect {
        let has_record = scene.faults_from(|it| it == input).any(|it| it.introduced().time == time);
        let ends_fault =
            scene.faults_from(|it| can_end(input, it)).any(|it| it.ended == Some(time));
        match input {
            Input::Crash(_)
            | Input::Wipe(_)
            | Input::Pause(_)
            | Input::Partition(_)
            | Input::Fault(..) => ActionEffect::Fault,
            Input::Restart(_) | Input::Resume(_) | Input::Heal(..) => ActionEffect::Repair,
            Input::HealAll if time > scene.time => ActionEffect::Repair,
            _ if input.is_fault() || has_record => ActionEffect::Disturbance,
            _ if ends_fault => ActionEffect::Repair,
            _ => ActionEffect::Neutral,
        }
    }
}

/// Returns whether an input concerns the same thing as a fault.
fn can_end(input: &Input, fault: &Input) -> bool {
    match (input, fault) {
        (Input::HealAll, Input::Cut(..) | Input::Partition(_) | Input::Link(..)) => true,
        (Input::Command(own, _), Input::Fault(other, _)) => own == other,
        (Input::Set(own, _), Input::Set(other, _)) => own == other,
        _ => discriminant(input) == discriminant(fault) && input.node() == fault.node(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_axis_ends_at_the_scenario_end_or_is_rounded_up() {
        let end =
            |known, length: Option<u64>| TimeScale::for_run(Time(known), length.map(Time)).to.0;
        assert_eq!(end(0, Some(6_300_000)), 6_300_000);
        assert_eq!(end(6_300_001, Some(6_300_000)), 10_000_000);
        assert_eq!(
            [end(0, None), end(2_000_000, None), end(2_000_001, None)],
            [2_000_000, 2_000_000, 5_000_000]
        );
    }

    #[test]
    fn ticks_are_round_numbers_and_sparser_on_narrow_timelines() {
        let labels = |width| {
            let ticks = TimeScale::for_run(Time::ZERO, None).ticks(width);
            ticks.into_iter().map(|(_, label)| label).collect::<Vec<_>>()
        };
        assert_eq!(labels(850.0), ["0 s", "0.5 s", "1 s", "1.5 s", "2 s"]);
        assert_eq!(labels(358.0), ["0 s", "1 s", "2 s"]);
    }

    #[test]
    fn markers_that_would_overlap_form_one_group() {
        assert_eq!(group_overlapping(&[0.0, 0.0, 29.0, 31.0, 100.0], 30.0), [0..3, 3..4, 4..5]);
    }
}
