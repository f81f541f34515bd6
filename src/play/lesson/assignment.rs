//! Programming assignments: tasks in which the script injects the faults and the learner edits the program.

use crate::script;
use faultline_kit::Setup;
use faultline_sim::{Span, Time};

use super::{Card, Criterion, Prompt, Variation};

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
    /// Whether a run can pass even if a scripted fault could not be applied. This is true for assignment texts from
    /// earlier releases.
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
pub(super) fn parse_program(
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
            let (given, old) = (setup.program().unwrap_or_default(), old.trim());
            let text = match verb {
                "replace" => &given,
                _ => solution.ok_or("`change` edits the solution, so `solution` must come first")?,
            };
            match text.contains(old) {
                true => Ok(text.replace(old, new.trim())),
                false => Err(format!("`{old}` is not in the program")),
            }
        }
        _ => Err("expected `variant corrected`, `replace OLD => NEW`, `change OLD => NEW`, or `program` with its lines below, \
            each starting with `|`".into()),
    }
}

impl Card {
    /// Returns the card's programming assignment, if any.
    pub fn assignment(&self) -> Option<&Assignment> {
        match &self.then {
            Prompt::Try(task) => task.assignment.as_ref(),
            Prompt::Read | Prompt::Ask(_) => None,
        }
    }

    /// Returns a copy of the card whose nodes run the program `text`. Fails if the card is not an assignment.
    pub fn with_program(&self, text: &str) -> Result<Card, String> {
        let mut card = self.clone();
        match &mut card.then {
            Prompt::Try(task) if task.assignment.is_some() => {
                super::design::store_original_design(task);
                task.meanwhile.setup.set_program(text)?
            }
            _ => return Err("the program cannot be changed in this task".into()),
        }
        card.script.setup.set_program(text)?;
        Ok(card)
    }

    /// Returns a copy of the card that runs `program`, or an unchanged copy for `None`.
    pub(super) fn with_optional_program(&self, program: Option<&str>) -> Result<Card, String> {
        program.map_or_else(|| Ok(self.clone()), |text| self.with_program(text))
    }

    /// Returns the program that solves the assignment.
    pub(super) fn solution(&self) -> Option<&str> {
        Some(&self.assignment()?.solution.as_ref()?.text)
    }

    /// Returns whether `text` is the solution, ignoring surrounding whitespace.
    pub(super) fn is_solution(&self, text: &str) -> bool {
        // In a design task, a learner may reach the exact solution by moving one slider, so a match is no evidence of
        // copying.
        if self.script.setup.lab().designer.is_some() {
            return false;
        }
        self.solution().is_some_and(|solution| solution.trim() == text.trim())
    }
}

impl Criterion {
    /// Returns the simulated time by which the criterion is decided, if the criterion specifies such a time.
    pub(super) fn deadline(&self) -> Option<Time> {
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
