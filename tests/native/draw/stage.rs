//! What holds of every picture of every lab, at every size.

use std::collections::BTreeSet;

use faultline::draw::{Point, Rect};
use faultline::labs::ALL;
use faultline::play::{Script, Session};
use faultline::sim::{Span, Time};

use faultline::draw::stage::{Ink, Key, Picture, SHRINKS_TO, picture, svg};

/// The room that a page of 1440×900, 1280×720 and 1024×768 has for the stage; and that of a phone, where a page
/// scrolls.
const ROOMS: [(f64, f64); 4] = [(1_048.0, 372.0), (888.0, 290.0), (696.0, 330.0), (PHONE, 300.0)];
const PHONE: f64 = 390.0;

/// A moment of a story or of a larger set-up, with its name.
struct Moment {
    lab: &'static str,
    name: String,
    /// Whether it is one of the lab's own stories.
    story: bool,
    scene: faultline::sim::Scene,
}

/// Moments of all stories, and of labs with three times as many nodes.
fn scenes(moments: &[u64]) -> Vec<Moment> {
    let mut scenes = Vec::new();
    let many = [
        ("heartbeat", "nodes=9"),
        ("phi", "nodes=9"),
        ("health", "servers=10"),
        ("supervisor", "workers=6"),
        ("breaker", "layers=3 gateway_threads=150"),
        ("retry", "layers=3"),
        ("shed", "layers=3 rate=400"),
        ("swim", "members=50"),
    ];
    for lab in ALL {
        let large = many.iter().filter(|(id, _)| *id == lab.id);
        let large = large.map(|(id, with)| (*with, false, format!("lab {id} seed=1 {with}")));
        let stories = lab.scenarios.iter().map(|it| (it.id, true, it.script.to_string()));
        for (name, story, text) in stories.chain(large) {
            // That all of them are right is for `faultline-testkit` to say.
            let Ok(script) = text.parse::<Script>() else { continue };
            let mut session = Session::play_script(&script).expect("the set-up makes sense");
            for &ms in moments {
                session.seek_time(Time::ZERO + Span::from_ms(ms));
                let name = format!("{}/{name} at {ms} ms", lab.id);
                scenes.push(Moment { lab: lab.id, name, story, scene: session.scene() });
            }
        }
    }
    scenes
}

fn texts(picture: &Picture) -> Vec<(Rect, &str)> {
    let mut texts = Vec::new();
    for mark in &picture.marks {
        if let Ink::Text { text, .. } = &mark.ink
            && !text.is_empty()
        {
            texts.push((mark.area(), text.as_str()));
        }
    }
    texts
}

fn is_inside(area: &Rect, width: f64, height: f64) -> bool {
    area.left >= 0.0 && area.right <= width && area.top >= 0.0 && area.bottom <= height
}

#[test]
fn no_text_is_cut_or_stands_on_another_at_any_size() {
    let mut wrong = BTreeSet::new();
    for Moment { lab, name, story, scene } in scenes(&[0, 1_500, 5_600, 9_000]) {
        for (width, height) in ROOMS {
            let picture = picture(&scene, width, height);
            let shrinks = height / picture.height;
            if story && width != PHONE && shrinks < SHRINKS_TO {
                wrong.insert(format!("{name}, {width}: only {shrinks:.2} of it fits"));
            }
            let texts = texts(&picture);
            for mark in &picture.marks {
                if !is_inside(&mark.area(), width, picture.height) {
                    wrong.insert(format!("{lab}, {width}: {:?} is cut", mark.key));
                }
            }
            for (place, (area, text)) in texts.iter().enumerate() {
                if !is_inside(area, width, picture.height) {
                    wrong.insert(format!("{lab}, {width}: \"{text}\" is cut"));
                }
                for (other, words) in &texts[place + 1..] {
                    if area.meets(other) {
                        wrong.insert(format!("{lab}, {width}: \"{text}\" stands on \"{words}\""));
                    }
                }
            }
        }
    }
    let first: Vec<String> = wrong.iter().take(60).cloned().collect();
    assert!(wrong.is_empty(), "{} in all:\n{}", wrong.len(), first.join("\n"));
}

#[test]
fn every_mark_has_a_key_of_its_own_and_keeps_it() {
    for Moment { name, scene, .. } in scenes(&[2_500]) {
        let picture = picture(&scene, 1_048.0, 420.0);
        let keys: BTreeSet<(Key, u16)> = picture.marks.iter().map(|mark| mark.key).collect();
        assert_eq!(keys.len(), picture.marks.len(), "{name}");
        let mut parts = Vec::new();
        scene.stage.parts.iter().for_each(|part| part.keys(&mut parts));
        let distinct: BTreeSet<Key> = parts.iter().copied().collect();
        let twice: Vec<&Key> =
            parts.iter().filter(|key| parts.iter().filter(|it| it == key).count() > 1).collect();
        assert_eq!(distinct.len(), parts.len(), "{name}: {twice:?}");
    }
}

#[test]
fn every_stage_can_be_read_and_drawn() {
    for Moment { name, scene, .. } in scenes(&[2_500]) {
        let svg = svg::document(&picture(&scene, 960.0, 326.0), ("A & B", ""), &["Do it"]);
        roxmltree::Document::parse(&svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        if !scene.stage.parts.is_empty() {
            let table = scene.stage.table();
            assert!(
                !table.is_empty() && table.iter().all(|(_, words)| !words.contains("  ")),
                "{name}: {table:?}"
            );
        }
    }
}

#[test]
fn a_click_on_a_queue_means_the_request_under_it_and_a_key_the_first() {
    let script: Script = "lab shed seed=1 policy=none rate=200".parse().expect("it is right");
    let mut session = Session::play_script(&script).expect("the set-up makes sense");
    session.seek_time(Time::ZERO + Span::from_secs(2));
    let Picture { touches, .. } = picture(&session.scene(), ROOMS[0].0, ROOMS[0].1);
    let queue = touches.iter().find(|target| target.within.len() > 10).expect("many wait");
    assert_eq!(queue.touch, queue.within[0].1);
    for (area, touch) in &queue.within {
        assert_eq!(queue.at(Point { x: area.left + 2.0, y: area.bottom - 2.0 }), touch);
    }
}
