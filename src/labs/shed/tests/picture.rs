//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::Span;
use faultline_sim::stage::Tone;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::view::Facts;

fn drawn(lines: &str) -> Drawn {
    Drawn::after(&format!("lab shed seed=1 {lines}"))
}

#[test]
fn no_success_is_drawn_while_answers_cannot_reach_the_users() {
    let serves = |fault: &str| {
        drawn(&format!("rate=60; 2s {fault}; 2500ms stop")).subject::<Facts>().users.get_answers
    };
    assert!(serves("set rate 50"));
    for fault in ["crash s1", "pause s1", "cut s1 c1", "cut c1 s1", "crash c1", "pause c1"] {
        assert!(!serves(fault), "{fault}");
    }
}

#[test]
fn nobody_walks_into_a_service_that_calls_do_not_reach() {
    let flow = |fault: &str| {
        drawn(&format!("rate=200; 1s {fault}; 1200ms stop")).subject::<Facts>().door.flow()
    };
    assert!(flow("set rate 210") > 100);
    assert_eq!([flow("cut c1 s1"), flow("crash c1")], [0; 2]);
}

#[test]
fn wait_accounts_for_a_slow_or_stopped_service() {
    let backlog = |fault: &str| {
        drawn(&format!("rate=60; 1s {fault}; 1500ms stop")).subject::<Facts>().backlog
    };
    assert!(backlog("fault s1 slow 3s") > Some(Span::from_secs(3)));
    assert_eq!([backlog("crash s1"), backlog("pause s1"), backlog("slow s1 50ms")], [None; 3]);
    assert_eq!(backlog("cut c1 s1; 1490ms slow s1 200ms"), Some(Span::ZERO));
}

#[test]
fn answers_that_do_not_arrive_differ_from_no_answers() {
    let label = |fault: &str| {
        drawn(&format!("rate=60; 1s {fault}; 2500ms stop")).subject::<Facts>().answers_label()
    };
    assert_ne!(label("cut s1 c1"), label("crash s1"));
}

#[test]
fn answers_that_were_lost_are_not_called_late() {
    let label = |lines| drawn(lines).subject::<Facts>().answers_label();
    assert_ne!(
        label("rate=60; 1s cut s1 c1; 3s heal all; 3s stop"),
        label("policy=none rate=200; 6s stop")
    );
}

#[test]
fn nobody_is_turned_away_once_shedding_is_switched_off() {
    let rejects = |lines| drawn(lines).subject::<Facts>().door.rejections > 0;
    assert!(!rejects("rate=200; 3s set policy 0; +130ms stop"));
    assert!(rejects("rate=200 policy=none memory_mb=16; 6s stop"));
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let users = drawn.subject::<Facts>().users;
        [users.served, users.waiting] == [count.served, count.waiting].map(u64::from)
    });
}

fn says(faults: &str, words: &str) -> bool {
    Drawn::after(&format!("lab shed seed=1; {faults} stop")).texts().any(|it| it.contains(words))
}

#[test]
fn goodput_never_exceeds_throughput() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let facts: &Facts = drawn.subject();
        facts.users.served <= facts.throughput() || drawn.texts().all(|it| it != "Goodput")
    });
}

#[test]
fn answers_that_a_slow_client_has_not_read_are_not_late_or_lost() {
    let faults = "1503ms slow c1 200ms; 4345ms set rate 200; 6741ms cut c1 s1; 7684ms heal all";
    for end in (7_790..9_500).step_by(100) {
        let picture = Drawn::after(&format!("lab shed seed=1094; {faults}; {end}ms stop"));
        assert_eq!(picture.subject::<Facts>().answers_label().2, 0, "{end} ms");
    }
}

#[test]
fn calls_lost_in_a_cut_do_not_wait_at_a_slow_service() {
    let waiting = |end| {
        let picture = drawn(&format!("rate=200; 1s slow s1 200ms; 2020ms cut c1 s1; {end} stop"));
        picture.subject::<Facts>().pool.waiting()
    };
    assert!(waiting("2190ms") <= waiting("2030ms"));
}

#[test]
fn no_envelope_has_a_tick_once_nobody_is_served() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let facts: &Facts = drawn.subject();
        let (_, tone, late) = facts.answers_label();
        !facts.users.is_stale || tone == Tone::Pending || late == 3
    });
}

#[test]
fn an_empty_queue_does_not_deny_that_users_wait() {
    for fault in ["crash s1", "cut c1 s1", "slow c1 200ms"] {
        assert!(!says(&format!("1s {fault}; 3s"), "No call waits"), "{fault}");
    }
    assert!(says("1s set rate 10; 3s", "No call waits"));
}
