//! Tests that the picture stays true when nodes are crashed, paused, slow or cut off.

use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::view::Release;

/// Releases a version after one second, and runs these lines.
fn after_release(lines: &str) -> Drawn {
    Drawn::after(&format!("lab prevention seed=1; 1s command r1 release; {lines} stop"))
}

#[test]
fn the_crosses_mark_the_users_whose_requests_fail() {
    for (fault, expected) in [
        ("crash r1", [false, false]),
        ("crash s1", [false, true]),
        ("pause s2", [true, false]),
        ("crash g1", [true, true]),
    ] {
        let drawn = after_release(&format!("4s {fault}; 5300ms"));
        assert_eq!(
            drawn.subject::<Release>().groups.each_ref().map(|it| it.failing > 0),
            expected,
            "{fault}"
        );
    }
}

#[test]
fn users_behind_a_slow_router_are_not_drawn_as_served() {
    let drawn = Drawn::after("lab prevention seed=324; 5106ms slow g1 200ms; 11639ms stop");
    assert!(drawn.subject::<Release>().groups.iter().all(|it| it.failing == it.size));
}

#[test]
fn the_gate_compares_only_while_it_gets_counts() {
    for (fault, expected) in [
        ("expect not failure", true),
        ("pause r1", false),
        ("cut g1 r1", false),
        ("pause c1", false),
    ] {
        assert_eq!(
            after_release(&format!("4s {fault}; 5s")).subject::<Release>().gets_counts,
            expected,
            "{fault}"
        );
    }
}

#[test]
fn the_sample_size_is_needed_only_to_pass() {
    assert_eq!(after_release("5s").subject::<Release>().awaited_sample(), Some(150));
    let drawn =
        Drawn::after("lab prevention seed=1; 1s fault r1 bug; 1s command r1 release; 12s stop");
    let release = drawn.subject::<Release>();
    assert_eq!((release.new_counts.total, release.awaited_sample()), (83, None));
}

#[test]
fn the_old_version_is_current_after_a_release_is_abandoned() {
    assert!(
        after_release("4s command r1 mend; 5s")
            .subject::<Release>()
            .groups
            .iter()
            .all(|it| it.version == 1)
    );
}

#[test]
fn the_axis_includes_a_high_failure_rate() {
    let drawn = Drawn::after(
        "lab prevention seed=1 step_percent=25; 1s fault r1 load-bug; 1s command r1 release; 41s stop",
    );
    let release = drawn.subject::<Release>();
    assert!((4_000..=release.axis_end()).contains(&release.new_counts.confidence_interval().1));
}

#[test]
fn the_groups_add_up_to_the_count_of_the_page() {
    for faults in [
        "6s crash r1; 7s cut s1 g1",
        "6s pause r1; 7s crash s2",
        "7s slow s1 400ms",
        "7s slow g1 200ms",
        "5s slow s2 1ms",
    ] {
        for end in [8_100, 9_251, 11_012] {
            let release = "lab prevention seed=1; 1s fault r1 bug; 1s command r1 release";
            let drawn = Drawn::after(&format!("{release}; {faults}; {end}ms stop"));
            let ([canary, others], page) =
                (&drawn.subject::<Release>().groups, &drawn.scene.service);
            let mut sum = canary.recent;
            sum.add(others.recent);
            assert_eq!(
                [sum.failed, sum.total],
                [page.failing, page.total].map(u64::from),
                "{faults}; {end}"
            );
            assert_eq!(canary.failing + others.failing > 0, page.failing > 0, "{faults}; {end}");
        }
    }
}

#[test]
fn a_harmless_delay_is_not_blamed_for_the_failures_of_the_other_group() {
    let drawn = after_release("5s pause r1; 5s slow s1 100ms; 5s crash s2; 8s");
    assert_eq!(drawn.subject::<Release>().groups.each_ref().map(|it| it.failing), [10, 0]);
}

#[test]
fn answers_flow_at_rest_but_not_over_a_cut_link() {
    let flows = |lines| {
        let drawn = Drawn::after(&format!("lab prevention seed=1; {lines} stop"));
        drawn.marks().iter().any(|it| it.key.0.0 == "stream")
    };
    assert_eq!(["3s", "3s cut s1 g1; +1ms", "3s cut g1 c1; +1ms"].map(flows), [true, false, false]);
}

