//! Follows the learner's requests by the identities that a lab reports with `Cx::handle_request`.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::decision::Decision;

/// A request that a command has started.
#[derive(Clone)]
pub(super) struct Request {
    pub id: u64,
    /// The command, which a sentence shows as `{asked}`.
    pub command: Rc<str>,
}

/// The learner's requests that are not finished. Later actions do not end them.
#[derive(Default)]
pub(super) struct OpenRequests(BTreeMap<u64, Request>);

impl OpenRequests {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the requests that the step of a command has handled.
    pub fn open(&mut self, command: &str, decisions: &[Decision]) {
        for handled in decisions.iter().flat_map(|it| &it.requests) {
            self.0.insert(handled.id, Request { id: handled.id, command: command.into() });
        }
    }

    /// Returns the open requests that a decision has handled, and closes those that it has finished.
    pub(crate) fn handled_by(&mut self, decision: &Decision) -> Vec<Request> {
        let mut requests = Vec::new();
        for handled in &decision.requests {
            requests.extend(self.0.get(&handled.id).cloned());
            if handled.is_finished {
                self.0.remove(&handled.id);
            }
        }
        requests
    }
}
