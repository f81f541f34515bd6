//! Resolves the names in a script's actions against a run.

use std::cell::RefCell;

use faultline_kit::{Lab, Run};
use faultline_sim::{Input, LinkSettings, MsgId, NodeId, tr};

use crate::script::message_pattern::MessagePattern;
use crate::script::parse::parse_node_id;
use crate::script::{Names, Template};

/// Resolves an action against the current state of the run.
pub(crate) fn resolve_input(
    template: &Template,
    run: &dyn Run,
    lab: &Lab,
) -> Result<Input, String> {
    match resolve_action(template, None, run, lab)? {
        (input, others) if others.is_empty() => Ok(input),
        _ => Err(tr!("`all` works only in a script; use `oldest` here").into()),
    }
}

/// Resolves an action. For `all`, returns the input for the oldest message, and the other messages.
pub(super) fn resolve_action(
    template: &Template,
    message: Option<Subject>,
    run: &dyn Run,
    lab: &Lab,
) -> Result<(Input, Vec<MsgId>), String> {
    let names = RunNames { run, lab, subject: message, others: RefCell::default() };
    Ok((template.input(&names)?, names.others.take()))
}

/// The message for which a line runs.
#[derive(Clone, Copy, Debug)]
pub(super) enum Subject {
    /// `it`, which has matched the trigger.
    Sent(MsgId),
    /// One of the messages that `all` has matched.
    OneOfAll(MsgId),
}

/// Resolves names against a running lab.
struct RunNames<'a> {
    run: &'a dyn Run,
    lab: &'a Lab,
    subject: Option<Subject>,
    others: RefCell<Vec<MsgId>>,
}

impl Names for RunNames<'_> {
    fn node(&self, word: &str) -> Result<NodeId, String> {
        let node = match self.lab.selector(word) {
            Some(selector) => self.run.selected(selector),
            None => parse_node_id(self.lab, word).ok(),
        };

        node.ok_or_else(|| {
            if word == "down" {
                tr!("no node is down now").into()
            } else {
                tr!(
                    "there is no {role} now",
                    role = crate::explain::names::labels::keyword_label(word)
                )
            }
        })
    }

    fn message(&self, word: &str) -> Result<MsgId, String> {
        match (word, self.subject) {
            ("it", Some(Subject::Sent(it))) => Ok(it),
            _ => word.parse(),
        }
    }

    fn matching_message(&self, pattern: &MessagePattern) -> Result<MsgId, String> {
        Ok(pattern.find(self.run)?[0])
    }

    fn each_message(&self, pattern: &MessagePattern) -> Result<MsgId, String> {
        if let Some(Subject::OneOfAll(message)) = self.subject {
            return Ok(message);
        }
        let mut all = pattern.find(self.run)?;
        self.others.replace(all.split_off(1));
        Ok(all[0])
    }

    fn link(&self) -> LinkSettings {
        self.run.outline().default_link
    }

    // Commands, faults and parameters were validated when the script was parsed.
    fn request(&self, _: &str, _: bool) -> Result<(), String> {
        Ok(())
    }

    fn set(&self, _: &str, _: u64) -> Result<(), String> {
        Ok(())
    }
}
