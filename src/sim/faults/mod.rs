//! The fault ledger: every cause of trouble on its way from fault to recovery.
//!
//! ```text
//! introduced → activated → error → failure → detected → recovered
//!      └ latent     └ masked
//! ```
//!
//! This is the one place that says what the stages mean, and the one source for everything that shows
//! them: the fault strip, the diagram, the counters, the narration, comparisons and exports. The words are
//! those of Avizienis, Laprie, Randell and Landwehr (2004): a *fault* is the cause, an *error* is wrong
//! state inside, a *failure* is what users notice.
//!
//! | stage | when it is reached | when it is over |
//! |---|---|---|
//! | introduced | the cause is there: a crash, a cut, a setting or a request that does harm, a flaw in the code | |
//! | activated | it has its first effect: a message was lost at the cut, a timer of the paused node came due | |
//! | error | the lab's [`Spec`](super::spec::Spec) finds wrong state, or an invariant is violated | the state is right again |
//! | failure | users are not served | they are served again |
//! | detected | a node, not a client, suspects one that cannot answer, rejects a damaged message, or turns work away | |
//! | recovered | the failure is over, or the error if it never became a failure | trouble begins again |
//! | latent | a [settling time](super::spec::Spec::settle) has passed without an effect | it has one |
//! | masked | it had an effect, and a settling time later nothing had gone wrong | |
//! | false alarm | a node suspects a node that could answer | |
//!
//! * **A failure ends before the error may.** Users are served again while two servers still believe that they
//!   lead: that is *recovered*, and its note says what is still wrong.
//! * **Whoever cannot answer in time is rightly suspected**, crashed or not: paused, cut off, hanging because it
//!   or its disk is slow, [overloaded](super::Protocol::overloaded), or with one of the lab's own faults.
//!   What the network loses or delays by chance is another matter: that suspicion is a false alarm.
//! * **Whoever [turns work away](super::Cx::turn_away)** because there is too much of it has detected what does harm
//!   then. A queue that is full for a moment, and harms nobody, is no news.
//! * **Every failure and every violation has a cause.** It is ascribed to the faults that are active and not yet
//!   borne; else to the newest setting, request or hand-fired timer, which then appears as a fault from when it was
//!   made; else to what the run began with, [`SETUP`]. Settings that cannot work are a fault from the start and say
//!   why. An error that no fault explains, such as a pool that is full for a moment, opens no row.
//! * **Before the system has worked**, for a settling time at most, nothing but a violated invariant counts.
//! * **A pause between two failures is no recovery**: trouble that returns within a settling time goes on, as
//!   if it had never been away.

mod blame;
mod record;
mod stage;

pub use record::{FaultRecord, Reached};
pub use stage::{Stage, StageChange};

use std::borrow::Cow;
use std::rc::Rc;

use serde::Serialize;

use super::id::{FaultId, NodeId, StepIndex};
use super::spec::Service;
use super::time::{Span, Time};

/// The fault to which an error is ascribed that nothing done to the run explains.
pub const SETUP: &str = "the code or its settings";

/// A node that suspected another which could have answered.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Alarm {
    pub by: NodeId,
    pub of: NodeId,
    pub time: Time,
    pub step: StepIndex,
    /// The fault behind it: what kept the suspect silent, or the settings that made the suspicion rash.
    pub fault: Option<FaultId>,
}

/// Something that was done to the run and is no fault by itself: a setting, a request, a timer fired by hand.
#[derive(Clone, Debug)]
struct Act {
    what: String,
    at: Moment,
    /// The setting that it changed. It may do harm until somebody changes it again; a request, only for a
    /// settling time.
    param: Option<String>,
    /// The fault as which it appears, since it has done harm.
    fault: Option<FaultId>,
}

/// At most so many acts are remembered as possible causes.
const ACTS_MAX: usize = 32;

/// The error of which nothing more is known than that it is a failure.
pub const NOT_SERVED: &str = "users are not served";

/// At most so many faults and alarms are kept; older ones that are over make room.
pub const RECORDS_MAX: usize = 256;

/// At most so many stages of one fault are kept. Of one that flaps more often, older ones of a kind
/// that came again make room.
pub const HISTORY_MAX: usize = 64;

/// At most so many stretches of failure are kept. When there are more, the two with the shortest pause
/// between them become one.
pub const FAILURES_MAX: usize = 256;

