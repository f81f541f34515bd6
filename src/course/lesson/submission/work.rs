//! Records a learner's answers and actions in a lesson.

use std::collections::BTreeMap;

use faultline_kit::Setup;
use faultline_play::Session;
use faultline_play::script::{Action, Line, Trigger};
use faultline_sim::{Span, Time};

use crate::outage::{IssuedAction, OnCallShift, ShiftEnd};

/// A learner's work, keyed by card index. Cards without work are absent.
pub type Work = BTreeMap<usize, CardWork>;

/// A learner's work on one card.
#[derive(Clone, Debug, PartialEq)]
pub enum CardWork {
    /// The index of the learner's first answer among the question's choices.
    Answered(usize),
    /// An attempt at the card's task.
    Tried(TaskWork),
}

/// A learner's attempt at a task.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TaskWork {
    /// Whether the page reported all goals as reached. Grading uses the replay instead.
    pub was_reached: bool,
    /// Whether the learner viewed the solution.
    pub was_shown: bool,
    /// The points that the page has seen an unfinished attempt earn. They decide only which attempt is kept.
    pub points: u64,
    /// The learner's actions, in order.
    pub acts: Vec<TimedAction>,
    /// The operator's actions, if the task is an outage. Other tasks use `acts`.
    pub orders: Vec<IssuedAction>,
    /// The program, if the learner has changed it.
    pub program: Option<String>,
    /// The simulated time that the run reached.
    pub until: Time,
}

/// Records a learner's work as it happens.
#[derive(Debug, Default)]
pub struct WorkRecorder {
    /// The work recorded so far.
    pub work: Work,
    /// Whether the solution is being shown.
    is_showing_solution: bool,
    /// The latest attempt at the current task.
    latest_attempt: Option<TaskWork>,
}

impl WorkRecorder {
    /// Starts a new attempt at a card. `is_shown` is true if the attempt plays the solution.
    pub fn begin(&mut self, is_shown: bool) {
        self.is_showing_solution = is_shown;
        self.latest_attempt = None;
    }

    /// Records an answer. Only the first answer to a question counts, because afterwards the learner knows the right
    /// answer.
    pub fn answered(&mut self, card_index: usize, choice: usize) {
        self.work.entry(card_index).or_insert(CardWork::Answered(choice));
    }

    /// Notes the moves of the current attempt at a task. `given` is the task's original setup.
    pub(crate) fn tried(&mut self, session: &Session, given: &Setup) {
        self.latest_attempt = TaskWork::of(session, given, self.is_showing_solution);
    }

    /// Records the latest attempt as unfinished, unless a better one is recorded.
    pub(crate) fn earned(&mut self, card_index: usize, points: u64) {
        let Some(latest) = self.latest_attempt.clone() else { return };
        let points = if latest.was_shown { 0 } else { points };
        record_attempt(&mut self.work, card_index, TaskWork { points, ..latest });
    }

    /// Records the latest attempt as having reached all goals.
    pub(crate) fn reached(&mut self, card_index: usize) {
        let Some(latest) = self.latest_attempt.clone() else { return };
        record_attempt(&mut self.work, card_index, TaskWork { was_reached: true, ..latest });
    }
}

/// Returns the work without the points of its unfinished attempts.
pub(crate) fn without_points(work: &Work) -> Work {
    let mut work = work.clone();
    for done in work.values_mut() {
        if let CardWork::Tried(tried) = done {
            tried.points = 0;
        }
    }
    work
}

/// Records an attempt at a card, unless the earlier work on that card stands against it.
pub fn record_attempt(work: &mut Work, card_index: usize, attempt: TaskWork) {
    let attempt = CardWork::Tried(attempt);
    let earlier = work.get(&card_index).map(CardWork::standing);

    if !earlier.is_some_and(|it| it.stands_against(attempt.standing())) {
        work.insert(card_index, attempt);
    }
}

/// Returns whether the learner has nothing left to do on a card.
pub fn is_settled(work: &Work, card_index: usize) -> bool {
    work.get(&card_index).is_some_and(|it| it.standing().is_settled())
}

