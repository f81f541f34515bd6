//! Sets and fires timers.

use std::fmt::Display;
use std::ops::Range;

use super::{Core, PendingTimer, Slot, reserve_if_empty};
use crate::phrase;
use crate::rng::{Purpose, Rng};
use crate::time::Span;
use crate::trace::{Cause, Held, TimerSet};
use crate::view::Condition;
use crate::world::StepKind;
use crate::world::nodes::{HandlerCall, Nodes};
use crate::world::queue::{Event, EventKind};

impl Core {
    /// Replaces the node's timer at `index`, or appends a new timer if `index` is `None`. `name` is used in the step's
    /// record.
    pub fn set_timer(
        &mut self,
        slot: usize,
        index: Option<usize>,
        range: Range<Span>,
        name: &dyn Display,
    ) {
        let parent = self.last_step.index;
        let origin = self.origin;
        let Slot { id, timers, clock, random_draws, .. } = &mut self.slots[slot];
        let wait = if range.end.0 > range.start.0 + 1 {
            let mut rng = Rng::new(self.seed, Purpose::Node(*id), *random_draws);
            *random_draws += 1;
            rng.span(&range)
        } else {
            range.start
        };

        let due = self.now + clock.global_span(wait);
        let seq = self.queue.allocate_seq();
        let queued_event = match index.map(|index| timers[index].queued_event) {
            Some(event) if event.0 <= due => event,
            Some(_) | None => {
                let kind = EventKind::Timer(slot as u16);
                self.queue.push_with_seq(Event { time: due, seq, kind });
                (due, seq)
            }
        };

        let range = (range.start, Span(range.end.0.saturating_sub(1)).max(range.start));
        let pending =
            PendingTimer { range, set_at: self.now, due, seq, queued_event, parent, origin };
        match index {
            Some(index) => timers[index] = pending,
            None => timers.push(pending),
        }

        if let Some(record) = self.full_record() {
            reserve_if_empty(&mut record.timers, 1);
            record.timers.push(TimerSet { name: name.to_string(), range, drawn: wait });
        }
    }

    pub(super) fn handle_timer(
        &mut self,
        nodes: &mut dyn Nodes,
        slot: usize,
        seq: u64,
        recording: bool,
    ) {
        let timers = &mut self.slots[slot].timers;
        let index = timers.iter().position(|pending| pending.seq == seq);
        let index = index.expect("outdated events are taken out of the queue");
        let parent = Some(timers[index].parent);
        let name = recording.then(|| {
            if self.is_outline { String::new() } else { nodes.timer_name(slot, index).to_string() }
        });

        if self.slots[slot].condition == Condition::Paused {
            let cause = name.map(|name| Cause::Held(Held::Timer(name)));
            self.begin_step(nodes, Some(slot), StepKind::Held, parent, cause);
            let timer = nodes.timer_name(slot, index);
            let event = (EventKind::Timer(slot as u16), seq);
            return self.hold_event(slot, event, &|| {
                phrase!("its {timer} timer waits", timer = timer.to_string())
            });
        }

        self.begin_step(nodes, Some(slot), StepKind::Timer, parent, name.map(Cause::Timer));
        if let Some(fault) = self.slots[slot].skew_fault {
            let timer = nodes.timer_name(slot, index);
            let note =
                || phrase!("its {timer} timer ran on a skewed clock", timer = timer.to_string());
            self.ledger.record_activation(fault, self.last_step_position(), &note);
        }
        self.fire_timer(nodes, slot, index);
    }

    /// Fires the node's timer at this index.
    pub(crate) fn fire_timer(&mut self, nodes: &mut dyn Nodes, slot: usize, index: usize) {
        self.origin = self.slots[slot].timers.swap_remove(index).origin;
        self.call_handler(nodes, slot, HandlerCall::Timer(index));
    }
}
