//! The `because` lines of a `rules.txt`: templates that say why a rule fired.
//!
//! ```text
//! [hold_election]
//! because: {me} asks {higher} in {epoch}
//! because highest: {me} has nobody to ask in {epoch}
//! ```

use crate::keyed;

/// The name of the case that a plain `because:` line declares.
const DEFAULT_CASE: &str = "Usual";

/// One way to explain a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason<'a> {
    /// The rule's name, such as `hold_election`.
    pub rule: &'a str,
    /// The name of the case in Rust, such as `Highest`.
    pub case: String,
    /// The text, in the syntax of `format!`.
    pub template: &'a str,
    /// The names of the template's arguments, sorted.
    pub arguments: Vec<&'a str>,
}

impl Reason<'_> {
    /// Returns the template's placeholders in order, with repetitions. Returns `None` if it has a format such as `{x:.1}`
    /// or a literal brace, which a translation cannot express.
    pub fn plain_placeholders(&self) -> Option<Vec<&str>> {
        let parts = self.template.split('{').skip(1);
        let names =
            parts.map(|part| part.split_once('}').map(|it| it.0).filter(|it| !it.contains(':')));
        if self.template.contains("}}") { None } else { names.collect() }
    }
}

/// Returns the reasons of a `rules.txt`, in order. An error names the offending line.
pub fn parse(text: &str) -> Result<Vec<Reason<'_>>, String> {
    let mut reasons: Vec<Reason> = Vec::new();
    for field in keyed::fields(text).filter(|field| field.key == "because") {
        let case = match field.qualifier {
            "" => DEFAULT_CASE.into(),
            name => crate::to_camel_case(name)
                .ok_or_else(|| field.error("name the case in lower_case_words"))?,
        };
        if reasons.iter().any(|known| known.rule == field.section && known.case == case) {
            return Err(field.error("give each reason its own name, as in `because too_old: `"));
        }

        let arguments = argument_names(field.value)
            .ok_or_else(|| field.error("write an argument as `{name}`, and a brace as `{{`"))?;
        reasons.push(Reason { rule: field.section, case, template: field.value, arguments });
    }
    Ok(reasons)
}

fn argument_names(mut template: &str) -> Option<Vec<&str>> {
    let mut names = Vec::new();
    while let Some((_, rest)) = template.split_once('{') {
        if let Some(rest) = rest.strip_prefix('{') {
            template = rest;
            continue;
        }
        let (argument, rest) = rest.split_once('}')?;
        let name = argument.split(':').next()?;
        crate::to_camel_case(name)?;
        names.push(name);
        template = rest;
    }

    names.sort_unstable();
    names.dedup();
    Some(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_case_has_its_rule_and_its_distinct_arguments() {
        let text = "[a]\r\nbecause: {y} {{z}} {x:.1} {y}\r\n[b]\r\nbecause too_old: no: never\r\n";
        let found: Vec<_> =
            parse(text).unwrap().into_iter().map(|it| (it.rule, it.case, it.arguments)).collect();
        assert_eq!(found, [("a", "Usual".into(), vec!["x", "y"]), ("b", "TooOld".into(), vec![])]);
    }

    #[test]
    fn a_malformed_reason_is_reported_with_its_line() {
        for line in ["because: again", "because b: {}", "because b: {x", "because Too Old: x"] {
            let error = parse(&format!("[a]\nbecause: x\n{line}")).map(drop).unwrap_err();
            assert!(error.starts_with("line 3:"), "{line}: {error}");
        }
    }
}
