//! [`Recipients`], which declare the nodes that a lab's commands and faults apply to.

use faultline_sim::NodeId;

use crate::{Definition, Lab};

/// A set of nodes, and the commands and faults that apply to them. For each node, the page offers only the commands and
/// faults that apply.
///
/// A lab's tests check these declarations against real runs: each node in the set must accept the commands and faults,
/// and every other node must refuse or ignore them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recipients {
    nodes: NodeSet,
    /// The [keywords](Definition::keyword) of the commands and faults.
    pub keywords: &'static [&'static str],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NodeSet {
    One(NodeId),
    WithLetter(char),
    WithoutLetter(char),
}

impl Recipients {
    /// Selects a single node.
    pub const fn node(node: NodeId, keywords: &'static [&'static str]) -> Recipients {
        Recipients { nodes: NodeSet::One(node), keywords }
    }

    /// Selects the nodes whose names start with `letter`.
    pub const fn with_letter(letter: char, keywords: &'static [&'static str]) -> Recipients {
        Recipients { nodes: NodeSet::WithLetter(letter), keywords }
    }

    /// Selects the nodes whose names do not start with `letter`.
    pub const fn all_except(letter: char, keywords: &'static [&'static str]) -> Recipients {
        Recipients { nodes: NodeSet::WithoutLetter(letter), keywords }
    }

    /// Returns whether the set includes this node.
    pub fn includes(&self, node: NodeId) -> bool {
        match self.nodes {
            NodeSet::One(only) => node == only,
            NodeSet::WithLetter(letter) => node.letter() == letter,
            NodeSet::WithoutLetter(letter) => node.letter() != letter,
        }
    }
}

impl Lab {
    /// Returns whether a command or fault of this lab applies to `node`, according to [`Lab::targets`].
    pub fn is_target(&self, node: NodeId, definition: &Definition) -> bool {
        let keyword = definition.keyword();
        let mut targets =
            self.targets.iter().filter(|it| it.keywords.contains(&keyword)).peekable();
        targets.peek().is_none() || targets.any(|target| target.includes(node))
    }

    /// Returns the commands that apply to this node.
    pub fn commands_of(&self, node: NodeId) -> Vec<&'static Definition> {
        self.commands.iter().filter(|command| self.is_target(node, command)).collect()
    }

    /// Returns the lab-specific faults that apply to this node, except those that
    /// [need a request](Definition::needs_request).
    pub fn faults_of(&self, node: NodeId) -> Vec<&'static Definition> {
        let applies = |fault: &&Definition| !fault.needs_request() && self.is_target(node, fault);
        self.faults.iter().filter(applies).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn to_definition(name: &'static str) -> Definition {
        Definition { name, means: "" }
    }

    static LAB: Lab = Lab {
        commands: &[to_definition("put KEY"), to_definition("put-all"), to_definition("save")],
        faults: &[to_definition("slow SPAN"), to_definition("drop REQUEST")],
        targets: &[
            Recipients::with_letter('c', &["put"]),
            Recipients::with_letter('w', &["save"]),
            Recipients::node(NodeId::new('b', 1), &["save"]),
            Recipients::all_except('c', &["slow", "drop"]),
        ],
        ..Lab::EMPTY
    };

    fn definition_names(definitions: Vec<&Definition>) -> Vec<&'static str> {
        definitions.iter().map(|definition| definition.name).collect()
    }

    #[test]
    fn node_accepts_node_specific_and_unrestricted_commands() {
        let commands =
            |letter, number| definition_names(LAB.commands_of(NodeId::new(letter, number)));
        assert_eq!(commands('c', 2), ["put KEY", "put-all"]);
        assert_eq!(commands('w', 3), ["put-all", "save"]);
        assert_eq!(commands('b', 1), ["put-all", "save"]);
        assert_eq!(commands('b', 2), ["put-all"]);
    }

    #[test]
    fn node_fault_list_excludes_request_specific_faults() {
        assert_eq!(definition_names(LAB.faults_of(NodeId::new('w', 1))), ["slow SPAN"]);
        assert!(LAB.faults_of(NodeId::client(1)).is_empty());
    }
}
