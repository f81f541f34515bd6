//! Lessons: scripts extended with text, questions and tasks.
//!
//! ```text
//! lesson Who leads?
//! minutes 2
//! lab raft seed=1 load=0
//!
//! step A new leader
//! when agreed: say Five servers, and {leader} leads them.
//! try Crash the leader.
//! allow crash
//! goal not agreed: Nobody leads.
//! solution crash leader
//!
//! step One server less
//! ask The leader crashes. Will there be another one?
//! if not agreed: No. The others only know how to follow.
//! but Each of them can stand for election.
//! if agreed: Yes, soon.
//! +0ms crash leader
//! +1s answer {leader} leads now. Four of five servers are a majority.
//! ```
//!
//! Each line is one statement. A line that begins with a time or a condition is a script line. The other lines are:
//!
//! | line | meaning |
//! |---|---|
//! | `lesson`, `minutes`, `step` | the title, the duration, and the title of each of at most seven steps |
//! | `challenge` | replaces `lesson` for a single task without steps |
//! | `seed from name` | derives the seed from the learner's name, so that each learner gets a different run |
//! | `homework SUM` | the solutions were removed from the text with this checksum; see [`without_solutions`] |
//! | `released 0.3.0 0.4.0` | the releases that had this archived text; an assignment is judged by the rules of the last |
//! | `lab …` | starts a run, as in a script; a lesson may have several |
//! | `say TEXT` | a paragraph; `{leader}` is replaced by the node that has this role at the time |
//! | `ask TEXT` | pauses the run until the learner has chosen an answer |
//! | `if CONDITION: TEXT` | a choice, which is right if its condition holds at `answer`; exactly one choice must be right |
//! | `right TEXT`, `wrong TEXT` | a choice that the author, not the run, declares right or wrong |
//! | `but TEXT` | feedback for a learner who picked the preceding choice |
//! | `pick rule n1` | replaces the choices, and asks which rule n1 ran last |
//! | `answer TEXT` | the explanation of the outcome |
//! | `try TEXT` | a task: the learner acts while the script continues |
//! | `allow ACT, …` | the allowed actions: `crash`, `set rate`; `program` makes the task an [`Assignment`] |
//! | `limit 1 act`, `limit 20s` | the maximum number of actions, and the time limit |
//! | `goal CONDITION: TEXT` | a goal of the task |
//! | `missed TEXT` | explains the preceding goal to a learner who has missed it |
//! | `seeds 5` | the same actions must also reach the goals with five other seeds |
//! | `vary 5s by 3s`, `vary n1 n2` | in an assignment, what the other seeds change: a [`Variation`] |
//! | `adversary 5s` | in an assignment, random faults after the script, which must not break the goals' invariants |
//! | `solution ACT`, `attempt ACT` | actions that reach the goals, and actions that do not |
//! | `hint TEXT`, `look TARGETS: TEXT` | progressive hints; `look` also highlights targets on the stage |
//! | `offer LABEL: ACT` | a button for a task |
//! | `spotlight TARGETS`, `open PANEL` | the targets that the card highlights, and the panel that it opens |
//! | `recap TEXT` | a line of the summary at the end |
//! | `shows …`, `never …` | evidence: assertions about the picture beside the answer, which only the tests read |
//!
//! Like an action, `say`, `ask`, `answer` and `try` may be preceded by a time or a condition. Without a time or a
//! condition, they take effect immediately. A `say` after `try` is shown once the goals are reached, and the next step
//! resumes from the point where the task began.
//!
//! In addition to the script conditions, lessons have conditions on the past: `fired RULE NODE` (since the last
//! action), `took 1s..5s` (since `ask`), `CONDITION for 1s`, `CONDITION from 2s to 5s` and `no violation until 5s`.
//!
//! [`read`](read()) parses a text into a [`Lesson`], [`check`](check()) validates it against its runs, and
//! [`LessonPlayer`] guides a learner through it. `judging` decides whether an answer or a try is right, and `programs`
//! does so for a program.

mod guidance;
mod homework;
mod judging;
pub mod paper;
mod parsing;
mod playing;
mod programs;
mod release;
mod saved;
mod screen;
pub mod submission;
mod validation;
mod view;

