//! The pace of a learner's try, and the progress of a story.

use faultline::labs::{self, ALL, Setup};
use faultline::play::Session;
use faultline::play::headline::ServedCount;
use faultline::play::lesson::{
    CHALLENGES, Lesson, LessonPlayer, Prompt, SolutionStep, Task, read, text_of,
};
use faultline::play::story::Story;
use faultline::sim::{Input, Span};
use faultline_testkit::effort;

/// The real time between two frames.
const FRAME: Span = Span::from_ms(50);

/// Returns a sample of the challenges that are solved by acting, each with its task.
fn challenges() -> impl Iterator<Item = (Lesson, Task)> {
    let lessons = CHALLENGES.iter().map(|listed| read(text_of(listed.id).unwrap(), ALL).unwrap());
    let with_task = |lesson: Lesson| match lesson.cards[0].then.clone() {
        Prompt::Try(task) if task.assignment.is_none() => Some((lesson, task)),
        _ => None,
    };
    lessons.filter_map(with_task).step_by(effort(6, 1))
}

/// Performs the actions, and plays in frames until the try is judged. `fixed` is the simulated time per frame, if the
/// pace is not automatic. Returns the state of each goal and the real time that the verdict took.
fn judge(lesson: &Lesson, actions: &[SolutionStep], fixed: Option<Span>) -> (Vec<bool>, Span) {
    let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
    let tempo = session.tempo().unwrap_or(Span::from_secs(1));
    for action in actions {
        session.play_for(action.after, u64::MAX);
        session.act_from_text(&action.words).unwrap();
    }
    // Only a try that is shorter than the solution needs the "Run it" button.
    let rhythm = match &lesson.cards[0].then {
        Prompt::Try(task) if actions.len() < task.solution.len() => {
            player.direct_finished_try(&session, tempo)
        }
        _ => player.direct(&session, tempo),
    };
    for frame in 0..10_000 {
        player.follow(&session);
        let task = player.card_view(&session).task.unwrap();
        let goals: Vec<bool> = task.goals.iter().map(|goal| goal.is_reached).collect();
        if task.missed.is_some() || !goals.contains(&false) {
            return (goals, Span(FRAME.us() * frame));
        }
        let directed = rhythm.as_ref().and_then(|it| it.passes(session.clock(), FRAME));
        let usual = Span(tempo.us() * FRAME.us() / 1_000_000);
        session.play_for(fixed.or(directed).unwrap_or(usual), u64::MAX);
    }
    panic!("{}: the try is never judged", lesson.title)
}

#[test]
fn a_finished_try_is_judged_within_five_seconds_and_alike_at_every_speed() {
    for (lesson, task) in challenges() {
        for actions in [&task.solution, &task.attempt].into_iter().filter(|it| !it.is_empty()) {
            let (goals, took) = judge(&lesson, actions, None);
            assert!(took <= Span::from_secs(5), "{}: {took} after {actions:?}", lesson.title);
            assert_eq!(!goals.contains(&false), *actions == task.solution, "{}", lesson.title);
            for per_frame in [Span::from_ms(70), Span::from_secs(6)] {
                let (other, _) = judge(&lesson, actions, Some(per_frame));
                assert_eq!(other.contains(&false), goals.contains(&false), "{}", lesson.title);
            }
        }
    }
}

#[test]
fn the_run_waits_for_the_second_of_two_simultaneous_actions() {
    let lesson = read(text_of("the-wrong-two").unwrap(), ALL).unwrap();
    for lesson in [lesson.clone(), lesson.without_solutions()] {
        let (player, mut session) = LessonPlayer::begin(lesson, 0).unwrap();
        let tempo = Span::from_ms(50);
        for (action, is_finished) in [("crash d1", false), ("crash d2", true)] {
            session.act_from_text(action).unwrap();
            assert_eq!(player.plays_after_action(&session), is_finished);
            assert_eq!(player.direct(&session, tempo).is_some(), is_finished);
        }
    }
}

#[test]
fn every_lab_has_a_story_of_three_presses() {
    for lab in ALL {
        let session = Session::new(Setup::new(lab, 1)).unwrap();
        assert_eq!(Story::of(&session).steps.len(), 3, "{}", lab.id);
    }
}

