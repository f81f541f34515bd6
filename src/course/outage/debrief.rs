//! The debrief, which compares a shift with doing nothing, and with a design that avoids the outage.

use std::rc::Rc;

use faultline_play::script::{Action, Line, Script};
use faultline_sim::{StepIndex, tr};

use super::shift::{MILLION, line_at, time_of_line};
use super::{
    CHANGE_AUTHOR, IncidentMessage, OnCallShift, Plan, ShiftEnd, ShiftError, translate_text,
};

/// Three runs with the same seed and the same fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Debrief {
    /// The learner's shift.
    pub learner_run: RunSummary,
    /// The same shift without any action.
    pub without_action: RunSummary,
    /// The run in which the same fault hits the design that avoids the outage. The operator takes no action in this
    /// run.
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
    /// The script that repeats the run, including the hidden fault that caused the outage.
    pub script: Script,
    /// The step at which the alert fired.
    pub alert_step: Option<StepIndex>,
}

impl Debrief {
    /// Builds the debrief by playing the two comparison runs: one without operator actions, and one with the better
    /// design.
    pub fn new(shift: &OnCallShift) -> Result<Debrief, ShiftError> {
        let idle_shift = OnCallShift::play(shift.outage.clone(), &Plan::default())?;
        let mut counterfactual =
            OnCallShift::new(Rc::new(shift.outage.with_counterfactual_design()))?;
        while counterfactual.end.is_none() && counterfactual.now() < idle_shift.now() {
            counterfactual.advance();
        }

        Ok(Debrief {
            learner_run: shift.summary(),
            without_action: idle_shift.summary(),
            counterfactual: counterfactual.summary(),
        })
    }
}

impl RunSummary {
    /// Returns the second at which the alert fired.
    pub fn alert_second(&self) -> Option<u64> {
        (self.failed_percent.len() as u64).checked_sub(self.duration?)
    }

    /// Returns the script with the cause as the caption of the alert. It omits the list of changes, because a harmless
    /// change would read as the explanation.
    pub fn script_with_cause(&self, cause: &str) -> Script {
        let mut script = self.script.clone();
        let is_change = |text: &str| IncidentMessage::new(0, text).from == CHANGE_AUTHOR;
        script.lines.retain(|line| !matches!(&line.act, Action::Say(text) if is_change(text)));
        for line in &mut script.lines {
            if let Action::Say(text) = &mut line.act {
                *text = translate_caption(text);
            }
        }

        let caption = Action::Say(tr!(
            "The cause of the incident: “{cause}”",
            cause = translate_text(cause).replace('#', "\\#")
        ));
        script.lines.extend(self.alert_second().map(|at| line_at(at.saturating_sub(1), caption)));
        script.lines.sort_by_key(time_of_line);
        script
    }

    /// Describes the result in displayed minutes, such as `Restored in 14 min`.
    pub fn describe_result(&self) -> String {
        match (self.duration, self.end) {
            (None, _) => tr!("No outage").into(),
            (Some(duration), Some(ShiftEnd::Restored)) => tr!("Restored in {duration} min"),
            (Some(duration), _) => tr!("Still down after {duration} min"),
        }
    }
}

impl OnCallShift {
    /// Returns the result so far. The result reveals the cause of the outage, so show it only in the debrief.
    pub fn summary(&self) -> RunSummary {
        let captions = self.issued_actions.iter().map(|order| {
            let label = &self.outage.actions[order.action].label;
            line_at(order.at, Action::Say(format!("You: {label}.")))
        });
        let stop = line_at(self.now(), Action::Stop);
        let mut lines: Vec<Line> =
            self.applied_lines().cloned().chain(captions).chain([stop]).collect();

        lines.sort_by_key(time_of_line);
        let percent = |share: u64| (share * 100 + MILLION / 2) / MILLION;
        RunSummary {
            end: self.end,
            duration: self.alert.map(|(alert, _)| self.now() - alert),
            budget_spent: self.outage.budget_seconds - self.budget().remaining,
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

/// Translates a post that a script shows as a caption.
fn translate_caption(caption: &str) -> String {
    let written = IncidentMessage::new(0, caption);
    let post = written.clone().translated();
    let value = post.text.replace('#', "\\#");
    match post.author() {
        _ if post.text == written.text => caption.into(),
        "" => value,
        label => tr!("{label}: {value}"),
    }
}
