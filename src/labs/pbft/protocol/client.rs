//! The client. It trusts no single reply, because any replica may lie.

use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{Command, LastReply, Msg, Request, Timer};
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

/// Delay before the first client's first request.
const FIRST_REQUEST_DELAY: Span = Span::from_ms(500);

#[derive(Clone, Debug)]
pub struct Client {
    /// The current or most recent request.
    pub request: Option<Request>,
    pub is_waiting: bool,
    /// Number of times that the request has been sent.
    pub attempts: u32,
    /// Each replica's reply to the request: the replica, the result and the replica's view.
    pub replies: Vec<(NodeId, u64, u64)>,
    /// The last result that the client accepted.
    pub accepted_result: u64,
    /// Latest view number known to the client. A request is first sent only to the primary of this view.
    view: u64,
    /// Number of random draws made for request amounts.
    random_draw_count: u64,
}

impl NodeRole<Node> for Client {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Reply { view, done } => self.on_reply(from, view, done, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Ask => self.send_next_request(cx),
            Timer::Answer => self.on_timeout(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        if let Command::Add(amount) = command {
            self.send_request(amount, cx);
        }
    }
}

impl Client {
    pub fn start(cx: &mut Cx<'_, Node>) -> Client {
        // Stagger the clients, so that their requests alternate.
        let offset = Span(u64::from(cx.me().number() - 1) * cx.config().pause.0 / 2);
        cx.set_timer(Timer::Ask, exactly(FIRST_REQUEST_DELAY + offset));
        Client {
            request: None,
            is_waiting: false,
            attempts: 0,
            replies: Vec::new(),
            accepted_result: 0,
            view: 0,
            random_draw_count: 0,
        }
    }

    fn send_next_request(&mut self, cx: &mut Cx<'_, Node>) {
        let amount = 1 + cx.pick_for_users(&mut self.random_draw_count, 9);
        self.send_request(amount, cx);
    }

    fn send_request(&mut self, amount: u64, cx: &mut Cx<'_, Node>) {
        if let Some(request) = self.request
            && self.is_waiting
        {
            return fire!(cx, OneAtATime, request);
        }

        let request = Request { client: cx.me(), timestamp: cx.unique(), amount };
        self.request = Some(request);
        self.is_waiting = true;
        self.attempts = 1;
        self.replies.clear();

        let primary = cx.config().primary(self.view);
        fire!(cx, Ask, primary);
        cx.cancel_timer(Timer::Ask);
        cx.send(primary, Msg::Request(request));
        cx.set_timer(Timer::Answer, exactly(cx.config().timeout));
    }

    fn on_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(request) = self.request else { return };
        self.attempts += 1;
        fire!(cx, AskAll, needed = cx.config().max_faulty() + 1, replies = self.replies.len());
        for replica in cx.all('n').to_vec() {
            cx.send(replica, Msg::Request(request));
        }
        cx.set_timer(Timer::Answer, exactly(cx.config().timeout));
    }

    fn on_reply(&mut self, from: NodeId, view: u64, reply: LastReply, cx: &mut Cx<'_, Node>) {
        let LastReply { timestamp: stamp, result } = reply;
        if !self.is_waiting || self.request.is_none_or(|request| request.timestamp != stamp) {
            return fire!(cx, OldReply);
        }

        self.replies.retain(|(replica, ..)| *replica != from);
        self.replies.push((from, result, view));
        let matching_replies = self.replies.iter().filter(|(_, other, _)| *other == result);
        let matching = matching_replies.clone().count();

        let needed = cx.config().max_faulty() + 1;
        seeded_bug!(cx.config(), Flaw::TrustsOneReply, needed = 1);
        if matching < needed {
            return fire!(cx, CountReply, matching, needed, result);
        }

        // Adopt only a view that all of these replicas have reached. A single replica may have asked for a view change
        // that nobody else joins, and the client would then keep sending to the wrong primary.
        let view = matching_replies.map(|(.., view)| *view).fold(view, u64::min);
        self.is_waiting = false;
        self.accepted_result = result;
        self.view = self.view.max(view);
        fire!(cx, Believe, matching, result);
        cx.cancel_timer(Timer::Answer);
        cx.set_timer(Timer::Ask, exactly(cx.config().pause));
    }
}
