//! The player's side of the [`Host`](crate::host::Host) interface: commands from a lesson or an embedding page.

use faultline_course::lesson::Guidance;
use faultline_play_core::{REPLAY_MAX, Session};
use faultline_sim::{Span, Time};

use crate::allowed::AllowedActions;
use crate::state::{HostMessage, LessonCommand};

use super::panels::Panels;
use super::{Player, Redraw, RunView};

impl Player {
    /// Handles a command from the lesson. If the command changes the lesson's run, any open comparison is closed first.
    pub fn handle_lesson(&mut self, command: LessonCommand) -> Redraw {
        let Some(host) = self.host.clone() else { return Redraw::Nothing };
        match command {
            // Polling needs no action here, because the host is notified after every message anyway.
            LessonCommand::Poll => return Redraw::Nothing,
            LessonCommand::Refresh => self.playback.pause(),
            LessonCommand::Load(session) => {
                self.load_session(*session);
                host.0.on_load();
            }
            LessonCommand::Predict(choice) => {
                for msg in host.0.commit_prediction(choice, self.return_to_paused_lab()) {
                    self.handle(0, msg);
                }
            }
            // Nothing happens by itself, so only the time until the try is overdue has to pass.
            LessonCommand::PlayToVerdict if self.plays_by_move() => {
                self.return_to_paused_lab().play_for(Span::from_secs(120), REPLAY_MAX);
            }
            LessonCommand::PlayToVerdict => {
                self.return_to_paused_lab();
                self.playback.has_fixed_speed = false;
                self.playback.forget_direction();
                self.toggle_play();
            }
            LessonCommand::SkipToAnswer => {
                self.return_to_paused_lab().follow_script(REPLAY_MAX);
            }
        }
        self.reset_view_after_edit();
        Redraw::All
    }

    /// Closes any comparison, pauses, and returns the lab's session.
    fn return_to_paused_lab(&mut self) -> &mut Session {
        self.close_any_comparison();
        self.playback.pause();
        self.runs.session(0)
    }

    /// Replaces the session and resets the views.
    fn load_session(&mut self, session: Session) {
        *self.return_to_paused_lab() = session;
        let session = self.runs.session(0);
        self.playback.initial_position = (session.position(), session.clock());
        self.playback.forget_direction();
        self.views = vec![RunView::new(session)];
        self.panels.rules_form = Panels::new(session).rules_form;
        self.reset_interaction();
        self.notifier.toast = None;
        self.announce_current_events();
    }

    /// Returns the elements that a lesson highlights, offers and hides.
    pub fn guidance(&self) -> Option<Guidance> {
        self.host.as_ref()?.0.guidance()
    }

    pub fn excerpt(&self) -> Option<[Time; 3]> {
        self.host.as_ref()?.0.excerpt()
    }

    /// Returns whether the page is that of a lab, whose panels show the first run, and not that of a comparison.
    pub fn has_lab_page(&self) -> bool {
        self.runs.has_single_side() || self.excerpt().is_some()
    }

    pub fn allowed_actions(&self) -> AllowedActions {
        self.host.as_ref().map(|host| host.0.allowed_actions()).unwrap_or_default()
    }

    /// Applies the host's restrictions, and gives the host the callback through which it sends messages to the player.
    pub fn connect_host(&mut self) {
        self.is_host_connected = true;
        let Some(host) = self.host.clone() else { return };
        self.runs.forbid(&host.0.action_filter());
        host.0.on_start(self.dispatch(0), self.runs.session(0));
        // The host may have moved the run to the position requested in the URL. "Reset" should return to that
        // position.
        self.playback.initial_position = (self.session(0).position(), self.runs.clock());
    }

    /// Handles a message from the embedding page. While a comparison is open, the host handles the message with the
    /// suspended lab's session, and that session's position is restored afterwards. Any player messages that the host
    /// returns are applied to the visible runs.
    pub fn handle_host_message(&mut self, message: &HostMessage) -> Redraw {
        let Some(host) = self.host.clone() else { return Redraw::Nothing };
        let messages = match &mut self.suspended_lab {
            Some(lab) => {
                let session = lab.runs.session(0);
                let here = (session.position(), session.clock());
                let messages = host.0.handle_host_message(message, session);
                session.back_to(here);
                messages
            }
            None => host.0.handle_host_message(message, self.runs.session(0)),
        };
        for msg in messages {
            self.handle(0, msg);
        }
        Redraw::All
    }

    /// Lets the host read the lab's run after the player has handled a message.
    pub fn notify_host(&mut self) {
        let playing = self.playback.is_playing();
        if let (Some(host), Some(session)) = (&self.host, self.runs.single_session()) {
            host.0.on_update(session, playing);
        }
    }
}
