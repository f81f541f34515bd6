//! Captions of the steps that a fault has not reached. Such a caption says that something has not happened, so it is
//! left out whenever another fault could make that untrue.

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, Scene, Span, tr};

use super::ShownFault;
use super::relevance::blocks;
use crate::fault_action::FaultAction;

/// A client that takes this long for each event cannot keep up its load.
const THROTTLING_DELAY: Span = Span::from_ms(20);

/// Returns the caption of a stage that the fault has not reached in its current episode.
pub(super) fn caption(
    scene: Option<&Scene>,
    fault: &FaultRecord,
    stage: FaultStage,
) -> &'static str {
    let holds = |condition: fn(&Scene, &FaultRecord) -> bool| {
        scene.is_some_and(|scene| condition(scene, fault))
    };
    let has_settled = fault.has(FaultStage::Masked) || fault.has(FaultStage::Recovered);
    let is_open =
        fault.harms() || !has_settled && (fault.present || !fault.has(FaultStage::Latent));
    match stage {
        FaultStage::Recovered if !fault.harms() => "",
        FaultStage::Recovered if holds(has_just_worked_again) && holds(may_relapse) => "",
        FaultStage::Recovered if holds(has_just_worked_again) => tr!("being confirmed"),
        FaultStage::Recovered if holds(is_outlasted) => "",
        FaultStage::Recovered
            if holds(|scene, it| {
                are_clients_stopped(scene) && !(it.present && stops_client(scene, it))
            }) =>
        {
            ""
        }
        // Users are served again, although something is still wrong.
        FaultStage::Recovered
            if fault.has(FaultStage::Failure) && holds(|scene, _| !scene.service.failed) =>
        {
            ""
        }
        FaultStage::Recovered if has_failed_twice(scene, fault) => tr!("failing again"),
        FaultStage::Recovered => tr!("not yet"),
        // Any caption would deny what happened in an earlier episode.
        _ if fault.has(stage) => "",
        FaultStage::Detected if fault.harms() && fault.present && !holds(may_be_noticed) => {
            tr!("not yet")
        }
        FaultStage::Error | FaultStage::Failure if holds(is_harm_unknown) => "",
        FaultStage::Error if holds(|scene, fault| fault.present && scene.error.is_some()) => "",
        // A node that is stopped or cut off falls behind, which not every lab counts as an error.
        FaultStage::Error if blocks(fault) && has_settled => "",
        // The system has noticed something wrong, such as a flipped bit that it corrected in the same step.
        FaultStage::Error if fault.has(FaultStage::Detected) => {
            let has_lasted = FaultAction::of(fault).keyword == "fault" && !is_found_at_once(fault);
            if is_open || has_lasted || fault.present && FaultAction::of(fault).is_cut() {
                ""
            } else {
                tr!("none that lasted")
            }
        }
        FaultStage::Error | FaultStage::Failure if !is_open => tr!("no error or failure" => "none"),
        // Another fault may have lost the messages that a stopped node would have missed.
        FaultStage::Error if holds(is_stop_behind_cut) => "",
        // A lost or delayed request counts as an error only at its deadline.
        FaultStage::Error if fault.present && !fault.has(FaultStage::Activated) => {
            tr!("no error or failure" => "none so far")
        }
        FaultStage::Failure if fault.harms() => tr!("no error or failure" => "none so far"),
        _ => "",
    }
}

/// Returns whether the run and the replays disagree about a stage that the chain does not show as reached.
pub(super) fn is_disputed(scene: &Scene, fault: &ShownFault, stage: FaultStage) -> bool {
    let is_evident = match stage {
        FaultStage::Failure => fault.is_bystander && scene.service.failed,
        FaultStage::Recovered => {
            !fault.record.has(FaultStage::Error)
                || fault.is_blamed_now() && scene.service.failed
                || fault.record.has(FaultStage::Failure)
                    && fault.relevance.are_all_served
                    && !fault.doubtful.contains(&FaultStage::Failure)
        }
        // A fault that has had no effect here has no error, whatever it does alone.
        FaultStage::Error => {
            !fault.record.has(FaultStage::Activated)
                && !blocks(&fault.record)
                && fault.doubtful.is_empty()
        }
        _ => false,
    };
    scene.faults.len() > 1
        && !is_evident
        && (fault.doubtful.contains(&stage) || fault.timing.alone_at(stage).is_some())
}

