//! A teacher corrects a lesson after the deadline, and students submit more than once.

use faultline_course::lesson::submission::{LessonRef, with_time};
use faultline_course::lesson::{is_lesson, text_of};
use faultline_grading::{
    AttemptPolicy, ClassList, ClassListError, GradebookOptions, Grading, gradebook,
};

const LESSON: &str = include_str!("../../authoring/grading/lesson.txt");
/// These earn 1 and 8 points. They answer the first question with "About 1 in 6" and "About 1 in 8".
const ATTEMPTS: [&str; 2] = [
    include_str!("../../authoring/grading/last/hw.txt"),
    include_str!("../../authoring/grading/last/hw (1).txt"),
];

/// Adds one file after the other, as on the page.
fn graded(files: &[&str]) -> Grading {
    let mut grading = Grading::default();
    for text in files {
        if is_lesson(text) {
            grading.add_lesson(text)
        } else {
            grading.add("file.txt", text)
        }
        while grading.advance(faultline::labs::ALL) {}
    }
    grading
}

#[test]
fn a_smaller_window_no_longer_solves_four_of_five_but_keeps_its_earlier_mark() {
    let earlier = include_str!("../../authoring/grading/size-one.txt");
    let lesson = LessonRef::new(Some("four-of-five"), text_of("four-of-five").unwrap());
    let today = earlier.replace("c4cf79ba", &lesson.sum);

    let points = |submission: &str| graded(&[submission]).rows()[0].points.map_or(0, |it| it.got);
    assert_eq!((points(earlier), points(&today)), (6, 0));
}

#[test]
fn a_corrected_lesson_marks_what_the_students_chose() {
    let choices = "right About 1 in 8\nwrong About 1 in 6";
    let swapped = "wrong About 1 in 8\nright About 1 in 6\n#";
    let marks = |lessons: &[&str]| {
        let rows = graded(&[&ATTEMPTS, lessons].concat()).rows();
        assert!(rows.iter().all(|row| !row.note.is_empty()));
        (
            rows.iter().map(|row| Some(row.points?.got)).collect::<Option<Vec<u64>>>(),
            rows[1].is_as_claimed,
        )
    };

    let edit = |old, new| LESSON.replace(old, new).replace("#\nbut", "#");
    for (old, new, points, is_verified) in [
        (choices, swapped, Some(vec![2, 7]), true),
        ("minutes 10", "minutes 15", Some(vec![1, 8]), true),
        ("nearly double", "nearly doubled", Some(vec![1, 8]), true),
        (choices, "wrong About 1 in 6\nright About 1 in 8\n#", Some(vec![1, 8]), true),
        ("They nearly double", "There are more", None, false),
    ] {
        assert_eq!(marks(&[&edit(old, new)]), (points, is_verified), "{new}");
    }

    for (old, new, expected) in [
        ("How many", "How often do", (Some(vec![2, 7]), true)),
        ("attempts 6", "attempts 5", (None, false)),
    ] {
        let latest = edit(choices, swapped).replace(old, new);
        assert_eq!(marks(&[LESSON, &latest]), expected, "{new}");
    }
}

#[test]
fn the_last_attempt_is_the_last_in_time_in_any_order_of_files() {
    let [early, late] =
        [0, 1].map(|index| with_time(ATTEMPTS[index], 1_800_000_000 + index as i64));
    for files in [[LESSON, "junk", &early, &late], [&late, "junk", &early, LESSON]] {
        let grading = graded(&files);
        let options = GradebookOptions {
            attempts: AttemptPolicy::Last,
            times: grading.times(),
            ..Default::default()
        };
        let book = gradebook(&grading.rows(), None, &options).unwrap();
        assert_eq!(book.csv.lines().last(), Some("Ada Lovelace,,2,8,"));
    }
}

#[test]
fn a_class_list_that_would_need_much_memory_is_refused() {
    let wide = format!("name{}{}", ",x".repeat(5_000), "\na,b".repeat(5_000));
    for list in ["a".repeat(5 << 20), "a\n".repeat(200_000), wide] {
        assert_eq!(ClassList::read(list.as_bytes()).err(), Some(ClassListError::TooLarge));
    }
}
