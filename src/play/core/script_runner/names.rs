//! Resolves the names in a script's actions against a run.

use faultline_kit::{DOWN, Run};
use faultline_sim::{Input, LinkSettings, MsgId, NodeId, tr};

use crate::script::message_pattern::MessagePattern;
use crate::script::{Names, Template};

/// Resolves an action against the current state of the run.
pub(crate) fn resolve_input(template: &Template, run: &dyn Run) -> Result<Input, String> {
    template.input(&RunNames { run, trigger_message: None })
}

/// Resolves names against a running lab.
pub(super) struct RunNames<'a> {
    pub run: &'a dyn Run,
    pub trigger_message: Option<MsgId>,
}

impl Names for RunNames<'_> {
    fn node(&self, word: &str) -> Result<NodeId, String> {
        // Ask the lab first, because the name of a design's component can look like a node id.
        self.run.find(word).or_else(|| word.parse().ok()).ok_or_else(|| match word == DOWN.name {
            true => tr!("no node is down now").into(),
            false => tr!("there is no {role} now", role = crate::labels::keyword_label(word)),
        })
    }

    fn message(&self, word: &str) -> Result<MsgId, String> {
        match (word, self.trigger_message) {
            ("it", Some(it)) => Ok(it),
            _ => word.parse(),
        }
    }

    fn matching_message(&self, pattern: &MessagePattern) -> Result<MsgId, String> {
        pattern.find(self.run)
    }

    fn link(&self) -> LinkSettings {
        self.run.scene().default_link
    }

    // Commands, faults and parameters were validated when the script was parsed.
    fn request(&self, _: &str, _: bool) -> Result<(), String> {
        Ok(())
    }

    fn set(&self, _: &str, _: u64) -> Result<(), String> {
        Ok(())
    }
}
