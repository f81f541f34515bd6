//! Replays a run with only one of its faults. The ledger of such a run has no other suspect, so its verdict is reliable.

use faultline_kit::Run;
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Audience, NodeId, Service, Span, StepIndex, Time};

use super::replay::{Replay, failing_percent, recent_failing_percent};
use super::symptoms::Symptoms;
use crate::headline::has_goal_window;
use crate::{Recorded, Session};

/// The ledger is read after the last step in each interval of this length, because reading it copies every record.
const INTERVAL: Span = Span::from_ms(20);

/// A service has stalled if it holds up this many requests, and has served none for [`STALL`].
const STALLED_REQUESTS: u32 = 10;
const STALL: Span = Span::from_ms(500);

/// Returns whether faults hold up many requests.
pub(super) fn has_backlog(run: &dyn Run) -> bool {
    run.requests().is_some_and(|log| log.held_up(run.now(), false) >= STALLED_REQUESTS)
}

/// Returns whether many requests have waited for a noticeable time, whatever the reason.
pub(super) fn is_congested(run: &dyn Run) -> bool {
    run.requests().is_some_and(|log| log.held_up(run.now(), true) >= STALLED_REQUESTS)
}

/// What a fault has done by some instant, if it is the only one.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Alone {
    pub error_at: Option<Time>,
    pub failure_at: Option<Time>,
    pub detection: Option<(Time, Option<NodeId>)>,
    pub recovered_at: Option<Time>,
    /// Whether the service has stalled, even if no request has reached its deadline yet.
    pub stalls: bool,
    /// Whether any request is held up.
    pub delays: bool,
    pub is_present: bool,
    /// Whether the system has masked it, or has recovered from it.
    pub is_overcome: bool,
    /// Whether its error or failure goes on.
    pub harms: bool,
    /// The percentage of users who are failing, if its failure goes on.
    pub failing: Option<u64>,
    /// The same, including the users who are held up.
    pub unserved: Option<u64>,
}

impl Alone {
    fn of(run: &dyn Run, since: Time) -> Alone {
        let faults = run.faults();
        let own = || faults.iter().filter(|it| it.introduced().time >= since);
        let first = |stage| {
            own().flat_map(|it| &it.history).filter(|it| it.stage == stage).min_by_key(|it| it.time)
        };
        let fails = own().any(|it| it.harms() && it.has(FaultStage::Failure));
        let is_recent = |it: &Service| !has_goal_window(it) || recent_failing_percent(run) > 0;
        let service = fails.then(|| run.service()).filter(|it| it.failed && is_recent(it));
        Alone {
            error_at: first(FaultStage::Error).map(|it| it.time),
            failure_at: first(FaultStage::Failure).map(|it| it.time),
            detection: first(FaultStage::Detected).map(|it| (it.time, it.by)),
            recovered_at: first(FaultStage::Recovered).map(|it| it.time),
            stalls: has_backlog(run),
            delays: run.requests().is_some_and(|log| log.held_up(run.now(), false) > 0),
            is_present: own().any(|it| it.present),
            is_overcome: own()
                .all(|it| matches!(it.stage(), FaultStage::Masked | FaultStage::Recovered)),
            harms: own().any(FaultRecord::harms),
            failing: service.as_ref().map(|_| recent_failing_percent(run)),
            unserved: service.map(|it| {
                let held_up = run.requests().map_or(0, |log| log.held_up(run.now(), true));
                let is_crowd =
                    run.requests().is_some_and(|log| matches!(log.audience(), Audience::Crowd(_)));
                let total = it.total + if is_crowd { held_up } else { 0 };
                failing_percent(&Service { failing: total.min(it.failing + held_up), total, ..it })
            }),
        }
    }
}

/// The replay of one fault without the others.
pub(super) struct Solo {
    pub replay: Replay,
    /// When the fault was injected.
    since: Time,
    /// Each verdict that differs from its predecessor, with its time.
    verdicts: Vec<(Time, Alone)>,
}

impl Solo {
    pub fn new(session: &Session, first: &Recorded, omitted: Vec<StepIndex>, since: Time) -> Solo {
        let mut replay = Replay::new(session, first, omitted);
        replay.errors.turn_off();
        Solo { replay, verdicts: Vec::new(), since }
    }

    /// Returns the description of the first error that the replay has had since a time.
    pub fn first_error(&self, since: Time) -> Option<String> {
        let entries = self.replay.run.faults().into_iter().flat_map(|it| it.history);
        let errors = entries.filter(|it| it.stage == FaultStage::Error && it.time >= since);
        errors.min_by_key(|it| it.time).map(|it| it.note)
    }

    fn advance(&mut self, session: &Session, end: Time) -> Time {
        let Solo { replay, verdicts, since } = self;
        replay.advance(session, end, &mut |run| {
            if run.next_at().is_some_and(|next| next.0 / INTERVAL.0 == run.now().0 / INTERVAL.0) {
                return;
            }
            let alone = Alone::of(run, *since);
            if verdicts.last().is_none_or(|it| it.1 != alone) {
                verdicts.push((run.now(), alone));
            }
        })
    }

    pub fn symptoms(&mut self, session: &Session, time: Time) -> Option<Symptoms> {
        self.advance(session, time);
        self.replay.symptoms(session, time)
    }

    /// Returns the verdict on a fault just before `end`. Beyond the step limit, the last one holds until the next input.
    pub fn verdict(&mut self, session: &Session, fault: &FaultRecord, end: Time) -> Option<Alone> {
        let covered = self.advance(session, end);
        let Solo { replay, verdicts, .. } = self;
        let before = |end| verdicts[..verdicts.partition_point(|it| it.0 < end)].last();
        let (_, mut alone) = *before(end)?;
        alone.stalls &= replay.before(covered).served
            == replay.before(Time(covered.0.saturating_sub(STALL.0))).served;
        // A fault that another one has replaced never ends in the replay.
        if !fault.present && alone.is_present || end < session.run().now() {
            (alone.harms, alone.failing, alone.unserved) = (false, None, None);
        }
        session.inputs().all(|it| !(covered..end).contains(&it.time)).then_some(alone)
    }
}
