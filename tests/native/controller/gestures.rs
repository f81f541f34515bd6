//! Strokes, and nodes that are carried across a crack.

use std::f64::consts::TAU;

use faultline::labs::ALL;
use faultline_controller::hands::{Board, Gesture, Limits, NetworkChange, verbs};
use faultline_controller::{Edit, PlaybackMsg, Selection};
use faultline_diagrams::ring_picture::any_picture;
use faultline_kit::scene::SceneExt;
use faultline_picture::{ClickAction, Layout, Point, arc_points, offset_sideways, xy};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{NodeId, Scene, Time};
use faultline_testkit::effort;

use super::player::{Player, STILL};

pub fn open_at_one_second(route: &str) -> Player {
    let mut player = Player::open(route, STILL);
    player.send(PlaybackMsg::Seek(Time(1_000_000)));
    player
}

fn board_in(player: &Player, layout: Layout) -> Board {
    Board::of(&any_picture(player.session().lab(), &player.session().scene(), layout.size()))
}

fn centre(player: &Player, node: &str) -> Point {
    let nodes = board_in(player, Layout::Wide).nodes;
    nodes
        .iter()
        .find(|it| it.0.to_string() == node)
        .unwrap_or_else(|| panic!("{node}: {nodes:?}"))
        .1
        .centre()
}

fn read(player: &Player, layout: Layout, path: &[Point]) -> Option<Gesture> {
    let board = board_in(player, layout);
    let scene = player.session().scene();
    board.read(&scene, &Limits::of(player.session()), board.pick(&scene, path[0]), path)
}

/// Drags along a path, and returns the actions that this makes.
fn drag(player: &mut Player, path: &[Point]) -> String {
    let inputs = read(player, Layout::Wide, path).expect("the drag does something").inputs.unwrap();
    player.send(Edit::ApplyInputs(inputs.clone()));
    inputs.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
}

/// Returns a line across the whole picture, between two nodes. Exactly halfway, it would run through a node of a ring.
fn line_between(player: &Player, a: &str, b: &str) -> [Point; 2] {
    let way = (centre(player, a), centre(player, b));
    [-900.0, 900.0].map(|by| offset_sideways(way.0.towards(way.1, 0.52), way, by))
}

fn loop_around(player: &Player, node: &str) -> Vec<Point> {
    arc_points(centre(player, node), (110.0, 110.0), 0.0, 0.95 * TAU)
}

/// Returns whether a change is to leave one direction of a link cut.
fn is_to_be_cut(change: &NetworkChange, before: &Scene, (from, to): (NodeId, NodeId)) -> bool {
    let was_cut = before.is_cut(from, to);
    let (sides, moved) = match change {
        NetworkChange::Cut(a, b) => {
            return was_cut || a.covers(from) && b.covers(to) || b.covers(from) && a.covers(to);
        }
        NetworkChange::Split(sides) => (sides, None),
        NetworkChange::Move(node, sides) => (sides, Some(*node)),
    };

    let side = |node| sides.iter().position(|side| side.contains(&node));
    match side(from).zip(side(to)) {
        Some((one, other)) if one != other => true,
        Some(_) if moved == Some(from) || moved == Some(to) => false,
        _ => was_cut,
    }
}

#[test]
fn every_drag_does_what_its_preview_shows_and_undo_takes_it_back() {
    for (lab, layout) in ALL.iter().flat_map(|lab| Layout::ALL.map(|layout| (lab, layout))) {
        let mut player = open_at_one_second(&format!("/lab/{}?seed=1", lab.id));
        let mut rng = Rng::new(1, Purpose::Outside(0), layout as u64);
        let mut digests = Vec::new();
        for _ in 0..effort(12, 60) {
            let board = board_in(&player, layout);
            let mut point =
                || xy(rng.below(board.size.0 as u64) as f64, rng.below(board.size.1 as u64) as f64);
            let path = [point(), point(), point()];
            let Some(Gesture { change, inputs }) = read(&player, layout, &path) else { continue };

            let before = player.session().scene();
            digests.push(player.session().digest());
            player.send(Edit::ApplyInputs(inputs.unwrap()));
            let after = player.session().scene();
            assert_ne!(before.links, after.links, "{} {layout:?}: {change:?}", lab.id);
            for ends in before.nodes.iter().flat_map(|a| before.nodes.iter().map(|b| (a.id, b.id)))
            {
                let expected = is_to_be_cut(&change, &before, ends);
                assert_eq!(
                    after.is_cut(ends.0, ends.1),
                    expected,
                    "{} {layout:?}: {change:?}, {ends:?}",
                    lab.id
                );
            }
        }

        for digest in digests.into_iter().rev() {
            player.send(Edit::Undo);
            assert_eq!(player.session().digest(), digest, "{} {layout:?}", lab.id);
        }
    }
}

