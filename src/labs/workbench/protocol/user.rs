//! A user who places one order after another, and is served when the receipt comes back.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Field, Look, NodeId, NodeView, Span, exactly, msg};

use super::config::ProgramClass;
use super::message::{MessageKind, Msg, PlainValue};
use super::node::{COMPUTER_PREFIX, Command, Context, Node, Timer};
use super::payments::receipt;
use super::rules::reasons;

/// The pause between an answer and the next order.
const THINK_TIME: std::ops::Range<Span> = Span::from_ms(400)..Span::from_ms(800);

#[derive(Clone, Debug)]
pub struct User {
    /// The node that takes this user's orders.
    pub shop: NodeId,
    /// The order that has no answer yet.
    pending_order: Option<u64>,
    /// Whether the last order was served; `None` until the first order has ended.
    pub was_served: Option<bool>,
    /// The answer to the last order that has ended, if it got one.
    pub last_answer: Option<PlainValue>,
}

impl NodeRole<Node> for User {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: Context<'_, '_>) {
        match msg {
            Msg::Answer { value, call } if self.pending_order == Some(call) => {
                let is_served = value == receipt(call);
                if is_served {
                    fire!(cx, Served::Receipt, receipt = value, order = call);
                } else {
                    fire!(cx, NotServed::WrongReceipt, value);
                }
                self.last_answer = Some(value);
                self.finish_order(is_served, cx);
            }
            _ => fire!(cx, TooLate::Order),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: Context<'_, '_>) {
        if let Some(order) = self.pending_order {
            fire!(cx, NotServed::OrderTimeout, order);
            self.last_answer = None;
            return self.finish_order(false, cx);
        }
        self.send_order(true, cx);
        self.pending_order = Some(cx.unique());
        cx.set_timer(Timer::Wake, exactly(cx.config().user_timeout()));
    }

    fn on_command(&mut self, _: Command, cx: Context<'_, '_>) {
        self.send_order(false, cx);
    }
}

impl User {
    pub fn start(cx: Context<'_, '_>) -> User {
        let number = if cx.config().class == ProgramClass::Breaker { 1 } else { cx.me().number() };
        cx.set_timer(Timer::Wake, Span::from_ms(1)..THINK_TIME.start);
        let shop = NodeId::new(COMPUTER_PREFIX, number);
        User { shop, pending_order: None, was_served: None, last_answer: None }
    }

    fn send_order(&self, is_valid: bool, cx: Context<'_, '_>) {
        let order = cx.unique();
        if is_valid {
            fire!(cx, Order::Valid, order)
        } else {
            fire!(cx, Order::Invalid, order)
        }

        let value = PlainValue::new_order(order, is_valid);
        cx.send(
            self.shop,
            Msg::Word { word: MessageKind::from_static("order"), value, call: Some(order) },
        );
    }

    fn finish_order(&mut self, is_served: bool, cx: Context<'_, '_>) {
        self.pending_order = None;
        self.was_served = Some(is_served);
        cx.set_timer(Timer::Wake, THINK_TIME);
    }

    pub fn view(&self) -> NodeView {
        let last =
            self.was_served.map_or("none", |served| if served { "served" } else { "failed" });
        let role = if self.pending_order.is_some() { msg!("waiting") } else { msg!("user") };
        NodeView {
            role,
            look: Look::Client,
            badge: "",
            fields: vec![Field::new("last order", last)],
        }
    }
}
