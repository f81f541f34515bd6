//! The hints of tasks and outages.

/// One of a task's progressive hints. The solution is offered after the last hint.
#[derive(Clone, Debug, PartialEq)]
pub struct Hint {
    /// Line number in the lesson.
    pub line: usize,
    /// The text shown to the learner.
    pub text: String,
    /// The targets to highlight, as in [`Card::spotlight`](crate::lesson::Card::spotlight).
    pub spotlight: Vec<String>,
}