/// All faults of a run, and how the system and its users fare.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    faults: Rc<Vec<Rc<FaultRecord>>>,
    alarms: Rc<Vec<Alarm>>,
    acts: Rc<Vec<Act>>,
    introduced: u32,
    /// The fault that lies in what the run began with, once there is one.
    setup: Option<FaultId>,
    /// What is wrong inside after the last step, and since when something has been.
    error: Option<(Rc<str>, Time)>,
    /// How users fared after the last step; nothing before the first.
    service: Option<Service>,
    /// From when until when users were not served; the last one may still go on.
    failures: Rc<Vec<(Time, Time)>>,
    /// Whether the system has ever worked.
    began: bool,
    /// The settling time as of the last step.
    pub(super) settle: Span,
    /// Faults that may still change their stage. Zero lets a run without faults cost nothing.
    open: usize,
    /// The places of all faults but the [dormant](FaultRecord::is_dormant) ones, in order, so that a step costs no
    /// more after hundreds of faults that are over.
    awake: Vec<usize>,
    /// What changed in this step.
    fresh: Vec<StageChange>,
}

/// Where in the run something happens.
#[derive(Clone, Copy, Debug)]
pub(super) struct Moment {
    pub time: Time,
    pub step: StepIndex,
    pub node: Option<NodeId>,
}

/// Where a run begins.
const START: Moment = Moment { time: Time::ZERO, step: 0, node: None };

/// What is found of the system after a step.
pub(super) struct Findings {
    /// What is wrong inside.
    pub error: Option<Cow<'static, str>>,
    /// The invariant that this step violated, in words.
    pub violated: Option<String>,
    pub service: Service,
    pub settle: Span,
}

impl Ledger {
    pub fn faults(&self) -> impl Iterator<Item = &FaultRecord> {
        self.faults.iter().map(Rc::as_ref)
    }

    pub fn alarms(&self) -> impl DoubleEndedIterator<Item = &Alarm> {
        self.alarms.iter()
    }

    /// What changed in the last step.
    pub fn fresh(&self) -> &[StageChange] {
        &self.fresh
    }

    /// What is wrong inside the system, if anything.
    pub fn error(&self) -> Option<&str> {
        self.error.as_ref().map(|(error, _)| &**error)
    }

    /// How users fare; nothing before the first step.
    pub fn service(&self) -> Option<&Service> {
        self.service.as_ref()
    }

    /// From when until when users were not served, the oldest first.
    pub fn failures(&self) -> &[(Time, Time)] {
        &self.failures
    }

    fn fails(&self) -> bool {
        self.service.as_ref().is_some_and(|service| service.failed)
    }

    pub(super) fn begin_step(&mut self) {
        self.fresh.clear();
    }

    pub(super) fn next_id(&self) -> FaultId {
        FaultId(self.introduced + 1)
    }

    pub(super) fn introduce(&mut self, what: String, at: Moment) -> FaultId {
        let id = self.next_id();
        self.introduced += 1;
        if self.faults.len() == RECORDS_MAX {
            let over = self.faults.iter().position(|fault| !fault.present && !fault.harms());
            let over = over.unwrap_or(0);
            Rc::make_mut(&mut self.faults).remove(over);
            self.awake.retain(|place| *place != over);
            self.awake.iter_mut().filter(|place| **place > over).for_each(|place| *place -= 1);
        }
        let (history, known) = (Vec::new(), at.step);
        let record = FaultRecord { id, what, present: true, ended: None, history, known };
        Rc::make_mut(&mut self.faults).push(Rc::new(record));
        let last = self.faults.len() - 1;
        self.reach(last, Stage::Introduced, at, &String::new);
        id
    }

    /// The run begins with settings that cannot work, for the reason that `what` gives.
    pub(super) fn begin_with(&mut self, what: String) {
        self.setup = Some(self.introduce(what, START));
    }

    /// Remembers an act that is no fault by itself, in case it does harm. `param`: the setting that it changes.
    pub(super) fn note_act(&mut self, what: String, param: Option<String>, at: Moment) {
        let acts = Rc::make_mut(&mut self.acts);
        let same = |act: &Act| param.is_some() && act.param == param;
        let before = acts.iter().position(same).map(|place| acts.remove(place));
        if acts.len() == ACTS_MAX {
            acts.remove(0);
        }
        acts.push(Act { what, at, param, fault: None });
        // With another value the old one does no more harm.
        if let Some(fault) = before.and_then(|act| act.fault) {
            self.end(fault, at);
        }
    }

    /// The fault took effect, in a way that `how` describes. Only the first time counts.
    pub(super) fn activate(&mut self, id: FaultId, at: Moment, how: &dyn Fn() -> String) {
        let Some(place) = self.place(id) else { return };
        if !self.faults[place].has(Stage::Activated) {
            self.reach(place, Stage::Activated, at, how);
        }
    }

