//! Captions of the chain's steps. A time or a quotation is left out if it may belong to another fault.

use faultline_kit::Lab;
use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry, NOT_SERVED};
use faultline_sim::language::{self, is_ideographic};
use faultline_sim::{Scene, Span, tr};

use super::episode::began_during_failure;
use super::{ShownFault, episode, is_one_off, pending};
use crate::fault_action::FaultAction;
use crate::headline::has_goal_window;
use crate::labels;
use crate::strip::Cell;
use crate::words::{format_span, violated_invariant};

/// Maximum number of words that a caption quotes from a lab. A longer text appears only in the step's details.
const QUOTED_WORDS_MAX: usize = 8;

/// Returns the full and the brief caption of a step, and whether the brief one is only its time.
pub(super) fn captions(
    lab: &Lab,
    scene: Option<&Scene>,
    fault: &ShownFault,
    cell: &Cell,
) -> (String, String, bool) {
    let both = |caption: &str| (caption.to_string(), caption.to_string(), false);
    let Some(entry) = &cell.reached else {
        return both(match cell.stage {
            FaultStage::Failure
                if fault.is_bystander
                    && !fault.relevance.has_recent_cost
                    && !fault.relevance.stops_client
                    && !fault.relevance.role.keeps_users_unserved
                    && scene.is_some_and(|it| it.service.failed) =>
            {
                tr!("also without it")
            }
            FaultStage::Recovered
                if fault.is_bystander
                    || fault.relevance.is_superseded
                    || fault.relevance.leaves_users_waiting =>
            {
                ""
            }
            FaultStage::Recovered
                if fault.relevance.is_congested && fault.record.present && fault.record.harms() =>
            {
                tr!("not yet")
            }
            FaultStage::Recovered
                if fault.relevance.is_long_over
                    && scene.is_some_and(|it| {
                        it.faults.len() > 1 && it.error.is_some() && !it.service.failed
                    }) =>
            {
                ""
            }
            FaultStage::Error if fault.relevance.is_far_behind => "",
            FaultStage::Error | FaultStage::Failure if fault.relevance.may_delay => "",
            // A program need not report what it has noticed.
            FaultStage::Detected if lab.program.is_some() && lab.designer.is_none() => "",
            stage => match pending::caption(scene, &fault.record, stage) {
                "" if stage == FaultStage::Recovered
                    && fault.relevance.are_all_served
                    && fault.record.has(FaultStage::Failure)
                    && fault.record.has(FaultStage::Detected) =>
                {
                    tr!("served for now")
                }
                caption => caption,
            },
        });
    };
    if episode::follows_return(entry, &fault.record, scene) {
        return both(tr!("after it came back"));
    }
    // The error of a cut began when it lost a message, even if that came to light only after the repair.
    let is_after_cut = FaultAction::of(&fault.record).is_cut()
        && fault.record.ended.is_some_and(|end| end <= entry.time);
    if cell.stage == FaultStage::Error && is_after_cut && !fault.record.has(FaultStage::Failure) {
        return both("");
    }
    let is_joint =
        cell.stage == FaultStage::Failure && scene.is_some_and(|it| is_joint(it, fault, entry));
    if is_joint && scene.is_some_and(|it| precedes_partner(it, fault, entry)) {
        return both(tr!("with another fault"));
    }
    // The requests of a stopped client fail at a deadline that nobody sees.
    let is_unseen = scene.is_some_and(|it| pending::stops_client(it, &fault.record))
        && fault.relevance.has_window
        && matches!(cell.stage, FaultStage::Error | FaultStage::Failure);
    if cell.stage == FaultStage::Masked {
        return both(tr!("no harm found"));
    }
    let is_error = cell.stage == FaultStage::Error;
    let is_quoted = is_error && !is_unseen && !fault.untimed.contains(&cell.stage);
    let quotation = is_quoted.then(|| error_caption(lab, scene, fault, entry)).flatten();
    if is_unseen || !fault.is_timed(entry) || is_out_of_order(&fault.record, entry, scene) {
        return both(match cell.stage {
            _ if let Some(quotation) = quotation => return (quotation, String::new(), false),
            FaultStage::Failure
                if fault.relevance.worsens_no_outcome && !fault.relevance.is_tolerated_alone =>
            {
                match fault.relevance.role.keeps_users_unserved {
                    // Translators: follows "Failure", if that would have begun without the fault, but would be over.
                    true if scene.is_some_and(|it| began_during_failure(&fault.record, it)) => {
                        tr!("prolonged by it")
                    }
                    true if fault.timing.alone_at(cell.stage) > Some(entry.time) => {
                        tr!("one of several causes")
                    }
                    true => "",
                    false => tr!("also without it"),
                }
            }
            FaultStage::Failure if scene.is_some_and(|it| has_other_role_alone(it, fault)) => "",
            FaultStage::Failure
                if is_joint
                    || scene.is_some_and(|it| {
                        (needs_partner(fault) || only_worsened(it, fault))
                            && has_partner(it, fault, entry)
                    }) =>
            {
                tr!("with another fault")
            }
            FaultStage::Failure if fault.relevance.shares_failure => tr!("one of several causes"),
            FaultStage::Failure
                if scene.is_some_and(|it| {
                    has_goal_window(&it.service) && began_during_failure(&fault.record, it)
                }) =>
            {
                tr!("goal missed already")
            }
            FaultStage::Failure
                if FaultAction::of(&fault.record).is_stop()
                    && fault
                        .record
                        .ended
                        .is_some_and(|end| Some(end) == fault.timing.alone_at(cell.stage)) =>
            {
                tr!("after it came back")
            }
            FaultStage::Failure
                if fault.relevance.is_tolerated_alone
                    && fault.relevance.is_needed
                    && (!fault.record.present
                        || scene.is_some_and(|it| lacks_redundancy(it, fault))
                        || FaultAction::of(&fault.record).keyword == "slow") =>
            {
                tr!("with another fault")
            }
            FaultStage::Failure
                if !fault.relevance.is_needed
                    && scene.is_some_and(|it| inherits_failure(it, &fault.record)) =>
            {
                // Translators: follows "Failure", if users were failing already when the fault was injected.
                tr!("continued by it")
            }
            // Translators: follows "Detected", if the fault had been repaired by then.
            _ if fault.is_found_too_late(entry) => tr!("only its effects"),
            FaultStage::Recovered
                if fault.record.has(FaultStage::Failure)
                    && scene.is_some_and(|it| it.error.is_some() && !it.service.failed) =>
            {
                tr!("for users")
            }
            _ => "",
        });
    }
    if let Some(end) = scene.and_then(|it| episode::recovery_before_return(entry, fault, it)) {
        let delay = format_span(end.since(fault.record.introduced().time));
        return both(&tr!("first after {delay}"));
    }
    let last_harm = scene.and_then(|scene| episode::last_harm_before(entry, fault, scene));
    let gap = last_harm.map(|it| it.since(fault.record.introduced().time)).or(cell.gap);
    let delay = gap.filter(|gap| *gap > Span::ZERO).map(format_span);
    let is_rounded = gap >= Some(Span::from_secs(1));
    let is_repeated =
        fault.record.history.iter().any(|it| it.stage == cell.stage && it.time < entry.time);
    let when = match &delay {
        None => tr!("at once").to_string(),
        Some(delay) if is_error && is_repeated => tr!("again after {delay}"),
        // The state can be wrong before the lab's checks or a failure reveal it.
        Some(delay) if is_error && is_rounded => tr!("within about {delay}"),
        Some(delay) if is_error => tr!("within {delay}"),
        Some(delay) => tr!("after {delay}"),
    };
    let by = entry.by.map(|node| lab.node_in_sentence(node));
    let full = match (cell.stage, by, delay) {
        (FaultStage::Introduced | FaultStage::Activated | FaultStage::Latent, ..) => {
            let [full, brief] = fault_captions(lab, scene, fault);
            return (full, brief, false);
        }
        (FaultStage::Recovered, _, Some(delay)) if episode::has_relapsed(&fault.record, entry) => {
            return both(&tr!("first after {delay}"));
        }
        (FaultStage::Recovered, _, Some(delay))
            if fault.record.has(FaultStage::Failure)
                && scene.is_some_and(|it| has_goal_window(&it.service)) =>
        {
            return (tr!("goal met after {delay}"), tr!("goal met").into(), false);
        }
        (FaultStage::Recovered, _, Some(delay))
            if fault.record.has(FaultStage::Failure)
                && (last_harm.is_some()
                    || fault.record.has(FaultStage::FalseAlarm)
                    || scene.is_some_and(|it| it.error.is_some())) =>
        {
            return (tr!("for users, after {delay}"), tr!("for users").into(), false);
        }
        (FaultStage::Error, ..) => quotation,
        (FaultStage::Failure, _, Some(delay)) if is_joint => {
            return (
                tr!("with another fault, after {delay}"),
                tr!("with another fault").into(),
                false,
            );
        }
        (FaultStage::Failure, _, Some(delay))
            if scene.is_some_and(|it| has_goal_window(&it.service)) =>
        {
            return (tr!("goal missed after {delay}"), tr!("goal missed").into(), false);
        }
        (FaultStage::Failure, _, Some(delay)) => Some(tr!("users affected after {delay}")),
        (FaultStage::Failure, _, None) => Some(tr!("users affected at once").into()),
        // An isolated node cannot report its detection, so its name matters more than the time.
        (FaultStage::Detected, Some(by), Some(delay))
            if scene.and_then(|it| FaultAction::of(&fault.record).isolated_node(it))
                == entry.by =>
        {
            return (tr!("by {by}, after {delay}"), tr!("by {by}"), false);
        }
        (FaultStage::Detected, Some(by), Some(delay)) => Some(tr!("by {by}, after {delay}")),
        (FaultStage::Detected, Some(by), None) => Some(tr!("by {by}, at once")),
        (
            FaultStage::Detected
            | FaultStage::FalseAlarm
            | FaultStage::Recovered
            | FaultStage::Masked,
            ..,
        ) => None,
    };
    (full.unwrap_or_else(|| when.clone()), when, true)
}

