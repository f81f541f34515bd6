//! One version of the sorting program, running on its own machine.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, StepIndex};

use super::config::FailureMode;
use super::message::{Command, Fault, Msg, Timer};
use super::node::{Durable, GUARD, Node, initial_program};
use super::programs::{Numbers, Program};
use super::rules::reasons;

#[derive(Clone, Debug)]
pub struct Version {
    pub program: Program,
    /// The simulation step in which the version's bugs were injected, or `None` if the version has no bugs.
    pub bugs_injected_at: Option<StepIndex>,
    task: Option<Task>,
    /// Whether the version's last answer was wrong.
    pub last_answer_was_wrong: bool,
}

/// The request that a version is working on.
#[derive(Clone, Debug)]
struct Task {
    request: u64,
    numbers: Numbers,
    wants_median: bool,
}

impl NodeRole<Node> for Version {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Sort { request, numbers, middle } => self.on_sort(request, numbers, middle, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.finish_task(cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.remove_bugs(cx);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        let Fault::Program(program) = fault;
        self.install_buggy_program(program, cx);
    }

    /// Returns true for a version whose last answer was wrong. Such a version counts as impaired, so it is not a false
    /// alarm if the guard suspects that version.
    fn overloaded(&self) -> bool {
        self.last_answer_was_wrong
    }
}

impl Version {
    pub fn new(program: Program, mistakes: Option<StepIndex>) -> Version {
        Version { program, bugs_injected_at: mistakes, task: None, last_answer_was_wrong: false }
    }

    fn on_sort(&mut self, request: u64, numbers: Numbers, middle: bool, cx: &mut Cx<'_, Node>) {
        fire!(cx, BeginSort, numbers, technique = self.program.sorting_technique());
        self.task = Some(Task { request, numbers, wants_median: middle });
        let work = cx.config().work;
        cx.set_timer(Timer::Work, Span(work.0.div_ceil(2))..Span(work.0 + 1));
    }

    /// Finishes the current task, and sends the result or an exception to the guard.
    fn finish_task(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(Task { request, numbers, wants_median: middle }) = self.task.take() else {
            return;
        };

        let right = numbers.sorted();
        let sorted = match self.bugs_injected_at {
            Some(_) => self.program.sort(&numbers),
            None => right.clone(),
        };
        self.last_answer_was_wrong = sorted != right;

        if let Some(injected_at) = self.bugs_injected_at
            && self.last_answer_was_wrong
        {
            cx.activate_dormant_fault(injected_at);
        }

        if self.last_answer_was_wrong && cx.config().mistakes == FailureMode::Exceptions {
            fire!(cx, Throw, numbers, sorted);
            return cx.send(GUARD, Msg::Exception(request, sorted));
        }

        let answer = if middle { self.program.median(&sorted) } else { sorted };
        fire!(cx, Answer, numbers, answer);
        cx.handle_request(request);
        cx.send(GUARD, Msg::Result(request, answer));
    }

    /// Installs `program` with its bugs, which are dormant until a request triggers them.
    fn install_buggy_program(&mut self, program: Program, cx: &mut Cx<'_, Node>) {
        if let Some(before) = self.bugs_injected_at {
            cx.cure_dormant_fault(before);
        }
        self.program = program;
        self.bugs_injected_at = Some(cx.unique());

        match program {
            Program::Set => fire!(cx, NewProgram::Set),
            Program::Text => fire!(cx, NewProgram::Text),
            Program::Swaps => fire!(cx, NewProgram::Swaps),
        }
        self.save(cx);
    }

    /// Reinstalls the version's own program, without bugs.
    fn remove_bugs(&mut self, cx: &mut Cx<'_, Node>) {
        match self.bugs_injected_at.take() {
            Some(injected_at) => {
                self.program = initial_program(cx.me());
                cx.cure_dormant_fault(injected_at);
                fire!(cx, Mend);
                self.save(cx);
            }
            None => fire!(cx, NothingToMend),
        }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable(Some((self.program, self.bugs_injected_at))));
    }
}
