//! Causal chains, which answer "What led to this?".

use std::iter::successors;
use std::rc::Rc;

use faultline_sim::faults::FaultStage;
use faultline_sim::language::join_sentences;
use faultline_sim::{Cause, Step, StepIndex, trn};

use super::{Session, WhyLink};
use crate::session::marks::{MarkKind, StepMark};

/// Maximum number of steps that "Why?" follows back.
const CAUSAL_CHAIN_STEPS_MAX: usize = 1_000;

/// Maximum number of steps that are shown of a call's way through the system.
const CALL_STEPS_MAX: usize = 8;

/// Maximum number of steps that are searched for a call's outcome.
const SCANNED_STEPS_MAX: usize = 200_000;

impl Session {
    /// Returns the causal chain from a step back to its root cause: an input or a node's start. Consecutive repeats,
    /// such as heartbeats, become one link with a count. If the chain contains a cycle, such as a client that sends one
    /// request after another, only the last iteration is reported.
    ///
    /// From a timeout, the chain leads to the call's outcome, to the call itself, and on to the fault.
    pub fn why(&mut self, step: StepIndex) -> Vec<WhyLink> {
        let mut chain: Vec<WhyLink> = Vec::new();
        let mut reported: Vec<Rc<Step>> = Vec::new();
        let mut before = 0;
        let mut next = Some(step);
        for _ in 0..CAUSAL_CHAIN_STEPS_MAX {
            let Some((step, full)) = next.and_then(|step| Some((step, self.step_at(step)?))) else {
                break;
            };

            let sentence = self.sentence(&full);
            match chain.last() {
                Some(last) if last.sentence == sentence => before += 1,
                Some(_) if reported.iter().any(|known| is_same_cycle_phase(known, &full)) => {}
                Some(_) | None => {
                    append_repeat_count(&mut chain, std::mem::take(&mut before));
                    chain.push(WhyLink { step, time: full.time, node: full.node, sentence });
                    reported.push(Rc::clone(&full));
                }
            }

            if let Some(steps) = self.explain_timeout(&full) {
                append_repeat_count(&mut chain, before);
                for step in steps {
                    let Some(full) = self.step_at(step) else { continue };
                    let sentence = self.sentence(&full);
                    chain.push(WhyLink { step, time: full.time, node: full.node, sentence });
                }
                return chain;
            }

            let mut cause = full.blames.or(full.parent);
            if before > 0 {
                let skipped = self.timer_repeats_before(step);
                before += skipped.0;
                cause = skipped.1.or(cause);
            }

            let by_input = matches!(full.cause, Cause::Input { .. });
            next = cause.filter(|&cause| cause < step && !by_input);
        }

        append_repeat_count(&mut chain, before);
        chain
    }

    /// Returns the steps that explain a timeout, newest first: its call's outcome, the call itself, and the fault.
    /// Returns `None` if the step is no timeout, or if neither a fault nor a lost message explains it.
    fn explain_timeout(&self, timeout: &Step) -> Option<Vec<StepIndex>> {
        if !matches!(&timeout.cause, Cause::Timer(name) if self.run.is_timeout(name)) {
            return None;
        }

        let marks = self.marks();
        let call = timeout.parent?;
        let effects = self.effects_of_call(call, timeout);
        let harmful = self.harmful_injections(timeout);
        let first = |condition: &dyn Fn(&StepMark) -> bool| {
            effects.iter().copied().find(|step| marks.get(*step).is_some_and(condition))
        };
        let obstructed = first(&|it| it.blames.is_some_and(|fault| harmful.contains(&fault)))
            .or_else(|| first(&|it| it.blames.is_some() || it.kind == MarkKind::Undelivered));

        // A call that met no fault may be waiting behind others that did.
        let fault = match obstructed {
            Some(step) => marks.get(step)?.blames,
            None => Some(timeout.blames.or(harmful.last().copied())?),
        };
        let fate = obstructed.or(effects.last().copied());
        let way = successors(fate, |step| marks.get(*step)?.parent.filter(|it| *it > call));
        let mut steps: Vec<StepIndex> =
            way.take(CALL_STEPS_MAX).chain([call]).chain(fault).collect();

        steps.sort_unstable_by(|one, other| other.cmp(one));
        steps.dedup();
        Some(steps)
    }

    /// Returns the steps before `timeout` that followed from the messages of the step `call`, oldest first.
    fn effects_of_call(&self, call: StepIndex, timeout: &Step) -> Vec<StepIndex> {
        let mut effects = Vec::new();
        for (step, mark) in self.marks().range(call + 1..timeout.index).take(SCANNED_STEPS_MAX) {
            let follows =
                mark.parent.is_some_and(|it| it == call || effects.binary_search(&it).is_ok());
            // The caller's own timers lead to its other work.
            if follows && !(mark.kind == MarkKind::Timer && mark.node == timeout.node) {
                effects.push(step);
            }
        }
        effects
    }

    /// Returns the steps that injected the faults that are doing harm after `step`. Those with a failure come last.
    fn harmful_injections(&self, step: &Step) -> Vec<StepIndex> {
        if self.inputs().next().is_none_or(|first| first.step > step.index) {
            return Vec::new();
        }
        let mut faults = self.history().run_at(step.index + 1, step.time).faults();
        faults.retain(|it| it.harms() && self.history().input_at(it.introduced().step).is_some());
        faults.sort_by_key(|fault| fault.has(FaultStage::Failure));
        faults.iter().map(|fault| fault.introduced().step).collect()
    }

    /// Counts the preceding steps in which the same node's timer re-armed itself at a constant interval. Also returns
    /// the step that caused the first step of that series. This reads only the steps' marks, so a long series of
    /// heartbeats needs no replay.
    fn timer_repeats_before(&self, step: StepIndex) -> (u32, Option<StepIndex>) {
        let marks = self.marks();
        let parent = |mark: &StepMark| {
            if mark.kind != MarkKind::Timer || mark.blames.is_some() {
                return None;
            }
            let before = marks.get(mark.parent?).copied()?;
            (before.kind == MarkKind::Timer && before.node == mark.node).then_some(before)
        };

        let mut count = 0;
        let mut cause = None;
        let mut interval = None;
        let mut next = marks.get(step).copied();
        while let Some(mark) = next {
            cause = mark.parent;
            next = parent(&mark).filter(|before| {
                let gap = mark.time.since(before.time);
                *interval.get_or_insert(gap) == gap && before.blames.is_none()
            });
            count += u32::from(next.is_some());
        }
        (count, cause)
    }
}

/// Returns whether two steps are the same phase of a cycle: the same node handled the same timer or kind of message,
/// and neither step was caused by a fault.
fn is_same_cycle_phase(one: &Step, other: &Step) -> bool {
    let same = match (&one.cause, &other.cause) {
        (Cause::Timer(one), Cause::Timer(other)) => one == other,
        (Cause::Deliver(one), Cause::Deliver(other)) => one.kind == other.kind,
        _ => false,
    };
    same && one.node == other.node && one.blames.is_none() && other.blames.is_none()
}

/// Appends the number of earlier repeats to the last link's sentence.
fn append_repeat_count(chain: &mut [WhyLink], before: u32) {
    if let Some(last) = chain.last_mut()
        && before > 0
    {
        let repeats = trn!(
            before,
            "The same happened once before.",
            "The same happened {before} times before."
        );
        last.sentence = join_sentences(&[&last.sentence, &repeats]);
    }
}
