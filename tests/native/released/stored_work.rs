//! The work that 5b1c6d75 kept in a browser, and the text with which it moved that work to another one.
//!
//! `storage.json` is a browser's local storage, with the desks of Zoë and Ben. `progress.txt` is Zoë's text from *Move
//! my progress*. `shop.txt` is that release's default design, which Zoë has edited.
//!
//! The `storage.json` of 5994bf03 has a success in *Four of five* that the challenge no longer allows.

use std::cell::RefCell;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline::sim::Span;
use faultline_course::course::{Item, Record};
use faultline_course::lesson::submission::{
    self, CardWork, Change, LessonRef, Replay, find_in_plain, saved_work, write,
};
use faultline_course::lesson::{self, LessonPlayer, Move, Prompt, SavedState};
use faultline_course::store::{Assignment, Key, Store, Transfer};

const STORAGE: &str = include_str!("../../released/5b1c6d75/storage.json");
const PROGRESS: &str = include_str!("../../released/5b1c6d75/progress.txt");
const DEFAULT_DESIGN: &str = include_str!("../../released/5b1c6d75/shop.txt");

const LESSON: &str = "the-highest-node-leads";

fn released_storage() -> SavedState {
    SavedState(serde_json::from_str(STORAGE).unwrap())
}

fn open(storage: SavedState) -> Store {
    Store::open(Box::new(Rc::new(RefCell::new(storage))))
}

/// Returns the number of questions and tasks that the current learner has done in the released [`LESSON`].
fn done_card_count(store: &Store, assignment: Assignment) -> usize {
    let Some(saved) = store.get(store.desk(), &Key::answers(LESSON, assignment)) else { return 0 };
    let submission = find_in_plain(&saved).pop().unwrap().unwrap();
    let current = LessonRef::new(Some(LESSON), lesson::text_of(LESSON).unwrap());
    assert!(submission.about.is_compatible_with(&current));

    let text = submission.about.earlier_text().unwrap();
    submission.work(&lesson::read(text, ALL).unwrap()).unwrap().len()
}

fn assert_is_at_desk_of_zoe(store: &Store) {
    assert_eq!(store.name().as_deref(), Some("Zoë Müller"));
    assert_eq!(done_card_count(store, Assignment::Free), 4);
    assert_eq!(done_card_count(store, Assignment::Homework), 1);

    let draft = Key::draft("system", DEFAULT_DESIGN);
    let design = |change: &str| DEFAULT_DESIGN.replace("replicas=3", change);
    assert_eq!(store.versions(store.desk(), &draft), [design("replicas=4"), design("replicas=5")]);

    let edited = design("replicas=6");
    let last_run = design("replicas=2");
    for (key, value) in [
        (Key::path(), "first-hour"),
        (Key::latest(), LESSON),
        (Key::done("story-bully"), "done"),
        (Key::mastered(LESSON), "done"),
        (Key::practice("bully", "adopts-lower"), "false"),
        (Key::position(LESSON, Assignment::Free), "done"),
        (Key::position(LESSON, Assignment::Homework), "1"),
        (Key::program("retry-without-harm", Some("Zoë Müller"), 0), "attempts = 3\n"),
        (draft, edited.as_str()),
        (Key::last_text("system", DEFAULT_DESIGN), last_run.as_str()),
        (Key::last_setup("system"), "seed=1 variant=corrected"),
    ] {
        assert_eq!(store.get(store.desk(), &key).as_deref(), Some(value), "{key:?}");
    }
}

#[test]
fn released_desks_keep_the_work_of_each_name() {
    let mut store = open(released_storage());
    assert_eq!(store.name().as_deref(), Some("Ben Okafor"));
    assert_eq!(done_card_count(&store, Assignment::Free), 2);
    assert_eq!(done_card_count(&store, Assignment::Homework), 0);

    let is_done = |item| store.get(store.desk(), &Key::done(item)).is_some();
    assert_eq!(["story-request", "story-bully"].map(is_done), [true, false]);

    store.set_name("Zoë Müller");
    assert_is_at_desk_of_zoe(&store);
}

#[test]
fn released_progress_text_moves_a_whole_desk() {
    let mut store = open(SavedState::default());
    assert!(store.import(&Transfer::read(PROGRESS).unwrap().unwrap()));
    assert_is_at_desk_of_zoe(&store);
}

#[test]
fn released_progress_text_keeps_its_marks_and_finished_stories() {
    let record = Record::read(PROGRESS).unwrap();
    let marks: Vec<_> = PROGRESS.lines().filter_map(|line| line.split_once("  #")).collect();
    assert_eq!(record.places.len(), marks.len());
    for (mark, _) in marks {
        let (id, saved) = mark.split_once(": ").unwrap();
        let mastered = if record.mastered.contains(id) { ", mastered" } else { "" };
        assert_eq!(format!("{}{mastered}", record.places[id]), saved, "{id}");
    }

    for lab in ["progression", "bully", "raft", "breaker", "retry", "shed", "detectors"] {
        assert!(record.is_finished(Item::Story(lab)), "{lab}");
    }
}

