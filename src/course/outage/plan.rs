//! Plans: sequences of an operator's actions, as in `Pause all calls > wait 5s > Resume calls`.

use std::fmt;

use faultline_play::script::{suggest, values};
use faultline_sim::{Span, tr};

use super::{OperatorAction, Outage, translate_text};

/// Maximum duration of a wait or of an action, in seconds.
pub(super) const STEP_SECONDS_MAX: u64 = 120;

/// A sequence of actions and waits. The first step begins when the alert fires. Each later step begins when the
/// previous step is done.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// Line number in the outage file, or 0 if the plan does not come from a file.
    pub line: usize,
    /// The plan's steps, in order.
    pub steps: Vec<PlanStep>,
}

/// One step of a [`Plan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlanStep {
    /// Does nothing for this many seconds.
    Wait(u64),
    /// Issues the operator action with this index.
    Action(usize),
}

/// The reason why a [`Plan`] cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanError {
    /// A step is neither a wait nor one of the outage's actions.
    UnknownAction {
        /// The step as it was written.
        step: String,
        /// The labels of the outage's actions.
        labels: Vec<String>,
    },
    /// The duration of a wait is invalid. The string gives the reason.
    InvalidWait(String),
}

impl fmt::Display for PlanError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PlanError::UnknownAction { step, labels } => {
                write!(f, "there is no action `{step}`; ")?;
                match suggest::nearest_match(step, labels.iter().map(String::as_str)) {
                    Some(near) => write!(f, "did you mean `{near}`?"),
                    None => write!(f, "there are `{}`", labels.join("`, `")),
                }
            }
            PlanError::InvalidWait(why) => f.write_str(why),
        }
    }
}

impl std::error::Error for PlanError {}

impl From<PlanError> for String {
    fn from(error: PlanError) -> String {
        error.to_string()
    }
}

impl Plan {
    /// Parses steps that are separated by `>`. A step is either `wait` followed by a duration, or the label or number
    /// of an action.
    pub fn read(text: &str, actions: &[OperatorAction]) -> Result<Plan, PlanError> {
        let text = text.replace("->", ">").replace('→', ">");
        let steps = text.split('>').map(str::trim).filter(|step| !step.is_empty());
        let steps = steps.map(|step| read_step(step, actions)).collect::<Result<_, _>>()?;
        Ok(Plan { line: 0, steps })
    }

    /// Returns the plan that issues these actions one after the other.
    pub fn from_actions(actions: impl IntoIterator<Item = usize>) -> Plan {
        Plan { line: 0, steps: actions.into_iter().map(PlanStep::Action).collect() }
    }

    /// Returns the indexes of the plan's actions.
    pub fn action_indexes(&self) -> impl Iterator<Item = usize> {
        self.steps.iter().filter_map(|step| match step {
            PlanStep::Action(action) => Some(*action),
            PlanStep::Wait(_) => None,
        })
    }

    /// Returns each step as the learner reads it.
    pub fn describe(&self, outage: &Outage) -> Vec<String> {
        let describe = |step: &PlanStep| match *step {
            PlanStep::Wait(seconds) => tr!("Wait {minutes} min", minutes = seconds),
            PlanStep::Action(action) => translate_text(&outage.actions[action].label),
        };
        self.steps.iter().map(describe).collect()
    }
}

fn read_step(text: &str, actions: &[OperatorAction]) -> Result<PlanStep, PlanError> {
    let by_label = actions.iter().position(|action| is_same_label(&action.label, text));
    let by_number = || text.parse::<usize>().ok()?.checked_sub(1).filter(|it| *it < actions.len());
    if let Some(action) = by_label.or_else(by_number) {
        return Ok(PlanStep::Action(action));
    }
    if let Some(time) = text.to_lowercase().strip_prefix("wait ") {
        return parse_whole_seconds(time).map(PlanStep::Wait).map_err(PlanError::InvalidWait);
    }

    let labels = actions.iter().map(|action| action.label.clone()).collect();
    Err(PlanError::UnknownAction { step: text.into(), labels })
}

/// Returns whether two labels differ at most in case and punctuation.
pub(super) fn is_same_label(one: &str, other: &str) -> bool {
    let letters = |text: &str| text.to_lowercase().replace(|it: char| !it.is_alphanumeric(), "");
    letters(one) == letters(other)
}

/// Parses a time of 1 to [`STEP_SECONDS_MAX`] whole seconds.
pub(super) fn parse_whole_seconds(text: &str) -> Result<u64, String> {
    let span = values::span(text, "s")?;
    let seconds = span.us() / 1_000_000;
    if span != Span::from_secs(seconds) || !(1..=STEP_SECONDS_MAX).contains(&seconds) {
        return Err(format!(
            "expected whole seconds from 1s to {STEP_SECONDS_MAX}s, not `{text}`; the learner sees each second as a minute"
        ));
    }
    Ok(seconds)
}
