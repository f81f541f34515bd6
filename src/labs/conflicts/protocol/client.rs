//! A client, which sends one request at a time to its own replica.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Span, Value, exactly, msg};

use super::config::Data;
use super::node::{Msg, Node, REPLICAS, Request, Timer, side_of};
use super::rules::reasons;
use super::shop::{Answer, Command, Item};

/// How long a client waits for a reply.
pub const TIMEOUT: Span = Span::from_secs(1);
/// Maximum number of commands that wait for an earlier request.
const QUEUE_MAX: usize = 16;
/// The requests that each client repeats by itself. They leave the eggs and the tea to the learner.
const ROUTINES: [[Command; 4]; 2] = [
    [Command::Add(Item::Jam), Command::Read, Command::Remove(Item::Jam), Command::Read],
    [Command::Read, Command::Remove(Item::Milk), Command::Read, Command::Add(Item::Milk)],
];

#[derive(Clone, Debug)]
pub struct Client {
    pub data: Data,
    pub pending: Option<Request>,
    /// The answer to the last request that has ended, unless it failed.
    pub answer: Option<Answer>,
    queue: Vec<Command>,
    turns: usize,
    /// Whether the learner has made a change through this client. It then only reads, so that the result stays in view.
    is_directed: bool,
}

impl Client {
    pub fn start(cx: &mut Cx<'_, Node>) -> Client {
        let Span(interval) = cx.config().shop;
        if interval > 0 {
            cx.set_timer(
                Timer::Shop,
                exactly(Span(interval / 10 + interval * side_of(cx.me()) as u64)),
            );
        }

        Client {
            data: cx.config().data,
            pending: None,
            answer: None,
            queue: Vec::new(),
            turns: 0,
            is_directed: false,
        }
    }

    pub fn is_queue_full(&self) -> bool {
        self.queue.len() >= QUEUE_MAX
    }

    pub fn view(&self) -> NodeView {
        let fields = vec![
            Field::new(
                "request",
                self.pending.map_or(Value::None, |it| it.command.to_string().into()),
            ),
            Field::new("answer", self.answer.map_or(Value::None, |it| it.to_string().into())),
        ];

        NodeView {
            role: msg!("client"),
            look: Look::Client,
            badge: msg!("field" => "answer"),
            fields,
        }
    }

    fn finish(&mut self, answer: Option<Answer>, cx: &mut Cx<'_, Node>) {
        self.pending = None;
        self.answer = answer;
        cx.cancel_timer(Timer::Timeout);
        if !self.queue.is_empty() {
            let next = self.queue.remove(0);
            self.request(next, cx);
        }
    }

    fn request(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        if let Some(pending) = self.pending {
            self.queue.push(command);
            return fire!(cx, QueueRequest, pending = pending.command);
        }
        let request = Request { client: cx.me(), number: cx.unique(), command };
        self.pending = Some(request);
        fire!(cx, SendRequest, command);
        cx.send(REPLICAS[side_of(cx.me())], Msg::Request(request));
        cx.set_timer(Timer::Timeout, exactly(TIMEOUT));
    }
}

impl NodeRole<Node> for Client {
    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        self.is_directed |= command != Command::Read;
        self.request(command, cx);
    }

    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (&msg, self.pending) {
            (Msg::Reply { number, answer }, Some(request)) if *number == request.number => {
                fire!(cx, TakeReply, command = request.command, reply = msg);
                self.finish(*answer, cx);
            }
            _ => fire!(cx, IgnoreOld::Reply),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        if timer == Timer::Timeout {
            fire!(cx, GiveUp);
            return self.finish(None, cx);
        }

        cx.set_timer(Timer::Shop, exactly(cx.config().shop + cx.config().shop));
        if self.pending.is_none() {
            let routine = ROUTINES[side_of(cx.me())];
            let command =
                if self.is_directed { Command::Read } else { routine[self.turns % routine.len()] };
            let buys = self.data == Data::Tickets && command != Command::Read;
            self.turns += 1;
            self.request(if buys { Command::Buy } else { command }, cx);
        }
    }
}
