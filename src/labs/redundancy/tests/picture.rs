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
fn a_slow_client_is_drawn_with_the_rate_that_it_achieves() {
    assert!(rates("; 1s slow c1 200ms; 5s").iter().all(|rate| (1..60).contains(rate)));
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
fn a_paused_primary_does_not_write() {
    assert_eq!(
        each_server("arrangement=active-passive; 1s pause s1; 8s", |it| it.is_writing),
        [false, true]
    );
}

#[test]
fn a_paused_server_gets_its_share_until_the_balancer_removes_it() {
    assert_eq!(each_server("; 1s pause s1; 1200ms", |it| it.load), [40; 3]);
    assert_eq!(each_server("; 1s pause s1; 2s", |it| it.load), [0, 60, 60]);
}

#[test]
fn each_server_has_its_own_load() {
    assert_eq!(each_server("variant=fills-the-first; 500ms", |it| it.load), [120, 0, 0]);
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
fn the_first_server_that_returns_gets_the_whole_load() {
    let drawn = Drawn::after(
        "lab redundancy seed=640; 1528ms crash s3; 3766ms crash s1; 5897ms restart s1; 6291ms stop",
    );
    assert_eq!(drawn.subject::<Cluster>().servers[0].load, 240);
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
fn a_paused_server_accepts_none_of_the_requests_that_it_is_sent() {
    let rates = each_server("; 3s pause s1; +100ms", |it| (it.load > 0, it.accepted() > 0));
    assert_eq!(rates, [(true, false), (true, true), (true, true)]);
}

#[test]
fn a_slowed_server_shows_no_excess_over_a_limit_that_it_cannot_reach() {
    let lines = "; 500ms set rate 240; 1s crash s3; 3s slow s2 200ms; +100ms";
    let rates = each_server(lines, |it| (it.load > 100, it.excess() > 0));
    assert_eq!(rates, [(true, true), (true, false), (false, false)]);
}

#[test]
fn a_rate_falls_while_nothing_is_sent() {
    let drawn = Drawn::after(
        "lab redundancy seed=7859; 1492ms crash s3; 1891ms slow c1 200ms; 3850ms stop",
    );
    let cluster = drawn.subject::<Cluster>();
    for rate in [cluster.sent, 2 * cluster.servers[0].load, 2 * cluster.servers[0].answered] {
        assert!((20..=30).contains(&rate), "{rate}");
    }
}

#[test]
fn an_interruption_that_is_over_does_not_lower_the_rates() {
    for (fault, repair) in [("crash c1", "restart c1"), ("cut c1 b1", "heal all")] {
        assert_eq!(rates(&format!("; 2s {fault}; 2600ms {repair}; 2950ms")), [120; 2], "{fault}");
    }
}

#[test]
fn a_server_answers_no_more_than_its_present_limit() {
    let lines = "; 500ms set rate 240; 2s fault s1 half-speed; 2400ms";
    assert_eq!(each_server(lines, |it| it.answered), [50, 80, 80]);
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_counts_agree(&crate::LAB, &["{failed} of {total} failed", "{waiting} waiting"]);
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
fn a_restarted_server_shows_that_it_ran_out_of_memory() {
    let drawn =
        Drawn::after("lab redundancy seed=7344; 2672ms crash s1; 3378ms crash s2; 8231ms stop");
    assert!(drawn.texts().any(|it| it.ends_with("memory 4 s ago")));
}

#[test]
fn the_equal_share_is_stated_only_for_a_server_that_left_a_full_pool() {
    let is_stated = |lines| after(lines).texts().any(|it| it.starts_with("Its 40"));
    assert!(is_stated("; 1s crash s1; 3s"));
    assert!(!is_stated("; 1s pause s3; 2s crash s1; 3s"));
    assert!(!is_stated("; 1s pause s3; 2s crash s1; 3s resume s3; 5s"));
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
fn answers_after_a_gap_are_counted_and_not_estimated() {
    let drawn = Drawn::after(
        "lab redundancy seed=5001; 3851ms fault s1 half-speed; 6793ms crash s1; 8599ms crash s2; 12393ms stop",
    );
    assert_eq!(drawn.subject::<Cluster>().servers[2].answered, 24);
}

#[test]
fn behind_a_slow_balancer_no_server_answers_more_than_it_gets() {
    let drawn = Drawn::after(
        "lab redundancy seed=2771; 3917ms set rate 200; 4033ms crash s1; 4512ms slow b1 200ms; 6668ms restart s1; 7714ms stop",
    );
    assert!(drawn.subject::<Cluster>().servers.iter().all(|it| it.answered <= it.load));
}

#[test]
fn requests_that_a_slow_balancer_still_holds_have_not_arrived() {
    let drawn = Drawn::after(
        "lab redundancy seed=7982; 2203ms slow s3 200ms; 2634ms crash s3; 3581ms slow b1 200ms; 7273ms stop",
    );
    assert_eq!(drawn.subject::<Cluster>().servers[0].accepted(), 36);
    assert!(!drawn.texts().any(|it| it.starts_with("Its ")));
}

#[test]
fn the_rare_groups_of_a_slow_client_are_counted() {
    let drawn = Drawn::after(
        "lab redundancy seed=6056; 3102ms slow s3 200ms; 3368ms crash s2; 5412ms slow c1 200ms; 8401ms stop",
    );
    assert_eq!(drawn.subject::<Cluster>().servers[0].accepted(), 36);
}

#[test]
fn a_server_that_has_just_returned_shows_the_counts_of_the_last_second() {
    let drawn = Drawn::after(
        "lab redundancy seed=6512; 2474ms set rate 200; 2742ms partition s2 | s1 s3 b1 c1; 3859ms slow s1 200ms; 5211ms heal all; 5510ms stop",
    );
    assert_eq!(drawn.subject::<Cluster>().servers[1].answered, 20);
    assert!(drawn.texts().any(|it| it == "got 30 in 1 s"));
}

#[test]
fn an_overloaded_server_answers_steadily_at_its_limit() {
    for end in (3_000..3_120).step_by(20) {
        let lines = format!("; 500ms set rate 240; 1s crash s3; {end}ms");
        assert_eq!(each_server(&lines, |it| it.answered), [100, 100, 0], "{end}");
    }
}

#[test]
fn the_backlog_of_a_slow_balancer_arrives_after_the_users_have_stopped() {
    let drawn =
        Drawn::after("lab redundancy seed=347; 3012ms slow b1 200ms; 4686ms pause c1; 7380ms stop");
    let server = &drawn.subject::<Cluster>().servers[0];
    assert_eq!([server.accepted(), server.answered], [24, 24]);
}

#[test]
fn a_later_fault_does_not_hide_that_a_server_ran_out_of_memory() {
    let shows = |lines| {
        let run = "lab redundancy seed=1359; 2315ms crash s3; 2721ms cut b1 s2";
        Drawn::after(&format!("{run}; 5703ms {lines}; 9619ms stop"))
            .texts()
            .any(|it| it.ends_with("memory 6 s ago"))
    };
    assert_eq!(
        ["crash s1", "pause s1", "crash s1; 9600ms restart s1"].map(shows),
        [true, true, false]
    );
}

#[test]
fn an_earlier_load_does_not_overload_a_server() {
    assert_eq!(rates("; 1s set rate 300; 3050ms set rate 100; 3350ms")[0], 100);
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

#[test]
fn no_answers_are_lost_while_no_server_answers() {
    let drawn = after("; 1s cut b1 c1; 1s crash s1; 1s crash s2; 1s cut s3 b1; 4s");
    assert_eq!(drawn.subject::<Cluster>().entrance_trouble, None);
}

#[test]
fn equal_loads_have_equal_numbers_of_lines() {
    let drawn = after("; 500ms set rate 240; 2s fault s1 half-speed; 3s");
    let marks = [1, 2].map(|server| {
        drawn
            .marks()
            .iter()
            .filter(|it| it.key.0.0 == "stream" && it.key.0.1 >> 8 == server)
            .count()
    });
    assert!(marks[0] > 0 && marks[0] == marks[1], "{marks:?}");
}

#[test]
fn a_delayed_server_states_no_limit_that_it_cannot_reach() {
    let states =
        |end| after(&format!("; 1s fault s1 half-speed; {end}")).texts().any(|it| it == "Limit 50");
    assert_eq!(["3s", "2s slow s1 200ms; 3s"].map(states), [true, false]);
}

#[test]
fn a_slowdown_is_not_blamed_for_the_losses_of_an_outage() {
    let blames = |end| {
        let run =
            "lab redundancy seed=3711; 1659ms crash b1; 4455ms slow c1 200ms; 5408ms restart b1";
        Drawn::after(&format!("{run}; {end} stop")).texts().any(|it| it == "Their client is slow")
    };
    assert_eq!(["6160ms", "9s"].map(blames), [false, true]);
}

fn shows(lines: &str, words: &str) -> bool {
    after(lines).texts().any(|it| it.contains(words))
}

#[test]
fn answers_that_are_not_a_count_are_marked_as_a_rate() {
    for (lines, rate) in
        [("; 500ms set rate 240; 1s crash s3; 3s", "100/s"), ("; 2s pause b1; 2400ms", "0/s")]
    {
        assert!(after(lines).texts().any(|it| it == rate), "{lines}");
    }
}

#[test]
fn the_excess_is_stated_only_beside_the_rate_that_it_comes_from() {
    let states = |end| shows(&format!("; 500ms set rate 240; 2s crash s3; {end}"), "+20/s");
    assert_eq!(["2850ms", "4050ms"].map(states), [false, true]);
}

#[test]
fn a_server_that_leaves_requests_unread_states_no_rate() {
    for fault in ["pause s1", "slow s1 200ms"] {
        assert!(!shows(&format!("; 2s {fault}; 2350ms"), ", gets"), "{fault}");
    }
}

#[test]
fn a_crashed_server_states_no_share_that_it_never_had() {
    assert!(!shows("; 2s crash s3; 4s set rate 60; 6s", "now go"));
    assert!(!shows("; 1s slow b1 200ms; 2s crash s3; 2700ms", "still sent"));
}

#[test]
fn the_requests_around_a_short_gap_are_counted() {
    assert_eq!(rates("; 4145ms crash c1; 4276ms restart c1; 4540ms")[0], 96);
}

#[test]
fn a_delayed_server_adds_no_capacity() {
    assert!(!shows("; 1s slow s1 200ms; 2s", "could answer"));
}

#[test]
fn the_last_server_gets_every_line() {
    let drawn = Drawn::after(
        "lab redundancy seed=6097; 1126ms partition s2 | s1 s3 b1 c1; 4128ms cut b1 c1; 6019ms heal all; 6989ms stop",
    );
    let lines = drawn.marks().iter().filter(|it| it.key.0.0 == "stream" && it.key.1 == 0);
    assert_eq!(lines.count(), 12);
}

#[test]
fn a_delayed_server_is_not_drawn_below_a_limit() {
    let drawn = after("; 1s slow s1 200ms; 3s");
    assert_eq!(drawn.texts().filter(|it| it.starts_with("Limit")).count(), 2);
}

#[test]
fn an_overflow_that_was_over_does_not_explain_a_crash() {
    let drawn = Drawn::after(
        "lab redundancy seed=5253; 1033ms pause b1; 3733ms resume b1; 6793ms crash s1; 10566ms stop",
    );
    assert_eq!(drawn.texts().filter(|it| it.starts_with("Out of memory")).count(), 2);
}

#[test]
fn the_total_limit_allows_for_requests_counted_in_groups() {
    let drawn = Drawn::after("lab redundancy seed=9372; 1946ms fault s1 half-speed; 7611ms stop");
    assert!(drawn.texts().any(|it| it.ends_with("about 200")));
}
