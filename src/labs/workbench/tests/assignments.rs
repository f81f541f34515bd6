//! Tests that the course's Python programs show their known flaws, and that assignments grade a learner's program
//! correctly.

use std::rc::Rc;

use faultline_course::lesson::submission::{LessonKey, LessonRef, Replay, write};
use faultline_course::lesson::{Lesson, LessonPlayer, Move, TaskView, check, read, text_of};
use faultline_grading::Grading;
use faultline_kit::{Lab, Setup};
use faultline_play::analysis::search::{Plan, Search, Target};
use faultline_play::script::change_setup;
use faultline_play::{Limits, Script, Session, run_script, watch_script};
use faultline_sim::{Span, Step};

static LABS: &[&Lab] = &[&crate::LAB];

fn as_printed_setup(class: &str) -> Setup {
    let mut setup = Setup::new(&crate::LAB, 1);
    change_setup(&mut setup, &format!("class={class} variant=as-printed")).unwrap();
    setup
}

/// The test cases of each class. A case consists of a line `== TITLE`, a script, and expectations. The script's program
/// is appended to the course's program. An expectation such as `3 × TEXT` says how many [descriptions](describe_step)
/// of the run's steps contain that text.
const FLAW_CASES: [(&str, &str); 5] = [
    ("bully", include_str!("../content/flaws/bully.txt")),
    ("raft", include_str!("../content/flaws/raft.txt")),
    ("breaker", include_str!("../content/flaws/breaker.txt")),
    ("retry", include_str!("../content/flaws/retry.txt")),
    ("heartbeat", include_str!("../content/flaws/heartbeat.txt")),
];

fn describe_step(step: &Step) -> Vec<String> {
    let Some(node) = step.node else { return Vec::new() };
    let said = step.fired.iter().filter(|it| ["print", "fail"].contains(&it.rule));
    let states = step.changes.iter().filter(|it| it.field == "state");
    said.map(|it| format!("{node} {}s {}", it.rule, it.because))
        .chain(step.sent.iter().map(|it| format!("{node} sends {}", it.message.kind)))
        .chain(states.map(|it| format!("{node} state {}", it.new)))
        .chain(step.violation.iter().map(|it| format!("{node} violates {}", it.invariant)))
        .collect()
}

#[test]
fn known_flaws_in_the_course_programs_are_reproduced() {
    let mut wrong = Vec::new();
    let mut cases = 0;
    for (class, file) in FLAW_CASES {
        for case in format!("\n{file}").split("\n== ").skip(1) {
            let (title, rest) = case.split_once('\n').unwrap();
            let (counts, lines): (Vec<&str>, Vec<&str>) =
                rest.lines().partition(|line| line.contains('×'));
            let mut script: Script =
                lines.join("\n").parse().unwrap_or_else(|why| panic!("{title}: {why}"));
            let text = as_printed_setup(class).program().unwrap().to_string()
                + script.setup.written_program().unwrap_or_default();

            script.setup.set_program(&text).unwrap();
            let mut all = Vec::new();
            let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
                all.extend(describe_step(step))
            })
            .unwrap();

            wrong.extend(outcome.problems.iter().map(|it| format!("{title} {}", it.message)));
            let may_stop = counts.iter().any(|line| line.contains("Error"));
            wrong.extend(
                all.iter()
                    .find(|it| !may_stop && it.contains(" fails "))
                    .map(|it| format!("{title} {it}")),
            );

            for (expected, text) in counts.iter().filter_map(|line| line.split_once(" × ")) {
                let count = all.iter().filter(|fact| fact.contains(text)).count();
                if count.to_string() != expected {
                    wrong.push(format!("{title} {count} × {text}"));
                }
            }
            cases += 1;
        }
    }

    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(cases, 52);
}

#[test]
fn fault_search_offers_program_goals_and_rechecks_findings_on_corrected_code() {
    let offered = Target::offered(&as_printed_setup("heartbeat")).unwrap();
    let offered: Vec<String> = offered.iter().map(Target::to_string).collect();
    assert_eq!(offered, ["users", "invariants", "covered", "runs-on", "one-recovery"]);
    let mut own = as_printed_setup("bully").corrected();
    own.set_program(&as_printed_setup("bully").program().unwrap()).unwrap();
    let mut hunt = Search::new(Plan {
        target: Target::Goal(crate::LAB.goal("agreed").unwrap()),
        runs: 200,
        ..Plan::new(own)
    })
    .unwrap();
    while hunt.advance(10_000) {}
    assert_eq!(hunt.found().unwrap().is_survived, Some(true));
}

