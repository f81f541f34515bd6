//! A replica, which executes or forwards requests, and exchanges its state with its peer.

use std::rc::Rc;

use faultline_kit::{NodeRole, fire};
use faultline_sim::linearizability::Object;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Span, exactly, msg, phrase};

use super::config::{Data, Policy};
use super::node::{Msg, Node, REPLICAS, Request, Timer, side_of};
use super::rules::reasons;
use super::shop::{Answer, Call, Command, Item, Shop};
use super::state::{Identity, State};
use super::variants::Flaw;

/// How long n2 waits for the reply to a forwarded request.
const FORWARD_TIMEOUT: Span = Span::from_ms(500);

/// The state that survives a crash.
#[derive(Clone, Debug, PartialEq)]
pub struct Disk {
    identity: Identity,
    pub state: Rc<State>,
    /// A number that grows with every save.
    pub revision: u64,
    /// The number of each client's latest request.
    pub latest_requests: [u64; 2],
}

#[derive(Clone, Debug)]
pub struct Replica {
    data: Data,
    pub disk: Disk,
    forwarded: Option<Request>,
    pub last_executed: Option<(Request, Answer)>,
    /// The revision of the peer's state that was merged last.
    pub last_merged: u64,
}

impl Replica {
    pub fn start(disk: Option<Disk>, cx: &mut Cx<'_, Node>) -> Replica {
        let disk = disk.unwrap_or_else(|| {
            fire!(cx, StartEmpty);
            let nonce = if cx.config().has(Flaw::ReusesId) { 0 } else { cx.unique() };
            let identity = (cx.me().number(), nonce);
            let state = Rc::new(State::new(cx.config().policy));
            let disk = Disk { identity, state, revision: cx.unique(), latest_requests: [0; 2] };
            cx.save(Some(disk.clone()));
            disk
        });

        cx.set_timer(Timer::Sync, exactly(cx.config().sync));
        Replica {
            data: cx.config().data,
            disk,
            forwarded: None,
            last_executed: None,
            last_merged: 0,
        }
    }

    pub fn view(&self) -> NodeView {
        let Shop { cart, sold } = self.disk.state.value();
        let fields = match self.data {
            Data::Tickets => vec![Field::notable(msg!("field" => "sold"), u64::from(sold))],
            Data::Cart => {
                let items = Item::ALL.map(|item| Field::notable(item.name(), cart.has(item)));
                [Field::new(msg!("field" => "items"), cart.items().count() as u64)]
                    .into_iter()
                    .chain(items)
                    .collect()
            }
        };

        NodeView { role: msg!("replica"), look: Look::Store, badge: fields[0].name, fields }
    }

    fn value(&self) -> Answer {
        self.disk.state.value().read(self.data)
    }

    fn on_request(&mut self, from: NodeId, request: Request, cx: &mut Cx<'_, Node>) {
        let Request { client, number, command } = request;
        let latest = &mut self.disk.latest_requests[side_of(client)];
        if number <= *latest {
            return fire!(cx, IgnoreOld::Request, client);
        }

        *latest = number;
        let reads_locally = command == Command::Read && cx.config().has(Flaw::ReadsLocally);
        if cx.config().policy == Policy::Refuse && cx.me() != REPLICAS[0] && !reads_locally {
            fire!(cx, Forward, command);
            self.forwarded = Some(request);
            cx.send(REPLICAS[0], Msg::Request(request));
            return cx.set_timer(Timer::Timeout, exactly(FORWARD_TIMEOUT));
        }

        let (result, answer) =
            Shop::apply(&self.disk.state.value(), &Call::new(command, cx.config()));
        fire!(cx, Execute, client, command, answer);
        self.last_executed = Some((request, answer));
        if answer == Answer::Done {
            Rc::make_mut(&mut self.disk.state).write(
                command,
                result,
                (cx.now(), self.disk.identity),
            );

            if let State::Stamped((stamp, writer), _) = *self.disk.state
                && writer != self.disk.identity
            {
                fire!(cx, KeepLargerStamp::OwnWrite, now = cx.now(), stamp);
            }

            self.save(cx);
            self.send_state(cx);
        }

        cx.send(from, Msg::Reply { number, answer: Some(answer) });
    }

    fn merge(&mut self, other: &State, cx: &mut Cx<'_, Node>) {
        let versions_before = self.disk.state.version_count();
        Rc::make_mut(&mut self.disk.state).merge(other, cx.config().flaw);
        let value = self.value();
        let count = self.disk.state.version_count();
        match *self.disk.state {
            State::Stamped((stamp, _), _) => fire!(cx, KeepLargerStamp, stamp, value),
            State::Siblings(_) if count > 1 => fire!(cx, KeepSiblings::Concurrent, count, value),
            State::Siblings(_) => fire!(cx, KeepSiblings, value),
            State::Crdt(_) => fire!(cx, UniteChanges, value),
        }

        if count > versions_before {
            cx.report_detection(phrase!("{replica} finds concurrent versions", replica = cx.me()));
        }
        self.save(cx);
    }

    fn save(&mut self, cx: &mut Cx<'_, Node>) {
        self.disk.revision = cx.unique();
        cx.save(Some(self.disk.clone()));
    }

    fn send_state(&self, cx: &mut Cx<'_, Node>) {
        let Disk { revision, state, .. } = self.disk.clone();
        cx.broadcast(Msg::State { revision, state, value: self.value() });
    }
}

impl NodeRole<Node> for Replica {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Request(request) => self.on_request(from, request, cx),
            Msg::State { revision, state, .. } => {
                self.last_merged = revision;
                self.merge(&state, cx);
            }
            Msg::Reply { number, .. } => match self.forwarded.take_if(|it| it.number == number) {
                Some(request) => {
                    fire!(cx, RelayReply, reply = msg);
                    cx.cancel_timer(Timer::Timeout);
                    cx.send(request.client, msg);
                }
                None => fire!(cx, IgnoreOld::Reply),
            },
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        if timer == Timer::Sync {
            if cx.config().has(Flaw::ExpiresTombstones) {
                Rc::make_mut(&mut self.disk.state).expire_tombstones(cx.now());
            }
            fire!(cx, SendState, value = self.value());
            self.send_state(cx);
            cx.set_timer(Timer::Sync, exactly(cx.config().sync));
        } else if let Some(Request { client, number, command }) = self.forwarded.take() {
            fire!(cx, Refuse, command);
            cx.time_out(REPLICAS[0], FORWARD_TIMEOUT);
            cx.send(client, Msg::Reply { number, answer: None });
        }
    }
}
