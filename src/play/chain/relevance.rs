//! Chooses the fault that the chain shows, and that the headline names first.

use std::cmp::Reverse;

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Condition, Scene, Span, Time};

use super::pending::{are_clients_stopped, stops_client};
use super::{ShownFault, is_one_off};
use crate::fault_action::{FaultAction, is_only_one_of_its_kind};
use crate::headline::swamped_client;

/// For this long, a new fault is of interest even if it has no effect.
const NOVELTY: Span = Span::from_secs(1);

/// For this long after a fault has ended, it may be the cause of an error or a delay.
pub(crate) const AFTERMATH: Span = Span::from_secs(3);

/// What the state of the whole run says about a fault's importance.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Relevance {
    /// Whether a replay has shown that users would be clearly better off now without the fault.
    pub is_decisive: bool,
    /// The same, even if the blame goes to a later fault.
    pub is_needed: bool,
    /// Whether users are failing now, and would be if this were the only fault.
    pub fails_alone: bool,
    /// Whether about as many of them would be failing then.
    pub is_sufficient: bool,
    /// Whether the fault alone makes far more users fail than any other does.
    pub is_dominant: bool,
    /// Whether another fault is also enough to make users fail.
    pub shares_failure: bool,
    /// Whether the fault would not have reached its worst stage without the others.
    pub is_tolerated_alone: bool,
    /// Whether the system would have masked it then, or recovered from it.
    pub is_overcome_alone: bool,
    /// Whether its error has the same description without the others.
    pub has_error_alone: bool,
    /// Whether it is a defect that has crashed its node, which is still down.
    pub keeps_node_down: bool,
    /// Whether the fault slows, spoils or cuts off a node that has stopped.
    is_moot: bool,
    /// Whether replays have shown that the trouble is now due to another fault.
    pub is_superseded: bool,
    /// Whether the fault keeps a client stopped while no other one is running, so that nobody can be served.
    pub stops_all_requests: bool,
    /// Whether the fault alone holds up every request.
    pub stalls: bool,
    /// Whether users may be waiting because of the fault, even if the ledger calls it masked.
    pub may_delay: bool,
    /// Whether the served count shows waiting users, and none has failed.
    pub are_users_waiting: bool,
    /// Whether the fault is present, and is the latest obstacle of a request of these users.
    pub holds_up_users: bool,
    /// Whether the service fails for as long as a harmed request stays in its window.
    pub has_window: bool,
    /// Whether many requests are queued, so that good answers are no sign of a recovery.
    pub is_congested: bool,
    /// Whether the fault has been over for too long to keep users waiting.
    is_long_over: bool,
    /// Whether the scene has an error.
    is_error_visible: bool,
    /// Whether the scene's error appeared with the fault's injection.
    has_present_error: bool,
    /// Whether the fault stops one of several nodes of a kind.
    pub hits_one_of_many: bool,
    /// Whether the fault is a quick restart that ended a harmful defect.
    pub is_cure: bool,
    /// Whether the fault stops a node that a harmful partition had isolated already.
    was_isolated: bool,
    /// Whether a fault that came after the end of this one has an error, but no failure.
    pub has_later_error: bool,
    /// Whether users are failing now, or damage remains.
    is_harm_visible: bool,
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
            let failed_since = other.reached(FaultStage::Failure).is_some_and(|it| it.time > start);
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
fn is_unsettled(fault: &FaultRecord) -> bool {
    fault.present
        && matches!(fault.stage(), FaultStage::Activated | FaultStage::Detected)
        && !fault.has(FaultStage::Masked)
}

/// How well a fault explains the harm that users suffer now. The first field that differs decides.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct CauseRank {
    has_done_damage: bool,
    stops_all_requests: bool,
    swamps_client: bool,
    is_decisive: bool,
    is_sufficient_obstacle: bool,
    is_sufficient: bool,
    is_sufficient_in_ledger: bool,
    is_dominant: bool,
    blocks_alone: bool,
    fails_alone: bool,
    joint_cause_index: usize,
    is_failing_action: bool,
    fails: bool,
}

