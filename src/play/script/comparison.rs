//! Parses a condition that compares a node's field or a reading with a value: `n1 term > 1`, `customers harmed 30`.

use faultline_kit::condition::{Expression, Facts, FieldTest, Operator};
use faultline_kit::{Lab, Run};
use faultline_sim::{Condition, Fact, FieldType, NodeId, ReadingKind, Unit, Value, tr};

use super::parse::{parse_node_id, parse_party};
use super::term::{check_nodes, parse_operand};
use super::{Party, Term, suggest, values};

/// The spellings of the operators. None begins with an earlier one.
const OPERATORS: [(&str, Operator); 10] = [
    ("<=", Operator::AtMost),
    ("≤", Operator::AtMost),
    (">=", Operator::AtLeast),
    ("≥", Operator::AtLeast),
    ("!=", Operator::Unequal),
    ("≠", Operator::Unequal),
    ("==", Operator::Equal),
    ("=", Operator::Equal),
    ("<", Operator::Less),
    (">", Operator::Greater),
];
const NAME_WORDS_MAX: usize = 12;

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

/// A condition on a reading or on a node's field. Without an operator and a value, anything but an empty value or zero
/// satisfies it.
#[derive(Clone, Debug)]
pub(super) enum Comparison {
    Reading(Term, Option<(Operator, Expression)>),
    Field(Party, FieldTest),
}

impl Comparison {
    /// Parses a comparison with the names and types of a run.
    pub fn parse(text: &str, lab: &'static Lab, run: &dyn Run) -> Result<Comparison, String> {
        let (first, rest) = text.split_once(' ').unwrap_or((text, ""));
        let Ok(owner) = parse_party(first, lab) else { return Comparison::of_reading(text, lab) };
        // A reading may begin with the name of a role or of a part.
        Comparison::of_field(owner, rest, lab, run).or_else(|error| {
            let is_word = owner.check(run).is_err() && lab.designer.is_some();
            let reading = Comparison::of_reading(text, lab);
            reading.map_err(|other| if is_word { format!("{error}; {other}") } else { error })
        })
    }

