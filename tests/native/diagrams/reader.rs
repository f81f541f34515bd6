//! Reading the message diagram from a session.

use faultline::labs::{breaker, raft, shed};
use faultline_diagrams::{PointKind, *};
use faultline_kit::Setup;
use faultline_play::Session;
use faultline_sim::{Input, Look, NodeId, Time};

fn busy_session() -> Session {
    let mut setup = Setup::new(&breaker::LAB, 1);
    setup.set_param("rate", 1_000).unwrap();
    let mut session = Session::new(setup).unwrap();
    session.seek_time(Time(2_000_000));
    session
}

#[test]
fn dense_diagram_aggregates_messages_but_still_shows_key_events() {
    let mut session = busy_session();
    session.act(Input::Crash(NodeId::new('s', 1))).unwrap();
    let place = (session.position(), session.clock());
    let scene = session.scene();
    let window = |from: u64| (Time(from), Time(2_100_000));
    let mut reader = DiagramReader::default();

    let (from, to) = window(0);
    let dense = reader.read(&mut session, &scene, from, to);
    let density = dense.density.as_ref().expect("thousands of messages are too many");
    assert!(density.most > 10, "{density:?}");
    assert!(dense.slants.is_empty());
    let crash = dense.points.iter().find(|point| point.kind == PointKind::Input);
    assert_eq!(crash.map(|point| point.time), Some(Time(2_000_000)));

    let (from, to) = window(1_990_000);
    let near = reader.read(&mut session, &scene, from, to);
    assert!(near.density.is_none() && !near.slants.is_empty());
    assert_eq!((session.position(), session.clock()), place);
}

#[test]
fn diagram_shades_an_outage_caused_by_overload() {
    // Four threads at 40 ms per request can serve only half of this load.
    let mut setup = Setup::new(&shed::LAB, 1);
    setup.set_param("rate", 200).unwrap();
    let mut session = Session::new(setup).unwrap();
    let to = Time(4_000_000);
    session.seek_time(to);

    let scene = session.scene();
    assert!(scene.service.failed);
    assert!(scene.faults[0].what.starts_with("200 requests/s"), "{:?}", scene.faults);

    let diagram = DiagramReader::default().read(&mut session, &scene, Time(0), to);
    let [failing] = &diagram.failing[..] else { panic!("{:?}", diagram.failing) };

    assert!(failing.from < Time(2_000_000) && failing.lasts, "{failing:?}");
    assert_eq!(failing.text, "requests of the last second fail");
}

#[test]
fn diagram_shades_unanswered_requests_as_an_outage_except_during_startup() {
    // Each request takes ten seconds and none is rejected, so all users wait and none is served.
    let mut setup = Setup::new(&shed::LAB, 1);
    let params = [("arrivals", 1), ("policy", 0), ("work", 0)];
    let spans = [("work_ms", 10_000), ("patience_ms", 600_000)];
    for (name, value) in params.into_iter().chain(spans) {
        setup.set_param(name, value).unwrap();
    }

    let mut session = Session::new(setup).unwrap();
    let mut failing = |to: Time| {
        session.seek_time(to);
        let scene = session.scene();
        let diagram = DiagramReader::default().read(&mut session, &scene, Time(0), to);
        (scene.service.failed, diagram.failing)
    };

    assert_eq!(failing(Time(400_000)), (false, Vec::new()));
    let (failed, shaded) = failing(Time(8_000_000));
    let [stretch] = &shaded[..] else { panic!("{shaded:?}") };

    // The failure starts when the first requests have waited five seconds. Sixty arrive per second.
    let begins = Time(5_000_000)..Time(5_100_000);
    assert!(failed && begins.contains(&stretch.from), "{stretch:?}");
    assert!(stretch.to > Time(7_900_000), "{stretch:?}");
}

#[test]
fn diagram_shows_past_roles_that_no_node_currently_holds() {
    let mut session = Session::new(Setup::new(&raft::LAB, 1)).unwrap();
    session.seek_time(Time(1_000_000));
    let scene = session.scene();
    let mut reader = DiagramReader::default();
    let diagram = reader.read(&mut session, &scene, Time(0), Time(300_000));
    assert!(diagram.lanes.iter().any(|lane| lane.states.len() > 1), "a node became a candidate");
    let mut states = diagram.lanes.iter().flat_map(|lane| &lane.states);
    assert!(states.any(|(.., state)| *state == LaneState::Role(Look::Candidate)));
    assert!(scene.nodes.iter().all(|node| node.view.role != "candidate"));
}
