//! The shop, which saves orders and publishes them.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, RequestTrace, Span, Time, exactly};

use super::config::{Ordering, REPLY_TIMEOUT, WriteMode};
use super::message::{Command, Fault, Msg, QUEUE, Timer};
use super::node::{Disk, Node};
use super::rules::reasons;
use super::variants::Flaw;

const PUBLISH_DELAY: Span = Span::from_ms(100);
/// With this many unpublished orders, the shop takes no more.
const ROWS_MAX: usize = 30;

#[derive(Clone, Debug)]
pub struct Shop {
    pub rows: Vec<Row>,
    saved_order: u64,
    /// Order numbers follow the clock, so they stay unique even if the disk is lost.
    next_order: u64,
    crashes_after_write: bool,
}

/// An order that the queue has not confirmed.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    pub order: u64,
    pub mode: WriteMode,
    due: Time,
    is_sent: bool,
    trace: RequestTrace,
}

impl Row {
    fn new(order: u64, mode: WriteMode, cx: &Cx<'_, Node>) -> Row {
        Row { order, mode, due: cx.now() + PUBLISH_DELAY, is_sent: false, trace: cx.trace() }
    }
}

/// Returns how many of the oldest rows may be published. Under strict ordering, none may overtake the first.
fn publishable_rows(cx: &Cx<'_, Node>) -> usize {
    if cx.config().ordering == Ordering::Strict { 1 } else { ROWS_MAX }
}

impl Shop {
    pub fn start(disk: &Disk, cx: &mut Cx<'_, Node>) -> Shop {
        let rows =
            disk.outbox.iter().map(|order| Row::new(*order, WriteMode::Outbox, cx)).collect();
        let mut shop =
            Shop { rows, saved_order: disk.saved_order, next_order: 0, crashes_after_write: false };
        shop.await_order(cx);
        shop.schedule_publishing(cx);
        shop
    }

    fn await_order(&mut self, cx: &mut Cx<'_, Node>) {
        let pause = cx.config().pause.0;
        self.next_order = cx.now().0 / pause + 1;
        cx.set_timer(Timer::Order, exactly(Time(self.next_order * pause).since(cx.now())));
    }

    fn take_order(&mut self, cx: &mut Cx<'_, Node>) {
        let order = self.next_order;
        let mode = cx.config().publish;
        self.await_order(cx);
        if self.next_order == order {
            return;
        }
        if self.rows.len() >= ROWS_MAX {
            return fire!(cx, DeferOrder::Full, order);
        }

        cx.begin_request();
        self.rows.push(Row::new(order, mode, cx));
        if mode == WriteMode::PublishFirst {
            return fire!(cx, DeferOrder::Unsaved, order);
        }

        self.confirm(order, mode, cx);
        self.crash_if_planned(cx);
    }

    fn confirm(&mut self, order: u64, mode: WriteMode, cx: &mut Cx<'_, Node>) {
        match mode {
            WriteMode::Outbox => fire!(cx, Confirm::WithRow, order),
            WriteMode::SaveFirst | WriteMode::PublishFirst => fire!(cx, Confirm::Alone, order),
        }
        self.saved_order = order;
        self.save(cx);
    }

    fn publish(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(row) = self.rows.iter_mut().take(publishable_rows(cx)).min_by_key(|row| row.due)
        else {
            return;
        };

        let Row { order, mode, is_sent, trace, .. } = *row;
        row.due = cx.now() + REPLY_TIMEOUT;
        row.is_sent = true;
        cx.resume(trace);
        fire!(cx, Publish, order);
        cx.send(QUEUE, Msg::Publish(order));

        if is_sent {
            cx.time_out(QUEUE, REPLY_TIMEOUT);
        }
        if mode == WriteMode::Outbox && cx.config().has(Flaw::ClearsOutboxEarly) {
            self.rows.retain(|row| row.order != order);
            self.save(cx);
        }

        if mode == WriteMode::PublishFirst {
            self.crash_if_planned(cx);
        }
    }

    fn schedule_publishing(&self, cx: &mut Cx<'_, Node>) {
        match self.rows.iter().take(publishable_rows(cx)).map(|row| row.due).min() {
            Some(due) => cx.set_timer(Timer::Publish, exactly(due.since(cx.now()))),
            None => cx.cancel_timer(Timer::Publish),
        }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        let outbox = self
            .rows
            .iter()
            .filter(|row| row.mode == WriteMode::Outbox)
            .map(|row| row.order)
            .collect();
        cx.save(Disk { saved_order: self.saved_order, outbox, ..Disk::default() });
    }

    fn crash_if_planned(&self, cx: &mut Cx<'_, Node>) {
        if self.crashes_after_write {
            cx.activate_fault("");
            cx.crash();
        }
    }
}

impl NodeRole<Node> for Shop {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Stored(order) = msg else { return };
        let Some(index) = self.rows.iter().position(|row| row.order == order) else {
            return fire!(cx, Ignore::Reply, order);
        };

        fire!(cx, StopPublishing, order);
        match self.rows.remove(index).mode {
            WriteMode::Outbox => self.save(cx),
            WriteMode::SaveFirst => {}
            WriteMode::PublishFirst => self.confirm(order, WriteMode::PublishFirst, cx),
        }
        self.schedule_publishing(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        if timer == Timer::Order {
            self.take_order(cx)
        } else {
            self.publish(cx)
        }
        self.schedule_publishing(cx);
    }

    fn on_command(&mut self, _: Command, _: &mut Cx<'_, Node>) {
        self.crashes_after_write = false;
    }

    fn on_fault(&mut self, _: Fault, _: &mut Cx<'_, Node>) {
        self.crashes_after_write = true;
    }

    fn has_active_fault(&self) -> bool {
        self.crashes_after_write
    }
}
