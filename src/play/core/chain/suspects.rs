//! Chooses the faults that the [review](super::review) checks, and keeps their replays from frame to frame.

use faultline_sim::faults::{FaultRecord, FaultStage, HOLD_MAX};
use faultline_sim::{Input, Scene, Span, StepIndex, Time};

use super::replay::{Replay, step_limit};
use super::shown::{ShownFault, press_of};
use super::solo::{Alone, Solo};
use super::symptoms::Symptoms;
use super::trial::Trial;
use crate::press::{Press, Presses};
use crate::{Recorded, Session};

/// How many of the newest faults are checked.
const REVIEWED_MAX: usize = 4;

/// A fault under review.
#[derive(Clone)]
pub(super) struct Suspect<'a> {
    /// Its index among the shown faults.
    pub index: usize,
    first_input: &'a Recorded,
    /// The steps that injected or repeated it.
    steps: Vec<StepIndex>,
    /// After this time, a difference between replays is attributed to chance.
    pub end: Time,
    pub is_destructive: bool,
    /// What the fault does alone, if that is known.
    pub alone: Option<Alone>,
    /// The description of the error that it has alone.
    pub own_error: Option<String>,
}

impl Suspect<'_> {
    pub fn fails_alone(&self) -> bool {
        self.alone.is_some_and(|it| it.failing.is_some())
    }
}

/// The replays of one setup's runs, the most recently used last.
#[derive(Default)]
pub(super) struct Replays {
    presses: Presses,
    trials: Vec<Trial>,
    /// Each with the step of its fault.
    solos: Vec<(StepIndex, Solo)>,
}