#[test]
fn a_story_follows_the_playhead_and_ends_with_another_action() {
    let mut session = Session::new(Setup::new(labs::find("breaker").unwrap(), 1)).unwrap();
    session.run_until_healthy();
    let (story, before) = (Story::of(&session), session.position());
    let next = |session: &Session| story.next_press(session).map(|press| press.label);
    let label = |index: usize| Some(story.steps[index].label.to_string());
    for input in story.next_press(&session).unwrap().inputs {
        session.act(input).unwrap();
    }
    assert_eq!(next(&session), label(1));
    session.seek_step(before);
    assert_eq!(next(&session), label(0));
    session.act_from_text("pause s1").unwrap();
    assert_eq!(next(&session), None);
}

#[test]
fn a_story_is_not_offered_with_other_settings() {
    let mut setup = Setup::new(labs::find("breaker").unwrap(), 1);
    setup.set_param("rate", setup.param("rate") + 1).unwrap();
    assert_eq!(Story::of(&Session::new(setup).unwrap()), Story::default());
}

#[test]
fn a_lab_with_its_own_picture_opens_after_its_first_answer() {
    for lab in ALL {
        let mut session = Session::new(Setup::new(lab, 1)).unwrap();
        session.run_until_healthy();
        let scene = session.scene();
        assert!(scene.stage.parts.is_empty() || scene.requests.totals().served() > 0, "{}", lab.id);
    }
}

#[test]
fn a_press_with_settings_keeps_the_earlier_run_and_its_link_continues_the_story() {
    let mut session = Session::new(Setup::new(labs::find("breaker").unwrap(), 7)).unwrap();
    session.run_until_healthy();
    let story = Story::of(&session);
    for step in &story.steps[..2] {
        for input in step.prepare(&mut session).unwrap() {
            session.act(input).unwrap();
        }
    }
    assert_eq!((session.runs().len(), session.setup().seed, session.param("breaker")), (2, 7, 0));
    let mut opened = Session::play_script(&session.shared()).unwrap();
    opened.follow_script(100_000);
    assert_eq!(Story::of(&opened).next_step(&opened), story.steps.last());
    opened.step_back();
    assert_eq!(Story::of(&opened).next_step(&opened), None);
    session.merge_actions_into_opening();
    session.undo().unwrap();
    assert_eq!((session.param("breaker"), session.inputs().len()), (1, 1));
}

#[test]
fn a_press_waits_for_its_trigger() {
    let story = Story::parse("press: A\nwhen: sent REPLY s1 c1\ndo: crash s1\npoint: x").unwrap();
    let mut session = Session::new(Setup::new(labs::find("request").unwrap(), 1)).unwrap();
    let server = "s1".parse().unwrap();
    assert_eq!(story.steps[0].prepare(&mut session), Ok(vec![Input::Crash(server)]));
    assert!(session.scene().messages.iter().any(|flight| flight.message.from == server));
    session.act(Input::Crash(server)).unwrap();
    assert!(story.steps[0].prepare(&mut session).is_err(), "a crashed server never replies");
}

#[test]
fn a_solved_task_stops_where_its_goal_held_although_the_frame_ended_later() {
    let text = "challenge Idle\nlab raft seed=1 load=0\n1s try Stop it.\nallow crash\n\
        goal not agreed: Nobody leads.\nsolution crash leader\n";
    let (mut player, mut session) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    session.act_from_text("crash leader").unwrap();
    session.play_for(Span::from_secs(5), u64::MAX);
    player.follow(&session);
    assert_eq!(session.holds("agreed"), Some(true));
    session.seek_step(player.solved_position().unwrap());
    assert_eq!(session.holds("agreed"), Some(false));
}

#[test]
fn the_served_count_catches_up_while_a_point_is_held() {
    let mut session = Session::new(Setup::new(labs::find("breaker").unwrap(), 1)).unwrap();
    for input in Story::of(&session).steps[2].prepare(&mut session).unwrap() {
        session.act(input).unwrap();
    }
    session.seek_time(session.direct(session.tempo().unwrap()).unwrap().end());
    assert_eq!(ServedCount::new(session.run(), &session.scene()).served, 0);
}
