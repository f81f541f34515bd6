//! The order service, with its faults.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, StepIndex, Time, exactly};

use super::faults::{ActivationCondition, FailureEffect, Fault, FaultKind, RestartClears};
use super::message::{Command, Msg, Timer, Visit};
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

/// Processing time of an order.
const PROCESSING_TIME: Span = Span::from_ms(40);

#[derive(Clone, Debug, Default)]
pub struct OrderService {
    pub defects: Vec<Defect>,
    /// Orders in progress, oldest first, each with its sender and completion time.
    orders_in_progress: VecDeque<(NodeId, Visit, Time)>,
    last_order_at: Time,
    /// The fault that has made the service hang, if any.
    pub hang_cause: Option<Fault>,
    /// Number of completed orders.
    pub orders_completed: u64,
    /// The most recently accepted order.
    pub last_accepted_order: Option<Visit>,
}

/// A fault in this service, with the damage that it has done since the service started.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Defect {
    pub fault: Fault,
    /// The step that injected the fault.
    injected_at: StepIndex,
    pub is_active: bool,
    /// Whether the fault has been fixed. Its damage remains until a restart.
    pub is_fixed: bool,
    /// Accumulated damage, in thousandths of the fault's unit.
    pub damage: u64,
}

impl Defect {
    fn kind(&self) -> &'static FaultKind {
        self.fault.kind()
    }

    /// Returns whether the damage has made the service's state wrong.
    pub fn is_error(&self) -> bool {
        self.damage >= self.kind().error_threshold()
    }

    fn activate(&mut self, cx: &mut Cx<'_, Node>) {
        if !self.is_active {
            self.is_active = true;
            cx.activate_dormant_fault(self.injected_at);
            let FaultKind { title: fault, condition, .. } = self.kind();
            match condition {
                ActivationCondition::ManyOrders => fire!(cx, TakeEffect::ManyOrders, fault),
                ActivationCondition::ConcurrentOrders => {
                    fire!(cx, TakeEffect::ConcurrentOrders, fault)
                }
                ActivationCondition::UnusualOrder => {
                    fire!(cx, TakeEffect::UnusualOrder, fault)
                }
                ActivationCondition::Restart => fire!(cx, TakeEffect::Restart, fault),
            }
        }
    }

    /// Reduces the damage by the amount cleaned up during `since`, the time since the previous order. Then, if
    /// `is_triggered` is true, adds the damage that one order causes.
    fn accumulate_damage(&mut self, since: Span, is_triggered: bool) {
        let kind = self.kind();
        let cleaned = kind.cleanup_per_second.saturating_mul(since.us()) / 1_000_000;
        self.damage = self.damage.saturating_sub(cleaned);
        if is_triggered && !self.is_fixed {
            self.damage = (self.damage + kind.damage_per_order).min(kind.failure_threshold());
        }
    }
}

impl NodeRole<Node> for OrderService {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Order(visit) => self.on_order(from, visit, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.complete_next_order(cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Restart => self.restart(cx),
            Command::Mend => {
                self.fix_faults(None, cx);
                self.restart(cx);
            }
            Command::Fix(fault) => self.fix_faults(Some(fault), cx),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        let injected_at = cx.unique();
        let index = self.defects.iter().position(|defect| defect.fault == fault);
        if index.is_some_and(|index| !self.defects[index].is_fixed) {
            cx.cure_dormant_fault(injected_at);
            return fire!(cx, FaultIsThere, fault = fault.kind().title);
        }

        // An earlier, fixed fault of the same kind may have left damage behind.
        let damage = index.map_or(0, |index| self.defects.remove(index).damage);
        let mut defect = Defect { fault, injected_at, is_active: false, is_fixed: false, damage };
        fire!(cx, AddFault, description = fault.kind().description.trim_end_matches('.'));
        if cx.config().has(Flaw::ActsAtOnce) {
            defect.activate(cx);
        }

        self.defects.push(defect);
        self.persist_defects(cx);
    }

    fn has_active_fault(&self) -> bool {
        self.hang_cause.is_some()
    }
}

impl OrderService {
    /// Starts the process with the faults that persist in its code, files and hardware.
    pub fn start(mut defects: Vec<Defect>, cx: &mut Cx<'_, Node>) -> OrderService {
        let in_memory = |defect: &mut Defect| defect.kind().restart_clears == RestartClears::Fault;
        let cleared: Vec<Defect> = defects.extract_if(.., in_memory).collect();
        cleared.iter().for_each(|defect| cx.cure_dormant_fault(defect.injected_at));

        let mut service =
            OrderService { defects, last_order_at: cx.now(), ..OrderService::default() };
        fire!(cx, StartService, faults = service.defects.len());
        for defect in &mut service.defects {
            if defect.kind().condition == ActivationCondition::Restart && !defect.is_fixed {
                defect.damage = defect.kind().failure_threshold();
                defect.activate(cx);
            } else if defect.kind().restart_clears == RestartClears::Nothing && defect.is_error() {
                defect.activate(cx);
            }
        }

        if !cleared.is_empty() {
            service.persist_defects(cx);
        }
        service
    }

    /// Returns the defect that is closest to its damage limit. Only defects that have made the service's state wrong
    /// are considered.
    pub fn most_damaging_defect(&self) -> Option<&Defect> {
        let wrong = self.defects.iter().filter(|defect| defect.is_error());
        wrong.max_by_key(|defect| 1_000 * defect.damage / defect.kind().failure_threshold())
    }

