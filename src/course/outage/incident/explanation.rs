//! Explains why the solution needs more than the removal of the cause.

use faultline_sim::NodeId;

use super::actions::Operation;
use super::fairness::Proof;
use super::text::Draft;
use super::wording::{self, english};
use crate::outage::{DesignPartKind, MapPart};

/// Explains the steps of the solution that relieve an overload, if it has any.
pub(super) fn explain_relief(draft: &Draft, proof: &Proof) -> Option<String> {
    let mut sentences = Vec::new();
    if let Some(part) = proof.bottleneck {
        sentences.push(english(wording::BACKLOG, &[&part]));
        for caller in callers_in_front(draft, part) {
            if caller.kind == DesignPartKind::Cache {
                sentences.push(english(wording::MORE_MISSES, &[&caller.id]));
            }
            if caller.retries {
                sentences.push(english(wording::MORE_LOAD, &[&caller.id]));
            }
        }
    }

    sentences.extend(proof.relief.iter().copied().filter_map(purpose));
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Returns the parts whose retries the explanation blames for keeping the overload going.
pub(super) fn retrying_callers(draft: &Draft, proof: &Proof) -> impl Iterator<Item = NodeId> {
    let callers = proof.bottleneck.into_iter().flat_map(|part| callers_in_front(draft, part));
    callers.filter(|caller| caller.retries).map(|caller| caller.id)
}

/// Returns the parts whose calls reach `part`, the nearest first.
fn callers_in_front(draft: &Draft, part: NodeId) -> Vec<&MapPart> {
    let mut callers: Vec<&MapPart> = Vec::new();
    // Callers come before their callees, so one backward pass finds them all.
    for caller in draft.map.parts.iter().rev() {
        let is_on_path =
            |callee: &NodeId| *callee == part || callers.iter().any(|it| it.id == *callee);
        if caller.callees.iter().any(is_on_path) {
            callers.push(caller);
        }
    }
    callers
}

fn purpose(relief: Operation) -> Option<String> {
    Some(match relief {
        Operation::Restart(part) => english(wording::WHY_RESTART, &[&part]),
        Operation::AddThreads(part) => english(wording::WHY_ADD_THREADS, &[&part]),
        Operation::StopRetries(part) => english(wording::WHY_STOP_RETRIES, &[&part]),
        Operation::Admit(..100) => wording::WHY_ADMIT_FEWER.into(),
        _ => return None,
    })
}