fn rank_as_cause(faults: &[ShownFault], index: usize) -> CauseRank {
    let ShownFault { record, relevance, .. } = &faults[index];
    let fails = faults[index].is_blamed_now() && relevance.is_harm_visible && !relevance.is_cure;
    let stops_all = |it: &ShownFault| {
        it.relevance.stalls
            || it.relevance.stops_all_requests && it.relevance.is_harm_visible && it.is_blamed_now()
    };
    let is_stopped = faults.iter().any(stops_all);
    // One more stopped node explains nothing if an earlier fault had ended the service, and still suffices.
    let is_too_late = relevance.hits_one_of_many
        && faults[..index].iter().any(|it| {
            let failure = it.record.reached(FaultStage::Failure);
            it.record.present
                && it.relevance.is_sufficient
                && it.is_blamed_now()
                && failure.is_some_and(|it| it.time < record.introduced().time)
        });
    let is_sufficient = stops_all(&faults[index])
        || fails && !is_too_late && relevance.is_sufficient && (record.present || !is_stopped);
    let is_overtaken = is_stopped
        || !record.present
            && faults[index..].iter().any(|it| blocks(&it.record) && it.is_blamed_now());
    // A harmless cut or slowdown can shift the moments at which another fault makes users fail.
    let only_shifts = relevance.is_tolerated_alone
        && matches!(FaultAction::of(record).keyword, "cut" | "slow")
        && faults.iter().any(|it| {
            it.record.present
                && !blocks(&it.record)
                && it.is_blamed_now()
                && !it.relevance.is_tolerated_alone
        });
    let is_current = fails
        && (is_sufficient || !is_overtaken && !only_shifts)
        && (relevance.is_decisive || !relevance.was_isolated);
    // Of several faults that fail only together, the last one has tipped the balance.
    let is_outlasted = !record.present
        && faults.iter().any(|it| {
            blocks(&it.record)
                && it.relevance.is_decisive
                && it.record.has(FaultStage::Failure)
                && !it.relevance.is_tolerated_alone
        });
    let is_joint = is_current && relevance.is_decisive && !relevance.fails_alone && !is_outlasted;
    CauseRank {
        has_done_damage: fails && relevance.has_done_damage,
        stops_all_requests: relevance.stops_all_requests && fails,
        swamps_client: fails && relevance.swamps_client && relevance.is_decisive,
        is_sufficient_in_ledger: is_sufficient
            && !faults[index].untimed.contains(&FaultStage::Failure),
        is_decisive: is_current && relevance.is_decisive,
        is_sufficient_obstacle: is_sufficient && blocks(record),
        is_sufficient,
        is_dominant: is_current && relevance.is_dominant,
        blocks_alone: is_current && relevance.fails_alone && blocks(record),
        fails_alone: is_current && relevance.fails_alone,
        joint_cause_index: if is_joint { index } else { 0 },
        is_failing_action: fails && record.introduced().step > 0,
        fails,
    }
}

/// Returns whether a fault has only used up the redundancy that a later one needed.
fn only_weakens(faults: &[ShownFault], index: usize) -> bool {
    let ShownFault { record, relevance, .. } = &faults[index];
    let worst =
        if record.has(FaultStage::Failure) { FaultStage::Failure } else { FaultStage::Error };
    relevance.is_tolerated_alone
        && faults[index + 1..].iter().any(|it| {
            it.record.has(worst)
                && it.record.harms() == record.harms()
                && !it.relevance.is_superseded
                && !it.repeats(&faults[index])
        })
}

/// How much a fault's chain has to tell. The first field that differs decides.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct InterestRank {
    explains_wait: bool,
    harms: bool,
    explains_error: bool,
    is_failing_action: bool,
    fails: bool,
    earliest_failure: Option<Reverse<(Time, usize)>>,
    has_visible_failure: bool,
    is_present_or_had_error: bool,
    is_suspected: bool,
    is_action: bool,
    has_visible_error: bool,
    is_original: bool,
    can_matter: bool,
    harms_alone: bool,
    has_timed_error: bool,
    is_more_than_delay: bool,
    is_noteworthy: bool,
    is_still_unsettled: bool,
    latest_end: Option<Time>,
}

