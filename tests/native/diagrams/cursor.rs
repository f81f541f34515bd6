//! Keyboard navigation in the message diagram.

use faultline::labs;
use faultline_diagrams::*;
use faultline_kit::Setup;
use faultline_play::Session;
use faultline_sim::{NodeId, StepIndex, Time};

fn bully_session() -> Session {
    let lab = labs::find("bully").expect("there is such a lab");
    let mut session = Session::new(Setup::new(lab, 1)).expect("it starts");
    session.seek_time(Time(500_000));
    session
}

fn node_ids(session: &Session) -> Vec<NodeId> {
    session.scene().nodes.iter().map(|node| node.id).collect()
}

#[test]
fn horizontal_cursor_movement_visits_exactly_the_events_of_one_node() {
    let session = bully_session();
    let marks = session.marks();
    let nodes = node_ids(&session);
    let own = marks.range(0..marks.len()).filter(|(_, mark)| mark.node == Some(nodes[1]));
    let own: Vec<StepIndex> = own.map(|(step, _)| step).collect();
    let mut cursor = Cursor::at(marks, nodes[1], 0).toward(marks, &nodes, Direction::First);

    let mut seen = vec![cursor.step.unwrap()];
    loop {
        let next = cursor.toward(marks, &nodes, Direction::After);
        if next == cursor {
            break;
        }
        cursor = next;
        seen.push(cursor.step.unwrap());
    }

    assert_eq!(seen, own);
    assert_eq!(cursor, cursor.toward(marks, &nodes, Direction::Last));
    let back = cursor.toward(marks, &nodes, Direction::Before);
    assert_eq!(back.step, Some(own[own.len() - 2]));
}

#[test]
fn vertical_cursor_movement_selects_a_nearby_event_on_the_adjacent_node() {
    let session = bully_session();
    let marks = session.marks();
    let nodes = node_ids(&session);
    let cursor = Cursor::at(marks, nodes[0], marks.len());
    let below = cursor.toward(marks, &nodes, Direction::Down);
    assert_eq!(below.node, nodes[1]);
    assert_eq!(marks.get(below.step.unwrap()).unwrap().node, Some(nodes[1]));
    assert_eq!(below.toward(marks, &nodes, Direction::Up).node, nodes[0]);

    assert_eq!(
        cursor.toward(marks, &nodes, Direction::Up),
        cursor,
        "nothing is above the first event"
    );
}