    pub fn of_reading(text: &str, lab: &Lab) -> Result<Comparison, String> {
        let unknown = || {
            let metrics = lab.all_readings().filter(|it| it.kind == ReadingKind::Metric);
            let metrics = quoted_list(metrics.map(|it| it.name));
            tr!("`{text}` names no metric; the metrics are {metrics}")
        };
        let (term, rest) = Term::split(text, lab).ok_or_else(unknown)?;
        let term = term?;
        if rest.is_empty() {
            return Ok(Comparison::Reading(term, None));
        }

        // Words that merely begin with a reading's name are more likely a misspelt name than a value.
        let (operator, typed) = split_operator(rest);
        let is_equality = matches!(operator, Operator::Equal | Operator::Unequal);
        let is_valid = match term.reading.unit {
            Unit::Count(_) | Unit::Time => typed != rest || !typed.starts_with(char::is_alphabetic),
            Unit::Flag | Unit::Text | Unit::Nodes => {
                is_equality && typed != rest && !typed.is_empty()
            }
        };
        if !is_valid {
            return Err(unknown());
        }

        let wanted = parse_operand(typed, term.reading.unit, lab)?;
        Ok(Comparison::Reading(term, Some((operator, wanted))))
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
        let is_equality = matches!(operator, Operator::Equal | Operator::Unequal);
        let wanted = match parse_value(typed, kind, lab, run)? {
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

        Ok(Comparison::Field(owner, FieldTest { name: name.into(), wanted }))
    }

    /// Returns whether a script may write this. A number needs a value, and goals and selectors have their own syntax.
    pub fn is_condition(&self) -> bool {
        let Comparison::Reading(Term { reading, .. }, wanted) = self else { return true };
        matches!(reading.kind, ReadingKind::Metric | ReadingKind::Fact)
            && (wanted.is_some() || !reading.is_numeric())
    }

    /// Returns whether the comparison has a text, whose spelling must be kept.
    pub fn has_free_text(&self) -> bool {
        matches!(self, Comparison::Reading(Term { reading, .. }, wanted)
            if reading.parameters.contains(&Unit::Text) || reading.unit == Unit::Text && wanted.is_some())
    }

    /// Fails if the comparison names a node or a metric that the run does not have.
    pub fn check(&self, run: &dyn Run) -> Result<(), String> {
        let Comparison::Reading(term, wanted) = self else { return Ok(()) };
        term.check(run)?;
        wanted.iter().try_for_each(|(_, it)| check_nodes(it, run))
    }

    pub fn expression(self) -> Expression {
        match self {
            Comparison::Reading(term, None) => Expression::IsSet(Box::new(term.expression())),
            Comparison::Reading(term, Some((operator, wanted))) => {
                term.expression().join(operator, wanted)
            }
            Comparison::Field(Party::Selector(it), test) => {
                Expression::Field(Box::new(Expression::read(it)), test)
            }
            Comparison::Field(Party::Node(it), test) => {
                Expression::Field(Box::new(Expression::Literal(it.into())), test)
            }
            Comparison::Field(Party::Anybody, test) => {
                Expression::Field(Box::new(Term::common("all").expression()), test)
            }
        }
    }

    /// States the actual value, for a failed expectation.
    pub fn describe_actual(&self, run: &dyn Run) -> String {
        let (name, value) = match self {
            Comparison::Reading(term, _) => {
                (term.to_string(), term.value(&Facts::of(run)).map(script_value))
            }
            Comparison::Field(owner, test) => {
                let scene = run.outline();
                let nodes = scene.nodes.iter().filter(|it| owner.includes(it.id, run));
                let owners: Vec<NodeId> = nodes.clone().map(|it| it.id).collect();
                let value = test.deciding_value(&owners, &scene).map(Value::to_string);
                if value.is_none() && nodes.clone().any(|it| it.condition == Condition::Down) {
                    return format!("a crashed node has no `{}`", test.name);
                }
                (format!("{owner} {}", test.name), value)
            }
        };
        value.map_or_else(
            || format!("there is no `{name}` now"),
            |value| format!("`{name}` is {value}"),
        )
    }
}

/// Writes a value as a script does.
fn script_value(value: Fact) -> String {
    match value {
        Fact::Flag(flag) => Value::Flag(flag).to_string(),
        Fact::Number(number) => number.to_string(),
        Fact::Span(span) => span.to_script(),
        Fact::Text(text) => format!("“{text}”"),
        Fact::Nodes(nodes) => Value::Nodes(nodes).to_string(),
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
            nodes.map(Value::Nodes)
        }
        (FieldType::Number | FieldType::Any, _) if let Ok(number) = values::whole(typed) => {
            Some(Value::Number(number))
        }
        (FieldType::Number, _) => None,
        _ => Some(Value::Text(typed.into())),
    })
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
pub(super) fn split_name<'a, T>(
    text: &'a str,
    find: impl Fn(&'a str) -> Option<T>,
) -> Option<(T, &'a str)> {
    let head = text.split(is_operator).next().unwrap_or_default();
    let ends = head.match_indices(' ').map(|(end, _)| end).chain([head.len()]);
    ends.take(NAME_WORDS_MAX)
        .filter_map(|end| Some((find(&text[..end])?, text[end..].trim_start())))
        .last()
}

fn split_operator(text: &str) -> (Operator, &str) {
    let found =
        OPERATORS.iter().find_map(|(sign, it)| Some((*it, text.strip_prefix(sign)?.trim_start())));
    found.unwrap_or((Operator::Equal, text))
}

/// Compares names without case, punctuation and the article, which the normalization of a line drops.
pub(super) fn is_name(typed: &str, name: &str) -> bool {
    suggest::is_same_name(typed, name) || suggest::is_same_name(typed, &name.replace(" the ", " "))
}

pub(super) fn quoted_list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let names: std::collections::BTreeSet<_> = names.map(|name| format!("`{name}`")).collect();
    names.into_iter().collect::<Vec<_>>().join(", ")
}
