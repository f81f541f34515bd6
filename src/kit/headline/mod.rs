//! The words of headlines, and the conditions under which they are true.
//!
//! A lab's code reports a [`Claim`](faultline_sim::Claim): an id with arguments. The lab's `headlines.txt` has an [`Entry`] for that id.
//! `docs/stage.md` describes the format.

mod file;
mod obstacle;
mod sentence;

pub use file::{Entry, HarmWording, HeadlineFile};
pub use obstacle::Obstacle;
pub use sentence::Sentence;
