//! The result of a successful search, as an explanation and a script.

use std::fmt;

use crate::script::{Action, Condition, Line, Script, Trigger};
use faultline_kit::Setup;
use faultline_sim::{StepIndex, Time};

use super::explain::explain_finding;
use super::objective::SearchObjective;
use super::shrink::FailingTrace;
use super::{Target, TimedInput};

/// A shrunk sequence of actions that breaks the search's target.
#[derive(Clone, Debug)]
pub struct Counterexample {
    /// The setup of the run, including its seed.
    pub setup: Setup,
    /// The actions, in order.
    pub acts: Vec<TimedInput>,
    /// The property that was broken.
    pub target: Target,
    /// The step at which the target became broken.
    pub step: StepIndex,
    /// The simulated time at which the target became broken.
    pub time: Time,
    /// The time at which the target had been broken for long enough to count.
    pub end: Time,
    /// One sentence on the faults and their effect.
    pub why: String,
    /// Whether the corrected variant survives the same actions, or `None` if that does not apply.
    pub is_survived: Option<bool>,
}

impl Counterexample {
    pub(super) fn new(finding: &FailingTrace, objective: &SearchObjective) -> Counterexample {
        let FailingTrace { trace, broken } = finding;
        let target = objective.target(trace.setup.lab());
        let was_compared = objective.promise.is_none() && target.needs_comparison(&trace.setup);
        Counterexample {
            setup: trace.setup.clone(),
            acts: trace.acts.clone(),
            target,
            step: broken.step,
            time: broken.since,
            end: broken.time,
            why: explain_finding(finding, objective),
            is_survived: was_compared.then_some(objective.needs_comparison),
        }
    }

    /// Returns a script that reproduces the failure, and stops once the failure has lasted long enough.
    pub fn script(&self) -> Script {
        let mut actions: Vec<(Time, Action)> =
            self.acts.iter().map(|act| (act.at, Action::from(act.input.clone()))).collect();
        let expected = match self.target {
            Target::Goal(name) => Some(Condition::Not(Box::new(Condition::Goal(name)))),
            Target::Not(name) => Some(Condition::Goal(name)),
            Target::Invariants | Target::Invariant(_) | Target::Users => None,
        };

        actions.extend(expected.map(|condition| (self.end, Action::Expect(condition))));
        actions.push((self.end, Action::Stop));
        let line =
            |(index, (time, act))| Line { number: index + 2, trigger: Trigger::At(time), act };
        let lines = actions.into_iter().enumerate().map(line).collect();
        Script { setup: self.setup.clone(), lines, digest: None }
    }

    /// Returns the script with an opening caption that explains the failure.
    pub fn story(&self) -> Script {
        let mut story = self.script();
        let act = Action::Say(self.why.replace('{', "{{").replace('}', "}}"));
        story.lines.insert(0, Line { number: 2, trigger: Trigger::At(Time::ZERO), act });
        for (index, line) in story.lines.iter_mut().enumerate() {
            line.number = index + 2;
        }
        story
    }
}

/// Prints the script, preceded by the explanation as comments.
impl fmt::Display for Counterexample {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "# {}", self.why)?;
        if self.is_survived == Some(true) {
            writeln!(f, "# The corrected variant survives the same actions.")?;
        }
        write!(f, "{}", self.script())
    }
}
