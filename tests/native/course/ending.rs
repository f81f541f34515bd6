//! The ending of a path: what was learned, what to repeat, and where to go next.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::course::{Item, PATHS, Path, Place, Record};
use faultline_course::lesson::submission::{self, CardWork, LessonRef, TaskWork, Work, saved_work};
use faultline_course::lesson::{self, LessonPlayer, Listed, Move, Prompt, SavedState, Screen};
use faultline_course::store::{Assignment, LessonReview, Mistakes, Store, StoreKey};

fn finished(items: impl IntoIterator<Item = Item>) -> Record {
    let mut record = Record::default();
    record.places.extend(items.into_iter().map(|it| (it.id(), Place { is_done: true, step: 0 })));
    record
}

fn empty_store() -> Store {
    Store::open(Box::new(Rc::new(RefCell::new(SavedState::default()))))
}

/// Stores work on every card of a lesson, with these mistakes on the first cards.
fn store_work(store: &mut Store, listed: &Listed, assignment: Assignment, mut left: Mistakes) {
    let text = lesson::text_of(listed.id).unwrap();
    let mut about = LessonRef::new(Some(listed.id), text);
    let mut lesson = lesson::read(text, ALL).unwrap();
    if assignment == Assignment::Seeded {
        about.seed = Some(7);
        lesson = lesson.with_seed(7);
    }
    let key = submission::LessonKey::new(about, lesson);

    let take = |count: &mut usize| std::mem::replace(count, count.saturating_sub(1)) > 0;
    let mut work = Work::new();
    for (index, card) in key.lesson.cards.iter().enumerate() {
        match card.prompt {
            Prompt::Ask(_) => {
                let is_wrong = take(&mut left.wrong_answers);
                let choice = (0..9).find(|it| key.choice(index, *it).unwrap().1 != is_wrong);
                work.insert(index, CardWork::Answered(choice.unwrap()));
            }
            Prompt::Try(_) => {
                let was_shown = take(&mut left.shown_solutions);
                let attempt = TaskWork { was_reached: true, was_shown, ..TaskWork::default() };
                work.insert(index, CardWork::Tried(attempt));
            }
            _ => {}
        }
    }

    let saved = saved_work("", &key.about, &key.lesson, &work);
    store.add(store.desk(), &StoreKey::answers(listed.id, assignment), &saved);
}

#[test]
fn every_lesson_of_a_path_has_a_recap_and_nothing_to_repeat_without_stored_work() {
    for lesson in Path::all().lessons() {
        let review = LessonReview::new(lesson, ALL, &empty_store()).unwrap();
        assert!(!review.recap.is_empty() && !review.should_repeat(), "{}", lesson.id);
    }
}

#[test]
fn a_lesson_is_to_be_repeated_for_wrong_first_answers_and_shown_solutions() {
    let lesson = lesson::listed("leader-in-the-minority").unwrap();
    for (assignment, wrong_answers, shown_solutions) in [
        (Assignment::Free, 0, 0),
        (Assignment::Free, 2, 0),
        (Assignment::Free, 0, 1),
        (Assignment::Homework, 1, 0),
        (Assignment::Seeded, 1, 1),
    ] {
        let mistakes = Mistakes { wrong_answers, shown_solutions, skipped_tasks: 0 };
        let mut store = empty_store();
        store_work(&mut store, lesson, assignment, mistakes);

        let review = LessonReview::new(lesson, ALL, &store).unwrap();
        assert_eq!(review.mistakes, mistakes, "{assignment:?}");
        assert_eq!(review.should_repeat(), wrong_answers + shown_solutions > 0);
    }
}

#[test]
fn another_learners_mistakes_do_not_count() {
    let lesson = PATHS[0].lessons()[0];
    let mut store = empty_store();
    store.set_name("Ada");
    let mistakes = Mistakes { wrong_answers: 1, ..Mistakes::default() };
    store_work(&mut store, lesson, Assignment::Free, mistakes);
    assert!(LessonReview::new(lesson, ALL, &store).unwrap().should_repeat());

    store.set_name("Ben");
    assert!(!LessonReview::new(lesson, ALL, &store).unwrap().should_repeat());
}

