//! Implements the `__host_` functions that `runtime/world.py` calls.

use faultline_kit::fire;
use faultline_sim::program::ProgramError;
use faultline_sim::{Cx, NodeId, Span, Time, exactly};
use monty_types::MontyObject::{Float, Int, String as Text, Tuple};
use monty_types::{ExcType, ExtFunctionResult, MontyException, MontyObject};

use super::{Computer, PendingCall, WaitingFor, build_event, node_to_python};
use crate::protocol::config::EarlierRules;
use crate::protocol::config::ProgramClass;
use crate::protocol::message::{MessageKind, Msg, PlainValue, RECOVER_MESSAGE_KIND};
use crate::protocol::node::{
    COMPUTER_PREFIX, Context, Node, PAYMENT_SERVICE, Timer, TimerName, USER_PREFIX,
};
use crate::protocol::python::{HostRequest, Program, truncate_text};
use crate::protocol::reported_state::ReportedState;
use crate::protocol::rules::reasons;

/// The longest wait, in seconds: a year.
const MAX_WAIT_SECONDS: f64 = 31_536_000.0;
/// Maximum length of a message's kind, in bytes.
const MAX_MESSAGE_KIND_BYTES: usize = 1_000;

type HostResult = Result<MontyObject, MontyException>;

impl Computer {
    /// Returns the result of a host request. If the program has to wait, returns `Err` with the awaited event and the
    /// line at which the program is waiting.
    pub(super) fn handle_host_request(
        &mut self,
        (name, mut values): HostRequest,
        program: &Program,
        cx: Context<'_, '_>,
    ) -> Result<ExtFunctionResult, (WaitingFor, Option<usize>)> {
        let mut result = Ok(MontyObject::None);
        match (name.as_str(), &mut values[..]) {
            ("wait", [until, call, Int(line), shown, problem]) => {
                self.record_show_result(
                    std::mem::replace(shown, MontyObject::None),
                    problem,
                    program,
                    cx,
                );
                let line = usize::try_from(*line).ok().filter(|line| *line > 0);
                let event = self.take_event_if_due(until, call, cx).map_err(|wait| (wait, line))?;
                result = Ok(self.with_clocks(event, cx));
            }
            ("send", [to, word, value]) => result = self.send(to, word, value, None, cx),
            ("call", [to, word, value, timeout]) => {
                let timeout = match timeout {
                    Float(seconds) => span_from_seconds(*seconds).max(Span(1)),
                    _ => cx.config().call_timeout,
                };
                result = self.send(to, word, value, Some(timeout), cx);
            }
            ("reply", [request, value]) => result = self.reply(request, value, cx),
            ("forget", [Int(call)]) => {
                self.pending_calls.remove(&(*call as u64));
                self.buffered_answers.remove(&(*call as u64));
            }
            ("save", [value]) => result = self.save(value, cx),
            ("alarm", [Int(..=0)]) => cx.cancel_timer(Timer::Alarm),
            ("alarm", [Int(seconds)]) => {
                cx.set_timer(Timer::Alarm, exactly(span_from_seconds(*seconds as f64)))
            }
            ("set_timer", [Text(name), Float(seconds)]) => match TimerName::new(name) {
                Ok(name) => cx.set_timer(Timer::Named(name), exactly(span_from_seconds(*seconds))),
                Err(why) => result = Err(value_error(why)),
            },
            ("cancel_timer", [Text(name)]) => {
                TimerName::new(name).into_iter().for_each(|it| cx.cancel_timer(Timer::Named(it)));
            }
            ("database", [Text(operation), transaction]) => {
                result =
                    self.apply_database_operation(operation, transaction, cx).map_err(value_error);
            }
            _ => result = Err(value_error(format!("{name} cannot take these arguments"))),
        }

        Ok(result.map_or_else(ExtFunctionResult::Error, ExtFunctionResult::Return))
    }

    /// Records the result of `show()`, or the error that it raised.
    fn record_show_result(
        &mut self,
        shown: MontyObject,
        problem: &MontyObject,
        program: &Program,
        cx: Context<'_, '_>,
    ) {
        let former_leader = self.reported_state.leader.filter(|it| *it != self.me);
        let mistake;
        (self.reported_state, mistake) =
            ReportedState::parse(shown, cx.all(COMPUTER_PREFIX), &mut self.message_names);

        // A program that gives up its leader has noticed the leader's failure, if there is one.
        if let (Some(leader), None) = (former_leader, self.reported_state.leader) {
            cx.doubt(leader);
        }

        self.warning = match problem {
            Tuple(parts) => match &parts[..] {
                [Int(line), Text(error)] => {
                    let message = format!("show() fails: {}", truncate_text(error, 200));
                    Some(ProgramError::at(*line as usize, message))
                }
                _ => None,
            },
            _ => mistake.map(|message| match program.compiled().show_line {
                Some(line) => ProgramError::at(line, message),
                None => ProgramError { message, frames: Vec::new() },
            }),
        }
        .or_else(|| program.compiled().hook_warning.clone());
    }

