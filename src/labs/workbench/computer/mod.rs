//! A node that runs a learner's program: its event loop, seen from the simulation.

mod output;
mod requests;
mod view;

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use faultline_sim::program::ProgramError;
use faultline_sim::{NodeId, Span, StepIndex, Time, exactly};
use monty_types::MontyObject;

use crate::config::Class;
use crate::database::{Database, Log};
use crate::message::{Data, Error, Msg};
use crate::names::Names;
use crate::node::{COMPUTERS, Context, Disk, Timer, USERS};
use crate::python::{self, Budget, Inputs, Program, RunResult};
use crate::reported_state::ReportedState;
use crate::rules::Rule;
use output::{HostServices, Output};

/// A simulated computer that runs a learner's program.
#[derive(Clone, Debug)]
pub struct Computer {
    me: NodeId,
    class: Class,
    text: Arc<str>,
    pub state: State,
    pub budget: Budget,
    /// The calls that have no answer yet, by the step that made them.
    calls: BTreeMap<StepIndex, Call>,
    /// Answers that arrived while their caller was suspended beneath another handler, by call.
    buffered_answers: BTreeMap<StepIndex, MontyObject>,
    /// Whether the last call timed out, or found the service unavailable.
    pub has_failed_call: bool,
    /// How far `time.time()` has been set back.
    pub clock_offset: Span,
    /// The latest result of `show()`.
    pub shown: ReportedState,
    /// A probable mistake in the program that does not stop it.
    pub warning: Option<ProgramError>,
    pub output: Output,
    /// The message kinds and field names that the program has introduced.
    names: Names,
    disk: Disk,
    database: Database,
}

#[derive(Clone, Copy, Debug)]
struct Call {
    to: NodeId,
    timeout: Span,
    deadline: Time,
}

/// The state of a program between two events.
#[derive(Clone, Debug)]
pub enum State {
    /// The program waits at this line, or in the event loop.
    Waiting(Program, Wait, Option<usize>),
    /// The program has ended with an error.
    Failed(ProgramError),
}

/// The event that a program waits for, besides messages and timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    Idle,
    Until(Time),
    Answer(u64),
}

impl Computer {
    /// Compiles the program and runs it until it waits.
    pub fn start(disk: Disk, cx: Context<'_, '_>) -> Computer {
        let text = cx.config().text.clone();
        let inputs = Inputs {
            me: node_to_python(cx.me()),
            nodes: cx.all(COMPUTERS).iter().map(|node| node_to_python(*node)).collect(),
            saved: disk.saved.as_ref().map_or(MontyObject::None, Data::to_python),
            is_checker: false,
        };
        let mut computer = Computer {
            me: cx.me(),
            class: cx.config().class,
            text: text.clone(),
            state: State::Failed(ProgramError::default()),
            budget: Budget::new(cx.now(), 1),
            calls: BTreeMap::new(),
            buffered_answers: BTreeMap::new(),
            has_failed_call: false,
            clock_offset: Span::ZERO,
            shown: ReportedState::default(),
            warning: None,
            output: Output::default(),
            names: Names::default(),
            database: Database::recover(&disk.transactions),
            disk,
        };
        cx.fire(Rule::Begin, || format!("{} lines of Python", text.lines().count()));
        let turn = python::compile(&text)
            .and_then(|compiled| Program::start(compiled, inputs, &mut computer.services(cx)));
        computer.run(turn, cx);
        computer
    }

    pub fn on_message(&mut self, from: NodeId, msg: Msg, cx: Context<'_, '_>) {
        if !self.is_running() {
            return cx.fire(Rule::NobodyServes, || "the program has ended with an error".into());
        }
        cx.trust(from);
        match msg {
            Msg::Word { call: Some(call), .. } if self.is_repeated_request(from, call, cx) => {
                cx.fire(Rule::TooLate, || {
                    format!("it has already seen this request or a newer one from {from}")
                });
            }
            Msg::Word { word, value, call } => {
                cx.fire(Rule::Receive, || format!("{word} from {from}"));
                self.resume(
                    message_event(node_to_python(from), &word.text, value.to_python(), call),
                    cx,
                );
            }
            Msg::Answer { value, call } => self.on_answer(from, call, Ok(value), cx),
            Msg::Error { error, call } => self.on_answer(from, call, Err(error), cx),
        }
    }

