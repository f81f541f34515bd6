//! The `moment` and `routine` lines of a `rules.txt`: the sentences with which a walk tells a rule.
//!
//! ```text
//! [adopt_term]
//! moment step_down: {nodes} sees a newer term, and *steps down*. | {nodes} see a newer term, and *step down*.
//! ```

use crate::keyed::{self, Field};

/// The text of a line that gives a rule, or some of its reasons, no sentence.
const NEVER: &str = "never";

/// One `moment` or `routine` line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SentenceLine<'a> {
    /// The rule's name, such as `adopt_term`.
    pub rule: &'a str,
    /// Whether the rule is told only for a request that the learner sent.
    pub is_routine: bool,
    /// The names of the reasons, between spaces. It is empty in a line for all other reasons of the rule.
    pub reasons: &'a str,
    /// The sentence for one node and for several, or `None` for `never`.
    pub forms: Option<[&'a str; 2]>,
}

impl<'a> SentenceLine<'a> {
    fn read(field: Field<'a>) -> Option<SentenceLine<'a>> {
        let is_routine = match field.key {
            "moment" => false,
            "routine" => true,
            _ => return None,
        };

        let text = field.value;
        let forms = text.split_once(" | ").unwrap_or((text, text));
        let forms = if text == NEVER { None } else { Some(forms.into()) };
        Some(SentenceLine { rule: field.section, is_routine, reasons: field.qualifier, forms })
    }

    /// Returns the name in this line of the reason that Rust calls `case`: `step_down` for `StepDown`.
    pub fn name_of(&self, case: &str) -> Option<&'a str> {
        self.reasons.split_whitespace().find(|name| is_same_name(name, case))
    }
}

/// Returns whether a name in snake case and one in camel case have the same letters.
pub(crate) fn is_same_name(snake_case: &str, camel_case: &str) -> bool {
    let letters = snake_case.bytes().filter(|it| *it != b'_');
    letters.eq(camel_case.bytes().map(|it| it.to_ascii_lowercase()))
}

/// Returns the `moment` and `routine` lines of a `rules.txt`, in order.
pub fn parse(text: &str) -> Vec<SentenceLine<'_>> {
    keyed::fields(text).filter_map(SentenceLine::read).collect()
}

/// Returns the line that applies to a reason of a rule. A line that names the reason wins over a general one.
pub fn line_for<'l, 'a>(
    lines: &'l [SentenceLine<'a>],
    rule: &str,
    case: &str,
) -> Option<&'l SentenceLine<'a>> {
    let mut own = lines.iter().filter(|it| it.rule == rule);
    let named = own.clone().find(|it| it.name_of(case).is_some());
    named.or_else(|| own.find(|it| it.reasons.is_empty()))
}

/// Fails if a line names a reason that its rule does not have.
pub fn check(lines: &[SentenceLine], reasons: &[crate::reasons::Reason]) -> Result<(), String> {
    for line in lines {
        let rule = line.rule;
        let exists =
            |name: &&str| reasons.iter().any(|it| it.rule == rule && is_same_name(name, &it.case));
        if let Some(name) = line.reasons.split_whitespace().find(|name| !exists(name)) {
            return Err(format!(
                "[{rule}] has no `because {name}:` line. Name one of its reasons, or `usual` for the plain `because:`"
            ));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "[a]\r\nbecause: x\r\nbecause too_old: y\r\nbecause again: z\r\n\
        moment: One. | Many.\r\nroutine too_old usual: Old.\r\nmoment again: never\r\n[b]\r\nsay: moment: no\r\n";

    #[test]
    fn a_named_reason_wins_over_the_general_line() {
        let lines = parse(TEXT);
        let found = |rule, case| line_for(&lines, rule, case).map(|it| (it.forms, it.is_routine));

        assert_eq!(found("a", "Other"), Some((Some(["One.", "Many."]), false)));
        assert_eq!(found("a", "TooOld"), Some((Some(["Old.", "Old."]), true)));
        assert_eq!(found("a", "Usual"), found("a", "TooOld"));
        assert_eq!(found("a", "Again"), Some((None, false)));
        assert_eq!(found("b", "Usual"), None);
    }

    #[test]
    fn an_unknown_reason_is_reported() {
        let reasons = crate::reasons::parse(TEXT).unwrap();
        assert_eq!(check(&parse(TEXT), &reasons), Ok(()));

        let error = check(&parse("[a]\nmoment too_new: New."), &reasons).unwrap_err();
        assert!(error.starts_with("[a] has no `because too_new:` line"), "{error}");
    }
}
