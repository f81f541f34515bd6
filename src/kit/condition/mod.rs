//! Conditions and other expressions over a run's readings.
//!
//! Headlines and stories write them as `down({leader}) and count(leaders) < 3`, and scripts as `not leader n3`. Both
//! are read into an [`Expression`], whose names are already resolved.

mod facts;
mod field;
mod operator;
mod parse;

use std::fmt;

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Fact, NodeId, Reading};

pub use facts::{Facts, READINGS as FACTS};
pub use field::FieldTest;
pub use operator::Operator;

/// A value that is computed from a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Expression {
    /// A constant.
    Literal(Fact),
    /// An argument of a claim.
    Argument(&'static str),
    /// A reading, with its arguments.
    Read(&'static Reading, Vec<Expression>),
    /// The negation of a condition.
    Not(Box<Expression>),
    /// An operator and its operands.
    Binary(Operator, Box<[Expression; 2]>),
    /// A condition that is false while it has no value.
    OrFalse(Box<Expression>),
    /// Whether a value is anything but false, zero or empty.
    IsSet(Box<Expression>),
    /// Whether a selector refers to this node, or to one of its replicas.
    Selects(&'static Reading, NodeId),
    /// Whether a goal holds. It has no value if its check has reached a limit.
    Goal(&'static Reading),
    /// Whether an invariant has held so far. It has no value if the run is not checked for it.
    Invariant(&'static str),
    /// Whether the fault with this number, or else any fault, is at a stage.
    Stage(Option<u64>, FaultStage),
    /// The value of a node's field, which has the field's own type.
    FieldValue(Box<Expression>, String),
    /// Whether the running nodes among these have a field, and each of those fields passes the test.
    Field(Box<Expression>, FieldTest),
}

/// The reason why an expression has no value.
#[derive(Clone, Debug, PartialEq)]
pub enum NoValue {
    /// The claim has no argument of this name.
    Argument(&'static str),
    /// The reading has no value now, or none for these arguments.
    Reading(&'static Reading, Vec<Fact>),
    /// This is no node, or it lacks the field.
    Field(Fact),
    /// The run is not checked for this goal or invariant.
    Unchecked(&'static str),
    /// A value stands where a condition is needed.
    NotAFlag(Fact),
    /// The operator does not apply to these operands.
    Operands(Operator, Fact, Fact),
}

/// The values of a claim's placeholders, by name.
pub type Arguments<'a> = &'a [(&'static str, Fact)];

impl Expression {
    /// Returns a reading without arguments.
    pub fn read(reading: &'static Reading) -> Expression {
        Expression::Read(reading, Vec::new())
    }

    /// Joins this expression and another with an operator.
    pub fn join(self, operator: Operator, right: Expression) -> Expression {
        Expression::Binary(operator, Box::new([self, right]))
    }

    /// Evaluates a condition.
    pub fn holds(&self, facts: &Facts, arguments: Arguments) -> Result<bool, NoValue> {
        match self.evaluate(facts, arguments)? {
            Fact::Flag(flag) => Ok(flag),
            other => Err(NoValue::NotAFlag(other)),
        }
    }

    /// Returns the value.
    pub fn evaluate(&self, facts: &Facts, arguments: Arguments) -> Result<Fact, NoValue> {
        let run = facts.run();
        let holds = |operand: &Expression| operand.holds(facts, arguments);
        let value = |operand: &Expression| operand.evaluate(facts, arguments);

        Ok(match self {
            Expression::Literal(fact) => fact.clone(),
            Expression::Argument(name) => {
                let argument = arguments.iter().find(|(known, _)| known == name);
                argument.ok_or(NoValue::Argument(name))?.1.clone()
            }
            Expression::Read(reading, operands) => {
                let values = operands.iter().map(value).collect::<Result<Vec<_>, _>>()?;
                facts.value(reading, &values).ok_or(NoValue::Reading(reading, values))?
            }

            Expression::Not(operand) => (!holds(operand)?).into(),
            Expression::Binary(Operator::Or, both) => (holds(&both[0])? || holds(&both[1])?).into(),
            Expression::Binary(Operator::And, both) => {
                (holds(&both[0])? && holds(&both[1])?).into()
            }
            Expression::Binary(operator, both) => {
                operator.apply(value(&both[0])?, value(&both[1])?)?
            }
            Expression::OrFalse(operand) => holds(operand).unwrap_or(false).into(),
            Expression::IsSet(operand) => is_set(&value(operand)?).into(),

            Expression::Selects(selector, node) => {
                run.selected(selector).is_some_and(|it| node.covers(it)).into()
            }
            Expression::Goal(goal) if run.is_undecided(goal.name) => {
                return Err(NoValue::Unchecked(goal.name));
            }
            Expression::Goal(goal) => run.is_met(goal).into(),
            Expression::Invariant(name) => {
                let is_violated = run.violations().iter().any(|it| it.invariant == *name);
                if !is_violated && (!run.applies(name) || run.is_undecided(name)) {
                    return Err(NoValue::Unchecked(name));
                }
                (!is_violated).into()
            }
            Expression::Stage(number, stage) => has_verdict(&run.faults(), *number, *stage).into(),
            Expression::FieldValue(owner, name) => {
                let owner = value(owner)?;
                let node = owner.node().and_then(|id| facts.node(id));
                let field =
                    node.and_then(|it| it.view.fields.iter().find(|field| field.name == name));
                field.ok_or(NoValue::Field(owner))?.value.clone().into()
            }
            Expression::Field(owners, test) => {
                let deciding = test.deciding_value(value(owners)?.nodes(), facts.scene());
                deciding.is_some_and(|it| test.accepts(it)).into()
            }
        })
    }
}

fn is_set(fact: &Fact) -> bool {
    match fact {
        Fact::Flag(flag) => *flag,
        Fact::Number(_) | Fact::Span(_) => fact.number() != Some(0),
        Fact::Text(text) => !text.is_empty(),
        Fact::Nodes(nodes) => !nodes.is_empty(),
    }
}

/// Returns whether the fault with this number, or else any fault, is at a stage. A run has recovered only if all of its
/// faults have.
fn has_verdict(faults: &[FaultRecord], number: Option<u64>, stage: FaultStage) -> bool {
    if number.is_none() && stage == FaultStage::Recovered && faults.iter().any(FaultRecord::harms) {
        return false;
    }

    // Most stages stay true once reached, but a fault can stop being latent, masked or recovered.
    let is_at_stage = |fault: &FaultRecord| match stage {
        FaultStage::Latent => !fault.has(FaultStage::Activated) && !fault.has(FaultStage::Detected),
        FaultStage::Masked => fault.has(FaultStage::Masked) && !fault.has(FaultStage::Error),
        FaultStage::Recovered => fault.has(FaultStage::Recovered) && !fault.harms(),
        _ => fault.has(stage),
    };
    faults
        .iter()
        .any(|it| number.is_none_or(|number| u64::from(it.id.0) == number) && is_at_stage(it))
}

impl fmt::Display for NoValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NoValue::Argument(name) => write!(f, "the claim has no {{{name}}}"),
            NoValue::Reading(reading, values) => {
                write!(f, "there is no `{}` of {values:?} now", reading.name)
            }
            NoValue::Field(owner) => write!(f, "{owner:?} has no such field"),
            NoValue::Unchecked(name) => write!(f, "this run is not checked for `{name}`"),
            NoValue::NotAFlag(fact) => write!(f, "{fact:?} is neither true nor false"),
            NoValue::Operands(operator, left, right) => {
                write!(f, "cannot compute {left:?} {} {right:?}", operator.sign())
            }
        }
    }
}