fn rank_by_interest(faults: &[ShownFault], index: usize) -> InterestRank {
    let fault @ ShownFault { record, is_bystander, relevance, .. } = &faults[index];
    let failure = record.reached(FaultStage::Failure);
    let is_action = record.introduced().step > 0;
    // Without requests, a weakness of the setup can neither do harm nor be seen to recover.
    let is_stale = !is_action
        && faults.iter().any(|it| it.relevance.stops_client)
        && !relevance.is_harm_visible;
    let is_overtaken = relevance.has_later_error && !relevance.is_harm_visible
        || relevance.is_long_over
            && faults.iter().any(|it| it.relevance.are_users_waiting && is_unsettled(&it.record));
    let fails = fault.is_blamed_now() && !is_stale && !is_overtaken && !relevance.is_cure;
    let is_present = record.present || relevance.keeps_node_down;
    let harms = record.harms()
        && !relevance.was_isolated
        && is_present
        && is_action
        && !only_weakens(faults, index);
    let is_newest_idle = faults.last().is_some_and(|it| {
        !it.record.has(FaultStage::Activated)
            && (blocks(record) || !FaultAction::of(&it.record).is_stop())
    });
    let have_all_ended = faults.iter().all(|it| it.record.harms() && !it.record.present);
    let is_repetition = faults.iter().any(|it| fault.repeats(it) && it.record.harms());
    // A system that is busy with a detected fault may keep users waiting for that reason.
    let is_reacting = faults.iter().any(|ShownFault { record, .. }| {
        record.present && record.harms() && record.has(FaultStage::Detected)
    });
    InterestRank {
        explains_wait: relevance.holds_up_users
            && blocks(record)
            && (!is_reacting || record.has(FaultStage::Detected) || !relevance.are_users_waiting)
            || relevance.are_users_waiting
                && relevance.swamps_client
                && !relevance.is_error_visible,
        harms,
        explains_error: !relevance.is_harm_visible
            && (harms && relevance.has_present_error
                || relevance.keeps_node_down && relevance.is_error_visible),
        is_failing_action: fails && is_action,
        fails,
        earliest_failure: failure.filter(|_| fails && harms).map(|it| Reverse((it.time, index))),
        has_visible_failure: failure.is_some()
            && relevance.is_harm_visible
            && (record.harms()
                || relevance.has_done_damage
                || !faults.iter().any(|it| it.record.harms())),
        is_present_or_had_error: record.has(FaultStage::Error) || record.present,
        is_suspected: !(*is_bystander || relevance.is_superseded),
        is_action,
        has_visible_error: record.harms() && relevance.is_error_visible,
        is_original: !is_repetition,
        can_matter: !relevance.is_moot || failure.is_some(),
        harms_alone: harms && !relevance.is_tolerated_alone,
        has_timed_error: harms && !fault.untimed.contains(&FaultStage::Error),
        is_more_than_delay: harms && FaultAction::of(record).keyword != "slow",
        is_noteworthy: !relevance.is_incidental,
        is_still_unsettled: is_newest_idle && is_unsettled(record),
        latest_end: record.ended.filter(|_| have_all_ended),
    }
}

/// Returns the index of the fault that best explains the present state: one that makes users fail, or else a present
/// one with an error or an unsettled effect, or else the newest. A weakness of the setup gives way to an action, and a
/// fault that has ended without harm comes last.
pub fn most_relevant_fault(faults: &[ShownFault]) -> Option<usize> {
    let rank = |index: &usize| (rank_as_cause(faults, *index), rank_by_interest(faults, *index));
    let chosen = (0..faults.len()).max_by_key(rank)?;
    // Of the actions whose failures ended together, a present and detected one still shapes the scene. Otherwise
    // the first one began the trouble.
    let recovery = |ShownFault { record, .. }: &ShownFault| {
        let is_over = record.has(FaultStage::Failure) && !record.harms();
        let last = record.reached(FaultStage::Recovered);
        last.filter(|_| is_over && record.introduced().step > 0).map(|it| it.time)
    };
    // An error that ended with such a failure counts as a part of it.
    let record = &faults[chosen].record;
    let error_end = record.reached(FaultStage::Recovered).filter(|_| !record.harms());
    let end = recovery(&faults[chosen]).or(error_end.map(|it| it.time));
    let end = end.filter(|_| !faults[chosen].relevance.keeps_node_down);
    let together = (0..faults.len()).filter(|it| end.is_some() && recovery(&faults[*it]) == end);
    let order = |index: &usize| {
        let record = &faults[*index].record;
        (
            only_weakens(faults, *index),
            !(record.present && record.has(FaultStage::Detected)),
            record.reached(FaultStage::Failure).map(|it| it.time),
        )
    };
    let chosen = together.min_by_key(order).unwrap_or(chosen);
    // The recovery from an earlier crash must not stand beside the same node's present one.
    let record = &faults[chosen].record;
    let is_over = !record.present && !record.harms();
    let recurs = |it: &ShownFault| is_over && blocks(&it.record) && it.record.what == record.what;
    faults.iter().position(recurs).or(Some(chosen))
}
