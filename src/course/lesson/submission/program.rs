//! Creates the submission of a programming assignment from a program's text.

use std::rc::Rc;

use faultline_sim::Span;

use super::{CardWork, Fraction, LessonKey, Replay, TaskWork, Work, normalize_name, write};
use crate::lesson::Prompt;
use crate::lesson::judging::judge::{latest_goal_deadline, open_session};

/// How long a program runs if neither its goals nor its task have a time limit.
const DEFAULT_RUN_TIME: Span = Span::from_secs(10);

/// Returns the submission that solves the first assignment of `key`'s lesson with `program`, and the points that it
/// earns. Fails if the name is empty, the lesson has no assignment, or the program is too long.
pub fn submit_program(
    name: &str,
    key: LessonKey,
    program: &str,
) -> Result<(String, Fraction), String> {
    if normalize_name(name).is_empty() {
        return Err("a submission needs the name of its author".into());
    }

    let key = Rc::new(key);
    let mut cards = key.lesson.cards.iter().enumerate();
    let assignment = cards.find_map(|(index, card)| match &card.prompt {
        Prompt::Try(task) if task.assignment.is_some() => Some((index, card, task)),
        Prompt::Try(_) | Prompt::Ask(_) | Prompt::Read => None,
    });
    let (index, card, task) = assignment.ok_or("this lesson has no programming assignment")?;
    let edited = card.with_program(program)?;
    let program = edited.script.setup.program().unwrap_or_default().to_string();

    let limit = open_session(&edited, None)?.clock() + task.time.unwrap_or(DEFAULT_RUN_TIME);
    let mut tried = TaskWork {
        was_shown: card.is_solution(&program) || card.is_copy_of_solution(&program),
        program: Some(program),
        until: latest_goal_deadline(task).unwrap_or(limit),
        ..TaskWork::default()
    };

    let work = |tried: &TaskWork| Work::from([(index, CardWork::Tried(tried.clone()))]);
    let mut replay = Replay::new(key.clone(), work(&tried));
    let score = loop {
        if let Some(score) = replay.advance() {
            break score?;
        }
    };
    tried.was_reached = score.seeds.got > task.seeds;
    Ok((write(name, &key, &work(&tried), &score), replay.points()))
}
