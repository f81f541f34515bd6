//! The change by which a run differs from the run that it forked from.

use std::fmt;

use faultline_kit::Lab;
use faultline_sim::{Input, Time, tr};

use crate::explain::names::labels::{action_label, note_with_names};

/// A change to a run. `Display` writes its actions in script syntax.
#[derive(Clone, Debug, PartialEq)]
pub enum RunEdit {
    /// An action in script syntax.
    Action(String),
    /// A change that was placed at this time.
    At(Box<RunEdit>, Time),
    /// A change that was removed.
    Without(Box<RunEdit>),
    /// Several changes.
    All(Vec<RunEdit>),
    /// A change that has only a name, such as a restart.
    Named(String),
}

impl RunEdit {
    /// Returns the change that applies these inputs.
    pub fn of<'a>(inputs: impl IntoIterator<Item = &'a Input>) -> RunEdit {
        RunEdit::All(inputs.into_iter().map(|it| RunEdit::Action(it.to_string())).collect())
    }

    pub(super) fn at(self, time: Time) -> RunEdit {
        RunEdit::At(self.into(), time)
    }

    pub(super) fn add(&mut self, action: RunEdit) {
        match self {
            RunEdit::All(edits) => edits.push(action),
            _ => *self = RunEdit::All(vec![self.clone(), action]),
        }
    }

    /// Describes the change with the quoted labels of its actions: `without “Kill n4”`.
    pub fn label(&self, lab: &Lab) -> String {
        match self {
            RunEdit::Action(action) => tr!("“{text}”", text = action_label(lab, action)),
            RunEdit::At(edit, time) => tr!("{actions} at {time}", actions = edit.label(lab)),
            RunEdit::Without(edit) => tr!("without {actions}", actions = edit.label(lab)),
            RunEdit::All(edits) => {
                edits.iter().map(|it| it.label(lab)).collect::<Vec<_>>().join(", ")
            }
            RunEdit::Named(name) => note_with_names(lab, name),
        }
    }
}

impl fmt::Display for RunEdit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RunEdit::Action(text) | RunEdit::Named(text) => f.write_str(text),
            RunEdit::At(edit, time) => write!(f, "{edit} at {time}"),
            RunEdit::Without(edit) => write!(f, "without {edit}"),
            RunEdit::All(edits) => {
                f.write_str(&edits.iter().map(RunEdit::to_string).collect::<Vec<_>>().join(", "))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comma_within_an_action_does_not_split_it() {
        let put = Input::Command(faultline_sim::NodeId::client(1), "put a, crash n2".into());
        let edit = RunEdit::Without(RunEdit::of([&put]).into());
        assert_eq!(edit.to_string(), "without command c1 put a, crash n2");
        assert_eq!(edit.label(&Lab::EMPTY).matches('“').count(), 1);
    }
}
