//! Sessions, scripts, links and the fault search: everything that plays a lab.
//!
//! A [`Session`] plays one lab. It steps forwards and backwards, applies [`Input`](faultline_sim::Input)s, and keeps
//! the old future when the learner acts in the past. All of its state is derived from the *setup and inputs*.
//! Keyframes, [marks](Marks) and recorded steps are only caches.
//!
//! * **position**: the index of the next step. At position 54, steps 0 to 53 have run.
//! * **clock**: the playback time. It is the time of the last step, or a time between that step and the next.
//! * **run**: one history, from the start to the latest time reached. Acting in the past forks a new run.
//!
//! # Modules
//!
//! | module | purpose |
//! |---|---|
//! | [`script`] | the text form of a run, and its interpreter |
//! | [`explain`] | everything that puts a run into words |
//! | [`story`] | the presses, stops and figures of a lab's story |
//! | [`replay`] | a run's actions, repeated with another setup |
//! | [`analysis`] | comparisons, searches and other results of many runs |
//! | [`share`] | links, frames, and files |
//! | [`jobs`] | long computations on several threads |
//! | [`program`] | data for the program editor |
//! | [`diagnostics`] | benchmarks and the self-test |
//!
//! # Example
//!
//! Input is parsed leniently, in whatever form people type or paste it:
//!
//! ```
//! use faultline_play::share::link;
//! use faultline_play::script::values;
//! use faultline_sim::{NodeId, Time};
//!
//! assert_eq!(values::node("Node 3"), Ok(NodeId::server(3)));
//! assert_eq!(values::time("1,250 s", ""), Ok(Time(1_250_000)));
//!
//! let route = link::place("https://example.org/#/lab/raft?seed=42&f=k1@1000.");
//! assert_eq!(route.as_deref(), Some("/lab/raft?seed=42&f=k1@1000"));
//! ```
//!
//! Playing a run needs a lab, and this crate depends on none. The `faultline` crate has an example of [`run_script`].
//!
//! # Reading and sharing runs
//!
//! | input | functions |
//! |---|---|
//! | a file or pasted text | [`share::import::import`], then [`share::import::Import::review`] once its lab is loaded |
//! | a URL | [`share::link::place`], [`share::link::pairs`], [`share::link::unpack`], [`share::link::Link::read`] |
//! | a lab's name | [`script::lab_named`] |
//! | a value in a form field | [`script::values`], which has a function for each type of value |
//!
//! [`Session::shared`] and [`share::link::Link::short_hash`] turn a run into a link with all its past and pending actions.

pub mod analysis;
pub mod diagnostics;
pub mod explain;
pub mod jobs;
pub mod program;
pub mod replay;
pub mod script;
mod session;
pub mod share;
pub mod story;
#[cfg(test)]
mod testing;

pub use faultline_rulebook::listing;
pub use script::run::{Limits, ScriptOutcome, run_script, watch_script};
pub use script::runner::{FIRINGS_MAX, Problem, ProblemKind};
pub use script::{Script, ScriptError};
pub use session::Segment;
pub use session::finder::{Finder, LogFilter};
pub use session::history::Recorded;
pub use session::marks::{MarkKind, Marks, StepMark};
pub use session::samples::{METRICS_MAX, Samples};
pub use session::{
    ActionFilter, ActionResult, CHANGE_MAX, Chip, ChipEdit, EditResult, ExpectationResult, Halt,
    MoveResult, Origin, REPLAY_MAX, RUNS_MAX, Rhythm, RunEdit, RunId, RunTab, STEPS_MAX,
    STEPS_PER_MOVE_MAX, ScheduledAction, Session, UndoResult, WhyLink, WhySubject,
};
