//! Runs one adversary against one run, and records its actions as a script.

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, Span, Time, Violation};

use super::adversary::Adversary;

/// The duration and intensity of an attack.
#[derive(Clone, Copy, Debug)]
pub struct Attack {
    /// Duration of the attack, in simulated time.
    pub time: Span,
    /// Mean time between actions.
    pub pace: Span,
    /// Whether the adversary may wipe disks, which most protocols do not claim to survive.
    pub wipe: bool,
}

/// An input and the time at which it is applied.
#[derive(Clone, Debug, PartialEq)]
pub struct TimedInput {
    /// The simulated time.
    pub at: Time,
    /// The input to apply.
    pub input: Input,
}

/// A run that violates an invariant.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The setup of the run.
    pub setup: Setup,
    /// The actions that lead to the violation, in order.
    pub acts: Vec<TimedInput>,
    /// The violation that the actions cause.
    pub violation: Violation,
}

impl Failure {
    /// Returns a script that reproduces the failure.
    pub fn script(&self) -> String {
        script(&self.setup, &self.acts, self.violation.time)
    }
}

/// Formats a setup and actions as a script that stops at `end`.
pub fn script(setup: &Setup, acts: &[TimedInput], end: Time) -> String {
    let mut script = format!("{setup}\n");
    for TimedInput { at, input } in acts {
        script.push_str(&format!("{} {input}\n", at.to_script()));
    }
    script.push_str(&format!("{} stop\n", end.to_script()));
    script
}

/// The actions of an attack and their result.
pub struct AttackResult {
    /// The accepted actions, in order.
    pub acts: Vec<TimedInput>,
    /// The run in its final state: at the first violation, or at the end of the attack.
    pub run: Box<dyn Run>,
    /// The failure, if an invariant was violated.
    pub failure: Option<Failure>,
}

/// Runs an adversary against a fresh run. `seed` drives the adversary, and the setup's seed drives the world. Fails
/// only if the setup is invalid.
pub fn attack(setup: &Setup, seed: u64, attack: Attack) -> Result<AttackResult, String> {
    let mut attacked = AttackResult { acts: Vec::new(), run: setup.start()?, failure: None };
    attacked.again(setup, seed, attack);
    Ok(attacked)
}

impl AttackResult {
    /// Continues the attack with a new adversary.
    pub fn again(&mut self, setup: &Setup, seed: u64, attack: Attack) {
        let mut adversary = Adversary::new(setup, seed, attack);
        let mut at = self.run.now();
        let end = at + attack.time;
        loop {
            at = at + adversary.next_delay();
            run_until(&mut *self.run, at.min(end));
            if let Some(violation) = self.run.violations().first().cloned() {
                let setup = setup.clone();
                let acts = self.acts.clone();
                self.failure = Some(Failure { setup, acts, violation });
                return;
            }
            if at >= end {
                return;
            }

            if let Some(input) = adversary.choose_action(&*self.run) {
                self.act(input);
            }
        }
    }

    /// Applies an input now, and records it unless it is rejected.
    pub fn act(&mut self, input: Input) {
        if self.run.apply(&input).is_ok() {
            self.acts.push(TimedInput { at: self.run.now(), input });
        }
    }
}

/// Replays actions on a fresh run, up to `end` or the first violation. Skips any action that the run rejects. Fails
/// only if the setup is invalid.
pub fn replay(setup: &Setup, acts: &[TimedInput], end: Time) -> Result<Box<dyn Run>, String> {
    let mut run = setup.start()?;
    for TimedInput { at, input } in acts {
        run_until(&mut *run, *at);
        // An action may have become invalid because an earlier one was removed.
        let _ = run.apply(input);
    }
    run_until(&mut *run, end);
    Ok(run)
}