#[test]
fn a_lesson_leads_to_the_ending_once_no_step_is_left() {
    for path in &PATHS {
        let steps = path.steps();
        let record = finished(steps.clone());
        let without_first = finished(steps[1..].to_vec());
        for step in steps {
            assert_eq!(path.ends_after(step, &record), step.has_questions(), "{}", step.id());
            assert!(!path.ends_after(step, &without_first), "{}", step.id());
        }
    }

    let elsewhere = Item::Task(lesson::listed("slow-or-wrong").unwrap());
    assert!(!PATHS[0].ends_after(elsewhere, &finished(Record::items())));
}

#[test]
fn an_ending_suggests_the_following_unfinished_paths() {
    let suggested = |path: &Path, record: &Record| -> Vec<&str> {
        path.suggested_paths(record).iter().map(|it| it.id).collect()
    };
    let [hour, university, reliability, all] = &PATHS;

    assert_eq!(suggested(hour, &finished(hour.steps())), ["university", "reliability"]);
    assert_eq!(suggested(reliability, &finished(reliability.steps())), ["all", "first-hour"]);
    let both = finished([hour.steps(), university.steps()].concat());
    assert_eq!(suggested(hour, &both), ["reliability", "all"]);
    assert_eq!(suggested(all, &finished(all.steps())), [""; 0]);
}

#[test]
fn following_the_suggested_challenges_solves_each_challenge_of_the_path_once() {
    for path in &PATHS {
        let mut unsolved = path.items();
        unsolved.retain(|it| matches!(it, Item::Task(_)) && !it.has_questions());

        let mut record = finished(path.steps());
        while let Some(&challenge) = path.suggested_challenges(&record).first() {
            assert_eq!(challenge, unsolved.remove(0));
            record.places.append(&mut finished([challenge]).places);
        }
        assert_eq!(unsolved, [], "{}", path.id);
    }
}

#[test]
fn repeating_asks_the_missed_question_and_the_skipped_task_and_then_frees_the_lesson() {
    let id = "leader-in-the-minority";
    let text = lesson::text_of(id).unwrap();
    let key = submission::LessonKey::new(
        LessonRef::new(Some(id), text),
        lesson::read(text, ALL).unwrap(),
    );

    // The first and the third card have tasks. Only the second answer is right.
    let work = Work::from([(1, CardWork::Answered(0)), (3, CardWork::Answered(3))]);
    let cards = Mistakes::cards(&key, &work, false);
    assert_eq!(cards, [0, 1, 2]);
    assert_eq!(Mistakes::cards(&key, &work, true), [0, 1, 2, 6]);

    let screen = Screen::of(&work).repeating(cards);
    let (mut player, _) = LessonPlayer::resume(key.lesson, BTreeMap::new(), work, screen).unwrap();
    let session = player.go(Move::Next).unwrap().unwrap();
    assert_eq!(player.card_view(&session).question.unwrap().chosen, None);

    player.go(Move::Next).unwrap();
    assert!(player.go(Move::Next).unwrap().is_none());
    player.show_ending(true);
    player.show_ending(false);
    assert!(player.go(Move::Next).unwrap().is_some());
}

#[test]
fn continue_leads_to_begun_work_before_any_new_step() {
    let path = &PATHS[0];
    let steps = path.steps();
    let [raft_lesson, breaker_story, breaker_lesson] = steps[5..8] else { unreachable!() };
    let mut record = finished([breaker_story]);
    record.latest = Some(breaker_story.id());
    assert_eq!(path.resume(&record), Some(breaker_lesson));

    record.places.insert(raft_lesson.id(), Place::default());
    assert_eq!(path.resume(&record), Some(raft_lesson));

    let off_path = Item::Story("paxos");
    record.places.insert(off_path.id(), Place { is_done: false, step: 4 });
    record.latest = Some(off_path.id());
    assert_eq!(path.resume(&record).map(|it| record.address(it)).unwrap(), "#/lab/paxos?stop=4");
}