#[test]
fn the_served_count_omits_the_normal_failures_that_the_gate_counts() {
    let drawn = Drawn::after("lab prevention seed=9558; 5523ms stop");
    assert!(drawn.subject::<Release>().old_counts.failed > 0);
    assert_eq!((drawn.scene.service.failing, drawn.scene.service.total), (0, 97));
}

#[test]
fn a_fault_between_the_users_and_the_servers_is_named_at_the_router() {
    let is_named = |fault| {
        after_release(&format!("2s {fault}; 4s")).subject::<Release>().router_trouble.is_some()
    };
    assert_eq!(["cut g1 c1", "slow g1 200ms", "crash s1"].map(is_named), [true, true, false]);
}

#[test]
fn a_committed_fault_is_shown_before_its_release() {
    let drawn = Drawn::after("lab prevention seed=1; 1s fault r1 bug; 2s stop");
    assert!(drawn.subject::<Release>().has_unreleased_fault);
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let groups = &drawn.subject::<Release>().groups;
        let failed: u64 = groups.iter().map(|it| it.recent.failed).sum();
        count.total == 0 || failed == u64::from(drawn.scene.service.failing)
    });
}

#[test]
fn timeouts_are_not_credited_to_the_bug() {
    let names_timeouts = |fault: &str| {
        let script = format!(
            "lab prevention seed=7996; 3s fault r1 bug; 3s command r1 release; {fault}20s stop"
        );
        Drawn::after(&script).texts().any(|it| it.contains("timeouts"))
    };
    assert_eq!(["", "5517ms cut g1 s2; "].map(names_timeouts), [false, true]);
}

#[test]
fn requests_lost_before_the_canary_are_not_credited_to_its_version() {
    let names_losses = |lines| after_release(lines).texts().any(|it| it.contains("got no answer"));
    let runs = ["3400ms", "1400ms cut g1 s1; 2300ms heal all; 3400ms"];
    assert_eq!(runs.map(names_losses), [false, true]);
}

fn shows(lines: &str, words: &str) -> bool {
    after_release(lines).texts().any(|it| it.contains(words))
}

#[test]
fn a_version_that_reaches_no_user_does_not_look_stopped_by_the_gate() {
    let runs = ["5s", "2s cut s2 r1; 5s", "2s pause g1; 5s"];
    assert_eq!(runs.map(|it| shows(it, "has not started")), [false, true, true]);
}

#[test]
fn the_gate_does_not_compare_with_an_old_version_that_is_silent() {
    let words = ["compares both", "omits these timeouts"];
    assert_eq!(words.map(|it| shows("2s crash s1; 6s", it)), [false, true]);
}

#[test]
fn a_version_is_not_withdrawn_while_users_have_it() {
    let runs = ["4s command r1 roll-back; 5s", "3s cut r1 g1; 4s command r1 roll-back; 5s"];
    assert_eq!(runs.map(|it| shows(it, "was withdrawn")), [true, false]);
}

#[test]
fn requests_that_have_not_timed_out_get_no_cross() {
    let drawn = Drawn::after(
        "lab prevention seed=7154; 3506ms fault r1 bug; 3506ms command r1 release; 5934ms crash s2; 7041ms stop",
    );
    assert_eq!(drawn.subject::<Release>().groups.each_ref().map(|it| it.failing), [2, 0]);
}

#[test]
fn an_unused_server_does_not_explain_why_users_fail() {
    let drawn = Drawn::after("lab prevention seed=1; 1s crash s1; 4s stop");
    assert!(drawn.texts().any(|it| it.replace('\u{a0}', " ").contains("server 1, not server 2")));
}

#[test]
fn a_server_with_a_backlog_is_not_idle() {
    assert!(!shows("2s slow s1 400ms; 5s pause c1; 5500ms", "idle"));
}

#[test]
fn lost_counts_are_not_said_to_have_never_existed() {
    assert!(shows("5s crash r1; 6s", "No current counts"));
}

#[test]
fn a_server_that_failed_the_canary_is_not_called_unused() {
    let runs = ["1s crash s2; 1200ms command r1 roll-back; 7s", "4s crash s2; 7s"];
    assert_eq!(runs.map(|it| shows(it, "not in use")), [true, false]);
}

#[test]
fn late_answers_are_not_credited_to_the_version() {
    let drawn =
        Drawn::after("lab prevention seed=1; 1034ms pause s1; 3665ms resume s1; 4069ms stop");
    assert!(drawn.texts().any(|it| it.contains("no answer in time")));
}

