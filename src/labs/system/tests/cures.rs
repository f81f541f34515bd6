//! Tests each cure against a closed form, and its two examples against the same design without it.

use std::ops::Range;

use faultline_kit::Run;
use faultline_sim::rng::{Purpose, Rng};

use super::formulas::{assert_near, build_script, mean_over_seeds, ratio, total_counts};
use super::{node_named, parse_script, play_script};
use crate::{LAB, SystemRun};

fn calls_per_request(run: &SystemRun, callee: &str) -> f64 {
    ratio(total_counts(run, callee).calls, total_counts(run, "people").calls)
}

#[test]
fn a_passed_deadline_allows_deadline_divided_by_timeout_attempts() {
    let design = "users people rate=5; service web work=1ms spread=constant; database db threads=200 work=10s spread=constant; \
                  people -> web: timeout 350ms; web -> db: deadline, retry attempts=10 backoff=0ms, timeout 100ms";
    let attempts = |design: &str| {
        mean_over_seeds(design, "5s crash people", 7, |run| {
            ratio(total_counts(run, "db").calls, total_counts(run, "web").calls)
        })
    };
    assert_near(attempts(design), 3.5_f64.ceil(), 0.0);
    assert_near(attempts(&design.replace("deadline, ", "")), 10.0, 0.0);
}

#[test]
fn no_call_holds_a_thread_or_a_permit_after_its_deadline() {
    for seed in 0..48 {
        let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
        let mut clauses = vec!["deadline"];
        for clause in [
            "retry attempts=4 backoff=900ms",
            "bulkhead 3",
            "timeout 70ms",
            "breaker",
            "hedge 30ms",
        ] {
            if rng.below(3) > 0 {
                clauses.insert(rng.below(clauses.len() as u64 + 1) as usize, clause);
            }
        }

        let design = format!(
            "users people; service web; database db replicas=2 work={}ms; people -> web: timeout {}ms; web -> db: {}",
            1 + rng.below(400),
            50 + rng.below(300),
            clauses.join(", ")
        );

        let mut run =
            play_script(&build_script(&design, "0s fault db1 refusing", seed), 1, |_, _| {});
        for _ in 0..1_000 {
            run.skip();
            // A thread waits, and a permit is taken, only for a call in progress.
            let caller = &node_named(&run, "web").base.caller;
            assert!(
                caller.earliest_request_deadline().is_none_or(|it| run.now() <= it),
                "{design}"
            );
            assert!(caller.is_within_bounds(), "{design}");
        }
    }
}

#[test]
fn a_hedge_gives_the_minimum_of_two_shifted_exponential_times() {
    // Messages add 4 ms, so the copy is sent if the work takes more than 100 ms.
    let design = "users people; database db replicas=2 threads=200 work=100ms; people -> db: hedge 104ms; goal 99% within 304ms";
    let sent = |run: &SystemRun| calls_per_request(run, "db1") + calls_per_request(run, "db2");
    assert_near(mean_over_seeds(design, "", 30, sent), 1.0 + libm::exp(-1.0), 0.01);
    let late = |run: &SystemRun| 1.0 - run.spec().trackers[0].tally(0..29).share_in_time();
    assert_near(mean_over_seeds(design, "", 30, late), libm::exp(-3.0) * libm::exp(-1.96), 0.0015);
}

#[test]
fn by_the_pigeonhole_principle_three_untried_replicas_get_past_two_bad_ones() {
    let design =
        "users people; database db replicas=4; people -> db: retry attempts=3 replica=other";
    let errors = |design: &str| {
        mean_over_seeds(design, "0s fault db1 refusing\n0s fault db2 refusing", 5, |run| {
            total_counts(run, "people").errors as f64
        })
    };
    assert_near(errors(design), 0.0, 0.0);
    assert!(errors(&design.replace("other", "any")) > 10.0);
}

