//! The state of the programs in a lab whose nodes run a learner's code, as an editor shows it.

use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::quotation::abridge;
use crate::{Broken, NodeId, Protocol, SharedVec, Time, World};

/// The part of a [`Spec`](crate::Spec) that only a lab with learners' programs has.
pub trait Interpreter<P: Protocol> {
    /// Returns the state of the nodes' programs.
    fn state(&self, world: &World<P>) -> ProgramState;

    /// Returns the invariants that the last step violated for the first time, besides the one that
    /// [`observe`](crate::Spec::observe) returned.
    fn further_violations(&self) -> &[Broken];

    /// Returns whether a script's name for a message stands for all kinds that a program defines, this one included.
    fn is_generic_name(&self, name: &str, kind: &str) -> bool;

    /// Returns the memory that the programs add to a snapshot, as an equivalent number of messages.
    fn snapshot_weight(&self, world: &World<P>) -> usize;
}

/// The programs of all nodes at one moment.
#[derive(Clone, Debug)]
pub struct ProgramState {
    /// The nodes that run the program and are not down.
    pub nodes: Vec<NodeProgram>,
    /// The failure of an invariant that the program defines.
    pub failed_invariant: Option<ProgramError>,
    /// The printed lines and errors of all nodes, oldest first.
    pub output: SharedVec<OutputLine>,
    /// The number of older lines that are no longer kept.
    pub omitted_lines: usize,
}

/// The program of one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeProgram {
    /// The node that runs the program.
    pub node: NodeId,
    /// The line at which the program is waiting or has stopped, starting at 1.
    pub line: Option<usize>,
    /// The error that stopped the program, if any.
    pub error: Option<ProgramError>,
    /// A warning about a probable bug that does not stop the program.
    pub warning: Option<ProgramError>,
}

/// An error in a program.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgramError {
    /// The error as the language reports it: `NameError: name 'leader' is not defined`.
    pub message: String,
    /// The traceback, innermost call last. It is empty if the line is unknown.
    pub frames: Vec<Frame>,
}

/// One call in a traceback.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// The line, starting at 1.
    pub line: usize,
    /// The name of the function that contains the line, or `None` if the line is at the top level.
    pub function: Option<String>,
}

/// A line of the console.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutputLine {
    /// The simulated time at which the line was printed.
    pub time: Time,
    /// The node that printed the line.
    pub node: NodeId,
    /// The line itself.
    pub text: Rc<str>,
    /// Whether the line reports the error that stopped the program.
    pub is_error: bool,
}

impl ProgramError {
    /// Returns an error with a line but no traceback.
    pub fn at(line: usize, message: String) -> ProgramError {
        ProgramError { message: abridge(&message), frames: vec![Frame { line, function: None }] }
    }

    /// Returns the innermost line.
    pub fn line(&self) -> Option<usize> {
        self.frames.last().map(|frame| frame.line)
    }
}

impl fmt::Display for ProgramError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line() {
            Some(line) => write!(f, "line {line}: {}", self.message),
            None => f.write_str(&self.message),
        }
    }
}
