//! Parses the lines that give help: hints, buttons, spotlights, panels, explanations of goals and the recap.

use faultline_play::script::action::{ParseResult, Word};
use faultline_play::script::parse::{end_column, error_at_column, join_words};

use super::{LessonParser, text_after_keyword};
use crate::lesson::{Button, Card, Hint, PANELS};

impl LessonParser<'_> {
    pub(super) fn parse_help_line(&mut self, verb: &str, words: &[Word<'_>]) -> ParseResult<()> {
        let text = text_after_keyword(words)?;
        let line = self.line_number;
        let column = words[0].column;
        let syntax = join_words(&words[1..]);
        let (label, explanation) = text.split_once([':', '：']).unwrap_or_default();

        let halves = |example: &str| match syntax.split_once(':') {
            Some((before, after)) if !before.trim().is_empty() && !after.trim().is_empty() => {
                Ok((before.trim(), after.trim()))
            }
            _ => error_at_column(
                end_column(words),
                format!("expected two parts with a `:` between them, such as `{example}`"),
            ),
        };

        match verb {
            "hint" => self.current_task(verb, column)?.hints.push(Hint {
                line,
                text,
                spotlight: Vec::new(),
            }),
            "look" => {
                let (before, _) = halves("look n1: Watch its log.")?;
                self.current_task(verb, column)?.hints.push(Hint {
                    line,
                    text: explanation.trim().into(),
                    spotlight: parse_targets(before),
                });
            }
            "offer" => {
                let (_, action) = halves("offer Crash the leader: crash leader")?;
                let action: Vec<Word<'_>> =
                    action.split_whitespace().map(|text| Word::new(column, text)).collect();
                let action = self.parse_solution_step(&action, words[0])?.words;
                self.current_task(verb, column)?.buttons.push(Button {
                    line,
                    label: label.trim().into(),
                    action,
                });
            }
            "missed" => match self.current_task(verb, column)?.goals.last().map(|it| it.line) {
                Some(goal) => _ = self.explanations.entry(goal).or_insert(text),
                None => return error_at_column(column, "`missed` needs a `goal` above it"),
            },
            "spotlight" => self.current_card(verb, column)?.spotlight = parse_targets(&syntax),
            "open" => match PANELS.into_iter().find(|panel| panel.eq_ignore_ascii_case(&syntax)) {
                Some(panel) => self.current_card(verb, column)?.panel = Some(panel),
                None => {
                    return error_at_column(
                        column,
                        format!("there is no panel `{text}`; there are {}", PANELS.join(", ")),
                    );
                }
            },
            // Only the tests read evidence.
            "shows" | "never" => _ = self.current_card(verb, column)?,
            _ => self.lesson_mut().recap.push(text),
        }
        Ok(())
    }

    fn current_card(&mut self, verb: &str, column: usize) -> ParseResult<&mut Card> {
        match &mut self.card {
            Some(card) => Ok(card),
            None => {
                error_at_column(column, format!("`{verb}` needs a `say`, `ask` or `try` above it"))
            }
        }
    }
}

fn parse_targets(text: &str) -> Vec<String> {
    text.split([' ', ',']).filter(|target| !target.is_empty()).map(str::to_lowercase).collect()
}
