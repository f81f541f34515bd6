//! The verbs of a selection.

use faultline_controller::hands::{place_row, verbs};
use faultline_controller::{Edit, PlaybackMsg, Selection};
use faultline_diagrams::ring_picture::any_picture;
use faultline_kit::scene::SceneExt;
use faultline_picture::{Layout, Rect, xy, xywh};
use faultline_play::explain::walk::{Moments, Source};
use faultline_sim::stage::ClickAction;
use faultline_sim::{Look, NodeId, Span, Time};

use super::gestures::open_at_one_second;
use super::player::Player;

fn node(number: u8) -> Selection {
    Selection::Node(NodeId::server(number))
}

fn labels(player: &Player, selection: Selection) -> Vec<String> {
    verbs(player.session(), &player.session().scene(), selection)
        .into_iter()
        .map(|it| it.label)
        .collect()
}

/// Presses a verb, and returns its actions.
#[track_caller]
fn press(player: &mut Player, selection: Selection, label: &str) -> Vec<String> {
    let verb = verbs(player.session(), &player.session().scene(), selection)
        .into_iter()
        .find(|it| it.label == label);
    let inputs =
        verb.unwrap_or_else(|| panic!("no {label}: {:?}", labels(player, selection))).inputs;
    let count = player.session().inputs().len();
    player.send(Edit::ApplyInputs(inputs));
    player.session().inputs().skip(count).map(|it| it.input.to_string()).collect()
}

fn wait(player: &mut Player, ms: u64) {
    player.send(PlaybackMsg::Seek(player.clock() + Span::from_ms(ms)));
}

fn texts(player: &Player) -> Vec<String> {
    let picture =
        any_picture(player.session().lab(), &player.session().scene(), Layout::Wide.size());
    picture.marks.iter().filter_map(|it| it.text()).map(String::from).collect()
}

#[test]
fn each_fault_of_a_core_lab_has_its_repair_in_its_place() {
    let pairs = [
        ("Kill", "Restart"),
        ("Pause", "Resume"),
        ("Slow", "Restore speed"),
        ("Cut off", "Reconnect"),
    ];
    for lab in ["bully", "raft", "breaker", "retry", "shed", "detectors"] {
        let mut player = open_at_one_second(&format!("/lab/{lab}?seed=1"));
        for id in player.session().scene().nodes.iter().map(|it| it.id) {
            for (place, (fault, repair)) in pairs.into_iter().enumerate() {
                assert!(
                    !press(&mut player, Selection::Node(id), fault).is_empty(),
                    "{lab} {id}: {fault}"
                );
                assert_eq!(labels(&player, Selection::Node(id))[place], repair, "{lab} {id}");
                press(&mut player, Selection::Node(id), repair);
                assert_eq!(labels(&player, Selection::Node(id))[place], fault, "{lab} {id}");
            }
        }
        assert_eq!(player.session().scene().links, [], "{lab}");
    }
}

#[test]
fn a_slow_leader_is_replaced() {
    for lab in ["raft", "bully"] {
        let mut player = open_at_one_second(&format!("/lab/{lab}?seed=1"));
        let leader = player.session().find("leader").unwrap();
        press(&mut player, Selection::Node(leader), "Slow");
        wait(&mut player, 1_500);

        let scene = player.session().scene();
        assert!(
            scene.nodes.iter().any(|it| it.id != leader && it.view.look == Look::Leader),
            "{lab}"
        );
    }
}

#[test]
fn the_node_that_times_out_first_starts_bullys_election() {
    let mut player = open_at_one_second("/lab/bully?seed=1&nodes=4");
    press(&mut player, node(4), "Kill");
    assert_eq!(press(&mut player, node(2), "Time out now"), ["fire n2 silence"]);

    wait(&mut player, 3);
    let texts = texts(&player);
    assert!(texts.contains(&"ELECTION: Anyone higher?".into()), "{texts:?}");
}

#[test]
fn two_followers_that_time_out_together_compete_in_one_term() {
    let mut player = open_at_one_second("/lab/raft?seed=1");
    press(&mut player, node(4), "Kill");
    press(&mut player, node(1), "Time out now");
    press(&mut player, node(3), "Time out now");

    let texts = texts(&player);
    let count = |text: &str| texts.iter().filter(|it| it.starts_with(text)).count();
    assert_eq!((count("term 2:"), count("term 1")), (2, 2), "{texts:?}");
    assert!(count("Vote for me? Term 2") > 0 && count("RequestVote") > 0, "{texts:?}");
}

#[test]
fn two_leaders_get_the_writes_1_and_2_and_only_the_majoritys_is_served() {
    let mut player = open_at_one_second("/lab/raft?seed=1");
    let first = press(&mut player, node(4), "Write x = 1");
    assert_eq!(first, ["command c1 put x 1 at n4", "set quiet 1"]);
    wait(&mut player, 500);
    let served = player.session().scene().requests.totals();

    player.act("partition n4 n5 c1 | n1 n2 n3 c2");
    wait(&mut player, 1_000);
    assert_eq!(player.session().scene().requests.totals(), served, "the clients are quiet");
    let new = player.session().find("leader").unwrap();
    assert_eq!(press(&mut player, node(4), "Write x = 2"), ["command c1 put x 2 at n4"]);
    assert_eq!(
        press(&mut player, Selection::Node(new), "Write x = 3"),
        [format!("command c2 put x 3 at {new}")]
    );
    wait(&mut player, 500);
    assert_eq!(player.session().scene().service.failing, 1);

    assert_eq!(press(&mut player, Selection::Crack, "Heal"), ["heal all"]);
    wait(&mut player, 2_000);
    let healed = player.session().scene();
    assert_eq!(healed.service.failing, 0);

    player.act("set quiet off");
    wait(&mut player, 1_000);
    assert_ne!(player.session().scene().requests.totals(), healed.requests.totals());
}

