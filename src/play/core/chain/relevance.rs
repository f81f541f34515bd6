//! Collects what the state of the whole run says about each fault.

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Condition, Scene, Span};

use super::is_one_off;
use super::pending::{are_clients_stopped, stops_client};
use super::roles::Role;
use crate::fault_action::{FaultAction, is_only_one_of_its_kind};
use crate::headline::{lag, swamped_client};

/// For this long, a new fault is of interest even if it has no effect.
pub(super) const NOVELTY: Span = Span::from_secs(1);

/// For this long after a fault has ended, it may be the cause of an error or a delay.
pub(crate) const AFTERMATH: Span = Span::from_secs(3);

/// What the state of the whole run says about a fault's importance.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Relevance {
    pub role: Role,
    /// Whether some of the press's inputs are still in force, and others are not.
    pub is_partly_undone: bool,
    /// Whether a setting has changed since the fault ended, which can bring back a weakness of the setup.
    pub may_be_back: bool,
    /// Whether users have fared no worse with the fault, because another one harmed them first.
    pub is_preempted: bool,
    /// Whether users fail or wait because of another fault, and this one has changed no outcome.
    pub is_ineffective: bool,
    /// Whether the fault slows a node so much that its messages have been waiting for a second.
    pub is_far_behind: bool,
    /// Whether a replay has shown that users would be clearly better off now without the fault.
    pub is_decisive: bool,
    /// The same, even if the blame goes to a later fault.
    pub is_needed: bool,
    /// Whether users are failing now, and would be if this were the only fault.
    pub fails_alone: bool,
    /// Whether requests would be held up now if this were the only fault.
    pub delays_alone: bool,
    /// Whether about as many users would be failing with only this fault.
    pub is_sufficient: bool,
    /// Whether the fault alone makes far more users fail than any other does.
    pub is_dominant: bool,
    /// Whether users have fared at least as well with the fault as without it.
    pub worsens_no_outcome: bool,
    /// Whether the requests that the page counts would have fared better without it, even if by chance.
    pub has_recent_cost: bool,
    /// Whether fewer requests would have been harmed without another fault that is blamed now.
    pub shares_failure: bool,
    /// Whether the fault would not have reached its worst stage without the others.
    pub is_tolerated_alone: bool,
    /// Whether the system would have masked it then, or recovered from it.
    pub is_overcome_alone: bool,
    /// Whether it would at least have noticed a crash, pause or cut, and kept nobody waiting.
    pub is_handled_alone: bool,
    /// Whether its error has the same description without the others.
    pub has_error_alone: bool,
    /// Whether it is a defect that has crashed its node, which is still down.
    pub keeps_node_down: bool,
    /// Whether the fault slows, spoils or cuts off a node that has stopped.
    pub is_moot: bool,
    /// Whether replays have shown that the trouble is now due to another fault.
    pub is_superseded: bool,
    /// Whether the fault keeps a client stopped while no other one is running, so that nobody can be served.
    pub stops_all_requests: bool,
    /// Whether the fault alone holds up every request.
    pub stalls: bool,
    /// Whether users may be waiting because of the fault, even if the ledger calls it masked.
    pub may_delay: bool,
    /// Whether the fault has just ended, and users are waiting.
    pub leaves_users_waiting: bool,
    /// Whether the served count is complete and has no reservation.
    pub are_all_served: bool,
    /// Whether the served count shows waiting users, and none has failed.
    pub are_users_waiting: bool,
    /// Whether the fault is present, and is the latest obstacle of a request of these users.
    pub holds_up_users: bool,
    /// Whether a request that is still waiting has met the fault.
    pub has_held_up: bool,
    /// Whether the service fails for as long as a harmed request stays in its window.
    pub has_window: bool,
    /// Whether many requests are queued, so that good answers are no sign of a recovery.
    pub is_congested: bool,
    /// Whether the fault has been over for too long to keep users waiting.
    pub is_long_over: bool,
    /// Whether the scene has an error.
    pub is_error_visible: bool,
    /// Whether the scene's error appeared with the fault's injection.
    pub has_present_error: bool,
    /// Whether the fault stops one of several nodes of a kind.
    pub hits_one_of_many: bool,
    /// Whether the fault is a quick restart that ended a harmful defect.
    pub is_cure: bool,
    /// Whether the fault stops a node that a harmful partition had isolated already.
    pub was_isolated: bool,
    /// Whether a fault that came after the end of this one has an error, but no failure.
    pub has_later_error: bool,
    /// Whether users are failing now, or damage remains.
    pub is_harm_visible: bool,
    /// Whether the fault has no visible effect, and either is still dormant or arrived during other trouble.
    pub is_incidental: bool,
    /// Whether the fault slows the only client so much that it reads old answers.
    pub swamps_client: bool,
    /// Whether the fault keeps a client stopped.
    pub stops_client: bool,
    /// Whether the fault's failure began with a violation whose damage remains.
    pub has_done_damage: bool,
}

