//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_picture::{MarkShape, ZOOM_MIN, fit_to_area};
use faultline_sim::stage::{Graph, Key, NodeCard, Sign, Tone};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::pictures::picture_problems;

use super::node_id;

fn drawn(lines: &str) -> Drawn {
    let design = "| users people; | service web replicas=2; | database db";
    Drawn::after(&format!("lab system seed=1; {design}; | people -> web; | web -> db; {lines}"))
}

fn graph(picture: &Drawn) -> &Graph {
    faultline_picture::graph::graph_of(&picture.scene).unwrap()
}

fn card<'a>(picture: &'a Drawn, name: &str) -> &'a NodeCard {
    let mut cards = graph(picture).groups().flat_map(|group| &group.cards);
    cards.find(|card| card.node == node_id(name)).unwrap()
}

#[test]
fn no_traffic_is_drawn_beyond_a_break_in_the_path() {
    for fault in ["crash people", "pause people", "cut people web", "pause web", "cut web db"] {
        let picture = drawn(&format!("2100ms {fault}; 2500ms stop"));
        assert!(!picture.has_traffic_beyond(node_id("web1")), "{fault}");
        assert_eq!(card(&picture, "db").requests_per_second, 0, "{fault}");
    }
}

#[test]
fn paused_node_shows_no_measurements() {
    let picture = drawn("2100ms pause db; 2500ms stop");
    let card = card(&picture, "db");
    assert_eq!((card.gauge, card.details.len()), (None, 0));
}

#[test]
fn traffic_is_drawn_as_soon_as_it_resumes() {
    let picture = drawn("1s crash people; 3s restart people; 3900ms stop");
    assert!(graph(&picture).edges.iter().all(|edge| edge.calls_per_second > 0));
}

#[test]
fn rate_of_a_partial_second_is_not_shown_after_a_restart() {
    let picture =
        Drawn::after("lab system seed=1053; 1909ms crash lb; 5897ms restart lb; 6166ms stop");
    assert!(card(&picture, "lb").details.is_empty());
}

#[test]
fn calls_to_a_paused_replica_are_drawn_while_it_is_in_rotation() {
    assert!(card(&drawn("2100ms pause web1; 2500ms stop"), "web1").requests_per_second > 0);
}

#[test]
fn slowed_users_do_not_show_their_configured_rate() {
    let shows_rate = |lines| card(&drawn(lines), "people").notes[0].contains(char::is_numeric);
    assert!(!shows_rate("1s slow people 200ms; 3s stop"));
    assert!(shows_rate("1s slow people 200ms; 2s slow people 0s; 3s stop"));
}

#[test]
fn slowed_node_does_not_show_what_it_handles_as_what_it_gets() {
    let picture = drawn("1s slow db 200ms; 4500ms stop");
    assert!(card(&picture, "db").details.is_empty());
}

#[test]
fn hits_from_before_a_flush_are_not_shown() {
    let picture = Drawn::after("lab system seed=1; 2500ms fault items flush; 2700ms stop");
    assert!(!card(&picture, "items").notes[0].contains(char::is_numeric));
}

#[test]
fn no_label_hides_a_cut() {
    let scene = Drawn::after("lab system seed=1; 1s cut items db; 4s stop").scene;
    let marks = fit_to_area(&faultline_kit::Lab::EMPTY, &scene, None, (1_376.0, 520.0)).marks;
    let areas = |name| marks.iter().filter(move |it| it.key.0 == Key(name, 3));
    let label = areas("labels").find(|it| it.text().is_some()).unwrap().area();
    assert!(areas("edge").all(|it| !it.area().overlaps(&label)));
}

/// An ordinary system of 12 nodes.
const TWO_TIERS: &str = "users people; balancer lb; service web replicas=3; service api replicas=3; cache cache; \
    queue jobs; service worker; database db; people -> lb: timeout 2s; lb -> web: timeout 1s; web -> api: timeout 1s; \
    api -> cache: timeout 1s; api -> jobs; jobs -> worker; cache -> db: timeout 1s; worker -> db: timeout 1s";

/// A system of 24 nodes.
const LARGE: &str = "users people; balancer lb; service web replicas=6; service api replicas=4; \
    service search replicas=2; cache cache; queue jobs; service worker replicas=3; database db replicas=2; \
    database index; service pay; database ledger; people -> lb; lb -> web; web -> api; web -> search; search -> index; \
    api -> cache; api -> jobs; api -> pay; pay -> ledger; jobs -> worker; cache -> db: timeout 200ms; worker -> db";

fn labels(picture: &Drawn) -> Vec<&str> {
    graph(picture).edges.iter().flat_map(|edge| &edge.labels).map(String::as_str).collect()
}

