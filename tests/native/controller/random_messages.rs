//! Properties of the controller under seeded random sequences of messages and times.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_controller::{
    ComparisonMsg, Direction, Edit, LessonCommand, LessonHost, MarkerMsg, Message, NewRun,
    PartitionEdit, PartitionPreset, PlaybackMsg, Selection, SelectionMsg, StartPosition, StoryMsg,
};
use faultline_course::lesson;
use faultline_play::analysis::compare::{Move, Question};
use faultline_play::explain::walk::SentenceKey;
use faultline_play::{ChipEdit, RunId, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, MsgId, NodeId, StepIndex, Time};
use faultline_testkit::effort;

use super::player::{MOVING, Player, STILL};

const TURNS: usize = 40;

/// A user who presses anything.
struct Monkey {
    player: Player,
    lesson: Option<Rc<LessonHost>>,
    nodes: Vec<NodeId>,
    rng: Rng,
    /// Its actions so far, for the message of a failure.
    log: Vec<String>,
}

impl Monkey {
    fn below(&mut self, limit: u64) -> u64 {
        self.rng.below(limit)
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize].clone()
    }

    fn node(&mut self) -> NodeId {
        self.pick(&self.nodes.clone())
    }

    /// Returns a time from the start until shortly after the playhead.
    fn time(&mut self) -> Time {
        Time(self.below(self.player.controller.runs().clock().0 + 300_000))
    }

    fn position(&mut self) -> StepIndex {
        self.below(self.player.session().end().0 + 5)
    }

    fn inputs(&mut self) -> Vec<Input> {
        let node = self.node();
        let mut choices = vec![
            vec![Input::Crash(node)],
            vec![Input::Restart(node)],
            vec![Input::Pause(node)],
            vec![Input::Cut(node, self.node())],
            vec![Input::HealAll],
        ];

        choices.extend(
            self.player.controller.offered_actions(0).0.into_iter().map(|it| it.action.inputs),
        );
        choices.retain(|inputs| !inputs.is_empty());
        self.pick(&choices)
    }

    fn playback_message(&mut self) -> PlaybackMsg {
        let direction = self.pick(&[Direction::Forward, Direction::Back]);
        let moves =
            [Move::Step, Move::Back, Move::NextMessage, Move::LastMessage, Move::LastChange];

        let choices = [
            PlaybackMsg::Toggle,
            PlaybackMsg::SetPlaying(true),
            PlaybackMsg::Interrupt,
            PlaybackMsg::PageHidden,
            PlaybackMsg::Step(direction),
            PlaybackMsg::Step(direction),
            PlaybackMsg::TurnPage(direction),
            PlaybackMsg::Navigate(self.pick(&moves)),
            PlaybackMsg::Reset,
            PlaybackMsg::ToStep(self.position()),
            PlaybackMsg::ToTime(self.time()),
            PlaybackMsg::Seek(self.time()),
            PlaybackMsg::Zoom(self.pick(&[-1, 1])),
            PlaybackMsg::SetSpeed(self.below(10) as usize),
            PlaybackMsg::UseAutomaticSpeed(self.below(10) as usize),
        ];
        self.pick(&choices)
    }

    fn selection_message(&mut self) -> SelectionMsg {
        use faultline_diagrams::Direction::{After, Before, Down, Up};

        let message = MsgId(self.position());
        let choices = [
            SelectionMsg::Select(Selection::Nothing),
            SelectionMsg::Select(Selection::Node(self.node())),
            SelectionMsg::Select(Selection::Link(self.node(), self.node())),
            SelectionMsg::SelectMessage(message, Some((self.time(), self.time()))),
            SelectionMsg::SelectRun,
            SelectionMsg::HoverStep(Some(self.position())),
            SelectionMsg::MoveCursor(self.pick(&[Before, After, Up, Down])),
            SelectionMsg::SelectAtCursor,
        ];
        self.pick(&choices)
    }

    fn marker_message(&mut self) -> MarkerMsg {
        let index = self.below(3) as usize;
        let words = format!("crash {}", self.node());
        let choices = [
            MarkerMsg::Focus(index),
            MarkerMsg::Press(index, 0),
            MarkerMsg::Drag(self.below(200) as i32 - 100, 2_000.0),
            MarkerMsg::Release,
            MarkerMsg::Click(index),
            MarkerMsg::Change(index, ChipEdit::Delete),
            MarkerMsg::Change(index, ChipEdit::Change { time: self.time(), words: words.clone() }),
            MarkerMsg::Move(index, self.pick(&[-1, 1])),
            MarkerMsg::GoTo(index),
            MarkerMsg::Add(self.time(), words),
            MarkerMsg::StartDiagramDrag(self.position()),
            MarkerMsg::EndDiagramDrag,
        ];
        self.pick(&choices)
    }

    /// Returns a message without a `Debug` form, and its name.
    fn other_message(&mut self) -> (&'static str, Message) {
        let session = self.player.session();
        let mut other_setup = session.setup().clone();
        other_setup.seed += 1;
        let script = session.script_to_here();

        match self.below(16) {
            0 => ("undo", Edit::Undo.into()),
            1 => ("redo", Edit::Redo.into()),
            2 => ("clear faults", Edit::ClearFaults.into()),
            3 => ("switch run", Edit::SwitchRun(RunId(self.below(3) as u32)).into()),
            4 | 5 => ("main action", Edit::ApplyMainAction(self.inputs()).into()),
            6 => {
                let preset = PartitionEdit::ApplyPreset(PartitionPreset::LeaderInMinority);
                let edits = [
                    preset,
                    PartitionEdit::MoveToNextGroup(self.node()),
                    PartitionEdit::ToggleOneWay,
                ];
                ("edit a partition", Edit::Partition(self.pick(&edits)).into())
            }
            7 => ("apply the partition", Edit::Partition(PartitionEdit::Apply).into()),
            // An exercise offers no other runs.
            8 if self.lesson.is_none() => {
                let start = StartPosition::PlayingFrom(self.time());
                let run = NewRun { script, name: "another".into(), start, finding: None };
                ("open a run", Edit::Open(Box::new(run)).into())
            }
            13 if self.lesson.is_none() && self.player.controller.can_edit_past() => {
                ("replay with another seed", Edit::ReplayWithSetup(other_setup).into())
            }
            9 => ("compare runs", ComparisonMsg::CompareSavedRuns.into()),
            10 if let Some(question) = self.question() => {
                ("ask", ComparisonMsg::Ask(question).into())
            }
            10 => ("compare setups", ComparisonMsg::CompareWith(other_setup, None).into()),
            11..=13 => ("close the comparison", ComparisonMsg::Close.into()),
            14 => ("retranslate", Message::Retranslate(None)),
            _ => ("cancel", Message::Cancel),
        }
    }

    /// Returns one of the lab's questions, half of the time.
    fn question(&mut self) -> Option<Question> {
        let questions = Question::all(self.player.controller.own_session()?.lab());
        questions.get(self.rng.below(2 * questions.len() as u64) as usize).cloned()
    }

    fn send_any(&mut self) {
        let story = [
            StoryMsg::Advance,
            StoryMsg::Advance,
            StoryMsg::ReturnTo(self.below(12) as usize),
            StoryMsg::Restart,
            StoryMsg::Explore(self.below(2) == 0),
        ];
        fn named(message: impl Into<Message> + std::fmt::Debug) -> (String, Message) {
            (format!("{message:?}"), message.into())
        }
        let (name, message) = match self.below(9) {
            0..=2 => named(self.playback_message()),
            3 => named(self.selection_message()),
            4 | 5 => named(self.marker_message()),
            6 => named(self.pick(&story)),
            _ => {
                let (name, message) = self.other_message();
                (name.into(), message)
            }
        };

        let side_count = self.player.controller.runs().sides().len();
        let side = self.below(side_count as u64) as usize;
        self.log.push(format!("{name}, in run {side}"));
        self.player.send_about(side, message);
    }

    fn press_in_lesson(&mut self, host: &LessonHost) {
        use lesson::Move::{Again, Back, Next, ShowHow};

        let choice = self.below(6);
        self.log.push(format!("lesson button {choice}"));
        match choice {
            0 | 1 => host.go_to_card(self.pick(&[Next, Next, Next, Back, Again, ShowHow])),
            2 => host.send(LessonCommand::Predict(self.below(3) as usize)),
            3 => host.send(LessonCommand::SkipToAnswer),
            4 => host.run_to_verdict(),
            _ => host.reveal_hint(),
        }
        self.player.settle();
    }

    /// Returns the position and the digest of each run.
    fn runs(&self) -> Vec<(StepIndex, String)> {
        let sessions = self.player.controller.runs().sides().iter().map(|side| side.session());
        sessions.map(|it| (it.position(), it.digest())).collect()
    }

    /// Returns the runs and the playhead's time.
    fn moment(&self) -> (Vec<(StepIndex, String)>, Time) {
        (self.runs(), self.player.controller.runs().clock())
    }

    fn check_action_and_undo(&mut self) {
        let inputs = self.inputs();
        self.log.push(format!("act and undo: {inputs:?}"));
        // In a manual network, an action waits for the consequences of the move before it.
        if self.player.controller.plays_by_move() {
            self.player.step(Direction::Forward);
        }
        let before = self.runs();

        // A lesson's answer may move the run, so it waits until the end.
        self.player.send_alone(0, Edit::ApplyInputs(inputs).into());
        if self.player.controller.is_preparing() {
            self.player.settle();
        }
        if self.runs() != before {
            assert!(!self.player.controller.playback().is_travelling(), "an action ends a move");
            self.player.send_alone(0, Edit::Undo.into());
            // A comparison of the learner's run is replayed in slices.
            if self.player.controller.is_preparing() {
                self.player.settle();
            }
            // With reduced motion, a task jumps to the effect of an action.
            if self.lesson.is_some() && self.player.environment.reduces_motion {
                self.player.send_alone(0, PlaybackMsg::ToStep(before[0].0).into());
            }
            assert_eq!(self.runs(), before, "Undo restores the run");
        }
        self.player.settle();
    }

    fn check_step_and_back(&mut self) {
        self.log.push("step, step and back".into());
        self.player.send(PlaybackMsg::Interrupt);
        let stage = self.lesson.as_ref().map(|host| host.lesson().solved_position());
        self.player.step(Direction::Forward);
        let first = self.moment();
        let controller = &self.player.controller;
        let mut moments =
            (0..controller.runs().sides().len()).flat_map(|it| controller.display(it).moment());
        let is_moment = moments.any(|it| !matches!(it.key, SentenceKey::Quiet(_)));

        self.player.step(Direction::Forward);
        // A lesson returns to the moment at which its task was solved.
        let is_same_stage =
            stage == self.lesson.as_ref().map(|host| host.lesson().solved_position());
        if is_moment && is_same_stage && self.moment() != first {
            self.player.step(Direction::Back);
            assert_eq!(self.moment(), first, "Back retraces Step");
        }
    }

    fn check_pause(&mut self) {
        self.log.push("pause".into());
        self.player.send(PlaybackMsg::SetPlaying(false));
        assert!(!self.player.is_playing(), "pausing stops playback");

        let before = self.moment();
        self.player.send(PlaybackMsg::Frame);
        assert_eq!(self.moment(), before, "a late frame does not move a paused run");
    }

    fn take_turn(&mut self) {
        match (self.below(20), self.lesson.clone()) {
            (0..=2, _) => self.check_action_and_undo(),
            (3, _) => self.check_step_and_back(),
            (4, _) => self.check_pause(),
            (5..=8, _) => {
                let ms = self.pick(&[0.0, 16.0, 16.0, 90.0, 700.0, 60_000.0]);
                self.log.push(format!("two frames of {ms} ms"));
                self.player.frame_after(ms);
                self.player.frame_after(ms);
            }
            (9..=12, Some(host)) => self.press_in_lesson(&host),
            _ => self.send_any(),
        }

        assert_eq!(
            self.player.has_frame_request,
            self.player.is_playing(),
            "only playback asks for frames"
        );
    }
}

