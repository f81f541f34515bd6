//! The work that 5b1c6d75 kept in a browser, and the text with which it moved that work to another one.
//!
//! `storage.json` is a browser's local storage, with the desks of Zoë and Ben. `progress.txt` is Zoë's text from *Move
//! my progress*. `shop.txt` is that release's default design, which Zoë has edited.
//!
//! The `storage.json` of 5994bf03 has a success in *Four of five* that the challenge no longer allows.
//!
//! In the files of f50af13d7, Zoë has begun a task of each kind. Its `suspend_data.tsv` has the state that a course
//! package gave to a SCORM platform, for a lesson and for a program. The files of df819db2c are of the same kinds.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::course::{Item, Record};
use faultline_course::lesson::submission::{
    self, CardWork, Invalidation, LessonRef, Replay, find_in_plain, saved_work, write,
};
use faultline_course::lesson::{self, LessonPlayer, Move, Prompt, SavedState, Screen, ShiftRecord};
use faultline_course::store::{Assignment, Store, StoreKey, StoredTask, Transfer};
use faultline_sim::Span;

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
    let Some(saved) = store.get(store.desk(), &StoreKey::answers(LESSON, assignment)) else {
        return 0;
    };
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

    let draft = StoreKey::draft("system", DEFAULT_DESIGN);
    let design = |change: &str| DEFAULT_DESIGN.replace("replicas=3", change);
    assert_eq!(store.versions(store.desk(), &draft), [design("replicas=4"), design("replicas=5")]);

    let edited = design("replicas=6");
    let last_run = design("replicas=2");
    for (key, value) in [
        (StoreKey::path(), "first-hour"),
        (StoreKey::latest(), LESSON),
        (StoreKey::done("story-bully"), "done"),
        (StoreKey::mastered(LESSON), "done"),
        (StoreKey::practice("bully", "adopts-lower"), "false"),
        (StoreKey::position(LESSON, Assignment::Free), "done"),
        (StoreKey::position(LESSON, Assignment::Homework), "1"),
        (StoreKey::program("retry-without-harm", Some("Zoë Müller"), 0), "attempts = 3\n"),
        (draft, edited.as_str()),
        (StoreKey::last_text("system", DEFAULT_DESIGN), last_run.as_str()),
        (StoreKey::last_setup("system"), "seed=1 variant=corrected"),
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

    let is_done = |item| store.get(store.desk(), &StoreKey::done(item)).is_some();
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
fn finish(store: &mut Store, id: &str, assignment: Assignment) -> (Option<Invalidation>, String) {
    let text = lesson::text_of(id).unwrap();
    let lesson = lesson::read(text, ALL).unwrap();
    let task = Rc::new(submission::LessonKey::new(LessonRef::new(Some(id), text), lesson.clone()));
    let (mut entry, restored) =
        store.read_work(store.desk(), StoreKey::answers(id, assignment), &task);

    let (mut player, mut session) =
        LessonPlayer::resume(lesson.clone(), BTreeMap::new(), restored.work, Screen::default())
            .unwrap();
    for card in &lesson.cards {
        match &card.prompt {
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

    let (_, reloaded) = store.read_work(store.desk(), StoreKey::answers(id, assignment), &task);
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

    assert_eq!(change, Some(Invalidation::Task));
    assert!(text.contains("[name: O'Brien, Jr.]") && text.contains("[task 1, reached]"), "{text}");
    let kept =
        store.versions(store.desk(), &StoreKey::answers("four-of-five", Assignment::Homework));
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
            let change = is_outdated.then_some(Invalidation::Task);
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
    let task = Rc::new(submission::LessonKey::new(about, lesson::read(text, ALL).unwrap()));
    let key = StoreKey::answers(id, Assignment::Free);

    for released in lesson::earlier_texts(id) {
        let lesson = lesson::read(released, ALL).unwrap();
        let questions = (0..).zip(&lesson.cards).filter(|it| matches!(it.1.prompt, Prompt::Ask(_)));
        let work = questions.map(|(index, _)| (index, CardWork::Answered(2))).collect();
        let saved = saved_work("", &LessonRef::new(Some(id), released), &lesson, &work);

        let mut store = open(SavedState::default());
        let mut entry = store.read(store.desk(), key.clone());
        assert!(store.write(&mut entry, &saved));

        let (_, restored) = store.read_work(store.desk(), key.clone(), &task);
        if ["released 0.6.0", "released 0.7.0"].iter().any(|it| released.contains(it)) {
            assert_eq!((restored.work, restored.change), (work, None), "no question differs");
            continue;
        }

        // Of the four questions, only the one in "Two sides" is still asked.
        assert_eq!(Vec::from_iter(restored.work), [(1, CardWork::Answered(2))]);
        assert_eq!(restored.change, Some(Invalidation::Task));
    }
}

// ---- f50af13d7 ----

const RAFT_LESSON: &str = "leader-in-the-minority";
const PROGRAM: &str = "one-recovery-per-crash";
const ROUND: &str = "practice raft longer-log-wins two-votes number=1";

/// Opens a built-in task or a round as the page does. All of its stored work must count.
fn open_task(store: &mut Store, id: &str, assignment: Assignment) -> StoredTask {
    let text = lesson::text_of(id).unwrap_or(id);
    let about = LessonRef::new(lesson::listed(id).map(|it| it.id), text);
    let id = if id == ROUND { format!("{}-{}", about.id, about.sum) } else { id.into() };
    let task = Rc::new(submission::LessonKey::new(about, lesson::read(text, ALL).unwrap()));

    let stored = store.read_task(store.desk(), StoreKey::answers(&id, assignment), &task);
    assert_eq!(stored.change, None, "{id}");
    stored
}

fn describe(StoredTask { work, .. }: &StoredTask) -> Vec<String> {
    let describe = |(card, done): (&usize, &CardWork)| match done {
        CardWork::Answered(choice) => format!("{card}: choice {choice}"),
        CardWork::Tried(it) => format!(
            "{card}: {} moves{}{}",
            it.acts.len() + it.orders.len(),
            if it.program.is_some() { ", program" } else { "" },
            if it.was_reached { ", reached" } else { "" }
        ),
    };
    work.iter().map(describe).collect()
}

#[test]
fn each_kind_of_released_task_opens_whole_from_the_storage_and_from_an_import() {
    let storage = include_str!("../../released/f50af13d7/storage.json");
    let mut stored = open(SavedState(serde_json::from_str(storage).unwrap()));
    assert_eq!(stored.name().as_deref(), Some("Ben Okafor"));
    assert_eq!(describe(&open_task(&mut stored, RAFT_LESSON, Assignment::Free)), ["1: choice 2"]);
    stored.set_name("Zoë Müller");

    let progress = include_str!("../../released/f50af13d7/progress.txt");
    let mut imported = open(SavedState::default());
    assert!(imported.import(&Transfer::read(progress).unwrap().unwrap()));

    for mut store in [stored, imported] {
        for (id, assignment, expected) in [
            (RAFT_LESSON, Assignment::Free, &["0: 4 moves, reached", "1: choice 0"][..]),
            ("nobody-leads", Assignment::Free, &["0: 1 moves"]),
            ("what-goes-first", Assignment::Homework, &["0: 1 moves, reached"]),
            ("outage-1", Assignment::Free, &["0: 1 moves"]),
            (ROUND, Assignment::Free, &["0: choice 0", "1: choice 1"]),
            (PROGRAM, Assignment::Free, &["0: 0 moves, program"]),
            ("calm-the-storm", Assignment::Free, &["0: 0 moves, program"]),
        ] {
            assert_eq!(describe(&open_task(&mut store, id, assignment)), expected, "{id}");
        }

        let mut open = |id| open_task(&mut store, id, Assignment::Free);
        assert_eq!([RAFT_LESSON, ROUND].map(|id| open(id).screen.card), [2, 2]);
        let challenge = open("nobody-leads");
        assert_eq!(challenge.screen.shown, challenge.work);
        let shift = open("outage-1");
        let (orders, until) = ShiftRecord::resume(shift.work, shift.screen).current_shift();
        assert_eq!((orders[0].at, until), (20, 24));

        let get = |key| store.get(store.desk(), &key).unwrap();
        let program = get(StoreKey::program(PROGRAM, None, 0));
        assert!(program.starts_with("# Zoë ran this\nclass"));
        assert_eq!(
            get(StoreKey::draft("workbench", &program)),
            format!("# not run yet\n{program}")
        );
        assert!(get(StoreKey::program("calm-the-storm", None, 0)).contains("queue=100"));
    }
}

/// Returns the store of a task in a package, from a table of `suspend_data`.
fn open_package(table: &str, id: &str) -> Store {
    let state = table.lines().find_map(|row| row.strip_prefix(id)?.strip_prefix('\t')).unwrap();
    Store::for_one_learner(Box::new(Rc::new(RefCell::new(SavedState::decode(state).unwrap()))))
}

#[test]
fn the_state_of_a_released_package_opens_whole() {
    let open_state =
        |id| open_package(include_str!("../../released/f50af13d7/suspend_data.tsv"), id);

    let lesson = open_task(&mut open_state(RAFT_LESSON), RAFT_LESSON, Assignment::Free);
    assert_eq!((lesson.screen.card, &lesson.screen.shown), (1, &lesson.work));
    assert_eq!(describe(&lesson), ["0: 4 moves, reached", "1: choice 0"]);

    let mut store = open_state(PROGRAM);
    assert_eq!(
        describe(&open_task(&mut store, PROGRAM, Assignment::Free)),
        ["0: 0 moves, program"]
    );
    let program = store.get(store.desk(), &StoreKey::program(PROGRAM, None, 0)).unwrap();
    assert!(program.starts_with("# from the package\n"));
}

#[test]
fn a_released_finished_lesson_opens_at_its_summary() {
    let mut store = open(SavedState::default());
    store.note(store.desk(), &StoreKey::position(RAFT_LESSON, Assignment::Free), "done");

    let screen = open_task(&mut store, RAFT_LESSON, Assignment::Free).screen;
    assert_eq!((screen.card, screen.shows_ending), (6, true));
}

// ---- df819db2c ----

#[test]
fn work_from_before_a_corrected_goal_opens_whole() {
    let storage = include_str!("../../released/df819db2c/storage.json");
    let stored = open(SavedState(serde_json::from_str(storage).unwrap()));

    let progress = include_str!("../../released/df819db2c/progress.txt");
    let mut imported = open(SavedState::default());
    assert!(imported.import(&Transfer::read(progress).unwrap().unwrap()));

    for mut store in [stored, imported] {
        assert_eq!(store.name().as_deref(), Some("Zoë Müller"));
        for (id, expected) in [
            (RAFT_LESSON, "1: choice 0"),
            ("ask-somebody-else", "0: 1 moves, reached"),
            (PROGRAM, "0: 0 moves, program"),
        ] {
            assert_eq!(describe(&open_task(&mut store, id, Assignment::Free)), [expected], "{id}");
        }

        let get = |key| store.get(store.desk(), &key).unwrap();
        let program = get(StoreKey::program(PROGRAM, None, 0));
        assert_eq!(
            get(StoreKey::draft("workbench", &program)),
            format!("# not run yet\n{program}")
        );
        let homework = get(StoreKey::answers("quick-back", Assignment::Seeded));
        assert!(homework.contains("[seed: 679432]") && homework.contains("[task 1, reached]"));
    }
}

#[test]
fn a_package_from_before_a_corrected_goal_opens_whole() {
    let table = include_str!("../../released/df819db2c/suspend_data.tsv");
    for (id, expected) in [(RAFT_LESSON, "1: choice 0"), (PROGRAM, "0: 0 moves, program")] {
        let task = open_task(&mut open_package(table, id), id, Assignment::Free);
        assert_eq!(describe(&task), [expected], "{id}");
    }
}
