//! Measures what one press did to the users, by replaying the run with and without it.

use faultline_sim::faults::{FaultStage, HistoryEntry};
use faultline_sim::{Audience, Span, StepIndex, Time};

use super::errors::ErrorComparison;
use super::replay::{Replay, Tally};
use crate::{Recorded, Session};

/// The harm in the two replays is compared in sliding windows of this length.
const WINDOW: Span = Span::from_secs(1);

/// Harm that occurs this much earlier or later in the other replay counts as the same harm.
const TOLERANCE: Span = Span::from_ms(100);

/// A difference of this many requests in a window can be chance, however few there are.
const CHANCE_MARGIN: u64 = 4;

impl Replay {
    /// Counts the harmed requests in the window that ends at `time`, extended by `margin` at both ends.
    fn harmed_around(&self, time: Time, margin: Span) -> u64 {
        let start = Time(time.0.saturating_sub(WINDOW.0 + margin.0));
        self.before(time + margin + Span(1)).harmed - self.before(start).harmed
    }
}

/// The two replays of one press.
pub(super) struct Trial {
    pub with: Replay,
    pub without: Replay,
    /// The comparison covers everything before this time.
    end: Time,
}

impl Trial {
    /// Creates the trial of the inputs in the steps `omitted`, which begin with `first`.
    pub fn new(session: &Session, first: &Recorded, omitted: Vec<StepIndex>) -> Trial {
        Trial {
            end: first.time,
            with: Replay::new(session, first, Vec::new()),
            without: Replay::new(session, first, omitted),
        }
    }

    pub fn omitted(&self) -> &[StepIndex] {
        &self.without.omitted
    }

    /// Returns whether the replays have reached this time, so that a changed input would invalidate them.
    pub fn has_reached(&self, time: Time) -> bool {
        time <= self.with.run.now().max(self.without.run.now())
    }

    /// Makes the comparison cover the time before `end`, or as much of it as the step limit allows. Returns whether it
    /// covers every input before `end`.
    pub fn cover(&mut self, session: &Session, end: Time) -> bool {
        let with = self.with.advance(session, end, &mut |_| ());
        self.end = with.min(self.without.advance(session, end, &mut |_| ()));
        session.inputs().all(|it| !(self.end..end).contains(&it.time))
    }

    /// Returns the instants of a failure at which the press has added harm, with the harm in each replay.
    fn excesses(&self) -> impl Iterator<Item = (Tally, u64, u64)> {
        let pairs = self.with.tallies.windows(2).take_while(|it| it[1].time + TOLERANCE < self.end);
        pairs.filter(|it| it[1].is_failing && it[1].harmed > it[0].harmed).filter_map(|pair| {
            let with = self.with.harmed_around(pair[1].time, Span::ZERO);
            let without = self.without.harmed_around(pair[1].time, TOLERANCE);
            (with > without).then_some((pair[1], with, without))
        })
    }

    /// Returns whether the failure at `time` also occurs without the press, and users are no better off without it.
    /// Unless the press is destructive, a twentieth more harm counts as chance.
    pub fn fails_anyway(&self, time: Time, is_destructive: bool) -> bool {
        let harmed = |it: &Replay| it.before(self.end).harmed - it.tallies[0].harmed;
        let is_chance = || {
            let [with, without] = [&self.with, &self.without].map(harmed);
            with.abs_diff(without) < without / 20 && self.added_harm(false).is_none()
        };
        let served = |it: &Replay| it.before(self.end).served - it.tallies[0].served;
        let fails = |delay: Span| self.without.before(self.end.min(time + delay)).is_failing;
        // A client that is stuck is harmed only once. Dependent nodes are harmed all the time, and stop counting if they
        // crash.
        let is_sampled =
            self.with.run.requests().is_some_and(|log| log.audience() == Audience::Dependents);
        time < self.end
            && harmed(&self.with) <= 2 * harmed(&self.without) + CHANCE_MARGIN
            && (fails(Span(1)) || fails(TOLERANCE))
            && (is_sampled || served(&self.without) <= served(&self.with) * 11 / 10)
            && (self.excesses().next().is_none() || !is_destructive && is_chance())
    }

