//! Tests that what the search says about a design is true.

use faultline_kit::design::{Advice, DesignSearch, SearchReport};
use faultline_kit::{Run, Setup};
use faultline_sim::Input;
use faultline_testkit::effort;
use proptest::prelude::*;
use proptest::sample::select;

use super::generated::fixed_seed_config;
use super::{parse_script, play_script, setup_with_design};
use crate::protocol::language::{Design, DesignPartKind};
use crate::spec::goals::Tally;
use crate::spec::search::{Search, play_until};
use crate::{SystemRun, start_run};

fn search(setup: &Setup) -> (SearchReport, Option<Advice>) {
    let mut search = Search::new(setup).unwrap();
    while search.advance(u64::MAX) {}
    assert!(search.is_complete());
    (search.report(), search.advice())
}

macro_rules! case {
    ($name:literal) => {
        parse_script(include_str!(concat!("searches/", $name, ".txt"))).setup
    };
}

/// Asserts a design's verdict, an input of its finding, and a line of the design that the advice leads to.
#[track_caller]
fn assert_finds(setup: Setup, verdict: &str, input: &str, advised: Option<&str>) -> SearchReport {
    let (report, advice) = search(&setup);
    assert_eq!(report.verdict, verdict, "{report:#?}");
    assert!(report.script.as_ref().is_some_and(|it| it.contains(input)), "{report:#?}");

    let before = setup.program().unwrap();
    let changed = advice
        .as_ref()
        .and_then(|it| it.design.lines().find(|line| !before.lines().any(|old| old == *line)));
    assert_eq!(changed, advised, "{advice:?}");
    assert!(!report.advice.is_empty() || verdict == "withstands", "{report:#?}");
    report
}

#[test]
fn a_share_below_the_goal_is_no_recovery() {
    let advised = "database db threads=2 work=40ms queue=200 spread=constant";
    assert_finds(case!("stays-at-94-percent"), "stays-down", "db slow 50ms", Some(advised));
}

#[test]
fn a_collapse_behind_a_cache_is_found() {
    let advised = "database db threads=1 work=100ms queue=200 spread=constant shed=40ms";
    assert_finds(case!("cache-hides-the-collapse"), "stays-down", "db slow 800ms", Some(advised));
}

#[test]
fn seconds_without_requests_are_no_recovery() {
    assert_eq!(search(&case!("empty-seconds-count-as-recovery")).0.verdict, "stays-down");
}

#[test]
fn every_goal_and_every_backlog_is_judged_without_a_fault() {
    for setup in [case!("second-goal-missed-without-fault"), case!("queue-grows-without-fault")] {
        assert_finds(
            setup,
            "misses-without-fault",
            "stop",
            Some("service worker threads=8 work=100ms"),
        );
    }
}

#[test]
fn a_cache_is_crashed_too() {
    let advised = "web -> items: optional, timeout 100ms";
    assert_finds(case!("cache-is-never-crashed"), "slow-to-recover", "crash items", Some(advised));
}

#[test]
fn a_search_that_reaches_its_limit_is_incomplete() {
    let mut search = Search::new(&case!("unfinished-search")).unwrap();
    search.events_max = 20_000;
    while search.advance(u64::MAX) {}
    assert!(!search.is_complete());
    assert_eq!((search.report().verdict, search.report().is_broken), ("incomplete", false));
}

#[test]
fn losses_of_requests_that_need_the_faulty_part_are_not_spreading() {
    let cases = [
        case!("fan-out-does-not-spread"),
        case!("expired-entries-do-not-spread"),
        case!("flush-affects-nobody"),
    ];
    for setup in cases {
        assert_eq!(search(&setup).0.verdict, "misses-goal", "{setup}");
    }
}

#[test]
fn a_surge_of_other_users_spreads() {
    let advised = "report -> db: bulkhead 3, timeout 2s";
    assert_finds(case!("noisy-neighbour-spreads"), "spreads", "analysts surge", Some(advised));
}

#[test]
fn a_database_behind_a_cache_is_a_single_point_of_failure() {
    let advised = "database db threads=6 work=60ms";
    let report =
        assert_finds(case!("database-behind-cache"), "stays-down", "items flush", Some(advised));
    assert_eq!(report.single_points_of_failure, ["lb", "items", "db"]);
}

#[test]
fn chance_is_neither_blamed_on_a_fault_nor_called_a_missed_goal() {
    let mut setup = case!("innocent-surge");
    for seed in 1..=effort(3, 40) {
        setup.seed = seed;
        let (report, _) = search(&setup);
        assert_eq!(report.verdict, "misses-goal", "seed {seed}");
        assert!(!report.script.unwrap().contains("surge 125%"), "seed {seed}");
    }
}

#[test]
fn the_advice_changes_what_causes_the_failure() {
    assert_finds(
        case!("open-breaker-is-not-load"),
        "slow-to-recover",
        "db",
        Some("web -> db: breaker open=2s, timeout 200ms"),
    );

    assert_finds(
        case!("long-timeout-is-not-load"),
        "slow-to-recover",
        "crash hot",
        Some("web -> hot: share 10%, timeout 500ms"),
    );

    assert_finds(
        case!("timeout-shorter-than-work"),
        "misses-without-fault",
        "stop",
        Some("people -> web: timeout 2s"),
    );
}

