//! The names of built-in runs: `raft/leader-crash` for a scenario, and `raft/story`.

use std::path::Path;

use faultline_kit::{Lab, catalogue};
use faultline_play::script::{lab_named, no_scenario};

const STORY: &str = "story";

/// A built-in scenario or story.
pub(super) enum BuiltIn {
    /// The script of a scenario.
    Scenario(&'static str),
    Story(&'static Lab),
}

impl BuiltIn {
    /// Reads `LAB/NAME`. Returns `None` for anything that may be a file.
    pub(super) fn at(address: &str) -> Result<Option<BuiltIn>, String> {
        let Some((lab, id)) = address.split_once('/') else { return Ok(None) };
        if Path::new(address).is_file() || lab_named(lab).is_err() {
            return Ok(None);
        }
        BuiltIn::of(lab, id).map(Some).map_err(|why| {
            if Path::new(lab).is_dir() {
                format!("there is no file {address}, and {why}")
            } else {
                why
            }
        })
    }

    pub(super) fn of(lab: &str, id: &str) -> Result<BuiltIn, String> {
        let lab = catalogue::find(lab_named(lab)?.id).expect("every listed lab is loaded");
        match lab.scenario(id) {
            Some(scenario) => Ok(BuiltIn::Scenario(scenario.script)),
            None if id.eq_ignore_ascii_case(STORY) => Ok(BuiltIn::Story(lab)),
            None => Err(no_scenario(lab, id)),
        }
    }
}
