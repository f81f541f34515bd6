//! Parses programs and the lines of a programming assignment.

use faultline_play::script::action::{ParseError, ParseResult, Word};
use faultline_play::script::parse::{error_at_column, join_words};
use faultline_play::script::{Line, Trigger, values};

use super::{IncompleteError, LessonParser, PROGRAM_OR_ACTIONS_ERROR, ProgramPurpose};
use crate::lesson::programs::assignment::{Assignment, Version, parse_program};
use crate::lesson::programs::random_faults::Recovery;
use crate::lesson::{Card, Prompt, Task, Variation};

impl LessonParser<'_> {
    pub(super) fn allow_program(&mut self, allowed: &str, first: Word<'_>) -> ParseResult<()> {
        let lab = self.lab(first)?;
        let task = self.current_task("allow", first.column)?;
        let is_timed = |line: &Line| matches!(line.trigger, Trigger::At(_) | Trigger::After(_));
        if lab.program.is_none() {
            return error_at_column(
                first.column,
                format!("the nodes of {} run no program; those of `lab workbench` do", lab.id),
            );
        }

        if allowed != "program" {
            return error_at_column(first.column, PROGRAM_OR_ACTIONS_ERROR);
        }
        if !task.background_script.lines.iter().all(is_timed) {
            return error_at_column(
                first.column,
                "an assignment must begin at a time, not at a condition, which may never hold with another program",
            );
        }

        task.assignment = Some(Assignment::default());
        Ok(())
    }

    /// Parses `vary …`, `recover within SPAN` or `adversary SPAN`.
    pub(super) fn parse_variation(
        &mut self,
        verb: &str,
        words: &str,
        first: Word<'_>,
    ) -> ParseResult<()> {
        let invalid = |message| ParseError { column: first.column, message };
        let Some(assignment) = &mut self.current_task(verb, first.column)?.assignment else {
            return error_at_column(
                first.column,
                format!("`{verb}` needs `allow program` above it"),
            );
        };

        match verb {
            "vary" => assignment.variations.push(Variation::parse(words).map_err(invalid)?),
            "recover" => {
                assignment.recovery =
                    Some(Recovery::parse(words, assignment.variations.len()).map_err(invalid)?)
            }
            _ => assignment.adversary = Some(values::span(words, "").map_err(invalid)?),
        }
        Ok(())
    }

    /// Begins the program of a `solution` or an `attempt`.
    pub(super) fn begin_program(
        &mut self,
        verb: &str,
        rest: &[Word<'_>],
        first: Word<'_>,
    ) -> ParseResult<()> {
        let (setup, _) = self.current_run.as_ref().expect("a task has a run");
        let text =
            parse_program(&join_words(rest), setup, self.card.as_ref().and_then(Card::solution))
                .map_err(|message| ParseError { column: first.column, message })?;
        let purpose =
            if verb == "solution" { ProgramPurpose::Solution } else { ProgramPurpose::Attempt };
        self.program = Some((purpose, text.lines().map(str::to_string).collect()));
        Ok(())
    }

    /// Stores the program whose lines have just ended, if any.
    pub(super) fn finish_program(&mut self) -> Result<(), IncompleteError> {
        let Some((purpose, lines)) = self.program.take() else { return Ok(()) };
        let line = self.line_number;
        let text = lines.join("\n");

        match (purpose, &mut self.current_run, self.card.as_mut().map(|card| &mut card.prompt)) {
            (ProgramPurpose::Run, _, _) if text.is_empty() => {}
            (ProgramPurpose::Run, Some((setup, _)), _) => {
                setup.set_program(&text).map_err(|why| (line, why))?
            }
            (_, _, Some(Prompt::Try(Task { assignment: Some(assignment), .. })))
                if !text.is_empty() =>
            {
                if purpose == ProgramPurpose::Attempt {
                    assignment.attempts.push(Version { line, text });
                } else if assignment.solution.replace(Version { line, text }).is_some() {
                    return Err((
                        line,
                        "an assignment has one `solution`; `solution program` takes a whole text"
                            .into(),
                    ));
                }
            }
            _ => {
                return Err((
                    line,
                    "expected the lines of the program below, each starting with `|`".into(),
                ));
            }
        }
        Ok(())
    }
}