#[test]
fn call_has_a_label_only_while_a_policy_fires_or_after_a_change() {
    let labels_after = |lines: &str| {
        let design = "users people; service web threads=200; database db; people -> web: timeout 5s; \
                      web -> db: retry attempts=2, timeout 500ms, bulkhead 100";
        labels(&Drawn::after(&format!("{design}; {lines}"))).join(", ")
    };
    assert_eq!(labels_after("3s stop"), "");
    assert_eq!(labels_after("1s pause db; 2s stop"), "max. 1 retry, timeout 500 ms");
    assert_eq!(labels_after("1s pause db; 2s resume db; 9s stop"), "");
    assert_eq!(labels_after("1s command web change db: timeout 2s; 3s stop"), "timeout 2 s");
    assert_eq!(labels_after("1s command web change db: timeout 500ms; 3s stop"), "changed");
}

#[test]
fn overloaded_leaf_compares_its_load_with_its_capacity() {
    let describe = |lines: &str| {
        let design = "users people rate=200 arrivals=constant; database db threads=8 work=20ms; people -> db";
        card(&Drawn::after(&format!("{design}; {lines}; 4s stop")), "db").describe("database")
    };
    assert!(!describe("1s say Nothing fails.").contains("can serve"));
    let slowed = describe("1s fault db slow 60ms");
    assert!(slowed.contains("gets 200, can serve 100"), "{slowed}");
}

#[test]
fn large_designs_fit_and_fill_the_stage() {
    for design in [TWO_TIERS, LARGE] {
        let scene = Drawn::after(&format!("{design}; 1s crash db; 4s stop")).scene;
        assert_eq!(picture_problems(&scene, false), [""; 0]);
        let picture = fit_to_area(&faultline_kit::Lab::EMPTY, &scene, None, (1_000.0, 400.0));
        assert!(picture.zoom > ZOOM_MIN && picture.height * picture.zoom < 401.0);
        let top = picture.areas.iter().map(|(_, area)| area.top).fold(f64::MAX, f64::min);
        let bottom = picture.areas.iter().map(|(_, area)| area.bottom).fold(0.0, f64::max);
        assert!(bottom - top > 0.65 * picture.height, "{top} to {bottom}");
    }
}

#[test]
fn groups_are_titled_by_name_and_each_kind_has_its_own_icon() {
    let picture = fit_to_area(
        &faultline_kit::Lab::EMPTY,
        &Drawn::after(&format!("{TWO_TIERS}; 1s stop")).scene,
        None,
        (1_376.0, 520.0),
    );
    assert!(
        picture
            .marks
            .iter()
            .any(|mark| matches!(&mark.ink, MarkShape::Text { text, .. } if text == "api"))
    );

    let icons = ["lb", "worker", "cache", "jobs", "db"].map(|name| {
        let own = picture.marks.iter().filter(|mark| mark.key.0 == Key::node(node_id(name)));
        let strokes = own.filter_map(|mark| match &mark.ink {
            MarkShape::Outline(outline) => Some(outline.points.len()),
            _ => None,
        });
        strokes.collect::<Vec<_>>()
    });

    assert!(
        (0..5).all(|index| !icons[index].is_empty() && !icons[..index].contains(&icons[index]))
    );
}

#[test]
fn replica_that_the_autoscaler_holds_back_is_on_standby() {
    let picture = Drawn::after(
        "users people rate=10; balancer lb scale=70% min=1; service web replicas=3; people -> lb; lb -> web; 3s stop",
    );
    let is_standby = |name| card(&picture, name).notes == ["standby"];
    assert_eq!(["web1", "web2", "web3"].map(is_standby), [false, true, true]);
    assert_eq!(card(&picture, "lb").notes, ["uses 1 of 3"]);
}

#[test]
fn late_jobs_are_counted_as_jobs_and_do_not_mark_the_users() {
    let design = "| users people; | queue jobs; | service worker; | people -> jobs; | jobs -> worker; | goal 99% within 1s; | goal jobs 95% within 1s";
    let picture = Drawn::after(&format!("lab system seed=1; {design}; 1s crash worker; 5s stop"));
    assert_eq!(
        (card(&picture, "people").sign, card(&picture, "jobs").sign),
        (None, Some(Sign::Wrong))
    );
    assert!(picture.scene.service.users.starts_with("jobs"));
}

#[test]
fn part_that_nothing_calls_is_marked() {
    let picture = drawn("| database spare; 2s stop");
    assert_eq!(["db", "spare"].map(|name| card(&picture, name).tone == Tone::Doubt), [false, true]);
}

#[test]
fn cold_cache_names_the_flush_unless_a_crash_emptied_it_again() {
    let names_flush = |lines| {
        let picture = Drawn::after(&format!("lab system seed=1; 2s fault items flush; {lines}"));
        card(&picture, "items").details[0].contains("flushed")
    };
    assert!(names_flush("5s stop"));
    assert!(!names_flush("3s crash items; 4s restart items; 5s stop"));
}

#[test]
fn lane_is_red_while_new_calls_fail_and_not_while_old_ones_time_out() {
    let is_red = |lines| {
        graph(&Drawn::after(&format!("lab system {lines} stop"))).edges[0].tone == Tone::Bad
    };
    let runs = ["seed=5287; 1594ms crash web3; 5546ms", "seed=5419; 2290ms pause lb; 4554ms"];
    assert_eq!(runs.map(is_red), [false, true]);
}

