//! A node that runs a learner's program. This module is the simulation's side of the program's event loop.

mod effects;
mod output;
mod requests;
mod view;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

use faultline_kit::{NodeRole, fire};
use faultline_sim::program::ProgramError;
use faultline_sim::{NodeId, Span, StepIndex, Time, exactly};
use monty_types::MontyObject;

use super::config::ProgramClass;
use super::database::{Database, TransactionLog};
use super::message::{Msg, PaymentError, PlainValue};
use super::names::NameInterner;
use super::node::{COMPUTER_PREFIX, Command, Context, Disk, Fault, Node, Timer, USER_PREFIX};
use super::python::{self, Budget, Program, ProgramInputs, RunResult};
use super::reported_state::ReportedState;
use super::rules::reasons;
use output::{HostServices, Output};

/// A simulated computer that runs a learner's program.
#[derive(Clone, Debug)]
pub struct Computer {
    me: NodeId,
    class: ProgramClass,
    source: Arc<str>,
    pub state: ProgramState,
    pub budget: Budget,
    /// The calls that have no answer yet, keyed by the step that made them.
    pending_calls: BTreeMap<StepIndex, PendingCall>,
    /// Answers that cannot be delivered yet, keyed by call id. Each arrived while another handler had interrupted the
    /// code that awaits the answer.
    buffered_answers: BTreeMap<StepIndex, MontyObject>,
    /// The messages that the node has sent to itself and not yet handled. They do not cross the network.
    loopback: VecDeque<Msg>,
    /// The latest step in which the node sent a message to another node.
    last_sent_in: Option<StepIndex>,
    /// While a `save` has not reached the disk, the messages that the program has sent after it.
    sent_after_save: Option<Vec<(NodeId, Msg)>>,
    /// Whether the last call timed out, or found the service unavailable.
    pub has_failed_call: bool,
    /// The number of the last call that timed out.
    pub timed_out_call: Option<u64>,
    /// How far `time.time()` has been set back.
    pub clock_offset: Span,
    /// The state that the program last reported through its `show()` function.
    pub reported_state: ReportedState,
    /// A probable mistake in the program that does not stop it.
    pub warning: Option<ProgramError>,
    pub output: Output,
    /// The message kinds and field names that the program has introduced.
    message_names: NameInterner,
    disk: Disk,
    database: Database,
}

#[derive(Clone, Copy, Debug)]
struct PendingCall {
    to: NodeId,
    timeout: Span,
    deadline: Time,
}

/// The state of a program between two events.
#[derive(Clone, Debug)]
pub enum ProgramState {
    /// The program is suspended. Holds the program, the event that it is waiting for, and its current line. The line is
    /// `None` if the program is waiting in the event loop.
    Waiting(Program, WaitingFor, Option<usize>),
    /// The program has ended with an error.
    Failed(ProgramError),
}

/// The event that a program waits for, besides messages and timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitingFor {
    Idle,
    Until(Time),
    Answer(u64),
}

impl NodeRole<Node> for Box<Computer> {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: Context<'_, '_>) {
        self.receive(from, msg, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: Context<'_, '_>) {
        self.finish_save(cx);
        let Some(wait) = self.waiting_for() else { return };

        let event = match (timer, wait) {
            (Timer::Loopback, _) => return self.deliver_loopback(cx),
            (Timer::Alarm, _) => build_event("alarm", Vec::new()),
            (Timer::Named(name), _) => {
                fire!(cx, TimerFires, name = name.as_str());
                build_event("timer", vec![MontyObject::String(name.as_str().into())])
            }
            (Timer::Wake, WaitingFor::Until(_)) => build_event("time", Vec::new()),
            (Timer::Wake, WaitingFor::Answer(call)) => self.time_out(call, cx),
            (Timer::Wake, WaitingFor::Idle) | (Timer::Saved, _) => return,
        };
        self.resume(event, cx);
    }

    fn on_command(&mut self, command: Command, cx: Context<'_, '_>) {
        if let Command::Ask(word) = command {
            self.on_ask_command(&word, cx);
        }
    }

    fn on_fault(&mut self, fault: Fault, _: Context<'_, '_>) {
        if let Fault::ClockBack(span) = fault {
            self.clock_offset += span;
        }
    }
}

