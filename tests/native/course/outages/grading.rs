//! An outage exercise is submitted and graded like any challenge.

use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Replay, TaskWork, Work, write,
};
use faultline_course::lesson::{read, without_solutions};
use faultline_grading::{Grading, Row};

use super::{FIXING_ACTION, example_text, parse_outage, play_shift};

/// Returns the submission of a learner who opens `text`, follows a plan and names a cause.
fn write_submission(text: &str, plan: &str, cause: usize, was_shown: bool) -> String {
    let key = Rc::new(LessonKey::new(LessonRef::new(None, text), read(text, ALL).unwrap()));
    let tried = TaskWork::from_shift(&play_shift(&parse_outage(text), plan), was_shown);
    let work = Work::from([(0, CardWork::Tried(tried)), (1, CardWork::Answered(cause))]);
    let score = Replay::new(key.clone(), work.clone()).finish().unwrap();
    write("Ada", &key, &work, &score)
}

fn grade_submission(submission: &str) -> Row {
    let mut grading = Grading::default();
    grading.add_lesson(example_text());
    grading.add("ada.txt", submission);
    while grading.advance(ALL) {}
    grading.rows().remove(0)
}

fn points_and_digest_match(row: &Row) -> (Option<(u64, u64)>, bool) {
    (row.points.map(|points| (points.got, points.of)), row.is_as_claimed)
}

#[test]
fn recovery_earns_two_points_and_correct_diagnosis_earns_one_point() {
    let points = |plan, cause, was_shown| {
        points_and_digest_match(&grade_submission(&write_submission(
            example_text(),
            plan,
            cause,
            was_shown,
        )))
    };

    assert_eq!(points(FIXING_ACTION, 0, false), (Some((3, 3)), true));
    assert_eq!(points(FIXING_ACTION, 1, false), (Some((2, 3)), true));
    assert_eq!(points("Restart the database", 0, false), (Some((1, 3)), true));
    assert_eq!(points(FIXING_ACTION, 0, true), (Some((1, 3)), true));
}

#[test]
fn score_is_computed_by_replaying_the_submission() {
    let honest = write_submission(example_text(), FIXING_ACTION, 0, false);
    assert!(honest.contains(&format!("s] {FIXING_ACTION}\n")), "{honest}");
    let changed = grade_submission(&honest.replace("[action 3 ", "[action 1 "));
    assert_eq!(points_and_digest_match(&changed), (None, false));
    assert!(changed.note.contains("its replay earns 1 of 3"), "{}", changed.note);
}

#[test]
fn homework_omits_solutions_and_is_graded_against_the_original_outage() {
    let homework = without_solutions(example_text());
    assert_eq!(parse_outage(&homework).solutions, []);
    assert_eq!(
        points_and_digest_match(&grade_submission(&write_submission(
            &homework,
            FIXING_ACTION,
            0,
            false
        ))),
        (Some((3, 3)), true)
    );
}
