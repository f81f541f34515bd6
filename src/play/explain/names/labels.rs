//! Short plain labels for actions, messages and settings, in place of script syntax and protocol codes.

use faultline_kit::words::{comma_list, format_list, kind_in_words, kind_label};
use faultline_kit::{Lab, LabelKey, Param};
use faultline_sim::language::{self, translate};
use faultline_sim::view::Envelope;
use faultline_sim::{Input, MessageLabel, Metric, NodeId, Span, Topic, msg, tr, trn};

use crate::explain::names::words::{field_name, format_percent, kind_name, timer_name};
use crate::explain::narrate::capitalized_unless_name;
use crate::script::{ActionWords, Verb};

/// Returns the label of an action given in script syntax: "Kill n4" for `crash n4`. Nodes have their
/// [display names](Lab::node_name).
pub fn action_label(lab: &Lab, words: &str) -> String {
    match ActionWords::parse(words) {
        Some(action) => label_of(lab, &action),
        None => lab.with_node_names(&capitalized_unless_name(words)),
    }
}

/// Returns the [label](action_label) of an input.
pub fn input_label(lab: &Lab, input: &Input) -> String {
    label_of(lab, &input.into())
}

/// Returns the [label](action_label) of an action.
pub(crate) fn label_of(lab: &Lab, action: &ActionWords) -> String {
    let node = action.argument(0);
    let rest = action.arguments_from(1);
    let amount = quantity_label(&rest);
    let is_zero = rest.parse() == Ok(Span::ZERO) || parse_ppm(&rest) == Some(0);
    let message = || described_message(&action.arguments_from(0));
    let as_written = || capitalized_unless_name(&action.to_string());

    let label = match (action.verb, action.message_id().map(|id| id.0)) {
        _ if action.arguments.is_empty() => as_written(),
        (Verb::Crash, _) => tr!("Kill {node}"),
        (Verb::Restart, _) => tr!("Restart {node}"),
        (Verb::Wipe, _) => tr!("Wipe the disk of {node}"),
        (Verb::Pause, _) => tr!("Pause {node}"),
        (Verb::Resume, _) => tr!("Resume {node}"),

        (Verb::Slow | Verb::SlowDisk | Verb::Skew, _) if rest.is_empty() => as_written(),
        (Verb::Slow, _) if is_zero => tr!("Restore the speed of {node}"),
        (Verb::Slow, _) => tr!("Slow {node} by {amount}"),
        (Verb::SlowDisk, _) if is_zero => tr!("Restore the disk speed of {node}"),
        (Verb::SlowDisk, _) => tr!("Slow the disk of {node} by {amount}"),
        (Verb::Skew, _) if is_zero => tr!("Restore the clock rate of {node}"),
        (Verb::Skew, _) => tr!("Skew the clock of {node} by {amount}"),

        (Verb::Cut, _) => tr!("Cut the link from {node} to {to}", to = rest),
        (Verb::Heal, _) if action.arguments == ["all"] => tr!("Heal the network").into(),
        (Verb::Heal, _) => tr!("Heal the link from {node} to {to}", to = rest),
        (Verb::Partition, _) => partition_label(lab, &action.groups()),
        (Verb::Link, _) => tr!("Change the link from {node} to {to}", to = action.argument(1)),

        (Verb::Drop, Some(number)) => tr!("Drop message {number}"),
        (Verb::Drop, None) => tr!("Drop {message}", message = message()),
        (Verb::Duplicate, Some(number)) => tr!("Duplicate message {number}"),
        (Verb::Duplicate, None) => tr!("Duplicate {message}", message = message()),
        (Verb::Hurry, Some(number)) => tr!("Deliver message {number} now"),
        (Verb::Hurry, None) => tr!("Deliver {message}", message = message()),
        (Verb::Delay, Some(number)) => tr!("Delay message {number} by {delay}", delay = amount),
        (Verb::Corrupt, Some(number)) => tr!("Damage message {number}"),
        (Verb::Delay | Verb::Corrupt, None) => as_written(),

        (Verb::Fire, _) => tr!("Fire the {timer} timer of {node}", timer = timer_name(&rest)),
        (Verb::Command | Verb::Fault, _) => lab_action_label(lab, node, &rest),
        (Verb::Set, _) => set_label(lab, node, &rest).unwrap_or_else(as_written),
    };

    lab.with_node_names(&label)
}

