//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::stage::{Sign, Tone};
use faultline_sim::{Condition, Input, NodeId};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::gate::GATEWAY;
use crate::view::Facts;

const SERVICE_A: NodeId = NodeId::new('s', 1);

fn drawn_after(fault: &str) -> Drawn {
    Drawn::after(&format!("lab bulkhead seed=1 rate=60; 2s {fault}; 2200ms stop"))
}

fn is_served(picture: &Drawn, dependency: usize) -> bool {
    picture.subject::<Facts>().dependencies[dependency].outcome().1 == Tone::Good
}

#[test]
fn no_call_is_drawn_beyond_a_break_in_the_path() {
    assert!(drawn_after("crash s1").has_traffic_beyond(GATEWAY));
    for fault in ["crash c1", "pause c1", "cut c1 g1", "crash g1", "pause g1"] {
        assert!(!drawn_after(fault).has_traffic_beyond(GATEWAY), "{fault}");
    }
}

#[test]
fn faulty_service_in_the_middle_of_a_chain_is_marked() {
    let picture = Drawn::after("lab bulkhead seed=1 layers=2; 1s fault s1 failing 50%; 2s stop");
    assert!(picture.has_badge(SERVICE_A, Sign::Fault));
}

#[test]
fn crashed_gateway_can_be_restarted_from_the_dock() {
    assert_eq!(drawn_after("crash g1").scene.stage.acts[0].inputs, [Input::Restart(GATEWAY)]);
}

#[test]
fn services_keep_working_when_only_the_replies_to_the_users_are_lost() {
    let picture = Drawn::after("lab bulkhead seed=1; 1s cut g1 c1; 6s stop");
    assert!(picture.has_traffic_beyond(GATEWAY) && !is_served(&picture, 1));
    assert_eq!(picture.scene.stage.acts[0].inputs, [Input::HealAll]);
}

#[test]
fn requests_lost_in_a_partition_are_not_blamed_on_an_answering_service() {
    let hang = "lab bulkhead seed=6005; 2047ms fault s1 slow 30s";
    let picture = Drawn::after(&format!(
        "{hang}; 4528ms partition g1 | c1 s1 s2 s3; 9462ms heal all; 9629ms stop"
    ));
    let second = &picture.subject::<Facts>().dependencies[1];
    assert!(second.has_lost_requests && second.calls.answers > 0 && second.calls.errors == 0);
    let picture = Drawn::after(&format!("{hang}; 5s stop"));
    assert!(picture.subject::<Facts>().dependencies.iter().all(|it| !it.has_lost_requests));
}

#[test]
fn calls_of_a_slowed_client_are_measured() {
    let picture = Drawn::after("lab bulkhead seed=5388; 2635ms slow c1 200ms; 4971ms stop");
    assert!(picture.subject::<Facts>().door.flow() < 10);
}

#[test]
fn service_is_not_marked_as_served_while_its_requests_wait_behind_stuck_threads() {
    let mut blocked_moments = 0;
    for ms in (1_100..4_000).step_by(100) {
        let picture = Drawn::after(&format!(
            "lab bulkhead seed=1 walls=shared; 1s fault s1 slow 30s; {ms}ms stop"
        ));
        if picture.subject::<Facts>().pools[0].waiting() > 10 {
            blocked_moments += 1;
            assert!(!is_served(&picture, 1), "{ms} ms");
        }
    }
    assert!(blocked_moments > 0);
}

#[test]
fn lost_answers_differ_from_lost_requests() {
    let outcome = |link: &str| {
        let picture = Drawn::after(&format!("lab bulkhead seed=1; 1s cut {link}; 4s stop"));
        picture.subject::<Facts>().dependencies[0].outcome()
    };
    assert_ne!(outcome("g1 c1"), outcome("c1 g1"));
}

#[test]
fn calls_in_front_of_a_paused_service_are_unfinished() {
    let picture = Drawn::after("lab bulkhead seed=1; 1s pause s1; 2500ms stop");
    let facts: &Facts = picture.subject();
    assert_eq!((facts.dependencies[0].unfinished, facts.pools[0].busy()), (10, 10));
}

#[test]
fn lost_answers_do_not_become_lost_requests_when_the_link_heals() {
    let outcome = |lines: &str| {
        let picture = Drawn::after(&format!("lab bulkhead seed=1; {lines}; 4s stop"));
        picture.subject::<Facts>().dependencies[0].outcome()
    };
    assert_ne!(outcome("1s cut g1 c1; 3990ms heal all"), outcome("1s cut c1 g1"));
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let groups = &drawn.subject::<Facts>().dependencies;
        let all_served = groups.iter().all(|it| it.outcome().1 == Tone::Good);
        (count.served > 0 || groups.iter().all(|it| it.users.served == 0))
            && (count.served == count.total || !all_served)
    });
}

#[test]
fn calls_in_front_of_a_slow_gateway_are_an_error() {
    let drawn = Drawn::after("lab bulkhead seed=1; 1s slow g1 200ms; 2500ms stop");
    assert!(drawn.scene.error.is_some());
}

#[test]
fn held_messages_are_not_drawn_as_travelling_calls() {
    for faults in ["cut g1 s3; 2s pause c1", "pause s2; 2s crash g1"] {
        let picture = Drawn::after(&format!("lab bulkhead seed=1; 1s {faults}; 4s stop"));
        assert!(picture.marks().iter().all(|it| it.key.0.0 != "message"), "{faults}");
    }
}

