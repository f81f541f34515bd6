//! A learner's saved shifts: the current shift, so that it can be resumed, and the best shift, which is graded.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_course::lesson::submission::{CardWork, TaskWork, Work, is_settled, record_attempt};
use faultline_course::outage::{IssuedAction, OnCallShift, ShiftEnd, ShiftLink};
use faultline_play_core::share::link::pairs;

use crate::lesson::report::ScoreReport;
use crate::lesson::submission::WorkStore;
use crate::progress;
use crate::route::is_framed;

/// Index of an outage's first card, the task of restoring the service.
const TASK_CARD: usize = 0;
const QUESTION_CARD: usize = 1;

/// Suffix that is appended to the stored shift's link once the solution has been shown.
const SOLUTION_SHOWN_SUFFIX: &str = "&shown";
const COMMITTED_SUFFIX: &str = "&committed";
const DEBRIEF_SUFFIX: &str = "&debrief";

pub struct ShiftRecord {
    outage_id: &'static str,
    /// Storage for the learner's work, or `None` for a shift opened from a shared link, which is not saved.
    store: Option<Rc<WorkStore>>,
    work: Work,
    /// Whether the learner has seen the solution or the debrief.
    knows_solution: bool,
    is_in_debrief: bool,
    /// Whether the learner has ended the shift to see the possible causes.
    is_committed: bool,
    /// The cause that the learner named for the current shift.
    chosen_cause: Option<usize>,
}

impl ShiftRecord {
    /// Loads the saved record. Also returns the operator's actions in the interrupted shift, and the minute that this
    /// shift had reached.
    pub fn open(
        id: &'static str,
        store: Option<WorkStore>,
    ) -> (ShiftRecord, (Vec<IssuedAction>, u64)) {
        let work = store.as_ref().map(WorkStore::load).unwrap_or_default();
        let current = store.as_ref().and_then(|it| it.task.position()).unwrap_or_default();
        let left = ShiftLink::read(&pairs(&current)).and_then(Result::ok);
        let record = ShiftRecord {
            outage_id: id,
            store: store.map(Rc::new),
            knows_solution: current.contains(SOLUTION_SHOWN_SUFFIX)
                || work.contains_key(&QUESTION_CARD),
            is_in_debrief: current.contains(DEBRIEF_SUFFIX) && work.contains_key(&QUESTION_CARD),
            is_committed: current.contains(COMMITTED_SUFFIX),
            work,
            chosen_cause: None,
        };

        (record, left.map(|link| (link.issued_actions, link.now)).unwrap_or_default())
    }

    pub fn is_in_debrief(&self) -> bool {
        self.is_in_debrief
    }

    pub fn is_committed(&self) -> bool {
        self.is_committed || self.is_in_debrief
    }

    pub fn commit(&mut self, shift: &OnCallShift) {
        self.is_committed = true;
        self.save(shift);
    }

    pub fn knows_solution(&self) -> bool {
        self.knows_solution
    }

    /// Returns the cause that the learner chose for the current shift. If there is none, returns the learner's first
    /// answer, which is stored for grading.
    pub fn chosen_cause(&self) -> Option<usize> {
        self.chosen_cause.or(match self.work.get(&QUESTION_CARD) {
            Some(CardWork::Answered(choice)) => Some(*choice),
            _ => None,
        })
    }

    /// Returns the work to submit, and its store.
    pub fn submission(&self) -> Option<(&Rc<WorkStore>, Work)> {
        Some((self.store.as_ref()?, self.work.clone()))
    }

    /// Saves the current shift, and records it as an attempt until its debrief begins.
    pub fn save(&mut self, shift: &OnCallShift) {
        if !self.is_in_debrief {
            let attempt = TaskWork::from_shift(shift, self.knows_solution);
            record_attempt(&mut self.work, TASK_CARD, attempt);
        }

        let Some(work_store) = &self.store else { return };
        let link = ShiftLink {
            seed: 0,
            issued_actions: shift.issued_actions().to_vec(),
            now: shift.now(),
        };

        let flags = [
            (self.knows_solution, SOLUTION_SHOWN_SUFFIX),
            (self.is_in_debrief, DEBRIEF_SUFFIX),
            (self.is_committed, COMMITTED_SUFFIX),
        ];

        let flags: String =
            flags.into_iter().filter_map(|(is_set, flag)| is_set.then_some(flag)).collect();
        work_store.save(&self.work, &(link.query() + &flags));
    }

    pub fn mark_solution_shown(&mut self, shift: &OnCallShift) {
        self.knows_solution = true;
        self.save(shift);
    }

    /// Records the cause that the learner names, which ends the shift.
    pub fn record_chosen_cause(&mut self, choice: usize, shift: &OnCallShift) {
        self.work.entry(QUESTION_CARD).or_insert(CardWork::Answered(choice));
        self.chosen_cause = Some(choice);
        self.is_in_debrief = true;
        self.knows_solution = true;
        self.save(shift);

        if self.store.is_some()
            && !is_framed()
            && shift.end() == Some(ShiftEnd::Restored)
            && is_settled(&self.work, TASK_CARD)
        {
            progress::mark_done(self.outage_id);
        }
    }

    pub fn restart(&mut self, shift: &OnCallShift) {
        self.is_in_debrief = false;
        self.is_committed = false;
        self.save(shift);
    }

    pub fn delete(&self) {
        if let Some(work_store) = &self.store {
            work_store.start_over();
        }
    }

    /// Starts to report the score, if the page is in a frame.
    pub fn start_score_report(
        &self,
        is_finished: bool,
        has_missed: bool,
    ) -> Option<Rc<RefCell<ScoreReport>>> {
        let store = self.store.as_ref()?;
        ScoreReport::start(|| store.replay(self.work.clone()), is_finished, has_missed)
    }
}
