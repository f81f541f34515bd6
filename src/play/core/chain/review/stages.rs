//! Reviews the stages other than the failure, and the times of all stages.

use faultline_sim::faults::FaultStage::{
    Activated, Detected, Error, Failure, Latent, Masked, Recovered,
};
use faultline_sim::faults::{FaultRecord, HistoryEntry};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Scene, Span, Time};

use super::Review;
use super::failure::was_tolerated;
use crate::Session;
use crate::chain::amend::{add_untimed, moment, remove};
use crate::chain::pending::stops_client;
use crate::chain::suspects::Suspect;
use crate::chain::{AFTERMATH, ShownFault, continues};
use crate::fault_action::FaultAction;
use crate::headline::ServedCount;

/// Times that differ by less than this count as the same.
pub(super) const TIME_MARGIN: Span = Span::from_ms(250);

impl Review<'_> {
    /// Gives the present error to a fault that has one alone, or without which there is none.
    pub(super) fn add_error(&mut self, suspect: &Suspect) {
        let (scene, has_effect) = (self.scene, self.has_effect(suspect));
        let fault = &mut self.faults[suspect.index];
        let record = &mut fault.record;
        let lasts_alone = suspect.alone.is_some_and(|it| it.harms && it.failure_at.is_none());
        if lasts_alone && record.present && scene.error.is_some() {
            remove(record, &[Recovered]);
        }
        let is_open = (record.present
            || lasts_alone
            || fault.relevance.keeps_node_down
            || scene.faults.len() == 1)
            && !record.has(Error)
            && !stops_client(scene, record);
        let Some(error) = scene.error.as_ref().filter(|_| is_open) else { return };
        // An error that was only inferred from a failure is judged with that failure.
        let alone = suspect
            .alone
            .filter(|it| (it.harms || record.stage() == Detected) && it.error_at != it.failure_at);
        let is_at_once = |time: &Time| *time == record.introduced().time && !record.has(Masked);
        let mut since = alone.and_then(|it| it.error_at).filter(|it| has_effect || is_at_once(it));
        if since.is_none() && !scene.service.failed {
            let errors = self.replays.trial(self.session, suspect).0.errors(scene.time);
            since = errors
                .and_then(|it| it.added_error())
                .filter(|it| !was_tolerated(record, *it, scene));
        }
        if let Some(time) = since {
            remove(record, &[Masked, Latent, Recovered]);
            add_untimed(fault, Error, moment(self.session, time), error);
            fault.relevance.is_incidental = false;
        }
    }

    /// Moves a slowdown's error to an earlier crash, pause or cut, if that has one alone and the slowdown is not needed.
    pub(super) fn return_error(&mut self, suspect: &Suspect, all: &[Suspect]) {
        let own = &self.faults[suspect.index].record;
        let is_slight = FaultAction::of(own).keyword == "slow" && !own.has(Failure);
        let Some(error) = own.history.iter().find(|it| is_slight && it.stage == Error) else {
            return;
        };
        let had_stopped_node = |it: &Suspect| {
            let record = &self.faults[it.index].record;
            let actions = [own, record].map(FaultAction::of);
            FaultAction::of(record).is_stop()
                && record.ended.is_none_or(|end| end > error.time)
                && self.scene.nodes.iter().any(|node| actions.iter().all(|it| it.targets(node.id)))
        };
        let is_origin = |it: &&Suspect| {
            it.index < suspect.index
                && it.is_destructive
                && !self.faults[it.index].record.has(Error)
                && (had_stopped_node(it) || it.alone.is_some_and(|it| it.error_at.is_some()))
        };
        let Some(origin) = all.iter().find(is_origin) else { return };
        if !had_stopped_node(origin)
            && !self.replays.trial(self.session, suspect).0.happens_anyway(error)
        {
            return;
        }
        let mut entries = own.history.clone();
        entries.retain(|it| matches!(it.stage, Error | Recovered));
        remove(&mut self.faults[suspect.index].record, &[Error, Recovered]);
        self.faults[suspect.index].relevance.is_superseded = true;
        let origin = &mut self.faults[origin.index];
        remove(&mut origin.record, &[Masked, Latent]);
        for entry in entries {
            add_untimed(origin, entry.stage, (entry.time, entry.step), &entry.note);
        }
    }

    /// Removes an error or a detection that the fault does not have alone, and that also occurs without it.
    pub(super) fn remove_foreign_stages(&mut self, suspect: &Suspect) {
        let alone = suspect.alone.unwrap_or_default();
        let own = &self.faults[suspect.index].record;
        // A present error must remain with some fault, unless a single link, a slowdown or a defect cannot explain it.
        let is_dispensable = !own.harms()
            || matches!(FaultAction::of(own).keyword, "cut" | "slow" | "fault")
                && self.faults.iter().any(|it| it.record.id != own.id && it.record.has(Activated))
            || self.faults.iter().any(|it| it.record.id != own.id && it.record.has(Error));
        let has_rival = matches!(FaultAction::of(own).keyword, "cut" | "slow")
            && self.faults.iter().any(|it| it.record.what != own.what && it.record.has(Detected));
        let has_own_rival = self.faults.iter().any(|ShownFault { record, relevance, .. }| {
            let end = |it: &FaultRecord| it.reached(Recovered).map(|it| it.time);
            record.id != own.id
                && record.has(Error)
                && !relevance.is_tolerated_alone
                && end(record) == end(own)
        });
        let has_elder = self.faults[..suspect.index].iter().any(|it| it.record.has(Detected));
        // The calls that a defect has left hanging still time out after a crash has ended it.
        let ends_defect =
            self.faults[..suspect.index].iter().any(|ShownFault { record, .. }| {
                FaultAction::of(record).keyword == "fault"
                    && record.has(Detected)
                    && record.ended == Some(own.introduced().time)
            });
        let ShownFault { record, relevance, untimed, .. } = &mut self.faults[suspect.index];
        let is_error_doubtful = is_dispensable
            && !record.has(Failure)
            && suspect.alone.is_some()
            && (alone.error_at.is_none()
                || !record.present && alone.error_at == alone.failure_at
                || relevance.stops_all_requests && !alone.harms);
        let detected_at = record.reached(Detected).map(|it| it.time + TIME_MARGIN);
        let is_too_early = alone.detection.is_none_or(|it| Some(it.0) > detected_at);
        for (stage, is_doubtful) in
            [(Detected, is_too_early || has_elder), (Error, is_error_doubtful)]
        {
            if !is_doubtful || !record.has(stage) || untimed.contains(&stage) {
                continue;
            }
            let (trial, _) = self.replays.trial(self.session, suspect);
            let mut entries = record.history.iter().filter(|it| it.stage == stage);
            // A slowdown or a stopped client shifts every event, so the same stage has another time without it.
            let is_slight = FaultAction::of(record).keyword == "slow"
                && (!record.has(Failure) || relevance.swamps_client)
                || relevance.stops_client
                || stage == Error
                    && record
                        .ended
                        .is_some_and(|end| entries.clone().all(|it| end + AFTERMATH < it.time));
            // A check that runs at each step can find an older error in the step that cuts a link.
            let is_coincidence = stage == Error
                && FaultAction::of(record).keyword == "cut"
                && self.scene.error.is_none()
                && entries.clone().all(|it| it.time == record.introduced().time)
                && trial.changes_nothing(suspect.end);
            let is_borrowed = stage == Error
                && has_own_rival
                && FaultAction::of(record).is_stop()
                && !record.harms()
                && trial.changes_nothing(suspect.end);
            let is_foreign = (is_slight || is_coincidence || is_borrowed)
                && (stage == Error || is_too_early)
                && is_dispensable
                && suspect.alone.is_some()
                || entries.all(|it| trial.happens_anyway(it));
            let is_silent_alone =
                has_rival && suspect.alone.is_some_and(|it| it.detection.is_none());
            if stage == Detected
                && (is_foreign
                    || is_silent_alone
                    || ends_defect && trial.changes_nothing(suspect.end))
            {
                remove(record, &[Detected]);
            } else if stage == Error
                && (is_foreign
                    || trial.errors(suspect.end).is_some_and(|it| {
                        it.is_always_same() || record.present && record.harms() && it.is_same_now()
                    }))
            {
                remove(record, &[Error, Recovered]);
                relevance.is_superseded = true;
            }
        }
    }

    /// Acquits an ended fault of the present error, if its own would be over, and a present fault may sustain it.
    pub(super) fn supersede_error(&mut self, suspect: &Suspect) {
        let recovered_at = suspect.alone.and_then(|it| it.recovered_at);
        let is_long_over = recovered_at.is_some_and(|it| it + Span::from_secs(1) < self.scene.time);
        let has_heir = self.faults.iter().any(|ShownFault { record, relevance, .. }| {
            record.present
                && record.introduced().step > 0
                && (record.has(Error) && !relevance.is_tolerated_alone
                    || is_long_over && record.has(Activated))
        });
        let ShownFault { record, relevance, .. } = &mut self.faults[suspect.index];
        let is_over = !record.present && suspect.alone.is_some_and(|it| !it.harms);
        relevance.is_superseded |= has_heir && is_over && record.harms() && !record.has(Failure);
    }

    /// Notes when the fault reaches each stage alone, and hides the times that agree with those only by chance.
    pub(super) fn compare_times(&mut self, suspect: &Suspect) {
        let (alone, failures) = (suspect.alone.unwrap_or_default(), &self.scene.failures);
        let ShownFault { record, untimed, timing, relevance, .. } = &mut self.faults[suspect.index];
        relevance.delays_alone = alone.delays;
        let times = [
            (Error, alone.error_at),
            (Failure, alone.failure_at),
            (Detected, alone.detection.map(|it| it.0)),
            (Recovered, alone.recovered_at),
        ];
        timing.alone = times.into_iter().filter_map(|(stage, time)| Some((stage, time?))).collect();
        if let Some(own) = record.reached(Recovered).map(|it| it.time) {
            let resumes = |it: &(Time, Time)| {
                own < it.0 && (it.0 < own + WINDOW || Some(it.1) <= alone.recovered_at)
            };
            untimed.extend(failures.iter().any(resumes).then_some(Recovered));
        }
        let mut others = self.scene.faults.iter().filter(|it| it.id != record.id);
        if others.clone().any(|it| it.has(Failure) && continues(record, it, self.scene)) {
            untimed.push(Failure);
        }
        // The ledger gives a detector's first reaction to a fault that the detector knows already.
        if let Some(((time, by), own)) = alone.detection.zip(record.reached(Detected))
            && time + TIME_MARGIN < own.time
            && others.any(|it| it.reached(Detected).is_some_and(|it| it.by == by))
        {
            untimed.push(Detected);
        }
        let start = record.introduced().time;
        let first =
            |stage| record.history.iter().find(|it| it.stage == stage).filter(|it| it.time > start);
        let is_inside = |entry: &HistoryEntry| {
            failures.iter().any(|it| it.0 < entry.time && entry.time <= it.1)
        };
        // Even a dormant fault can tip the balance.
        let needs_later_fault = |entry: &HistoryEntry| {
            let mut injections = self.scene.faults.iter().map(|it| it.introduced().time);
            suspect.alone.is_some_and(|it| it.failure_at.is_none())
                && injections.any(|it| start < it && it < entry.time)
        };
        if first(Error).is_some_and(is_inside) {
            timing.alone.retain(|it| it.0 != Error);
        }
        if let Some(failure) = first(Failure)
            && (is_inside(failure)
                || needs_later_fault(failure)
                || self.replays.trial(self.session, suspect).0.happens_anyway(failure))
        {
            let together = record.history.iter().filter(|it| it.time == failure.time);
            untimed.extend(together.map(|it| it.stage));
        }
    }
}