fn partition_label(lab: &Lab, groups: &[&[String]]) -> String {
    match groups {
        [[one], [other]] if let (Ok(one), Ok(other)) = (one.parse(), other.parse()) => {
            cut_label(lab, one, other)
        }
        // The node keeps its links to all nodes that the partition does not list.
        [[one], others] => {
            let count = others.len();
            trn!(count, "Cut {count} links of {nodes}", "Cut {count} links of {nodes}", nodes = one)
        }
        _ => tr!("Split the network").into(),
    }
}

fn set_label(lab: &Lab, name: &str, value: &str) -> Option<String> {
    let param = lab.param(name)?;
    let value = param.read(value).ok()?;
    let shown = if param.choices.is_empty() {
        setting_label(param, value)
    } else {
        choice_label(lab, param, &param.text(value))
    };
    Some(labelled(param.label, &shown))
}

/// Returns whether an action is a partition of more than two nodes.
fn splits_network(action: &ActionWords) -> bool {
    action.verb == Verb::Partition && action.groups().concat().len() > 2
}

/// Puts a script's description of a message into words.
fn described_message(description: &str) -> String {
    let description = description
        .strip_prefix("* ")
        .map_or(description.into(), |ends| format!("anything {ends}"));
    let text = match description.splitn(4, ' ').collect::<Vec<_>>()[..] {
        ["oldest"] => tr!("the oldest message").into(),
        ["anything", from, to] => tr!("anything from {from} to {to}"),
        [kind, from, to] => tr!("{kind} from {from} to {to}", kind = kind_name(kind)),
        [kind, from, to, content] => {
            let content = content.split(' ').map(field_name).collect::<Vec<_>>().join(" ");
            tr!("{kind} ({content}) from {from} to {to}", kind = kind_name(kind))
        }
        _ => description.clone(),
    };

    text.replace('*', tr!("any node"))
}

/// Like [`action_label`], but with enough detail to repeat the action: the groups of a partition, or a link's settings.
pub fn detailed_action_label(lab: &Lab, words: &str) -> String {
    let Some(action) = ActionWords::parse(words) else { return action_label(lab, words) };

    if splits_network(&action) {
        let groups = action.groups().into_iter().map(|nodes| format!("({})", comma_list(nodes)));
        let groups = groups.reduce(|first, last| tr!("{first} and {last}")).unwrap_or_default();
        lab.with_node_names(&tr!("Split the network into {groups}"))
    } else if action.verb == Verb::Link && action.arguments.len() > 2 {
        let settings = action.arguments[2..].iter().map(|it| link_setting_label(it));
        labelled(&label_of(lab, &action), &comma_list(&settings.collect::<Vec<_>>()))
    } else if action.verb == Verb::Crash && action.arguments == ["leader"] {
        tr!("Kill the leader").into()
    } else {
        label_of(lab, &action)
    }
}

/// Returns the label of inputs that were applied together: "Cut 3 links". There must be at least one input.
pub(crate) fn inputs_label(lab: &Lab, inputs: &[&Input]) -> String {
    let count = inputs.len();
    let label = match inputs {
        [Input::Cut(a, b), Input::Cut(c, d)] if (a, b) == (d, c) => cut_label(lab, *a, *b),
        [Input::Heal(a, b), Input::Heal(c, d)] if (a, b) == (d, c) => {
            if has_name(lab, *a) || has_name(lab, *b) {
                tr!("Heal the link between {a} and {b}")
            } else {
                tr!("Heal {a}–{b}")
            }
        }
        [Input::Link(a, b, _), Input::Link(c, d, _)] if (a, b) == (d, c) => {
            tr!("Change link {a}–{b}")
        }
        [Input::Cut(..), _, ..] => trn!(count, "Cut {count} link", "Cut {count} links"),
        [Input::Heal(..), _, ..] => trn!(count, "Heal {count} link", "Heal {count} links"),
        [Input::Link(..), _, ..] => trn!(count, "Change {count} link", "Change {count} links"),
        [Input::Partition(groups), _, ..] => {
            trn!(
                count,
                "Cut {count} links of {nodes}",
                "Cut {count} links of {nodes}",
                nodes = format_list(&groups[0])
            )
        }
        [Input::Fault(a, _), Input::Fault(b, _), ..] if a != b => {
            let nodes = inputs
                .iter()
                .filter_map(|it| if let Input::Fault(node, _) = it { Some(*node) } else { None });
            tr!("Faults in {nodes}", nodes = format_list(&nodes.collect::<Vec<_>>()))
        }
        _ => return input_label(lab, inputs[0]),
    };

    lab.with_node_names(&label)
}

