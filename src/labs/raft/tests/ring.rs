//! Tests that the ring shows writes and terms on stages of every size.

use faultline_diagrams::disc::Disc;
use faultline_diagrams::logs::{Logs, Shape, shapes_by_row};
use faultline_diagrams::{Rect, Ring};
use faultline_picture::text_metrics;
use faultline_sim::Scene;
use faultline_testkit::drawn::Drawn;

use crate::LAB;

/// A wide window, a lesson, a small laptop, the compact layout, and two phones.
const STAGES: [(f64, f64); 6] = [
    (1_376.0, 536.0),
    (960.0, 470.0),
    (1_302.0, 290.0),
    (640.0, 320.0),
    (358.0, 446.0),
    (304.0, 320.0),
];

fn ring(scene: &Scene, size: (f64, f64)) -> Ring {
    Ring::new(&[], 0.0, 0.0, 1.0).relayout(scene, size, 1.0, true).unwrap()
}

#[test]
fn the_newest_write_fits_into_its_box_at_every_size() {
    let scene = Drawn::after("lab raft seed=1 reads_percent=0; 9s stop").scene;
    let logs = Logs::of(&scene);

    for size in STAGES {
        let table = ring(&scene, size).logs.expect("every stage has the logs");
        let shapes = shapes_by_row(&logs, (table.width(), table.height()), &[]);
        for (row, shapes) in logs.table.rows.iter().zip(&shapes[1..]) {
            let newest = row.cells.last().and_then(|cell| cell.text.as_ref()).unwrap();
            let font_size = shapes.iter().find_map(|shape| match shape {
                Shape::Command { text, size, .. } if text == newest => Some(*size),
                _ => None,
            });
            let font_size = font_size.unwrap_or_else(|| panic!("{size:?} lacks {newest}"));

            let area = shapes.iter().filter_map(cell_area).next_back().unwrap();
            assert!(text_metrics::width(newest, font_size, false) < area.width(), "{size:?}");
            assert!(area.is_within(table.width(), table.height()), "{size:?}");
        }
    }
}

fn cell_area(shape: &Shape) -> Option<Rect> {
    if let Shape::Cell { area, .. } = shape { Some(*area) } else { None }
}

#[test]
fn a_leader_or_candidate_shows_its_term_at_every_size() {
    let cases = [
        ("nodes=5", "100ms stop"),
        ("nodes=9", "100ms stop"),
        ("nodes=5", "2ms stop"),
        ("nodes=9", "2ms stop"),
        ("nodes=5", "100ms slow n1 20ms; +1ms stop"),
        ("nodes=5", "100ms pause n1; +100ms stop"),
        ("nodes=5", "100ms partition n1 n2 c1 | n3 n4 n5 c2; +1ms stop"),
    ];

    for (setup, lines) in cases {
        let script = format!("lab raft seed=1 {setup}; 1ms fire n1 election; {lines}");
        let scene = Drawn::after(&script).scene;
        let node = &scene.nodes[0];
        for size in STAGES {
            let ring = ring(&scene, size);
            let seat = ring.seat_of(node.id).unwrap();
            let disc = Disc::new(&LAB, &scene, &ring, node, seat, &mut Vec::new());

            let lines = disc.caption_lines.into_iter().map(|line| line.text);
            let texts: Vec<_> = lines.chain(disc.label.map(|label| label.text)).collect();
            let has_term = texts.iter().any(|text| text.contains("term 1"));
            assert!(has_term, "{script}, {size:?}: {texts:?}");
        }
    }
}