    /// The fault is no longer there: healed, restarted, or spent.
    pub(super) fn end(&mut self, id: FaultId, at: Moment) {
        let Some(place) = self.place(id) else { return };
        if self.faults[place].present {
            let fault = self.record(place);
            fault.present = false;
            fault.ended = Some(at.time);
        }
    }

    /// A node rightly suspects another, or rejects a message. `id`: the fault behind it, if it is known.
    pub(super) fn detect(
        &mut self,
        id: Option<FaultId>,
        by: NodeId,
        at: Moment,
        how: &dyn Fn() -> String,
    ) {
        let known = id.and_then(|id| self.place(id));
        let place = known
            .or_else(|| self.faults.iter().rposition(|fault| fault.harms()))
            .unwrap_or_else(|| self.newest_cause(self.settle, at));
        // Whoever notices later what is over already, or known, detects nothing new.
        let fault = &self.faults[place];
        let over = fault.has(Stage::Detected) && !fault.harms();
        if !over && !fault.has_since_recovery(Stage::Detected) {
            self.reach(place, Stage::Detected, Moment { node: Some(by), ..at }, how);
        }
    }

    /// A node turns work away because it has more to do than it can. That tells of whatever does harm now; a queue that
    /// is full for a moment, and harms nobody, is no news.
    pub(super) fn detect_overload(&mut self, by: NodeId, at: Moment) {
        let newest = self.faults.iter().rposition(|fault| fault.harms());
        if let Some(place) =
            newest.filter(|&it| !self.faults[it].has_since_recovery(Stage::Detected))
        {
            self.reach(place, Stage::Detected, Moment { node: Some(by), ..at }, &|| {
                format!("{by} has too much to do and turns work away")
            });
        }
    }

    pub(super) fn false_alarm(&mut self, mut alarm: Alarm, at: Moment) {
        let known = alarm.fault.and_then(|id| self.place(id));
        let place = known.unwrap_or_else(|| self.newest_cause(Span::ZERO, at));
        alarm.fault = Some(self.faults[place].id);
        let at = Moment { node: Some(alarm.by), ..at };
        self.reach(place, Stage::FalseAlarm, at, &|| {
            format!("{} suspects {}, which could answer", alarm.by, alarm.of)
        });
        let alarms = Rc::make_mut(&mut self.alarms);
        if alarms.len() == RECORDS_MAX {
            alarms.remove(0);
        }
        alarms.push(alarm);
    }

    /// Takes what is found of the system after a step, and moves the faults accordingly.
    pub(super) fn assess(&mut self, findings: Findings, at: Moment) {
        let Findings { mut error, violated, mut service, settle } = findings;
        service.failed &= service.failing > 0;
        let well = error.is_none() && !service.failed;
        let starts = !self.began && !well && at.time.since(Time::ZERO) < settle;
        // At the beginning itself some nodes have not started yet.
        self.began |= well && at.time > Time::ZERO;
        service.failed &= !starts;
        // As after most steps: nothing is wrong, nothing was, and no fault can move.
        if well && violated.is_none() && self.error.is_none() && !self.fails() && self.open == 0 {
            (self.service, self.settle) = (Some(service), settle);
            return;
        }
        if service.failed && error.is_none() {
            error = Some(Cow::Borrowed(NOT_SERVED));
        }
        let failed_before = self.fails();
        self.note_failure(service.failed, failed_before, at.time);
        let fails = service.failed;
        self.service = Some(service);
        let error = violated.clone().map(Cow::Owned).or(error);
        let began = self.note_error(error, at.time);
        let grave = violated.is_some() || fails;
        if grave || (self.began && self.error.is_some()) {
            let fails_anew = fails && !failed_before;
            let begins = began || violated.is_some() || fails_anew;
            if fails_anew || (begins && !self.harms()) {
                self.relapse(settle, at);
            }
            self.assess_trouble(begins, grave, settle, at);
        }
        self.settle = settle;
        if self.open > 0 {
            self.assess_recovery(at);
            self.assess_quiet(settle, at);
        }
    }

    /// Takes over what is wrong inside now. True if nothing was before.
    fn note_error(&mut self, error: Option<Cow<'static, str>>, now: Time) -> bool {
        let Some(text) = error else {
            self.error = None;
            return false;
        };
        match &mut self.error {
            Some((known, _)) => {
                if **known != *text {
                    *known = text.into();
                }
                false
            }
            None => {
                self.error = Some((text.into(), now));
                true
            }
        }
    }

