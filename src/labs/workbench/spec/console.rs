//! Collects the output of all programs. Unlike a node's memory, the collected output survives crashes.

use faultline_sim::program::{OutputLine, ProgramError};
use faultline_sim::{SharedVec, World};

use super::last_step_computer;
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;

/// Maximum number of lines. When it is reached, the older half is dropped.
const LINES_MAX: usize = 10_000;

#[derive(Clone, Default)]
pub struct Console {
    pub lines: SharedVec<OutputLine>,
    /// The number of lines that have been dropped.
    pub omitted_lines: usize,
}

impl Console {
    pub fn observe(&mut self, world: &World<Node>) {
        let Some((node, computer)) = last_step_computer(world) else { return };
        let line = |text, is_error| OutputLine { time: world.now(), node, text, is_error };
        for text in computer.output.lines_printed_in(world.last().index) {
            self.push(line(text.clone(), false));
        }
        let has_failed = |_: &&ProgramError| world.fired().any(|rule| rule == Rule::Fail);
        if let Some(error) = computer.error().filter(has_failed) {
            self.push(line(error.to_string().into(), true));
        }
    }

    fn push(&mut self, line: OutputLine) {
        if self.lines.len() == LINES_MAX {
            let older = std::mem::take(&mut self.lines);
            older.iter().skip(LINES_MAX / 2).for_each(|line| self.lines.push(line.clone()));
            self.omitted_lines += LINES_MAX / 2;
        }
        self.lines.push(line);
    }
}
