//! Checks and evaluates conditions, for scripts, lessons, stories and measures.

use std::cell::OnceCell;

use faultline_kit::{Lab, Run};
use faultline_sim::tr;
use faultline_sim::view::Envelope;

use super::comparison::Comparison;
use super::{Condition, Party};

/// A [`Condition`] that is ready to be evaluated at every step.
#[derive(Clone)]
pub struct Predicate {
    lab: &'static Lab,
    is_negated: bool,
    /// The condition without its `not`.
    test: Condition,
    /// The parsed form of a comparison, once it has been used.
    comparison: OnceCell<Comparison>,
    /// The conditions that `and` joins.
    parts: Vec<Predicate>,
}

impl Predicate {
    /// Prepares a condition of this lab.
    pub fn new(condition: &Condition, lab: &'static Lab) -> Predicate {
        let (is_negated, test) = match condition {
            Condition::Not(inner) => (true, &**inner),
            other => (false, other),
        };
        let parts = match test {
            Condition::All(parts) => parts.iter().map(|it| Predicate::new(it, lab)).collect(),
            _ => Vec::new(),
        };
        Predicate { lab, is_negated, test: test.clone(), comparison: OnceCell::new(), parts }
    }

    /// Fails if the condition names something that the run does not have. Its nodes must have started.
    pub fn check(&self, run: &dyn Run) -> Result<(), String> {
        match &self.test {
            Condition::Sent(pattern) => pattern.check(run),
            Condition::Role(_, Some(node)) => Party::Node(*node).check(run),
            text @ Condition::Comparison(..)
                if self.is_negated
                    && Comparison::of_metric(&format!("not {text}"), run).is_ok() =>
            {
                Err(tr!(
                    "`not` also begins the name of a metric; write `not-{text}` for it, or reverse the comparison"
                ))
            }
            Condition::Comparison(..) => self.comparison(run).map(drop),
            _ => self.parts.iter().try_for_each(|it| it.check(run)),
        }
    }

    /// Returns whether the condition holds now. Without a verdict, neither it nor its negation holds.
    pub fn holds(&self, run: &dyn Run) -> bool {
        self.verdict(run) == Some(!self.is_negated)
    }

    /// Returns whether this condition waits for the message.
    pub fn awaits(&self, message: &Envelope, run: &dyn Run) -> bool {
        matches!(&self.test, Condition::Sent(pattern) if pattern.matches(message, run))
    }

    /// Fails with the actual state, unless the condition is valid and holds.
    pub fn expect(&self, run: &dyn Run) -> Result<(), String> {
        self.check(run)?;
        let holds = self.verdict(run).ok_or("this run has not been checked for it")?;
        Err(match &self.test {
            _ if holds != self.is_negated => return Ok(()),
            Condition::Role(role, _) => run
                .find(role)
                .map_or(format!("there is no `{role}`"), |it| format!("`{role}` is {it}")),
            Condition::Verdict(verdict) => verdict.describe_actual(run),
            Condition::All(parts)
                if let Some(index) = self.parts.iter().position(|it| !it.holds(run)) =>
            {
                format!("`{}` does not hold", parts[index])
            }
            _ if let Some(it) = self.comparison.get() => it.describe_actual(run),
            Condition::Invariant(name)
                if let Some(it) = run.violations().iter().find(|it| it.invariant == *name) =>
            {
                it.why.clone()
            }
            _ if holds => "it holds".into(),
            _ => "it does not hold".into(),
        })
    }

    fn comparison(&self, run: &dyn Run) -> Result<&Comparison, String> {
        if let Some(parsed) = self.comparison.get() {
            return Ok(parsed);
        }
        let parsed = Comparison::parse(&self.test.to_string(), self.lab, run)?;
        Ok(self.comparison.get_or_init(|| parsed))
    }

    /// Evaluates the test without its `not`. An invalid comparison is false, so that a saved run still plays.
    fn verdict(&self, run: &dyn Run) -> Option<bool> {
        Some(match &self.test {
            Condition::Sent(_) => false,
            Condition::Role(role, node) => {
                run.find(role).is_some_and(|found| node.is_none_or(|it| it.covers(found)))
            }
            Condition::Goal(name) => {
                (!run.is_undecided(name)).then(|| run.holds(name) == Some(true))?
            }
            Condition::Invariant(name)
                if run.violations().iter().any(|it| it.invariant == *name) =>
            {
                false
            }
            Condition::Invariant(name) => {
                (run.applies(name) && !run.is_undecided(name)).then_some(true)?
            }
            Condition::Verdict(verdict) => verdict.holds(run),
            Condition::Comparison(..) => self.comparison(run).is_ok_and(|it| it.holds(run)),
            Condition::Not(_) => Predicate::new(&self.test, self.lab).holds(run),
            Condition::All(_) => self.parts.iter().all(|it| it.holds(run)),
        })
    }
}
