//! Every job gives the same result on one thread, on several, and through the JSON that the page's workers exchange.

use std::fmt::Debug;
use std::ops::ControlFlow;

use faultline::labs::{ALL, find};
use faultline_course::lesson::{
    LessonPlayer, LessonSource, Move, NameSeedCheck, SolutionCheckJob, TaskView, read, text_of,
};
use faultline_grading::Grading;
use faultline_kit::Setup;
use faultline_play::analysis::batch::Batch;
use faultline_play::analysis::measure::Measure;
use faultline_play::analysis::search::{DesignJob, Plan, Search, Target};
use faultline_play::jobs::{self, Job};
use faultline_play::{Limits, Script};
use faultline_sim::Span;

#[derive(Clone, Copy, Debug)]
enum Executor {
    Threads(usize),
    Json,
}

impl Executor {
    fn run(self, job: &mut impl Job) {
        match self {
            Executor::Threads(threads) => jobs::run(job, threads, |_| ControlFlow::Continue(())),
            Executor::Json => jobs::run_through_json(job),
        }
    }
}

/// Asserts that `compute` gives the same result with every executor as it does sequentially (with `None`), and returns
/// that result.
fn assert_same_on_all_executors<T: PartialEq + Debug>(
    compute: impl Fn(Option<Executor>) -> T,
) -> T {
    let expected = compute(None);
    for executor in [Executor::Threads(3), Executor::Json] {
        assert_eq!(compute(Some(executor)), expected, "{executor:?}");
    }
    expected
}

fn parse_script(text: &str) -> Script {
    text.parse().expect("the script is valid")
}

#[test]
fn fault_search_results_are_identical_on_all_executors() {
    for (setup, target, is_found) in [
        ("lab raft nodes=3 variant=no-log-check", "invariants", true),
        ("lab request", "users", true),
        ("lab ecc", "invariants", false),
        ("lab toggle rate=5", "invariants", false),
    ] {
        let setup = parse_script(setup).setup;
        let target = Target::read(target, setup.lab()).unwrap();
        let (_, found) = assert_same_on_all_executors(|executor| {
            let mut search =
                Search::new(Plan { target, runs: 150, ..Plan::new(setup.clone()) }).unwrap();
            executor.inspect(|executor| executor.run(&mut search));
            while executor.is_none() && search.advance(10_000) {}
            (search.progress(), search.found().map(ToString::to_string))
        });

        assert_eq!(found.is_some(), is_found, "{setup}: {found:?}");
    }
}

#[test]
fn design_search_results_are_identical_on_all_executors() {
    let lab = find("system").unwrap();
    let mut setup = Setup::new(lab, 1);
    setup
        .set_program(
            "users people rate=20\nservice web threads=1\npeople -> web: retry, timeout 500ms",
        )
        .unwrap();

    let report = assert_same_on_all_executors(|executor| {
        let mut search = (lab.designer.unwrap().search)(&setup).unwrap();
        executor.inspect(|executor| {
            executor.run(&mut DesignJob { setup: &setup, search: search.as_mut() })
        });
        while executor.is_none() && search.advance(10_000) {}
        search.report()
    });

    assert!(report.runs > 10 && report.script.is_some(), "{report:?}");
}

#[test]
fn batch_results_are_identical_on_all_executors() {
    let script =
        parse_script("lab raft nodes=3 seed=7\n0.5s crash leader\n+0.1s expect agreed\n+0.4s stop");
    let other = script.with_variant("two-votes").unwrap().setup;
    let measures = Measure::offered(&script).unwrap();
    let runs = assert_same_on_all_executors(|executor| {
        let mut batch = Batch::new(
            script.clone(),
            vec![other.clone()],
            measures.clone(),
            201,
            Limits::default(),
        )
        .unwrap();

        executor.inspect(|executor| executor.run(&mut batch));
        while executor.is_none() && batch.advance(10_000) {}
        batch.played().to_vec()
    });

    assert_eq!((runs.len(), runs[401].setup, runs[401].seed), (402, 1, 207));
    assert!(
        runs.iter().any(|run| !run.violations.is_empty())
            && runs.iter().any(|run| !run.problems.is_empty())
    );
}