    fn note_failure(&mut self, fails: bool, failed_before: bool, now: Time) {
        if !fails && !failed_before {
            return;
        }
        let failures = Rc::make_mut(&mut self.failures);
        match failures.last_mut() {
            // It ends in the step after which users are served.
            Some((_, until)) if failed_before => *until = now,
            Some(_) | None => failures.push((now, now)),
        }
        if failures.len() > FAILURES_MAX {
            let pause = |place: &usize| failures[*place].0.since(failures[place - 1].1);
            let shortest = (1..failures.len()).min_by_key(pause).expect("there are several");
            failures[shortest - 1].1 = failures[shortest].1;
            failures.remove(shortest);
        }
    }

    /// Something is wrong: says so of the faults behind it. `begins`: it was not so before this step. `grave`: it is
    /// more than an error that may pass unnoticed.
    fn assess_trouble(&mut self, begins: bool, grave: bool, settle: Span, at: Moment) {
        let blamed = match (self.harms(), begins) {
            (true, _) => self.joining(settle, at),
            (false, true) => self.blamed(grave, settle, at),
            // What users no longer notice may stay wrong.
            (false, false) => Vec::new(),
        };
        for place in blamed {
            if !self.faults[place].has_since_recovery(Stage::Error) {
                let error = self.error().unwrap_or_default().to_string();
                self.reach(place, Stage::Error, at, &|| error.clone());
            }
        }
        let Some(service) = self.service.clone().filter(|service| service.failed) else { return };
        for awake in 0..self.awake.len() {
            let place = self.awake[awake];
            let fault = &self.faults[place];
            if fault.harms() && !fault.has_since_recovery(Stage::Failure) {
                self.reach(place, Stage::Failure, at, &|| service.to_string());
            }
        }
    }

    fn harms(&self) -> bool {
        self.awake.iter().any(|place| self.faults[*place].harms())
    }

    fn assess_recovery(&mut self, at: Moment) {
        let Some(service) = self.service.clone().filter(|service| !service.failed) else { return };
        for awake in 0..self.awake.len() {
            let place = self.awake[awake];
            let fault = &self.faults[place];
            let over = fault.has_since_recovery(Stage::Failure) || self.error.is_none();
            if fault.harms() && over {
                let error = self.error().map(str::to_string);
                self.reach(place, Stage::Recovered, at, &|| match &error {
                    Some(error) => format!("{service}; still wrong: {error}"),
                    None => service.to_string(),
                });
            }
        }
    }

    /// Says of faults that did no harm for a settling time that they are latent or masked.
    fn assess_quiet(&mut self, settle: Span, at: Moment) {
        for awake in 0..self.awake.len() {
            let place = self.awake[awake];
            if self.faults[place].quiet_since().is_some_and(|since| at.time.since(since) >= settle)
            {
                self.settle_one(place, at);
            }
        }
        let faults = Rc::clone(&self.faults);
        self.awake.retain(|place| !faults[*place].is_dormant());
        self.open = self.awake.iter().filter(|place| faults[**place].is_open()).count();
    }

    /// Says of a fault that did no harm that it is latent or masked.
    fn settle_one(&mut self, place: usize, at: Moment) {
        let fault = &self.faults[place];
        if fault.has(Stage::Masked) {
            return;
        }
        if fault.has(Stage::Activated) {
            self.reach(place, Stage::Masked, at, &|| "users never noticed".into());
        } else if !fault.has(Stage::Latent) {
            let note = if fault.present {
                "it is there and has had no effect"
            } else {
                "it came and went without effect"
            };
            self.reach(place, Stage::Latent, at, &|| note.into());
        }
    }

    /// A fault's record, to be written to. Snapshots keep it as it was.
    fn record(&mut self, place: usize) -> &mut FaultRecord {
        if let Err(before) = self.awake.binary_search(&place) {
            self.awake.insert(before, place);
        }
        Rc::make_mut(&mut Rc::make_mut(&mut self.faults)[place])
    }

    fn place(&self, id: FaultId) -> Option<usize> {
        self.faults.iter().rposition(|fault| fault.id == id)
    }

    fn reach(&mut self, place: usize, stage: Stage, at: Moment, note: &dyn Fn() -> String) {
        let Moment { time, step, node: by } = at;
        let note = note();
        self.open = self.open.max(1);
        let fault = Some(self.faults[place].id);
        self.fresh.push(StageChange { fault, stage, by, note: note.clone() });
        let fault = self.record(place);
        if fault.history.len() == HISTORY_MAX {
            fault.forget_one();
        }
        fault.history.push(Reached { stage, time, step, by, note });
    }
}
