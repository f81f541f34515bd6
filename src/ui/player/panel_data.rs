//! View data for one run's panels and bars, derived from its session.

use std::collections::BTreeMap;

use faultline_controller::Shared;
use faultline_diagrams::sequence::{Sequence, SequenceOptions};
use faultline_play::explain::faults::Fault;
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::summary_with_count;
use faultline_play::explain::press::Presses;
use faultline_play::{Chip, Finder, LogFilter, RunId, RunTab, Samples, Session, WhyLink};
use faultline_sim::linearizability::ClientHistory;
use faultline_sim::{Metric, Panel, Scene, Step, StepIndex};

use crate::panels::{EventDescription, RuleFiring, ShownRule};
use crate::state::{LogRow, Tab};

/// Maximum number of past events that are searched when the rules panel opens, to find the last firing of each rule.
const FIRING_SEARCH_STEPS: u64 = 5_000;

/// Maximum number of events in the sequence diagram, before and after the current position.
const SEQUENCE_STEPS_BEFORE_AND_AFTER: (u64, u64) = (600, 60);

pub struct PanelData {
    pub sequence: Shared<Sequence>,
    /// The scene that the panels show. During playback it may lag slightly behind the stage.
    pub scene: Shared<Scene>,
    /// That scene in a few sentences.
    pub summary: Shared<String>,
    /// The current metrics, with their labels.
    pub metrics: Shared<Vec<Metric>>,
    pub metric_series: Shared<Vec<Panel>>,
    metric_samples: Samples,
    pub client_history: Option<ClientHistory>,
    pub log: Shared<Vec<LogRow>>,
    log_finder: Finder,
    /// Whether the log search has events left to check.
    pub is_searching: bool,
    /// The most recent events, for the tables dialog.
    pub recent_events: Shared<Vec<LogRow>>,
    /// The causal chain shown last. Cleared by an action or a new selection.
    pub causal_chain: Shared<Vec<WhyLink>>,
    pub script: Shared<String>,
    /// Number of actions in the run when `script` was last updated.
    script_action_count: usize,
    pub last_firings: Shared<Vec<RuleFiring>>,
    firing_index: FiringIndex,
    /// The rules that fired in the current event, unless the run is playing.
    pub decisions: Shared<Vec<ShownRule>>,
    /// The current event.
    pub event: Shared<EventDescription>,
    pub markers: Shared<Vec<Chip>>,
    /// The run's inputs, grouped by the press of a button that applied them.
    pub presses: Shared<Presses>,
    /// The faults of the current frame, one for each press.
    pub faults: Shared<Vec<Fault>>,
    /// The session's saved runs.
    pub runs: Shared<Vec<RunTab>>,
}

/// The data that the open panels and dialogs need.
pub struct PanelNeeds<'a> {
    pub tab: Option<Tab>,
    /// Whether the tables dialog is open.
    pub shows_tables: bool,
    pub filter: &'a LogFilter,
    /// Options for the sequence diagram; `None` if the diagram is drawn to scale.
    pub sequence: Option<SequenceOptions>,
    /// The step that the "Why?" panel explains, if the user chose one.
    pub explained_step: Option<StepIndex>,
    /// The step under the pointer.
    pub hovered_step: Option<StepIndex>,
    pub is_playing: bool,
}

impl PanelData {
    pub fn new(scene: &Shared<Scene>) -> PanelData {
        PanelData {
            sequence: Shared::new(Sequence::default()),
            scene: scene.clone(),
            summary: Shared::new(String::new()),
            metrics: Shared::new(Vec::new()),
            metric_series: Shared::new(Vec::new()),
            metric_samples: Samples::default(),
            client_history: None,
            log: Shared::new(Vec::new()),
            log_finder: Finder::default(),
            is_searching: false,
            recent_events: Shared::new(Vec::new()),
            causal_chain: Shared::new(Vec::new()),
            script: Shared::new(String::new()),
            script_action_count: 0,
            last_firings: Shared::new(Vec::new()),
            firing_index: FiringIndex::default(),
            decisions: Shared::new(Vec::new()),
            event: Shared::new(EventDescription::default()),
            markers: Shared::new(Vec::new()),
            presses: Shared::new(Presses::default()),
            faults: Shared::new(Vec::new()),
            runs: Shared::new(Vec::new()),
        }
    }

    /// Records the current metrics for their charts.
    pub fn sample_metrics(&mut self, session: &Session, scene: &Scene) {
        let run = session.run_id();
        if self.metric_samples.is_other(run) {
            self.metric_samples.open(run, session.left(), session.metrics_known());
        }
        self.metric_samples.note(scene.time, &scene.metrics);
    }

    /// Updates the data for the bars and the overview. `scene` is the current scene.
    pub fn update(&mut self, session: &mut Session, scene: &Shared<Scene>) {
        self.scene = scene.clone();
        let summary = summary_with_count(scene, &session.run().user_count());
        self.summary.update(session.lab().with_node_names(&summary));
        self.metrics.update(labels::metrics(session.lab(), &scene.metrics));
        self.metric_series.update(self.metric_samples.panels(&self.metrics));
        self.markers.update(session.chips());
        self.update_faults(session, scene);
        self.runs.update(session.runs());
    }

