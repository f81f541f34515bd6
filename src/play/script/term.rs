//! A reading with its arguments, as scripts, measures and figures write it: `time open`, `delay(s1)`.

use std::fmt;

use faultline_kit::condition::{Expression, FACTS, Facts};
use faultline_kit::{Lab, Run};
use faultline_sim::reading::COMMON;
use faultline_sim::{Fact, NodeId, Reading, ReadingKind, Unit, tr};

use super::comparison::{is_name, split_name};
use super::parse::parse_node_id;
use super::{Party, suggest, values};

/// A reading of a lab, with its arguments.
#[derive(Clone, Debug, PartialEq)]
pub struct Term {
    /// The reading.
    pub reading: &'static Reading,
    /// Each argument as it was written, and its value.
    arguments: Vec<(String, Expression)>,
}

impl Term {
    /// Returns the common reading with this name, which must exist.
    pub(crate) fn common(name: &str) -> Term {
        COMMON
            .iter()
            .chain(FACTS)
            .find(|it| it.name == name)
            .expect("every lab has this reading")
            .into()
    }

    /// Parses a text that is exactly one term. Returns `None` if it names no reading of the lab.
    pub fn parse(text: &str, lab: &Lab) -> Option<Result<Term, String>> {
        Term::split(text.trim(), lab).filter(|(_, rest)| rest.is_empty()).map(|(term, _)| term)
    }

    /// Splits off the longest beginning of `text` that names a reading. Its arguments may be invalid.
    pub(crate) fn split<'a>(text: &'a str, lab: &Lab) -> Option<(Result<Term, String>, &'a str)> {
        let find =
            |typed: &str, count: usize| {
                // Comparing whole names is slow, and most already differ in their first letter.
                let initial = suggest::normalize_name(typed).chars().next()?;
                let mut candidates =
                    lab.readings.iter().chain(COMMON).chain(FACTS).filter(|it| {
                        it.name.starts_with(|c: char| c.eq_ignore_ascii_case(&initial))
                    });
                candidates.find(|it| it.parameters.len() == count && is_name(typed, it.name))
            };

        if let Some((name, inside)) = text.split_once('(')
            && let Some((list, rest)) = inside.split_once(')')
            && let Some(reading) = find(name, list.split(',').count())
        {
            let argument = |(typed, unit): (&str, &Unit)| {
                Ok((typed.into(), parse_operand(typed, *unit, lab)?))
            };
            let arguments: Result<_, String> =
                list.split(',').map(str::trim).zip(reading.parameters).map(argument).collect();
            return Some((
                arguments.map(|arguments| Term { reading, arguments }),
                rest.trim_start(),
            ));
        }

        split_name(text, |typed| find(typed, 0)).map(|(reading, rest)| (Ok(reading.into()), rest))
    }

    /// Returns the expression that reads the value.
    pub fn expression(&self) -> Expression {
        Expression::Read(self.reading, self.arguments.iter().map(|(_, it)| it.clone()).collect())
    }

    /// Returns the present value, if there is one.
    pub fn value(&self, facts: &Facts) -> Option<Fact> {
        self.expression().evaluate(facts, &[]).ok()
    }

    /// Fails if an argument names a node that the run does not have, or the run lacks this metric of its lab.
    pub fn check(&self, run: &dyn Run) -> Result<(), String> {
        self.arguments.iter().try_for_each(|(_, it)| check_nodes(it, run))?;
        let is_own_metric =
            self.reading.kind == ReadingKind::Metric && run.readings().contains(self.reading);
        if is_own_metric && run.read(self.reading, &[]).is_none() {
            return Err(tr!("this run does not measure `{name}`", name = self.reading.name));
        }
        Ok(())
    }
}

/// Parses a value of a type. A reading of that type without arguments may stand for it, as `leader` does for a node.
pub(super) fn parse_operand(typed: &str, unit: Unit, lab: &Lab) -> Result<Expression, String> {
    let is_same_type = |it: &&Reading| unit != Unit::Text && it.unit.word() == unit.word();
    if let Some(reading) = lab.reading(typed).filter(is_same_type) {
        return Ok(Expression::read(reading));
    }

    Ok(Expression::Literal(match (unit, typed) {
        (Unit::Flag, "yes" | "true") => true.into(),
        (Unit::Flag, "no" | "false") => false.into(),
        (Unit::Flag, _) => return Err(tr!("`{typed}` is neither `yes` nor `no`")),
        (Unit::Count(things), _) => {
            values::whole(typed.strip_suffix(things).unwrap_or(typed))?.into()
        }
        (Unit::Time, "0") => faultline_sim::Span::ZERO.into(),
        (Unit::Time, _) => values::span(typed, "")?.into(),
        (Unit::Text, _) => typed.into(),
        (Unit::Nodes, "none" | "nobody") => Fact::Nodes(Vec::new()),
        (Unit::Nodes, _) => {
            let words = typed.split([',', ' ']).filter(|word| !word.is_empty());
            words.map(|it| parse_node_id(lab, it)).collect::<Result<Vec<NodeId>, _>>()?.into()
        }
    }))
}

/// Fails if an operand names a node that the run does not have.
pub(super) fn check_nodes(operand: &Expression, run: &dyn Run) -> Result<(), String> {
    let Expression::Literal(value) = operand else { return Ok(()) };
    value.nodes().iter().try_for_each(|it| Party::Node(*it).check(run))
}

impl From<&'static Reading> for Term {
    fn from(reading: &'static Reading) -> Term {
        Term { reading, arguments: Vec::new() }
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arguments: Vec<&str> = self.arguments.iter().map(|(typed, _)| typed.as_str()).collect();
        match arguments[..] {
            [] => f.write_str(self.reading.name),
            _ => write!(f, "{}({})", self.reading.name, arguments.join(", ")),
        }
    }
}
