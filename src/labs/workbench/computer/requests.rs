//! Answers the `__host_` functions of `runtime/world.py`.

use faultline_sim::program::ProgramError;
use faultline_sim::{Cx, NodeId, Span, Time, exactly};
use monty_types::MontyObject::{Float, Int, String as Text, Tuple};
use monty_types::{ExcType, ExtFunctionResult, MontyException, MontyObject};

use super::{Call, Computer, Wait, event, node_to_python};
use crate::config::Class;
use crate::message::{Data, Msg, RECOVER, Word};
use crate::node::{COMPUTERS, Context, Node, SERVICE, Timer, TimerName, USERS};
use crate::python::{Program, Request, truncate_text};
use crate::reported_state::ReportedState;
use crate::rules::Rule;

/// The longest wait, in seconds: a year.
const WAIT_MAX: f64 = 31_536_000.0;
/// Maximum length of a message's kind, in bytes.
const KIND_BYTES_MAX: usize = 1_000;

type HostResult = Result<MontyObject, MontyException>;

impl Computer {
    /// Returns the result of a host request. If the program has to wait, the error holds the awaited event and the line
    /// at which it waits.
    pub(super) fn handle_host_request(
        &mut self,
        (name, mut values): Request,
        program: &Program,
        cx: Context<'_, '_>,
    ) -> Result<ExtFunctionResult, (Wait, Option<usize>)> {
        let mut done = Ok(MontyObject::None);
        match (name.as_str(), &mut values[..]) {
            ("wait", [until, call, Int(line), shown, problem]) => {
                self.record_show_result(
                    std::mem::replace(shown, MontyObject::None),
                    problem,
                    program,
                    cx,
                );
                let line = usize::try_from(*line).ok().filter(|line| *line > 0);
                let event = self.due_event(until, call, cx).map_err(|wait| (wait, line))?;
                done = Ok(self.with_clocks(event, cx));
            }
            ("send", [to, word, value]) => done = self.send(to, word, value, None, cx),
            ("call", [to, word, value, timeout]) => {
                let timeout = match timeout {
                    Float(seconds) => span_from_seconds(*seconds).max(Span(1)),
                    _ => cx.config().call_timeout,
                };
                done = self.send(to, word, value, Some(timeout), cx);
            }
            ("reply", [request, value]) => done = reply(request, value, cx),
            ("forget", [Int(call)]) => {
                self.calls.remove(&(*call as u64));
                self.buffered_answers.remove(&(*call as u64));
            }
            ("save", [value]) => done = self.save(value, cx),
            ("alarm", [Int(..=0)]) => cx.cancel_timer(Timer::Alarm),
            ("alarm", [Int(seconds)]) => {
                cx.set_timer(Timer::Alarm, exactly(span_from_seconds(*seconds as f64)))
            }
            ("set_timer", [Text(name), Float(seconds)]) => match TimerName::new(name) {
                Ok(name) => cx.set_timer(Timer::Named(name), exactly(span_from_seconds(*seconds))),
                Err(why) => done = Err(value_error(why)),
            },
            ("cancel_timer", [Text(name)]) => {
                TimerName::new(name).into_iter().for_each(|it| cx.cancel_timer(Timer::Named(it)));
            }
            ("database", [Text(operation), transaction]) => {
                done = self.use_database(operation, transaction, cx).map_err(value_error);
            }
            _ => done = Err(value_error(format!("{name} cannot take these arguments"))),
        }
        Ok(done.map_or_else(ExtFunctionResult::Error, ExtFunctionResult::Return))
    }

