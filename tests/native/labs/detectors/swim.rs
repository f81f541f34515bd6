//! SWIM, tested against memberlist's test suite and measured against the paper over many seeds. Memberlist's tests of
//! membership updates are in the lab's `precedence.rs`.

use faultline_kit::detection::suspicion::{Suspicion, min_timeout, retransmissions};
use faultline_sim::{NodeId, Span, Time};

use super::{assert_close, measure_metrics, run_with_seed};

// ---- memberlist: suspicion_test.go, util_test.go ----

/// Returns a suspicion with this number of confirmations.
fn confirmed_suspicion(confirmations: u8, needed: u32) -> Suspicion {
    let mut suspicion = Suspicion::new(NodeId::server(1), Time::ZERO);
    for from in 0..confirmations {
        suspicion.confirm(NodeId::server(2 + from), needed);
    }
    suspicion
}

#[test]
fn memberlist_remaining_suspicion_time() {
    let least = Span::from_secs(2);
    let most = Span::from_secs(30);
    // (confirmations, elapsed ms, remaining ms). Confirmations beyond the required number do not count.
    for (count, elapsed, remaining) in [
        (0, 0, 30_000),
        (1, 2_000, 14_000),
        (2, 3_000, 4_810),
        (3, 4_000, -2_000),
        (4, 5_000, -3_000),
        (5, 10_000, -8_000),
    ] {
        let lasts = confirmed_suspicion(count, 3).timeout(3, least, most);
        assert_eq!(lasts.0 as i64 / 1_000 - elapsed, remaining, "{count} confirmations");
    }
}

#[test]
fn memberlist_suspicion_timer() {
    let least = Span::from_ms(500);
    let most = Span::from_secs(2);
    let me = 1;
    let foo = 2;
    let bar = 3;
    let baz = 4;

    let zoo = 5;
    let cases: [(&[(u8, bool)], u64); 6] = [
        (&[], 2_000),
        (&[(me, false), (foo, true)], 1_250),
        (&[(me, false), (foo, true), (foo, false), (foo, false)], 1_250),
        (&[(me, false), (foo, true), (bar, true)], 810),
        (&[(me, false), (foo, true), (bar, true), (baz, true)], 500),
        (&[(me, false), (foo, true), (bar, true), (baz, true), (zoo, false)], 500),
    ];

    for (confirmations, expected) in cases {
        let mut suspicion = Suspicion::new(NodeId::server(me), Time::ZERO);
        for (from, news) in confirmations {
            assert_eq!(suspicion.confirm(NodeId::server(*from), 3), *news);
        }
        let lasts = suspicion.timeout(3, least, most).0 / 1_000;
        // memberlist allows 25 ms either way.
        assert!(lasts.abs_diff(expected) <= 25, "{lasts} ms is not {expected} ms");
    }
}

#[test]
fn memberlist_suspicion_timeout_and_retransmit_limit() {
    // util_test.go: TestSuspicionTimeout, TestRetransmitLimit.
    for (nodes, expected) in [(5, 1_000), (10, 1_000), (50, 1_698), (100, 2_000), (500, 2_698)] {
        let timeout = min_timeout(3, nodes, Span::from_secs(1)).0 / 1_000 / 3;
        assert_eq!(timeout, expected, "{nodes} nodes");
    }
    for (nodes, expected) in [(0, 0), (1, 3), (99, 6)] {
        assert_eq!(retransmissions(3, nodes), expected, "{nodes} nodes");
    }
}

// ---- over many seeds ----

/// With only the link between n1 and n2 cut, the two members reach each other through indirect probes and are right to
/// trust each other. A member whose links are all cut counts as failed.
#[test]
fn member_is_considered_alive_while_indirect_probes_succeed() {
    let text = "lab swim seed=1\n1s cut n1 n2\n+1ms cut n2 n1\n+30s expect all-judged-right\n\
                +1ms partition n2 | n1 n3 n4 n5 n6 n7 n8\n+1ms expect not all-judged-right\n\
                +30s expect all-judged-right\n+1ms expect no-false-alarm\n+1ms stop\n";
    for seed in 0..20 {
        let outcome = run_with_seed(text, seed);
        assert!(
            outcome.is_success(),
            "seed {seed}: {:?} {:?}",
            outcome.problems,
            outcome.violations
        );
    }
}

/// Das et al. 2002, §3.1: with random probe targets, a failed node is probed in a given period with probability 1 − (1
/// − 1/(n−1))^(n−1). The first suspicion therefore takes e/(e − 1) periods on average.
#[test]
fn the_mean_time_to_first_suspicion_matches_the_swim_paper() {
    // All members start their periods at the same time. The crash is in the middle of a period, and a suspicion starts
    // at the end of a period.
    let text = "lab swim seed=1 members=20 probing=random helpers=0\n2100ms crash n20\n+4s stop\n";
    let mut periods = 0;
    for seed in 0..300 {
        let [to, _] = measure_metrics(text, seed, ["to the first suspicion", "false alarms"]);
        assert!(to > 0, "seed {seed}: no node suspects it");
        // Count whole periods from the first period boundary, which is 100 ms after the crash. The count includes the
        // period in which the node is probed.
        periods += (to - 100_000) / 200_000;
    }

    let mean = periods as f64 / 300.0;
    // The exact value, excluding the failed node, is 1 / (1 − (1 − 1/19)^19) = 1.56. Four standard deviations are
    // 0.22.
    assert_close(mean, std::f64::consts::E / (std::f64::consts::E - 1.0), 0.22);
}

