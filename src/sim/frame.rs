//! The data that a scene needs to be drawn, beyond its public fields.

use std::rc::Rc;

use crate::Scene;
use crate::faults::FaultInputs;
use crate::faults::incident::Incident;
use crate::manual::Waiting;
use crate::stage::{Drawing, Key};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Frame {
    pub drawing: Option<Drawing>,
    /// The messages and timers that wait, if the network is manual.
    pub waiting: Option<Rc<Waiting>>,
    pub fault_inputs: FaultInputs,
    pub incident: Option<Rc<Incident>>,
    is_concealed: bool,
    shown_parts: Option<Vec<Key>>,
}

impl Scene {
    /// Hides everything that could give away the answer to a lesson's open question.
    pub fn conceal(&mut self) {
        self.frame_mut().is_concealed = true;
        self.stage.conceal();
    }

    /// Returns whether the scene has been [concealed](Scene::conceal).
    pub fn is_concealed(&self) -> bool {
        self.frame().is_concealed
    }

    /// Reduces the lab's drawing to the parts with these keys.
    pub fn show_only(&mut self, parts: Vec<Key>) {
        self.frame_mut().shown_parts = Some(parts);
    }

    /// Returns the keys given to [`show_only`](Scene::show_only), or `None` for a whole picture.
    pub fn shown_parts(&self) -> Option<&[Key]> {
        self.frame().shown_parts.as_deref()
    }
}
