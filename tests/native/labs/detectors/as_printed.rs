//! Each flaw in the code printed in the course text has its own rule and witness (a script that exposes the flaw). The
//! `as-printed` variant, which runs that code, reproduces the numbers quoted for each flaw. The testkit checks that
//! each witness behaves differently in the flawed variant and in the corrected variant.

use faultline_kit::RuleText;
use faultline_sim::{Span, Time};

use super::{firings, measure_metrics};

const FLAW_COUNTS_BY_LAB: [(&str, &str, u64); 4] =
    [("heartbeat", "HB", 9), ("health", "HC", 9), ("phi", "PH", 7), ("supervisor", "SV", 7)];

#[test]
fn every_as_printed_flaw_has_a_dedicated_rule_and_a_witness() {
    for (lab, prefix, flaws) in FLAW_COUNTS_BY_LAB {
        let lab = faultline::labs::find(lab).expect("it is in the catalogue");
        let rules = lab.rulebook().rules;
        let witnesses: Vec<(&str, &str)> = lab
            .variants
            .iter()
            .flat_map(|it| it.witnesses.iter().map(|witness| (it.name, witness.flaw)))
            .collect();

        for number in 1..=flaws {
            let flaw = format!("{prefix}-{number}");
            // In the course's code, flaw PH-1 masks flaws PH-4 and PH-7, so the `as-printed` variant cannot show them.
            // Each of the two has its own mutation instead.
            let hidden = ["PH-4", "PH-7"].contains(&flaw.as_str());
            let own = |rule: &&RuleText| {
                rule.name.starts_with("printed_") != hidden
                    && rule.cite.starts_with(&format!("{flaw}, "))
            };

            assert_eq!(rules.iter().filter(own).count(), 1, "{flaw}");
            let shown = |(variant, shown): &(&str, &str)| {
                *shown == flaw && (*variant == "as-printed") != hidden
            };
            assert!(witnesses.iter().any(shown), "{flaw} has no witness");
        }
    }
}

/// Returns the time and reason of each firing of a rule.
fn rule_firings(text: &str, rule: &str) -> Vec<(Time, String)> {
    firings(&text.parse().expect("the script is valid"), rule)
}

fn to_seconds(span: Span) -> f64 {
    span.0 as f64 / 1e6
}

// ---- the heartbeat monitor: 5 s interval, threshold 3, checks at 5, 10, 15 … s ----

const HEARTBEAT_SETUP: &str = "lab heartbeat seed=1 variant=as-printed monitors=1 interval_ms=5000 threshold=3 \
                       latency_ms_min=0 latency_ms_max=0";

#[test]
fn hb_1_one_crash_triggers_nine_recoveries_in_a_minute() {
    // The node's last heartbeat arrives just after the tick at 60 s.
    let text =
        format!("{HEARTBEAT_SETUP} nodes=1\n60s command n1 beat\n+1us crash n1\n+60s stop\n");
    assert_eq!(measure_metrics(&text, 1, ["recoveries", "false alarms"]), [9, 0]);
}

#[test]
fn hb_2_crash_detection_exceeds_the_timeout_by_up_to_5s() {
    for (after_the_tick, expected) in [("0ms", 20.0), ("2500ms", 17.5), ("4999ms", 15.001)] {
        let text = format!(
            "{HEARTBEAT_SETUP} nodes=1\n60s expect nobody-suspected\n+{after_the_tick} command n1 beat\n\
             +1us crash n1\n+30s stop\n"
        );
        let [took, _] = measure_metrics(&text, 1, ["last detection", "recoveries"]);
        let took = to_seconds(Span(took));
        assert!((took - expected).abs() < 0.000_1, "{after_the_tick}: {took} s, not {expected}");
    }
}

#[test]
fn hb_3_blocking_recovery_delays_detection_of_a_second_crash() {
    let text = format!(
        "{HEARTBEAT_SETUP} nodes=3 recovery_ms=60000\n0s crash n1\n99s crash n3\n+1s stop\n"
    );
    let text = text.replace("+1s stop", "345s stop");
    let [took, alarms] = measure_metrics(&text, 1, ["last detection", "false alarms"]);
    assert_eq!((took / 1_000_000, alarms), (340 - 99, 0));
}

/// With a simulated clock, the course's code detects the crash after 3620 s: the hour by which the clock was set back,
/// plus the 20 s that detection takes anyway (flaw HB-2).
#[test]
fn hb_4_one_hour_clock_rollback_delays_detection_by_an_hour() {
    let text = format!(
        "{HEARTBEAT_SETUP} nodes=1\n60s command n1 beat\n+1us crash n1\n+1s fault m1 clock-back 3600s\n\
         +3700s stop\n"
    );
    let [took, _] = measure_metrics(&text, 1, ["last detection", "recoveries"]);
    assert!((to_seconds(Span(took)) - 3_620.0).abs() < 0.000_1, "{took} µs");
}