    /// Returns whether no more requests have been harmed with the press than without it, until `end`.
    pub fn adds_no_harm(&self, end: Time) -> bool {
        let [with, without] = [&self.with, &self.without].map(|it| it.before(end));
        // Dependent nodes are counted only around events, so the input alone can add one sample of them.
        let is_sampled =
            self.with.run.requests().is_some_and(|log| log.audience() == Audience::Dependents);
        let margin =
            if is_sampled && with.served >= without.served { without.harmed / 10 } else { 0 };
        self.end >= end && with.harmed <= without.harmed + margin
    }

    /// Returns whether requests have ended at least as well with the press as without it, until `end`.
    pub fn worsens_no_outcome(&self, end: Time) -> bool {
        let [with, without] = [&self.with, &self.without].map(|it| it.before(end));
        self.adds_no_harm(end) && with.served >= without.served && with.correct >= without.correct
    }

    /// Returns whether that holds, and the service is in the same state.
    pub fn changes_nothing(&self, end: Time) -> bool {
        self.worsens_no_outcome(end)
            && self.with.before(end).is_failing == self.without.before(end).is_failing
    }

    /// Returns whether the press has cost at most a twentieth of the answers, and added at most a sixth to the harm.
    pub fn changes_little(&self, end: Time) -> bool {
        let [with, without] = [&self.with, &self.without].map(|it| it.before(end));
        let start = self.with.tallies[0];
        self.end >= end
            && with.correct.saturating_sub(start.correct) * 20
                >= without.correct.saturating_sub(start.correct) * 19
            && with.harmed.saturating_sub(without.harmed) * 6
                <= without.harmed.saturating_sub(start.harmed)
    }

    /// Returns whether the press has added over a tenth to the harm of a period, or cost as many correct answers.
    pub fn has_cost(&self, start: Time, end: Time) -> bool {
        let added = |count: fn(Tally) -> u64| {
            [&self.with, &self.without]
                .map(|it| count(it.before(end)).saturating_sub(count(it.before(start))))
        };
        let (harmed, correct) = (added(|it| it.harmed), added(|it| it.correct));
        // Any fault shifts the arrivals of a crowd, so the other number must not have moved in the same way.
        let is_worse = harmed[0] * correct[1] >= harmed[1] * correct[0]
            && (correct[1] > 0 || harmed[0] > 2 * harmed[1] + CHANCE_MARGIN);
        self.end >= end
            && is_worse
            && (harmed[0] * 10 > harmed[1] * 11 || correct[0] * 11 < correct[1] * 10)
    }

    /// Returns the first harm after the press, if users are failing `now` and would be clearly better off without it:
    /// nobody would have been harmed in the last window, or far more requests would have been served in it.
    pub fn decisive_harm(&self, now: Time) -> Option<Tally> {
        let start = Time(now.0.saturating_sub(WINDOW.0));
        let [with, without] =
            [&self.with, &self.without].map(|it| it.before(now).served - it.before(start).served);
        let is_spared = !self.without.before(now).is_failing
            && self.without.before(now).harmed == self.without.before(start).harmed;
        let serves_more = without > 3 * with + CHANCE_MARGIN;
        if self.end < now || !self.with.before(now).is_failing || !(is_spared || serves_more) {
            return None;
        }
        self.first_harm(now)
    }