/// Returns the full and the brief name of a fault.
fn fault_captions(lab: &Lab, scene: Option<&Scene>, fault: &ShownFault) -> [String; 2] {
    // A record that no input caused describes the setup, often in a long sentence.
    if !is_quotable(&fault.english_label) && fault.english_label == fault.record.what {
        return [tr!("in the setup"); 2].map(String::from);
    }
    let links = scene.map_or(Vec::new(), |it| FaultAction::of(&fault.record).links(it));
    let brief = match links[..] {
        [(from, to)] if fault.label == labels::fault_label(lab, &fault.record.what) => {
            // Translators: the short form of "Cut the link from {node} to {to}".
            labels::note_with_names(lab, &tr!("Cut: {from} to {to}"))
        }
        _ => fault.label.clone(),
    };
    let is_over = scene.is_some_and(|it| is_over_beside_another(it, fault));
    [fault.label.clone(), brief].map(|label| if is_over { tr!("{label} (ended)") } else { label })
}

/// Returns whether a fault that had a duration has ended, and could be taken for the cause of another one's trouble.
fn is_over_beside_another(scene: &Scene, fault: &ShownFault) -> bool {
    let is_repetition = |it: &FaultRecord| {
        it.present
            && it.introduced().step > 0
            && it.id != fault.record.id
            && it.what == fault.record.what
    };
    !fault.record.present
        && !fault.relevance.keeps_node_down
        && !fault.relevance.is_partly_undone
        && !is_one_off(&fault.record)
        && scene.faults.len() > 1
        && !scene.faults.iter().any(is_repetition)
}

