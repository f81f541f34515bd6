//! Replays a run without some of its inputs, and records how the users fare.

use faultline_kit::Run;
use faultline_sim::requests::WINDOW;
use faultline_sim::{Input, Outcome, Service, StepIndex, Time};

use super::errors::ErrorSamples;
use super::symptoms::Symptoms;
use crate::headline::has_goal_window;
use crate::{Recorded, Session};

/// Maximum number of steps in one replay. This bounds the work of a frame that follows a long seek.
const STEPS_MAX: StepIndex = 30_000;

/// The same limit for nodes that run Python, whose steps are slower.
const PYTHON_STEPS_MAX: StepIndex = 1_000;

/// Maximum number of states that a replay keeps in order to go back.
const KEYFRAMES_MAX: StepIndex = 30;

/// Returns the maximum number of steps in one replay of this run.
pub(super) fn step_limit(run: &dyn Run) -> StepIndex {
    if run.program().is_some() { PYTHON_STEPS_MAX } else { STEPS_MAX }
}

/// Returns the percentage of users who are failing.
pub(super) fn failing_percent(service: &Service) -> u64 {
    (u64::from(service.failing) * 100).checked_div(service.total.into()).unwrap_or(100)
}

/// Returns the percentage of users who are failing now. A design's goal remembers earlier requests, which are left out.
pub(super) fn recent_failing_percent(run: &dyn Run) -> u64 {
    let service = run.service();
    let Some(log) = run.requests().filter(|_| has_goal_window(&service)) else {
        return failing_percent(&service);
    };
    let recent = || log.history().recent_intervals(run.now(), WINDOW).iter();
    let harmed: u64 = recent().map(|it| it.harmed()).sum();
    let total = harmed + recent().map(|it| it.served()).sum::<u64>();
    if total == 0 { 100 } else { (harmed * 100).div_ceil(total) }
}

/// The outcomes from the start of the run to an instant.
#[derive(Clone, Copy)]
pub(super) struct Tally {
    pub time: Time,
    pub step: StepIndex,
    pub harmed: u64,
    pub served: u64,
    pub correct: u64,
    pub is_failing: bool,
}

impl Tally {
    fn of(run: &dyn Run, step: StepIndex) -> Tally {
        let totals = run.requests().map(|log| log.history().totals()).unwrap_or_default();
        let (harmed, served, is_failing) = (totals.harmed(), totals.served(), run.service().failed);
        Tally {
            time: run.now(),
            step,
            harmed,
            served,
            correct: totals[Outcome::Correct],
            is_failing,
        }
    }
}

pub(super) struct Replay {
    pub run: Box<dyn Run>,
    /// The steps of the session whose inputs are left out.
    pub omitted: Vec<StepIndex>,
    /// Index of the session's next input.
    next_input: usize,
    /// The first tally, and each one that differs from its predecessor.
    pub tallies: Vec<Tally>,
    pub errors: ErrorSamples,
    /// Earlier states of the run, each with its `next_input`.
    keyframes: Vec<(Box<dyn Run>, usize)>,
    /// The symptoms that were last asked for.
    symptoms: Option<(Time, Symptoms)>,
}

impl Replay {
    /// Creates a replay that begins just before the input `first`.
    pub fn new(session: &Session, first: &Recorded, omitted: Vec<StepIndex>) -> Replay {
        let next_input = session.inputs().take_while(|it| it.step < first.step).count();
        let run = session.run_before(first);
        Replay {
            keyframes: vec![(run.snapshot(), next_input)],
            ..Replay::resume(run, next_input, omitted)
        }
    }

    fn resume(run: Box<dyn Run>, next_input: usize, omitted: Vec<StepIndex>) -> Replay {
        Replay {
            next_input,
            keyframes: Vec::new(),
            symptoms: None,
            tallies: vec![Tally::of(&*run, run.next_step())],
            errors: ErrorSamples::new(run.now()),
            omitted,
            run,
        }
    }