#[test]
fn the_backlog_of_a_slow_router_is_counted_after_the_users_have_stopped() {
    assert!(after_release("3s slow g1 200ms; 6s crash c1; 7s").subject::<Release>().gets_counts);
}

#[test]
fn a_cross_that_the_gate_has_not_counted_is_explained() {
    let drawn = Drawn::after(
        "lab prevention seed=2809; 3038ms fault r1 bug; 3038ms command r1 release; 4839ms partition s1 | c1 g1 s2 r1; 6016ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("recent failures")));
}

#[test]
fn a_load_bug_is_dormant_below_its_load() {
    for (rate, expected) in [(100, true), (1_000, false)] {
        let drawn = Drawn::after(&format!(
            "lab prevention seed=1 rate={rate}; 1s fault r1 load-bug; 1s command r1 release; 3500ms stop"
        ));
        assert_eq!(drawn.texts().any(|it| it.contains("dormant")), expected, "{rate}");
    }
}

#[test]
fn nobody_looks_spared_while_a_break_fails_every_request() {
    let drawn = Drawn::after(
        "lab prevention seed=6982; 3741ms partition s1 | c1 g1 s2 r1; 5791ms crash c1; 8599ms restart c1; 9643ms stop",
    );
    assert_eq!(drawn.subject::<Release>().groups.each_ref().map(|it| it.is_outage), [true; 2]);
}

#[test]
fn the_counts_do_not_hide_an_earlier_outage() {
    let drawn = Drawn::after(
        "lab prevention seed=3751; 1227ms slow s2 200ms; 4182ms crash s1; 7099ms restart s1; 10507ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("timeouts")));
}

#[test]
fn nobody_looks_spared_by_a_cut_off_old_version() {
    let drawn = Drawn::after(
        "lab prevention seed=3718; 3551ms fault r1 bug; 3551ms command r1 release; 5337ms cut s1 g1; 5647ms slow c1 200ms; 8131ms stop",
    );
    assert!(drawn.subject::<Release>().groups[1].is_outage);
}

#[test]
fn nobody_looks_spared_while_every_answer_is_late() {
    let drawn = Drawn::after(
        "lab prevention seed=1144; 1712ms fault r1 typo; 1712ms command r1 release; 2780ms slow g1 200ms; 4436ms stop",
    );
    assert!(drawn.subject::<Release>().groups[1].is_outage);
}

#[test]
fn timeouts_of_the_old_version_are_not_drawn_in_the_canary() {
    let drawn = Drawn::after(
        "lab prevention seed=9969; 2019ms set step_percent 25; 2019ms fault r1 load-bug; 2019ms command r1 release; 2765ms cut s1 g1; 5117ms stop",
    );
    assert_eq!(drawn.subject::<Release>().groups[0].failing, 0);
}

#[test]
fn the_next_step_does_not_depend_on_a_slow_router() {
    let drawn = Drawn::after(
        "lab prevention seed=1065; 1587ms slow g1 200ms; 1933ms fault r1 bug; 1933ms command r1 release; 4018ms stop",
    );
    assert!(drawn.scene.stage.acts[1].label.contains("20"));
}

#[test]
fn the_cut_of_a_server_does_not_seem_to_silence_the_users() {
    let drawn = Drawn::after(
        "lab prevention seed=3833; 3350ms crash c1; 4420ms partition s1 | c1 g1 s2 r1; 6294ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("has a cut link")));
}

#[test]
fn a_one_way_cut_is_not_given_the_wrong_direction() {
    assert!(!shows("2s cut g1 s1; 5s", "to the router"));
}

#[test]
fn a_gate_that_cannot_compare_promises_nothing() {
    assert_eq!(["6s", "3s pause s1; 6s"].map(|it| shows(it, "Stops a version")), [true, false]);
}

#[test]
fn a_crashed_review_does_not_seem_to_have_halted_the_version() {
    assert!(!shows("1900ms crash r1; 4s", "Halted"));
}

#[test]
fn an_outage_has_one_cross_per_timeout() {
    let drawn = Drawn::after(
        "lab prevention seed=663; 3758ms pause c1; 4822ms crash s1; 5191ms resume c1; 5901ms stop",
    );
    assert_eq!(drawn.subject::<Release>().groups.iter().map(|it| it.failing).sum::<u64>(), 25);
}
