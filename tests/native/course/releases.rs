//! A class keeps the rules of its release, and no submission can choose easier ones or take another's name.

use std::cell::RefCell;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    self, CardWork, LessonRef, Replay, Submission, Work, for_name, saved_work, submit_program,
    write,
};
use faultline_course::lesson::{Prompt, SavedState, read, text_of};
use faultline_course::store::{Assignment, Store, StoreKey};
use faultline_grading::Row;

use super::gradebook::quiz_submission;
use super::intake::{fixture_text, grade_files, grade_files_with};

fn quiz() -> String {
    fixture_text("cases/quiz.txt")
}

fn graded(texts: &[String]) -> Vec<Row> {
    let files: Vec<_> = texts.iter().map(|it| ("work.txt", it.as_bytes())).collect();
    grade_files_with(&[&quiz()], &files)
}

fn points(texts: &[String]) -> Vec<Option<u64>> {
    graded(texts).iter().map(|row| Some(row.points?.got)).collect()
}

/// Returns a right answer, relabelled as the work of 0.6.0, which had no seal.
fn unsealed(name: &str) -> String {
    let text = quiz_submission(&quiz(), name, 0).replace(env!("CARGO_PKG_VERSION"), "0.6.0");
    format!("{}]", text.rsplit_once(' ').unwrap().0)
}

#[test]
fn a_submission_that_is_older_than_its_class_gets_no_grade() {
    let current = |name| quiz_submission(&quiz(), name, 0);
    assert_eq!(points(&[unsealed("Al"), unsealed("Bo"), current("Cy")]), [Some(1); 3]);
    assert_eq!(points(&[unsealed("Al"), current("Al")]), [Some(1); 2]);

    let class = [unsealed("Al"), unsealed("Al"), current("Cy")];
    assert_eq!(points(&class), [None, None, Some(1)]);
    assert!(graded(&class)[0].note.contains("older than the class's"));
}

#[test]
fn another_digest_needs_a_class_whose_run_has_changed() {
    let work = |name: &str, digest: &str| {
        let text = fixture_text("downloads/polish-submission.txt").replace("Łukasz Wójcik", name);
        if digest.is_empty() { text } else { text.replace("8dc1f48cd3b0f974", digest) }
    };
    let [one, other, zeros] = ["0123456789abcdef", "fedcba9876543210", "0000000000000000"];

    assert_eq!(points(&[work("Al", one)]), [None]);
    assert_eq!(points(&[work("Al", one), work("Bo", "")]), [None, Some(5)]);
    assert_eq!(points(&[work("Al", one), work("Bo", other), work("Cy", "")]), [Some(5); 3]);
    assert_eq!(points(&[work("Al", zeros), work("Bo", zeros)]), [None; 2]);
}

#[test]
fn a_changed_name_is_an_edit_but_a_garbled_accent_is_not() {
    for (name, arrives_as, expected) in [
        ("Ann Able", "Ben Okafor", None),
        ("Ann Able", "Ann Able & Ben Okafor", None),
        ("李雷", "王五", None),
        ("Zoë Müller", "ZOE\u{308} MU\u{308}LLER", Some(1)),
        ("Łukasz Wójcik", "£ukasz W?jcik", Some(1)),
    ] {
        let text = quiz_submission(&quiz(), name, 0).replace(name, arrives_as);
        assert_eq!(points(&[text]), [expected], "{arrives_as}");
    }
}

#[test]
fn the_published_solution_earns_nothing_with_an_added_line() {
    let id = "one-recovery-per-crash";
    let text = text_of(id).unwrap();
    let lesson = read(text, ALL).unwrap();
    let Prompt::Try(task) = &lesson.cards[0].prompt else { panic!() };
    let solution = task.assignment.as_ref().unwrap().solution.as_ref().unwrap();
    let program = format!("{}\nx = 0\n", solution.text);

    let key = submission::LessonKey::new(LessonRef::new(Some(id), text), lesson);
    let (text, _) = submit_program("Ben", key, &program).unwrap();
    let row = grade_files(&[("work.txt", text.as_bytes())]).remove(0);
    assert_eq!((row.points.map(|it| it.got), row.shown_how), (Some(0), 1));
}

/// Answers the quiz with the seed of one name, corrects that name, and returns the submission.
fn submit_after_correction(typed: &str, corrected: &str) -> String {
    let (seed, lesson) = for_name(&read(&quiz(), ALL).unwrap(), typed).unwrap();
    let about = LessonRef { seed: Some(seed), ..LessonRef::new(None, &quiz()) };
    let work = Work::from([(0, CardWork::Answered(0))]);
    let place = StoreKey::answers("quiz", Assignment::Seeded);

    let mut store = Store::open(Box::new(Rc::new(RefCell::new(SavedState::default()))));
    let desk = store.set_name(typed);
    store.add(desk, &place, &saved_work(typed, &about, &lesson, &work));
    store.correct_name(corrected);

    let about = Submission::from_saved(&store.get(desk, &place).unwrap()).unwrap().about;
    let key = Rc::new(submission::LessonKey::new(about, lesson));
    let work = store.read_task(desk, place, &key).work;
    write(corrected, &key, &work, &Replay::new(key.clone(), work.clone()).finish().unwrap())
}

#[test]
fn a_corrected_name_keeps_its_seed_unless_a_classmate_has_it() {
    let ada = submit_after_correction("Ada Lovlace", "Ada Lovelace");
    assert_eq!(points(std::slice::from_ref(&ada)), [Some(1)]);
    assert!(graded(std::slice::from_ref(&ada))[0].note.contains("“Ada Lovlace”"));

    let [ben, copy] = ["Ben", "Cy"].map(|it| submit_after_correction("Ben", it));
    assert_eq!(points(&[ada, ben, copy]), [Some(1), Some(1), None]);
}
