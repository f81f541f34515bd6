//! The debrief, which compares a shift with doing nothing, and with a design that avoids the outage.

use std::rc::Rc;

use faultline_sim::StepIndex;

use super::shift::{MILLION, line_at, time_of};
use super::{Plan, Shift, ShiftEnd, ShiftError};
use crate::script::{Action, Line, Script};

/// Three runs with the same seed and the same fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Debrief {
    /// The learner's shift.
    pub learner: RunSummary,
    /// The same shift without any action.
    pub without_action: RunSummary,
    /// The better design without any action.
    pub counterfactual: RunSummary,
}

/// The result of one run, with the script that replays it in the player.
#[derive(Clone, Debug, PartialEq)]
pub struct RunSummary {
    /// How the run ended. It is `None` if the learner gave up.
    pub end: Option<ShiftEnd>,
    /// The number of seconds from the alert to the end. It is `None` if no alert fired.
    pub duration: Option<u64>,
    /// The part of the error budget that was used, in seconds of complete outage.
    pub budget_spent: u64,
    /// The share of failed requests in each second, in percent.
    pub failed_percent: Vec<u64>,
    /// The script that repeats the run, cause included.
    pub script: Script,
    /// The step at which the alert fired.
    pub alert_step: Option<StepIndex>,
}

impl Debrief {
    /// Plays the two other runs.
    pub fn new(shift: &Shift) -> Result<Debrief, ShiftError> {
        let nothing = Shift::play(shift.outage.clone(), &Plan::default())?;
        let mut otherwise = Shift::new(Rc::new(shift.outage.with_counterfactual_design()))?;
        while otherwise.end.is_none() && otherwise.now() < nothing.now() {
            otherwise.advance();
        }
        Ok(Debrief {
            learner: shift.summary(),
            without_action: nothing.summary(),
            counterfactual: otherwise.summary(),
        })
    }
}

impl RunSummary {
    /// Describes the result in displayed minutes, such as `Restored in 14 min`.
    pub fn describe_result(&self) -> String {
        match (self.duration, self.end) {
            (None, _) => "No outage".into(),
            (Some(duration), Some(ShiftEnd::Restored)) => format!("Restored in {duration} min"),
            (Some(duration), _) => format!("Still down after {duration} min"),
        }
    }
}

impl Shift {
    /// Returns the result so far. It reveals the cause, so show it only in the debrief.
    pub fn summary(&self) -> RunSummary {
        let captions = self.orders.iter().map(|order| {
            let label = &self.outage.actions[order.action].label;
            line_at(order.at, Action::Say(format!("You: {label}.")))
        });
        let stop = line_at(self.now(), Action::Stop);
        let mut lines: Vec<Line> =
            self.applied_lines().cloned().chain(captions).chain([stop]).collect();
        lines.sort_by_key(time_of);
        let percent = |share: u64| (share * 100 + MILLION / 2) / MILLION;
        RunSummary {
            end: self.end,
            duration: self.alert.map(|(alert, _)| self.now() - alert),
            budget_spent: self.outage.budget - self.budget().remaining,
            failed_percent: self
                .traffic
                .iter()
                .map(|second| percent(second.failed_share))
                .collect(),
            script: Script { setup: self.outage.setup.clone(), lines, digest: None },
            alert_step: self.alert.map(|(_, step)| step),
        }
    }
}
