//! Gives a measured run its verdict, by comparing it with the runs without a fault.

use std::ops::Range;

use super::Search;
use super::faults::TimedFault;
use super::measure::{HOLD_SECONDS, Measurement, NeedGroup, WINDOW_SECONDS, need_bit};
use super::runs::BASELINE_SECONDS;
use crate::protocol::language::{Design, DesignPartKind};
use crate::spec::goals::Tally;

/// A recovery that takes more seconds than this is slow.
pub const SLOW_RECOVERY_SECONDS: u64 = 8;

/// A fault spreads if more than this share of all requests is lost without needing the faulty part.
const SPREAD_PPM: u64 = 250_000;

/// The number of seconds at the end of a run in which a permanent crash is judged.
pub const ENDED_SECONDS: u64 = 20;

/// The possible results of a search, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// The design misses a goal, or is overloaded, without a fault.
    MissesWithoutFault,
    /// The system does not recover.
    StaysDown,
    /// The system takes more than 8 s to recover.
    SlowToRecover,
    /// The fault harms many requests that do not need the faulty part.
    Spreads,
    /// The system misses a goal for a while, and recovers.
    MissesGoal,
    /// The system meets its goals throughout.
    Withstands,
}

impl Verdict {
    /// Returns the verdict's identifier, as used in JSON output and in lessons.
    pub fn id(self) -> &'static str {
        [
            "misses-without-fault",
            "stays-down",
            "slow-to-recover",
            "spreads",
            "misses-goal",
            "withstands",
        ][self as usize]
    }
}

/// A problem that a design has without any fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Weakness {
    /// The goal with this index is missed, with this tally over all runs.
    MissedGoal(usize, Tally),
    /// The backlog of the part with this index keeps growing.
    GrowingBacklog(usize),
}

/// Returns what is wrong in these runs without a fault, taken together.
pub fn weakness(design: &Design, runs: &[&Measurement]) -> Option<Weakness> {
    let missed = design.goals.iter().enumerate().find_map(|(index, goal)| {
        let tally = pooled(runs, index);
        (!goal.is_met_by(tally.served_in_time, tally.total))
            .then_some(Weakness::MissedGoal(index, tally))
    });

    let is_growing = |part: &usize| {
        let sizes: [u64; 4] =
            std::array::from_fn(|at| runs.iter().map(|run| run.backlogs[*part][at]).sum());
        // A backlog that grows at a constant rate quadruples between the first and the last sample. One that only
        // approaches its steady state at most doubles.
        sizes.is_sorted_by(|earlier, later| earlier < later)
            && sizes[3] >= 10 * runs.len() as u64
            && (sizes[3] >= 3 * sizes[0] || is_beyond_capacity(design, *part))
    };

    missed.or_else(|| (0..design.parts.len()).find(is_growing).map(Weakness::GrowingBacklog))
}

/// Returns whether a server, or the workers of a queue, get more work than their threads can do.
fn is_beyond_capacity(design: &Design, part: usize) -> bool {
    let is_queue = design.parts[part].kind == DesignPartKind::Queue;
    let index = design.calls_from(part).find(|_| is_queue).map_or(part, |call| call.to);
    let server = &design.parts[index];
    design.baseline_rate(index) * server.values.count("work") as f64 > server.threads() as f64 * 1e6
}

fn pooled(runs: &[&Measurement], goal: usize) -> Tally {
    runs.iter().map(|run| run.tally(goal, 0..BASELINE_SECONDS)).sum()
}

/// Returns whether `run` ends up missing a goal because of its fault. See [`is_harmed`].
pub fn ends_missing_goal(design: &Design, run: &Measurement, baselines: &[&Measurement]) -> bool {
    let seconds = run.seconds() - ENDED_SECONDS..run.seconds();
    (0..design.goals.len()).any(|goal| {
        // A queue gets no jobs while the parts in front of it are down.
        let has_ended = run.tally(goal, seconds.clone()).total == 0
            && baselines[0].tally(goal, seconds.clone()).total > 0;
        has_ended || is_harmed(design, run, baselines[0], baselines, goal, seconds.clone())
    })
}

/// Returns whether the requests of these seconds miss a goal because of the fault: more of them are lost than in
/// `baseline`, which has the same seed and no fault, and more than chance explains, which is three standard deviations.
fn is_harmed(
    design: &Design,
    run: &Measurement,
    baseline: &Measurement,
    baselines: &[&Measurement],
    goal: usize,
    seconds: Range<u64>,
) -> bool {
    let tally = run.tally(goal, seconds.clone());
    if design.goals[goal].is_met_by(tally.served_in_time, tally.total) {
        return false;
    }
    let usual = tally.total as f64 * (1.0 - pooled(baselines, goal).share_in_time());
    tally.lost() > baseline.tally(goal, seconds).lost()
        && tally.lost() as f64 > usual + 3.0 * usual.sqrt()
}

