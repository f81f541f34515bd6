//! The lesson parser.

mod help;
mod roles;

use crate::script::action::{ParseError, ParseResult, Word};
use crate::script::clean;
use crate::script::parse::{
    end_column, error_at_column, join_prose, join_words, match_text_statement, parse_line_leniently,
};
use crate::script::{
    Action, LINES_MAX, Line, Script, ScriptError, TEXT_MAX, TEXT_MAX_LABEL, Trigger, setup,
    suggest, values,
};
use faultline_kit::{Lab, Setup};
use faultline_sim::Span;

use super::Variation;
use super::assignment::{Assignment, Version, parse_program};
use super::criterion::parse_criterion_and_text;
use super::suggestions::{self, check_placeholders};
use super::{
    Card, Choice, Criterion, Goal, Lesson, Offers, Prompt, Question, STEPS_MAX, SolutionStep, Task,
};

/// The keywords that begin a lesson line, as opposed to a script line.
pub(super) const LESSON_KEYWORDS: [&str; 31] = [
    "lesson",
    "challenge",
    "minutes",
    "seed",
    "lab",
    "step",
    "say",
    "ask",
    "if",
    "but",
    "pick",
    "answer",
    "try",
    "allow",
    "limit",
    "seeds",
    "goal",
    "solution",
    "attempt",
    "right",
    "wrong",
    "hint",
    "look",
    "offer",
    "spotlight",
    "open",
    "recap",
    "missed",
    "homework",
    "vary",
    "adversary",
];

/// Maximum value of `seeds`. Each seed costs one more run.
const SEEDS_MAX: u64 = 20;

/// Maximum number of cards in a lesson. The limit exists because checking each card requires playing the run up to that
/// card.
const CARDS_MAX: usize = 200;

const PROGRAM_OR_ACTIONS_ERROR: &str = "a task allows either `program` or actions, not both";

/// The keywords that may be preceded by a time or a condition.
pub(super) const TIMED_KEYWORDS: [&str; 4] = ["say", "ask", "answer", "try"];

/// Returns whether a text is a lesson rather than a script.
pub fn is_lesson(text: &str) -> bool {
    let first = first_word(text);
    // A misspelled keyword also counts, so that the lesson parser can report the typo.
    first.is_some_and(|first| {
        matches!(suggestions::nearest_keyword(&first), Some("lesson" | "challenge"))
    }) || is_outage(text)
}

fn is_outage(text: &str) -> bool {
    first_word(text).is_some_and(|first| first.trim_end_matches(':') == "outage")
}

fn first_word(text: &str) -> Option<String> {
    clean::lines(text)
        .find_map(|line| Some(strip_bullet(&line.words()).first()?.text.to_lowercase()))
}

/// Parses a lesson that uses any of `labs`. Returns the first error, with its line and column.
pub fn read(text: &str, labs: &[&'static Lab]) -> Result<Lesson, ScriptError> {
    read_with_all_errors(text, labs).map_err(|mut errors| errors.remove(0))
}

/// Parses a lesson, and returns the first error of each step. A step's later errors are often caused by its first
/// error.
pub(super) fn read_with_all_errors(
    text: &str,
    labs: &[&'static Lab],
) -> Result<Lesson, Vec<ScriptError>> {
    if is_outage(text) {
        return crate::outage::read(text, labs).map_err(|error| vec![error]);
    }
    let (mut errors, mut is_skipping) = (Vec::new(), false);
    let missing = |(line, message)| ScriptError { line, column: 1, message };
    let too_long = || {
        missing((
            1,
            format!("the lesson is too long: at most {LINES_MAX} lines and {TEXT_MAX_LABEL}"),
        ))
    };
    if text.len() > TEXT_MAX {
        return Err(vec![too_long()]);
    }
    let mut parser = LessonParser { resolved_role: None, labs, ..LessonParser::default() };
    for line in clean::lines(text) {
        if line.number > LINES_MAX {
            return Err(vec![too_long()]);
        }
        if let (Some((_, program)), Some(more)) = (&mut parser.program, line.program_line()) {
            program.push(more);
            continue;
        }
        let words = line.words();
        let words = strip_bullet(&words);
        let Some(first) = words.first() else { continue };
        is_skipping &= !first.text.eq_ignore_ascii_case("step");
        if is_skipping {
            continue;
        }
        let read = parser.finish_program().map_err(missing).and_then(|()| {
            parser.line_number = line.number;
            parser.parse_line(words).map_err(|wrong| wrong.on_line(line.number))
        });
        if let Err(error) = read {
            errors.push(error);
            (parser.card, parser.program, is_skipping) = (None, None, true);
            // Without a lab, no other line can be parsed.
            if parser.current_run.is_none()
                || first.text.eq_ignore_ascii_case("lab")
                || errors.len() == STEPS_MAX
            {
                break;
            }
        }
    }
    if !errors.is_empty() {
        return Err(errors);
    }
    let lesson = parser.finish_program().and_then(|()| parser.finish());
    let mut lesson = lesson.map_err(|error| vec![missing(error)])?;
    if labs.iter().flat_map(|lab| lab.earlier).any(|(_, earlier)| *earlier == text) {
        lesson.cards.iter_mut().for_each(Card::use_released_rules);
    }
    Ok(lesson)
}

/// Strips a leading bullet from a line's words.
pub(crate) fn strip_bullet<'a, 'b>(words: &'a [Word<'b>]) -> &'a [Word<'b>] {
    let marks = ["-", "*", "•", "◦", "▪", "‣", "·", "–", ">"];
    match words {
        [first, rest @ ..] if marks.contains(&first.text) => rest,
        _ => words,
    }
}

