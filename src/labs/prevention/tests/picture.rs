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
            let [canary, others] = &drawn.subject::<Release>().groups;
            let page = &drawn.scene.service;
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
fn answers_flow_at_rest_but_not_over_a_cut_link() {
    let flows = |lines| {
        let drawn = Drawn::after(&format!("lab prevention seed=1; {lines} stop"));
        drawn.marks().iter().any(|it| it.key.0.0 == "stream")
    };
    assert_eq!(["3s", "3s cut s1 g1; +1ms", "3s cut g1 c1; +1ms"].map(flows), [true, false, false]);
}

#[test]
fn a_fault_between_the_users_and_the_servers_is_named_at_the_router() {
    let is_named = |fault| {
        after_release(&format!("2s {fault}; 4s")).subject::<Release>().router_trouble.is_some()
    };
    assert_eq!(["cut g1 c1", "slow g1 200ms", "crash s1"].map(is_named), [true, true, false]);
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let groups = &drawn.subject::<Release>().groups;
        let failed: u64 = groups.iter().map(|it| it.recent.failed).sum();
        count.total() == 0 || failed == u64::from(drawn.scene.service.failing)
    });
}

#[test]
fn the_next_step_does_not_depend_on_a_slow_router() {
    let drawn = Drawn::after(
        "lab prevention seed=1065; 1587ms slow g1 200ms; 1933ms fault r1 bug; 1933ms command r1 release; 4018ms stop",
    );
    assert!(drawn.scene.stage.acts[1].label.contains("20"));
}
