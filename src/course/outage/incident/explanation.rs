//! Explains why the solution needs more than the removal of the cause.

use super::actions::Operation;

use super::fairness::Proof;
use super::text::Draft;
use super::wording::{self, english};
use crate::outage::DesignPartKind;

/// Explains the steps of the solution that relieve an overload, if it has any.
pub(super) fn explain_relief(draft: &Draft, proof: &Proof) -> Option<String> {
    let mut sentences = Vec::new();
    if let Some(part) = proof.bottleneck {
        sentences.push(english(wording::BACKLOG, &[&part]));
        // Callers come before their callees, so one backward pass finds all parts in front of the bottleneck.
        let mut path = vec![part];
        for caller in draft.map.parts.iter().rev() {
            if caller.callees.iter().any(|it| path.contains(it)) {
                let id = caller.id;
                path.push(id);
                sentences.extend(
                    (caller.kind == DesignPartKind::Cache)
                        .then(|| english(wording::MORE_MISSES, &[&id])),
                );
                sentences.extend(caller.retries.then(|| english(wording::MORE_LOAD, &[&id])));
            }
        }
    }
    sentences.extend(proof.relief.iter().copied().filter_map(purpose));
    (!sentences.is_empty()).then(|| sentences.join(" "))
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
