//! A design's text as lines that can be rewritten one at a time. Other lines and all comments stay as they are.

use faultline_sim::NodeId;

use crate::protocol::language::syntax::{
    self, Assignment, Clause, Statement, Token, split_comment,
};
use crate::protocol::language::{Call, Design};

/// A text that is being edited. Line numbers are those of the original text, counted from 1.
pub struct Document {
    /// For each original line, the lines that replace it.
    lines: Vec<Vec<String>>,
}

/// Returns the call, in either direction, between the parts to which two nodes belong.
pub fn call_between(design: &Design, from: NodeId, to: NodeId) -> Option<&Call> {
    let one = design.index_of(from)?;
    let other = design.index_of(to)?;
    design.calls.iter().find(|call| [(one, other), (other, one)].contains(&(call.from, call.to)))
}

/// Replaces the value of the setting `name`, or appends the setting if `settings` does not contain it.
pub fn assign_setting(settings: &mut Vec<Assignment>, name: &str, value: &str) {
    match settings.iter_mut().find(|(known, _)| known.text == name) {
        Some((_, old)) => *old = Token::new(value),
        None => settings.push((Token::new(name), Token::new(value))),
    }
}

impl Document {
    /// Splits a text into lines.
    pub fn new(text: &str) -> Document {
        Document { lines: text.lines().map(|line| vec![line.to_string()]).collect() }
    }

    fn statement(&self, line: usize) -> Option<Statement> {
        syntax::parse_statement(self.lines[line - 1].first()?).ok()?
    }

    /// Returns the clauses of the call in a line, as they are written.
    pub fn clauses(&self, line: usize) -> Vec<Clause> {
        match self.statement(line) {
            Some(Statement::Call { clauses, .. }) => clauses,
            _ => Vec::new(),
        }
    }

    /// Changes the statement of a line. The line is reprinted only if `change` has altered the statement.
    pub fn edit_statement(&mut self, line: usize, change: impl FnOnce(&mut Statement)) {
        let Some(old) = self.statement(line) else { return };
        let mut new = old.clone();
        change(&mut new);
        if new.to_string() != old.to_string() {
            let text = &mut self.lines[line - 1][0];
            *text = format!(
                "{}{new}{}",
                &text[..text.len() - text.trim_start().len()],
                split_comment(text).1
            );
        }
    }

    /// Changes the statements of all lines.
    pub fn edit_all_statements(&mut self, change: impl Fn(&mut Statement)) {
        (1..=self.lines.len()).for_each(|line| self.edit_statement(line, &change));
    }

    /// Changes the clauses of the call in a line.
    pub fn edit_clauses(&mut self, line: usize, change: impl FnOnce(&mut Vec<Clause>)) {
        self.edit_statement(line, |statement| {
            if let Statement::Call { clauses, .. } = statement {
                change(clauses);
            }
        });
    }

    /// Changes the target of the call on the given line.
    pub fn redirect_call(&mut self, line: usize, target: &str) {
        self.edit_statement(line, |statement| {
            if let Statement::Call { to, .. } = statement {
                *to = Token::new(target);
            }
        });
    }

    /// Removes the statement of a line, and keeps its comment.
    pub fn remove(&mut self, line: usize) {
        let comment = split_comment(&self.lines[line - 1].remove(0)).1.trim_start().to_string();
        if !comment.is_empty() {
            self.lines[line - 1].insert(0, comment);
        }
    }

    /// Inserts `text` as a new line after the given line.
    pub fn insert_after(&mut self, line: usize, text: String) {
        self.lines[line - 1].push(text);
    }

    /// Appends a line.
    pub fn append(&mut self, text: String) {
        self.insert_after(self.lines.len(), text);
    }

    /// Returns the edited text.
    pub fn text(&self) -> String {
        self.lines.iter().flatten().flat_map(|line| [line, "\n"]).collect()
    }
}