    /// Plays everything before `end`, and shows each state to `watch`. Returns the time before which the tallies are
    /// complete.
    pub fn advance(
        &mut self,
        session: &Session,
        end: Time,
        watch: &mut dyn FnMut(&dyn Run),
    ) -> Time {
        let (inputs, limit) = (session.inputs().collect::<Vec<_>>(), step_limit(&*self.run));
        self.errors.forget_after(self.run.now());
        loop {
            let (input, event) = (inputs.get(self.next_input), self.run.next_at());
            let deadline = self.run.requests().and_then(|log| log.next_change());
            let times =
                [input.map(|it| it.time), event, deadline.filter(|it| *it > self.run.now())];
            let next = times.into_iter().flatten().min().map_or(end, |it| it.min(end));
            self.errors.extend_to(next, &*self.run);
            if next == end {
                return end;
            }
            let step = self.run.next_step();
            if step >= self.tallies[0].step + limit {
                return next;
            }
            if self
                .keyframes
                .last()
                .is_some_and(|it| it.0.next_step() + limit / KEYFRAMES_MAX <= step)
            {
                self.keyframes.push((self.run.snapshot(), self.next_input));
            }
            self.run.wait_until(next);
            let has_event = event == Some(next);
            if let Some(due) = input.filter(|it| it.time == next && (it.crowded || !has_event)) {
                if !self.omitted.contains(&due.step) {
                    // The run refuses to repair a fault that was left out.
                    self.run.apply(&due.input).ok();
                } else if let Input::Partition(groups) = &due.input {
                    // A partition also heals the links within its groups, and replaces an earlier partition.
                    for link in self.run.outline().links {
                        let [from, to] = [link.from, link.to]
                            .map(|node| groups.iter().position(|it| it.contains(&node)));
                        let cut = Input::Cut(link.from, link.to);
                        let is_own_fault =
                            inputs[..self.next_input].iter().any(|it| it.input == cut);
                        if from.zip(to).is_some() && (from == to || !is_own_fault) {
                            self.run.apply(&Input::Heal(link.from, link.to)).ok();
                        }
                    }
                }
                self.next_input += 1;
            } else if has_event {
                self.run.skip();
            }
            watch(&*self.run);
            let tally = Tally::of(&*self.run, step);
            let counts = |it: &Tally| (it.harmed, it.served, it.is_failing);
            if self.tallies.last().map(counts) != Some(counts(&tally)) {
                self.tallies.push(tally);
            }
        }
    }

    /// Returns the symptoms just before the events at `time`, unless that is beyond the step limit.
    pub fn symptoms(&mut self, session: &Session, time: Time) -> Option<Symptoms> {
        if self.symptoms.as_ref().is_none_or(|it| it.0 != time) {
            (self.advance(session, time, &mut |_| ()) == time).then_some(())?;
            let states = self.keyframes.iter().map(|it| (&it.0, it.1));
            let (run, next_input) =
                states.chain([(&self.run, self.next_input)]).rfind(|it| it.0.now() < time)?;
            let mut copy = Replay::resume(run.snapshot(), next_input, self.omitted.clone());
            copy.errors.turn_off();
            copy.advance(session, time, &mut |_| ());
            copy.run.wait_until(time);
            self.symptoms = Some((time, Symptoms::of(&*copy.run)));
        }
        self.symptoms.as_ref().map(|it| it.1.clone())
    }

    pub fn forget_symptoms(&mut self) {
        self.symptoms = None;
    }

    pub fn before(&self, time: Time) -> Tally {
        self.tallies[self.tallies.partition_point(|it| it.time < time).saturating_sub(1)]
    }

    /// Returns the tally that holds at `start`, and the later ones before `end`.
    pub fn between(&self, start: Time, end: Time) -> impl Iterator<Item = &Tally> {
        let first = self.tallies.partition_point(|it| it.time <= start).saturating_sub(1);
        self.tallies[first..].iter().take_while(move |it| it.time < end)
    }
}
