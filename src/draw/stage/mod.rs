//! A lab's stage as a picture of any size.
//!
//! ```text
//! sim::stage::Stage ──▶ picture(scene, size) ──▶ Picture ──▶ svg, or the page's own elements
//! (parts, no pixels)      (who stands where)      (marks)
//! ```
//!
//! Everything follows from the scene and the size, so it can be made anew for each frame: a mark that was
//! there before has the same key, and can be moved.

mod chain;
mod grid;
mod layout;
pub mod letters;
mod lines_of_time;
mod mark;
mod parts;
mod phases;
mod ranges;
pub mod svg;
mod tables;

pub use faultline_sim::stage::*;
pub use layout::{Grain, SHRINKS_TO, filling, next_picture, picture};
pub use mark::{Anchor, Box, Ink, Mark, Paint, Picture, Target};
