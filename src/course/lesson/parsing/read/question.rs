//! Parses a question's choices.

use faultline_play::explain::names::placeholders::check_placeholders;
use faultline_play::script::action::{ParseError, ParseResult, Word};
use faultline_play::script::parse::error_at_column;
use faultline_play::script::values;

use super::{LessonParser, text_after_keyword};

use crate::lesson::{Choice, Criterion, LessonQuestion, Offers, Prompt};

impl LessonParser<'_> {
    pub(super) fn add_choice(
        &mut self,
        criterion: Criterion,
        text: String,
        first: Word<'_>,
    ) -> ParseResult<()> {
        let lab = self.lab(first)?;
        let line = self.line_number;
        let column = first.column;
        check_placeholders(&text, lab).map_err(|message| ParseError { column, message })?;
        match self.current_question(column)? {
            question if !question.answer.is_empty() => {
                error_at_column(column, "this choice comes after its `answer`")
            }
            LessonQuestion { offers: Offers::Choices(choices), .. } => {
                choices.push(Choice { line, criterion, text, feedback: None });
                Ok(())
            }
            LessonQuestion { offers: Offers::Rule(_), .. } => {
                error_at_column(column, "a question has either `pick` or choices, not both")
            }
        }
    }

    pub(super) fn parse_feedback(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        let text = text_after_keyword(words)?;
        let column = words[0].column;
        let choice = match self.current_question(column)? {
            LessonQuestion { offers: Offers::Choices(choices), .. } => choices.last_mut(),
            LessonQuestion { offers: Offers::Rule(_), .. } => None,
        };
        let Some(choice) = choice else {
            return error_at_column(column, "`but` needs a choice above it");
        };

        choice.feedback = Some(text);
        Ok(())
    }

    pub(super) fn parse_pick(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
        let node = match rest {
            [rule, node] if rule.text.eq_ignore_ascii_case("rule") => match &self.current_run {
                Some((setup, _)) if setup.lab().designer.is_some() => {
                    faultline_play::script::parse::parse_node_id(setup.lab(), node.text)
                }
                _ => values::node(node.text),
            },
            _ => Err("expected `pick rule` and a node, such as `pick rule n1`".into()),
        };

        let node = node.map_err(|message| ParseError { column: first.column, message })?;
        self.current_question(first.column)?.offers = Offers::Rule(node);
        Ok(())
    }

    pub(super) fn current_question(&mut self, column: usize) -> ParseResult<&mut LessonQuestion> {
        match self.card.as_mut().map(|card| &mut card.prompt) {
            Some(Prompt::Ask(question)) => Ok(question),
            Some(Prompt::Read | Prompt::Try(_)) | None => {
                error_at_column(column, "this line needs an `ask` above it")
            }
        }
    }
}
