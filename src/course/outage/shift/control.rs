//! Cancelling an action, copying a shift, and following a shift with a recorder.

use std::rc::Rc;

use faultline_play::analysis::tracing::Recorder;
use faultline_play::script::Line;
use faultline_sim::{Span, Time};

use super::{OnCallShift, ShiftEnd, delayed_line};

impl OnCallShift {
    /// Cancels the action in progress, if there is one. It has had no effect yet, so the shift continues as if the
    /// operator had waited instead, and neither links nor submissions record it.
    pub fn cancel_action(&mut self) {
        if !self.is_action_in_progress() || self.end.is_some() {
            return;
        }

        for line in self.lines_of_latest_action() {
            if let Some(index) = self.script.lines.iter().rposition(|it| *it == line) {
                self.script.lines.remove(index);
            }
        }

        self.issued_actions.pop();
        self.runner.continue_with(Rc::new(self.script.clone()), self.run.as_ref());
        self.end = self.is_restored_if_cancelled.then_some(ShiftEnd::Restored);
    }

    /// Brings the charts and traces of a recorder up to the present second.
    pub fn update_recorder(&self, recorder: &mut Recorder) {
        let now = Time::ZERO + Span::from_secs(self.now());
        if recorder.follow(&self.outage.setup, &self.inputs, now).is_ok() {
            recorder.advance(u64::MAX);
        }
    }

    /// Returns the script lines of the latest action, with their absolute times.
    pub(super) fn lines_of_latest_action(&self) -> Vec<Line> {
        let Some(issued) = self.issued_actions.last() else { return Vec::new() };
        let action = &self.outage.actions[issued.action];
        let delay = Span::from_secs(issued.at + action.duration_seconds);
        action.lines.iter().map(|line| delayed_line(line, delay)).collect()
    }

    /// Returns an independent copy of the shift.
    pub(in crate::outage) fn fork(&self) -> OnCallShift {
        OnCallShift {
            run: self.run.snapshot(),
            outage: self.outage.clone(),
            inputs: self.inputs.clone(),
            runner: self.runner.clone(),
            script: self.script.clone(),
            rejected_lines: self.rejected_lines.clone(),
            traffic: self.traffic.clone(),
            metric_samples: self.metric_samples.clone(),
            logs: self.logs.clone(),
            last_logged_at: self.last_logged_at.clone(),
            issued_actions: self.issued_actions.clone(),
            actions_to_replay: self.actions_to_replay.clone(),
            ..*self
        }
    }
}
