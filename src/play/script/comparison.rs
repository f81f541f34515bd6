//! A condition that compares a node's field or a metric with a value: `n1 term > 1`, `customers harmed 30`.

use std::cmp::Ordering::{self, Equal, Greater, Less};

use faultline_kit::{Lab, Run};
use faultline_sim::{Condition, FieldType, Metric, NodeId, Outcome, Span, Value, tr};

use super::parse::{parse_node_id, parse_party};
use super::{Party, suggest, values};

/// Each operator with the orderings that satisfy it. None begins with an earlier one.
const OPERATORS: [(&str, &[Ordering]); 10] = [
    ("<=", &[Less, Equal]),
    ("≤", &[Less, Equal]),
    (">=", &[Greater, Equal]),
    ("≥", &[Greater, Equal]),
    ("!=", &[Less, Greater]),
    ("≠", &[Less, Greater]),
    ("==", &[Equal]),
    ("=", &[Equal]),
    ("<", &[Less]),
    (">", &[Greater]),
];
const NAME_WORDS_MAX: usize = 12;
const TIME_UNIT: &str = "µs";

/// The metrics that count requests, in every lab.
const REQUEST_METRICS: [(&str, Outcome); 6] = [
    ("requests correct", Outcome::Correct),
    ("requests degraded", Outcome::Degraded),
    ("requests wrong", Outcome::Wrong),
    ("requests refused", Outcome::Refused),
    ("requests late", Outcome::Late),
    ("requests unanswered", Outcome::Unanswered),
];

/// Returns the metrics that a condition can name.
pub fn metrics(run: &dyn Run) -> Vec<Metric> {
    let requests = REQUEST_METRICS.map(|(name, it)| (name, super::verdict::request_count(run, it)));
    let common = requests.into_iter().chain([("faults", run.faults().len() as u64)]);
    run.metrics()
        .into_iter()
        .chain(common.map(|(name, value)| Metric { name, unit: "", value }))
        .collect()
}

/// Describes the values of a type.
pub fn valid_values(kind: FieldType) -> String {
    match kind {
        FieldType::Flag => "`yes`, `no`".into(),
        FieldType::Number => tr!("whole numbers").into(),
        FieldType::NumberOr(word) => tr!("whole numbers, or `{word}`"),
        FieldType::Nodes => tr!("nodes, or `none`").into(),
        FieldType::Words(words) => quoted_list(words.iter().copied()),
        _ => tr!("any text").into(),
    }
}

/// A condition on a metric or on a node's field.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// The node whose field is compared, or `None` for a metric.
    owner: Option<Party>,
    name: String,
    /// Without an operator and a value, anything but an empty value or zero satisfies the comparison.
    test: Option<(&'static [Ordering], Value)>,
}

impl Comparison {
    /// Parses a comparison with the names and types of a run.
    pub fn parse(text: &str, lab: &'static Lab, run: &dyn Run) -> Result<Comparison, String> {
        let (first, rest) = text.split_once(' ').unwrap_or((text, ""));
        let Ok(owner) = parse_party(first, lab) else { return Comparison::of_metric(text, run) };
        // A metric may begin with the name of a role or of a part.
        Comparison::of_field(owner, rest, lab, run).or_else(|error| {
            let is_word = owner.check(run).is_err() && lab.designer.is_some();
            Comparison::of_metric(text, run)
                .map_err(|other| if is_word { format!("{error}; {other}") } else { error })
        })
    }

    pub(super) fn of_metric(text: &str, run: &dyn Run) -> Result<Comparison, String> {
        let metrics = metrics(run);
        let found = split_name(text, |typed| metrics.iter().find(|it| is_name(typed, it.name)));
        let Some((Metric { name, unit, .. }, rest)) = found else {
            let metrics = quoted_list(metrics.iter().map(|it| it.name));
            return Err(tr!("`{text}` names no metric; the metrics are {metrics}"));
        };

        let (operator, typed) = split_operator(rest);
        let value = match *unit {
            TIME_UNIT if typed != "0" => Value::Number(values::span(typed, "")?.us()),
            _ => Value::Number(values::whole(typed.strip_suffix(unit).unwrap_or(typed))?),
        };
        Ok(Comparison { owner: None, name: name.to_string(), test: Some((operator, value)) })
    }

