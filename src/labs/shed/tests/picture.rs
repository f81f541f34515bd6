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
fn collapsed_service_has_full_throughput_and_no_goodput() {
    let picture = drawn("policy=none rate=125 arrivals=constant work=constant; 8s stop");
    let facts: &Facts = picture.subject();
    assert_eq!(
        (facts.load, facts.door.answers, facts.users.served, facts.pool.wasted()),
        (125, 100, 0, 4)
    );
}

#[test]
fn load_of_a_slowed_client_is_measured() {
    assert!(drawn("rate=60; 1s slow c1 200ms; 4s stop").subject::<Facts>().load < 10);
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
fn goodput_expires_while_all_nodes_are_stopped() {
    let picture = drawn("rate=60; 1135ms crash s1; 1638ms pause c1; 3094ms stop");
    assert_eq!(picture.subject::<Facts>().users.served, 0);
}

#[test]
fn nobody_is_turned_away_once_shedding_is_switched_off() {
    let rejects = |lines| drawn(lines).subject::<Facts>().door.rejections > 0;
    assert!(!rejects("rate=200; 3s set policy 0; +130ms stop"));
    assert!(rejects("rate=200 policy=none memory_mb=16; 6s stop"));
}

#[test]
fn the_gate_is_closed_only_while_calls_are_rejected() {
    let is_rejecting = |lines| {
        let script = format!(
            "lab shed seed=6159 variant=corrected; 3388ms set rate 200; {lines} 6895ms stop"
        );
        Drawn::after(&script).subject::<Facts>().is_rejecting()
    };
    assert_eq!(["", "6193ms pause c1;"].map(is_rejecting), [true, false]);
}

#[test]
fn a_few_late_answers_are_not_called_in_time() {
    let picture = Drawn::after(
        "lab shed seed=3396; 2359ms set rate 200; 4400ms pause s1; 5133ms resume s1; 5370ms stop",
    );
    let facts: &Facts = picture.subject();
    assert_eq!(facts.answers_label().2, 1);
    assert!(facts.throughput() > facts.users.served);
}

#[test]
fn old_answers_that_a_slow_client_reads_are_no_throughput() {
    let picture =
        Drawn::after("lab shed seed=805; 2579ms set rate 200; 4697ms slow c1 200ms; 6303ms stop");
    let facts: &Facts = picture.subject();
    assert!(facts.throughput() < facts.users.served);
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let users = drawn.subject::<Facts>().users;
        [users.served, users.waiting] == [count.served, count.waiting].map(u64::from)
    });
}

#[test]
fn held_messages_are_not_drawn_as_travelling_calls() {
    for faults in ["set rate 200; 2s pause c1", "pause s1; 2s crash c1"] {
        let picture = Drawn::after(&format!("lab shed seed=1; 1s {faults}; 4s stop"));
        assert!(picture.marks().iter().all(|it| it.key.0.0 != "message"), "{faults}");
    }
}

fn says(faults: &str, words: &str) -> bool {
    Drawn::after(&format!("lab shed seed=1; {faults} stop")).texts().any(|it| it.contains(words))
}

#[test]
fn idle_or_paused_service_has_no_closed_gate() {
    for lines in [
        "5728; 1522ms set rate 200; 2568ms pause s1; 3205ms",
        "7645; 3887ms cut s1 c1; 5766ms pause c1; 8319ms resume c1; 11827ms",
    ] {
        let picture = Drawn::after(&format!("lab shed seed={lines} stop"));
        assert!(!picture.subject::<Facts>().is_rejecting(), "{lines}");
    }
}

#[test]
fn rejections_on_their_way_do_not_exceed_the_unserved_users() {
    let picture = Drawn::after(
        "lab shed seed=5466; 1272ms pause c1; 1408ms resume c1; 2756ms set rate 200; 5041ms stop",
    );
    let facts: &Facts = picture.subject();
    assert_eq!(facts.door.rejections, facts.users.failed);
}

