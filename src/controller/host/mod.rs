//! The host of a player: a lesson that guides the learner, or the frame of an embedding page. A standalone lab has none.

mod frame;
mod lesson;
mod options;

use std::rc::Rc;

use faultline_course::lesson::{ActionPlayback, Guidance};
use faultline_play::{ActionFilter, Halt, REPLAY_MAX, Rhythm, Session};
use faultline_sim::{Span, tr};

pub use frame::FrameHost;
pub use lesson::{LessonHost, TryStage};
pub use options::{HostOptions, Tab};

use crate::playback::Driver;
use crate::{
    Controller, Effect, Environment, HostMessage, HostMsg, LessonCommand, Message, Redraw,
    RunDisplay,
};

/// Sends a message to the controller, which handles it after the current one.
pub type Sender = Rc<dyn Fn(Message)>;

/// The behaviour that a host adds to a player.
pub trait Host {
    /// Returns the options that never change.
    fn options(&self) -> HostOptions;

    /// Returns the filter that rejects the actions that this host forbids. By default, that is every action.
    fn action_filter(&self) -> ActionFilter {
        Rc::new(|_| Some(tr!("a replay cannot be changed").into()))
    }

    /// Called when the player is ready. The host can keep the sender, and may seek the session.
    fn on_start(&self, sender: Sender, session: &mut Session, environment: Environment);

    /// Called after each message.
    fn on_update(&self, _session: &mut Session, _is_playing: bool) {}

    /// Handles a request of the embedding page. Applies changes to the session directly, and returns the messages that
    /// the controller must handle, in order.
    fn handle_request(&self, _request: &HostMessage, _session: &mut Session) -> Vec<Message> {
        Vec::new()
    }

    /// Called when the controller has handled a [`LessonCommand::Load`].
    fn on_load(&self) {}

    /// Commits the learner's answer to the open question. Returns the messages that reveal the outcome.
    fn commit_prediction(
        &self,
        _choice: usize,
        _session: &mut Session,
        _environment: Environment,
    ) -> Vec<Message> {
        Vec::new()
    }

    /// Called after the user's action. Returns how the run plays now, or `None` to leave playback as it is. `tempo` is
    /// the simulated time per real second.
    fn on_action(&self, _session: &Session, _tempo: Span) -> Option<ActionPlayback> {
        None
    }

    /// Returns the pacing for what follows from the latest action. `tempo` is the simulated time per real second.
    fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        session.direct(tempo)
    }

    /// Offers the host a program that the learner wants to run. Returns `true` if the host handles it.
    fn handles_program(&self, _text: &str) -> bool {
        false
    }

    /// Returns the elements that a lesson highlights, offers and hides.
    fn guidance(&self) -> Option<Guidance> {
        None
    }

    /// Returns whether the host has its own words for the run, with which a headline would compete.
    fn is_narrating(&self) -> bool {
        false
    }

    /// Returns the headline of a paused run, if the learner has solved an assignment.
    fn solved_headline(&self) -> Option<&'static str> {
        None
    }
}

/// The simulated time after which any try in a manual network is overdue.
const TRY_DURATION_MAX: Span = Span::from_secs(120);

impl Controller {
    /// Returns the host's options, or those of a standalone lab.
    pub fn options(&self) -> &HostOptions {
        &self.options
    }

    /// Returns the elements that a lesson highlights, offers and hides.
    pub fn guidance(&self) -> Option<Guidance> {
        self.host.as_ref()?.guidance()
    }

    pub(crate) fn handle_host(&mut self, message: HostMsg) -> Option<Redraw> {
        match message {
            HostMsg::Connect(host, sender) => {
                self.connect(host, sender);
                None
            }
            HostMsg::Request(request) => self.pass_request(&request),
        }
    }

    fn connect(&mut self, host: Option<Rc<dyn Host>>, sender: Sender) {
        self.options = HostOptions::of(host.as_deref());
        self.host = host;
        let Some(host) = &self.host else { return };

        self.runs.forbid(&host.action_filter());
        host.on_start(sender, self.runs.session(0), self.environment);
        // The host may have moved the run to the position in the URL, and "Reset" should return there.
        self.playback.initial_position = (self.session(0).position(), self.runs.clock());
    }

