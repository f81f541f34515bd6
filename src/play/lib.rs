//! Everything between a lab and its user interface: the sessions, scripts and links of [`faultline_play_core`], and the
//! lessons and outages that [`faultline_course`] builds on them.

pub use faultline_course::{course, lesson, outage};
pub use faultline_play_core::*;

/// Embedding Faultline in another page, or in a learning management system.
pub mod embed {
    pub use faultline_course::package::{self, Package, Task};
    pub use faultline_play_core::embed::*;
}
