//! Chooses the entries of a fault's history that the chain shows. A fault can do harm in several episodes, each of which
//! ends with a recovery.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry, NOT_SERVED};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Condition, Scene, Span, Time};

use super::ShownFault;
use super::pending::{are_clients_stopped, stops_client};
use super::relevance::blocks;
use crate::fault_action::FaultAction;

/// Returns the record with its first failure, detection and false alarm, and the error that led to the failure. The
/// recovery from that episode is kept unless the fault is doing harm again, is still in the way, or may keep users waiting.
pub(super) fn main_episode(shown: &ShownFault, scene: Option<&Scene>) -> FaultRecord {
    let (fault, history) = (&shown.record, &shown.record.history);
    let is_doubtful = (shown.relevance.are_users_waiting
        || shown.relevance.leaves_users_waiting
        || shown.relevance.keeps_node_down
        || fault.present && FaultAction::of(fault).keyword == "slow")
        && !shown.relevance.role.is_unrelated
        && scene.is_some_and(|it| it.error.is_some())
        || fault.present
            && FaultAction::of(fault).keyword == "slow"
            && shown.relevance.are_users_waiting
            && !shown.relevance.role.is_unrelated
        || shown.relevance.leaves_users_waiting && shown.relevance.role.keeps_users_unserved
        || shown.relevance.is_far_behind && !fault.has(FaultStage::Detected);
    let is_calm = FaultAction::of(fault).is_stop()
        && scene.is_some_and(|it| !it.service.failed && it.error.is_none());
    let first = |stage| history.iter().position(|it| it.stage == stage);
    let harm = first(FaultStage::Failure).or(first(FaultStage::Error));
    let end = harm.and_then(|harm| {
        (harm..history.len()).find(|it| history[*it].stage == FaultStage::Recovered)
    });
    let is_kept = |(index, entry): &(usize, &HistoryEntry)| {
        let is_in_time = end.is_none_or(|end| *index < end);
        match entry.stage {
            stage if shown.doubtful.contains(&stage) => false,
            // An error that is only inferred from the failure says less than an earlier one.
            FaultStage::Error => {
                is_in_time && (entry.note != NOT_SERVED || Some(*index) == first(entry.stage))
            }
            // The silence of a cut link or a stopped node is real.
            FaultStage::FalseAlarm => {
                let action = FaultAction::of(fault);
                // Another fault may have hidden the alarm that began the failure.
                let is_late = scene.is_some_and(|it| it.faults.len() > 1)
                    && first(FaultStage::Failure).is_some_and(|it| history[it].time < entry.time);
                let is_real = action.is_cut() || action.is_stop() && !shown.is_timed(entry);
                !is_real && !is_late && is_in_time && Some(*index) == first(entry.stage)
            }
            FaultStage::Failure | FaultStage::Detected => Some(*index) == first(entry.stage),
            FaultStage::Recovered => {
                Some(*index) == end
                    && (!fault.harms()
                        || is_calm
                            && fault.has(FaultStage::Failure)
                            && !(fault.present && has_relapsed(fault, entry)))
                    && !is_doubtful
                    && !scene.is_some_and(|it| is_in_cascade(it, fault))
                    && !scene.is_some_and(|it| is_catching_up(it, fault, entry))
                    && !scene.is_some_and(|it| is_in_the_way(it, fault, entry))
            }
            FaultStage::Introduced
            | FaultStage::Activated
            | FaultStage::Latent
            | FaultStage::Masked => true,
        }
    };
    let mut history: Vec<HistoryEntry> =
        history.iter().enumerate().filter(is_kept).map(|(_, it)| it.clone()).collect();
    // An error that is only inferred from the failure existed when the system detected it.
    let inferred =
        history.iter().position(|it| it.stage == FaultStage::Error && it.note == NOT_SERVED);
    let detection = history.iter().position(|it| it.stage == FaultStage::Detected);
    if let Some((detection, error)) = detection.zip(inferred).filter(|it| it.0 < it.1) {
        let HistoryEntry { time, step, .. } = history[detection];
        let entry = HistoryEntry { time, step, note: String::new(), ..history.remove(error) };
        history.insert(detection, entry);
    }
    // The ledger dates a recovery to the last harm, which can precede the detection that ended it.
    if let Some(end) = history.iter().position(|it| it.stage == FaultStage::Recovered) {
        history[end].time =
            history[..=end].iter().fold(history[end].time, |time, it| time.max(it.time));
    }
    FaultRecord { history, what: fault.what.clone(), ..*fault }
}