    /// While a comparison is open, the host gets the suspended lab's session, whose position is restored afterwards. The
    /// messages that the host returns apply to the visible runs.
    fn pass_request(&mut self, request: &HostMessage) -> Option<Redraw> {
        let host = self.host.as_ref()?;
        let messages = match &mut self.suspended_lab {
            Some(lab) => {
                let session = lab.runs.session(0);
                let here = (session.position(), session.clock());
                let messages = host.handle_request(request, session);
                session.back_to(here);
                messages
            }
            None => host.handle_request(request, self.runs.session(0)),
        };

        for message in messages {
            self.handle(0, message);
        }
        Some(Redraw::Page)
    }

    /// Handles a command from the lesson. If the command changes the lesson's run, any open comparison is closed first.
    pub(crate) fn handle_lesson(&mut self, command: LessonCommand) -> Option<Redraw> {
        let host = self.host.clone()?;
        match command {
            // The host is notified after every message anyway.
            LessonCommand::Poll => return None,
            LessonCommand::Refresh => self.playback.pause(),
            LessonCommand::Load(session) => {
                self.load_session(*session);
                host.on_load();
            }
            LessonCommand::Predict(choice) => {
                let environment = self.environment;
                for message in
                    host.commit_prediction(choice, self.return_to_paused_lab(), environment)
                {
                    self.handle(0, message);
                }
            }
            // Nothing happens by itself, so only the time until the try is overdue has to pass.
            LessonCommand::PlayToVerdict if self.plays_by_move() => {
                self.return_to_paused_lab().play_for(TRY_DURATION_MAX, REPLAY_MAX);
            }
            LessonCommand::PlayToVerdict => {
                self.return_to_paused_lab();
                self.playback.pace.make_automatic();
                self.toggle_play();
            }
            LessonCommand::ShowSolved(position) => {
                self.return_to_paused_lab().seek_step(position);
            }
            LessonCommand::SkipToAnswer => {
                self.return_to_paused_lab().follow_script(REPLAY_MAX);
            }
        }

        self.note_edit();
        Some(Redraw::Page)
    }

    /// Plays the user's latest action as far as the host decides. With reduced motion, the run jumps there.
    pub(crate) fn play_action_for_host(&mut self) {
        let host = self.host.as_ref().filter(|_| self.runs.has_single_side());
        let tempo = self.playback.pace.tempo();
        let (until, stop_time, rhythm) =
            match host.and_then(|it| it.on_action(self.session(0), tempo)) {
                None => return,
                Some(ActionPlayback::Wait) => return self.playback.pause(),
                Some(ActionPlayback::Effect(rhythm)) => {
                    (rhythm.end(), Some(rhythm.end()), Some(rhythm))
                }
                // The lesson pauses at the verdict.
                Some(ActionPlayback::Verdict { until, rhythm }) => (until, None, rhythm),
            };

        if self.environment.reduces_motion {
            self.playback.pause();
            let session = self.runs.session(0);
            let halt = session.play_for(until.since(session.clock()), u64::MAX).halt;
            if halt == Halt::Full {
                self.report_halt(halt);
            }
        } else {
            self.start(Driver::Clock);
            self.playback.stop_time = stop_time;
            self.set_action_rhythm(rhythm);
        }
    }

    /// Closes any comparison, pauses, and returns the lab's session.
    pub(crate) fn return_to_paused_lab(&mut self) -> &mut Session {
        self.close_any_comparison();
        self.playback.pause();
        self.runs.session(0)
    }

    fn load_session(&mut self, session: Session) {
        let position = (session.position(), session.clock());
        *self.return_to_paused_lab() = session;
        self.displays = RunDisplay::of_each(&self.runs);
        self.playback.initial_position = position;
        self.playback.pace.forget_action();
        self.reset_interaction();
        self.notifier.toast = None;
        self.notifier.untold.clear();
        self.notifier.clear_announcement();

        self.effects.push(Effect::SessionReplaced);
    }

    /// Lets the host read the lab's run.
    pub(crate) fn notify_host(&mut self) {
        if let (Some(host), Some(session)) = (&self.host, self.runs.single_session()) {
            host.on_update(session, self.playback.is_playing());
        }
    }
}
