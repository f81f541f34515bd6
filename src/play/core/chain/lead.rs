//! Chooses the fault that the chain shows, and that the headline names first.

use std::cmp::Reverse;

use faultline_sim::Time;
use faultline_sim::faults::{FaultRecord, FaultStage};

use super::ShownFault;
use super::relevance::{blocks, is_unsettled};
use crate::fault_action::FaultAction;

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

/// Returns whether a fault has cured a defect, or replaced a crashed node with an empty one, and harmed nobody.
fn is_repair(faults: &[ShownFault], index: usize) -> bool {
    let record = &faults[index].record;
    (FaultAction::of(record).keyword == "wipe" || faults[index].relevance.is_cure)
        && !record.has(FaultStage::Failure)
        && faults[..index].iter().any(|it| {
            it.record.ended == Some(record.introduced().time) && it.record.has(FaultStage::Error)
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
    has_something_to_show: bool,
    is_still_unsettled: bool,
    is_present_or_had_effect: bool,
    latest_end: Option<Time>,
}

fn rank_by_interest(faults: &[ShownFault], index: usize) -> InterestRank {
    let fault @ ShownFault { record, is_bystander, relevance, .. } = &faults[index];
    let failure = record.reached(FaultStage::Failure);
    let is_action = record.introduced().step > 0;
    // A weakness of the setup is not seen to recover without requests, or soon after another failure.
    let has_failed_since = |it: &FaultRecord| {
        it.reached(FaultStage::Failure).map(|it| it.time) > failure.map(|it| it.time)
    };
    let is_stale = !is_action
        && faults.iter().any(|it| {
            blocks(&it.record) && it.record.has(FaultStage::Activated)
                || it.relevance.stops_client
                || has_failed_since(&it.record)
        })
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
        is_present_or_had_error: record.has(FaultStage::Error)
            || record.present
            || relevance.has_held_up,
        is_suspected: !(*is_bystander || relevance.is_superseded),
        is_action,
        has_visible_error: record.harms() && relevance.is_error_visible,
        is_original: !is_repetition,
        can_matter: !relevance.is_moot || failure.is_some(),
        harms_alone: harms && !relevance.is_tolerated_alone,
        has_timed_error: harms && !fault.untimed.contains(&FaultStage::Error),
        is_more_than_delay: harms && FaultAction::of(record).keyword != "slow",
        is_noteworthy: !relevance.is_incidental || relevance.has_held_up,
        has_something_to_show: !relevance.is_incidental || record.has(FaultStage::Error),
        is_still_unsettled: is_newest_idle && is_unsettled(record),
        is_present_or_had_effect: record.present || record.has(FaultStage::Activated),
        latest_end: record.ended.filter(|_| have_all_ended),
    }
}

/// Returns the index of the fault that best explains the present state: one that makes users fail, or else a present
/// one with an error or an unsettled effect, or else the newest. A weakness of the setup gives way to an action, and a
/// fault that has ended without harm comes last.
pub fn most_relevant_fault(faults: &[ShownFault]) -> Option<usize> {
    let rank = |index: &usize| (rank_as_cause(faults, *index), rank_by_interest(faults, *index));
    let candidates = || (0..faults.len()).filter(|it| !faults[*it].relevance.role.is_outweighed);
    let chosen = candidates().max_by_key(|it| (!is_repair(faults, *it), rank(it)))?;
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
    let together = candidates().filter(|it| end.is_some() && recovery(&faults[*it]) == end);
    let order = |index: &usize| {
        let record = &faults[*index].record;
        (
            only_weakens(faults, *index),
            !(record.present && record.has(FaultStage::Detected)),
            record.reached(FaultStage::Failure).map(|it| it.time),
        )
    };
    let chosen = together.min_by_key(order).unwrap_or(chosen);
    // If the same node has crashed again, show that crash instead of the earlier recovery.
    let record = &faults[chosen].record;
    let is_over = !record.present && !record.harms();
    let recurs = |it: &ShownFault| is_over && blocks(&it.record) && it.record.what == record.what;
    faults.iter().position(recurs).or(Some(chosen))
}