/// Labels the cut of a link in both directions.
fn cut_label(lab: &Lab, one: NodeId, other: NodeId) -> String {
    if has_name(lab, one) || has_name(lab, other) {
        tr!("Cut the link between {one} and {other}")
    } else {
        tr!("Cut {one}–{other}")
    }
}

/// Replaces the node ids in a phrase that does not begin a sentence: "the database is down" for "d1 is down".
pub fn note_with_names(lab: &Lab, note: &impl std::fmt::Display) -> String {
    lab.with_node_names(&format!(" {}", translate(&note.to_string()))).split_off(1)
}

/// Replaces each quoted parameter id in a message with the label that the page shows for it.
pub fn with_setting_labels(lab: &Lab, message: &str) -> String {
    lab.params.iter().fold(message.into(), |message, param| {
        message
            .replace(&format!("`{}`", param.name), &tr!("“{text}”", text = translate(param.label)))
    })
}

/// Replaces each pair of backticks in a message with quotation marks.
pub fn with_quotation_marks(message: &str) -> String {
    let mut is_open = false;
    let quote = |character| {
        is_open ^= character == '`';
        match character {
            '`' if is_open => '“',
            '`' => '”',
            other => other,
        }
    };

    message.chars().map(quote).collect()
}

/// Shortens a duration or a clock skew in script syntax: "681 ms" for `681770us`. Other words are unchanged.
fn quantity_label(word: &str) -> String {
    match (word.parse::<Span>(), parse_ppm(word)) {
        (Ok(Span(0)), _) => "0 ms".into(),
        (Ok(Span(us @ 10_000..)), _) => Span::from_ms(us / 1_000).to_string(),
        (Ok(span), _) => span.to_string(),
        (_, Some(ppm @ -9_999..=9_999)) => format_percent(ppm),
        (_, Some(ppm)) => format_percent(ppm - ppm % 1_000),
        _ => word.into(),
    }
}

fn parse_ppm(word: &str) -> Option<i32> {
    word.strip_suffix("ppm")?.parse().ok()
}

/// Returns whether the lab gives this node a display name that differs from its id.
pub fn has_name(lab: &Lab, node: NodeId) -> bool {
    lab.node_name(node) != node.to_string()
}

/// Labels of the commands, faults and settings that many labs have.
const COMMON_LABELS: &[(LabelKey, &str)] = &[
    (LabelKey::Metric("requests wrong"), msg!("wrong results")),
    (LabelKey::Metric("false suspicions"), msg!("false alarms")),
    (LabelKey::Metric("time to notice"), msg!("from fault to detection")),
    (LabelKey::Metric("messages between nodes"), msg!("messages")),
    (LabelKey::Metric("time without a leader"), msg!("time without a leader")),
    (LabelKey::Metric("time without leader"), msg!("time without an agreed leader")),
    (LabelKey::Metric("mean detection"), msg!("mean time to notice")),
    (LabelKey::Metric("reads that went back"), msg!("non-monotonic reads")),
    (LabelKey::Metric("done twice or not at all"), msg!("duplicated or lost tasks")),
    (LabelKey::Metric("most threads taken"), msg!("peak busy threads")),
    (LabelKey::Metric("latency p50"), msg!("p50 of served requests")),
    (LabelKey::Metric("latency p95"), msg!("p95 of served requests")),
    (LabelKey::Metric("latency p99"), msg!("p99 of served requests")),
    (LabelKey::Action("mend"), msg!("Repair {0}")),
    (LabelKey::Done("mend"), msg!("{0} is repaired")),
    (LabelKey::Done("request"), msg!("a user sends a request")),
    (LabelKey::Done("batch"), msg!("{1} users send a request at once")),
    (LabelKey::Done("batch 1"), msg!("a user sends a request")),
    (LabelKey::Done("request invalid"), msg!("a user sends an invalid request")),
    (LabelKey::Action("slow"), msg!("Slow {0} by {1}")),
    (LabelKey::Done("slow"), msg!("{0} takes {1} longer for each request")),
    (LabelKey::Done("clock-back"), msg!("the clock of {0} is set back by {1}")),
    (LabelKey::Done("capacity"), msg!("{0} keeps {1} of its threads")),
    (LabelKey::Done("drop"), msg!("{0} loses request {1}")),
    (LabelKey::Done("delay"), msg!("{0} takes {2} longer for request {1}")),
    (LabelKey::Done("set patience_ms"), msg!("users now wait {1} for an answer")),
    (LabelKey::Done("set gateway_threads"), msg!("the number of the gateway's threads is now {1}")),
    (LabelKey::Done("set loss_percent"), msg!("the network now loses {1} of all messages")),
    (LabelKey::Done("set network"), msg!("the delivery of messages is now {1}")),
    (LabelKey::Action("failing"), msg!("{0} fails {1} of calls")),
    (LabelKey::Action("capacity"), msg!("{0} at {1} capacity")),
    (LabelKey::Action("batch"), msg!("{1} requests at once")),
    (LabelKey::Action("clock-back"), msg!("Set the clock of {0} back")),
];

