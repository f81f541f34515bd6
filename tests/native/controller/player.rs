//! A stand-in for the page: it performs a controller's effects, with a clock that only the test advances.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use faultline::labs::{ALL, find};
use faultline_controller::{
    ComparisonMsg, Controller, Direction, Edit, Effect, Environment, FrameHost, Host, HostMsg,
    LabRequest, LessonHost, Message, PlaybackMsg, Preferences, SavedRun, Toast,
};
use faultline_course::lesson::{self, LessonPlayer};
use faultline_play::Session;
use faultline_play::analysis::compare::{ComparisonRequest, Move};
use faultline_play::explain::announce::Level;
use faultline_play::share::embed::Embed;
use faultline_play::share::link::{encode, pairs, unpack};
use faultline_sim::{Condition, Time};

/// Raft at 0.214 s: n4 has just been elected, and four replies are in flight.
pub const RAFT_AFTER_ELECTION: &str = "/lab/raft?seed=1&at=20";

/// The time between two animation frames.
pub const FRAME_MS: f64 = 50.0;

/// A user who prefers reduced motion: labs open paused, and moves end at once.
pub const STILL: Environment = Environment {
    now_ms: 0.0,
    reduces_motion: true,
    is_presenting: false,
    announcement_level: Level::KeyEvents,
};
pub const MOVING: Environment = Environment { reduces_motion: false, ..STILL };

pub struct Player {
    pub controller: Controller,
    pub environment: Environment,
    /// The messages that the host has sent, and the time slices that are due.
    queue: Rc<RefCell<VecDeque<Message>>>,
    pub has_frame_request: bool,
    pub announcement: String,
    /// Every announcement so far.
    pub heard: Vec<String>,
    /// The effects that only a page can perform.
    pub effects: Vec<Effect>,
}

impl Player {
    /// Opens a route such as `/lab/raft?seed=1`, `/compare/bully-raft` or `/embed/lab/raft?lock=1`.
    pub fn open(route: &str, environment: Environment) -> Player {
        Player::open_with_runs(route, Vec::new(), environment)
    }

    /// Opens the address of this lab or comparison again, as a reload does.
    pub fn reload(&self) -> Player {
        let route = match self.controller.comparison() {
            Some(_) => self.shared_route(),
            None => self.controller.address().share_route(),
        };
        Player::open_with_runs(&route, self.controller.saved_runs(), self.environment)
    }

    /// Returns the route that *Copy link* gives.
    pub fn shared_route(&self) -> String {
        let Some((path, query)) = self.controller.comparison_address() else {
            return self.controller.link(0).share_route();
        };
        let query: Vec<_> =
            query.iter().map(|(name, it)| format!("{name}={}", encode(it))).collect();
        format!("/compare/{path}?{}", query.join("&"))
    }

    fn open_with_runs(route: &str, runs: Vec<SavedRun>, environment: Environment) -> Player {
        let (path, query) = route.split_once('?').unwrap_or((route, ""));
        let (query, _) = unpack(&pairs(query));
        match path.strip_prefix("/embed") {
            Some(path) => {
                let options = Embed::read(&query);
                let host = FrameHost::new(options.embed, path.starts_with("/compare/"));
                Player::hosted(path, &options.rest, runs, Some(Rc::new(host)), environment)
            }
            None => Player::hosted(path, &query, runs, None, environment),
        }
    }

    /// Opens a built-in lesson or challenge at the step with this index.
    pub fn open_lesson(
        id: &str,
        step: usize,
        environment: Environment,
    ) -> (Player, Rc<LessonHost>) {
        let lesson = lesson::read(lesson::text_of(id).unwrap(), ALL).unwrap();
        let (lesson, session) = LessonPlayer::begin(lesson, step).unwrap();
        let path = format!("/lab/{}", session.lab().id);
        let host = Rc::new(LessonHost::new(lesson, session, |_| {}, |_| {}));
        (Player::hosted(&path, &[], Vec::new(), Some(host.clone()), environment), host)
    }

    pub fn hosted(
        path: &str,
        query: &[(String, String)],
        saved_runs: Vec<SavedRun>,
        host: Option<Rc<dyn Host>>,
        environment: Environment,
    ) -> Player {
        let (controller, effects) = if let Some(id) = path.strip_prefix("/compare/") {
            let request = ComparisonRequest::read(id, query, ALL).unwrap();
            let preferences = Preferences::default();
            Controller::open_comparison(
                &request,
                saved_runs,
                host.clone(),
                preferences,
                environment,
            )
            .unwrap()
        } else {
            let id = path.strip_prefix("/lab/").unwrap();
            let lab = find(id).unwrap();
            let request = LabRequest { saved_runs, ..LabRequest::read(lab, query) };
            Controller::open_lab(&request, host.clone(), Preferences::default(), environment)
        };

        let mut player = Player {
            controller,
            environment,
            queue: Rc::default(),
            has_frame_request: false,
            announcement: String::new(),
            heard: Vec::new(),
            effects: Vec::new(),
        };
        player.perform(effects);
        player.settle();

        let queue = player.queue.clone();
        player.send(HostMsg::Connect(
            host,
            Rc::new(move |message| queue.borrow_mut().push_back(message)),
        ));
        player
    }

