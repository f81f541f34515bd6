//! Pacing for scenario playback. Playback is slow around turning points and fast between them, and its total duration
//! is bounded.

use crate::script::run::{Limits, PlaybackEvent, ScriptPlayer};
use faultline_sim::{Cause, Span, Time};

use super::Session;

/// Minimum and maximum playback duration of a scenario, in real microseconds.
const DURATION_MIN_US: u64 = 20_000_000;
const DURATION_MAX_US: u64 = 50_000_000;
/// Maximum playback time before the first action, in real microseconds.
const PRELUDE_MAX_US: u64 = 4_000_000;
/// Duration of the slow playback after each turning point, in real microseconds.
const SLOW_PHASE_US: u64 = 1_200_000;
/// Maximum playback time from the end of a slow phase to the next turning point, in real microseconds.
const FAST_PHASE_MAX_US: u64 = 1_300_000;
/// Maximum number of steps to precompute. A longer scenario gets no pacing, because it would take too long to open.
const PRECOMPUTED_STEPS_MAX: u64 = 60_000;
/// Playback is never more than this many times slower than real time.
const SLOWDOWN_MAX: u64 = 1_000;

/// A mapping from simulated time to playback time.
#[derive(Clone, Debug, PartialEq)]
pub struct Rhythm {
    segments: Vec<Segment>,
    /// The script's actions, each with its time.
    actions: Vec<(Time, String)>,
}

/// An interval of simulated time, and its playback duration in real microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Segment {
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval.
    pub until: Time,
    /// The time that it takes to watch.
    pub playback_us: u64,
}

impl Rhythm {
    /// Joins consecutive segments. Returns `None` if they cover no simulated time.
    pub fn from_segments(mut segments: Vec<Segment>) -> Option<Rhythm> {
        segments.retain(|segment| segment.until > segment.from);
        (!segments.is_empty()).then_some(Rhythm { segments, actions: Vec::new() })
    }

    /// Returns the simulated time per real second at `now`, or `None` outside the rhythm.
    pub fn speed_at(&self, now: Time) -> Option<Span> {
        let segment = self.segments.iter().find(|it| (it.from..it.until).contains(&now))?;
        Some(segment.simulated_time_in(1_000_000))
    }

    /// Returns the simulated time at which the script ends.
    pub fn end(&self) -> Time {
        self.segments.last().map_or(Time::ZERO, |segment| segment.until)
    }

    /// Returns the script's actions in script syntax, each with its time.
    pub fn actions(&self) -> &[(Time, String)] {
        &self.actions
    }

    /// Returns the simulated time that passes from `now` during `on_screen` of real time, or `None` outside the
    /// rhythm.
    pub fn passes(&self, now: Time, on_screen: Span) -> Option<Span> {
        self.segments.first().filter(|first| first.from <= now)?;
        let to_come = self.segments.partition_point(|segment| segment.until <= now);
        let mut at = now;
        let mut left = on_screen.us();
        for segment in &self.segments[to_come..] {
            let rest = segment.playback_us - segment.playback_until(at);
            if rest > left {
                return Some((at + segment.simulated_time_in(left)).since(now));
            }
            at = segment.until;
            left -= rest;
        }

        (at > now).then(|| at.since(now))
    }

    /// Returns the mean simulated time per real second.
    pub fn mean(&self) -> Span {
        let until = self.end();
        let seconds = self.on_screen(until).us().div_ceil(1_000_000);
        Span(until.since(Time::ZERO).us() / seconds.max(1))
    }

    /// Returns the real playback time from the start to the simulated time `until`.
    pub fn on_screen(&self, until: Time) -> Span {
        let begun = self.segments.iter().filter(|segment| segment.from < until);
        Span(begun.map(|segment| segment.playback_until(until.min(segment.until))).sum())
    }
}

