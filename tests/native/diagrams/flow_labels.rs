//! The message rate labels on busy links.

use faultline_diagrams::*;

use faultline::labs::{breaker, toggle};
use faultline_kit::{Lab, Setup};
use faultline_sim::{NodeId, Scene, Time};

fn sample_flows(lost: u64) -> Vec<Flow> {
    let node = |letter| NodeId::new(letter, 1);
    let service = |number| NodeId::new('s', number);
    let links = (1..=4).map(|number| (node('g'), service(number)));
    let links = links.chain([(node('c'), node('g')), (service(4), node('d'))]);
    let amount = Amount::Rate { arrived: 1_200, lost };
    links
        .flat_map(|(a, b)| [(a, b), (b, a)])
        .map(|(from, to)| Flow { from, to, amount, kind: "Request" })
        .collect()
}

fn scene_after_one_second(lab: &'static Lab) -> Scene {
    let mut run = Setup::new(lab, 1).start().unwrap();
    while run.now() < Time(1_000_000) {
        run.skip();
    }
    run.scene()
}

#[test]
fn flow_labels_overlap_no_node_or_other_label() {
    let scene = scene_after_one_second(&toggle::LAB);
    for (width, height) in [(390.0, 400.0), (695.0, 270.0), (950.0, 270.0), (1_100.0, 420.0)] {
        let ring = Ring::new(&scene.nodes, width, height, 1.0);
        for lost in [0, 30] {
            let pills = place_pills(&sample_flows(lost), &ring);
            for (index, pill) in pills.iter().enumerate() {
                let rect = pill.rect(1.0);
                assert!(ring.is_free(&rect), "{width}: {pill:?}");
                let meets = |other: &&Pill| other.rect(1.0).overlaps(&rect);
                assert_eq!(pills[index + 1..].iter().find(meets), None, "{width}: {pill:?}");
            }
        }
    }
}

#[test]
fn every_flow_in_a_chain_shows_its_rate_and_loss() {
    let scene = scene_after_one_second(&breaker::LAB);
    let chain =
        |flow: &Flow| !matches!(flow.from.letter(), 'd') && !matches!(flow.to.letter(), 'd');
    let first = |flow: &Flow| flow.from.number() == 1 && flow.to.number() == 1;
    let flows: Vec<Flow> =
        sample_flows(30).into_iter().filter(|flow| chain(flow) && first(flow)).collect();
    let ring = Ring::new(&scene.nodes, 695.0, 270.0, 1.0);
    let pills = place_pills(&flows, &ring);
    let words = |words: &str| pills.iter().filter(|pill| pill.words == words).count();
    assert_eq!((flows.len(), words("1200/s"), words("30/s lost")), (4, 4, 4));
}
