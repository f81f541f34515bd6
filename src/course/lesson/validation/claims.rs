//! Validates a lesson by playing its runs and checking every claim that it makes about them.

use faultline_kit::Lab;
use faultline_play::script::{self, Party, ScriptError, clean};

use crate::lesson::judging::judge::{action_filter, answer_key, open_session, script_end};
use crate::lesson::judging::trial::reaches_goals;
use crate::lesson::parsing::read::read_with_all_errors;
use crate::lesson::programs::checks::AssignmentChecks;
use crate::lesson::submission::{LessonRef, name_seed_error};
use crate::lesson::{
    Assignment, Card, Criterion, Lesson, LessonQuestion, Offers, Prompt, Spotlight, Task, Version,
};
use crate::library::{listed, text_of};
use crate::outage;

/// Returns a lesson's errors in line order. These are syntax errors (only the first in each step), triggers that never
/// fire, questions without exactly one right choice, solutions that fail, and `attempt` lines that succeed although
/// they are meant to fail.
pub fn check(text: &str, labs: &[&'static Lab]) -> Vec<ScriptError> {
    let (lesson, _) = match read_with_all_errors(text, labs) {
        Ok(lesson) => lesson,
        Err(errors) => return errors,
    };
    let errors = lesson.outage.as_deref().map_or_else(
        || check_parsed_lesson(&lesson),
        |it| outage::check_graded(it, lesson.par(), it.extra_seeds),
    );

    if lesson.seed_from_name && errors.is_empty() {
        name_seed_error(&lesson).into_iter().collect()
    } else {
        errors
    }
}

/// Returns warnings about constructs in a teacher's lesson that are valid but probably unintended.
pub fn warnings(text: &str) -> Vec<ScriptError> {
    let id = LessonRef::new(None, text).id;
    let id_is_taken = listed(&id).is_some() && text_of(&id) != Some(text);
    let clash = id_is_taken.then(|| error_at_line(1, format!("a built-in lesson or challenge is also called `{id}`: choose another title to avoid confusion")));
    let cuts = text.lines().enumerate().filter_map(|(index, line)| {
        let before = clean::without_comment(line);
        let after = line[before.len()..].strip_prefix('#')?;
        let is_text = before
            .split_whitespace()
            .any(|word| ["say", "ask", "answer", "try", "if", "but", "goal"].contains(&word));
        let is_cut = is_text
            && !line.starts_with([' ', '\t', '|'])
            && after.starts_with(char::is_alphanumeric);

        is_cut.then(|| {
            error_at_line(
                index + 1,
                "the text is cut at `#`, which begins a comment: write `\\#` instead",
            )
        })
    });

    let is_outage = clean::lines(text).any(|line| line.text.starts_with("outage "));
    let braces = clean::lines(text).filter(|line| {
        let has_no_moment = is_outage
            || ["goal ", "missed ", "recap ", "step ", "offer "]
                .iter()
                .any(|it| line.text.starts_with(it));
        has_no_moment && line.text.split('{').skip(1).any(|it| it.starts_with(char::is_alphabetic))
    });

    let braces = braces.map(|line| {
        error_at_line(
            line.number,
            "selectors are not replaced in this text: name the node or its role instead",
        )
    });
    clash.into_iter().chain(cuts).chain(braces).collect()
}

/// Plays a parsed lesson, and returns an error for each answer, goal or solution that is contradicted by the lesson's
/// runs.
pub(crate) fn check_parsed_lesson(lesson: &Lesson) -> Vec<ScriptError> {
    if let Some(outage) = &lesson.outage {
        return outage::check_graded(outage, lesson.par(), 0);
    }

    let errors = lesson.cards.iter().flat_map(|card| {
        let invalid = condition_errors(card);
        if !invalid.is_empty() {
            return invalid;
        }
        if let Err(why) = script_end(&card.script) {
            return vec![error_at_line(card.line, why)];
        }

        let own = match &card.prompt {
            Prompt::Read => Vec::new(),
            Prompt::Ask(question) => check_question(card, question),
            Prompt::Try(task) => check_task(card, task),
        };
        [own, check_spotlights_and_buttons(card)].concat()
    });

    // The cards of a step share the beginning of their script.
    let mut errors: Vec<_> = errors.into_iter().collect();
    errors.sort_by_key(|it| it.line);
    errors.dedup();
    errors
}

/// Returns errors for spotlights with unknown targets, and for buttons whose action the task forbids.
fn check_spotlights_and_buttons(card: &Card) -> Vec<ScriptError> {
    let task = if let Prompt::Try(task) = &card.prompt { Some(task) } else { None };
    if card.spotlight.is_empty()
        && task.is_none_or(|task| task.hints.is_empty() && task.buttons.is_empty())
    {
        return Vec::new();
    }
    let Ok(session) = open_session(card, None) else { return Vec::new() };

    let hints = task.iter().flat_map(|task| &task.hints).map(|hint| (hint.line, &hint.spotlight));
    let unknown = |(line, targets): (usize, &Vec<String>)| {
        Some(error_at_line(
            line,
            Spotlight::new(targets, session.run()).unknown_target_error(session.run())?,
        ))
    };

    let mut errors: Vec<ScriptError> =
        [(card.line, &card.spotlight)].into_iter().chain(hints).filter_map(unknown).collect();
    for (task, button) in
        task.iter().flat_map(|task| task.buttons.iter().map(move |button| (task, button)))
    {
        if session.input_of(&button.action).is_ok_and(|input| action_filter(task)(&input).is_some())
        {
            errors.push(error_at_line(
                button.line,
                "the task does not `allow` what this button does",
            ));
        }
    }
    errors
}

fn error_at_line(line: usize, message: impl Into<String>) -> ScriptError {
    ScriptError::new(line, 1, message)
}

fn check_question(card: &Card, question: &LessonQuestion) -> Vec<ScriptError> {
    let key = match answer_key(card, question) {
        Ok(key) => key,
        Err(why) => return vec![error_at_line(question.line, why)],
    };
    let line = |index: usize| match &question.offers {
        Offers::Choices(choices) => choices[index].line,
        Offers::Rule(_) => question.line,
    };

    match key.correct_indexes.as_slice() {
        [_] if key.options.len() > 1 => Vec::new(),
        [_] => vec![error_at_line(question.line, "this question has only one choice")],
        _ if question.is_cancelled() => Vec::new(),
        [] => vec![error_at_line(
            question.line,
            "no choice is right: none of the conditions holds at the time of the `answer`",
        )],
        [first, others @ ..] => {
            let others: Vec<String> = others.iter().map(|other| line(*other).to_string()).collect();
            let message =
                format!("this choice is right, but so is the one in line {}", others.join(", "));
            vec![error_at_line(line(*first), message)]
        }
    }
}

fn check_task(card: &Card, task: &Task) -> Vec<ScriptError> {
    if let Some(assignment) = &task.assignment {
        return check_assignment(card, task, assignment);
    }

    let mut errors = Vec::new();
    match reaches_goals(card, task, &task.solution) {
        _ if task.solution.is_empty() => {
            errors.push(error_at_line(task.line, "this task has no `solution`"))
        }
        Ok(true) => {}
        Ok(false) => {
            errors.push(error_at_line(task.solution[0].line, solution_failure_message(task)))
        }
        Err((line, why)) => errors.push(error_at_line(line, why)),
    }

    if let Some(first) = task.attempt.first() {
        match reaches_goals(card, task, &task.attempt) {
            Ok(false) => {}
            Ok(true) => errors
                .push(error_at_line(first.line, "this attempt should fail, but reaches the goals")),
            Err((line, why)) => errors.push(error_at_line(line, why)),
        }
    }
    errors
}

/// Checks that the solution passes, and that the attempts, the starting program and an empty program fail.
fn check_assignment(card: &Card, task: &Task, assignment: &Assignment) -> Vec<ScriptError> {
    let Some(solution) = &assignment.solution else {
        return vec![error_at_line(task.line, "this task has no `solution`")];
    };

    let expect = |version: &Version, passes: bool, otherwise: &str| {
        let card = match card.with_program(&version.text) {
            Ok(card) => card,
            Err(why) => return Some(error_at_line(version.line, why)),
        };
        let Some(checks) = AssignmentChecks::new(&card) else {
            let Prompt::Try(task) = &card.prompt else { return None };
            return match reaches_goals(&card, task, &[]) {
                Ok(passed) => (passed != passes).then(|| error_at_line(version.line, otherwise)),
                Err((line, why)) => Some(error_at_line(line, why)),
            };
        };

        match (checks.fail_fast(0..=task.seeds).first_failure(), passes) {
            (Some(failure), true) => {
                Some(error_at_line(version.line, format!("{otherwise}: {}", failure.summary())))
            }
            (None, false) => Some(error_at_line(version.line, otherwise)),
            (Some(_), false) | (None, true) => None,
        }
    };

    let unchanged = Version {
        line: task.line,
        text: card.script.setup.program().unwrap_or_default().to_string(),
    };
    let mut errors = Vec::new();
    errors.extend(expect(&unchanged, false, "the program reaches the goals without any change"));
    errors.extend(expect(solution, true, &solution_failure_message(task)));

    if errors.is_empty() && card.script.setup.lab().designer.is_none() {
        let empty = Version { line: task.line, text: String::new() };
        let advice = "an empty program reaches the goals: add a goal that requires the program to do something";
        errors.extend(expect(&empty, false, advice));
    }

    for attempt in &assignment.attempts {
        errors.extend(expect(attempt, false, "this attempt should fail, but reaches the goals"));
    }
    errors
}

/// Returns the likely reason why a task's solution failed.
fn solution_failure_message(task: &Task) -> String {
    let count = task.solution.len() as u64;
    match (task.acts, task.time) {
        (Some(acts), _) if acts < count => {
            format!("the solution has {count} actions, but the `limit` is {acts}")
        }
        (_, Some(time)) => format!("the solution does not reach the goals within {time}"),
        _ => "the solution does not reach the goals".into(),
    }
}

/// Returns an error for each condition of a card that has an unknown name or an impossible value.
pub fn condition_errors(card: &Card) -> Vec<ScriptError> {
    let (script, criteria) = match &card.prompt {
        Prompt::Read => (&card.script, Vec::new()),
        Prompt::Ask(LessonQuestion { until, offers: Offers::Choices(choices), .. }) => {
            (until, choices.iter().map(|it| (it.line, &it.criterion)).collect())
        }
        Prompt::Ask(question) => (&question.until, Vec::new()),
        Prompt::Try(task) => (
            &task.background_script,
            task.goals.iter().map(|it| (it.line, &it.criterion)).collect(),
        ),
    };

    let Ok(run) = script::started_run(&script.setup) else { return Vec::new() };
    let errors = criteria.into_iter().filter_map(|(line, criterion)| {
        let checked = match criterion {
            Criterion::Fired(_, node, _) => Party::Node(*node).check(&*run),
            _ => criterion.predicate(script.setup.lab())?.check(&*run),
        };
        Some(error_at_line(line, checked.err()?))
    });

    errors.chain(script::condition_errors(script)).collect()
}
