//! Converts between an action in script syntax and the fields of a form for editing it.

use faultline_play::script::{ActionWords, Verb};
use faultline_sim::tr;

/// One editable part of an action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionField {
    /// The field's label in the form.
    pub label: String,
    /// The field's current text.
    pub value: String,
    /// The kind of value, which determines the control.
    pub kind: FieldKind,
}

/// The kind of value in an [`ActionField`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldKind {
    /// The action's verb, which is its first word.
    Verb,
    /// A node id.
    Node,
    /// Free text, which the action's parser interprets.
    Text,
    /// A link setting, such as `loss=20%`. The label is the setting's name.
    Setting,
    /// The letter of the partition group that a node belongs to, or empty if the node is in no group. The label is the
    /// node's id.
    Group,
}

/// The partition groups that a form offers.
pub const GROUPS: [&str; 3] = ["A", "B", "C"];

/// Splits an action such as `link n1 n2 loss=20%` into fields. `nodes` lists all nodes of the run.
pub fn action_fields(action: &str, nodes: &[String]) -> Vec<ActionField> {
    let Some(action) = ActionWords::parse(action) else {
        return vec![new_field(tr!("Action"), action, FieldKind::Text)];
    };

    let node = |label, index| {
        let word = action.argument(index);
        let is_id = nodes.iter().any(|node| node == word);
        new_field(label, word, if is_id { FieldKind::Node } else { FieldKind::Text })
    };
    let text = |label, index| new_field(label, &action.arguments_from(index), FieldKind::Text);
    let first_node = || node(tr!("Node"), 0);
    let ends = || vec![first_node(), node(tr!("To node"), 1)];

    let arguments = match action.verb {
        Verb::Crash | Verb::Restart | Verb::Wipe | Verb::Pause | Verb::Resume => vec![first_node()],
        Verb::Slow => vec![first_node(), text(tr!("Each event takes"), 1)],
        Verb::SlowDisk => vec![first_node(), text(tr!("Each write takes"), 1)],
        Verb::Skew => vec![first_node(), text(tr!("Clock off by"), 1)],
        Verb::Fire => vec![first_node(), text(tr!("Timer"), 1)],
        Verb::Command => vec![first_node(), text(tr!("Command"), 1)],
        Verb::Fault => vec![first_node(), text(tr!("Fault"), 1)],
        Verb::Heal if action.arguments == ["all"] => vec![text(tr!("Value"), 0)],
        Verb::Cut | Verb::Heal => ends(),
        Verb::Link => ends().into_iter().chain(setting_fields(&action)).collect(),
        Verb::Partition => group_fields(&action, nodes),
        Verb::Drop | Verb::Duplicate | Verb::Hurry | Verb::Corrupt => vec![text(tr!("Message"), 0)],
        Verb::Delay => {
            let last = action.arguments.len().saturating_sub(1);
            let message = action.arguments[..last].join(" ");
            vec![new_field(tr!("Message"), &message, FieldKind::Text), text(tr!("Delay by"), last)]
        }
        Verb::Set => vec![text(tr!("Parameter and value"), 0)],
    };

    let verb = new_field(tr!("Action"), action.verb.word(), FieldKind::Verb);
    std::iter::once(verb).chain(arguments).collect()
}

fn setting_fields(link: &ActionWords) -> impl Iterator<Item = ActionField> {
    let settings = link.arguments.iter().filter_map(|word| word.split_once('='));
    settings.map(|(name, value)| new_field(name, value, FieldKind::Setting))
}

fn group_fields(partition: &ActionWords, nodes: &[String]) -> Vec<ActionField> {
    let groups = partition.groups();
    let group_of = |node| {
        let index = groups.iter().position(|group| group.contains(node));
        index.and_then(|index| GROUPS.get(index)).copied().unwrap_or_default()
    };
    nodes.iter().map(|node| new_field(node, group_of(node), FieldKind::Group)).collect()
}

/// Joins the fields back into an action, using one entry of `values` for each field.
pub fn action_text(fields: &[ActionField], values: &[String]) -> String {
    let of_kind =
        |kind: FieldKind| fields.iter().zip(values).filter(move |(field, _)| field.kind == kind);
    let mut words: Vec<String> = Vec::new();
    for (field, value) in fields.iter().zip(values) {
        match field.kind {
            FieldKind::Verb | FieldKind::Node | FieldKind::Text => {
                words.push(value.trim().to_string());
            }
            FieldKind::Setting => words.push(format!("{}={}", field.label, value.trim())),
            FieldKind::Group => {}
        }
    }

    let mut first = true;
    for group in GROUPS {
        let members = of_kind(FieldKind::Group).filter(|(_, value)| value.as_str() == group);
        let members: Vec<&str> = members.map(|(field, _)| field.label.as_str()).collect();
        if !members.is_empty() {
            if !std::mem::take(&mut first) {
                words.push("|".to_string());
            }
            words.extend(members.into_iter().map(str::to_string));
        }
    }
    words.join(" ")
}

fn new_field(label: &str, value: &str, kind: FieldKind) -> ActionField {
    ActionField { label: label.to_string(), value: value.to_string(), kind }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_node_ids() -> Vec<String> {
        ["n1", "n2", "n3", "c1"].map(String::from).to_vec()
    }

    fn labelled_values(words: &str) -> Vec<(String, String)> {
        let fields = action_fields(words, &sample_node_ids());
        fields.into_iter().skip(1).map(|field| (field.label, field.value)).collect()
    }

    #[test]
    fn action_text_round_trips_through_form_fields() {
        for words in [
            "crash n1",
            "heal all",
            "cut n1 n2",
            "slow n3 50ms",
            "skew n1 +500ppm",
            "link n1 n2 latency=5ms..15ms loss=20%",
            "partition n1 n2 | n3",
            "drop m17",
            "delay m17 200ms",
            "fire n1 election",
            "command c1 put x 1",
            "set heartbeat_ms 50",
        ] {
            let fields = action_fields(words, &sample_node_ids());
            let values: Vec<String> = fields.iter().map(|field| field.value.clone()).collect();
            assert_eq!(action_text(&fields, &values), words, "{fields:?}");
        }
    }

    #[test]
    fn each_action_argument_has_a_labelled_field() {
        let pair = |label: &str, value: &str| (label.to_string(), value.to_string());
        assert_eq!(
            labelled_values("slow n3 50ms"),
            [pair("Node", "n3"), pair("Each event takes", "50ms")]
        );
        assert_eq!(
            labelled_values("delay m17 20ms"),
            [pair("Message", "m17"), pair("Delay by", "20ms")]
        );
        assert_eq!(
            labelled_values("command c1 put x 1"),
            [pair("Node", "c1"), pair("Command", "put x 1")]
        );

        let link = labelled_values("link n1 n2 loss=20%");
        assert_eq!(link, [pair("Node", "n1"), pair("To node", "n2"), pair("loss", "20%")]);
        let groups = labelled_values("partition n1 | n2 n3");
        assert_eq!(groups[..3], [pair("n1", "A"), pair("n2", "B"), pair("n3", "B")]);
        assert_eq!(groups[3], pair("c1", ""));
    }

    #[test]
    fn partition_form_groups_nodes_by_assigned_letter() {
        let fields = action_fields("partition n1 | n2 n3", &sample_node_ids());
        let values = ["partition", "A", "A", "C", ""].map(String::from);
        assert_eq!(action_text(&fields, &values), "partition n1 n2 | n3");
    }
}
