//! The result types of a session's operations: navigation, actions, edits and queries.

use std::ops::Range;
use std::rc::Rc;

use faultline_sim::language::translate;
use faultline_sim::{NodeId, Step, StepIndex, Time, msg, tr};

/// Identifies a run within a session. Ids are assigned in creation order and never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RunId(pub u32);

/// The point at which a run forked from an earlier one.
#[derive(Clone, Debug, PartialEq)]
pub struct Origin<Change = String> {
    /// The parent run.
    pub from: RunId,
    /// The first step that differs.
    pub step: StepIndex,
    /// The simulated time of the fork.
    pub time: Time,
    /// Description of the change: `crash n3`, `without crash n3`.
    pub what: Change,
}

/// Summary of a run, for its tab on the page.
#[derive(Clone, Debug, PartialEq)]
pub struct RunTab {
    /// The id to pass to [`Session::switch_run`](super::Session::switch_run).
    pub id: RunId,
    /// Display name: `First run`, `Second run`, …
    pub name: String,
    /// The position and time up to which the run has been computed.
    pub end: (StepIndex, Time),
    /// Whether this is the session's current run.
    pub current: bool,
    /// The point at which this run forked from another, or `None` for the first run.
    pub origin: Option<Origin>,
}

/// The result of a navigation command.
#[derive(Clone, Debug, PartialEq)]
pub struct MoveResult {
    /// Position and clock before the move.
    pub from: (StepIndex, Time),
    /// Position and clock after the move.
    pub to: (StepIndex, Time),
    /// The reason why the move ended.
    pub halt: Halt,
}

/// The reason why a move ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// The move reached its destination.
    There,
    /// The move found no turning point within the time limit.
    Unchanged,
    /// No events remain.
    Quiet,
    /// The move reached its limit on the number of steps. Repeat the move to continue.
    Busy,
    /// The script reached `stop`. A further move continues without the script.
    Stop,
    /// The run reached its maximum length in steps or in time.
    Full,
}

/// The result of an accepted action.
#[derive(Clone, Debug, PartialEq)]
pub struct ActionResult {
    /// The step that applied the action.
    pub step: Rc<Step>,
    /// The previous run, if the action was in the past and forked a new run.
    pub kept: Option<RunId>,
}

/// The result of an undo.
#[derive(Clone, Debug, PartialEq)]
pub struct UndoResult<Change = String> {
    /// The undone action, in script syntax.
    pub what: Change,
    /// The run that still contains the action.
    pub kept: RunId,
    /// Later actions that became invalid without the undone action, each with the reason. They remain in the script
    /// bar, marked as rejected.
    pub refused: Vec<(String, String)>,
}

/// One action of the current run, as shown in the script bar.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// The simulated time of the action.
    pub time: Time,
    /// The step that applied the action, or `None` if the action was rejected.
    pub step: Option<StepIndex>,
    /// The action in script syntax: `crash n1`.
    pub words: String,
    /// Whether the action came from the followed script rather than the learner.
    pub scripted: bool,
    /// Whether the action is after the playback position.
    pub ahead: bool,
    /// The reason why the action was rejected, if it is invalid at its time.
    pub refused: Option<String>,
}

/// An edit of one chip in the script bar.
#[derive(Clone, Debug, PartialEq)]
pub enum ChipEdit {
    /// Removes the action.
    Delete,
    /// Replaces the action, its time, or both.
    Change {
        /// The new time.
        time: Time,
        /// The new action, in script syntax.
        words: String,
    },
}

/// The result of editing the script bar.
#[derive(Clone, Debug, PartialEq)]
pub struct EditResult {
    /// The run as it was before the edit.
    pub kept: RunId,
    /// Actions that are invalid in the new run, each with the reason. They remain as rejected chips.
    pub refused: Vec<(String, String)>,
    /// The new index of the edited chip.
    pub chip: Option<usize>,
}

/// The result of checking one of the followed script's expectations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExpectationResult {
    /// Line number in the script, starting at 1.
    pub line: usize,
    /// Whether the condition held.
    pub met: bool,
}

/// One link in the causal chain from an event back to its root cause.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyLink {
    /// The index of the step.
    pub step: StepIndex,
    /// The simulated time of the step.
    pub time: Time,
    /// The node that acted or was acted upon.
    pub node: Option<NodeId>,
    /// A sentence that describes the step.
    pub sentence: String,
}

impl MoveResult {
    /// Returns the steps that this move passed. The range is empty if the move went backwards.
    pub fn steps(&self) -> Range<StepIndex> {
        self.from.0..self.to.0.max(self.from.0)
    }
}

impl RunId {
    /// Returns the display name: `First run`, `Second run`, …, `Tenth run`, `Run 11`, …
    pub fn name(self) -> String {
        const ORDINALS: [&str; 10] = [
            msg!("First run"),
            msg!("Second run"),
            msg!("Third run"),
            msg!("Fourth run"),
            msg!("Fifth run"),
            msg!("Sixth run"),
            msg!("Seventh run"),
            msg!("Eighth run"),
            msg!("Ninth run"),
            msg!("Tenth run"),
        ];

        match ORDINALS.get(self.0 as usize) {
            Some(ordinal) => translate(ordinal).into(),
            None => tr!("Run {number}", number = self.0 + 1),
        }
    }
}