#[test]
fn slow_client_explains_goodput_without_throughput() {
    let picture = Drawn::after(
        "lab shed seed=2080; 2697ms set rate 200; 5664ms slow c1 200ms; 7647ms pause s1; 10675ms stop",
    );
    for text in ["after a delay", "Client is slow"] {
        assert!(picture.texts().any(|it| it == text), "{text}");
    }
}

#[test]
fn users_of_a_paused_client_do_not_give_up() {
    assert!(!says("1s pause c1; 3s", "Users give up"));
}

#[test]
fn idle_threads_beside_a_queue_are_explained() {
    let drawn = Drawn::after(
        "lab shed seed=1348; 1727ms pause s1; 3040ms slow s1 200ms; 5024ms resume s1; 5813ms stop",
    );
    // The last step finished four calls, and only two others had been read.
    assert_eq!(drawn.subject::<Facts>().pool.busy(), 2);
    assert!(drawn.texts().any(|it| it == "Calls wait to be read"));
}

#[test]
fn goodput_never_exceeds_throughput() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let facts: &Facts = drawn.subject();
        facts.users.served <= facts.throughput() || drawn.texts().all(|it| it != "Goodput")
    });
}

#[test]
fn calls_that_a_slow_service_has_not_read_are_not_shown_as_admitted() {
    let drawn =
        Drawn::after("lab shed seed=349; 2711ms set rate 200; 3930ms slow s1 200ms; 6237ms stop");
    assert!(drawn.texts().any(|it| it == "Calls wait to be read"));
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
fn answers_lost_in_a_short_cut_are_not_in_time() {
    let picture = drawn("rate=40; 2s cut s1 c1; 2400ms heal all; 2800ms stop");
    assert_eq!(picture.subject::<Facts>().answers_label().2, 1);
}

#[test]
fn old_answers_that_a_resumed_client_reads_are_no_throughput() {
    let picture = drawn("rate=200; 2s pause c1; 4s resume c1; 4001ms stop");
    assert_eq!(picture.subject::<Facts>().throughput(), 0);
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
fn unread_calls_are_not_behind_a_gate() {
    let picture = Drawn::after(
        "lab shed seed=4116; 3925ms crash s1; 6142ms restart s1; 7758ms slow s1 200ms; 10174ms stop",
    );
    assert!(!picture.subject::<Facts>().is_rejecting());
}

#[test]
fn rejections_account_for_all_failures_of_plain_shedding() {
    let picture = Drawn::after(
        "lab shed seed=3849; 3849ms crash c1; 4805ms set rate 200; 5047ms restart c1; 7238ms stop",
    );
    let facts: &Facts = picture.subject();
    assert_eq!(facts.door.rejections, facts.users.failed);
}

#[test]
fn envelopes_show_that_most_answers_were_late() {
    let picture =
        Drawn::after("lab shed seed=7774; 1287ms set rate 200; 2574ms set policy 0; 4911ms stop");
    assert_eq!(picture.subject::<Facts>().answers_label().2, 2);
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
fn unread_answers_have_no_ticks() {
    let picture = Drawn::after(
        "lab shed seed=5668; 2134ms set rate 200; 3919ms set policy 0; 6509ms slow c1 200ms; 8506ms stop",
    );
    assert!(picture.subject::<Facts>().answers_label().1 == Tone::Pending);
}

#[test]
fn slow_service_with_a_backlog_is_not_in_time() {
    let picture =
        Drawn::after("lab shed seed=7225; 1022ms set rate 200; 2574ms slow s1 200ms; 3108ms stop");
    assert!(picture.subject::<Facts>().answers_label().1 == Tone::Pending);
}

#[test]
fn an_empty_queue_does_not_deny_that_users_wait() {
    for fault in ["crash s1", "cut c1 s1", "slow c1 200ms"] {
        assert!(!says(&format!("1s {fault}; 3s"), "No call waits"), "{fault}");
    }
    assert!(says("1s set rate 10; 3s", "No call waits"));
}
