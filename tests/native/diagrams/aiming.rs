//! The picture while the learner selects nodes and links, or chooses the sides of a partition.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_diagrams::Rect;
use faultline_kit::Lab;
use faultline_picture::fit_to_area;
use faultline_sim::stage::{ClickAction, Key};
use faultline_sim::{NodeId, Scene};

use crate::sim::overlapping_faults::session_at;

const STAGES: [(f64, f64); 2] = [(1_376.0, 536.0), (358.0, 446.0)];

/// Returns the area of each node, in which a click selects it.
fn node_targets(lab: &Lab, scene: &Scene, stage: (f64, f64)) -> Vec<(NodeId, Rect)> {
    let targets = fit_to_area(lab, scene, None, stage).touches.into_iter();
    let nodes = targets.filter_map(|it| match it.action {
        ClickAction::Node(node) if it.key == Key::node(node) => Some((node, it.area)),
        _ => None,
    });
    nodes.collect()
}

#[test]
fn a_selection_moves_no_node() {
    let mut found = Vec::new();
    for lab in ALL {
        let session = session_at(lab.id, 1_000);
        let scene = session.scene();
        for stage in STAGES.into_iter().filter(|_| scene.has_picture()) {
            let before = node_targets(lab, &scene, stage);
            for node in &scene.nodes {
                let mut selected = scene.clone();
                selected.select_in_drawing(node.id);
                if node_targets(lab, &selected, stage) != before {
                    found.push(format!("{} {stage:?}: {}", lab.id, node.id));
                }
            }

            for &((a, b), _) in &fit_to_area(lab, &scene, None, stage).links {
                let mut selected = scene.clone();
                faultline_picture::graph::add_edge_labels(
                    &mut selected,
                    a,
                    b,
                    lab.designer
                        .map(|it| (it.edge_labels)(session.run(), a, b))
                        .unwrap_or_default(),
                );
                if node_targets(lab, &selected, stage) != before {
                    found.push(format!("{} {stage:?}: {a} to {b}", lab.id));
                }
            }
        }
    }

    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn every_node_can_be_given_a_side_in_the_labs_own_picture() {
    for lab in ALL {
        let scene = session_at(lab.id, 1_000).scene();
        let nodes: BTreeSet<NodeId> = scene.nodes.iter().map(|it| it.id).collect();
        for stage in STAGES.into_iter().filter(|_| scene.has_picture()) {
            let clickable = node_targets(lab, &scene, stage).into_iter().map(|(node, _)| node);
            assert_eq!(clickable.collect::<BTreeSet<_>>(), nodes, "{} {stage:?}", lab.id);
        }
    }
}
