//! Shedding by deadline keeps the goodput of an overloaded service, at any latency and behind other services.

use faultline_play::{Limits, run_script};

/// Asserts that four threads, which each request holds for `held_ms`, reach 90 % of their capacity in ten seconds.
fn assert_goodput(setup: &str, held_ms: u64) {
    let script = format!("{setup}\n10s expect requests correct >= {}\n+0ms stop", 36_000 / held_ms);
    assert_eq!(
        run_script(&script.parse().unwrap(), Limits::default()).unwrap().problems,
        [],
        "{script}"
    );
}

#[test]
fn shed_serves_nine_tenths_of_its_capacity() {
    for latency in [0, 1, 2, 7, 20, 50] {
        for (layers, work) in [(1, 40), (1, 300), (2, 40), (3, 20)] {
            let setup = format!(
                "lab shed policy=drop-expired rate=400 work=constant work_ms={work} latency_ms={latency} layers={layers}"
            );
            assert_goodput(&setup, work + 2 * latency * (layers - 1));
        }
    }
}

#[test]
fn a_design_serves_nine_tenths_of_its_capacity() {
    let design = "lab system\n| users people rate=300\n| balancer lb probe=none\n| service web threads=4 queue=1000 work=10ms spread=constant shed=late\n\
                  | database db work=30ms spread=constant\n| people -> lb: timeout 1s\n| lb -> web: deadline\n| web -> db: deadline\n| goal 5% within 1s";
    for latency in [0, 3, 20, 50] {
        let links = ["people lb", "lb people", "lb web", "web lb", "web db", "db web"]
            .map(|ends| format!("\n0s link {ends} latency={latency}ms"));
        assert_goodput(&format!("{design}{}", links.concat()), 40 + 2 * latency);
    }
}
