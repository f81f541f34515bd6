//! Evaluates a `Plural-Forms` header, whose formula is a C expression in `n`. The PO library leaves it as text.

use faultline_language::PLURAL_TABLE_LENGTH;

/// The header for English, and for a file without one.
pub const ENGLISH: &str = "nplurals=2; plural=(n != 1);";

/// The most forms that any language has.
pub(crate) const FORMS_MAX: u8 = 6;

/// Limits the depth of the recursion. Breton's formula, the longest in use, has about 400 characters.
const HEADER_LENGTH_MAX: usize = 600;

type Operator = (&'static str, fn(u64, u64) -> Option<u64>);

/// The binary operators, from the lowest precedence to the highest.
const LEVELS: [&[Operator]; 5] = [
    &[("||", |a, b| Some((a != 0 || b != 0).into()))],
    &[("&&", |a, b| Some((a != 0 && b != 0).into()))],
    &[("==", |a, b| Some((a == b).into())), ("!=", |a, b| Some((a != b).into()))],
    &[
        ("<=", |a, b| Some((a <= b).into())),
        (">=", |a, b| Some((a >= b).into())),
        ("<", |a, b| Some((a < b).into())),
        (">", |a, b| Some((a > b).into())),
    ],
    &[("%", u64::checked_rem), ("/", u64::checked_div)],
];

/// Returns the form for each count, or `None` if the header is invalid.
pub fn table(header: &str) -> Option<Vec<u8>> {
    let header: String = header.split_whitespace().collect();
    let (forms, formula) = header.strip_prefix("nplurals=")?.split_once(";plural=")?;
    let forms: u8 = forms.parse().ok()?;
    if forms > FORMS_MAX || header.len() > HEADER_LENGTH_MAX {
        return None;
    }

    let form = |n| {
        let mut formula = Formula { rest: formula.trim_end_matches(';'), n };
        let form = u8::try_from(formula.conditional()?).ok()?;
        (formula.rest.is_empty() && form < forms).then_some(form)
    };
    (0..PLURAL_TABLE_LENGTH).map(form).collect()
}

struct Formula<'a> {
    rest: &'a str,
    n: u64,
}

impl Formula<'_> {
    fn take(&mut self, token: &str) -> bool {
        self.rest.strip_prefix(token).inspect(|rest| self.rest = rest).is_some()
    }

    fn conditional(&mut self) -> Option<u64> {
        let condition = self.binary(0)?;
        if !self.take("?") {
            return Some(condition);
        }

        let then = self.conditional()?;
        if !self.take(":") {
            return None;
        }

        let otherwise = self.conditional()?;
        Some(if condition == 0 { otherwise } else { then })
    }

    fn binary(&mut self, level: usize) -> Option<u64> {
        let Some(operators) = LEVELS.get(level) else { return self.operand() };
        let mut value = self.binary(level + 1)?;
        while let Some((_, apply)) = operators.iter().find(|(token, _)| self.take(token)) {
            value = apply(value, self.binary(level + 1)?)?;
        }
        Some(value)
    }

    fn operand(&mut self) -> Option<u64> {
        if self.take("n") {
            Some(self.n)
        } else if self.take("!") {
            Some((self.operand()? == 0).into())
        } else if self.take("(") {
            self.conditional().filter(|_| self.take(")"))
        } else {
            let (digits, rest) =
                self.rest.split_at(self.rest.bytes().take_while(u8::is_ascii_digit).count());
            self.rest = rest;
            digits.parse().ok()
        }
    }
}