    /// Returns the first harm after the press, if nobody has been served since then, whereas the failure would have
    /// ended in the last window without the press.
    pub fn blocked_recovery(&self, now: Time) -> Option<Tally> {
        let first = self.first_harm(now).filter(|_| self.end >= now)?;
        let is_stuck =
            self.with.between(first.time, now).all(|it| it.is_failing && it.served == first.served);
        let start = first.time.max(Time(now.0.saturating_sub(WINDOW.0)));
        let mut without = self.without.between(start, now);
        (is_stuck && without.any(|it| it.is_failing) && without.any(|it| !it.is_failing))
            .then_some(first)
    }

    /// Compares the errors of the two replays, if both were sampled until `now`.
    pub fn errors(&self, now: Time) -> Option<ErrorComparison<'_>> {
        Some(ErrorComparison {
            with: self.with.errors.until(now)?,
            without: self.without.errors.until(now)?,
        })
    }

    pub fn first_harm(&self, now: Time) -> Option<Tally> {
        let tallies = self.with.tallies.iter().take_while(|it| it.time < now);
        tallies.copied().find(|it| it.is_failing && it.harmed > self.with.tallies[0].harmed)
    }

    /// Returns whether, without the press, another fault reaches the same stage at the same node and time. For a failure,
    /// it suffices that as many requests have just been harmed.
    pub fn happens_anyway(&self, entry: &HistoryEntry) -> bool {
        if entry.stage == FaultStage::Failure && entry.time < self.end {
            let with = self.with.harmed_around(entry.time, Span::ZERO);
            let margin = TOLERANCE.min(Span(self.end.0 - entry.time.0 - 1));
            if (1..=self.without.harmed_around(entry.time, margin)).contains(&with) {
                return true;
            }
        }
        let margin = |other: &HistoryEntry| match entry.stage {
            FaultStage::Detected => Span::ZERO,
            FaultStage::Error if other.note == entry.note => WINDOW,
            _ => TOLERANCE,
        };
        let is_same = |it: &HistoryEntry| {
            (it.stage, it.by) == (entry.stage, entry.by)
                && (it.stage != FaultStage::Detected || it.note == entry.note)
                && it.time < self.end
                && it.time.0.abs_diff(entry.time.0) <= margin(it).0
        };
        // Without the press, the same suspicion can be a false one.
        let is_same_alarm = |it: &HistoryEntry| {
            (entry.stage, it.stage) == (FaultStage::Detected, FaultStage::FalseAlarm)
                && (it.time, it.by) == (entry.time, entry.by)
        };
        self.without
            .run
            .faults()
            .iter()
            .flat_map(|it| &it.history)
            .any(|it| is_same(it) || is_same_alarm(it))
    }

    /// Returns whether users have been failing for half a window, and would have been served without the press.
    fn is_prolonged(&self, time: Time) -> bool {
        let start = Time(time.0.saturating_sub(WINDOW.0 / 2));
        let [first, last] = [start, time + TOLERANCE].map(|it| self.without.before(it));
        self.with.before(start).is_failing && !first.is_failing && first.harmed == last.harmed
    }

    /// Returns the first and the last harm that the press has added, if chance cannot explain the difference.
    ///
    /// Any fault shifts later random events, so the difference must exceed three standard deviations. If
    /// `is_destructive` is true, it also suffices that nobody is harmed without the press, or that it prolongs a failure.
    pub fn added_harm(&self, is_destructive: bool) -> Option<(Tally, Time)> {
        let is_proof = |&(at, with, without): &(Tally, u64, u64)| {
            let later = self.without.before(self.end.min(at.time + WINDOW));
            let is_spared = later.harmed == self.without.tallies[0].harmed && !later.is_failing;
            is_destructive && (is_spared || self.is_prolonged(at.time))
                || (with - without).pow(2) >= 9 * (with + without)
        };
        let mut proofs = self.excesses().filter(is_proof).map(|(at, ..)| at.time);
        let proven_at = proofs.next()?;
        let (first, ..) = self.excesses().find(|(at, ..)| at.time + WINDOW >= proven_at)?;
        Some((first, proofs.last().unwrap_or(proven_at)))
    }
}
