//! Properties of the labs' pictures at every size.

use std::collections::BTreeSet;

use faultline_diagrams::{Point, Rect};
use faultline_picture::excerpt::part_keys;
use faultline_play::{Script, Session};
use faultline_sim::{Span, Time};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::pictures::picture_problems;

use faultline_picture::{MarkShape, Picture, picture, svg};
use faultline_sim::stage::{Key, Sign};

/// A scene, with a name for failure messages.
struct NamedScene {
    name: String,
    scene: faultline_sim::Scene,
}

/// Setups to check in addition to the scenarios: the smallest and the largest setup of each lab, and modes that no
/// scenario starts in.
const EDGE_CASE_SETUPS: [&str; 44] = [
    "heartbeat nodes=1 monitors=1",
    "heartbeat nodes=9 monitors=3",
    "phi nodes=1",
    "phi nodes=9",
    "detectors nodes=9",
    "health servers=2",
    "health servers=10",
    "supervisor workers=1",
    "supervisor workers=6",
    "breaker layers=3 gateway_threads=150",
    "bulkhead layers=3",
    "retry layers=3",
    "shed layers=3 rate=1000",
    "swim members=5",
    "swim members=50",
    "bully nodes=3",
    "bully nodes=9",
    "generals generals=7",
    "pbft nodes=7",
    "replication nodes=2 write_quorum=1 read_quorum=1",
    "replication nodes=9",
    "redundancy servers=2",
    "redundancy servers=6",
    "raid stripes=1",
    "raid stripes=8",
    "ecc records=8",
    "ecc records=1",
    "ecc records=8 code=md5 data_bits=64",
    "prevention step_percent=50",
    "prevention step_percent=1",
    "detectors nodes=1",
    "health servers=6",
    "health servers=8",
    "supervisor workers=4",
    "retry layers=0",
    "generals generals=5",
    "generals generals=6 reports=2",
    "pbft nodes=5 clients=1",
    "pbft nodes=6",
    "redundancy servers=4",
    "raid data_blocks=1 coded_chunks=1 stripes=1 racks=1",
    "raid data_blocks=6 coded_chunks=3 stripes=8 racks=4",
    "checkpoint system=bank branches=2",
    "checkpoint system=bank branches=5",
];

fn edge_case_scenes(times_ms: &[u64]) -> Vec<NamedScene> {
    let mut scenes = Vec::new();
    for setup in EDGE_CASE_SETUPS {
        let (lab, with) = setup.split_once(' ').expect("it has settings");
        let script: Script = format!("lab {lab} seed=1 {with}")
            .parse()
            .unwrap_or_else(|error| panic!("{setup}: {error}"));
        let mut session = Session::play_script(&script).expect("the setup is valid");
        for &ms in times_ms {
            session.seek_time(Time::ZERO + Span::from_ms(ms));
            scenes.push(NamedScene { name: format!("{setup} at {ms} ms"), scene: session.scene() });
        }
    }
    scenes
}

