//! The two nodes: a shop that makes payments, and the payment service that charges the card.

use std::fmt;

use faultline_kit::{Message, NodeRole, Nothing, Syntax, fire, roles, seeded_bug};
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, Span, exactly, msg, tr};

use super::config::Config;
use super::rules::{Rule, reasons};
use super::variants::Flaw;

/// The shop: the client in this exchange.
pub const CLIENT: NodeId = NodeId::new('c', 1);
/// The payment service.
pub const SERVER: NodeId = NodeId::new('s', 1);

/// Number of unanswered attempts after which the client suspects the server. The client continues to retry after that.
pub const SUSPECT_AFTER_ATTEMPTS: u64 = 4;

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Client(Client),
    Server(Server),
}

#[derive(Clone, Debug)]
pub struct Client {
    /// Sequence number of the latest payment. The first payment has number 1.
    pub latest_payment: u64,
    /// Sequence number of the last confirmed payment. The client is waiting for a reply while this is less than
    /// `latest_payment`.
    pub last_confirmed_payment: u64,
    /// Number of times that the latest request has been sent.
    pub attempts: u64,
    /// The value from which payments are numbered: 0, or the clock time in milliseconds if the client started with an
    /// empty disk later in the run.
    initial_payment_number: u64,
}

#[derive(Clone, Debug)]
pub struct Server {
    /// Sequence number of the last request that the server executed.
    pub last_request: u64,
    /// Number of times that the card was charged.
    pub charge_count: u64,
}

/// What a node has saved. Only this survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Disk {
    #[default]
    Empty,
    Client {
        latest_payment: u64,
        last_confirmed_payment: u64,
        initial_payment_number: u64,
    },
    Server {
        last_request: u64,
        charge_count: u64,
    },
}

/// A request or a reply. Each carries the sequence number of its payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    Request(u64),
    Reply(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The client's next payment is due.
    Pay,
    /// The client's request has timed out.
    Reply,
}

/// A command that the user can give to the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Make the client pay now.
    Pay,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Nothing;
    type Durable = Disk;
    type Rule = Rule;

    const TIMEOUTS: &'static [&'static str] = &["reply"];

    fn start(disk: Disk, cx: &mut Cx<'_, Node>) -> Node {
        if cx.me() == SERVER {
            Node::Server(Server::start(disk))
        } else {
            Node::Client(Client::start(disk, cx))
        }
    }

    roles!(Client, Server);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match command {
            Command::Pay if me == CLIENT => Ok(()),
            Command::Pay => Err(tr!("{me} makes no payments; {CLIENT} does")),
        }
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Client(client) => NodeView {
                role: if client.is_waiting() { msg!("shop, waiting") } else { msg!("shop") },
                look: Look::Relay,
                badge: msg!("field" => "payments"),
                fields: vec![
                    Field::notable(
                        "payments",
                        client.latest_payment - client.initial_payment_number,
                    ),
                    Field::new(
                        "confirmed",
                        client.last_confirmed_payment - client.initial_payment_number,
                    ),
                    Field::new("times asked", client.attempts),
                ],
            },
            Node::Server(server) => NodeView {
                role: msg!("payment service"),
                look: Look::Server,
                badge: msg!("field" => "charges"),
                fields: vec![
                    Field::notable("charges", server.charge_count),
                    Field::new("last request", server.last_request),
                ],
            },
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

/// Returns the node's local time in milliseconds. The clock advances faster than payments are made, so the clock's
/// value exceeds every payment number used so far and is safe to use as a fresh number.
fn clock_ms(cx: &Cx<'_, Node>) -> u64 {
    cx.now().0 / 1_000
}

impl NodeRole<Node> for Client {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Reply(number) = msg else { panic!("only the client sends requests") };
        self.on_reply(number, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Pay => self.pay(cx),
            Timer::Reply => self.on_timeout(cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Pay => self.pay(cx),
        }
    }
}

