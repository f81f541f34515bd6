//! Records the errors, waiting, failures, damage and detections for the timeline's lanes. These records are not part
//! of the digest, and do not change a fault's stage.
//!
//! * Users *wait* while a fault [holds up](RequestLog::held_up) a request.
//! * A failure begins with its first harmed request, and ends with its last. That end is known only later: when the
//!   counting [window](WINDOW) has passed, or when nothing is left that could do more harm.
//! * While users wait or fail and the lab reports no error, their [`Obstruction`] is the error.

use std::rc::Rc;

use crate::requests::{HoldUp, Outcome, RequestLog, Trouble, UserSet, WINDOW};
use crate::{NodeId, Phrase, Service, Span, StepIndex, Time};

use super::{Ledger, Obstruction, Periods, SystemError};

/// The periods of a run, by kind.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Observations {
    /// A new period begins when the description changes in more than its numbers.
    pub errors: Periods<SystemError>,
    /// Each period has all individual clients that waited in it.
    pub waits: Periods<UserSet>,
    /// The span of an ongoing period ends at its latest harm.
    pub failures: Periods<Harm>,
    /// Each period has its latest description.
    pub damage: Periods<Phrase>,
    /// The instants at which a node noticed a problem, with their descriptions.
    pub detections: Periods<Phrase>,
    /// The instants at which a node suspected another that could answer, with their descriptions.
    pub false_alarms: Periods<Phrase>,
    /// The node of each individual client. It is empty unless each has its own.
    pub(crate) user_nodes: Rc<[NodeId]>,
    /// When the latest failure was known to be over.
    failure_over_at: Time,
    /// Whether the latest failure has returned after it seemed to be over. It then lasts as long as the verdict.
    has_relapsed: bool,
    /// Whether the verdict on the service was a failure at the latest assessment.
    has_failed: bool,
    /// Whether a user was [being harmed](RequestLog::is_harm_lasting) then.
    is_harm_lasting: bool,
}

/// The harm of a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// How the first harmed request ended. It is `None` if the users send no requests.
    pub outcome: Option<Outcome>,
    /// The node that sent that request, if each client has its own.
    pub client: Option<NodeId>,
    /// The service just afterwards.
    pub service: Service,
    /// All individual clients that were not served.
    pub users: UserSet,
}

impl Observations {
    /// Returns the nodes of these users, or none unless each client has its own.
    pub fn nodes(&self, users: UserSet) -> Vec<NodeId> {
        users.iter().filter_map(|it| self.user_nodes.get(it).copied()).collect()
    }

    /// Returns the start of the latest failure, and when it was known to be over. If users still waited then, but only for
    /// a moment, that is the end of their wait.
    pub fn latest_recovery(&self) -> Option<(Time, Time)> {
        let failure = self.failures.iter().next_back().filter(|it| it.end.is_some())?;
        let over = self.failure_over_at;
        let wait_end = self.waits.iter().rfind(|it| it.start <= over).and_then(|it| it.end);
        Some((
            failure.start,
            wait_end.filter(|it| (over..over + WINDOW).contains(it)).unwrap_or(over),
        ))
    }

    /// Returns the total length of the failures. An ongoing one counts until its latest harm, so the total never falls.
    pub fn downtime(&self, now: Time) -> Span {
        let latest = self.failures.spans().last().filter(|_| self.is_harm_lasting);
        self.failures.duration() + latest.map_or(Span::ZERO, |(_, end)| now.since(*end))
    }

    fn only_node(&self, users: UserSet) -> Option<NodeId> {
        let mut users = users.iter();
        self.user_nodes.get(users.next().filter(|_| users.next().is_none())?).copied()
    }

    fn record_wait(&mut self, users: UserSet, since: Time, step: Option<StepIndex>) {
        match self.waits.ongoing() {
            None => self.waits.begin(since, step, users),
            Some(known) if known.union(users) == *known => {}
            Some(known) => self.waits.replace_detail(known.union(users)),
        }
    }

