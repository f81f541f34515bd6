//! The picture while the learner selects nodes and links, or chooses the sides of a partition.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_diagrams::Rect;
use faultline_diagrams::ring_picture::any_picture;
use faultline_kit::Lab;
use faultline_picture::{
    DrawnLink, Layout, Picture, Point, fit_to_area, nearest_link, point_along,
};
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

/// Returns whether a control lies above the links at a point, such as a general's order. A message soon passes.
fn is_covered(picture: &Picture, at: Point) -> bool {
    picture.touches.iter().any(|it| {
        !it.is_card()
            && !matches!(it.action, ClickAction::Message(_) | ClickAction::Link(..))
            && it.area.overlaps(&Rect::around(at, 0.0))
    })
}

fn is_same_link((a, b): (NodeId, NodeId), other: (NodeId, NodeId)) -> bool {
    other == (a, b) || other == (b, a)
}

/// Returns the point nearest to a link's middle that is neither covered nor the middle of another link.
fn middle_of(picture: &Picture, (ends, path): &DrawnLink) -> Option<Point> {
    let is_shared = |at: Point| {
        let mut others = picture.links.iter().filter(|it| !is_same_link(*ends, it.0));
        others.any(|(_, other)| point_along(other, 0.5).0.distance(at) < 1.0)
    };
    let shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
    let mut points = shares.into_iter().map(|share| point_along(path, share).0);
    points.find(|at| !is_covered(picture, *at) && !is_shared(*at))
}

#[test]
fn a_click_on_the_middle_of_any_link_selects_that_link() {
    let mut found = Vec::new();
    for (lab, layout) in ALL.iter().flat_map(|lab| Layout::ALL.map(|layout| (lab, layout))) {
        let picture = any_picture(lab, &session_at(lab.id, 1_000).scene(), layout.size());
        for link in &picture.links {
            let clicked =
                middle_of(&picture, link).and_then(|at| nearest_link(&picture.link_lines(), at));
            if !clicked.is_some_and(|it| is_same_link(it, link.0)) {
                found.push(format!("{} {layout:?}: {:?} gives {clicked:?}", lab.id, link.0));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_click_anywhere_on_a_cuts_mark_selects_the_cut_link() {
    let cut = (NodeId::server(2), NodeId::server(4));
    for (lab, layout) in
        ["bully", "raft"].into_iter().flat_map(|lab| Layout::ALL.map(|it| (lab, it)))
    {
        let session = session_at(&format!("{lab}; 0.5s partition n2 | n4"), 600);
        let picture = any_picture(session.lab(), &session.scene(), layout.size());
        for share in [0.1, 0.3, 0.5, 0.7, 0.9] {
            let at = point_along(&picture.cut_marks[0].1, share).0;
            let clicked = nearest_link(&picture.link_lines(), at);
            assert!(
                clicked.is_some_and(|it| is_same_link(it, cut)),
                "{lab} {layout:?}: {clicked:?}"
            );
        }
    }
}
