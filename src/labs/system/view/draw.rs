//! Draws the diagram of a design.

use faultline_picture::graph::{GraphSheet, Icon};
use faultline_sim::stage::{Edge, NodeCard, NodeGroup, Tone};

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
fn branch_tone(edge: &Edge, replicas: &[NodeCard], card: &NodeCard) -> Tone {
    // The failures are those of the troubled replicas.
    let is_troubled = card.sign.is_some() || card.tone != Tone::Special;
    let is_local = matches!(edge.tone, Tone::Bad | Tone::Doubt)
        && replicas.iter().any(|card| card.sign.is_some() || card.tone == Tone::Bad);
    match card.tone {
        _ if is_local && (!is_troubled || card.requests_per_second == 0) => Tone::Special,
        Tone::Bad if is_local => Tone::Bad,
        // Its calls are held up, but have not timed out yet.
        Tone::Bad if card.requests_per_second > 0 => Tone::Doubt,
        _ => edge.tone,
    }
}

#[cfg(test)]
mod tests {
    use faultline_picture::graph::graph_of;
    use faultline_testkit::drawn::Drawn;

    use super::*;

    fn red_branches(faults: &str) -> Vec<bool> {
        branches(faults, Tone::Bad)
    }

    fn branches(faults: &str, tone: Tone) -> Vec<bool> {
        let drawn = Drawn::after(&format!("lab system seed=6793; {faults}; 7705ms stop"));
        let graph = graph_of(&drawn.scene).unwrap();
        let edge = &graph.edges[1];
        let cards = &graph.groups().find(|it| it.id == edge.to).unwrap().cards;
        cards.iter().map(|it| branch_tone(edge, cards, it) == tone).collect()
    }

    #[test]
    fn cut_of_one_replica_does_not_colour_the_branches_of_the_others() {
        assert_eq!(red_branches("4697ms cut web2 items"), [false, true, false]);
        assert_eq!(red_branches("4697ms cut web2 items; 5s crash items"), [true; 3]);
    }

    #[test]
    fn branch_to_a_stalled_replica_is_amber_before_its_calls_time_out() {
        for fault in ["6700ms pause web2", "6700ms slow web2 200ms"] {
            assert_eq!(branches(fault, Tone::Doubt), [false, true, false], "{fault}");
        }
    }
}