impl Replays {
    /// Returns the suspects, the newest first. A fault and its repetitions are one suspect.
    pub fn suspects<'a>(
        &mut self,
        session: &Session,
        scene: &Scene,
        presses: &'a Presses,
        faults: &[ShownFault],
    ) -> Vec<Suspect<'a>> {
        self.forget_outdated(presses);
        let mut suspects: Vec<Suspect> = Vec::new();
        for (index, fault) in
            faults.iter().enumerate().skip(faults.len().saturating_sub(REVIEWED_MAX))
        {
            let Some(press) = press_of(&fault.record, presses) else { continue };
            // A button's request only shows its fault, and other faults can harm that request too.
            let is_request = |it: &&Recorded| {
                matches!(it.input, Input::Command(node, _) if node.letter() == 'c')
                    && matches!(press.inputs[0].input, Input::Fault(..))
            };
            let steps = press.inputs.iter().filter(|it| !is_request(it)).map(|it| it.step);
            let is_original = |it: &&mut Suspect| fault.repeats(&faults[it.index]);
            if let Some(original) = suspects.iter_mut().find(is_original) {
                original.steps.extend(steps);
                continue;
            }
            // The replays stop before their end, and would miss what has just happened.
            let end = end_of_influence(&fault.record, scene);
            let is_complete = end == scene.time
                && session.run().next_at() != Some(end)
                && session.inputs().all(|it| it.time != end);
            let suspect = Suspect {
                index,
                first_input: &press.inputs[0],
                steps: steps.collect(),
                end: end + Span(is_complete.into()),
                is_destructive: is_destructive(press),
                alone: None,
                own_error: None,
            };
            suspects.insert(0, suspect);
        }
        for place in 0..suspects.len() {
            let suspect = &suspects[place];
            let record = &faults[suspect.index].record;
            let Some(solo) = self.solo(session, suspect, &suspects) else { continue };
            let alone = solo.verdict(session, record, suspect.end);
            suspects[place].alone = alone;
            suspects[place].own_error = alone
                .and_then(|it| it.error_at)
                .and_then(|_| solo.first_error(record.introduced().time));
        }
        suspects
    }

    /// Returns the replay without the other suspects, unless they are so far apart that it would be cut short.
    fn solo(&mut self, session: &Session, own: &Suspect, all: &[Suspect]) -> Option<&mut Solo> {
        let first = all.iter().map(|it| it.first_input).min_by_key(|it| it.step)?;
        let reach = first.step + step_limit(session.run()) * 2 / 3;
        if all.iter().any(|it| it.first_input.step > reach) {
            return None;
        }
        let others = all.iter().filter(|it| it.index != own.index);
        let omitted: Vec<StepIndex> = others.flat_map(|it| &it.steps).copied().collect();
        let step = own.first_input.step;
        let kept = self.solos.iter().position(|it| it.0 == step && it.1.replay.omitted == omitted);
        Some(
            &mut reuse(&mut self.solos, kept, || {
                (step, Solo::new(session, first, omitted, own.first_input.time))
            })
            .1,
        )
    }

    /// Returns a suspect's trial, and whether it covers every input that could matter.
    pub fn trial(&mut self, session: &Session, suspect: &Suspect) -> (&Trial, bool) {
        let trial = self.trial_without(session, suspect.first_input, &suspect.steps);
        let is_covered = trial.cover(session, suspect.end);
        (trial, is_covered)
    }

    fn trial_without(
        &mut self,
        session: &Session,
        first: &Recorded,
        steps: &[StepIndex],
    ) -> &mut Trial {
        let kept = self.trials.iter().position(|it| it.omitted() == steps);
        reuse(&mut self.trials, kept, || Trial::new(session, first, steps.to_vec()))
    }

    /// Returns the symptoms of the session's own run at a time after a suspect's injection.
    pub fn actual_symptoms(
        &mut self,
        session: &Session,
        any: &Suspect,
        time: Time,
    ) -> Option<Symptoms> {
        self.trial_without(session, any.first_input, &any.steps).with.symptoms(session, time)
    }

    /// Returns the symptoms without any of the suspects.
    pub fn baseline_symptoms(
        &mut self,
        session: &Session,
        all: &[Suspect],
        time: Time,
    ) -> Option<Symptoms> {
        let first = all.iter().map(|it| it.first_input).min_by_key(|it| it.step)?;
        let steps: Vec<StepIndex> = all.iter().flat_map(|it| &it.steps).copied().collect();
        self.trial_without(session, first, &steps).without.symptoms(session, time)
    }

    pub fn symptoms_without_and_alone(
        &mut self,
        session: &Session,
        own: &Suspect,
        all: &[Suspect],
        time: Time,
    ) -> Option<[Symptoms; 2]> {
        let alone = self.solo(session, own, all)?.symptoms(session, time)?;
        let trial = self.trial_without(session, own.first_input, &own.steps);
        Some([trial.without.symptoms(session, time)?, alone])
    }

    fn forget_outdated(&mut self, presses: &Presses) {
        let (old, new) = (self.presses.all(), presses.all());
        let same = old.iter().zip(new).take_while(|(old, new)| old == new).count();
        let changes = [old.get(same), new.get(same)].into_iter().flatten();
        if let Some(time) = changes.map(|press| press.inputs[0].time).min() {
            self.trials.retain(|trial| !trial.has_reached(time));
            let step = old.get(same).map_or(StepIndex::MAX, |press| press.inputs[0].step);
            self.solos.retain(|(own, solo)| *own < step && solo.replay.run.now() < time);
            let trials = self.trials.iter_mut().flat_map(|it| [&mut it.with, &mut it.without]);
            trials
                .chain(self.solos.iter_mut().map(|it| &mut it.1.replay))
                .for_each(Replay::forget_symptoms);
            self.presses = presses.clone();
        }
    }
}

/// Moves the entry at `kept`, or else a new one, to the end of a cache. The least recently used entry makes room.
fn reuse<T>(cache: &mut Vec<T>, kept: Option<usize>, create: impl FnOnce() -> T) -> &mut T {
    let entry = kept.map_or_else(create, |index| cache.remove(index));
    if cache.len() > 2 * REVIEWED_MAX {
        cache.remove(0);
    }
    cache.push(entry);
    cache.last_mut().expect("an entry was just added")
}

fn end_of_influence(fault: &FaultRecord, scene: &Scene) -> Time {
    let recovered = fault.reached(FaultStage::Recovered).map_or(Time::ZERO, |it| it.time);
    let ended = fault.ended.filter(|_| !fault.harms());
    let end = ended.map_or(scene.time, |ended| scene.time.min(recovered.max(ended + HOLD_MAX)));
    // A failure can sustain itself long after its trigger.
    let goes_on = scene.service.failed && scene.failures.last().is_some_and(|it| it.0 < end);
    if goes_on { scene.time } else { end }
}

/// Returns whether the press does more than shift events in time.
fn is_destructive(press: &Press) -> bool {
    use Input::{Crash, Cut, Partition, Pause};
    press.inputs.iter().any(|it| matches!(it.input, Crash(_) | Pause(_) | Cut(..) | Partition(_)))
}