use faultline_play::script::{ActionWords, Condition, Script};
use faultline_sim::{NodeId, Span, Time};
use serde::{Deserialize, Serialize};

use crate::outage::Outage;

pub use crate::hint::Hint;
pub use crate::library::{earlier_texts, listed, text_of};
pub use faultline_kit::catalogue::Listed;
pub use guidance::{Button, Guidance, LessonSummary, PANELS, Spotlight};
pub use homework::without_solutions;
pub use judging::design::DesignGoal;
pub use judging::jobs::{CheckOutcome, LessonCheck, LessonSource, NameSeedCheck, SolutionCheckJob};
pub(crate) use judging::judge::answer_key;
pub use judging::reason::GoalExplanations;
pub(crate) use parsing::node_names::displayed;
pub use parsing::outline::{Outline, outline};
pub use parsing::read::read_with_explanations;
pub use parsing::read::{is_lesson, read};
pub use playing::ActionPlayback;
pub use playing::round::RoundPlayer;
pub use playing::shift::ShiftRecord;
pub use playing::{LessonPlayer, Move};
pub use programs::assignment::{Assignment, Version, learner_program};
pub use programs::checks::{AssignmentChecks, CheckReport, ChecksView, Failure, GoalReport};
pub use programs::random_faults::Recovery;
pub use programs::variation::Variation;
pub use release::Release;
pub use saved::SavedState;
pub use screen::Screen;
pub use validation::assigning::ErrorCheck;
pub use validation::claims::{check, condition_errors, warnings};
pub use validation::fairness::{GuessingStrategy, giveaway_warnings, shuffled_order};
pub use view::{CardView, GoalView, MissedGoal, QuestionResult, QuestionView, SeedsView, TaskView};

/// Maximum number of steps in a lesson. Longer material should be split into several lessons.
pub const STEPS_MAX: usize = 7;

/// A parsed lesson or challenge.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// The title from the `lesson` or `challenge` line.
    pub title: String,
    /// Estimated duration in minutes.
    pub minutes: u64,
    /// Whether the seed is derived from the learner's name.
    pub seed_from_name: bool,
    /// The titles of its steps.
    pub steps: Vec<String>,
    /// The cards of all steps, in order.
    pub cards: Vec<Card>,
    /// The summary shown at the end, one point per entry.
    pub recap: Vec<String>,
    /// The parsed outage, if the text describes an on-call outage exercise. An outage is played by an
    /// [`OnCallShift`](crate::outage::OnCallShift) instead of a [`LessonPlayer`].
    pub outage: Option<Box<Outage>>,
}

/// One screen of a lesson: some text, optionally followed by a question or a task.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// Zero-based index of the step that the card belongs to.
    pub step: usize,
    /// Line number in the lesson, starting at 1.
    pub line: usize,
    /// The script that plays the run up to this card. It ends with `stop`.
    pub script: Script,
    /// The paragraphs from the card's `say` lines.
    pub texts: Vec<String>,
    /// The question or task that follows the text, if any.
    pub prompt: Prompt,
    /// The nodes, roles and stage elements to highlight.
    pub spotlight: Vec<String>,
    /// The panel to open: one of [`PANELS`].
    pub panel: Option<&'static str>,
}

impl Card {
    /// Returns a card without text or prompt.
    fn new(step: usize, line: usize, script: Script) -> Card {
        Card {
            step,
            line,
            script,
            texts: Vec::new(),
            prompt: Prompt::Read,
            spotlight: Vec::new(),
            panel: None,
        }
    }
}

/// The interaction that a card requires from the learner.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "a lesson has few cards")]
pub enum Prompt {
    /// None: the card only has text.
    Read,
    /// Answer a question.
    Ask(LessonQuestion),
    /// Solve a task.
    Try(Task),
}

/// A multiple-choice question, usually a prediction that the run then confirms or refutes.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonQuestion {
    /// Line number in the lesson.
    pub line: usize,
    /// The question as written, before placeholders such as `{leader}` are expanded.
    pub text: String,
    /// The choices.
    pub offers: Offers,
    /// The script that plays the run up to the answer. It ends with `stop`.
    pub until: Script,
    /// The paragraphs of the explanation shown with the answer.
    pub answer: Vec<String>,
}

