//! The rules that all request-path labs share, combined with each lab's own.

/// A rule of the path or of the lab's mechanism.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rule<R> {
    /// A rule that all request-path labs share.
    Path(PathRule),
    /// A rule of the lab's mechanism.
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

impl<R> From<PathRule> for Rule<R> {
    fn from(rule: PathRule) -> Rule<R> {
        Rule::Path(rule)
    }
}

crate::rules!(PathRule in "path");
