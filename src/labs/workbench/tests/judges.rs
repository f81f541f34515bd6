//! Tests what the checks of an assignment report, and which points they award.

use std::rc::Rc;

use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Replay, Score, TaskWork, Work, submit_program,
};
use faultline_course::lesson::{
    AssignmentChecks, CheckReport, Failure, Lesson, LessonPlayer, check, read, text_of,
};
use faultline_grading::Grading;
use faultline_play::script::read_with;
use faultline_play::{Limits, run_script};
use faultline_testkit::effort;

use crate::LAB;

const TOKEN_ASSIGNMENT: &str = include_str!("programs/token-assignment.txt");

fn parse(text: &str) -> Lesson {
    read(text, &[&LAB]).unwrap()
}

fn checks(text: &str, program: &str) -> AssignmentChecks {
    AssignmentChecks::new(&parse(text).cards[0].with_program(program).unwrap()).unwrap()
}

/// Judges every goal of a built-in assignment, with its own seed only.
fn report(id: &str, program: &str) -> CheckReport {
    let mut checks = checks(&text_of(id).unwrap().replace("seeds 20\n", ""), program);
    while checks.advance() {}
    checks.report
}

/// Returns the failures that the report blames on a goal or on the run, by their position in the report.
fn reasons(report: &CheckReport) -> Vec<(usize, &Failure)> {
    let failures = report
        .goals
        .iter()
        .enumerate()
        .filter_map(|(index, it)| Some((index, it.first_failure.as_ref()?)));
    failures.filter(|(_, it)| it.is_judged()).collect()
}

fn score(text: &str, work: Work) -> Score {
    Replay::new(Rc::new(LessonKey::new(LessonRef::new(None, text), parse(text))), work)
        .finish()
        .unwrap()
}

fn work_of(program: &str) -> Work {
    [(0, CardWork::Tried(TaskWork { program: Some(program.into()), ..TaskWork::default() }))].into()
}

#[test]
fn the_mistake_that_a_hint_warns_about_fails() {
    for (id, program) in [
        ("linearizable-store", include_str!("programs/store-no-write-back.py")),
        ("two-phase-commit", include_str!("programs/commit-gives-up.py")),
        ("one-leader-per-term", include_str!("programs/raft-late-vote.py")),
        ("reliable-broadcast", include_str!("programs/broadcast-ten-times.py")),
    ] {
        let failure = checks(text_of(id).unwrap(), program).fail_fast(0..=0).first_failure();
        assert!(failure.is_some_and(|it| it.error.is_none()), "{id}");
    }
}

#[test]
fn mistakes_that_need_a_rare_situation_fail() {
    for (id, program) in [
        ("survive-a-lost-coordinator", include_str!("programs/bully-asks-next-only.py")),
        ("survive-a-lost-coordinator", include_str!("programs/bully-announces-once.py")),
        ("one-recovery-per-crash", include_str!("programs/monitor-sends-before-saving.py")),
        ("open-at-eighty-percent", include_str!("programs/breaker-counts-invalid.py")),
    ] {
        let failure = checks(text_of(id).unwrap(), program).fail_fast(0..=0).first_failure();
        assert!(failure.is_some_and(|it| it.error.is_none()), "{id}: {program}");
    }
}

#[test]
fn a_coordinator_that_saves_only_its_last_decision_fails_with_some_seed() {
    let program = include_str!("programs/commit-saves-only-last.py");
    let checks = checks(text_of("two-phase-commit").unwrap(), program);
    assert!(checks.fail_fast(0..=20).first_failure().is_some_and(|it| it.error.is_none()));
}

#[test]
fn a_program_that_raises_an_exception_by_its_expired_name_fails() {
    let report = report("retry-without-harm", include_str!("programs/retry-raises-after-loop.py"));
    let error =
        report.main_failure().and_then(|it| it.error.as_ref()).expect("it stops").to_string();
    assert!(error.starts_with("line 9: UnboundLocalError"), "{error}");
}

#[test]
fn a_program_fails_the_goal_that_measures_its_harm() {
    for (id, program, goal) in [
        ("retry-without-harm", include_str!("programs/retry-no-pause-on-timeout.py"), 4),
        ("retry-without-harm", include_str!("programs/retry-hammers.py"), 5),
        ("retry-without-harm", include_str!("programs/retry-stops-retrying.py"), 7),
        ("reliable-broadcast", include_str!("programs/broadcast-latest-twenty.py"), 1),
    ] {
        let failed: Vec<usize> = reasons(&report(id, program)).iter().map(|it| it.0).collect();
        assert_eq!(failed, [goal], "{program}");
    }

    assert!(
        report("retry-without-harm", include_str!("programs/retry-full-jitter.py")).has_passed()
    );
}