/// The source of a question's choices.
#[derive(Clone, Debug, PartialEq)]
pub enum Offers {
    /// Choices written by the author.
    Choices(Vec<Choice>),
    /// The choices are the rules that this node has fired. The correct choice is the rule that fired last.
    Rule(NodeId),
}

/// One possible answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// Line number in the lesson.
    pub line: usize,
    /// The criterion under which this choice is right.
    pub criterion: Criterion,
    /// The text shown to the learner.
    pub text: String,
    /// Feedback for a learner who picked this choice, if it is wrong.
    pub feedback: Option<String>,
}

/// An exercise in which the learner must reach goals by acting on the run or editing its program.
#[derive(Clone, Debug, PartialEq)]
pub struct Task {
    /// Line number in the lesson.
    pub line: usize,
    /// The instructions shown to the learner.
    pub text: String,
    /// Prefixes of the allowed actions in script syntax, such as `crash` or `set rate`.
    pub allowed: Vec<String>,
    /// Maximum number of actions.
    pub acts: Option<u64>,
    /// Time limit, in simulated time.
    pub time: Option<Span>,
    /// Number of additional seeds with which the learner's actions must also reach the goals.
    pub seeds: u64,
    /// The goals, all of which must be reached.
    pub goals: Vec<Goal>,
    /// Actions that reach the goals.
    pub solution: Vec<SolutionStep>,
    /// Actions that must fail to reach the goals. The lesson checker verifies this.
    pub attempt: Vec<SolutionStep>,
    /// Set if the learner edits the program instead of performing actions.
    pub assignment: Option<Assignment>,
    /// The script of the run, including the lines that play while the learner acts.
    pub background_script: Script,
    /// The paragraphs shown once the goals are reached.
    pub done: Vec<String>,
    /// The hints, in the order in which they are revealed.
    pub hints: Vec<Hint>,
    /// Buttons for the task's actions.
    pub buttons: Vec<Button>,
}

impl Task {
    /// Returns the first words of each allowed action.
    pub(crate) fn allowed_actions(&self) -> impl Iterator<Item = ActionWords> {
        self.allowed.iter().filter_map(|text| ActionWords::parse(text))
    }

    /// Returns a task without goals, allowed actions or limits.
    fn new(line: usize, text: String, background_script: Script) -> Task {
        Task {
            line,
            text,
            allowed: Vec::new(),
            acts: None,
            time: None,
            seeds: 0,
            goals: Vec::new(),
            solution: Vec::new(),
            attempt: Vec::new(),
            assignment: None,
            background_script,
            done: Vec::new(),
            hints: Vec::new(),
            buttons: Vec::new(),
        }
    }
}

/// One goal of a task.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// Line number in the lesson.
    pub line: usize,
    /// The criterion under which the goal is reached.
    pub criterion: Criterion,
    /// The description shown to the learner.
    pub text: String,
}

/// One action of a solution or an attempt.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SolutionStep {
    /// Line number in the lesson.
    pub line: usize,
    /// Delay after the previous action.
    pub after: Span,
    /// The action in script syntax.
    pub words: String,
}

/// The test that decides whether a choice is right or a goal is reached.
#[derive(Clone, Debug, PartialEq)]
pub enum Criterion {
    /// The learner's design meets a requirement, whatever happens in this run.
    Design(DesignGoal),
    /// The condition holds, and has held for at least this long.
    Holds(Condition, Span),
    /// The node has fired the rule since the last action (`true`), or has not (`false`).
    Fired(String, NodeId, bool),
    /// The time since the question is within this range.
    Took(Span, Span),
    /// The condition holds continuously between the two simulated times.
    During(Condition, Time, Time),
    /// No invariant is violated up to this simulated time.
    Unviolated(Time),
    /// None of these invariants is violated up to this time of the run.
    Upheld(Vec<&'static str>, Time),
    /// A fixed result, independent of the run: the author declares the choice right (`true`) or wrong (`false`).
    Given(bool),
}