/// Sends random messages to a route, or to the lesson with this id. Returns the messages, if anything failed.
fn find_failure(target: &str, seed: u64) -> Option<String> {
    let environment = if seed.is_multiple_of(3) { STILL } else { MOVING };
    let (player, lesson) = if target.starts_with('/') {
        (Player::open(target, environment), None)
    } else {
        let (player, host) = Player::open_lesson(target, 0, environment);
        (player, Some(host))
    };

    // A scene lists only the nodes that have started.
    let mut started = Session::new(player.session().setup().clone()).unwrap();
    started.seek_time(Time(1_000));
    let nodes: Vec<_> = started.scene().nodes.iter().map(|node| node.id).collect();

    let rng = Rng::new(seed, Purpose::Outside(1), 0);
    let mut monkey = Monkey { player, lesson, nodes, rng, log: Vec::new() };
    let result = catch_unwind(AssertUnwindSafe(|| (0..TURNS).for_each(|_| monkey.take_turn())));
    result.err().map(|_| format!("{target}, seed {seed}: {}", monkey.log.join("; ")))
}

fn assert_all_survive(targets: impl IntoIterator<Item = impl AsRef<str>>) {
    let mut failures = Vec::new();
    for (target, first_seed) in targets.into_iter().zip((0..).step_by(100)) {
        let seeds = first_seed..first_seed + effort(1, 20);
        failures.extend(seeds.filter_map(|seed| find_failure(target.as_ref(), seed)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_lab_survives_random_messages() {
    assert_all_survive(ALL.iter().map(|lab| format!("/lab/{}", lab.id)));
}

#[test]
fn scenarios_and_manual_networks_survive_random_messages() {
    assert_all_survive([
        "/lab/raft?scenario=leader-crash",
        "/lab/paxos?network=manual",
        "/lab/commit?network=manual",
    ]);
}

#[test]
fn lessons_survive_random_messages() {
    assert_all_survive([
        "leader-in-the-minority",
        "no-answer",
        "nobody-leads",
        "you-are-the-network",
    ]);
}

#[test]
fn comparisons_survive_random_messages() {
    assert_all_survive(["/compare/bully-raft", "/compare/bully-raft?story=leader-crash"]);
}

#[test]
fn frames_survive_random_messages() {
    assert_all_survive([
        "/embed/lab/raft?seed=1&play=1&until=2s",
        "/embed/lab/breaker?t=1s&lock=1",
        "/embed/lab/bully?controls=message",
        "/embed/compare/bully-raft",
    ]);
}
