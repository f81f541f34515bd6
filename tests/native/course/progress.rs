//! Tests of saving, reading and merging a learner's course progress.

use std::collections::BTreeMap;

use faultline::labs::LISTING;
use faultline_course::course::*;
use faultline_course::lesson::Listed;

fn task_progress(is_done: bool, step: usize) -> Place {
    Place { is_done, step }
}

fn sample_progress() -> Progress {
    Progress(BTreeMap::from_iter([
        ("leader-in-the-minority", task_progress(true, 0)),
        ("slow-or-wrong", task_progress(false, 2)),
        ("night-watch", task_progress(true, 1)),
    ]))
}

#[test]
fn saved_progress_survives_email_quoting() {
    let text = sample_progress().to_string();
    assert!(text.contains("slow-or-wrong: step 3  # Slow or wrong\n"), "{text}");
    assert_eq!(Progress::read(&text), Ok(sample_progress()));
    let quoted = format!("Hello,\r\n> {}\r\nBye", text.replace('\n', "\r\n> "));
    assert_eq!(Progress::read(&quoted), Ok(sample_progress()));
}

#[test]
fn merging_progress_loses_nothing() {
    let mut here = Progress(BTreeMap::from_iter([
        ("leader-in-the-minority", task_progress(false, 4)),
        ("slow-or-wrong", task_progress(true, 0)),
    ]));
    here.add(&sample_progress());
    assert_eq!(here.0[&"leader-in-the-minority"], task_progress(true, 4));
    assert_eq!(here.0[&"slow-or-wrong"], task_progress(true, 2));
    assert!(here.is_done("night-watch") && !here.is_done("no-answer"));
}

#[test]
fn next_task_suggestion_ranks_started_tasks_first_and_challenges_last() {
    let next = |progress: &Progress| progress.next().map(|task| task.id);
    assert_eq!(next(&Progress::default()), tasks().next().map(|task| task.id));
    assert_eq!(next(&sample_progress()), Some("slow-or-wrong"));
    let done = |tasks: &mut dyn Iterator<Item = &'static Listed>| {
        Progress(tasks.map(|task| (task.id, task_progress(true, 0))).collect())
    };
    let lessons = done(&mut LISTING.iter().flat_map(|lab| lessons_of(lab.id)));
    assert_eq!(next(&lessons), Some("night-watch"));
    assert_eq!(next(&done(&mut tasks())), None);
}

#[test]
fn invalid_progress_text_is_rejected_with_an_example() {
    let nothing = Progress::read("lab raft\n1s crash n1").unwrap_err();
    assert!(nothing.contains("leader-in-the-minority: done"), "{nothing}");
    let half = Progress::read("\nslow-or-wrong: yes").unwrap_err();
    assert_eq!(half, "line 2: expected `slow-or-wrong: done` or `slow-or-wrong: step 2`");
}