    /// Records the result of `show()`, or the error that it raised.
    fn record_show_result(
        &mut self,
        shown: MontyObject,
        problem: &MontyObject,
        program: &Program,
        cx: Context<'_, '_>,
    ) {
        let mistake;
        (self.shown, mistake) = ReportedState::parse(shown, cx.all(COMPUTERS), &mut self.names);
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

    /// Returns the event that ends the wait if it is already due. Otherwise the error holds the event to wait for.
    fn due_event(
        &mut self,
        until: &MontyObject,
        call: &MontyObject,
        cx: Context<'_, '_>,
    ) -> Result<MontyObject, Wait> {
        match (until, call) {
            (_, Int(call)) => {
                let call = *call as u64;
                match self.buffered_answers.remove(&call) {
                    Some(answer) => Ok(answer),
                    None if self.calls.get(&call).is_some_and(|call| call.deadline <= cx.now()) => {
                        Ok(self.time_out(call, cx))
                    }
                    None => Err(Wait::Answer(call)),
                }
            }
            (Float(until), _) => match Time::ZERO + span_from_seconds(*until) {
                until if until <= cx.now() => Ok(event("time", Vec::new())),
                until => Err(Wait::Until(until)),
            },
            _ => Err(Wait::Idle),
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
        let (to, value) = (resolve_receiver(to, cx)?, Data::new(value)?);
        let text = Data::new(word)?.value().to_string();
        if text.len() > KIND_BYTES_MAX {
            let why = format!(
                "a message's kind has at most {KIND_BYTES_MAX} bytes: put the data into its value"
            );
            return Err(value_error(why));
        }
        let word = Word { kind: self.names.intern(&text), text: text.into() };
        // A program makes at most one call per step, so the step index identifies the call.
        let call = timeout.map(|_| cx.unique());
        if let Some((call, timeout)) = call.zip(timeout) {
            self.calls.insert(call, Call { to, timeout, deadline: cx.now() + timeout });
            cx.fire(Rule::Call, || format!("{word} to {to}"));
        } else {
            cx.fire(Rule::Send, || format!("{word} to {to}"));
        }
        if self.class == Class::Heartbeat && &*word.text == RECOVER {
            cx.suspect(to);
        }
        cx.send(to, Msg::Word { word, value, call });
        Ok(call.map_or(MontyObject::None, |call| Int(call as i64)))
    }

    fn save(&mut self, value: &MontyObject, cx: Context<'_, '_>) -> HostResult {
        let value = Data::new(value)?;
        cx.fire(Rule::Save, || value.to_string());
        self.disk.saved = Some(value);
        cx.save(self.disk.clone());
        Ok(MontyObject::None)
    }

    fn use_database(
        &mut self,
        operation: &str,
        transaction: &MontyObject,
        cx: Context<'_, '_>,
    ) -> Result<MontyObject, String> {
        if self.class != Class::Commit {
            return Err("there is a database only in two-phase commit (class=commit)".into());
        }
        let Int(transaction @ 0..) = *transaction else {
            return Err("a transaction is the number that the client has sent".into());
        };
        if operation == "in_doubt" {
            return Ok(MontyObject::List(
                self.database.in_doubt().map(|it| Int(it as i64)).collect(),
            ));
        }
        let (transaction, log) = (transaction as u64, &mut self.disk.transactions);
        let is_refused = cx.config().votes_against(self.me, transaction);
        let status = self.database.apply(operation, transaction, is_refused, log)?;
        cx.fire(Rule::Database, || format!("transaction {transaction} is {status}"));
        cx.save(self.disk.clone());
        Ok(MontyObject::Bool(status != crate::database::Status::Aborted))
    }
}

/// Sends the answer to a call. `request` is the caller and the number of the call.
fn reply(request: &MontyObject, value: &MontyObject, cx: Context<'_, '_>) -> HostResult {
    let (Tuple(parts) | MontyObject::List(parts)) = request else { return Err(not_a_request()) };
    let [to, Int(call)] = &parts[..] else { return Err(not_a_request()) };
    let (to, value) = (resolve_receiver(to, cx)?, Data::new(value)?);
    cx.fire(Rule::Answer, || format!("its program returned {value}"));
    cx.send(to, Msg::Answer { value, call: *call as u64 });
    Ok(MontyObject::None)
}

fn not_a_request() -> MontyException {
    value_error("the first argument of reply() is the result of defer()".into())
}

/// Resolves a node name from the program to its id. Fails for an unknown node and for the node itself.
fn resolve_receiver(name: &MontyObject, cx: &Cx<'_, Node>) -> Result<NodeId, MontyException> {
    let mut all =
        [COMPUTERS, USERS, SERVICE.letter()].into_iter().flat_map(|letter| cx.all(letter));
    Err(value_error(match all.find(|node| node_to_python(**node) == *name) {
        Some(node) if *node == cx.me() => format!("{node} cannot send to itself: leave out `me`"),
        Some(node) => return Ok(*node),
        None => format!("there is no node {}; `nodes` has their numbers", Data::new(name)?),
    }))
}

fn value_error(message: String) -> MontyException {
    MontyException::new(ExcType::ValueError, Some(message))
}

fn span_from_seconds(seconds: f64) -> Span {
    Span((seconds.clamp(0.0, WAIT_MAX) * 1e6) as u64)
}