/// Takes *Masked* from stopped nodes if users are missing from the served count, although no client has stopped.
pub(super) fn unmask_stopped_users(faults: &mut [ShownFault], session: &Session, scene: &Scene) {
    let is_stop = |it: &ShownFault| it.record.present && FaultAction::of(&it.record).is_stop();
    if scene.service.failing > 0
        || !faults.iter().any(|it| is_stop(it) && it.record.has(Masked))
        || faults.iter().any(|it| is_stop(it) && stops_client(scene, &it.record))
    {
        return;
    }
    let count = ServedCount::new(session.run(), scene);
    if !count.covers_last_second && count.served + count.waiting < count.total {
        faults.iter_mut().filter(|it| is_stop(it)).for_each(|it| remove(&mut it.record, &[Masked]));
    }
}

/// Marks the faults that may keep users waiting, while none of them has failed yet.
pub(super) fn mark_delays(faults: &mut [ShownFault], session: &Session, scene: &Scene) {
    if scene.service.failed || faults.iter().all(|it| it.relevance.is_long_over) {
        return;
    }
    let count = ServedCount::new(session.run(), scene);
    let are_all_served = count.total > 0 && count.served == count.total && !count.predates_fault;
    faults.iter_mut().for_each(|it| it.relevance.are_all_served = are_all_served);
    if count.waiting == 0 {
        // The only user has not asked yet, but the one node that could answer has stopped.
        for ShownFault { record, relevance, .. } in
            faults.iter_mut().filter(|_| (count.served, count.total) == (0, 1))
        {
            relevance.holds_up_users =
                record.present && FaultAction::of(record).is_stop() && !relevance.hits_one_of_many;
        }
        return;
    }
    // A node that has just come back may have missed something.
    for ShownFault { record, relevance, .. } in faults.iter_mut() {
        relevance.leaves_users_waiting = !record.present && !relevance.is_long_over;
        relevance.may_delay = !record.present
            && !relevance.is_long_over
            && record.has(Masked)
            && FaultAction::of(record).is_stop();
    }
    let is_unclear =
        faults.len() > 1 && faults.iter().any(|it| it.record.present && it.record.has(Masked));
    for ShownFault { record, relevance, .. } in faults.iter_mut().filter(|it| it.record.present) {
        relevance.are_users_waiting = true;
        relevance.may_delay = is_unclear;
        relevance.holds_up_users = !record.has(Masked)
            && session.run().requests().is_some_and(|log| log.is_holding_up(record.id, scene.time));
    }
}
