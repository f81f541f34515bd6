//! Explains why the solution needs more than the removal of the cause.

use faultline_play::analysis::tracing::{Recorder, Trace};
use faultline_sim::NodeId;
use faultline_sim::tracing::SpanKind;

use super::actions::Operation;
use super::cause::{Cause, TRIGGER_SECONDS};
use super::fairness::Proof;
use super::text::Draft;
use super::wording::{self, english};
use crate::outage::{DesignPartKind, MapPart, OnCallShift};

/// How long an overload is watched for retries, in seconds.
const WATCH_SECONDS: u64 = 15;

/// Plays the incident without any action. Returns the parts whose traces show retries of a call that leads to the
/// overloaded part, the nearest first.
pub(super) async fn retrying_callers(
    draft: &Draft,
    cause: &Cause,
    overloaded: NodeId,
) -> Result<Vec<NodeId>, String> {
    let mut shift = OnCallShift::new(draft.trial_outage()?.into())?;
    let mut recorder = Recorder::new(&shift.outage.setup)?;
    let start = cause.onset + TRIGGER_SECONDS;
    for _ in 0..start + WATCH_SECONDS {
        shift.wait(1).await;
        shift.update_recorder(&mut recorder);
    }

    let mut callers: Vec<_> = callers_in_front(draft, overloaded).iter().map(|it| it.id).collect();
    let leads_there = |callee: NodeId| callee == overloaded || callers.contains(&callee);
    let retrying: Vec<NodeId> = (start as usize..recorder.seconds())
        .flat_map(|second| recorder.traces(second))
        .flat_map(|trace| retried_calls(&trace))
        .filter_map(|(caller, callee)| leads_there(callee).then_some(caller))
        .collect();

    callers.retain(|caller| retrying.contains(caller));
    Ok(callers)
}

/// Returns the calling and the called part of each attempt whose call was retried.
fn retried_calls(trace: &Trace) -> Vec<(NodeId, NodeId)> {
    let spans = |kind| trace.spans.iter().filter(move |span| span.id.kind == kind);
    let retried = spans(SpanKind::Attempt).filter(|attempt| {
        let call = (attempt.id.owner, attempt.id.number);
        spans(SpanKind::Backoff).any(|backoff| (backoff.id.owner, backoff.id.number) == call)
    });

    retried.filter_map(|attempt| Some((attempt.node.group(), attempt.callee?.group()))).collect()
}

/// Explains the steps of the solution that relieve an overload, if it has any.
pub(super) fn explain_relief(draft: &Draft, proof: &Proof, retrying: &[NodeId]) -> Option<String> {
    let mut sentences = Vec::new();
    if let Some(part) = proof.bottleneck {
        sentences.push(english(wording::BACKLOG, &[&part]));
        for caller in callers_in_front(draft, part) {
            if caller.kind == DesignPartKind::Cache {
                sentences.push(english(wording::MORE_MISSES, &[&caller.id]));
            }
            if retrying.contains(&caller.id) {
                sentences.push(english(wording::MORE_LOAD, &[&caller.id]));
            }
        }
    }

    sentences.extend(proof.relief.iter().copied().filter_map(purpose));
    (!sentences.is_empty()).then(|| sentences.join(" "))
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
