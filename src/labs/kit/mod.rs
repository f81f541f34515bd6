//! What several labs share. None of these is a lab.
//!
//! * [`detection`]: detectors of failures, and what is believed of each pair of nodes against the truth.
//! * [`path`]: requests on their way through services: clients, gateways, thread pools, queues.
//! * [`jobs`]: what an elected leader has to do besides leading.
//! * `params` and `variants`: how a lab declares what can be chosen, each thing once.

use std::str::FromStr;

pub mod detection;
pub mod jobs;
pub(crate) mod params;
pub mod path;
pub mod records;
mod rules;
pub(crate) mod variants;
pub(crate) mod words;

pub(crate) use rules::rules;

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
