//! Draws the diagram of a design.

use faultline_picture::graph::{GraphSheet, Icon};
use faultline_sim::stage::{Edge, Graph, NodeCard, NodeGroup, Tone};

/// Draws the lanes above the frames, so that they reach each replica, and beneath the cards.
pub fn draw(sheet: &mut GraphSheet<'_, '_>) {
    sheet.frames(icon);
    sheet.lanes(branch_tone);
    sheet.cards(icon);
    sheet.labels();
}

fn icon(group: &NodeGroup) -> Icon {
    match group.kind {
        "balancer" => &[&[(0, 6), (12, 6)], &[(12, 1), (8, 1), (3, 6), (8, 11), (12, 11)]],
        "cache" => &[&[(0, 4), (6, 0), (12, 4), (6, 8), (0, 4)], &[(0, 8), (6, 12), (12, 8)]],
        "database" => &[&[
            (1, 3),
            (2, 1),
            (6, 0),
            (10, 1),
            (11, 3),
            (10, 4),
            (6, 5),
            (2, 4),
            (1, 3),
            (1, 9),
            (2, 11),
            (6, 12),
            (10, 11),
            (11, 9),
            (11, 3),
        ]],
        "queue" => &[
            &[(0, 2), (0, 10)],
            &[(3, 2), (3, 10)],
            &[(6, 2), (6, 10)],
            &[(9, 3), (12, 6), (9, 9)],
        ],
        _ => &[
            &[(0, 0), (12, 0), (12, 5), (0, 5), (0, 0)],
            &[(0, 7), (12, 7), (12, 12), (0, 12), (0, 7)],
        ],
    }
}

/// Returns the tone of the branch of `edge` that leads to `card`, which is one of `replicas`.
fn branch_tone(graph: &Graph, edge: &Edge, replicas: &[NodeCard], card: &NodeCard) -> Tone {
    // The failures are those of the troubled replicas, unless all replicas depend on a failing call.
    let is_troubled = card.sign.is_some() || card.tone != Tone::Special;
    let is_local = edge.tone == Tone::Bad
        && replicas.iter().any(|card| card.sign.is_some() || card.tone == Tone::Bad)
        && graph.edges.iter().all(|it| it.from != edge.to || it.tone == Tone::Special);
    if is_local && !is_troubled { Tone::Special } else { edge.tone }
}