    /// Returns the event that ends the program's wait, if that event is already due. Otherwise returns `Err` with the
    /// event that the program must wait for.
    fn take_event_if_due(
        &mut self,
        until: &MontyObject,
        call: &MontyObject,
        cx: Context<'_, '_>,
    ) -> Result<MontyObject, WaitingFor> {
        match (until, call) {
            (_, Int(call)) => {
                let call = *call as u64;
                match self.buffered_answers.remove(&call) {
                    Some(answer) => Ok(answer),
                    None if self
                        .pending_calls
                        .get(&call)
                        .is_some_and(|call| call.deadline <= cx.now()) =>
                    {
                        Ok(self.time_out(call, cx))
                    }
                    None => Err(WaitingFor::Answer(call)),
                }
            }
            (Float(until), _) => match Time::ZERO + span_from_seconds(*until) {
                until if until <= cx.now() => Ok(build_event("time", Vec::new())),
                until => Err(WaitingFor::Until(until)),
            },
            _ => Err(WaitingFor::Idle),
        }
    }

    fn send(
        &mut self,
        to: &MontyObject,
        word: &MontyObject,
        value: &MontyObject,
        timeout: Option<Span>,
        cx: Context<'_, '_>,
    ) -> HostResult {
        let to = resolve_receiver(to, cx)?;
        let value = PlainValue::new(value)?;
        let text = PlainValue::new(word)?.value().to_string();
        if text.len() > MAX_MESSAGE_KIND_BYTES {
            let why = format!(
                "a message's kind has at most {MAX_MESSAGE_KIND_BYTES} bytes: put the data into its value"
            );
            return Err(value_error(why));
        }

        let word =
            MessageKind { interned_name: self.message_names.intern(&text), text: text.into() };

        // A program makes at most one call per step, so the step index identifies the call.
        let call = timeout.map(|_| cx.unique());
        if let Some((call, timeout)) = call.zip(timeout) {
            self.pending_calls
                .insert(call, PendingCall { to, timeout, deadline: cx.now() + timeout });
            fire!(cx, Call, word, to);
        } else {
            fire!(cx, Send, word, to);
        }

        if self.class == ProgramClass::Heartbeat
            && &*word.text == RECOVER_MESSAGE_KIND
            && to != self.me
        {
            cx.suspect(to);
        }

        self.transmit(to, Msg::Word { word, value, call }, cx);
        Ok(call.map_or(MontyObject::None, |call| Int(call as i64)))
    }

    /// Sends the answer to a call. `request` is a pair of the calling node and the call's id.
    fn reply(
        &mut self,
        request: &MontyObject,
        value: &MontyObject,
        cx: Context<'_, '_>,
    ) -> HostResult {
        let (Tuple(parts) | MontyObject::List(parts)) = request else {
            return Err(invalid_request_error());
        };
        let [to, Int(call)] = &parts[..] else { return Err(invalid_request_error()) };
        let to = resolve_receiver(to, cx)?;
        let value = PlainValue::new(value)?;
        fire!(cx, Answer, value);
        self.transmit(to, Msg::Answer { value, call: *call as u64 }, cx);
        Ok(MontyObject::None)
    }

    fn save(&mut self, value: &MontyObject, cx: Context<'_, '_>) -> HostResult {
        let value = PlainValue::new(value)?;
        fire!(cx, Save, value);
        self.disk.saved_value = Some(value);
        self.begin_save(cx);
        Ok(MontyObject::None)
    }

    fn apply_database_operation(
        &mut self,
        operation: &str,
        transaction: &MontyObject,
        cx: Context<'_, '_>,
    ) -> Result<MontyObject, String> {
        if self.class != ProgramClass::Commit {
            return Err("there is a database only in two-phase commit (class=commit)".into());
        }
        let Int(transaction @ 0..) = *transaction else {
            return Err("a transaction is the number that the client has sent".into());
        };
        if operation == "in_doubt" {
            return Ok(MontyObject::List(
                self.database.in_doubt_transactions().map(|it| Int(it as i64)).collect(),
            ));
        }

        let transaction = transaction as u64;
        let log = &mut self.disk.transaction_log;
        let is_refused = cx.config().votes_against(self.me, transaction);
        let status = self.database.apply(operation, transaction, is_refused, log)?;
        fire!(cx, Database, transaction, status);
        self.write_disk(cx);
        Ok(MontyObject::Bool(status != crate::protocol::database::TransactionStatus::Aborted))
    }
}

fn invalid_request_error() -> MontyException {
    value_error("the first argument of reply() is the result of defer()".into())
}

/// Resolves a node name that the program has supplied to a node id. Fails if the node is unknown.
fn resolve_receiver(name: &MontyObject, cx: &Cx<'_, Node>) -> Result<NodeId, MontyException> {
    let mut all = [COMPUTER_PREFIX, USER_PREFIX, PAYMENT_SERVICE.letter()]
        .into_iter()
        .flat_map(|letter| cx.all(letter));
    Err(value_error(match all.find(|node| node_to_python(**node) == *name) {
        Some(node) if *node == cx.me() && cx.config().legacy == EarlierRules::On => {
            format!("{node} cannot send to itself: leave out `me`")
        }
        Some(node) => return Ok(*node),
        None => format!("there is no node {}; `nodes` has their numbers", PlainValue::new(name)?),
    }))
}

fn value_error(message: String) -> MontyException {
    MontyException::new(ExcType::ValueError, Some(message))
}

fn span_from_seconds(seconds: f64) -> Span {
    Span((seconds.clamp(0.0, MAX_WAIT_SECONDS) * 1e6) as u64)
}