/// Opens a task as the page does, and finishes it with the first choices and the solutions. Returns why its stored
/// work had changed, and the submission after a reload.
fn finish(store: &mut Store, id: &str, assignment: Assignment) -> (Option<Change>, String) {
    let text = lesson::text_of(id).unwrap();
    let lesson = lesson::read(text, ALL).unwrap();
    let task = Rc::new(submission::Key::new(LessonRef::new(Some(id), text), lesson.clone()));
    let (mut entry, restored) = store.read_work(store.desk(), Key::answers(id, assignment), &task);

    let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
    player.restore(restored.work);
    for card in &lesson.cards {
        match &card.then {
            Prompt::Read => {}
            Prompt::Ask(_) => {
                player.choose(0, &mut session);
                session.play_for(Span::from_secs(40), u64::MAX);
                player.follow(&session);
            }
            Prompt::Try(_) => {
                session = player.go(Move::ShowHow).unwrap().unwrap();
                // The learner makes the same moves without help.
                player.record().begin(false);
                session.play_for(Span::from_secs(40), u64::MAX);
                player.follow(&session);
                while player.examine() {}
            }
        }
        if let Some(next) = player.go(Move::Next).unwrap() {
            session = next;
        }
    }
    let name = store.name().unwrap();
    assert!(
        store.write(&mut entry, &saved_work(&name, &task.about, &lesson, &player.record().work))
    );

    let (_, reloaded) = store.read_work(store.desk(), Key::answers(id, assignment), &task);
    assert_eq!(reloaded.change, None);
    let score = Replay::new(task.clone(), reloaded.work.clone()).finish().unwrap();
    assert_eq!((score.goals.got, score.seeds.got), (score.goals.of, score.seeds.of), "{id}");
    (restored.change, write(&name, &task, &reloaded.work, &score))
}

#[test]
fn a_released_success_that_no_longer_replays_does_not_block_its_homework() {
    let storage = include_str!("../../released/5994bf03/storage.json");
    let mut store = open(SavedState(serde_json::from_str(storage).unwrap()));
    let (change, text) = finish(&mut store, "four-of-five", Assignment::Homework);

    assert_eq!(change, Some(Change::Task));
    assert!(text.contains("[name: O'Brien, Jr.]") && text.contains("[task 1, reached]"), "{text}");
    let kept = store.versions(store.desk(), &Key::answers("four-of-five", Assignment::Homework));
    assert!(kept[0].contains("set size 1"));
}

#[test]
fn released_desks_can_finish_and_submit_their_tasks() {
    let mut store = open(released_storage());
    for name in ["Zoë Müller", "Ben Okafor"] {
        store.set_name(name);
        for (id, assignment) in [
            (LESSON, Assignment::Free),
            (LESSON, Assignment::Homework),
            ("hang-up-early", Assignment::Free),
            ("four-of-five", Assignment::Free),
            ("retry-without-harm", Assignment::Homework),
        ] {
            // The lesson has other questions now, so its stored answers do not carry over.
            let is_outdated = id == LESSON && done_card_count(&store, assignment) > 0;
            let change = is_outdated.then_some(Change::Task);
            assert_eq!(finish(&mut store, id, assignment).0, change, "{name}: {id}");
        }
    }
}

/// Answers are stored by number, and a revised lesson may ask something else under the same number.
#[test]
fn a_stored_answer_counts_only_for_the_question_that_it_answered() {
    let id = "leader-in-the-minority";
    let text = lesson::text_of(id).unwrap();
    let about = LessonRef::new(Some(id), text);
    let task = Rc::new(submission::Key::new(about, lesson::read(text, ALL).unwrap()));
    let key = Key::answers(id, Assignment::Free);

    for released in lesson::earlier_texts(id) {
        let lesson = lesson::read(released, ALL).unwrap();
        let questions = (0..).zip(&lesson.cards).filter(|it| matches!(it.1.then, Prompt::Ask(_)));
        let work = questions.map(|(index, _)| (index, CardWork::Answered(2))).collect();
        let saved = saved_work("", &LessonRef::new(Some(id), released), &lesson, &work);

        let mut store = open(SavedState::default());
        let mut entry = store.read(store.desk(), key.clone());
        assert!(store.write(&mut entry, &saved));

        // Of the four questions, only the one in "Two sides" is still asked.
        let (_, restored) = store.read_work(store.desk(), key.clone(), &task);
        assert_eq!(Vec::from_iter(restored.work), [(1, CardWork::Answered(2))]);
        assert_eq!(restored.change, Some(Change::Task));
    }
}
