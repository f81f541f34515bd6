//! The expressions in `headlines.txt`, such as `down({leader}) and count(up-among(nodes("n"))) < 3`.

use faultline_sim::{Claim, Fact, Span};

use super::facts::Facts;

/// The binary operators, from the loosest binding to the tightest.
const OPERATORS: [&[&str]; 5] =
    [&["or"], &["and"], &["=", "!=", "<=", ">=", "<", ">"], &["+", "-"], &["*", "/"]];

/// The level in [`OPERATORS`] of the operand of `not`: `not a < b` means `not (a < b)`.
const NOT_OPERAND_LEVEL: usize = 2;

/// A parsed expression.
#[derive(Debug, PartialEq)]
pub(super) enum Expression {
    Literal(Fact),
    /// An argument of the claim.
    Argument(&'static str),
    /// A fact about the run, with its arguments.
    Call(&'static str, Vec<Expression>),
    Not(Box<Expression>),
    Binary(&'static str, Box<[Expression; 2]>),
}

impl Expression {
    pub fn parse(text: &'static str) -> Result<Expression, String> {
        let mut parser = Parser { rest: text };
        let expression = parser.binary(0)?;
        match parser.next() {
            "" => Ok(expression),
            token => Err(format!("unexpected `{token}`")),
        }
    }

    /// Returns the claim's argument, if the expression is just its name, with or without braces.
    pub fn argument<'a>(&self, claim: &'a Claim) -> Option<&'a Fact> {
        match self {
            Expression::Argument(name) => claim.argument(name),
            Expression::Call(name, arguments) if arguments.is_empty() => claim.argument(name),
            _ => None,
        }
    }

    pub fn holds(&self, claim: &Claim, facts: &Facts) -> Result<bool, String> {
        match self.evaluate(claim, facts)? {
            Fact::Flag(flag) => Ok(flag),
            other => Err(format!("{other:?} is neither true nor false")),
        }
    }

    pub fn evaluate(&self, claim: &Claim, facts: &Facts) -> Result<Fact, String> {
        match self {
            Expression::Literal(fact) => Ok(fact.clone()),
            Expression::Argument(name) => {
                claim.argument(name).cloned().ok_or_else(|| format!("the claim has no {{{name}}}"))
            }
            Expression::Call(name, arguments) => {
                let arguments = arguments.iter().map(|it| it.evaluate(claim, facts));
                let arguments = arguments.collect::<Result<Vec<_>, _>>()?;
                let fact = facts.get(name, &arguments);
                fact.ok_or_else(|| format!("there is no fact `{name}` of {arguments:?}"))
            }
            Expression::Not(operand) => Ok((!operand.holds(claim, facts)?).into()),
            Expression::Binary(operator, operands) => {
                let [left, right] = &**operands;
                match *operator {
                    "or" => Ok((left.holds(claim, facts)? || right.holds(claim, facts)?).into()),
                    "and" => Ok((left.holds(claim, facts)? && right.holds(claim, facts)?).into()),
                    _ => {
                        apply(operator, left.evaluate(claim, facts)?, right.evaluate(claim, facts)?)
                    }
                }
            }
        }
    }
}

/// Applies a comparison or an arithmetic operator. Lists of nodes are sets: `+` is their union, `-` their difference,
/// `*` their intersection, and `<=` means "is a subset of".
fn apply(operator: &str, left: Fact, right: Fact) -> Result<Fact, String> {
    let invalid = || format!("cannot compute {left:?} {operator} {right:?}");
    if let (Some(left), Some(right)) = (left.number(), right.number()) {
        return Ok(match operator {
            "=" => (left == right).into(),
            "!=" => (left != right).into(),
            "<" => (left < right).into(),
            "<=" => (left <= right).into(),
            ">" => (left > right).into(),
            ">=" => (left >= right).into(),
            "+" => left.saturating_add(right).into(),
            "-" => left.saturating_sub(right).into(),
            "*" => left.saturating_mul(right).into(),
            _ => left.checked_div(right).ok_or_else(invalid)?.into(),
        });
    }

    if let (Fact::Nodes(left), Fact::Nodes(right)) = (&left, &right) {
        let (common, only_left): (Vec<_>, Vec<_>) = left.iter().partition(|it| right.contains(it));
        let is_equal = only_left.is_empty() && right.iter().all(|it| left.contains(it));
        return Ok(match operator {
            "=" => is_equal.into(),
            "!=" => (!is_equal).into(),
            "<=" => only_left.is_empty().into(),
            "+" => [&only_left[..], right].concat().into(),
            "-" => only_left.into(),
            "*" => common.into(),
            _ => return Err(invalid()),
        });
    }

    match operator {
        "=" => Ok((left == right).into()),
        "!=" => Ok((left != right).into()),
        _ => Err(invalid()),
    }
}

/// A recursive-descent parser.
struct Parser {
    rest: &'static str,
}

impl Parser {
    /// Returns the next token without consuming it, or an empty string at the end.
    fn peek(&self) -> &'static str {
        let rest = self.rest.trim_start();
        let through = |end| rest[1..].find(end).map_or(rest.len(), |at| at + 2);
        let length = match rest.chars().next() {
            None => 0,
            Some('"') => through('"'),
            Some('{') => through('}'),
            Some('<' | '>' | '!') if rest[1..].starts_with('=') => 2,
            Some(first) if first.is_alphanumeric() => {
                rest.find(|c: char| !c.is_alphanumeric() && c != '-').unwrap_or(rest.len())
            }
            Some(first) => first.len_utf8(),
        };
        &rest[..length]
    }

