//! The released paths of [`faultline_play_core`], and of the lessons and outages that [`faultline_course`] builds on it.
//!
//! The workspace's other crates import those two directly.

pub use faultline_course::{course, lesson, outage};
pub use faultline_play_core::analysis::{batch, compare, orders, search, tracing};
pub use faultline_play_core::diagnostics::{bench, selftest};
pub use faultline_play_core::explain::{
    announce, chain, glossary, headline, labels, messages, narrate, placeholders, press, strip,
    words,
};
pub use faultline_play_core::share::{export, import, link};
pub use faultline_play_core::*;

/// Embedding Faultline in another page, or in a learning management system.
pub mod embed {
    pub use faultline_course::package::{self, Package, Task};
    pub use faultline_play_core::share::embed::*;
}