pub(crate) fn find_label(lab: &Lab, key: LabelKey) -> Option<&'static str> {
    lab.label(key).or_else(|| Some(COMMON_LABELS.iter().find(|it| it.0 == key)?.1))
}

/// Describes a lab-specific command or fault as a clause. `words` are its keyword and its arguments.
///
/// The clause is the `done` label for the keyword with its first argument, or for the keyword alone. The button's label
/// will do if its subject is the node.
pub(crate) fn lab_action_clause(lab: &Lab, node: NodeId, words: &str) -> String {
    let node = node.to_string();
    let first_words = |count| words.split(' ').take(count).collect::<Vec<_>>().join(" ");
    let done = |count| find_label(lab, LabelKey::Done(&first_words(count)));
    let button = find_label(lab, LabelKey::Action(&first_words(1)));

    let label = done(2).or(done(1)).or(button.filter(|it| it.starts_with("{0} ")));
    fill_label(label, &node, words)
        .unwrap_or_else(|| tr!("{node} is given the input “{input}”", input = words))
}

/// Returns the button's label for a lab-specific command or fault.
fn lab_action_label(lab: &Lab, node: &str, words: &str) -> String {
    let (keyword, arguments) = words.split_once(' ').unwrap_or((words, ""));
    fill_label(find_label(lab, LabelKey::Action(keyword)), node, words).unwrap_or_else(|| {
        let words = format!("{} {}", keyword_in_words(keyword), keyword_in_words(arguments));
        tr!("{label}: {value}", label = node, value = words.trim_end())
    })
}

/// Puts the node and the arguments into a label. Returns `None` if there is no label, or there are too few arguments.
fn fill_label(label: Option<&str>, node: &str, words: &str) -> Option<String> {
    let (keyword, arguments) = words.split_once(' ').unwrap_or((words, ""));
    let Some(label) = label else {
        return (keyword == "pattern").then(|| pattern_label(node, arguments));
    };

    // Arguments are the lab's own words, such as `retreat`, unless they are a user's keys and values.
    let is_data = matches!(keyword, "put" | "get" | "write");
    let shown =
        arguments.split_whitespace().map(|word| if is_data { word } else { translate(word) });
    let shown: Vec<String> = shown.map(|word| language::number(quantity_label(word))).collect();

    let mut text = String::new();
    for piece in language::pieces(translate(label)) {
        text += piece.text;
        match piece.placeholder {
            None => {}
            Some("0") => text += node,
            Some("list") => text += &format_list(&shown),
            Some("text") => text += arguments,
            Some(number) => text += shown.get(number.parse::<usize>().ok()?.checked_sub(1)?)?,
        }
    }
    Some(text)
}

/// Describes a repeating pattern of failures and successes, such as `FFFFS`.
fn pattern_label(node: &str, pattern: &str) -> String {
    let failures = pattern.bytes().filter(|it| it.eq_ignore_ascii_case(&b'F')).count();
    match pattern.len() {
        all if all == failures => tr!("{node} fails every call"),
        all => trn!(
            all,
            "{node} fails {failures} of {all} calls",
            "{node} fails {failures} of {all} calls"
        ),
    }
}

/// Returns the label of one of a parameter's choices: "least value per ms" for `worth-per-ms`.
pub fn choice_label(lab: &Lab, param: &Param, word: &str) -> String {
    match lab.label(LabelKey::Choice(param.name, word)) {
        Some(label) => translate(label).into(),
        None if (param.name, word) == ("arrivals", "closed") => {
            tr!("arrivals in a closed loop" => "closed").into()
        }
        None => keyword_in_words(word),
    }
}

