//! The hooks of a lab whose [program](crate::Lab::program) describes a system.
//!
//! The page, the command line and lessons do not depend on any lab. They check, edit and search a design, which is the
//! text of such a program, through a [`Designer`], which takes and returns plain data. The nodes of such a lab are
//! [named](NodeId::named).

use std::fmt;

use faultline_sim::stage::SuggestedAction;
use faultline_sim::system::SystemMap;
use faultline_sim::tracing::SpanEvent;
use faultline_sim::{NodeId, Panel, Ppm, Scene, Span, Value, tr};

use crate::{Run, Setup};

/// The functions that check, edit and search a design's text.
pub struct Designer {
    /// Returns the first error in a design's text.
    pub check: fn(&str) -> Result<(), TextError>,
    /// Returns the form for editing one element of a design, such as a part or a call. The design's text must be valid.
    pub form: fn(&str, FormSubject) -> Form,
    /// Applies a control's new value to a design's text.
    pub edit: EditFn,
    /// Starts the search for the mildest fault that does the most harm.
    pub search: fn(&Setup) -> Result<Box<dyn DesignSearch>, DesignError>,
    /// Starts checking a design against a goal of a lesson.
    pub audit: AuditFn,
    /// Returns the parts and calls of a run of the lab.
    pub map: fn(&dyn Run) -> SystemMap,
    /// Returns the labels that an edge of the stage gains while it is selected.
    pub edge_labels: fn(&dyn Run, NodeId, NodeId) -> Vec<String>,
    /// Reports the span events of a run's last step.
    pub report_spans: SpanFn,
}

impl crate::Lab {
    /// Returns the parts and calls of one of this lab's runs, if the lab has designs.
    pub fn system_map(&self, run: &dyn Run) -> Option<SystemMap> {
        self.designer.map(|it| (it.map)(run))
    }
}

/// Passes the [span events](faultline_sim::tracing) of a run's last step to a function, each with its node.
pub type SpanFn = fn(&dyn Run, &mut dyn FnMut(NodeId, SpanEvent));

/// A function that applies a form edit. It takes the design's text, the form's subject, the control's key and the
/// control's new value. It returns the new, valid text, or the reason why the change is refused.
pub type EditFn = fn(&str, FormSubject, &str, &str) -> Result<FormEdit, DesignError>;

/// Starts an audit. Takes the arguments of `goal design`, the lesson's setup, and the learner's setup.
pub type AuditFn = fn(&str, &Setup, &Setup) -> Result<Box<dyn Audit>, DesignError>;

/// An error from a [`Designer`]. Each variant holds a message for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DesignError {
    /// The design cannot be run.
    InvalidDesign(String),
    /// A change in a form was refused.
    InvalidEdit(String),
    /// A lesson's `goal design` line is not understood.
    InvalidGoal(String),
    /// The design misses the goal of an [`Audit`].
    MissedGoal(String),
}

impl DesignError {
    /// Returns the message for the user.
    pub fn message(&self) -> &str {
        use DesignError::{InvalidDesign, InvalidEdit, InvalidGoal, MissedGoal};
        let (InvalidDesign(message)
        | InvalidEdit(message)
        | InvalidGoal(message)
        | MissedGoal(message)) = self;
        message
    }
}

impl fmt::Display for DesignError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.message())
    }
}

impl std::error::Error for DesignError {}

/// An error in a design's text, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextError {
    /// The line, counted from 1.
    pub line: usize,
    /// The column in characters, counted from 1.
    pub column: usize,
    /// The cause, and how to fix it.
    pub message: String,
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {} of the design: {}", self.line, self.column, self.message)
    }
}

impl std::error::Error for TextError {}

/// The element of a design that a form edits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FormSubject {
    /// The whole design.
    #[default]
    Whole,
    /// A part, or one of its replicas.
    Part(NodeId),
    /// The call between two parts.
    Call(NodeId, NodeId),
}

/// The result of a change in a form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FormEdit {
    /// The design's text after the change.
    pub text: String,
    /// The subject to show next, such as a part that was added.
    pub subject: FormSubject,
}

/// A form that edits a design's text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Form {
    /// The small line above the title.
    pub eyebrow: String,
    /// The name of the subject.
    pub title: String,
    /// The number of the line in the design's text that declares the subject.
    pub line: Option<usize>,
    /// The buttons beside the title.
    pub header_buttons: Vec<Control>,
    /// The groups of controls that make up the body of the form.
    pub sections: Vec<Section>,
    /// The buttons that add a part.
    pub add_part_buttons: Vec<Control>,
    /// The slider for the load.
    pub load_slider: Option<Slider>,
}

/// A group of controls. An empty group is not shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    /// The heading, which may be empty.
    pub title: String,
    /// The controls.
    pub controls: Vec<Control>,
    /// Whether the section is initially collapsed.
    pub is_collapsed: bool,
}