    /// Sends a message about the first run, and handles all that follows from it before the next frame.
    pub fn send(&mut self, message: impl Into<Message>) {
        self.send_about(0, message.into());
    }

    pub fn send_about(&mut self, side: usize, message: Message) {
        self.send_alone(side, message);
        self.settle();
    }

    /// Sends a message, and leaves the host's answers and any time slice waiting.
    pub fn send_alone(&mut self, side: usize, message: Message) {
        let effects = self.controller.update(side, message, self.environment);
        self.perform(effects);
    }

    /// Handles the waiting messages.
    pub fn settle(&mut self) {
        for _ in 0..10_000 {
            let Some(message) = self.queue.borrow_mut().pop_front() else { return };
            self.send_alone(0, message);
        }
        panic!("the messages do not end");
    }

    /// Measures the dots of a comparison, which a page does when it is idle.
    pub fn measure_luck(&mut self) {
        let is_request = |it: &mut Effect| matches!(it, Effect::RequestLuckSlice);
        while self.effects.extract_if(.., is_request).count() > 0 {
            self.send(ComparisonMsg::MeasureLuck);
        }
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Redraw(_) => self.send_alone(0, Message::Refresh { is_whole_page: true }),
                Effect::RequestFrame => self.has_frame_request = true,
                Effect::CancelFrame => self.has_frame_request = false,
                Effect::RequestTimeSlice => {
                    self.queue.borrow_mut().push_back(ComparisonMsg::RunTimeSlice.into());
                }
                Effect::Announce(text) => {
                    self.heard.push(text.clone());
                    self.announcement = text;
                }
                other => self.effects.push(other),
            }
        }
    }

    /// Lets time pass, and then delivers the animation frame, if one is requested.
    pub fn frame_after(&mut self, ms: f64) {
        self.environment.now_ms += ms;
        if std::mem::take(&mut self.has_frame_request) {
            self.send(PlaybackMsg::Frame);
        }
    }

    /// Delivers frames until playback stops, for at most a minute.
    pub fn play_to_end(&mut self) {
        let deadline = self.environment.now_ms + 60_000.0;
        while self.has_frame_request {
            assert!(self.environment.now_ms < deadline, "playback does not stop");
            self.frame_after(FRAME_MS);
        }
    }

    /// Presses *Step* or *Back*, and waits for the end of the move.
    pub fn step(&mut self, direction: Direction) {
        self.send(PlaybackMsg::Step(direction));
        while self.controller.playback().is_searching() {
            self.frame_after(0.0);
        }
        self.frame_after(0.0);
        self.frame_after(2_500.0);
    }

    /// Performs an action in script syntax, such as `crash leader`.
    pub fn act(&mut self, action: &str) {
        let input = self.session().input_of(action).unwrap_or_else(|why| panic!("{action}: {why}"));
        self.send(Edit::ApplyInputs(vec![input]));
    }

    /// Jumps by an event, a message or a change.
    pub fn go(&mut self, to: Move) {
        self.send(PlaybackMsg::Navigate(to));
    }

    /// Crashes a node, and moves on by two changes.
    pub fn crash_and_advance(&mut self, node: &str) {
        self.act(&format!("crash {node}"));
        self.go(Move::NextChange);
        self.go(Move::NextChange);
    }

    /// Returns the session of the first run.
    pub fn session(&self) -> &Session {
        self.controller.session(0)
    }

    pub fn is_playing(&self) -> bool {
        self.controller.playback().is_playing()
    }

    pub fn clock(&self) -> Time {
        self.controller.runs().clock()
    }

    /// Returns the actions on the first run's timeline, in script syntax.
    pub fn actions(&self) -> Vec<String> {
        self.session().chips().into_iter().map(|chip| chip.words).collect()
    }

    /// Returns the nodes that a run shows as crashed.
    pub fn crashed_nodes(&self, side: usize) -> Vec<String> {
        let nodes = self.controller.display(side).scene.nodes.iter();
        nodes.filter(|it| it.condition == Condition::Down).map(|it| it.id.to_string()).collect()
    }

    /// Returns the toast, which must contain `fragment`.
    #[track_caller]
    pub fn expect_toast(&self, fragment: &str) -> &Toast {
        let toast = self.controller.toast().expect("a toast is shown");
        assert!(toast.text.contains(fragment), "{toast:?}");
        toast
    }

    /// Returns the id of the first run's headline.
    pub fn headline(&self) -> &'static str {
        self.controller.display(0).headline.get().id
    }
}
