//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::NodeId;
use faultline_sim::stage::{Key, Part, PartKind, Sign, Stage, Stroke};
use faultline_testkit::played_script::play_script;

fn stage_after(settings: &str, lines: &str) -> Stage {
    play_script(&format!("lab redundancy seed=1 {settings}\n"), lines).scene.stage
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

/// Returns the requests per second that the picture shows leaving `node`.
fn rate_from(stage: &Stage, node: NodeId) -> u64 {
    let rate = |part: &Part| match &part.what {
        PartKind::Wire(wire) if wire.from == Key::node(node) => wire.stream.map(|(_, rate)| rate),
        _ => None,
    };
    parts(stage).into_iter().filter_map(rate).sum()
}

#[test]
fn no_requests_leave_a_node_that_is_stopped_or_gets_none() {
    let (users, balancer) = (NodeId::new('c', 1), NodeId::new('b', 1));
    for settings in ["rate=120", "rate=120 arrangement=active-passive"] {
        for (fault, expected) in [
            ("expect not failure", [120, 120]),
            ("crash c1", [0, 0]),
            ("pause c1", [0, 0]),
            ("crash b1", [120, 0]),
            ("pause b1", [120, 0]),
            ("cut c1 b1", [120, 0]),
        ] {
            let stage = stage_after(settings, &format!("1s {fault}; 2s stop"));
            let rates = [users, balancer].map(|node| rate_from(&stage, node));
            assert_eq!(rates, expected, "{settings}: {fault}");
        }
    }
}

#[test]
fn only_a_server_that_can_answer_has_a_check_mark() {
    for fault in ["pause s1", "cut b1 s1", "cut s1 b1", "slow s1 50ms"] {
        let stage = stage_after("rate=120", &format!("1s {fault}; 1100ms stop"));
        let is_checked =
            |part: &&Part| matches!(&part.what, PartKind::Unit(it) if it.sign == Some(Sign::Right));
        assert_eq!(parts(&stage).into_iter().filter(is_checked).count(), 2, "{fault}");
    }
}

#[test]
fn a_paused_primary_does_not_write() {
    let stage = stage_after("arrangement=active-passive", "1s pause s1; 8s stop");
    let writer = |part: &Part| match &part.what {
        PartKind::Wire(wire) if wire.stroke == Stroke::Arrow => Some(wire.from),
        _ => None,
    };
    let writers: Vec<Key> = parts(&stage).into_iter().filter_map(writer).collect();
    assert_eq!(writers, [Key::node(NodeId::new('s', 2))]);
}

#[test]
fn a_paused_server_gets_its_share_until_the_balancer_removes_it() {
    let stage = stage_after("rate=120", "1s pause s1; 1200ms stop");
    let has_share = |part: &&Part| matches!(&part.what, PartKind::Tank(it) if it.value == 40);
    assert_eq!(parts(&stage).into_iter().filter(has_share).count(), 3);
}
