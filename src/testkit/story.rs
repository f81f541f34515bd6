//! Plays a lab's story as the page does, and checks that each press makes its point in time.

use faultline_kit::{Lab, Setup};
use faultline_play::Session;
use faultline_play::headline::{CheckedHeadline, HeadlinePacer};
use faultline_play::labels::action_label;
use faultline_play::press::Presses;
use faultline_play::story::{Story, StoryStep};
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Span};

use crate::{Suite, effort};

/// The real time between two frames.
const FRAME: Span = Span::from_ms(100);
/// The real time after a press by which its point must be on screen.
const POINT_DUE: Span = Span::from_secs(8);
/// The real time for which the point must stay on screen.
const POINT_HELD: Span = Span::from_secs(2);
/// The real seconds that a user waits before a press.
const WAITS: [u64; 5] = [1, 4, 12, 2, 30];

/// Presses through the story with several seeds, at several times.
pub fn each_press_of_the_story_makes_its_point(Suite { lab, .. }: &Suite) {
    let text = Setup::new(lab, 1).start().expect("the default setup starts").story();
    let story = Story::parse(text).unwrap_or_else(|why| panic!("story.txt: {why}"));
    for trial in (0..effort(2, 20)).filter(|_| !story.steps.is_empty()) {
        let mut session = Session::new(Setup::new(lab, 1 + trial / 2)).expect("it starts");
        session.run_until_healthy();
        let tempo = session.tempo().unwrap_or(Span::from_secs(1));
        let mut labels = Vec::new();
        for (step, wait) in story.steps.iter().zip(WAITS.iter().cycle().skip(trial as usize)) {
            session.play_for(Span(tempo.us() * wait), u64::MAX);
            let what = format!("“{}” in\n{}", step.label, session.shared());
            let rest = Story::of(&session);
            assert_eq!(rest.next_step(&session), Some(step), "{what}");
            let mut press =
                rest.next_press(&session).unwrap_or_else(|| panic!("not offered: {what}"));
            press.inputs = step.prepare(&mut session).unwrap_or_else(|why| panic!("{why}: {what}"));
            if step.settings.is_some() {
                labels.clear();
            }
            labels.push(recorded_label(&session, step, &press));
            for input in press.inputs {
                session.act(input).unwrap_or_else(|why| panic!("{why}: {what}"));
            }
            if let Err(shown) = watch_until_point(lab, &mut session, step, tempo) {
                panic!("the page shows {shown:?}, and not {:?}, after {what}", step.point);
            }
            let presses = Presses::of(&session);
            assert_eq!(presses.all().iter().map(|it| it.label(lab)).collect::<Vec<_>>(), labels);
        }
        assert_eq!(Story::of(&session).next_step(&session), None);
    }
}

/// Returns the label that the timeline should give a press. A single crash, and the single action of a new run, have
/// the same label as outside the story.
fn recorded_label(session: &Session, step: &StoryStep, press: &SuggestedAction) -> String {
    let input = match &press.inputs[..] {
        [input] if step.settings.is_some() || matches!(input, Input::Crash(_)) => input,
        _ => return press.label.clone(),
    };
    let suggested = session.scene().stage.acts.into_iter().find(|it| it.inputs == press.inputs);
    suggested.map_or_else(
        || action_label(session.lab(), &input.to_string()),
        |it| session.lab().with_node_names(&it.label),
    )
}

/// Plays until the step's point has been held. If it comes too late, returns the headlines that were shown.
fn watch_until_point(
    lab: &Lab,
    session: &mut Session,
    step: &StoryStep,
    tempo: Span,
) -> Result<(), Vec<&'static str>> {
    let rhythm = session.direct(tempo);
    let (mut pacer, mut shown) = (HeadlinePacer::default(), Vec::new());
    let (mut elapsed, mut point_since) = (Span::ZERO, None);
    while point_since.unwrap_or(elapsed) <= POINT_DUE {
        let candidates = CheckedHeadline::candidates(lab, session.run(), &session.run().outline());
        let id = pacer.choose(&candidates, elapsed.us() as f64 / 1e3).id;
        shown.push(id);
        point_since = step.point.contains(&id).then(|| point_since.unwrap_or(elapsed));
        if point_since.is_some_and(|since| elapsed >= since + POINT_HELD) {
            return Ok(());
        }
        let directed = rhythm.as_ref().and_then(|it| it.passes(session.clock(), FRAME));
        session.play_for(directed.unwrap_or(Span(tempo.us() * FRAME.us() / 1_000_000)), u64::MAX);
        elapsed += FRAME;
    }
    shown.dedup();
    Err(shown)
}