/// Checks the readability of the edge-case setups. Each lab's own tests run the same check on the lab's scenarios and
/// on random attacks.
#[test]
fn stage_is_readable_for_the_smallest_and_largest_setups() {
    let problems = |NamedScene { name, scene }| {
        picture_problems(&scene, false).into_iter().map(move |it| format!("{name}: {it}"))
    };
    let problems: Vec<String> =
        edge_case_scenes(&[0, 1_500, 5_600]).into_iter().flat_map(problems).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Returns the node labels (names and captions) that a wire runs through.
fn labels_crossed_by_wires(picture: &Picture) -> BTreeSet<&str> {
    let mut points = Vec::new();
    for mark in picture.marks.iter().filter(|mark| mark.key.0.0 == "wire") {
        let MarkShape::Outline(line) = &mark.ink else { continue };
        for ends in line.points.windows(2) {
            let steps = (0..=100).map(|step| ends[0].towards(ends[1], f64::from(step) / 100.0));
            points.extend(steps.map(|point| point.moved(mark.at.x, mark.at.y)));
        }
    }

    let texts = picture.marks.iter().filter(|mark| mark.key.0.0 == "node").filter_map(|mark| {
        let MarkShape::Text { text, .. } = &mark.ink else { return None };
        let area = mark.area().inset(1.0);
        points
            .iter()
            .any(|point| area.overlaps(&Rect::around(*point, 0.5)))
            .then_some(text.as_str())
    });
    texts.collect()
}

#[test]
fn connector_lines_do_not_cross_node_names_or_captions() {
    let mut problems = Vec::new();
    for NamedScene { name, scene } in edge_case_scenes(&[5_600]) {
        for (width, height) in [(358.0, 470.0), (1_376.0, 520.0)] {
            let picture = picture(&faultline_kit::Lab::EMPTY, &scene, width, height);
            let crossed = labels_crossed_by_wires(&picture);
            problems.extend((!crossed.is_empty()).then(|| format!("{name}, {width}: {crossed:?}")));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn stream_dots_move_forward_and_backward_with_the_playhead() {
    let script: Script = "lab shed seed=1 rate=10".parse().expect("the text is valid");
    let mut session = Session::play_script(&script).expect("the setup is valid");
    let mut dots_at = |ms| {
        session.seek_time(Time::ZERO + Span::from_ms(ms));
        let marks = picture(&faultline_kit::Lab::EMPTY, &session.scene(), 1_376.0, 520.0).marks;
        marks.into_iter().filter(|mark| mark.key.0.0 == "stream").collect::<Vec<_>>()
    };

    let before = dots_at(2_000);
    let after = dots_at(2_020);
    let again = dots_at(2_000);
    assert_eq!(before, again);

    let moves = before
        .iter()
        .filter_map(|dot| Some(after.iter().find(|it| it.key == dot.key)?.at.x - dot.at.x));
    let moves: Vec<f64> = moves.collect();
    assert!(moves.len() > 2 && moves.iter().all(|by| (1.0..10.0).contains(&by.abs())), "{moves:?}");
}

#[test]
fn stage_marks_a_node_with_a_cut_link_that_it_uses() {
    let script: Script =
        "lab supervisor seed=1\n500ms cut w1 w3\n1s cut c1 w2".parse().expect("the text is valid");
    let mut session = Session::play_script(&script).expect("the setup is valid");
    let mut cuts_at = |ms| {
        session.seek_time(Time::ZERO + Span::from_ms(ms));
        let marks = picture(&faultline_kit::Lab::EMPTY, &session.scene(), 1_376.0, 520.0).marks;
        marks
            .iter()
            .filter(|mark| matches!(mark.ink, MarkShape::Sign { sign: Sign::Cut, .. }))
            .count()
    };

    assert_eq!((cuts_at(900), cuts_at(1_500)), (0, 2));
}

fn picture_after(script: &str) -> Picture {
    let mut session = Session::play_script(&script.parse().unwrap()).unwrap();
    session.seek_time(Time(100_000));
    picture(&faultline_kit::Lab::EMPTY, &session.scene(), 1_376.0, 520.0)
}

#[test]
fn each_direction_of_a_cut_looks_different() {
    let [there, back, both] = ["cut n1 n3", "cut n3 n1", "partition n1 | n3"].map(|cut| {
        let marks = picture_after(&format!("lab pbft seed=1\n99ms {cut}")).marks;
        marks.into_iter().filter(|mark| mark.key.0.0 == "wire").collect::<Vec<_>>()
    });
    assert!(there != back && there != both && back != both);
}

#[test]
fn one_line_separates_any_two_groups_and_only_three_need_badges() {
    let badges = ["n1 n3 | n2 n4 n5", "n2 | n1 n3 n4 n5", "n1 n2 | n3 | n4 n5"].map(|groups| {
        let marks = picture_after(&format!("lab bully seed=1\n99ms partition {groups}")).marks;
        marks.iter().filter(|it| matches!(it.ink, MarkShape::Sign { sign: Sign::Cut, .. })).count()
    });
    assert_eq!(badges, [0, 0, 5]);
}

#[test]
fn a_drawn_link_stays_selectable_after_it_is_cut() {
    for (lab, a, b) in [
        ("bully", "n5", "n1"),
        ("breaker", "g1", "s1"),
        ("retry", "s1", "d1"),
        ("shed", "c1", "s1"),
        ("detectors", "n1", "m1"),
    ] {
        let ends = [a, b].map(|it| it.parse().unwrap());
        let picture = picture_after(&format!("lab {lab} seed=1\n99ms partition {a} | {b}"));
        assert!(
            picture.links.iter().any(|((a, b), _)| ends.contains(a) && ends.contains(b)),
            "{lab}"
        );
    }
}

#[test]
fn stage_elements_have_unique_keys() {
    for NamedScene { name, scene } in edge_case_scenes(&[2_500]) {
        let picture = picture(&faultline_kit::Lab::EMPTY, &scene, 1_048.0, 420.0);
        let keys: BTreeSet<(Key, u16)> = picture.marks.iter().map(|mark| mark.key).collect();
        assert_eq!(keys.len(), picture.marks.len(), "{name}");
    }
}

#[test]
fn every_stage_renders_as_svg_and_as_a_table() {
    for NamedScene { name, scene } in edge_case_scenes(&[2_500]) {
        let svg = svg::document(
            &picture(&faultline_kit::Lab::EMPTY, &scene, 960.0, 326.0),
            ("A & B", ""),
            &["Do it"],
        );
        roxmltree::Document::parse(&svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        if scene.has_picture() {
            let table = scene.table();
            assert!(
                !table.is_empty() && table.iter().all(|(_, words)| !words.contains("  ")),
                "{name}: {table:?}"
            );
        }
    }
}

#[test]
fn queue_selects_the_clicked_request_and_defaults_to_the_first() {
    let script: Script = "lab shed seed=1 policy=none rate=200".parse().expect("the text is valid");
    let mut session = Session::play_script(&script).expect("the setup is valid");
    session.seek_time(Time::ZERO + Span::from_secs(2));

    let Picture { touches, .. } =
        picture(&faultline_kit::Lab::EMPTY, &session.scene(), 1_376.0, 520.0);
    let queue =
        touches.iter().find(|target| target.within.len() > 10).expect("many requests are queued");
    assert_eq!(queue.action, queue.within[0].1);

    for (area, touch) in &queue.within {
        assert_eq!(queue.at(Point { x: area.left + 2.0, y: area.bottom - 2.0 }), touch);
    }
}

#[test]
fn released_lessons_can_still_point_at_every_part() {
    for line in include_str!("../../released/f98ab79d/parts.tsv").lines() {
        let (setup, names) = line.split_once('\t').unwrap();
        let keys = part_keys(&Drawn::after(&format!("{setup}; 2s stop")).scene);
        for name in names.split_whitespace() {
            assert!(keys.iter().any(|key| key.0 == name), "{setup}: {name}");
        }
    }
}

/// The site has no code for a list of parts.
#[test]
fn every_lab_with_a_picture_draws_it() {
    for lab in faultline::labs::ALL.iter().filter(|lab| !lab.ring_only) {
        let scene = Drawn::after(&format!("lab {} seed=1; 1ms stop", lab.id)).scene;
        assert!(scene.has_picture(), "{}", lab.id);
    }
}

#[test]
fn a_client_stays_with_the_side_that_can_answer_it() {
    let script = "lab raft\n1s partition n4 | n1 n2 n3 n5 c1 c2\n2s heal c2 n4".parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.seek_time(Time(3_000_000));
    let ring = faultline_diagrams::Ring::from_scene(&session.scene(), 1_376.0, 520.0, 1.0);
    assert_eq!(ring.regions.iter().map(|it| it.nodes.len()).collect::<Vec<_>>(), [1, 6]);
}
