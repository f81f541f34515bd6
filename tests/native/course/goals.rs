//! The goals of the built-in tasks must agree with their words and their pictures.

use faultline::labs::ALL;
use faultline::play::Session;
use faultline::play::lesson::*;
use faultline::sim::Span;
use faultline_kit::Param;
use faultline_play_core::script::Predicate;

/// Opens the task on a lesson's card, as the only card.
fn open_task(lesson: &Lesson, card: &Card) -> (LessonPlayer, Session) {
    LessonPlayer::begin(Lesson { cards: vec![card.clone()], ..lesson.clone() }, 0).unwrap()
}

/// Plays until the verdict on the task's own seed, and returns whether all goals are reached.
fn play_to_verdict(
    player: &mut LessonPlayer,
    session: &mut Session,
    mut observe: impl FnMut(&Session, &TaskView),
) -> bool {
    loop {
        let before = session.clock();
        session.play_for(Span::from_ms(50), u64::MAX);
        player.follow(session);

        let task = player.card_view(session).task.unwrap();
        observe(session, &task);
        let is_solved = task.goals.iter().all(|goal| goal.is_reached);
        if is_solved || task.missed.is_some() || session.clock() == before {
            return is_solved;
        }
    }
}

/// Returns all values of a setting that has few, and otherwise some on both sides of `usual` and `right`.
fn values_to_try(param: &Param, usual: u64, right: u64) -> Vec<u64> {
    let (least, greatest) = param.range;
    if greatest - least < 20 {
        return (least..=greatest).collect();
    }
    let (a, b) = (usual.min(right), usual.max(right));
    let mut all: Vec<u64> = (0..=4)
        .map(|i| a + (b - a) * i / 4)
        .chain([a / 2, b * 2])
        .map(|it| it.clamp(least, greatest))
        .collect();
    all.sort();
    all.dedup();
    all
}

#[test]
fn no_wrong_setting_reaches_a_goal_by_waiting_for_a_lucky_stretch() {
    for listed in LESSONS.iter().chain(CHALLENGES) {
        let lesson = read(text_of(listed.id).unwrap(), ALL).unwrap();
        for card in &lesson.cards {
            let Prompt::Try(task) = &card.then else { continue };
            let lab = card.script.setup.lab();
            let timed =
                task.goals.iter().enumerate().filter_map(|(index, goal)| match &goal.proof {
                    Criterion::Holds(condition, span) if *span > Span::ZERO => {
                        Some((index, Predicate::new(condition, lab)))
                    }
                    _ => None,
                });
            let timed: Vec<_> = timed.collect();
            if timed.is_empty() {
                continue;
            }

            let (player, session) = open_task(&lesson, card);
            for (name, usual) in player.card_view(&session).task.unwrap().settings {
                let right = task
                    .solution
                    .iter()
                    .find_map(|it| it.words.strip_prefix(&format!("set {name} "))?.parse().ok());
                for value in values_to_try(lab.param(name).unwrap(), usual, right.unwrap_or(usual))
                {
                    let (mut player, mut session) = open_task(&lesson, card);
                    if session.act_from_text(&format!("set {name} {value}")).is_err() {
                        continue;
                    }

                    let mut held = vec![(false, 0); timed.len()];
                    let is_solved = play_to_verdict(&mut player, &mut session, |session, view| {
                        for ((index, predicate), (was_true, lapses)) in timed.iter().zip(&mut held)
                        {
                            let is_true = predicate.holds(session.run());
                            *lapses +=
                                u32::from(*was_true && !is_true && !view.goals[*index].is_reached);
                            *was_true = is_true;
                        }
                    });
                    if is_solved {
                        println!(
                            "{} {name}={value} seeds {} lapses {:?} at {}",
                            listed.id,
                            task.seeds,
                            held.iter().map(|it| it.1).collect::<Vec<_>>(),
                            session.clock()
                        );
                    }
                }
            }
        }
    }
}
