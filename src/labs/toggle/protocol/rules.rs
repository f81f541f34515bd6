//! The `Rule` enum, generated from `rules.txt`, which describes and explains each rule.

faultline_kit::rules!(Rule in "protocol");

impl From<Rule> for faultline_kit::path::Rule<Rule> {
    fn from(rule: Rule) -> Self {
        Self::Own(rule)
    }
}
