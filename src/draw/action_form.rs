//! Converts between an action in script syntax and the fields of a form for editing it.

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
    let (verb, rest) = action.split_once(' ').unwrap_or((action, ""));
    let mut fields = vec![new_field(tr!("Action"), verb, FieldKind::Verb)];
    if verb == "partition" {
        let group_of = |node: &String| {
            let index = rest.split('|').position(|group| group.split(' ').any(|word| word == node));
            index.and_then(|index| GROUPS.get(index)).copied().unwrap_or_default()
        };
        fields.extend(nodes.iter().map(|node| new_field(node, group_of(node), FieldKind::Group)));
        return fields;
    }

    let mut rest = rest;
    while !rest.is_empty() {
        let (word, after) = rest.split_once(' ').unwrap_or((rest, ""));
        let is_node = nodes.iter().any(|node| node == word);
        let is_first_argument = fields.len() == 1;
        match (verb, word.split_once('=')) {
            ("link", Some((name, value))) => {
                fields.push(new_field(name, value, FieldKind::Setting))
            }
            (_, _) if is_node && (is_first_argument || matches!(verb, "cut" | "heal" | "link")) => {
                let label = if is_first_argument { tr!("Node") } else { tr!("To node") };
                fields.push(new_field(label, word, FieldKind::Node));
            }
            // The remainder is lab-specific text or a single value.
            (_, _) if !is_first_argument || verb == "set" || after.is_empty() => {
                fields.push(new_field(value_label(verb, is_first_argument), rest, FieldKind::Text));
                return fields;
            }
            (_, _) => fields.push(new_field(tr!("Message"), word, FieldKind::Text)),
        }
        rest = after;
    }
    fields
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

fn value_label(verb: &str, is_first_argument: bool) -> &'static str {
    match verb {
        "slow" => tr!("Each event takes"),
        "slow-disk" => tr!("Each write takes"),
        "skew" => tr!("Clock off by"),
        "delay" if !is_first_argument => tr!("Delay by"),
        "fire" => tr!("Timer"),
        "command" => tr!("Command"),
        "fault" => tr!("Fault"),
        "set" => tr!("Parameter and value"),
        _ if is_first_argument => tr!("Message"),
        _ => tr!("Value"),
    }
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