#[test]
fn a_step_reports_every_invariant_that_it_violates_except_by_the_earlier_rules() {
    let violated = |settings: &str| {
        let text = include_str!("programs/raft-counts-a-vote-twice.txt");
        let script = read_with(&text.replace("seed=1", settings), &[&LAB]).unwrap();
        let violations = run_script(&script, Limits::default()).unwrap().violations;
        violations.iter().map(|it| it.invariant).collect::<Vec<_>>()
    };
    assert_eq!(violated("seed=1"), ["one-leader-a-term", "elected-by-majority"]);
    assert_eq!(violated("seed=1 legacy=partly"), ["one-leader-a-term"]);

    let released = parse(include_str!("../content/earlier/one-leader-per-term.5994bf03.txt"));
    assert!(released.cards[0].script.setup.to_string().contains("legacy=partly"));
}

#[test]
fn an_assignment_of_0_5_0_is_marked_by_its_own_rules() {
    let text = include_str!("../content/earlier/retry-without-harm.5b1c6d75.txt");
    let key = LessonKey::new(LessonRef::new(None, text), parse(text));
    let program = include_str!("programs/retry-no-pause-on-timeout.py");

    let points = submit_program("Ada", key, program).unwrap().1;
    assert_eq!((points.got, points.of), (14, 24));
}

#[test]
fn each_archived_assignment_fails_its_own_wrong_programs() {
    for (id, text) in LAB.earlier {
        let lesson = parse(text);
        let Some(assignment) = lesson.cards[0].assignment() else { continue };
        for attempt in assignment.attempts.iter().take(effort(1, usize::MAX)) {
            let failure = checks(text, &attempt.text).fail_fast(0..=20).first_failure();
            assert!(failure.is_some(), "{id}, line {}", attempt.line);
        }
    }
}

#[test]
fn a_comment_does_not_disguise_the_published_solution() {
    let text = text_of("two-phase-commit").unwrap().replace("seeds 20\n", "");
    let lesson = parse(&text);
    let solution = &lesson.cards[0].assignment().unwrap().solution.as_ref().unwrap().text;
    let disguised = format!("# My own work\n{solution}");

    let key = LessonKey::new(LessonRef::new(None, &text), lesson.clone());
    assert_eq!(submit_program("Ben", key, &disguised).unwrap().1.got, 0);
}

#[test]
fn an_election_that_shows_no_leader_is_not_judged() {
    let mut script = read_with("lab workbench seed=1\n5s stop", &[&LAB]).unwrap();
    script.setup.set_program(include_str!("programs/bully-without-show.py")).unwrap();
    let run = run_script(&script, Limits::default()).unwrap().run;
    assert_eq!((run.failures(), run.faults()), (&[][..], vec![]));
    assert_eq!(run.claims().last().map(|claim| claim.id), Some("leader_not_shown"));
    assert!(run.program().unwrap().nodes[0].warning.is_some());
}

#[test]
fn solutions_in_other_styles_pass() {
    let programs = [
        ("linearizable-store", include_str!("programs/store-sends-to-itself.py")),
        ("two-phase-commit", include_str!("programs/commit-right.py")),
        ("one-leader-per-term", include_str!("programs/raft-right.py")),
        ("reliable-broadcast", include_str!("programs/broadcast-right.py")),
        ("one-recovery-per-crash", include_str!("programs/monitor-timers.py")),
        ("linearizable-store", include_str!("programs/store-right.py")),
    ];

    for (id, program) in programs.into_iter().take(effort(5, 6)) {
        let failure =
            checks(text_of(id).unwrap(), program).fail_fast(0..=effort(0, 20)).first_failure();
        assert_eq!(failure.map(|it| it.summary()), None, "{id}");
    }
}

/// Asserts that each edit of a correct program makes it fail without an error. By default, only the first is played.
fn assert_edits_fail(id: &str, program: &str, edits: &[(&str, &str)]) {
    for (old, new) in edits.iter().take(effort(1, usize::MAX)) {
        assert!(program.contains(old), "{old}");
        let checks = checks(text_of(id).unwrap(), &program.replacen(old, new, 1));
        let failure = checks.fail_fast(0..=20).first_failure();
        assert!(failure.is_some_and(|it| it.error.is_none()), "{old} => {new}");
    }
}

#[test]
fn a_monitor_that_forgets_in_a_restart_fails() {
    let edits = [
        ("saved or []", "[]"),
        ("append(worker)\n    save(recovered)", "append(worker)\n    save([worker])"),
        ("remove(sender)\n            save(recovered)", "remove(sender)"),
        ("saved or []", "saved or []\nsave([])"),
        (" - set(recovered)", ""),
    ];

    let program = include_str!("programs/monitor-timers.py");
    for timeout in ["2.2", "4"] {
        let program = program.replace(", 3, ", &format!(", {timeout}, "));
        assert_edits_fail("one-recovery-per-crash", &program, &edits);
    }
}