/// Returns whether the system would have coped with the fault alone, and the ledger blames another one at that moment.
fn is_joint(scene: &Scene, fault: &ShownFault, failure: &HistoryEntry) -> bool {
    let start = fault.record.introduced().time;
    let is_partner = |other: &FaultRecord| {
        let since = other.introduced().time;
        let mut failures = other.history.iter().filter(|it| it.stage == FaultStage::Failure);
        since != start
            && failures.any(|it| it.time == failure.time)
            && (fault.relevance.is_overcome_alone || since > start)
    };
    needs_partner(fault) && scene.faults.iter().any(is_partner)
}

/// Returns whether a cut or defect delays nobody alone, but has met a system in which a server is stopped.
fn lacks_redundancy(scene: &Scene, fault: &ShownFault) -> bool {
    let stops_server = |it: &FaultRecord| {
        it.present && FaultAction::of(it).is_stop() && !pending::stops_client(scene, it)
    };
    !(fault.relevance.delays_alone
        || fault.relevance.has_window
        || FaultAction::of(&fault.record).is_stop())
        && scene.faults.iter().any(stops_server)
}

/// Returns whether a stop may be harmless alone only because its node is not the leader then. A false alarm that
/// another fault has raised can change the leader.
fn has_other_role_alone(scene: &Scene, fault: &ShownFault) -> bool {
    let start = fault.record.introduced().time;
    let mut entries = scene.faults.iter().flat_map(|it| &it.history);
    fault.relevance.hits_one_of_many
        && fault.relevance.is_tolerated_alone
        && fault.relevance.are_all_served
        && fault.timing.alone_at(FaultStage::Error).is_none()
        && entries.any(|it| it.stage == FaultStage::FalseAlarm && it.time < start)
}

