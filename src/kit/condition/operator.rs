//! The binary operators of expressions.

use faultline_sim::Fact;

use super::NoValue;

/// A logical, comparing or arithmetic operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "`sign` has the meaning of each")]
pub enum Operator {
    Or,
    And,
    Equal,
    Unequal,
    Less,
    AtMost,
    Greater,
    AtLeast,
    Plus,
    Minus,
    Times,
    Over,
}

impl Operator {
    /// Returns the operator as it is written.
    pub fn sign(self) -> &'static str {
        match self {
            Operator::Or => "or",
            Operator::And => "and",
            Operator::Equal => "=",
            Operator::Unequal => "!=",
            Operator::Less => "<",
            Operator::AtMost => "<=",
            Operator::Greater => ">",
            Operator::AtLeast => ">=",
            Operator::Plus => "+",
            Operator::Minus => "-",
            Operator::Times => "*",
            Operator::Over => "/",
        }
    }

    /// Applies a comparison or an arithmetic operator. Lists of nodes are sets: `+` is their union, `-` their
    /// difference, `*` their intersection, and `<=` means "is a subset of".
    pub(super) fn apply(self, left: Fact, right: Fact) -> Result<Fact, NoValue> {
        let invalid = || NoValue::Operands(self, left.clone(), right.clone());
        if let (Some(left), Some(right)) = (left.number(), right.number()) {
            return Ok(match self {
                Operator::Equal => (left == right).into(),
                Operator::Unequal => (left != right).into(),
                Operator::Less => (left < right).into(),
                Operator::AtMost => (left <= right).into(),
                Operator::Greater => (left > right).into(),
                Operator::AtLeast => (left >= right).into(),
                Operator::Plus => left.saturating_add(right).into(),
                Operator::Minus => left.saturating_sub(right).into(),
                Operator::Times => left.saturating_mul(right).into(),
                Operator::Over => left.checked_div(right).ok_or_else(invalid)?.into(),
                Operator::Or | Operator::And => return Err(invalid()),
            });
        }

        if let (Fact::Nodes(left), Fact::Nodes(right)) = (&left, &right) {
            let (common, only_left): (Vec<_>, Vec<_>) =
                left.iter().partition(|it| right.contains(it));
            let is_equal = only_left.is_empty() && right.iter().all(|it| left.contains(it));
            return Ok(match self {
                Operator::Equal => is_equal.into(),
                Operator::Unequal => (!is_equal).into(),
                Operator::AtMost => only_left.is_empty().into(),
                Operator::Plus => [&only_left[..], right].concat().into(),
                Operator::Minus => only_left.into(),
                Operator::Times => common.into(),
                _ => return Err(invalid()),
            });
        }

        match self {
            Operator::Equal => Ok((left == right).into()),
            Operator::Unequal => Ok((left != right).into()),
            _ => Err(invalid()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_lists_are_sets() {
        let nodes = |text: &str| Fact::Nodes(text.split(' ').flat_map(str::parse).collect());
        for (operator, result) in [
            (Operator::Plus, nodes("n1 n3 n2")),
            (Operator::Minus, nodes("n1")),
            (Operator::Times, nodes("n2")),
            (Operator::AtMost, false.into()),
            (Operator::Equal, false.into()),
        ] {
            assert_eq!(operator.apply(nodes("n1 n2"), nodes("n3 n2")), Ok(result));
        }

        assert_eq!(Operator::Equal.apply(nodes("n1 n2"), nodes("n2 n1")), Ok(true.into()));
    }
}
