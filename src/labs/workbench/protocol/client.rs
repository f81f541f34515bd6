//! A client of the broadcast, two-phase commit and key-value workloads. It has one request in flight at a time.

use std::ops::Range;

use faultline_kit::{NodeRole, fire};
use faultline_sim::rng::mix;
use faultline_sim::{Field, Look, NodeId, NodeView, Span, Time, exactly, msg};
use monty_types::MontyObject;

use super::config::ProgramClass;
use super::message::{MessageKind, Msg, PlainValue};
use super::node::{COMPUTER_PREFIX, Context, Node, Timer};
use super::rules::reasons;

/// The pause between an answer and the next request.
const THINK_TIME: Range<Span> = Span::from_ms(200)..Span::from_ms(500);
/// How long a client waits for an answer.
pub const REQUEST_TIMEOUT: Span = Span::from_secs(1);
/// The keys of the store.
const KEYS: [char; 2] = ['x', 'y'];

/// An operation that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Broadcast(u64),
    Read,
    /// Commit the transaction whose number is the request's id.
    Transaction,
    Put(char, u64),
    Get(char),
}

/// A request of a client.
#[derive(Clone, Copy, Debug)]
pub struct ClientRequest {
    /// Index of the step that sent the request, which serves as its id.
    pub id: u64,
    pub to: NodeId,
    pub sent_at: Time,
    pub operation: Operation,
}

#[derive(Clone, Debug)]
pub struct Client {
    /// The latest request.
    pub request: Option<ClientRequest>,
    /// The answer to the latest request, once it has arrived.
    pub answer: Option<PlainValue>,
    is_waiting: bool,
    /// Whether the last finished request was served.
    pub was_served: Option<bool>,
    /// Request counter, which selects the target node in round-robin order.
    request_count: usize,
}

impl NodeRole<Node> for Client {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: Context<'_, '_>) {
        let (value, request) = match (msg, self.request) {
            (Msg::Answer { value, call }, Some(request))
                if self.is_waiting && call == request.id =>
            {
                (value, request)
            }
            _ => return fire!(cx, TooLate::Request),
        };

        let is_served = request.is_success_answer(&value, cx);
        if is_served {
            fire!(cx, Served::Answer, value)
        } else {
            fire!(cx, NotServed::Answer, value)
        }

        self.answer = Some(value);
        self.is_waiting = false;
        self.was_served = Some(is_served);

        // After an error the client waits longer before its next request. The wait also limits the number of writes
        // whose outcome is unknown.
        cx.set_timer(Timer::Wake, if is_served { THINK_TIME } else { exactly(REQUEST_TIMEOUT) });
    }

    fn on_timer(&mut self, _: Timer, cx: Context<'_, '_>) {
        if let Some(request) = self.request
            && self.is_waiting
        {
            fire!(cx, NotServed::RequestTimeout, to = request.to);
            self.is_waiting = false;
            self.was_served = Some(false);
            return cx.set_timer(Timer::Wake, THINK_TIME);
        }

        // Derive the value from the seed and the step, so that a program cannot guess it.
        let value = 100_000 + mix(cx.config().seed ^ mix(cx.unique())) % 900_000;
        let mut to = cx.all(COMPUTER_PREFIX)[self.request_count % cx.all(COMPUTER_PREFIX).len()];
        let class = cx.config().class;
        let operation = match class {
            ProgramClass::Broadcast if cx.pick(3) == 0 => Operation::Broadcast(value),
            ProgramClass::Broadcast => Operation::Read,
            ProgramClass::Commit => {
                to = NodeId::new(COMPUTER_PREFIX, 1);
                Operation::Transaction
            }
            _ => match (KEYS[cx.pick(2) as usize], cx.pick(3)) {
                (key, 0) => Operation::Put(key, value),
                (key, _) => Operation::Get(key),
            },
        };

        let request = ClientRequest { id: cx.unique(), to, sent_at: cx.now(), operation };
        let msg = request.to_message();
        fire!(cx, Request, msg, to);
        cx.send(to, msg);
        cx.set_timer(Timer::Wake, exactly(REQUEST_TIMEOUT));
        self.request = Some(request);
        self.answer = None;
        self.is_waiting = true;
        self.request_count += 1;
    }
}

impl Client {
    pub fn start(cx: Context<'_, '_>) -> Client {
        cx.set_timer(Timer::Wake, Span::from_ms(1)..THINK_TIME.start);
        let request_count = usize::from(cx.me().number()) - 1;
        Client { request: None, answer: None, is_waiting: false, was_served: None, request_count }
    }

    pub fn view(&self) -> NodeView {
        let last =
            self.was_served.map_or("none", |served| if served { "served" } else { "failed" });
        let role = if self.is_waiting { msg!("waiting") } else { msg!("client") };
        NodeView {
            role,
            look: Look::Client,
            badge: "",
            fields: vec![Field::new("last request", last)],
        }
    }
}

impl ClientRequest {
    /// Returns the message that carries this request.
    pub fn to_message(self) -> Msg {
        let number = |n: u64| MontyObject::Int(n as i64);
        let key = |key: char| MontyObject::String(key.into());
        let (kind, value) = match self.operation {
            Operation::Broadcast(value) => ("broadcast", number(value)),
            Operation::Read => ("read", MontyObject::None),
            Operation::Transaction => ("transaction", number(self.id)),
            Operation::Put(name, value) => {
                ("put", MontyObject::Tuple(vec![key(name), number(value)]))
            }
            Operation::Get(name) => ("get", key(name)),
        };

        Msg::Word {
            word: MessageKind::from_static(kind),
            value: PlainValue::new_unchecked(value),
            call: Some(self.id),
        }
    }

    /// Returns whether an answer reports success. The workload's checker separately verifies that the operation really
    /// succeeded.
    fn is_success_answer(&self, answer: &PlainValue, cx: Context<'_, '_>) -> bool {
        match self.operation {
            Operation::Broadcast(_) | Operation::Put(..) => answer.eq_ignore_case("ok"),
            Operation::Read => answer.items().is_some(),
            Operation::Get(_) => {
                matches!(answer.value(), MontyObject::None | MontyObject::Int(0..))
            }
            Operation::Transaction => {
                let refuses = |node: &NodeId| cx.config().votes_against(*node, self.id);
                answer.eq_ignore_case("committed")
                    || answer.eq_ignore_case("aborted")
                        && cx.all(COMPUTER_PREFIX)[1..].iter().any(refuses)
            }
        }
    }
}
