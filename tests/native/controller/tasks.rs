//! Solving a lesson's task by hand: one action at a time, with pauses.

use std::rc::Rc;

use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_controller::{Environment, LessonCommand, LessonHost, PlaybackMsg};
use faultline_course::course::{Path, lessons_of};
use faultline_course::lesson::submission::{LessonKey, LessonRef, Replay};
use faultline_course::lesson::{self, Lesson, Move, Prompt, SolutionStep, Task, TaskView};
use faultline_sim::Span;
use faultline_testkit::effort;

use super::player::{MOVING, Player, STILL};

const RAFT: &str = "leader-in-the-minority";
const WRITE: &str = "command c1 put x 5";

/// A learner at one task.
struct Learner {
    player: Player,
    host: Rc<LessonHost>,
    id: &'static str,
    card: usize,
}

impl Learner {
    fn open(id: &'static str, card: usize, environment: Environment) -> Learner {
        let (mut player, host) = Player::open_lesson(id, read(id).cards[card].step, environment);
        while host.lesson().card_index() < card {
            host.go_to_card(Move::Next);
            player.settle();
        }
        Learner { player, host, id, card }
    }

    fn task(&self) -> TaskView {
        self.host.card().as_ref().and_then(|card| card.task.clone()).unwrap()
    }

    fn has_reached_goals(&self) -> bool {
        self.task().goals.iter().all(|goal| goal.is_reached)
    }

    /// Watches until playback stops or the try fails, where the page pauses. Then thinks for a minute.
    fn watch(&mut self) {
        for _ in 0..200 {
            if self.task().missed.is_some() {
                self.player.send(PlaybackMsg::SetPlaying(false));
            }
            self.player.frame_after(100.0);
        }

        assert!(!self.player.is_playing(), "{}: the run waits for the learner", self.id);
        self.player.frame_after(60_000.0);
    }

    fn act(&mut self, action: &str) {
        self.player.act(action);
        self.watch();
    }

    /// Performs the actions until the goals are reached, none earlier than it is due. There must be no other verdict.
    fn follow(&mut self, actions: &[SolutionStep]) {
        let mut previous = self.player.clock();
        for action in actions {
            let due = previous + action.after;
            if self.player.clock() < due {
                self.player.send(PlaybackMsg::Seek(due));
            }
            if self.has_reached_goals() {
                return;
            }

            previous = self.player.clock();
            self.act(&action.words);
            let task = self.task();
            assert_eq!((task.missed, task.trouble), (None, None), "{}: {}", self.id, action.words);
        }
    }

    /// Asserts that the page accepts the try, and that the grader does too.
    fn assert_solved(&mut self) {
        while self.host.lesson_mut().examine() {}
        self.player.send(LessonCommand::Poll);
        let case = format!("{}, card {}: {:?}", self.id, self.card, self.player.actions());
        assert!(self.host.card().as_ref().unwrap().is_done, "{case}");

        let lesson = read(self.id);
        let Prompt::Try(task) = &lesson.cards[self.card].prompt else { unreachable!() };
        let expected = (task.goals.len() as u64, 1 + task.seeds);
        let work = self.host.lesson_mut().record().work.clone();
        let key = LessonKey::new(LessonRef::new(None, ""), lesson);
        let score = Replay::new(key.into(), work).finish().unwrap();
        assert_eq!((score.goals.got, score.seeds.got), expected, "{case}");
    }
}

fn read(id: &str) -> Lesson {
    lesson::read(lesson::text_of(id).unwrap(), ALL).unwrap()
}

/// Returns the tasks that are solved by acting, each with the id of its lesson and the index of its card.
fn tasks_of(ids: impl Iterator<Item = &'static str>) -> Vec<(&'static str, usize, Task)> {
    let mut tasks = Vec::new();
    for (id, lesson) in ids.map(|id| (id, read(id))).filter(|it| it.1.outage.is_none()) {
        for (index, card) in lesson.cards.into_iter().enumerate() {
            if let Prompt::Try(task @ Task { assignment: None, .. }) = card.prompt {
                tasks.push((id, index, task));
            }
        }
    }
    tasks
}

fn first_hour_tasks() -> Vec<(&'static str, usize, Task)> {
    let labs = Path::find("first-hour").unwrap().labs();
    tasks_of(labs.iter().flat_map(|lab| lessons_of(lab.id)).map(|it| it.id))
}

