//! Converts between released types and those that the simulator uses.

use crate::faults::Findings;
use crate::frame::Frame;
use crate::requests::RequestHistory;
use crate::{Phrase, Protocol, Scene, Spec, Time, UserState, World};

/// Released programs construct a `Scene` field by field, and expect its picture from it alone. Its frame is therefore
/// stored in its only field that has private members.
impl Scene {
    pub(crate) fn frame(&self) -> &Frame {
        &self.requests.frame
    }

    pub(crate) fn frame_mut(&mut self) -> &mut Frame {
        &mut self.requests.frame
    }

    /// Sets the outcomes of the clients' requests.
    pub fn set_requests(&mut self, history: &RequestHistory) {
        self.requests.frame = std::mem::replace(&mut self.requests, history.clone()).frame;
    }
}
