//! Checks that the lab's stage is readable and accurate at every size, in every scenario and under random faults.

use std::collections::BTreeSet;

use faultline_diagrams::Rect;
use faultline_kit::{Lab, Setup};
use faultline_picture::{
    Layout, Mark, MarkShape, Paint, Picture, ZOOM_MIN, fit_to_area, subject_of,
};
use faultline_play::analysis::search::{Attack, attack};
use faultline_play::{STEPS_PER_MOVE_MAX, Script, Session};
use faultline_sim::stage::{Key, Look, Sign};
use faultline_sim::{Condition, Scene, Span, Standing, Time};

use crate::{Suite, effort};

/// The stage's size in windows of 1440×900, 1024×768 and 390×844, and next to a lesson at 1024×768.
const STAGE_SIZES: [(f64, f64); 4] =
    [(1_376.0, 520.0), (976.0, 400.0), (358.0, 470.0), (600.0, 400.0)];

/// Applies [`picture_problems`] at evenly spaced times of every scenario.
pub fn every_scenario_has_a_readable_and_accurate_picture(suite: &Suite) {
    let mut problems = BTreeSet::new();
    for scenario in suite.lab.scenarios {
        let script: Script = scenario.script.parse().expect("the script is valid");
        let mut session = Session::play_script(&script).expect("the setup is valid");
        session.follow_script(STEPS_PER_MOVE_MAX);

        let end = session.end().1;
        let count = effort(4, 24);
        for moment in 0..=count {
            session.seek_time(Time(end.0 * moment / count));
            let scene = session.scene();
            assert!(moment == 0 || scene.time > Time::ZERO, "{} does not advance", scenario.id);
            problems.extend(
                picture_problems(&scene, true)
                    .into_iter()
                    .map(|problem| format!("{} at {}: {problem}", scenario.id, scene.time)),
            );
        }
    }

    assert_no_problems(&problems);
}

/// Applies [`picture_problems`] to the scenes that random faults produce.
pub fn the_picture_stays_readable_and_accurate_under_random_faults(suite: &Suite) {
    let mut problems = BTreeSet::new();
    for seed in 0..effort(12, 120) {
        let plan = Attack {
            time: Span::from_ms(900 + 450 * (seed % 8)),
            pace: Span::from_ms(150),
            wipe: true,
        };

        let setup = suite.setup(seed);
        let attacked = attack(&setup, seed, plan).expect("the setup is valid");
        problems.extend(
            picture_problems(&attacked.run.scene(), false)
                .into_iter()
                .map(|problem| format!("{setup}: {problem}")),
        );
    }

    assert_no_problems(&problems);
}

/// Applies [`picture_problems`] to a lab that draws its picture, with each parameter at its least and greatest value.
pub fn the_picture_is_readable_at_the_limits_of_each_parameter(suite: &Suite) {
    let mut problems = BTreeSet::new();
    for param in suite.lab.params {
        for value in [param.range.0, param.range.1] {
            let mut setup = Setup::new(suite.lab, 1);
            let Ok(()) = setup.set_param(param.name, value) else { continue };
            let Ok(mut session) = Session::new(setup) else { continue };

            session.seek_time(Time::ZERO + Span::from_ms(1_200));
            let scene = session.scene();
            if subject_of(&scene).is_none() {
                return;
            }

            let own = picture_problems(&scene, true).into_iter();
            problems.extend(own.map(|problem| format!("{}={value}: {problem}", param.name)));
        }
    }

    assert_no_problems(&problems);
}

fn assert_no_problems(problems: &BTreeSet<String>) {
    // List a problem once, even if it recurs at other moments or with other numbers.
    let mut kinds = BTreeSet::new();
    let is_new = |problem: &&String| {
        let (place, what) = problem.split_once(" wide: ").unwrap_or_default();
        let width = place.rsplit(' ').next().unwrap_or_default().to_owned();
        kinds.insert((width, what.replace(char::is_numeric, "")))
    };
    let first: Vec<&str> = problems.iter().filter(is_new).take(60).map(String::as_str).collect();
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), first.join("\n"));
}

/// Returns the problems in a scene's picture at each tested size. If `must_fit` is true, as it is for scenarios, the
/// picture must also fit within the stage's height.
pub fn picture_problems(scene: &Scene, must_fit: bool) -> Vec<String> {
    picture_problems_with_names(&Lab::EMPTY, scene, must_fit)
}

/// Like [`picture_problems`], with the lab's display names.
pub fn picture_problems_with_names(lab: &Lab, scene: &Scene, must_fit: bool) -> Vec<String> {
    if !scene.has_picture() {
        return Vec::new();
    }

    let mut problems = Vec::new();
    for (width, height) in tested_sizes(scene) {
        let mut picture = fit_to_area(lab, scene, None, (width, height));
        picture.marks.retain(|mark| mark.text() != Some(""));
        let mut own = [readability_errors(&picture), accuracy_errors(scene, &picture)].concat();
        if subject_of(scene).is_some() {
            own.extend(drawing_errors(&picture));
        }

        if picture.width * picture.zoom > width + 1.0
            || must_fit && picture.zoom == ZOOM_MIN && picture.height * picture.zoom > height + 1.0
        {
            own.push(format!("it needs {:.0}×{:.0}", picture.width, picture.height));
        }
        problems.extend(own.into_iter().map(|problem| format!("{width} wide: {problem}")));
    }
    problems
}