impl Segment {
    /// Returns a segment that plays for `playback_us`, unless that would be slower than [`SLOWDOWN_MAX`] allows.
    pub(crate) fn shown_for(from: Time, until: Time, playback_us: u64) -> Segment {
        Segment { from, until, playback_us: playback_us.min(until.since(from).us() * SLOWDOWN_MAX) }
    }

    fn playback_until(&self, time: Time) -> u64 {
        self.playback_us * time.since(self.from).us() / self.until.since(self.from).us()
    }

    fn simulated_time_in(&self, on_screen: u64) -> Span {
        Span(self.until.since(self.from).us() * on_screen / self.playback_us.max(1))
    }
}

impl Session {
    /// Computes the pacing of the followed script by playing the script in advance. Returns `None` if there is no
    /// script, if the script is too long, or if the lab plays in real time.
    pub fn rhythm(&self) -> Option<Rhythm> {
        if self.lab().designer.is_some() {
            return None;
        }

        let limits = Limits { steps: PRECOMPUTED_STEPS_MAX, ..Limits::default() };
        let mut player = ScriptPlayer::new(self.followed()?, limits, true).ok()?;
        let mut turning_points = Vec::new();
        let mut first_act = None;

        let mut actions = Vec::new();
        while let Some(turn) = player.advance() {
            let PlaybackEvent::Step { step, .. } = turn else { continue };
            if let Cause::Input { input, .. } = &step.cause {
                actions.push((step.time, input.to_string()));
            }

            if step.time > Time::ZERO && step.is_turning_point() {
                turning_points.push(step.time);
                if first_act.is_none() && matches!(step.cause, Cause::Input { .. }) {
                    first_act = Some(step.time);
                }
            }
        }

        if player.run().next_step() == PRECOMPUTED_STEPS_MAX {
            return None;
        }

        let end = player.run().now();
        turning_points.push(end);
        let spread = Span(end.since(Time::ZERO).us() * 1_000_000 / DURATION_MIN_US);
        let mut segments = split_into_segments(&turning_points, self.tempo().unwrap_or(spread));
        let acts = segments.partition_point(|segment| Some(segment.until) <= first_act);
        let (before, after) = segments.split_at_mut(acts);

        scale_playback_into_range(before, 0, PRELUDE_MAX_US);
        let begun = total_playback_us(before);
        scale_playback_into_range(after, DURATION_MIN_US - begun, DURATION_MAX_US - begun);
        (!segments.is_empty()).then_some(Rhythm { segments, actions })
    }
}

/// Splits a run into segments that play slowly after each turning point and quickly until the next turning point.
/// `tempo` is the simulated time per real second in slow segments.
fn split_into_segments(turning_points: &[Time], tempo: Span) -> Vec<Segment> {
    let tempo = tempo.us().max(1);
    let mut segments = Vec::new();
    let mut from = Time::ZERO;
    for &until in turning_points.iter().filter(|time| **time > Time::ZERO) {
        let on_screen = until.since(from).us() * 1_000_000 / tempo;
        if on_screen > SLOW_PHASE_US + FAST_PHASE_MAX_US {
            let slow = from + Span(tempo * SLOW_PHASE_US / 1_000_000);
            segments.push(Segment { from, until: slow, playback_us: SLOW_PHASE_US });
            segments.push(Segment { from: slow, until, playback_us: FAST_PHASE_MAX_US });
        } else if until > from {
            segments.push(Segment { from, until, playback_us: on_screen });
        }
        from = until;
    }
    segments
}

fn total_playback_us(segments: &[Segment]) -> u64 {
    segments.iter().map(|segment| segment.playback_us).sum()
}

/// Scales the segments proportionally so that their total playback time, in microseconds, is between `least` and
/// `most`.
fn scale_playback_into_range(segments: &mut [Segment], least: u64, most: u64) {
    let all = total_playback_us(segments);
    let wanted = all.clamp(least, most);
    for segment in segments {
        segment.playback_us = segment.playback_us * wanted / all.max(1);
    }
}
