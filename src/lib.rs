//! Faultline: break distributed systems and watch them recover.
//!
//! Real state machines run in a deterministic simulation that can be stepped, rewound, forked and saved as a few
//! lines of text. This crate combines the workspace's libraries with the catalogue of all labs.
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

#[macro_use]
mod compat;
#[path = "catalogue.rs"]
pub mod labs;

#[doc(inline)]
pub use compat::{draw, play, sim};

#[cfg(not(target_arch = "wasm32"))]
pub mod cli {
    //! The command line.

    export! { [faultline_cli]
        items run;
        /// `faultline serve`.
        module serve { items ServeArgs open; }
        /// A static file server for localhost, with a strict Content Security Policy.
        module server { items Files POLICY Server Site; }
    }

    /// The files of the built web page. The list is empty if this binary was built without the page: see `build.rs`.
    static PAGE: server::Files = include!(concat!(env!("OUT_DIR"), "/page.rs"));

    /// Runs the command given by the program's arguments.
    pub fn main() -> std::process::ExitCode {
        run(PAGE)
    }
}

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