#[test]
fn an_outage_drops_rate_times_its_excess_over_all_delays() {
    let design = "users people rate=20 arrivals=constant; queue jobs deliveries=3 delay=2s; service worker; people -> jobs; jobs -> worker";
    let dropped = |run: &SystemRun| run.spec().dropped_jobs as f64;
    let measured =
        mean_over_seeds(design, "1s fault worker refusing\n11s command worker mend", 16, dropped);
    assert_near(measured, 20.0 * (10.0 - 2.0 * 2.0), 1.0);
}

#[test]
fn merged_misses_make_one_call_per_renewal_cycle() {
    let design = "users people; cache items keys=1 ttl=1s misses=merged; database db threads=200 work=500ms spread=constant; people -> items; items -> db";
    // A cycle is the time to live, the wait for the next request, and the call.
    let calls = mean_over_seeds(design, "", 60, |run| total_counts(run, "db").calls as f64);
    assert_near(calls, 60.0 / (1.0 + 0.02 + 0.504), 1.0);
}

#[test]
fn a_linear_slow_start_gives_one_of_two_replicas_a_share_of_one_minus_ln_2() {
    let design = "users people rate=100 arrivals=constant; balancer lb ramp=20s every=100ms down=1 up=1; service web replicas=2; people -> lb; lb -> web";
    let run =
        play_script(&build_script(design, "1s crash web1\n2s restart web1", 1), 22, |_, _| {});
    assert_near(ratio(total_counts(&run, "web1").calls, 2_000), 1.0 - std::f64::consts::LN_2, 0.01);
}

#[test]
fn autoscaling_reaches_the_count_of_littles_law_after_its_lag() {
    let design = "users people rate=25 arrivals=constant; balancer lb scale=25% lag=5s min=2; service web replicas=10 threads=8 work=100ms spread=constant; people -> lb; lb -> web";
    let mut counts = Vec::new();
    play_script(
        &build_script(design, "10s fault people surge 400%\n20s command people mend", 1),
        40,
        |_, run| {
            counts.push(node_named(run, "lb").base.caller.routes[0].rotation.in_use().count());
        },
    );

    // 100 requests a second take 104 ms each, and a replica should have 2 in flight: 10.4 / 2 is rounded up.
    assert_eq!([15, 17, 34, 37].map(|second| counts[second]), [2, 6, 6, 2]);
}

/// Returns by how many percentage points a cure raises the share that is served in time in a scenario. Replacing `cure`
/// by `plain` removes the cure.
fn gain(id: &str, cure: &str, plain: &str, seconds: Range<u64>) -> f64 {
    let text = LAB.scenario(id).unwrap().script;
    assert!(text.contains(cure), "{id}");
    let share = |text: &str| {
        play_script(&parse_script(text), seconds.end + 5, |_, _| {}).spec().trackers[0]
            .tally(seconds.clone())
            .share_in_time()
    };
    100.0 * (share(text) - share(&text.replace(cure, plain)))
}

#[test]
fn each_cure_helps_in_one_example_and_hurts_or_fails_in_the_other() {
    for (cure, plain, (helps, helps_in), (other, other_in), hurts) in [
        ("deadline, ", "", ("deadline-helps", 8..14), ("deadline-hurts", 6..11), true),
        (": hedge 1", ": timeout 99", ("hedge-helps", 3..8), ("hedge-hurts", 9..14), true),
        ("=other", "=any", ("other-replica-helps", 3..8), ("other-replica-fails", 3..8), false),
        ("jobs delay=", "jobs redeliver=", ("delay-helps", 2..4), ("delay-hurts", 3..8), true),
        ("=merged", "=separate", ("merged-misses-help", 2..3), ("merged-misses-hurt", 3..4), true),
        ("ramp=", "lag=", ("slow-start-helps", 6..12), ("slow-start-hurts", 7..12), true),
        (
            "replicas=4",
            "replicas=1",
            ("autoscaling-helps", 7..12),
            ("autoscaling-fails", 2..6),
            false,
        ),
    ] {
        let helped = gain(helps, cure, plain, helps_in);
        let harmed = gain(other, cure, plain, other_in);
        assert!(helped > 10.0, "{helps}: {helped}");
        assert!(if hurts { harmed < -10.0 } else { harmed == 0.0 }, "{other}: {harmed}");
    }
}
