//! The world's bookkeeping for each node.

use crate::id::{FaultId, NodeId, StepIndex};
use crate::time::{Span, Time};
use crate::view::Condition;
use crate::world::lab_faults::LabFault;
use crate::world::queue::EventKind;

/// The world's bookkeeping for one node: everything except its protocol state and its disk.
#[derive(Clone)]
pub struct Slot {
    pub id: NodeId,
    /// Whether the node has ever started.
    pub started: bool,
    pub restart_count: u64,
    pub condition: Condition,
    /// The pending timers. `Nodes` stores their kinds at the same indices.
    pub timers: Vec<PendingTimer>,
    pub clock: Clock,
    pub random_draws: u64,
    pub processing_delay: Span,
    pub disk_delay: Span,
    /// When a slow node finishes its current event. Further events wait until then.
    pub busy_until: Time,
    /// The events that arrived while the node was paused, in order, with their sequence numbers.
    pub held_events: Vec<(EventKind, u64)>,
    pub suspects: Vec<NodeId>,
    /// The crash or pause that currently stops the node, if any.
    pub down_fault: Option<FaultId>,
    /// Whether the node has crashed itself. `down_fault` then lies elsewhere, and a restart does not end it.
    pub has_crashed_itself: bool,
    pub slow_fault: Option<FaultId>,
    pub slow_disk_fault: Option<FaultId>,
    pub skew_fault: Option<FaultId>,
    pub wipe_fault: Option<FaultId>,
    /// The lab-specific faults, which last until the node no longer has an [active fault](Nodes::has_active_fault). A
    /// crash is listed here too if the machine has restarted but its software is still down.
    pub lab_faults: Vec<LabFault>,
    /// The faults that have no effect until a trigger condition occurs, each with the step that injected it. They stay
    /// listed after they have been triggered.
    pub dormant_faults: Vec<(StepIndex, FaultId)>,
    /// The node's most recently ended fault and its end time. It explains suspicions that are raised shortly
    /// afterwards.
    pub ended_fault: Option<(FaultId, Time)>,
}

/// A pending timer.
#[derive(Clone, Copy, Debug)]
pub struct PendingTimer {
    pub range: (Span, Span),
    pub set_at: Time,
    pub due: Time,
    pub seq: u64,
    /// The time and sequence number of the timer's queue event. When a timer is postponed, its event stays in the
    /// queue, and is rescheduled only when it reaches the front. A timeout that every heartbeat resets thus costs one
    /// event instead of hundreds.
    pub queued_event: (Time, u64),
    /// The step that set the timer.
    pub parent: StepIndex,
    /// The origin of the request that this step worked for.
    pub origin: Time,
}

/// A node's clock: it showed `local` at the world time `global`, and has run with a skew of `ppm` since then.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clock {
    pub ppm: i32,
    pub local: Time,
    pub global: Time,
}

impl Slot {
    pub(super) fn new(id: NodeId) -> Slot {
        Slot {
            id,
            started: false,
            restart_count: 0,
            condition: Condition::Up,
            timers: Vec::new(),
            clock: Clock::default(),
            random_draws: 0,
            processing_delay: Span::ZERO,
            disk_delay: Span::ZERO,
            busy_until: Time::ZERO,
            held_events: Vec::new(),
            suspects: Vec::new(),
            down_fault: None,
            has_crashed_itself: false,
            slow_fault: None,
            slow_disk_fault: None,
            skew_fault: None,
            wipe_fault: None,
            lab_faults: Vec::new(),
            dormant_faults: Vec::new(),
            ended_fault: None,
        }
    }
}

impl Clock {
    pub(crate) fn local_time(&self, now: Time) -> Time {
        let elapsed = now.since(self.global);
        if self.ppm == 0 {
            return self.local + elapsed;
        }
        let rate = (1_000_000 + i64::from(self.ppm)) as u128;
        self.local + Span((u128::from(elapsed.0) * rate / 1_000_000) as u64)
    }

    /// Converts a duration on this clock to world time, rounding up.
    pub(crate) fn global_span(&self, local: Span) -> Span {
        if self.ppm == 0 {
            return local;
        }
        let rate = (1_000_000 + i64::from(self.ppm)) as u128;
        let global = (u128::from(local.0) * 1_000_000).div_ceil(rate);
        Span(u64::try_from(global).unwrap_or(u64::MAX))
    }
}