#[test]
fn a_write_reaches_the_old_leader_although_its_clients_are_stuck() {
    for delay_ms in [0, 300, 2_000] {
        let mut player = open_at_one_second("/lab/raft?seed=1&think_ms=10");
        player.act("partition n4 n5 c1 c2 | n1 n2 n3");
        wait(&mut player, delay_ms);
        press(&mut player, node(4), "Write x = 1");

        wait(&mut player, 340);
        assert!(texts(&player).contains(&"x=1".into()), "{delay_ms} ms: {:?}", texts(&player));
    }
}

#[test]
fn an_outdated_leader_is_told_both_terms() {
    let mut player = open_at_one_second("/lab/raft?seed=1&clients=0");
    player.act("partition n4 | n1 n2 n3 n5");
    wait(&mut player, 1_000);
    press(&mut player, Selection::Crack, "One way: only from n4");
    let scene = player.session().scene();
    assert!(
        scene.is_cut(NodeId::server(1), NodeId::server(4))
            && !scene.is_cut(NodeId::server(4), NodeId::server(1))
    );

    let is_told = (0..30).any(|_| {
        wait(&mut player, 3);
        texts(&player).contains(&"No: term 2 is newer than 1".into())
    });
    assert!(is_told);
}

#[test]
fn the_automatic_speed_gives_each_moment_of_an_election_a_second() {
    let mut player = open_at_one_second("/lab/raft?seed=1&clients=0");
    player.act("crash leader");
    let session = player.session();
    let rhythm = session.direct(Span::from_ms(50)).unwrap();
    let mut moments = Moments::default();
    let moments = moments.up_to(session, session.clock() + Span::from_secs(5));

    let first = moments.iter().find(|it| it.source == Source::Decision).unwrap();
    assert!(rhythm.on_screen(first.time) <= Span::from_secs(2));
    for [one, next] in moments.array_windows().filter(|[one, _]| one.time >= first.time) {
        assert_eq!(rhythm.on_screen(next.time).us() - rhythm.on_screen(one.time).us(), 1_000_000);
    }
}

#[test]
fn the_automatic_speed_keeps_a_stream_of_requests_moving() {
    for fault in ["pause s1", "crash s1", "set rate 200"] {
        let mut player = open_at_one_second("/lab/shed?seed=1&rate=50");
        player.act(fault);
        let rhythm = player.session().direct(Span::from_ms(80)).unwrap();
        let times = (player.clock().0..rhythm.end().0).step_by(500).map(Time);
        let slowest = times.filter_map(|it| rhythm.speed_at(it)).min();
        assert!(slowest >= Some(Span::from_ms(60)), "{fault}: {slowest:?}");
    }
}

#[test]
fn a_server_at_half_speed_is_helped_by_shedding() {
    let served = |policy: &str| {
        let settings =
            "seed=1&arrivals=constant&rate=70&threads=4&work=constant&work_ms=40&late=serve";
        let mut player = open_at_one_second(&format!("/lab/shed?{settings}&policy={policy}"));
        let service = Selection::Node(NodeId::new('s', 1));
        assert_eq!(press(&mut player, service, "Slow"), ["fault s1 slow 40ms"]);
        wait(&mut player, 8_000);
        player.session().run().user_count().served
    };

    // Four threads that take 80 ms serve 50 requests per second.
    assert!((45..=50).contains(&served("bounded")), "{}", served("bounded"));
    assert_eq!(served("none"), 0);
}

#[test]
fn selecting_a_detector_replays_the_run_with_it() {
    let mut player =
        open_at_one_second("/lab/detectors?seed=1&nodes=1&compare=three&detector=timeout");
    player.act("pause n1");
    let offered = |player: &Player| {
        let picture =
            any_picture(player.session().lab(), &player.session().scene(), Layout::Wide.size());
        let replays = picture.touches.iter().filter_map(|it| match it.action {
            ClickAction::Replay(name, value) => {
                Some((it.words.clone(), Edit::ReplayWith(name, value)))
            }
            _ => None,
        });
        replays.unzip::<_, _, Vec<_>, Vec<_>>()
    };

    let (labels, mut edits) = offered(&player);
    assert_eq!(labels, ["Let “Phi” act", "Let “Ping and ask others” act"]);
    player.send(edits.remove(0));
    assert_eq!(player.session().setup().text("detector").unwrap(), "phi-normal");
    assert_eq!(player.session().inputs().count(), 1);
    assert_eq!(offered(&player).0, ["Let “Fixed timeout” act", "Let “Ping and ask others” act"]);
}

#[test]
fn the_row_stays_on_the_stage_and_clear_of_its_node() {
    let stage = xywh(0.0, 100.0, 900.0, 500.0);
    for centre in (0..9).flat_map(|x| {
        (0..5).map(move |y| xy(50.0 + 100.0 * f64::from(x), 150.0 + 100.0 * f64::from(y)))
    }) {
        let thing = Rect::around(centre, 50.0);
        let row = place_row((600.0, 50.0), thing, &[], stage);
        assert!(!row.overlaps(&thing) && stage.union(&row) == stage, "{centre:?}");
    }

    let thing = xywh(400.0, 300.0, 100.0, 100.0);
    let below = xywh(400.0, 420.0, 100.0, 100.0);
    assert_eq!(place_row((600.0, 50.0), thing, &[below], stage), xywh(150.0, 240.0, 600.0, 50.0));
}
