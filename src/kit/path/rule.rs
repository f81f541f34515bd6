//! The rules that all request-path labs have in common, and how a lab names its own.

/// A rule of the path, or one of the lab's own mechanism.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rule<R> {
    Path(PathRule),
    Own(R),
}

impl<R: Into<&'static str>> From<Rule<R>> for &'static str {
    fn from(rule: Rule<R>) -> &'static str {
        match rule {
            Rule::Path(rule) => rule.into(),
            Rule::Own(rule) => rule.into(),
        }
    }
}

crate::rules!(PathRule in "path");