/// Returns each layout's own size and its smallest size, for a lab that draws its picture.
pub fn tested_sizes(scene: &Scene) -> Vec<(f64, f64)> {
    let sizes = |layout: Layout| {
        let (width, height) = layout.size();
        [1.0, layout.least_scale()].map(|scale| ((width * scale).ceil(), (height * scale).ceil()))
    };
    match subject_of(scene) {
        Some(_) => Layout::ALL.into_iter().flat_map(sizes).collect(),
        None => STAGE_SIZES.to_vec(),
    }
}

/// Finds text that is too small, that sticks out of the box beneath it, or that a later box or sign covers.
fn drawing_errors(picture: &Picture) -> Vec<String> {
    // Things that travel may pass over anything.
    let is_fixed = |mark: &&Mark| !["message", "stream", "side"].contains(&mark.key.0.0);
    let marks: Vec<&Mark> = picture.marks.iter().filter(is_fixed).collect();
    let mut problems = Vec::new();

    for (index, mark) in marks.iter().enumerate() {
        let MarkShape::Text { text, size, .. } = &mark.ink else { continue };
        let area = mark.area().inset(size * 0.2);
        let touches = |other: &&&Mark| other.solid_area().is_some_and(|it| it.overlaps(&area));
        let beneath = marks[..index].iter().rfind(touches).map(|it| it.area());
        if size * picture.zoom < 12.0 {
            problems.push(format!("“{text}” is smaller than 12 pixels"));
        }

        if beneath.is_some_and(|it| it.union(&area) != it) {
            problems.push(format!("“{text}” crosses the edge of a shape"));
        }
        if let Some(cover) = marks[index..].iter().find(touches) {
            let kind = if matches!(cover.ink, MarkShape::Sign { .. }) { "sign" } else { "shape" };
            problems.push(format!("“{text}” is covered by a {kind} of `{}`", cover.key.0.0));
        }
    }
    problems
}

fn readability_errors(picture: &Picture) -> Vec<String> {
    let text = |mark: &Mark| match &mark.ink {
        MarkShape::Text { text, .. } => Some((mark.area(), text.clone())),
        _ => None,
    };
    let texts: Vec<(Rect, String)> = picture.marks.iter().filter_map(text).collect();
    let outside = picture
        .marks
        .iter()
        .filter(|mark| !mark.area().inset(1.0).is_within(picture.width, picture.height));

    let mut problems: Vec<String> = outside
        .map(|mark| {
            let name = mark.key.0.0;
            let text = text(mark).map(|it| it.1).unwrap_or_default();
            format!("`{name}` “{text}” at {:.0}, {:.0} leaves the picture", mark.at.x, mark.at.y)
        })
        .collect();

    for (index, (area, text)) in texts.iter().enumerate() {
        let covered = texts[index + 1..].iter().filter(|(other, _)| area.overlaps(other));
        problems.extend(covered.map(|(_, other)| format!("“{text}” overlaps “{other}”")));
    }

    let mut keys = BTreeSet::new();
    problems.extend(
        picture
            .touches
            .iter()
            .filter(|target| !keys.insert(target.key))
            .map(|target| format!("two controls are {:?}", target.key)),
    );
    problems
}

fn accuracy_errors(scene: &Scene, picture: &Picture) -> Vec<String> {
    let mut problems = Vec::new();
    for node in scene.nodes.iter().filter(|node| node.standing != Some(Standing::Outside)) {
        let mut marks = picture.marks.iter().filter(|mark| mark.key.0 == Key::node(node.id));
        if !picture.areas.iter().any(|(key, _)| *key == Key::node(node.id)) {
            problems.push(format!("{} is missing", node.id));
        } else if node.condition != Condition::Up && !marks.any(shows_fault) {
            problems.push(format!("{} is {} and looks healthy", node.id, node.condition.word()));
        }
    }

    // Without a running client, the log only keeps its last failure.
    let clients = || scene.nodes.iter().filter(|node| node.id.is_client());
    let is_idle = clients().next().is_some() && clients().all(|it| it.condition != Condition::Up);
    let is_failing = scene.observations.failures.ongoing().is_some();
    if is_failing && !is_idle && !picture.marks.iter().any(shows_failure) {
        problems.push(format!("it looks healthy, but {}", scene.service));
    }
    problems
}

fn shows_fault(mark: &Mark) -> bool {
    match &mark.ink {
        MarkShape::Sign { sign, .. } => matches!(sign, Sign::Paused | Sign::Fault),
        MarkShape::Box(it) => it.fill == Paint::PaleBad,
        MarkShape::Outline(it) => it.fill == Paint::PaleBad,
        _ => false,
    }
}

fn shows_failure(mark: &Mark) -> bool {
    matches!(
        mark.ink,
        MarkShape::Sign { sign: Sign::Wrong, .. }
            | MarkShape::Dot { look: Look::Failed | Look::Rejected, .. }
            | MarkShape::Text { paint: Paint::BadInk, .. }
    )
}
