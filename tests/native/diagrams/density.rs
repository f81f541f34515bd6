//! The message diagram when there are too many messages to draw each one.

use faultline::labs::raft;
use faultline_diagrams::*;
use faultline_kit::Setup;
use faultline_play::{MarkKind, Session};
use faultline_sim::{NodeId, Span, Time};

#[test]
fn density_bins_count_every_message_and_are_stable_while_the_window_moves() {
    let mut session = Session::new(Setup::new(&raft::LAB, 1)).unwrap();
    session.seek_time(Time(3_000_000));
    let nodes: Vec<NodeId> = session.scene().nodes.iter().map(|node| node.id).collect();
    let from = Time(1_000_000);
    let to = Time(3_000_000);
    let density = Density::new(session.marks(), from, to, &nodes);

    let ended = session.marks().range(session.marks().between(from, to));
    let arrived = ended.filter(|(_, mark)| mark.kind == MarkKind::Deliver).count();
    let counted: u32 = density.lanes.iter().flatten().map(|bin| bin.arrived).sum();
    assert!(arrived > 100);
    assert_eq!(counted as usize, arrived);
    assert_eq!(density.lanes.iter().flatten().map(|bin| bin.arrived).max(), Some(density.most));

    let later =
        Density::new(session.marks(), from + Span::from_ms(7), to + Span::from_ms(7), &nodes);
    let within = |density: &Density| -> Vec<DensityBin> {
        let inner = |bin: &&DensityBin| bin.at > Time(1_100_000) && bin.at < Time(2_900_000);
        density.lanes.iter().flatten().filter(inner).copied().collect()
    };
    assert_eq!(within(&density), within(&later));
}