    /// Updates the presses of a run that has no controller.
    pub fn update_presses(&mut self, session: &Session) {
        if let Some(presses) = self.presses.updated(session) {
            self.presses = Shared::new(presses);
        }
    }

    pub fn update_faults(&mut self, session: &Session, scene: &Scene) {
        self.faults.update(Fault::all(session.setup(), scene, &self.presses));
    }

    /// Updates the data for the open panel and the tables dialog.
    pub fn update_open_panels(&mut self, session: &mut Session, wanted: &PanelNeeds) {
        if wanted.shows_tables {
            self.recent_events.update(LogRow::recent(session));
        }
        self.is_searching = false;

        let focus = wanted.hovered_step.or_else(|| session.position().checked_sub(1));
        match wanted.tab {
            Some(Tab::Diagram) if let Some(options) = wanted.sequence => {
                let position = session.position();
                self.update_event(session, position.checked_sub(1));
                let end = session.end().0.min(position + SEQUENCE_STEPS_BEFORE_AND_AFTER.1);
                let steps =
                    session.steps(position.saturating_sub(SEQUENCE_STEPS_BEFORE_AND_AFTER.0)..end);
                self.sequence.update(Sequence::new(session.lab(), &self.scene, &steps, options));
            }
            Some(Tab::Inspector) => self.client_history = session.run().client_history(),
            Some(Tab::Log) => {
                self.update_event(session, focus);
                self.update_log(session, wanted.filter);
            }
            Some(Tab::Rules) => {
                self.update_event(session, focus);
                self.update_firings(session, focus);
                let step =
                    if wanted.is_playing { None } else { focus.and_then(|it| session.step_at(it)) };
                self.decisions.update(step.map_or_else(Vec::new, |it| decisions(session, &it)));
            }
            // Do not replace the causal chain while the user is hovering over one of its events to locate that event.
            Some(Tab::Why) if wanted.hovered_step.is_none() || self.causal_chain.is_empty() => {
                if let Some(step) = wanted.explained_step.or(focus) {
                    self.causal_chain.update(session.why(step));
                }
            }
            // During playback, update only after an action: text that changes constantly cannot be selected.
            Some(Tab::Script)
                if !wanted.is_playing || self.script_action_count != session.inputs().len() =>
            {
                self.script_action_count = session.inputs().len();
                self.script.update(session.shared().to_string());
            }
            Some(_) | None => {}
        }
    }

    pub fn clear_causal_chain(&mut self) {
        self.causal_chain.update(Vec::new());
    }

    /// Updates the log with the matching events found so far around the current position.
    fn update_log(&mut self, session: &mut Session, filter: &LogFilter) {
        self.is_searching = self.log_finder.look(session, filter);
        let steps = self.log_finder.around(session.position());
        self.log.update(steps.filter_map(|step| LogRow::for_step(session, step)).collect());
    }

    /// Updates the description of the current event.
    fn update_event(&mut self, session: &mut Session, focus: Option<StepIndex>) {
        let step = focus.and_then(|step| session.step_at(step));
        let event = step.map(|step| EventDescription {
            time: step.time,
            sentence: session.sentence(&step),
            rules: step.fired.iter().map(|fired| (fired.rule, fired.because.clone())).collect(),
        });
        self.event.update(event.unwrap_or_default());
    }

    /// Updates the last firing of each rule. Firings in the `focus` step take precedence.
    fn update_firings(&mut self, session: &mut Session, focus: Option<StepIndex>) {
        let run = session.run_id();
        let position = session.position();
        if self.firing_index.run != Some(run) || self.firing_index.scanned_until > position {
            self.firing_index = FiringIndex { run: Some(run), ..FiringIndex::default() };
        }

        let from =
            self.firing_index.scanned_until.max(position.saturating_sub(FIRING_SEARCH_STEPS));
        for step in session.steps(from..position) {
            record_firings(&mut self.firing_index.last_by_rule, &step, false);
        }

        self.firing_index.scanned_until = position;
        let mut last = self.firing_index.last_by_rule.clone();
        if let Some(step) = focus.and_then(|focus| session.step_at(focus)) {
            record_firings(&mut last, &step, true);
        }
        self.last_firings.update(last.into_values().collect());
    }
}

/// The last firing of each rule, updated incrementally as the run advances.
#[derive(Default)]
struct FiringIndex {
    run: Option<RunId>,
    /// The position up to which steps have been scanned.
    scanned_until: StepIndex,
    last_by_rule: BTreeMap<&'static str, RuleFiring>,
}

fn record_firings(last: &mut BTreeMap<&'static str, RuleFiring>, step: &Step, now: bool) {
    for firing in &step.fired {
        let reason = firing.because.clone();
        let time = step.time;
        let node = step.node;
        let step = step.index;
        last.insert(
            firing.rule,
            RuleFiring { rule: firing.rule, reason, step, time, node, is_current: now },
        );
    }
}

fn decisions(session: &Session, step: &Step) -> Vec<ShownRule> {
    let firings = step.fired.iter().zip(session.deciding_lines(step.index));
    firings
        .map(|(firing, line)| {
            let reason = match firing.because.as_str() {
                "" => String::new(),
                facts => session.lab().with_node_names(&format!("because {facts}")),
            };
            ShownRule { step: step.index, rule: firing.rule, reason, line }
        })
        .collect()
}
