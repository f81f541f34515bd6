//! The five steps from fault to recovery. They say what was observed in the current incident, and name no cause.

use faultline_kit::Lab;
use faultline_kit::words::comma_list;
use faultline_sim::faults::{FaultRecord, FaultStage, NOT_SERVED};
use faultline_sim::{Scene, StepIndex, Time, tr, trn};

use crate::explain::faults::{Fault, Incident};
use crate::explain::labels::{keyword_in_words, note_with_names};
use crate::explain::words::{format_span, violated_invariant};

pub use crate::compat::{BlameReview, ChainStep, ShownFault, chain, service_status};

/// One step of an incident's chain.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct IncidentStep {
    /// The stage that this step represents.
    pub stage: FaultStage,
    /// Whether the incident has reached the stage.
    pub is_reached: bool,
    /// When the stage was reached, if the ledger has recorded that.
    pub time: Option<Time>,
    /// The caption, and shorter ones for a line that has no room for it.
    pub captions: Vec<String>,
    /// Each time that the stage was reached, in order.
    pub occurrences: Vec<Occurrence>,
}

/// A press, a ledger entry or the start of a failure.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Occurrence {
    /// When it happened.
    pub time: Time,
    /// The step after which the chain shows it, if that is known.
    pub step: Option<StepIndex>,
    /// A description of the event. May be empty.
    pub text: String,
}

impl IncidentStep {
    /// Returns the step's title, such as "Error".
    pub fn title(&self) -> &'static str {
        stage_title(self.stage)
    }

    /// Returns the longest caption, which may be empty.
    pub fn caption(&self) -> &str {
        self.captions.first().map_or("", String::as_str)
    }

    /// Returns a step that is reached with its first occurrence.
    fn new(stage: FaultStage, occurrences: Vec<Occurrence>) -> IncidentStep {
        let time = occurrences.first().map(|it| it.time);
        IncidentStep { stage, is_reached: time.is_some(), time, captions: Vec::new(), occurrences }
    }
}

/// Returns the chain of the current incident, in order of time. A step without a time follows the steps that usually
/// precede it.
pub fn incident_chain(lab: &Lab, scene: &Scene, faults: &[Fault]) -> [IncidentStep; 5] {
    let chain = Chain { lab, scene, incident: Incident::latest(scene, faults) };
    let error = chain.error();
    let ending = chain.ending(error.is_reached);
    let mut latest = None;
    let mut steps =
        [chain.fault(), error, chain.failure(), chain.detection(), ending].map(|step| {
            latest = latest.max(step.time);
            (step.time.or(latest), step)
        });
    steps.sort_by_key(|(time, _)| *time);
    steps.map(|(_, step)| step)
}

struct Chain<'a> {
    lab: &'a Lab,
    scene: &'a Scene,
    incident: Incident<'a>,
}

