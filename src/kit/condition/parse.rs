//! Parses the expressions of headlines and stories, such as `down({leader}) and count(up-among(nodes("n"))) < 3`.

use faultline_sim::reading::COMMON;
use faultline_sim::{Fact, Reading, ReadingKind, Span};

use super::Operator::{
    And, AtLeast, AtMost, Equal, Greater, Less, Minus, Or, Over, Plus, Times, Unequal,
};
use super::{Expression, FACTS, Operator};

/// The binary operators, from the loosest binding to the tightest.
const OPERATORS: [&[Operator]; 5] = [
    &[Or],
    &[And],
    &[Equal, Unequal, AtMost, AtLeast, Less, Greater],
    &[Plus, Minus],
    &[Times, Over],
];

/// The level in [`OPERATORS`] of the operand of `not`: `not a < b` means `not (a < b)`.
const NOT_OPERAND_LEVEL: usize = 2;

impl Expression {
    /// Parses an expression over a lab's own readings and the common ones.
    pub fn parse(text: &'static str, readings: &'static [Reading]) -> Result<Expression, String> {
        let mut parser = Parser { rest: text, readings };
        let expression = parser.binary(0)?;
        match parser.next() {
            "" => Ok(expression),
            token => Err(format!("unexpected `{token}`")),
        }
    }
}

/// A recursive-descent parser.
struct Parser {
    rest: &'static str,
    readings: &'static [Reading],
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
        while let Some(operator) = operators.iter().find(|it| self.accept(it.sign())) {
            left = left.join(*operator, self.binary(level + 1)?);
        }
        Ok(left)
    }

    fn operand(&mut self) -> Result<Expression, String> {
        let token = self.next();
        let between = |open, close| token.strip_prefix(open)?.strip_suffix(close);
        let is_operator = OPERATORS.into_iter().flatten().any(|it| it.sign() == token);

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
                let arguments = self.arguments()?;
                self.resolve(token, arguments)?
            }
            _ => return Err(format!("expected a value, not `{token}`")),
        })
    }

    /// Finds the reading that a name means. A bare name means a fact first, because the general headlines rely on the
    /// common facts in every lab. `goal("…")`, `find("…")` and `metric("…")` name a reading of one kind.
    fn resolve(&self, name: &str, arguments: Vec<Expression>) -> Result<Expression, String> {
        if let ("field", [owner, Expression::Literal(Fact::Text(field))]) = (name, &arguments[..]) {
            return Ok(Expression::FieldValue(Box::new(owner.clone()), field.clone()));
        }

        let all = || self.readings.iter().chain(FACTS).chain(COMMON);
        let kind = match name {
            "goal" => ReadingKind::Goal,
            "find" => ReadingKind::Selector,
            "metric" => ReadingKind::Metric,
            _ => ReadingKind::Fact,
        };

        if let [Expression::Literal(Fact::Text(quoted))] = &arguments[..]
            && kind != ReadingKind::Fact
        {
            let reading = all().find(|it| it.kind == kind && it.name == quoted);
            return reading
                .map(Expression::read)
                .ok_or(format!("there is no `{name}(\"{quoted}\")`"));
        }

        let count = arguments.len();
        let named = all().filter(|it| it.name == name && it.parameters.len() == count);
        match named.min_by_key(|it| it.kind != ReadingKind::Fact) {
            Some(reading) => Ok(Expression::Read(reading, arguments)),
            None => Err(format!("no reading is named `{name}` and has {count} arguments")),
        }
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
            ("failed or served and fading", "failed or (served and fading)"),
            ("not total < 2 and failed", "(not (total < 2)) and failed"),
            ("now - total - 2 * failing <= 5s", "((now - total) - (2 * failing)) <= 5000ms"),
            ("cut-among({x}, s1) != \"a b\"", "(cut-among(({x}),s1))!=\"a b\""),
        ] {
            assert_eq!(
                Expression::parse(implicit, &[]).unwrap(),
                Expression::parse(explicit, &[]).unwrap()
            );
        }
    }

    #[test]
    fn a_name_is_checked_when_the_text_is_read() {
        for text in ["faild", "failed(n1)", "up", "goal(\"downtime\")"] {
            assert!(Expression::parse(text, &[]).is_err(), "{text}");
        }
        assert_eq!(
            Expression::parse("metric(\"downtime\")", &[]).unwrap(),
            Expression::parse("downtime", &[]).unwrap()
        );
    }

    #[test]
    fn random_text_parses_only_with_balanced_brackets() {
        const TOKENS: [&str; 13] =
            ["(", ")", "all", "not ", " and ", "<", "=", "{x}", "{", "é", "5s", ",", " - "];

        let mut parsed = 0;
        for seed in 0..2_000 {
            let draw = |index| Rng::new(seed, Purpose::Outside(1), index).below(13) as usize;
            let text: String = (0..=seed % 6).map(|index| TOKENS[draw(index)]).collect();
            if !text.contains('{') && Expression::parse(text.clone().leak(), &[]).is_ok() {
                assert_eq!(text.matches('(').count(), text.matches(')').count(), "{text}");
                parsed += 1;
            } else {
                _ = Expression::parse(text.leak(), &[]);
            }
        }
        assert!(parsed > 50);
    }
}
