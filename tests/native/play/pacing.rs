//! The pace of a learner's try, and the progress of a story.

use faultline::labs::{self, ALL, Setup};
use faultline::play::lesson::CHALLENGES;
use faultline::sim::{Input, Span};
use faultline_course::lesson::submission::{Key, LessonRef, Replay, Work};
use faultline_course::lesson::{
    Lesson, LessonPlayer, Move, Prompt, SolutionStep, Task, read, text_of,
};
use faultline_play::Session;
use faultline_play::headline::{CheckedHeadline, ServedCount};
use faultline_play::story::Story;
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

#[test]
fn a_resumed_lesson_shows_the_earlier_answer() {
    let lesson = read(text_of("leader-in-the-minority").unwrap(), ALL).unwrap();
    let step = lesson.cards.iter().find(|card| matches!(card.then, Prompt::Ask(_))).unwrap().step;
    let at_question = || {
        let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), step).unwrap();
        while player.card_view(&session).question.is_none() {
            session = player.go(Move::Next).unwrap().unwrap();
        }
        (player, session)
    };
    let (mut player, mut session) = at_question();
    player.choose(1, &mut session).unwrap();
    let (mut resumed, mut session) = at_question();
    resumed.restore(player.record().work.clone());
    resumed.show_restored_answers(&mut session);
    let question = resumed.card_view(&session).question.unwrap();
    assert_eq!((question.chosen, question.outcome.is_some()), (Some(1), true));
}

/// Performs the actions, and plays in frames until the try is judged. `fixed` is the simulated time per frame, if the
/// pace is not automatic. Returns the state of each goal, the real time that the verdict took, and the recorded work.
fn judge(
    lesson: &Lesson,
    actions: &[SolutionStep],
    fixed: Option<Span>,
) -> (Vec<bool>, Span, Work) {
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
            return (goals, Span(FRAME.us() * frame), player.record().work.clone());
        }
        let directed = rhythm.as_ref().and_then(|it| it.passes(session.clock(), FRAME));
        let usual = Span(tempo.us() * FRAME.us() / 1_000_000);
        session.play_for(fixed.or(directed).unwrap_or(usual), u64::MAX);
    }
    panic!("{}: the try is never judged", lesson.title)
}

/// Returns the numbers of goals and seeds that grading awards to the work. Uses at most one other seed, to save time.
fn mark(lesson: &Lesson, work: Work) -> (u64, u64) {
    let mut lesson = lesson.clone();
    if let Prompt::Try(task) = &mut lesson.cards[0].then {
        task.seeds = task.seeds.min(1);
    }
    let key = Key::new(LessonRef::new(None, ""), lesson);
    let score = Replay::new(key.into(), work).finish().unwrap();
    (score.goals.got, score.seeds.got)
}

#[test]
fn a_finished_try_is_judged_within_five_seconds_and_alike_at_every_speed() {
    for (lesson, task) in challenges() {
        // An attempt with more actions than the task allows is tried in parts.
        let attempts = task.attempt.chunks(task.acts.map_or(usize::MAX, |acts| acts as usize));
        for actions in attempts.chain([&task.solution[..]]) {
            let (goals, took, work) = judge(&lesson, actions, None);
            let expected_mark = mark(&lesson, work);
            assert!(took <= Span::from_secs(5), "{}: {took} after {actions:?}", lesson.title);
            assert_eq!(!goals.contains(&false), *actions == task.solution, "{}", lesson.title);
            let slow = Span::from_ms(70).max(Span(task.time.map_or(0, Span::us) / 2_000));
            for per_frame in [slow, Span::from_secs(6)] {
                let (other, _, work) = judge(&lesson, actions, Some(per_frame));
                let case = format!("{}, {per_frame} per frame", lesson.title);
                assert_eq!(other, goals, "{case}");
                assert_eq!(mark(&lesson, work), expected_mark, "{case}");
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
fn every_lab_opens_after_its_first_answer() {
    for lab in ALL {
        let mut session = Session::new(Setup::new(lab, 1)).unwrap();
        session.run_until_healthy();
        let scene = session.scene();
        assert!(scene.requests.totals().served() > 0, "{}", lab.id);
        if lab.id == "raft" {
            assert!(format!("{:?}", scene.nodes[0]).contains("put z 21"), "n1 has logged a write");
        }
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
fn a_press_is_offered_during_an_election_and_waits_for_the_leader() {
    let mut session = Session::new(Setup::new(labs::find("raft").unwrap(), 1)).unwrap();
    let text = "press: Kill {leader}, the leader\ndo: crash {leader}\npoint: x\n\
        press: Again\ndo: crash {leader}\npoint: x";
    let story = Story::parse(text).unwrap();
    for step in &story.steps {
        assert!(session.input_of("crash leader").is_err() && story.next_press(&session).is_some());
        let inputs = step.prepare(&mut session).unwrap();
        assert_eq!(inputs[0], session.input_of("crash leader").unwrap());
        for input in inputs {
            session.act(input).unwrap();
        }
    }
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

#[test]
fn a_jump_lands_where_the_point_holds_and_users_have_noticed() {
    for (lab, index) in [("bulkhead", 1), ("raft", 1), ("raft", 2)] {
        let mut session = Session::new(Setup::new(labs::find(lab).unwrap(), 1)).unwrap();
        let step = Story::of(&session).steps.remove(index);
        for input in step.prepare(&mut session).unwrap() {
            session.act(input).unwrap();
        }
        assert!(session.skip_to_result(Span::from_ms(50)));
        let scene = session.scene();
        let id = CheckedHeadline::of(session.lab(), session.run(), &scene).id;
        assert!(step.point.contains(&id) && scene.service.failed, "{}: {id}", step.label);
    }
}

#[test]
fn a_solved_task_stops_only_after_the_duration_of_its_goal() {
    let text = include_str!("../../../src/labs/clocks/challenges/received-but-unread.txt");
    let (mut player, mut session) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    session.act_from_text("cut n1 n3").unwrap();
    session.act_from_text("cut n3 n2").unwrap();
    session.play_for(Span::from_secs(14), u64::MAX);
    player.follow(&session);
    session.seek_step(player.solved_position().unwrap());
    assert!(session.clock().0 >= 12_400_000);
}
