//! The thumbnails in the catalogue.

use faultline::draw::preview::*;
use faultline::labs::ALL;
use faultline::labs::Setup;
use faultline::play::Session;

#[test]
fn every_lab_thumbnail_is_small_and_shows_all_nodes() {
    for lab in ALL {
        let file = file(lab);
        let picture = roxmltree::Document::parse(&file).unwrap();
        let is_node = |part: &roxmltree::Node<'_, '_>| part.has_attribute("stroke-width");
        let nodes: Vec<_> = picture.descendants().filter(is_node).collect();
        for node in &nodes {
            let number = |name| node.attribute(name).unwrap().parse::<i64>().unwrap();
            let top = number("y");
            let bottom = number("y") + number("height");
            assert!(top > 1 && bottom < HEIGHT - 1, "{}: from {top} to {bottom}", lab.id);
        }

        let mut session = Session::new(Setup::new(lab, 1)).unwrap();
        session.seek_time(BEGIN);
        assert_eq!(nodes.len(), session.scene().nodes.len(), "{}", lab.id);
        assert!(file.len() < 6_000, "{}: {} bytes", lab.id, file.len());
    }
}
