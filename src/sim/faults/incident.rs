//! The current incident, as the chain shows it. Unlike a fault's history, it never withdraws or moves a stage.
//!
//! An incident ends when the harmed users are served again, or when its faults have settled without harm. The next
//! fault, error, failure or false alarm begins a new one.

use std::rc::Rc;

use crate::requests::{Outcome, RequestLog};
use crate::{Scene, Service, StepIndex, Time};

use super::{FaultStage, Ledger, RunPoint};

/// A time, and the step that orders the events at that time.
pub type Instant = (Time, StepIndex);

/// The first occurrence of each stage in one incident.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Incident {
    /// When the ledger first saw the incident. A harmful setting may have been changed before that.
    pub start: Instant,
    /// When the previous incident ended.
    pub previous_end: Option<Instant>,
    /// The first incorrect state.
    pub error: Option<Milestone>,
    /// The first harm to a user.
    pub failure: Option<(Milestone, Harm)>,
    /// The first correct suspicion.
    pub detection: Option<Milestone>,
    /// The first wrong suspicion.
    pub false_alarm: Option<Milestone>,
    /// How the incident has ended.
    pub ending: Option<Ending>,
    /// Whether any fault has had an effect.
    has_effect: bool,
}

/// The first occurrence of a stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Milestone {
    /// When it happened.
    pub time: Time,
    /// The step, unless a deadline passed between two steps.
    pub step: Option<StepIndex>,
    /// The ledger's description, which may be empty.
    pub note: String,
}

/// The first harm of an incident.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// How the request ended. It is `None` if the users send no requests.
    pub outcome: Option<Outcome>,
    /// The index of the client, in a lab that has individual clients.
    pub client: Option<usize>,
    /// The service just afterwards.
    pub service: Service,
}

/// The end of an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    /// `Recovered` after a failure, `Latent` if no fault has had an effect, and otherwise `Masked`.
    pub stage: FaultStage,
    /// When the users were served again, or the faults had settled.
    pub time: Time,
    /// When that was certain, which may be later.
    pub confirmed: Instant,
}

impl Incident {
    /// Returns the time of the latest stage.
    fn latest_time(&self) -> Time {
        let failure = self.failure.as_ref().map(|(milestone, _)| milestone);
        let others = [&self.error, &self.detection, &self.false_alarm].map(Option::as_ref);
        let milestones = others.into_iter().chain([failure]).flatten();
        milestones.map(|it| it.time).fold(self.start.0, Time::max)
    }
}

/// What has just happened that may begin an incident.
struct Onset {
    /// A fault was introduced.
    is_fault: bool,
    /// There is a failure, an error or a false alarm.
    is_trouble: bool,
    /// A fault was activated.
    is_effect: bool,
}

impl Ledger {
    /// Brings the incident up to date after an assessment. `step` is `None` between two steps.
    #[inline]
    pub(super) fn track_incident(
        &mut self,
        requests: &RequestLog,
        at: RunPoint,
        step: Option<StepIndex>,
    ) {
        let is_calm = self.untracked_stages.is_empty() && self.error.is_none();
        if !is_calm || self.is_incident_open() || self.is_service_failed() {
            self.advance_incident(requests, at, step);
        }
    }