    fn of_field(
        owner: Party,
        text: &str,
        lab: &'static Lab,
        run: &dyn Run,
    ) -> Result<Comparison, String> {
        owner.check(run)?;
        let mut nodes = run.outline().nodes;
        // A role may pass to any node.
        nodes.retain(|it| matches!(owner, Party::Selector(_)) || owner.includes(it.id, run));

        let fields = || nodes.iter().flat_map(|it| &it.view.fields);
        let found = split_name(text, |typed| match fields().find(|it| is_name(typed, it.name)) {
            Some(it) => Some((it.name, FieldType::of(it.name, &it.value, run.field_types()))),
            None => run.may_gain_field(typed).then_some((typed, FieldType::Any)),
        });
        let Some(((name, kind), rest)) = found else {
            let fields = quoted_list(fields().map(|it| it.name));
            return Err(tr!("`{text}` names no field of {owner}; its fields are {fields}"));
        };

        let (operator, typed) = split_operator(rest);
        let is_equality = operator.contains(&Less) == operator.contains(&Greater);
        let test = match parse_value(typed, kind, lab, run)? {
            _ if rest.is_empty() => None,
            Some(value) if is_equality || matches!(value, Value::Number(_)) => {
                Some((operator, value))
            }
            _ => {
                return Err(tr!(
                    "`{name}` cannot be `{rest}`; its values are {values}",
                    values = valid_values(kind)
                ));
            }
        };

        Ok(Comparison { owner: Some(owner), name: name.into(), test })
    }

    /// Returns whether the condition is true of the run.
    pub fn holds(&self, run: &dyn Run) -> bool {
        self.actual(run).is_some_and(|(actual, _)| self.accepts(actual))
    }

    fn accepts(&self, actual: Value) -> bool {
        match (&self.test, canonical(actual)) {
            (None, actual) => {
                !matches!(actual, Value::None | Value::Flag(false) | Value::Number(0))
            }
            (Some((operator, Value::Number(wanted))), Value::Number(actual)) => {
                operator.contains(&actual.cmp(wanted))
            }
            (Some((operator, wanted)), actual) => {
                let is_equal = wanted
                    .to_string()
                    .eq_ignore_ascii_case(actual.to_string().trim_end_matches('.'));
                *operator == if is_equal { &[Equal][..] } else { &[Less, Greater] }
            }
        }
    }

    /// States the actual value, for a failed expectation.
    pub(crate) fn describe_actual(&self, run: &dyn Run) -> String {
        let name = self.owner.map_or(self.name.clone(), |owner| format!("{owner} {}", self.name));
        match self.actual(run) {
            Some((Value::Number(us), TIME_UNIT)) => format!("`{name}` is {}", Span(us).to_script()),
            Some((value, _)) => format!("`{name}` is {value}"),
            None if self.owner_has_crashed(run) => format!("a crashed node has no `{}`", self.name),
            None => format!("there is no `{name}` now"),
        }
    }

    fn owner_has_crashed(&self, run: &dyn Run) -> bool {
        let is_owner = |node| self.owner.is_some_and(|owner| owner.includes(node, run));
        run.outline().nodes.iter().any(|it| it.condition == Condition::Down && is_owner(it.id))
    }

    /// Returns the current value and its unit. Of several replicas, one that fails the comparison decides.
    fn actual(&self, run: &dyn Run) -> Option<(Value, &'static str)> {
        let Some(owner) = self.owner else {
            let metric = metrics(run).into_iter().find(|it| it.name == self.name)?;
            return Some((Value::Number(metric.value), metric.unit));
        };
        let nodes = run.outline().nodes.into_iter().filter(|it| owner.includes(it.id, run));
        // The view of a crashed node is its last state before the crash, which is gone from its memory.
        let nodes = nodes.filter(|it| it.condition != Condition::Down);
        let fields = nodes.flat_map(|it| it.view.fields).filter(|it| it.name == self.name);
        Some((fields.map(|it| it.value).min_by_key(|it| self.accepts(it.clone()))?, ""))
    }
}

