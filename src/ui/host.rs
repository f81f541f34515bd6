//! The parts that a host adds to the player's page. Its behaviour is a [`Host`] of the controller.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::{Callback, Html};

use faultline_controller::Host;
use faultline_course::lesson::Spotlight;
use faultline_kit::catalogue::Listed;
use faultline_play::Session;
use faultline_sim::Time;

use super::allowed::AllowedActions;
use super::browser;
use super::state::Msg;

/// An embedding page, or a lesson that guides the learner. A standalone lab has no host.
pub trait PageHost {
    /// Returns the host of the controller.
    fn behaviour(self: Rc<Self>) -> Rc<dyn Host>;

    /// Called just before [`Host::on_start`]. The host can keep `player` to send messages about the page.
    fn on_connect(&self, _player: Callback<Msg>) {}

    /// Returns the actions for which the page offers controls.
    fn allowed_actions(&self) -> AllowedActions {
        AllowedActions::default()
    }

    /// Returns whether the learner's present task is to change the program.
    fn is_assignment(&self) -> bool {
        false
    }

    /// Returns whether "Look inside" is initially open.
    fn opens_side_panel(&self) -> bool {
        false
    }

    /// Returns the elements to highlight in a run's picture.
    fn spotlight(&self, _session: &Session) -> Spotlight {
        Spotlight::default()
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
pub struct HostRef(pub Rc<dyn PageHost>);

impl HostRef {
    pub fn behaviour(&self) -> Rc<dyn Host> {
        self.0.clone().behaviour()
    }
}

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
