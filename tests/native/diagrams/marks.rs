//! The marks that all labs share stay true under overlapping faults.

use faultline_diagrams::{Ring, shows_suspicion, traffic};
use faultline_picture::{MarkShape, Paint, picture};
use faultline_play::explain::names::words::SceneExt;
use faultline_sim::NodeId;
use faultline_sim::stage::Look;

use crate::sim::overlapping_faults::session_at;

/// Returns the shapes of the wide picture's parts of one kind, each with its part's number.
fn shapes(run: &str, ms: u64, kind: &str) -> Vec<(u64, MarkShape)> {
    let marks =
        picture(&faultline_kit::Lab::EMPTY, &session_at(run, ms).scene(), 1_376.0, 536.0).marks;
    marks.into_iter().filter(|it| it.key.0.0 == kind).map(|it| (it.key.0.1, it.ink)).collect()
}

#[test]
fn a_stream_has_no_more_items_than_its_rate() {
    let mut items = shapes(
        "shed seed=41; 1866ms slow c1 200ms; 2290ms crash s1; 2822ms restart s1",
        3_968,
        "stream",
    );
    items.dedup_by_key(|it| it.0);
    assert!((1..=3).contains(&items.len()), "{} items for 3 calls", items.len());
}

#[test]
fn a_doomed_message_does_not_cover_the_cut() {
    let shapes = shapes(
        "checkpoint seed=3516; 2643ms partition w1 | c1; 6230ms slow w1 200ms",
        10_613,
        "message",
    );
    assert!(matches!(shapes[..], [(_, MarkShape::Dot { look: Look::Failed, .. })]), "{shapes:?}");
}

#[test]
fn a_message_at_a_paused_node_is_labelled_as_unread() {
    let shapes = shapes(
        "bully seed=2280; 3169ms pause n2; 5224ms crash n5; 5848ms crash n4",
        7_373,
        "message",
    );

    let labels = shapes.iter().filter_map(|(_, shape)| match shape {
        MarkShape::Text { text, .. } => Some(text.starts_with("Unread")),
        _ => None,
    });
    assert_eq!(labels.min(), Some(true), "{shapes:?}");
}

#[test]
fn the_backlog_of_a_slow_node_is_not_drawn_as_traffic() {
    let scene = session_at("raft seed=8044; 2106ms slow n1 200ms; 3207ms crash n2", 6_495).scene();
    let ring = Ring::from_scene(&scene, 1_376.0, 536.0, 1.0);
    let shown = traffic(&scene, &ring, None, false, None, &[]);
    assert!(shown.flows.iter().all(|it| it.from != NodeId::server(2)), "{:?}", shown.flows);
    let unread =
        scene.messages.iter().filter(|it| faultline_picture::is_queued(&scene, it)).count();
    let labels = shown.pills.iter().map(|it| &it.words).filter(|it| it.ends_with("unread"));
    assert!(labels.eq([&format!("{unread} unread")]), "{:?}", shown.pills);
}

#[test]
fn no_direction_of_a_crashed_nodes_link_is_shown_as_open() {
    let is_open = |ms| {
        let wires = shapes("checkpoint seed=1; 1s cut c1 w1; 2s crash w1", ms, "wire");
        wires.iter().any(|it| matches!(&it.1, MarkShape::Outline(line) if line.edge == Paint::Good))
    };
    assert_eq!([1_500, 2_500].map(is_open), [true, false]);
}

#[test]
fn the_cuts_of_a_client_are_marked_near_it() {
    let scene = session_at("raft seed=5740; 3178ms cut n4 c1; 6152ms crash n5; 7250ms partition c2 | n1 n2 n3 n4 n5 c1", 11_770).scene();
    let ring = Ring::from_scene(&scene, 1_376.0, 536.0, 1.0);
    for server in (1..=5).map(NodeId::server) {
        assert!(ring.path_fraction_at_cut(NodeId::client(2), server) <= 0.25);
        assert!(ring.path_fraction_at_cut(server, NodeId::client(2)) >= 0.75);
    }
}

#[test]
fn an_old_suspicion_of_a_follower_is_not_marked() {
    let scene = session_at("workbench seed=5754; 2278ms partition n5 | n1 n2 n3 n4; 2961ms cut n2 n1; 5806ms crash n4; 6255ms heal all; 6255ms restart n4", 7_542).scene();
    let follower = scene.node(NodeId::server(2)).unwrap();
    assert!(!scene.suspected_by(follower.id).is_empty() && !shows_suspicion(&scene, follower));
}
