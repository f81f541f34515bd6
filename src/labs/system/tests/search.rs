//! Tests of the search's verdicts on the examples, and of the lessons that depend on those verdicts.

use faultline_kit::design::DesignSearch;
use faultline_play::{Limits, watch_script};

use super::{Example, example, parse_script, setup_with_design};
use crate::LAB;
use crate::spec::audit::start_audit;
use crate::spec::search::{Search, Verdict};

fn assert_verdicts(example: Example, expected: [Verdict; 2]) {
    for (is_cured, verdict) in [false, true].into_iter().zip(expected) {
        let mut search = Search::new(&example.script(is_cured, 1).setup).unwrap();
        while search.advance(u64::MAX) {}
        let report = search.report();
        println!(
            "{}, cured: {is_cured}: {} ({} runs, {} events)",
            example.name, report.description, report.runs, report.events
        );
        assert_eq!(search.verdict(), verdict, "{report:#?}");
        assert!(search.is_complete());
        assert_eq!(
            report.description.starts_with("It recovered from everything tried"),
            verdict == Verdict::MissesGoal
        );

        let outcome =
            watch_script(&parse_script(&report.script.unwrap()), Limits::default(), &mut |_, _| {})
                .unwrap();
        assert_eq!(outcome.problems, []);
    }
}

macro_rules! verdicts {
    ($($test:ident: $name:literal, $written:ident, $cured:ident;)*) => {
        $(#[test]
        fn $test() {
            assert_verdicts(example!($name), [Verdict::$written, Verdict::$cured]);
        })*
    };
}

verdicts! {
    retry_storm: "retry-storm", StaysDown, MissesGoal;
    cold_cache: "cold-cache", StaysDown, MissesGoal;
    cascade: "cascade", StaysDown, MissesGoal;
    three_layers: "three-layers", StaysDown, MissesGoal;
    fan_out: "fan-out", MissesWithoutFault, MissesGoal;
    backlog: "backlog", SlowToRecover, SlowToRecover;
    deep_check: "deep-check", Spreads, MissesGoal;
    breaker_order: "breaker-order", MissesGoal, MissesGoal;
    optional: "optional", Spreads, MissesGoal;
}

#[test]
fn lesson_text_does_not_reveal_the_answers() {
    let lesson = faultline_course::lesson::read(LAB.lessons[0].text, &[&LAB]).unwrap();
    assert_eq!(faultline_course::lesson::giveaway_warnings(&lesson), []);
}

#[test]
fn search_report_is_independent_of_the_event_budget_per_call() {
    let report = |events| {
        let mut search =
            Search::new(&setup_with_design("users people rate=10\ndatabase db\npeople -> db", 1))
                .unwrap();
        while search.advance(events) {}
        search.report()
    };

    let whole = report(u64::MAX);
    assert_eq!(whole.single_points_of_failure, ["db"]);
    assert_eq!(report(997), whole);
}

#[test]
fn a_thread_budget_allows_policy_changes_but_not_workload_changes() {
    let given = example!("optional").script(false, 1).setup;
    let judge = |old: &str, new: &str| {
        let text = given.program().unwrap();
        assert!(text.contains(old));
        start_audit("budget 2", &given, &setup_with_design(&text.replace(old, new), 1))
            .unwrap()
            .poll(1)
            .unwrap()
            .map_err(|error| error.to_string())
    };

    assert_eq!(judge("threads=16", "threads=18 queue=3"), Ok(()));
    assert_eq!(judge("optional, timeout 1s", "optional, breaker, bulkhead 3"), Ok(()));
    for (old, new) in [
        ("threads=16", "threads=19"),
        ("threads=16", "threads=16 replicas=2"),
        ("rate=60", "rate=6"),
        ("work=20ms", "work=1ms"),
        ("99%", "9%"),
        ("web -> ads: optional, timeout 1s", ""),
        ("web -> ads: optional", "web -> ads: share 1%, optional"),
        ("web -> db:", "web -> db: optional,"),
        ("database db", "database db\ndatabase spare"),
    ] {
        assert!(judge(old, new).is_err(), "{old} => {new}");
    }
}

/// Checks this lab's lessons and challenges. The tests of the `faultline` crate check the lessons and challenges of all
/// labs, but this test finds errors without building that crate.
#[test]
fn lessons_and_challenges_behave_as_described() {
    let all = LAB.lessons.iter().chain(LAB.challenges);
    let errors = all.take(faultline_testkit::effort(2, usize::MAX)).flat_map(|it| {
        faultline_course::lesson::check(it.text, &[&LAB])
            .into_iter()
            .map(move |error| format!("{}: {error}", it.id))
    });
    assert_eq!(errors.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_result_reports_dropped_jobs_without_changing_the_verdict() {
    let design = "users people rate=10\nqueue jobs\nservice worker threads=8 work=20ms\npeople -> jobs\njobs -> worker";
    let mut search = Search::new(&setup_with_design(design, 1)).unwrap();
    while search.advance(u64::MAX) {}

    let report = search.report();
    assert_eq!((report.verdict, report.is_broken), ("withstands", false));
    let script = parse_script(&report.script.unwrap());
    let damage = watch_script(&script, Limits::default(), &mut |_, _| {}).unwrap().scene().damage;
    let damage = damage.unwrap().to_string();
    let count = damage.split(' ').next().unwrap();
    assert!(report.description.contains(&format!(" {count} ")), "{}", report.description);
    assert!(report.description.starts_with("There is lasting damage"), "{}", report.description);
}

#[test]
fn a_part_is_a_single_point_of_failure_if_its_crash_breaks_a_goal() {
    let design = "users people rate=20\nservice web\nservice pay\nservice ads\npeople -> web\n\
        web -> pay: share 30%, timeout 200ms\nweb -> ads: optional, timeout 100ms\ngoal 95% within 500ms";
    let mut search = Search::new(&setup_with_design(design, 1)).unwrap();
    while search.report().single_points_of_failure.is_empty() && search.advance(u64::MAX) {}
    assert_eq!(search.report().single_points_of_failure, ["web", "pay"]);
}

#[test]
fn a_fault_that_harms_requests_within_the_goal_is_not_said_to_go_unnoticed() {
    let text = "lab system seed=1\n| users people rate=50\n| service web replicas=4\n\
        | people -> web: timeout 500ms\n| goal 60% within 500ms\n2s crash web1\n10s stop";
    let run = watch_script(&parse_script(text), Limits::default(), &mut |_, _| {}).unwrap().run;
    let masked = run.faults()[0].reached(faultline_sim::faults::FaultStage::Masked).cloned();
    assert_eq!(masked.unwrap().note.to_string(), "the goal was still met");
}
