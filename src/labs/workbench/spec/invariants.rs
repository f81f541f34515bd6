//! Evaluates the invariants that a program defines.
//!
//! The invariants run in a separate copy of the program that belongs to no node, so that they can see all nodes but
//! cannot affect any node. That copy keeps its variables for the whole run, so an invariant can remember the past.

use std::collections::BTreeMap;

use faultline_sim::program::ProgramError;
use faultline_sim::{Broken, NodeId, Phrase, Span, Time, World};
use monty_types::MontyObject;

use super::live_computers;
use crate::protocol::computer::node_to_python;
use crate::protocol::node::{COMPUTER_PREFIX, Node};
use crate::protocol::python::{self, Budget, Host, Program, ProgramInputs, RunResult};
use crate::protocol::reported_state::ReportedState;

/// Prefix of the comment lines in which an assignment appends its own program to the learner's.
const ASSIGNMENT_LINE_PREFIX: &str = "#assignment|";

/// Evaluates the invariants that one program defines, during a run.
#[derive(Clone)]
pub struct ProgramInvariants {
    /// The copy of the program that evaluates the invariants. It is `None` if the program defines no invariants, or
    /// once an invariant has failed.
    checker: Option<Program>,
    host: IsolatedHost,
    /// The state that each running node reported at the last evaluation.
    last_states: BTreeMap<NodeId, ReportedState>,
    /// The failure that has ended the checks.
    pub failure: Option<ProgramError>,
}

/// A host without network, disk or output.
#[derive(Clone)]
struct IsolatedHost {
    now: Time,
    budget: Budget,
}

impl Host for IsolatedHost {
    fn now(&self) -> Time {
        self.now
    }

    fn budget(&mut self) -> &mut Budget {
        &mut self.budget
    }

    fn random(&mut self) -> f64 {
        0.5
    }

    fn write(&mut self, _: &str, _: bool) {}
}

impl ProgramInvariants {
    /// Prepares the invariants of the learner's program.
    pub fn of_learner(world: &World<Node>) -> ProgramInvariants {
        ProgramInvariants::new(&world.config().text, world)
    }

    /// Prepares the invariants of the assignment's starting program, which the learner can neither remove nor change.
    pub fn of_assignment(world: &World<Node>) -> ProgramInvariants {
        let lines =
            world.config().text.lines().filter_map(|it| it.strip_prefix(ASSIGNMENT_LINE_PREFIX));
        ProgramInvariants::new(&lines.collect::<Vec<_>>().join("\n"), world)
    }

    fn new(text: &str, world: &World<Node>) -> ProgramInvariants {
        let nodes: Vec<MontyObject> =
            world.roster().all(COMPUTER_PREFIX).iter().map(|it| node_to_python(*it)).collect();
        let host =
            IsolatedHost { now: Time::ZERO, budget: Budget::new(Time::ZERO, nodes.len() as u64) };
        let mut invariants =
            ProgramInvariants { checker: None, host, last_states: BTreeMap::new(), failure: None };

        if !text.is_empty()
            && let Ok(compiled) = python::compile(text)
            && compiled.has_invariants
        {
            let inputs = ProgramInputs {
                me: nodes[0].clone(),
                nodes,
                saved: MontyObject::None,
                is_checker: true,
            };
            let run_result = Program::start(compiled, inputs, &mut invariants.host);
            invariants.run_checker(run_result);
        }
        invariants
    }

    /// Returns whether the program defines any invariants.
    pub fn any_defined(&self) -> bool {
        self.checker.is_some() || self.failure.is_some()
    }

    /// Evaluates the invariants if any node's reported state has changed.
    pub fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let running = || live_computers(world).filter(|(_, it)| it.is_running());
        // The nodes start one after the other at time zero, so wait until all have started.
        let is_starting = world.now() == Time::ZERO && world.next_at() == Some(Time::ZERO);
        let is_new = || {
            !running()
                .map(|(node, it)| (node, &it.reported_state))
                .eq(self.last_states.iter().map(|(n, s)| (*n, s)))
        };

        if self.checker.is_some()
            && !is_starting
            && is_new()
            && let Some(checker) = self.checker.take()
        {
            self.last_states =
                running().map(|(node, it)| (node, it.reported_state.clone())).collect();
            self.host.now = world.now();

            let all = self
                .last_states
                .iter()
                .map(|(node, shown)| (node_to_python(*node), shown.to_python()));
            let [now, wall] = python::clock_readings(world.now(), Span::ZERO);
            let answer = MontyObject::Tuple(vec![MontyObject::Dict(all.collect()), now, wall]);
            let run_result = checker.resume(answer, &mut self.host);
            self.run_checker(run_result);
        }

        match &self.failure {
            Some(failure) => Err(Broken {
                invariant: "own-invariant",
                why: Phrase::verbatim(failure.to_string()),
            }),
            None => Ok(()),
        }
    }

    /// Runs the checker's copy of the program until it waits for the next node states, or fails.
    fn run_checker(&mut self, mut run_result: RunResult) {
        self.failure = loop {
            let (program, (name, values)) = match run_result {
                Ok(next) => next,
                Err(error) => break Some(error),
            };
            match (name.as_str(), &values[..]) {
                ("observe", _) => {
                    self.checker = Some(program);
                    break None;
                }
                ("violated", [MontyObject::String(name), MontyObject::Int(line)]) => {
                    break Some(ProgramError::at(
                        *line as usize,
                        format!("{name}() returned False"),
                    ));
                }
                ("wait", [_, _, MontyObject::Int(line), ..]) => {
                    let message = "invariants cannot be checked if they or the top level wait: move this into start()";
                    break Some(ProgramError::at(*line as usize, message.into()));
                }
                _ => run_result = program.resume(MontyObject::None, &mut self.host),
            }
        };
    }
}