impl Client {
    fn start(disk: Disk, cx: &mut Cx<'_, Node>) -> Client {
        let mut client = match disk {
            Disk::Client { latest_payment, last_confirmed_payment, initial_payment_number } => {
                Client {
                    latest_payment,
                    last_confirmed_payment,
                    attempts: 0,
                    initial_payment_number,
                }
            }
            Disk::Empty | Disk::Server { .. } => {
                let now = clock_ms(cx);
                Client {
                    latest_payment: now,
                    last_confirmed_payment: now,
                    attempts: 0,
                    initial_payment_number: now,
                }
            }
        };

        if client.is_waiting() {
            fire!(cx, GoOnAsking, number = client.latest_payment);
            client.send_request(cx);
        } else {
            cx.set_timer(Timer::Pay, exactly(cx.config().pause));
        }
        client
    }

    /// Returns whether a payment is still unconfirmed.
    pub fn is_waiting(&self) -> bool {
        self.last_confirmed_payment < self.latest_payment
    }

    fn pay(&mut self, cx: &mut Cx<'_, Node>) {
        let number = self.latest_payment;
        if self.is_waiting() {
            return fire!(cx, OneAtATime, number);
        }

        self.latest_payment += 1;
        self.attempts = 0;

        // Save before sending, so that the client does not reuse this number after a crash.
        self.save(cx);
        cx.cancel_timer(Timer::Pay);
        fire!(cx, Pay, number = number + 1);
        self.send_request(cx);
    }

    fn send_request(&mut self, cx: &mut Cx<'_, Node>) {
        self.attempts += 1;
        cx.send(SERVER, Msg::Request(self.latest_payment));
        seeded_bug!(cx.config(), Flaw::AsksOnce, return);
        cx.set_timer(Timer::Reply, exactly(cx.config().timeout));
    }

    fn on_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let number = self.latest_payment;
        let sent = self.attempts;
        match sent {
            1 => fire!(cx, AskAgain, number),
            _ => fire!(cx, AskAgain::Repeatedly, number, sent),
        }

        cx.time_out(SERVER, Span(cx.config().timeout.0 * sent));
        if sent == SUSPECT_AFTER_ATTEMPTS {
            fire!(cx, SuspectServer, sent);
            cx.suspect(SERVER);
        }

        seeded_bug!(cx.config(), Flaw::NewNumber, {
            self.latest_payment += 1;
            self.save(cx);
        });
        self.send_request(cx);
    }

    fn on_reply(&mut self, number: u64, cx: &mut Cx<'_, Node>) {
        cx.trust(SERVER);
        let is_expected = number == self.latest_payment;
        seeded_bug!(cx.config(), Flaw::TakesAnyReply, is_expected = true);
        if !self.is_waiting() || !is_expected {
            return fire!(cx, IgnoreOldReply, number);
        }

        self.last_confirmed_payment = self.latest_payment;
        self.save(cx);
        fire!(cx, TakeReply, number);
        cx.cancel_timer(Timer::Reply);
        cx.set_timer(Timer::Pay, exactly(cx.config().pause));
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Disk::Client {
            latest_payment: self.latest_payment,
            last_confirmed_payment: self.last_confirmed_payment,
            initial_payment_number: self.initial_payment_number,
        });
    }
}

impl Server {
    fn start(disk: Disk) -> Server {
        match disk {
            Disk::Server { last_request, charge_count } => Server { last_request, charge_count },
            Disk::Empty | Disk::Client { .. } => Server { last_request: 0, charge_count: 0 },
        }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        let Server { last_request, charge_count } = *self;
        seeded_bug!(cx.config(), Flaw::MemoryNotSaved, last_request = 0);
        cx.save(Disk::Server { last_request, charge_count });
    }
}

impl NodeRole<Node> for Server {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Request(number) = msg else { panic!("only the server replies") };
        let last = self.last_request;
        if number < last {
            return fire!(cx, IgnoreOldRequest, last);
        }

        let is_repeat = number == last;
        seeded_bug!(cx.config(), Flaw::ForgetsNumbers, is_repeat = false);
        if is_repeat {
            fire!(cx, ReplyAgain, number);
            return cx.send(CLIENT, Msg::Reply(number));
        }

        self.last_request = number;
        self.charge_count += 1;
        self.save(cx);
        fire!(cx, Charge, number, last);
        cx.send(CLIENT, Msg::Reply(number));
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Msg::Request(number) | Msg::Reply(number)) = self;
        write!(f, "no. {number}")
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Pay => "pay",
            Timer::Reply => "reply",
        })
    }
}