#[test]
fn a_line_between_two_nodes_makes_the_expected_cut_in_each_core_lab() {
    let cases = [
        ("raft", "n5", "n2", "partition n2 n3 | n1 n4 n5 c1 c2"),
        ("bully", "n3", "n4", "partition n4 n5 | n1 n2 n3"),
        ("breaker", "g1", "s1", "partition g1 | s1"),
        ("retry", "s1", "d1", "partition d1 | c1 s1"),
        ("shed", "c1", "s1", "partition c1 | s1"),
        ("detectors", "n1", "m1", "partition n1 | m1"),
    ];
    let made = cases.map(|(lab, a, b, _)| {
        let mut player = open_at_one_second(&format!("/lab/{lab}?seed=1"));
        let line = line_between(&player, a, b);
        drag(&mut player, &line)
    });
    assert_eq!(made, cases.map(|it| it.3));
}

#[test]
fn a_loop_cuts_off_its_node_and_a_second_stroke_divides_a_side() {
    let mut player = open_at_one_second("/lab/raft?seed=1&clients=0");
    let path = loop_around(&player, "n4");
    assert_eq!(drag(&mut player, &path), "partition n4 | n1 n2 n3 n5");

    let path = loop_around(&player, "n1");
    assert_eq!(drag(&mut player, &path), "partition n4 | n1 | n2 n3 n5");
}

#[test]
fn a_short_stroke_cuts_one_link_and_a_split_keeps_that_cut() {
    let mut player = open_at_one_second("/lab/raft?seed=1&clients=0");
    let [start, end] = line_between(&player, "n1", "n2");
    let short = [start.towards(end, 0.49), start.towards(end, 0.51)];
    assert_eq!(drag(&mut player, &short), "partition n1 | n2");

    let path = loop_around(&player, "n4");
    assert_eq!(drag(&mut player, &path), "partition n4 | n1 n2 n3 n5; cut n1 n2; cut n2 n1");
}

#[test]
fn a_stroke_in_the_margin_or_over_the_logs_does_nothing() {
    let player = open_at_one_second("/lab/raft?seed=1");
    let top = centre(&player, "n1");
    for path in
        [[xy(top.x + 20.0, 0.0), xy(top.x + 20.0, 30.0)], [xy(1_000.0, 270.0), xy(1_300.0, 270.0)]]
    {
        assert_eq!(read(&player, Layout::Wide, &path), None);
    }
}

#[test]
fn a_client_and_a_server_are_carried_across_the_crack() {
    let mut player = open_at_one_second("/lab/raft?seed=1");
    player.act("partition n4 | n1 n2 n3 n5 c1 c2");
    let path = [centre(&player, "c1"), centre(&player, "n4")];
    assert_eq!(drag(&mut player, &path), "partition n4 c1 | n1 n2 n3 n5 c2");

    let path = [centre(&player, "n2"), centre(&player, "n1")];
    assert_eq!(read(&player, Layout::Wide, &path), None, "n2 stays on its side");
    let path = [centre(&player, "n2"), centre(&player, "n4")];
    assert_eq!(drag(&mut player, &path), "partition n2 n4 c1 | n1 n3 n5 c2");
}

#[test]
fn a_frame_that_allows_only_cuts_says_why_a_stroke_cannot_split() {
    let player = open_at_one_second("/embed/lab/raft?seed=1&clients=0&actions=cut");
    let gesture = read(&player, Layout::Wide, &loop_around(&player, "n4")).unwrap();
    let why = gesture.inputs.clone().unwrap_err();
    assert!(why.contains("frame"), "{why}");

    let session = player.session();
    let path = loop_around(&player, "n4");
    let marks = board_in(&player, Layout::Wide).preview(
        (session.lab(), &session.scene()),
        None,
        &path,
        Some(&gesture),
    );
    assert!(marks.iter().filter_map(|it| it.text()).all(|it| !it.contains("Release")));
}

#[test]
fn every_link_between_running_nodes_is_drawn_in_bully_after_a_kill() {
    let mut player = open_at_one_second("/lab/bully?seed=1");
    player.act("crash n5");
    let session = player.session();
    for layout in Layout::ALL {
        let links = any_picture(session.lab(), &session.scene(), layout.size()).links;
        for (a, b) in
            (1..=4).flat_map(|a| (1..a).map(move |b| (NodeId::server(a), NodeId::server(b))))
        {
            assert!(
                links.iter().any(|(ends, _)| [(a, b), (b, a)].contains(ends)),
                "{layout:?}: {a} {b}"
            );
        }
    }
}

