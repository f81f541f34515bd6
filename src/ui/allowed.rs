//! The actions that a lesson allows. The page offers no control for any other action.

use faultline_kit::{Definition, Lab};
use faultline_play::script::{ActionWords, Verb};
use faultline_sim::{Input, NodeId};

/// The first words of each allowed action. The default allows everything.
#[derive(Clone, Default, PartialEq)]
pub struct AllowedActions(Option<Vec<ActionWords>>);

impl AllowedActions {
    pub const NONE: AllowedActions = AllowedActions(Some(Vec::new()));

    /// Allows the actions that begin with one of these texts in script syntax.
    pub fn only(texts: &[String]) -> AllowedActions {
        AllowedActions(Some(texts.iter().filter_map(|it| ActionWords::parse(it)).collect()))
    }

    /// Returns whether any action that begins with these words is allowed.
    fn includes_any(&self, start: &ActionWords) -> bool {
        let agrees = |it: &ActionWords| it.begins_with(start) || start.begins_with(it);
        self.0.as_ref().is_none_or(|allowed| allowed.iter().any(agrees))
    }

    pub fn includes(&self, input: &Input) -> bool {
        self.includes_any(&input.into())
    }

    pub fn includes_verb(&self, verb: Verb) -> bool {
        self.includes_any(&ActionWords::new(verb, &[]))
    }

    /// Returns whether any action with this verb is allowed on a node.
    pub fn includes_at(&self, verb: Verb, node: NodeId) -> bool {
        self.includes_any(&ActionWords::new(verb, &[&node]))
    }

    /// Returns whether one of a lab's own commands or faults is allowed.
    pub fn includes_own(&self, verb: Verb, node: NodeId, action: &Definition) -> bool {
        let keyword = action.name.split(' ').next().unwrap_or_default();
        self.includes_any(&ActionWords::new(verb, &[&node, &keyword]))
    }

    /// Returns whether the user has to select something in order to act. Settings and partitions have their own
    /// controls.
    pub fn needs_selection(&self) -> bool {
        let verbs = || self.0.iter().flatten().map(|it| it.verb);
        self.0.is_none()
            || verbs().all(|it| it != Verb::Set) && verbs().any(|it| it != Verb::Partition)
    }

    /// Returns whether any of a node's commands is allowed.
    pub fn has_commands_for(&self, lab: &'static Lab, node: NodeId) -> bool {
        lab.commands_of(node).iter().any(|it| self.includes_own(Verb::Command, node, it))
    }

    /// Returns whether the dialog with further actions has any for a node.
    pub fn has_more_for(&self, lab: &'static Lab, node: NodeId) -> bool {
        let verbs = [Verb::Fire, Verb::Slow, Verb::SlowDisk, Verb::Skew];
        verbs.into_iter().any(|verb| self.includes_at(verb, node))
            || self.has_commands_for(lab, node)
            || lab.faults_of(node).iter().any(|fault| self.includes_own(Verb::Fault, node, fault))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allow(texts: &[&str]) -> AllowedActions {
        AllowedActions::only(&texts.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    #[test]
    fn a_task_with_a_setting_or_only_partitions_needs_no_selection() {
        let tasks = [&["crash"][..], &["partition", "cut"], &["partition"], &["set rate", "crash"]];
        assert_eq!(tasks.map(|it| allow(it).needs_selection()), [true, true, false, false]);
    }

    #[test]
    fn an_action_is_included_if_its_whole_words_agree_with_an_allowed_one() {
        let allowed = allow(&["slow n1", "fault"]);
        let includes = |text| allowed.includes_any(&ActionWords::parse(text).unwrap());
        let asked = ["slow", "slow n1 5ms", "fault s1 flip", "slow n10", "slow-disk n1"];
        assert_eq!(asked.map(includes), [true, true, true, false, false]);
    }
}
