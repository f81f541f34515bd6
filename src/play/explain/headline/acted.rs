//! The learner's action at the playhead, to which the headline must respond.

use faultline_sim::{NodeId, StepIndex};

use super::CheckedHeadline;
use crate::explain::actions::{last_action, tell_steps};
use crate::{RunId, Session};

/// What is known about an action.
pub(super) struct Acted {
    /// The run, and the step of the action's last input.
    key: (RunId, StepIndex),
    /// The sentence that tells the action.
    pub headline: CheckedHeadline,
    /// The id and the nodes of each claim that was true before the action.
    earlier_claims: Vec<(&'static str, Vec<NodeId>)>,
}

impl Acted {
    /// Returns the action of the present instant. It is `known`, if that is still the same one.
    pub(crate) fn at_playhead(session: &Session, known: &mut Option<Acted>) -> Option<Acted> {
        let inputs = last_action(session);
        let last = session.input_at(*inputs.last()?)?;
        if last.time != session.clock() || last.is_scripted() {
            return None;
        }

        let key = (session.run_id(), last.step);
        if let Some(known) = known.take_if(|it| it.key == key) {
            return Some(known);
        }

        let mut copy = session.copy();
        let steps: Vec<_> = inputs.iter().filter_map(|it| copy.step_at(*it)).collect();

        let before = session.run_before(session.input_at(inputs[0])?);
        let earlier = CheckedHeadline::candidates(session.lab(), &*before, &before.scene());
        Some(Acted {
            key,
            headline: tell_steps(session.lab(), &steps),
            earlier_claims: earlier.into_iter().map(|it| (it.id, it.nodes)).collect(),
        })
    }

    /// Returns whether a claim has become true through the action.
    pub(crate) fn has_caused(&self, claim: &CheckedHeadline) -> bool {
        !self.earlier_claims.iter().any(|(id, nodes)| *id == claim.id && *nodes == claim.nodes)
    }
}
