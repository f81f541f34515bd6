//! The users, who request one sort at a time.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{Command, Msg, Timer};
use super::node::{GUARD, Node};
use super::programs::{Numbers, generate_request};
use super::rules::reasons;

/// Maximum delay before the first request.
const FIRST_REQUEST_DELAY: Span = Span::from_ms(500);

#[derive(Clone, Debug, Default)]
pub struct Users {
    /// Sequence number and input of the pending request.
    pub pending: Option<(u64, Numbers)>,
    /// The latest finished request.
    pub last_finished: Option<FinishedRequest>,
    /// Position in the users' random stream.
    rng_position: u64,
}

/// A finished request with its result.
#[derive(Clone, Debug)]
pub struct FinishedRequest {
    pub input: Numbers,
    /// `None` if the request got no answer.
    pub answer: Option<Numbers>,
}

impl NodeRole<Node> for Users {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Answer(number, answer) => self.on_answer(number, Some(answer), cx),
            Msg::Sorry(number) => self.on_answer(number, None, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Ask => self.send_next_request(cx),
            Timer::GiveUp => self.on_timeout(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        if let Command::Sort(numbers) = command {
            self.send_request(numbers, cx);
        }
    }
}

impl Users {
    pub fn start(cx: &mut Cx<'_, Node>) -> Users {
        cx.set_timer(Timer::Ask, exactly(cx.config().pause.min(FIRST_REQUEST_DELAY)));
        // Start at a new position in the random stream, so that requests do not repeat after a restart.
        Users { rng_position: cx.unique() << 16, ..Users::default() }
    }

    /// Generates and sends the next request.
    fn send_next_request(&mut self, cx: &mut Cx<'_, Node>) {
        let errs = cx.config().errs;
        let common = cx.config().common;
        let drawn = &mut self.rng_position;
        let numbers = generate_request(errs, common, &mut |below| cx.pick_for_users(drawn, below));
        self.send_request(numbers, cx);
    }

    fn send_request(&mut self, numbers: Numbers, cx: &mut Cx<'_, Node>) {
        let number = cx.unique();
        fire!(cx, Ask, numbers);
        cx.handle_request(number);
        cx.send(GUARD, Msg::Request(number, numbers.clone()));
        self.pending = Some((number, numbers));
        cx.cancel_timer(Timer::Ask);
        cx.set_timer(Timer::GiveUp, exactly(cx.config().request_timeout()));
    }

    fn on_answer(&mut self, number: u64, answer: Option<Numbers>, cx: &mut Cx<'_, Node>) {
        if self.pending.as_ref().is_none_or(|(open, _)| *open != number) {
            return fire!(cx, LateAnswer);
        }
        match &answer {
            Some(answer) => fire!(cx, GetAnswer, answer),
            None => fire!(cx, GetNothing),
        }
        self.finish_request(answer, cx);
    }

    fn on_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, GiveUp, timeout = cx.config().request_timeout());
        self.finish_request(None, cx);
    }

    fn finish_request(&mut self, answer: Option<Numbers>, cx: &mut Cx<'_, Node>) {
        if let Some((number, _)) = self.pending {
            cx.finish_request(number);
        }
        self.last_finished =
            self.pending.take().map(|(_, input)| FinishedRequest { input, answer });
        cx.cancel_timer(Timer::GiveUp);
        cx.set_timer(Timer::Ask, exactly(cx.config().pause));
    }
}
