//! The evidence that proves a lesson's answer by the picture beside it.

use std::path::Path;

use faultline::labs::breaker;
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::without_solutions;
use faultline_testkit::cases::Vocabulary;
use faultline_testkit::evidence::lesson_problems;

const LESSON: &str = "lesson Open\nlab breaker seed=1\nstep Crash\nask What does the breaker do?\n\
    if open: It opens\nif not open: Nothing\n1s crash s1\n4s answer It opens.\n";

#[test]
fn missing_and_false_evidence_is_reported() {
    let vocabulary =
        Vocabulary::of(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/labs/breaker"));
    let problems = |evidence: &str| {
        lesson_problems(&format!("{LESSON}{evidence}"), &[&breaker::LAB], &vocabulary)
    };

    assert_eq!(problems("shows open lever"), [""; 0]);
    assert_eq!(problems(""), ["line 4: The answer has no evidence. Add a `shows` line below it."]);
    assert_eq!(problems("never closed lever").len(), 1);
    assert_eq!(problems("shows closed lever").len(), 3);
}

#[test]
fn evidence_is_part_of_neither_the_version_nor_the_homework() {
    let with_evidence = format!("{LESSON}shows open lever\nnever closed lever\n");

    assert_eq!(LessonRef::new(None, &with_evidence).sum, LessonRef::new(None, LESSON).sum);
    assert_eq!(without_solutions(&with_evidence), without_solutions(LESSON));
}