/// Returns the label of a fault as the fault-to-failure chain displays it: "n4 crashed" for `crash n4`.
pub(crate) fn fault_label(lab: &Lab, text: &str) -> String {
    let Some(action) = ActionWords::parse(text).filter(|it| !it.arguments.is_empty()) else {
        return note_with_names(lab, &text);
    };

    let node = action.arguments_from(0);
    if action.verb == Verb::Crash {
        note_with_names(lab, &tr!("{node} crashed"))
    } else if action.verb == Verb::Pause {
        note_with_names(lab, &tr!("{node} paused"))
    } else if splits_network(&action) {
        tr!("network split").into()
    } else {
        label_of(lab, &action)
    }
}

/// Returns the value of a setting with its unit: "1.5 s" for 1500 ms.
pub fn setting_label(param: &Param, value: u64) -> String {
    match param.unit {
        "" => keyword_label(&param.text(value)),
        "ms" if value >= 1_000 && value.is_multiple_of(100) => {
            language::number(Span::from_ms(value))
        }
        _ => format!("{value} {}", unit_label(param, value)),
    }
}

/// Returns a setting's unit as it follows this value: "1 replica", "2 replicas".
pub fn unit_label(param: &Param, value: u64) -> &'static str {
    translate(singular_unit(param).filter(|_| value == 1).unwrap_or(param.unit))
}

/// Returns the singular of a unit that is a plural noun, if the setting can be 1.
pub(crate) fn singular_unit(param: &Param) -> Option<&'static str> {
    let is_noun = param.unit.len() > 2 && !param.unit.contains('/');
    let can_be_one = param.range.0 <= 1;
    if is_noun && can_be_one { param.unit.strip_suffix('s') } else { None }
}

/// Returns the label that the lab gave a message. If the lab gave no label, derives a label from the message's kind.
pub fn message_label(message: &Envelope) -> MessageLabel {
    let mut label = message.label.clone().unwrap_or_else(|| message_kind_label(message.kind));
    if let Some((part, of)) = message.part {
        label.text = format!("{} {part}/{of}", label.text).into();
    }
    label
}

/// Returns the label of a kind of message: "Not leader" for `NotLeader`, "Ping req" for `PING-REQ`.
pub(crate) fn message_kind_label(kind: &str) -> MessageLabel {
    let words = kind_in_words(kind);
    let topic =
        if matches!(&*words, "heartbeat" | "ping" | "ack") { Topic::Routine } else { Topic::Work };
    let is_reply =
        matches!(words.rsplit(' ').next(), Some("reply" | "answer" | "ack" | "ok" | "error"));
    MessageLabel { is_reply, ..MessageLabel::request(topic, kind_label(kind)) }
}

/// Returns the label of a playback speed: "20× slower" for 50 ms of simulated time per second.
pub fn speed_label(per_second: Span) -> String {
    const SECOND: u64 = 1_000_000;
    let us = per_second.us().max(1);
    match ((SECOND + us / 2) / us, (us + SECOND / 2) / SECOND) {
        (slower @ 2.., _) => tr!("{slower}× slower"),
        (_, faster @ 2..) => tr!("{faster}× faster"),
        _ => tr!("Real time").into(),
    }
}

/// Returns metrics with their labels in place of their names. Labels are separate from names because scripts and
/// exports use the names, which therefore must not change.
pub fn metrics(lab: &Lab, metrics: &[Metric]) -> Vec<Metric> {
    metrics.iter().map(|it| Metric { name: reading_label(lab, it.name), ..*it }).collect()
}