/// Returns an allowed action that is not in the solution and changes little: a setting moved by one, an offered
/// action, or the solution's first action for another node.
fn harmless_action(learner: &Learner, task: &Task) -> Option<String> {
    let session = learner.player.session();
    let settings = learner.task().settings.into_iter().map(|(name, value)| {
        let param = session.lab().param(name).unwrap();
        let near = if value < param.range.1 { value + 1 } else { value - 1 };
        format!("set {name} {}", param.text(near))
    });
    let offers = task.buttons.iter().map(|button| button.action.clone());
    let verb = task.solution[0].words.split(' ').next().unwrap();
    let others = session.scene().nodes.into_iter().rev().map(|node| format!("{verb} {}", node.id));

    let is_allowed = |action: &String| {
        let filter = learner.host.lesson().forbids();
        session.input_of(action).is_ok_and(|input| filter(&input).is_none())
    };
    settings.chain(offers).chain(others).find(is_allowed)
}

#[test]
fn each_write_after_a_crash_plays_at_once_and_only_the_third_is_judged() {
    for environment in [MOVING, STILL] {
        let mut learner = Learner::open(RAFT, 0, environment);
        for follower in ["n4", "n3"] {
            for action in [&format!("crash {follower}"), WRITE] {
                let before = learner.player.clock();
                learner.act(action);
                let played = learner.player.clock().since(before);
                assert!(played > Span::ZERO && played < Span::from_secs(2), "{action}: {played}");
                assert_eq!(learner.task().missed, None);
            }
            assert_eq!(learner.player.session().holds("nobody-waits"), Some(true));
        }

        learner.act("crash n2");
        assert!(!learner.has_reached_goals());
        learner.act(WRITE);
        learner.assert_solved();
    }
}

#[test]
fn the_first_hours_tasks_are_solved_with_pauses_and_with_one_more_action() {
    for (id, card, task) in first_hour_tasks() {
        let mut learner = Learner::open(id, card, MOVING);
        learner.follow(&task.solution);
        learner.assert_solved();

        // One more action would exceed this limit.
        if task.acts == Some(task.solution.len() as u64) {
            continue;
        }

        let mut learner = Learner::open(id, card, STILL);
        let words = harmless_action(&learner, &task).unwrap_or(task.solution[0].words.clone());
        let extra = SolutionStep { line: 0, after: Span::ZERO, words };
        learner.follow(&[&[extra], &task.solution[..]].concat());
        learner.assert_solved();
    }
}

#[test]
fn every_solution_of_several_actions_works_with_pauses() {
    let tasks = tasks_of(LESSONS.iter().chain(CHALLENGES.iter()).map(|it| it.id));
    let tasks = tasks.into_iter().filter(|(.., task)| task.solution.len() > 1);
    // A program is slow to run.
    let has_program = |id| lesson::listed(id).is_some_and(|it| it.lab == "workbench");
    for (id, card, task) in tasks.filter(|(id, ..)| effort(0, 1) == 1 || !has_program(*id)) {
        let mut learner = Learner::open(id, card, STILL);
        learner.follow(&task.solution);
        learner.assert_solved();
    }
}

#[test]
fn a_try_that_can_continue_is_judged_only_on_request() {
    let mut learner = Learner::open(RAFT, 0, STILL);
    learner.act("crash n4");
    learner.player.send(PlaybackMsg::Seek(learner.player.clock() + Span::from_secs(40)));
    assert_eq!(learner.task().missed, None);

    learner.act("crash n3");
    learner.host.run_to_verdict();
    learner.player.settle();
    learner.watch();
    assert!(learner.task().missed.is_some());
    assert!(learner.host.can_continue());

    learner.act("crash n2");
    assert_eq!(learner.task().missed, None);
    learner.act(WRITE);
    learner.assert_solved();
}

#[test]
fn a_try_that_has_used_all_its_actions_is_judged() {
    for environment in [MOVING, STILL] {
        let mut learner = Learner::open("the-wrong-two", 0, environment);
        learner.act("crash d1");
        assert_eq!(learner.task().missed, None);
        learner.act("crash d2");
        assert!(learner.task().missed.is_some());
        assert!(!learner.host.can_continue());
    }
}
