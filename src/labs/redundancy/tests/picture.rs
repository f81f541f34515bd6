//! Tests that the picture stays true when nodes are crashed, paused, slow or cut off.

use faultline_picture::MarkShape;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::protocol::node::{BALANCER, USERS};
use crate::view::{Cluster, Health, Server};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab redundancy seed=1 rate=120 {lines} stop"))
}

fn each_server<T>(lines: &str, fact: fn(&Server) -> T) -> Vec<T> {
    after(lines).subject::<Cluster>().servers.iter().map(fact).collect()
}

/// Returns the rates that leave the users and the balancer.
fn rates(lines: &str) -> [u64; 2] {
    let drawn = after(lines);
    let cluster = drawn.subject::<Cluster>();
    [cluster.sent, cluster.servers.iter().map(|it| it.load).sum()]
}

#[test]
fn no_requests_leave_a_node_that_is_stopped_or_gets_none() {
    for settings in ["", "arrangement=active-passive"] {
        for (fault, expected) in [
            ("expect not failure", [120, 120]),
            ("crash c1", [0, 0]),
            ("pause c1", [0, 0]),
            ("crash b1", [120, 0]),
            ("pause b1", [120, 0]),
            ("cut c1 b1", [120, 0]),
        ] {
            assert_eq!(
                rates(&format!("{settings}; 1s {fault}; 2s")),
                expected,
                "{settings}: {fault}"
            );
        }
    }
}

#[test]
fn only_a_server_that_can_answer_looks_healthy() {
    for fault in ["pause s1", "cut b1 s1", "cut s1 b1", "slow s1 50ms"] {
        assert_eq!(
            each_server(&format!("; 1s {fault}; 1100ms"), |it| it.health == Health::Working),
            [false, true, true],
            "{fault}"
        );
    }
}

#[test]
fn a_paused_server_gets_its_share_until_the_balancer_removes_it() {
    assert_eq!(each_server("; 1s pause s1; 1200ms", |it| it.load), [40; 3]);
    assert_eq!(each_server("; 1s pause s1; 2s", |it| it.load), [0, 60, 60]);
}

#[test]
fn only_the_lines_of_a_dropped_server_swing() {
    let sources = |lines| {
        let drawn = after(lines);
        let cluster = drawn.subject::<Cluster>();
        [0, 1, 2].map(|line| Some(cluster.swing(&cluster.servers[1], line, drawn.scene.time)?.0))
    };
    assert_eq!(sources("; 1s crash s3; 1550ms"), [None, None, Some(2)]);
    assert_eq!(sources("; 1s crash s3; 3s"), [None; 3]);
}

#[test]
fn a_standby_that_cannot_take_over_does_not_count_the_silence_again() {
    let faults = "arrangement=active-passive; 1s pause s1; 1s cut s2 d1";
    let claims = |end| each_server(&format!("{faults}; {end}"), |it| it.is_claiming)[1];
    assert_eq!(["1500ms", "6s", "6s resume s1; 7s"].map(claims), [false, true, false]);
}

#[test]
fn a_fault_before_the_servers_is_named_beside_a_crashed_server() {
    let is_named = |fault| {
        after(&format!("; 1s crash s1; 1s {fault}; 3s"))
            .subject::<Cluster>()
            .entrance_trouble
            .is_some()
    };

    assert_eq!(
        ["cut b1 c1", "pause b1", "slow c1 200ms", "cut s2 c1"].map(is_named),
        [true, true, true, false]
    );
}

#[test]
fn a_slow_client_does_not_hide_a_slow_balancer() {
    let trouble = |lines| after(lines).subject::<Cluster>().entrance_trouble;
    assert_eq!(
        trouble("; 1s slow b1 200ms; 2s slow c1 200ms; 3s"),
        trouble("; 1s slow b1 200ms; 3s")
    );
}

#[test]
fn an_interruption_that_is_over_does_not_lower_the_rates() {
    for (fault, repair) in [("crash c1", "restart c1"), ("cut c1 b1", "heal all")] {
        assert_eq!(rates(&format!("; 2s {fault}; 2600ms {repair}; 2950ms")), [120; 2], "{fault}");
    }
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(
        &crate::LAB,
        &["{failed} of {total} failed", "{waiting} waiting", "{failed} failed {waiting} wait"],
    );
}

#[test]
fn the_rates_agree_with_each_other() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let cluster = drawn.subject::<Cluster>();
        let load: u64 = cluster.servers.iter().map(|it| it.load).sum();
        let is_slow = |id| drawn.scene.nodes.iter().any(|it| it.id == id && it.slow.us() > 0);
        let is_possible =
            |it: &Server| it.health == Health::Slow || it.answered <= it.load + it.queued;

        // A repaired balancer stays busy with its last slow step.
        let lags = is_slow(BALANCER) || cluster.entrance_trouble == Some("The balancer is slow");
        // Each server's share is rounded.
        (lags || load == 0 || load.abs_diff(cluster.sent) <= 1)
            && (!is_slow(USERS) || cluster.servers.iter().all(is_possible))
    });
}

#[test]
fn a_swinging_line_never_leads_to_the_dropped_server() {
    let lowest_end = |time| {
        let drawn = after(&format!("; 500ms set rate 240; 1s crash s3; {time}"));
        let ends = drawn.marks().iter().filter_map(|mark| match &mark.ink {
            MarkShape::Outline(line) if mark.key.0.0 == "stream" => {
                Some(mark.at.y + line.points.last()?.y)
            }
            _ => None,
        });
        ends.reduce(f64::max).unwrap()
    };

    // The last slot is less than 25 pixels from the edge of its card.
    assert!(lowest_end("1502ms") < lowest_end("2s") + 25.0);
}

#[test]
fn a_server_gets_its_share_as_soon_as_the_balancer_uses_it() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let cluster = drawn.subject::<Cluster>();
        let loaded = cluster.servers.iter().filter(|it| it.load > 0).count();
        cluster.entrance_trouble.is_some()
            || cluster.sent == 0
            || drawn.texts().any(|it| it.starts_with(&format!("Uses {loaded} of")))
    });
}

#[test]
fn an_overloaded_server_answers_steadily_at_its_limit() {
    for end in (3_000..3_120).step_by(20) {
        let lines = format!("; 500ms set rate 240; 1s crash s3; {end}ms");
        assert_eq!(each_server(&lines, |it| it.answered), [100, 100, 0], "{end}");
    }
}

#[test]
fn the_requests_of_a_slow_client_count_from_when_they_leave() {
    for end in (5_356..6_000).step_by(100) {
        let drawn = Drawn::after(&format!(
            "lab redundancy seed=9116; 1606ms slow c1 200ms; 1899ms crash s3; {end}ms stop"
        ));
        let cluster = drawn.subject::<Cluster>();
        assert_eq!(cluster.sent, 2 * cluster.servers[0].accepted(), "{end}");
        assert!(end != 5_956 || cluster.servers[0].answered == 24);
    }
}