/// Das et al. 2002, §3.1: with SWIM the load per member does not grow with the group's size, but with all-to-all
/// heartbeats it does.
#[test]
fn message_load_per_member_is_independent_of_cluster_size() {
    let load = |members: u64, detector: &str| {
        let text = format!("lab swim seed=1 members={members} detector={detector}\n5s stop\n");
        measure_metrics(&text, 1, ["messages per node and 100 periods", "false alarms"])[0]
    };
    for members in [5, 20, 50] {
        let swim = load(members, "swim");
        assert!((180..=220).contains(&swim), "{members} members: {swim}");
        let all = load(members, "all-to-all");
        assert!(all.abs_diff((members - 1) * 100) <= (members - 1) * 5, "{members} members: {all}");
    }
}

/// The run has twenty-five periods of 200 ms, followed by five of one second.
#[test]
fn message_load_metric_accounts_for_a_protocol_period_change() {
    for (detector, expected) in [("swim", 200), ("all-to-all", 700)] {
        let text =
            format!("lab swim seed=1 detector={detector}\n5s set period_ms 1000\n+5s stop\n");
        let [load, _] =
            measure_metrics(&text, 1, ["messages per node and 100 periods", "false alarms"]);
        assert!(load.abs_diff(expected) <= expected / 10, "{detector}: {load}");
    }
}

/// All-to-all heartbeats are the baseline that SWIM is compared with. Each member waits for a timeout P (the period
/// times the number of missed heartbeats allowed), plus one latency for the heartbeat that is then due. The last
/// heartbeat was sent up to one period before the crash, and may arrive one latency after the crash. All members
/// therefore detect the crash within (P − period + latency, P + 2 latencies]. A member declares a failure as soon as it
/// suspects another member.
#[test]
fn all_to_all_heartbeating_detects_a_crash_after_each_local_timeout() {
    let lab = faultline::labs::find("swim").expect("it is in the catalogue");
    let of = |param| lab.param(param).expect("the parameter exists").default;
    let period = Span::from_ms(of("period_ms"));
    let patience = period.0 * of("missed");
    let latency = of("latency_ms_max") * 1_000;

    let text = "lab swim seed=1 members=10 detector=all-to-all\n2100ms crash n5\n+8s stop\n";
    for seed in 0..100 {
        let [first, all] =
            measure_metrics(text, seed, ["to the first suspicion", "until all know"]);
        let [from, to] = [patience - period.0 + latency, patience + 2 * latency + 1];
        assert!(from < first && first < all && all <= to, "seed {seed}: {first} and {all} µs");
        let [alarms, _] = measure_metrics(text, seed, ["false alarms", "until all know"]);
        assert_eq!(alarms, 0, "seed {seed}");
    }
}

/// With loss rate p, a member is declared failed when m consecutive heartbeats are lost after a delivered heartbeat.
/// That gives pᵐ(1 − p) false alarms per heartbeat.
#[test]
fn all_to_all_heartbeating_matches_the_analytical_false_alarm_rate() {
    let text =
        "lab swim seed=1 members=10 detector=all-to-all missed=2 loss_percent=20\n60s stop\n";
    let alarms: u64 = (0..20)
        .map(|seed| measure_metrics(text, seed, ["false alarms", "until all know"])[0])
        .sum();
    // Each of the 20 runs has 300 periods and 90 ordered pairs of members. A member that has been declared failed must
    // refute that declaration before it can be declared failed again.
    let expected = 20.0 * 300.0 * 90.0 * 0.2 * 0.2 * 0.8;
    assert_close(alarms as f64 / expected, 1.0, 0.1);
}

/// A heartbeat that is merely late does not count as missed.
#[test]
fn all_to_all_heartbeating_raises_no_false_alarms_without_packet_loss() {
    for seed in 0..20 {
        let text = "lab swim seed=1 detector=all-to-all missed=2\n30s stop\n";
        assert_eq!(measure_metrics(text, seed, ["false alarms"; 2])[0], 0, "seed {seed}");
    }
}

/// After n5 has lost its disk, its own incarnation number is lower than the number that the other members remember for
/// n5.
#[test]
fn restart_with_a_wiped_disk_violates_no_incarnation_invariant() {
    let text = "lab swim seed=1 members=5\n1s crash n5\n+1s restart n5\n+1s crash n5\n+0ms wipe n5\n\
                +1s restart n5\n+10s expect all-judged-right\n+0ms stop\n";
    for seed in 0..20 {
        let outcome = run_with_seed(text, seed);
        assert!(
            outcome.is_success(),
            "seed {seed}: {:?} {:?}",
            outcome.problems,
            outcome.violations
        );
    }
}

/// One of fifty members crashes, and the other forty-nine must learn of it in time.
#[test]
fn gossip_disseminates_a_failure_to_all_members_in_bounded_time() {
    let text = "lab swim seed=1 members=50\n2100ms crash n20\n+30s stop\n";
    for seed in 0..5 {
        let [first, all] =
            measure_metrics(text, seed, ["to the first suspicion", "until all know"]);
        // Allow a few periods for the first suspicion, the longest time allowed for refuting the suspicion (4 × 1.698 ×
        // 3 periods), and a few periods for the gossip.
        assert!(first > 0 && first < 2_000_000, "seed {seed}: {first} µs");
        assert!(all > first && all < 2_000_000 + 4_080_000 + 2_000_000, "seed {seed}: {all} µs");
    }
}
