//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Key, Part, PartKind, Sign, Stage, Tone};
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab progression seed=1\n", lines).scene.stage
}

/// Returns all parts of the wide picture.
fn parts(stage: &Stage) -> Vec<&Part> {
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(stage.parts.iter().rev()));
    while let Some(part) = open.pop() {
        found.push(part);
        open.extend(part.children(false).into_iter().rev());
    }
    found
}

/// Returns the rates of the orders that arrive at the order service, and of its answers.
fn rates(lines: &str) -> Vec<u64> {
    let rate = |part: &Part| match &part.what {
        PartKind::Lane(lane) => Some(lane.streams[0].a_second),
        _ => None,
    };
    parts(&stage_after(lines)).into_iter().filter_map(rate).collect()
}

/// Returns whether the picture shows the link `name` of the chain as reached.
fn has_reached(lines: &str, name: &'static str) -> bool {
    parts(&stage_after(lines)).iter().any(|part| {
        part.key == Key(name, 0)
            && matches!(&part.what, PartKind::Figure(it) if it.tone != Tone::Pending)
    })
}

#[test]
fn orders_and_answers_flow_only_along_a_working_path() {
    assert_eq!(rates("2s stop"), [2, 2]);
    for fault in ["crash c1", "pause c1", "crash w1", "cut c1 w1", "cut w1 s1", "pause s1"] {
        assert_eq!(rates(&format!("1s {fault}; 2s stop")), [0, 0], "{fault}");
    }
    assert_eq!(rates("1s cut s1 w1; 2s stop"), [2, 0]);
}

#[test]
fn a_defect_survives_a_crash_of_the_service() {
    assert!(has_reached("1s fault s1 memory-leak; 2s crash s1; 3s stop", "fault"));
}

#[test]
fn an_error_is_not_blamed_for_a_cut_link() {
    let lines = "1s set rate 40; 1s fault s1 memory-leak; 8s cut w1 c1; 11s stop";
    assert!(has_reached(lines, "error") && !has_reached(lines, "failure"));
}

#[test]
fn people_are_shown_as_served_only_while_pages_can_arrive() {
    let is_served = |part: &&Part| matches!(&part.what, PartKind::People(it) if it.outcomes.contains(&Some(Sign::Right)));
    assert!(parts(&stage_after("3s stop")).iter().any(is_served));
    for fault in ["pause c1", "crash w1", "cut w1 c1"] {
        let stage = stage_after(&format!("1s {fault}; 2s stop"));
        assert!(!parts(&stage).iter().any(is_served), "{fault}");
    }
}

#[test]
fn every_node_has_a_part() {
    let scene = play_script("lab progression seed=1\n", "2s stop").scene;
    for node in &scene.nodes {
        assert!(parts(&scene.stage).iter().any(|it| it.key == Key::node(node.id)), "{}", node.id);
    }
}

#[test]
fn a_failure_without_a_defect_is_shown() {
    assert!(has_reached("1s crash w1; 10s stop", "failure"));
    assert!(!has_reached("10s stop", "failure"));
}

#[test]
fn a_repair_shows_no_orders_until_one_arrives() {
    let outage = "1s cut c1 w1; 7s heal all";
    assert_eq!(rates(&format!("{outage}; +1ms stop")), [0, 0]);
    assert_eq!(rates(&format!("{outage}; 15s stop")), [2, 2]);
}

#[test]
fn a_stopped_service_is_shown_as_a_fault_and_an_error() {
    for link in ["fault", "error"] {
        assert!(has_reached("1s crash s1; 20s stop", link), "{link}");
        assert!(has_reached("1s pause s1; 20s stop", link), "{link}");
        assert!(!has_reached("2s stop", link), "{link}");
    }
}

#[test]
fn a_hang_of_the_second_server_is_shown() {
    let is_marked = |end: &str| {
        let setup = "1s set spare 1; 1s set timeout_ms 250; 1s set rate 40; 1s crash s1";
        let stage = stage_after(&format!("{setup}; 1s fault s2 memory-leak; {end} stop"));
        parts(&stage).iter().any(|part| {
            part.key == Key::node(crate::node::SPARE_SERVICE)
                && matches!(&part.what, PartKind::Unit(it) if it.note.1 == Tone::Bad)
        })
    };
    assert!(!is_marked("2s"));
    assert!(is_marked("40s"));
}
