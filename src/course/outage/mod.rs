//! Outages: challenges in which the learner is on call, and sees only what an operator would see.
//!
//! An outage is a kind of lesson file, and `docs/outage_files.md` is the reference for its format. The file's script lines
//! inject the fault and are hidden from the learner. The learner responds with the operator actions that the file
//! defines.
//!
//! | type | role |
//! |---|---|
//! | [`Outage`] | the parsed file |
//! | [`Briefing`], [`SystemMap`] | how the page arranges its charts, actions and parts |
//! | [`incident`] | generates an outage for a design |
//! | [`OnCallShift`] | one attempt, which only moves forward |
//! | [`Dashboard`] | all that the learner may see of a shift |
//! | [`Debrief`] | the shift compared with doing nothing, and with a better design |
//!
//! A shift advances by whole simulated seconds, and the page displays each second as one minute. In this module, a time
//! that is a plain number is in simulated seconds since the start of the run.

mod briefing;
mod check;
mod dashboard;
mod debrief;
mod guessing;
pub mod incident;
mod link;
mod map;
mod metric;
mod par;
mod plan;
mod read;
mod review;
mod shift;
mod sliced;

use faultline_kit::Setup;
use faultline_play::script::Line;
use faultline_sim::Ppm;

use crate::hint::Hint;

pub use briefing::{ActionNote, Briefing, CHANGE_AUTHOR};
pub(crate) use check::THINKING_TIME_SECONDS;
pub(crate) use check::check_graded;
pub use check::{check, check_seed};
pub(crate) use dashboard::AUTHOR_CONTEXT;
pub(crate) use dashboard::format_time_of_day;
pub use dashboard::{
    ChartSeries, Dashboard, ErrorBudget, IncidentMessage, IssuedActionView, Traffic,
};
pub use debrief::{Debrief, RunSummary};
pub use faultline_sim::system::{DesignPartKind, MapPart, SystemMap};
pub use guessing::Strategy;
pub use incident::wording::translate_text;
pub use link::{ShiftLink, ShiftLinkError, pack_text, unpack_text};
pub use map::{has_failed_call, silent_replicas};
pub use metric::OutageMetric;
pub use par::Par;
pub use plan::{Plan, PlanError, PlanStep};
pub(crate) use read::{OutageFile, read};
pub use review::{ActionEffect, ActionReview, format_budget, post_mortem, review_actions};
pub(crate) use shift::line_at;
pub use shift::{IssueActionError, IssuedAction, OnCallShift, ShiftEnd, ShiftError};
pub use sliced::Sliced;

/// A parsed outage. [`Lesson::outage`](crate::lesson::Lesson::outage) holds it, and the lesson's second card has the
/// question about the cause.
#[derive(Clone, Debug, PartialEq)]
pub struct Outage {
    /// The simulated system. Its seed also determines the delay that is added to the times of `hidden_lines`.
    pub setup: Setup,
    /// The displayed time of day at the start of the run, in minutes since midnight.
    pub start_minute: u64,
    /// The share of requests that a healthy service serves.
    pub availability_goal: Ppm,
    /// The error budget, in seconds of complete outage.
    pub budget_seconds: u64,
    /// How long the goal must hold for the service to count as restored, in seconds.
    pub hold_seconds: u64,
    /// The number of other seeds that [`check`](check()) tries.
    pub extra_seeds: u64,
    /// The text of the alert. It names a symptom.
    pub alert: String,
    /// The paragraphs of the runbook, which describes the system to the operator.
    pub runbook: Vec<String>,
    /// The charts of the dashboard.
    pub charts: Vec<OutageChart>,
    /// The rules that write the logs.
    pub log_rules: Vec<LogRule>,
    /// The script lines that the learner does not see. They inject the fault and post the messages in the incident
    /// channel. Each line has an absolute time.
    pub hidden_lines: Vec<Line>,
    /// The operator's actions, in the order of the buttons.
    pub actions: Vec<OperatorAction>,
    /// The plans that restore the service. The first plan is shown after the last hint. The list is empty if the outage
    /// is homework.
    pub solutions: Vec<Plan>,
    /// Further plans that must fail, besides those that [`check`](check()) always tries.
    pub failing_plans: Vec<Plan>,
    /// The hints, in the order in which they are revealed. A hint's spotlight is the title of a chart.
    pub hints: Vec<Hint>,
    /// A design that avoids the outage. If the file has none, this is the unchanged design with an empty text.
    pub counterfactual: Counterfactual,
    /// The debrief's account of the real incident.
    pub report: IncidentReport,
}

/// A chart of the dashboard.
#[derive(Clone, Debug, PartialEq)]
pub struct OutageChart {
    /// Line number in the outage file.
    pub line: usize,
    /// The chart's heading.
    pub title: String,
    /// The plotted metric.
    pub figure: OutageMetric,
    /// A horizontal line, such as a timeout: its value and its label.
    pub mark: Option<(u64, String)>,
}

/// Writes a log line while a metric is above or below a threshold.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRule {
    /// Line number in the outage file.
    pub line: usize,
    /// The watched metric.
    pub metric: OutageMetric,
    /// Whether the rule fires when the metric is above the threshold, rather than below it.
    pub is_above: bool,
    /// The threshold, in the metric's unit.
    pub threshold: u64,
    /// The log line. `{}` is replaced by the metric's value.
    pub text: String,
}

/// Something that the operator can do.
#[derive(Clone, Debug, PartialEq)]
pub struct OperatorAction {
    /// Line number in the outage file.
    pub line: usize,
    /// The text of its button.
    pub label: String,
    /// The number of seconds until the action takes effect. The operator can do nothing else meanwhile.
    pub duration_seconds: u64,
    /// The action's script lines. Each line's time counts from the moment at which the action takes effect.
    pub lines: Vec<Line>,
}

/// A variant of the system with one design change that avoids the outage.
#[derive(Clone, Debug, PartialEq)]
pub struct Counterfactual {
    /// Line number in the outage file.
    pub line: usize,
    /// A sentence that describes the change.
    pub text: String,
    /// The changed system.
    pub setup: Setup,
}

/// The real incident behind an outage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IncidentReport {
    /// The title and the URL of the published report.
    pub source: Option<(String, String)>,
    /// Facts from the report, one paragraph each.
    pub facts: Vec<String>,
    /// How the model differs from the report, one paragraph each.
    pub model_differences: Vec<String>,
    /// The ids of the labs that teach the mechanism.
    pub labs: Vec<&'static str>,
}

impl Outage {
    /// Returns the same outage with another seed.
    pub fn with_seed(mut self, seed: u64) -> Outage {
        self.setup.seed = seed;
        self.counterfactual.setup.seed = seed;
        self
    }

    /// Returns the same outage with the counterfactual design.
    pub fn with_counterfactual_design(&self) -> Outage {
        Outage { setup: self.counterfactual.setup.clone(), ..self.clone() }
    }

    /// Returns whether the file describes a design that avoids the outage.
    pub fn has_counterfactual(&self) -> bool {
        !self.counterfactual.text.is_empty()
    }

    /// Returns the same outage without charts and logs, which plays faster.
    fn unmonitored(&self) -> Outage {
        Outage { charts: Vec::new(), log_rules: Vec::new(), ..self.clone() }
    }

    /// Returns the same system without its fault. The messages in the incident channel are kept.
    pub fn without_fault(&self) -> Outage {
        let mut healthy = self.clone();
        healthy
            .hidden_lines
            .retain(|line| matches!(line.act, faultline_play::script::Action::Say(_)));
        healthy
    }
}