    fn record_failure(&mut self, requests: &RequestLog, now: Time, step: Option<StepIndex>) {
        let users = requests.failing_users();
        match self.failures.ongoing() {
            Some(harm) if harm.users.union(users) == harm.users => {}
            Some(harm) => {
                self.failures
                    .replace_detail(Harm { users: harm.users.union(users), ..harm.clone() });
            }
            None => {
                let outcome = requests.harm_at_current_time().map(|(_, outcome)| outcome);
                let client = outcome.and(requests.last_harmed_client());
                let client = client.and_then(|it| self.user_nodes.get(it).copied());
                self.failures.begin(
                    now,
                    step,
                    Harm { outcome, client, service: requests.service(), users },
                );
            }
        }
    }

    fn record_error(&mut self, error: Option<&SystemError>, now: Time, step: Option<StepIndex>) {
        match (self.errors.ongoing(), error) {
            (_, None) => self.errors.end(now),
            (Some(old), Some(new)) if old == new => {}
            (Some(old), Some(new)) if old.is_like(new) => self.errors.replace_detail(new.clone()),
            (_, Some(new)) => self.errors.begin(now, step, new.clone()),
        }
    }

    fn record_damage(&mut self, damage: Option<&Phrase>, now: Time, step: Option<StepIndex>) {
        match (self.damage.ongoing(), damage) {
            (_, None) => self.damage.end(now),
            (Some(old), Some(new)) if old == new => {}
            (Some(_), Some(new)) => self.damage.replace_detail(new.clone()),
            (None, Some(new)) => self.damage.begin(now, step, new.clone()),
        }
    }
}

impl Ledger {
    /// Returns the observations at a time that is not before the latest assessment.
    pub fn observations_at(&self, now: Time, requests: &RequestLog) -> Observations {
        let mut observations = self.observations.clone();
        if let Some(hold_up) = requests.hold_up(now) {
            self.late_start(hold_up).record_in(&mut observations);
        }
        if observations.is_harm_lasting {
            observations.failures.extend(now);
        }
        observations
    }

    /// Records the state after an assessment. `step` is `None` between two steps.
    #[inline]
    pub(super) fn observe(
        &mut self,
        requests: &mut RequestLog,
        latent_error: Option<Phrase>,
        now: Time,
        step: Option<StepIndex>,
    ) {
        let has_failed = self.service.as_ref().is_some_and(|it| it.failed);
        let is_starting = self.is_starting(now, self.settle);
        let is_wrong = has_failed || self.error.is_some();

        let mut obstruction = None;
        if requests.trouble != Trouble::None
            || !is_starting && (is_wrong || self.open_fault_count > 0)
        {
            obstruction = self.observe_users(requests, has_failed, now, step);
        }
        self.observed_at = now;

        let reported = self.error.as_deref().filter(|it| **it != SystemError::NotServed);
        let unreported = latent_error.map(SystemError::Described);
        let unreported = unreported.or(obstruction.map(SystemError::Obstructed));
        let error = reported.or(unreported.as_ref()).filter(|_| !is_starting);
        self.observations.record_error(error, now, step);
        self.observations.record_damage(requests.damage(), now, step);
    }

    /// Records waiting and failures. Returns their obstruction, if the lab reports no error.
    fn observe_users(
        &mut self,
        requests: &mut RequestLog,
        has_failed: bool,
        now: Time,
        step: Option<StepIndex>,
    ) -> Option<Obstruction> {
        if let Some(earlier) = requests.earlier_hold_up.take().filter(|it| it.since < now) {
            self.late_start(earlier).record_in(&mut self.observations);
        }

        // A queue can outlast its cause, and its users still wait.
        requests.trouble = self.trouble(has_failed || self.observations.waits.ongoing().is_some());
        let hold_up = requests.hold_up(now);
        requests.trouble = self.trouble(has_failed || hold_up.is_some());
        match hold_up {
            Some(HoldUp { users, .. }) => self.observations.record_wait(users, now, step),
            None => self.observations.waits.end(now),
        }

        let was_failing = self.observations.failures.ongoing().is_some();
        if has_failed || self.observations.has_failed {
            self.observe_failure(requests, has_failed, now, step);
        }
        let is_failing = self.observations.failures.ongoing().is_some();
        if was_failing && !is_failing {
            self.cut_back_obstructions(now);
        }

        if self.has_reported_error() || hold_up.is_none() && !is_failing {
            return None;
        }
        let users = requests.failing_users().union(hold_up.map(|it| it.users).unwrap_or_default());
        let user = self.observations.only_node(users);
        let obstacles = hold_up.and_then(|it| it.obstructed);
        let of_wait = obstacles.and_then(|(_, it)| self.obstruction_of_request(it, user, now));
        of_wait.or_else(|| is_failing.then(|| self.obstruction_of_failure(requests, user, now)))
    }

