//! Parses a task's goals, allowed actions, limits and solution.

use faultline_play::script::action::{ParseError, ParseResult, Word};
use faultline_play::script::parse::{
    end_column, error_at_column, join_words, parse_line_leniently,
};
use faultline_play::script::{Action, ActionWords, Trigger, Verb, suggest, values};

use super::LessonParser;
use crate::lesson::parsing::criterion::parse_criterion_and_text;
use crate::lesson::{Goal, Prompt, SolutionStep, Task};

/// Maximum value of `seeds`. Each seed costs one more run.
const SEEDS_MAX: u64 = 20;

impl LessonParser<'_> {
    pub(super) fn current_task(&mut self, verb: &str, column: usize) -> ParseResult<&mut Task> {
        match self.card.as_mut().map(|card| &mut card.prompt) {
            Some(Prompt::Try(task)) => Ok(task),
            Some(Prompt::Read | Prompt::Ask(_)) | None => {
                error_at_column(column, format!("`{verb}` needs a `try` above it"))
            }
        }
    }

    pub(super) fn parse_goal(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        let lab = self.lab(words[0])?;
        let line = self.line_number;
        let column = words[0].column;
        let (criterion, text) = parse_criterion_and_text(words, lab)?;
        self.current_task("goal", column)?.goals.push(Goal { line, criterion, text });
        Ok(())
    }

    pub(super) fn parse_allow(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
        let lab = self.lab(first)?;
        let text = join_words(rest).to_lowercase();
        if text.split(',').any(|act| act.trim() == "program") {
            return self.allow_program(&text, first);
        }

        let mut allowed = Vec::new();
        for act in text.split(',').map(str::trim).filter(|act| !act.is_empty()) {
            let (word, arguments) = act.split_once(' ').unwrap_or((act, ""));
            let word = if word == "kill" { "crash" } else { word };
            if !suggest::action_verbs().any(|known| known == word) {
                let near = suggest::nearest_match(word, suggest::action_verbs());
                let near = near.map_or(String::new(), |near| format!("; did you mean `{near}`?"));
                return error_at_column(first.column, format!("`{word}` is not an action{near}"));
            }

            // A script has further actions, such as `stop`, which no control offers.
            let Some(action) = ActionWords::parse(&format!("{word} {arguments}")) else {
                allowed.push(act.into());
                continue;
            };

            let param = action.arguments_from(0);
            if action.verb == Verb::Set
                && !param.is_empty()
                && lab.param(&param).is_none_or(|param| !param.live)
            {
                let live = lab.params.iter().filter(|param| param.live).map(|param| param.name);
                let live: Vec<&str> = live.collect();
                return error_at_column(
                    first.column,
                    format!(
                        "`{param}` cannot be set while the lab runs; these can: {}",
                        live.join(", ")
                    ),
                );
            }

            allowed.push(action.to_string());
        }

        if allowed.is_empty() {
            return error_at_column(end_column(&[first]), "expected actions such as `crash, cut`");
        }

        self.current_task("allow", first.column)?.allowed.extend(allowed);
        Ok(())
    }

    pub(super) fn parse_limit(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
        let text = join_words(rest);
        let acts = text.trim_end_matches('s').strip_suffix("act").map(values::whole);
        let task = self.current_task("limit", first.column)?;
        let wrong = |message| ParseError { column: first.column, message };
        match acts {
            Some(acts) => task.acts = Some(acts.map_err(wrong)?),
            None => {
                let time = values::span(&text, "");
                let expected = |_| "expected a limit such as `2 acts` or `20s`".to_string();
                task.time = Some(time.map_err(expected).map_err(wrong)?);
            }
        }
        Ok(())
    }

    pub(super) fn parse_seeds(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
        let wrong = |message| ParseError { column: first.column, message };
        let seeds = values::whole(&join_words(rest)).map_err(wrong)?;
        if !(1..=SEEDS_MAX).contains(&seeds) {
            return Err(wrong(format!("expected 1 to {SEEDS_MAX} seeds")));
        }
        self.current_task("seeds", first.column)?.seeds = seeds;
        self.reject_roles_with_seeds(first)
    }

    /// Parses a `solution` or an `attempt`.
    pub(super) fn parse_solution(
        &mut self,
        verb: &str,
        rest: &[Word<'_>],
        first: Word<'_>,
    ) -> ParseResult<()> {
        if self.current_task(verb, first.column)?.assignment.is_some() {
            return self.begin_program(verb, rest, first);
        }

        let solution_step = self.parse_solution_step(rest, first)?;
        let task = self.current_task(verb, first.column)?;
        match verb {
            "solution" => task.solution.push(solution_step),
            _ => task.attempt.push(solution_step),
        }
        Ok(())
    }

    /// Parses an action with an optional delay: `crash n3` or `+100ms crash n3`.
    pub(super) fn parse_solution_step(
        &mut self,
        words: &[Word<'_>],
        first: Word<'_>,
    ) -> ParseResult<SolutionStep> {
        let lab = self.lab(first)?;
        let line = self.line_number;
        if words.is_empty() {
            return error_at_column(end_column(&[first]), "expected an action such as `crash n1`");
        }

        let at_once = Word::new(words[0].column, "+0ms");
        let bare: Vec<Word<'_>> = [at_once].into_iter().chain(words.iter().copied()).collect();
        let has_time = words[0].text.starts_with('+');
        let (trigger, act) = parse_line_leniently(if has_time { words } else { &bare }, lab)?;
        match (trigger, act) {
            (Trigger::After(after), Action::Input(template)) => {
                Ok(SolutionStep { line, after, words: template.to_string() })
            }
            _ => error_at_column(words[0].column, "expected an action, or `+100ms` and an action"),
        }
    }
}