#[test]
fn a_pair_is_found_if_no_single_fault_breaks_the_design() {
    let script = super::example!("backlog").script(true, 1);
    let found = search(&script.setup).0.script.unwrap();
    assert!(found.contains("surge") && found.contains("fault worker"), "{found}");
    let mut audit =
        Search::for_verdict(&script.setup, crate::spec::search::Verdict::SlowToRecover).unwrap();
    while audit.advance(u64::MAX) {}
    assert_eq!(audit.report().verdict, "withstands");
}

/// Generates designs with two tiers under a light load, some of which are metastable.
fn arb_two_tiers() -> impl Strategy<Value = String> {
    let front = select(
        &[
            "people -> web: timeout 2s",
            "balancer lb\npeople -> lb: timeout 2s\nlb -> web: timeout 1s",
        ][..],
    );

    let back = select(
        &[
            "web -> db:",
            "web -> db: share 30%,",
            "web -> db: optional,",
            "cache items keys=40 ttl=10s\nweb -> items: timeout 2s\nitems -> db:",
        ][..],
    );

    let policies = select(
        &[
            "",
            "retry attempts=5 backoff=0ms,",
            "retry budget=10%,",
            "breaker window=5,",
            "breaker window=5 open=20s,",
        ][..],
    );

    (front, back, policies, 1..=2, 1..=2, select(&[3, 200][..])).prop_map(
        |(front, back, policies, webs, dbs, queue)| {
            format!(
                "users people rate=12\nservice web replicas={webs} threads=40 work=2ms\n\
             database db replicas={dbs} threads=2 work=50ms spread=constant queue={queue}\n\
             {front}\n{back} {policies} timeout 300ms\ngoal 95% within 1s\n"
            )
        },
    )
}

/// Returns the tally of the 100 s before the last 5 s.
fn late_tally(run: &SystemRun) -> Tally {
    let end = run.now().0 / 1_000_000 - 5;
    run.spec().trackers[0].tally(end - 100..end)
}

proptest! {
    #![proptest_config(fixed_seed_config(effort(8, 200)))]

    #[test]
    fn claims_hold_in_much_longer_runs_with_other_seeds(text in arb_two_tiers()) {
        let (report, _) = search(&setup_with_design(&text, 1));
        if let Some(script) = report.script && report.verdict != "misses-without-fault" {
            let mut script = parse_script(&script);
            let down = (100..105).filter(|seed| {
                script.setup.seed = *seed;
                late_tally(&play_script(&script, 400, |_, _| {})).share_in_time() < 0.95
            });
            // The mildest fault is near the threshold at which a system collapses, so other seeds may get away.
            let expected = if report.verdict == "stays-down" { 1..=5 } else { 0..=0 };
            prop_assert!(expected.contains(&down.count()), "{}\n{text}", report.description);
        }
        for part in Design::parse(&text).unwrap().parts.iter().filter(|it| it.kind != DesignPartKind::Users) {
            let mut run = start_run(&setup_with_design(&text, 100)).unwrap();
            play_until(&mut run, 5, &mut { u64::MAX });
            run.apply(&Input::Crash(part.nodes().last().unwrap())).unwrap();
            play_until(&mut run, 200, &mut { u64::MAX });
            let is_listed = report.single_points_of_failure.iter().any(|it| it.ends_with(&part.name));
            // Near the goal of 95 %, another seed may give another verdict.
            let share = late_tally(&run).share_in_time();
            prop_assert!(if is_listed { share < 0.98 } else { share > 0.85 }, "{}: {share}\n{text}", part.name);
        }
    }
}

#[test]
fn dropped_jobs_outrank_a_goal_that_is_missed_for_a_moment() {
    let design = "users people rate=20\nservice web threads=32\nqueue jobs\nservice worker threads=32\n\
        people -> web: timeout 2s\nweb -> jobs: timeout 1s\njobs -> worker";
    assert_finds(
        setup_with_design(design, 1),
        "misses-goal",
        "fault worker",
        Some("queue jobs delay=3s"),
    );
}

#[test]
fn following_the_advice_serves_the_users_while_any_replica_is_down() {
    for text in
        [include_str!("searches/timeout-advice.txt"), include_str!("searches/resilience4j.txt")]
    {
        let advised = |text: &String| Some(search(&setup_with_design(text, 1)).1?.design);
        let text = std::iter::successors(Some(text.to_string()), advised).take(5).last().unwrap();
        for part in Design::parse(&text).unwrap().parts.iter().filter(|it| it.replicas() > 1) {
            let mut run = start_run(&setup_with_design(&text, 100)).unwrap();
            play_until(&mut run, 5, &mut { u64::MAX });
            run.apply(&Input::Crash(part.id.replica(2))).unwrap();
            play_until(&mut run, 110, &mut { u64::MAX });
            assert!(late_tally(&run).share_in_time() >= 0.95, "{}\n{text}", part.name);
        }
    }
}
