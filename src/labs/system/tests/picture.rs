//! Tests that the picture shows only what is true while nodes are stopped, slow or cut off.

use faultline_sim::stage::{Graph, NodeCard, PartKind, Sign};
use faultline_testkit::drawn::Drawn;

use super::node_id;

fn drawn(lines: &str) -> Drawn {
    let design = "| users people; | service web replicas=2; | database db";
    Drawn::after(&format!("lab system seed=1; {design}; | people -> web; | web -> db; {lines}"))
}

fn graph(picture: &Drawn) -> &Graph {
    let PartKind::Graph(graph) = &picture.scene.stage.parts[0].what else { panic!("no graph") };
    graph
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
fn lane_stays_open_while_one_replica_is_connected() {
    let picture = drawn("1s cut web1 db; 2500ms stop");
    assert!(picture.has_traffic_beyond(node_id("web1")));
    assert!(picture.has_badge(node_id("web1"), Sign::Cut));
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
