//! One press is one fault, and the lanes call its nodes by their names.

use faultline::labs::{ALL, heartbeat};
use faultline_kit::{Lab, Setup};
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::Lanes;
use faultline_play::explain::press::Presses;
use faultline_play::{Script, Session};
use faultline_sim::faults::FaultStage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Span, Time};

fn session_at(script: &str, ms: u64) -> Session {
    let mut session = Session::play_script(&script.parse().unwrap()).unwrap();
    session.seek_time(Time(ms * 1_000));
    session
}

fn faults(session: &Session) -> Vec<Fault> {
    Fault::all(session.setup(), &session.scene(), &Presses::of(session))
}

/// Returns a session for each action that a lab suggests after one second, just after the action's button was pressed.
fn pressed(lab: &'static Lab) -> impl Iterator<Item = (SuggestedAction, Session)> {
    let start = move || {
        let mut session = Session::new(Setup::new(lab, 1)).unwrap();
        session.seek_time(Time(1_000_000));
        session
    };

    let mut actions = start().scene().stage.acts;
    actions.iter_mut().for_each(|action| action.label = lab.with_node_names(&action.label));
    actions.into_iter().filter_map(move |action| {
        let mut session = start();
        let applied = action.inputs.iter().filter(|it| session.act((*it).clone()).is_ok()).count();
        (applied > 0).then_some((action, session))
    })
}

fn reloaded(session: &Session) -> Session {
    let script: Script = session.shared().to_string().parse().unwrap();
    let mut again = Session::play_script(&script).unwrap();
    again.seek_far(session.position());
    again
}

#[test]
fn every_button_is_one_press_with_its_own_words_even_after_a_reload() {
    for (action, session) in ALL.iter().flat_map(|lab| pressed(lab)) {
        for session in [reloaded(&session), session] {
            let presses = Presses::of(&session);
            let lab = session.lab();
            let labels: Vec<String> = presses.all().iter().map(|it| it.label(lab)).collect();
            assert_eq!(labels, [action.label.as_str()], "{}", lab.id);
            assert!(faults(&session).iter().all(|it| it.number <= Some(1)), "{}", lab.id);
        }
    }
}

#[test]
fn a_press_with_several_inputs_is_moved_and_undone_as_a_whole_after_a_reload() {
    let has_several_faults = |action: &SuggestedAction| {
        action.inputs.len() > 1 && !action.inputs.iter().any(|it| matches!(it, Input::Set(..)))
    };
    let (action, session) = pressed(&heartbeat::LAB).find(|it| has_several_faults(&it.0)).unwrap();
    let mut session = reloaded(&session);
    assert_eq!((session.scene().faults.len(), faults(&session).len()), (action.inputs.len(), 1));

    let before = Presses::of(&session);
    assert_eq!(before.updated(&session), None);
    let mut undone = reloaded(&session);
    undone.undo().unwrap();
    assert_eq!(before.updated(&undone), Some(Presses::default()));

    session.move_press(&before.all()[0], Time(500_000)).unwrap();
    let after = before.updated(&session).unwrap();
    let [press] = after.all() else { panic!("{after:?}") };
    assert_eq!((press.inputs[0].time, press.label(session.lab())), (Time(500_000), action.label));
}

#[test]
fn separate_actions_at_one_instant_stay_separate_faults() {
    let count =
        |lines: &str| faults(&session_at(&format!("lab raft seed=1\n1s {lines}"), 1_001)).len();
    assert_eq!(count("crash n1\n+0ms crash n2"), 2);
    assert_eq!(count("link n1 n2 loss=30%\n+0ms link n2 n1 loss=30%"), 1);
    assert_eq!(count("link n1 n2 loss=30%\n+1ms link n2 n1 loss=30%"), 2);
}

#[test]
fn the_lanes_of_every_button_name_their_nodes() {
    for (action, mut session) in ALL.iter().flat_map(|lab| pressed(lab)) {
        for ms in [50, 450, 1_500] {
            session.play_for(Span::from_ms(ms), 1_500);
            let lab = session.lab();
            let scene = session.scene();
            let lanes = Lanes { lab, scene: &scene, faults: &faults(&session) };

            let context = format!("{}, {}", lab.id, action.label);
            for entry in lanes.entries() {
                let text = format!(" {}", lanes.description(&entry));
                assert_eq!(lab.with_node_names(&text), text, "an id remains: {context}");
            }
        }
    }
}

#[test]
fn a_fault_is_detected_when_a_mechanism_reacts_to_it() {
    for script in [
        "lab retry seed=1\n1s fault d1 pattern FSS",
        "lab versions seed=1\n1s set method 1\n1s fault v1 program set\n1s command c1 sort 4 2 7 4\n\
         2s fault v2 program set\n2s command c1 sort 4 2 7 4",
    ] {
        let faults = session_at(script, 4_000).scene().faults;
        assert!(
            !faults.is_empty() && faults.iter().all(|it| it.has(FaultStage::Detected)),
            "{faults:#?}"
        );
    }
}

#[test]
fn a_one_way_cut_adds_no_group_to_a_partition() {
    let script = "lab saga seed=1\n1s partition o1 | s1 s2 s3 s4\n2s cut s1 s4";
    let groups =
        faultline_play::explain::names::words::partition_groups(&session_at(script, 3_000).scene());
    assert_eq!(groups.iter().map(|(_, letter)| letter).collect::<String>(), "ABBBB");
}