// ---- assignments ----

const BULLY_ASSIGNMENT_ID: &str = "survive-a-lost-coordinator";

fn load_lesson(id: &str) -> Lesson {
    read(text_of(id).unwrap(), LABS).unwrap()
}

/// Plays the visible run and then the checks on all other seeds. Returns whether the task is done, and the task's view.
fn check_all_seeds(player: &mut LessonPlayer, mut session: Session) -> (bool, TaskView) {
    session.play_for(Span::from_secs(120), u64::MAX);
    player.follow(&session);
    while player.examine() {}
    let shown = player.card_view(&session);
    (shown.is_done, shown.task.unwrap())
}

/// Applies these text replacements to the assignment's program and runs it. Returns the player, whether the task is
/// done, and the task's view.
fn run_with_edits(id: &str, changes: &[(&str, &str)]) -> (LessonPlayer, bool, TaskView) {
    let (mut player, session) = LessonPlayer::begin(load_lesson(id), 0).unwrap();
    let given = session.setup().program().unwrap().to_string();
    let text = changes.iter().fold(given, |text, (old, new)| text.replace(old, new));
    let session = player.run_program(&text).unwrap();
    let (is_done, task) = check_all_seeds(&mut player, session);
    (player, is_done, task)
}

#[test]
fn a_minimal_fix_of_the_retry_program_passes() {
    let retry = [
        ("except Exception as e:", "except OSError as e:"),
        ("\"charge\", order)", "\"charge\", {**order, \"key\": order[\"id\"]})"),
    ];
    let (_, is_done, task) = run_with_edits("retry-without-harm", &retry);
    assert!(is_done, "{task:#?}");
}

#[test]
fn failing_program_report_includes_the_error_type_and_line_number() {
    let (_, is_done, task) = run_with_edits(BULLY_ASSIGNMENT_ID, &[]);
    assert!(!is_done && task.checks.unwrap().failures[0].0 > 0);
    for (change, expected_message) in [
        (("def start_election(self):", "def start_election(self)"), "line 9: SyntaxError"),
        (("time.sleep(0.1)", "time.slep(0.1)"), "line 72: AttributeError"),
    ] {
        let (_, _, task) = run_with_edits(BULLY_ASSIGNMENT_ID, &[change]);
        let (_, event) = task.checks.unwrap().failures.pop().unwrap();
        assert!(event.contains(expected_message), "{event}");
    }
}

#[test]
fn retrying_after_viewing_the_solution_restores_the_learner_program() {
    let (mut player, _) = LessonPlayer::begin(load_lesson(BULLY_ASSIGNMENT_ID), 0).unwrap();
    player.run_program("# mine").unwrap();
    let mut is_own =
        |to| player.go(to).unwrap().unwrap().setup().program().unwrap().contains("# mine");
    assert_eq!([is_own(Move::ShowHow), is_own(Move::Again)], [false, true]);
}

#[test]
fn the_shown_solution_passes_the_checks() {
    let (mut player, _) = LessonPlayer::begin(load_lesson("one-recovery-per-crash"), 0).unwrap();
    let session = player.go(Move::ShowHow).unwrap().unwrap();
    let (is_done, task) = check_all_seeds(&mut player, session);
    assert!(is_done && task.goals.iter().all(|goal| goal.is_reached), "{task:#?}");
}

#[test]
fn a_submission_from_an_earlier_release_still_gets_full_marks() {
    let mut grading = Grading::default();
    grading.add(
        "mail",
        include_str!(
            "../../../../tests/released/523e26e/submissions/survive-a-lost-coordinator.txt"
        ),
    );

    while grading.advance(LABS) {}
    let row = &grading.rows()[0];
    assert!(row.is_as_claimed && row.score.as_ref().unwrap().is_full(), "{}", row.note);
}

#[test]
fn running_the_solution_does_not_overwrite_the_learner_program() {
    let (mut player, _) = LessonPlayer::begin(load_lesson(BULLY_ASSIGNMENT_ID), 0).unwrap();
    player.run_program("# mine").unwrap();
    let solution = player.go(Move::ShowHow).unwrap().unwrap().setup().program().unwrap();
    let run = player.run_program(&solution).unwrap();
    assert_eq!(run.setup().program().unwrap(), solution);
    assert!(player.programs()[&0].contains("# mine"));
}

