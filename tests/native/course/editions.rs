//! Stored work follows its questions into an edited text of a teacher's lesson.

use std::cell::RefCell;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{self, CardWork, LessonRef, Replay, TaskWork, Work};
use faultline_course::lesson::{SavedState, Screen, read};
use faultline_course::store::{Assignment, Store, StoreKey, StoredTask};
use proptest::prelude::*;
use proptest::sample::subsequence;
use proptest::test_runner::{Config, RngSeed};

/// Returns a lesson with these questions. Each has the choices `yes` and `no`, and its number in its words.
fn quiz(questions: &[usize], is_reversed: bool) -> String {
    let choices = if is_reversed { "wrong no\nright yes" } else { "right yes\nwrong no" };
    let step = |it| format!("step S\nask Is {it} fine?\n{choices}\n+0ms answer It is.\n");
    format!("lesson Quiz\nlab bully seed=1\n{}", questions.iter().map(step).collect::<String>())
}

fn id_of(text: &str) -> String {
    let about = LessonRef::new(None, text);
    format!("{}-{}", about.id, about.sum)
}

fn open(store: &mut Store, text: &str) -> (StoredTask, Rc<submission::LessonKey>) {
    let key =
        Rc::new(submission::LessonKey::new(LessonRef::new(None, text), read(text, ALL).unwrap()));
    (store.read_task(store.desk(), StoreKey::answers(&id_of(text), Assignment::Free), &key), key)
}

fn store_with(text: &str, work: &Work, is_frame: bool) -> Store {
    let storage = Box::new(Rc::new(RefCell::new(SavedState::default())));
    let mut store = if is_frame { Store::for_one_learner(storage) } else { Store::open(storage) };
    let (mut stored, key) = open(&mut store, text);
    store.write_task(&mut stored.entry, "", &key, work, &Screen::of(work));
    store
}

proptest! {
    #![proptest_config(Config { cases: 60, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn exactly_the_questions_that_remain_keep_their_answers(
        edited in subsequence(vec![0, 1, 2, 3, 4], 1..=5).prop_shuffle(),
        choices in prop::array::uniform3(0..2_usize),
        is_reversed in any::<bool>(),
        is_frame in any::<bool>(),
    ) {
        let work = choices.into_iter().map(CardWork::Answered).enumerate().collect();
        let mut store = store_with(&quiz(&[0, 1, 2], false), &work, is_frame);

        let (stored, key) = open(&mut store, &quiz(&edited, is_reversed));
        let answers = Replay::new(key, stored.work).answers();
        let found: Vec<_> = answers.iter().map(|it| format!("{} {}", it.question, it.choice)).collect();
        let kept = edited.iter().filter(|it| **it < 3);
        let expected: Vec<_> = kept.map(|it| format!("Is {it} fine? {}", ["yes", "no"][choices[*it]])).collect();
        prop_assert_eq!(found, expected);
    }
}

#[test]
fn a_program_follows_its_task_and_deleted_work_does_not_return() {
    let task = "step T\ntry Write it.\nallow program\ngoal agreed from 1s to 2s: All agree.\n";
    let before = format!("lesson Code\nlab workbench seed=1\n{task}");
    let after = format!("lesson Code\nlab workbench seed=1\nstep New\nsay Hello.\n{task}");
    let tried = CardWork::Tried(TaskWork { program: Some("pass\n".into()), ..TaskWork::default() });

    let mut store = store_with(&before, &Work::from([(0, tried.clone())]), false);
    store.add(store.desk(), &StoreKey::program(&id_of(&before), None, 0), "pass\n");
    assert_eq!(open(&mut store, &after).0.work, Work::from([(1, tried)]));
    assert_eq!(
        store.get(store.desk(), &StoreKey::program(&id_of(&after), None, 1)).unwrap(),
        "pass\n"
    );

    store.start_over(store.desk(), &[StoreKey::answers(&id_of(&after), Assignment::Free)]);
    assert_eq!(open(&mut store, &after).0.work, Work::new());
}
