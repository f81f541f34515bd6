//! Translates the conditions of scripts, lessons, stories and measures into expressions.

use std::borrow::Cow;
use std::cell::OnceCell;

use faultline_kit::condition::{Expression, Facts, FieldTest, Operator};
use faultline_kit::{Lab, Run};
use faultline_sim::view::Envelope;
use faultline_sim::{Value, tr};

use super::comparison::Comparison;
use super::{Condition, Party};

/// A [`Condition`] that is ready to be evaluated at every step.
#[derive(Clone)]
pub struct Predicate {
    lab: &'static Lab,
    condition: Condition,
    /// The condition with its names resolved. A field's name can be resolved only once its node has started.
    expression: OnceCell<Expression>,
}

impl Predicate {
    /// Prepares a condition of this lab.
    pub fn new(condition: &Condition, lab: &'static Lab) -> Predicate {
        Predicate { lab, condition: condition.clone(), expression: OnceCell::new() }
    }

    /// Fails if the condition names something that the run does not have. Its nodes must have started.
    pub fn check(&self, run: &dyn Run) -> Result<(), String> {
        self.check_part(&self.condition, run)
    }

    /// Returns whether the condition holds now. Without a verdict, neither it nor its negation holds.
    pub fn holds(&self, run: &dyn Run) -> bool {
        self.verdict(run) == Some(true)
    }

    /// Returns whether this condition waits for the message.
    pub fn awaits(&self, message: &Envelope, run: &dyn Run) -> bool {
        matches!(&self.condition, Condition::Sent(pattern) if pattern.matches(message, run))
    }

    /// Fails with the actual state, unless the condition is valid and holds.
    pub fn expect(&self, run: &dyn Run) -> Result<(), String> {
        self.check(run)?;
        if self.verdict(run).ok_or("this run has not been checked for it")? {
            return Ok(());
        }

        let joined = self.as_one_field(&self.condition, run);
        let (test, holds) = match joined.as_ref().unwrap_or(&self.condition) {
            Condition::Not(inner) => (&**inner, true),
            other => (other, false),
        };
        Err(match test {
            Condition::Role(role, _) => match run.selected(role) {
                Some(node) => format!("`{}` is {node}", role.name),
                None => format!("there is no `{}`", role.name),
            },
            Condition::Verdict(verdict) => verdict.describe_actual(run),
            Condition::All(parts)
                if let Some(part) =
                    parts.iter().find(|it| !Predicate::new(it, self.lab).holds(run)) =>
            {
                format!("`{part}` does not hold")
            }
            Condition::Comparison(..) => {
                Comparison::parse(&test.to_string(), self.lab, run)?.describe_actual(run)
            }
            Condition::Invariant(name)
                if let Some(it) = run.violations().iter().find(|it| it.invariant == *name) =>
            {
                it.why.to_string()
            }
            _ if holds => "it holds".into(),
            _ => "it does not hold".into(),
        })
    }

    fn check_part(&self, part: &Condition, run: &dyn Run) -> Result<(), String> {
        match part {
            _ if self.as_one_field(part, run).is_some() => Ok(()),
            Condition::Sent(pattern) => pattern.check(run),
            Condition::Role(_, Some(node)) => Party::Node(*node).check(run),
            Condition::Not(text)
                if matches!(**text, Condition::Comparison(..))
                    && let Ok(Comparison::Reading(_, Some(_))) =
                        Comparison::of_reading(&part.to_string(), self.lab) =>
            {
                Err(tr!(
                    "`not` also begins the name of a metric; write `not-{text}` for it, or reverse the comparison"
                ))
            }
            Condition::Not(inner) => self.check_part(inner, run),
            Condition::Comparison(..) => {
                Comparison::parse(&part.to_string(), self.lab, run)?.check(run)
            }
            Condition::All(parts) => parts.iter().try_for_each(|it| self.check_part(it, run)),
            _ => Ok(()),
        }
    }

    /// Returns a condition with `and` as one comparison, if that word is part of a field's value, as it is in
    /// `s1 health slow and failing`.
    fn as_one_field(&self, condition: &Condition, run: &dyn Run) -> Option<Condition> {
        let Condition::All(_) = condition else { return None };
        let whole = condition.to_string();
        let text = whole.trim_start_matches("not ");
        let Ok(Comparison::Field(_, FieldTest { wanted: Some((_, Value::Word(_))), .. })) =
            Comparison::parse(text, self.lab, run)
        else {
            return None;
        };

        let comparison = Condition::Comparison(None, text.into());
        Some(if text == whole { comparison } else { Condition::Not(Box::new(comparison)) })
    }

    fn verdict(&self, run: &dyn Run) -> Option<bool> {
        self.expression(run).holds(&Facts::of(run), &[]).ok()
    }

    fn expression(&self, run: &dyn Run) -> Cow<'_, Expression> {
        if let Some(resolved) = self.expression.get() {
            return Cow::Borrowed(resolved);
        }

        let mut is_resolved = true;
        let expression = self.translate(&self.condition, run, &mut is_resolved);
        if is_resolved {
            Cow::Borrowed(self.expression.get_or_init(|| expression))
        } else {
            Cow::Owned(expression)
        }
    }

    /// An invalid comparison is false, so that a saved run still plays. It clears `is_resolved`.
    fn translate(
        &self,
        condition: &Condition,
        run: &dyn Run,
        is_resolved: &mut bool,
    ) -> Expression {
        let never = Expression::Literal(false.into());
        let or_false = |expression| Expression::OrFalse(Box::new(expression));
        match condition {
            _ if let Some(field) = self.as_one_field(condition, run) => {
                self.translate(&field, run, is_resolved)
            }
            Condition::Sent(_) => never,
            Condition::Role(selector, None) => {
                Expression::IsSet(Box::new(Expression::read(selector)))
            }
            Condition::Role(selector, Some(node)) => Expression::Selects(selector, *node),
            Condition::Goal(goal) => Expression::Goal(goal),
            Condition::Invariant(name) => Expression::Invariant(name),
            Condition::Verdict(verdict) => verdict.expression(),
            Condition::Comparison(..) => {
                let comparison = Comparison::parse(&condition.to_string(), self.lab, run);
                *is_resolved &= comparison.is_ok();
                comparison.map_or(never, |it| or_false(it.expression()))
            }
            Condition::Not(inner) => {
                Expression::Not(Box::new(self.translate(inner, run, is_resolved)))
            }
            Condition::All(parts) => {
                let parts = parts.iter().map(|it| or_false(self.translate(it, run, is_resolved)));
                parts.reduce(|all, part| all.join(Operator::And, part)).unwrap_or(never)
            }
        }
    }
}
