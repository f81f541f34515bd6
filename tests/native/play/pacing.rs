//! The pace of a learner's try.

use faultline::labs::{ALL, CHALLENGES};
use faultline_course::lesson::submission::{LessonKey, LessonRef, Replay, Work};
use faultline_course::lesson::{Lesson, LessonPlayer, Prompt, SolutionStep, Task, read, text_of};
use faultline_kit::Setup;
use faultline_play::Session;
use faultline_sim::Span;
use faultline_testkit::effort;

/// The real time between two frames.
const FRAME: Span = Span::from_ms(50);

/// Returns a sample of the challenges that are solved by acting, each with its task.
fn challenges() -> impl Iterator<Item = (Lesson, Task)> {
    let lessons = CHALLENGES.iter().map(|listed| read(text_of(listed.id).unwrap(), ALL).unwrap());
    let with_task = |lesson: Lesson| match lesson.cards[0].prompt.clone() {
        Prompt::Try(task) if task.assignment.is_none() => Some((lesson, task)),
        _ => None,
    };
    lessons.filter_map(with_task).step_by(effort(6, 1))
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

    let rhythm = player.direct_finished_try(&session, tempo);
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
    if let Prompt::Try(task) = &mut lesson.cards[0].prompt {
        task.seeds = task.seeds.min(1);
    }
    let key = LessonKey::new(LessonRef::new(None, ""), lesson);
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
fn homework_plays_an_action_only_if_its_solution_is_known_to_allow_a_pause() {
    let lesson = read(text_of("the-wrong-two").unwrap(), ALL).unwrap();
    let (mut player, mut session) =
        LessonPlayer::begin(lesson.clone().without_solutions(), 0).unwrap();
    session.act_from_text("crash d1").unwrap();
    assert!(!player.plays_after_action(&session));

    player.pace_like(lesson);
    assert!(player.plays_after_action(&session));
    assert_eq!(player.direct(&session, Span::from_ms(50)), None);
    session.act_from_text("crash d2").unwrap();
    assert!(player.direct(&session, Span::from_ms(50)).is_some());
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
fn a_solved_task_stops_only_after_the_duration_of_its_goal() {
    let text = include_str!("../../../src/labs/clocks/content/challenges/received-but-unread.txt");
    let (mut player, mut session) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    session.act_from_text("cut n1 n3").unwrap();
    session.act_from_text("cut n3 n2").unwrap();
    session.play_for(Span::from_secs(14), u64::MAX);
    player.follow(&session);
    session.seek_step(player.solved_position().unwrap());
    assert!(session.clock().0 >= 12_400_000);
}
