//! Plays a lesson as the page does, and checks the `shows` and `never` lines below each answer.

use faultline_course::lesson::{self, Card, LessonPlayer, Move, Prompt};
use faultline_kit::Lab;
use faultline_picture::Layout;
use faultline_play::script::clean;
use faultline_play::{REPLAY_MAX, Session};
use faultline_sim::Span;

use crate::Suite;
use crate::cases::{Assertion, Vocabulary};
use crate::drawn::Drawn;

/// The time between two looks at a task's goals, and the number of looks after which its solution has failed.
const LOOK_INTERVAL: Span = Span::from_ms(100);
const LOOKS_MAX: usize = 6_000;

/// Calls `visit` with each card that has a picture of its own, and the run that is beside its last paragraph: at the
/// answer to a question, or where a task's solution reaches the goals.
pub(crate) fn visit_answers(
    text: &str,
    labs: &[&'static Lab],
    mut visit: impl FnMut(&Card, &Session),
) -> Result<(), String> {
    let lesson = lesson::read(text, labs).map_err(|error| error.to_string())?;
    let cards = lesson.cards.clone();
    let (mut player, mut session) = LessonPlayer::begin(lesson, 0)?;

    for card in &cards {
        match &card.prompt {
            Prompt::Read => visit(card, &session),
            Prompt::Ask(_) => {
                player.choose(0, &mut session);
                session.follow_script(REPLAY_MAX);
                visit(card, &session);
            }
            // An assignment is judged by many runs, and not by the one in the picture.
            Prompt::Try(task) if task.assignment.is_some() => {}
            Prompt::Try(_) => visit(
                card,
                &solved(&mut player).map_err(|why| format!("line {}: {why}", card.line))?,
            ),
        }
        session = player.go(Move::Next)?.unwrap_or(session);
    }
    Ok(())
}

fn solved(player: &mut LessonPlayer) -> Result<Session, String> {
    let mut session = player.go(Move::ShowHow)?.ok_or("the task has no solution")?;
    for _ in 0..LOOKS_MAX {
        player.follow(&session);
        if let Some(position) = player.solved_position() {
            if position < session.position() {
                session.seek_step(position);
            }
            return Ok(session);
        }
        session.play_for(LOOK_INTERVAL, u64::MAX);
    }
    Err("the solution does not reach the goals".into())
}

/// Checks the lab's lessons and challenges as `faultline check` does.
pub fn lessons_and_challenges_are_valid(Suite { lab, .. }: &Suite) {
    for it in lab.lessons.iter().chain(lab.challenges) {
        let errors = lesson::check(it.text, &[lab]);
        let errors: Vec<_> = errors.iter().map(ToString::to_string).collect();
        assert!(errors.is_empty(), "{}: {}", it.id, errors.join("\n"));
    }
}

/// Checks that the picture beside each answer shows what the answer says.
pub fn every_answer_of_a_lesson_has_true_evidence(Suite { lab, .. }: &Suite) {
    // Cargo runs a crate's tests in the crate's folder.
    let vocabulary = Vocabulary::of(&std::env::current_dir().expect("the folder exists"));
    for it in lab.lessons {
        let problems = lesson_problems(it.text, &[lab], &vocabulary);
        assert!(problems.is_empty(), "{}: {}", it.id, problems.join("\n\n"));
    }
}

/// Returns the answers that have no evidence, and the evidence that a layout lacks.
pub fn lesson_problems(text: &str, labs: &[&'static Lab], vocabulary: &Vocabulary) -> Vec<String> {
    let starts: Vec<usize> =
        lesson::read(text, labs).iter().flat_map(|it| &it.cards).map(|it| it.line).collect();
    let lines: Vec<_> = clean::lines(text)
        .filter(|it| matches!(it.text.split(' ').next(), Some("shows" | "never")))
        .collect();

    let mut problems = Vec::new();
    let played = visit_answers(text, labs, |card, session| {
        let end = starts.iter().copied().find(|it| *it > card.line).unwrap_or(usize::MAX);
        let evidence: Vec<_> =
            lines.iter().filter(|it| (card.line..end).contains(&it.number)).collect();
        if has_answer(card) && !evidence.iter().any(|it| it.text.starts_with("shows")) {
            problems.push(format!(
                "line {}: The answer has no evidence. Add a `shows` line below it.",
                card.line
            ));
        }

        for layout in Layout::ALL.into_iter().filter(|_| !evidence.is_empty()) {
            let drawn = Drawn::in_area(session, layout.size());
            let name = layout.pick("wide", "compact", "upright");
            for line in &evidence {
                let checked = line
                    .text
                    .parse::<Assertion>()
                    .and_then(|it| it.check_picture(&drawn, vocabulary));
                problems.extend(
                    checked
                        .err()
                        .map(|why| format!("line {}: In the {name} layout, {why}", line.number)),
                );
            }
        }
    });

    problems.extend(played.err());
    problems
}

/// Returns whether a card says what has happened in its run.
fn has_answer(card: &Card) -> bool {
    match &card.prompt {
        Prompt::Read => false,
        Prompt::Ask(_) => true,
        Prompt::Try(task) => !task.done.is_empty(),
    }
}
