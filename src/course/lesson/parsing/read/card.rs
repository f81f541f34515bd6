//! Groups texts, questions and tasks into cards, and checks that each card is complete.

use faultline_play::explain::names::placeholders::check_placeholders;
use faultline_play::script::action::{ParseError, ParseResult, Word};
use faultline_play::script::parse::error_at_column;
use faultline_play::script::{Action, Trigger};
use faultline_sim::Span;

use super::{IncompleteError, LessonParser, PROGRAM_OR_ACTIONS_ERROR};

use crate::lesson::{Card, LessonQuestion, Offers, Prompt, Task};

/// Maximum number of cards in a lesson. The limit exists because checking each card requires playing the run up to that
/// card.
const CARDS_MAX: usize = 200;

impl LessonParser<'_> {
    /// Handles `say`, `ask`, `answer` and `try`, starting a new card where necessary.
    pub(super) fn add_text_line(
        &mut self,
        verb: &str,
        trigger: Option<Trigger>,
        text: String,
        first: Word<'_>,
    ) -> ParseResult<()> {
        let lab = self.lab(first)?;
        check_placeholders(&text, lab)
            .map_err(|message| ParseError { column: first.column, message })?;

        let column = first.column;
        if self.lesson_mut().steps.is_empty() {
            return error_at_column(column, "begin a step before this line: `step` and its title");
        }

        let timed = trigger.is_some();
        match (verb, self.card.as_mut().map(|card| (&mut card.prompt, card.texts.len()))) {
            ("answer", Some((Prompt::Ask(question), _))) if question.answer.is_empty() => {
                question.answer.push(text.clone());
                self.push_script_line(
                    trigger.unwrap_or(Trigger::After(Span::ZERO)),
                    Action::Say(text),
                );
                let until = self.script_so_far(first)?;
                self.current_question(column)?.until = until;
                return Ok(());
            }
            ("answer", _) => {
                return error_at_column(column, "`answer` needs an `ask` above it");
            }
            ("say", Some((Prompt::Ask(question), _))) if question.answer.is_empty() => {
                return error_at_column(
                    column,
                    format!("the question of line {} has no `answer` yet", question.line),
                );
            }
            ("say", Some((Prompt::Ask(question), _))) if !timed => {
                question.answer.push(text);
                return Ok(());
            }
            ("say", Some((Prompt::Try(_), _))) if timed => {
                return error_at_column(
                    column,
                    "after `try`, `say` waits for the goals: it cannot have a time",
                );
            }
            ("say", Some((Prompt::Try(task), _))) => {
                task.done.push(text);
                return Ok(());
            }
            ("say", Some((Prompt::Read, texts))) if texts > 0 && timed => self.close_card(first)?,
            (_, Some((Prompt::Read, _)) | None) => {}
            (_, Some((Prompt::Ask(_) | Prompt::Try(_), _))) => self.close_card(first)?,
        }

        if let Some(trigger) = trigger {
            self.push_script_line(trigger, Action::Say(text.clone()));
        }
        self.extend_card(verb, text, first)
    }

    /// Adds a paragraph, a question or a task to the current card, or to a new one if there is none.
    fn extend_card(&mut self, verb: &str, text: String, first: Word<'_>) -> ParseResult<()> {
        let line = self.line_number;
        let script = self.script_so_far(first)?;
        let step = self.lesson_mut().steps.len() - 1;
        let card = self.card.get_or_insert_with(|| Card::new(step, line, script.clone()));
        card.script = script.clone();

        match verb {
            "ask" => {
                card.prompt = Prompt::Ask(LessonQuestion {
                    line,
                    text,
                    offers: Offers::Choices(Vec::new()),
                    until: script,
                    answer: Vec::new(),
                });
            }
            "try" => {
                card.prompt = Prompt::Try(Task::new(line, text, script));
                self.lines_before_task = self.current_run.as_ref().map(|(_, lines)| lines.clone());
            }
            _ => card.texts.push(text),
        }
        Ok(())
    }

    /// Finishes the current card, reporting any error at the word `next`.
    pub(super) fn close_card(&mut self, next: Word<'_>) -> ParseResult<()> {
        self.finish_card().map_err(|(line, message)| ParseError {
            column: next.column,
            message: format!("{message} (line {line})"),
        })
    }

    pub(super) fn finish_card(&mut self) -> Result<(), IncompleteError> {
        let Some(mut card) = self.card.take() else { return Ok(()) };
        match &mut card.prompt {
            Prompt::Read => {}
            Prompt::Ask(question) => {
                if let Offers::Choices(choices) = &question.offers
                    && choices.len() < 2
                {
                    let message = "this question has fewer than two choices: write `if CONDITION: TEXT` for each";
                    return Err((question.line, message.into()));
                }
                if question.answer.is_empty() {
                    return Err((question.line, "this question has no `answer`".into()));
                }
            }
            Prompt::Try(task) => {
                if task.goals.is_empty() {
                    return Err((task.line, "this task has no `goal`".into()));
                }

                if task.assignment.is_some() {
                    if !task.allowed.is_empty() {
                        return Err((task.line, PROGRAM_OR_ACTIONS_ERROR.into()));
                    }
                } else if task.allowed.is_empty() {
                    return Err((
                        task.line,
                        "this task allows no actions: list them after `allow`".into(),
                    ));
                }

                if let (Some((_, lines)), Some(back)) =
                    (&mut self.current_run, self.lines_before_task.take())
                {
                    task.background_script.lines = std::mem::replace(lines, back);
                }
            }
        }

        if self.lesson_mut().cards.len() == CARDS_MAX {
            return Err((
                card.line,
                format!(
                    "a lesson has at most {CARDS_MAX} questions, tasks and texts; split it into two lessons"
                ),
            ));
        }

        self.lesson_mut().cards.push(card);
        Ok(())
    }
}