/// The facts that decide which of two pieces of work on one card counts.
#[derive(Clone, Copy)]
pub(super) enum Standing<'a> {
    Answer,
    /// An attempt that has not reached all goals with all seeds.
    Unfinished {
        points: u64,
    },
    /// A success with the solution's help, which earns nothing.
    Shown,
    Success {
        program: Option<&'a str>,
    },
}

impl<'a> Standing<'a> {
    pub(crate) fn of_attempt(
        was_reached: bool,
        was_shown: bool,
        points: u64,
        program: Option<&'a str>,
    ) -> Self {
        match (was_reached, was_shown) {
            (false, _) => Standing::Unfinished { points },
            (true, true) => Standing::Shown,
            (true, false) => Standing::Success { program },
        }
    }

    /// Returns whether this work counts instead of later work. A first answer does, and so does a better attempt. Of
    /// two equally good attempts, the later one counts if it is unfinished or has another program.
    pub(crate) fn stands_against(self, later: Standing) -> bool {
        match (self, later) {
            (Standing::Answer, _) => true,
            (Standing::Success { program }, Standing::Success { program: later }) => {
                program == later
            }
            (Standing::Success { .. }, _) => true,
            (_, Standing::Answer | Standing::Success { .. }) => false,
            (Standing::Shown, Standing::Shown) => true,
            (Standing::Shown, Standing::Unfinished { points }) => points == 0,
            (Standing::Unfinished { points }, Standing::Shown) => points > 0,
            (Standing::Unfinished { points }, Standing::Unfinished { points: later }) => {
                points > later
            }
        }
    }

    /// Returns whether the learner has nothing left to do on the card.
    pub fn is_settled(self) -> bool {
        matches!(self, Standing::Answer | Standing::Success { .. })
    }
}

impl CardWork {
    pub(super) fn standing(&self) -> Standing<'_> {
        match self {
            CardWork::Answered(_) => Standing::Answer,
            CardWork::Tried(it) => {
                Standing::of_attempt(it.was_reached, it.was_shown, it.points, it.program.as_deref())
            }
        }
    }
}

/// A learner's action and the time at which it was performed.
#[derive(Clone, Debug, PartialEq)]
pub struct TimedAction {
    /// The action and its trigger, as a script line.
    pub line: Line,
    /// Whether this input and the previous input count as a single action.
    pub joined: bool,
}

impl TaskWork {
    /// Returns the learner's work in an outage shift.
    pub fn from_shift(shift: &OnCallShift, was_shown: bool) -> TaskWork {
        TaskWork {
            was_reached: shift.end() == Some(ShiftEnd::Restored),
            was_shown,
            orders: shift.issued_actions().to_vec(),
            until: Time::ZERO + Span::from_secs(shift.now()),
            ..TaskWork::default()
        }
    }

    /// Returns the learner's actions and program in the session's current run, or `None` if the learner has neither
    /// acted nor changed the program.
    pub fn of(session: &Session, given: &Setup, was_shown: bool) -> Option<TaskWork> {
        let own = session.inputs().filter(|made| !made.is_scripted());
        let made = own.map(|made| {
            // If another event is due at the same time, the time alone is ambiguous, so record the step index instead.
            let trigger =
                if made.crowded { Trigger::Before(made.step) } else { Trigger::At(made.time) };
            let line = Line { number: 1, trigger, act: Action::from(made.input.clone()) };
            TimedAction { line, joined: made.joined }
        });

        let acts: Vec<TimedAction> = made.collect();
        let until = session.end().1;
        let changed = if session.setup().written_program() != given.written_program() {
            session.setup().program()
        } else {
            None
        };

        let program = changed.map(|text| crate::lesson::learner_program(&text));
        (!acts.is_empty() || program.is_some()).then_some(TaskWork {
            was_reached: false,
            was_shown,
            points: 0,
            acts,
            orders: Vec::new(),
            program,
            until,
        })
    }
}