// ---- the health checker: a round every 30 s ----

const HEALTH_SETUP: &str = "lab health seed=1 variant=as-printed check_ms=30000 timeout_ms=5000 request_ms=60000 \
                       latency_ms_min=0 latency_ms_max=0";

#[test]
fn hc_4_each_check_still_takes_5s_during_a_database_outage() {
    let text = format!("{HEALTH_SETUP} servers=10\n1s fault d1 refuse\n+1ms crash x1\n150s stop\n");
    let rounds = rule_firings(&text, "printed_round");
    let apart = rounds[2].0.since(rounds[1].0);
    assert!((to_seconds(apart) - (30.0 + 10.0 * 5.0)).abs() < 0.1, "{apart}");
}

#[test]
fn hc_5_one_failed_optional_service_makes_all_ten_servers_unhealthy() {
    let text = format!("{HEALTH_SETUP} servers=10\n1s crash x1\n100s stop\n");
    let verdicts = rule_firings(&text, "printed_verdict");
    let healthy = verdicts.iter().rev().take(10).filter(|(_, why)| why.ends_with("true"));
    assert_eq!((verdicts.len() >= 10, healthy.count()), (true, 0));
}

#[test]
fn hc_7_one_outage_raises_120_alerts_an_hour() {
    let text = format!("{HEALTH_SETUP} servers=2\n1s command s1 load 95\n3601s stop\n");
    assert_eq!(rule_firings(&text, "printed_alert").len(), 120);
}

// ---- the supervisor: at most 3 restarts in 300 s, with 5 s between stop and start ----

const SUPERVISOR_SETUP: &str = "lab supervisor seed=1 variant=as-printed workers=1 restarts_max=3 window_ms=300000 \
                       grace_ms=5000 beat_ms=1000 patience_ms=5000 request_ms=60000 latency_ms_min=0 \
                       latency_ms_max=0";

#[test]
fn sv_1_failed_restart_attempts_are_never_counted() {
    let text = format!(
        "{SUPERVISOR_SETUP}\n10s fault w1 bad-config\n+1ms fault w1 exit\n+5000100ms stop\n"
    );
    assert_eq!(rule_firings(&text, "printed_start").len(), 1_000);
    assert_eq!(rule_firings(&text, "printed_return_true").len(), 0);
    assert_eq!(rule_firings(&text, "printed_too_many").len(), 0);
}

#[test]
fn sv_2_exception_in_stop_prevents_all_restarts() {
    let text = format!("{SUPERVISOR_SETUP} stop_raises=on\n10s fault w1 exit\n+1000s stop\n");
    assert_eq!(rule_firings(&text, "printed_start").len(), 0);
}

#[test]
fn sv_4_two_hour_clock_rollback_blocks_restarts_for_two_hours() {
    let text = format!(
        "{SUPERVISOR_SETUP}\n10s fault w1 exit\n20s fault w1 exit\n30s fault w1 exit\n\
         40s fault s1 clock-back 7200s\n1000s fault w1 exit\n8000s stop\n"
    );
    let starts = rule_firings(&text, "printed_start");
    // The first restart was at 10 s. That restart drops out of the supervisor's restart window after 300 s, plus the
    // two hours by which the clock was set back.
    let last = to_seconds(starts[3].0.since(Time::ZERO));
    assert!((last - (10.0 + 300.0 + 7_200.0 + 5.0)).abs() < 2.0, "{last} s");
}

/// After restarts at 0, 100 and 200 s and a crash at 300 s, an OTP supervisor terminates, but the course's code
/// restarts the worker again.
#[test]
fn sv_5_fourth_restart_is_allowed_exactly_at_the_window_boundary() {
    let text = format!(
        "{SUPERVISOR_SETUP}\n10s fault w1 exit\n110s fault w1 exit\n210s fault w1 exit\n\
         310s fault w1 exit\n330s stop\n"
    );
    assert_eq!(rule_firings(&text, "printed_forget").len(), 1);
    assert_eq!(rule_firings(&text, "printed_start").len(), 4);
}

#[test]
fn sv_6_restarts_resume_after_300_s_without_escalation() {
    let text = format!(
        "{SUPERVISOR_SETUP}\n10s fault w1 exit\n20s fault w1 exit\n30s fault w1 exit\n40s fault w1 exit\n\
         330s expect not operator-called\n+1ms stop\n"
    );
    let starts = rule_firings(&text, "printed_start");
    let last = to_seconds(starts[3].0.since(starts[0].0));
    assert_eq!(starts.len(), 4);
    assert!((last - 300.0).abs() < 2.0, "{last} s");
}