    fn next(&mut self) -> &'static str {
        let token = self.peek();
        self.rest = &self.rest.trim_start()[token.len()..];
        token
    }

    fn accept(&mut self, token: &str) -> bool {
        self.peek() == token && self.next() == token
    }

    fn expect(&mut self, token: &str) -> Result<(), String> {
        if self.accept(token) { Ok(()) } else { Err(format!("expected `{token}`")) }
    }

    fn binary(&mut self, level: usize) -> Result<Expression, String> {
        let Some(operators) = OPERATORS.get(level) else { return self.operand() };
        let mut left = self.binary(level + 1)?;
        while operators.contains(&self.peek()) {
            left = Expression::Binary(self.next(), Box::new([left, self.binary(level + 1)?]));
        }
        Ok(left)
    }

    fn operand(&mut self) -> Result<Expression, String> {
        let token = self.next();
        let between = |open, close| token.strip_prefix(open)?.strip_suffix(close);
        let is_operator = OPERATORS.iter().any(|level| level.contains(&token));

        Ok(match token {
            "not" => Expression::Not(Box::new(self.binary(NOT_OPERAND_LEVEL)?)),
            "(" => {
                let inner = self.binary(0)?;
                self.expect(")")?;
                inner
            }
            _ if let Some(name) = between('{', '}') => Expression::Argument(name),
            _ if let Some(text) = between('"', '"') => Expression::Literal(text.into()),
            _ if let Ok(number) = token.parse::<i64>() => Expression::Literal(number.into()),
            _ if let Ok(span) = token.parse::<Span>() => Expression::Literal(span.into()),
            _ if let Ok(node) = token.parse() => Expression::Literal(Fact::Nodes(vec![node])),
            _ if token.starts_with(char::is_alphabetic) && !is_operator => {
                Expression::Call(token, self.arguments()?)
            }
            _ => return Err(format!("expected a value, not `{token}`")),
        })
    }

    fn arguments(&mut self) -> Result<Vec<Expression>, String> {
        let mut arguments = Vec::new();
        if self.accept("(") {
            arguments.push(self.binary(0)?);
            while self.accept(",") {
                arguments.push(self.binary(0)?);
            }
            self.expect(")")?;
        }
        Ok(arguments)
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::rng::{Purpose, Rng};

    use super::*;

    #[test]
    fn operators_bind_as_in_arithmetic_and_logic() {
        for (implicit, explicit) in [
            ("a or b and c", "a or (b and c)"),
            ("not a < 2 and b", "(not (a < 2)) and b"),
            ("a - b - 2 * c <= 5s", "((a - b) - (2 * c)) <= 5000ms"),
            ("cut-off({x}, s1) != \"a b\"", "(cut-off(({x}),s1))!=\"a b\""),
        ] {
            assert_eq!(Expression::parse(implicit).unwrap(), Expression::parse(explicit).unwrap());
        }
    }

    #[test]
    fn node_lists_are_sets() {
        let nodes = |text: &str| Fact::Nodes(text.split(' ').flat_map(str::parse).collect());
        for (operator, result) in [
            ("+", nodes("n1 n3 n2")),
            ("-", nodes("n1")),
            ("*", nodes("n2")),
            ("<=", false.into()),
            ("=", false.into()),
        ] {
            assert_eq!(apply(operator, nodes("n1 n2"), nodes("n3 n2")), Ok(result));
        }

        assert_eq!(apply("=", nodes("n1 n2"), nodes("n2 n1")), Ok(true.into()));
    }

    #[test]
    fn random_text_parses_only_with_balanced_brackets() {
        const TOKENS: [&str; 13] =
            ["(", ")", "a", "not ", " and ", "<", "=", "{x}", "{", "é", "5s", ",", " - "];

        let mut parsed = 0;
        for seed in 0..2_000 {
            let draw = |index| Rng::new(seed, Purpose::Outside(1), index).below(13) as usize;
            let text: String = (0..=seed % 6).map(|index| TOKENS[draw(index)]).collect();
            if !text.contains('{') && Expression::parse(text.clone().leak()).is_ok() {
                assert_eq!(text.matches('(').count(), text.matches(')').count(), "{text}");
                parsed += 1;
            } else {
                _ = Expression::parse(text.leak());
            }
        }
        assert!(parsed > 50);
    }
}
