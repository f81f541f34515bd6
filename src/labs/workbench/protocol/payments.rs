//! The payment service that is called by the circuit breaker and retry programs.

use monty_types::MontyObject;

use faultline_kit::{NodeRole, fire};
use faultline_sim::rng::mix;
use faultline_sim::{Field, Look, NodeId, NodeView, Ppm, SharedVec, msg};

use super::message::{Msg, PaymentError, PlainValue};
use super::node::{Command, Context, Disk, Fault, Node};
use super::rules::reasons;

#[derive(Clone, Debug)]
pub struct PaymentService {
    pub charges: SharedVec<Charge>,
    /// The share of calls that fails.
    pub failure_rate: Ppm,
    /// Accumulator that spreads failures evenly. Each call adds the success rate to the accumulator. If the sum reaches
    /// 100 %, the call succeeds and 100 % is subtracted.
    success_credit: u32,
    /// The order id in the last call, if that call contained one.
    pub last_order: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Charge {
    pub order: u64,
    /// The caller's idempotency key.
    key: Option<MontyObject>,
}

/// Returns the receipt for a paid order. The receipt is derived from a hash of the order id, so that a program cannot
/// produce a valid receipt by accident.
pub fn receipt(order: u64) -> PlainValue {
    PlainValue::from_text(format!("receipt {:04}", mix(order) % 10_000))
}

impl NodeRole<Node> for PaymentService {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: Context<'_, '_>) {
        let Msg::Word { value, call, .. } = msg else { return };
        match (self.charge(&value, cx), call) {
            (Ok(value), Some(call)) => cx.send(from, Msg::Answer { value, call }),
            (Err(error), Some(call)) => cx.send(from, Msg::Error { error, call }),
            (_, None) => {}
        }
    }

    fn on_command(&mut self, _: Command, _: Context<'_, '_>) {
        self.set_failure_rate(Ppm::NEVER);
    }

    fn on_fault(&mut self, fault: Fault, _: Context<'_, '_>) {
        if let Fault::Failing(share) = fault {
            self.set_failure_rate(share);
        }
    }

    fn has_active_fault(&self) -> bool {
        self.failure_rate != Ppm::NEVER
    }
}

impl PaymentService {
    pub fn start(charges: SharedVec<Charge>) -> PaymentService {
        PaymentService { charges, failure_rate: Ppm::NEVER, success_credit: 0, last_order: None }
    }

    fn set_failure_rate(&mut self, share: Ppm) {
        self.failure_rate = share;
        self.success_credit = 0;
    }

    fn charge(
        &mut self,
        request: &PlainValue,
        cx: Context<'_, '_>,
    ) -> Result<PlainValue, PaymentError> {
        self.last_order = match request.get("id") {
            Some(MontyObject::Int(order)) => u64::try_from(*order).ok(),
            _ => None,
        };

        let is_valid = request.get("valid") == Some(&MontyObject::Bool(true));
        let Some(order) = self.last_order.filter(|_| is_valid) else {
            fire!(cx, RefuseInvalid, request);
            return Err(PaymentError::Invalid);
        };

        let all = Ppm::percent(100).0;
        self.success_credit += all.saturating_sub(self.failure_rate.0);
        if self.success_credit < all {
            cx.activate_fault("failing");
            fire!(cx, Unavailable, failure_rate = self.failure_rate);
            return Err(PaymentError::Unavailable);
        }

        self.success_credit -= all;
        let key = request.get("key").cloned();
        if key.is_some()
            && let Some(earlier) = self.charges.iter().rfind(|charge| charge.key == key)
        {
            fire!(cx, RepeatReceipt, order = earlier.order);
            return Ok(receipt(earlier.order));
        }

        fire!(cx, Charge, order);
        self.charges.push(Charge { order, key });
        cx.save(Disk { charges: self.charges.clone(), ..Disk::default() });
        Ok(receipt(order))
    }

    pub fn view(&self) -> NodeView {
        let role = if self.failure_rate == Ppm::NEVER { msg!("payments") } else { msg!("failing") };
        let fields = vec![Field::new("charges", self.charges.len() as u64)];
        NodeView { role, look: Look::Server, badge: "", fields }
    }
}