/// Returns whether one of several faults may have reached a stage that its record lacks.
pub(super) fn is_unclear(scene: &Scene, shown: &ShownFault, stage: FaultStage) -> bool {
    let (fault, start) = (&shown.record, shown.record.introduced().time);
    let has_effect = fault.has(FaultStage::Activated)
        || FaultAction::of(fault).is_stop()
        || fault.has(FaultStage::Error);
    let is_still_wrong = shown.relevance.keeps_node_down
        || fault.present && fault.harms() && shown.relevance.has_present_error;
    let is_noticed =
        |it: &FaultRecord| it.has(FaultStage::Detected) || it.has(FaultStage::FalseAlarm);
    scene.faults.iter().any(|it| it.introduced().time != start)
        && match stage {
            FaultStage::Error => has_effect,
            FaultStage::Failure => {
                has_effect
                    && (scene.failures.iter().any(|it| it.1 > start)
                        || (fault.present || fault.harms()) && !shown.relevance.are_all_served)
            }
            FaultStage::Detected => {
                // Not every node reports its timeouts and rejections.
                let action = FaultAction::of(fault);
                let may_retry = action.is_cut() && fault.has(FaultStage::Failure)
                    || action.keyword == "slow" && fault.has(FaultStage::Error);
                has_effect && (may_retry || scene.faults.iter().any(is_noticed))
            }
            _ if is_still_wrong && !shown.relevance.are_all_served => false,
            _ if fault.present && shown.is_blamed_now() && scene.service.failed => false,
            _ => fault.has(FaultStage::Error) || fault.has(FaultStage::Detected),
        }
}

fn is_stop_behind_cut(scene: &Scene, fault: &FaultRecord) -> bool {
    let is_active_cut =
        |it: &FaultRecord| FaultAction::of(it).is_cut() && it.has(FaultStage::Activated);
    FaultAction::of(fault).is_stop() && scene.faults.iter().any(is_active_cut)
}

fn is_found_at_once(fault: &FaultRecord) -> bool {
    let detection = fault.reached(FaultStage::Detected);
    detection.is_some_and(|it| it.time.since(fault.introduced().time) < Span::from_ms(100))
}

/// Returns whether the fault has had two failures, and a request was served between them.
fn has_failed_twice(scene: Option<&Scene>, fault: &FaultRecord) -> bool {
    let mut times =
        fault.history.iter().filter(|it| it.stage == FaultStage::Failure).map(|it| it.time);
    let Some((first, last)) = times.next().zip(times.next_back()) else { return false };
    scene.is_none_or(|scene| {
        let (width, bars) = scene.requests.intervals();
        let [first, last] = [first, last].map(|it| (it.0 / width.0) as usize);
        bars.iter().take(last + 1).skip(first).any(|it| it.served() > 0)
    })
}

