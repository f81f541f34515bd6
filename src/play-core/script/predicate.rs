//! Checks and evaluates conditions, for scripts, lessons, stories and measures.

use std::cell::OnceCell;

use faultline_kit::{Lab, Run};
use faultline_sim::view::Envelope;
use faultline_sim::{NodeId, tr};

use super::comparison::Comparison;
use super::message_pattern::MessagePattern;
use super::{Party, VerdictCondition};

/// The typed form of a [`Condition`](super::Condition).
#[derive(Clone)]
pub struct Predicate {
    pub(super) lab: &'static Lab,
    pub(super) is_negated: bool,
    pub(super) test: Test,
}

#[derive(Clone)]
pub(super) enum Test {
    Sent(MessagePattern),
    /// The selector matches this node, or any node.
    Role(&'static str, Option<NodeId>),
    Goal(&'static str),
    /// The invariant has not been violated so far.
    Invariant(&'static str),
    Verdict(VerdictCondition),
    /// Only a node that has started has fields, so the text is parsed when it is first used.
    Comparison(String, OnceCell<Comparison>),
}

impl Predicate {
    /// Fails if the condition names something that the run does not have. Its nodes must have started.
    pub fn check(&self, run: &dyn Run) -> Result<(), String> {
        match &self.test {
            Test::Sent(pattern) => pattern.check(run),
            Test::Role(_, Some(node)) => Party::Node(*node).check(run),
            Test::Comparison(text, _)
                if self.is_negated
                    && Comparison::of_metric(&format!("not {text}"), run).is_ok() =>
            {
                Err(tr!(
                    "`not` also begins the name of a metric; write `not-{text}` for it, or reverse the comparison"
                ))
            }
            Test::Comparison(text, parsed) => self.parse_once(text, parsed, run).map(drop),
            Test::Role(..) | Test::Goal(_) | Test::Invariant(_) | Test::Verdict(_) => Ok(()),
        }
    }

    /// Returns whether the condition holds now. Without a verdict, neither it nor its negation holds.
    pub fn holds(&self, run: &dyn Run) -> bool {
        self.verdict(run) == Some(!self.is_negated)
    }

    /// Returns whether this condition waits for the message.
    pub fn awaits(&self, message: &Envelope, run: &dyn Run) -> bool {
        matches!(&self.test, Test::Sent(pattern) if pattern.matches(message, run))
    }

    /// Fails with the actual state, unless the condition is valid and holds.
    pub fn expect(&self, run: &dyn Run) -> Result<(), String> {
        self.check(run)?;
        let holds = self.verdict(run).ok_or("this run has not been checked for it")?;
        Err(match &self.test {
            _ if holds != self.is_negated => return Ok(()),
            Test::Role(role, _) => run
                .find(role)
                .map_or(format!("there is no `{role}`"), |it| format!("`{role}` is {it}")),
            Test::Verdict(verdict) => verdict.describe_actual(run),
            Test::Comparison(_, parsed) if let Some(it) = parsed.get() => it.describe_actual(run),
            Test::Invariant(name)
                if let Some(it) = run.violations().iter().find(|it| it.invariant == *name) =>
            {
                it.why.clone()
            }
            _ if holds => "it holds".into(),
            _ => "it does not hold".into(),
        })
    }

    fn parse_once<'a>(
        &self,
        text: &str,
        parsed: &'a OnceCell<Comparison>,
        run: &dyn Run,
    ) -> Result<&'a Comparison, String> {
        match parsed.get() {
            Some(it) => Ok(it),
            None => Comparison::parse(text, self.lab, run).map(|it| parsed.get_or_init(|| it)),
        }
    }

    /// Evaluates the test without its `not`. An invalid comparison is false, so that a saved run still plays.
    fn verdict(&self, run: &dyn Run) -> Option<bool> {
        Some(match &self.test {
            Test::Sent(_) => false,
            Test::Role(role, node) => {
                run.find(role).is_some_and(|found| node.is_none_or(|it| it.covers(found)))
            }
            Test::Goal(name) => (!run.is_undecided(name)).then(|| run.holds(name) == Some(true))?,
            Test::Invariant(name) if run.violations().iter().any(|it| it.invariant == *name) => {
                false
            }
            Test::Invariant(name) => {
                (run.applies(name) && !run.is_undecided(name)).then_some(true)?
            }
            Test::Verdict(verdict) => verdict.holds(run),
            Test::Comparison(text, parsed) => {
                self.parse_once(text, parsed, run).is_ok_and(|it| it.holds(run))
            }
        })
    }
}