#[derive(Default)]
struct LessonParser<'a> {
    /// The most recent role, such as `leader`, that was replaced by a node id, with the line number of the card that
    /// used it.
    resolved_role: Option<(usize, &'static str)>,
    labs: &'a [&'static Lab],
    lesson: Option<Lesson>,
    /// The line number at which each step began.
    step_line_numbers: Vec<usize>,
    /// The current line number.
    line_number: usize,
    /// The current run's setup and its script lines so far.
    current_run: Option<(Setup, Vec<Line>)>,
    lines_before_task: Option<Vec<Line>>,
    /// The card under construction.
    card: Option<Card>,
    /// The program being parsed, and its lines so far.
    program: Option<(ProgramPurpose, Vec<String>)>,
}

/// The purpose of a program in a lesson.
#[derive(Clone, Copy, PartialEq)]
enum ProgramPurpose {
    Run,
    Solution,
    Attempt,
}

/// An error about an incomplete construct: the line where it began, and a message.
type IncompleteError = (usize, String);

impl LessonParser<'_> {
    fn parse_line(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        // Accept a colon after the keyword, as in `goal: …`.
        let first = Word { text: words[0].text.trim_end_matches(':'), ..words[0] };
        let words = &[&[first], &words[1..]].concat()[..];
        let verb = &first.text.to_lowercase()[..];
        if self.lesson.is_none() {
            return match verb {
                "lesson" | "challenge" => {
                    let title = text_after_keyword(words)?;
                    self.lesson = Some(Lesson {
                        title,
                        minutes: 0,
                        seed_from_name: false,
                        steps: Vec::new(),
                        cards: Vec::new(),
                        recap: Vec::new(),
                        outage: None,
                    });
                    match verb {
                        "challenge" => self.begin_step(words),
                        _ => Ok(()),
                    }
                }
                _ => {
                    let near = suggestions::nearest_keyword(verb)
                        .map(|near| format!("; did you mean `{near}`?"));
                    let near = near.unwrap_or_default();
                    error_at_column(
                        first.column,
                        format!("a lesson begins with `lesson` and its title{near}"),
                    )
                }
            };
        }
        let names = self.resolve_roles(verb, words)?;
        let words = &roles::replace_words(words, &names)[..];
        let rest = &words[1..];
        match verb {
            "lesson" | "challenge" => error_at_column(
                first.column,
                "a lesson has already begun; put each lesson in its own file",
            ),
            "minutes" => {
                text_after_keyword(words)?;
                let minutes = values::whole(&join_words(rest))
                    .map_err(|message| ParseError { column: first.column, message })?;
                self.lesson_mut().minutes = minutes;
                Ok(())
            }
            "seed" => {
                let from = join_words(rest).to_lowercase();
                if !["from name", "from names", "from the name"].contains(&from.as_str()) {
                    return error_at_column(
                        first.column,
                        "expected `seed from name`; a fixed seed goes in the `lab` line: `lab raft seed=1`",
                    );
                }
                self.lesson_mut().seed_from_name = true;
                Ok(())
            }
            "homework" => text_after_keyword(words).map(drop),
            "lab" => {
                self.close_card(first)?;
                let setup = setup::parse_first_line(words, self.labs)?;
                self.program = setup.lab().program.map(|_| (ProgramPurpose::Run, Vec::new()));
                (self.current_run, self.lines_before_task) = (Some((setup, Vec::new())), None);
                Ok(())
            }
            "step" => self.begin_step(words),
            "say" | "ask" | "answer" | "try" => {
                let text = text_after_keyword(words)?;
                self.add_text_line(verb, None, text, first)
            }
            "if" => {
                let (criterion, text) = parse_criterion_and_text(words, self.lab(first)?)?;
                self.add_choice(criterion, text, first)
            }
            "right" | "wrong" => self.add_choice(
                Criterion::Given(verb == "right"),
                text_after_keyword(words)?,
                first,
            ),
            _ if super::guidance::HELP_KEYWORDS.contains(&verb) => {
                self.parse_help_line(verb, words)
            }
            "but" => {
                let (text, column) = (text_after_keyword(words)?, first.column);
                let choice = match self.current_question(column)? {
                    Question { offers: Offers::Choices(choices), .. } => choices.last_mut(),
                    Question { offers: Offers::Rule(_), .. } => None,
                };
                let Some(choice) = choice else {
                    return error_at_column(column, "`but` needs a choice above it");
                };
                choice.but = Some(text);
                Ok(())
            }
            "pick" => self.parse_pick(rest, first),
            "goal" => self.parse_goal(words),
            "allow" => self.parse_allow(rest, first),
            "limit" => self.parse_limit(rest, first),
            "seeds" => {
                let wrong = |message| ParseError { column: first.column, message };
                let seeds = values::whole(&join_words(rest)).map_err(wrong)?;
                if !(1..=SEEDS_MAX).contains(&seeds) {
                    return Err(wrong(format!("expected 1 to {SEEDS_MAX} seeds")));
                }
                self.current_task("seeds", first.column)?.seeds = seeds;
                self.reject_roles_with_seeds(first)
            }
            "vary" | "adversary" => self.parse_variation(verb, &join_words(rest), first),
            "solution" | "attempt"
                if self.current_task(verb, first.column)?.assignment.is_some() =>
            {
                let (setup, _) = self.current_run.as_ref().expect("a task has a run");
                let text = parse_program(
                    &join_words(rest),
                    setup,
                    self.card.as_ref().and_then(Card::solution),
                )
                .map_err(|message| ParseError { column: first.column, message })?;
                let purpose = if verb == "solution" {
                    ProgramPurpose::Solution
                } else {
                    ProgramPurpose::Attempt
                };
                self.program = Some((purpose, text.lines().map(str::to_string).collect()));
                Ok(())
            }
            "solution" | "attempt" => {
                let solution_step = self.parse_solution_step(rest, first)?;
                let task = self.current_task(verb, first.column)?;
                match verb {
                    "solution" => task.solution.push(solution_step),
                    _ => task.attempt.push(solution_step),
                }
                Ok(())
            }
            _ => self.parse_script_line(words),
        }
    }

    /// Parses a script line, or a lesson line with a time or condition before its keyword.
    fn parse_script_line(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        let lab = self.lab(words[0]).map_err(|no_lab| {
            match suggestions::nearest_keyword(words[0].text) {
                Some(_) => suggestions::improve_line_error(words, no_lab),
                None => no_lab,
            }
        })?;
        if let Some((trigger, keyword_index)) = match_text_statement(words, &TIMED_KEYWORDS, lab) {
            let verb = words[keyword_index].text.to_lowercase();
            return self.add_text_line(
                &verb,
                Some(trigger),
                join_prose(&words[keyword_index + 1..]),
                words[0],
            );
        }
        let (trigger, act) = parse_line_leniently(words, lab)
            .map_err(|wrong| suggestions::improve_line_error(words, wrong))?;
        if act == Action::Stop {
            return error_at_column(
                words[0].column,
                "a lesson ends with its last step, without `stop`",
            );
        }
        self.push_script_line(trigger, act);
        Ok(())
    }

    fn begin_step(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        let title = text_after_keyword(words)?;
        self.close_card(words[0])?;
        let number = self.line_number;
        let steps = &mut self.lesson_mut().steps;
        steps.push(title);
        if steps.len() > STEPS_MAX {
            return error_at_column(
                words[0].column,
                format!("a lesson has at most {STEPS_MAX} steps; split it into two lessons"),
            );
        }
        self.step_line_numbers.push(number);
        Ok(())
    }

    /// Handles `say`, `ask`, `answer` and `try`, starting a new card where necessary.
    fn add_text_line(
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
        match (verb, self.card.as_mut().map(|card| (&mut card.then, card.texts.len()))) {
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
        let line = self.line_number;
        let script = self.script_so_far(first)?;
        let step = self.lesson_mut().steps.len() - 1;
        let card = self.card.get_or_insert_with(|| Card {
            step,
            line,
            script: script.clone(),
            texts: Vec::new(),
            then: Prompt::Read,
            spotlight: Vec::new(),
            panel: None,
        });
        card.script = script.clone();
        match verb {
            "ask" => {
                let (offers, answer) = (Offers::Choices(Vec::new()), Vec::new());
                card.then = Prompt::Ask(Question { line, text, offers, until: script, answer });
            }
            "try" => {
                let (allowed, goals, done) = (Vec::new(), Vec::new(), Vec::new());
                let (solution, attempt) = (Vec::new(), Vec::new());
                card.then = Prompt::Try(Task {
                    line,
                    text,
                    allowed,
                    acts: None,
                    time: None,
                    seeds: 0,
                    goals,
                    solution,
                    attempt,
                    assignment: None,
                    meanwhile: script,
                    hints: Vec::new(),
                    buttons: Vec::new(),
                    done,
                });
                self.lines_before_task = self.current_run.as_ref().map(|(_, lines)| lines.clone());
            }
            _ => card.texts.push(text),
        }
        Ok(())
    }

    // ---- questions ----

    fn add_choice(
        &mut self,
        criterion: Criterion,
        text: String,
        first: Word<'_>,
    ) -> ParseResult<()> {
        let (lab, line, column) = (self.lab(first)?, self.line_number, first.column);
        check_placeholders(&text, lab).map_err(|message| ParseError { column, message })?;
        match self.current_question(column)? {
            question if !question.answer.is_empty() => {
                error_at_column(column, "this choice comes after its `answer`")
            }
            Question { offers: Offers::Choices(choices), .. } => {
                choices.push(Choice { line, proof: criterion, text, but: None });
                Ok(())
            }
            Question { offers: Offers::Rule(_), .. } => {
                error_at_column(column, "a question has either `pick` or choices, not both")
            }
        }
    }

    fn parse_pick(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
        let node = match rest {
            [rule, node] if rule.text.eq_ignore_ascii_case("rule") => match &self.current_run {
                Some((setup, _)) if setup.lab().designer.is_some() => {
                    crate::script::parse::parse_node_id(setup.lab(), node.text)
                }
                _ => values::node(node.text),
            },
            _ => Err("expected `pick rule` and a node, such as `pick rule n1`".into()),
        };
        let node = node.map_err(|message| ParseError { column: first.column, message })?;
        self.current_question(first.column)?.offers = Offers::Rule(node);
        Ok(())
    }

    fn current_question(&mut self, column: usize) -> ParseResult<&mut Question> {
        match self.card.as_mut().map(|card| &mut card.then) {
            Some(Prompt::Ask(question)) => Ok(question),
            Some(Prompt::Read | Prompt::Try(_)) | None => {
                error_at_column(column, "this line needs an `ask` above it")
            }
        }
    }

    // ---- tasks ----

    fn current_task(&mut self, verb: &str, column: usize) -> ParseResult<&mut Task> {
        match self.card.as_mut().map(|card| &mut card.then) {
            Some(Prompt::Try(task)) => Ok(task),
            Some(Prompt::Read | Prompt::Ask(_)) | None => {
                error_at_column(column, format!("`{verb}` needs a `try` above it"))
            }
        }
    }

    fn parse_goal(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        let (lab, line, column) = (self.lab(words[0])?, self.line_number, words[0].column);
        let (criterion, text) = parse_criterion_and_text(words, lab)?;
        self.current_task("goal", column)?.goals.push(Goal { line, proof: criterion, text });
        Ok(())
    }

    fn parse_allow(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
        let lab = self.lab(first)?;
        let text = join_words(rest).to_lowercase();
        if text.split(',').any(|act| act.trim() == "program") {
            return self.allow_program(&text, first);
        }
        let mut allowed = Vec::new();
        for act in text.split(',').map(str::trim).filter(|act| !act.is_empty()) {
            let verb = act.split(' ').next().unwrap_or_default();
            let verb = if verb == "kill" { "crash" } else { verb };
            if !suggest::action_verbs().any(|known| known == verb) {
                let near = suggest::nearest_match(verb, suggest::action_verbs());
                let near = near.map_or(String::new(), |near| format!("; did you mean `{near}`?"));
                return error_at_column(first.column, format!("`{verb}` is not an action{near}"));
            }
            if let Some(param) = act.strip_prefix("set ")
                && lab.param(param).is_none_or(|param| !param.live)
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
            let more = act.split_once(' ').map_or(String::new(), |(_, more)| format!(" {more}"));
            allowed.push(format!("{verb}{more}"));
        }
        if allowed.is_empty() {
            return error_at_column(end_column(&[first]), "expected actions such as `crash, cut`");
        }
        self.current_task("allow", first.column)?.allowed.extend(allowed);
        Ok(())
    }

    /// Parses `vary …` or `adversary SPAN`.
    fn parse_variation(&mut self, verb: &str, words: &str, first: Word<'_>) -> ParseResult<()> {
        let invalid = |message| ParseError { column: first.column, message };
        let Some(assignment) = &mut self.current_task(verb, first.column)?.assignment else {
            return error_at_column(
                first.column,
                format!("`{verb}` needs `allow program` above it"),
            );
        };
        match verb {
            "vary" => assignment.variations.push(Variation::parse(words).map_err(invalid)?),
            _ => assignment.adversary = Some(values::span(words, "").map_err(invalid)?),
        }
        Ok(())
    }

    fn allow_program(&mut self, allowed: &str, first: Word<'_>) -> ParseResult<()> {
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
        if !task.meanwhile.lines.iter().all(is_timed) {
            return error_at_column(
                first.column,
                "an assignment must begin at a time, not at a condition, which may never hold with another program",
            );
        }
        task.assignment = Some(Assignment::default());
        Ok(())
    }

    /// Stores the program whose lines have just ended, if any.
    fn finish_program(&mut self) -> Result<(), IncompleteError> {
        let Some((purpose, lines)) = self.program.take() else { return Ok(()) };
        let (line, text) = (self.line_number, lines.join("\n"));
        match (purpose, &mut self.current_run, self.card.as_mut().map(|card| &mut card.then)) {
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

    fn parse_limit(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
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

    /// Parses an action with an optional delay: `crash n3` or `+100ms crash n3`.
    fn parse_solution_step(
        &mut self,
        words: &[Word<'_>],
        first: Word<'_>,
    ) -> ParseResult<SolutionStep> {
        let (lab, line) = (self.lab(first)?, self.line_number);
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

    // ---- the run ----

    fn lesson_mut(&mut self) -> &mut Lesson {
        self.lesson.as_mut().expect("its first line was read")
    }

    fn lab(&self, word: Word<'_>) -> ParseResult<&'static Lab> {
        match &self.current_run {
            Some((setup, _)) => Ok(setup.lab()),
            None => error_at_column(
                word.column,
                "which lab is this about? write `lab raft` above this line",
            ),
        }
    }

    fn push_script_line(&mut self, trigger: Trigger, act: Action) {
        let number = self.line_number;
        if let Some((_, lines)) = &mut self.current_run {
            lines.push(Line { number, trigger, act });
        }
    }

    /// Returns the script so far, followed by `stop`.
    fn script_so_far(&self, word: Word<'_>) -> ParseResult<Script> {
        self.lab(word)?;
        let (setup, lines) = self.current_run.clone().expect("it has a lab");
        let mut script = Script { setup, lines, digest: None };
        let (number, trigger) = (self.line_number, Trigger::After(Span::ZERO));
        script.lines.push(Line { number, trigger, act: Action::Stop });
        Ok(script)
    }

    /// Finishes the current card, reporting any error at the word `next`.
    fn close_card(&mut self, next: Word<'_>) -> ParseResult<()> {
        self.finish_card().map_err(|(line, message)| ParseError {
            column: next.column,
            message: format!("{message} (line {line})"),
        })
    }

    fn finish_card(&mut self) -> Result<(), IncompleteError> {
        let Some(mut card) = self.card.take() else { return Ok(()) };
        match &mut card.then {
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
                    task.meanwhile.lines = std::mem::replace(lines, back);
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

    fn finish(mut self) -> Result<Lesson, IncompleteError> {
        if self.lesson.is_none() {
            return Err((1, "a lesson begins with `lesson` and its title".into()));
        }
        self.finish_card()?;
        let lesson = self.lesson.take().expect("the lesson was checked above");
        if lesson.cards.is_empty() {
            return Err((1, "this lesson has no step with a `say`, `ask` or `try`".into()));
        }
        let empty =
            (0..lesson.steps.len()).find(|step| lesson.cards.iter().all(|card| card.step != *step));
        match empty {
            Some(step) => {
                Err((self.step_line_numbers[step], "this step has no `say`, `ask` or `try`".into()))
            }
            None => Ok(lesson),
        }
    }
}

/// Returns the text after the keyword, or an error if no text follows the keyword.
fn text_after_keyword(words: &[Word<'_>]) -> ParseResult<String> {
    match words {
        [first] => {
            error_at_column(end_column(words), format!("expected a text after `{}`", first.text))
        }
        _ => Ok(join_prose(&words[1..])),
    }
}