impl Section {
    /// Returns an open section.
    pub fn new(title: impl Into<String>, controls: Vec<Control>) -> Section {
        Section { title: title.into(), controls, is_collapsed: false }
    }
}

/// A slider over a list of values. The user can also type in a value that is not in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slider {
    /// The key for [`Designer::edit`].
    pub key: String,
    /// The label.
    pub label: &'static str,
    /// Each step's value and its label.
    pub steps: Vec<(String, String)>,
    /// The index of the current step.
    pub position: usize,
}

/// An element of a form. When the user operates a control, the control's `key` is passed to [`Designer::edit`].
#[derive(Clone, Debug, PartialEq)]
pub enum Control {
    /// A slider for a number.
    Slider(Slider),
    /// A choice between a few fixed values.
    Choice {
        /// The key that identifies the control in an edit.
        key: String,
        /// The label.
        label: &'static str,
        /// Each value and its label.
        options: &'static [(&'static str, &'static str)],
        /// The current value.
        chosen: &'static str,
    },
    /// A switch, whose value is `on` or `off`.
    Switch {
        /// The key that identifies the control in an edit.
        key: String,
        /// The label.
        label: &'static str,
        /// The current state.
        is_on: bool,
    },
    /// A text field for one word.
    Name {
        /// The key that identifies the control in an edit.
        key: String,
        /// The label.
        label: &'static str,
        /// The current word.
        value: String,
    },
    /// A button, which sends its key without a value.
    Button {
        /// The key that identifies the control in an edit.
        key: String,
        /// The label.
        label: String,
        /// An explanation, which may be empty.
        about: &'static str,
    },
    /// A link that opens the form of another subject.
    Link {
        /// The name of the subject.
        label: String,
        /// A summary of the linked subject's settings.
        detail: String,
        /// The subject whose form the link opens.
        subject: FormSubject,
    },
    /// A button that applies an action to the run, and leaves the text unchanged.
    Action(SuggestedAction),
    /// A line of explanatory text.
    Note(String),
    /// A warning about a risky setting.
    Warning(String),
    /// A timeline of the attempts that a caller would make if its call were never answered.
    Attempts {
        /// The start and the end of each attempt.
        attempts: Vec<(Span, Span)>,
        /// The time within which the design's goal requires a request to be served.
        goal: Span,
    },
}

/// One run of a [`DesignSearch`]. Each call of this closure simulates at most the given number of events, and returns
/// the result once the run has finished.
pub type DesignRun = Box<dyn FnMut(u64) -> Option<Vec<u64>>>;

/// A fault search that consists of independent runs. Either [advance](DesignSearch::advance) the search, or execute its
/// [upcoming](DesignSearch::upcoming) runs on other threads. The keys and results of the runs are opaque to the caller.
pub trait DesignSearch {
    /// Returns the key of the run that the search needs now, followed by the keys of runs that it will probably need
    /// next.
    fn upcoming(&self) -> Vec<u64>;
    /// Starts the run with this key. The key may come from another search of the same setup.
    fn start_run(&self, key: u64) -> DesignRun;
    /// Accepts the result of the first upcoming run.
    fn accept(&mut self, result: &[u64]);
    /// Simulates at most `events` events. Returns whether work remains.
    fn advance(&mut self, events: u64) -> bool;
    /// Returns the number of finished runs.
    fn runs(&self) -> u64;
    /// Returns what has been found so far.
    fn report(&self) -> SearchReport;
    /// Returns whether the search has run to its end, without being stopped or reaching one of its limits.
    fn is_complete(&self) -> bool {
        true
    }
    /// Returns a change to the design that has helped in a rerun of the finding, if there is one.
    fn advice(&self) -> Option<Advice> {
        None
    }
}

/// A change to a design that has helped in a rerun of a search's finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The diagnosis of the failing run, and the result of the reruns.
    pub explanation: String,
    /// The change as an instruction, such as "Shorten the queue of db to 15".
    pub label: String,
    /// The design's text with the change.
    pub design: String,
    /// The script of the run that the change improves, if that is not [`SearchReport::script`].
    pub script: Option<String>,
}

impl Advice {
    /// Returns the advice with these fields.
    pub fn new(explanation: String, label: String, design: String) -> Advice {
        Advice { explanation, label, design, script: None }
    }
}

/// The result of a [`DesignSearch`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchReport {
    /// The verdict's name in JSON, such as `stays-down`.
    pub verdict: &'static str,
    /// Whether the search found a fault that harms the design.
    pub is_broken: bool,
    /// The verdict in a few words.
    pub title: String,
    /// The fault and its effect.
    pub description: String,
    /// A general hint, which may be empty. [`DesignSearch::advice`] has the advice for this design.
    pub advice: &'static str,
    /// A description of the faults that were tried, and of the search's limits.
    pub search_scope: String,
    /// The single points of failure.
    pub single_points_of_failure: Vec<String>,
    /// A script that shows the finding.
    pub script: Option<String>,
    /// The number of runs.
    pub runs: u64,
    /// The number of events in all runs.
    pub events: u64,
}