#[test]
fn grading_results_are_identical_on_all_executors() {
    let manual = include_str!("../../../docs/grading.md");
    let rows = assert_same_on_all_executors(|executor| {
        let mut grading = Grading::default();
        grading.add("right.txt", manual);
        grading.add(
            "unknown.txt",
            &manual.replace("[lesson: ", "[lesson: my-").replace("[challenge: ", "[challenge: my-"),
        );
        grading.add("empty.txt", "");
        executor.inspect(|executor| executor.run(&mut grading));
        while executor.is_none() && grading.advance(ALL) {}
        grading.rows()
    });

    assert_eq!(rows.iter().map(|row| row.is_as_claimed).collect::<Vec<_>>(), [true, false, false]);
}

/// Runs `program` in the challenge, or plays the challenge's solution if `program` is `None`. Returns the task's view
/// once all checks have finished.
fn check_solution(text: &str, program: Option<&str>, executor: Option<Executor>) -> TaskView {
    let source = LessonSource { text: text.into(), seed: None };
    let (mut player, _) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    let mut session = match program {
        Some(program) => player.run_program(program).unwrap(),
        None => player.go(Move::ShowHow).unwrap().unwrap(),
    };

    session.play_for(Span::from_secs(2), u64::MAX);
    player.follow(&session);
    let mut job = SolutionCheckJob { player: &mut player, source: &source };
    assert!(job.upcoming().next().is_some(), "there is something to check");

    while {
        executor.inspect(|executor| executor.run(&mut job));
        job.player.examine()
    } {}
    player.follow(&session);
    player.card_view(&session).task.unwrap()
}

#[test]
fn multi_seed_check_results_are_identical_on_all_executors() {
    let challenge = |solution: &str| {
        format!(
            "challenge Test\nlab raft seed=1\n1s try Go.\nallow crash\ngoal no-leader: Nobody leads.\nseeds 6\n{solution}"
        )
    };

    let general = challenge(
        "solution crash n1\nsolution crash n2\nsolution crash n3\nsolution crash n4\nsolution crash n5",
    );
    assert_eq!(
        assert_same_on_all_executors(|executor| check_solution(&general, None, executor)).seeds,
        None
    );

    let lucky = assert_same_on_all_executors(|executor| {
        check_solution(&challenge("solution crash leader"), None, executor)
    });
    assert!(
        lucky.seeds.is_some_and(|seeds| seeds.first_failed.is_some() && seeds.missed.is_some())
    );
}

#[test]
fn program_check_results_are_identical_on_all_executors() {
    let text = "challenge Test\nlab workbench seed=1 nodes=3 variant=looks-once\n1s try Go.\nallow program\n2s crash n3\n\
                goal agreed from 5s to 6s: A new leader.\nseeds 3\nvary 2s by 1s\nsolution variant corrected";
    let given = parse_script("lab workbench variant=looks-once").setup.program().unwrap();
    let task =
        assert_same_on_all_executors(|executor| check_solution(text, Some(&given), executor));
    assert_eq!(
        task.checks.map(|checks| (checks.finished_runs, checks.failures[0].0)),
        Some((4, 4))
    );
}

#[test]
fn per_student_seed_check_runs_on_the_json_executor() {
    let fixed = "challenge Test\nlab raft seed=1\n1s try Go.\nallow crash\ngoal no-leader: Nobody leads.\nsolution crash n4";
    for (text, is_usable) in [(text_of("nobody-leads").unwrap(), true), (fixed, false)] {
        let mut check = NameSeedCheck::new(text);
        Executor::Json.run(&mut check);
        assert_eq!(check.error.is_none(), is_usable, "{:?}", check.error);
    }
}