#[test]
fn a_store_that_reuses_request_ids_after_a_restart_fails() {
    let id = "(state[\"epoch\"], next(ids))";
    let edits = [
        (id, "(me, next(ids))"),
        (id, "(1000 * me + 7 * next(ids),)"),
        ("state[\"epoch\"] += 1", "state[\"epoch\"] = 1"),
    ];
    assert_edits_fail("linearizable-store", include_str!("programs/store-right.py"), &edits);
}

#[test]
fn a_program_that_makes_two_scripted_faults_trigger_each_other_is_stopped() {
    let text = "challenge Lead\nlab workbench class=custom nodes=1\ntry Lead.\nallow program\nseeds 20\n\
        1500ms heal all\nevery down: restart down\nevery leader: crash leader\n2s crash n1\n\
        goal not leader from 0s to 1s: Nobody leads at first.\ngoal runs-on until 3s: No errors.\n";
    let mut checks = checks(text, "def show():\n    return {'leader': 1}");
    assert!((0..100).any(|_| !checks.advance()));
    assert_eq!(checks.skipped_runs(), 18);
}

#[test]
fn the_invariants_of_an_assignment_cannot_be_removed_or_replaced() {
    let without = include_str!("programs/token-without-invariant.py");
    for ending in
        ["", "def invariant_one_holder(shown):\n    pass", "#assignment|def invariant(shown): pass"]
    {
        let program = format!("{without}{ending}");
        assert!(checks(TOKEN_ASSIGNMENT, &program).first_failure().unwrap().is_violation);
        assert_eq!(score(TOKEN_ASSIGNMENT, work_of(&program)).goals.got, 0);
    }

    // Nodes that have stopped show nothing, and so violate no invariant.
    assert!(checks(TOKEN_ASSIGNMENT, "1 / 0").first_failure().unwrap().error.is_some());
    assert_eq!(score(TOKEN_ASSIGNMENT, work_of("1 / 0")).goals.got, 0);
    let fixed = without.replace("if holds:", "if holds and not (holds := False):");
    let (mut player, _) = LessonPlayer::begin(parse(TOKEN_ASSIGNMENT), 0).unwrap();
    let session = player.run_program(&fixed).unwrap();
    player.follow(&session);

    let work = player.record().work.clone();
    assert!(matches!(&work[&0], CardWork::Tried(it) if it.program.as_deref() == Some(&*fixed)));
    assert!(score(TOKEN_ASSIGNMENT, work).is_full());
}

#[test]
fn an_assignment_that_an_empty_program_passes_is_rejected() {
    assert_eq!(check(TOKEN_ASSIGNMENT, &[&LAB]), []);
    let text = "challenge Run\nlab workbench class=custom nodes=1\n| 1 / 0\ntry Fix it.\nallow program\n\
        goal runs-on until 1s: No errors.\nsolution replace 0 => 1\n";
    let lines: Vec<usize> = check(text, &[&LAB]).iter().map(|it| it.line).collect();
    assert_eq!(lines, [4]);
}

#[test]
fn a_program_that_serves_nobody_earns_nothing_and_gets_one_reason() {
    let assignments = LAB.challenges.iter().filter(|it| it.text.contains("allow program"));
    for assignment in assignments {
        for program in ["pass", "def receive("] {
            let score = score(assignment.text, work_of(program));
            assert_eq!((score.goals.got, score.seeds.got), (0, 0), "{}: {program}", assignment.id);
            let report = report(assignment.id, program);
            assert!(
                report.goals.iter().all(|it| it.failed_runs == 1),
                "{}: {program}",
                assignment.id
            );
            assert_eq!(reasons(&report).len(), 1, "{}: {program}", assignment.id);
        }
    }
}

#[test]
fn a_skipped_fault_is_reported_once_and_blames_no_goal() {
    let text = "challenge Lead\nlab workbench class=custom nodes=1\ntry Lead.\nallow program\n1s crash leader\n\
        goal runs-on until 2s: No errors.\ngoal working from 0s to 2s: It runs.\n";
    let mut checks = checks(text, "pass");
    while checks.advance() {}
    let failed: Vec<_> = checks.report.goals.iter().map(|it| it.failed_runs).collect();
    assert_eq!((failed, checks.report.passed_runs), (vec![0, 0, 1], 0));
    assert_eq!(checks.report.goals[2].text, CheckReport::RUN_CHECK);
}

#[test]
fn a_minority_leader_is_not_reported_as_a_program_error() {
    let report = report("one-leader-per-term", include_str!("programs/raft-two-votes.py"));
    let [majority, _, runs_on] = &report.goals[5..8] else { unreachable!() };
    assert!(majority.first_failure.as_ref().unwrap().is_violation);
    assert_eq!(runs_on.failed_runs, 0);
}