    /// Delivers each request of a workload's client at most once, so that programs need not recognize copies.
    fn is_repeated_request(&mut self, from: NodeId, call: u64, cx: Context<'_, '_>) -> bool {
        if from.letter() != USERS || !self.class.has_workload() {
            return false;
        }
        if self.disk.newest_requests.get(&from).is_some_and(|newest| call <= *newest) {
            return true;
        }
        Rc::make_mut(&mut self.disk.newest_requests).insert(from, call);
        cx.save(self.disk.clone());
        false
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
            Err(error) => event(error.event_name(), vec![MontyObject::String(error.to_string())]),
        };
        if self.waiting_for() == Some(Wait::Answer(call)) {
            self.resume(event, cx);
        } else {
            self.buffered_answers.insert(call, event);
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: Context<'_, '_>) {
        let Some(wait) = self.waiting_for() else { return };
        let event = match (timer, wait) {
            (Timer::Alarm, _) => event("alarm", Vec::new()),
            (Timer::Named(name), _) => {
                cx.fire(Rule::TimerFires, || name.as_str().into());
                event("timer", vec![MontyObject::String(name.as_str().into())])
            }
            (Timer::Wake, Wait::Until(_)) => event("time", Vec::new()),
            (Timer::Wake, Wait::Answer(call)) => self.time_out(call, cx),
            (Timer::Wake, Wait::Idle) => return,
        };
        self.resume(event, cx);
    }

    /// Handles `command NODE ask WORD` by passing WORD to the program's `receive` function.
    pub fn on_ask_command(&mut self, word: &str, cx: Context<'_, '_>) {
        cx.fire(Rule::Asked, || format!("\"{word}\""));
        if self.is_running() {
            self.resume(message_event(MontyObject::None, word, MontyObject::None, None), cx);
        }
    }

    /// Returns how many of the calls that were made in this step or later have no answer yet.
    pub fn open_calls_since(&self, step: StepIndex) -> usize {
        self.calls.range(step..).count()
    }

    /// Returns the log of the node's database.
    pub fn transactions(&self) -> &Log {
        &self.disk.transactions
    }

    pub fn is_running(&self) -> bool {
        self.waiting_for().is_some()
    }

    fn waiting_for(&self) -> Option<Wait> {
        match &self.state {
            State::Waiting(_, wait, _) => Some(*wait),
            State::Failed(_) => None,
        }
    }

    fn services<'a, 'b>(&'a mut self, cx: Context<'a, 'b>) -> HostServices<'a, 'b> {
        HostServices { budget: &mut self.budget, output: &mut self.output, cx }
    }

    /// Hands an event to the program.
    fn resume(&mut self, event: MontyObject, cx: Context<'_, '_>) {
        let placeholder = State::Failed(ProgramError::default());
        if let State::Waiting(program, ..) = std::mem::replace(&mut self.state, placeholder) {
            cx.cancel_timer(Timer::Wake);
            let turn = program.resume(self.with_clocks(event, cx), &mut self.services(cx));
            self.run(turn, cx);
        }
    }

    /// Pairs an event with the current clock readings, as the return value of `__host_wait`.
    fn with_clocks(&self, event: MontyObject, cx: Context<'_, '_>) -> MontyObject {
        let [now, wall] = python::clocks(cx.now(), self.clock_offset);
        MontyObject::Tuple(vec![event, now, wall])
    }

    /// Answers the program's requests until it waits for a future event, or ends.
    fn run(&mut self, mut turn: RunResult, cx: Context<'_, '_>) {
        self.state = loop {
            let (program, request) = match turn {
                Ok(next) => next,
                Err(error) => break State::Failed(error),
            };
            match self.handle_host_request(request, &program, cx) {
                Ok(answer) => turn = program.resume(answer, &mut self.services(cx)),
                Err((wait, line)) => break State::Waiting(program, wait, line),
            }
        };
        self.output.flush(cx);
        let wake = match &self.state {
            State::Failed(error) => return cx.fire(Rule::Fail, || error.to_string()),
            State::Waiting(_, Wait::Idle, _) => None,
            State::Waiting(_, Wait::Until(time), _) => Some(*time),
            State::Waiting(_, Wait::Answer(call), _) => self.calls.get(call).map(|it| it.deadline),
        };
        if let Some(wake) = wake {
            cx.set_timer(Timer::Wake, exactly(wake.since(cx.now())));
        }
    }

    /// Times out a call, and returns the event that raises its `TimeoutError`.
    fn time_out(&mut self, call: u64, cx: Context<'_, '_>) -> MontyObject {
        if let Some(Call { to: node, timeout, .. }) = self.calls.remove(&call) {
            self.has_failed_call = true;
            cx.fire(Rule::GiveUp, || format!("{node} has not answered within {timeout}"));
            cx.suspect(node);
        }
        event("late", Vec::new())
    }
}

/// Returns a node as programs name it: `n3` is 3, and nodes without a program are `"c1"` and `"s1"`.
pub fn node_to_python(node: NodeId) -> MontyObject {
    match node.letter() {
        COMPUTERS => MontyObject::Int(node.number().into()),
        _ => MontyObject::String(node.to_string()),
    }
}

/// Builds an event for `__handle` in `runtime/world.py`.
fn event(kind: &str, values: Vec<MontyObject>) -> MontyObject {
    MontyObject::Tuple([MontyObject::String(kind.into())].into_iter().chain(values).collect())
}

fn message_event(
    from: MontyObject,
    word: &str,
    value: MontyObject,
    call: Option<u64>,
) -> MontyObject {
    let call = call.map_or(MontyObject::None, |call| MontyObject::Int(call as i64));
    event("message", vec![from, MontyObject::String(word.into()), value, call])
}
