//! Explains why an answer is wrong, and why the solution needs each step.

use faultline_sim::{NodeId, msg};

use super::actions::Operation;
use super::cause::{Cause, Story};
use super::fairness::Proof;
use super::text::Draft;
use super::wording::{self, english};
use crate::outage::DesignPartKind;

/// Returns the reply to an answer, or `None` if the answer is right.
pub(super) fn rebuttal(cause: &Cause, part: NodeId, story: Story) -> Option<String> {
    let guilty = cause.node.group();
    Some(match story {
        _ if (part, story) == (guilty, cause.story) => return None,
        _ if story == cause.story => english(wording::WRONG_PART, &[&guilty]),
        Story::BadRelease => english(wording::NO_RELEASE, &[&part]),
        Story::SickHost => english(wording::NO_SICK_HOST, &[&part]),
        Story::StuckProcess => english(wording::NO_STUCK_PROCESS, &[&part]),
        Story::Surge => english(wording::NO_SURGE, &[&part]),
        Story::Overload => msg!(
            "The trigger was not brief: it did not end by itself. Any overload was its consequence."
        )
        .into(),
    })
}

/// Explains the steps of the solution that relieve an overload, if it has any.
pub(super) fn explain_relief(draft: &Draft, cause: &Cause, proof: &Proof) -> Option<String> {
    let cures = usize::from(cause.story != Story::Overload);
    let steps = proof.solution.action_indexes().skip(cures);
    let reasons: Vec<String> = steps.filter_map(|it| purpose(draft.operations[it])).collect();
    reasons.first()?;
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
    sentences.extend(reasons);
    Some(sentences.join(" "))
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