/// Returns whether a fault has replaced one whose failure was still going on.
fn inherits_failure(scene: &Scene, fault: &FaultRecord) -> bool {
    let is_replaced =
        |it: &FaultRecord| it.id < fault.id && it.ended == Some(fault.introduced().time);
    began_during_failure(fault, scene)
        && scene.faults.iter().any(|it| is_replaced(it) && it.has(FaultStage::Failure))
}

/// Returns whether a fault that is harmless alone has only added to a failure that is over now.
fn only_worsened(scene: &Scene, fault: &ShownFault) -> bool {
    fault.relevance.is_tolerated_alone
        && !scene.service.failed
        && (fault.relevance.are_all_served || began_during_failure(&fault.record, scene))
}

/// Returns whether a fault alone harms nobody, and not merely because no deadline has passed yet.
fn needs_partner(fault: &ShownFault) -> bool {
    fault.relevance.is_tolerated_alone
        && (fault.relevance.is_handled_alone || fault.relevance.stops_client)
}

/// Returns whether another fault that has had an effect was injected before a failure.
fn has_partner(scene: &Scene, fault: &ShownFault, failure: &HistoryEntry) -> bool {
    let others = scene.faults.iter().filter(|it| it.has(FaultStage::Activated));
    others.map(|it| it.introduced()).any(|it| {
        it.step > 0 && it.time != fault.record.introduced().time && it.time <= failure.time
    })
}

/// Returns whether a failure that takes several faults has no time of its own, or needed a later one.
fn precedes_partner(scene: &Scene, fault: &ShownFault, failure: &HistoryEntry) -> bool {
    let later = fault.record.introduced().time + Span(1)..=failure.time;
    fault.untimed.contains(&FaultStage::Failure)
        || scene.faults.iter().any(|it| later.contains(&it.introduced().time))
}

/// Returns the lab's description of the error, or `None` if there is none or it is too long. The description is in
/// the present tense, so it is quoted as a past state once the fault has recovered. While the lab describes another
/// error, the first one may or may not remain, and is left out.
fn error_caption(
    lab: &Lab,
    scene: Option<&Scene>,
    shown: &ShownFault,
    error: &HistoryEntry,
) -> Option<String> {
    let fault = &shown.record;
    if let Some(invariant) = scene.and_then(|scene| violated_invariant(scene, &error.note)) {
        return Some(tr!(
            "“{invariant}” was violated",
            invariant = labels::keyword_in_words(invariant)
        ));
    }
    if error.note == NOT_SERVED || scene.is_some_and(|scene| may_be_foreign(scene, shown, error)) {
        return None;
    }
    let is_unchanged = match scene {
        Some(scene) => scene.error.as_ref() == Some(&error.note),
        None => fault.reached(FaultStage::Detected).is_none_or(|it| it.step <= error.step),
    };
    let text = Some(labels::note_with_names(lab, &error.note)).filter(|it| is_quotable(it))?;
    match fault.harms() {
        true if scene.is_some_and(|it| {
            is_over_beside_another(it, shown) && it.faults.iter().any(|it| it.present)
        }) =>
        {
            None
        }
        true if is_unchanged => Some(text),
        true => scene.and_then(|it| sole_error(lab, it)),
        false
            if scene.is_some_and(|it| {
                is_unchanged || it.error.is_some() && it.faults.iter().any(|it| it.present)
            }) =>
        {
            None
        }
        false => Some(tr!("was “{text}”")),
    }
}