/// Returns whether a present fault has had a failure, and an error persists while nodes have crashed by themselves.
fn is_in_cascade(scene: &Scene, fault: &FaultRecord) -> bool {
    let is_hit = |node| scene.faults.iter().any(|it| FaultAction::of(it).targets(node));
    fault.present
        && fault.has(FaultStage::Failure)
        && scene.error.is_some()
        && scene.nodes.iter().any(|it| it.condition == Condition::Down && !is_hit(it.id))
}

/// Returns whether a fault was repaired after this recovery, and the error of the moment may follow from that repair.
fn is_catching_up(scene: &Scene, fault: &FaultRecord, recovery: &HistoryEntry) -> bool {
    let is_recent = |end: Time| recovery.time < end && scene.time.since(end) <= WINDOW;
    scene.error.is_some() && fault.ended.is_some_and(is_recent)
}

/// Returns when users were served again without a stopped node, if its return interrupted them before the ledger had
/// confirmed that recovery.
pub(super) fn recovery_before_return(
    recovery: &HistoryEntry,
    fault: &ShownFault,
    scene: &Scene,
) -> Option<Time> {
    let (detected_at, back) =
        (fault.record.reached(FaultStage::Detected)?.time, fault.record.ended?);
    let lull = scene
        .failures
        .windows(2)
        .map(|it| (it[0].1, it[1].0))
        .find(|it| it.0 < back && back <= it.1)?;
    let is_own = recovery.stage == FaultStage::Recovered
        && fault.relevance.hits_one_of_many
        && !fault.relevance.has_window
        && detected_at <= lull.0
        && lull.1 <= recovery.time;
    is_own.then_some(lull.0)
}

/// Returns when the last request was harmed, if a recovery has only waited for that request to leave the window.
pub(super) fn last_harm_before(
    recovery: &HistoryEntry,
    fault: &ShownFault,
    scene: &Scene,
) -> Option<Time> {
    let harm = Time(recovery.time.0.checked_sub(WINDOW.0)?);
    let (width, bars) = scene.requests.intervals();
    let ends_window = recovery.stage == FaultStage::Recovered
        && fault.relevance.has_window
        && fault.record.reached(FaultStage::Failure).is_some_and(|it| it.time <= harm)
        && scene.failures.iter().any(|it| it.1 == recovery.time);
    let is_harmed = bars.get((harm.0 / width.0) as usize).is_some_and(|it| it.harmed() > 0);
    // Requests that were held up without missing their deadline got no answer before the node was back.
    let back = fault
        .record
        .ended
        .filter(|it| *it <= recovery.time && !fault.record.has(FaultStage::Detected));
    let back =
        back.or(fault.record.reached(FaultStage::Detected).map(|it| it.time.min(recovery.time)));
    (ends_window && is_harmed).then_some(back.map_or(harm, |it| it.max(harm)))
}

