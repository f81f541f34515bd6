//! A node that runs a learner's program, and is all the world that the program knows.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use monty_types::{ExcType, ExtFunctionResult, MontyException, MontyObject};

use faultline_kit::PROGRAM_PLACE;
use faultline_sim::{
    Cx, Field, Look, NodeId, NodeView, Panel, Span, StepIndex, Time, Value, exactly,
};

use super::config::Class;
use super::message::{Data, Error, Msg, RECOVER};
use super::node::{COMPUTERS, Context, Disk, Node, SERVICE, Timer, USERS};
use super::python::{Failure, Program, Request, Turn, math};
use super::rules::Rule;
use super::shown::Shown;

/// A program that asks the world for this many things without waiting is in an endless loop.
const REQUESTS_MAX: u32 = 5_000;

/// No wait is longer, in seconds: a year.
const WAIT_MAX: f64 = 31_536_000.0;

/// A computer with a program on it.
#[derive(Clone, Debug)]
pub struct Computer {
    me: NodeId,
    class: Class,
    /// The text that runs, for those who look at the node.
    text: Arc<str>,
    pub state: State,
    /// The calls that have no answer yet, by the step that made them.
    calls: BTreeMap<StepIndex, Call>,
    /// Answers to calls that are not waited for at this moment, because a message came in between.
    answers: BTreeMap<StepIndex, MontyObject>,
    /// Whether the last call timed out, or found the service unavailable.
    pub has_failed_call: bool,
    /// How far `time.time()` is behind `time.monotonic()`.
    pub clock_back: Span,
    /// What the program says of itself.
    pub shown: Shown,
    /// The last line that it has printed.
    printed: Option<Rc<str>>,
}

#[derive(Clone, Copy, Debug)]
struct Call {
    to: NodeId,
    timeout: Span,
    deadline: Time,
}

/// How far the program is.
#[derive(Clone, Debug)]
pub enum State {
    Waits(Program, Wait),
    /// It ended with an error.
    Failed(Failure),
}

/// What a program waits for, apart from messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// For nothing: it serves.
    Serves,
    Until(Time),
    Answer(u64),
}

impl Computer {
    pub fn start(saved: Option<Data>, cx: Context<'_, '_>) -> Computer {
        let text = cx.config().text.clone();
        let nodes = cx.all(COMPUTERS).iter().map(|node| number(*node)).collect();
        let saved = saved.map_or(MontyObject::None, |saved| saved.to_python());
        let names =
            vec![("me", number(cx.me())), ("nodes", MontyObject::List(nodes)), ("saved", saved)];
        let mut computer = Computer {
            me: cx.me(),
            class: cx.config().class,
            has_failed_call: false,
            clock_back: Span::ZERO,
            text: text.clone(),
            state: State::Failed(Failure::default()),
            calls: BTreeMap::new(),
            answers: BTreeMap::new(),
            shown: Shown::default(),
            printed: None,
        };
        cx.fire(Rule::Begin, || format!("{} lines of Python", text.lines().count()));
        computer.run(Program::start(&text, names), cx);
        computer
    }

    pub fn on_message(&mut self, from: NodeId, msg: Msg, cx: Context<'_, '_>) {
        if matches!(self.state, State::Failed(_)) {
            return cx.fire(Rule::NobodyServes, || "the program has ended with an error".into());
        }
        cx.trust(from);
        match msg {
            Msg::Word { word, value, call } => {
                cx.fire(Rule::Receive, || format!("{word} from {from}"));
                self.go_on(message(number(from), &word, value.to_python(), call), cx);
            }
            Msg::Answer { value, call } => self.on_answer(from, call, Ok(value), cx),
            Msg::Error { error, call } => self.on_answer(from, call, Err(error), cx),
        }
    }

