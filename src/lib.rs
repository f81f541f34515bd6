//! Faultline: break distributed systems and watch them recover.
//!
//! Real state machines run in a deterministic simulation that can be stepped, rewound, forked and saved as a few
//! lines of text. This crate is the catalogue of all labs, and re-exports the workspace's main crates.
//!
//! ```
//! use faultline::play::{Limits, Script, run_script};
//!
//! let script: Script = "lab raft seed=1\n1s crash leader\n3s expect agreed".parse()?;
//! let outcome = run_script(&script, Limits::default())?;
//! assert!(outcome.problems.is_empty());
//! # Ok::<(), faultline::play::ScriptError>(())
//! ```
//!
//! Start with [`sim`]: a [`sim::Protocol`] goes in, and [`sim::Step`]s come out. Then read the smallest lab,
//! [`labs::request`], and [`play::Session`], which moves through time. [`docs`] has the developer's manual.

#[path = "catalogue.rs"]
pub mod labs;

pub use faultline_course as course;
pub use faultline_diagrams as diagrams;
pub use faultline_kit as kit;
pub use faultline_picture as picture;
pub use faultline_play as play;
pub use faultline_sim as sim;

/// The developer's manual.
pub mod docs {
    #[doc = include_str!("../docs/architecture.md")]
    pub mod architecture {}
    #[doc = include_str!("../docs/adding_a_lab.md")]
    pub mod adding_a_lab {}
    #[doc = include_str!("../docs/stage.md")]
    pub mod stage {}
    #[doc = include_str!("../docs/stories.md")]
    pub mod stories {}
    #[doc = include_str!("../docs/embedding.md")]
    pub mod embedding {}
    #[doc = include_str!("../docs/course_pages.md")]
    pub mod course_pages {}
    #[doc = include_str!("../docs/frames.md")]
    pub mod frames {}
    #[doc = include_str!("../docs/scripts.md")]
    pub mod scripts {}
    #[doc = include_str!("../docs/style.md")]
    pub mod style {}
}