impl Computer {
    /// Compiles the program and runs it until it waits.
    pub fn start(disk: Disk, cx: Context<'_, '_>) -> Computer {
        let text = cx.config().text.clone();
        let inputs = ProgramInputs {
            me: node_to_python(cx.me()),
            nodes: cx.all(COMPUTER_PREFIX).iter().map(|node| node_to_python(*node)).collect(),
            saved: disk.saved_value.as_ref().map_or(MontyObject::None, PlainValue::to_python),
            is_checker: false,
        };

        let mut computer = Computer {
            me: cx.me(),
            class: cx.config().class,
            source: text.clone(),
            state: ProgramState::Failed(ProgramError::default()),
            budget: Budget::new(cx.now(), 1),
            pending_calls: BTreeMap::new(),
            buffered_answers: BTreeMap::new(),
            loopback: VecDeque::new(),
            last_sent_in: None,
            sent_after_save: None,
            has_failed_call: false,
            timed_out_call: None,
            clock_offset: Span::ZERO,
            reported_state: ReportedState::default(),
            warning: None,
            output: Output::default(),
            message_names: NameInterner::default(),
            database: Database::recover(&disk.transaction_log),
            disk,
        };

        fire!(cx, Begin, lines = text.lines().count());
        let run_result = python::compile(&text)
            .and_then(|compiled| Program::start(compiled, inputs, &mut computer.host_services(cx)));
        computer.run_until_waiting(run_result, cx);
        computer
    }

    fn receive(&mut self, from: NodeId, msg: Msg, cx: Context<'_, '_>) {
        self.finish_save(cx);
        if !self.is_running() {
            return fire!(cx, NobodyServes);
        }

        if from != self.me {
            cx.trust(from);
        }

        match msg {
            Msg::Word { call: Some(call), .. } if self.is_repeated_request(from, call, cx) => {
                fire!(cx, TooLate::Duplicate, from);
            }
            Msg::Word { word, value, call } => {
                fire!(cx, Receive, word, from);
                self.resume(
                    message_event(node_to_python(from), &word.text, value.to_python(), call),
                    cx,
                );
            }
            Msg::Answer { value, call } => self.on_answer(from, call, Ok(value), cx),
            Msg::Error { error, call } => self.on_answer(from, call, Err(error), cx),
        }
    }

