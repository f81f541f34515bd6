//! Programming assignments: tasks in which the script injects the faults and the learner edits the program.

use faultline_kit::{Run, Setup};
use faultline_play::script::{self, Condition};
use faultline_sim::{Span, Time, tr};

use super::random_faults::Recovery;
use super::similarity::is_copy;
use crate::lesson::{Card, Criterion, Goal, Prompt, Release, Task, Variation};

/// Prefix of the comment lines that carry an assignment's starting program below the learner's. The lab evaluates the
/// invariants in these lines. As part of the program's text, they also reach scripts, links and workers.
const ASSIGNMENT_LINE_PREFIX: &str = "#assignment|";

/// The reference programs of an assignment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Assignment {
    /// A program that reaches the goals with every seed.
    pub solution: Option<Version>,
    /// Programs that must fail to reach the goals.
    pub attempts: Vec<Version>,
    /// The ways in which the script varies when the program is checked with additional seeds.
    pub variations: Vec<Variation>,
    /// How long random faults are injected after the script has ended, in each run with an additional seed.
    pub adversary: Option<Span>,
    /// The settings of the random schedules, if the assignment has any.
    pub recovery: Option<Recovery>,
    /// Whether a run can pass even if a scripted fault could not be applied. This is true for the assignment texts of
    /// the first release that had any.
    pub allows_skipped_faults: bool,
}

/// A program defined in a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Version {
    /// Line number of its definition in the lesson.
    pub line: usize,
    /// The program's source code.
    pub text: String,
}

/// Returns the program described by the arguments of `solution` or `attempt`. If the argument is the keyword `program`,
/// the result is an empty string, because the source follows on the next lines.
pub(crate) fn parse_program(
    words: &str,
    setup: &Setup,
    solution: Option<&str>,
) -> Result<String, String> {
    let (verb, rest) = words.split_once([' ', '=']).unwrap_or((words, ""));
    match (verb.to_lowercase().trim_end_matches(':'), rest.split_once("=>")) {
        ("program", _) if rest.is_empty() => Ok(String::new()),
        ("variant", _) => {
            let mut other = setup.corrected();
            script::choose(&mut other, "variant", rest)?;
            Ok(other.program().unwrap_or_default().to_string())
        }
        (verb @ ("replace" | "change"), Some((old, new))) if !old.trim().is_empty() => {
            let given = setup.program().unwrap_or_default();
            let old = old.trim();
            let text = match verb {
                "replace" => &given,
                _ => solution.ok_or("`change` edits the solution, so `solution` must come first")?,
            };

            if text.contains(old) {
                Ok(text.replace(old, new.trim()))
            } else {
                Err(format!("`{old}` is not in the program"))
            }
        }
        _ => Err("expected `variant corrected`, `replace OLD => NEW`, `change OLD => NEW`, or `program` with its lines below, \
            each starting with `|`".into()),
    }
}

/// Returns the learner's own part of a running program, without the lines that an assignment has appended to it.
pub fn learner_program(text: &str) -> String {
    text.split_inclusive('\n').filter(|line| !line.starts_with(ASSIGNMENT_LINE_PREFIX)).collect()
}

/// Returns the lines that keep the invariants of a task's starting program in force. The result is empty if the program
/// has none.
fn invariant_lines(task: &Task) -> String {
    let setup = &task.background_script.setup;
    let text = setup.program().unwrap_or_default();
    let appended = text.lines().filter(|line| line.starts_with(ASSIGNMENT_LINE_PREFIX));
    let appended: String = appended.flat_map(|line| ["\n", line]).collect();

    // The invariants of the lab's own example apply only if a goal asks for them.
    let names_them = |goal: &Goal| matches!(&goal.criterion, Criterion::Upheld(names, _) if names.contains(&"own-invariant"));
    let is_meant = setup.written_program().is_some() || task.goals.iter().any(names_them);
    if appended.is_empty() && is_meant && text.lines().any(|line| line.starts_with("def invariant"))
    {
        return text.lines().flat_map(|line| ["\n", ASSIGNMENT_LINE_PREFIX, line]).collect();
    }
    appended
}

impl Task {
    /// Returns whether a goal counts only if it holds in every run, instead of in the first.
    pub(crate) fn counts_every_run(&self) -> bool {
        self.assignment.as_ref().is_some_and(|it| it.recovery.is_some())
    }

    /// Returns the points for this many goals and passed runs. If every run counts, a wrong program earns at most two thirds.
    pub(crate) fn points(&self, goals: u64, runs: u64) -> u64 {
        if self.counts_every_run() {
            goals * (2 + u64::from(runs > self.seeds))
        } else {
            goals + runs
        }
    }

