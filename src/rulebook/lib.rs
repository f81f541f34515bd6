//! Parser for a lab's `rules.txt`, which describes each of its rules in pseudocode and prose.
//!
//! The file has one section per rule. The page shows the sections, in order, as the lab's pseudocode.
//!
//! ```
//! use faultline_rulebook::Rulebook;
//!
//! let text = "\
//! [grant_vote]
//! cite: Raft §5.2, §5.4.1
//! code:
//!   if votedFor ∈ {nil, candidate} and the candidate's log is at least as up to date:
//!       votedFor ← candidate; reply granted
//! why: Each server votes once per term, so two candidates cannot both win a majority.
//! say: grants its vote
//! because: {me} has not voted in term {term}
//! ";
//! let book = Rulebook::parse(text).unwrap();
//! assert_eq!(book.get("grant_vote").unwrap().say, "grants its vote");
//! ```

pub mod keyed;
pub mod listing;
pub mod reasons;
pub mod sentences;

const EXPECTED_KEYS: &str = "expected `[rule]`, `cite:`, `code:`, `why:`, `say:`, `moment:`, `routine:`, `because:` or indented code";

/// The parsed rules of one lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rulebook {
    /// The rules, in the order of the file.
    pub rules: Vec<RuleText>,
}

/// The description of one rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RuleText {
    /// The rule's name in snake case, such as `grant_vote`.
    pub name: String,
    /// The rule's source in the literature, or the flaw in the course's code that it reproduces.
    pub cite: String,
    /// The lines of pseudocode, without their common indentation.
    pub code: Vec<String>,
    /// The reason why the rule exists.
    pub why: String,
    /// Narration that follows the node's name when the rule fires, such as `grants its vote`. If it is empty, the
    /// narration uses the rule's name. See [`say_why`] for the `{because}` placeholder.
    pub say: String,
}

/// The error for a rule whose name is not in snake case, or lacks its file's prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleNameError {
    /// The rule's name.
    pub rule: String,
    /// The prefix that the file requires. It may be empty.
    pub prefix: String,
}

impl std::fmt::Display for RuleNameError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let RuleNameError { rule, prefix } = self;
        write!(f, "[{rule}] is not a name of the form {prefix}lower_case_words")
    }
}

impl std::error::Error for RuleNameError {}

/// Returns the name of a rule's enum variant: `GrantVote` for `grant_vote`.
///
/// `file` is the text that declares the rule. If it has a line such as `# prefix: job_`, that prefix is removed from
/// the rule's name first.
pub fn variant_name(file: &str, rule: &str) -> Result<String, RuleNameError> {
    let prefix = file.lines().find_map(|line| line.strip_prefix("# prefix: ")).unwrap_or_default();
    let variant = rule.strip_prefix(prefix).and_then(to_camel_case);
    variant.ok_or_else(|| RuleNameError { rule: rule.into(), prefix: prefix.into() })
}

/// Converts `grant_vote` to `GrantVote`. Returns `None` if `name` is not in snake case.
fn to_camel_case(name: &str) -> Option<String> {
    let plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    if !name.starts_with(|letter: char| letter.is_ascii_lowercase()) {
        return None;
    }

    let mut variant = String::new();
    for word in name.split('_') {
        let (first, rest) = word.split_at_checked(1)?;
        if !word.chars().all(plain) {
            return None;
        }
        variant.push_str(&first.to_ascii_uppercase());
        variant.push_str(rest);
    }
    Some(variant)
}

/// Replaces `{because}` in a rule's narration with the reason why the rule fired. If the reason is empty, removes
/// `: {because}`.
pub fn say_why(say: &str, because: &str) -> String {
    match because {
        "" => say.replace(": {because}", "").replace("：{because}", "").replace("{because}", ""),
        _ => say.replace("{because}", because),
    }
}

impl RuleText {
    fn read(section: &keyed::Section) -> Result<RuleText, String> {
        let name = section.heading.id;
        let mut rule = RuleText { name: name.into(), ..RuleText::default() };
        for field in &section.fields {
            match (field.key, field.qualifier) {
                ("cite", "") => rule.cite = field.value.into(),
                (keyed::CODE, "") => rule.code.push(field.value.into()),
                ("why", "") => rule.why = field.value.into(),
                ("say", "") => rule.say = field.value.into(),
                // The modules `sentences` and `reasons` read these.
                ("moment" | "routine" | "because", _) => {}
                _ => return Err(field.error(EXPECTED_KEYS)),
            }
        }

        if rule.cite.is_empty() || rule.code.is_empty() || rule.why.is_empty() {
            return Err(section
                .heading
                .error(format_args!("[{name}] lacks its cite, code or why")));
        }
        Ok(rule)
    }
}

impl Rulebook {
    /// Parses a `rules.txt`. An error names the offending line.
    pub fn parse(text: &str) -> Result<Rulebook, String> {
        let sections = keyed::sections(text)?;
        let rules = sections.iter().map(RuleText::read).collect::<Result<_, _>>()?;
        Ok(Rulebook { rules })
    }

    /// Returns the rule with this name.
    pub fn get(&self, name: &str) -> Option<&RuleText> {
        self.rules.iter().find(|rule| rule.name == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn narration_includes_the_reason() {
        let say = "does not vote for it: {because}";
        let voted = say_why(say, "it already voted for n3 in term 2");
        assert_eq!(voted, "does not vote for it: it already voted for n3 in term 2");
        assert_eq!(say_why(say, ""), "does not vote for it");
    }

    #[test]
    fn variant_name_strips_the_declared_prefix() {
        assert_eq!(variant_name("", "grant_vote").as_deref(), Ok("GrantVote"));
        assert_eq!(variant_name("# prefix: job_\n", "job_ask").as_deref(), Ok("Ask"));
        for rule in ["ask", "job_Ask", "job_a__b", "job_1"] {
            assert!(variant_name("# prefix: job_\n", rule).is_err(), "{rule}");
        }
    }

    #[test]
    fn all_fields_of_a_section_are_parsed() {
        let text = "[a_rule]\ncite: Raft §5.2\ncode:\n  if x:\n      y\nwhy: So.\nsay: does it\n";
        let book = Rulebook::parse(text).unwrap();
        let rule = book.get("a_rule").unwrap();
        assert_eq!(rule.code, ["if x:", "    y"]);
        assert_eq!((rule.cite.as_str(), rule.why.as_str()), ("Raft §5.2", "So."));
        assert_eq!(rule.say, "does it");
    }

    #[test]
    fn a_parse_error_names_the_line_or_rule() {
        assert!(Rulebook::parse("[a\n").unwrap_err().starts_with("line 1"));
        assert!(Rulebook::parse("x\n").unwrap_err().starts_with("line 1"));
        assert!(Rulebook::parse("[a]\ncite: x\n").unwrap_err().contains("[a]"));
        let twice = "[a]\ncite: x\ncode:\n  y\nwhy: z\n[a]\n";
        assert!(Rulebook::parse(twice).unwrap_err().contains("twice"));
    }
}