impl Relevance {
    pub(super) fn of(fault: &FaultRecord, scene: &Scene) -> Relevance {
        let start = fault.introduced().time;
        let is_visible = |it: &FaultRecord| {
            it.has(FaultStage::Error)
                || it.has(FaultStage::Detected)
                || it.has(FaultStage::FalseAlarm)
                || it.present && stops_client(scene, it)
        };
        let overshadows = |other: &FaultRecord| {
            let failed_since = other
                .reached(FaultStage::Failure)
                .is_some_and(|it| it.time > start || other.ended > Some(start));
            let is_recent = other
                .reached(FaultStage::Recovered)
                .is_none_or(|it| scene.time.since(it.time) <= AFTERMATH);
            (other.present || other.id != fault.id && failed_since && is_recent && !blocks(fault))
                && other.introduced().step > 0
                && other.reached(FaultStage::Recovered).is_none_or(|it| it.time > start)
                && (is_visible(other) || blocks(other) && is_unsettled(other) && !blocks(fault))
        };
        let action = FaultAction::of(fault);
        let has_stop = || {
            scene.faults.iter().any(|it| {
                blocks(it) && (FaultAction::of(it).is_stop() || it.has(FaultStage::Detected))
                    || it.has(FaultStage::Failure)
                        && it
                            .ended
                            .is_some_and(|end| end > start && scene.time.since(end) <= AFTERMATH)
            })
        };
        let is_unused = !fault.has(FaultStage::Activated)
            && (action.is_cut() || !action.is_stop() && has_stop());
        let has_later_error = scene.error.is_some()
            && scene.faults.iter().any(|it| {
                fault.ended.is_some_and(|end| end < it.introduced().time)
                    && it.harms()
                    && !it.has(FaultStage::Failure)
            });
        let is_quiet = if fault.present { !is_visible(fault) } else { !fault.harms() };
        Relevance {
            is_moot: !action.is_stop()
                && scene.nodes.iter().any(|node| {
                    let stops = |it: &FaultRecord| {
                        it.present
                            && FaultAction::of(it).is_stop()
                            && FaultAction::of(it).targets(node.id)
                    };
                    action.targets(node.id) && scene.faults.iter().any(stops)
                }),
            stops_all_requests: fault.present
                && stops_client(scene, fault)
                && scene.damage.is_none()
                && are_clients_stopped(scene),
            has_done_damage: scene.damage.is_some()
                && fault.reached(FaultStage::Failure).is_some_and(|failure| {
                    scene.violations.iter().any(|it| it.time == failure.time)
                }),
            is_far_behind: fault.present
                && action.keyword == "slow"
                && scene.nodes.iter().any(|it| action.targets(it.id) && lag(it, scene) > WINDOW),
            keeps_node_down: has_crashed_its_node(fault, scene),
            swamps_client: fault.present
                && action.keyword == "slow"
                && swamped_client(scene).is_some_and(|it| action.targets(it)),
            stops_client: fault.present && stops_client(scene, fault),
            is_long_over: fault.ended.is_some_and(|end| scene.time.since(end) > AFTERMATH),
            is_error_visible: scene.error.is_some(),
            has_present_error: fault
                .reached(FaultStage::Error)
                .is_some_and(|it| it.time == start && scene.error.as_ref() == Some(&it.note)),
            hits_one_of_many: action.is_stop()
                && !stops_client(scene, fault)
                && !scene
                    .nodes
                    .iter()
                    .any(|it| action.targets(it.id) && is_only_one_of_its_kind(it.id, scene)),
            is_cure: action.is_stop()
                && is_one_off(fault)
                && scene.faults.iter().any(|it| {
                    it.id < fault.id
                        && it.ended == Some(start)
                        && it.introduced().time < start
                        && it.has(FaultStage::Error)
                }),
            was_isolated: scene.faults.iter().any(|it| {
                let links = FaultAction::of(it).links(scene);
                let isolates = links.len() > 2
                    && links.iter().all(|it| action.targets(it.0) || action.targets(it.1));
                it.id < fault.id
                    && it.present
                    && it.has(FaultStage::Error)
                    && action.is_stop()
                    && isolates
            }),
            // Old damage is less pressing than the error of a later fault.
            is_harm_visible: scene.service.failed || scene.damage.is_some() && !has_later_error,
            has_later_error,
            is_incidental: is_quiet
                && scene.time.since(start) > NOVELTY
                && (is_unused || scene.faults.iter().any(overshadows)),
            ..Relevance::default()
        }
    }
}

/// Returns whether a fault only isolates, slows or cuts a link of a node that has been down since before it.
pub(super) fn is_void(fault: &FaultRecord, scene: &Scene) -> bool {
    let action = FaultAction::of(fault);
    let mut down =
        scene.nodes.iter().filter(|it| it.condition == Condition::Down && action.mentions(it.id));
    let keeps_down = |crash: &FaultRecord, node| {
        crash.present
            && (crash.has(FaultStage::Error) || !fault.harms() && !fault.has(FaultStage::Failure))
            && crash.id < fault.id
            && FaultAction::of(crash).is_stop()
            && FaultAction::of(crash).targets(node)
    };
    down.any(|node| {
        (matches!(action.keyword, "cut" | "slow") || action.isolated_node(scene) == Some(node.id))
            && scene.faults.iter().any(|it| keeps_down(it, node.id))
    })
}

/// Returns whether a defect has had its effect, and its node is down although nobody crashed it.
fn has_crashed_its_node(fault: &FaultRecord, scene: &Scene) -> bool {
    let hits = |record: &FaultRecord, keyword, node| {
        FaultAction::of(record).keyword == keyword && FaultAction::of(record).targets(node)
    };
    let mut down = scene.nodes.iter().filter(|it| it.condition == Condition::Down).map(|it| it.id);
    fault.has(FaultStage::Activated)
        && down.any(|node| {
            let is_killed = scene.faults.iter().any(|it| it.present && hits(it, "crash", node));
            hits(fault, "fault", node) && !is_killed
        })
}

/// Returns whether a fault is a present crash, pause or cut.
pub(super) fn blocks(fault: &FaultRecord) -> bool {
    fault.present && (FaultAction::of(fault).is_stop() || FaultAction::of(fault).is_cut())
}

/// Returns whether a present fault has had an effect whose outcome is still open.
pub(super) fn is_unsettled(fault: &FaultRecord) -> bool {
    fault.present
        && matches!(fault.stage(), FaultStage::Activated | FaultStage::Detected)
        && !fault.has(FaultStage::Masked)
}