    /// Saves the state that survives a restart: the faults, without their damage.
    fn persist_defects(&self, cx: &mut Cx<'_, Node>) {
        let keeps_memory = cx.config().has(Flaw::KeepsMemory);
        let kept = self.defects.iter().filter(|defect| !defect.is_fixed || keeps_memory);
        let damage = |defect: &Defect| if keeps_memory { defect.damage } else { 0 };
        let kept = kept.map(|it| Defect { is_active: false, damage: damage(it), ..*it });
        cx.save(kept.collect());
    }

    fn restart(&mut self, cx: &mut Cx<'_, Node>) {
        self.persist_defects(cx);
        let keeps_memory = cx.config().has(Flaw::KeepsMemory);
        let mut defects = std::mem::take(&mut self.defects);
        defects.retain(|defect| !defect.is_fixed || keeps_memory);
        for defect in &mut defects {
            defect.is_active = false;
            match defect.kind().restart_clears {
                _ if keeps_memory => {}
                RestartClears::Nothing => {
                    defect.accumulate_damage(cx.now().since(self.last_order_at), false)
                }
                RestartClears::Damage | RestartClears::Fault => defect.damage = 0,
            }
        }

        cx.cancel_timer(Timer::Work);
        *self = OrderService::start(defects, cx);
    }

    /// Fixes the fault given in `only`, or all faults if `only` is `None`.
    fn fix_faults(&mut self, only: Option<Fault>, cx: &mut Cx<'_, Node>) {
        let these = |defect: &&mut Defect| {
            !defect.is_fixed && only.is_none_or(|fault| defect.fault == fault)
        };
        let mut count = 0;
        for defect in self.defects.iter_mut().filter(these) {
            defect.is_fixed = true;
            cx.cure_dormant_fault(defect.injected_at);
            count += 1;
        }

        match (count, only) {
            (0, None) => fire!(cx, NothingToFix::All),
            (0, Some(fault)) => fire!(cx, NothingToFix::One, fault = fault.kind().title),
            (_, None) => fire!(cx, FixFault::All),
            (_, Some(fault)) => fire!(cx, FixFault::One, fault = fault.kind().title),
        }
        self.persist_defects(cx);
    }

    fn on_order(&mut self, from: NodeId, visit: Visit, cx: &mut Cx<'_, Node>) {
        if let Some(fault) = self.hang_cause {
            return fire!(cx, NoAnswer, fault = fault.kind().title);
        }

        let since = cx.now().since(self.last_order_at);
        let busy = !self.orders_in_progress.is_empty();
        self.last_order_at = cx.now();
        self.last_accepted_order = Some(visit);
        for defect in &mut self.defects {
            let kind = defect.kind();
            defect.accumulate_damage(
                since,
                match kind.condition {
                    ActivationCondition::ManyOrders => true,
                    ActivationCondition::ConcurrentOrders => busy,
                    ActivationCondition::UnusualOrder => visit.is_unusual,
                    ActivationCondition::Restart => false,
                },
            );

            if defect.damage >= kind.activation_threshold() && !defect.is_fixed {
                defect.activate(cx);
            }
            if kind.effect == FailureEffect::SellsTwice && busy && !defect.is_fixed {
                fire!(cx, SellTwice, number = visit.number);
            }

            if kind.effect == FailureEffect::Hangs && defect.damage >= kind.failure_threshold() {
                self.hang_cause = Some(defect.fault);
            }
        }

        if cx.config().has(Flaw::KeepsMemory) {
            self.persist_defects(cx);
        }

        if let Some(fault) = self.hang_cause {
            let kind = fault.kind();
            self.orders_in_progress.clear();
            cx.cancel_timer(Timer::Work);
            return fire!(cx, StandStill, reading = kind.gauge_text(kind.failure_threshold()));
        }
        if busy && cx.config().has(Flaw::RefusesWhenBusy) {
            fire!(cx, RefuseOrder::Busy);
            return cx.send(from, Msg::Error(visit));
        }

        fire!(cx, TakeOrder, number = visit.number);
        self.orders_in_progress.push_back((from, visit, cx.now() + PROCESSING_TIME));
        if !busy {
            cx.set_timer(Timer::Work, exactly(PROCESSING_TIME));
        }
    }

    /// Completes the oldest order in progress.
    fn complete_next_order(&mut self, cx: &mut Cx<'_, Node>) {
        let Some((from, visit, _)) = self.orders_in_progress.pop_front() else { return };
        match self.blocking_fault(visit) {
            Some(kind) => {
                fire!(cx, RefuseOrder::Damaged, number = visit.number, fault = kind.title);
                cx.send(from, Msg::Error(visit));
            }
            None => {
                self.orders_completed += 1;
                fire!(cx, AnswerOrder, number = visit.number);
                cx.send(from, Msg::Done(visit));
            }
        }

        if let Some((_, _, due)) = self.orders_in_progress.front() {
            cx.set_timer(Timer::Work, exactly(due.since(cx.now())));
        }
    }

    /// Returns the kind of fault that prevents this order from succeeding, if any.
    fn blocking_fault(&self, visit: Visit) -> Option<&'static FaultKind> {
        let hits = |defect: &&Defect| match (defect.kind().effect, defect.kind().condition) {
            (FailureEffect::RefusesDamaged, ActivationCondition::Restart) => defect.damage > 0,
            // Each person orders from one of the ten price lists, and each whole unit of damage corrupts one more
            // list.
            (FailureEffect::RefusesDamaged, _) => {
                (visit.person_index() as u64) < defect.damage / 1_000
            }
            (FailureEffect::RefusesWhenFull, _) => {
                defect.damage >= defect.kind().failure_threshold()
            }
            (FailureEffect::Hangs | FailureEffect::SellsTwice, _) => false,
        };

        self.defects.iter().find(hits).map(Defect::kind)
    }
}