impl Chain<'_> {
    fn fault(&self) -> IncidentStep {
        let faults = &self.incident.faults;
        let occurrence = |it: &&Fault| Occurrence {
            time: it.time,
            step: it.steps.clone().next_back(),
            text: it.label(self.lab),
        };
        let mut step =
            IncidentStep::new(FaultStage::Introduced, faults.iter().map(occurrence).collect());
        if let [only] = faults[..] {
            step.captions.push(only.description(self.lab));
        }
        let changes = faults.iter().filter(|it| it.is_change()).count();
        let count = faults.len() - changes;
        let numbers = [
            (count > 0).then(|| trn!(count, "{count} fault", "{count} faults")),
            (changes > 0).then(|| trn!(changes, "{changes} change", "{changes} changes")),
        ];
        step.captions.push(comma_list(&Vec::from_iter(numbers.into_iter().flatten())));
        step
    }

    fn error(&self) -> IncidentStep {
        let mut step = self.observed(FaultStage::Error);
        if let Some(error) = &self.scene.error
            && step.occurrences.iter().all(|it| it.text.is_empty())
            && !self.incident.faults.is_empty()
        {
            step.is_reached = true;
            step.captions.splice(..0, Some(self.words(error)).filter(|it| !it.is_empty()));
        }
        step
    }

    fn failure(&self) -> IncidentStep {
        let entries = Vec::from_iter(self.incident.entries(self.scene, FaultStage::Failure));
        let starts =
            self.scene.failures.iter().map(|it| it.0).filter(|it| *it >= self.incident.start.0);
        let occurrences = starts.map(|time| {
            let step = entries.iter().find(|(_, it)| it.time == time).map(|(_, it)| it.step);
            Occurrence { time, step, text: String::new() }
        });
        let mut step = IncidentStep::new(FaultStage::Failure, occurrences.collect());
        if let Some(when) = step.time.map(|it| self.when(it)) {
            let count = step.occurrences.len();
            step.captions.extend(
                (count > 1).then(|| trn!(count, "{when}, {count} time", "{when}, {count} times")),
            );
            step.captions.push(when);
        }
        step
    }

    fn detection(&self) -> IncidentStep {
        let [detected, alarm] =
            [FaultStage::Detected, FaultStage::FalseAlarm].map(|it| self.observed(it));
        if alarm.is_reached && !detected.is_reached { alarm } else { detected }
    }

    fn ending(&self, has_error: bool) -> IncidentStep {
        let is_well =
            !self.scene.service.failed && !self.scene.faults.iter().any(FaultRecord::harms);
        let is_harmless = |it: &FaultRecord| {
            (it.introduced().time, it.introduced().step) < self.incident.start
                || it.has(FaultStage::Masked)
                || it.stage() == FaultStage::Latent
        };
        let is_masked = !has_error && self.incident.records(self.scene).all(is_harmless);
        let step =
            self.observed(if is_masked { FaultStage::Masked } else { FaultStage::Recovered });
        let Some(time) = step.occurrences.last().map(|it| it.time).filter(|_| is_well) else {
            return IncidentStep::new(FaultStage::Recovered, Vec::new());
        };
        // The ledger dates a recovery to the last harm, which can precede the detection that led to it.
        let earlier = self.incident.records(self.scene).flat_map(|it| {
            it.history.iter().rev().skip_while(|it| it.stage != FaultStage::Recovered)
        });
        let time = earlier.map(|it| it.time).fold(time, Time::max);
        let when = self.when(time);
        let captions = match self.scene.error {
            Some(_) => vec![tr!("for users, {when}"), tr!("for users").into()],
            None => vec![when],
        };
        IncidentStep { time: Some(time), captions, ..step }
    }

    /// Returns the step for the ledger's entries of a stage. Its captions are the earliest words and the earliest time.
    fn observed(&self, stage: FaultStage) -> IncidentStep {
        let mut entries = Vec::from_iter(self.incident.entries(self.scene, stage));
        entries.sort_by_key(|(_, it)| (it.time, it.step, it.note == NOT_SERVED, &it.note));
        entries.dedup_by_key(|(_, it)| (it.time, it.step));
        let occurrences = entries.iter().map(|(record, it)| Occurrence {
            time: it.time,
            step: Some(it.step.max(record.known)),
            text: self.words(&it.note),
        });
        let mut step = IncidentStep::new(stage, occurrences.collect());
        if let Some(first) = step.occurrences.first() {
            let words = step.occurrences.iter().map(|it| &it.text).find(|it| !it.is_empty());
            step.captions = words.cloned().into_iter().chain([self.when(first.time)]).collect();
        }
        step
    }

    fn words(&self, note: &str) -> String {
        match violated_invariant(self.scene, note).map(keyword_in_words) {
            Some(invariant) => tr!("“{invariant}” was violated"),
            None if note == NOT_SERVED => String::new(),
            None => note_with_names(self.lab, note),
        }
    }

    /// Gives a time from the incident's only press, or else on the clock.
    fn when(&self, time: Time) -> String {
        let mut pressed = self
            .incident
            .faults
            .iter()
            .filter(|it| it.number.is_some() && it.start() >= self.incident.start);
        match (pressed.next(), pressed.next()) {
            (Some(only), None) if only.time == time => tr!("at once").into(),
            (Some(only), None) if only.time < time => {
                tr!("after {delay}", delay = format_span(time.since(only.time)))
            }
            _ => tr!("at {time}", time = format_span(time.since(Time::ZERO))),
        }
    }
}

pub(crate) fn stage_title(stage: FaultStage) -> &'static str {
    match stage {
        FaultStage::Introduced | FaultStage::Activated | FaultStage::Latent => tr!("Fault"),
        FaultStage::Error => tr!("Error"),
        FaultStage::Failure => tr!("Failure"),
        FaultStage::Detected => tr!("Detected"),
        FaultStage::FalseAlarm => tr!("False alarm"),
        FaultStage::Recovered => tr!("Recovered"),
        FaultStage::Masked => tr!("Masked"),
    }
}