impl SearchReport {
    /// Returns the sentence that lists the single points of failure. A crash proves nothing about a design that fails
    /// anyway.
    pub fn single_points_sentence(&self) -> String {
        match (&self.single_points_of_failure[..], self.verdict) {
            ([], "misses-without-fault" | "incomplete") => {
                tr!("Single points of failure: not known.").into()
            }
            ([], _) => tr!("Single points of failure: none found.").into(),
            (parts, _) => tr!("Single points of failure: {parts}.", parts = parts.join(", ")),
        }
    }
}

/// The check of a design against one goal of a lesson. It runs incrementally.
pub trait Audit {
    /// Simulates at most `events` events. Returns the result once it is known; an error says why the goal is missed.
    fn poll(&mut self, events: u64) -> Option<Result<(), DesignError>>;
    /// Returns the search that the check is waiting for, if it has one.
    fn search(&self) -> Option<&dyn DesignSearch> {
        None
    }
    /// Passes a run's result to the search that the check is waiting for; see [`DesignSearch::accept`].
    fn accept_run_result(&mut self, _result: &[u64]) {}
}

/// Title of the [table](Panel::Table) in [`Scene::panels`] with a row of metrics for each node that is not down. Counts
/// and latency cover the last whole second.
pub const PART_METRICS_TITLE: &str = "Parts in the last second";

/// The title of the table that [`GoalStatus::to_table_panel`] returns.
const GOALS_TITLE: &str = "Goals in the last five seconds";

const WHOLE_RUN_TITLE: &str = "Goals in the whole run";

/// The state of one goal of a design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GoalStatus {
    /// The group of users or the queue that the goal applies to.
    pub part: NodeId,
    /// The fraction of requests that must be served in time.
    pub required_fraction: Ppm,
    /// The time within which a request must be served.
    pub time_limit: Span,
    /// Number of requests in the goal's current window.
    pub total_requests: u64,
    /// Number of requests in the window that were served in time.
    pub served_in_time: u64,
}

impl GoalStatus {
    /// Returns whether the goal is met.
    pub fn is_met(&self) -> bool {
        self.served_in_time * 1_000_000 >= self.total_requests * u64::from(self.required_fraction.0)
    }

    /// Returns the share that was served in time, in parts per million, or `None` if there were no requests.
    pub fn share_ppm(&self) -> Option<u64> {
        (self.served_in_time * 1_000_000).checked_div(self.total_requests)
    }

    /// Returns the panel that shows these goals.
    pub fn to_table_panel(mut goals: impl Iterator<Item = GoalStatus>) -> Panel {
        GoalStatus::table(GOALS_TITLE, &mut goals)
    }

    /// Returns the panel for goals whose window is the whole run.
    pub fn to_whole_run_panel(mut goals: impl Iterator<Item = GoalStatus>) -> Panel {
        GoalStatus::table(WHOLE_RUN_TITLE, &mut goals)
    }

    fn table(title: &'static str, goals: &mut dyn Iterator<Item = GoalStatus>) -> Panel {
        let row = |goal: GoalStatus| {
            vec![
                goal.part.into(),
                goal.required_fraction.to_string().into(),
                goal.time_limit.to_script().into(),
                goal.total_requests.into(),
                goal.served_in_time.into(),
            ]
        };

        Panel::Table {
            title,
            columns: vec!["part", "goal", "within", "requests", "in time"],
            rows: goals.map(row).collect(),
        }
    }

    /// Returns the goals that a scene shows.
    pub fn from_scene(scene: &Scene) -> Vec<GoalStatus> {
        GoalStatus::from_table(scene, GOALS_TITLE)
    }

    /// Returns the goals of a scene, with the whole run as their window.
    pub fn of_whole_run(scene: &Scene) -> Vec<GoalStatus> {
        GoalStatus::from_table(scene, WHOLE_RUN_TITLE)
    }

    fn from_table(scene: &Scene, wanted: &str) -> Vec<GoalStatus> {
        let goal = |row: &Vec<Value>| match &row[..] {
            [
                Value::Node(part),
                Value::Text(share),
                Value::Text(within),
                Value::Number(total),
                Value::Number(in_time),
            ] => Some(GoalStatus {
                part: *part,
                required_fraction: share.parse().ok()?,
                time_limit: within.parse().ok()?,
                total_requests: *total,
                served_in_time: *in_time,
            }),
            _ => None,
        };

        let rows = scene.panels.iter().filter_map(|panel| match panel {
            Panel::Table { title, rows, .. } if *title == wanted => Some(rows),
            _ => None,
        });
        rows.flatten().filter_map(goal).collect()
    }
}