fn says(faults: &str, words: &str) -> bool {
    Drawn::after(&format!("lab bulkhead seed=1; {faults} stop"))
        .texts()
        .any(|it| it.contains(words))
}

#[test]
fn failures_of_one_group_are_not_given_to_the_others() {
    let picture = Drawn::after(
        "lab bulkhead seed=777; 1361ms fault s1 slow 30s; 2446ms crash c1; 5s restart c1; 5001ms stop",
    );
    assert_eq!(picture.subject::<Facts>().dependencies[1].users.failed, 0);
}

#[test]
fn crosses_need_a_running_client_and_keep_the_majority() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        drawn.subject::<Facts>().dependencies.iter().map(|it| it.users).all(|users| {
            let crosses = (0..3).filter(|it| users.sign(*it, 3) == Some(Sign::Wrong)).count();
            (crosses == 0 || users.condition == Condition::Up)
                && (crosses < 2 || users.failed >= users.served)
        })
    });
}

#[test]
fn healthy_service_keeps_its_answers_during_a_random_gap() {
    let picture =
        Drawn::after("lab bulkhead seed=8855; 5122ms crash s2; 5447ms restart s2; 8167ms stop");
    assert_eq!(picture.texts().filter(|it| it.contains("answers in")).count(), 3);
}

#[test]
fn cut_on_the_way_back_loses_answers_and_no_requests() {
    assert!(says("1s cut s1 g1; 1800ms", "Answers lost"));
    assert!(!says("1s cut g1 c1; 3s heal all; 4s", "requests were lost"));
}

#[test]
fn groups_count_no_old_answers() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let groups = &drawn.subject::<Facts>().dependencies;
        groups.iter().map(|it| it.users.served).sum::<u64>() <= count.served.into()
    });
}

#[test]
fn timeout_of_a_healthy_service_is_not_left_to_the_fault_of_another() {
    let picture = Drawn::after(
        "lab bulkhead seed=3473; 1186ms cut g1 s1; 1186ms cut s1 g1; 2173ms pause s1; 5141ms set call_timeout_ms 500; 5900ms heal all; 6652ms stop",
    );
    assert_eq!(picture.subject::<Facts>().dependencies[1].outcome().0, "1 timed out");
    assert!(picture.texts().any(|it| it == "1 answer took too long"));
}

#[test]
fn slow_client_does_not_hide_which_service_has_crashed() {
    let picture = Drawn::after(
        "lab bulkhead seed=1720; 3582ms crash s2; 5887ms slow c1 200ms; 8904ms crash s3; 13406ms stop",
    );
    let [first, second, _] = &picture.subject::<Facts>().dependencies;
    assert_ne!(first.outcome(), second.outcome());
}

#[test]
fn rejections_of_one_group_are_not_drawn_for_another() {
    // The first calls to B time out before any has waited too long for a thread.
    let faults = "1s crash s1; 3s crash s2; 3550ms stop";
    let picture = Drawn::after(&format!(
        "lab bulkhead seed=1 call_timeout_ms=500 threads_a=1 rate=90; {faults}"
    ));
    assert_eq!(picture.texts().filter(|it| *it == "Got no thread").count(), 1);
}

#[test]
fn timeout_is_named_before_the_late_answer_is_sent() {
    let picture = Drawn::after(
        "lab bulkhead seed=5690; 1565ms fault s1 slow 30s; 3525ms cut s1 s3; 6302ms set call_timeout_ms 500; 9528ms stop",
    );
    assert_eq!(picture.subject::<Facts>().dependencies[1].outcome().0, "1 timed out");
    assert!(picture.texts().all(|it| !it.contains("took too long")));
}

#[test]
fn message_that_cannot_arrive_does_not_hide_lost_requests() {
    let picture =
        Drawn::after("lab bulkhead seed=3018; 3295ms slow c1 200ms; 5881ms crash g1; 8476ms stop");
    assert!(picture.subject::<Facts>().dependencies.iter().all(|it| it.has_lost_requests));
}

#[test]
fn losses_in_front_of_the_gateway_do_not_seem_to_cross_a_wall() {
    let drawn = Drawn::after(
        "lab bulkhead seed=5695; 1222ms fault s1 slow 30s; 2763ms cut g1 c1; 5290ms partition s1 | c1 g1 s2 s3; 8869ms stop",
    );
    assert!(drawn.subject::<Facts>().dependencies[1..].iter().all(|it| it.has_lost_requests));
}

#[test]
fn users_in_stuck_threads_count_as_waiting() {
    let drawn = Drawn::after(
        "lab bulkhead seed=8036; 2687ms pause s2; 3979ms partition s3 | c1 g1 s1 s2; 6129ms slow s1 200ms; 7173ms stop",
    );
    assert!(drawn.subject::<Facts>().dependencies[0].users.waiting >= 12);
}

#[test]
fn queues_do_not_contradict_the_waiting_users() {
    assert!(!says("1s cut c1 g1; 3s", "No call waits"));
    assert!(!says("1s pause g1; 6s", "calls wait"));
}

#[test]
fn gateway_does_not_seem_to_spare_a_crashed_service() {
    assert!(!says("1s crash s2; 4s", "Gets no calls"));
}

#[test]
fn a_backlog_does_not_hide_lost_answers() {
    let drawn = Drawn::after(
        "lab bulkhead seed=1156; 2716ms pause s2; 5489ms cut g1 c1; 5827ms slow s3 200ms; 6788ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().dependencies[2].outcome().1, Tone::Bad);
}