/// Returns whether harm began with the return of a stopped node, or later although its absence had been overcome. The
/// absence of a client leaves nothing to overcome.
pub(super) fn follows_return(
    harm: &HistoryEntry,
    fault: &FaultRecord,
    scene: Option<&Scene>,
) -> bool {
    let is_stop = FaultAction::of(fault).is_stop()
        && !scene.is_some_and(|scene| scene.faults.iter().any(|it| continues(it, fault, scene)));
    let Some(end) = fault.ended.filter(|it| is_stop && *it > fault.introduced().time) else {
        return false;
    };
    // The review removes the recoveries of a fault that it blames, so they are taken from the ledger.
    let recorded = scene.and_then(|it| it.faults.iter().find(|it| it.id == fault.id));
    let mut absence = recorded.unwrap_or(fault).history.iter().filter(|it| it.time < end);
    let was_harmless = absence.clone().all(|it| it.stage != FaultStage::Error);
    let is_overcome = absence.next_back().is_some_and(|it| it.stage == FaultStage::Recovered);
    let is_client = scene.is_some_and(|scene| stops_client(scene, fault));
    match harm.stage {
        FaultStage::Failure => {
            end == harm.time && was_harmless || end <= harm.time && (is_overcome || is_client)
        }
        FaultStage::Error => end < harm.time && is_client && !fault.has(FaultStage::Failure),
        _ => false,
    }
}

/// Returns whether `later` stopped a node at the moment when `earlier` ended, as the crash of a paused node does.
pub(crate) fn continues(later: &FaultRecord, earlier: &FaultRecord, scene: &Scene) -> bool {
    let actions = [later, earlier].map(FaultAction::of);
    later.id != earlier.id
        && earlier.ended == Some(later.introduced().time)
        && scene
            .nodes
            .iter()
            .any(|node| actions.iter().all(|it| it.is_stop() && it.targets(node.id)))
}

/// Returns whether a fault was over as soon as it took effect, like a flipped bit, and lives on only in its error.
pub(super) fn is_one_off(fault: &FaultRecord) -> bool {
    let is_defect = FaultAction::of(fault).keyword == "fault";
    let start =
        fault.reached(FaultStage::Activated).filter(|_| is_defect).unwrap_or(fault.introduced());
    fault.ended.is_some_and(|end| end < start.time + Span::from_ms(100))
}

/// Returns whether users were already failing when the fault was injected.
pub(super) fn began_during_failure(fault: &FaultRecord, scene: &Scene) -> bool {
    let start = fault.introduced().time;
    scene.failures.iter().any(|it| it.0 < start && start <= it.1)
}

/// Returns whether users were harmed again after this recovery.
pub(super) fn has_relapsed(fault: &FaultRecord, recovery: &HistoryEntry) -> bool {
    fault.reached(FaultStage::Failure).is_some_and(|failure| failure.step > recovery.step)
}

/// Returns whether the recovery from a present fault is only a lull: users were harmed again, an error
/// remains and nothing has reacted, or the requests had stopped.
fn is_in_the_way(scene: &Scene, fault: &FaultRecord, recovery: &HistoryEntry) -> bool {
    let is_unhandled = scene.error.is_some()
        && !fault.has(FaultStage::Detected)
        && !scene.faults.iter().any(FaultRecord::harms);
    let had_stopped = |it: &FaultRecord| {
        it.present && stops_client(scene, it) && it.introduced().time <= recovery.time
    };
    let is_untested = are_clients_stopped(scene)
        && fault.has(FaultStage::Failure)
        && scene.faults.iter().any(had_stopped);
    // Some labs end the error of an unnoticed fault with its detection, which repairs nothing.
    let is_only_noticed = scene.faults.len() > 1
        && !fault.has(FaultStage::Failure)
        && fault.reached(FaultStage::Detected).is_some_and(|it| it.time == recovery.time);
    let is_calm =
        |(_, end): &(Time, Time)| scene.time.since(*end) > WINDOW && !scene.service.failed;
    let has_adapted = fault.has(FaultStage::Detected) && scene.failures.last().is_some_and(is_calm);
    let (width, bars) = scene.requests.intervals();
    let is_only_late = FaultAction::of(fault).keyword == "slow"
        && fault.has(FaultStage::Failure)
        && bars.iter().skip((recovery.time.0 / width.0) as usize).all(|it| it.served() == 0);
    fault.present && (has_relapsed(fault, recovery) && !has_adapted || is_only_late)
        || blocks(fault) && (is_unhandled || is_untested || is_only_noticed)
}
