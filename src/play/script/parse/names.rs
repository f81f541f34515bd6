//! Checks the names in a script against its lab's declarations.

use faultline_kit::{Lab, LabelKey, check_live_param};
use faultline_sim::{Latency, LinkSettings, MsgId, NodeId, Span};

use crate::script::action::Names;
use crate::script::{Party, suggest, values};

/// Parses a node in canonical syntax: a name if the lab's program declares the nodes, or else an id such as `n1`.
pub fn parse_node_id(lab: &Lab, word: &str) -> Result<NodeId, String> {
    match lab.designer {
        Some(_) => NodeId::named(word).ok_or_else(|| {
            format!(
                "`{word}` is not a part; write its name, such as db, or a replica, such as web2"
            )
        }),
        None => word.parse(),
    }
}

/// Parses a selector or a node.
pub(crate) fn parse_party(word: &str, lab: &Lab) -> Result<Party, String> {
    let selector = lab.selector(word);
    selector.map_or_else(
        || parse_node_with_suggestions(lab, word).map(Party::Node),
        |it| Ok(Party::Selector(it)),
    )
}

fn parse_node_with_suggestions(lab: &Lab, word: &str) -> Result<NodeId, String> {
    if lab.designer.is_some() {
        return parse_node_id(lab, word);
    }

    word.parse().map_err(|parse_error: String| {
        let names = || lab.all_selectors().map(|definition| definition.name);
        let suggestion = suggest::did_you_mean(word, names());
        if !suggestion.is_empty() {
            return format!("`{word}` is not a node{suggestion}");
        }

        let parse_error = values::node(word).err().unwrap_or(parse_error);
        if matches!(values::node_or_correction(word), Err(Some(_))) {
            return parse_error;
        }

        let ids = lab
            .keyed_labels()
            .filter_map(|(key, _)| if let LabelKey::Node(id) = key { Some(id) } else { None });
        let nodes = ids.filter_map(|id| id.parse().or_else(|_| format!("{id}1").parse()).ok());
        let nodes: Vec<_> = nodes.map(|id| format!("{id} ({})", lab.node_name(id))).collect();
        let parse_error = if nodes.is_empty() {
            parse_error
        } else {
            format!("`{word}` is not a node; nodes are written like {}", nodes.join(", "))
        };

        let names: Vec<&str> = names().collect();
        format!("{parse_error}; or by role: {}", names.join(", "))
    })
}

/// Validates names at parse time, when there is no run to resolve them against.
pub(super) struct StaticNames {
    pub lab: &'static Lab,
    /// Whether the line has a `sent` trigger, so that the word `it` can refer to the triggering message.
    pub has_trigger_message: bool,
}

impl Names for StaticNames {
    fn node(&self, word: &str) -> Result<NodeId, String> {
        match self.lab.selector(word) {
            Some(_) => Ok(NodeId::new('z', u8::MAX)),
            None => parse_node_with_suggestions(self.lab, word),
        }
    }

    fn message(&self, word: &str) -> Result<MsgId, String> {
        match (word, self.has_trigger_message) {
            ("it", true) => Ok(MsgId(0)),
            ("it", false) => Err("`it` means a message only after `sent …:`".into()),
            _ => word.parse(),
        }
    }

    fn link(&self) -> LinkSettings {
        LinkSettings::reliable(Latency::Constant(Span::from_ms(1)))
    }

    fn request(&self, text: &str, fault: bool) -> Result<(), String> {
        let (forms, what) =
            if fault { (self.lab.faults, "fault") } else { (self.lab.commands, "command") };
        let verb = |text: &str| text.split_whitespace().next().map(str::to_string);
        if forms.iter().any(|form| verb(form.name) == verb(text)) {
            return Ok(());
        }

        let id = self.lab.id;
        Err(match forms {
            [] => format!("{id} has no {what}s of its own"),
            _ => {
                let names: Vec<String> =
                    forms.iter().map(|form| format!("`{}`", form.name)).collect();
                match suggest::suggest_command_or_fault(forms, text) {
                    Some(suggestion) => {
                        format!("{id} has no {what} `{text}`; did you mean `{suggestion}`?")
                    }
                    None => format!("{id} has no {what} `{text}`; it has {}", names.join(", ")),
                }
            }
        })
    }

    fn set(&self, param: &str, value: u64) -> Result<(), String> {
        check_live_param(self.lab.id, self.lab.params, param, value)
    }
}
