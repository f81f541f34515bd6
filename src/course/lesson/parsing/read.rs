//! The lesson parser.

mod card;
mod help;
mod program;
mod question;
mod roles;
mod task;

use faultline_kit::{Lab, Setup};
use faultline_play::script::action::{ParseError, ParseResult, Word};
use faultline_play::script::parse::{
    end_column, error_at_column, join_prose, join_words, match_text_statement, parse_line_leniently,
};
use faultline_play::script::{
    Action, LINES_MAX, Line, Script, ScriptError, TEXT_MAX, TEXT_MAX_LABEL, Trigger, clean, setup,
    values,
};
use faultline_sim::Span;

use super::criterion::parse_criterion_and_text;
use super::suggestions;
use crate::bullet::strip_bullet;
use crate::lesson::{Card, Criterion, GoalExplanations, Lesson, Release, STEPS_MAX};
use crate::practice::{self, Round};

/// The keywords that begin a lesson line, as opposed to a script line.
pub(crate) const LESSON_KEYWORDS: [&str; 32] = [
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
    "released",
    "vary",
    "adversary",
];

const PROGRAM_OR_ACTIONS_ERROR: &str = "a task allows either `program` or actions, not both";

/// The keywords that may be preceded by a time or a condition.
pub(crate) const TIMED_KEYWORDS: [&str; 4] = ["say", "ask", "answer", "try"];

/// Returns whether a text is a lesson rather than a script.
pub fn is_lesson(text: &str) -> bool {
    let first = first_word(text);
    // A misspelled keyword also counts, so that the lesson parser can report the typo.
    first.is_some_and(|first| {
        matches!(suggestions::nearest_keyword(&first), Some("lesson" | "challenge"))
    }) || is_outage(text)
        || practice::is_request(text)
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
    Ok(read_with_explanations(text, labs)?.0)
}

/// Like [`read`], but also returns the lesson's explanations of missed goals.
pub fn read_with_explanations(
    text: &str,
    labs: &[&'static Lab],
) -> Result<(Lesson, GoalExplanations), ScriptError> {
    read_with_all_errors(text, labs).map_err(|mut errors| errors.remove(0))
}

/// Parses a lesson, and returns the first error of each step. A step's later errors are often caused by its first
/// error.
pub(crate) fn read_with_all_errors(
    text: &str,
    labs: &[&'static Lab],
) -> Result<(Lesson, GoalExplanations), Vec<ScriptError>> {
    if practice::is_request(text) {
        let round = Round::read(text, labs, None).map_err(|error| vec![error])?;
        return Ok((Lesson::from_round(&round), GoalExplanations::new()));
    }
    if is_outage(text) {
        return crate::outage::read(text, labs)
            .map(|it| (Lesson::from_outage(it), GoalExplanations::new()))
            .map_err(|error| vec![error]);
    }

    let mut errors = Vec::new();
    let mut is_skipping = false;
    let missing = |(line, message)| ScriptError::new(line, 1, message);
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
            parser.card = None;
            parser.program = None;
            is_skipping = true;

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

    let explanations = std::mem::take(&mut parser.explanations);
    let last_release = parser.last_release;
    let lesson = parser.finish_program().and_then(|()| parser.finish());
    let mut lesson = lesson.map_err(|error| vec![missing(error)])?;
    if let Some(release) = last_release {
        lesson.cards.iter_mut().for_each(|card| card.use_released_rules(release));
    }
    Ok((lesson, explanations))
}

#[derive(Default)]
struct LessonParser<'a> {
    /// The most recent role, such as `leader`, that was replaced by a node id, with the line number of the card that
    /// used it.
    resolved_role: Option<(usize, &'static str)>,
    labs: &'a [&'static Lab],
    lesson: Option<Lesson>,
    explanations: GoalExplanations,
    /// The last of the releases that had this text, if it is an archived one.
    last_release: Option<Release>,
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
            return self.begin_lesson(verb, words);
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
            "seed" => self.parse_seed(rest, first),
            "homework" => text_after_keyword(words).map(drop),
            "released" => {
                text_after_keyword(words)?;
                for word in rest {
                    let release =
                        word.text.parse().or_else(|why: &str| error_at_column(word.column, why))?;
                    self.last_release = self.last_release.max(Some(release));
                }
                Ok(())
            }
            "lab" => self.begin_run(words),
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
            _ if crate::lesson::guidance::HELP_KEYWORDS.contains(&verb) => {
                self.parse_help_line(verb, words)
            }
            "but" => self.parse_feedback(words),
            "pick" => self.parse_pick(rest, first),
            "goal" => self.parse_goal(words),
            "allow" => self.parse_allow(rest, first),
            "limit" => self.parse_limit(rest, first),
            "seeds" => self.parse_seeds(rest, first),
            "recover" if rest.first().is_some_and(|it| it.text.eq_ignore_ascii_case("within")) => {
                self.parse_variation(verb, &join_words(&rest[1..]), first)
            }
            "vary" | "adversary" => self.parse_variation(verb, &join_words(rest), first),
            "solution" | "attempt" => self.parse_solution(verb, rest, first),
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

    /// Parses the first line, which has the title.
    fn begin_lesson(&mut self, verb: &str, words: &[Word<'_>]) -> ParseResult<()> {
        match verb {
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
                    words[0].column,
                    format!("a lesson begins with `lesson` and its title{near}"),
                )
            }
        }
    }

    fn parse_seed(&mut self, rest: &[Word<'_>], first: Word<'_>) -> ParseResult<()> {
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

    fn begin_run(&mut self, words: &[Word<'_>]) -> ParseResult<()> {
        self.close_card(words[0])?;
        let setup = setup::parse_first_line(words, self.labs)?;
        self.program = setup.lab().program.map(|_| (ProgramPurpose::Run, Vec::new()));
        self.current_run = Some((setup, Vec::new()));
        self.lines_before_task = None;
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
        let number = self.line_number;
        script.lines.push(Line { number, trigger: Trigger::After(Span::ZERO), act: Action::Stop });
        Ok(script)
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
