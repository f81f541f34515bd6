//! The five steps from fault to recovery. They say what was observed in the current incident, and name no cause.

use faultline_kit::Lab;
use faultline_kit::words::without_full_stop;
use faultline_sim::faults::incident::{Incident, Instant, Milestone};
use faultline_sim::faults::{FaultStage, NOT_SERVED};
use faultline_sim::{FaultId, Scene, StepIndex, Time, tr};

use crate::explain::faults::Fault;
use crate::explain::names::labels::{keyword_in_words, note_with_names};
use crate::explain::names::words::{format_clock, format_span, violated_invariant};
use crate::explain::walk::harm_sentence;

/// One step of an incident's chain.
#[derive(Clone, Debug, PartialEq)]
pub struct IncidentStep {
    /// The stage that this step represents.
    pub stage: FaultStage,
    /// Its first occurrence, once the incident has reached it.
    pub reached: Option<Occurrence>,
}

/// The first occurrence of a stage in an incident.
#[derive(Clone, Debug, PartialEq)]
pub struct Occurrence {
    /// When it happened.
    pub time: Time,
    /// The step in which it happened, unless that was between two steps.
    pub step: Option<StepIndex>,
    /// The time in words: "after 140 ms".
    pub when: String,
    /// A sentence that says what happened.
    pub text: String,
}

impl IncidentStep {
    /// Returns the step's title, such as "Error".
    pub fn title(&self) -> &'static str {
        stage_title(self.stage)
    }

    /// Returns when the stage was reached.
    pub fn time(&self) -> Option<Time> {
        self.reached.as_ref().map(|it| it.time)
    }

    /// Returns that time in words, or an empty text.
    pub fn when(&self) -> &str {
        self.reached.as_ref().map_or("", |it| &it.when)
    }
}

/// Returns the chain of the current incident, in the order that the course teaches, whatever the times.
pub fn incident_chain(lab: &Lab, scene: &Scene, faults: &[Fault]) -> [IncidentStep; 5] {
    let chain = Chain::new(lab, scene, faults);
    [chain.fault(), chain.error(), chain.failure(), chain.detection(), chain.ending()]
}

struct Chain<'a> {
    lab: &'a Lab,
    scene: &'a Scene,
    /// The ledger's record. There is none yet after a change of a setting that has done no harm.
    incident: Option<&'a Incident>,
    /// The press that began the incident, from which its times count.
    press: Option<&'a Fault>,
    /// That press, or else the earlier fault that is most likely to have caused the new trouble.
    fault: Option<&'a Fault>,
}

impl<'a> Chain<'a> {
    fn new(lab: &'a Lab, scene: &'a Scene, faults: &'a [Fault]) -> Chain<'a> {
        let presses = || faults.iter().filter(|it| it.number.is_some());
        let latest_press = presses().next_back();
        let is_superseded = |end: Instant| latest_press.is_some_and(|it| it.start() > end);
        let incident =
            scene.incident().filter(|it| !it.ending.is_some_and(|it| is_superseded(it.confirmed)));
        let Some(Incident { start, previous_end, .. }) = incident else {
            return Chain { lab, scene, incident, press: latest_press, fault: latest_press };
        };

        let press = presses().rfind(|it| it.start() <= *start);
        let press = press.filter(|it| Some(it.start()) > *previous_end);
        let press = press.map(|it| activated_by(it, scene, faults).unwrap_or(it));

        let mut earlier = faults.iter().filter(|it| it.start() <= *start);
        let present = earlier.clone().rfind(|it| it.ended.is_none_or(|end| end > start.0));
        let fault = press.or(present).or(earlier.next_back());
        Chain { lab, scene, incident, press, fault }
    }

    fn fault(&self) -> IncidentStep {
        let reached = self.fault.map(|fault| Occurrence {
            time: fault.time,
            step: fault.steps.clone().next_back(),
            when: tr!("at {time}", time = format_clock(fault.time)),
            text: fault.sentences(self.lab),
        });
        IncidentStep { stage: FaultStage::Introduced, reached }
    }

    fn error(&self) -> IncidentStep {
        let error = self.incident.and_then(|it| it.error.as_ref());
        let reached = error.map(|it| {
            let text = match violated_invariant(self.scene, &it.note).map(keyword_in_words) {
                Some(invariant) => tr!("The promise “{invariant}” was broken."),
                None if it.note == NOT_SERVED => {
                    tr!("The first sign of an error was the failure itself.").into()
                }
                None => tr!("The first error was: {note}.", note = self.note(it)),
            };
            self.occurrence(it, text)
        });

        IncidentStep { stage: FaultStage::Error, reached }
    }

    fn failure(&self) -> IncidentStep {
        let failure = self.incident.and_then(|it| it.failure.as_ref());
        let reached = failure.map(|(milestone, harm)| {
            self.occurrence(milestone, harm_sentence(self.lab, self.scene, harm).sentence.text)
        });
        IncidentStep { stage: FaultStage::Failure, reached }
    }

    fn detection(&self) -> IncidentStep {
        let detection = self.incident.and_then(|it| it.detection.as_ref());
        let alarm = self.incident.and_then(|it| it.false_alarm.as_ref());
        if let (None, Some(alarm)) = (detection, alarm) {
            let text = tr!("The first false alarm was: {note}.", note = self.note(alarm));
            let reached = Some(self.occurrence(alarm, text));
            return IncidentStep { stage: FaultStage::FalseAlarm, reached };
        }

        let reached = detection.map(|it| {
            self.occurrence(it, tr!("The first detection was: {note}.", note = self.note(it)))
        });
        IncidentStep { stage: FaultStage::Detected, reached }
    }

    fn ending(&self) -> IncidentStep {
        let ending = self.incident.and_then(|it| it.ending);
        let Some(ending) = ending.filter(|it| it.stage != FaultStage::Latent) else {
            return IncidentStep { stage: FaultStage::Recovered, reached: None };
        };

        let text = if ending.stage == FaultStage::Masked {
            tr!("No failure followed.")
        } else if self.scene.service.has_requests() {
            tr!("The harmed users were served again.")
        } else {
            tr!("The system worked again.")
        };
        let time = ending.time;
        let reached = Occurrence { time, step: None, when: self.when(time), text: text.into() };
        IncidentStep { stage: ending.stage, reached: Some(reached) }
    }

    fn occurrence(&self, milestone: &Milestone, text: String) -> Occurrence {
        let Milestone { time, step, .. } = *milestone;
        Occurrence { time, step, when: self.when(time), text }
    }

    fn note(&self, milestone: &Milestone) -> String {
        without_full_stop(&note_with_names(self.lab, &milestone.note)).to_string()
    }

    /// Gives a time from the press that began the incident, or else on the clock.
    fn when(&self, time: Time) -> String {
        match self.press {
            Some(press) if press.time == time => tr!("at once").into(),
            Some(press) => tr!("after {delay}", delay = format_span(time.since(press.time))),
            None => tr!("at {time}", time = format_clock(time)),
        }
    }
}

/// Returns the fault that was dormant until this change of a setting, if there is one.
fn activated_by<'a>(change: &Fault, scene: &Scene, faults: &'a [Fault]) -> Option<&'a Fault> {
    let is_activated = |id: &FaultId| {
        let record = scene.faults.iter().find(|it| it.id == *id);
        let activation = record.and_then(|it| it.reached(FaultStage::Activated));
        activation.is_some_and(|it| it.time >= change.time)
    };

    let mut earlier = faults.iter().filter(|it| !it.is_change() && it.start() < change.start());
    if change.is_change() { earlier.rfind(|it| it.records.iter().any(is_activated)) } else { None }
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
