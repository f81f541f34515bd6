//! Raft's logs by index and term, and the place of its clients during a partition.

use faultline_diagrams::logs::{COLUMNS_MAX, Logs, Shape, column_label, describe_row, shapes};
use faultline_diagrams::{Point, Ring, message_path};
use faultline_picture::{Paint, text_metrics};
use faultline_sim::{NodeId, Scene};

use crate::sim::overlapping_faults::session_at;

const MINORITY: &str =
    "raft seed=1 reads_percent=0; 1500ms partition n4 n5 c1 | n1 n2 n3 c2; 5s heal all";
const RESTART: &str = "raft seed=1 reads_percent=0; 1500ms crash n2; 12130ms restart n2";

/// The stages of a wide window, a lesson and a phone.
const STAGES: [(f64, f64); 4] = [(1_376.0, 536.0), (960.0, 470.0), (640.0, 320.0), (358.0, 446.0)];

fn columns(logs: &Logs) -> String {
    logs.table.columns.iter().map(column_label).collect::<Vec<_>>().join(" ")
}

fn ring(scene: &Scene, (width, height): (f64, f64)) -> Ring {
    Ring::new(&[], 1.0, 1.0, 1.0).relayout(scene, (width, height), 1.0, true).unwrap()
}

#[test]
fn a_log_that_is_behind_shows_its_gap_and_knows_of_no_commit() {
    let scene = session_at(RESTART, 12_130).scene();
    let logs = Logs::of(&scene);
    assert_eq!(columns(&logs), "1–4 5 6 7 8 9–43 44 45 46");
    assert_eq!(logs.table.first_difference, Some(3));
    assert_eq!(
        describe_row(&scene, &logs.table.rows[1]),
        "n2, follower, term 1. Entries 1 to 6: term 1. Nothing is known to be committed. 40 entries short."
    );

    let gap_paint = |named: &[NodeId]| {
        shapes(&logs, (566.0, 536.0), named).into_iter().find_map(|shape| match shape {
            Shape::Text { text, paint, .. } if text == "40 entries short" => Some(paint),
            _ => None,
        })
    };
    assert_eq!(
        [gap_paint(&[]), gap_paint(&[NodeId::server(2)])],
        [Some(Paint::Soft), Some(Paint::DoubtInk)]
    );
}

#[test]
fn conflicting_entries_are_struck_out_only_once_they_are_discarded() {
    let scene = session_at(MINORITY, 5_018).scene();
    let logs = Logs::of(&scene);
    let [.., old_leader, follower] = &logs.table.rows[..] else { panic!() };
    assert_eq!(columns(&logs), "1–4 5 6 7 8 9 10 11 12");
    assert!(old_leader.discarded.is_none());
    assert!(
        describe_row(&scene, old_leader)
            .ends_with("Entries 1 to 9: term 1. Committed to 6. 3 entries short.")
    );
    assert!(describe_row(&scene, follower).ends_with("Discarded 7 to 9, term 1."));

    let later = Logs::of(&session_at(MINORITY, 5_300).scene());
    assert!(later.table.rows.iter().all(|row| row.discarded.is_none() && row.shortfall == 0));
}

#[test]
fn the_columns_cover_every_index_and_the_shapes_stay_in_their_area() {
    let snapshots = "raft seed=2 snapshots=on snapshot_every=5; 1s crash n1; 7s restart n1";
    for run in [MINORITY, RESTART, snapshots, "raft nodes=3 job=lock; 2s crash leader"] {
        for ms in (0..13_000).step_by(313).chain([5_018, 5_025]) {
            let scene = session_at(run, ms).scene();
            let logs = Logs::of(&scene);
            let columns = &logs.table.columns;
            assert!(
                columns.len() <= COLUMNS_MAX && columns.iter().all(|it| !it.is_empty()),
                "{run} {ms}"
            );
            assert!(columns.first().is_none_or(|it| *it.start() == 1), "{run} {ms}");
            assert!(columns.is_sorted_by(|one, next| one.end() + 1 == *next.start()), "{run} {ms}");

            for stage in STAGES.into_iter().filter(|_| ms % 5 == 3 || ms == 5_025) {
                let area = ring(&scene, stage).logs.expect("every layout has the logs");
                for shape in shapes(&logs, (area.width(), area.height()), &[]) {
                    let fits = match &shape {
                        Shape::Cell { area: cell, .. } => {
                            cell.is_within(area.width(), area.height())
                        }
                        Shape::Text { text, size, .. } | Shape::Command { text, size, .. } => {
                            *size >= 12.0 && text_metrics::width(text, *size, false) <= area.width()
                        }
                        Shape::Line { .. } | Shape::Crown { .. } => true,
                    };

                    assert!(fits, "{run} {ms} {stage:?}: {shape:?}");
                }
            }
        }
    }
}

#[test]
fn a_client_that_reaches_both_sides_is_beyond_the_end_of_the_wall() {
    let scene = session_at("raft seed=1; 1s partition n4 n5 | n1 n2 n3", 1_100).scene();
    for stage in STAGES {
        let ring = ring(&scene, stage);
        let Some(&(start, end)) = ring.borders.first() else { continue };
        for client in [1, 2].map(|it| ring.at(NodeId::client(it))) {
            let is_beyond = if start.x == end.x { client.y > end.y } else { client.x < start.x };
            assert!(is_beyond, "{stage:?}: {client:?}, {start:?} to {end:?}");
        }
    }

    assert_eq!(ring(&scene, STAGES[0]).borders.len(), 1);
}

#[test]
fn no_request_of_a_client_that_reaches_both_sides_crosses_the_wall() {
    let is_left =
        |(a, b): (Point, Point), at: Point| (b.x - a.x) * (at.y - a.y) > (b.y - a.y) * (at.x - a.x);
    let separates = |line, (a, b): (Point, Point)| is_left(line, a) != is_left(line, b);

    for sides in ["n4 n5 | n1 n2 n3", "n1 | n2 n3 n4 n5", "n4 n5 c1 | n1 n2 n3"] {
        let scene = session_at(&format!("raft seed=1; 1s partition {sides}"), 1_100).scene();
        for stage in STAGES.into_iter().chain([(358.0, 900.0)]) {
            let ring = ring(&scene, stage);
            let is_free = |id: &NodeId| ring.regions.iter().all(|it| !it.nodes.contains(id));
            for client in [1, 2].map(NodeId::client).into_iter().filter(is_free) {
                for server in (1..=5).map(NodeId::server) {
                    let path = message_path(&ring, client, server);
                    let crosses = |wall: &_| separates(*wall, path) && separates(path, *wall);
                    assert!(
                        !ring.borders.iter().any(crosses),
                        "{sides}, {stage:?}: {client} to {server}"
                    );
                }
            }
        }
    }
}

#[test]
fn on_a_phone_the_clients_leave_the_height_to_the_ring() {
    let scene = session_at("raft seed=1", 1_000).scene();
    let ring = ring(&scene, STAGES[3]);

    let [client, top, bottom] = ["c1", "n1", "n3"].map(|it| ring.at(it.parse().unwrap()).y);
    assert!(client < bottom + 30.0 && bottom - top > 120.0, "{client}, {top} to {bottom}");
}