/// The result of a trial.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Judgement {
    pub verdict: Verdict,
    /// The index of the goal that decides the verdict.
    pub goal: usize,
    /// The share of this goal's requests that were lost during the fault.
    pub lost_ppm: u64,
    /// The share of them that were lost although they do not need the faulty part.
    pub collateral_ppm: u64,
    /// The number of seconds from the end of the fault until all goals are met for good, if they are.
    pub recovery_seconds: Option<u64>,
    /// The first second of the first window in which the fault made a goal be missed.
    pub missed_from: Option<u64>,
}

/// Judges a trial with the seed at the offset `seed`. `baselines` has the run without a fault for each seed.
pub fn judge(
    search: &Search,
    fault: TimedFault,
    run: &Measurement,
    baselines: &[&Measurement],
    seed: u8,
) -> Judgement {
    let trial = Trial { search, fault, run, baselines, baseline: baselines[usize::from(seed)] };
    let by_goal: Vec<Judgement> =
        (0..search.design.goals.len()).map(|goal| trial.judge(goal)).collect();
    let slowness = |it: &Judgement| it.recovery_seconds.unwrap_or(u64::MAX);
    let worst = by_goal.iter().min_by_key(|it| (it.verdict, u64::MAX - slowness(it)));
    let recovery_seconds = by_goal.iter().map(slowness).max().filter(|it| *it < u64::MAX);
    Judgement { recovery_seconds, ..*worst.expect("a design has a goal") }
}

struct Trial<'a> {
    search: &'a Search,
    fault: TimedFault,
    run: &'a Measurement,
    baselines: &'a [&'a Measurement],
    /// The run without a fault on the same seed.
    baseline: &'a Measurement,
}

impl Trial<'_> {
    fn judge(&self, goal: usize) -> Judgement {
        let end = self.fault.end_second(&self.search.candidates);
        let seconds = self.run.seconds();
        let mut missed = (1..=seconds - WINDOW_SECONDS).filter(|at| {
            let window = *at..at + WINDOW_SECONDS;
            is_harmed(&self.search.design, self.run, self.baseline, self.baselines, goal, window)
        });
        let missed_from = missed.clone().next();
        let good_from = missed.next_back().map_or(end, |last| end.max(last + 1));

        // Seconds without requests prove nothing.
        let is_proven = self.run.tally(goal, good_from..seconds).total > 0
            || pooled(self.baselines, goal).total == 0;
        let has_held =
            missed_from.is_none() || good_from == end || good_from + HOLD_SECONDS <= seconds;
        let recovery_seconds = (is_proven && has_held).then_some(good_from - end);
        let during: Tally = self.run.need_groups[goal].iter().map(|it| it.tally).sum();
        let share = |count: u64| count * 1_000_000 / during.total.max(1);

        let collateral_ppm = share(self.collateral_loss(goal));
        let verdict = match recovery_seconds {
            None => Verdict::StaysDown,
            Some(seconds) if seconds > SLOW_RECOVERY_SECONDS => Verdict::SlowToRecover,
            _ if collateral_ppm > SPREAD_PPM => Verdict::Spreads,
            _ if missed_from.is_some() && !self.is_total_outage(goal) => Verdict::MissesGoal,
            _ => Verdict::Withstands,
        };

        Judgement {
            verdict,
            goal,
            lost_ppm: share(during.lost()),
            collateral_ppm,
            recovery_seconds,
            missed_from,
        }
    }

    /// Returns the tallies of the requests that have needed a faulty part, and of the others.
    fn split_by_need(&self, run: &Measurement, goal: usize) -> [Tally; 2] {
        let design = &self.search.design;
        let faults = || self.fault.candidates(&self.search.candidates);
        // All of a goal's requests come from its users, and all of a queue's jobs pass the parts in front of it.
        let is_upstream = faults().any(|it| design.reaches(it.part, design.goals[goal].part));
        let bits = faults().fold(0, |bits, it| bits | need_bit(design, it.target));
        let has_needed = |group: &NeedGroup| is_upstream || group.needs & bits != 0;
        [true, false].map(|side| {
            run.need_groups[goal]
                .iter()
                .filter(|it| has_needed(it) == side)
                .map(|it| it.tally)
                .sum()
        })
    }

    /// Returns the number of requests that the fault has cost although they do not need a faulty part.
    fn collateral_loss(&self, goal: usize) -> u64 {
        let [reached, others] = self.split_by_need(self.run, goal);
        let [usually_reached, usual_others] = self.split_by_need(self.baseline, goal);
        let usual_total = (usually_reached.total + usual_others.total).max(1);
        let scaled = |count: u64| (count * (reached.total + others.total)).div_ceil(usual_total);
        // A request that is refused early has not reached the part, but may still need it.
        let cut_short = scaled(usually_reached.total).saturating_sub(reached.total);
        others.lost().saturating_sub(cut_short + scaled(usual_others.lost()))
    }

    /// Returns whether the fault completely stops a part that all requests need. No design can meet its goal then.
    fn is_total_outage(&self, goal: usize) -> bool {
        self.fault.candidates(&self.search.candidates).all(|it| it.kind.is_complete_failure())
            && self.split_by_need(self.baseline, goal)[1].served_in_time == 0
    }
}