/// Returns whether the run cannot show that a fault is harmless, because users were not served anyway while it was
/// present, or because the clients that would have noticed are stopped, or the monitor is stopped or slow.
pub(super) fn is_harm_unknown(scene: &Scene, fault: &FaultRecord) -> bool {
    // A request that met the fault can fail after the fault has ended.
    let settled = fault
        .reached(FaultStage::Masked)
        .or(fault.reached(FaultStage::Recovered))
        .map(|it| it.time);
    let until = fault.ended.map(|ended| settled.map_or(ended, |settled| settled.max(ended)));
    let since = fault.introduced().time;
    let overlaps_failure = scene
        .failures
        .iter()
        .any(|(start, end)| *end > since && until.is_none_or(|until| *start <= until));
    let was_unobserved = |it: &FaultRecord| {
        let is_stopped =
            |time| it.introduced().time <= time && it.ended.is_none_or(|end| time < end);
        stops_client(scene, it) && settled.is_some_and(is_stopped)
    };
    let hinders_monitor = |it: &FaultRecord| {
        let action = FaultAction::of(it);
        it.present
            && (action.is_stop() || action.keyword == "slow" && it.id != fault.id)
            && scene.nodes.iter().any(|node| node.id.letter() == 'm' && action.targets(node.id))
    };
    // A slow client sends fewer requests, and those that it does not send cannot fail.
    let action = FaultAction::of(fault);
    let is_throttled = |it: &SceneNode| action.targets(it.id) && it.slow >= THROTTLING_DELAY;
    let is_stopped_end = |it: &SceneNode| it.condition != Condition::Up && action.touches(it.id);
    stops_client(scene, fault)
        || fault.present && !action.is_stop() && scene.nodes.iter().any(is_stopped_end)
        || action.keyword == "slow" && senders(scene).any(is_throttled)
        || fault.present && scene.faults.iter().any(hinders_monitor)
        || senders(scene).count() == 1 && scene.faults.iter().any(was_unobserved)
        || overlaps_failure
        || fault.harms() && scene.service.total == 0
        || (scene.service.failed || are_clients_stopped(scene)) && (fault.present || fault.harms())
}

/// Returns whether the lab has clients, and none of them is running.
pub(super) fn are_clients_stopped(scene: &Scene) -> bool {
    senders(scene).next().is_some() && senders(scene).all(|it| it.condition != Condition::Up)
}

/// Returns the clients that send requests. An operator beside them only looks like one.
fn senders(scene: &Scene) -> impl Iterator<Item = &SceneNode> {
    let has_client = scene.nodes.iter().any(|it| it.id.letter() == 'c');
    clients(scene).filter(move |it| !has_client || it.id.letter() != 'o')
}

fn clients(scene: &Scene) -> impl Iterator<Item = &SceneNode> {
    scene.nodes.iter().filter(|it| it.view.look == Look::Client || it.id.letter() == 'c')
}

/// Returns whether the fault is the crash or pause of a client.
pub(super) fn stops_client(scene: &Scene, fault: &FaultRecord) -> bool {
    let action = FaultAction::of(fault);
    action.is_stop() && clients(scene).any(|it| action.targets(it.id))
}

/// Returns whether users are served and nothing is wrong, although the recovery is not confirmed.
fn has_just_worked_again(scene: &Scene, _: &FaultRecord) -> bool {
    !scene.service.failed && scene.error.is_none()
}

/// Returns whether a quiet moment is no evidence that the system has recovered from a fault.
fn may_relapse(scene: &Scene, fault: &FaultRecord) -> bool {
    let is_active_rival = |it: &FaultRecord| {
        let start = it.introduced();
        it.present
            && start.step > 0
            && start.time != fault.introduced().time
            && it.has(FaultStage::Activated)
    };
    let is_harmful_defect = !blocks(fault) && fault.has(FaultStage::Failure);
    fault.present
        && (!fault.has(FaultStage::Detected)
            || are_clients_stopped(scene)
            || is_harmful_defect && scene.faults.len() > 1)
        || scene.faults.iter().any(is_active_rival)
}

/// Returns whether the fault has ended while another one is still at work.
fn is_outlasted(scene: &Scene, fault: &FaultRecord) -> bool {
    !fault.present
        && scene
            .faults
            .iter()
            .any(|it| it.present && (it.harms() || blocks(it) && it.has(FaultStage::Activated)))
}

/// Returns whether the system may be reacting to the fault, although the ledger has no detection of it. Error replies
/// and a client's timeouts are visible without being detections, and so is a suspicion that another fault has raised.
fn may_be_noticed(scene: &Scene, fault: &FaultRecord) -> bool {
    let is_reaction = |other: &FaultRecord| {
        let entries = [FaultStage::Detected, FaultStage::FalseAlarm].map(|it| other.reached(it));
        entries.into_iter().flatten().any(|it| other.harms() || it.time >= fault.introduced().time)
    };
    !FaultAction::of(fault).is_stop()
        || scene.nodes.iter().any(|node| !node.suspects.is_empty())
        || scene.faults.iter().any(is_reaction)
}
