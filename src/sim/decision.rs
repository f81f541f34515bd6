//! The data from which the sentence of a moment is filled in.

use crate::Time;

/// A rule that fired in the last step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The rule's name, as in `rules.txt`.
    pub rule: &'static str,
    /// The reason's name in Rust, such as `StepDown`. It is empty if the rule has no sentence.
    pub reason: &'static str,
    /// The arguments that the rule's sentences show. It is empty unless the step was recorded with its text.
    pub arguments: Vec<(&'static str, String)>,
    /// The requests that the rule has handled.
    pub requests: Vec<HandledRequest>,
    /// When the request of an anonymous user began, if a rule with a sentence has fired for one. Such requests have no
    /// other identity.
    pub origin: Option<Time>,
}

/// A report of [`Cx::handle_request`](crate::Cx::handle_request) or [`Cx::finish_request`](crate::Cx::finish_request).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HandledRequest {
    /// The hash of the lab's own identifier.
    pub id: u64,
    /// Whether the request has been finished.
    pub is_finished: bool,
}

/// The reason and the arguments of a firing whose rule has a sentence.
pub(crate) struct Detail {
    /// The position among the step's firings.
    pub firing: usize,
    pub reason: &'static str,
    pub origin: Time,
    pub arguments: Vec<(&'static str, String)>,
}

/// The words of a reason: its text, and for a rule with a sentence also the arguments that this shows.
pub trait Explanation {
    /// Returns the text, and stores the arguments.
    fn into_text(self, store: impl FnOnce(Vec<(&'static str, String)>)) -> String;
}

impl Explanation for String {
    fn into_text(self, _: impl FnOnce(Vec<(&'static str, String)>)) -> String {
        self
    }
}

impl Explanation for (String, Vec<(&'static str, String)>) {
    fn into_text(self, store: impl FnOnce(Vec<(&'static str, String)>)) -> String {
        store(self.1);
        self.0
    }
}
