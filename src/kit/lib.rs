//! The building blocks of Faultline's labs.
//!
//! A [`Lab`] is a static table that holds a lab's subject, parameters, variants and rules, and a function that starts a
//! run. A [`Setup`] chooses a seed, a variant and parameter values. Starting a setup gives a [`Run`], which takes and
//! returns plain data. No code outside a lab knows the lab's types.
//!
//! | item | purpose |
//! |---|---|
//! | [`params!`], [`choices!`], [`variants!`], [`rules!`], [`readings!`] | declare a lab's settings, variants, rules and readings |
//! | [`Message`] | derives the kinds of a lab's messages from their enum |
//! | [`Syntax`] | derives the definitions, parser and printer of commands and faults |
//! | [`fire!`], [`roles!`], [`scenarios!`] | report a decision, dispatch to a node's role, and list scenario files |
//! | [`Running`] | combines a protocol and its spec into a [`Run`] |
//! | [`catalogue`](mod@catalogue) | the list of labs and lessons, for the layers above the labs |
//! | [`detection`] | failure detectors, and their suspicions compared with the truth |
//! | [`path`] | requests that pass through clients, gateways, thread pools and queues |
//! | [`breaker`], [`backoff`], [`budget`] | the circuit breaker, the delay before a retry, and retry budgets |
//! | [`condition`] | expressions over a run's readings, and the facts of every lab |
//! | [`design`] | the hooks of a lab whose program describes a system |
//! | [`headline`] | the words of headlines, and the conditions under which they are true |
//! | [`jobs`] | the work that an elected leader coordinates |
//! | [`records`] | clients that write records and read them back |
//!
//! # Example
//!
//! A setup validates its values against the lab's table, and prints as the first line of a script.
//!
//! ```
//! use faultline_kit::{Lab, Param, Setup, Variant, VariantKind};
//!
//! static LAB: Lab = Lab {
//!     id: "ping",
//!     params: &[Param::of("timeout_ms", "Timeout", "ms", (10, 1_000), 100)],
//!     variants: &[Variant {
//!         name: "corrected",
//!         kind: VariantKind::Corrected,
//!         what: "Retries after a timeout.",
//!         witnesses: &[],
//!     }],
//!     ..Lab::EMPTY
//! };
//!
//! let mut setup = Setup::new(&LAB, 42);
//! assert!(setup.set_param("timeout_ms", 5).is_err());
//! setup.set_param("timeout_ms", 250).unwrap();
//! assert_eq!(setup.to_string(), "lab ping seed=42 timeout_ms=250 variant=corrected");
//! ```

use std::str::FromStr;

pub mod backoff;
pub mod breaker;
pub mod budget;
pub mod catalogue;
pub mod condition;
pub mod config;
mod definition;
pub mod design;
pub mod detection;
mod fire;
pub mod headline;
pub mod jobs;
mod lab;
mod labels;
mod listing;
mod node_names;
pub mod pair;
mod param;
pub mod path;
mod placeholder;
mod promise;
mod readings;
mod recipients;
pub mod records;
mod roles;
mod run;
mod running;
mod scenario;
pub mod scene;
mod seeded_bug;
mod serial;
mod setup;
pub mod syntax;
mod variants;
pub mod words;

/// Like `std::concat!`, but also accepts constants such as [`path::RULES`].
pub use constcat::concat as join;
pub use definition::Definition;
pub use faultline_macros::{Message, Syntax, rules};
pub use faultline_rulebook::{RuleText, Rulebook, say_why};
pub use faultline_sim::readings;
pub use lab::{Lab, PROGRAM_PLACE};
pub use labels::LabelKey;
pub use listing::Listing;
pub use param::{NETWORK, Param, QUIET, SWITCH};
pub use placeholder::Placeholder;
pub use promise::{Assumption, Promise};
pub use recipients::Recipients;
pub use roles::NodeRole;
pub use run::{Run, run_until};
pub use running::Running;
pub use scenario::{Formula, Scenario, Study};
pub use serial::Serial;
pub use setup::{Setup, check_live_param};
pub use variants::{Variant, VariantKind, Witness};

/// An uninhabited type for a lab that has no faults of its own (`type Fault = Nothing`) or no commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Nothing {}

impl FromStr for Nothing {
    type Err = String;

    fn from_str(text: &str) -> Result<Nothing, String> {
        Err(format!(
            "this lab has no `{text}` of its own; you can crash, pause or slow a node, cut a link and lose messages"
        ))
    }
}