/// Returns the description of the present error, if only one fault can have caused it.
fn sole_error(lab: &Lab, scene: &Scene) -> Option<String> {
    let error = scene.error.as_ref().filter(|it| {
        scene.faults.len() == 1 && *it != NOT_SERVED && violated_invariant(scene, it).is_none()
    })?;
    Some(labels::note_with_names(lab, error)).filter(|it| is_quotable(it))
}

/// Returns whether an entry's time would put an effect before its cause.
fn is_out_of_order(fault: &FaultRecord, entry: &HistoryEntry, scene: Option<&Scene>) -> bool {
    let first = |stage| fault.history.iter().find(|it| it.stage == stage).map(|it| it.time);
    match entry.stage {
        // Calls that fail are detected by their error replies, so the error came first. Another fault can hide it.
        FaultStage::Error
            if fault.what.split(' ').nth(2) == Some("failing")
                || scene.is_some_and(|it| it.faults.len() > 1) =>
        {
            first(FaultStage::Detected).is_some_and(|it| it < entry.time)
        }
        // A cut that has lost no message cannot have been noticed.
        FaultStage::Detected => {
            FaultAction::of(fault).is_cut()
                && first(FaultStage::Activated).is_none_or(|it| it > entry.time)
        }
        _ => false,
    }
}

/// Returns whether the description of an error may be about another fault. A lab describes the whole system, so the
/// words belong to this fault only if they appeared with its injection, or if no other fault had been injected or
/// noticed by then, and while another fault has an error, only if this one alone has the same words. An error that outlasts its fault may be due to any present one.
fn may_be_foreign(scene: &Scene, shown: &ShownFault, error: &HistoryEntry) -> bool {
    let fault = &shown.record;
    let start = fault.introduced().time;
    let is_rival = |other: &FaultRecord| {
        let is_sign = |it: &HistoryEntry| {
            matches!(it.stage, FaultStage::Error | FaultStage::Detected) && it.time <= error.time
        };
        let was_injected = other.introduced().step > 0 && other.introduced().time <= error.time;
        other.introduced().time != start
            && other.what != fault.what
            && other.ended.is_none_or(|end| end > start)
            && (was_injected
                || other.history.iter().any(is_sign)
                || other.present && !fault.present && fault.harms())
    };
    if error.time > start && scene.faults.iter().any(is_rival) {
        return true;
    }
    let is_other = |other: &&FaultRecord| other.introduced().time != start;
    scene.faults.iter().filter(is_other).any(|other| {
        let before = other.history.iter().rev().filter(|it| it.step <= error.step);
        let mut episode = before.take_while(|it| it.stage != FaultStage::Recovered);
        let is_different = other.what != fault.what;
        let is_doubtful = is_different && !shown.relevance.has_error_alone;
        episode.any(|it| it.stage == FaultStage::Error && (is_doubtful || it.note == error.note))
            || is_different
                && other.harms()
                && other.reached(FaultStage::Error).is_some_and(|it| it.note == error.note)
    })
}

/// Returns whether a text is short enough for a caption.
pub(crate) fn is_quotable(text: &str) -> bool {
    // A translation needs more words than the English, and a word has about two ideographs.
    let limit =
        if language::current().is_some() { QUOTED_WORDS_MAX * 3 / 2 } else { QUOTED_WORDS_MAX };
    (1..=limit)
        .contains(&(text.split_whitespace().count() + text.matches(is_ideographic).count() / 2))
}
