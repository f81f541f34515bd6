//! The actions that a lesson allows. The page offers no control for any other action.

use faultline_kit::{Definition, Lab};
use faultline_sim::NodeId;

/// The first words of each allowed action, in script syntax. `None` allows everything.
#[derive(Clone, Default, PartialEq)]
pub struct AllowedActions(pub Option<Vec<String>>);

impl AllowedActions {
    /// Returns whether any action that begins with these words is allowed.
    pub fn includes(&self, words: &str) -> bool {
        let agrees = |it: &String| it.split(' ').zip(words.split(' ')).all(|(a, b)| a == b);
        self.0.as_ref().is_none_or(|allowed| allowed.iter().any(agrees))
    }

    /// Returns whether the user has to select something in order to act. Settings and partitions have their own
    /// controls.
    pub fn needs_selection(&self) -> bool {
        let verbs = || self.0.iter().flatten().filter_map(|it| it.split(' ').next());
        self.0.is_none()
            || verbs().all(|verb| verb != "set") && verbs().any(|verb| verb != "partition")
    }

    /// Returns whether one of a lab's own commands or faults is allowed. `verb` is `command` or `fault`.
    pub fn includes_own(&self, verb: &str, node: NodeId, action: &Definition) -> bool {
        let keyword = action.name.split(' ').next().unwrap_or_default();
        self.includes(&format!("{verb} {node} {keyword}"))
    }

    /// Returns whether the dialog with further actions has any for a node.
    pub fn has_more_for(&self, lab: &'static Lab, node: NodeId) -> bool {
        ["fire", "slow", "slow-disk", "skew"]
            .iter()
            .any(|it| self.includes(&format!("{it} {node}")))
            || lab.faults_of(node).iter().any(|fault| self.includes_own("fault", node, fault))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_task_with_a_setting_or_only_partitions_needs_no_selection() {
        let tasks = [&["crash"][..], &["partition", "cut"], &["partition"], &["set rate", "crash"]];
        let allowed =
            tasks.map(|it| AllowedActions(Some(it.iter().map(|&it| it.into()).collect())));
        assert_eq!(allowed.map(|it| it.needs_selection()), [true, true, false, false]);
    }

    #[test]
    fn an_action_is_included_if_its_whole_words_agree_with_an_allowed_one() {
        let allowed = AllowedActions(Some(vec!["slow n1".into(), "fault".into()]));
        let asked = ["slow", "slow n1 5ms", "fault s1 flip", "slow n10", "slow-disk n1"];
        assert_eq!(asked.map(|it| allowed.includes(it)), [true, true, true, false, false]);
    }
}
