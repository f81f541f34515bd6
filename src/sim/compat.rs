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

fn with_phrase(findings: Findings<'_>) -> Findings<'_, Phrase> {
    let Findings { error, violated, requests, is_repairing, settle } = findings;
    Findings { error: error.map(Phrase::verbatim), violated, requests, is_repairing, settle }
}

impl<P: Protocol> World<P> {
    /// Like [`assess_last_step`](World::assess_last_step), for an error that is already a string.
    pub fn assess_step(&mut self, findings: Findings<'_>) {
        self.assess_last_step(with_phrase(findings));
    }

    /// Like [`assess_at`](World::assess_at), for an error that is already a string.
    pub fn assess_between_steps(&mut self, findings: Findings<'_>, time: Time) {
        self.assess_at(with_phrase(findings), time);
    }

    /// Does nothing.
    #[deprecated(note = "a `Phrase` identifies itself")]
    pub fn identify_error(&mut self, _english: &str) {}
}

/// Released labs report these counts as facts.
pub(crate) fn dependents_in<P: Protocol>(
    spec: &impl Spec<P>,
    state: UserState,
    world: &World<P>,
) -> Option<u32> {
    let name = if state == UserState::Idle { "stopped-users" } else { "waiting-users" };
    spec.fact(name, &[], world)?.number()?.try_into().ok()
}
