//! To which faults trouble is ascribed.

use std::rc::Rc;

use crate::time::{Span, Time};

use super::{Act, FaultRecord, Ledger, Moment, SETUP, START, Stage, StageChange};

impl Ledger {
    /// Trouble that seemed to be over goes on, unless something new explains it.
    pub(super) fn relapse(&mut self, settle: Span, at: Moment) {
        let since = Time(at.time.0.saturating_sub(settle.0));
        for place in 0..self.faults.len() {
            let Some(recovered) = self.faults[place].recovered_after(since) else { continue };
            let history = &self.faults[place].history;
            let time = history[recovered].time;
            let mut round =
                history[..recovered].iter().rev().take_while(|it| it.stage != Stage::Recovered);
            // An error alone is not the failure that was over.
            if round.any(|it| it.stage == Stage::Failure) && !self.fails() {
                continue;
            }
            let newer = |other: &FaultRecord| {
                other.introduced().time >= time && other.works(at.time, settle)
            };
            if !self.faults().any(newer) {
                self.record(place).take_back_recovery(recovered);
                // The log has told that it was over.
                let (stage, note) = match &self.service {
                    Some(service) if service.failed => (Stage::Failure, service.to_string()),
                    Some(_) | None => (Stage::Error, self.error().unwrap_or_default().to_string()),
                };
                let fault = Some(self.faults[place].id);
                self.fresh.push(StageChange { fault, stage, by: at.node, note });
                // It is waited for once more.
                self.open = self.open.max(1);
            }
        }
    }

    /// The faults in force that have had an effect and that the system has not yet come to terms with: they add
    /// to what is wrong already.
    pub(super) fn joining(&self, settle: Span, at: Moment) -> Vec<usize> {
        let joins = |place: &usize| {
            let fault = &self.faults[*place];
            fault.is_active(at.time, settle) && !fault.is_borne()
        };
        self.awake.iter().copied().filter(joins).collect()
    }

    /// The faults to which trouble that begins now is ascribed. For an error that no fault explains there is none
    /// until it is `grave`.
    pub(super) fn blamed(&mut self, grave: bool, settle: Span, at: Moment) -> Vec<usize> {
        if !self.began
            && self.faults().all(|fault| fault.introduced().time.since(START.time) >= settle)
        {
            // It never worked, and what was done later is not why.
            return vec![self.setup_fault(at)];
        }
        if let Some(place) = self.recent_alarm(settle, at) {
            return vec![place];
        }
        let fresh = self.joining(settle, at);
        if !fresh.is_empty() {
            return fresh;
        }
        // What the system has borne so far is to blame only if nothing else is.
        let borne = |place: &usize| self.faults[*place].is_active(at.time, settle);
        let borne: Vec<usize> = (0..self.faults.len()).filter(borne).collect();
        let newest = borne.last().map(|place| self.faults[*place].introduced().step);
        let act = self.harmful_act(settle, at);
        if newest.is_some() && act.is_none_or(|act| Some(self.acts[act].at.step) < newest) {
            return borne;
        }
        let idle =
            |fault: &Rc<FaultRecord>| !fault.has(Stage::Activated) && fault.works(at.time, settle);
        match self.faults.iter().rposition(idle) {
            Some(place) => {
                self.take_effect(place, at);
                vec![place]
            }
            None if grave => vec![self.newest_cause(settle, at)],
            None => Vec::new(),
        }
    }

    /// The fault behind the last false alarm, if that alarm explains what goes wrong now.
    fn recent_alarm(&self, settle: Span, at: Moment) -> Option<usize> {
        let alarm = self.alarms.last().filter(|alarm| at.time.since(alarm.time) < settle)?;
        let newer = |fault: &FaultRecord| {
            fault.reached(Stage::Activated).is_some_and(|reached| reached.step > alarm.step)
        };
        if self.faults().any(newer) {
            return None;
        }
        alarm.fault.and_then(|id| self.place(id))
    }

    /// The newest act that may do harm now and does not appear as a fault yet.
    fn harmful_act(&self, settle: Span, at: Moment) -> Option<usize> {
        self.acts.iter().rposition(|act| {
            let lasts = act.param.is_some() || at.time.since(act.at.time) <= settle;
            lasts && act.fault.is_none()
        })
    }

    /// Makes a fault of the newest act that may do harm, or else of what the run began with.
    pub(super) fn newest_cause(&mut self, settle: Span, at: Moment) -> usize {
        let Some(act) = self.harmful_act(settle, at) else { return self.setup_fault(at) };
        let place = self.introduce_act(act, at);
        self.take_effect(place, at);
        place
    }

    /// The fault that lies in what the run began with.
    fn setup_fault(&mut self, at: Moment) -> usize {
        let known = self.setup.and_then(|id| self.place(id));
        let place = known.unwrap_or_else(|| self.introduce_late(SETUP.into(), START, at));
        self.setup = Some(self.faults[place].id);
        self.take_effect(place, at);
        place
    }

    fn introduce_act(&mut self, act: usize, at: Moment) -> usize {
        let Act { what, at: made, param, .. } = self.acts[act].clone();
        let place = self.introduce_late(what, made, at);
        let id = self.faults[place].id;
        if param.is_none() {
            self.end(id, made);
        }
        Rc::make_mut(&mut self.acts)[act].fault = Some(id);
        place
    }

    /// Introduces what was there since `made` and is found to be a fault only now.
    fn introduce_late(&mut self, what: String, made: Moment, at: Moment) -> usize {
        self.introduce(what, made);
        let place = self.faults.len() - 1;
        self.record(place).known = at.step;
        place
    }

    fn take_effect(&mut self, place: usize, at: Moment) {
        if !self.faults[place].has(Stage::Activated) {
            self.reach(place, Stage::Activated, at, &|| "it took effect at once".into());
        }
    }
}