    /// Returns whether a workload client's request has been seen before, and records the request if it is new. Each
    /// request is thus delivered at most once, and programs need not detect duplicates.
    fn is_repeated_request(&mut self, from: NodeId, call: u64, cx: Context<'_, '_>) -> bool {
        if from.letter() != USER_PREFIX || !self.class.has_workload() {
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
        answer: Result<PlainValue, PaymentError>,
        cx: Context<'_, '_>,
    ) {
        if self.pending_calls.remove(&call).is_none() {
            return fire!(cx, TooLate::Call, from);
        }

        match &answer {
            Ok(value) => fire!(cx, TakeAnswer::Value, from, value),
            Err(error) => fire!(cx, TakeAnswer::Error, from, error),
        }
        self.has_failed_call = answer == Err(PaymentError::Unavailable);

        if self.has_failed_call {
            cx.doubt(from);
        }

        let event = match answer {
            Ok(value) => build_event("answer", vec![value.to_python()]),
            Err(error) => {
                build_event(error.event_name(), vec![MontyObject::String(error.to_string())])
            }
        };

        if self.waiting_for() == Some(WaitingFor::Answer(call)) {
            self.resume(event, cx);
        } else {
            self.buffered_answers.insert(call, event);
        }
    }

    /// Handles `command NODE ask WORD` by passing WORD to the program's `receive` function.
    fn on_ask_command(&mut self, word: &str, cx: Context<'_, '_>) {
        self.finish_save(cx);
        fire!(cx, Asked, word);
        if self.is_running() {
            self.resume(message_event(MontyObject::None, word, MontyObject::None, None), cx);
        }
    }

    /// Returns the number of unanswered calls that were made in `step` or later.
    pub fn open_calls_since(&self, step: StepIndex) -> usize {
        self.pending_calls.range(step..).count()
    }

    /// Returns the number of `call`s that have not returned. All but the latest are blocked by a handler that waits.
    pub fn unfinished_calls(&self) -> usize {
        self.pending_calls.len() + self.buffered_answers.len()
    }

    /// Returns the log of the node's database.
    pub fn transactions(&self) -> &TransactionLog {
        &self.disk.transaction_log
    }

    pub fn is_running(&self) -> bool {
        self.waiting_for().is_some()
    }

    fn waiting_for(&self) -> Option<WaitingFor> {
        match &self.state {
            ProgramState::Waiting(_, wait, _) => Some(*wait),
            ProgramState::Failed(_) => None,
        }
    }

    fn host_services<'a, 'b>(&'a mut self, cx: Context<'a, 'b>) -> HostServices<'a, 'b> {
        HostServices { budget: &mut self.budget, output: &mut self.output, cx }
    }

    /// Hands an event to the program.
    fn resume(&mut self, event: MontyObject, cx: Context<'_, '_>) {
        let placeholder = ProgramState::Failed(ProgramError::default());
        if let ProgramState::Waiting(program, ..) = std::mem::replace(&mut self.state, placeholder)
        {
            cx.cancel_timer(Timer::Wake);
            let run_result =
                program.resume(self.with_clocks(event, cx), &mut self.host_services(cx));
            self.run_until_waiting(run_result, cx);
        }
    }

    /// Builds the return value of `__host_wait`: a tuple of the event and the current clock readings.
    fn with_clocks(&self, event: MontyObject, cx: Context<'_, '_>) -> MontyObject {
        let [now, wall] = python::clock_readings(cx.now(), self.clock_offset);
        MontyObject::Tuple(vec![event, now, wall])
    }

    /// Serves the program's host requests until the program waits for a future event, or ends.
    fn run_until_waiting(&mut self, mut run_result: RunResult, cx: Context<'_, '_>) {
        self.state = loop {
            let (program, request) = match run_result {
                Ok(next) => next,
                Err(error) => break ProgramState::Failed(error),
            };
            match self.handle_host_request(request, &program, cx) {
                Ok(answer) => run_result = program.resume(answer, &mut self.host_services(cx)),
                Err((wait, line)) => break ProgramState::Waiting(program, wait, line),
            }
        };

        self.output.flush(cx);
        let wake = match &self.state {
            ProgramState::Failed(error) => return fire!(cx, Fail, error),
            ProgramState::Waiting(_, WaitingFor::Idle, _) => None,
            ProgramState::Waiting(_, WaitingFor::Until(time), _) => Some(*time),
            ProgramState::Waiting(_, WaitingFor::Answer(call), _) => {
                self.pending_calls.get(call).map(|it| it.deadline)
            }
        };

        if let Some(wake) = wake {
            cx.set_timer(Timer::Wake, exactly(wake.since(cx.now())));
        }
    }

    /// Times out a call, and returns the event that raises its `TimeoutError`.
    fn time_out(&mut self, call: u64, cx: Context<'_, '_>) -> MontyObject {
        if let Some(PendingCall { to: node, timeout, .. }) = self.pending_calls.remove(&call) {
            self.has_failed_call = true;
            self.timed_out_call = Some(call);
            fire!(cx, GiveUp, node, timeout);
            if node != self.me {
                cx.suspect(node);
            }
        }
        build_event("late", Vec::new())
    }
}

/// Converts a node id to the value that Python programs use for it: `n3` becomes the integer 3, and nodes without a
/// program become strings such as `"c1"` and `"s1"`.
pub fn node_to_python(node: NodeId) -> MontyObject {
    match node.letter() {
        COMPUTER_PREFIX => MontyObject::Int(node.number().into()),
        _ => MontyObject::String(node.to_string()),
    }
}

/// Builds an event for `__handle` in `runtime/world.py`.
fn build_event(kind: &str, values: Vec<MontyObject>) -> MontyObject {
    MontyObject::Tuple([MontyObject::String(kind.into())].into_iter().chain(values).collect())
}

fn message_event(
    from: MontyObject,
    word: &str,
    value: MontyObject,
    call: Option<u64>,
) -> MontyObject {
    let call = call.map_or(MontyObject::None, |call| MontyObject::Int(call as i64));
    build_event("message", vec![from, MontyObject::String(word.into()), value, call])
}
