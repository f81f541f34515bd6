//! The constant data of a lab's specification.

use crate::Span;

/// A lab's text files and its speed. `faultline_kit::content!` includes the files.
#[derive(Clone, Copy, Debug)]
pub struct LabContent {
    /// The text of `headlines.txt`, which has the words and the condition of each claim.
    pub headlines: &'static str,
    /// The text of `story.txt`, which has the presses of the main button.
    pub story: &'static str,
    /// The simulated time to play per second, if the rate of messages is a poor guide to it.
    pub tempo: Option<Span>,
    /// The text of `practice.txt`, which has the questions of *Be the node*.
    pub practice: &'static str,
}

impl LabContent {
    /// Returns the content with these files. Either may be empty.
    pub const fn new(headlines: &'static str, story: &'static str) -> LabContent {
        LabContent { headlines, story, tempo: None, practice: "" }
    }

    /// Adds the text of `practice.txt`.
    pub const fn with_practice(self, practice: &'static str) -> LabContent {
        LabContent { practice, ..self }
    }

    /// Sets the [tempo](LabContent::tempo).
    pub const fn with_tempo(self, per_second: Span) -> LabContent {
        LabContent { tempo: Some(per_second), ..self }
    }
}
