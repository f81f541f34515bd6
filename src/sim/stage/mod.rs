//! A lab's picture at one instant, as plain data.
//!
//! A lab draws its own picture, a [`Drawing`], with `faultline-picture`.

mod drawing;
mod graph;
mod key;
mod request;
mod tone;

pub use drawing::*;
pub use graph::*;
pub use key::*;
pub use request::*;
pub use tone::*;

use super::input::Input;

/// What a lab offers beside its picture at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    /// Actions to suggest to the learner now, the most instructive first.
    pub acts: Vec<SuggestedAction>,
}

/// An action that demonstrates the point of the lab.
#[derive(Clone, Debug, PartialEq)]
pub struct SuggestedAction {
    /// The button's text: "Let the service hang".
    pub label: String,
    /// A shorter text for a narrow button, if the label says more than the action needs.
    pub short_label: Option<String>,
    /// The inputs to apply, in order.
    pub inputs: Vec<Input>,
}

/// The importance of a headline. The candidate with the highest priority is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// Everything is working normally.
    Calm,
    /// Something is happening that users do not notice.
    Notable,
    /// There is an internal error, which users may not notice.
    Wrong,
    /// Users are not being served.
    Failing,
    /// The headline describes the effect that the lab was built to demonstrate.
    Point,
}

impl SuggestedAction {
    /// Creates an action from its button text and its inputs.
    pub fn new(label: impl Into<String>, inputs: Vec<Input>) -> SuggestedAction {
        SuggestedAction { label: label.into(), short_label: None, inputs }
    }
}