    fn advance_incident(&mut self, requests: &RequestLog, at: RunPoint, step: Option<StepIndex>) {
        let stages = std::mem::take(&mut self.untracked_stages);
        let has = |wanted: FaultStage| stages.iter().any(|(stage, _)| *stage == wanted);
        let has_error = self.has_worked && self.error.is_some();
        let has_failed = self.is_service_failed();

        // Begin first, so that this step's stages go to the new incident and not to the one that has ended.
        if !self.is_incident_open() {
            let is_trouble = has_failed
                || has(FaultStage::Error)
                || has(FaultStage::FalseAlarm)
                || has_error && self.has_new_setting();
            let is_fault = has(FaultStage::Introduced);
            let is_effect = has(FaultStage::Activated);
            self.begin_incident(at, Onset { is_fault, is_trouble, is_effect });
        }
        let is_open = self.is_incident_open();
        let Some(incident) = &mut self.incident else { return };

        // An incident that has ended still takes these, because a detection can come after the recovery.
        let milestone = |note: &str| Milestone { time: at.time, step, note: note.into() };
        for (stage, note) in &stages {
            let incident = Rc::make_mut(incident);
            incident.has_effect |= !matches!(
                stage,
                FaultStage::Introduced | FaultStage::Latent | FaultStage::Detected
            );

            let slot = match stage {
                FaultStage::Error => &mut incident.error,
                FaultStage::Detected => &mut incident.detection,
                FaultStage::FalseAlarm => &mut incident.false_alarm,
                _ => continue,
            };
            slot.get_or_insert_with(|| milestone(note));
        }
        if !is_open {
            return;
        }

        // This fills only a gap: a fault's own error, above, has the better note. A failure always gets an error.
        if (has_error || has_failed) && incident.error.is_none() {
            let note = self.error.as_ref().map_or(super::NOT_SERVED, |it| &it.text);
            let incident = Rc::make_mut(incident);
            incident.error = Some(milestone(note));
            incident.has_effect = true;
        }
        if has_failed && incident.failure.is_none() {
            Rc::make_mut(incident).failure = Some((milestone(""), harm(requests)));
        }

        // End last, because the kind and the time of the ending depend on the milestones above.
        let has_settled =
            has(FaultStage::Masked) || has(FaultStage::Latent) || has(FaultStage::Recovered);
        if let Some(ending) = self.incident_ending(at, has_settled)
            && let Some(incident) = &mut self.incident
        {
            Rc::make_mut(incident).ending = Some(ending);
        }
    }

    /// Begins an incident if there is a reason. One whose faults were only latent continues when they take effect.
    fn begin_incident(&mut self, at: RunPoint, Onset { is_fault, is_trouble, is_effect }: Onset) {
        let ending = self.incident.as_ref().and_then(|it| it.ending);
        let is_latent = ending.is_some_and(|it| it.stage == FaultStage::Latent);
        if !(is_fault || is_trouble || is_latent && is_effect) {
            return;
        }

        let continues = is_latent && !is_fault && !self.has_new_setting();
        match &mut self.incident {
            Some(incident) if continues => Rc::make_mut(incident).ending = None,
            incident => {
                let start = (at.time, at.step);
                let previous_end = ending.map(|it| it.confirmed);
                *incident = Some(Rc::new(Incident { start, previous_end, ..Incident::default() }));
            }
        }
    }

    /// Returns the ending of the open incident, if it is due. `has_settled` says whether a fault has just settled.
    fn incident_ending(&self, at: RunPoint, has_settled: bool) -> Option<Ending> {
        let incident = self.incident.as_ref()?;
        if self.is_service_failed() {
            return None;
        }
        let mut faults = self.non_dormant_indices.iter().map(|index| &self.faults[*index]);
        let confirmed = (at.time, at.step);

        if incident.failure.is_some() {
            if faults.any(|it| it.has_reached_since_recovery(FaultStage::Failure)) {
                return None;
            }
            // The last harm can precede the detection that led to the recovery.
            let served_again = self.failure_intervals.last()?.1;
            let time = served_again.max(incident.latest_time());
            return Some(Ending { stage: FaultStage::Recovered, time, confirmed });
        }

        let quiet_since = self.last_unhealthy_at.max(incident.latest_time());
        let is_quiet = self.error.is_none() && at.time.since(quiet_since) >= self.settle;
        if !(has_settled || is_quiet) || !faults.all(|it| it.is_tolerated()) {
            return None;
        }
        let stage = if incident.has_effect { FaultStage::Masked } else { FaultStage::Latent };
        Some(Ending { stage, time: at.time, confirmed })
    }

    fn is_incident_open(&self) -> bool {
        self.incident.as_ref().is_some_and(|it| it.ending.is_none())
    }

    fn is_service_failed(&self) -> bool {
        self.service.as_ref().is_some_and(|it| it.failed)
    }

    /// Returns whether a setting has changed since the last incident ended.
    fn has_new_setting(&self) -> bool {
        let end = self.incident.as_ref().and_then(|it| it.ending).map(|it| it.confirmed);
        let latest = self.interventions.iter().rfind(|it| it.param.is_some());
        latest.is_some_and(|it| Some((it.at.time, it.at.step)) > end)
    }
}

fn harm(requests: &RequestLog) -> Harm {
    let outcome = requests.harm_at_current_time().map(|(_, outcome)| outcome);
    let client = outcome.and(requests.last_harmed_client());
    Harm { outcome, client, service: requests.service() }
}

impl Scene {
    /// Returns the latest incident, which may have ended.
    pub fn incident(&self) -> Option<&Incident> {
        self.incident.as_deref()
    }
}
