//! The interface between the player and its host: an embedding page or a lesson.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::{Callback, Html};

use faultline_course::lesson::{Guidance, Spotlight};
use faultline_kit::catalogue::Listed;
use faultline_play_core::{ActionFilter, Rhythm, Session};
use faultline_sim::{Span, Time};

use super::allowed::AllowedActions;
use super::browser;
use super::state::{HostMessage, Msg, Tab};

/// The controller of a player: an embedding page, or a lesson that guides the learner. A standalone lab has no host.
pub trait Host {
    /// Called when the player is ready. The host can keep `player` to send messages, and may seek the session.
    fn on_start(&self, player: Callback<Msg>, session: &mut Session);

    /// Handles a message from the embedding page. Applies changes to the session directly, and returns the messages
    /// that the player must handle, in order.
    fn handle_host_message(&self, message: &HostMessage, session: &mut Session) -> Vec<Msg>;

    /// Called after each action and whenever time has advanced.
    fn on_update(&self, session: &mut Session, playing: bool);

    /// Returns whether the player shows this tab.
    fn has_tab(&self, tab: Tab) -> bool;

    /// Returns the filter that rejects the actions that this host forbids.
    fn action_filter(&self) -> ActionFilter;

    /// Returns the actions for which the page offers controls.
    fn allowed_actions(&self) -> AllowedActions {
        AllowedActions::default()
    }

    /// Called when the player has handled a [`LessonCommand::Load`](super::state::LessonCommand::Load).
    fn on_load(&self) {}

    /// Commits the learner's answer to the question that is waiting for an answer. Returns the messages that reveal the
    /// outcome.
    fn commit_prediction(&self, _choice: usize, _session: &mut Session) -> Vec<Msg> {
        Vec::new()
    }

    /// Returns whether the user's latest action starts playback.
    fn plays_after_action(&self, _session: &Session) -> bool {
        false
    }

    /// Returns the pacing for what follows from the latest action. `tempo` is the simulated time per real second.
    fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        session.direct(tempo)
    }

    /// Offers the host a program that the learner wants to run. Returns `true` if the host handles it.
    fn handles_program(&self, _text: &str) -> bool {
        false
    }

    /// Returns whether the learner's present task is to change the program.
    fn is_assignment(&self) -> bool {
        false
    }

    /// Returns whether the host shows the script's captions itself, as a lesson's card does.
    fn shows_captions(&self) -> bool {
        false
    }

    /// Returns whether "Look inside" is initially open.
    fn opens_side_panel(&self) -> bool {
        false
    }

    /// Returns whether the learner may restart the run with other settings.
    fn offers_setup(&self) -> bool {
        false
    }

    /// Returns whether the learner may edit the program that the nodes run.
    fn offers_editor(&self) -> bool {
        self.offers_setup()
    }

    /// Returns the elements that a lesson highlights, offers and hides.
    fn guidance(&self) -> Option<Guidance> {
        None
    }

    /// Returns the elements to highlight in a run's picture.
    fn spotlight(&self, _session: &Session) -> Spotlight {
        self.guidance().unwrap_or_default().spotlight
    }

    /// Returns the only part of the runs that plays: its start, a moment on the way, and its end.
    fn excerpt(&self) -> Option<[Time; 3]> {
        None
    }

    /// Returns labelled times for the timeline.
    fn marks(&self) -> Vec<(Time, String)> {
        Vec::new()
    }

    /// Renders what replaces the headline, the stages and the dock. `now` is the time of the playhead.
    fn render_stages(&self, _stage: &dyn Fn(usize) -> Html, _now: Time) -> Option<Html> {
        None
    }

    /// Returns the lesson and its menu items, if this host is a lesson.
    fn lesson(&self) -> Option<(&'static Listed, Html)> {
        None
    }
}

/// A shared reference to a host. Two references are equal if they point to the same host.
#[derive(Clone)]
pub struct HostRef(pub Rc<dyn Host>);

impl PartialEq for HostRef {
    fn eq(&self, other: &HostRef) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

thread_local! {
    /// The function that navigates within the current frame.
    static FRAME_NAVIGATOR: Cell<Option<fn(&str)>> = const { Cell::new(None) };
}

/// Makes later calls to [`navigate`] use `go`, which navigates without leaving the frame.
pub fn set_frame_navigator(go: fn(&str)) {
    FRAME_NAVIGATOR.set(Some(go));
}

/// Navigates to a route on behalf of a menu or a dialog. An embedded page keeps its frame options.
pub fn navigate(route: &str) {
    let framed = browser::hash().starts_with("/embed/");
    match FRAME_NAVIGATOR.get().filter(|_| framed) {
        Some(go) => go(route),
        None => browser::navigate(route),
    }
}
