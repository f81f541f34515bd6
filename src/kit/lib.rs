//! The kit that Faultline's labs are built from.
//!
//! A [`Lab`] is a static table: its subject, parameters, variants and rules, and a function that starts it. A started
//! lab is a [`Run`], which takes and returns plain data. No code outside a lab knows the lab's types.
//!
//! | item | purpose |
//! |---|---|
//! | [`params!`], [`choices!`], [`variants!`], [`rules!`] | declare a lab's settings, variants and rules |
//! | [`catalogue`](mod@catalogue) | the list of labs and lessons, for the layers above the labs |
//! | [`detection`] | failure detectors, and their suspicions compared with the truth |
//! | [`path`] | requests that pass through clients, gateways, thread pools and queues |
//! | [`jobs`] | the work that an elected leader coordinates |
//! | [`records`] | clients that write records and read them back |

use std::str::FromStr;

pub mod catalogue;
pub mod config;
pub mod detection;
pub mod jobs;
mod lab;

pub mod path;
pub mod records;
mod running;
mod setup;
mod variants;
pub mod words;

/// Like `std::concat!`, but also accepts constants such as [`path::RULES`].
pub use constcat::concat as join;
pub use faultline_macros::rules;
pub use faultline_rulebook::{RuleText, Rulebook, say_why};
pub use lab::*;
pub use running::Running;
pub use setup::{Setup, check_live_param};

/// For a lab without faults of its own (`type Fault = Nothing`), or without commands.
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
