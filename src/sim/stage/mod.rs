//! A lab's picture at one instant, as plain data.
//!
//! A lab draws its own picture, a [`Drawing`], with `faultline-picture`. A lab may instead list [`Part`]s of fixed kinds,
//! as in release 0.2. No built-in lab does, and those types are in `released`.

mod drawing;
mod graph;
mod key;
mod released;
mod request;
mod tone;

pub use drawing::*;
pub use graph::*;
pub use key::*;
pub use released::*;
pub use request::*;
pub use tone::*;

use super::input::Input;

/// Everything on a lab's stage at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    /// The top-level parts, from top to bottom. If this is empty, the nodes are drawn in a ring.
    pub parts: Vec<Part>,
    /// Actions to suggest to the learner now, the most instructive first.
    pub acts: Vec<SuggestedAction>,
    /// Candidate headlines for the current state, in any order. A run fills them in from the lab's
    /// [claims](crate::Spec::claims). Sentences that a lab puts here itself are shown without being checked.
    pub sayings: Vec<Headline>,
}

/// An action that demonstrates the point of the lab.
#[derive(Clone, Debug, PartialEq)]
pub struct SuggestedAction {
    /// The button's text: "Let the service hang".
    pub label: String,
    /// The inputs to apply, in order.
    pub inputs: Vec<Input>,
}

/// A sentence that describes the current state.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    /// The headline's priority over the other candidates.
    pub weight: Priority,
    /// The sentence: "The breaker is open: calls are turned away at once."
    pub text: String,
    /// A second sentence with the reason or the numbers. May be empty.
    pub more: String,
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

impl Stage {
    /// Returns whether the picture shows peers and their links, so that a partition is visible in the picture.
    pub fn shows_network(&self) -> bool {
        matches!(
            self.parts.first().map(|part| &part.what),
            None | Some(PartKind::Ranks(_) | PartKind::Ripples(_))
        )
    }

    /// Removes the parts that could give away the answer to a lesson's open question.
    pub fn conceal(&mut self) {
        released::conceal(&mut self.parts);
    }

    /// Returns the individually selectable requests and their states, in reading order.
    pub fn requests(&self) -> Vec<(Request, Look)> {
        let mut requests = Vec::new();
        self.parts.iter().for_each(|part| part.collect_requests(&mut requests));
        requests
    }
}

impl SuggestedAction {
    /// Creates an action from its button text and its inputs.
    pub fn new(label: impl Into<String>, inputs: Vec<Input>) -> SuggestedAction {
        SuggestedAction { label: label.into(), inputs }
    }
}

impl Headline {
    /// Creates a headline. `more` is an optional second sentence, and may be empty.
    pub fn new(weight: Priority, text: impl Into<String>, more: impl Into<String>) -> Headline {
        Headline { weight, text: text.into(), more: more.into() }
    }
}
