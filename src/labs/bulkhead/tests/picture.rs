//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::stage::{Sign, Tone};
use faultline_sim::{Condition, Input};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::gate::GATEWAY;
use crate::view::Facts;

fn drawn_after(fault: &str) -> Drawn {
    Drawn::after(&format!("lab bulkhead seed=1 rate=60; 2s {fault}; 2200ms stop"))
}

fn is_served(picture: &Drawn, dependency: usize) -> bool {
    picture.subject::<Facts>().dependencies[dependency].outcome().1 == Tone::Good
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
            && (count.served == count.total() || !all_served)
    });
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
fn groups_count_no_old_answers() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        let groups = &drawn.subject::<Facts>().dependencies;
        groups.iter().map(|it| it.users.served).sum::<u64>() <= count.served.into()
    });
}
