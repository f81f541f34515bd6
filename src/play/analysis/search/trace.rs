//! A setup with its actions, which is all that is needed to repeat a run.

use serde::{Deserialize, Serialize};

use faultline_kit::Setup;
use faultline_sim::Time;

use super::TimedInput;
use crate::jobs::wire;
use crate::script::any_input;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(into = "TraceText", try_from = "TraceText")]
pub(super) struct Trace {
    pub setup: Setup,
    pub acts: Vec<TimedInput>,
}

impl Trace {
    /// Returns a trace without actions.
    pub fn new(setup: Setup) -> Trace {
        Trace { setup, acts: Vec::new() }
    }

    /// Returns the same setup with other actions.
    pub fn with_actions(&self, acts: Vec<TimedInput>) -> Trace {
        Trace { setup: self.setup.clone(), acts }
    }
}

#[derive(Serialize, Deserialize)]
struct TraceText(#[serde(with = "wire::setup")] Setup, Vec<(Time, String)>);

impl From<Trace> for TraceText {
    fn from(Trace { setup, acts }: Trace) -> TraceText {
        TraceText(setup, acts.iter().map(|act| (act.at, act.input.to_string())).collect())
    }
}

impl TryFrom<TraceText> for Trace {
    type Error = String;

    fn try_from(TraceText(setup, acts): TraceText) -> Result<Trace, String> {
        let read = |(at, words): &(Time, String)| {
            Ok(TimedInput { at: *at, input: any_input(words, setup.lab())? })
        };
        let acts = acts.iter().map(read).collect::<Result<_, String>>()?;
        Ok(Trace { setup, acts })
    }
}