/// Returns `None` if the type has no such value, and an error for a node that does not exist.
fn parse_value(
    typed: &str,
    kind: FieldType,
    lab: &'static Lab,
    run: &dyn Run,
) -> Result<Option<Value>, String> {
    let lower = typed.to_lowercase();
    Ok(match (kind, lower.as_str()) {
        (_, "") => None,
        (FieldType::Words(words), _) => {
            words.iter().find(|it| is_name(typed, it)).map(|it| Value::Word(it))
        }
        (FieldType::Flag, "yes" | "true") => Some(Value::Flag(true)),
        (FieldType::Flag, "no" | "false") => Some(Value::Flag(false)),
        (FieldType::Flag, _) => None,
        (FieldType::NumberOr(word), _) if lower == word => Some(Value::Word(word)),
        (FieldType::NumberOr(_), _) => parse_value(typed, FieldType::Number, lab, run)?,
        (FieldType::Nodes, "none" | "nobody") | (FieldType::Number, "none") => Some(Value::None),
        (FieldType::Nodes, list) => {
            let words = list.split([',', ' ']).filter(|word| !word.is_empty());
            let nodes: Option<Vec<NodeId>> = words.map(|it| parse_node_id(lab, it).ok()).collect();
            nodes.iter().flatten().try_for_each(|it| Party::Node(*it).check(run))?;
            nodes.map(|nodes| canonical(Value::Nodes(nodes)))
        }
        (FieldType::Number | FieldType::Any, _) if let Ok(number) = values::whole(typed) => {
            Some(Value::Number(number))
        }
        (FieldType::Number, _) => None,
        _ => Some(Value::Text(typed.into())),
    })
}

/// Gives each set of nodes one form.
fn canonical(value: Value) -> Value {
    let Value::Nodes(mut nodes) = value else { return value };
    nodes.sort();
    if nodes.is_empty() { Value::None } else { Value::Nodes(nodes) }
}

fn is_operator(c: char) -> bool {
    OPERATORS.iter().any(|(sign, _)| sign.starts_with(c))
}

/// Returns whether a text ends in a number or a time after a name, as a condition on a metric does.
pub(super) fn is_quantity(text: &str) -> bool {
    let words = text.split(|c| c == ' ' || is_operator(c)).skip(1);
    words
        .filter(|it| values::canonical_unit(it).is_none())
        .last()
        .is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()))
}

/// Splits off the longest beginning of `text` that `find` accepts.
fn split_name<'a, T>(text: &'a str, find: impl Fn(&'a str) -> Option<T>) -> Option<(T, &'a str)> {
    let head = text.split(is_operator).next().unwrap_or_default();
    let ends = head.match_indices(' ').map(|(end, _)| end).chain([head.len()]);
    ends.take(NAME_WORDS_MAX)
        .filter_map(|end| Some((find(&text[..end])?, text[end..].trim_start())))
        .last()
}

fn split_operator(text: &str) -> (&'static [Ordering], &str) {
    let found =
        OPERATORS.iter().find_map(|(sign, it)| Some((*it, text.strip_prefix(sign)?.trim_start())));
    found.unwrap_or((&[Equal], text))
}

/// Compares names without case, punctuation and the article, which the normalization of a line drops.
fn is_name(typed: &str, name: &str) -> bool {
    suggest::is_same_name(typed, name) || suggest::is_same_name(typed, &name.replace(" the ", " "))
}

pub(super) fn quoted_list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let names: std::collections::BTreeSet<_> = names.map(|name| format!("`{name}`")).collect();
    names.into_iter().collect::<Vec<_>>().join(", ")
}
