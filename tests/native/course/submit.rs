//! Every combination of assignment options starts, and its submission is graded.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Replay, TaskWork, Work, for_name, write,
};
use faultline_course::lesson::{LessonPlayer, Prompt, read, text_of, without_solutions};
use faultline_course::outage::{OnCallShift, Plan};
use faultline_sim::Span;

use crate::course::intake::{fixture_text, grade_by};

const OWN_ASSIGNMENT: &str = "challenge Elect again\nlab workbench seed=1 variant=as-printed nodes=3\n\
    try Replace a crashed leader.\nallow program\n2s crash n3\ngoal agreed from 9s to 10s: All agree.\nsolution variant corrected\n";

const OWN_LESSON: &str = "lesson Quiz\nlab raft seed=1 load=0\nstep A\nwhen agreed: ask Does somebody lead?\nif agreed: Yes\n\
    if not agreed: No\n+1s answer So.\nstep B\ntry Crash the leader.\nallow crash\ngoal not agreed: Nobody leads.\nsolution crash leader\n";

/// Starts a task as the page does, and returns a submission of the learner's first steps.
fn start_and_submit(
    id: Option<&str>,
    text: &str,
    is_homework: bool,
    has_name_seed: bool,
) -> String {
    let given = if is_homework && id.is_none() { without_solutions(text) } else { text.into() };
    let mut about = LessonRef::new(id, &given);
    let mut lesson = read(&given, ALL).unwrap();
    if has_name_seed || lesson.seed_from_name {
        let (seed, seeded) = for_name(&lesson, "Ada & Ben").unwrap();
        about.seed = Some(seed);
        lesson = seeded;
    }

    let lesson = if is_homework { lesson.without_solutions() } else { lesson };
    let work = match (&lesson.outage, &lesson.cards[0].prompt) {
        (Some(outage), _) => {
            let shift = OnCallShift::play(Rc::new((**outage).clone()), &Plan::from_actions([0]));
            CardWork::Tried(TaskWork::from_shift(&shift.unwrap(), false))
        }
        (None, prompt) => {
            let (_, session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
            match prompt {
                Prompt::Try(_) => CardWork::Tried(TaskWork {
                    until: session.clock() + Span::from_secs(1),
                    ..TaskWork::default()
                }),
                Prompt::Ask(_) | Prompt::Read => CardWork::Answered(0),
            }
        }
    };

    let key = Rc::new(LessonKey::new(about, lesson));
    let work = Work::from([(0, work)]);
    write("Ada & Ben", &key, &work, &Replay::new(key.clone(), work.clone()).finish().unwrap())
}

#[test]
fn every_kind_of_task_starts_and_is_graded_with_every_option() {
    let challenge = fixture_text("homework-with-seed.txt");
    let tasks = [
        (Some("nobody-leads"), text_of("nobody-leads").unwrap()),
        (None, challenge.as_str()),
        (None, OWN_LESSON),
        (None, OWN_ASSIGNMENT),
        (None, include_str!("../../released/f98ab79d/own/outage.txt")),
    ];

    for (id, text) in tasks {
        for (is_homework, has_name_seed) in
            [(false, false), (false, true), (true, false), (true, true)]
        {
            let submission = start_and_submit(id, text, is_homework, has_name_seed);
            let rows = grade_by(text, &submission);
            assert_eq!(
                (rows[0].digest_status(), rows[0].note.as_str()),
                ("right", ""),
                "{submission}"
            );
        }
    }
}

#[test]
fn the_grader_notes_a_seed_with_which_the_teachers_solution_fails() {
    let text = fixture_text("homework-with-seed.txt")
        .replace("solution set slow_ms 1", "solution set slow_ms 100");
    let submission = start_and_submit(None, &text, true, true);
    let rows = grade_by(&text, &submission);
    assert!(rows[0].is_as_claimed && !rows[0].note.is_empty(), "{rows:?}");
}

#[test]
fn the_command_line_creates_a_submission_that_earns_its_stated_points() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("submit");
    fs::create_dir_all(&folder).unwrap();
    let lesson = read(OWN_ASSIGNMENT, ALL).unwrap();
    let solution = &lesson.cards[0].assignment().unwrap().solution.as_ref().unwrap().text;
    fs::write(folder.join("task.txt"), without_solutions(OWN_ASSIGNMENT)).unwrap();

    let right = solution.replacen("    if ", "    if True and ", 1).replace('\n', "\r\n");
    let cases: [(&str, &str, &[&str], Option<bool>); 5] = [
        ("task.txt", right.as_str(), &["Zoë Müller"][..], Some(true)),
        ("task.txt", &right, &["Ada & Ben", "--seed-from-name"], Some(true)),
        ("retry-without-harm", "def broken(", &["Zoë Müller"], Some(false)),
        ("task.txt", &right, &[" "], None),
        ("nobody-leads", &right, &["Zoë Müller"], None),
    ];

    for (task, program, arguments, is_full) in cases {
        fs::write(folder.join("mine.py"), program).unwrap();
        let mut run = Command::new(env!("CARGO_BIN_EXE_faultline"));
        run.args(["run", task, "--program", "mine.py", "--submit"]).args(arguments);

        let output = run.current_dir(&folder).output().unwrap();
        assert_eq!(
            output.status.code(),
            Some(is_full.map_or(2, |it| i32::from(!it))),
            "{output:?}"
        );

        let Some(is_full) = is_full else { continue };
        let row = grade_by(OWN_ASSIGNMENT, &output.stdout).remove(0);
        assert_eq!((row.name.as_str(), row.digest_status()), (arguments[0], "right"));
        assert_eq!(row.points.map(|it| it.got == it.of), Some(is_full));
        assert_eq!(row.seed_of_name.is_some(), arguments.len() > 1);
    }
}