#[test]
fn no_policy_of_a_paused_caller_is_shown_as_firing() {
    let picture = Drawn::after("lab system seed=1; 1s crash db; 3s pause items; 3500ms stop");
    assert!(graph(&picture).edges[3].labels.is_empty());
}

#[test]
fn backlog_of_a_slow_node_is_traffic_after_the_users_have_stopped() {
    let picture = Drawn::after("lab system seed=1; 1s slow lb 200ms; 3s crash people; 6500ms stop");
    assert!(card(&picture, "items").requests_per_second > 0);
}

#[test]
fn rate_from_before_a_fault_is_not_shown() {
    let picture = drawn("2900ms slow people 200ms; 3050ms stop");
    assert!(card(&picture, "db").details.is_empty());
}

#[test]
fn slowed_node_has_no_unlabelled_gauge() {
    assert_eq!(card(&drawn("1s slow db 200ms; 2s stop"), "db").gauge, None);
}

#[test]
fn calls_go_to_a_crashed_replica_until_it_is_taken_out() {
    let has_dots = |end| {
        let picture = Drawn::after(&format!("lab system seed=1; 2s crash web; {end} stop"));
        picture.has_traffic_beyond(node_id("lb"))
    };
    assert_eq!(["2900ms", "5s"].map(has_dots), [true, false]);
}

#[test]
fn restarted_replica_says_that_it_is_still_taken_out() {
    let picture = Drawn::after("lab system seed=1; 1s crash web3; 4s restart web3; 4200ms stop");
    assert_eq!(["web2", "web3"].map(|it| card(&picture, it).notes == ["taken out"]), [false, true]);
}

#[test]
fn goal_is_not_missed_merely_because_the_window_shrinks() {
    for end in ["8s", "8500ms", "8900ms", "8s restart people; 8900ms"] {
        let script = format!("lab system seed=6044; 3520ms crash people; {end} stop");
        assert!(!Drawn::after(&script).scene.service.failed, "{end}");
    }
}

#[test]
fn lane_is_not_red_once_its_calls_succeed_again() {
    let picture = Drawn::after(
        "lab system seed=8486; 1917ms crash db; 3380ms crash web1; 5582ms restart db; 6913ms stop",
    );
    assert_eq!([graph(&picture).edges[3].tone, card(&picture, "web2").tone], [Tone::Special; 2]);
}

#[test]
fn paused_replica_shows_that_it_has_been_taken_out() {
    let picture = Drawn::after("lab system seed=1; 1s pause web1; 4s stop");
    assert_eq!(card(&picture, "web1").sign, Some(Sign::Seen));
}

#[test]
fn few_calls_give_no_hit_rate() {
    let picture = Drawn::after("lab system seed=1; 1s slow people 200ms; 9s stop");
    assert!(!card(&picture, "items").notes[0].contains('%'));
}

#[test]
fn replica_is_not_marked_for_errors_that_have_ended() {
    let picture = Drawn::after(
        "lab system seed=440; 2147ms pause web2; 2783ms partition db | people lb web1 web2 web3 items; 5632ms pause web1; 7563ms heal all; 8153ms stop",
    );
    assert_eq!([graph(&picture).edges[3].tone, card(&picture, "web3").tone], [Tone::Special; 2]);
}

#[test]
fn replica_is_not_singled_out_for_a_few_failed_calls() {
    let picture = Drawn::after(
        "lab system seed=7446; 3982ms fault db slow 200ms; 5162ms partition web1 | people lb web2 web3 items db; 6828ms stop",
    );
    assert_eq!(["web2", "web3"].map(|it| card(&picture, it).tone), [Tone::Special; 2]);
}

#[test]
fn lane_is_amber_while_most_of_its_calls_succeed() {
    let picture = Drawn::after(
        "lab system seed=920; 3865ms fault db slow 200ms; 5800ms crash web3; 6258ms crash lb; 8181ms restart web3; 8181ms restart lb; 9167ms stop",
    );
    assert_eq!([0, 3].map(|it| graph(&picture).edges[it].tone), [Tone::Doubt, Tone::Bad]);
}

#[test]
fn free_threads_get_no_warning_when_calls_fail() {
    let picture = Drawn::after("lab system seed=1; 1s crash web1; 2s fault items flush; 7s stop");
    let card = card(&picture, "web3");
    assert_eq!((card.tone, card.gauge), (Tone::Plain, None));
}

#[test]
fn lane_with_few_calls_recovers() {
    let picture = Drawn::after(
        "lab system seed=1226; 2438ms partition items | people lb web1 web2 web3 db; 5496ms slow lb 200ms; 6132ms crash web2; 6399ms heal all; 7468ms stop",
    );
    assert_eq!([0, 2].map(|it| graph(&picture).edges[it].tone), [Tone::Bad, Tone::Special]);
}