#[test]
fn run_summary_lists_program_specific_and_shared_goals() {
    let script: Script = "lab workbench class=heartbeat\n2s stop".parse().unwrap();
    let outcome = run_script(&script, Limits::default()).unwrap();
    assert_eq!(outcome.goals, [("covered", true), ("working", true)]);
}

#[test]
fn submitted_program_is_graded_even_if_email_strips_indentation() {
    let id = "one-recovery-per-crash";
    let fix = [(
        include_str!("../content/texts/heartbeat.py").trim_end(),
        include_str!("programs/monitor-saves-counts.py"),
    )];
    let (mut player, is_done, task) = run_with_edits(id, &fix);

    assert!(is_done, "{task:#?}");
    let key =
        Rc::new(LessonKey::new(LessonRef::new(Some(id), text_of(id).unwrap()), load_lesson(id)));
    let work = player.record().work.clone();
    let score = Replay::new(key.clone(), work.clone()).finish().unwrap();
    assert_eq!((score.is_full(), score.seeds.got), (true, 21));

    let text = write("Ada", &key, &work, &score);
    let mailed = text.split_whitespace().collect::<Vec<_>>().join("\n> ").replace('-', "–");
    let last = text.lines().rfind(|line| line.starts_with("[program")).unwrap();
    let mut grading = Grading::default();
    grading.add("mail", &mailed);
    grading.add("cut", &text.replace(last, ""));
    while grading.advance(LABS) {}

    let rows = grading.rows();
    assert_eq!((&rows[0].score, rows[0].is_as_claimed), (&Some(score), true));
    assert!(rows[1].note.contains("its program is damaged"), "{}", rows[1].note);
}

#[test]
fn a_submission_that_exceeds_resource_limits_is_still_graded() {
    let key = Rc::new(LessonKey::new(
        LessonRef::new(Some(BULLY_ASSIGNMENT_ID), text_of(BULLY_ASSIGNMENT_ID).unwrap()),
        load_lesson(BULLY_ASSIGNMENT_ID),
    ));
    let mut grading = Grading::default();

    let first = faultline_testkit::effort(3, 0);
    for (title, text) in super::parse_cases(include_str!("runaways.txt")).take(4).skip(first) {
        let (mut player, _) = LessonPlayer::begin(load_lesson(BULLY_ASSIGNMENT_ID), 0).unwrap();
        let session = player.run_program(text).unwrap();
        player.follow(&session);
        let work = player.record().work.clone();
        let score = Replay::new(key.clone(), work.clone()).finish().unwrap();
        grading.add(title, &write(title, &key, &work, &score));
    }

    while grading.advance(LABS) {}
    assert_eq!(grading.rows().len(), 4 - first);
    for row in grading.rows() {
        assert!(row.score.is_some() && row.note.contains("its program stopped: "), "{}", row.note);
    }
}

/// An assignment with a teacher's own programs.
const CUSTOM_ASSIGNMENT: &str = "challenge Lead\nlab workbench nodes=1\n| def show():\n|     return {}\ntry Let n1 lead.\nallow program\n\
    goal agreed from 1s to 2s: n1 leads.\nsolution program\n| def show():\n|     return {'leader': 1}\nattempt replace {} => {'term': 1}\n";

#[test]
fn custom_assignment_errors_include_a_line_number() {
    assert_eq!(check(CUSTOM_ASSIGNMENT, LABS), []);
    for (old, new, line, expected_message) in [
        ("'leader': 1", "", 8, "the solution does not reach the goals"),
        ("'term'", "'leader'", 11, "this attempt should fail"),
        ("goal agreed", "goal not two-lead", 5, "without any change"),
        ("replace {}", "replace []", 11, "`[]` is not in the program"),
        ("allow program", "allow crash, program", 6, "not both"),
        ("try Let", "when agreed: try Let", 6, "must begin at a time"),
        ("from 1s", "from 3s", 7, "before the first"),
    ] {
        let errors = check(&CUSTOM_ASSIGNMENT.replace(old, new), LABS);
        assert!(
            errors
                .first()
                .is_some_and(|it| it.line == line && it.message.contains(expected_message)),
            "{new}: {errors:?}"
        );
    }
}