/// Returns the servers to the left of the picture's only crack.
fn left_of_crack(player: &Player) -> Vec<String> {
    let session = player.session();
    let picture = any_picture(session.lab(), &session.scene(), Layout::Wide.size());
    let cracks: Vec<_> =
        picture.touches.iter().filter(|it| it.action == ClickAction::Crack).collect();
    assert_eq!(cracks.len(), 1, "the picture has one crack");

    let servers = (1..=5).map(|number| format!("n{number}"));
    servers.filter(|node| centre(player, node).x < cracks[0].area.centre().x).collect()
}

/// Presses a verb of the crack.
pub fn press_on_crack(player: &mut Player, label: &str) {
    let offered = verbs(player.session(), &player.session().scene(), Selection::Crack);
    let verb = offered.iter().find(|it| it.label == label);
    let verb = verb.unwrap_or_else(|| panic!("{label}: {offered:?}"));
    player.send(Edit::ApplyInputs(verb.inputs.clone()));
}

#[test]
fn a_dragged_node_crosses_the_crack_and_no_other_node_does() {
    for (lab, seed) in ["raft", "bully"].into_iter().flat_map(|lab| [1, 2, 3].map(|it| (lab, it))) {
        let mut player = open_at_one_second(&format!("/lab/{lab}?seed=1"));
        player.act("partition n4 n5 | n1 n2 n3");
        let mut rng = Rng::new(seed, Purpose::Outside(0), 0);

        for round in 1..=8 {
            let servers = (1..=5).map(|number| format!("n{number}"));
            let left = left_of_crack(&player);
            let node = format!("n{}", 1 + rng.below(5));
            let (own, others): (Vec<_>, Vec<_>) =
                servers.clone().partition(|it| left.contains(it) == left.contains(&node));
            if own.len() == 1 {
                continue;
            }

            let path = [centre(&player, &node), centre(&player, &others[0])];
            drag(&mut player, &path);
            player.send(PlaybackMsg::Seek(Time(1_000_000 + round * 50_000)));
            let expected: Vec<_> =
                servers.filter(|it| left.contains(it) != (*it == node)).collect();
            assert_eq!(left_of_crack(&player), expected, "{lab}: {node} from {own:?}");
        }
    }
}

#[test]
fn a_one_way_split_keeps_its_crack_while_it_is_turned_and_regrouped() {
    let [n1, n4] = [1, 4].map(NodeId::server);
    for lab in ["raft", "bully"] {
        let mut player = open_at_one_second(&format!("/lab/{lab}?seed=1"));
        player.act("partition n4 n5 | n1 n2 n3");
        let left = left_of_crack(&player);
        let cuts = |player: &Player| {
            let scene = player.session().scene();
            (scene.is_cut(n4, n1), scene.is_cut(n1, n4))
        };

        for (verb, expected) in [
            ("One way: only from n4, n5", (false, true)),
            ("One way: only to n4, n5", (true, false)),
            ("Cut both ways", (true, true)),
            ("One way: only from n4, n5", (false, true)),
        ] {
            press_on_crack(&mut player, verb);
            assert_eq!(
                (cuts(&player), &left_of_crack(&player)),
                (expected, &left),
                "{lab}: {verb}"
            );

            let session = player.session();
            let marks = any_picture(session.lab(), &session.scene(), Layout::Wide.size()).marks;
            let has_arrow = marks.iter().any(|it| it.key.0.0 == "one way");
            assert_eq!(has_arrow, expected != (true, true), "{lab}: {verb}");
        }

        let path = [centre(&player, "n2"), centre(&player, "n4")];
        drag(&mut player, &path);
        assert_eq!(cuts(&player), (false, true), "{lab}");
        assert!(player.session().scene().is_cut(n1, NodeId::server(2)), "{lab}");

        press_on_crack(&mut player, "Heal");
        assert!(player.session().scene().links.is_empty(), "{lab}");
    }
}

#[test]
fn a_stroke_that_begins_inside_a_card_cuts() {
    let mut player = open_at_one_second("/lab/breaker?seed=1");
    let board = board_in(&player, Layout::Wide);
    let (_, card) = board.nodes.iter().find(|it| it.0.to_string() == "s1").unwrap();
    let path = [card.at(0.1, 0.1), card.at(0.0, 1.0).moved(-80.0, 40.0)];
    assert_eq!(drag(&mut player, &path), "partition g1 | s1");
}
