//! Printing, and the other services that a program uses without suspending.

use std::rc::Rc;

use faultline_kit::fire;
use faultline_sim::{StepIndex, Time};

use crate::protocol::node::Context;
use crate::protocol::python::{Budget, Host, truncate_text};
use crate::protocol::rules::reasons;

/// Maximum length of a printed line, in characters.
const MAX_LINE_CHARS: usize = 1_000;

/// Collects the text that a program prints, and splits it into lines.
#[derive(Clone, Debug, Default)]
pub struct Output {
    /// The unfinished lines of `sys.stdout` and `sys.stderr`.
    unfinished_lines: [String; 2],
    /// The lines printed by the most recent step that printed anything.
    lines: Rc<Vec<Rc<str>>>,
    step: StepIndex,
}

impl Output {
    /// Returns the lines printed in `step`. The result is empty unless `step` is the most recent step that printed
    /// anything, because older lines are not kept.
    pub fn lines_printed_in(&self, step: StepIndex) -> &[Rc<str>] {
        if step == self.step { &self.lines } else { &[] }
    }

    /// Returns the last line that was printed.
    pub fn last_line(&self) -> Option<&str> {
        self.lines.last().map(|line| &**line)
    }

    /// Ends the unfinished lines, because the program is about to wait.
    pub fn flush(&mut self, cx: Context<'_, '_>) {
        for is_stderr in [false, true] {
            if !self.unfinished_lines[usize::from(is_stderr)].is_empty() {
                self.end_line(is_stderr, cx);
            }
        }
    }

    fn write(&mut self, text: &str, is_stderr: bool, cx: Context<'_, '_>) {
        for (index, part) in text.split('\n').enumerate() {
            if index > 0 {
                self.end_line(is_stderr, cx);
            }
            let partial = &mut self.unfinished_lines[usize::from(is_stderr)];
            if partial.len() <= 4 * MAX_LINE_CHARS {
                partial.push_str(part);
            }
        }
    }

    fn end_line(&mut self, is_stderr: bool, cx: Context<'_, '_>) {
        let line = truncate_text(
            &std::mem::take(&mut self.unfinished_lines[usize::from(is_stderr)]),
            MAX_LINE_CHARS,
        );
        if !is_stderr {
            fire!(cx, Print, line);
        }

        if self.step != cx.unique() {
            self.lines = Rc::default();
            self.step = cx.unique();
        }
        Rc::make_mut(&mut self.lines).push(line.into());
    }
}

/// The [`Host`] of a program on a node.
pub struct HostServices<'a, 'b> {
    pub budget: &'a mut Budget,
    pub output: &'a mut Output,
    pub cx: Context<'a, 'b>,
}

impl Host for HostServices<'_, '_> {
    fn now(&self) -> Time {
        self.cx.now()
    }

    fn budget(&mut self) -> &mut Budget {
        self.budget
    }

    fn random(&mut self) -> f64 {
        self.cx.pick(1 << 53) as f64 / (1_u64 << 53) as f64
    }

    fn write(&mut self, text: &str, is_stderr: bool) {
        self.output.write(text, is_stderr, self.cx);
    }
}
