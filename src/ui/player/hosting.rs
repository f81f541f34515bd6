//! Connects the player to a lesson or an embedding page.

use std::rc::Rc;

use faultline_controller::HostMsg;

use crate::allowed::AllowedActions;
use crate::host::HostRef;
use crate::state::Msg;

use super::Player;

impl Player {
    /// Returns whether the page is that of a lab, whose panels show the first run, and not that of a comparison.
    pub fn has_lab_page(&self) -> bool {
        self.controller.runs().has_single_side() || self.controller.options().excerpt.is_some()
    }

    pub fn allowed_actions(&self) -> AllowedActions {
        self.host.as_ref().map(|host| host.0.allowed_actions()).unwrap_or_default()
    }

    /// Returns whether the learner may edit the program or the design that the nodes run.
    pub fn offers_editor(&self) -> bool {
        self.controller.options().offers_setup || self.is_assignment()
    }

    pub fn is_assignment(&self) -> bool {
        self.host.as_ref().is_some_and(|host| host.0.is_assignment())
    }

    /// Gives the host the callbacks through which it sends messages.
    pub fn connect_host(&mut self) {
        self.is_host_connected = true;
        let dispatch = self.dispatch(0);
        if let Some(host) = &self.host {
            host.0.on_connect(dispatch.clone());
        }

        let sender = Rc::new(move |message| dispatch.emit(Msg::Control(message)));
        self.send(0, HostMsg::Connect(self.host.as_ref().map(HostRef::behaviour), sender));
    }
}