    fn trouble(&self, are_users_affected: bool) -> Trouble {
        if are_users_affected || self.error.is_some() {
            return Trouble::General;
        }
        match self.open_fault_count {
            0 => Trouble::None,
            _ if self.pending().may_delay => Trouble::General,
            _ => Trouble::Tolerated,
        }
    }

    fn observe_failure(
        &mut self,
        requests: &mut RequestLog,
        has_failed: bool,
        now: Time,
        step: Option<StepIndex>,
    ) {
        let is_lasting = has_failed && requests.is_harm_lasting();
        let is_harmed = is_lasting || requests.last_harm_at() == Some(now);
        let may_be_over = !is_harmed && self.is_cause_gone() && requests.serves_again();

        let seen = &mut self.observations;
        if is_harmed && requests.is_failure_over && self.last_input_at <= seen.failure_over_at {
            seen.failures.resume();
            seen.has_relapsed = true;
        }
        seen.has_relapsed &= has_failed;
        let is_over = !has_failed || may_be_over && !seen.has_relapsed;

        if has_failed && (is_harmed || !seen.has_failed) {
            seen.record_failure(requests, now, step);
        }
        if is_harmed || seen.is_harm_lasting {
            seen.failures.extend(now);
        }
        if is_over && seen.failures.ongoing().is_some() {
            seen.failures.end_when_last_observed();
            seen.failure_over_at = now;
        }

        seen.has_failed = has_failed;
        seen.is_harm_lasting = is_lasting;
        requests.is_failure_over = has_failed && seen.failures.ongoing().is_none();
    }

    pub(super) fn has_reported_error(&self) -> bool {
        self.error().is_some_and(|it| *it != SystemError::NotServed)
    }

    /// Returns whether every fault that is blamed has ended, and has left no error.
    fn is_cause_gone(&self) -> bool {
        let mut faults = self.non_dormant_indices.iter().map(|index| &self.faults[*index]);
        !self.has_reported_error()
            && !self.is_repairing
            && !faults.any(|it| it.present && it.harms())
    }

    /// Ends the obstructions with the harm that they explain, now that the end of a failure is known.
    fn cut_back_obstructions(&mut self, now: Time) {
        let seen = &mut self.observations;
        if seen.waits.ongoing().is_some() {
            return;
        }

        let is_obstruction = |it: &SystemError| matches!(it, SystemError::Obstructed(_));
        if seen.errors.ongoing().is_some_and(is_obstruction) {
            seen.errors.end(now);
        }
        let ends =
            [seen.failures.spans(), seen.waits.spans()].map(|it| it.last().map(|span| span.1));
        seen.errors.cut_back(ends[0].max(ends[1]).unwrap_or(now), is_obstruction);
    }

    fn late_start(&self, HoldUp { since, obstructed, users }: HoldUp) -> LateStart {
        let obstructed = obstructed.filter(|_| self.observations.errors.ongoing().is_none());
        let error = obstructed.and_then(|(since, obstacles)| {
            let since = since.max(self.observed_at);
            let user = self.observations.only_node(users);
            Some((since, self.obstruction_of_request(obstacles, user, since)?))
        });
        LateStart { since: since.max(self.observed_at), users, error }
    }
}

/// A wait that has begun since the latest assessment. An assessment at that instant could change the stages of faults,
/// so the wait is recorded afterwards.
struct LateStart {
    since: Time,
    users: UserSet,
    /// Its obstruction and when that began, unless there is another error.
    error: Option<(Time, Obstruction)>,
}

impl LateStart {
    fn record_in(self, observations: &mut Observations) {
        observations.record_wait(self.users, self.since, None);
        if let Some((since, obstruction)) = self.error {
            observations.errors.begin(since, None, SystemError::Obstructed(obstruction));
        }
    }
}
