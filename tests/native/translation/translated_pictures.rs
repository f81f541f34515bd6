//! Every lab's picture is sound and fully translated in every language. With `--nocapture`, the tests list the labels
//! that had to be cut.

use std::collections::BTreeMap;

use faultline_diagrams::{Ring, caption_with_names};
use faultline_kit::{Lab, Setup};
use faultline_picture::{fit_to_area, subject_of};
use faultline_play::story::{Story, StoryProgress};
use faultline_play::{STEPS_PER_MOVE_MAX, Session};
use faultline_sim::language::{self, Catalogue};
use faultline_sim::{Input, Scene, Span, Time};
use faultline_testkit::pictures::{picture_problems_with_names, tested_sizes};
use faultline_testkit::{effort, languages};

/// The variables that the workbench's Python programs report. Like all fields, they stay English with their values.
const PROGRAM_FIELDS: [&str; 4] = ["highest: ", "promised: ", "values: ", "voting: "];

fn at_rest(lab: &'static Lab) -> Session {
    let mut session = Session::new(Setup::new(lab, 1)).expect("the default setup starts");
    session.run_until_healthy();
    session
}

/// Returns the scenes that a user sees one and six seconds after a press.
fn scenes_after(session: &mut Session, inputs: Vec<Input>) -> [Scene; 2] {
    for input in inputs {
        // A refused action still leaves a picture to check.
        let _ = session.act(input);
    }
    let tempo = session.tempo().unwrap_or(Span::from_secs(1));
    [1, 5].map(|seconds| {
        session.play_for(Span(tempo.us() * seconds), effort(10_000, STEPS_PER_MOVE_MAX));
        session.scene()
    })
}

fn scenes(lab: &'static Lab) -> Vec<Scene> {
    let session = at_rest(lab);
    let mut scenes = vec![session.scene()];
    for action in session.scene().stage.acts.into_iter().take(effort(2, usize::MAX)) {
        scenes.extend(scenes_after(&mut at_rest(lab), action.inputs));
    }

    let add_stop = |progress: &StoryProgress, session: &mut Session| {
        if progress.stop().caption.is_some() || progress.is_at_end_of_part() {
            scenes.push(session.scene());
        }
    };
    Story::visit_stops(lab, add_stop).unwrap();

    for scenario in effort(&[][..], lab.scenarios) {
        let mut session = Session::play_script(&scenario.script.parse().unwrap()).unwrap();
        session.follow_script(STEPS_PER_MOVE_MAX);
        let end = session.end().1;
        for quarter in 1..=4 {
            session.seek_time(Time(end.0 * quarter / 4));
            scenes.push(session.scene());
        }
    }
    scenes
}

/// Returns the whole texts of a scene's pictures and table. One that was cut comes with the number of characters that
/// fit.
fn texts(lab: &Lab, scene: &Scene) -> Vec<(String, Option<usize>)> {
    let rows = subject_of(scene).map(|it| it.table()).unwrap_or_default();
    let mut texts: Vec<_> =
        rows.into_iter().flat_map(|row| [(row.0, None), (row.1, None)]).collect();
    for size in tested_sizes(scene) {
        if !scene.has_picture() {
            texts.extend(ring_texts(lab, scene, size));
            continue;
        }

        let picture = fit_to_area(lab, scene, None, size);
        for mark in &picture.marks {
            let Some(shown) = mark.text() else { continue };
            let uncut = mark.uncut_text().unwrap_or_default();
            let kept = shown.trim_end_matches('…');
            let end = uncut.find(kept).map_or(0, |start| start + kept.len());
            texts.push(match uncut {
                "" => (shown.into(), None),
                uncut => (uncut.into(), Some(uncut[..end].chars().count())),
            });
        }
    }
    texts
}

fn ring_texts(lab: &Lab, scene: &Scene, size: (f64, f64)) -> Vec<(String, Option<usize>)> {
    let ring = Ring::from_scene(scene, size.0, size.1, 1.0);
    let lines = scene.nodes.iter().filter_map(|node| {
        Some(caption_with_names(lab, scene, &ring, node, ring.seat_of(node.id)?))
    });
    let kept = |text: &str| text.strip_suffix('…').map(|it| it.chars().count());
    lines.flatten().map(|line| (line.text.clone(), kept(&line.text))).collect()
}

/// Returns a lab's problems in the current language, and prints its cut labels. Findings that differ only in their
/// numbers count as one.
fn problems(lab: &'static Lab, tag: &str) -> Vec<String> {
    let is_pseudo = tag == languages::pseudo().language;
    let kind = |text: &str| text.replace(char::is_numeric, "");
    let mut problems = BTreeMap::new();
    let mut cuts = BTreeMap::new();
    for scene in scenes(lab) {
        let layout = picture_problems_with_names(lab, &scene, false);
        problems.extend(layout.into_iter().map(|it| (kind(&it), it)));

        for (text, kept) in texts(lab, &scene) {
            if lab.id == "workbench" && PROGRAM_FIELDS.iter().any(|it| text.starts_with(it)) {
                continue;
            }

            if is_pseudo {
                let mut words = languages::unmarked_words(&text);
                // A design's author chooses the names of its parts.
                words.retain(|word| {
                    scene.nodes.iter().all(|node| node.id.group().to_string() != *word)
                });

                let words = words.join(" ");
                if !words.is_empty() {
                    problems
                        .insert(kind(&words), format!("“{words}” is not translated in “{text}”"));
                }
            } else if let Some(kept) = kept {
                let (least, _) = cuts.entry(kind(&text)).or_insert((kept, text));
                *least = kept.min(*least);
            }
        }
    }

    for (kept, text) in cuts.values() {
        println!("cut: {tag} {}: {kept} characters fit of “{text}”", lab.id);
    }
    problems.values().map(|problem| format!("{tag} {}: {problem}", lab.id)).collect()
}

fn problems_in(catalogue: &'static Catalogue) -> Vec<String> {
    let labs = faultline::labs::ALL.iter();
    language::with(Some(catalogue), || {
        labs.flat_map(|lab| problems(lab, &catalogue.language)).collect()
    })
}

#[test]
fn every_picture_is_readable_and_translated_in_every_language() {
    let workers = languages::all().map(|it| std::thread::spawn(move || problems_in(it)));
    let problems = workers.map(|it| it.join().expect("drawing does not panic")).concat();
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), problems.join("\n"));
}