    /// Returns whether the program has done nothing useful in `run`, and so earns no credit for doing no harm. A task
    /// that uses none of the lab's goals has its own idea of what is useful, and only requires that some node still runs.
    pub(crate) fn has_served_nobody(&self, run: &dyn Run) -> bool {
        let uses_lab_goal = self.goals.iter().any(|goal| goal.criterion.lab_goal().is_some());
        let requirement = if uses_lab_goal { "has-served" } else { "still-runs" };
        self.assignment.is_some() && run.holds(requirement) == Some(false)
    }
}

impl Card {
    /// Returns the card's programming assignment, if any.
    pub fn assignment(&self) -> Option<&Assignment> {
        match &self.prompt {
            Prompt::Try(task) => task.assignment.as_ref(),
            Prompt::Read | Prompt::Ask(_) => None,
        }
    }

    /// Returns a copy of the card whose nodes run the program `text`. The invariants of the starting program still
    /// apply. Fails if the card is not an assignment.
    pub fn with_program(&self, text: &str) -> Result<Card, String> {
        let mut card = self.clone();
        let task = match &mut card.prompt {
            Prompt::Try(task) if task.assignment.is_some() => task,
            _ => return Err(tr!("the program cannot be changed in this task").into()),
        };
        crate::lesson::judging::design::store_original_design(task);

        let invariants = invariant_lines(task);
        let given = task.background_script.setup.program();
        let mut text = learner_program(text);
        task.background_script.setup.set_program(&text)?;
        if !invariants.is_empty() && task.background_script.setup.program() != given {
            text = format!("{}{invariants}", text.trim_end());
            task.background_script.setup.set_program(&text)?;
        }

        card.script.setup.set_program(&text)?;
        Ok(card)
    }

    /// Makes an assignment from an earlier release run by the rules of that release, so that its submissions keep their
    /// marks.
    pub(crate) fn use_released_rules(&mut self, release: Release) {
        let Prompt::Try(Task { assignment: Some(assignment), background_script, .. }) =
            &mut self.prompt
        else {
            return;
        };

        // The values of the workbench's `legacy`: `on` and `partly`.
        let legacy = if release <= Release::V0_2 {
            1
        } else if release <= Release::V0_4 {
            2
        } else {
            return;
        };

        assignment.allows_skipped_faults = release == Release::V0_1;
        for setup in [&mut self.script.setup, &mut background_script.setup] {
            if setup.lab().param("legacy").is_some() {
                setup.set_param("legacy", legacy).expect("it has a value for each release");
            }
        }
    }

    /// Returns a copy of the card that runs `program`, or an unchanged copy for `None`.
    pub(crate) fn with_optional_program(&self, program: Option<&str>) -> Result<Card, String> {
        program.map_or_else(|| Ok(self.clone()), |text| self.with_program(text))
    }

    /// Returns the program that solves the assignment.
    pub(crate) fn solution(&self) -> Option<&str> {
        Some(&self.assignment()?.solution.as_ref()?.text)
    }

    /// Returns whether `text` is the solution, ignoring surrounding whitespace.
    pub(crate) fn is_solution(&self, text: &str) -> bool {
        // In a design task, a learner may reach the exact solution by moving one slider, so a match is no evidence of
        // copying.
        if self.script.setup.lab().designer.is_some() {
            return false;
        }
        self.solution().is_some_and(|solution| solution.trim() == text.trim())
    }

    /// Returns whether `text` is a solution that is too long to be met by chance, apart from its comments, names and additions.
    pub(crate) fn is_copy_of_solution(&self, text: &str) -> bool {
        let setup = &self.script.setup;
        let start = setup.program().unwrap_or_default();
        let solution = self.solution().filter(|_| setup.lab().designer.is_none());
        solution.is_some_and(|solution| is_copy(text, solution, &start))
    }
}

impl Criterion {
    /// Returns the name of the lab's goal that this criterion requires to hold, if any.
    pub(crate) fn lab_goal(&self) -> Option<&str> {
        match self {
            Criterion::Holds(Condition::Goal(goal), _)
            | Criterion::During(Condition::Goal(goal), ..) => Some(goal.name),
            Criterion::Holds(Condition::Invariant(name), _)
            | Criterion::During(Condition::Invariant(name), ..) => Some(name),
            _ => None,
        }
    }

    /// Returns the simulated time by which the criterion is decided, if the criterion specifies such a time.
    pub(crate) fn deadline(&self) -> Option<Time> {
        match self {
            Criterion::During(_, _, end)
            | Criterion::Unviolated(end)
            | Criterion::Upheld(_, end) => Some(*end),
            Criterion::Holds(..)
            | Criterion::Fired(..)
            | Criterion::Design(_)
            | Criterion::Took(..)
            | Criterion::Given(_) => None,
        }
    }
}