    fn on_answer(
        &mut self,
        from: NodeId,
        call: u64,
        answer: Result<Data, Error>,
        cx: Context<'_, '_>,
    ) {
        if self.calls.remove(&call).is_none() {
            return cx.fire(Rule::TooLate, || format!("{from} took too long"));
        }
        cx.fire(Rule::TakeAnswer, || match &answer {
            Ok(value) => format!("{from} has answered {value}"),
            Err(error) => format!("{from} has answered with an error: {error}"),
        });
        self.has_failed_call = answer == Err(Error::Unavailable);
        if self.has_failed_call {
            cx.doubt(from);
        }
        let event = match answer {
            Ok(value) => event("answer", vec![value.to_python()]),
            Err(error) => event(error.word(), vec![MontyObject::String(error.to_string())]),
        };
        if self.waits() == Some(Wait::Answer(call)) {
            self.go_on(event, cx);
        } else {
            self.answers.insert(call, event);
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: Context<'_, '_>) {
        match self.waits() {
            Some(_) if timer == Timer::Alarm => self.go_on(event("alarm", Vec::new()), cx),
            Some(Wait::Until(_)) => self.go_on(event("time", Vec::new()), cx),
            Some(Wait::Answer(call)) => {
                let late = self.late(call, cx);
                self.go_on(late, cx);
            }
            Some(Wait::Serves) | None => {}
        }
    }

    pub fn ask(&mut self, word: &str, cx: Context<'_, '_>) {
        cx.fire(Rule::Asked, || format!("somebody asks it for \"{word}\""));
        if self.waits().is_some() {
            self.go_on(message(MontyObject::None, word, MontyObject::None, None), cx);
        }
    }

    pub fn view(&self) -> NodeView {
        let Shown { leader, term, state } = &self.shown;
        let failure = match &self.state {
            State::Failed(failure) => Value::Text(failure.to_string()),
            State::Waits(..) => Value::None,
        };
        let (role, look) = match &self.state {
            State::Failed(_) => ("stopped", Look::Follower),
            State::Waits(..) if *leader == Some(self.me) => ("leader", Look::Leader),
            State::Waits(_, Wait::Answer(_)) => ("calling", Look::Candidate),
            State::Waits(_, Wait::Until(_)) => ("asleep", Look::Follower),
            State::Waits(_, Wait::Serves) => ("listening", Look::Follower),
        };
        let (duty, look) = match self.class {
            Class::Bully | Class::Raft => (role, look),
            Class::Breaker => (self.shown.breaker().word(), Look::Relay),
            Class::Retry => (role, Look::Relay),
            Class::Heartbeat if self.me.number() == 1 => ("monitor", Look::Relay),
            Class::Heartbeat => ("worker", Look::Server),
        };
        let role = if self.is_running() { duty } else { role };
        let badge = if self.class.elects() { "leader" } else { "" };
        let mut fields = Vec::new();
        if self.class.elects() {
            fields.push(Field::notable("leader", *leader));
            fields.push(Field::notable("term", term.map_or(Value::None, Value::Number)));
        }
        let text = |text: Option<&str>| text.map_or(Value::None, |text| Value::Text(text.into()));
        fields.push(Field::notable("error", failure));
        fields.push(Field::notable("state", text(state.as_deref())));
        fields.push(Field::new("printed", text(self.printed.as_deref())));
        NodeView { role, look, badge, fields }
    }

    /// The lines in which the program waits, or has stopped.
    pub fn place(&self) -> Panel {
        let lines = match &self.state {
            State::Waits(program, _) => program.lines(&self.text).to_vec(),
            State::Failed(failure) => failure.line.into_iter().collect(),
        };
        let row = |line: usize| {
            let text = self.text.lines().nth(line - 1).unwrap_or_default();
            vec![Value::Number(line as u64), Value::Text(text.trim().to_string())]
        };
        let rows = lines.into_iter().map(row).collect();
        Panel::Table { title: PROGRAM_PLACE, columns: vec!["line", "text"], rows }
    }

    /// How many of the calls that were made in this step or later have no answer yet.
    pub fn open_calls_since(&self, step: StepIndex) -> usize {
        self.calls.range(step..).count()
    }

    pub fn is_running(&self) -> bool {
        matches!(self.state, State::Waits(..))
    }

    fn waits(&self) -> Option<Wait> {
        match &self.state {
            State::Waits(_, wait) => Some(*wait),
            State::Failed(_) => None,
        }
    }

    /// Lets the program go on with what it has waited for.
    fn go_on(&mut self, event: MontyObject, cx: Context<'_, '_>) {
        // Until `run` says how it goes on.
        let ended = State::Failed(Failure::default());
        if let State::Waits(program, _) = std::mem::replace(&mut self.state, ended) {
            cx.cancel_timer(Timer::Wake);
            let turn = program.go_on(event, &self.text);
            self.run(turn, cx);
        }
    }

    /// Answers what the program asks, until it waits for something that has not come.
    fn run(&mut self, mut turn: Turn, cx: Context<'_, '_>) {
        for requests in 0.. {
            for line in &turn.printed {
                cx.fire(Rule::Print, || line.clone());
            }
            if let Some(line) = turn.printed.last() {
                self.printed = Some(line.as_str().into());
            }
            let next = match turn.next {
                Ok((program, _)) if requests == REQUESTS_MAX => Err(program.endless(&self.text)),
                next => next,
            };
            let (program, request) = match next {
                Ok(next) => next,
                Err(failure) => {
                    cx.fire(Rule::Fail, || failure.to_string());
                    self.state = State::Failed(failure);
                    return;
                }
            };
            let answer = match self.answer(request, cx) {
                Ok(answer) => answer,
                Err(wait) => {
                    let until = match wait {
                        Wait::Serves => None,
                        Wait::Until(time) => Some(time),
                        Wait::Answer(call) => self.calls.get(&call).map(|call| call.deadline),
                    };
                    if let Some(until) = until {
                        cx.set_timer(Timer::Wake, exactly(until.since(cx.now())));
                    }
                    self.state = State::Waits(program.rested(), wait);
                    return;
                }
            };
            turn = program.go_on(answer, &self.text);
        }
    }

    /// What the world answers at once, or what the program has to wait for.
    fn answer(
        &mut self,
        (name, values): Request,
        cx: Context<'_, '_>,
    ) -> Result<ExtFunctionResult, Wait> {
        let done = match (name.as_str(), &values[..]) {
            ("_now", []) => Ok(MontyObject::Float(cx.now().0 as f64 / 1e6)),
            ("_wall", []) => {
                Ok(MontyObject::Float((cx.now().0 as f64 - self.clock_back.0 as f64) / 1e6))
            }
            ("_math", [MontyObject::String(name), MontyObject::List(values)]) => {
                math::call(name, values)
            }
            ("_alarm", [MontyObject::Int(seconds)]) => {
                match seconds {
                    ..=0 => cx.cancel_timer(Timer::Alarm),
                    _ => cx.set_timer(Timer::Alarm, exactly(span(*seconds as f64))),
                }
                Ok(MontyObject::None)
            }
            ("_forget", [MontyObject::Int(call)]) => {
                self.calls.remove(&(*call as u64));
                self.answers.remove(&(*call as u64));
                Ok(MontyObject::None)
            }
            ("_draw", []) => Ok(MontyObject::Float(cx.pick(1 << 53) as f64 / (1_u64 << 53) as f64)),
            ("_send", [to, word, value]) => self.send(to, word, value, None, cx),
            ("_call", [to, word, value, timeout]) => {
                let timeout = match timeout {
                    MontyObject::Float(seconds) => span(*seconds).max(Span(1)),
                    _ => cx.config().patience,
                };
                self.send(to, word, value, Some(timeout), cx)
            }
            ("_answer", [to, MontyObject::Int(call), value]) => {
                receiver(to, cx).and_then(|to| reply(to, *call as u64, value, cx))
            }
            ("save", [value]) => save(value, cx),
            ("_wait", [until, call, shown]) => {
                self.shown = Shown::read(shown, cx);
                return self.wait(until, call, cx).map(ExtFunctionResult::Return);
            }
            _ => return Ok(ExtFunctionResult::NotFound(name)),
        };
        Ok(done.map_or_else(ExtFunctionResult::Error, ExtFunctionResult::Return))
    }

    fn wait(
        &mut self,
        until: &MontyObject,
        call: &MontyObject,
        cx: Context<'_, '_>,
    ) -> Result<MontyObject, Wait> {
        match (until, call) {
            (_, MontyObject::Int(call)) => {
                let call = *call as u64;
                match self.answers.remove(&call) {
                    Some(answer) => Ok(answer),
                    None if self.calls.get(&call).is_some_and(|call| call.deadline <= cx.now()) => {
                        Ok(self.late(call, cx))
                    }
                    None => Err(Wait::Answer(call)),
                }
            }
            (MontyObject::Float(until), _) => {
                let until = Time::ZERO + span(*until);
                if until <= cx.now() {
                    return Ok(event("time", Vec::new()));
                }
                Err(Wait::Until(until))
            }
            _ => Err(Wait::Serves),
        }
    }

    fn send(
        &mut self,
        to: &MontyObject,
        word: &MontyObject,
        value: &MontyObject,
        timeout: Option<Span>,
        cx: Context<'_, '_>,
    ) -> Result<MontyObject, MontyException> {
        let to = receiver(to, cx)?;
        let value = Data::new(value)?;
        let word: Rc<str> = match word {
            MontyObject::String(word) => word.as_str().into(),
            other => other.to_string().into(),
        };
        // A program makes one call at a time, so the step tells it from all others.
        let call = timeout.map(|_| cx.unique());
        if let Some((call, timeout)) = call.zip(timeout) {
            self.calls.insert(call, Call { to, timeout, deadline: cx.now() + timeout });
            cx.fire(Rule::Call, || format!("{word} to {to}"));
        } else {
            cx.fire(Rule::Send, || format!("{word} to {to}"));
        }
        if self.class == Class::Heartbeat && &*word == RECOVER {
            cx.suspect(to);
        }
        cx.send(to, Msg::Word { word, value, call });
        Ok(call.map_or(MontyObject::None, |call| MontyObject::Int(call as i64)))
    }

    /// Nobody waits for this answer any longer.
    fn late(&mut self, call: u64, cx: Context<'_, '_>) -> MontyObject {
        if let Some(Call { to: node, timeout, .. }) = self.calls.remove(&call) {
            self.has_failed_call = true;
            cx.fire(Rule::GiveUp, || format!("{node} has not answered within {timeout}"));
            cx.suspect(node);
        }
        event("late", Vec::new())
    }
}

/// Sends what `receive` returned to whoever called.
fn reply(
    to: NodeId,
    call: u64,
    value: &MontyObject,
    cx: Context<'_, '_>,
) -> Result<MontyObject, MontyException> {
    let value = Data::new(value)?;
    cx.fire(Rule::Answer, || format!("its program returned {value}"));
    cx.send(to, Msg::Answer { value, call });
    Ok(MontyObject::None)
}

fn save(value: &MontyObject, cx: Context<'_, '_>) -> Result<MontyObject, MontyException> {
    let value = Data::new(value)?;
    cx.fire(Rule::Save, || value.to_string());
    cx.save(Disk { saved: Some(value), ..Disk::default() });
    Ok(MontyObject::None)
}

/// A node as programs know it: `n3` is 3, and those without a program are `"c1"` and `"s1"`.
fn number(node: NodeId) -> MontyObject {
    match node.letter() {
        COMPUTERS => MontyObject::Int(node.number().into()),
        _ => MontyObject::String(node.to_string()),
    }
}

/// The node that a program wants to send to.
fn receiver(name: &MontyObject, cx: &Cx<'_, Node>) -> Result<NodeId, MontyException> {
    let mut all =
        [COMPUTERS, USERS, SERVICE.letter()].into_iter().flat_map(|letter| cx.all(letter));
    let message = match all.find(|node| number(**node) == *name) {
        Some(node) if *node == cx.me() => format!("{node} cannot send to itself: leave out `me`"),
        Some(node) => return Ok(*node),
        None => format!("there is no node {name}; `nodes` has their numbers"),
    };
    Err(MontyException::new(ExcType::ValueError, Some(message)))
}

fn span(seconds: f64) -> Span {
    Span((seconds.clamp(0.0, WAIT_MAX) * 1e6) as u64)
}

/// What `_wait` returns: what has happened, and what belongs to it.
fn event(what: &str, values: Vec<MontyObject>) -> MontyObject {
    MontyObject::Tuple([vec![MontyObject::String(what.into())], values].concat())
}

fn message(from: MontyObject, word: &str, value: MontyObject, call: Option<u64>) -> MontyObject {
    let call = call.map_or(MontyObject::None, |call| MontyObject::Int(call as i64));
    event("message", vec![from, MontyObject::String(word.into()), value, call])
}
