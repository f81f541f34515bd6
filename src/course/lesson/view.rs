//! The state of a card, as plain data for display.

use faultline_play::share::embed::options::Action;
use faultline_sim::StepIndex;
use serde::{Deserialize, Serialize};

use super::guidance::LessonSummary;
use super::programs::checks::ChecksView;

/// The current state of a card, as plain data for display.
#[derive(Clone, Debug, PartialEq)]
pub struct CardView {
    /// The lesson's title.
    pub title: String,
    /// The number of the current step, starting at 1.
    pub step: usize,
    /// The number of steps in the lesson.
    pub steps: usize,
    /// The current step's title.
    pub heading: String,
    /// The card's paragraphs, with placeholders expanded.
    pub texts: Vec<String>,
    /// The card's question, if it has one.
    pub question: Option<QuestionView>,
    /// The card's task, if it has one.
    pub task: Option<TaskView>,
    /// Whether there is nothing left to do on this card.
    pub is_done: bool,
    /// Whether this is the lesson's first card.
    pub is_first: bool,
    /// Whether this is the lesson's last card.
    pub is_last: bool,
    /// The panel that the card opens.
    pub panel: Option<&'static str>,
    /// The recap and score, once the last card is done.
    pub ending: Option<LessonSummary>,
}

/// The current state of a question, for display.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionView {
    /// The question, with placeholders expanded.
    pub text: String,
    /// The choices in display order, each as its text and, for a rule, its code.
    pub offers: Vec<(String, Vec<String>)>,
    /// The learner's choice, as an index into `offers`.
    pub chosen: Option<usize>,
    /// The result, once the run has reached the answer.
    pub outcome: Option<QuestionResult>,
}

/// The result of an answered question.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionResult {
    /// Whether the learner's choice was right.
    pub is_right: bool,
    /// The text of the learner's choice.
    pub said: String,
    /// The text of the right choice.
    pub so: String,
    /// Feedback on a wrong choice, if the lesson has any.
    pub reply: Option<String>,
    /// The paragraphs of the explanation.
    pub answer: Vec<String>,
    /// The position in the run at which the learner's answer was refuted. `None` if the answer was right.
    pub turned: Option<StepIndex>,
}

/// The current state of a task, for display.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskView {
    /// The instructions, with placeholders expanded.
    pub text: String,
    /// The allowed actions, in script syntax.
    pub allowed: Vec<String>,
    /// The category of each allowed action.
    pub kinds: Vec<Action>,
    /// Whether the learner edits the program instead of performing actions.
    pub is_assignment: bool,
    /// The parameters that the learner may set, with their current values.
    pub settings: Vec<(&'static str, u64)>,
    /// Whether the learner's design is still being checked.
    pub is_auditing: bool,
    /// The goals and their status.
    pub goals: Vec<GoalView>,
    /// Progress of the test with other seeds, while it is running or after it has failed.
    pub seeds: Option<SeedsView>,
    /// The checks of an assignment, once the learner has run a program.
    pub checks: Option<ChecksView>,
    /// The closing paragraphs. Empty until the goals are reached.
    pub done: Vec<String>,
    /// A message if the attempt has exceeded the task's time or action limit.
    pub trouble: Option<String>,
    /// The goal that was missed, once it can no longer be reached.
    pub missed: Option<MissedGoal>,
    /// The hints revealed so far.
    pub hints: Vec<String>,
    /// The total number of hints.
    pub hint_count: usize,
    /// Descriptions of the solution's steps, while the solution is being shown.
    pub solution: Option<Vec<String>>,
    /// Whether there is a solution to show. Homework has none.
    pub has_solution: bool,
    /// Whether the task offers buttons for its actions.
    pub has_buttons: bool,
}

/// Progress of testing the learner's actions with other seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct SeedsView {
    /// The number of other seeds that have been tested.
    pub tested: u64,
    /// The number of other seeds.
    pub of: u64,
    /// The number of the first seed that has failed, counted from 1, once all have been tested.
    pub first_failed: Option<u64>,
    /// The goal that was missed with that seed.
    pub missed: Option<MissedGoal>,
}

/// A goal that was not reached.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MissedGoal {
    /// The goal's description.
    pub goal: String,
    /// The index of the step that decided the goal, and a description of that step, including its time. `None` if no
    /// event affected the goal.
    pub event: Option<(StepIndex, String)>,
    /// Why the learner's actions or design miss the goal. `None` for a program, whose `event` has the reason.
    pub reason: Option<String>,
}

/// A goal and its status, for display.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalView {
    /// The goal's description.
    pub text: String,
    /// Whether the learner has reached the goal.
    pub is_reached: bool,
}
