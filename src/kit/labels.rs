//! The keys of [`Lab::labels`].

use crate::Lab;

/// The thing that a label names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelKey<'a> {
    /// A node by its id, or all nodes with a letter.
    Node(&'a str),
    /// A metric.
    Metric(&'a str),
    /// A command or a fault, on its button.
    Action(&'a str),
    /// A fault that has been injected.
    Done(&'a str),
    /// A parameter, and one of its choices.
    Choice(&'a str, &'a str),
}

impl LabelKey<'_> {
    /// Reads a key as a lab writes it, such as `node=s1`.
    fn parse(key: &str) -> LabelKey<'_> {
        match key.split_once('=') {
            Some(("node", id)) => LabelKey::Node(id),
            Some(("metric", name)) => LabelKey::Metric(name),
            Some(("done", keyword)) => LabelKey::Done(keyword),
            Some((param, word)) => LabelKey::Choice(param, word),
            None => LabelKey::Action(key),
        }
    }
}

impl Lab {
    /// Returns the English label for a key, if the lab declares one.
    pub fn label(&self, key: LabelKey<'_>) -> Option<&'static str> {
        self.keyed_labels().find(|it| it.0 == key).map(|it| it.1)
    }

    /// Returns all labels of the lab.
    pub fn keyed_labels(&self) -> impl Iterator<Item = (LabelKey<'static>, &'static str)> + use<> {
        self.labels.iter().map(|(key, label)| (LabelKey::parse(key), *label))
    }
}