pub(crate) fn reading_label(lab: &Lab, name: &'static str) -> &'static str {
    find_label(lab, LabelKey::Metric(name)).unwrap_or(name)
}

/// Returns a keyword in translated words: `vote not saved` for `vote-not-saved`.
pub fn keyword_in_words(keyword: &str) -> String {
    translate(&keyword.replace('-', " ")).into()
}

/// Returns a keyword as it is in English, and [in words](keyword_in_words) in any other language.
pub fn keyword_label(keyword: &str) -> String {
    if language::current().is_some() { keyword_in_words(keyword) } else { keyword.into() }
}

/// Translates a label, and puts a value after it.
pub(crate) fn labelled(label: &str, value: &str) -> String {
    tr!("{label}: {value}", label = translate(label))
}

/// Labels one setting of a link, such as `latency=10ms..250ms`.
fn link_setting_label(setting: &str) -> String {
    match setting.split_once('=') {
        Some(("latency", range)) if let Some((min, max)) = range.split_once("..") => {
            tr!("latency {min} to {max}", min = quantity_label(min), max = quantity_label(max))
        }
        Some(("latency", time)) => tr!("latency {time}", time = quantity_label(time)),
        Some(("loss", share)) => tr!("loss {share}"),
        Some(("duplication", share)) => tr!("duplication {share}"),
        Some(("corruption", share)) => tr!("corruption {share}"),
        _ => setting.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAB: Lab = Lab {
        params: &[
            Param::of("lag_ms", "Replication lag", "ms", (0, 9_000), 5),
            Param::words("order", "Order", &["in-turn", "per-ms"], 0),
        ],
        labels: &[
            ("flip", "Flip bit {2} of record {1}"),
            ("order=per-ms", "by cost"),
            ("node=m1", "Monitor | the monitor"),
        ],
        ..Lab::EMPTY
    };

    #[test]
    fn actions_have_plain_labels() {
        for (words, label) in [
            ("crash n4", "Kill n4"),
            ("crash m1", "Kill the monitor"),
            ("fault m1 pattern F", "The monitor fails every call"),
            ("drop m1", "Drop message 1"),
            ("restart n4", "Restart n4"),
            ("fire n4 election", "Fire the election timer of n4"),
            ("partition n1 | n2", "Cut n1–n2"),
            ("partition n1 | n2 n3", "Cut 2 links of n1"),
            ("slow n1 0ms", "Restore the speed of n1"),
            ("slow n1 681770us", "Slow n1 by 681 ms"),
            ("fault s1 slow 1500ms", "Slow s1 by 1.5 s"),
            ("skew n1 +118408ppm", "Skew the clock of n1 by +11.8 %"),
            ("skew n1 -1ppm", "Skew the clock of n1 by -0.0001 %"),
            ("partition n1 n2 | n3 n4", "Split the network"),
            ("link n1 n2 loss=30%", "Change the link from n1 to n2"),
            ("fault s1 race-condition", "s1: race condition"),
            ("fault s1 flip 1 5", "Flip bit 5 of record 1"),
            ("fault s1 flip 1", "s1: flip 1"),
            ("fault s1 pattern FFFFS", "s1 fails 4 of 5 calls"),
            ("fault s1 pattern F", "s1 fails every call"),
            ("command s1 mend", "Repair s1"),
            ("set order per-ms", "Order: by cost"),
            ("set order in-turn", "Order: in turn"),
            ("set lag_ms 1500", "Replication lag: 1.5 s"),
            ("set lag_ms 1234", "Replication lag: 1234 ms"),
        ] {
            assert_eq!(action_label(&LAB, words), label);
        }

        assert_eq!(fault_label(&LAB, "crash n4"), "n4 crashed");
        assert_eq!(fault_label(&LAB, "crash m1"), "the monitor crashed");
        assert_eq!(fault_label(&LAB, "a weakness of the setup"), "a weakness of the setup");
    }

    #[test]
    fn solutions_have_no_script_syntax() {
        assert_eq!(
            detailed_action_label(&LAB, "partition n1 n2 n5 | n3 n4"),
            "Split the network into (n1, n2, n5) and (n3, n4)"
        );
        assert_eq!(
            detailed_action_label(&LAB, "link n1 n2 latency=10ms..250ms"),
            "Change the link from n1 to n2: latency 10 ms to 250 ms"
        );
    }

    #[test]
    fn errors_quote_labels_and_values_without_backticks() {
        let error = with_setting_labels(&LAB, "`lag_ms` is a number, not `x`");
        assert_eq!(with_quotation_marks(&error), "“Replication lag” is a number, not “x”");
    }

    #[test]
    fn message_kinds_get_readable_labels() {
        assert_eq!(
            message_kind_label("NotLeader"),
            MessageLabel::request(Topic::Work, "Not leader")
        );
        assert_eq!(
            message_kind_label("PRE-PREPARE"),
            MessageLabel::request(Topic::Work, "Pre prepare")
        );
        assert_eq!(message_kind_label("ACK"), MessageLabel::reply(Topic::Routine, "Ack"));
    }

    #[test]
    fn speeds_are_relative_to_real_time() {
        let speeds = [50, 1_000, 5_000].map(|ms| speed_label(Span::from_ms(ms)));
        assert_eq!(speeds, ["20× slower", "Real time", "5× faster"]);
    }
}