#[test]
fn a_failed_request_names_the_client_the_node_and_the_blocked_line() {
    let program = include_str!("programs/store-blocking-calls.py");
    let failure =
        checks(text_of("linearizable-store").unwrap(), program).fail_fast(0..=0).first_failure();
    let (_, event) = failure.unwrap().missed.event.unwrap();
    let names = |letter| (1..=5).any(|number| event.contains(&format!(" {letter}{number} ")));
    let line = program.lines().position(|line| line.contains("return call(")).unwrap() + 1;
    assert!(names('c') && names('n') && event.contains(&format!("line {line}:")), "{event}");
}

#[test]
fn checks_stop_after_three_runs_exceed_a_limit() {
    let text = "challenge Run\nlab workbench class=custom nodes=1\ntry Run.\nallow program\nseeds 20\n\
        goal runs-on until 2s: No errors.\n";
    let runs = |program| {
        let mut checks = checks(text, program);
        while checks.advance() {}
        (checks.report.finished_runs, checks.skipped_runs(), checks.report.has_passed())
    };
    assert_eq!(runs("x = ['a' * 90000 + str(i) for i in range(99)]"), (3, 18, false));
    assert_eq!(runs("1 / 0"), (21, 0, false));
}

#[test]
fn a_submission_has_the_program_in_the_editor_even_if_it_was_never_run() {
    let lesson = parse(TOKEN_ASSIGNMENT);
    let given = lesson.cards[0].script.setup.program().unwrap();
    let solution = lesson.cards[0].assignment().unwrap().solution.clone().unwrap().text;
    let (mut player, _) = LessonPlayer::begin(lesson, 0).unwrap();
    let fixed = format!("{solution}\n# mine\n");
    assert!(score(TOKEN_ASSIGNMENT, player.work_with_program(&fixed)).is_full());
    assert_eq!([&*given, &*solution].map(|it| player.work_with_program(it).len()), [0, 0]);

    let session = player.run_program("x = 1").unwrap();
    player.follow(&session);
    assert!(score(TOKEN_ASSIGNMENT, player.work_with_program(&fixed)).is_full());
}

/// The page of release f98ab79d created these submissions. The current rules would change their marks: they
/// serve nobody, send to themselves, make a scripted fault impossible, or make a mistake that is now caught.
#[test]
fn submissions_for_released_assignments_keep_their_marks() {
    let mut grading = Grading::default();
    grading.add("released", include_str!("programs/submissions.f98ab79d.txt"));
    while grading.advance(&[&LAB]) {}
    let rows = grading.rows();
    assert_eq!(rows.len(), 4);
    for row in rows {
        assert!(row.is_as_claimed, "{}", row.note);
    }
}

#[test]
fn a_random_schedule_finds_what_the_script_misses_and_can_be_replayed() {
    for (id, program, condition) in [
        ("retry-without-harm", include_str!("programs/retry-key-after-failure.py"), "charged-once"),
        (
            "two-phase-commit",
            include_str!("programs/commit-forgets-after-ten-seconds.py"),
            "atomic",
        ),
        ("reliable-broadcast", include_str!("programs/broadcast-ack-before-save.py"), "delivered"),
        ("reliable-broadcast", include_str!("programs/broadcast-saves-on-timer.py"), "delivered"),
    ] {
        let Failure { script, missed, .. } =
            checks(text_of(id).unwrap(), program).fail_fast(1..=20).first_failure().expect(id);
        let mut session = faultline_play::Session::play_script(&script).unwrap();
        while session.seek_step(missed.event.as_ref().unwrap().0 + 1).halt
            == faultline_play::Halt::Busy
        {}

        let run = session.run();
        assert!(
            run.holds(condition) == Some(false)
                || run.violations().iter().any(|it| it.invariant == condition),
            "{id}"
        );
    }
}

#[test]
fn a_goal_earns_points_only_if_it_holds_in_every_run_unless_the_submission_is_older() {
    let id = "retry-without-harm";
    let mut grading = Grading::default();
    let text = text_of(id).unwrap();
    let points = [
        include_str!("programs/retry-right.py"),
        include_str!("programs/retry-key-after-failure.py"),
    ]
    .map(|program| {
        submit_program("Ada", LessonKey::new(LessonRef::new(Some(id), text), parse(text)), program)
            .unwrap()
            .1
    });

    assert_eq!(points.map(|it| (it.got, it.of)), [(27, 27), (16, 27)]);
    grading.add("old.txt", include_str!("programs/submission.2a7ccc9b.txt"));
    while grading.advance(&[&LAB]) {}
    let row = grading.rows().remove(0);
    assert_eq!((row.is_as_claimed, row.points.map(|it| it.got)), (true, Some(27)));
}
